// SPDX-License-Identifier: LGPL-2.1-or-later
// Notices when a word such as "today" no longer means the date that it meant when it was typed in a form.

/** @typedef {import('../types').Answers} Answers */
/** @typedef {import('./step-fields.js').Reading} Reading */

/**
 * What each date first meant, by field. It is kept with the typed answers, so it lasts through a visit to another screen.
 * @type {WeakMap<Answers, Map<string, {text: Answers[string], reading: Reading}>>}
 */
const firstReadings = new WeakMap();

/** @param {Reading} reading */
const dayOf = ({value}) => String(value).slice(0, 10);

/**
 * Remembers the first valid reading of the text in a date field.
 * @param {Answers} typed
 * @param {string} name
 * @param {Answers[string]} text
 * @param {Reading} reading
 */
export function rememberDate(typed, name, text, reading) {
  const known = firstReadings.get(typed) ?? new Map();
  firstReadings.set(typed, known);
  if (known.get(name)?.text !== text)
    known.delete(name);
  if (!known.has(name) && reading.value !== undefined)
    known.set(name, {text, reading});
}

/**
 * Returns a warning with both dates if a field's date has moved, or otherwise null. Each move is reported only once.
 * @param {Answers} typed
 * @param {string} name
 * @param {Reading} reading
 * @param {string} label of the button that sends the form
 */
export function takeMovedDateWarning(typed, name, reading, label) {
  const first = firstReadings.get(typed)?.get(name);
  if (!first || reading.value === undefined || dayOf(first.reading) === dayOf(reading))
    return null;
  const warning = `This meant ${first.reading.note}, but now means ${reading.note}. Change it, or select “${label}” again.`;
  first.reading = reading;
  return warning;
}
