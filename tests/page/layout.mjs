// SPDX-License-Identifier: LGPL-2.1-or-later
// Checks that a screen can be read at each width, and saves its screenshots in build-log/screenshots.
import assert from 'node:assert/strict';
import {join} from 'node:path';
import {fileURLToPath} from 'node:url';
import {answered, resize} from './browser.mjs';

const WIDTHS = [375, 800, 1366];
const SCREENSHOTS = process.env.SAFEGUARD_SCREENSHOTS ?? fileURLToPath(new URL('../../build-log/screenshots', import.meta.url));

/** Runs in the page, and returns a line for each problem. */
function findProblems() {
  const TOLERANCE = 2;
  const range = document.createRange();
  const problems = new Set();
  const quote = node => `“${node.data.trim().slice(0, 40)}”`;

  function boxesOf(node, start = 0, end = node.length) {
    range.setStart(node, start);
    range.setEnd(node, end);
    return [...range.getClientRects()].filter(box => box.width > 0);
  }

  function isHiddenHeading(element) {
    const headings = element.closest('.sg-stacked thead');
    return headings !== null && getComputedStyle(headings).clipPath !== 'none';
  }

  function* visibleTexts() {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const {data, parentElement: parent} = walker.currentNode;
      if (data.trim() && parent.checkVisibility() && !parent.closest('.govuk-visually-hidden, .govuk-skip-link, textarea')
        && !isHiddenHeading(parent))
        yield walker.currentNode;
    }
  }

  // An ordinary word has up to 20 letters, and is not part of an address, a file name or a reference.
  function findSplitWords(node) {
    for (const word of node.data.matchAll(/(?<![\p{L}\d_/@]|\S\.)\p{L}{2,20}(?![\p{L}\d_/@]|\.\S)/gu)) {
      const [first, ...others] = boxesOf(node, word.index, word.index + word[0].length);
      if (others.some(box => Math.abs(box.top - first.top) > box.height / 2))
        problems.add(`split: ${word[0]}`);
    }
  }

  const isOutside = (box, frame) => box.left < frame.left - TOLERANCE || box.right > frame.right + TOLERANCE
    || box.top < frame.top - TOLERANCE || box.bottom > frame.bottom + TOLERANCE;

  /** Returns the element within which the text moves, such as a table that scrolls or a strip that stays in view. */
  function findLayer(node, boxes) {
    for (let parent = node.parentElement; parent !== document.body; parent = parent.parentElement) {
      const {overflowX, position} = getComputedStyle(parent);
      if (['hidden', 'clip'].includes(overflowX) && boxes.some(box => isOutside(box, parent.getBoundingClientRect())))
        problems.add(`cut off: ${quote(node)}`);
      if (parent.matches('.sg-scroll:has(.sg-stacked)') && parent.scrollWidth > parent.clientWidth)
        problems.add(`needs scrolling: ${parent.getAttribute('aria-labelledby')}`);
      if (['auto', 'scroll'].includes(overflowX) || position === 'fixed' || parent.matches('.sg-peek, .sg-999'))
        return parent;
    }
    if (boxes.some(box => box.left < -TOLERANCE || box.right > document.documentElement.clientWidth + TOLERANCE))
      problems.add(`cut off: ${quote(node)}`);
    return document.body;
  }

  const lines = [];
  for (const node of visibleTexts()) {
    const boxes = boxesOf(node);
    const layer = findLayer(node, boxes);
    if (boxes.length > 1)
      findSplitWords(node);
    // A line's box is taller than its letters.
    lines.push(...boxes.map(({left, right, top, bottom, height}) => ({node, layer, left, right, top: top + height / 5, bottom: bottom - height / 5})));
  }
  lines.sort((a, b) => a.top - b.top);
  for (const [place, line] of lines.entries()) {
    for (let next = place + 1; lines[next]?.top < line.bottom; next++) {
      const other = lines[next];
      const shared = Math.min(line.right, other.right) - Math.max(line.left, other.left);
      if (other.layer === line.layer && shared > TOLERANCE)
        problems.add(`overlap: ${quote(line.node)} and ${quote(other.node)}`);
    }
  }
  if (document.documentElement.scrollWidth > innerWidth)
    problems.add('the page scrolls sideways');
  return [...problems];
}

export const layoutProblems = page => page.evaluate(findProblems);

/** The screenshot shows the screen as it is. The check also opens every folded section. */
export async function checkLayout(page, name) {
  const problems = [];
  await answered(page);
  const folded = await page.evaluateHandle(() => [...document.querySelectorAll('details:not([open])')]);
  const unfold = isOpen => folded.evaluate((all, open) => all.forEach(one => one.toggleAttribute('open', open)), isOpen);
  for (const width of WIDTHS) {
    await resize(page, width, 900);
    await page.evaluate(() => scrollTo(0, 0));
    await page.screenshot({path: join(SCREENSHOTS, `${name}-${width}.png`), fullPage: true});
    await unfold(true);
    problems.push(...(await layoutProblems(page)).map(problem => `${width}: ${problem}`));
    await unfold(false);
  }
  assert.deepEqual(problems, [], `${name}\n${problems.slice(0, 12).join('\n')}`);
}
