// SPDX-License-Identifier: LGPL-2.1-or-later
// A business manager makes the draft of the yearly report.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {readFileSync, readdirSync} from 'node:fs';
import {fileURLToPath} from 'node:url';
import {after, before, test} from 'node:test';
import {AXE, answered, chooseArea, resize, saved, start} from './browser.mjs';
import {PROGRAM} from './program.mjs';
import {task} from './task.mjs';

const OFFICE = fileURLToPath(new URL('../door/office/', import.meta.url));
const file = (name, text) => ({name, mimeType: 'text/plain', buffer: Buffer.from(text)});
const RECORDS = readdirSync(OFFICE).map(name => file(name, readFileSync(OFFICE + name)));
const CENSUS = fileURLToPath(new URL('../../examples/files/census.xml', import.meta.url));
const LIST = 'Child ID,Date of referral\nA-1,2025-05-02\nA-2,2025-04-01\nA-3,2026-03-31\n';
let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

async function expand(page) {
  await answered(page);
  await page.locator('main details').evaluateAll(all => all.forEach(one => one.toggleAttribute('open', true)));
}

async function opened(files) {
  const page = await pages.open('#report', {now: new Date('2026-04-14T10:00:00Z')});
  await page.setInputFiles('#files', files);
  await expand(page);
  return page;
}

const press = (page, name) => saved(page, page.getByRole('button', {name}));

async function assertAccessible(page) {
  await page.evaluate(readFileSync(AXE, 'utf8'));
  for (const width of [1280, 320]) {
    await resize(page, width, 900);
    assert.deepEqual(await page.evaluate(async () => (await window.axe.run(document)).violations
      .map(one => `${one.id}: ${one.nodes[0].html}`)), []);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${width}: scrolls sideways`);
  }
}

test('what is missing, and the page, a table and the numbers saved', async () => {
  const page = await opened([...RECORDS, file('foreword.txt', 'A <b>good</b> year.')]);
  assert.match(await page.innerText('main'), /What is missing[^]*scrutin/i);
  assert.match(await page.innerText('.sg-preview'), /A <b>good<\/b> year\./);
  assert.doesNotMatch(await page.innerText('main'), /undefined|null|\[object/);
  const own = JSON.parse((await press(page, 'Save the figures for next year')).text);
  assert.ok(own.missing.length > 0 && !('html' in own) && !('csv' in own));
  const sheet = await press(page, 'Save this table');
  assert.match(sheet.name, /-2025-26\.csv$/);
  assert.match(sheet.text, /^\uFEFF.+,.+\n/);
  await assertAccessible(page);

  assert.match((await press(page, 'Save the Word draft')).text, /^PK[^]*word\/document\.xml/);
  const {text} = await press(page, 'Save as a web page');
  await page.goto('about:blank');
  await page.setContent(text);
  assert.match(await page.innerText('main'), /A <b>good<\/b> year\./);
  await assertAccessible(page);
  assert.deepEqual(page.requests.filter(address => /^https?:/.test(address)), []);
});

/** What the screen saves is what the command writes. */
async function assertAsCommand(page, ...words) {
  const output = await pages.file('report.html', '');
  const told = JSON.parse(execFileSync(PROGRAM, ['report', OFFICE, ...words, '--on', '2026-04-14', '--json', '--output', output]));
  await expand(page);
  assert.equal(await page.innerText('h1'), told.summary.headline);
  const own = JSON.parse((await press(page, 'Save the figures for next year')).text);
  assert.deepEqual(Object.fromEntries(Object.keys(told).map(name => [name, own[name]])), told);
  assert.equal((await press(page, 'Save as a web page')).text, readFileSync(output, 'utf8'));
  return own.tables.returns_in_full?.rows.find(({what}) => what.startsWith('Referrals')).this_year;
}

async function setYear(page, text) {
  await page.getByLabel('Which year').fill(text);
  await page.keyboard.press('Enter');
}

test('a list of children, and an area', async () => {
  const list = await pages.file('list.csv', LIST);
  const page = await opened(RECORDS);
  await page.getByLabel('The council’s returns').setInputFiles(list);
  assert.equal(await assertAsCommand(page, '--returns', list), 3);
  await chooseArea(page, 'Salford');
  await assertAsCommand(page, '--returns', list, '--policy', 'salford');
  await assertAccessible(page);
  await page.getByRole('button', {name: 'Remove list.csv'}).click();
  assert.equal(await assertAsCommand(page, '--policy', 'salford'), undefined);
  assert.deepEqual(page.troubles, []);
});

test('a census among the records, and a year that is mistyped at first', async () => {
  const page = await opened([...RECORDS, file('census.xml', readFileSync(CENSUS))]);
  await setYear(page, 'soon');
  await page.locator('#errors').getByRole('link', {name: /financial year/}).waitFor();
  assert.equal(await page.getByRole('button', {name: 'Save as a web page'}).count(), 0);
  await assertAccessible(page);
  await setYear(page, '2023-24');
  assert.equal(await assertAsCommand(page, CENSUS, '--year', '2023-24'), 10);
});

test('money is saved in report.json as the command writes it', async () => {
  const ledger = await pages.file('ledger.csv', 'Date,Purpose,Paid in,Paid out\n01/05/2025,Grant,"76,741.11",\n');
  const page = await opened([ledger]);
  const {tables} = JSON.parse((await press(page, 'Save the figures for next year')).text);
  assert.deepEqual(tables, JSON.parse(execFileSync(PROGRAM, ['report', ledger, '--on', '2026-04-14', '--json'])).tables);
  assert.match(JSON.stringify(tables), /:7674111\b/);
});

test('a file that holds no records is refused', async () => {
  const page = await opened([file('notes.csv', 'Zebra,Yak\n1,2\n')]);
  assert.match(await page.innerText('#errors'), /no table has recognised headings/i);
});

test('danger in a record is shown even if the report cannot be made', async () => {
  const page = await opened(RECORDS);
  await page.fill('#q-year', 'soon');
  await page.locator('#q-year-error').waitFor();
  assert.equal(await page.evaluate(() => document.activeElement.id), 'q-year', 'the error does not interrupt typing');
  await page.setInputFiles('#files', file('dispute.json', JSON.stringify({'safeguard-record': 1, kind: 'dispute', id: 'd-7', area: 'leeds', events: [
    {id: 'e1', type: 'raised', at: '2026-04-13', parties: ['school', 'local-authority']}, {id: 'e2', type: 'immediate-risk', at: '2026-04-13'}]})));
  await answered(page);
  assert.match(await page.innerText('#danger'), /Call 999.*d-7/);
});

test('finance’s totals are typed, corrected and saved', async () => {
  const ledger = 'Date,Purpose,Paid in,Paid out\n01/05/2025,Grant,5000,\n02/06/2025,Training,,1200.50\n';
  const page = await opened([file('ledger.csv', ledger), file('safeguard-year.txt', 'money spent in 2025-26 = £2,100.50\n')]);
  const fund = async () => {
    await expand(page);
    return JSON.parse((await press(page, 'Save the figures for next year')).text).fund;
  };
  const give = async (label, amount) => {
    await page.getByRole('textbox', {name: label}).fill(amount);
    await page.getByRole('button', {name: 'Check these totals'}).click();
    await answered(page);
  };
  assert.equal((await fund()).spending, null);
  await give('How much was spent', '1,200.50');
  assert.match(await page.innerText('.sg-preview'), /Fund statement \(not checked\)/);
  await give('How much was received', 'lots');
  assert.match(await page.innerText('#total-0-error'), /Enter an amount/);
  await assertAccessible(page);
  await give('How much was received', '£5,500');
  await page.getByLabel('Use finance\'s total').check();
  await page.getByRole('button', {name: 'Use these answers'}).click();
  const {checked, income, spending} = await fund();
  assert.deepEqual([checked, income, spending], [true, 5500, 1200.5]);
  assert.deepEqual((await press(page, 'Save your answers')).text.trim().split('\n'), ['money spent in 2025-26 = 1,200.50',
    'money received in 2025-26 = £5,500', 'money received in 2025-26 without its rows = £5,500']);
  assert.deepEqual(page.troubles, []);
});

const LEDGER = file('ledger.csv', 'Date,Purpose,Paid in,Paid out\n01/05/2025,Grant,5000,\n02/06/2025,Training,,1200.50\n');
const savedLines = async page => (await press(page, 'Save your answers')).text.split('\n').filter(Boolean);

async function click(page, name) {
  await page.getByRole('button', {name}).click();
  await expand(page);
}

task('saved answers can be changed and withdrawn, whatever their file is called', () => pages, async ({open, check}) => {
  const page = await open('#report', {now: new Date('2026-04-14T10:00:00Z')});
  await page.setInputFiles('#files', [LEDGER, file('Our answers.txt', ['# Kept by the business unit', 'publish Families First = yes',
    'money received in 2025-26 = £55,000', 'money received in 2025-26 without its rows = £55,000', ''].join('\r\n'))]);
  await expand(page);
  await check('report-saved-answers');
  await click(page, 'Change your answer to: Publish Families First');
  await click(page, 'Change your answer to: Money received in 2025-26:');
  assert.deepEqual(await savedLines(page), ['# Kept by the business unit']);
  assert.equal(await page.getByRole('textbox', {name: 'How much was received'}).inputValue(), '');
});

test('typed totals and selected answers survive the other buttons', async () => {
  const page = await opened([LEDGER, file('safeguard-year.txt', 'money received in 2025-26 = £5,500\n')]);
  await page.getByLabel('Use finance\'s total').check();
  await click(page, 'Check these totals');
  await page.getByRole('textbox', {name: 'How much was spent'}).fill('1,200.50');
  await click(page, 'Use these answers');
  const {fund} = JSON.parse((await press(page, 'Save the figures for next year')).text);
  assert.deepEqual([fund.checked, fund.income, fund.spending], [true, 5500, 1200.5]);
});

test('a board paper for a quarter is shown and saved, and a wrong period is marked', async () => {
  const sample = fileURLToPath(new URL('../../examples/files/office/', import.meta.url));
  const page = await opened(readdirSync(sample).map(name => file(name, readFileSync(sample + name))));
  const choose = async period => {
    await page.fill('#q-period', period);
    await page.locator('#q-period').blur();
    await answered(page);
  };
  await choose('2025-26 H1');
  assert.equal(await page.getAttribute('#q-period', 'aria-invalid'), 'true');
  await choose('2025-26 Q3');
  assert.match(await page.innerText('.sg-preview'), /Not for publication[^]*2 of 3[^]*£22,350\.00/);
  assert.doesNotMatch(await page.innerText('main'), /Before you publish|What is missing/);
  await assertAccessible(page);
  const [word] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', {name: 'Save the paper'}).click()]);
  assert.equal(word.suggestedFilename(), 'board-paper-2025-26-Q3.docx');
  await choose('');
  assert.match(await page.innerText('main'), /What is missing/);
});

test('one click saves the paper for a period that was just typed, and the year screen still leads to the yearly report', async () => {
  const sample = fileURLToPath(new URL('../../examples/files/office/', import.meta.url));
  const page = await opened(readdirSync(sample).map(name => file(name, readFileSync(sample + name))));
  await page.fill('#q-period', '2025-26 Q3');
  assert.equal((await press(page, /^Save the (Word draft|paper)/)).name, 'board-paper-2025-26-Q3.docx');
  for (const name of ['See what is overdue', 'Draft the yearly report']) {
    await page.getByRole('button', {name}).click();
    await answered(page);
  }
  assert.match((await press(page, 'Save the Word draft')).name, /^yearly-report/);
});
