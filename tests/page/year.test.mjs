// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env node, browser */
// A business manager opens the office's files.
import assert from 'node:assert/strict';
import {readFileSync, readdirSync} from 'node:fs';
import {fileURLToPath} from 'node:url';
import {after, before, test} from 'node:test';
import {AXE, answered, resize, saved, start} from './browser.mjs';

const OFFICE = fileURLToPath(new URL('../door/office/', import.meta.url));
const FILES = readdirSync(OFFICE).map(name => OFFICE + name);
const UNCLEAR = 'Ref,Action,Owner,Zebra,Yak\nB1,Write the plan,Police,01/09/2025,31/10/2025\nB2,Send it,Police,02/09/2025,30/11/2025\n';
const NOW = new Date('2025-12-31T10:00:00Z');
let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

async function opened(files, options = {}) {
  const page = await pages.open('#year', {now: NOW, ...options});
  await page.setInputFiles('#files', files);
  await page.locator('#chosen, #files-error p').first().waitFor();
  return page;
}

async function choose(page, field, value) {
  await page.selectOption(field, value);
  await answered(page);
}

const refs = async page => (await page.locator('[aria-labelledby=chosen]').innerText()).match(/\bA0\d\b/g).sort();
const press = (page, name) => saved(page, page.getByRole('button', {name}));

test('what is late, for an owner, on another day, and saved', async () => {
  const page = await opened(FILES);
  assert.match(await page.innerText('h1'), /^2 actions/);
  assert.match(await page.innerText('main'), /Risks\.csv.*I3/);
  assert.equal(await page.locator('#agenda').count(), 1);
  await choose(page, '#table', 'actions');
  assert.match(await page.innerText('main'), /<img src=x/);
  await choose(page, '#owner', 'Probation');
  assert.deepEqual(await refs(page), ['A02', 'A04']);
  const sheet = await press(page, 'Save this table');
  assert.equal(sheet.name, 'actions-Probation-2025-12-31.csv');
  assert.ok(sheet.text.includes('\'=1+1') && !sheet.text.includes('A01'));
  await choose(page, '#owner', '');
  await choose(page, '#group', 'Executive');
  assert.match((await press(page, 'Save the page')).text, /&lt;img/);
  assert.match((await press(page, 'Save all tables')).text, /^PK/);
  await page.fill('#on', '2026-02-01');
  await answered(page);
  assert.match(await page.innerText('h1'), /^2 actions/);
  await page.click('text=Close these files');
  assert.match((await press(page, 'Save a blank one')).text, /^PK/);
  assert.deepEqual([page.requests, page.troubles], [[], []]);
});

test('money is in pounds, on the screen and in the saved files', async () => {
  const ledger = 'Date,Purpose,Paid in,Paid out\n01/05/2025,Grant,"76,741.11",\n02/06/2025,Training,,80000.00\n';
  const page = await opened([await pages.file('ledger.csv', ledger)]);
  await choose(page, '#table', 'fund');
  const amount = part => page.locator(`[aria-labelledby=chosen] tr:has(th:text-is("${part}")) td`).nth(1).innerText();
  assert.deepEqual([await amount('All income'), await amount('Balance')], ['£76,741.11', '-£3,258.89']);
  assert.match((await press(page, 'Save this table')).text, /^"All income","",76741\.11,/m);
  assert.match((await press(page, 'Save the page')).text, />£76,741\.11</);
});

test('a column is asked about once', async () => {
  const file = await pages.file('tracker.csv', UNCLEAR);
  const page = await opened([file]);
  assert.equal(await page.locator('.sg-provisional').count(), 1);
  for (const line of ['column actions: zebra = raised', 'column actions: yak = due'])
    await page.locator(`select:has(option[value="${line}"])`).selectOption(line);
  await page.click('text=Use these answers');
  const mapping = await press(page, 'Save your answers');
  assert.equal(mapping.name, 'safeguard-year.txt');
  assert.match(await page.innerText('h1'), /^2 actions are overdue/);
  assert.equal(await page.locator('.sg-provisional').count(), 0);
  const again = await opened([file, await pages.file(mapping.name, mapping.text)]);
  assert.match(await again.innerText('h1'), /^2 actions are overdue/);
  await choose(again, '#table', 'check');
  assert.match(await again.innerText('[aria-labelledby=chosen]'), /Yak.*confirmed/);
});

test('five questions are asked at a time, and skipped ones come last', async () => {
  const names = ['Ant', 'Bee', 'Cat', 'Dog', 'Eel', 'Fox', 'Gnu'];
  const page = await opened(await Promise.all(names.map(name => pages.file(`${name}.csv`, `${name},Yak,Zebu\nx,y,z\nu,v,w\n`))));
  const asked = async () => (await page.locator('label[for^=question-]').allInnerTexts()).map(text => text.slice(0, 3));
  const first = await asked();
  assert.equal(first.length, 5);
  await page.click('text=Use these answers');
  await page.locator('#chosen').waitFor();
  assert.deepEqual(await asked(), [...names.filter(name => !first.includes(name)), ...first.slice(0, 3)]);
});

test('files that are dropped on the first page find their screen', async () => {
  const page = await pages.open('', {now: NOW});
  await page.evaluate(text => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], 'Actions.csv'));
    document.dispatchEvent(new DragEvent('drop', {dataTransfer}));
  }, readFileSync(`${OFFICE}Actions.csv`, 'utf8'));
  await page.locator('#chosen').waitFor();
  assert.match(await page.innerText('h1'), /^2 actions/);
});

test('files that have no records are told', async () => {
  let page = await opened([await pages.file('minutes.docx', 'x')]);
  assert.match(await page.innerText('#files-error'), /“minutes.docx” is not a supported type of file. Choose an Excel or CSV file./);
  page = await opened([await pages.file('notes.csv', '\n\n')]);
  assert.match(await page.innerText('#files-error'), /could not be read/);
});

test('axe finds nothing in an answer', async () => {
  const page = await opened([...FILES, await pages.file('tracker.csv', UNCLEAR)], {bypassCSP: true});
  await page.addScriptTag({path: AXE});
  for (const [width, colorScheme] of [[1280, 'light'], [320, 'dark']]) {
    await resize(page, width, 900);
    await page.emulateMedia({colorScheme});
    assert.deepEqual(await page.evaluate(async () => (await window.axe.run(document)).violations
      .map(one => `${one.id}: ${one.nodes[0].html}`)), []);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${width}: scrolls sideways`);
  }
});
