// SPDX-License-Identifier: LGPL-2.1-or-later
// The library accepts an event whose date is out of order, and gives a finding. A form shows it while a typo is easy to correct.
import {dayInWords} from '../days.js';
import {Rejected} from './area-record.js';
import {isOpen} from './checklist.js';

/** @typedef {import('./area-record.js').AreaRecord} AreaRecord */

const CODES = ['event-before-start', 'event-before-stage'];
const DAY_MS = 24 * 60 * 60 * 1000;
const YEAR_DAYS = 365;
// The library allows the same time for an event to be entered.
const MAX_DAYS_TO_ENTER = 60;

/**
 * Returns a warning if a date would be recent with the next year's number, or otherwise null.
 * The library finds this typo by comparing entries, so it cannot find it in the first one.
 * @param {import('./types').Value | null | undefined} at
 * @param {string} now
 */
export function lastYearWarning(at, now) {
  const age = (Date.parse(now.slice(0, 10)) - Date.parse(String(at).slice(0, 10))) / DAY_MS;
  return age >= YEAR_DAYS && age <= YEAR_DAYS + MAX_DAYS_TO_ENTER ? `${dayInWords(String(at))} was at least a year ago. Check the year.` : null;
}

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
 * Returns a warning if a task stays open because its event is dated before the report that led to it.
 * @param {AreaRecord} after
 * @param {import('./types').ChecklistItem} task
 */
async function beforeReportWarning(after, {id, started_by: start}) {
  const report = (await after.currentEvents()).find(event => event.id === start);
  const at = String(after.events.at(-1)?.at);
  if (!report || at.slice(0, 10) >= report.at.slice(0, 10))
    return undefined;
  const {checklist} = await after.evaluate({'with-tables': false});
  const what = ['note', 'note-reviewed'].includes(report.type) ? 'note' : 'entry';
  return checklist.some(item => item.id === id && isOpen(item))
    ? `The ${what} that led to this task is dated ${dayInWords(report.at.slice(0, 10))}, which is after ${dayInWords(at.slice(0, 10))}. `
      + `So the task will stay open. If the ${what} has the wrong date, correct that first.` : undefined;
}

/**
 * Returns a warning that a change has caused, if there is one.
 * @param {AreaRecord} before
 * @param {AreaRecord} after
 * @param {import('./types').ChecklistItem} [task] that the change is meant to complete
 */
export async function newDateWarning(before, after, task) {
  const warnings = await warningsOf(after);
  const known = warnings.length > 0 ? await warningsOf(before) : [];
  return warnings.find(warning => !known.includes(warning)) ?? (task && beforeReportWarning(after, task));
}
