// SPDX-License-Identifier: LGPL-2.1-or-later
// A note is taken back, or a date is a year out. Today is Thursday 24 December 2026.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';
import {answered, chooseArea, press, start, type} from './browser.mjs';
import {chooseEvent, evaluate, savedRecord, sayNewConcern} from './concern.mjs';
import {openRecords, recordOf} from './saved-records.mjs';
import {task} from './task.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const IDS = /\be\d+\b|note-reviewed/;

/** A teacher confirms a disclosure, and says on the same form that significant harm is likely. */
async function disclose(page) {
  await page.getByLabel('What is your role?').selectOption('teacher');
  await chooseArea(page, 'Leeds');
  await type(page, '#q-known', 'A pupil said her stepfather hit her.');
  await page.check('#q-suggestion-child-told-q-yes');
  await answered(page);
  await press(page, 'Show all questions and lists');
  await page.check('#q-fact-likely-significant-harm-q-yes');
  await sayNewConcern(page);
  await press(page, 'Continue to the record');
  return page;
}

async function openNote(page) {
  await page.locator('#history').evaluate(history => history.closest('details')?.setAttribute('open', ''));
  await page.locator('#history .sg-entries > li').filter({hasText: 'What have you seen or been told?'}).getByRole('button').click();
  await type(page, '#q-correction-reason', 'Wrong pupil');
}

/** Presses a button that closes its form, and waits for whatever follows. */
async function send(page, button) {
  await press(page, button);
  await page.getByRole('button', {name: button, exact: true}).waitFor({state: 'detached'});
  await answered(page);
}

const openTasks = async page => (await evaluate(pages, await savedRecord(page))).checklist
  .filter(item => ['due', 'overdue'].includes(item.state));
const isCheck = ({id}) => id.startsWith('check-confirmation');

task('removing a confirmed note asks about its confirmation and its form', () => pages, async ({open, check}) => {
  const page = await disclose(await open('#concern'));
  await openNote(page);
  await send(page, 'Remove this entry');
  assert.match(await page.innerText('h1'), /still true/);
  assert.doesNotMatch(await page.innerText('main'), IDS);
  await check('taken-back');
  await press(page, 'Update the record');
  assert.match(await page.innerText('#errors'), /Select an answer/);
  await page.check('[name=q-child-told][value=rejected]');
  await page.getByLabel(/significant harm/).check();
  await send(page, 'Update the record');
  await check('taken-back-done');
  assert.deepEqual((await openTasks(page)).map(({id}) => id), []);
});

test('"Not now" keeps the steps, and leaves a task that asks again', async () => {
  const page = await disclose(await pages.open('#concern'));
  await openNote(page);
  await type(page, '#q-text', 'She forgot her PE kit.');
  await send(page, 'Save the correction');
  await send(page, 'Not now');
  const tasks = await openTasks(page);
  assert.ok(tasks.some(({act}) => act === 'referral-sent'));
  await page.getByRole('button', {name: new RegExp(tasks.find(isCheck).name)}).first().click();
  await page.check('[name=q-child-told][value=confirmed]');
  assert.doesNotMatch(await page.innerText('main'), IDS);
  await send(page, 'Update the record');
  assert.equal((await openTasks(page)).some(isCheck), false);
});

task('that task offers the other answers on the form too', () => pages, async ({open, check}) => {
  const page = await disclose(await open('#concern'));
  await openNote(page);
  await send(page, 'Remove this entry');
  await send(page, 'Not now');
  await page.getByRole('button', {name: new RegExp((await openTasks(page)).find(isCheck).name)}).first().click();
  await page.check('[name=q-child-told][value=rejected]');
  await page.getByLabel(/significant harm/).check();
  await check('taken-back-later');
  await send(page, 'Update the record');
  assert.deepEqual((await openTasks(page)).map(({id}) => id), []);
});

test('correcting a typo asks nothing', async () => {
  const page = await disclose(await pages.open('#concern'));
  await openNote(page);
  await type(page, '#q-text', 'A pupil said her stepfather hit her on Monday.');
  await send(page, 'Save the correction');
  assert.equal(await page.innerText('h1'), 'A child’s record');
});

task('erasing a note offers to erase the other answers on its form', () => pages, async ({open, check}) => {
  const page = await disclose(await open('#concern'));
  await openNote(page);
  await page.getByText('If this entry must not be kept').click();
  await press(page, 'Erase');
  await type(page, '#q-correction-reason', 'Wrong pupil');
  await send(page, 'Erase this entry');
  await check('taken-back-erased');
  await page.getByLabel(/significant harm/).check();
  await send(page, 'Update the record');
  const {events} = await savedRecord(page);
  assert.deepEqual(events.filter(({type}) => type !== 'erased').map(event => event['record-keeper']), ['teacher']);
});

test('an incident asks about its confirmation too, and names notes in words', async () => {
  const page = await openRecords(await pages.open(), [recordOf('incident', 'SI-1', [['authority-aware', '2026-12-22']])]);
  await chooseEvent(page, 'Add a note');
  await type(page, '#q-text', 'The baby died in hospital.');
  await send(page, 'Add to the record');
  const [note] = (await savedRecord(page)).events.slice(-1);
  const {record} = await pages.program.ask({'safeguard-request': 1, 'verb': 'record-add', 'policy': 'leeds', 'now': '2026-12-24T05:40',
    'input': await savedRecord(page), 'type': 'note-reviewed', 'fields': {'note': note.id, 'child-died': 'confirmed'}});
  const again = await openRecords(await pages.open(), [record]);
  await openNote(again);
  await send(again, 'Remove this entry');
  assert.match(await again.innerText('h1'), /still true/);
  await send(again, 'Not now');
  await again.locator('#history .sg-entries > li').first().getByRole('button').click();
  assert.equal(await again.getByLabel('A note that was removed').isChecked(), true);
  assert.doesNotMatch(await again.innerText('main'), IDS);
});

task('last year’s date is questioned, and then accepted', () => pages, async ({open, check}) => {
  const page = await openRecords(await open(), [recordOf('concern', 'C-1', [['referral-received', '2026-12-21']])]);
  await chooseEvent(page, 'Strategy discussion held');
  await type(page, '#q-at', '22/12/2025');
  await press(page, 'Add to the record');
  assert.match(await page.innerText('#errors'), /Check the year/);
  await check('wrong-year');
  await send(page, 'Add to the record');
  assert.equal((await savedRecord(page)).events.at(-1).at, '2025-12-22');
});

test('an action that is due before its meeting is questioned', async () => {
  const page = await openRecords(await pages.open(), [recordOf('meeting', 'M-1', [['opened', '2026-12-22', {body: 'executive'}],
    ['attended', '2026-12-22', {person: 'P1', agency: 'police'}]])]);
  await page.getByRole('button', {name: /^Add an action|^An action is agreed/}).first().click();
  await type(page, '#q-action', 'A1');
  await type(page, '#q-what', 'Brief all staff');
  await type(page, '#q-owner', 'Police');
  await type(page, '#q-due', '15/01/2026');
  await page.locator('form button[type=submit]').click();
  await answered(page);
  assert.match(await page.innerText('#errors'), /15 Jan 2026/);
});
