// SPDX-License-Identifier: LGPL-2.1-or-later
// Finds what other entries would repeat from a withdrawn note, which may have been about another child.
import {STEP_DONE} from './progress.js';

const REVIEW = 'note-reviewed';
const VERDICTS = ['confirmed', 'rejected', 'unsure'];

/**
 * Returns whether an id is that of a withdrawn note, or of a review of one.
 * @param {import('./types').StoredEvent[]} stored Every version of every entry.
 * @param {import('./types').StoredEvent[]} current
 * @param {string | undefined} id
 */
function isWithdrawnReport(stored, current, id) {
  const start = stored.find(event => event.id === id);
  const note = start?.type === REVIEW ? stored.find(event => event.id === start.note) : start;
  // An erased entry no longer says whether it was a note.
  return note !== undefined && ['note', 'erased'].includes(note.type) && !current.some(event => event.id === note.id);
}

/**
 * Returns the fields of an entry that must not be shown. A fact that is still confirmed stays, because the advice depends on it.
 * @param {import('./types').RecordView} view
 * @param {import('./types').StoredEvent} event
 */
export function withdrawnFields({record, events, evaluation}, event) {
  // The name of a task that went with its note can say what was alleged.
  if (event.type === STEP_DONE) {
    const isGone = record.kind === 'concern' && !evaluation.checklist?.some(({id}) => id === event.step);
    return isGone && isWithdrawnReport(record.events, events, String(event.step).split('@')[1]) ? ['step'] : [];
  }
  if (event.type !== REVIEW || !event.note || events.some(({id}) => id === event.note))
    return [];
  const reviews = events.filter(({type, note}) => type === REVIEW && note === event.note).reverse();
  return Object.keys(event).filter(fact => VERDICTS.includes(event[fact])
    && (event[fact] !== 'confirmed' || reviews.find(review => fact in review)?.[fact] !== 'confirmed'));
}
