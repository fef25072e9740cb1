// SPDX-License-Identifier: LGPL-2.1-or-later
// A task's buttons are about its own report or service, so an answer about one never clears another.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';
import {answered, press, start, type} from './browser.mjs';
import {chooseEvent, evaluate, savedRecord} from './concern.mjs';
import {openRecords, recordOf} from './saved-records.mjs';
import {task} from './task.mjs';

const ADD = 'Add to the record';
const OPEN_CASE = [['facts', '2026-12-07', {'record-keeper': 'social-worker', 'age': 9, 'neglect': 'yes'}],
  ...['referral-received', 'referral-decided', 'child-seen'].map(event => [event, '2026-12-07'])];
const [BRUISE, DISCLOSURE] = ['e5', 'e6'];
const DATES = {[BRUISE]: 'Tue 22 Dec', [DISCLOSURE]: 'Wed 23 Dec'};

let pages;
let withNotes;
before(async () => {
  pages = await start();
  withNotes = await openCaseWith([['note', {at: '2026-12-22', text: 'She has an unexplained bruise on her arm.'}],
    ['note', {at: '2026-12-23', text: 'She said that her uncle touched her.'}]]);
});
after(() => pages.close());

/** The library reads a note when it is added. */
async function openCaseWith(events) {
  let record = recordOf('concern', 'C-1', OPEN_CASE);
  for (const [name, fields] of events) {
    ({record} = await pages.program.ask({'safeguard-request': 1, verb: 'record-add', policy: 'leeds', now: '2026-12-24T05:40',
      input: record, type: name, fields}));
  }
  return record;
}

/** Presses a button of the task that has these words. */
async function pressInTask(page, words, name) {
  await page.locator('.sg-steps > li, .sg-checklist li').filter({hasText: words}).getByRole('button', {name}).first().click();
  await page.locator('form').waitFor();
  await answered(page);
}

async function send(page, button = ADD) {
  await press(page, button);
  await page.locator('#answer').waitFor();
  await answered(page);
}

const decide = (page, note) => pressInTask(page, `note of ${DATES[note]}`, /Decision on a report/);
const ticked = page => page.locator('[name=q-covers]:checked').evaluateAll(boxes => boxes.map(box => box.value));
const openTasks = async (record, act) => (await evaluate(pages, record)).checklist
  .filter(item => item.act === act && ['due', 'overdue'].includes(item.state)).map(item => item.started_by);

async function findNoHarm(page) {
  await page.getByLabel('It shows no harm').check();
  await type(page, '#q-reason', 'A teacher saw her fall');
  await send(page);
  return savedRecord(page);
}

task('explaining a bruise leaves a disclosure open', () => pages, async ({open, check}) => {
  const page = await openRecords(await open(), [withNotes]);
  await check('two-reports');
  await decide(page, DISCLOSURE);
  assert.deepEqual(await ticked(page), [DISCLOSURE]);
  await send(page, 'Cancel');
  await decide(page, BRUISE);
  assert.deepEqual(await ticked(page), [BRUISE]);
  await check('one-report-ticked');
  assert.deepEqual(await openTasks(await findNoHarm(page), 'report-decided'), [DISCLOSURE]);
});

const ARM = 'She has an unexplained bruise on her arm.';
const LEG = `She has an unexplained bruise on her leg. ${'Her teacher saw it while she was changing for sport. '.repeat(6)}`.trim();
const quotes = page => page.locator('[name=q-covers]').evaluateAll(boxes => Object.fromEntries(boxes
  .flatMap(box => box.labels[0].textContent.includes('“') ? [[box.value, box.labels[0].textContent.split(/[“”]/)[1]]] : [])));

task('two injuries on one day can be told apart, in a decision and in its correction', () => pages, async ({open, check}) => {
  const page = await openRecords(await open(), [await openCaseWith([ARM, LEG].map(text => ['note', {at: '2026-12-22', text}]))]);
  const expected = {e5: ARM, e6: `${LEG.slice(0, 300)}…`};
  await pressInTask(page, /./, /Decision on a report/);
  assert.deepEqual(await quotes(page), expected);
  await check('two-injuries');
  await findNoHarm(page);
  await page.getByText('See or change every entry').click();
  await page.locator('#history .sg-entries > li').first().getByRole('button').click();
  await page.locator('form').waitFor();
  assert.deepEqual(await quotes(page), expected);
});

test('a report from the questions quotes the note on the same form', async () => {
  const page = await openRecords(await pages.open(), [await openCaseWith([['note', {at: '2026-12-22', text: 'Seen at school.'}],
    ['observed', {'at': '2026-12-22', 'topics': ['discipline'], 'note': 'e5', 'unexplained-injury': 'yes'}]])]);
  await chooseEvent(page, 'Strategy discussion held');
  assert.equal((await quotes(page)).e6, 'Seen at school.');
});

test('a person can tick another report', async () => {
  const page = await openRecords(await pages.open(), [withNotes]);
  await decide(page, BRUISE);
  await page.check(`[name=q-covers][value=${DISCLOSURE}]`);
  assert.deepEqual((await findNoHarm(page)).events.at(-1).covers, [BRUISE, DISCLOSURE]);
});

test('the form that both tasks share ticks neither report, and needs one', async () => {
  const page = await openRecords(await pages.open(), [withNotes]);
  await page.locator('main details').evaluateAll(all => all.forEach(one => one.setAttribute('open', '')));
  await press(page, 'Decision on a report');
  assert.equal(await page.locator('[name=q-covers]').count(), 2);
  assert.deepEqual(await ticked(page), []);
  await page.getByLabel('It shows no harm').check();
  await type(page, '#q-reason', 'A teacher saw her fall');
  await press(page, ADD);
  assert.equal(await page.locator('#errors a').getAttribute('href'), '#q-covers');
});

for (const [note, fact] of [[BRUISE, 'unexplained-injury'], [DISCLOSURE, 'sexual-abuse']]) {
  task(`a note’s task confirms that note: ${fact}`, () => pages, async ({open, check}) => {
    const page = await openRecords(await open(), [withNotes]);
    await pressInTask(page, `note of ${DATES[note]}`, /Confirm or reject/);
    await check(`confirm-${fact}`);
    assert.ok((await page.innerText('form')).includes(withNotes.events.find(({id}) => id === note).text));
    await page.selectOption(`#q-${fact}`, 'confirmed');
    await send(page);
    await check(`confirmed-${fact}`);
    const event = (await savedRecord(page)).events.at(-1);
    assert.deepEqual([event.type, event.note, event[fact]], ['note-reviewed', note, 'confirmed']);
  });
}

test('a note is not recorded as checked without an answer', async () => {
  const page = await openRecords(await pages.open(), [withNotes]);
  await pressInTask(page, `note of ${DATES[DISCLOSURE]}`, /Confirm or reject/);
  await press(page, ADD);
  await page.locator('#errors li').waitFor();
  await send(page, 'Cancel');
  assert.equal((await savedRecord(page)).events.length, withNotes.events.length);
});

test('a chase does not ask which service it is about', async () => {
  const record = recordOf('concern', 'C-2', [...OPEN_CASE,
    ...['housing', 'other'].map(service => ['onward-referral-sent', '2026-12-08', {service}])]);
  const chases = (await evaluate(pages, record)).checklist.filter(item => item.act === 'onward-referral-decided');
  assert.equal(chases.length, 2);
  for (const [chase, other] of [chases, [...chases].reverse()]) {
    const page = await openRecords(await pages.open(), [record]);
    await pressInTask(page, chase.to_do_label, /./);
    assert.equal(await page.locator('[name=q-service], #q-service').count(), 0);
    assert.ok((await page.innerText('form')).includes(chase.to_do_label));
    await page.getByLabel('Yes', {exact: true}).check();
    await send(page);
    const changed = await savedRecord(page);
    assert.equal(changed.events.at(-1).service, chase.fields.service);
    assert.deepEqual(await openTasks(changed, chase.act), [other.started_by]);
  }
});
