// SPDX-License-Identifier: LGPL-2.1-or-later
// How long somebody waits for the page in SAFEGUARD_PAGE, opened from disk in Chromium: the middle one of several times.
import {readFile} from 'node:fs/promises';
import {gzipSync} from 'node:zlib';
import {WITH_MODULE, answered, start, type} from './browser.mjs';
import {census} from './census.mjs';

const TIMES = 5;
const tell = (what, value) => console.log(`${what.padEnd(52)} ${value}`);
const middle = times => `${times.sort((a, b) => a - b)[times.length >> 1].toFixed(0)} ms`;

/** From an event until what is waited for is there, and the longest that the page did nothing else meanwhile. */
function watch([event, selector]) {
  window.took = new Promise(done => addEventListener(event, () => {
    const begun = performance.now();
    let last = begun;
    let frozen = 0;
    const look = () => {
      const isThere = document.querySelector(selector)?.getBoundingClientRect();
      frozen = Math.max(frozen, performance.now() - last);
      last = performance.now();
      if (isThere)
        done({all: last - begun, frozen});
      else
        setTimeout(look);
    };
    setTimeout(look);
  }, {once: true, capture: true}));
}

async function timed(page, event, selector, act) {
  await page.evaluate(watch, [event, selector]);
  await act();
  return page.evaluate(() => window.took);
}

const data = await readFile(WITH_MODULE);
tell('safeguard.html', `${(data.length / 1000).toFixed(0)} kB, ${(gzipSync(data, {level: 9}).length / 1000).toFixed(0)} kB compressed`);

const pages = await start({optimise: true});
const file = await pages.file('census.xml', census(10000));
const [first, further, read] = [[], [], []];
for (let time = 0; time < TIMES; time++) {
  const page = await pages.open('#concern/leeds', {});
  first.push(await (await page.waitForFunction(() => document.getElementById('answer') && performance.now())).jsonValue());
  await type(page, '#q-known', 'marks on his arm\nnot herself since half term\nmisses school');
  for (const answer of ['no', 'unknown']) {
    further.push((await timed(page, 'change', '.sg-two__answer > :first-child:not([aria-busy])',
      () => page.check(`#q-fact-immediate-danger-q-${answer}`))).all);
    await answered(page);
  }
  await page.click('text=Back to start page');
  await page.click('text=Check your caseload');
  read.push(await timed(page, 'change', '.sg-big', () => page.setInputFiles('#files', file)));
}
await pages.close();
tell('from opening it to the first answer', middle(first));
tell('each further answer', middle(further));
tell('a census of 10,000 children', middle(read.map(({all}) => all)));
tell('the longest that the page stood still meanwhile', middle(read.map(({frozen}) => frozen)));
