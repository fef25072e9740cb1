// SPDX-License-Identifier: LGPL-2.1-or-later
// The year's tables, and the lists behind its key figures.
import {dayInWords} from '../days.js';
import {element, paragraph} from '../elements.js';
import {count, longTable} from '../long-table.js';
import {subheading} from './parts.js';

/** @typedef {import('../../../../node/index').YearTable} YearTable */
/** @typedef {YearTable['rows'][number]} Row */

// These columns have ids, which are for programs.
const HIDDEN = {check: ['kind', 'field']};
// A short list fits on a phone. Its first column is shown with the reference and any doubt.
const BRIEF = {late: ['what', 'owner', 'due', 'days_late'], risks: ['risk', 'group', 'limit', 'score']};

/**
 * Formats a cell. Any column can contain text, such as "<5".
 * @param {Row[string] | undefined} value
 * @param {string} type
 */
function format(value, type) {
  if (typeof value !== 'number' && typeof value !== 'bigint')
    return type === 'day' && /^\d{4}-\d\d-\d\d$/.test(value ?? '') ? dayInWords(value ?? '', 'short') : value ?? '';
  if (type === 'pence')
    return (Number(value) / 100).toLocaleString('en-GB', {style: 'currency', currency: 'GBP'});
  return type === 'percent' ? `${value.toLocaleString('en-GB', {maximumFractionDigits: 1})}%` : count(Number(value));
}

/**
 * @param {YearTable} table
 * @param {string} id of the heading
 * @param {string} className
 * @param {(cells: string[], row: Row) => string[]} adjust
 */
function titledTable({title, columns, rows}, id, className, adjust = cells => cells) {
  const table = longTable({labelledby: id, list: className,
    columns: columns.map(({heading, type}) => ({name: heading, day: type === 'day', numeric: type !== 'day' && type !== 'text'})),
    // The first cell is the heading of its row, so it cannot be empty.
    cells: (/** @type {Row} */ row) => adjust(columns.map((column, index) =>
      format(row[column.id], column.type) || (index === 0 ? 'Not recorded' : '')), row)});
  table.show(rows);
  return element('div', {}, subheading(title, id), rows.length > 0 ? table.node : paragraph('Your files have no data for this table.'));
}

/**
 * @param {YearTable} table
 * @param {string} id of the heading
 */
export function fullTable(table, id) {
  const hidden = HIDDEN[/** @type {keyof typeof HIDDEN} */ (table.id)] ?? [];
  return titledTable({...table, columns: table.columns.filter(column => !hidden.includes(column.id))}, id, table.id === 'faults' ? 'sg-faults sg-stacked' : 'sg-faults');
}

/**
 * @param {import('../../../../node/index').YearKeyFigure} figure
 * @param {YearTable} table
 */
export function figureList(figure, table) {
  const rows = figure.rows.map(position => table.rows[position]);
  const isFilled = (/** @type {string} */ id) => rows.some(row => row[id] !== null);
  const columns = BRIEF[/** @type {keyof typeof BRIEF} */ (table.id)].filter((id, index) => index === 0 || isFilled(id))
    .flatMap(id => table.columns.filter(column => column.id === id));
  const title = `${figure.title}${figure.provisional ? ' (provisional)' : ''}`;
  return titledTable({id: table.id, title, columns, rows}, figure.id, 'sg-office__brief', ([first, ...rest], row) =>
    [`${row.ref ? `${row.ref}: ` : ''}${first}${row.provisional ? ` (${row.provisional})` : ''}`, ...rest]);
}
