// SPDX-License-Identifier: LGPL-2.1-or-later
// Names a record that has no reference. Calendars identify a record by its name, so two cases must not share one.

/** @type {Map<string, number>} how many cases were named in each minute */
const counts = new Map();
/** @type {WeakMap<import('../types').Answers, string>} */
const references = new WeakMap();

/**
 * Returns a name such as "2026-12-24-1430". A second case in the same minute is "2026-12-24-1430-2".
 * @param {import('../types').Answers} answers
 * @param {string} at
 */
export function defaultReference(answers, at) {
  const minute = at.replace('T', '-').replace(':', '');
  const known = references.get(answers);
  if (known?.startsWith(minute))
    return known;
  const count = (counts.get(minute) ?? 0) + 1;
  const reference = count === 1 ? minute : `${minute}-${count}`;
  counts.set(minute, count);
  references.set(answers, reference);
  return reference;
}
