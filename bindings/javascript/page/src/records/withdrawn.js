// SPDX-License-Identifier: LGPL-2.1-or-later
// What a copy or a printout leaves out once a note has been withdrawn. The note may have been about another child.

/** @typedef {import('./types').StoredEvent} StoredEvent */

const REVIEW = 'note-reviewed';
const VERDICTS = ['confirmed', 'rejected', 'unsure'];

/**
 * Returns an entry as other people may read it, or null if they may read none of it.
 * The review of a withdrawn note keeps only the facts that are still confirmed, because the advice depends on those.
 * @param {StoredEvent[]} events with corrections applied
 * @param {StoredEvent} event
 * @returns {StoredEvent | null}
 */
export function asShared(events, event) {
  if (event.type !== REVIEW || !event.note || events.some(({id}) => id === event.note))
    return event;
  const reviews = events.filter(({type, note}) => type === REVIEW && note === event.note).reverse();
  const facts = Object.keys(event).filter(name => VERDICTS.includes(event[name]));
  const ended = facts.filter(fact => event[fact] !== 'confirmed' || reviews.find(review => fact in review)?.[fact] !== 'confirmed');
  return ended.length === facts.length ? null
    : /** @type {StoredEvent} */ (Object.fromEntries(Object.entries(event).filter(([name]) => !ended.includes(name))));
}

/**
 * Returns the row that tells the reader of a copy that it leaves entries out, if it does.
 * @param {import('./area-record.js').AreaRecord} record
 * @returns {[string, string][]}
 */
export function withdrawalRows({events}) {
  const count = events.filter(({type}) => type === 'retracted').length;
  return count === 0 ? [] : [['Withdrawn', count === 1 ? '1 entry was withdrawn, and is not shown.' : `${count} entries were withdrawn, and are not shown.`]];
}
