// SPDX-License-Identifier: LGPL-2.1-or-later
// Gets a fund's statement for the financial year that is on the screen.

/** @typedef {import('../records/types').RecordView} RecordView */
/** @typedef {import('../records/types').Table} Table */
/** @typedef {{year: string, previous: string, until: string, has_figures: boolean}} Year `until` is its last day, or today */
/**
 * @typedef {object} Statement
 * @property {Year[]} years the latest is first
 * @property {{event: string, row: string}[]} entries the events that belong to the year
 * @property {string | null} uncarried
 * @property {Record<'totals' | 'spending' | 'partners' | 'income', Table>} tables
 * @property {{year: string, headline: string | null, method: string | null, rule: string}} shares
 */

const OPTIONS = {'with-statement': true};

/**
 * Evaluates the chosen year, or otherwise the latest year that has figures.
 * @param {import('../records/area-record.js').AreaRecord} record
 * @param {import('../types').Answers} answers
 * @returns {Promise<import('../records/types').Evaluation>}
 */
export async function evaluateYear(record, answers) {
  const current = await record.evaluate(OPTIONS);
  const {years} = /** @type {Statement} */ (current.statement);
  const shown = years.find(one => one.year === answers.year) ?? years.find(one => one.has_figures) ?? years[0];
  const evaluation = shown === years[0] ? current : await record.evaluate({...OPTIONS, at: shown.until});
  return {...evaluation, statement: {...evaluation.statement, years}, shown};
}

/** @param {RecordView} view @returns {Statement} */
export const statementOf = view => view.evaluation.statement;

/** @param {RecordView} view @returns {Year} */
export const shownYear = view => view.evaluation.shown;

/**
 * Returns the last day of the year on the screen, unless that is the current year.
 * @param {RecordView} view
 */
export const pastYearEnd = view => shownYear(view) === statementOf(view).years[0] ? undefined : shownYear(view).until;

/**
 * Returns an amount in a table, or null if nothing is recorded.
 * @param {Table} table
 * @param {string | null} id of the row. The total has none
 * @param {string} [column]
 */
export function amountIn(table, id, column = 'pence') {
  const value = table.rows.find(row => (row.id ?? null) === id)?.[column] ?? null;
  return value === null ? null : Number(value);
}
