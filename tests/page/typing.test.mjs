// SPDX-License-Identifier: LGPL-2.1-or-later
// What was typed is used as its writer meant, and is not used before they are ready. Today is Thursday 24 December 2026.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';
import {answered, chooseArea, press, saved, start, type, wordText} from './browser.mjs';
import {addReport, savedRecord, sayNewConcern} from './concern.mjs';
import {RECORDS, openRecords} from './saved-records.mjs';
import {task} from './task.mjs';
import {PARAGRAPHS, readField} from '../../bindings/javascript/page/src/records/step-fields.js';

// A name, a reference or a few words.
const ONE_LINE = ['about', 'action', 'agency', 'agency-name', 'approved-by', 'by', 'case', 'chair', 'child', 'commitment', 'council', 'course',
  'entry', 'ethnicity', 'for-recommendation', 'grant', 'group', 'item', 'lead', 'lowest-met', 'measure', 'meeting', 'name', 'organisation', 'owner',
  'person', 'place', 'priority', 'purpose', 'recommendation', 'reservation', 'review', 'sex', 'source', 'step', 'succeeds', 'test', 'time',
  'topics', 'trainer'];

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const file = (name, text) => ({name, mimeType: 'text/plain', buffer: Buffer.from(text)});
const LEDGER = file('ledger.csv', 'Date,Purpose,Paid in,Paid out\n01/05/2025,Grant,5000,\n02/06/2025,Training,,1200.50\n');
const ofKind = kind => RECORDS.filter(record => record.kind === kind);
const warns = page => page.evaluate(() => !dispatchEvent(new Event('beforeunload', {cancelable: true})));
const storedEvents = async page => JSON.parse((await saved(page, page.getByRole('button', {name: 'Save record'}))).text).events;

test('a number is read whole, or not at all', async () => {
  const read = text => readField('pence', {type: 'integer'}, text, {}, false);
  for (const slip of ['45O', '4 50', '1 090', '4£5', '4%5', '1.2k', '1,09', '0,450', '4..5', '3-4', '4?'])
    assert.ok((await read(slip)).error, slip);
  for (const [text, value] of [['£1,090', 109000], [' £ 4.5 ', 450], ['-£4', -400], ['£-4', -400]])
    assert.deepEqual(await read(text), {value}, text);
});

test('every text in every event has a box of the right size', async () => {
  const ask = request => pages.program.ask({'safeguard-request': 1, 'policy': 'leeds', 'now': '2026-12-24T05:40', 'compact': true, ...request});
  const names = new Set();
  for (const kind of ['concern', 'incident', 'dispute', 'meeting', 'fund', 'audit', 'risk', 'process', 'partnership']) {
    const {schemas} = await ask({'verb': 'record-describe', 'input-text': (await ask({verb: 'record-open', kind})).record_text});
    for (const [name, property] of Object.values(schemas).flatMap(schema => Object.entries(schema.properties))) {
      if (property.type.includes('string') && !property.oneOf && !property.format && !property['x-format'])
        names.add(name);
    }
  }
  assert.ok(names.has('account'));
  assert.deepEqual([...names].filter(name => !PARAGRAPHS.includes(name) && !ONE_LINE.includes(name)), []);
});

task('an incident’s account has its own button, and Enter starts a new line', () => pages, async ({open, check}) => {
  const page = await openRecords(await open(), ofKind('incident'));
  await press(page, 'Add details of the incident and the child');
  await page.getByLabel('What happened?').pressSequentially('Found at home.\nTaken in.');
  await check('incident-account');
  await press(page, 'Add to the record');
  assert.equal((await storedEvents(page)).at(-1).account, 'Found at home.\nTaken in.');
});

test('the next agenda keeps its date, time and files when an attendee is ticked', async () => {
  const page = await openRecords(await pages.open(), ofKind('meeting'));
  await page.getByText('Prepare the next agenda').click();
  await page.getByLabel('Date of the next meeting').fill('4/2/2027 14:30');
  await page.setInputFiles('#agenda-records', file('R-1.json', JSON.stringify(ofKind('risk')[0])));
  await page.locator('.sg-attendance input').first().click();
  await answered(page);
  assert.equal(await page.getByLabel('Date of the next meeting').inputValue(), '4/2/2027 14:30');
  assert.deepEqual(await page.locator('#agenda-records').evaluate(input => [...input.files].map(({name}) => name)), ['R-1.json']);
  assert.match(await wordText(page, 'Save the agenda in Word'), /4 Feb(ruary)? 2027.{1,20}(14:30|2[.:]30)/);
  await storedEvents(page);
  assert.equal(await warns(page), false);
});

test('a record of due dates is not lost by a reload, and last year’s date is questioned once', async () => {
  const page = await pages.open('#due');
  await page.check('#q-event-q-referral-received');
  await page.fill('#q-when', '21/12/2025');
  await press(page, 'Show the due dates');
  assert.match(await page.innerText('#q-when-error'), /21 December 2025.*Check the year/);
  await press(page, 'Show the due dates');
  await page.locator('#answer').waitFor();
  assert.equal(await warns(page), true);
  assert.deepEqual((await storedEvents(page)).map(({at}) => at), ['2025-12-21']);
  assert.equal(await warns(page), false);
});

test('the first form of an incident questions last year’s date', async () => {
  const page = await pages.open('#incident');
  await press(page, 'Continue');
  await page.fill('#q-at', '22/12/2025');
  await press(page, 'Show what to do');
  assert.match(await page.innerText('#q-at-error'), /Check the year/);
  await page.fill('#q-at', '22/12/2026');
  await press(page, 'Show what to do');
  assert.equal((await storedEvents(page)).at(-1).at, '2026-12-22');
});

test('deleting changes to a listed record brings its overdue work back', async () => {
  const page = await openRecords(await pages.open(), [...ofKind('meeting'), ...ofKind('fund')]);
  const headline = await page.innerText('#answer');
  await page.getByRole('button', {name: /Meeting M-1/}).first().click();
  await page.getByRole('button', {name: /^An action is completed/}).first().click();
  await press(page, 'Add to the record');
  await page.locator('.sg-done').waitFor();
  await press(page, 'Start again');
  await page.goBack();
  await page.locator('#other-records').waitFor();
  await answered(page);
  assert.match(headline, /overdue/);
  assert.equal(await page.innerText('#answer'), headline);
  assert.equal(await warns(page), false);
});

task('Back leaves a new note out of the record, and keeps it to be finished', () => pages, async ({open, check}) => {
  const page = await addReport(await openRecords(await open(), ofKind('concern')));
  await type(page, '#q-known', 'He is being strangled right now.');
  await type(page, '#q-noted', '31/02/2026');
  await page.goBack();
  await press(page, 'Yes, the same child');
  await check('unfinished-note');
  assert.deepEqual((await storedEvents(page)).map(event => event.type), ['facts', 'referral-received']);
  assert.ok(await warns(page) && await page.locator('#loud').isVisible());
  await press(page, 'Finish your note or answers');
  assert.equal(await page.inputValue('#q-noted'), '31/02/2026');
  await type(page, '#q-noted', '');
  await sayNewConcern(page);
  assert.deepEqual((await savedRecord(page)).events.flatMap(({text}) => text ?? []), ['He is being strangled right now.']);
  assert.equal(await warns(page), false);
});

task('saved answers that disagree are not used, unless one file is newer', () => pages, async ({open, check}) => {
  const answers = (name, pounds) => file(`safeguard-year-${name}.txt`, `money spent in 2025-26 = ${pounds}\nmoney received in 2025-26 = 5000\n`);
  const lines = async page => [...new Set((await saved(page, page.getByRole('button', {name: 'Save your answers'}))).text.trim().split('\n'))].sort();
  let page = await open('#report');
  await page.setInputFiles('#files', [LEDGER, answers('2026-12-01 (1)', '1200.50'), answers('2026-12-01', '999')]);
  assert.match(await page.innerText('#conflicting-answers'), /Money spent in 2025-26: .*\(1\)\.txt” says 1200\.50, and .* says 999/);
  await check('conflicting-answers');
  assert.deepEqual(await lines(page), ['money received in 2025-26 = 5000']);
  page = await open('#report');
  await page.setInputFiles('#files', [LEDGER, answers('2026-12-02', '1200.50'), answers('2026-12-01', '999')]);
  assert.deepEqual(await lines(page), ['money received in 2025-26 = 5000', 'money spent in 2025-26 = 1200.50']);
  assert.equal(await page.locator('#conflicting-answers').count(), 0);
});

test('another heading cannot replace a listed one, or the one above it', async () => {
  const page = await openRecords(await pages.open(), ofKind('fund'));
  const fill = async (number, name) => {
    await page.getByRole('group', {name: `Other heading ${number}`}).getByLabel('Name').fill(name);
    await page.getByRole('group', {name: `Other heading ${number}`}).getByLabel('Budget').fill('5');
    await press(page, 'See what is left');
  };
  await press(page, 'Budget and spending');
  await page.getByText('Add other headings').click();
  await fill(1, 'TRAINING');
  assert.match(await page.innerText('#q-own0-error'), /same as “Training/);
  await page.getByRole('group', {name: 'Other heading 1'}).getByLabel('Name').fill('Room hire');
  await fill(2, 'room hire');
  assert.match(await page.innerText('#q-own1-error'), /same as “Other heading 1”/);
  await fill(2, 'Postage');
  assert.deepEqual((await storedEvents(page)).filter(event => event.type === 'budgeted').map(({pence}) => pence), [3000000, 500, 500]);
});

test('a draft that is saved straight after typing finance’s totals has been checked against them', async () => {
  const page = await pages.open('#report');
  await page.setInputFiles('#files', LEDGER);
  assert.match(await wordText(page, 'Save the Word draft'), /Fund statement \(not checked\)/);
  await page.getByRole('textbox', {name: 'How much was received'}).fill('5,000');
  await page.getByRole('textbox', {name: 'How much was spent'}).fill('1,200.50');
  assert.match(await wordText(page, 'Save the Word draft'), /Fund statement(?! \(not checked)/);
});

task('a health visitor can raise a disagreement, and partners are asked which process applies', () => pages, async ({open, check}) => {
  for (const [by, isAsked] of [['A health visitor', false], ['The health partner', true]]) {
    const page = await open('#disagreement');
    await chooseArea(page, 'Leeds');
    await press(page, 'Continue');
    await page.getByLabel('Yes, but it is not an emergency').check();
    await page.getByLabel('Who raised it?').selectOption({label: by});
    await page.getByRole('checkbox', {name: /^Children.s social care/}).check();
    await press(page, 'Show what happens next');
    if (isAsked) {
      assert.equal(await page.innerText('h1'), 'Which process applies?');
      await check('which-process');
      await page.getByLabel('What kind of disagreement is it?').selectOption({index: 1});
      await press(page, 'Show what happens next');
    }
    const [raised, risk] = await storedEvents(page);
    assert.deepEqual([raised.by, 'kind' in raised, risk.type], [isAsked ? 'health' : 'health-visitor', isAsked, 'at-risk']);
  }
});
