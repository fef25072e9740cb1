// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env node, browser */
// The page says what the library answers to the same record, and decides nothing.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';
import {answered, start, type} from './browser.mjs';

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
  for (const part of [summary.headline, ...summary.steps.map(step => step.do), summary.family,
    summary.danger ? summary.why : summary.reason ?? summary.why].filter(Boolean)) {
    const at = text.indexOf(plain(part), from);
    assert.notEqual(at, -1, `not on the page: ${part}`);
    from = at;
  }
  for (const notice of summary.notices)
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
    await says(page, summary);
    assert.deepEqual(page.troubles, []);
  });
}

test('the signs to choose from, the signs of harm first', async () => {
  const page = await pages.open('#concern');
  await page.click('text=Choose from a list of signs instead');
  assert.deepEqual(await page.locator('.sg-q details legend').allInnerTexts(),
    ['Signs of harm', 'Harm outside the home', 'Harmful practices', 'Needs and circumstances']);
  await page.getByLabel('Overdose or poisoning').check();
  await page.locator('#danger').getByText('Ask for an ambulance').first().waitFor();
});

test('time limits after a referral', async () => {
  const page = await pages.open('#due');
  await page.check('#q-event-q-referral-received');
  await page.fill('#q-when', 'today');
  await page.locator('#q-when').blur();
  const ruling = await pages.program.ask({'safeguard-request': 1, lapsed: true, at: COMMON.at, verb: 'journey', policy: 'england',
    input: {id: 'child', events: [{type: 'referral-received', at: '2026-12-24'}]}});
  await says(page, ruling.summary);
  assert.match(await page.locator('.sg-dates').innerText(), /Tuesday 29 December 2026\s+Decision on a referral/);
  await page.click('text=How the first due date was worked out');
  await page.getByText('bank holiday: Christmas Day').waitFor();
});

test('a day that cannot be read leaves nothing of the answer before', async () => {
  const page = await pages.open('#due', {viewport: {width: 390, height: 844}});
  await page.check('#q-event-q-referral-received');
  await page.fill('#q-when', 'today');
  await page.locator('#q-when').blur();
  await page.locator('.sg-peek').getByText('See the answer').waitFor();
  await page.fill('#q-when', '31 Feb');
  await page.locator('#q-when').blur();
  await page.locator('.sg-peek').waitFor({state: 'hidden'});
  await page.waitForFunction(() => document.getElementById('status').textContent.startsWith('“31 Feb” is not a valid date'));
  assert.equal(await page.locator('.sg-answer').count(), 0);
});

test('a limit in hours asks for the time', async () => {
  const page = await pages.open('#due');
  await page.check('#q-event-q-else');
  await page.selectOption('#q-clock', 'police-protection');
  await page.fill('#q-when', '24/12/2026');
  await page.locator('#q-when').blur();
  await page.locator('.govuk-error-message').getByText('This timescale is in hours. Include the time').waitFor();
  await page.fill('#q-when', '24/12/2026 04:30');
  await page.locator('#q-when').blur();
  await page.getByText('Sun 27 Dec 2026 04:30').first().waitFor();
});

test('a limit in school days says who knows them', async () => {
  const page = await pages.open('#due');
  await page.check('#q-event-q-else');
  await page.selectOption('#q-clock', 'missing-from-school');
  await type(page, '#q-when', '1/12/2026');
  assert.match(await page.innerText('#q-clock-error'), /counts school days.*Ask the school/);
});

test('a serious incident begins with the notification', async () => {
  const page = await pages.open('#due');
  await page.check('#q-event-q-authority-aware');
  await page.fill('#q-when', 'today');
  await page.locator('#q-when').blur();
  await page.locator('#answer').getByText('Notify the national panel by Tue 5 Jan 2027').waitFor();
  assert.match(await page.locator('.sg-answer__when').innerText(), /^By Tue 5 Jan 2027/);
  assert.match(await page.locator('.sg-steps').innerText(), /rapid review[^]*by Tue 19 Jan 2027 if the panel is notified today/);
  assert.match(await page.locator('.sg-dates').innerText(), /^Tuesday 5 January 2027\s+Notification of a serious incident/);
});

test('a disagreement with days and without', async () => {
  for (const [area, day, strip] of [['islington', 'by Thu 31 Dec 2026', /^By Thu 31 Dec 2026/],
    ['leeds', 'We suggest Thu 24 Dec 2026', /^Next step/], ['rutland', 'This is not a deadline', /^(?!By )/]]) {
    const page = await pages.open(`#disagreement/${area}`);
    await page.fill('#q-raised', '22/12/2026');
    await page.locator('#q-raised').blur();
    await page.getByText('What has happened since?').waitFor();
    const {summary} = await pages.program.ask({'safeguard-request': 1, model: true, at: COMMON.at, verb: 'dispute', policy: area,
      input: {id: 'disagreement', kind: 'between-practitioners', events: [{type: 'raised', at: '2026-12-22'}]}});
    await says(page, summary);
    assert.ok((await page.locator('.sg-answer').innerText()).includes(day), day);
    assert.match(await page.locator('.sg-answer__when').innerText(), strip);
  }
});

test('a day before what it follows is an error, and does not count', async () => {
  const other = await pages.open('#disagreement/leeds');
  await other.fill('#q-raised', '14/12/2026');
  await other.locator('#q-raised').blur();
  await other.selectOption('#q-step-1', 'resolved');
  await other.fill('#q-day-1', '10/12/2026');
  await other.locator('#q-day-1').blur();
  await other.locator('#q-day-1-error').getByText('is before the disagreement was raised').waitFor();
  await other.fill('#q-day-1', '15/12/2026');
  await other.locator('#q-day-1').blur();
  await other.locator('#answer').getByText('Closed on Tue 15 Dec 2026').waitFor();
  assert.doesNotMatch(await other.locator('.sg-answer').innerText(), /Phone|Contact/);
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
  await page.check('#q-wanted-q-meeting');
  await page.selectOption('#q-body', 'executive');
  await page.getByText('Who is attending?').waitFor();
  assert.deepEqual(page.troubles, []);
});

test('no order of answers ends lower, and "not known" is silence', async () => {
  const headlines = new Set();
  const facts = ['immediate-danger=no', 'signs-of-harm=unknown', 'known'];
  for (const order of [[0, 1, 2], [2, 1, 0], [1, 2, 0]]) {
    const page = await pages.open('#concern');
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
