// SPDX-License-Identifier: LGPL-2.1-or-later
// What is copied, printed and saved is what was entered, and means the same later.
import assert from 'node:assert/strict';
import {readFile} from 'node:fs/promises';
import {after, before, test} from 'node:test';
import {start, type} from './browser.mjs';
import {sayNewConcern} from './concern.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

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

test('"today" is the same day when the tab stays open past midnight', async () => {
  const page = await pages.open('#due');
  await page.fill('#q-when', 'today');
  await page.locator('#q-when-note').waitFor();
  await page.evaluate(() => window.passTime(24 * 60 * 60 * 1000));
  await page.check('#q-event-q-referral-received');
  await page.getByRole('button', {name: 'Show the due dates'}).click();
  await page.getByText('1 working day after Thursday 24 December 2026').waitFor();
});

test('the case record and paper have each answer, and the sources', async () => {
  const page = await pages.open('#concern/leeds', CLIPBOARD);
  await page.check('#q-fact-immediate-danger-q-unknown');
  await type(page, '#q-known', 'She is neglected at home');
  await sayNewConcern(page);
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
  await type(page, '#q-known', 'marks');
  await sayNewConcern(page);
  await page.fill('#q-known', 'marks on his arm');
  await page.getByText('Copy for the case record').click({delay: 50});
  assert.match(await copied(page), /Note: marks on his arm\n/);
  await page.check('#q-fact-immediate-danger-q-no');
  await page.getByText('Copied. Paste it').waitFor({state: 'detached'});
});

test('a file that this page did not save', async () => {
  const file = answers => JSON.stringify({'safeguard-page': 1, screen: 'concern', answers});
  for (const text of ['', '{', 'null', '[]', file(null), file(['yes']), file({known: {}}), file({signs: [1]}),
    await readFile(new URL('../../bindings/javascript/page/package.json', import.meta.url), 'utf8'), file({known: 'x'.repeat(9e6)})]) {
    const page = await reopen(text);
    await page.getByText('“saved.json” was not saved from this page.').waitFor();
    assert.deepEqual(page.troubles, []);
  }
  await (await reopen('{"safeguard-record":1,"kind":"conc')).getByText('“saved.json” is damaged or incomplete.').waitFor();
  const later = await reopen(JSON.stringify({'safeguard-page': 1, screen: 'year', answers: {}}));
  await later.getByText('This file was saved by a newer version of this page.').waitFor();
  await (await reopen(`\uFEFF${file({known: 'She is neglected at home'})}`)).locator('#q-suggestion-neglect-q-yes').waitFor();
});
