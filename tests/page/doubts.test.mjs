// SPDX-License-Identifier: LGPL-2.1-or-later
// A doubt is shown as a doubt, and its button asks the question. Today is Thursday 24 December 2026.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';
import {press, saved, start, type} from './browser.mjs';
import {addReport, evaluate, sayNewConcern} from './concern.mjs';
import {RECORDS, openRecords, recordOf} from './saved-records.mjs';
import {task} from './task.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const file = (name, text) => ({name, mimeType: 'text/plain', buffer: Buffer.from(text)});
const stored = async page => JSON.parse((await saved(page, page.getByRole('button', {name: 'Save record'}))).text);
const questions = async page => (await evaluate(pages, await stored(page))).checklist
  .filter(item => item.asks && ['due', 'overdue'].includes(item.state)).flatMap(item => item.asks);

const attendance = mark => file('attendance.csv', `Meeting,Date,Agency,Attended\n${['Police,Yes', 'Health,Yes', 'Police,No', 'Health,Yes', 'Police,Yes',
  `Health,${mark}`].map((row, index) => `Executive,05/0${5 + Math.floor(index / 2)}/2025,${row}\n`).join('')}`);

const DAY = '2026-12-01';
const MET = [['opened', `${DAY}T10:00`, {body: 'executive'}],
  ['attended', DAY, {person: 'P1', role: 'council-delegate', agency: 'local-authority'}],
  ['attended', DAY, {person: 'P2', role: 'health-delegate', agency: 'health'}]];
const POLICE = ['attended', DAY, {person: 'P3', role: 'police-delegate', agency: 'police'}];
const AGREED = {'decision': 'approve-budget', 'local-authority': 'yes', 'health': 'yes', 'police': 'yes'};

task('a caseload asks when it was exported, and does not say that nothing is overdue', () => pages, async ({open, check}) => {
  const page = await open('#caseload');
  await page.setInputFiles('#files', file('list.csv', 'Child ID,Referral date,Assessment start date,Assessment completion date\n'
    + '1001,01/10/2026,01/10/2026,\n1002,20/10/2026,20/10/2026,\n'));
  const exported = page.getByLabel('When were these files exported?');
  assert.equal(await exported.inputValue(), '');
  assert.match(await page.innerText('.sg-big'), /^\d+\s+not known/);
  await check('caseload-not-known');
  await exported.fill('2026-12-23');
  await press(page, 'Show');
  await exported.waitFor({state: 'detached'});
  // 45 working days from 20 October end on 22 December.
  assert.match(await page.innerText('h1'), /overdue for 2 children/);
});

test('a saved answer about a row is shown without its code', async () => {
  const page = await pages.open('#year');
  await page.setInputFiles('#files', [attendance('Yes'), file('safeguard-year.txt',
    'row 5 (A3) and row 9 of actions.csv (code 099c123d8c and e809389592) = both\nrow 199c123d8c and f809389592 = both\n')]);
  await page.getByText('Check or change your answers').click();
  const text = await page.innerText('main');
  assert.match(text, /Row 5 \(A3\) and row 9 of actions.csv: both[^]*An earlier answer about a row: both/);
  assert.doesNotMatch(text, /99c123d8c/);
});

task('attendance that is in question is not published', () => pages, async ({open, check}) => {
  const page = await open('#report');
  await page.setInputFiles('#files', attendance('Yes'));
  assert.match(await page.innerText('.sg-preview'), /5 of 6/);
  await page.setInputFiles('#files', attendance('L'));
  await page.locator('#questions').waitFor();
  await check('report-withheld');
  assert.doesNotMatch(await page.innerText('.sg-preview'), /[45] of [56]|100%/);
});

test('a rounded percentage gains no decimal place', async () => {
  const page = await pages.open('#year', {now: new Date('2026-03-30T10:00:00Z')});
  await page.setInputFiles('#files', attendance('Yes'));
  await page.getByText('See other tables').click();
  await page.selectOption('#table', 'attendance');
  assert.match(await page.innerText('main'), /\b67%/);
});

task('the task about a substitute’s authority opens that question', () => pages, async ({open, check}) => {
  const page = await openRecords(await open(), [recordOf('meeting', 'M-1', [...MET,
    ['attended', DAY, {person: 'P3', for: 'police-delegate', as: 'substitute'}], ['vote', DAY, AGREED]])]);
  assert.deepEqual(await questions(page), ['authority']);
  assert.match(await page.innerText('main'), /^The delegated .* police: the substitute does not count/m);
  await check('authority-task');
  await page.getByRole('button', {name: /^Answer this/}).click();
  assert.equal(await page.evaluate(() => document.activeElement.name), 'q-authority');
  await check('authority-question');
  await press(page, 'Save the answer');
  assert.match(await page.innerText('#q-authority-error'), /Select an answer/);
  await page.check('#q-authority-q-no');
  await press(page, 'Save the answer');
  assert.deepEqual(await questions(page), []);
  assert.ok((await page.locator('.sg-answer__when').allInnerTexts()).some(words => words.startsWith('Not quorate')));
});

test('the tasks about a missing vote and a missing time open those questions', async () => {
  const time = (field, text) => page => page.fill(field, text);
  for (const [events, asks, answer] of [
    [[['vote', DAY, {...AGREED, police: undefined}]], 'police', page => page.check('#q-police-q-yes')],
    [[['left', `${DAY}T11:00`, {by: 'P3'}], ['vote', DAY, AGREED]], 'time', time('#q-time', '10:30')],
    [[['vote', `${DAY}T10:30`, AGREED], ['left', DAY, {by: 'P3'}]], 'time', time('#q-at', '1/12/2026 11:00')]]) {
    const page = await openRecords(await pages.open(), [recordOf('meeting', 'M-1', [...MET, POLICE, ...events])]);
    assert.deepEqual(await questions(page), [asks]);
    await page.getByRole('button', {name: /^Answer this/}).click();
    await answer(page);
    await press(page, 'Save the answer');
    assert.deepEqual(await questions(page), []);
  }
});

test('the task about a birth asks for its date', async () => {
  const page = await openRecords(await pages.open(), [recordOf('concern', 'C-1', [
    ['facts', '2026-09-01', {'record-keeper': 'social-worker', 'unborn-child': 'yes', 'expected-birth': '2026-10-05', 'neglect': 'yes'}]])]);
  const {name} = (await evaluate(pages, await stored(page))).checklist.find(item => item.asks);
  await page.getByRole('button', {name: `Record: ${name}`}).click();
  await page.fill('#q-date-of-birth', '6/10/2026');
  await press(page, 'Add to the record');
  assert.deepEqual(await questions(page), []);
});

task('the first id of a child asks about the earlier entries', () => pages, async ({open, check}) => {
  const page = await openRecords(await open(), [recordOf('incident', 'SI-1', [['authority-aware', '2026-12-22'],
    ['incident-details', '2026-12-22', {sex: 'Male'}]])]);
  await press(page, 'Add details of the incident and the child');
  await page.fill('#q-child', 'B');
  await page.fill('#q-sex', 'Female');
  await press(page, 'Add to the record');
  await check('which-child');
  assert.deepEqual(await questions(page), ['child']);
  await press(page, 'Correct the entry');
  await page.fill('#q-child', 'B');
  await press(page, 'Save the answer');
  assert.deepEqual(await questions(page), []);
});

task('a typed outcome does not end the question about a child at risk', () => pages, async ({open, check}) => {
  const page = await openRecords(await open(), [recordOf('dispute', 'D-2', [
    ['raised', '2026-12-21', {by: 'school', parties: ['school', 'local-authority']}], ['at-risk', '2026-12-21']])]);
  await press(page, 'Record that it is resolved');
  assert.ok(await page.locator('#q-decision').isVisible());
  await page.getByLabel('What was the outcome?').fill('Social care will not change its decision.');
  await press(page, 'Add to the record');
  await check('risk-after-closure');
  assert.match(await page.innerText('.sg-answer'), /still at risk/);
});

test('a withdrawn note’s allegation is in no copy or printout', async () => {
  const page = await pages.open('#concern/kent/teacher', {permissions: ['clipboard-read', 'clipboard-write']});
  const copy = async () => {
    await press(page, 'Copy for the case record');
    await page.getByText('Copied.').waitFor();
    return page.evaluate(() => navigator.clipboard.readText());
  };
  const printout = async () => {
    await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
    await page.emulateMedia({media: 'print'});
    return page.innerText('main').finally(() => page.emulateMedia({media: null}));
  };
  await type(page, '#q-known', 'She said that her uncle touches her private parts.');
  await page.check('#q-suggestion-sexual-abuse-q-yes');
  await sayNewConcern(page);
  await press(page, 'Continue to the record');
  assert.match(await printout(), /uncle[^]*sexual/);
  await page.locator('#history .sg-entries > li').filter({hasText: 'uncle'}).filter({hasText: 'seen or been told'}).getByRole('button').click();
  await type(page, '#q-correction-reason', 'Wrong pupil');
  await press(page, 'Remove this entry');
  await page.check('[name=q-sexual-abuse][value=rejected]');
  await press(page, 'Update the record');
  const texts = [await copy(), await printout()];
  texts.forEach(text => assert.match(text, /withdrawn|Removed/));
  await addReport(page);
  await type(page, '#q-known', 'She was late for school.');
  await sayNewConcern(page);
  for (const text of [...texts, await copy(), await printout()])
    assert.doesNotMatch(text, /uncle|sexual abuse|private/);
});

test('a task that was ticked is not named after its note is withdrawn, and the pupil leaves the manager’s list', async () => {
  const concern = entries => recordOf('concern', 'C-9', entries.map(([type, fields]) => [type, DAY, {recorded: `${DAY}T10:00:00Z`, ...fields}]));
  const entries = [['facts', {'record-keeper': 'teacher'}], ['note', {text: 'She said that her uncle touches her private parts.'}],
    ['note-reviewed', {'note': 'e2', 'sexual-abuse': 'confirmed'}], ['step-done', {step: 'keep-child-with-you@e2'}]];
  const withdrawn = concern([...entries, ['retracted', {'corrects': 'e2', 'correction-reason': 'Wrong pupil'}],
    ['note-reviewed', {'note': 'e2', 'sexual-abuse': 'rejected'}]]);
  const printout = async records => {
    const page = await openRecords(await pages.open(), records);
    await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
    await page.emulateMedia({media: 'print'});
    return page.innerText('main');
  };
  assert.match(await printout([concern(entries)]), /Child kept safe/);
  const text = await printout([withdrawn]);
  assert.match(text, /Removed/);
  assert.doesNotMatch(text, /kept safe|keep.child|sexual|uncle/i);
  const list = await printout([withdrawn, ...RECORDS.filter(({kind}) => kind === 'meeting')]);
  assert.match(list, /M-1/);
  assert.doesNotMatch(list, /Concern C-9\s*:|risk of harm/);
});

task('a form says when its event is dated before the note that it answers', () => pages, async ({open, check}) => {
  const page = await open('#concern/leeds/social-worker');
  await type(page, '#q-known', 'She said that her uncle touches her private parts.');
  await page.check('#q-suggestion-sexual-abuse-q-yes');
  await sayNewConcern(page);
  await press(page, 'Continue to the record');
  await page.locator('.sg-steps > li', {hasText: 'Hold a strategy discussion'}).getByRole('button').first().click();
  await type(page, '#q-at', 'yesterday');
  await press(page, 'Add to the record');
  assert.match(await page.innerText('#errors'), /note of Thu 24 Dec 2026 is dated after .* on Wed 23 Dec 2026, so its task is still open/);
  await check('before-its-note');
});

task('the main answer follows the headline, and only a deadline is in bold', () => pages, async ({open, check}) => {
  const harmed = {'child-seriously-harmed': 'yes', 'abuse-or-neglect-known-or-suspected': 'yes', 'in-area': 'yes'};
  const incident = recordOf('incident', 'SI-2', [['facts', '2026-12-22', harmed], ['authority-aware', '2026-12-22']]);
  for (const record of [incident, ...RECORDS]) {
    const page = await openRecords(await open(), [record]);
    await check(`answer-${record.id}`);
    const main = (await evaluate(pages, record)).summary.rows.find(row => row.main);
    if (record === incident)
      assert.match(await page.innerText('#answer + .sg-main-answer'), /must be notified.*Thu 31 Dec 2026/);
    else if (main && !['meeting', 'fund'].includes(record.kind))
      assert.equal(await page.innerText('#answer + .sg-main-answer dd'), main.text);
    assert.deepEqual((await page.locator('main strong').allInnerTexts()).filter(text => /suggested/i.test(text) && /\d/.test(text)), []);
  }
});
