// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
import {saveFile} from './record.js';

/** What a council can put into its own copy of this page. */
export const FIELDS = [
  {id: 'day', ask: 'Phone number of children’s social care in the daytime'},
  {id: 'hours', ask: 'Its hours, for example Monday to Friday, 9 to 5'},
  {id: 'night', ask: 'Phone number at all other times'},
  {id: 'officer', ask: 'Designated officer (LADO), with the phone number'},
  {id: 'policy', ask: 'Where your policy for disagreements is'},
  {id: 'keeper', ask: 'Who looks after this page'},
];

// As the file has it, before anything is shown.
const asBuilt = /** @type {HTMLElement} */ (document.documentElement.cloneNode(true));

/** @type {Record<string, string | undefined>} */
export const numbers = JSON.parse(document.getElementById('numbers')?.textContent || '{}');

/** Whom to ring, if this copy knows it. */
export function phone() {
  const {day, hours, night} = numbers;
  return [day && `${day}${hours ? ` (${hours})` : ''}`, night && `${day ? 'at all other times ' : ''}${night}`]
    .filter(Boolean).join('; ') || null;
}

/**
 * Saves this page again with what was filled in.
 * @param {Record<string, string>} values
 */
export function saveCopy(values) {
  const copy = /** @type {HTMLElement} */ (asBuilt.cloneNode(true));
  const place = copy.querySelector('#numbers');
  if (!place)
    throw new Error('this page has no place for numbers');
  place.textContent = JSON.stringify(values).replaceAll('<', '\\u003c');
  copy.querySelector('#starting')?.setAttribute('hidden', '');
  saveFile('safeguard.html', `<!DOCTYPE html>\n${copy.outerHTML}\n`, 'text/html');
}
