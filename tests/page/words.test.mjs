// SPDX-License-Identifier: LGPL-2.1-or-later
// The page says what the library answers to the same record, and decides nothing.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';
import {answered, start, type} from './browser.mjs';
import {openSigns, showAll} from './concern.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const COMMON = {'safeguard-request': 1, lapsed: true, 'leave-out-unknown': true, at: '2026-12-24T05:40'};
const plain = text => text.replace(/\s+/g, ' ').trim();

/** Every text of a summary stands on the page, in its order. */
async function says(page, summary) {
  await answered(page);
  const card = page.locator(summary.danger ? '#danger .sg-answer' : '.sg-two__answer .sg-answer');
  const text = plain(await card.innerText());
  let from = 0;
  for (const part of [summary.headline, ...summary.danger ? [] : summary.safety_notices,
    ...summary.steps.filter(step => !step.hidden).map(step => step.after_headline ?? step.do), ...summary.other_notices, summary.family,
    summary.danger ? summary.why : summary.reason ?? summary.why, summary.caveat].filter(Boolean)) {
    const at = text.indexOf(plain(part), from);
    assert.notEqual(at, -1, `not on the page: ${part}`);
    from = at;
  }
  for (const notice of summary.safety_notices)
    assert.ok(text.includes(plain(notice)) || plain(await page.locator('#screen').innerText()).includes(plain(notice)), notice);
}

const CONCERNS = {
  'nothing known': {ticks: ['immediate-danger=unknown'], input: {present: [], absent: []}, urgency: 'today'},
  'danger': {ticks: ['immediate-danger=yes'], input: {present: ['immediate-danger']}, urgency: 'now'},
  'harm': {ticks: ['immediate-danger=no'], known: 'marks on his arm',
    input: {present: ['marks on his arm'], absent: ['immediate-danger']}, urgency: 'today'},
  'a need': {ticks: ['immediate-danger=no', 'signs-of-harm=no', 'likely-significant-harm=no', 'significant-harm=no'],
    known: 'needs more than school can give', urgency: 'next',
    input: {present: ['needs more than school can give'], rejected: ['immediate-danger', 'signs-of-harm'],
      absent: ['immediate-danger', 'signs-of-harm', 'likely-significant-harm', 'significant-harm']}},
};

for (const [name, {ticks, known, input, urgency}] of Object.entries(CONCERNS)) {
  test(`a concern: ${name}`, async () => {
    const page = await pages.open('#concern/leeds');
    if (known) {
      await page.fill('#q-known', known);
      await page.locator('#q-known').blur();
      await page.locator('.sg-read li').first().waitFor();
    }
    for (const [fact, answer] of ticks.map(tick => tick.split('=')))
      await page.check(`#q-fact-${fact}-q-${answer}`);
    const {summary} = await pages.program.ask({...COMMON, verb: 'assess', policy: 'leeds', input});
    assert.equal(summary.urgency, urgency);
    // The page keeps a record, so it knows the note's date.
    await says(page, {...summary, why: summary.why?.replace('your note,', 'your note on Thu 24 Dec 2026,')});
    assert.deepEqual(page.troubles, []);
  });
}

test('the signs to choose from, the signs of harm first', async () => {
  const page = await pages.open('#concern');
  await openSigns(page);
  assert.deepEqual(await page.locator('.sg-q details[open] legend').allInnerTexts(),
    ['Signs of harm', 'Harm outside the home', 'Harmful practices', 'Needs and circumstances']);
  await page.getByLabel('Overdose or poisoning').check();
  await page.locator('#danger').getByText('Ask for an ambulance').first().waitFor();
});

test('who decides, and what a group does', async () => {
  const page = await pages.open('#who/salford');
  await page.check('#q-wanted-q-decides');
  await page.selectOption('#q-matter', 'budget');
  await page.locator('#answer').getByText('for the Safeguarding Executive to set').waitFor();
  await page.check('#q-wanted-q-does');
  await page.fill('#q-who', 'strategy discussion');
  await page.locator('#q-who').blur();
  await page.locator('#answer').getByText('the local authority, the health partner and the police, as a minimum').waitFor();
  await page.fill('#q-who', 'xyz');
  await page.locator('#q-who').blur();
  await page.locator('#answer').getByText('No group or role called “xyz” was found.').waitFor();
  await page.check('#q-wanted-q-year');
  await page.getByText('Meeting of the Safeguarding Executive').first().waitFor();
  await page.getByText("The Executive's mid-year review of progress. In the middle of each year. Who: ").waitFor();
  await page.emulateMedia({media: 'print'});
  assert.match(plain(await page.locator('main').innerText()), /Information entered Which area is your partnership in\? Salford .* Duties due in the next 12 months Based on: /);
  await page.emulateMedia({media: null});
  await page.getByRole('link', {name: 'Check whether a meeting was quorate'}).click();
  await page.getByRole('heading', {name: 'Check a meeting and its votes'}).waitFor();
  assert.deepEqual(page.troubles, []);
});

test('no order of answers ends lower, and "not known" is silence', async () => {
  const headlines = new Set();
  const facts = ['immediate-danger=no', 'signs-of-harm=unknown', 'known'];
  for (const order of [[0, 1, 2], [2, 1, 0], [1, 2, 0]]) {
    const page = await pages.open('#concern');
    await showAll(page);
    for (const one of order.map(index => facts[index])) {
      if (one === 'known') {
        await page.fill('#q-known', 'needs more than school can give\nflibbertigibbet');
        await page.locator('#q-known').blur();
        await page.locator('.sg-read li').first().waitFor();
      } else {
        const [fact, answer] = one.split('=');
        await page.check(`#q-fact-${fact}-q-${answer}`);
      }
    }
    await answered(page);
    headlines.add(await page.locator('#answer').innerText());
  }
  const {summary} = await pages.program.ask({...COMMON, verb: 'assess', policy: 'england',
    input: {present: ['needs more than school can give\nflibbertigibbet'], absent: ['immediate-danger']}});
  assert.deepEqual([...headlines], [summary.headline]);
});

test('a note that is not understood is still answered, provisionally', async () => {
  const page = await pages.open('#concern');
  await type(page, '#q-known', 'flibbertigibbet');
  const {summary} = await pages.program.ask({...COMMON, verb: 'assess', policy: 'england', input: {present: ['flibbertigibbet']}});
  assert.deepEqual([summary.action, summary.provisional], ['record', true]);
  await says(page, summary);
  assert.equal(await page.locator('.sg-provisional, .sg-told, #q-fact-signs-of-harm-q-yes').count(), 3);
});
