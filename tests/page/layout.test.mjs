// SPDX-License-Identifier: LGPL-2.1-or-later
// Every screen can be read on a phone, a tablet and a desktop. start-layout.test.mjs has the start page.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {after, before, test} from 'node:test';
import {answered, press, resize, start, type} from './browser.mjs';
import {SCREENS} from './filled-screens.mjs';
import {checkLayout, layoutProblems} from './layout.mjs';
import {RECORDS, openRecords} from './saved-records.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

// A4, without the page's margins.
const PAPER_WIDTH = 688;

const sheet = (name, text) => ({name, mimeType: 'text/csv', buffer: Buffer.from(text)});
const openSheets = page => page.setInputFiles('#files', [
  sheet('actions.csv', 'Ref,Action,Owner,Raised,Due,Status\nB1,Write the neglect guide for practitioners,Police,01/09/2025,31/10/2026,Open\n'),
  sheet('risks.csv', 'Ref,Risk,Group,Likelihood,Impact\nR1,Recruitment difficulties,Executive,4,5\n'),
  sheet('ledger.csv', 'Date,Purpose,Paid in,Paid out\n01/05/2025,Grant,9000,\n02/06/2025,Training,,1200.50\n')]);
const proceed = page => press(page, 'Continue');

const FILLED = {
  ...SCREENS,
  '#year/kent': openSheets,
  '#report/kent': openSheets,
  '#search/leeds': page => type(page, '#q-query', 'rapid review'),
  '#due/kent': async () => {},
  '#audit/leeds': proceed,
  '#risk/leeds': proceed,
  '#process/leeds': proceed,
  '#partnership/leeds': proceed,
  '#records': async () => {},
};

test('no screen is left out', () => {
  const source = readFileSync(new URL('../../bindings/javascript/page/src/screens.js', import.meta.url), 'utf8');
  const all = [...source.matchAll(/^ {2}(\w+)[:,]/gm)].map(([, name]) => name);
  const opened = Object.keys(FILLED).map(address => address.slice(1).split('/')[0] || 'start');
  assert.deepEqual(new Set(all), new Set(opened));
});

for (const [address, fill] of Object.entries(FILLED).filter(([one]) => one !== '')) {
  test(address, async () => {
    const page = await pages.open(address);
    await page.locator('h1').first().waitFor();
    await answered(page);
    await fill(page);
    await checkLayout(page, address.slice(1).replaceAll('/', '-'));
  });
}

for (const record of RECORDS) {
  test(`a saved ${record.kind}`, async () => checkLayout(await openRecords(await pages.open(), [record]), `saved-${record.kind}`));
}

test('the list of what is due, and on paper', async () => {
  const page = await openRecords(await pages.open(), RECORDS);
  await checkLayout(page, 'list');
  await page.emulateMedia({media: 'print'});
  await resize(page, PAPER_WIDTH, 900);
  assert.deepEqual(await layoutProblems(page), []);
});
