// SPDX-License-Identifier: LGPL-2.1-or-later
// When the answers on the concern screen were given. Their record is built again at each refresh, which can be days later.
import {givenFacts, noteOf, tickedIndicators, tickedTopics} from './concern-answers.js';
import {answeredDay, dayInWords} from './days.js';

/** @typedef {import('./types').Answers} Answers */

/** @type {WeakMap<Answers, {content: string, at: string}>} */
const changes = new WeakMap();

/**
 * Gives a new note its time, and replaces a word such as "today" with its date.
 * @param {Answers} answers
 * @param {import('./types').Tools} tools
 */
export async function fixDates(answers, tools) {
  const now = tools.now();
  // If the clock has been put back, a note with its first time would be in the future, and would not count.
  if (noteOf(answers) && (!answers.typed || answers.typed > now))
    answers.typed = now;
  await Promise.all(['noted', 'referred'].map(id => answeredDay(answers, id, tools)));
}

/**
 * Returns when the form last changed what it says about the child. A name or reference that is added before saving does not count.
 * @param {Answers} answers
 * @param {string} now
 */
export function lastChanged(answers, now) {
  const content = JSON.stringify([answers.typed, givenFacts(answers), tickedTopics(answers), tickedIndicators(answers),
    answers.rejected, answers.consent, noteOf(answers) ? null : answers.reporter]);
  const known = changes.get(answers);
  const at = known?.content === content && known.at <= now ? known.at : now;
  changes.set(answers, {content, at});
  return at;
}

/**
 * Returns the date or time that a form's answers take from the date that was entered, or null if they keep their own times.
 * @param {Answers} answers
 * @param {string} given
 */
export function timeForAnswers(answers, given) {
  const changed = String(answers.changed);
  const typed = String(answers.typed ?? changed);
  if (!typed.startsWith(given))
    return given;
  // A note keeps its time if it was typed on that date.
  return changed.startsWith(given) ? null : typed;
}

/**
 * An empty date means today, so the screen must say if the note has an earlier date.
 * @param {Answers} answers
 * @param {string} now
 */
export function describeEarlierNote(answers, now) {
  const at = String(answers.written ?? answers.typed ?? now);
  return at.startsWith(now.slice(0, 10)) ? null : `Your note is dated ${dayInWords(at)}, when it was written.`;
}
