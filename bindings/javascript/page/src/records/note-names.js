// SPDX-License-Identifier: LGPL-2.1-or-later
// A review or an observation names its note by an id, which means nothing to a reader.
import {dayInWords} from '../days.js';

/** @typedef {import('./types').Schema} Schema */

const LINKED_TO_NOTE = ['note-reviewed', 'observed'];
const MAX_QUOTED = 60;

/** @param {import('./types').StoredEvent} note */
function nameOf({at, text}) {
  const letters = [...String(text ?? '')];
  return `${dayInWords(at, 'short')}: “${letters.slice(0, MAX_QUOTED).join('')}${letters.length > MAX_QUOTED ? '…' : ''}”`;
}

/**
 * Returns the schema of an event of a type, with words for each note that it can name.
 * @param {Pick<import('./types').RecordView, 'events' | 'record'>} view
 * @param {string} type
 * @param {Schema} schema
 * @returns {Schema}
 */
export function withNoteNames({events, record}, type, schema) {
  const {note} = schema.properties;
  if (!note || !LINKED_TO_NOTE.includes(type))
    return schema;
  const names = new Map(events.filter(event => event.type === 'note').map(one => [one.id, nameOf(one)]));
  const named = record.events.filter(event => LINKED_TO_NOTE.includes(event.type)).map(event => event.note);
  const ids = note.oneOf?.map(choice => choice.enum[0]) ?? (note.default ? [String(note.default)] : [...new Set([...names.keys(), ...named.filter(Boolean)])]);
  /** @type {import('./types').Choice[]} */
  const oneOf = ids.map(id => ({enum: [id], title: names.get(id) ?? 'A note that was removed'}));
  return {...schema, properties: {...schema.properties, note: {...note, description: undefined, oneOf}}};
}

/**
 * The same for all of a record's schemas.
 * @param {Parameters<typeof withNoteNames>[0]} view
 * @param {Record<string, Schema>} schemas
 */
export const withAllNoteNames = (view, schemas) =>
  Object.fromEntries(Object.entries(schemas).map(([type, schema]) => [type, withNoteNames(view, type, schema)]));
