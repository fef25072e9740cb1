// SPDX-License-Identifier: LGPL-2.1-or-later
// Nothing is sent or kept, and what somebody typed is shown as text.
import assert from 'node:assert/strict';
import {readFile} from 'node:fs/promises';
import {after, before, test} from 'node:test';
import {answered, showCaseloadOn, start} from './browser.mjs';
import {sayNewConcern} from './concern.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const SCREENS = ['', '#concern', '#due', '#incident', '#disagreement', '#meeting', '#fund', '#caseload', '#who', '#rules', '#about'];
const MARKUP = '<img src=x onerror="window.ran=1"><b>bold</b>';

const keepsNothing = async page => {
  assert.deepEqual(page.requests, []);
  assert.deepEqual(await page.context().cookies(), []);
  const state = await page.context().storageState({indexedDB: true});
  assert.deepEqual(state.origins, []);
  assert.deepEqual(page.troubles, []);
};

test('no request, no storage, no address with data', async () => {
  for (const screen of SCREENS) {
    const page = await pages.open(screen);
    await page.locator('h1').first().waitFor();
    for (const field of await page.locator('main input[type=text]:visible, main textarea:visible').all()) {
      await field.fill('marks on her arm');
      await field.blur();
    }
    await answered(page);
    await keepsNothing(page);
    assert.equal(new URL(page.url()).hash, screen);
    for (const address of await page.locator('a').evaluateAll(links => links.map(link => link.getAttribute('href'))))
      assert.match(address, /^(#[a-z]*|#q-[a-z-]+|tel:\d+|https:\/\/www\.gov\.uk\/report-child-abuse-to-local-council)$/);
  }
});

test('nor while a caseload is read, listed and saved', async () => {
  const page = await pages.open('#caseload');
  await page.click('text=Try it with example data');
  await page.getByRole('button', {name: 'show the children'}).first().click();
  await page.locator('#counted').waitFor();
  await Promise.all([page.waitForEvent('download'), page.click('text=Save the overdue list')]);
  await keepsNothing(page);
});

test('the page itself forbids every connection', async () => {
  const page = await pages.open('#concern');
  const refused = await page.evaluate(() => fetch('data:text/plain,x').then(() => false, () => true));
  assert.ok(refused);
});

test('markup stays text in every field', async () => {
  for (const screen of SCREENS.slice(1)) {
    const page = await pages.open(screen);
    await page.locator('h1').first().waitFor();
    if (screen === '#who')
      await page.check('#q-wanted-q-does');
    for (const field of await page.locator('main input[type=text]:visible, main textarea:visible').all()) {
      await field.fill(MARKUP);
      await field.blur();
    }
    await answered(page);
    assert.equal(await page.evaluate(() => window.ran), undefined);
    assert.equal(await page.locator('main img').count(), 0);
  }
  const page = await pages.open('#caseload');
  await page.setInputFiles('#files', {name: `${MARKUP.replaceAll('/', '')}.csv`, mimeType: 'text/csv',
    buffer: Buffer.from(`Child ID,Referral date,Assessment start date,Assessment completion date\n"${MARKUP.replaceAll('"', '""')}",08/01/2024,09/01/2024,\n`)});
  await showCaseloadOn(page, '2024-03-31');
  await page.getByRole('rowheader', {name: MARKUP}).waitFor();
  assert.equal(await page.locator('main img').count(), 0);
});

test('copied, saved, and opened again', async () => {
  const page = await pages.open('#concern/leeds', {permissions: ['clipboard-read', 'clipboard-write']});
  await page.fill('#q-known', 'marks on his arm');
  await page.locator('#q-known').blur();
  await page.locator('.sg-read li').first().waitFor();
  await sayNewConcern(page);
  const headline = await page.locator('#answer').innerText();
  await page.click('text=Copy for the case record');
  await page.getByText('Copied. Paste it into the case record. This page has not contacted anyone.').waitFor();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  for (const part of ['Thursday 24 December 2026 at 05:40', 'Leeds', 'Note: marks on his arm', headline, 'Leeds, as read in 2026'])
    assert.ok(copied.includes(part), `${part} in\n${copied}`);
  const [download] = await Promise.all([page.waitForEvent('download'), page.click('text=Save record')]);
  assert.match(download.suggestedFilename(), /^concern-2026-12-24-0540-[0-9a-f]{6}\.json$/);
  const saved = JSON.parse(await readFile(await download.path(), 'utf8'));
  assert.deepEqual(saved.events.map(event => event.text), ['marks on his arm']);
  const older = {'safeguard-page': 1, screen: 'concern', answers: {known: 'marks on his arm'}};

  const open = async (file = saved) => {
    const next = await pages.open('');
    await next.setInputFiles('#saved', {name: 'concern.json', mimeType: 'application/json',
      buffer: Buffer.from(JSON.stringify(file))});
    return next;
  };
  const again = await open();
  await again.locator('#answer').waitFor();
  assert.equal(await again.locator('#answer').innerText(), headline);
  assert.match(await again.innerText('#table-chronology'), /marks on his arm/);
  assert.equal(await again.getByText('The answer has changed').count(), 0);
  await (await open({...older, headline: 'Wait'})).getByText('The answer has changed since you saved this file. The previous answer was: Wait').waitFor();
  await (await open({...older, 'safeguard-page': 2})).getByText('This file was saved by a newer version of this page.').waitFor();
});
