// SPDX-License-Identifier: LGPL-2.1-or-later
// The library's overview of the year: urgent matters, three key figures, and the list behind each.
import {details, element, paragraph} from '../elements.js';
import {count} from '../long-table.js';
import {bullets, jumpLink, subheading} from './parts.js';
import {figureList, fullTable} from './table.js';

/** @typedef {import('../../../../node/index').Year} Year */

/** @param {import('../../../../node/index').YearKeyFigure} figure */
const keyFigure = ({id, count: number, label, provisional}) => element('li', {class: id === 'overdue' && number ? 'sg-late' : null},
  element('b', {class: number === null ? 'sg-office__unknown' : null}, number === null ? 'Not known' : count(number)), ' ',
  element('span', {}, number ? jumpLink(label, id) : label, ' ', provisional ? element('strong', {class: 'sg-tag'}, 'Provisional') : null));

/**
 * Returns the summary for the red card, or null if no record shows a child in danger.
 * @param {Year} answer
 * @returns {import('../types').Summary | null}
 */
export const dangerOf = ({overview: {dangers: [headline, ...others]}, summary}) => headline === undefined ? null
  : /** @type {any} */ ({...summary, danger: true, urgency: 'now', provisional: false, headline, safety_notices: others, other_notices: []});

/** @param {Year} answer */
export const overviewOf = ({overview, questions}) => [
  paragraph(overview.scope),
  ...overview.alerts.map(alert => element('p', {class: 'govuk-body sg-office__alert'}, alert)),
  element('ul', {class: 'sg-big govuk-body', 'aria-label': 'Key figures'}, ...overview.key_figures.map(keyFigure)),
  overview.caveats.length === 0 ? null : element('div', {class: 'sg-note'}, ...overview.caveats.map(caveat => paragraph(caveat))),
  questions.length === 0 ? null : paragraph('Some questions about these files have not been answered.', 'sg-onlyprint'),
];

/** @param {Year & {named: Node[]}} answer `named` shows the entries that the data errors name by id */
export const listsOf = ({overview, tables, named}) => [
  ...overview.key_figures.filter(figure => figure.rows.length > 0).map(figure => figureList(figure, tables[figure.table])),
  ...overview.notices.length === 0 ? [] : [subheading('Other things to know'), bullets(overview.notices)],
  tables.faults.rows.length === 0 ? null : details('See the data errors and assumptions', fullTable(tables.faults, 'faults'), ...named),
];
