// SPDX-License-Identifier: LGPL-2.1-or-later
// The reports that a decision can cover. Two of them can have the same date and title, so each quotes its note.

/** @typedef {import('../records/types').Choice} Choice */
/** @typedef {import('../records/types').Schema} Schema */
/** @typedef {import('../records/types').StoredEvent} StoredEvent */

const MAX_QUOTED = 300;
// In these events, `note` is the id of a note. In others, it is text.
const LINKED_TO_NOTE = ['note-reviewed', 'observed'];

/**
 * @param {StoredEvent[]} events
 * @param {string} id
 * @returns {string | undefined}
 */
function noteOf(events, id) {
  const report = events.find(event => event.id === id);
  if (report && LINKED_TO_NOTE.includes(report.type))
    return events.find(event => event.id === report.note)?.text;
  return report?.type === 'note' ? report.text : report?.note;
}

/**
 * @param {StoredEvent[]} events
 * @param {Choice} choice
 * @returns {Choice}
 */
export function quotingNote(events, choice) {
  const letters = [...String(noteOf(events, choice.enum[0]) ?? '')];
  const quoted = letters.slice(0, MAX_QUOTED).join('') + (letters.length > MAX_QUOTED ? '…' : '');
  return quoted === '' ? choice : {...choice, title: `${choice.title}: “${quoted}”`};
}

/**
 * Returns the schema of one of the library's next steps, with the note of each report that it offers.
 * @param {StoredEvent[]} events
 * @param {Schema} schema
 * @returns {Schema}
 */
export function withNotes(events, schema) {
  const {covers} = schema.properties;
  if (!covers?.items?.oneOf)
    return schema;
  const oneOf = covers.items.oneOf.map(choice => quotingNote(events, choice));
  return {...schema, properties: {...schema.properties, covers: {...covers, items: {...covers.items, oneOf}}}};
}
