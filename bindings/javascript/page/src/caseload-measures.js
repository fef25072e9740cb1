// SPDX-License-Identifier: LGPL-2.1-or-later
import {element, button} from './elements.js';
import {dayInWords} from './days.js';
import {countedOf} from './caseload-rows.js';
import {holdersOf} from './caseload-list.js';
import {count, longTable, region, saveSheet} from './long-table.js';

/** @typedef {import('./caseload-rows.js').Counted} Counted */

/** @param {{numerator: number, denominator: number}} figure */
const share = figure => figure.denominator > 0 ? `${(100 * figure.numerator / figure.denominator).toFixed(1)}%` : '–';

/**
 * Of what it is a share, and what it leaves out.
 * @param {any} measure
 */
function counted(measure) {
  const left = measure.left_out;
  return `Based on ${measure.counted}.${left
    ? ` This does not include ${count(left.number)} that ${left.number === 1 ? 'is' : 'are'} ${left.reason}.` : ''}`;
}

/**
 * A measure that the files cannot show has its reason, and no figures.
 * @param {{name: string, reason: string}} measure
 * @param {number} columns the number of columns in the table
 */
function notKnownRow(measure, columns) {
  return element('tr', {class: 'govuk-table__row'},
    element('th', {scope: 'row', class: 'govuk-table__header'}, measure.name,
      element('span', {class: 'sg-of'}, `This is not known, because ${measure.reason}.`)),
    ...['Not known', ...Array(columns - 2).fill('–')].map(text => element('td', {class: 'govuk-table__cell govuk-table__cell--numeric'}, text)));
}

/**
 * The children behind one measure.
 * @param {any} measure
 * @param {Counted[]} rows
 * @param {number} number how many there are, if not all are listed
 * @param {{id: string, heading: string}[]} headings the library's columns for this list
 * @param {string} date of the position
 */
function childrenOf(measure, rows, number, headings, date) {
  /**
   * A measure with its own definition also names its own dates.
   * @param {string} id
   * @param {string} usual
   */
  const heading = (id, usual) => (measure.definition && headings.find(column => column.id === id)?.heading) || usual;
  const [started, completed, amount] = [heading('from', 'Started'), heading('done', 'Completed'), heading('number', 'Number')];
  const order = rows.length < number ? ` listed (${count(number)} in total)` : '';
  const holders = holdersOf(rows);
  /** @param {string | null} day */
  const short = day => day ? dayInWords(day, 'short') : '';
  const columns = [{name: 'Child’s ID'}, {name: 'Included in the percentage'},
    ...rows.some(row => row.from) ? [{name: started, day: true}] : [], ...rows.some(row => row.due) ? [{name: 'Due', day: true}] : [],
    ...rows.some(row => row.done) ? [{name: completed, day: true}] : [],
    ...rows.some(row => row.number !== null) ? [{name: amount, numeric: true}] : [],
    ...rows.some(row => row.daysLate !== null) ? [{name: 'Days late', numeric: true}] : [], ...holders.columns];
  const has = new Set(columns.map(({name}) => name));
  /** @param {Counted} row @param {(day: string | null) => string} write */
  const cellsBy = (row, write) => [row.child, row.counts ? 'Yes' : 'No', ...has.has(started) ? [write(row.from)] : [],
    ...has.has('Due') ? [write(row.due)] : [], ...has.has(completed) ? [write(row.done)] : [],
    ...has.has(amount) ? [String(row.number ?? '')] : [],
    ...has.has('Days late') ? [String(row.daysLate ?? '')] : [], ...holders.cells(row)];
  const table = longTable({columns, cells: (/** @type {Counted} */ row) => cellsBy(row, short), labelledby: 'counted', order,
    list: 'sg-list sg-list--held'});
  const inShare = rows.filter(row => row.counts);
  const others = rows.filter(row => !row.counts);
  const lists = [{label: `All: ${count(rows.length)}`, rows}, {label: `Included in the percentage: ${count(inShare.length)}`, rows: inShare},
    {label: `Not included: ${count(others.length)}`, rows: others}];
  let chosen = rows;
  const show = element('select', {class: 'govuk-select', id: 'show-counted', change: event => {
    chosen = lists[Number(event.target.value)].rows;
    table.show(chosen);
  }}, ...lists.map(({label}, index) => element('option', {value: index}, label)));
  table.show(rows);
  return element('div', {},
    element('h3', {class: 'govuk-heading-s', id: 'counted', tabindex: -1}, `${measure.name}: list of children`),
    element('div', {class: 'sg-filter sg-screen'}, element('div', {class: 'govuk-form-group'},
      element('label', {class: 'govuk-label', for: 'show-counted'}, 'Show'), show)),
    table.node,
    element('div', {class: 'sg-buttons sg-screen'}, button('Save the children in this measure', () => saveSheet(`${measure.id}-${date}.csv`,
      [columns.map(({name}) => name), ...chosen.map(row => cellsBy(row, day => day ?? ''))]))));
}

/**
 * How the figures stand. The number of children opens their list.
 * @param {any} answer
 * @param {(measure: string) => Promise<any>} ask for the same files with the children behind a measure
 */
export function measures(answer, ask) {
  const years = new Set(answer.measures.flatMap((/** @type {any} */ one) =>
    (one.published_figures ?? []).filter((/** @type {any} */ figure) => figure.of === 'England').map((/** @type {any} */ figure) => figure.year)));
  const regional = answer.measures.find((/** @type {any} */ one) => one.region_figure)?.region_figure;
  const heads = ['Measure', 'Percentage', 'Children', `England ${[...years].join(', ')}`.trim(),
    ...regional ? [`${regional.of} ${regional.year}`] : []];
  const numeric = 'govuk-table__header--numeric';
  const place = element('div', {});
  const said = element('p', {class: 'govuk-body sg-screen', role: 'status'});
  let asked = 0;

  /** @param {any} measure */
  const open = async measure => {
    const mine = ++asked;
    said.textContent = 'Preparing the list.';
    const found = await ask(measure.id);
    if (mine !== asked)
      return;
    said.textContent = '';
    if (!found)
      return;
    place.replaceChildren(childrenOf(measure, countedOf(found), found.counted.number, found.counted.columns, answer.to));
    place.querySelector('h3')?.focus();
    place.scrollIntoView();
  };
  return element('div', {},
    region('measures',
      element('table', {class: 'govuk-table sg-measures'},
        element('thead', {class: 'govuk-table__head'}, element('tr', {class: 'govuk-table__row'}, ...heads.map((head, index) =>
          element('th', {scope: 'col', class: `govuk-table__header ${index > 0 ? numeric : ''}`}, head)))),
        element('tbody', {class: 'govuk-table__body'}, ...answer.measures.map((/** @type {any} */ one) => {
          const england = one.published_figures?.find((/** @type {any} */ figure) => figure.of === 'England');
          const number = `${count(one.numerator)} of ${count(one.denominator)}`;
          return element('tr', {class: 'govuk-table__row'},
            element('th', {scope: 'row', class: 'govuk-table__header'}, one.name, element('span', {class: 'sg-of'}, counted(one))),
            ...[one.status === 'too-low' ? `${share(one)} or more` : share(one), element('button', {type: 'button', class: 'sg-link',
              'aria-label': `${number}: show the children for “${one.name}”`, click: () => open(one)}, number), england ? share(england) : '–',
            ...regional ? [one.region_figure ? share(one.region_figure) : '–'] : []]
              .map(inside => element('td', {class: 'govuk-table__cell govuk-table__cell--numeric'}, inside)));
        }), ...answer.measures_not_known.filter((/** @type {any} */ one) => one.expected)
          .map((/** @type {any} */ one) => notKnownRow(one, heads.length))))),
    said, place);
}
