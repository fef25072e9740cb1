// SPDX-License-Identifier: LGPL-2.1-or-later
// Who entered an event, and who corrected it. A correction's own `recorded-by` names only whoever made the correction.

/** @typedef {import('./types').StoredEvent} StoredEvent */

const NOT_GIVEN = 'someone who gave no name';

/**
 * Returns a function that gives any version of an event the members `recorded-by`, from its first version, and `corrected-by`.
 * @param {StoredEvent[]} stored every event of the record, including corrections
 * @returns {(event: StoredEvent) => StoredEvent}
 */
export function withAuthorsFrom(stored) {
  /** @type {Map<string, (string | undefined)[]>} the author of each version, by the id of any version */
  const authors = new Map();
  for (const event of stored.filter(({type}) => type !== 'retracted')) {
    const versions = authors.get(event.corrects) ?? [];
    versions.push(event['recorded-by']);
    authors.set(event.id, versions);
  }
  return event => {
    const names = authors.get(event.id) ?? [];
    if (names.length < 2 || !names.some(Boolean))
      return event;
    // A name alone would seem to belong to the whole entry, so a missing one is shown too.
    const [first, ...later] = names.map(name => name ?? NOT_GIVEN);
    return {...event, 'recorded-by': first, 'corrected-by': [...new Set(later)].join('; ')};
  };
}

/**
 * Returns the lines that name an event's authors.
 * @param {StoredEvent} event
 */
export const authorLines = event => [['Entered by', event['recorded-by']], ['Corrected by', event['corrected-by']]]
  .flatMap(([label, name]) => name ? `${label}: ${name}` : []);
