// SPDX-License-Identifier: LGPL-2.1-or-later
// A tab that is left open keeps up with the time, and so do its printouts and copies.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';
import {asText} from '../../bindings/javascript/page/src/record.js';
import {answered, press, start, type} from './browser.mjs';
import {addReport, evaluate} from './concern.mjs';
import {RECORDS, openRecords, recordOf} from './saved-records.mjs';
import {task} from './task.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const MINUTE = 60 * 1000;
const HOUR = 60 * MINUTE;
const MONDAY = {now: new Date('2026-11-09T12:41:00Z'), permissions: ['clipboard-read', 'clipboard-write']};
// The return home interview is due within 72 hours: on Tuesday at 18:00.
const RETURNED = {...recordOf('concern', 'C-1', [['child-found-or-returned', '2026-11-07T18:00']]), area: 'nottingham'};
const ACTIONS = recordOf('meeting', 'M-1', [['opened', '2026-11-02', {body: 'executive'}],
  ['action-agreed', '2026-11-02', {action: 'A1', what: 'Brief all staff', owner: 'police', due: '2026-11-10'}],
  ['action-agreed', '2026-11-02', {action: 'A2', what: 'Review the plan', owner: 'probation', due: '2026-12-10'}]]);

const pass = (page, time) => page.evaluate(ms => window.passTime(ms), time);
const strip = (page, text) => page.locator('.sg-answer__when', {hasText: text}).waitFor();
const topOf = async locator => Math.round((await locator.boundingBox()).y);

/** Presses Print at once, before the page can notice the time by itself, and returns the text when printing starts. */
const printAfter = (page, time) => page.evaluate(ms => new Promise(done => {
  window.print = () => {
    dispatchEvent(new Event('beforeprint'));
    done({stamp: document.getElementById('printed').textContent, text: document.getElementById('main').textContent});
  };
  window.passTime(ms);
  [...document.querySelectorAll('button')].find(button => button.textContent === 'Print').click();
}), time);

task('a record passes its deadline while somebody is typing', () => pages, async ({open, check}) => {
  const page = await openRecords(await open('', MONDAY), [RETURNED]);
  await strip(page, '29 hours left');
  await page.getByText('What this answer is based on').click();
  await page.getByText('Add your name to new entries').click();
  const name = page.getByLabel('Your name or role');
  await name.pressSequentially('Duty wker');
  for (let i = 0; i < 3; i++)
    await page.keyboard.press('ArrowLeft');
  const top = await topOf(name);

  await pass(page, HOUR);
  await strip(page, '28 hours left');
  await pass(page, 44 * HOUR);
  await strip(page, 'Today');
  await page.keyboard.type('or');
  assert.equal(await name.inputValue(), 'Duty worker');
  assert.ok(Math.abs(await topOf(name) - top) <= 1);
  assert.equal(await page.locator('details[open]', {hasText: 'What this answer is based on'}).count(), 1);
  await check('deadline-passed');
});

test('half of a council’s name is not an error because the answer changed', async () => {
  const page = await openRecords(await pages.open('', MONDAY), [RETURNED]);
  await page.getByText('Change the area').click();
  await page.fill('#q-area', 'Lee');
  await pass(page, HOUR);
  await strip(page, '28 hours left');
  await page.keyboard.type('d');
  await page.getByRole('option', {name: 'Leeds', exact: true}).waitFor();
  assert.deepEqual([await page.inputValue('#q-area'), await page.innerText('#errors')], ['Leed', '']);
});

test('a form stays as it is, and the record is up to date when it closes', async () => {
  const page = await openRecords(await pages.open('', MONDAY), [RETURNED]);
  await page.getByRole('button', {name: /^Return home interview held/}).click();
  const date = page.locator('#q-at');
  await date.fill('9/11/20');
  const {text} = await page.evaluate(ms => {
    window.passTime(ms);
    return new Promise(done => setTimeout(() => done({text: document.activeElement.value}), 2500));
  }, 48 * HOUR);
  assert.equal(text, '9/11/20');
  await press(page, 'Cancel');
  await strip(page, 'Today');
});

/** Waits until time has caused a box to be replaced. */
async function redrawAfter(page, time, box) {
  const old = await box.elementHandle();
  await pass(page, time);
  await page.waitForFunction(node => !node.isConnected, old);
  await answered(page);
}

test('a form beside the answer keeps its text, cursor and files through two refreshes', async () => {
  const page = await openRecords(await pages.open('', MONDAY), [ACTIONS]);
  await page.getByText('Prepare the next agenda').click();
  const [date, files] = ['Date of the next meeting', 'Include records'].map(label => page.getByLabel(label));
  await files.setInputFiles({name: 'earlier.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(ACTIONS))});
  await date.pressSequentially('4/2027');
  for (let i = 0; i < '/2027'.length; i++)
    await page.keyboard.press('ArrowLeft');
  await redrawAfter(page, 24 * HOUR, date);
  await redrawAfter(page, 24 * HOUR, date);
  await page.keyboard.type('/2');
  assert.equal(await date.inputValue(), '4/2/2027');
  assert.deepEqual(await files.evaluate(input => [...input.files].map(file => file.name)), ['earlier.json']);
  await redrawAfter(page, 24 * HOUR, date);
  await Promise.all([page.waitForEvent('download'), press(page, 'Save the agenda in Word')]);
});

test('the report keeps finance’s totals at midnight, even in a box that had an earlier answer', async () => {
  const page = await pages.open('#report', MONDAY);
  await page.setInputFiles('#files', {name: 'ledger.csv', mimeType: 'text/csv',
    buffer: Buffer.from('Date,Description,Income,Expenditure\n01/05/2025,Police contribution,5000,\n01/10/2025,Training,,1200\n')});
  const [received, spent] = ['received', 'spent'].map(word => page.getByRole('textbox', {name: `How much was ${word}`}));
  await received.fill('lots');
  await press(page, 'Check these totals');
  await received.fill('');
  await spent.fill('1,300');
  await redrawAfter(page, 24 * HOUR, spent);
  assert.deepEqual([await received.inputValue(), await spent.inputValue()], ['', '1,300']);
  // A total that agrees with the files needs no box, so it moves to the list of answers.
  await spent.fill('1,200');
  await redrawAfter(page, 24 * HOUR, spent);
  await page.getByText('Check or change your answers').click();
  await page.getByRole('listitem').filter({hasText: /^How much was spent .*1,200/}).waitFor();
});

test('nothing is drawn again unless time has changed the answer', async () => {
  for (const records of [...RECORDS.map(record => [record]), RECORDS]) {
    const page = await openRecords(await pages.open(), records);
    const headline = await page.$('#answer');
    assert.equal((await printAfter(page, MINUTE)).stamp, 'Printed on Thursday 24 December 2026 at 05:41');
    assert.ok(await headline.evaluate(node => node.isConnected), records.map(({id}) => id).join());
  }
});

test('Print and Copy work the answer out again', async () => {
  const page = await openRecords(await pages.open('', MONDAY), [RETURNED]);
  const {stamp, text} = await printAfter(page, 24 * HOUR);
  assert.equal(stamp, 'Printed on Tuesday 10 November 2026 at 12:41');
  assert.doesNotMatch(text, /29 hours/);
  await page.evaluate(ms => {
    window.passTime(ms);
    [...document.querySelectorAll('button')].find(button => button.textContent === 'Copy for the case record').click();
  }, 24 * HOUR);
  await page.getByText('Copied. Paste it').waitFor();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  assert.match(copied, /^A child’s record, Wednesday 11 November 2026 at 12:41\n[^]*\nAnswer: Today\./);
});

test('an answer that could not be worked out again has its own time, on paper and in a copy', async () => {
  for (const records of [[RETURNED], [RETURNED, ACTIONS]]) {
    const page = await openRecords(await pages.open('', MONDAY), records);
    const stamp = await page.evaluate(ms => {
      window.passTime(ms);
      dispatchEvent(new Event('beforeprint'));
      return document.getElementById('printed').textContent;
    }, 48 * HOUR);
    assert.equal(stamp, 'Answer as at Monday 9 November 2026 at 12:41. Printed on Wednesday 11 November 2026 at 12:41');
  }
  const text = asText('A record', [], await evaluate(pages, RETURNED, '2026-11-09T12:41'), {now: () => '2026-11-11T09:05', version: '1'});
  assert.match(text, /^A record, Monday 9 November 2026 at 12:41\n/);
});

test('the questions about a child keep a note that is being written', async () => {
  const page = await openRecords(await pages.open('', MONDAY), [RETURNED]);
  await addReport(page);
  await strip(page, '29 hours left');
  await page.locator('#q-known').pressSequentially('Spoke to');
  await pass(page, 48 * HOUR);
  await page.locator('#answer', {hasText: /was due|overdue|late/}).waitFor();
  await page.keyboard.type(' the school');
  assert.equal(await page.inputValue('#q-known'), 'Spoke to the school');
});

task('a list shows work that has become overdue, and keeps its owner', () => pages, async ({open, check}) => {
  const page = await openRecords(await open('', MONDAY), [RETURNED, ACTIONS]);
  await page.selectOption('#owner', 'The police');
  await answered(page);
  await page.focus('#owner');
  assert.equal(await page.locator('.sg-tag--overdue').count(), 0);
  await pass(page, 48 * HOUR);
  await page.locator('.sg-tag--overdue').first().waitFor();
  assert.deepEqual(await page.evaluate(() => [document.activeElement.id, document.activeElement.value]), ['owner', 'The police']);
  await check('list-overdue');
  const {stamp, text} = await printAfter(page, 24 * HOUR);
  assert.equal(stamp, 'Printed on Thursday 12 November 2026 at 12:41');
  assert.match(text, /Brief all staff/);
  assert.doesNotMatch(text, /Review the plan/);
});

test('a single timescale is counted again', async () => {
  const page = await pages.open('#due', MONDAY);
  await page.getByLabel('Something else').check();
  await page.selectOption('#q-clock', 'assessment');
  await type(page, '#q-when', '9/11/2026');
  await press(page, 'Show the due dates');
  await strip(page, '45 working days left');
  await pass(page, 24 * HOUR);
  await strip(page, '44 working days left');
});

test('the partnership’s year moves to the next date', async () => {
  const page = await pages.open('#year', MONDAY);
  await page.setInputFiles('#files', {name: 'actions.csv', mimeType: 'text/csv',
    buffer: Buffer.from('Action,Owner,Due date,Status\nBrief all staff,Police,10/11/2026,Open\n')});
  await page.getByRole('button', {name: 'Print'}).waitFor();
  await answered(page);
  const headline = await page.innerText('h1');
  const {stamp} = await printAfter(page, 48 * HOUR);
  assert.equal(stamp, 'Printed on Wednesday 11 November 2026 at 12:41');
  assert.equal(await page.inputValue('#on'), '2026-11-11');
  assert.notEqual(await page.innerText('h1'), headline);
});
