// SPDX-License-Identifier: LGPL-2.1-or-later
// A concern is saved, opened again and continued. The first visit is on Thursday 24 December 2026.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {after, before, test} from 'node:test';
import {PYTHON, answered, chooseArea, press, start, type} from './browser.mjs';
import {addReport, chooseEvent, evaluate, openFile, savedRecord, sayNewConcern} from './concern.mjs';
import {task} from './task.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const FIRST = 'She is neglected at home. She arrives hungry and in dirty clothes.';
const SECOND = 'She was left home alone all night.';
const READ_WORD = 'import sys, zipfile; sys.stdout.buffer.write(zipfile.ZipFile(sys.argv[1]).read("word/document.xml"))';

const chronology = page => page.locator('#table-chronology tbody tr').allInnerTexts();

async function savedWords(page, name) {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', {name}).click()]);
  return execFileSync(PYTHON, ['-c', READ_WORD, await download.path()], {encoding: 'utf8'}).replace(/<[^>]*>/g, '');
}

task('a childminder reports neglect, gets a written referral and adds a second incident', () => pages, async ({open, check}) => {
  let page = await open('#concern');
  await page.getByLabel('What is your role?').selectOption('childminder');
  await chooseArea(page, 'Leeds');
  await type(page, '#q-known', FIRST);
  await page.check('#q-suggestion-neglect-q-yes');
  await check('childminder-advice');
  assert.doesNotMatch(await page.innerText('.sg-answer'), /your safeguarding lead/);
  await sayNewConcern(page);
  assert.ok((await savedWords(page, 'Draft a referral')).includes(FIRST));
  const first = await savedRecord(page);
  assert.match((await evaluate(pages, first)).summary.action, /^refer-/);

  // Even the same person's note on the same date is a new event.
  page = await openFile(await open('', {now: new Date('2026-12-24T15:00:00Z')}), first);
  const {y, height} = await page.locator('#answer').boundingBox();
  assert.ok(y + height < page.viewportSize().height, 'the action is on the first screen');
  assert.ok((await chronology(page))[0].includes(FIRST));
  await check('childminder-reopened');
  await addReport(page);
  assert.equal(await page.inputValue('#q-known'), '');
  await type(page, '#q-known', SECOND);
  await check('childminder-second-note');
  await sayNewConcern(page);
  await press(page, 'Continue to the record');
  assert.ok((await chronology(page)).at(-1).includes(SECOND));
  const {events} = await savedRecord(page);
  assert.deepEqual(events.slice(0, -1), first.events);
  assert.deepEqual([events.at(-1).text, events.at(-1).corrects], [SECOND, undefined]);
  const referral = await savedWords(page, /^Save: .*referral/i);
  assert.ok(referral.includes(FIRST) && referral.includes(SECOND));
});

task('a social worker takes a referral through to closure', () => pages, async ({open, check}) => {
  const page = await open('#concern/kent/social-worker');
  const add = async (name, tab = page) => {
    await chooseEvent(tab, name);
    await press(tab, 'Add to the record');
  };
  await type(page, '#q-known', FIRST);
  await page.check('#q-suggestion-neglect-q-yes');
  await sayNewConcern(page);
  await press(page, 'Continue to the record');
  await add('Referral received');
  // 1 and 45 working days, with three bank holidays.
  assert.match((await page.locator('.sg-timescale').allInnerTexts()).join(), /Tuesday 29 December 2026[^]*Tuesday 2 March 2027/);
  assert.ok((await page.locator('#answer').boundingBox()).y < (await page.locator('#level').boundingBox()).y, 'the action comes first');
  await check('referral-received');
  await add('Referral accepted: Decision on a referral');
  const first = await savedRecord(page);

  const later = await openFile(await open('', {now: new Date('2027-02-01T10:00:00Z')}), first);
  await add('Child seen', later);
  await add('Record this step', later);
  await add('Case closed', later);
  assert.equal(await later.innerText('#record-status'), 'Status: Closed');
  assert.match((await chronology(later)).at(-1), /1 Feb\w* 2027[^]*Case closed/);
  await check('referral-closed');
  const {result} = await evaluate(pages, await savedRecord(later), '2027-06-01T10:00');
  assert.deepEqual([result.status, result.due], ['closed', []]);
});

test('a childminder with a small concern gets a helpline, and a teacher gets their lead', async () => {
  for (const [reporter, expected] of [['childminder', 'helpline'], ['teacher', 'tell-lead']]) {
    const {checklist} = await evaluate(pages, {'safeguard-record': 1, kind: 'concern', id: 'r', area: 'kent',
      events: [{type: 'facts', at: '2026-12-23', reporter}, {type: 'note', at: '2026-12-23', text: 'She forgot her hat.'}]});
    assert.deepEqual(checklist.flatMap(({id}) => id.match(/helpline|tell-lead/) ?? []), [expected]);
  }
});

test('a note can have an earlier date, which the next note does not inherit', async () => {
  const page = await pages.open('#concern/kent');
  await type(page, '#q-known', FIRST);
  const headline = await page.innerText('#answer');
  for (const wrong of ['31/02/2026', '25/12/2026', '1/1/1926']) {
    await type(page, '#q-noted', wrong);
    assert.ok(await page.isVisible('#q-noted-error'), wrong);
    assert.equal(await page.innerText('#answer'), headline);
  }
  await type(page, '#q-noted', 'yesterday');
  await savedRecord(page);
  await type(page, '#q-known', SECOND);
  assert.equal(await page.inputValue('#q-noted'), '');
  assert.deepEqual((await savedRecord(page)).events.map(({at}) => at.slice(0, 10)), ['2026-12-23', '2026-12-24']);

  await sayNewConcern(page);
  await press(page, 'Continue to the record');
  assert.equal((await page.innerText('main')).split(FIRST).length, 2, 'the note is shown once');
  await page.getByText('See or change every entry').click();
  await press(page, /^Change Wed 23 Dec/);
  await page.fill('#q-text', `${FIRST} She has no coat.`);
  await page.getByLabel('Why are you changing this?').fill('Incomplete');
  await press(page, 'Save the correction');
  assert.match((await chronology(page))[0], /no coat/);
  await page.getByText('See or change every entry').click();
  await press(page, /^Change Wed 23 Dec/);
  await page.getByText('If this entry must not be kept').click();
  await press(page, 'Erase');
  assert.deepEqual(await page.getByRole('button', {name: /^Erase/}).allInnerTexts(), ['Erase this entry', 'Erase only the text that was corrected']);
});

test('an earlier date cannot hide a new report behind an earlier “no”', async () => {
  const page = await addReport(await openFile(await pages.open(), {'safeguard-record': 1, kind: 'concern', id: 'r', area: 'kent',
    events: [{type: 'facts', at: '2026-12-21', neglect: 'no'}, {type: 'referral-received', at: '2026-12-21'},
      {type: 'case-closed', at: '2026-12-22'}].map(event => ({...event, recorded: '2026-12-24T05:00:00Z'}))}));
  await type(page, '#q-known', 'She is neglected at home.');
  const headline = await page.innerText('#answer');
  await type(page, '#q-noted', '15/12/2026');
  assert.equal(await page.innerText('#answer'), headline);
  const record = await savedRecord(page);
  assert.equal(record.events.at(-1).at, '2026-12-15');
  assert.equal((await evaluate(pages, record)).result.status, 'open');
});

task('a search says whose rule it found, and notices a concern', () => pages, async ({open, check}) => {
  const page = await open();
  await page.getByRole('link', {name: 'Search the rules'}).click();
  await answered(page);
  await chooseArea(page, 'Rutland');
  await type(page, '#q-query', 'qourum');
  assert.match(await page.innerText('.sg-found li'), /^Quorum of .*Suggested/);
  await type(page, '#q-query', 'rapid review');
  assert.match(await page.innerText('.sg-found'), /National guidance\s+15 working days/);
  await check('search');
  await type(page, '#q-query', 'zzzzqq');
  assert.equal(await page.innerText('#answer'), 'No results');
  await type(page, '#q-query', 'word '.repeat(500));
  assert.ok(await page.isVisible('#q-query-error'));
  await type(page, '#q-query', FIRST);
  assert.ok(await page.getByRole('link', {name: 'Get advice on a concern'}).isVisible());
  await type(page, '#q-query', 'he is being strangled right now');
  await page.locator('#loud').waitFor();
});
