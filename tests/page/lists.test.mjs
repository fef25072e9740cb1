// SPDX-License-Identifier: LGPL-2.1-or-later
// The lists of a caseload: who works with whom, what is wrong in the files, and the children behind a measure.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';
import {AXE, resize, saved, showCaseloadOn, start} from './browser.mjs';
import {task} from './task.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const LIST = `Child ID,Referral date,Assessment start date,Assessment completion date,Allocated Team,Allocated Worker
A-1,02/10/2023,02/10/2023,,North,P. Lane
A-2,02/10/2023,02/10/2023,,South,J. Reed
A-3,02/10/2023,02/10/2023,01/11/2023,South,J. Reed
A-4,02/10/2023,02/10/2023,14/12/2023,South,<b>K. Ash</b>
A-5,06/11/2023,06/11/2023,,,
A-6,02/10/2062,,,North,P. Lane
,02/10/2023,02/10/2023,,North,P. Lane
A-8,31/02/2024,,,North,P. Lane
`;
const open = async () => {
  const page = await pages.open('#caseload');
  await page.setInputFiles('#files', {name: 'cases.csv', mimeType: 'text/csv', buffer: Buffer.from(LIST)});
  await showCaseloadOn(page, '2024-03-31');
  await page.getByRole('heading', {name: /^3 tasks were overdue on .* for 3 children$/}).waitFor();
  return page;
};

test('team and worker, and one team alone', async () => {
  const page = await open();
  const rows = page.locator('.sg-list tbody tr');
  assert.match(await rows.first().innerText(), /A-1\s+Assessment\s+Mon 4 Dec 2023\s+118\s+North\s+P\. Lane/);
  await page.selectOption('#team', {label: 'South'});
  assert.deepEqual(await rows.locator('th').allInnerTexts(), ['A-2']);
  await page.selectOption('#team', {label: 'No team recorded'});
  assert.deepEqual(await rows.locator('th').allInnerTexts(), ['A-5']);
  const sheet = await saved(page, page.getByRole('button', {name: 'Save the overdue list'}));
  assert.match(sheet.text, /"A-1","North","P\. Lane","assessment","Assessment","2023-10-02","2023-12-04",118\r/);
  assert.match(sheet.text.split('\r\n')[1], /"incomplete"/);
  assert.deepEqual(page.troubles, []);
});

test('what could not be read, by its place', async () => {
  const page = await open();
  await page.getByText('1 row could not be read. The results use the 7 that could.').waitFor();
  await page.getByRole('link', {name: 'See the rows'}).waitFor();
  await page.getByRole('link', {name: 'data errors'}).click();
  assert.equal(await page.evaluate(() => document.activeElement.textContent), 'Data errors');
  const texts = await page.locator('.sg-faults tbody tr').allInnerTexts();
  assert.deepEqual(texts.map(text => text.replaceAll(/\s+/g, ' ')), [
    'cases.csv Row 7 Referral date The referral date is in the future, so it is ignored.',
    'cases.csv Row 8 Child ID A row has no child ID, so it is left out.',
    'cases.csv Row 9 Referral date The referral date is not a valid date, so it is treated as not recorded.',
  ]);
  const sheet = await saved(page, page.getByRole('button', {name: 'Save the data errors'}));
  assert.match(sheet.name, /^data-errors-\d{4}-\d\d-\d\d\.csv$/);
  assert.match(sheet.text, /"cases\.csv","Row 8","Child ID"/);
});

test('the children behind a measure, and those that it leaves out', async () => {
  const page = await open();
  await page.getByText('Based on assessments completed in the year. This does not include 3 that are overdue.').waitFor();
  await page.getByRole('button', {name: '1 of 2: show the children'}).first().click();
  await page.getByRole('heading', {name: 'Assessments within 45 working days: list of children'}).waitFor();
  const rows = page.locator('.sg-list').last().locator('tbody tr');
  assert.match(await rows.first().innerText(),
    /A-4\s+No\s+Mon 2 Oct 2023\s+Mon 4 Dec 2023\s+Thu 14 Dec 2023\s+10\s+South\s+<b>K\. Ash<\/b>/);
  assert.equal(await rows.count(), 2);
  await page.selectOption('#show-counted', {label: 'Included in the percentage: 1'});
  assert.deepEqual(await rows.locator('th').allInnerTexts(), ['A-3']);
  const sheet = await saved(page, page.getByRole('button', {name: 'Save the children in this measure'}));
  assert.match(sheet.name, /^assessments-in-45-days-\d{4}-\d\d-\d\d\.csv$/);
  assert.match(sheet.text, /"A-3","Yes","2023-10-02","2023-12-04","2023-11-01"/);
  await page.addScriptTag({path: AXE});
  const {violations} = await page.evaluate(() => window.axe.run());
  assert.deepEqual(violations.map(({id, nodes}) => [id, nodes[0].html]), []);
  await resize(page, 390, 800);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'the page scrolls sideways');
});

test('too large is said at once, and before anything is read', async () => {
  const page = await pages.open('#caseload');
  await page.locator('#files').waitFor();
  const choose = sizes => page.evaluate(all => {
    const data = new DataTransfer();
    for (const [name, size] of all) {
      const file = new File(['Child ID'], name);
      Object.defineProperty(file, 'size', {value: size});
      data.items.add(file);
    }
    const input = document.getElementById('files');
    Object.defineProperty(input, 'files', {value: [...data.files].map((file, place) =>
      Object.defineProperty(file, 'size', {value: all[place][1]}))});
    input.dispatchEvent(new Event('change'));
  }, sizes);
  await choose([['list.csv', 300e6]]);
  await page.locator('#errors').getByText('“list.csv” must be no larger than 256 MB.').waitFor();
  await choose([['a.xml', 700e6], ['b.xml', 700e6]]);
  await page.locator('#errors').getByText('These files are too large for this browser. Open fewer files at a time.').waitFor();
});

test('due soon has its own number, list and order', async () => {
  const page = await pages.open('#caseload');
  const soon = `Child ID,Referral date,Assessment start date,Assessment completion date
B-1,06/02/2024,06/02/2024,
B-2,05/02/2024,05/02/2024,
B-3,02/10/2023,02/10/2023,
`;
  await page.setInputFiles('#files', {name: 'soon.csv', mimeType: 'text/csv', buffer: Buffer.from(soon)});
  await showCaseloadOn(page, '2024-03-31');
  await page.getByRole('link', {name: 'due in the next 10 working days'}).click();
  assert.equal(await page.locator('#list').innerText(), 'Due in the next 10 working days');
  assert.deepEqual(await page.locator('.sg-list tbody th').allInnerTexts(), ['B-2', 'B-1']);
  await page.getByText('earliest due date first').waitFor();
});

test('the rows that were chosen are saved, and paper says which are left out', async () => {
  const page = await open();
  await page.selectOption('#team', {label: 'South'});
  const {text} = await saved(page, page.getByRole('button', {name: 'Save the filtered list'}));
  assert.deepEqual(text.match(/A-\d/g), ['A-2']);
  await page.emulateMedia({media: 'print'});
  assert.match(await page.innerText('main'), /Filtered to 1 of 3: South\.[^]*Files used: cases\.csv\./);
  await page.emulateMedia({media: null});
  await page.getByRole('link', {name: 'overdue', exact: true}).click();
  assert.equal(await page.locator('.sg-list tbody tr').count(), 3);
});

test('a filtered list keeps its warning, and only its own children’s work that is not known', async () => {
  const page = await pages.open('#caseload');
  const list = LIST.replaceAll('North', '"-North ""A"""').replace('P. Lane', '"P.\r\nLane"');
  await page.setInputFiles('#files', {name: 'cases.csv', mimeType: 'text/csv', buffer: Buffer.from(list)});
  await showCaseloadOn(page, '2024-03-31');
  await page.getByRole('heading', {name: /^3 tasks were overdue/}).waitFor();
  for (const [team, id, expected] of [
    ['All teams', '', ['A-1 assessment', 'A-2 assessment', 'A-5 assessment', 'A-6 incomplete', 'A-8 incomplete']],
    ['-North "A"', '', ['A-1 assessment', 'A-6 incomplete', 'A-8 incomplete']],
    ['No team recorded', '', ['A-5 assessment']],
    ['All teams', 'a-8', ['A-8 incomplete']]]) {
    await page.selectOption('#team', {label: team});
    await page.fill('#find', id);
    const {text} = await saved(page, page.getByRole('button', {name: 'Save the filtered list'}));
    const rows = [...text.matchAll(/^"(A-\d|)",.*?,"(assessment|incomplete)",/gms)].map(([, child, duty]) => `${child} ${duty}`);
    assert.deepEqual(rows, [' incomplete', ...expected], team);
  }
});

task('the overdue list names work that is not known, even if nothing is overdue', () => pages, async ({open: openScreen, check}) => {
  const page = await openScreen('#caseload');
  const [headings, , , completed, , , , , impossibleDate] = LIST.split('\n');
  await page.setInputFiles('#files', {name: 'cases.csv', mimeType: 'text/csv', buffer: Buffer.from(`${headings}\n${completed}\n${impossibleDate}\n`)});
  await showCaseloadOn(page, '2024-03-31');
  await page.getByRole('heading', {name: /^It is not known whether .* overdue on Sunday 31 March 2024/}).waitFor();
  const {text} = await saved(page, page.getByRole('button', {name: 'Save the overdue list'}));
  assert.deepEqual(text.trim().split('\r\n').slice(1).map(line => line.split(',').slice(0, 4).join()),
    ['"","","","incomplete"', '"A-8","North","P. Lane","incomplete"']);
  await check('caseload-not-known');
});

test('paper has every row of every list', async () => {
  const page = await pages.open('#caseload');
  const rows = Array.from({length: 40}, (_, index) => `F-${index},31/02/2024,,\nG-${index},02/10/2023,02/10/2023,01/11/2023\n`);
  await page.setInputFiles('#files', {name: 'faulty.csv', mimeType: 'text/csv',
    buffer: Buffer.from(`Child ID,Referral date,Assessment start date,Assessment completion date\n${rows.join('')}`)});
  await page.getByRole('button', {name: '40 of 40: show the children'}).first().click();
  await page.locator('#counted').waitFor();
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  assert.equal(await page.locator('.sg-list tbody tr').count(), 40);
  assert.equal(await page.locator('.sg-faults tbody tr', {hasText: 'not a valid date'}).count(), 40);
});

test('files stay open while another screen is looked at, until they are closed', async () => {
  const page = await open();
  await page.click('text=How to check');
  await page.getByRole('heading', {name: 'About this page'}).waitFor();
  await page.goBack();
  await page.click('text=Close these files');
  assert.equal(await page.evaluate(() => document.activeElement.textContent), 'Check your caseload');
  assert.doesNotMatch(await page.textContent('main'), /A-1/);
});
