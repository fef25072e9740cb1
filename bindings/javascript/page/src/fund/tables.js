// SPDX-License-Identifier: LGPL-2.1-or-later
// A fund's tables. A chart is a table with a bar under each row, so that it fits a phone and every figure can be read out.
import {dayInWords} from '../days.js';
import {element} from '../elements.js';
import {region} from '../long-table.js';
import {pounds} from '../records/step-fields.js';

/** @typedef {import('../records/types').Table} Table */
/** @typedef {Table['rows'][number]} Row */
/** @typedef {{amount: string, target: string}} Bars the ids of the columns that fill a bar and give its outline */

/**
 * @param {Row[string] | undefined} value
 * @param {string} type
 * @param {string} empty
 */
function format(value, type, empty) {
  if (value === null || value === undefined)
    return type === 'pence' ? empty : '';
  if (typeof value === 'string')
    return type === 'day' ? dayInWords(value, 'short') : value;
  return type === 'pence' ? pounds(Number(value)) : `${value}${type === 'percent' ? '%' : ''}`;
}

/** @param {Row} row @param {Bars} bars @param {number} largest */
function bar(row, {amount, target}, largest) {
  /** @param {string} className @param {string} column */
  const part = (className, column) => {
    const span = element('span', {class: className});
    span.style.width = `${100 * Number(row[column]) / largest}%`;
    return Number(row[column] ?? 0) > 0 ? span : null;
  };
  return element('div', {class: 'sg-bar'}, part('sg-bar__amount', amount), part('sg-bar__target', target));
}

/**
 * @param {Table} table
 * @param {string} labelledby the id of its heading
 * @param {{bars?: Bars, without?: string[], empty?: string}} [options] `empty` is shown for a missing amount
 */
export function tableOf(table, labelledby, options = {}) {
  const {bars, without = [], empty = 'Not known'} = options;
  const columns = table.columns.filter(({id}) => id !== 'id' && !without.includes(id));
  const isTotal = (/** @type {Row} */ row) => 'id' in table.rows[0] && !row.id;
  const largest = bars ? Math.max(...table.rows.filter(row => !isTotal(row))
    .flatMap(row => [Number(row[bars.amount] ?? 0), Number(row[bars.target] ?? 0)])) : 0;
  /** @param {string} kind @param {string} type */
  const look = (kind, type) => `govuk-table__${kind}${type === 'text' || type === 'day' ? '' : ` govuk-table__${kind}--numeric`}`;
  /** @param {Row} row */
  const cells = row => columns.map(({id, type}, index) => {
    const text = format(row[id], type, id === bars?.amount ? 'None recorded' : empty);
    return index === 0 ? element('th', {scope: 'row', class: look('header', type)}, text)
      : element('td', {class: `${look('cell', type)}${(row[id] ?? null) === null ? ' sg-fund__empty' : ''}`}, text);
  });
  return region(labelledby, element('table', {class: 'govuk-table sg-fund__table'},
    element('thead', {}, element('tr', {}, ...columns.map(({heading, type}) => element('th', {scope: 'col', class: look('header', type)}, heading)))),
    element('tbody', {}, ...table.rows.flatMap(row => bars && !isTotal(row)
      ? [element('tr', {class: 'sg-fund__charted'}, ...cells(row)), element('tr', {'aria-hidden': 'true'},
        element('td', {colspan: columns.length, class: 'govuk-table__cell'}, bar(row, bars, largest)))]
      : element('tr', {class: isTotal(row) && 'sg-fund__total'}, ...cells(row))))));
}

/**
 * A table under its title, or null if it has no rows.
 * @param {Table | undefined} table
 * @param {Parameters<typeof tableOf>[2]} [options]
 */
export function titledTable(table, options = {}) {
  if (!table || table.rows.length === 0)
    return null;
  const {bars} = options;
  /** @param {string} className @param {string} id */
  const key = (className, id) => element('span', {}, element('span', {class: className}), table.columns.find(column => column.id === id)?.heading);
  return element('div', {id: `fund-${table.id}`, class: 'sg-fund__section'},
    element('h2', {class: 'govuk-heading-m', id: `title-${table.id}`}, table.title),
    bars && element('p', {class: 'sg-bar__key', 'aria-hidden': 'true'}, key('sg-bar__amount', bars.amount), key('sg-bar__target', bars.target)),
    tableOf(table, `title-${table.id}`, options));
}
