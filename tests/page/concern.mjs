// SPDX-License-Identifier: LGPL-2.1-or-later
// What the tests of the concern screen share.
import {answered, press, saved} from './browser.mjs';

/** A note cannot be kept until its writer says whether it is a new concern. This says "Yes", if that is still to do. */
export async function sayNewConcern(page) {
  await answered(page);
  if (await page.locator('[name=q-new-concern]').count() > 0 && await page.locator('[name=q-new-concern]:checked').count() === 0) {
    await page.check('#q-new-concern-q-yes');
    await answered(page);
  }
}

/** Saves the concern, and returns its record. */
export async function savedRecord(page) {
  await sayNewConcern(page);
  const {text} = await saved(page, page.getByRole('button', {name: 'Save record'}));
  await answered(page);
  return JSON.parse(text);
}

/** What the library says about a record. */
export const evaluate = (pages, record, now = '2026-12-24T05:40') => pages.program.ask({'safeguard-request': 1, verb: 'record-evaluate',
  policy: record.area, now, input: record, 'with-form': true, 'with-checklist': true});

/** The events without the fields that the library adds. */
export const entries = record => record.events.map(event => Object.fromEntries(Object.entries(event).filter(([name]) =>
  !['id', 'at', 'recorded', 'suggested', 'reading', 'text-read', 'note-checksum'].includes(name))));

/** Opens a file from the start page. */
export async function openFile(page, file) {
  await page.setInputFiles('#saved', {name: 'saved.json', mimeType: 'application/json',
    buffer: Buffer.from(typeof file === 'string' ? file : JSON.stringify(file))});
  await page.getByRole('button', {name: 'Save record'}).waitFor();
  await answered(page);
  return page;
}

/** Goes from the record screen to the questions about the child. */
export async function addReport(page) {
  await press(page, 'Add a note or new information');
  return page;
}

/** Opens the form for an event on the record screen, even if it is not a likely step. */
export async function chooseEvent(page, name) {
  await page.getByRole('button', {name, exact: true, includeHidden: true}).evaluate(button => {
    for (let folded = button; (folded = folded.parentElement.closest('details'));)
      folded.open = true;
  });
  await press(page, name);
}

export const showAll = page => press(page, 'Show all questions and lists');

export async function openSigns(page) {
  await showAll(page);
  await page.getByText('Choose from a list of signs').click();
}
