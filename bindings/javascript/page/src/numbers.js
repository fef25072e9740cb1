// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
import {saveFile} from './record.js';

/** What a council can put into its own copy of this page. */
export const FIELDS = [
  {id: 'day', ask: 'Daytime phone number for children’s social care'},
  {id: 'hours', ask: 'Opening hours, for example Monday to Friday, 9am to 5pm'},
  {id: 'night', ask: 'Out of hours phone number'},
  {id: 'officer', ask: 'Name and phone number of the local authority designated officer (LADO)'},
  {id: 'policy', ask: 'Where to find your escalation policy'},
  {id: 'keeper', ask: 'Person or team responsible for this page'},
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
