// SPDX-License-Identifier: LGPL-2.1-or-later
// A case over several days, as a school and as children's social care keep it.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';
import {answered, press, start, type} from './browser.mjs';
import {addReport, chooseEvent, entries, evaluate, openFile, openSigns, savedRecord} from './concern.mjs';
import {task} from './task.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const ADD = 'Add to the record';
const FIRST_STEP = 'Record this step';
const DAY = 24 * 60 * 60 * 1000;

const stored = events => ({'safeguard-record': 1, kind: 'concern', id: 'r', area: 'kent',
  events: events.map((event, index) => ({id: `e${index + 1}`, at: '2026-12-21', ...event}))});
const openTasks = ({checklist}) => checklist.filter(({state}) => ['due', 'overdue'].includes(state)).map(({id}) => id.split('@')[0]).sort();

async function click(page, selector) {
  await page.click(selector);
  await answered(page);
}

task('a school writes three notes, refers, chases and challenges a refusal', () => pages, async ({open, check}) => {
  const page = await open('#concern/kent/teacher', {now: new Date('2026-12-07T10:00Z')});
  await type(page, '#q-known', 'He came to school without a coat.');
  await click(page, '#q-new-concern-q-no');
  for (const note of ['He was very tired in class.', 'He is neglected at home.']) {
    await savedRecord(page);
    await page.evaluate(time => window.passTime(time), DAY);
    await type(page, '#q-known', note);
    await click(page, '#q-new-concern-q-yes');
  }
  await click(page, '#q-suggestion-neglect-q-yes');
  await press(page, 'Continue to the record');
  // Advice can be recorded too, in the summary or below it.
  assert.ok(await page.locator('.sg-steps > li', {hasText: 'safeguarding lead'}).getByRole('button').first().isVisible());
  assert.equal(await page.locator('li:has(.sg-tag--advice) button').count(), await page.locator('.sg-tag--advice').count());
  await press(page, FIRST_STEP);
  await press(page, ADD);
  const referred = await savedRecord(page);
  assert.deepEqual(referred.events.map(event => [event.type, event['record-keeper'] ?? event['new-concern'] ?? []].flat().join(' ')),
    ['facts teacher', 'note false', 'note true', 'note true', 'note-reviewed', 'referral-sent']);

  const later = await openFile(await open('', {now: new Date('2026-12-14T10:00Z')}), referred);
  const tasks = async () => openTasks(await evaluate(pages, await savedRecord(later), '2026-12-14T10:00'));
  for (const part of [later.locator('#answer'), later.getByRole('button', {name: /^Add a note/})]) {
    const {y, height} = await part.boundingBox();
    assert.ok(y > 0 && y + height < later.viewportSize().height, 'it is on the first screen');
  }
  await check('school-chasing');
  assert.deepEqual(await tasks(), ['chase-referral']);
  await press(later, 'Record: Referral refused: no further action');
  await check('school-outcome');
  await press(later, ADD);
  assert.deepEqual(await tasks(), ['challenge-decision']);
  await press(later, 'Record: Decision challenged');
  await press(later, ADD);
  assert.deepEqual(await tasks(), ['challenge-result']);
  await check('school-challenge');
  await press(later, 'Record: Referral accepted');
  await press(later, ADD);
  assert.deepEqual(await tasks(), []);
});

test('a school whose first note is serious records that it sent a referral', async () => {
  for (const date of ['', 'yesterday']) {
    const page = await pages.open('#concern/derby/teacher');
    await type(page, '#q-known', 'She said her stepdad hits her with a belt.');
    await type(page, '#q-noted', date);
    await click(page, '#q-new-concern-q-yes');
    await press(page, 'Continue to the record');
    await press(page, FIRST_STEP);
    await press(page, ADD);
    const record = await savedRecord(page);
    assert.deepEqual(record.events.map(event => event.type), ['facts', 'note', 'referral-sent'], date);
    assert.deepEqual(openTasks(await evaluate(pages, record)).filter(id => ['chase-referral', 'find-out'].includes(id)), ['chase-referral'], date);
  }
});

test('one form answers a repeated report', async () => {
  const page = await openFile(await pages.open(), stored([{type: 'facts', 'record-keeper': 'social-worker', reporter: 'teacher', neglect: 'yes'},
    {type: 'referral-received'}, {type: 'referral-decided'}, {type: 'facts', at: '2026-12-23', neglect: 'yes'}]));
  await press(page, 'Record: Decision on a report');
  await page.getByLabel('It was already known').check();
  await page.getByLabel('Reason', {exact: true}).fill('The referral said so');
  await press(page, ADD);
  const record = await savedRecord(page);
  assert.deepEqual([record.events.at(-1).type, record.events.at(-1).covers], ['report-decided', ['e4']]);
  assert.deepEqual((await evaluate(pages, record)).checklist.filter(({id, act}) => act === 'report-decided' && id.endsWith('@e4')).map(({state}) => state), ['done']);
  assert.match(await page.textContent('#history'), /cover\? Wed 23 Dec/);
  await addReport(page);
  assert.equal(await page.inputValue('#q-reporter'), 'social-worker');
});

test('a later “no” leaves a sign of harm, but unticking it corrects the entry', async () => {
  const page = await addReport(await openFile(await pages.open(), stored([{type: 'facts', neglect: 'yes', age: 7}])));
  await click(page, '#q-fact-neglect-q-no');
  assert.ok(await page.isChecked('[name=q-signs][value=neglect]'));
  assert.ok(await page.isVisible('#q-fact-neglect-note'));
  await page.getByText('Choose from a list of signs').click();
  await click(page, '[name=q-signs][value=neglect]');
  const record = await savedRecord(page);
  assert.deepEqual(record.events.map(({corrects, neglect, age}) => [corrects, neglect, age]), [[undefined, 'yes', 7], ['e1', 'unknown', 7]]);
  assert.equal((await evaluate(pages, record)).form.answers.neglect, 'unknown');
});

test('a note gets advice at once, but is not kept until its writer says whether it is new', async () => {
  const page = await pages.open('#concern/kent');
  await type(page, '#q-known', 'He is neglected at home.');
  assert.match(await page.innerText('#answer'), /neglect/);
  assert.equal(await page.locator('[name=q-new-concern]:checked').count(), 0);
  assert.ok(await page.getByText('If unsure, choose Yes.').isVisible());
  for (const name of ['Save record', 'Continue to the record', 'Draft a referral']) {
    await press(page, name);
    await page.locator('.govuk-error-summary').getByText('whether this is a new concern').waitFor();
  }
  await click(page, '#q-new-concern-q-no');
  assert.deepEqual((await savedRecord(page)).events.map(event => event['new-concern']), [false]);
});

test('the page is busy while a button waits for the answer to be refreshed', async () => {
  const page = await pages.open('#concern/kent/teacher', {now: new Date('2026-12-07T10:00Z')});
  await type(page, '#q-known', 'He is neglected at home.');
  await click(page, '#q-new-concern-q-yes');
  const isBusy = await page.getByRole('button', {name: 'Continue to the record'}).evaluate(async (button, time) => {
    window.passTime(time);
    document.dispatchEvent(new Event('visibilitychange'));
    await new Promise(done => setTimeout(done));
    button.click();
    await new Promise(done => setTimeout(done));
    return document.querySelector('[aria-busy]') !== null;
  }, DAY);
  assert.ok(isBusy);
  await answered(page);
  assert.ok(await page.getByRole('button', {name: FIRST_STEP}).isVisible());
});

test('an answer about a new note neither repeats nor withdraws an earlier one', async () => {
  const page = await pages.open('#concern/kent');
  for (const answer of ['yes', 'yes', 'no']) {
    await type(page, '#q-known', 'He is neglected at home.');
    assert.equal(await page.locator('[name=q-suggestion-neglect]:checked').count(), 0);
    await click(page, `#q-suggestion-neglect-q-${answer}`);
    assert.ok(await page.isChecked(`#q-suggestion-neglect-q-${answer}`));
    await savedRecord(page);
  }
  assert.deepEqual(entries(await savedRecord(page)).filter(event => event.type !== 'note').map(({note, neglect}) => [note, neglect]),
    [['e1', 'confirmed'], ['e3', 'confirmed'], ['e5', 'rejected']]);
});

test('a social worker’s first form records when the referral arrived', async () => {
  const page = await pages.open('#concern/kent/social-worker');
  await type(page, '#q-known', 'He is neglected at home.');
  await type(page, '#q-referred', '31/02/2026');
  assert.ok(await page.isVisible('.govuk-error-summary'));
  await type(page, '#q-referred', '21/12/2026');
  await savedRecord(page);
  assert.equal(await page.locator('#q-referred').count(), 0);
  const record = await savedRecord(page);
  assert.deepEqual(record.events.filter(event => event.type === 'referral-received').map(event => event.at), ['2026-12-21']);
  assert.equal((await evaluate(pages, record)).checklist.find(({id}) => id === 'referral-decision').due, '2026-12-22');
});

test('a GP’s referral of a bruised baby is refused, challenged and then accepted', async () => {
  const page = await openFile(await pages.open(), stored([{type: 'facts', 'record-keeper': 'gp', age: 0, 'non-mobile-baby-with-bruise': 'yes'}]));
  for (const button of [FIRST_STEP, /^Referral refused: no further action: /, /^Decision challenged: /, /^Referral accepted: /]) {
    await press(page, button);
    await press(page, ADD);
  }
  const record = await savedRecord(page);
  assert.deepEqual(record.events.map(event => event.type), ['facts', 'referral-sent', 'no-further-action', 'decision-challenged', 'referral-decided']);
  assert.deepEqual(openTasks(await evaluate(pages, record)), ['see-paediatrician']);
});

test('a GP cannot close the record until a second report is sent', async () => {
  const page = await openFile(await pages.open(), stored([{type: 'facts', 'record-keeper': 'gp', age: 8, neglect: 'yes'}]));
  const result = async () => evaluate(pages, await savedRecord(page));
  const record = async button => {
    await press(page, button);
    await press(page, ADD);
  };
  await record(FIRST_STEP);
  await addReport(page);
  await openSigns(page);
  await click(page, '[name=q-signs][value=sexual-abuse]');
  await press(page, 'Continue to the record');
  await chooseEvent(page, 'Referral accepted');
  await press(page, ADD);
  await chooseEvent(page, 'Case closed');
  await press(page, ADD);
  assert.ok(openTasks(await result()).includes('refer'));
  await record(FIRST_STEP); // the referral
  await record(FIRST_STEP); // telling the safeguarding lead
  await record('Record: Referral accepted');
  const closed = (await result()).result;
  assert.deepEqual([closed.status, closed.ended_undone], ['closed', []]);
});

test('a task that ended undone can be reopened', async () => {
  const page = await openFile(await pages.open(), stored([{type: 'facts', 'record-keeper': 'social-worker'},
    ...['referral-received', 'assessment-started', 'child-seen', 'case-closed'].map(name => ({type: name}))]));
  await click(page, '[aria-labelledby=ended-undone] button');
  await press(page, ADD);
  assert.deepEqual(openTasks(await evaluate(pages, await savedRecord(page))), ['assessment']);
  assert.equal(await page.locator('#ended-undone').count(), 0);
});
