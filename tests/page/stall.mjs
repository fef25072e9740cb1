// SPDX-License-Identifier: LGPL-2.1-or-later
// On a busy machine, Chromium 156 very occasionally stops drawing a page while its scripts keep running. Playwright waits for a
// frame before each click, so the test times out. Only loading another page is known to end this.
import {setTimeout as sleep} from 'node:timers/promises';

/** A test file prints this, and run.mjs looks for it. */
export const STALLED = 'Chromium stopped drawing the page, although its scripts were running';

/** Whether timers run but no frame is drawn. A script that never ends blocks both, and is the app's fault. */
export function hasStalled(page) {
  const check = page.evaluate(async () => {
    let isDrawn = false;
    requestAnimationFrame(() => {
      isDrawn = true;
    });
    for (let turn = 0; turn < 50 && !isDrawn; turn++)
      await new Promise(done => setTimeout(done, 100));
    return !isDrawn;
  });
  return Promise.race([check, sleep(30000, false, {ref: false})]);
}

/** Calls `run`, and calls it once more if it failed after a stall. Both outputs are kept. */
export async function repeatAfterStall(run) {
  const first = await run();
  if (first.passed || !first.output.includes(STALLED))
    return first;
  const second = await run();
  return {...second, isRepeated: true, output: `${first.output.replace(/^/gm, '# First attempt: ')}\n${second.output}`};
}
