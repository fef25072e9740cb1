// SPDX-License-Identifier: LGPL-2.1-or-later
// A council's own files, and files that are none.
import assert from 'node:assert/strict';
import {readFile, utimes} from 'node:fs/promises';
import {fileURLToPath} from 'node:url';
import {after, before, test} from 'node:test';
import {resize, showCaseloadOn, start} from './browser.mjs';

const CENSUS = fileURLToPath(new URL('../../examples/files/census.xml', import.meta.url));
let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const choose = async (name, text) => {
  const page = await pages.open('#caseload');
  await page.setInputFiles('#files', {name, mimeType: 'text/plain', buffer: Buffer.from(text)});
  return page;
};

test('who is overdue, and the measures', async () => {
  const page = await pages.open('#caseload');
  await page.setInputFiles('#files', CENSUS);
  await page.getByRole('heading', {name: /^3 tasks were overdue on .* for 3 children$/}).waitFor();
  assert.match(await page.locator('.sg-list tbody tr').first().innerText(), /C-07\s+Review conference\s+Tue 6 Feb 2024\s+54/);
  await page.getByRole('row', {name: /Assessments within 45 working days.*85\.7%.*6 of 7.*84\.5%/}).waitFor();
  await page.selectOption('#show', {label: 'Assessment'});
  assert.equal(await page.locator('.sg-list tbody tr').count(), 1);
  await page.selectOption('#show', '');
  await page.fill('#find', 'c-1');
  assert.equal(await page.locator('.sg-list tbody tr').innerText().then(text => text.split(/\s/)[0]), 'C-10');
  const [download] = await Promise.all([page.waitForEvent('download'), page.click('text=Save the overdue list')]);
  assert.match(await readFile(await download.path(), 'utf8'), /"C-07","","","plan-review","Review conference","2023-11-06","2024-02-06",54\r/);
  await page.click('text=Change the date');
  await page.fill('#day', '2024-03-01');
  await page.getByRole('button', {name: 'Show', exact: true}).click();
  await page.getByText('the position on Friday 1 March 2024').waitFor();
  await page.click('text=Close these files');
  await page.getByText('Choose your files, or drop them here').waitFor();
  assert.deepEqual(page.troubles, []);
});

test('dropped on another screen', async () => {
  const page = await pages.open('#due');
  await page.locator('#q-when').waitFor();
  const text = await readFile(CENSUS, 'utf8');
  await page.evaluate(content => {
    const data = new DataTransfer();
    data.items.add(new File([content], 'census.xml'));
    document.body.dispatchEvent(new DragEvent('drop', {dataTransfer: data, bubbles: true, cancelable: true}));
  }, text);
  await page.getByRole('heading', {name: /^3 tasks were overdue on .* for 3 children$/}).waitFor();
});

test('nothing overdue, and what was not judged', async () => {
  const page = await choose('care.csv', 'CHILD,DECOM,RNE,LS,CIN,PLACE,DEC,REC\n1,01/05/2023,S,C2,N1,U1,,\n');
  await page.getByRole('heading', {name: 'There is not enough data to tell whether anything is overdue'}).waitFor();
  await page.getByText('reviews of looked-after children').waitFor();
  const partly = await choose('done.csv', 'Child ID,Referral date,Assessment start date,Assessment completion date\n'
    + '1,02/10/2023,02/10/2023,01/11/2023\n');
  await partly.getByRole('heading', {name: /^Some work could not be checked for this child\. The rest was not overdue on /}).waitFor();
});

const WRONG = {
  'letter.docx': ['x', '“letter.docx” is not a supported type of file. Choose an Excel, CSV or XML file.'],
  'empty.csv': ['', '“empty.csv” is empty.'],
  'no-child.csv': ['Colour,Size\nred,3\n', 'No column for the child’s ID was found in “no-child.csv”. Change that column’s heading to Child ID, then try again.'],
  'no-days.csv': ['Child ID,Colour\n1,red\n', '“no-days.csv” has no start dates to count from. Open it together with a list of referrals'],
  'other.xml': ['<a><b/></a>', '“other.xml” is not a supported XML file. Choose a children in need census'],
  'old.xls': ['\u00d0\u00cf\u0011\u00e0', '“old.xls” is in an old Excel format. Save it as an .xlsx file, then try again.'],
  'broken.xlsx': ['PK\u0003\u0004 nothing', '“broken.xlsx” could not be read'],
};
for (const [name, [text, says]] of Object.entries(WRONG)) {
  test(`a wrong file: ${name}`, async () => {
    const page = await choose(name, text);
    await page.locator('#files-error').getByText(says).waitFor();
    await page.locator('#errors').getByRole('link', {name: says}).click();
    assert.equal(await page.evaluate(() => document.activeElement.id), 'files');
    assert.ok(await page.locator('#quiet').isVisible());
  });
}

test('the chooser offers only types of file that can be read', async () => {
  const offered = (await (await pages.open('#caseload')).getAttribute('#files', 'accept')).split(',');
  assert.ok(offered.includes('.csv'));
  for (const ending of [...offered, '.jsonl']) {
    const page = await choose(`list${ending}`, 'Colour,Size\nred,3\n');
    const error = await page.innerText('#files-error p');
    assert.equal(error.includes('is not a supported type of file'), !offered.includes(ending), error);
  }
});

test('a password', async () => {
  const page = await pages.open('#caseload');
  await page.setInputFiles('#files', {name: 'locked.xlsx', mimeType: 'text/plain', buffer: Buffer.from('d0cf11e0a1b11ae1', 'hex')});
  await page.locator('#errors').getByText('“locked.xlsx” is password protected.').waitFor();
});

test('a thousand rows on paper, long names and formulas', async () => {
  const name = 'N'.repeat(81);
  const rows = Array.from({length: 1000}, (_, index) => `${index === 0 ? name : index === 1 ? '=1+1' : `C${index}`},08/01/2024,09/01/2024,`);
  const page = await choose('many.csv', `Child ID,Referral date,Assessment start date,Assessment completion date\n${rows.join('\n')}\n`);
  // Every assessment is due after the file's latest date, so the date of the export is needed.
  await page.getByRole('heading', {name: /^It is not known whether 1,000 tasks were overdue/}).waitFor();
  await page.getByText('When were these files exported?').waitFor();
  assert.ok(await page.isVisible('#day'));
  assert.ok(await page.isVisible('text=Save the overdue list'));
  await showCaseloadOn(page, '2024-03-31');
  await page.getByRole('heading', {name: /^1,000 tasks were overdue on .* for 1,000 children$/}).waitFor();
  assert.equal(await page.locator('.sg-list tbody tr:visible').count(), 25);
  await page.emulateMedia({media: 'print'});
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  assert.equal(await page.locator('.sg-list tbody tr:visible').count(), 1000);
  await page.getByText('This list contains information about children. Keep it secure, and shred it when you have finished.').waitFor();
  await page.emulateMedia({media: 'screen'});
  const [download] = await Promise.all([page.waitForEvent('download'), page.click('text=Save the overdue list')]);
  assert.match(await readFile(await download.path(), 'utf8'), /"'=1\+1"/);
  await page.selectOption('#show', 'what:Assessment');
  await page.click('text=Show all 1,000');
  assert.equal(await page.evaluate(() => document.activeElement.closest('tr').sectionRowIndex), 25);
  assert.equal(await page.locator('.sg-list tbody tr:visible').count(), 1000);
  await resize(page, 390, 800);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'the page scrolls sideways');
});

test('a file that has changed since it was opened is named', async () => {
  const text = 'Child ID,Referral date\nA-1,02/10/2023\n';
  const page = await pages.open('#caseload');
  await page.setInputFiles('#files', await pages.file('changing.csv', text));
  await page.getByRole('button', {name: 'Save the full workbook'}).waitFor();
  await utimes(await pages.file('changing.csv', `${text}A-2,03/10/2023\n`), 0, 0);
  await page.getByRole('button', {name: 'Save the full workbook'}).click();
  await page.locator('#errors').getByText(/changing\.csv.*has been changed/).waitFor();
  assert.deepEqual(page.troubles, []);
});
