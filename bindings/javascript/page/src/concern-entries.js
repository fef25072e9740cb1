// SPDX-License-Identifier: LGPL-2.1-or-later
// What a concern's record already has, for the screen that adds a report to it.
import {answerCard, restsOn} from './answer.js';
import {dayInWords} from './days.js';
import {element} from './elements.js';
import {copiedEntries} from './records/history.js';
import {eventsNamedIn, namedEntries} from './records/named-entries.js';
import {withAllNoteNames} from './records/note-names.js';
import {withStepNames} from './records/progress.js';

/** @typedef {import('./concern-types').Concern} Concern */
/** @typedef {import('./records/types').RecordView} RecordView */
/** @typedef {Pick<RecordView, 'events' | 'schemas'> & {suggested: import('./types').Suggestion[]}} Entries */

// The screen has its own fields for these events.
const SHORT_FORM = ['observed', 'referral-details'];

/**
 * The result of several notes can leave out a rejected suggestion. It has to be shown, so that it can be answered again.
 * @param {import('./types').Suggestion[]} suggested
 * @param {import('./records/types').StoredEvent[]} notes
 * @param {import('./records/types').Schema} schema
 */
function withRejected(suggested, notes, schema) {
  const all = new Map(suggested.map(one => [one.fact, one]));
  for (const one of notes.flatMap(note => note.suggested ?? [])) {
    if (!all.has(one?.fact) && Object.hasOwn(schema.properties, one?.fact))
      all.set(one.fact, {...one, ask: schema.properties[one.fact].title, state: 'rejected'});
  }
  return [...all.values()];
}

/** @param {Concern} concern */
async function readEntries({record, result}) {
  const [events, {schemas, stages}] = await Promise.all([record.currentEvents(), record.describeForms()]);
  return {events, stages, schemas: withAllNoteNames({record, events, schemas}, withStepNames(schemas, result))};
}

/**
 * A new record has no such entries, so it needs no request.
 * @param {Concern} concern
 * @returns {Promise<Entries>}
 */
export async function entriesOf(concern) {
  const {keptRecord, note, result, schema} = concern;
  if (!keptRecord && result.form.notes.every(one => one.id === note.id))
    return {events: [], schemas: {}, suggested: result.suggested ?? []};
  const {events, schemas} = await readEntries(concern);
  /** @param {import('./records/types').StoredEvent} event */
  const isInForm = ({id, type}) => id === note.id || (SHORT_FORM.includes(type) && !keptRecord?.events.some(event => event.id === id));
  return {events: events.filter(event => !isInForm(event) && !['facts', 'note-reviewed'].includes(event.type)), schemas,
    suggested: withRejected(result.suggested ?? [], events.filter(event => result.form.notes.some(one => one.id === event.id)), schema)};
}

/** @param {Concern} concern @param {Pick<RecordView, 'events' | 'schemas'> & Partial<Pick<RecordView, 'stages'>>} entries */
const viewOf = ({record, result}, {events, schemas, stages}) =>
  /** @type {RecordView & {evaluation: Concern['result']}} */ ({record, evaluation: result, events, schemas, stages});

/** @param {Concern} concern @param {Entries} entries */
export const entryRows = (concern, entries) => copiedEntries(viewOf(concern, entries));

/**
 * Returns the entries that the answer names by id. Few answers name any, and the others need no request.
 * @param {Concern} concern
 */
export async function entriesNamedIn(concern) {
  const {record, result} = concern;
  const parts = [answerCard(result.summary, result), restsOn(result)];
  return eventsNamedIn(record.events, parts).length === 0 ? [] : namedEntries(viewOf(concern, await readEntries(concern)), parts);
}

/** @param {import('./records/types').StoredEvent} note */
const noteTitle = ({at, 'recorded-by': author, 'corrected-by': corrector}) => [`Note of ${dayInWords(at, 'short')}`,
  author && `entered by ${author}`, corrector && `corrected by ${corrector}`].filter(Boolean).join(', ');

/** @param {Entries} entries */
export const earlierNotes = ({events}) => events.filter(event => event.type === 'note').map(note =>
  element('div', {class: 'sg-note govuk-body sg-earlier'},
    element('strong', {}, noteTitle(note)),
    element('span', {class: 'sg-line sg-typed'}, String(note.text ?? ''))));
