// SPDX-License-Identifier: LGPL-2.1-or-later
// Notices when a word such as "today" no longer means the date that it meant when it was typed in a form.

/** @typedef {import('./types').Form} Form */
/** @typedef {import('./step-fields.js').Typed} Typed */
/** @typedef {import('./step-fields.js').Reading} Reading */

/**
 * What each date first meant, by its field and text. It is kept with the form, so it lasts through a visit to another screen.
 * @type {WeakMap<Form, Map<string, Reading>>}
 */
const firstReadings = new WeakMap();

/** @param {Reading} reading */
const dayOf = ({value}) => String(value).slice(0, 10);

/**
 * Remembers the first valid reading of the text in a date field.
 * @param {Form} form
 * @param {string} name
 * @param {Typed} text
 * @param {Reading} reading
 */
export function rememberDate(form, name, text, reading) {
  const known = firstReadings.get(form) ?? new Map();
  firstReadings.set(form, known);
  if (!known.has(`${name} ${text}`) && reading.value !== undefined)
    known.set(`${name} ${text}`, reading);
}

/**
 * Returns a warning with both dates if a field's date has moved, or otherwise null. Each move is reported only once.
 * @param {Form} form
 * @param {string} name
 * @param {Typed} text
 * @param {Reading} reading
 * @param {string} label of the button that sends the form
 */
export function takeMovedDateWarning(form, name, text, reading, label) {
  const first = firstReadings.get(form)?.get(`${name} ${text}`);
  if (!first || reading.value === undefined || dayOf(first) === dayOf(reading))
    return null;
  firstReadings.get(form)?.set(`${name} ${text}`, reading);
  return `This meant ${first.note}, but now means ${reading.note}. Change it, or select “${label}” again.`;
}
