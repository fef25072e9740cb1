// SPDX-License-Identifier: LGPL-2.1-or-later
// Keeps the answers to a concern, and turns them into the record that the library assesses.
//
//   known      the note
//   signs      the facts that were ticked in the list
//   fact:ID    yes, no or unknown; empty if the question has to be answered again
//   rejected   the facts that were rejected for the note as it is now
import {cleanText} from './danger.js';

/** @typedef {import('./types').Answers} Answers */

export const FACT = 'fact:';
export const SUGGESTION = 'suggestion:';

/**
 * A note can raise the answer without suggesting a fact. A "no" to one of these questions sets that aside.
 * Each is listed with the actions that a "no" would contradict.
 * @type {Record<string, import('./types').Summary['action'][]>}
 */
const GENERAL_QUESTIONS = {
  'immediate-danger': ['emergency'],
  'signs-of-harm': ['refer-today', 'refer-now', 'emergency'],
};

/** @param {string | string[] | undefined} value */
const listOf = value => Array.isArray(value) ? value : [];

/** @param {Answers} answers */
export const noteOf = answers => cleanText(String(answers.known ?? ''));

/**
 * Returns the facts whose questions were answered, in the order of the answers.
 * @param {Answers} answers
 */
export const answeredFacts = answers => Object.keys(answers).filter(id => id.startsWith(FACT)).map(id => id.slice(FACT.length));

/**
 * Returns the record for the library. The note is always sent whole, because all of it decides how serious it is.
 * @param {Answers} answers
 */
export function concernRecord(answers) {
  /** @param {string} value */
  const answered = value => answeredFacts(answers).filter(fact => answers[FACT + fact] === value);
  return {
    present: [...new Set([noteOf(answers), ...listOf(answers.signs), ...answered('yes')])].filter(Boolean),
    absent: answered('no'),
    rejected: listOf(answers.rejected),
    ...answers.reporter ? {reporter: answers.reporter} : {},
  };
}

/**
 * @param {Answers} answers
 * @param {string} fact
 * @param {boolean} isRejected
 */
function setRejected(answers, fact, isRejected) {
  answers.rejected = [...listOf(answers.rejected).filter(other => other !== fact), ...isRejected ? [fact] : []];
}

/**
 * Stores one answer. A change to the note ends every rejection, because the new words may mean what the old ones did not.
 * @param {Answers} answers
 * @param {string} id
 * @param {string | string[]} value
 * @param {string} [noteRead] the note that the answer on the screen is based on
 */
export function storeAnswer(answers, id, value, noteRead) {
  const note = noteOf(answers);
  if (id.startsWith(SUGGESTION)) {
    const fact = id.slice(SUGGESTION.length);
    // A rejected suggestion is unknown, not absent.
    if (value === 'no')
      delete answers[FACT + fact];
    else
      answers[FACT + fact] = value;
    if (value !== 'yes' && answers.signs)
      answers.signs = listOf(answers.signs).filter(other => other !== fact);
    setRejected(answers, fact, value === 'no' && note === noteRead);
    return;
  }
  answers[id] = value;
  if (noteOf(answers) !== note)
    delete answers.rejected;
  const fact = id.slice(FACT.length);
  if (id.startsWith(FACT) && fact in GENERAL_QUESTIONS)
    setRejected(answers, fact, value === 'no' && note !== '' && note === noteRead);
}

/**
 * Returns the answer to show for a suggestion: yes, no, unknown, or nothing.
 * @param {Answers} answers
 * @param {import('./types').Suggestion} suggestion
 */
export function answerTo(answers, {fact, state}) {
  return {confirmed: 'yes', rejected: 'no', open: String(answers[FACT + fact] ?? '')}[state];
}

/**
 * Returns the facts that were answered "no" before the note said otherwise. The library goes by the note, so the person
 * has to be asked again.
 * @param {Answers} answers
 * @param {{summary?: import('./types').Summary, suggested?: import('./types').Suggestion[]}} ruling
 */
export function contradictedFacts(answers, {summary, suggested = []}) {
  return answeredFacts(answers).filter(fact => answers[FACT + fact] === 'no' && !listOf(answers.rejected).includes(fact)
    && (suggested.some(one => one.fact === fact && one.said === 'stated')
      || summary?.provisional && GENERAL_QUESTIONS[fact]?.includes(summary.action)));
}

/**
 * Updates the answers of a concern that version 1.2 saved. That version asked about each line of the note, and its saved
 * record has the facts that the person confirmed in that way.
 * @param {Answers} answers
 * @param {unknown} present the facts and the lines in the saved record
 * @returns {Answers}
 */
export function upgradeAnswers(answers, present) {
  const aboutLines = Object.keys(answers).filter(id => /^(sign|now|meaning):/.test(id));
  if (aboutLines.length === 0)
    return answers;
  const words = new Set([...noteOf(answers).split('\n').map(line => line.trim()), ...aboutLines.map(id => answers[id])]);
  const confirmed = (Array.isArray(present) ? present : [])
    .filter(one => typeof one === 'string' && !words.has(one) && !listOf(answers.signs).includes(one));
  return Object.fromEntries([...Object.entries(answers).filter(([id]) => !aboutLines.includes(id)),
    ...confirmed.map(fact => [FACT + fact, 'yes'])]);
}
