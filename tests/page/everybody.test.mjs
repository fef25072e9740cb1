// SPDX-License-Identifier: LGPL-2.1-or-later
// The page for those who use a keyboard, a small screen, paper, an old copy or an old browser.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';
import {AXE, WITH_MODULE, answered, resize, start} from './browser.mjs';
import {SCREENS} from './filled-screens.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const RULES = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];
const problems = (page, runOnly) => page.evaluate(async only => (await window.axe.run(document, {runOnly: only})).violations
  .map(one => `${one.id}: ${one.nodes.map(node => node.html).join(' ')}`), runOnly);

async function checkWithAxe(page) {
  for (const details of await page.locator('details').all())
    await details.evaluate(one => one.setAttribute('open', ''));
  await page.addScriptTag({path: AXE});
  // A desk, a phone, and the desk at 400 %.
  for (const [width, height] of [[1280, 900], [390, 844], [320, 256]]) {
    await resize(page, width, height);
    assert.deepEqual(await problems(page, RULES), [], `${width} wide`);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${width}: scrolls sideways`);
  }
  await page.emulateMedia({colorScheme: 'dark'});
  assert.deepEqual(await problems(page, ['color-contrast']), [], 'dark');
}

/** What has the focus: null once the page is left. */
function focused() {
  const at = document.activeElement;
  if (at === document.body || at.wasReached)
    return null;
  at.wasReached = at.type !== 'date';
  const named = at.labels?.[0] ?? document.getElementById(at.getAttribute('aria-labelledby')) ?? at;
  const isSeen = [...at.getClientRects()].some(box => [box.top + 2, box.top + box.height / 2, box.bottom - 2].some(y => {
    const top = document.elementFromPoint(box.left + 2, y);
    return top !== null && (at.contains(top) || top.closest('.sg-999, .sg-peek') === null);
  }));
  return {name: named.textContent.trim(), isSeen};
}

async function checkKeyboard(page) {
  for (const [width, height] of [[390, 844], [320, 256]]) {
    await resize(page, width, height);
    await page.locator('*').evaluateAll(all => all.forEach(one => delete one.wasReached));
    await page.focus('#skip');
    const stops = [];
    for (let stop; (stop = await page.evaluate(focused)) !== null; await page.keyboard.press('Tab'))
      stops.push(stop);
    assert.deepEqual(stops.filter(({name, isSeen}) => name === '' || !isSeen), [], `${width} wide`);
    assert.equal(stops.at(-1).name, 'About this page and its limits');
  }
}

// Opening and filling in a screen takes longer than checking it, so the two checks share a page.
for (const [screen, fill] of Object.entries(SCREENS)) {
  test(screen || 'first page', async context => {
    const page = await pages.open(screen, {bypassCSP: true});
    await page.locator('h1').first().waitFor();
    await fill(page);
    await answered(page);
    await context.test('each stop of the keyboard has a name and is seen', () => checkKeyboard(page));
    await context.test('axe finds nothing', () => checkWithAxe(page));
  });
}

test('a concern by keyboard alone', async () => {
  const page = await pages.open('');
  await page.locator('h1').first().waitFor();
  const until = async name => {
    for (let stop = 0; stop < 40; stop++) {
      await page.keyboard.press('Tab');
      const [label, covered] = await page.evaluate(() => {
        const at = document.activeElement;
        const box = at.getBoundingClientRect();
        const top = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
        const text = at.labels?.[0]?.textContent ?? at.textContent;
        return [text.trim(), top !== null && !at.contains(top) && !top.contains(at) && top.closest('.sg-999, .sg-peek') !== null];
      });
      assert.notEqual(label, '');
      assert.equal(covered, false, `covered: ${label}`);
      if (label === name)
        return;
    }
    assert.fail(`never reached: ${name}`);
  };
  await until('Get advice on a concern about a child');
  await page.keyboard.press('Enter');
  await page.waitForFunction(() => document.activeElement.textContent === 'Get advice on a concern about a child');
  await until('Yes');
  await page.keyboard.press('Space');
  await page.locator('.sg-999--now').waitFor();
  assert.equal(await page.evaluate(() => document.activeElement.value), 'yes', 'the focus stays where it was');
});

test('the status line tells each answer once, in one line', async () => {
  const page = await pages.open('#concern');
  await page.check('#q-fact-immediate-danger-q-no');
  await answered(page);
  const line = `${await page.innerText('.sg-answer__when')}: ${await page.innerText('#answer')}`;
  await page.waitForFunction(wanted => document.getElementById('status').textContent === wanted, line);
});

test('paper has what was entered, and room for another decision', async () => {
  const page = await pages.open('#concern/leeds');
  await page.check('#q-fact-immediate-danger-q-no');
  await answered(page);
  await page.emulateMedia({media: 'print'});
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  const text = await page.locator('body').innerText();
  for (const part of ['Printed on Thursday 24 December 2026 at 05:40', 'Information entered', 'Is the child in danger right now?', 'Leeds',
    'If you made a different decision, record your reasons here:'])
    assert.ok(text.includes(part), part);
  assert.ok(!text.includes('Copy for the case record'));
});

test('a copy of 13 months ago says so, also in the answer', async () => {
  const rules = await (await pages.open('')).locator('meta[name=rules]').getAttribute('content');
  const later = months => {
    const day = new Date(`${rules}T12:00:00Z`);
    day.setUTCMonth(day.getUTCMonth() + months, 1);
    return day;
  };
  const old = await pages.open('#concern', {now: later(13)});
  await old.locator('.sg-answer').getByText('The rules may have changed since then.').waitFor();
  await old.locator('#age').getByText('The rules may have changed since then.').waitFor();
  await old.goto(old.url().replace('#concern', '#who'));
  await old.check('#q-wanted-q-year');
  await old.locator('.sg-answer').getByText('The rules may have changed since then.').waitFor();
  const half = await pages.open('#concern', {now: later(7)});
  await half.locator('.sg-answer').waitFor();
  assert.equal(await half.getByText('The rules may have changed since then.').count(), 1);
});

const saysWhomToCall = async page => {
  await page.getByRole('heading', {name: 'If a child is in danger, call 999.'}).waitFor();
  await page.getByText('tell children’s social care at the council for the area where the child lives').waitFor();
};

test('without script it still says whom to call', async () => {
  const page = await pages.open('#concern', {javaScriptEnabled: false, engine: false});
  await saysWhomToCall(page);
  assert.match(await page.locator('noscript p').innerText(), /ask your IT team whether JavaScript is turned off/);
});

test('without the library too', {skip: Boolean(WITH_MODULE)}, async () => {
  const page = await pages.open('#concern', {engine: false});
  await saysWhomToCall(page);
  await page.getByText('ask your IT team whether WebAssembly is turned off').waitFor();
});
