// SPDX-License-Identifier: LGPL-2.1-or-later
// Finds what other entries would repeat from a withdrawn note, which may have been about another child.
import {STEP_DONE} from './progress.js';

const REVIEW = 'note-reviewed';
const VERDICTS = ['confirmed', 'rejected', 'unsure'];

/**
 * Returns the fields of an entry that must not be shown. A fact that is still confirmed stays, because the advice depends on it.
 * @param {import('./types').RecordView} view
 * @param {import('./types').StoredEvent} event
 */
export function withdrawnFields({record, events, evaluation}, event) {
  // The name of a task that went with its note can say what was alleged.
  if (event.type === STEP_DONE) {
    const isGone = record.kind === 'concern' && !evaluation.checklist?.some(({id}) => id === event.step);
    return isGone && record.events.some(({type}) => type === 'retracted') ? ['step'] : [];
  }
  if (event.type !== REVIEW || !event.note || events.some(({id}) => id === event.note))
    return [];
  const reviews = events.filter(({type, note}) => type === REVIEW && note === event.note).reverse();
  return Object.keys(event).filter(fact => VERDICTS.includes(event[fact])
    && (event[fact] !== 'confirmed' || reviews.find(review => fact in review)?.[fact] !== 'confirmed'));
}
