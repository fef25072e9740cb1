// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env node, browser */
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
