// SPDX-License-Identifier: LGPL-2.1-or-later
// The part of layout.test.mjs that is quick enough for CI.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';
import {start} from './browser.mjs';
import {checkLayout, layoutProblems} from './layout.mjs';

let pages, page;
before(async () => {
  pages = await start();
  page = await pages.open();
  await page.getByRole('link', {name: 'Respond to a serious incident'}).waitFor();
});
after(() => pages.close());

test('the start page can be read', () => checkLayout(page, 'start'));

const FAULTS = {
  'split': 'display: block; width: 30px',
  'overlap': 'position: relative; top: 24px',
  'cut off': 'display: block; width: 30px; overflow: hidden; white-space: nowrap',
  'the page scrolls sideways': 'display: block; width: 3000px',
};

for (const [problem, style] of Object.entries(FAULTS)) {
  test(`the check reports: ${problem}`, async () => {
    await page.locator('main a').first().evaluate((link, text) => link.setAttribute('style', text), style);
    assert.ok((await layoutProblems(page)).some(line => line.startsWith(problem)));
  });
}
