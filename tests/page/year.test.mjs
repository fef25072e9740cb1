// SPDX-License-Identifier: LGPL-2.1-or-later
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
  await answered(page);
  await page.locator('main details').evaluateAll(all => all.forEach(one => one.toggleAttribute('open', true)));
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
  const agenda = await press(page, 'Save the next agenda');
  assert.equal(agenda.name, 'agenda-2025-12-31.docx');
  assert.match(agenda.text, /^PK[^]*word\/document\.xml/);
  await choose(page, '#table', 'actions');
  assert.match(await page.innerText('main'), /<img src=x/);
  await choose(page, '#owner', 'Probation');
  assert.deepEqual(await refs(page), ['A02', 'A04']);
  const sheet = await press(page, 'Save this table');
  assert.equal(sheet.name, 'actions-Probation-2025-12-31.csv');
  assert.ok(sheet.text.includes('\'=1+1') && !sheet.text.includes('A01'));
  await choose(page, '#owner', '');
  await choose(page, '#group', 'Executive');
  assert.match((await press(page, 'Save a page')).text, /&lt;img/);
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
  assert.match((await press(page, 'Save a page')).text, />£76,741\.11</);
});

test('five questions are asked at a time, and skipped ones come last', async () => {
  const names = ['Ant', 'Bee', 'Cat', 'Dog', 'Eel', 'Fox', 'Gnu'];
  const page = await opened(await Promise.all(names.map(name => pages.file(`${name}.csv`, `${name},Yak,Zebu\nx,y,z\nu,v,w\n`))));
  const asked = async () => (await page.locator('[id^=question-][id$=-hint]').allInnerTexts()).map(text => text.slice(3, 6));
  const first = await asked();
  assert.equal(first.length, 5);
  await page.click('text=Use these answers');
  await answered(page);
  assert.deepEqual(await asked(), [...names.filter(name => !first.includes(name)), ...first.slice(0, 3)]);
});

test('closing the tab or the files warns about answers that are not saved', async () => {
  const page = await opened([await pages.file('log.csv', UNCLEAR)]);
  const warns = () => page.evaluate(() => !dispatchEvent(new Event('beforeunload', {cancelable: true})));
  assert.equal(await warns(), false);
  await page.getByRole('radio').first().check();
  await page.click('text=Use these answers');
  await answered(page);
  assert.equal(await warns(), true);
  await page.evaluate(() => {
    window.confirm = () => false;
  });
  await page.click('text=Close these files');
  await press(page, 'Save your answers');
  assert.equal(await warns(), false);
});

test('files that are dropped on the first page find their screen', async () => {
  const page = await pages.open('', {now: NOW});
  await page.evaluate(text => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], 'Actions.csv'));
    document.dispatchEvent(new DragEvent('drop', {dataTransfer}));
  }, readFileSync(`${OFFICE}Actions.csv`, 'utf8'));
  await page.locator('#overdue').waitFor();
  assert.match(await page.innerText('h1'), /^2 actions/);
});

test('a workbook that cannot be opened stops "nothing is overdue", until it is removed', async () => {
  const page = await opened([await pages.file('done.csv', 'Ref,Action,Owner,Due,Status\nA1,Write it,Police,01/06/2026,Open\n'),
    await pages.file('actions.xls', Buffer.from([0xd0, 0xcf, 0x11, 0xe0]))]);
  assert.match(await page.innerText('#errors'), /“actions.xls” is in an old Excel format/);
  assert.equal(await page.innerText('h1'), 'It is not known whether anything is overdue');
  await page.getByRole('button', {name: 'Remove actions.xls'}).click();
  await page.getByRole('heading', {name: 'Nothing in these files is overdue'}).waitFor();
  assert.equal(await page.innerText('#errors'), '');
});

test('danger in a saved record raises the red card on both screens', async () => {
  const events = [{id: 'e1', type: 'raised', at: '2025-12-29', by: 'school', parties: ['school', 'local-authority']},
    {id: 'e2', type: 'immediate-risk', at: '2025-12-30'}];
  const record = JSON.stringify({'safeguard-record': 1, kind: 'dispute', id: 'd-7', area: 'leeds', events});
  const page = await opened([...FILES, await pages.file('dispute.json', record)]);
  assert.match(await page.innerText('#danger'), /Call 999.*d-7/);
  await page.getByRole('button', {name: 'Draft the yearly report'}).click();
  await page.locator('#preview').waitFor();
  assert.match(await page.innerText('#danger'), /Call 999.*d-7/);
  await page.getByRole('button', {name: 'Close these files'}).click();
  await page.locator('#loud').waitFor({state: 'hidden'});
});

test('the partnership’s area does not follow a child from elsewhere', async () => {
  const page = await pages.open('#year/leeds');
  await page.setInputFiles('#files', FILES);
  await answered(page);
  await page.evaluate(() => location.assign('#concern/kent'));
  await page.locator('#q-known').waitFor();
  await page.evaluate(() => location.assign('#year'));
  await page.locator('.sg-big').waitFor();
  assert.equal(await page.inputValue('#q-area'), 'Leeds');
});

test('files that have no records are told', async () => {
  let page = await opened([await pages.file('minutes.pdf', 'x')]);
  assert.match(await page.innerText('#files-error'), /“minutes.pdf” is not a supported type of file./);
  page = await opened([await pages.file('notes.csv', '\n\n')]);
  assert.match(await page.innerText('#errors'), /“notes.csv” could not be read: the file is empty/);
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
