// SPDX-License-Identifier: LGPL-2.1-or-later
// Every rule by subject, each with a link to change it.
import {element} from '../elements.js';

/** @typedef {import('./types').RuleRow} RuleRow */
/** @typedef {(row: RuleRow, subject: string) => void} Change */

const ORIGINS = {national: 'National rule', local: 'From your arrangements', model: 'From the model', changed: 'Your own rule'};

/** @param {RuleRow} row */
export const changeId = row => `change-${row.id}`;

/** @param {RuleRow} row */
export const ruleLines = row => row.lines.map(line => element('span', {class: 'sg-rules__line'}, line));

/**
 * @param {RuleRow} row
 * @param {string} subject
 * @param {Change} change
 */
function ruleRow(row, subject, change) {
  const problem = row.questions.find(question => question.problem)?.problem;
  const origin = row.id !== 'adoption' && row.origin;
  return element('div', {},
    element('dt', {}, row.label),
    element('dd', {}, ...ruleLines(row),
      origin ? element('span', {class: origin === 'changed' ? 'sg-tag sg-tag--confirmed' : 'sg-rules__origin'}, ORIGINS[origin]) : null,
      problem ? element('span', {class: 'govuk-error-message'}, `Your change is not used. ${problem}`) : null),
    element('dd', {class: 'sg-screen'}, row.questions.length === 0 ? null
      : element('button', {'type': 'button', 'class': 'sg-link', 'id': changeId(row), 'aria-label': `Change ${row.label} (${subject})`,
        'click': () => change(row, subject)}, 'Change')));
}

/**
 * @param {import('./types').Rules} rules
 * @param {Change} change
 */
export const rulesSummary = (rules, change) => rules.subjects.flatMap(({title, rows}) => [
  element('h2', {class: 'govuk-heading-m govuk-!-margin-bottom-2'}, title),
  element('dl', {class: 'sg-rules govuk-body'}, ...rows.map(row => ruleRow(row, title, change))),
]);
