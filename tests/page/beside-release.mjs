// SPDX-License-Identifier: LGPL-2.1-or-later
// Compares the time to the first answer with an earlier release:
//
//   node beside-release.mjs safeguard.html EARLIER.html [RUNS]
//
// It opens the two files in turn, each in a new browser profile, and enters a note as soon as the concern screen appears.
import {pathToFileURL} from 'node:url';
import {PATIENCE, launch} from './browser.mjs';

const NOTE = 'He has bruises on his arm that nobody can explain.';

/** Runs in the page. The times are in milliseconds since it was opened. */
function enterNote(note) {
  const times = {};
  window.timed = new Promise(done => new MutationObserver((_, observer) => {
    const field = document.getElementById('q-known');
    if (!field || !document.getElementById('answer') || document.querySelector('[aria-busy]'))
      return;
    if (times.screen === undefined) {
      times.screen = performance.now();
      field.value = note;
      field.dispatchEvent(new Event('change', {bubbles: true}));
      return;
    }
    observer.disconnect();
    done({...times, answer: performance.now()});
  }).observe(document, {subtree: true, childList: true, attributeFilter: ['aria-busy']}));
}

async function timeOnce(browser, file) {
  const context = await browser.newContext({offline: true});
  const page = await context.newPage();
  await page.addInitScript(enterNote, NOTE);
  await page.goto(`${pathToFileURL(file).href}#concern/leeds`, {timeout: PATIENCE});
  const times = await page.evaluate(() => window.timed);
  await context.close();
  return times;
}

const median = numbers => numbers.sort((a, b) => a - b)[numbers.length >> 1];

const [file, earlierFile, runs = 15] = process.argv.slice(2);
if (!earlierFile) {
  console.error('usage: node beside-release.mjs safeguard.html EARLIER.html [RUNS]');
  process.exit(2);
}
const browser = await launch();
const [ours, earlier] = [[], []];
for (let run = 0; run < Number(runs); run++) {
  ours.push(await timeOnce(browser, file));
  earlier.push(await timeOnce(browser, earlierFile));
}
await browser.close();
for (const [key, name] of [['screen', 'the concern screen'], ['answer', 'the answer to a note']]) {
  const [now, before] = [ours, earlier].map(times => median(times.map(one => one[key])));
  console.log(`${name.padEnd(22)} ${now.toFixed(0)} ms, earlier ${before.toFixed(0)} ms, ratio ${(now / before).toFixed(2)}`);
}
