// SPDX-License-Identifier: LGPL-2.1-or-later
// A policy officer makes the pack of an invented document by clicking and typing.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {after, before, test} from 'node:test';
import {answered, saved, start, type} from './browser.mjs';
import {PROGRAM} from './program.mjs';
import {checkScreen} from './task.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const MARKUP = '<img src=x onerror="window.ran=1"><b>bold</b>: #1';
const named = (page, name) => page.getByRole('button', {name, exact: true});
const focus = page => page.evaluate(() => document.activeElement.id);
const isAt = (page, title) => page.getByRole('heading', {name: title, level: 2, exact: true}).waitFor();
const asksOnLeaving = page => page.evaluate(() => !dispatchEvent(new Event('beforeunload', {cancelable: true})));
const savedPack = page => saved(page, named(page, 'Save the rules as a file'));

async function goOn(page, title) {
  await named(page, 'Continue').click();
  await isAt(page, title);
}

async function turnTo(page, title) {
  await named(page, title).click();
  await answered(page);
  await isAt(page, title);
}

async function level(page, number, name, duty, facts) {
  await page.fill(`#q-level-${number}-name`, name);
  await page.check(`#q-level-${number}-duty-q-${duty}`);
  for (const fact of facts)
    await page.check(`#q-level-${number}-facts-q-${fact}`);
}

/** Of all that is left the document says nothing. */
async function sayNoMore(page) {
  while (await named(page, 'Continue').isVisible()) {
    const title = await page.innerText('#step');
    for (const one of await page.getByLabel('The document does not say').filter({visible: true}).all())
      await one.check();
    await named(page, 'Continue').click();
    await page.waitForFunction(was => document.getElementById('step').textContent !== was, title);
  }
}

test('a pack is made, with wrong turns, passes the check and judges a contact', async () => {
  const page = await pages.open('');
  await page.getByRole('link', {name: 'Use your own rules'}).click();
  await page.getByRole('link', {name: 'answer questions about your whole document'}).click();
  await page.getByLabel('Which area are the arrangements for?').fill('Milton Keynes');
  await page.fill('#q-title', 'Keeping children safe');
  await page.fill('#q-first-day', 'Aprul');
  await page.keyboard.press('Enter');
  await page.locator('#q-first-day-error').waitFor();
  await answered(page);
  assert.equal(await focus(page), 'q-first-day');
  assert.equal(await page.inputValue('#q-first-day'), 'Aprul');
  await page.fill('#q-first-day', 'April 2027');
  await page.locator('#q-first-day-note').getByText(/^Understood as: 1 Apr/).waitFor();
  assert.equal(await focus(page), 'q-first-day');
  assert.equal(await page.locator('#q-first-day-error').isVisible(), false);
  await goOn(page, 'Levels of need');
  assert.equal(await focus(page), 'step');

  await page.fill('#q-levels', '2');
  await goOn(page, 'Level 1');
  await level(page, 1, 'Thriving', 'universal', ['good-progress']);
  await named(page, 'Back').click();
  await page.fill('#q-levels', '3');
  await goOn(page, 'Level 1');
  assert.equal(await page.inputValue('#q-level-1-name'), 'Thriving');
  await goOn(page, 'Level 2');
  await level(page, 2, 'Wrong name', 'early-help', ['not-stated', 'bullying']);
  assert.equal(await page.isChecked('#q-level-2-facts-q-not-stated'), false);
  await goOn(page, 'Level 3');
  await level(page, 3, 'Significant harm', 'section-47', ['significant-harm', 'immediate-danger']);
  await goOn(page, 'Who to contact');
  await sayNoMore(page);
  await page.getByText('You have answered all the questions.').waitFor();

  await named(page, 'Change: Level 2: What is level 2 called?').click();
  assert.equal(await focus(page), 'q-level-2-name');
  await page.fill('#q-level-2-name', 'Extra help');
  await turnTo(page, 'Check and use your rules');
  const {name, text} = await savedPack(page);
  assert.equal(name, 'milton-keynes-2027-saved-2026-12-24.yaml');
  await checkScreen(page, 'pack-result');
  await named(page, 'Use these rules now').click();
  await page.getByText('Milton Keynes\'s own rules start on 1 Apr 2027').waitFor();
  await page.locator('dd').getByText('Extra help').waitFor();
  assert.deepEqual([page.troubles, page.requests], [[], []]);

  const file = await pages.file(name, text);
  execFileSync(PROGRAM, ['policy', 'check', file]);
  const ruling = JSON.parse(execFileSync(PROGRAM, ['serve', '--packs', file], {input: `${JSON.stringify({'safeguard-request': 1,
    verb: 'assess', policy: 'milton-keynes', at: '2027-05-04T10:00', input: {present: ['bullying']}})}\n`}));
  assert.equal(ruling.result.level.name, 'Extra help');
});

test('what is left open is told at its field, and what is typed outlasts “does not say”', async () => {
  const page = await pages.open('#pack');
  await page.fill('#q-title', 'Keeping children safe');
  await page.check('#q-title-q-not-stated');
  await named(page, 'Continue').click();
  await page.locator('#q-area-error').waitFor();
  assert.equal(await focus(page), 'q-area');
  const [strip, label] = await Promise.all(['#emergency', '[for=q-area]'].map(one => page.locator(one).boundingBox()));
  assert.ok(label.y >= strip.y + strip.height, 'the question is not under the strip');
  assert.equal(await page.locator('#q-area-q-not-stated').count(), 0);
  await turnTo(page, 'Check and use your rules');
  await page.getByText('You must enter the area before you can save the rules.').waitFor();
  await named(page, 'Go to the first unanswered question').click();
  await page.fill('#q-area', 'York');
  await turnTo(page, 'Check and use your rules');
  await page.getByText('If you save the rules now, they will be an incomplete draft').waitFor();
  assert.doesNotMatch((await savedPack(page)).text, /Keeping children safe/);
  await turnTo(page, 'The document');
  await page.uncheck('#q-title-q-not-stated');
  await turnTo(page, 'Check and use your rules');
  assert.match((await savedPack(page)).text, /Keeping children safe/);
});

test('a stopped run goes on from its file, and leaving asks until it is saved', async () => {
  const page = await pages.open('#pack');
  await page.locator('#q-area').waitFor();
  assert.equal(await asksOnLeaving(page), false);
  await page.fill('#q-area', 'York');
  await page.check('#q-title-q-not-stated');
  await page.fill('#q-first-day', '2027');
  await goOn(page, 'Levels of need');
  await page.fill('#q-levels', '2');
  await goOn(page, 'Level 1');
  await level(page, 1, 'Thriving', 'universal', ['good-progress', 'additional-need']);
  await goOn(page, 'Level 2');
  await page.fill('#q-level-2-name', 'Typed last');
  assert.equal(await asksOnLeaving(page), true);
  const {name, text} = await saved(page, named(page, 'Save and come back later'));
  assert.equal(await asksOnLeaving(page), false);

  const again = await pages.open('');
  await again.setInputFiles('#saved', await pages.file(name, text));
  await isAt(again, 'Level 2');
  assert.equal(await again.inputValue('#q-level-2-name'), 'Typed last');
  for (const id of ['title-q-not-stated', 'level-1-duty-q-universal', 'level-1-facts-q-additional-need'])
    assert.ok(await again.isChecked(`#q-${id}`), id);
});

test('danger is told, stands on later screens, and stops nobody who quotes a document', async () => {
  const page = await pages.open('#pack/york');
  const quoted = named(page, 'This is quoted from the document');
  await turnTo(page, 'Levels of need');
  await page.fill('#q-levels', '2');
  await goOn(page, 'Level 1');
  assert.equal(await quoted.isVisible(), false);
  await level(page, 1, 'Immediate danger', 'section-47', ['immediate-danger']);
  await page.locator('#danger').getByText('Call 999').first().waitFor();
  await goOn(page, 'Level 2');
  await type(page, '#q-level-2-name', 'Other');
  assert.ok(await page.locator('.sg-999--now').isVisible());
  await quoted.click();
  await page.locator('.sg-999--now').waitFor({state: 'detached'});
  assert.equal(await quoted.isVisible(), false);
  await page.fill('#q-level-2-name', 'he is being strangled right now');
  await page.locator('.sg-999--now').waitFor();

  const {name, text} = await saved(page, named(page, 'Save and come back later'));
  const again = await pages.open('');
  await again.setInputFiles('#saved', await pages.file(name, text));
  await isAt(again, 'The document');
  await again.locator('.sg-999--now').waitFor();
});

test('markup stays text, on the screen and in the pack', async () => {
  const page = await pages.open('#pack/york');
  for (const key of ['title', 'name', 'first-day'])
    await type(page, `#q-${key}`, MARKUP);
  await turnTo(page, 'Check and use your rules');
  await page.locator('dd').getByText(MARKUP).first().waitFor();
  assert.equal(await page.locator('main img, main b').count(), 0);
  assert.equal(await page.evaluate(() => window.ran), undefined);
  const {name, text} = await savedPack(page);
  assert.match(text, /<b>bold<\/b>: #1/);
  execFileSync(PROGRAM, ['policy', 'check', await pages.file(name, text)]);
});
