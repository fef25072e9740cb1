// SPDX-License-Identifier: LGPL-2.1-or-later
// A record's entries, and its copies, show what people entered.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';
import {answered, press, start, type} from './browser.mjs';
import {addReport, savedRecord} from './concern.mjs';
import {openRecords, recordOf} from './saved-records.mjs';
import {task} from './task.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const CLIPBOARD = {permissions: ['clipboard-read', 'clipboard-write']};
const TOPICS = ['discipline', 'adult-substance-use'];
const TOPICS_IN_WORDS = /punishment; A carer.s alcohol/;
const OBSERVED = recordOf('concern', 'C-1', [['observed', '2026-12-22', {topics: TOPICS, indicators: ['nothing-fits']}]]);

async function copied(page) {
  await press(page, 'Copy for the case record');
  await page.getByText('Copied. Paste it').waitFor();
  return page.evaluate(() => navigator.clipboard.readText());
}

async function showEntries(page) {
  await page.getByText('See or change every entry').click();
  return page.locator('#history .sg-entries > li');
}

async function openCorrection(page) {
  await (await showEntries(page)).first().getByRole('button').click();
  await type(page, '#q-correction-reason', 'A mistake');
}

async function send(page, button) {
  await press(page, button);
  await page.locator('#answer').waitFor();
  await answered(page);
}

task('a topic with no description is in the entries and in both screens’ copies', () => pages, async ({open, check}) => {
  const page = await openRecords(await open('', CLIPBOARD), [OBSERVED]);
  assert.match(await (await showEntries(page)).innerText(), TOPICS_IN_WORDS);
  await check('ticked-topics');
  assert.match(await copied(page), TOPICS_IN_WORDS);
  await addReport(page);
  assert.match(await copied(page), TOPICS_IN_WORDS);
});

task('a topic that was ticked by mistake can be corrected', () => pages, async ({open, check}) => {
  const page = await openRecords(await open(), [OBSERVED]);
  await openCorrection(page);
  await page.uncheck('[name=q-topics][value=discipline]');
  await check('correct-topics');
  await send(page, 'Save the correction');
  const {topics, indicators} = (await savedRecord(page)).events.at(-1);
  assert.deepEqual([topics, indicators], [['adult-substance-use'], ['nothing-fits']]);
});

test('correcting the date keeps the topics', async () => {
  const page = await openRecords(await pages.open(), [OBSERVED]);
  await openCorrection(page);
  await type(page, '#q-at', '21/12/2026');
  await send(page, 'Save the correction');
  const {at, topics} = (await savedRecord(page)).events.at(-1);
  assert.deepEqual([at, topics], ['2026-12-21', TOPICS]);
});

const NOTE = {text: 'She came to school without a coat.'};
const by = name => name ? {'recorded-by': name} : {};
/** A note and its corrections, one for each name. Each correction is of the version before it. */
const versionsBy = names => recordOf('concern', 'C-2', names.map((name, index) =>
  ['note', '2026-12-22', {...NOTE, ...by(name), ...index > 0 ? {'corrects': `e${index}`, 'correction-reason': 'A typo'} : {}}]));
const authorsIn = text => [...text.matchAll(/^\s*(?:Entered|Corrected) by: (.*)$/gm)].map(found => found[1]);

task('a corrected entry shows who entered it and who corrected it', () => pages, async ({open, check}) => {
  const page = await openRecords(await open('', CLIPBOARD), [versionsBy(['Class teacher'])]);
  await page.getByText('Add your name to new entries').click();
  await type(page, '#q-author', 'Deputy head');
  await openCorrection(page);
  await type(page, '#q-text', 'She came to school without shoes.');
  await send(page, 'Save the correction');
  assert.deepEqual(authorsIn(await (await showEntries(page)).innerText()), ['Class teacher', 'Deputy head']);
  await check('corrected-entry');
  assert.deepEqual(authorsIn(await copied(page)), ['Class teacher', 'Deputy head']);
  await addReport(page);
  assert.match(await page.innerText('.sg-earlier'), /entered by Class teacher, corrected by Deputy head/);
  await check('corrected-note');
  assert.deepEqual(authorsIn(await copied(page)), ['Class teacher', 'Deputy head']);
});

test('nobody is given another person’s words', async () => {
  const unnamed = 'someone who gave no name';
  for (const [names, expected] of [[['A'], ['A']], [['A', 'A'], ['A', 'A']], [['A', 'B', 'C', 'B'], ['A', 'B; C']],
    [['A', null], ['A', unnamed]], [[null, 'B'], [unnamed, 'B']], [[null, null], []]]) {
    const page = await openRecords(await pages.open(), [versionsBy(names)]);
    const text = await (await showEntries(page)).innerText();
    assert.ok(text.includes(NOTE.text));
    assert.deepEqual(authorsIn(text), expected, names.join());
  }
});

test('a removed entry keeps both names', async () => {
  const page = await openRecords(await pages.open(), [versionsBy(['A', 'B'])]);
  await openCorrection(page);
  await send(page, 'Remove this entry');
  await showEntries(page);
  assert.deepEqual(authorsIn(await page.locator('.sg-corrections > li').last().innerText()), ['A', 'B']);
});

test('a task opens its own file, when two files have one reference', async () => {
  const page = await openRecords(await pages.open(), [recordOf('concern', 'C-9', [['referral-received', '2026-12-23']]),
    recordOf('concern', 'C-9', [['became-looked-after', '2026-12-22']])]);
  await page.getByRole('button', {name: /^Concern C-9.*Visit the child/}).click();
  assert.deepEqual((await savedRecord(page)).events.map(({type}) => type), ['became-looked-after']);
});
