// SPDX-License-Identifier: LGPL-2.1-or-later
// What the record screen shows for any kind of record. It all comes from the library.
import {dayInWords} from '../days.js';
import {element} from '../elements.js';
import {longTable} from '../long-table.js';
import {documentsOf} from './parts.js';
import {pounds} from './step-fields.js';
import {nextSteps} from './steps.js';
import {summaryAndTasks} from './tasks.js';

/** @typedef {import('./types').Table} Table */

/** @param {Table['rows'][number][string] | undefined} value @param {string} type */
function cellText(value, type) {
  if (value === null || value === undefined)
    return '';
  if (typeof value === 'boolean')
    return value ? 'Yes' : 'No';
  if (typeof value === 'string')
    return type === 'day' ? dayInWords(value, 'short') : value;
  return type === 'pence' ? pounds(value) : `${value}${type === 'percent' ? '%' : ''}`;
}

/**
 * Returns one of the library's tables without its empty columns, or null if it has only names.
 * @param {Table} table
 */
export function resultTable({id, title, columns, rows}) {
  const shown = columns.filter(column => column.id !== 'id' && rows.some(row => cellText(row[column.id], column.type) !== ''));
  if (shown.length < 2)
    return null;
  const table = longTable({labelledby: `title-${id}`, list: 'sg-stacked',
    columns: shown.map(({heading, type}) => ({name: heading, day: type === 'day'})),
    cells: (/** @type {Table['rows'][number]} */ row) => shown.map(column => cellText(row[column.id], column.type))});
  table.show(rows);
  return element('div', {id: `table-${id}`, class: 'sg-result-table'}, element('h2', {class: 'govuk-heading-m', id: `title-${id}`}, title), table.node);
}

/**
 * @param {import('./types').RecordView} view
 * @returns {import('./types').Sections}
 */
export const usualSections = view => ({
  ...summaryAndTasks(view),
  beside: [nextSteps(view), documentsOf(view)],
  below: view.evaluation.tables.map(resultTable),
});
