// SPDX-License-Identifier: LGPL-2.1-or-later
// Whose entry it is: which child, which agency, and which entry an answer means. Today is Thursday 24 December 2026.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';
import {answered, chooseArea, press, start, type, wordText} from './browser.mjs';
import {addReport, chooseEvent, openFile, savedRecord, sayNewConcern} from './concern.mjs';
import {RECORDS, openRecords, recordOf} from './saved-records.mjs';
import {task} from './task.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const HARM = {'child-seriously-harmed': 'yes', 'abuse-or-neglect-known-or-suspected': 'yes', 'in-area': 'yes'};
const ON_PLAN = [['facts', '2026-12-07', {'record-keeper': 'social-worker'}], ['child-in-need-plan-began', '2026-12-07']];

async function send(page, button) {
  await press(page, button);
  await page.getByRole('button', {name: button, exact: true}).waitFor({state: 'detached'});
  await answered(page);
}

task('another child gets their own part of the notification', () => pages, async ({open, check}) => {
  const page = await openRecords(await open(), [recordOf('incident', 'SI-1', [['authority-aware', '2026-12-23'],
    ['facts', '2026-12-23', {...HARM, child: 'A'}], ['incident-details', '2026-12-23', {child: 'A', sex: 'Female'}]])]);
  await press(page, 'Add another child');
  await type(page, '#q-child', 'a');
  await page.check('[name=q-child-died][value=no]');
  await page.check('[name=q-child-seriously-harmed][value=yes]');
  await type(page, '#q-sex', 'Male');
  await press(page, 'Add to the record');
  assert.match(await page.innerText('#errors'), /Another child has this id/);
  await check('another-child');
  await type(page, '#q-child', 'B');
  await send(page, 'Add to the record');
  await check('another-child-added');
  const name = await page.getByRole('button', {name: /^Save: .*notification/i}).innerText();
  assert.match(await wordText(page, name), /Child A.*Female.*Child B.*Male/s);
});

task('an entry that the answer names has its id beside it', () => pages, async ({open, check}) => {
  const page = await openRecords(await open(), [recordOf('dispute', 'D-1', [
    ['raised', '2026-12-21', {by: 'school', parties: ['school', 'childrens-social-care']}], ['responded', '2026-12-22', {by: 'probation'}]])]);
  assert.deepEqual(await page.locator('[data-entry]').allInnerTexts(), ['Entry e2']);
  await check('named-entry');
});

task('a list of records shows the entry that a warning names', () => pages, async ({open, check}) => {
  const mistyped = recordOf('concern', 'C-2', [['facts', '2026-12-21', {age: 9}], ['facts', '2026-12-22', {age: 39}]]);
  const page = await openRecords(await open(), [RECORDS[0], mistyped]);
  assert.deepEqual(await page.locator('[data-entry]').allInnerTexts(), ['Entry e2 of Concern C-2']);
  assert.match(await page.innerText('.sg-named'), /Tue 22 Dec/);
  await check('named-in-list');
});

task('the year shows the entry that a data error names, without the person', () => pages, async ({open, check}) => {
  const page = await open('#year/leeds');
  const meeting = recordOf('meeting', 'M-1', [['opened', '2026-12-01', {body: 'executive'}], ['attended', '2026-12-01', {person: 'Attendee Q'}]]);
  await page.setInputFiles('#files', {name: 'meeting.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(meeting))});
  await page.getByText('See the data errors and assumptions').click();
  assert.deepEqual(await page.locator('[data-entry]').allInnerTexts(), ['Entry e2 of “meeting.json”']);
  assert.doesNotMatch(await page.innerText('main'), /Attendee Q/);
  await check('named-in-year');
});

task('two reports of one day can be told apart in a new report and its copy', () => pages, async ({open, check}) => {
  const page = await addReport(await openRecords(await open(), [recordOf('concern', 'C-2', ON_PLAN)]));
  await type(page, '#q-known', 'She has an unexplained bruise on her arm.');
  await savedRecord(page);
  await type(page, '#q-known', 'She has an unexplained bruise on her leg.');
  await sayNewConcern(page);
  assert.match((await page.locator('.sg-named').allInnerTexts()).join('|'), /Entry e4\n[^|]*her leg/);
  await check('named-in-report');
  await page.evaluate(() => Object.defineProperty(navigator, 'clipboard', {value: undefined}));
  await press(page, 'Copy for the case record');
  assert.match(await page.inputValue('#copy'), /- Entry e4, which the answer refers to: .*\n.*her leg/);
});

task('a form shows the entry that its title names', () => pages, async ({open, check}) => {
  const page = await openRecords(await open(), [recordOf('concern', 'C-2', [...ON_PLAN,
    ...['housing/cramped', 'education/often-absent'].map(indicator => ['observed', '2026-12-24', {indicators: [indicator]}])])]);
  await page.locator('.sg-steps > li, .sg-checklist li').filter({hasText: 'cramped'}).getByRole('button').first().click();
  await page.locator('form').waitFor();
  assert.match(await page.innerText('form .sg-named'), /^Entry e3\n.*cramped/s);
  await check('named-in-form');
});

test('a response offers the parties first, and not every agency', async () => {
  const page = await openRecords(await pages.open(), [RECORDS[2]]);
  await page.getByRole('button', {name: 'Record a response'}).first().click();
  const values = await page.locator('#q-by option').evaluateAll(options => options.map(({value}) => value));
  assert.deepEqual(values.slice(1, 3).sort(), ['childrens-social-care', 'school']);
  assert.ok(values.length < 30, String(values));
});

task('an agency that is stored under an alias is shown by its name', () => pages, async ({open, check}) => {
  const page = await openRecords(await open(), [recordOf('dispute', 'D-1', [
    ['raised', '2026-12-18', {by: 'childrens-social-care', parties: ['childrens-social-care', 'school']}],
    ['responded', '2026-12-21', {by: 'head-teacher'}], ['responded', '2026-12-22', {by: 'childrens-social-care'}]])]);
  const history = await page.textContent('#history');
  assert.match(history, /Who did this\? The local authority.*Who did this\? head-teacher/s);
  assert.doesNotMatch(history, /childrens-social-care/);
  await check('alias');
  await page.getByRole('button', {name: 'Record a response'}).first().click();
  assert.equal(await page.textContent('#q-by option[value=childrens-social-care]'), 'The local authority');
  await press(page, 'Cancel');
  await page.locator('#history .sg-entries > li').first().getByRole('button').click();
  assert.equal(await page.textContent('#q-by option:checked'), 'The local authority');
});

task('an error that stops the answer shows the entry that it names', () => pages, async ({open, check}) => {
  const page = await openFile(await open(), recordOf('fund', 'F-2', [['received', '2026-05-01', {from: 'police', pence: 500}],
    ['spent', '2026-10-01', {heading: 'training', pence: -5}]]));
  assert.match(await page.innerText('#errors'), /cannot give an answer.*\be2\b/);
  assert.match(await page.innerText('.sg-named'), /^Entry e2\nThu 1 Oct/);
  await check('named-in-error');
});

test('a review asks about telling the family only while there is a warning', async () => {
  for (const [events, count] of [[[], 0], [[['referral-details', '2026-12-14', {consent: 'not-safe'}]], 1]]) {
    const page = await openRecords(await pages.open(), [recordOf('concern', 'C-1', [
      ['facts', '2026-12-14', {'record-keeper': 'social-worker'}], ['referral-received', '2026-12-14'], ...events])]);
    await chooseEvent(page, 'Child in need plan reviewed');
    await page.locator('#q-at').waitFor();
    assert.equal(await page.getByText('safe to tell the family').count(), count);
  }
});

for (const how of ['Remove', 'Erase']) {
  task(`${how}: a reason can be chosen, and each answer on the note’s form is taken back by itself`, () => pages, async ({open, check}) => {
    const page = await open('#concern');
    await page.getByLabel('What is your role?').selectOption('teacher');
    await chooseArea(page, 'Leeds');
    await type(page, '#q-known', 'She forgot her PE kit.');
    await press(page, 'Show all questions and lists');
    await page.check('#q-fact-likely-significant-harm-q-yes');
    await type(page, '#q-fact-age', '9');
    await sayNewConcern(page);
    await press(page, 'Continue to the record');
    await page.locator('#history').evaluate(history => history.closest('details')?.setAttribute('open', ''));
    await page.locator('#history .sg-entries > li').filter({hasText: 'PE kit'}).getByRole('button').click();
    if (how === 'Erase') {
      await page.getByText('If this entry must not be kept').click();
      await press(page, 'Erase');
    }
    assert.match(await page.innerText('#q-correction-reason-hint'), /do not name anyone/);
    await press(page, 'Wrong pupil');
    await check(`reason-${how}`);
    await send(page, `${how} this entry`);
    await page.getByLabel(/significant harm/).check();
    await check(`answers-${how}`);
    await send(page, 'Update the record');
    const current = await page.locator('#history .sg-entries').textContent();
    assert.doesNotMatch(current, /significant harm\? Yes/);
    assert.match(current, /\? 9/);
    assert.ok((await savedRecord(page)).events.some(event => event['correction-reason'] === 'Wrong pupil'));
  });
}

test('a slow start is not called a failure', async () => {
  const page = await pages.open('', {engine: false});
  await page.addInitScript(() => {
    window.safeguardEngine = {ask: () => new Promise(() => {}), askBuiltIn: () => new Promise(() => {})};
  });
  await page.reload();
  await page.getByText('This page is still loading').waitFor();
});
