// SPDX-License-Identifier: LGPL-2.1-or-later
import {element} from './elements.js';
import {saveFile} from './record.js';

const FIRST = 25;
// More at once would hold up the page.
const STEP = 2000;

/** @param {number} number */
export const count = number => number.toLocaleString('en-GB');

/** @param {number} number @param {string} one @param {string} many */
export const counted = (number, one, many) => `${count(number)} ${number === 1 ? one : many}`;

/** @param {string} text loses control and direction characters, as in the library's own CSV files */
const neutralise = text => text.replace(/\p{Bidi_Control}/gu, '').replace(/[\v\f\u0085\u2028\u2029]/g, ' ')
  .replace(/(?![\t\r\n])\p{Cc}/gu, '?').replace(/[\uFFFE\uFFFF]/g, '\uFFFD');

/** @param {string} text what a spreadsheet would run as a formula stays text */
const cell = text => `"${(/^[=+\-@\t\r]/.test(text) ? `'${text}` : text).replaceAll('"', '""')}"`;

/**
 * Saves lines of a table for a spreadsheet.
 * @param {string} name
 * @param {string[][]} lines
 */
export function saveSheet(name, lines) {
  saveFile(name, `\uFEFF${lines.map(line => line.map(neutralise).map(cell).join(',')).join('\r\n')}\r\n`, 'text/csv');
}

/**
 * A region that holds a table, and takes the focus only while there is something to scroll to.
 * @param {string} labelledby
 * @param {HTMLElement} table
 */
export function region(labelledby, table) {
  const node = element('div', {class: 'sg-scroll', role: 'region', 'aria-labelledby': labelledby}, table);
  const sizes = new ResizeObserver(() => {
    if (node.scrollWidth > node.clientWidth)
      node.tabIndex = 0;
    else
      node.removeAttribute('tabindex');
  });
  sizes.observe(node);
  sizes.observe(table);
  return node;
}

/** @typedef {{name: string, numeric?: boolean, day?: boolean}} Column */

/**
 * What shows the rest of each table.
 * @type {WeakMap<Element, () => void>}
 */
const rests = new WeakMap();

/** Paper has every row of every table. */
export function showAllRows() {
  for (const body of document.querySelectorAll('tbody'))
    rests.get(body)?.();
}

/**
 * A table of which the first rows are shown, until somebody wants more.
 * @template Item
 * @param {{columns: Column[], cells: (item: Item) => string[], labelledby: string, order?: string, list?: string}} options
 *   `order` is said behind how many are shown; `list` is a class of the table. With `sg-stacked`, a narrow screen shows each row's cells one below another
 */
export function longTable({columns, cells, labelledby, order = '', list = 'sg-list'}) {
  const body = element('tbody', {class: 'govuk-table__body'});
  const below = element('p', {class: 'govuk-body sg-screen', role: 'status'});
  /** @type {Item[]} */
  let items = [];
  let shown = 0;

  /** @param {Item} item */
  const line = item => element('tr', {class: 'govuk-table__row'}, ...cells(item).map((text, index) => index === 0
    ? element('th', {scope: 'row', class: 'govuk-table__header'}, text)
    : element('td', {'class': `govuk-table__cell${columns[index].numeric ? ' govuk-table__cell--numeric' : ''}${
      columns[index].day ? ' sg-day' : ''}`, 'data-column': columns[index].name}, text)));

  /** @param {number} upTo */
  const grow = upTo => {
    for (const item of items.slice(shown, upTo))
      body.append(line(item));
    shown = Math.min(upTo, items.length);
    const next = Math.min(items.length, shown + STEP);
    below.replaceChildren(`Showing ${count(shown)} of ${count(items.length)}${order}. `,
      shown < items.length ? element('button', {type: 'button', class: 'sg-link', click: () => more(next)},
        next === items.length ? `Show all ${count(items.length)}` : `Show ${count(next - shown)} more`) : '');
  };
  /**
   * The button goes, and the focus is on the first row that it brought.
   * @param {number} upTo
   */
  const more = upTo => {
    const first = shown;
    grow(upTo);
    body.rows[first].cells[0].tabIndex = -1;
    body.rows[first].cells[0].focus();
  };
  rests.set(body, () => grow(items.length));
  return {
    node: element('div', {},
      region(labelledby, element('table', {class: `govuk-table ${list}`},
        element('thead', {class: 'govuk-table__head'}, element('tr', {class: 'govuk-table__row'},
          ...columns.map(({name, numeric}) => element('th', {scope: 'col',
            class: `govuk-table__header${numeric ? ' govuk-table__header--numeric' : ''}`}, name)))),
        body)),
      below),
    /** @param {Item[]} wanted @param {string} [said] */
    show(wanted, said = order) {
      items = wanted;
      order = said;
      shown = 0;
      body.replaceChildren();
      grow(FIRST);
    },
  };
}
