// SPDX-License-Identifier: LGPL-2.1-or-later

/**
 * @typedef {{child: string, duty: string, what: string, due: string, daysLate: number | null, team: string | null,
 *   worker: string | null}} Row
 * @typedef {{child: string, counts: boolean, from: string | null, due: string | null, done: string | null,
 *   daysLate: number | null, number: number | null, team: string | null, worker: string | null}} Counted
 * @typedef {{file: string, place: string, column: string, says: string}} Fault
 */

/** @param {any} row @returns {Row} */
const rowOf = row => ({child: String(row.child), duty: row.duty, what: row.name, due: row.due, daysLate: row.days_late ?? null,
  team: row.team ?? null, worker: row.worker ?? null});

/**
 * The rows of children in the answer about a caseload: this file alone knows how they are called there.
 * @param {any} answer
 * @returns {{overdue: Row[], soon: Row[]}}
 */
export function rowsOf(answer) {
  return {
    overdue: answer.overdue.rows.map(rowOf),
    soon: answer.due_soon.rows.map(rowOf),
  };
}

/**
 * The children behind the measure that was asked for.
 * @param {any} answer
 * @returns {Counted[]}
 */
export function countedOf(answer) {
  return answer.counted.rows.map((/** @type {any} */ row) => ({child: String(row.child), counts: row.in_numerator,
    from: row.from ?? null, due: row.due ?? null, done: row.done ?? null, daysLate: row.days_late ?? null,
    number: row.number ?? null, team: row.team ?? null, worker: row.worker ?? null}));
}

/** @param {string} text */
const sentence = text => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;

/**
 * The faults of the files, the first thousand of them.
 * @param {any} answer
 * @returns {Fault[]}
 */
export function faultsOf(answer) {
  return answer.fault_list.map((/** @type {any} */ fault) => ({file: fault.file,
    place: fault.row ? `Row ${fault.row}` : `Line ${fault.line}`, column: fault.column ?? '', says: sentence(fault.message)}));
}
