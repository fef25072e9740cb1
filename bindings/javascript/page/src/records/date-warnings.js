// SPDX-License-Identifier: LGPL-2.1-or-later
// The library accepts an event whose date is out of order, and gives a finding. A form shows it while a typo is easy to correct.
import {Rejected} from './area-record.js';

/** @typedef {import('./area-record.js').AreaRecord} AreaRecord */

const CODES = ['event-before-start', 'event-before-stage'];

/** @param {AreaRecord} record */
async function warningsOf(record) {
  try {
    const {findings} = await record.evaluate({'with-checklist': false, 'with-tables': false});
    return findings.filter(({code}) => CODES.includes(code)).map(({message}) => message);
  } catch (error) {
    // The record's own page reports this, and lets it be saved.
    if (error instanceof Rejected)
      return [];
    throw error;
  }
}

/**
 * Returns a warning that a change has caused, if there is one.
 * @param {AreaRecord} before
 * @param {AreaRecord} after
 */
export async function newDateWarning(before, after) {
  const warnings = await warningsOf(after);
  const known = warnings.length > 0 ? await warningsOf(before) : [];
  return warnings.find(warning => !known.includes(warning));
}
