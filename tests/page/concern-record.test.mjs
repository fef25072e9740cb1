// SPDX-License-Identifier: LGPL-2.1-or-later
// Once a concern has been saved or opened, its events stay as they are, and changes come after them.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';
import {answered, chooseArea, saved, start, type} from './browser.mjs';
import {addReport, chooseEvent, entries, evaluate, openFile, openSigns, savedRecord, sayNewConcern} from './concern.mjs';
import {checkScreen} from './task.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const NEGLECT = 'She is neglected at home';
const DANGER = 'he is being strangled right now';

async function answer(page, id, value) {
  await page.check(`#q-${id}-q-${value}`);
  await answered(page);
}

test('another program’s record keeps everything, in another area and under another reference', async () => {
  const events = [
    {id: 'a', type: 'note', at: '2026-12-21', text: NEGLECT, 'recorded-by': 'Front door', 'x-source': {form: 7}},
    {id: 'b', type: 'facts', at: '2026-12-21', disabled: 'yes', reporter: 'teacher'},
    {id: 'c', type: 'referral-received', at: '2026-12-21'},
    {id: 'd', type: 'judgement', at: '2026-12-21', level: '3', by: 'social worker', reason: 'Several needs'}];
  const text = JSON.stringify({'x-number': 1, 'safeguard-record': 1, kind: 'concern', id: 'r-"1"', area: 'kent', events})
    .replace('"x-number":1', '"x-number":9007199254740993');
  const page = await openFile(await pages.open(''), text);
  assert.match(await page.innerText('#table-chronology'), /Referral received/);
  await addReport(page);
  assert.deepEqual(await Promise.all(['#q-reporter', '#q-reference', '#q-known'].map(id => page.inputValue(id))), ['teacher', 'r-"1"', '']);
  assert.ok(await page.isChecked('#q-fact-disabled-q-yes'));
  assert.deepEqual((await savedRecord(page)).events, events);

  await chooseArea(page, 'Essex');
  await page.getByText('made under the rules for Kent').waitFor();
  await type(page, '#q-reference', 'E-$&-9');
  await answer(page, 'fact-disabled', 'no');
  await answer(page, 'suggestion-neglect', 'yes');
  const file = await saved(page, page.getByRole('button', {name: 'Save record'}));
  const record = JSON.parse(file.text);
  assert.match(file.text, /"x-number":9007199254740993/);
  assert.deepEqual([record.id, record.area, record.events.slice(0, 4)], ['E-$&-9', 'essex', events]);
  assert.deepEqual(entries(record).slice(4), [{type: 'note-reviewed', note: 'a', neglect: 'confirmed'}, {type: 'facts', disabled: 'no'}]);
  assert.deepEqual(page.troubles, []);
});

test('every answer to a suggestion can be changed after saving', async () => {
  const page = await pages.open('#concern');
  await type(page, '#q-known', NEGLECT);
  let earlier = [];
  for (const [value, state] of [['yes', 'confirmed'], ['unknown', 'open'], ['no', 'rejected'], ['yes', 'confirmed'], ['no', 'rejected'],
    ['unknown', 'open']]) {
    await answer(page, 'suggestion-neglect', value);
    const record = await savedRecord(page);
    const {suggested, summary} = await evaluate(pages, record);
    assert.deepEqual([suggested[0].state, record.events.slice(0, earlier.length)], [state, earlier], value);
    assert.ok(await page.isChecked(`#q-suggestion-neglect-q-${value}`), value);
    assert.equal(await page.innerText('#answer'), summary.headline);
    earlier = record.events;
  }
  assert.deepEqual((await savedRecord(page)).events, earlier, 'saving again adds nothing');
  await type(page, '#q-author', 'Year 4');
  assert.deepEqual(entries(await savedRecord(page)).slice(earlier.length), [{type: 'facts', reporter: 'unknown', 'recorded-by': 'Year 4'}]);
});

test('danger that had ended comes back with a new note', async () => {
  const page = await pages.open('#concern');
  await type(page, '#q-known', DANGER);
  await answer(page, 'fact-immediate-danger', 'yes');
  await savedRecord(page);
  await answer(page, 'fact-immediate-danger', 'no');
  await type(page, '#q-reference', 'R-1');
  await page.locator('.sg-999--now').waitFor({state: 'detached'});
  await savedRecord(page);
  await type(page, '#q-known', `${DANGER}, again`);
  await page.getByRole('heading', {name: 'When the child is safe'}).waitFor();
  assert.equal(await page.isChecked('#q-fact-immediate-danger-q-no'), false);
  const record = await savedRecord(page);
  assert.deepEqual([record.events[0].text, record.events.at(-1).corrects], [DANGER, undefined]);
  assert.ok((await evaluate(pages, record)).summary.danger);
});

test('a reopened record sends only what changed, and a sign that is sent again is a new report', async () => {
  const events = [{id: 'a', type: 'facts', at: '2026-03-02', overdose: 'yes'},
    {id: 'b', type: 'facts', at: '2026-03-03', 'seen-at-hospital': 'yes'}];
  const page = await openFile(await pages.open(''), {'safeguard-record': 1, kind: 'concern', id: 'r-1', area: 'kent', events});
  await addReport(page);
  const isDanger = async () => (await evaluate(pages, await savedRecord(page))).summary.danger;
  await answer(page, 'fact-immediate-danger', 'no');
  assert.deepEqual(entries(await savedRecord(page)).slice(2), [{type: 'facts', 'immediate-danger': 'no'}]);
  assert.equal(await isDanger(), false);

  await answer(page, 'fact-overdose', 'unknown');
  await answer(page, 'fact-overdose', 'yes');
  assert.equal(await isDanger(), true);
  await openSigns(page);
  await page.click('#q-signs-q-overdose');
  assert.equal(await isDanger(), false);
});

test('a decision covers the signs that it names', async () => {
  const page = await pages.open('#concern/kent/social-worker');
  const press = async name => {
    await page.getByRole('button', {name}).click();
    await answered(page);
  };
  await type(page, '#q-known', NEGLECT);
  await answer(page, 'suggestion-neglect', 'yes');
  await sayNewConcern(page);
  await press('Continue to the record');
  await press('Record a decision about the signs of harm');
  await page.getByLabel('What was decided?').selectOption('section-17');
  await page.locator('form').getByText('Signs of neglect').click();
  await page.getByLabel('Reason', {exact: true}).fill('Visited today');
  await press('Add to the record');
  await page.locator('#answer').getByText('See the child').waitFor();
  const {events} = await savedRecord(page);
  assert.deepEqual([events.at(-1).duty, events.at(-1).signs], ['section-17', ['neglect']]);
  await addReport(page);
  assert.ok(await page.isChecked('#q-suggestion-neglect-q-yes'));
});

test('a concern is followed to closure, and a new report opens it again', async () => {
  const page = await pages.open('#concern/kent');
  const press = async name => {
    await page.getByRole('button', {name, exact: true}).click();
    await answered(page);
  };
  const recordNext = async name => {
    await chooseEvent(page, name);
    await press('Add to the record');
  };
  await type(page, '#q-known', NEGLECT);
  await answer(page, 'suggestion-neglect', 'yes');
  await sayNewConcern(page);
  await press('Continue to the record');
  await recordNext('Referral received');
  await recordNext('No further action');
  assert.equal(await page.locator('#record-status').count(), 0, 'a manager must review a closure that leaves harm unanswered');
  const {summary, result, checklist} = await evaluate(pages, await savedRecord(page));
  const id = result.next_steps.find(step => step.act === 'step-done').checklist_id;
  assert.equal(id, 'manager-review@e4');
  const advice = summary.steps.find(step => step.checklist_id === id).do;
  await press('Mark a step as done');
  await checkScreen(page, 'concern-step-done');
  await press('Add to the record');
  assert.deepEqual(entries(await savedRecord(page)).at(-1), {type: 'step-done', step: id});
  assert.ok(!(await page.innerText('.sg-answer')).includes(advice));
  await page.getByText('See or change every entry').click();
  assert.ok((await page.locator('.sg-entries').last().innerText()).includes(checklist.find(item => item.id === id).done_label));

  assert.equal(await page.innerText('#record-status'), 'Status: Closed');
  assert.match(await page.textContent('.sg-checklist'), /assessment.*Not needed.*No further action/);
  await checkScreen(page, 'concern-closed');
  await page.goBack();
  await press('Yes, the same child');
  await type(page, '#q-known', `${NEGLECT}. ${DANGER}`);
  await page.getByRole('heading', {name: 'When the child is safe'}).waitFor();
  assert.equal(await page.locator('#record-status').count(), 0);
});

test('nothing is saved while the record would leave out an answer', async () => {
  const page = await pages.open('#concern');
  const refused = async text => {
    await page.getByRole('button', {name: 'Save record'}).click();
    await page.locator('.govuk-error-summary:focus').getByText(text).waitFor();
  };
  await refused('Write a note or answer the questions first');
  await type(page, '#q-known', 'late again '.repeat(20000));
  assert.equal(await page.innerText('#answer'), 'Your note has not been read');
  await refused('too long');
  await type(page, '#q-known', NEGLECT);
  await type(page, '#q-reference', 'x'.repeat(2000));
  await page.locator('#q-reference-error').waitFor();
  assert.match(await page.innerText('#answer'), /neglect/);
  await type(page, '#q-reference', 'R-2');
  await sayNewConcern(page);
  await page.getByRole('button', {name: 'Save record'}).evaluate(one => [one.click(), one.click()]);
  await page.getByText('Saved to your downloads').waitFor();
  await answered(page);
});

test('an older file keeps the date of its note, and a fact that these rules do not have', async () => {
  const page = await openFile(await pages.open(''), {'safeguard-page': 1, screen: 'concern', saved: '2026-11-02T09:15',
    answers: {area: 'leeds', reporter: 'nurse', known: NEGLECT, rejected: ['neglect'], signs: ['disabled', 'locked-in-a-shed'],
      'fact:immediate-danger': 'no'}});
  assert.ok(await page.isChecked('#q-suggestion-neglect-q-no'));
  const record = await savedRecord(page);
  assert.equal(record.events[1].at.slice(0, 16), '2026-11-02T09:15');
  assert.deepEqual(entries(record), [{type: 'facts', reporter: 'nurse', 'record-keeper': 'nurse'},
    {type: 'note', text: NEGLECT, reporter: 'nurse', 'new-concern': true}, {type: 'note', text: 'locked in a shed'},
    {type: 'note-reviewed', note: 'e2', neglect: 'rejected'},
    {type: 'facts', 'immediate-danger': 'no', disabled: 'yes'}]);
});

test('a step that is recorded with the due dates is still there on the concern screen', async () => {
  const page = await pages.open('#concern/kent');
  const press = async name => {
    await page.getByRole('button', {name, exact: true}).click();
    await answered(page);
  };
  await type(page, '#q-known', NEGLECT);
  await sayNewConcern(page);
  await press('Continue to the record');
  await press('Record this step');
  await press('Add to the record');
  await page.locator('.sg-timescale').getByText('Tuesday 29 December 2026').first().waitFor();
  await page.goBack();
  await press('Yes, the same child');
  assert.ok((await page.innerText('.sg-earlier')).includes(NEGLECT));
  assert.deepEqual((await savedRecord(page)).events.map(event => event.type), ['note', 'referral-received']);
});

test('typing over a saved concern does not put it in the next child’s file unseen', async () => {
  const page = await pages.open('#concern');
  await type(page, '#q-known', NEGLECT);
  await type(page, '#q-reference', 'A-1');
  await savedRecord(page);
  assert.equal(await page.inputValue('#q-known'), '');
  await type(page, '#q-known', 'He is often late');
  await sayNewConcern(page);
  assert.ok((await page.innerText('.sg-earlier')).includes(NEGLECT));
  await type(page, '#q-reference', 'B-2');
  await page.evaluate(() => {
    window.confirm = question => !(window.asked = question);
  });
  await page.getByRole('button', {name: 'Save record'}).click();
  assert.match(await (await page.waitForFunction(() => window.asked)).jsonValue(), /B-2.*A-1/);
  assert.equal(await page.getByText('Saved to your downloads').count(), 0);
});

test('danger that is typed just before leaving turns the 999 line red', async () => {
  const page = await pages.open('#concern');
  await page.locator('#q-known').evaluate((field, text) => {
    field.value = text;
    field.dispatchEvent(new Event('change'));
    document.querySelector('.sg-head__name').click();
  }, DANGER);
  await page.locator('#saved').waitFor();
  await page.locator('#loud').waitFor();
});

test('an older file keeps a meaning that was chosen for a line, and what was ruled out', async () => {
  const page = await openFile(await pages.open(''), {'safeguard-page': 1, screen: 'concern',
    answers: {'known': 'DA\nused to care for mum', 'meaning:DA': 'drug abuse', 'now:used to care for mum': 'no'},
    record: {present: ['drug abuse', 'used to care for mum'], absent: ['young-carer']}});
  assert.deepEqual(entries(await savedRecord(page)),
    [{type: 'note', text: 'DA\nused to care for mum', 'new-concern': true}, {type: 'note', text: 'drug abuse'},
      {'type': 'facts', 'young-carer': 'no'}]);
});

test('danger is asked about again on a later date, and no answer clears nothing', async () => {
  for (const earlier of ['no', 'yes']) {
    const events = [{id: 'a', type: 'facts', at: '2026-12-21', 'immediate-danger': earlier, reporter: 'teacher'}];
    const page = await addReport(await openFile(await pages.open(''), {'safeguard-record': 1, kind: 'concern', id: 'r', area: 'kent', events}));
    assert.equal(await page.locator('[name=q-fact-immediate-danger]:checked').count(), 0);
    await type(page, '#q-known', 'Has a cold');
    assert.equal((await evaluate(pages, await savedRecord(page))).summary.danger, earlier === 'yes');
    await answer(page, 'fact-immediate-danger', 'no');
    assert.deepEqual(entries(await savedRecord(page)).at(-1), {type: 'facts', 'immediate-danger': 'no'});
    assert.ok(await page.isChecked('#q-fact-immediate-danger-q-no'));
  }
});
