// SPDX-License-Identifier: LGPL-2.1-or-later
// An analyst saves the overdue list from a census, and looks at the trend.
import assert from 'node:assert/strict';
import {after, before} from 'node:test';
import {fileURLToPath} from 'node:url';
import {press, saved, start} from './browser.mjs';
import {task} from './task.mjs';

const CENSUS = fileURLToPath(new URL('../../examples/files/census.xml', import.meta.url));
let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const save = (page, name) => saved(page, page.getByRole('button', {name, exact: true}));
const trendRows = page => page.locator('.sg-trend tbody tr').evaluateAll(rows => rows.map(row => [...row.cells].map(cell => cell.textContent)));

task('save the overdue list from a census', () => pages, async ({open, check, size}) => {
  const page = await open();
  await page.getByRole('link', {name: /caseload/i}).click();
  const files = page.getByLabel('Choose your files');
  await files.setInputFiles({name: 'old.csv', mimeType: 'text/csv', buffer: Buffer.from('Child ID,Referral date\n1,03/12/2001\n')});
  await page.locator('.govuk-error-summary:focus', {hasText: 'old.csv'}).waitFor();
  await check('caseload-error');

  await files.setInputFiles(CENSUS);
  await page.getByRole('heading', {name: '3 tasks were overdue on Sunday 31 March 2024 for 3 children'}).waitFor();
  assert.equal(await page.innerText('#errors'), '');
  const overdue = await save(page, 'Save the overdue list');
  assert.equal(overdue.name, 'overdue-2024-03-31.csv');
  // The census leaves out reviews of looked-after children, so the first row is a warning.
  assert.deepEqual(overdue.text.trim().split('\r\n').map(line => line.split(',')[3]),
    ['"duty"', '"incomplete"', '"plan-review"', '"assessment"', '"conference"']);
  // 6 February to 31 March 2024 is 23 + 31 days.
  assert.match(overdue.text, /"C-07","","","plan-review","Review conference","2023-11-06","2024-02-06",54\r/);

  // One assessment was completed in June, after 33 working days, and one in August, after 59.
  const assessments = await trendRows(page);
  assert.deepEqual([assessments[0], assessments[2], assessments[4]],
    [['Apr 2023', 'Nobody to count', '–'], ['Jun 2023', '100.0%', '1 of 1'], ['Aug 2023', '0.0%', '0 of 1']]);
  await page.getByRole('button', {name: /^6 of 7: show the children for “Assessments/}).click();
  await page.getByRole('heading', {name: /list of children/}).waitFor();
  await check('caseload-result');
  const names = await page.getByRole('button').evaluateAll(all => all.map(one => one.getAttribute('aria-label') ?? one.textContent));
  assert.deepEqual(names, [...new Set(names)]);

  await page.getByLabel('Show the trend for').selectOption({label: 'Referrals'});
  assert.deepEqual((await trendRows(page)).map(([, number]) => Number(number)), [1, 1, 1, 1, 0, 1, 1, 0, 1, 1, 1, 1]);
  assert.equal(await page.getByRole('img', {name: /The first is 1 in Apr 2023/}).locator('circle').count(), 12);
  if (size === 'desktop') {
    const expected = {
      'Save the filtered list': ['overdue-filtered-2024-03-31.csv', /C-07/],
      'Save the children in this measure': ['assessments-in-45-days-2024-03-31.csv', /"C-02","No"/],
      'Save the trend figures': ['trend-2024-03-31.csv', /"Referrals","","2023-08-01","2023-08-31",0,/],
      'Save all the trend charts': ['trend-charts-2024-03-31.html', /<svg/],
      'Save the full workbook': ['caseload-2024-03-31.xlsx', /^PK/],
    };
    for (const [button, [name, contents]] of Object.entries(expected)) {
      const file = await save(page, button);
      assert.equal(file.name, name);
      assert.match(file.text, contents);
    }
    const together = ['Save the full workbook', 'Save the trend figures', 'Save all the trend charts'];
    const downloads = together.map(button => page.waitForEvent('download', one => one.suggestedFilename() === expected[button][0]));
    await page.getByRole('button').evaluateAll((all, wanted) => all.filter(one => wanted.includes(one.textContent)).forEach(one => one.click()), together);
    await Promise.all(downloads);
    await page.emulateMedia({colorScheme: 'dark'});
    await check('caseload-dark');
    await page.emulateMedia({media: 'print'});
    assert.ok(await page.locator('.sg-trend svg').isVisible() && await page.locator('.sg-trend table').isVisible());
    await page.emulateMedia({media: 'screen', colorScheme: 'light'});
  }

  await page.getByText('Change the date').click();
  for (const [date, message] of [['2027-01-01', /today or in the past/], ['2005-01-01', /national guidance/]]) {
    await page.getByLabel('Show the position at the end of').fill(date);
    await press(page, 'Show');
    assert.match(await page.innerText('#errors'), message);
    assert.match(await page.innerText('h1'), /31 March 2024/);
  }
  const marked = await page.getByRole('button', {name: 'Show today’s position'}).evaluate(button => {
    button.click();
    return document.querySelector('[aria-busy] > .sg-stale')?.textContent;
  });
  assert.match(marked, /^Out of date/);
  await page.getByText(/A trend needs figures for at least 2 months between Wednesday 1 April 2026 and Thursday 24 December 2026/).waitFor();
  await check('caseload-no-trend');
  assert.equal((await save(page, 'Save the overdue list')).name, 'overdue-2026-12-24.csv');
});
