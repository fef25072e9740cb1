// SPDX-License-Identifier: LGPL-2.1-or-later
// A business manager finds out what is overdue, and drafts the yearly report from the same files. It is 24 December 2026.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {after, before} from 'node:test';
import {PYTHON, answered, chooseArea, press, saved, start} from './browser.mjs';
import {task} from './task.mjs';

const file = (name, text) => ({name, mimeType: 'text/plain', buffer: Buffer.from(text)});
// The heading "Yak" is not known, so the due dates are a guess.
const TRACKER = file('tracker.csv', `Ref,Action,Owner,Raised,Yak,Status
B1,Write the neglect guide,Police,01/09/2025,31/10/2026,Open
B2,Send <b>it</b> to schools,Health,02/09/2025,23/12/2026,Open
B3,Book the conference,Police,03/09/2025,15/01/2027,Open
B4,Review the website,Health,04/09/2025,30/06/2027,Open
`);
const OTHERS = [
  file('groups.csv', 'Group,Risk limit\nExecutive,9\n'),
  file('risks.csv', 'Ref,Risk,Group,Likelihood,Impact\nR1,Vacancies,Executive,3,3\nR2,Funding falls,Executive,4,5\n'),
  file('ledger.csv', `Date,Purpose,Paid in,Paid out
01/05/2025,Grant,9000,
02/06/2025,Training,,1200.50
03/07/2025,Staffing,,3000
04/08/2025,Heron project,,500
`)];
const INCIDENT = file('incident.json', JSON.stringify({'safeguard-record': 1, kind: 'incident', id: 'SI-9', area: 'leeds', events: [
  {id: 'e1', type: 'authority-aware', at: '2026-12-01', by: 'local-authority'},
  {id: 'e2', type: 'facts', at: '2026-12-01', 'child-seriously-harmed': 'yes', 'abuse-or-neglect-known-or-suspected': 'yes'}]}));
const WORD_TEXT = 'import sys, zipfile, xml.etree.ElementTree as xml; '
  + 'sys.stdout.buffer.write(xml.tostring(xml.parse(zipfile.ZipFile(sys.argv[1]).open("word/document.xml")).getroot(), "utf-8", "text"))';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

async function addFiles(page, label, files) {
  await page.getByLabel(label).setInputFiles(files);
  await answered(page);
}

const headline = page => page.getByRole('heading', {level: 1}).innerText();
const figures = async page => (await page.getByRole('list', {name: 'Key figures'}).getByRole('listitem').allInnerTexts())
  .map(text => text.replace(/\s+/g, ' ').trim());
const rows = (page, name) => page.getByRole('region', {name, exact: true}).locator('tbody tr')
  .evaluateAll(all => all.map(row => [...row.cells].map(cell => cell.textContent)));

task('what is overdue, and the yearly report', () => pages, async ({open, check}) => {
  let page = await open();
  await page.getByRole('link', {name: 'Track your partnership’s year'}).click();
  await check('year-start');
  await addFiles(page, 'Choose your files', [TRACKER, ...OTHERS]);
  assert.equal(await headline(page), '2 actions may be overdue');
  assert.deepEqual(await figures(page), ['2 may be overdue Provisional', '1 due within four weeks Provisional', '1 risk above its limit']);
  const question = page.getByRole('group', {name: /Yak/});
  assert.match(await question.innerText(), /31\/10\/2026.*23\/12\/2026/);
  await check('year-question');

  await question.getByLabel('Yes').check();
  await press(page, 'Use these answers');
  assert.equal(await headline(page), '2 actions are overdue');
  assert.deepEqual(await figures(page), ['2 overdue', '1 due within four weeks', '1 risk above its limit']);
  // From 31 October there are 30 days of November and 24 of December.
  assert.deepEqual(await rows(page, 'Overdue'), [['B1: Write the neglect guide', 'Police', 'Sat 31 Oct 2026', '54'],
    ['B2: Send <b>it</b> to schools', 'Health', 'Wed 23 Dec 2026', '1']]);
  assert.deepEqual(await rows(page, 'Due within four weeks'), [['B3: Book the conference', 'Police', 'Fri 15 Jan 2027']]);
  assert.deepEqual(await rows(page, 'Risks above their limit'), [['R2: Funding falls', 'Executive', '9', '20']]);
  await page.getByRole('link', {name: 'risk above its limit'}).click();
  assert.equal(await page.locator(':focus').innerText(), 'Risks above their limit');
  const list = await saved(page, page.getByRole('button', {name: 'Save overdue'}));
  assert.equal(list.name, 'overdue-and-upcoming-2026-12-24.csv');
  assert.deepEqual(list.text.match(/\bB\d\b/g), ['B1', 'B2', 'B3']);

  // Five working days from Tuesday 1 December. The record does not say whether it happened in the area.
  await addFiles(page, 'Add more files', [INCIDENT]);
  assert.match(await page.innerText('main'), /Serious incident: decide whether to notify the national panel for SI-9 \(overdue, was due 8 Dec 2026\)/);
  await page.getByText('Change the date, owner, group or area').click();
  await chooseArea(page, 'Leeds');
  await check('year-answer');

  await press(page, 'Draft the yearly report');
  assert.match(await headline(page), /report 2025-26: \d+ of \d+ sections (is|are) complete/);
  assert.equal(await page.getByRole('group', {name: /Yak/}).count(), 0);
  assert.match(await page.inputValue('#q-area'), /leeds/i);
  const missing = page.getByRole('list', {name: 'What is missing'}).getByRole('listitem');
  assert.match(await missing.filter({hasText: /scrutineer.s view/}).innerText(),
    /From: The independent scrutineer/);
  assert.equal(await missing.filter({hasText: 'Foreword'}).count(), 1);
  await addFiles(page, 'Add more files', [file('foreword.txt', 'We <i>listened</i> to children this year.')]);
  assert.equal(await missing.filter({hasText: 'Foreword'}).count(), 0);

  const preview = page.locator('.sg-preview');
  assert.doesNotMatch(await preview.innerText(), /Heron/);
  await page.getByText('Approve 1 label for publication').click();
  await page.getByLabel('Heron project').check();
  await press(page, 'Approve the selected labels');
  for (const text of ['We <i>listened</i> to children this year.', '£4,700.50', 'Heron project'])
    assert.ok((await preview.innerText()).includes(text), text);
  await preview.getByRole('link', {name: 'Funding and spending'}).first().click();
  assert.equal(await page.locator(':focus').innerText(), 'Funding and spending');
  await check('report');
  await page.emulateMedia({colorScheme: 'dark'});
  await check('report-dark');

  const [word] = await Promise.all([page.waitForEvent('download'), press(page, 'Save the Word draft')]);
  assert.equal(word.suggestedFilename(), 'yearly-report-2025-26.docx');
  const body = execFileSync(PYTHON, ['-c', WORD_TEXT, await word.path()], {encoding: 'utf8'});
  for (const text of ['We <i>listened</i> to children', '£4,700.50', 'Heron project'])
    assert.ok(body.includes(text), text);
  assert.ok(!body.includes('SI-9'));
  const answers = await saved(page, page.getByRole('button', {name: 'Save your answers'}));
  assert.equal(answers.name, 'safeguard-year-2026-12-24.txt');
  await press(page, 'See what is overdue');
  assert.equal(await headline(page), '2 actions and 1 other item are overdue');
  assert.match(await page.innerText('main'), /foreword\.txt.*only the yearly report can use it/);

  page = await open('#year');
  await addFiles(page, 'Choose your files', [TRACKER, file(answers.name, answers.text)]);
  assert.equal(await headline(page), '2 actions are overdue');
});
