// SPDX-License-Identifier: LGPL-2.1-or-later
// The page shows the next deadline, asks only what can be answered, and prints only what its reader should see.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';
import {urgency} from '../../bindings/javascript/page/src/answer.js';
import {answered, press, start, type} from './browser.mjs';
import {addReport, evaluate, savedRecord, sayNewConcern} from './concern.mjs';
import {RECORDS, openRecords, recordOf} from './saved-records.mjs';
import {task} from './task.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const SUNDAY = {now: new Date('2027-01-03T10:00:00Z')};
const HARM = {'child-seriously-harmed': 'yes', 'abuse-or-neglect-known-or-suspected': 'yes', 'in-area': 'yes'};
const choose = (page, question, answer) => page.getByRole('group', {name: question}).getByLabel(answer, {exact: true}).check();

// Notifying on 10 December gives 15 working days, with three bank holidays: Tuesday 5 January.
task('the strip has the next deadline, although a suggested date is earlier', () => pages, async ({open, check}) => {
  const record = {...recordOf('incident', 'SI-2', [['facts', '2026-12-07', HARM], ['authority-aware', '2026-12-07'],
    ...['other-children', 'strategy-discussion'].map(action => ['immediate-action-done', '2026-12-07', {action}]),
    ['notification-sent', '2026-12-10']]), area: 'salford'};
  const page = await openRecords(await open('', SUNDAY), [record]);
  assert.match(await page.textContent('main'), /Fri 11 Dec 2026/);
  assert.equal(await page.innerText('.sg-answer--today .sg-answer__when'), 'By Tue 5 Jan 2027: 2 working days left');
  await check('strip');
});

// The last visit was on 29 June, and the next is suggested 10 working days later. The review conference is due on 22 September.
task('the strip has the date of the visit in the headline, and not of a later review', () => pages, async ({open, check}) => {
  const record = recordOf('concern', 'C-4', [['facts', '2026-06-01', {'record-keeper': 'social-worker', 'immediate-danger': 'no'}],
    ['initial-conference-held', '2026-06-22'], ['child-protection-plan-began', '2026-06-22'], ['child-seen', '2026-06-29', {alone: 'yes'}],
    ['core-group-held', '2026-06-30']]);
  const page = await openRecords(await open('', {now: new Date('2026-07-09T11:00:00Z'), permissions: ['clipboard-read', 'clipboard-write']}), [record]);
  assert.match(await page.innerText('#answer'), /^Visit/);
  assert.equal(await page.innerText('.sg-answer__when'), 'By Mon 13 Jul 2026 (suggested)');
  await check('visit-strip');
  await press(page, 'Copy for the case record');
  await page.getByText('Copied. Paste it').waitFor();
  assert.match(await page.evaluate(() => navigator.clipboard.readText()), /\nAnswer: By Mon 13 Jul 2026 \(suggested\)\. Visit/);
});

test('the strip says if a suggested date has passed, and gives no date unless the headline has one', () => {
  const strip = due => urgency({urgency: 'by', steps: [{due: '2027-03-01'}], due}).words;
  assert.equal(strip({date: '2027-01-08', suggested: true, state: 'passed', left: null}), 'The suggested date was Fri 8 Jan 2027');
  assert.equal(strip(undefined), 'Next step');
});

test('the questions about a child have the same strip as the record', async () => {
  const page = await openRecords(await pages.open(), [recordOf('concern', 'C-3', [
    ['facts', '2026-12-14', {'record-keeper': 'social-worker', 'immediate-danger': 'no'}], ['child-protection-plan-began', '2026-12-21']])]);
  const strip = await page.innerText('.sg-answer__when');
  assert.match(strip, /^By /);
  await addReport(page);
  assert.equal(await page.innerText('.sg-answer__when'), strip);
});

task('the first questions ask whether a death was expected', () => pages, async ({open, check}) => {
  const page = await open('#incident/leeds', SUNDAY);
  const expected = page.getByRole('group', {name: /death.* expected/});
  await press(page, 'Continue');
  await page.getByRole('button', {name: 'Show what to do'}).waitFor();
  assert.equal(await expected.count(), 0);
  await choose(page, 'died?', 'Yes');
  await choose(page, 'Is abuse or neglect', 'No');
  await expected.getByLabel('Yes', {exact: true}).check();
  await check('expected-death-form');
  await press(page, 'Show what to do');
  assert.equal((await savedRecord(page)).events[0]['death-expected'], 'yes');
  assert.doesNotMatch(await page.innerText('#answer'), /joint/);
  await check('expected-death');
});

test('a note that only sounds serious is not quoted in pieces', async () => {
  const page = await pages.open('#concern/leeds');
  await type(page, '#q-known', '13 year old girl living with an unrelated man for six weeks');
  assert.match(await page.innerText('.sg-provisional'), /how serious your note sounds/);
  assert.doesNotMatch(await page.innerText('.sg-two'), /unrelated/);
});

task('a provisional answer asks for other answers only while there are questions', () => pages, async ({open, check}) => {
  const page = await open('#concern', SUNDAY);
  const last = page.getByText('That is the last of the main questions');
  await page.getByLabel('What is your role?').selectOption({label: 'Teacher or other school, college or nursery staff'});
  await type(page, '#q-known', 'Forgot his PE kit twice and seems tired since the new baby arrived');
  await sayNewConcern(page);
  assert.match(await page.innerText('.sg-provisional'), /Answer the other questions/);
  for (let n = 0; n < 40 && !await last.isVisible(); n++) {
    const group = page.locator('fieldset:has([type=radio]):not(:has(:checked)):visible').first();
    const no = group.getByLabel('No', {exact: true});
    await (await no.count() > 0 ? no : group.getByRole('radio').last()).click();
    await answered(page);
  }
  assert.ok(await last.isVisible());
  assert.doesNotMatch(await page.innerText('.sg-provisional'), /Answer/);
  await check('provisional');
});

task('seeing the child is one task during an enquiry', () => pages, async ({open, check}) => {
  const record = recordOf('concern', 'C-4', [['referral-received', '2026-12-21'],
    ['facts', '2026-12-21', {'record-keeper': 'social-worker', 'abuse': 'yes'}], ['strategy-discussion', '2026-12-22']]);
  const visits = (await evaluate(pages, record)).checklist.filter(({act, state}) => act === 'child-seen' && state === 'due');
  assert.deepEqual(visits.map(({id}) => id), ['assessment/prepare@e1', 'see-in-enquiry@e3']);
  const page = await openRecords(await open(), [record]);
  assert.match(await page.innerText('#answer'), /^See the child today/);
  const lines = page.locator('.sg-steps > li, .sg-checklist li').filter({hasText: /See (the child|them alone)/});
  assert.equal(await lines.count(), 1);
  assert.match(await lines.innerText(), /^See them alone if possible/);
  await check('see-the-child');
  await press(page, 'Record: Child seen');
  await press(page, 'Add to the record');
  const {checklist} = await evaluate(pages, await savedRecord(page));
  assert.deepEqual(visits.map(({id}) => checklist.find(item => item.id === id).state), ['done', 'done']);
});

test('an agency’s printout names only the records on its list', async () => {
  const page = await openRecords(await pages.open(), [RECORDS.find(({id}) => id === 'M-1'),
    recordOf('concern', 'C-9', [['referral-received', '2026-12-14'], ['referral-decided', '2026-12-14'], ['child-seen', '2026-12-15']]),
    recordOf('dispute', 'D-9', [['raised', '2026-12-01', {by: 'school', parties: ['school', 'local-authority']}], ['resolved', '2026-12-02']])]);
  const printed = async () => {
    await page.emulateMedia({media: 'print'});
    const text = await page.innerText('body');
    await page.emulateMedia({media: null});
    return ['M-1', 'C-9', 'D-9'].filter(id => text.includes(id));
  };
  assert.deepEqual(await printed(), ['M-1', 'C-9', 'D-9']);
  await page.selectOption('#owner', 'The police');
  await answered(page);
  assert.deepEqual(await printed(), ['M-1']);
});

test('a printed heading stays with what follows it', async () => {
  const page = await openRecords(await pages.open(), RECORDS.filter(({kind}) => kind === 'incident'));
  await page.emulateMedia({media: 'print'});
  const breaks = await page.locator('main :is(h2, h3, summary)').evaluateAll(all => all.map(one => getComputedStyle(one).breakAfter));
  assert.deepEqual([...new Set(breaks)], ['avoid']);
});

test('nothing hidden follows a printout, where it could start a blank page', async () => {
  const page = await openRecords(await pages.open(), RECORDS.filter(({kind}) => kind === 'incident'));
  await page.emulateMedia({media: 'print'});
  assert.deepEqual(await page.locator('#status, #alert').evaluateAll(all => all.map(one => one.checkVisibility())), [false, false]);
});

task('the budget’s bar stays on the screen', () => pages, async ({open, check}) => {
  const page = await openRecords(await open(), [recordOf('fund', 'F-2', [['received', '2026-05-01', {from: 'police', pence: 30000000}],
    ['budgeted', '2026-05-01', {heading: 'staffing', pence: 25000000}], ['spent', '2026-10-01', {heading: 'staffing', pence: 12000000}]])]);
  for (const distance of [0, 1000]) {
    await page.locator('#fund-budget .sg-scroll').evaluate((node, left) => node.scrollTo({left}), distance);
    const table = await page.locator('#fund-budget .sg-scroll').boundingBox();
    const [spent, budget] = await Promise.all(['amount', 'target'].map(part => page.locator(`#fund-budget td .sg-bar__${part}`).boundingBox()));
    assert.ok(budget.x >= table.x - 1 && budget.x + budget.width <= table.x + table.width + 1, JSON.stringify(budget));
    assert.equal(Math.round(100 * spent.width / budget.width), 48);
  }
  await check('budget-bar');
});
