// SPDX-License-Identifier: LGPL-2.1-or-later
// Names a record that has no reference. Calendars identify a record by its name, so two cases must not share one.

/** @type {WeakMap<import('../types').Answers, string>} */
const references = new WeakMap();

/**
 * Returns a name such as "2026-12-24-1430-3f9a0c". The ending is random, because a colleague may start a case in the same minute.
 * @param {import('../types').Answers} answers
 * @param {string} at
 * @param {string} [prefix] replaces the date and time
 */
export function defaultReference(answers, at, prefix) {
  const start = prefix ?? at.replace('T', '-').replace(':', '');
  const known = references.get(answers);
  if (known?.startsWith(start))
    return known;
  const ending = Array.from(crypto.getRandomValues(new Uint8Array(prefix ? 4 : 3)), byte => byte.toString(16).padStart(2, '0')).join('');
  const reference = `${start}-${ending}`;
  references.set(answers, reference);
  return reference;
}

/**
 * The next record from these answers may be about another child, so it needs a new name.
 * @param {import('../types').Answers} answers
 */
export const forgetReference = answers => references.delete(answers);
