// SPDX-License-Identifier: LGPL-2.1-or-later
// Asks the library whether something that was typed means that a child is in danger.
import {describeUnconfirmed} from './provisional.js';
import {rulesInUse} from './rules/in-use.js';

/** @typedef {import('./types').Summary} Summary */

/**
 * Removes the invalid characters that other programs leave in pasted text. The library would reject the whole request.
 * @param {string} text
 */
export const cleanText = text => text.replace(/[\0\p{Surrogate}]/gu, ' ').trim();

/**
 * Returns the danger in an answer, or null. An error can report danger too.
 * @param {{summary?: Summary, danger?: {says: string, do: string[]}} & Parameters<typeof describeUnconfirmed>[0] | null} answer
 * @returns {Summary | null}
 */
export function dangerIn(answer) {
  if (answer?.summary?.danger)
    return answer.summary.provisional ? {...answer.summary, unconfirmed: describeUnconfirmed(answer)} : answer.summary;
  if (!answer?.danger)
    return null;
  const {says, do: steps} = answer.danger;
  return {danger: true, urgency: 'now', action: 'emergency', emergency_service: null, tell_family: null, provisional: false,
    conditional: false, short: says, headline: says, notices: [], safety_notices: [], other_notices: [], caveat: null,
    family: null, why: null, basis: 'guidance', rule: null, rows: [],
    steps: steps.map(act => ({do: act, who: null, by: null, due: null, contact: null}))};
}

/**
 * Returns the danger that the library finds in a record, or null.
 * @param {{present: string[]}} input
 * @param {import('./types').Tools} tools
 */
export async function findDanger(input, tools) {
  // A partnership's own rules have its phone numbers.
  const rules = rulesInUse()?.area === tools.session.area ? {policy: tools.session.area, model: true} : {policy: 'england'};
  return input.present.length === 0 ? null
    : dangerIn(await tools.ask({verb: 'assess', ...rules, at: tools.now(), 'leave-out-unknown': true, input}));
}

/**
 * Returns the first certain danger, otherwise the first conditional one, otherwise null.
 * @param {(Summary | null)[]} dangers
 */
export const mostCertain = dangers => dangers.find(one => one && !one.conditional) ?? dangers.find(Boolean) ?? null;
