// SPDX-License-Identifier: LGPL-2.1-or-later
// The page saves the workbook of the command.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {readFile} from 'node:fs/promises';
import {fileURLToPath} from 'node:url';
import {after, before, test} from 'node:test';
import {start} from './browser.mjs';
import {PROGRAM} from './program.mjs';

const CENSUS = fileURLToPath(new URL('../../examples/files/census.xml', import.meta.url));
const CELLS = fileURLToPath(new URL('cells.py', import.meta.url));
let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const cellsOf = file => JSON.parse(execFileSync('/usr/bin/python3', [CELLS, file]));

/** The sheets that the page saves, which have to be those of the command. */
async function compare(page, file, ...options) {
  const [download] = await Promise.all([page.waitForEvent('download'), page.click('text=Save the full workbook')]);
  const saved = cellsOf(await pages.file(download.suggestedFilename(), await readFile(await download.path())));
  execFileSync(PROGRAM, ['caseload', file, ...options, '--output', `${file}.xlsx`]);
  assert.deepEqual(saved, cellsOf(`${file}.xlsx`));
  await page.getByText('The workbook contains information about children.').waitFor();
  assert.deepEqual([page.requests, page.troubles], [[], []]);
  return Object.fromEntries(saved);
}

test('of a census, and of another day', async () => {
  const file = await pages.file('census.xml', await readFile(CENSUS));
  const page = await pages.open('#caseload');
  await page.setInputFiles('#files', file);
  const sheets = await compare(page, file);
  assert.deepEqual(sheets.Measures[1].slice(0, 4).map(([value]) => value), ['Assessments within 45 working days', 'All', 6, 7]);
  await page.click('text=Change the date');
  await page.fill('#day', '2024-03-01');
  await page.getByRole('button', {name: 'Show', exact: true}).click();
  await page.getByText('the position on Friday 1 March 2024').waitFor();
  assert.notDeepEqual(await compare(page, file, '--year', '2024-03-01'), sheets);
});

test('what a file says stays text', async () => {
  const file = await pages.file('own.csv', 'Child ID,Referral date,Assessment start date,Assessment completion date,Team\n'
    + '=1+1,11/09/2023,11/09/2023,20/11/2023,Tîm <1>\n0012,11/09/2023,11/09/2023,02/10/2023,North\n');
  const page = await pages.open('#caseload');
  await page.setInputFiles('#files', file);
  const sheets = await compare(page, file);
  assert.deepEqual(sheets['Assessments in 45 days'].slice(1).map(row => row.slice(0, 2)),
    [[['=1+1', 's', '@'], ['Tîm <1>', 's', '@']], [['0012', 's', '@'], ['North', 's', '@']]]);
});
