// SPDX-License-Identifier: LGPL-2.1-or-later
// Immediate danger is told on every screen, wherever it was ticked or typed.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';
import {start} from './browser.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const isTold = async page => {
  await page.locator('.sg-999--now').waitFor();
  await page.locator('#danger').getByText('Call 999').first().waitFor();
  assert.equal(await page.locator('#quiet').isVisible(), false);
  assert.match(await page.locator('#alert').textContent(), /999/);
};

test('ticked', async () => {
  for (const screen of ['concern', 'concern/rutland']) {
    const page = await pages.open(`#${screen}`);
    assert.equal(await page.locator('.sg-999--now').count(), 0);
    await page.check('#q-fact-immediate-danger-q-yes');
    await isTold(page);
    assert.equal((await page.innerText('#loud')).trim(), 'Call 999 now.', 'no service is known, so none is named');
  }
});

test('the line on top asks for whom the answer asks for, on other screens too', async () => {
  const page = await pages.open('#concern');
  await page.fill('#q-known', 'took an overdose');
  await page.getByRole('heading', {name: 'When the child is safe'}).waitFor();
  assert.equal(await page.innerText('#loud'), 'Call 999 now. Ask for an ambulance.');
  await page.click('text=Back to start page');
  await page.locator('#saved').waitFor();
  assert.equal(await page.innerText('#loud'), 'Call 999 now. Ask for an ambulance.');
});

const FIELDS = {
  concern: async () => '#q-known',
  due: async () => '#q-when',
  incident: async page => {
    await page.getByRole('button', {name: 'Continue'}).click();
    return '#q-at';
  },
  disagreement: async page => {
    await page.getByRole('button', {name: 'Continue'}).click();
    return '#q-challenge';
  },
  who: async page => {
    await page.check('#q-wanted-q-does');
    return '#q-who';
  },
  caseload: async page => {
    await page.click('text=Try it with example data');
    return '#find';
  },
};

test('typed, into any field of any screen, and taken back', async () => {
  for (const [screen, fieldOf] of Object.entries(FIELDS)) {
    const page = await pages.open(`#${screen}`);
    const field = await fieldOf(page);
    await page.fill(field, 'he is being strangled right now');
    await isTold(page);
    await page.fill(field, '');
    await page.locator(field).blur();
    await page.locator('.sg-999--now').waitFor({state: 'detached'});
    assert.deepEqual(page.troubles, []);
  }
});

test('at once: nothing waits for a pause in the typing', async () => {
  const page = await pages.open('#concern');
  await page.locator('#answer').waitFor();
  await page.evaluate(() => {
    window.setTimeout = () => 0;
  });
  await page.fill('#q-known', 'in danger now');
  await isTold(page);
});

test('at the end of long notes, and beside what is no character', async () => {
  const notes = Array.from({length: 300}, (_, day) => `late for school on day ${day}\n`).join('');
  for (const before of [notes, 'a\0b \ud83d ']) {
    const page = await pages.open('#concern');
    await page.locator('#q-known').evaluate((field, text) => {
      field.value = JSON.parse(text);
      field.dispatchEvent(new Event('input', {bubbles: true}));
    }, JSON.stringify(`${before}he is being strangled right now`));
    await isTold(page);
    await page.getByRole('heading', {name: 'When the child is safe'}).waitFor();
  }
});

test('not after somebody said that the words do not mean it', async () => {
  const page = await pages.open('#concern');
  await page.fill('#q-known', 'he is being strangled right now');
  await page.locator('#q-known').blur();
  await isTold(page);
  await page.check('#q-suggestion-immediate-danger-q-no');
  await page.locator('.sg-999--now').waitFor({state: 'detached'});
  await page.waitForTimeout(200);
  assert.equal(await page.locator('.sg-999--now').count(), 0);
});

test('beside an error, and in a saved file', async () => {
  const page = await pages.open('#due');
  await page.check('#q-event-q-referral-received');
  await page.fill('#q-when', '31/02/2026 child in danger now');
  await page.keyboard.press('Enter');
  await page.locator('.govuk-error-message').getByText('is not a valid date').waitFor();
  await isTold(page);
  const again = await pages.open('');
  await again.setInputFiles('#saved', {name: 'concern.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify({
    'safeguard-page': 1, screen: 'concern', answers: {'fact:immediate-danger': 'yes'}, headline: 'Something else'}))});
  await isTold(again);
  const typed = await pages.open('');
  await typed.setInputFiles('#saved', {name: 'due.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify({
    'safeguard-page': 1, screen: 'due', answers: {when: 'child in danger now'}}))});
  await isTold(typed);
  assert.equal(await typed.getByText('The answer has changed').count(), 0);
});
