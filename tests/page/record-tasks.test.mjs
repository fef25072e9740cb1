// SPDX-License-Identifier: LGPL-2.1-or-later
// A record shows each task once, and a list's files follow its filter.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {after, before, test} from 'node:test';
import {PYTHON, answered, press, saved, start, type} from './browser.mjs';
import {evaluate, savedRecord} from './concern.mjs';
import {PROGRAM} from './program.mjs';
import {RECORDS, openRecords, recordOf} from './saved-records.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const READ_SHEET = 'import sys, openpyxl; print(*openpyxl.load_workbook(open(sys.argv[1], "rb")).active.values, sep="\\n")';

for (const record of RECORDS.filter(({kind}) => ['concern', 'incident', 'risk'].includes(kind))) {
  test(`each open task is shown once, with a button: ${record.kind}`, async () => {
    const page = await openRecords(await pages.open(), [record]);
    const {checklist, summary} = await evaluate(pages, record);
    // The list of agencies has the buttons for their returns.
    const open = checklist.filter(({state, act}) => ['due', 'overdue'].includes(state) && act !== 'information-received');
    assert.notEqual(open.length, 0);
    for (const {id, to_do_label: label} of open) {
      const shown = summary.steps.find(step => step.checklist_id === id && !step.hidden);
      const words = shown?.after_headline ?? shown?.do ?? label;
      const lines = page.locator('main li').filter({has: page.getByText(words, {exact: true})});
      assert.equal(await lines.count(), 1, id);
      assert.ok(await lines.getByRole('button').first().isVisible(), id);
    }
  });
}

test('a task that moves from the summary to the list still says how soon to do it', async () => {
  const record = recordOf('concern', 'C-2', [
    ['facts', '2026-12-14', {'record-keeper': 'social-worker', 'neglect': 'yes', 'eating-disorder': 'yes', 'self-harm': 'yes'}],
    ['referral-received', '2026-12-14']]);
  const page = await openRecords(await pages.open(), [record]);
  const moved = (await evaluate(pages, record)).summary.steps.filter(step => step.hidden && step.by && !step.due);
  assert.notEqual(moved.length, 0);
  for (const step of moved)
    assert.ok((await page.locator('main li').filter({hasText: step.do}).textContent()).includes(step.by), step.checklist_id);
});

test('a dispute names the task that each date is for, and has a button for a task outside its stages', async () => {
  const record = RECORDS.find(({kind}) => kind === 'dispute');
  const page = await openRecords(await pages.open(), [record]);
  const open = (await evaluate(pages, record)).checklist.filter(({state}) => state === 'due');
  assert.ok((await page.innerText('.sg-stages__task:has-text("Suggested date")')).startsWith(open.find(({due}) => due).name));

  const task = open.find(({act}) => act === 'step-done');
  await press(page, `Record: ${task.name}`);
  await press(page, 'Add to the record');
  const {checklist} = await evaluate(pages, await savedRecord(page));
  assert.equal(checklist.find(({id}) => id === task.id).state, 'done');
});

test('the spreadsheet and the calendar follow the owner filter', async () => {
  const records = [...RECORDS.filter(({kind}) => kind !== 'concern'),
    recordOf('concern', 'C-9', [['referral-received', '2026-12-14'], ['referral-decided', '2026-12-14'], ['child-seen', '2026-12-15']])];
  const page = await openRecords(await pages.open(), records);
  const files = async () => {
    const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Save the spreadsheet')]);
    return {sheet: execFileSync(PYTHON, ['-c', READ_SHEET, await download.path()], {encoding: 'utf8'}),
      calendar: (await saved(page, page.getByRole('button', {name: 'Add to my calendar'}))).text.replaceAll('\r\n ', '')};
  };
  for (const text of Object.values(await files()))
    assert.match(text, /C-9/);
  assert.deepEqual((await page.locator('#owner option').allInnerTexts()).filter(name => /police/i.test(name)), ['The police']);

  await page.selectOption('#owner', 'The police');
  await page.getByText(/^Showing /).waitFor();
  const {sheet, calendar} = await files();
  for (const text of [sheet, calendar]) {
    assert.match(text, /\bA1\b/);
    assert.doesNotMatch(text, /C-9|\bA2\b/);
  }
  const paths = await Promise.all(records.map(record => pages.file(`${record.id}.json`, JSON.stringify(record))));
  const csv = execFileSync(PROGRAM, ['show', ...paths, '--at', '2026-12-24T05:40', '--owner', 'police', '--csv'], {encoding: 'utf8'});
  assert.equal(sheet.trim().split('\n').length, csv.trim().split('\n').length);
});

test('the list says that it is loading', async () => {
  const page = await pages.open();
  await page.evaluate(() => new MutationObserver(() => {
    window.wasLoading ||= document.getElementById('loading')?.checkVisibility();
  }).observe(document.body, {childList: true, subtree: true}));
  await openRecords(page, RECORDS);
  assert.deepEqual([await page.evaluate(() => window.wasLoading), await page.isVisible('#loading')], [true, false]);
});

test('a provisional answer says what is still unconfirmed', async () => {
  const page = await pages.open('#concern/leeds/teacher');
  const answer = async (fact, value) => {
    await page.check(`#q-suggestion-${fact}-q-${value}`);
    await answered(page);
  };
  await type(page, '#q-known', 'She is neglected at home.\nShe is being bullied at school.');
  await answer('neglect', 'yes');
  await answer('bullying', 'unknown');
  assert.match(await page.innerText('.sg-provisional'), /bull/);
  assert.doesNotMatch(await page.innerText('.sg-provisional'), /neglect/);
  await answer('bullying', 'no');
  assert.equal(await page.locator('.sg-provisional').count(), 0);
});

test('once every suggestion is confirmed, a provisional answer says that only the seriousness is not', async () => {
  const page = await pages.open('#concern/leeds/teacher');
  await type(page, '#q-known', 'He came in with bruises on his arm and said dad hit him. He is often hungry and mum drinks a lot.');
  for (const id of await page.$$eval('[id^=q-suggestion-][id$=-q-yes]', inputs => inputs.map(input => input.id))) {
    await page.check(`#${id}`);
    await answered(page);
  }
  assert.match(await page.innerText('.sg-provisional'), /how serious/);
  await page.check('#q-fact-likely-significant-harm-q-yes');
  await answered(page);
  assert.equal(await page.locator('.sg-provisional').count(), 0);
});
