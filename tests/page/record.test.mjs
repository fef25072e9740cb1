// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env node, browser */
// What is copied, printed and saved is what was entered, and means the same later.
import assert from 'node:assert/strict';
import {readFile} from 'node:fs/promises';
import {after, before, test} from 'node:test';
import {saved, start, type} from './browser.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const WEEKS_LATER = {now: new Date('2027-01-20T10:00:00Z')};
const CLIPBOARD = {permissions: ['clipboard-read', 'clipboard-write']};

const reopen = async (text, options = null) => {
  const page = await pages.open('', options);
  await page.setInputFiles('#saved', {name: 'saved.json', mimeType: 'application/json', buffer: Buffer.from(text)});
  return page;
};
const copied = async page => {
  await page.getByText('Copied. Paste it').waitFor();
  return page.evaluate(() => navigator.clipboard.readText());
};

test('"yesterday" is the same day when the file is opened weeks later', async () => {
  const page = await pages.open('#incident');
  await type(page, '#q-aware', 'yesterday 23:30');
  await type(page, '#q-notified', 'today');
  await page.locator('#q-sent').waitFor();
  const {text} = await saved(page, page.getByText('Save and come back later'));
  const {aware, notified} = JSON.parse(text).answers;
  assert.deepEqual([aware, notified], ['23/12/2026 23:30', '24/12/2026']);
  const asTyped = JSON.stringify({...JSON.parse(text), answers: {aware: 'yesterday 23:30', notified: 'Thursday'}});
  for (const file of [text, asTyped]) {
    const again = await reopen(file, WEEKS_LATER);
    await again.locator('#q-sent').waitFor();
    assert.equal(await again.innerText('#q-aware-note'), 'Wednesday 23 December 2026 at 23:30');
    assert.equal(await again.innerText('#q-notified-note'), 'Thursday 24 December 2026');
  }
});

test('"today" is the same day when the tab stays open past midnight', async () => {
  const page = await pages.open('#due');
  await page.fill('#q-when', 'today');
  await page.locator('#q-when-note').waitFor();
  await page.evaluate(() => window.passTime(24 * 60 * 60 * 1000));
  await page.check('#q-event-q-referral-received');
  await page.locator('#answer').waitFor();
  assert.equal(await page.innerText('#q-when-note'), 'Thursday 24 December 2026');
});

test('a rapid review that was sent is not asked for again, and danger still comes first', async () => {
  const page = await reopen(JSON.stringify({'safeguard-page': 1, screen: 'incident', answers: {what: 'child-died', where: 'here',
    'fact:abuse-or-neglect-known-or-suspected': 'yes', aware: '7/12/2026', notified: '11/12/2026', sent: '22/12/2026'}}), WEEKS_LATER);
  assert.equal(await page.innerText('#answer'), 'The rapid review is with the Panel');
  await page.check('#q-fact-immediate-danger-q-yes');
  await page.locator('#danger').getByText('Call 999').first().waitFor();
});

test('the case record and paper have each answer, and the sources', async () => {
  const page = await pages.open('#concern/leeds', CLIPBOARD);
  await page.check('#q-fact-immediate-danger-q-unknown');
  await type(page, '#q-known', 'She is neglected at home');
  await page.click('text=Copy for the case record');
  const text = await copied(page);
  for (const part of [/in danger right now\?: Not known\n/, /live in\?: Leeds\n/, /Note: She is neglected at home\n/,
    /Sources: .*Children Act 1989/])
    assert.match(text, part);
  await page.emulateMedia({media: 'print'});
  assert.match(await page.innerText('main'), /in danger right now\?\s+Not known[^]*live in\?\s+Leeds[^]*Sources: .*Children Act 1989/);
});

test('a click straight after typing counts, and has the last words', async () => {
  const page = await pages.open('#concern', CLIPBOARD);
  await page.fill('#q-known', 'marks on his arm');
  await page.getByText('Copy for the case record').click({delay: 50});
  assert.match(await copied(page), /Note: marks on his arm\n/);
  await page.check('#q-fact-immediate-danger-q-no');
  await page.getByText('Copied. Paste it').waitFor({state: 'detached'});
});

test('an incident that is not saved is asked about on leaving, from any screen', async () => {
  const page = await pages.open('#due');
  const asks = () => page.evaluate(() => !dispatchEvent(new Event('beforeunload', {cancelable: true})));
  await page.check('#q-event-q-referral-received');
  assert.equal(await asks(), false);
  await page.click('text=Back to start page');
  await page.click('text=Respond to a serious incident');
  await page.check('#q-what-q-child-died');
  await page.click('text=Back to start page');
  await page.locator('#saved').waitFor();
  assert.equal(await asks(), true);
  await page.click('text=Respond to a serious incident');
  await page.click('text=Yes, the same child');
  await saved(page, page.getByText('Save and come back later'));
  assert.equal(await asks(), false);
});

test('a file that this page did not save', async () => {
  const file = answers => JSON.stringify({'safeguard-page': 1, screen: 'concern', answers});
  for (const text of ['', '{', 'null', '[]', file(null), file(['yes']), file({known: {}}), file({signs: [1]}),
    await readFile(new URL('../../bindings/javascript/page/package.json', import.meta.url), 'utf8'), file({known: 'x'.repeat(9e6)})]) {
    const page = await reopen(text);
    await page.getByText('“saved.json” was not saved from this page.').waitFor();
    assert.deepEqual(page.troubles, []);
  }
  const later = await reopen(JSON.stringify({'safeguard-page': 1, screen: 'year', answers: {}}));
  await later.getByText('This file was saved by a newer version of this page.').waitFor();
  await (await reopen(`\uFEFF${file({known: 'She is neglected at home'})}`)).locator('#q-suggestion-neglect-q-yes').waitFor();
});
