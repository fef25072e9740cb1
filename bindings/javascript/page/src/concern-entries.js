// SPDX-License-Identifier: LGPL-2.1-or-later
// What a concern's record already has, for the screen that adds a report to it.
import {dayInWords} from './days.js';
import {element} from './elements.js';
import {copiedEntries} from './records/history.js';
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

/**
 * A new record has no such entries, so it needs no request.
 * @param {Concern} concern
 * @returns {Promise<Entries>}
 */
export async function entriesOf({record, keptRecord, note, result, schema}) {
  if (!keptRecord && result.form.notes.every(one => one.id === note.id))
    return {events: [], schemas: {}, suggested: result.suggested ?? []};
  const [events, schemas] = await Promise.all([record.currentEvents(), record.describeAll()]);
  /** @param {import('./records/types').StoredEvent} event */
  const isInForm = ({id, type}) => id === note.id || (SHORT_FORM.includes(type) && !keptRecord?.events.some(event => event.id === id));
  return {events: events.filter(event => !isInForm(event) && !['facts', 'note-reviewed'].includes(event.type)),
    schemas: withAllNoteNames({record, events, schemas}, withStepNames(schemas, result)),
    suggested: withRejected(result.suggested ?? [], events.filter(event => result.form.notes.some(one => one.id === event.id)), schema)};
}

/** @param {Concern} concern @param {Entries} entries */
export const entryRows = ({record, result}, {events, schemas}) =>
  copiedEntries(/** @type {RecordView & {evaluation: Concern['result']}} */ ({record, evaluation: result, events, schemas}));

/** @param {import('./records/types').StoredEvent} note */
const noteTitle = ({at, 'recorded-by': author, 'corrected-by': corrector}) => [`Note of ${dayInWords(at, 'short')}`,
  author && `entered by ${author}`, corrector && `corrected by ${corrector}`].filter(Boolean).join(', ');

/** @param {Entries} entries */
export const earlierNotes = ({events}) => events.filter(event => event.type === 'note').map(note =>
  element('div', {class: 'sg-note govuk-body sg-earlier'},
    element('strong', {}, noteTitle(note)),
    element('span', {class: 'sg-line sg-typed'}, String(note.text ?? ''))));
