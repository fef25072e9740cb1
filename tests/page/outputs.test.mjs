// SPDX-License-Identifier: LGPL-2.1-or-later
// What leaves the app for other people to read: reports, Word documents and calendars. Today is Thursday 24 December 2026.
import assert from 'node:assert/strict';
import {readFileSync, readdirSync} from 'node:fs';
import {after, before, test} from 'node:test';
import {answered, saved, start, type, wordText} from './browser.mjs';
import {RECORDS, openRecords, recordOf} from './saved-records.mjs';

const OFFICE = new URL('../../examples/files/office/', import.meta.url);

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

/** Opens the report of the sample office, after one change to one file. Returns the preview and the Word draft. */
async function reportOf(changed, from, to) {
  const page = await pages.open('#report');
  await page.setInputFiles('#files', readdirSync(OFFICE).map(name => {
    const text = readFileSync(new URL(name, OFFICE), 'utf8');
    return {name, mimeType: 'text/plain', buffer: Buffer.from(name === changed ? text.replace(from, to) : text)};
  }));
  await page.locator('.sg-preview').waitFor();
  await answered(page);
  return {page, texts: [await page.innerText('.sg-preview'), await wordText(page, 'Save the Word draft')]};
}

// Each has the file, the change, the figure from the sound files, and the figure that the change would give.
const SPOILT = {
  'a mark of attendance that is a question mark': ['attendance.csv', 'Police,Yes', 'Police,?', /12 of 15/, /11 of 1[45]/],
  'a course on a date that does not exist': ['training.csv', '17/06/2025', '31/06/2025', /\b31 attendances/, /\b10 (recorded )?attendances/],
  'an action that is due on a date that does not exist': ['actions.csv', '30/09/2025', '31/09/2025', /\b4 actions were overdue/, /\b3 actions were overdue/],
  'a second row for an indicator': ['figures.csv', /^F2,.*\n/m, row => row + row.replace('83.4', '73.4'), /83\.4%/, /73\.4%/],
  'a payment in 2052': ['ledger.csv', '21/10/2025', '21/10/2052', /£163,066\.81/, /£153,316\.81/],
  'an amount with three decimal places': ['ledger.csv', '9750.00', '90.000', /£163,066\.81/, /£90\b|£153,406\.81/],
};

test('a figure that a data error could change is withheld', async context => {
  const sound = await reportOf();
  for (const [name, [file, from, to, right, wrong]] of Object.entries(SPOILT)) {
    await context.test(name, async () => {
      const {texts} = await reportOf(file, from, to);
      for (const [index, text] of texts.entries()) {
        assert.match(sound.texts[index], right);
        assert.doesNotMatch(text, right);
        assert.doesNotMatch(text, wrong);
      }
    });
  }
});

test('a question about a cell gives its word and its row', async () => {
  const {page} = await reportOf('attendance.csv', 'Police,Yes', 'Police,L');
  const questions = await page.innerText('.sg-office__questions');
  assert.match(questions, /['“]L['”][^]*(row 3|E3)/);
  assert.doesNotMatch(questions, /safeguard-year\.txt/);
});

test('a notification keeps two children apart, and lists each once', async () => {
  const page = await openRecords(await pages.open(), [recordOf('incident', 'SI-1', [['authority-aware', '2026-12-22'],
    ['facts', '2026-12-22', {'child-seriously-harmed': 'yes', 'abuse-or-neglect-known-or-suspected': 'yes', 'in-area': 'yes'}],
    ['incident-details', '2026-12-22', {sex: 'Male'}], ['incident-details', '2026-12-23', {child: 'K27', sex: 'Female'}]])]);
  const text = await wordText(page, 'Save: Serious incident notification');
  assert.deepEqual(text.match(/Details that do not say which child|Child K27|Male|Female/g),
    ['Details that do not say which child', 'Male', 'Child K27', 'Female']);
});

test('a referral says who it is for and who it is from', async () => {
  const page = await pages.open('#concern/leeds/childminder');
  await type(page, '#q-known', 'He has bruises that nobody can explain.');
  await page.check('#q-new-concern-q-yes');
  await answered(page);
  assert.match(await wordText(page, 'Draft a referral'), /Send to.{0,80}Duty and Advice[^]*Name, role and agency.{0,40}Childminder/);
});

test('a calendar names each agency, and a second file in the same minute replaces the first', async () => {
  const page = await openRecords(await pages.open(), RECORDS.filter(({kind}) => kind === 'incident'));
  const calendar = async () => (await saved(page, page.getByRole('button', {name: 'Add to my calendar'}))).text.replace(/\r\n /g, '');
  const first = await calendar();
  await page.evaluate(() => window.passTime(5000));
  const second = await calendar();
  const titles = first.match(/^SUMMARY:.*/gm);
  assert.deepEqual(titles.slice(0, 2).map(title => /: (.*) \(record/.exec(title)[1]), ['a school', 'the police']);
  assert.equal(new Set(titles).size, titles.length);
  const sequences = text => text.match(/(?<=^SEQUENCE:)\d+/gm).map(Number);
  assert.ok(Math.min(...sequences(second)) > Math.max(...sequences(first)));
});
