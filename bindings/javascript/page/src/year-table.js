// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
import {dayInWords} from './days.js';
import {element, paragraph} from './elements.js';
import {count, longTable} from './long-table.js';

/** @typedef {import('../../../node/index').YearTable} YearTable */

/**
 * A cell as people read it. A text may stand in place of a day or a number.
 * @param {string | number | bigint | null | undefined} value
 * @param {string} type
 */
function said(value, type) {
  if (typeof value !== 'number' && typeof value !== 'bigint')
    return type === 'day' && /^\d{4}-\d\d-\d\d$/.test(value ?? '') ? dayInWords(value ?? '', 'short') : value ?? '';
  if (type === 'pence')
    return (Number(value) / 100).toLocaleString('en-GB', {style: 'currency', currency: 'GBP'});
  return type === 'percent' ? `${Number(value).toFixed(1)}%` : count(Number(value));
}

/**
 * A table of the library under its title.
 * @param {YearTable} table
 * @param {string} id of the heading
 */
export function yearTable({title, columns, rows}, id) {
  const table = longTable({labelledby: id, list: 'sg-faults',
    columns: columns.map(({heading, type}) => ({name: heading, day: type === 'day', numeric: type !== 'day' && type !== 'text'})),
    // The first cell is the heading of its row, and has to say something.
    cells: (/** @type {YearTable['rows'][number]} */ row) => columns.map((column, at) =>
      said(row[column.id], column.type) || (at === 0 ? 'Not recorded' : ''))});
  table.show(rows);
  return element('div', {}, element('h2', {class: 'govuk-heading-m', id, tabindex: -1}, title),
    rows.length > 0 ? table.node : paragraph('Your files have no data for this table.'));
}
