// SPDX-License-Identifier: LGPL-2.1-or-later
// Runs a user's whole task on a phone and on a desktop. Set SAFEGUARD_SCREENSHOTS to a folder to keep a picture of each screen.
import assert from 'node:assert/strict';
import {mkdirSync, readFileSync} from 'node:fs';
import {join} from 'node:path';
import {test} from 'node:test';
import {AXE, answered} from './browser.mjs';

const SIZES = {
  phone: {viewport: {width: 390, height: 844}, hasTouch: true, isMobile: true},
  desktop: {viewport: {width: 1280, height: 900}},
};
const RULES = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];
const SCREENSHOTS = process.env.SAFEGUARD_SCREENSHOTS;

// An option, the command with one of its verbs, or an id such as "leeds-2025" or "england-duties".
const FOR_DEVELOPERS = new RegExp([
  /(^|[\s'"`(])--[a-z]{2}/,
  /(^|[\s'"`$(])safeguard (assess|caseload|diary|dispute|document|fund|incident|meeting|pack|policy|report|review|who|year)\b/,
  /(?<![\w./-])[a-z]+(-[a-z]+)*-20\d\d(?![\w-]|\.\w)/,
  /(?<![\w./-])england-[a-z]/,
].map(part => part.source).join('|'));

async function accessibilityProblems(page) {
  // Unlike a script tag, this leaves the content security policy on.
  if (!await page.evaluate(() => 'axe' in window))
    await page.evaluate(readFileSync(AXE, 'utf8'));
  return page.evaluate(async runOnly => (await window.axe.run(document, {runOnly, resultTypes: ['violations'], iframes: false}))
    .violations.map(one => `${one.id}: ${one.nodes.map(node => node.html).join(' ')}`), RULES);
}

/** Returns all the text of the screen, including closed sections. */
const screenText = page => page.evaluate(() => {
  const texts = document.createTreeWalker(document.getElementById('main'), NodeFilter.SHOW_TEXT);
  const found = [];
  while (texts.nextNode())
    found.push(texts.currentNode.data);
  return found.join(' ');
});

/** Checks what every screen must do. */
export async function checkScreen(page, name) {
  await answered(page);
  if (SCREENSHOTS) {
    mkdirSync(SCREENSHOTS, {recursive: true});
    await page.screenshot({path: join(SCREENSHOTS, `${name}.png`), fullPage: true});
  }
  assert.deepEqual(await accessibilityProblems(page), [], name);
  const {width} = page.viewportSize();
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth) <= width, `${name} scrolls sideways`);
  assert.doesNotMatch(await screenText(page), FOR_DEVELOPERS, name);
}

const stored = page => page.evaluate(async () => ({
  local: localStorage.length, session: sessionStorage.length, cookie: document.cookie,
  databases: (await indexedDB.databases()).length,
}));

/**
 * `run` gets:
 *   open(hash, options)  opens the app afresh, at the start page by default. `options.now` sets the clock
 *   check(name)          checks the screen that is open
 *   size                 "phone" or "desktop"
 */
export function task(name, getPages, run) {
  for (const [size, device] of Object.entries(SIZES)) {
    test(`${name}, on a ${size}`, async () => {
      const opened = [];
      const checkNothingLeft = async page => {
        assert.deepEqual([page.requests, page.troubles], [[], []]);
        assert.deepEqual(await stored(page), {local: 0, session: 0, cookie: '', databases: 0});
      };
      const open = async (hash = '', options = {}) => {
        if (opened.length > 0)
          await checkNothingLeft(opened.at(-1));
        opened.push(await getPages().open(hash, {...device, ...options}));
        return opened.at(-1);
      };
      await run({open, size, check: screen => checkScreen(opened.at(-1), `${screen}-${size}`)});
      await checkNothingLeft(opened.at(-1));
    });
  }
}
