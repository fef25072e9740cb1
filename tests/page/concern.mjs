// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env node, browser */
// What the tests of the concern screen share.
import {answered, saved} from './browser.mjs';

/** Saves the concern, and returns its record. */
export async function savedRecord(page) {
  const {text} = await saved(page, page.getByRole('button', {name: 'Save record'}));
  await answered(page);
  return JSON.parse(text);
}

/** What the library says about a record. */
export const evaluate = (pages, record, now = '2026-12-24T05:40') => pages.program.ask({'safeguard-request': 1, verb: 'record-evaluate',
  policy: record.area, now, input: record, 'with-form': true});

/** The events without the fields that the library adds. */
export const entries = record => record.events.map(event => Object.fromEntries(Object.entries(event).filter(([name]) =>
  !['id', 'at', 'recorded', 'suggested', 'reading', 'note-checksum'].includes(name))));

/** Opens a file from the start page. */
export async function openFile(page, file) {
  await page.setInputFiles('#saved', {name: 'saved.json', mimeType: 'application/json',
    buffer: Buffer.from(typeof file === 'string' ? file : JSON.stringify(file))});
  await page.locator('#q-known').waitFor();
  await answered(page);
  return page;
}
