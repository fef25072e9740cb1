// SPDX-License-Identifier: LGPL-2.1-or-later
import {element, paragraph, button} from './elements.js';
import {faultsOf} from './caseload-rows.js';
import {count, longTable, saveSheet} from './long-table.js';

/**
 * That whole rows are missing in the answer; null if none are.
 * @param {any} answer
 */
export function leftOut(answer) {
  const read = answer.files.reduce((/** @type {number} */ all, /** @type {any} */ file) => all + file.children, 0);
  const left = answer.rows_left_out;
  return left > 0 ? `${count(left)} ${left === 1 ? 'row' : 'rows'} could not be read. The results use the ${count(read)} that could. ` : null;
}

/**
 * What the files have that cannot be read or cannot be right: where, and what it costs.
 * @param {any} answer
 */
export function faultList(answer) {
  const faults = faultsOf(answer);
  const columns = [{name: 'File'}, {name: 'Location'}, {name: 'Column'}, {name: 'Problem'}];
  /** @param {import('./caseload-rows.js').Fault} fault */
  const cells = fault => [fault.file, fault.place, fault.column, fault.says];
  const table = longTable({columns, cells, labelledby: 'faults', list: 'sg-faults sg-stacked'});
  table.show(faults, answer.faults > faults.length ? ` listed (${count(answer.faults)} in total)` : '');
  return element('div', {},
    element('h2', {class: 'govuk-heading-m', id: 'faults', tabindex: -1}, 'Data errors'),
    paragraph('An error in one row does not affect the other rows. Correct the errors in the system that the files came from, '
      + 'then export the files and open them again.', 'sg-screen'),
    table.node,
    element('div', {class: 'sg-buttons sg-screen'}, button('Save the data errors', () =>
      saveSheet(`data-errors-${answer.to}.csv`, [columns.map(({name}) => name), ...faults.map(cells)]))));
}
