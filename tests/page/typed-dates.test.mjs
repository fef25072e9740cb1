// SPDX-License-Identifier: LGPL-2.1-or-later
// "Today" means the day on which it was typed, however long the tab stays open.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';
import {answered, chooseArea, press, start, type} from './browser.mjs';
import {addReport, chooseEvent, evaluate, savedRecord} from './concern.mjs';
import {openRecords, recordOf} from './saved-records.mjs';
import {task} from './task.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const HOUR = 60 * 60 * 1000;
const [MONDAY, WEDNESDAY] = ['2027-01-18T16:00', '2027-01-20T16:00'];
const ON_MONDAY = {now: new Date(`${MONDAY}Z`)};
const NOTE = 'Health visitor refers for help with home conditions.';
const REFERRED = recordOf('concern', 'C-1', [['facts', '2027-01-15', {'reporter': 'teacher', 'record-keeper': 'teacher', 'neglect': 'yes'}],
  ['referral-received', '2027-01-15']]);

const pass = (page, hours) => page.evaluate(ms => window.passTime(ms), hours * HOUR);
const datesOf = events => events.map(({type: name, at}) => [name, at.slice(0, 16)]);

async function chooseRole(page, role) {
  await page.selectOption('#q-reporter', role);
  await answered(page);
}

async function typeNote(options = ON_MONDAY) {
  const page = await pages.open('#concern', options);
  await type(page, '#q-known', NOTE);
  return page;
}

task('Monday’s unsaved referral is overdue on Wednesday', () => pages, async ({open, check}) => {
  const page = await open('#concern', ON_MONDAY);
  await chooseArea(page, 'Bradford');
  await chooseRole(page, 'social-worker');
  await type(page, '#q-known', NOTE);
  await type(page, '#q-referred', 'today');
  await pass(page, 48);
  await page.locator('#answer', {hasText: /overdue/i}).waitFor();
  assert.equal(await page.innerText('#q-referred-note'), 'Monday 18 January 2027');
  assert.match(await page.innerText('#q-noted-note'), /Monday 18 January 2027 at 16:00/);
  await check('referral-left-open');
  const record = await savedRecord(page);
  assert.deepEqual(datesOf(record.events), [['facts', MONDAY], ['note', MONDAY], ['referral-received', '2027-01-18']]);
  const decision = (await evaluate(pages, record, WEDNESDAY)).checklist.find(item => item.act === 'referral-decided');
  assert.deepEqual([decision.due.slice(0, 10), decision.state], ['2027-01-19', 'overdue']);
});

for (const [typed, expected] of [['', MONDAY], ['today', MONDAY], ['yesterday', '2027-01-17'], ['today 09:30', '2027-01-18T09:30']]) {
  test(`a note that is dated “${typed}” keeps its date`, async () => {
    const page = await typeNote();
    await type(page, '#q-noted', typed);
    await pass(page, 48);
    assert.deepEqual(datesOf((await savedRecord(page)).events), [['note', expected]]);
  });
}

test('a note that is changed takes the time of the change, and the next note has its own', async () => {
  const page = await typeNote();
  await pass(page, 24);
  await type(page, '#q-known', `${NOTE} There is no heating.`);
  await pass(page, 24);
  await savedRecord(page);
  await type(page, '#q-known', NOTE);
  assert.deepEqual(datesOf((await savedRecord(page)).events), [['note', '2027-01-19T16:00'], ['note', WEDNESDAY]]);
});

test('a date that is entered later replaces the day of typing', async () => {
  const page = await typeNote();
  await pass(page, 48);
  await type(page, '#q-noted', 'today');
  assert.deepEqual(datesOf((await savedRecord(page)).events), [['note', '2027-01-20']]);
});

async function tick(page, selector) {
  await page.locator(selector).evaluate(box => box.click());
  await answered(page);
}

test('a topic stays with its note, so nobody is asked to describe the concern again', async () => {
  const page = await typeNote();
  await tick(page, '[name=q-topics][value=discipline]');
  await tick(page, '[name=q-topic-discipline][value=nothing-fits]');
  await pass(page, 48);
  await type(page, '#q-author', 'Class teacher');
  const record = await savedRecord(page);
  assert.deepEqual(datesOf(record.events), [['note', MONDAY], ['observed', MONDAY]]);
  const tasks = (await evaluate(pages, record, WEDNESDAY)).checklist.filter(item => ['due', 'overdue'].includes(item.state));
  assert.ok(tasks.length > 0 && !tasks.some(({id}) => id.startsWith('describe-concern')));
});

test('Monday’s “No” to danger is not recorded as Wednesday’s', async () => {
  const page = await typeNote();
  await tick(page, '#q-fact-immediate-danger-q-no');
  await pass(page, 48);
  assert.deepEqual(datesOf((await savedRecord(page)).events), [['note', MONDAY], ['facts', MONDAY]]);
});

test('an answer that is given later is not dated back to the note', async () => {
  const page = await typeNote();
  await pass(page, 48);
  await tick(page, '[name=q-topics][value=discipline]');
  assert.deepEqual(datesOf((await savedRecord(page)).events), [['note', MONDAY], ['observed', WEDNESDAY]]);
});

test('a note is not in the future after the clock is put back', async () => {
  const page = await typeNote();
  await pass(page, -1);
  assert.deepEqual(datesOf((await savedRecord(page)).events), [['note', '2027-01-18T15:00']]);
});

test('a change of role stays before its note in a saved record', async () => {
  const page = await addReport(await openRecords(await pages.open('', ON_MONDAY), [REFERRED]));
  await chooseRole(page, 'social-worker');
  await type(page, '#q-known', NOTE);
  await pass(page, 48);
  const added = (await savedRecord(page)).events.slice(REFERRED.events.length);
  assert.deepEqual(datesOf(added), [['facts', MONDAY], ['note', MONDAY]]);
  assert.equal(added[0]['record-keeper'], 'social-worker');
});

const ADD = 'Add to the record';

async function openVisit(page, date) {
  await openRecords(page, [REFERRED]);
  await chooseEvent(page, 'Child seen');
  await type(page, '#q-at', date);
  return page;
}

async function sendVisit(page) {
  await press(page, ADD);
  await page.locator('#answer').waitFor();
  return datesOf((await savedRecord(page)).events).at(-1);
}

async function assertAsked(page) {
  await press(page, ADD);
  assert.match(await page.innerText('#q-at-error'), /Monday 18 January 2027.*Tuesday 19 January 2027/);
}

task('an event’s form asks once if midnight has changed its date', () => pages, async ({open, check}) => {
  const page = await openVisit(await open('', ON_MONDAY), 'today');
  await pass(page, 17);
  await assertAsked(page);
  await check('date-moved');
  assert.deepEqual(await sendVisit(page), ['child-seen', '2027-01-19']);
});

test('it still asks after another box is filled in, and the date can be corrected', async () => {
  const page = await openVisit(await pages.open('', ON_MONDAY), 'today');
  await pass(page, 17);
  await page.getByText('More details').click();
  await type(page, '#q-by', 'Duty worker');
  await page.locator('#q-at-note', {hasText: 'Tuesday'}).waitFor();
  await assertAsked(page);
  await type(page, '#q-at', 'yesterday');
  assert.deepEqual(await sendVisit(page), ['child-seen', '2027-01-18']);
});

test('it still asks after a visit to another screen', async () => {
  const page = await openVisit(await pages.open('', ON_MONDAY), 'today');
  await pass(page, 17);
  await page.click('.sg-head__name');
  await page.locator('#saved').waitFor();
  await page.goBack();
  await press(page, 'Yes, the same child');
  await page.locator('#q-at-note', {hasText: 'Tuesday'}).waitFor();
  await assertAsked(page);
});

for (const [typed, hours] of [['18/1/2027', 17], ['today', 7]]) {
  test(`it does not ask about “${typed}” after ${hours} hours`, async () => {
    const page = await openVisit(await pages.open('', ON_MONDAY), typed);
    await pass(page, hours);
    assert.deepEqual(await sendVisit(page), ['child-seen', '2027-01-18']);
  });
}
