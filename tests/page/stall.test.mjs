// SPDX-License-Identifier: LGPL-2.1-or-later
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {launch} from './browser.mjs';
import {STALLED, hasStalled, repeatAfterStall} from './stall.mjs';

test('a page has stalled only if it gets no frames', async context => {
  const browser = await launch();
  context.after(() => browser.close());
  const page = await browser.newPage();
  await page.screenshot();
  assert.equal(await hasStalled(page), false);
  await page.evaluate(() => {
    window.requestAnimationFrame = () => 0;
  });
  assert.equal(await hasStalled(page), true);
});

test('a file is repeated only after a stall, and only once', async () => {
  const pass = {passed: true, output: ''};
  const failure = {passed: false, output: 'Timeout'};
  const stall = {passed: false, output: STALLED};
  for (const [results, expected] of [[[pass], true], [[failure], false], [[stall, pass], true], [[stall, failure], false], [[stall, stall], false]]) {
    let runs = 0;
    const {passed} = await repeatAfterStall(async () => results[runs++]);
    assert.deepEqual([passed, runs], [expected, results.length]);
  }
});
