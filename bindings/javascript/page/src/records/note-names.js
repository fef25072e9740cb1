// SPDX-License-Identifier: LGPL-2.1-or-later
// A review or an observation names its note by an id, and so does a decision for its reports. An id means nothing to a reader.
import {dayInWords} from '../days.js';
import {doneLabel} from './progress.js';

/** @typedef {import('./types').Schema} Schema */
/** @typedef {Pick<import('./types').RecordView, 'events' | 'record'> & Parameters<typeof doneLabel>[0]} NamingView */

const LINKED_TO_NOTE = ['note-reviewed', 'observed'];
const REPORTS = ['note', 'note-reviewed', 'facts', 'observed'];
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
 * Returns the schema of a decision, with words for each report that it can cover. Any other schema is returned as it is.
 * @param {NamingView} view
 * @param {Schema} schema
 * @returns {Schema}
 */
function withReportNames(view, schema) {
  const {covers} = schema.properties;
  if (!covers)
    return schema;
  const covered = new Set(view.record.events.flatMap(event => event.covers ?? []));
  const names = new Map(view.events.filter(({id, type}) => REPORTS.includes(type) || covered.has(id))
    .map(one => [one.id, one.type === 'note' ? nameOf(one) : `${dayInWords(one.at, 'short')}: ${doneLabel(view, one.type)}`]));
  /** @param {string} id @returns {import('./types').Choice} */
  const choiceOf = id => ({enum: [id], title: names.get(id) ?? 'A report that was removed'});
  const offered = covers.items?.oneOf ?? [...names.keys()].map(choiceOf);
  // The library stops offering a report once a decision covers it, but that decision must still name it.
  const oneOf = [...offered, ...[...covered].filter(id => !offered.some(choice => choice.enum[0] === id)).map(choiceOf)];
  return {...schema, properties: {...schema.properties, covers: {...covers, items: {type: 'string', oneOf}}}};
}

/**
 * Returns all of a record's schemas, with words for the notes and reports that they can name.
 * @param {NamingView} view
 * @param {Record<string, Schema>} schemas
 */
export const withAllNoteNames = (view, schemas) =>
  Object.fromEntries(Object.entries(schemas).map(([type, schema]) => [type, withReportNames(view, withNoteNames(view, type, schema))]));
