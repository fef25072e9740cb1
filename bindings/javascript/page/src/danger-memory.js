// SPDX-License-Identifier: LGPL-2.1-or-later
// Remembers the danger in each case that is open, so that the 999 line stays red on other screens.

import {isUnsaved} from './typing.js';

/** @typedef {import('./types').Answers} Answers */
/** @typedef {import('./types').Summary} Summary */

/**
 * What each screen last found in a case, and the record that it was showing.
 * @type {WeakMap<Answers, Map<string, {summary: Summary, record: Answers[string] | undefined}>>}
 */
const found = new WeakMap();

/**
 * Two screens can show the same case. One replaces what the other found only if the record has changed since,
 * and the other has no unfinished typing. The danger may be in a form that was not sent.
 * @param {Answers} answers
 * @param {string} address of the screen
 * @param {Summary | null} summary
 */
export function rememberDanger(answers, address, summary) {
  const kept = new Map([...found.get(answers) ?? []].filter(([other, {record}]) => other !== address
    && (record === answers.record || isUnsaved(answers, [other]))));
  if (summary)
    kept.set(address, {summary, record: answers.record});
  found.set(answers, kept);
}

/** @param {Answers[]} cases */
export const rememberedDangers = cases => cases.flatMap(answers => [...found.get(answers)?.values() ?? []].map(({summary}) => summary));
