// SPDX-License-Identifier: LGPL-2.1-or-later
// What is left in a fund: the main figures, the library's summary, and anything to check.
import {caveatOf, fact} from '../answer.js';
import {button, element, paragraph} from '../elements.js';
import {capitalised, pounds} from '../records/step-fields.js';
import {amountIn, pastYearEnd, shownYear, statementOf} from './statement.js';
import {spendingForm} from './totals-forms.js';

/** @typedef {import('../records/types').RecordView} RecordView */

const FIGURES = ['brought-forward', 'received', 'spent', 'moved', 'left'];
// The tables have these parts of the summary.
const SHOWN_BELOW = ['in', 'out', 'method'];
const MAX_EXCEPTIONS = 10;

/** @param {RecordView} view @param {string} year */
function showYear(view, year) {
  view.answers.year = year;
  view.run(view.redraw);
}

/** @param {RecordView} view */
function figures(view) {
  const {totals} = statementOf(view).tables;
  const [brought, received, spent, moved, left] = FIGURES.map(id => amountIn(totals, id));
  const isOverspent = left !== null && left < 0;
  /** @param {number | null} pence @param {string} label @param {string} [unknown] */
  const figure = (pence, label, unknown = 'Not recorded') => element('li', {}, element('span', {}, label), ' ',
    element('b', {class: pence === null && 'sg-fund__unknown'}, pence === null ? unknown : pounds(pence)));
  return element('ul', {class: 'sg-fund__figures govuk-body'},
    figure(brought, 'Brought forward'), figure(received, 'Received'), figure(spent, 'Spent'),
    moved === null ? null : figure(moved, 'Moved to the reserve'),
    figure(isOverspent ? -left : left, isOverspent ? 'Overspent' : spent === null && left !== null ? 'Left before any spending' : 'Left', 'Not known'));
}

/** @param {RecordView} view */
function otherTotals(view) {
  const {totals, spending} = statementOf(view).tables;
  const budget = amountIn(spending, null, 'difference');
  return element('dl', {class: 'sg-fund__totals govuk-body'},
    ...totals.rows.filter(row => !FIGURES.includes(String(row.id)))
      .map(row => fact(String(row.name), row.pence === null ? 'Not known' : pounds(Number(row.pence)))),
    budget === null ? null : fact(budget < 0 ? 'Over the spending budget by' : 'Spending budget left', pounds(Math.abs(budget))));
}

/** @param {RecordView} view */
export function answerOf(view) {
  const {summary} = view.evaluation;
  const {tables, uncarried, years} = statementOf(view);
  const hasSpending = amountIn(tables.totals, 'spent') !== null;
  const notices = [...summary.safety_notices, uncarried && `${uncarried} To change it, select “Contributions”.`,
    ...summary.other_notices.filter(notice => notice !== uncarried)];
  return element('div', {},
    pastYearEnd(view) && !years[0].has_figures
      ? element('div', {class: 'sg-note sg-screen'}, paragraph(`${shownYear(view).year} has ended. What is left carries forward.`),
        button(`Start ${years[0].year}`, () => showYear(view, years[0].year), true)) : null,
    element('section', {class: 'sg-answer sg-answer--next', 'aria-labelledby': 'answer'},
      element('p', {class: 'sg-answer__when'}, tables.totals.title),
      element('div', {class: 'sg-answer__body'}, figures(view),
        element('h2', {class: 'govuk-heading-s', id: 'answer', tabindex: -1}, summary.headline),
        hasSpending ? null : element('div', {}, paragraph(`No spending is recorded for ${shownYear(view).year} yet.`),
          element('div', {class: 'sg-buttons'}, button('Enter the budget and spending', () => view.openForm(spendingForm(view)), true))),
        otherTotals(view),
        ...notices.map(notice => notice ? paragraph(notice) : null),
        element('dl', {class: 'sg-facts govuk-body'},
          ...summary.rows.filter(row => !row.hidden && !SHOWN_BELOW.includes(row.name)).map(row => fact(capitalised(row.name), row.text)),
          summary.rule ? fact('Rule', summary.rule) : null),
        caveatOf(summary))));
}

/**
 * What an auditor would ask about, apart from unpaid contributions, which the answer lists.
 * @param {RecordView} view
 */
export function exceptionsOf({evaluation}) {
  const codes = new Set(evaluation.result.fund.result.exceptions.map((/** @type {{code: string}} */ one) => one.code));
  codes.delete('contribution-outstanding');
  /** @type {{message: string}[]} */
  const found = evaluation.findings.filter((/** @type {{code: string}} */ one) => codes.has(one.code));
  const more = found.length - MAX_EXCEPTIONS;
  return found.length === 0 ? null : element('div', {id: 'fund-exceptions'}, element('h2', {class: 'govuk-heading-m'}, 'Things to check'),
    element('ul', {class: 'govuk-list govuk-list--bullet'}, ...found.slice(0, MAX_EXCEPTIONS).map(one => element('li', {}, capitalised(one.message)))),
    more > 0 ? paragraph(`“What this answer is based on” has ${more.toLocaleString('en-GB')} more.`) : null);
}

/** @param {RecordView} view */
export function yearChooser(view) {
  /** @type {HTMLSelectElement} */
  const select = element('select', {class: 'govuk-select', id: 'fund-year'},
    ...statementOf(view).years.map(({year}) => element('option', {value: year, selected: year === shownYear(view).year}, year)));
  return element('form', {class: 'sg-fund__year sg-screen', submit(/** @type {Event} */ event) {
    event.preventDefault();
    showYear(view, select.value);
  }}, element('div', {}, element('label', {class: 'govuk-label', for: select.id}, 'Financial year'), select),
  element('button', {type: 'submit', class: 'govuk-button govuk-button--secondary'}, 'Show the year'));
}
