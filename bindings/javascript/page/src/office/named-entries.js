// SPDX-License-Identifier: LGPL-2.1-or-later
// The entries of saved records that the year's data errors name by id.
import {ending} from '../files.js';
import {openStoredRecord} from '../open-saved.js';
import {namedEntryNotes, namedTitles} from '../records/named-entries.js';
import {office} from './office.js';

/** @typedef {import('../../../../node/index').YearTable} YearTable */

/** @param {File} file @param {YearTable} faults @param {import('../types').Tools} tools */
async function notesAbout(file, faults, tools) {
  const problems = faults.rows.filter(({where}) => String(where).startsWith(file.name)).map(({says}) => String(says));
  if (problems.length === 0)
    return [];
  const record = await openStoredRecord(file, tools);
  return record ? namedEntryNotes(await namedTitles(record, problems), `“${file.name}”`) : [];
}

/** @param {YearTable} faults @param {import('../types').Tools} tools */
export const namedInFaults = async (faults, tools) =>
  (await Promise.all(office.records.filter(file => ending(file.name) === 'json').map(file => notesAbout(file, faults, tools)))).flat();
