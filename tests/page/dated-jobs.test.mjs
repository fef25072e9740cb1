// SPDX-License-Identifier: LGPL-2.1-or-later
// Work that is typed up on Sunday 3 January 2027, some weeks after it happened. The command must agree with each saved file, both
// then and at the date of the work.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {after, before, test} from 'node:test';
import {answered, press, start, type, wordText} from './browser.mjs';
import {addReport, chooseEvent, openFile, openSigns, sayNewConcern, savedRecord} from './concern.mjs';
import {PROGRAM} from './program.mjs';
import {recordOf} from './saved-records.mjs';
import {checkScreen} from './task.mjs';

const TODAY = '2027-01-03';
const NOW = `${TODAY}T10:00`;
const ADD = 'Add to the record';
const HUNGRY = 'The child is often hungry and left alone at night';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const open = address => pages.open(address, {now: new Date(`${NOW}Z`)});
const choose = (page, question, answer) => page.getByRole('group', {name: question}).getByLabel(answer, {exact: true}).check();
const datesOf = (record, has) => record.events.filter(has).map(({at}) => at.slice(0, 10));

async function show(record, at) {
  const file = await pages.file('record.json', JSON.stringify(record));
  return JSON.parse(execFileSync(PROGRAM, ['show', file, '--at', at, '--json'], {encoding: 'utf8', maxBuffer: Infinity}));
}

/** Saves the record, and checks that the screen has the command's headline and steps. */
async function saveAndCompare(page) {
  const record = await savedRecord(page);
  const {summary} = await show(record, NOW);
  const text = await page.textContent('main');
  for (const words of [summary.headline, ...summary.steps.map(step => step.after_headline ?? step.do)])
    assert.ok(text.includes(words), words);
  return record;
}

async function addOn(page, date) {
  await page.getByLabel('When?', {exact: true}).fill(date);
  await press(page, ADD);
}

async function tick(page, selector) {
  await page.check(selector);
  await answered(page);
}

async function confirmNeglect(page, date) {
  await type(page, '#q-known', HUNGRY);
  await tick(page, '#q-suggestion-neglect-q-yes');
  await type(page, '#q-noted', date);
  await sayNewConcern(page);
}

test('a teacher’s concern', async () => {
  const page = await open('#concern/leeds/teacher');
  await tick(page, '#q-fact-immediate-danger-q-no');
  await confirmNeglect(page, '14/12/2026');
  const record = await saveAndCompare(page);
  assert.deepEqual(datesOf(record, event => event.neglect), ['2026-12-14']);
  assert.deepEqual(datesOf(record, event => event['immediate-danger']), [TODAY]);
  const {summary} = await show(record, '2026-12-14');
  assert.deepEqual([summary.action, summary.provisional], ['refer-today', false]);
});

test('a child’s case, its Word record, its correction and its printout', async () => {
  const page = await open('#concern/leeds/social-worker');
  await confirmNeglect(page, '14/12/2026');
  await type(page, '#q-referred', '14/12/2026');
  await press(page, 'Continue to the record');
  assert.equal(await page.getByRole('button', {name: /Strategy discussion held/}).count(), 1);
  await press(page, 'Record: Strategy discussion held');
  await addOn(page, '16/12/2026');
  await press(page, /^(Record: )?Initial child protection conference held($|: )/);
  await addOn(page, '30/12/2026');
  await chooseEvent(page, 'Child protection plan began');
  await addOn(page, '30/12/2026');
  const record = await saveAndCompare(page);
  assert.deepEqual(datesOf(record, event => event.at >= TODAY), []);
  const firstTask = async (one, at) => (await show(one, at)).summary.steps[0].checklist_id.split('@')[0];
  assert.equal(await firstTask(record, '2026-12-14'), 'decide-on-harm');
  // 10 working days after the conference, with New Year's Day.
  assert.ok((await show(record, NOW)).summary.steps.some(step => step.due === '2027-01-14'));
  assert.doesNotMatch(await page.innerText('.sg-answer') + await wordText(page, 'Save: Full record'), /report of Sun 3 Jan/);

  await page.getByText('See or change every entry').click();
  await press(page, /^Change.*conference held/);
  await page.getByLabel('When?', {exact: true}).fill('29/12/2026');
  await page.getByLabel('Why are you changing this?').fill('Checked the minutes');
  await press(page, 'Save the correction');
  const corrected = await saveAndCompare(page);
  assert.ok((await show(corrected, '2026-12-30')).summary.steps.some(step => step.due === '2027-01-13'));
  await page.emulateMedia({media: 'print'});
  assert.match(await page.innerText('main'), /13 January 2027/);
});

test('signs that are ticked without a note take the date of the referral', async () => {
  const page = await open('#concern/leeds/social-worker');
  await openSigns(page);
  await tick(page, '[name=q-signs][value=neglect]');
  await type(page, '#q-referred', '14/12/2026');
  assert.deepEqual(datesOf(await saveAndCompare(page), event => event.neglect), ['2026-12-14']);
});

test('danger is dated now', async () => {
  const page = await open('#concern/leeds/teacher');
  await confirmNeglect(page, '14/12/2026');
  await tick(page, '#q-fact-immediate-danger-q-yes');
  const record = await saveAndCompare(page);
  assert.deepEqual(datesOf(record, event => event.neglect || event['immediate-danger']), ['2026-12-14', TODAY]);
  assert.equal((await show(record, NOW)).summary.danger, true);
});

test('a reopened file: a later confirmation of an old note is dated now', async () => {
  const page = await addReport(await openFile(await open(''), recordOf('concern', 'C-1', [['note', '2026-12-07', {text: HUNGRY}]])));
  await type(page, '#q-known', 'He is being bullied at school.');
  await type(page, '#q-noted', '14/12/2026');
  await tick(page, '#q-suggestion-neglect-q-yes');
  await tick(page, '#q-suggestion-bullying-q-yes');
  const record = await saveAndCompare(page);
  assert.deepEqual([datesOf(record, event => event.neglect), datesOf(record, event => event.bullying)], [[TODAY], ['2026-12-14']]);
});

test('an earlier decision does not cover a report that is added with an earlier date', async () => {
  const page = await addReport(await openFile(await open(''), recordOf('concern', 'C-1', [
    ['facts', '2026-12-07', {'record-keeper': 'social-worker', 'physical-abuse': 'yes'}], ['referral-received', '2026-12-07'],
    ['strategy-discussion', '2026-12-16']])));
  await confirmNeglect(page, '14/12/2026');
  const {summary} = await show(await saveAndCompare(page), NOW);
  assert.ok(summary.steps.some(step => /strategy discussion/.test(step.do)), JSON.stringify(summary.steps));
});

test('an incident, to its rapid review', async () => {
  const page = await open('#incident/leeds');
  await press(page, 'Continue');
  for (const [question, answer] of [['Is any child in danger', 'No'], ['died?', 'No'], ['seriously harmed?', 'Yes'], ['Is abuse or neglect', 'Yes'],
    ['happen in this council', 'Yes']])
    await choose(page, question, answer);
  await page.getByLabel('When did the council become aware').fill('7/12/2026');
  await press(page, 'Show what to do');
  await press(page, 'Record: The Panel is notified');
  await addOn(page, '9/12/2026');
  await press(page, 'Record: The rapid review is sent to the Panel');
  await addOn(page, '22/12/2026');
  const record = await saveAndCompare(page);
  assert.deepEqual(datesOf(record, event => event['in-area'] || event['immediate-danger']), ['2026-12-07', TODAY]);
  // 5 working days after Monday 7 December.
  const {summary} = await show(record, '2026-12-07');
  assert.equal(summary.steps.find(step => step.checklist_id === 'notification-sent').due, '2026-12-14');
});

test('a dispute', async () => {
  const page = await open('#disagreement/leeds');
  await press(page, 'Continue');
  await choose(page, 'Is a child at risk now?', 'No');
  await page.getByLabel('Who raised it?').selectOption('school');
  await page.getByRole('checkbox', {name: 'Children\'s social care'}).check();
  await page.getByLabel('When was it raised?').fill('7/12/2026');
  await press(page, 'Show what happens next');
  assert.equal(await page.getByRole('button', {name: /^(Record: )?Escalated?$/}).count(), 1);
  for (const [name, date] of [['Escalate', '8/12/2026'], ['Record that it is resolved', '9/12/2026']]) {
    await press(page, name);
    await addOn(page, date);
  }
  const record = await saveAndCompare(page);
  assert.deepEqual([(await show(record, '2026-12-08')).result.status, (await show(record, '2026-12-09')).result.status], ['open', 'closed']);
});

async function beginMeeting(area, group, date) {
  const page = await open(`#meeting/${area}`);
  await press(page, 'Continue');
  await page.getByLabel('When did it meet?').fill(date);
  await page.getByLabel('Which group met?').selectOption({label: group});
  await press(page, 'Continue');
  const members = Math.min(await page.getByRole('checkbox').count(), 3);
  for (let place = 0; place < members; place++) {
    await page.getByRole('checkbox').nth(place).click();
    await answered(page);
  }
  return page;
}

test('a meeting with a vote', async () => {
  const page = await beginMeeting('leeds', 'The executive', '1/12/2026');
  await press(page, 'Add a vote');
  await page.getByLabel('Whether to notify a serious incident').check();
  for (const voter of await page.getByRole('group', {name: /^How did .* vote/}).all())
    await voter.getByLabel('For').check();
  await press(page, 'Add the vote');
  const record = await savedRecord(page);
  assert.deepEqual(new Set(datesOf(record, () => true)), new Set(['2026-12-01']));
  assert.ok((await page.innerText('main')).includes((await show(record, NOW)).summary.headline));
  // 5 working days after the meeting.
  assert.match((await show(record, '2026-12-01')).summary.headline, /Tue 8 Dec 2026/);
});

test('a meeting in Stockport in 2019 names no command', async () => {
  const page = await beginMeeting('stockport', 'The Practice Improvement Partnership', '3/12/2019');
  await checkScreen(page, 'meeting-stockport');
  const record = await savedRecord(page);
  assert.equal((await show(record, '2019-12-03')).summary.headline, (await show(record, NOW)).summary.headline);
});

test('a fund’s quarter', async () => {
  const page = await open('#fund/leeds');
  const enter = (group, label, pounds) => page.getByRole('group', {name: group, exact: true}).getByLabel(label).fill(pounds);
  const date = page.getByLabel('What date are these totals up to?');
  await press(page, 'Continue');
  await page.getByLabel('Money brought forward').fill('12,000');
  await enter('The council', 'Paid', '107,500');
  await date.fill('31/3/2026');
  await press(page, 'Continue');
  assert.match(await page.innerText('#q-at-error'), /2026-27/);
  await date.fill('30/9/2026');
  await press(page, 'Continue');
  await press(page, 'A contribution paid');
  await page.getByRole('radio', {name: /police/i}).check();
  await page.fill('#q-pence', '20,000');
  await addOn(page, '16/11/2026');
  await press(page, 'Budget and spending');
  assert.match(await date.inputValue(), /^30.*2026$/);
  await date.fill('31/12/2026');
  await enter('Training', 'Spent', '20,700');
  await press(page, 'See what is left');
  const record = await savedRecord(page);
  assert.deepEqual(datesOf(record, () => true), ['2026-04-01', '2026-09-30', '2026-11-16', '2026-12-31']);
  // 12,000 + 107,500 + 20,000 - 20,700
  assert.equal(await page.locator('.sg-fund__figures b').last().innerText(), '£118,800');
  assert.equal(await page.innerText('#answer'), (await show(record, NOW)).summary.headline);
  assert.match((await show(record, '2026-12-31')).summary.headline, /£118,800/);

  await press(page, 'Budget and spending');
  assert.equal(await date.count(), 0);
  assert.match(await page.innerText('form'), /3 January 2027/);
  await enter('Training', 'Spent', '21,000');
  await press(page, 'See what is left');
  assert.deepEqual(datesOf(await savedRecord(page), event => event.pence === 30000), [TODAY]);
});
