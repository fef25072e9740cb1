// SPDX-License-Identifier: LGPL-2.1-or-later
import {element, paragraph, button, details} from './elements.js';
import {dayInWords, londonTime} from './days.js';
import {rowsOf} from './caseload-rows.js';
import {faultList, leftOut} from './caseload-faults.js';
import {overdueList, saveList} from './caseload-list.js';
import {measures} from './caseload-measures.js';
import {laterSaver} from './caseload-save.js';
import {trend} from './caseload-trend.js';
import {showErrors} from './error-summary.js';
import {saveWorkbook} from './files.js';
import {count, counted} from './long-table.js';

/**
 * A link to a list below.
 * @param {string} says
 * @param {string} to
 * @param {() => void} before
 */
const leading = (says, to, before = () => {}) => element('a', {class: 'govuk-link', href: `#${to}`, click: event => {
  event.preventDefault();
  before();
  const place = document.getElementById(to);
  place?.focus();
  place?.scrollIntoView();
}}, says);

/**
 * A number that leads to its list.
 * @param {number} number
 * @param {string} says
 * @param {string} to
 * @param {{before?: () => void, isLate?: boolean}} options
 */
const big = (number, says, to, {before, isLate} = {}) => element('li', {class: isLate ? 'sg-late' : null},
  element('b', {}, count(number)), ' ', number === 0 ? says : leading(says, to, before));

/** @param {any} answer */
const files = answer => details('How your files were read',
  element('div', {}, ...answer.files.map((/** @type {any} */ file) => element('p', {},
    element('strong', {}, file.name), `: ${file.kind}, ${counted(file.children, 'child', 'children')}`,
    Object.keys(file.columns ?? {}).length > 0 ? `. Columns: ${Object.entries(file.columns).map(([name, as]) =>
      `${name} (${typeof as === 'string' ? as : JSON.stringify(as)})`).join('; ')}` : ''))));

/**
 * The controls that change the date.
 * @param {any} answer
 * @param {(date: string) => Promise<string | null>} another shows the position on a date, or gives the reason why it cannot
 */
function dateControls(answer, another) {
  const today = () => londonTime(new Date()).slice(0, 10);
  const needsDate = answer.work_not_known?.needs_export_date === true;
  // The latest date in the files is only a guess at the date of the export, so it is not offered as the answer.
  const input = element('input', {class: 'govuk-input govuk-input--width-10', id: 'day', type: 'date', value: needsDate ? '' : answer.to,
    'aria-describedby': `${needsDate ? 'day-hint ' : ''}day-error`});
  const error = element('p', {id: 'day-error', class: 'govuk-error-message', hidden: true});
  const group = element('div', {class: 'govuk-form-group'}, ...needsDate
    ? [element('label', {class: 'govuk-label govuk-label--m', for: 'day'}, 'When were these files exported?'),
      element('div', {class: 'govuk-hint', id: 'day-hint'}, 'Some work cannot be checked without this date.')]
    : [element('label', {class: 'govuk-label', for: 'day'}, 'Show the position at the end of')], error, input);
  const submit = async () => {
    const text = !/^\d{4}-/.test(input.value) ? 'Enter a real date, with a day, month and year.'
      : input.value > today() ? 'The date must be today or in the past.' : await another(input.value);
    if (text === null || !input.isConnected)
      return;
    section.toggleAttribute('open', !needsDate);
    group.classList.add('govuk-form-group--error');
    input.setAttribute('aria-invalid', 'true');
    error.hidden = false;
    error.replaceChildren(element('span', {class: 'govuk-visually-hidden'}, 'Error: '), text);
    showErrors([{text, field: 'day'}]);
  };
  input.addEventListener('keydown', event => event.key === 'Enter' && submit());
  const section = needsDate ? element('div', {}, group, button('Show', submit, true)) : details('Change the date', group, button('Show', submit));
  return element('div', {class: 'sg-screen'},
    isLongAgo(answer.to) && !needsDate ? button('Show today’s position', () => {
      input.value = today();
      submit();
    }) : null, section);
}

/**
 * @param {any} answer with its workbook
 * @returns {string} what to say about the file
 */
function saveFullWorkbook(answer) {
  saveWorkbook(`caseload-${answer.to}.xlsx`, answer.workbook);
  return `The workbook contains information about children. Keep it secure and do not publish it.${
    answer.last_year_left_out ? ` Last year’s figures are not included: ${answer.last_year_left_out}` : ''}`;
}

/** @param {any} one */
const unjudged = one => typeof one === 'string' ? one : one.says ?? one.message ?? JSON.stringify(one);

/**
 * Returns the kinds of work that the files have too little data for, or lack altogether.
 * @param {any} answer
 */
const notChecked = answer => [...new Set([...answer.unknown.map(unjudged), ...answer.work_not_checked ?? []])];

/**
 * Files of a year that is over are judged at its end, and a child may be late since.
 * @param {string} to
 */
const isLongAgo = to => Date.now() - Date.parse(to) > 31 * 24 * 60 * 60 * 1000;

/**
 * That nothing is overdue, and that nobody can tell, never stand in each other's place.
 * @param {any} answer
 * @param {number} things
 * @param {number} children
 */
function headline(answer, things, children) {
  const then = isLongAgo(answer.to);
  const day = then ? ` on ${dayInWords(answer.to)}` : '';
  if (things > 0)
    return `${counted(things, then ? 'task was' : 'task is', then ? 'tasks were' : 'tasks are')} overdue${day} for ${
      counted(children, 'child', 'children')}`;
  if (answer.work_not_known)
    return `It is not known whether ${counted(answer.work_not_known.count, then ? 'task was' : 'task is', then ? 'tasks were' : 'tasks are')} overdue${day}`;
  const isPartial = notChecked(answer).length > 0;
  if (isPartial && Object.values(answer.duties).every(states => Object.keys(states).length === 0))
    return 'There is not enough data to tell whether anything is overdue';
  const whom = answer.children === 1 ? 'this child' : `these ${count(answer.children)} children`;
  if (isPartial)
    return `Some work could not be checked for ${whom}. The rest ${then ? 'was' : 'is'} not overdue${day}`;
  return `Nothing ${then ? 'was' : 'is'} overdue${day} for ${whom}`;
}

/**
 * What the files say: who is overdue, and the measures.
 * @param {any} answer
 * @param {{close(): void, another(date: string): Promise<string | null>, children(measure: string): Promise<any>,
 *   again(options: object): Promise<any>}} acts
 */
export function result(answer, acts) {
  const {overdue, soon} = rowsOf(answer);
  const children = new Set(overdue.map(row => row.child)).size;
  const list = overdue.length + soon.length > 0 ? overdueList(overdue, soon, answer.to, acts.again) : null;
  const said = element('p', {class: 'govuk-body sg-screen', role: 'status'});
  return element('div', {},
    element('h1', {class: 'govuk-heading-l', tabindex: -1}, headline(answer, overdue.length, children)),
    paragraph(`This shows the position on ${dayInWords(answer.to)} for ${counted(answer.children, 'child', 'children')}.`),
    dateControls(answer, acts.another),
    ...notChecked(answer).length > 0 ? [element('div', {class: 'sg-note'},
      paragraph(`Your files do not have enough data to check the following: ${notChecked(answer).join('; ')}.`))] : [],
    ...answer.rows_left_out > 0
      ? [element('div', {class: 'sg-note'}, element('p', {class: 'govuk-body'}, leftOut(answer), leading('See the rows', 'faults')))] : [],
    element('p', {class: 'govuk-body sg-onlyprint'}, element('strong', {}, 'This list contains information about children. Keep it secure, and shred it when you have finished.')),
    element('ul', {class: 'sg-big govuk-body'},
      overdue.length === 0 && answer.work_not_known ? null : big(overdue.length, 'overdue', 'list', {before: () => list?.choose(''), isLate: true}),
      answer.work_not_known ? element('li', {}, element('b', {}, count(answer.work_not_known.count)), ' not known') : null,
      soon.length === 0 && answer.work_not_known ? null : big(soon.length, 'due in the next 10 working days', 'list',
      {before: () => list?.choose('soon')}),
    big(answer.faults, answer.faults === 1 ? 'data error' : 'data errors', 'faults')),
    element('div', {class: 'sg-buttons sg-screen'},
      overdue.length > 0 || answer.work_not_known ? laterSaver('Save the overdue list', said, () => acts.again({csv: 'overdue'}),
        ({csv}) => saveList(`overdue-${answer.to}.csv`, csv), true) : null,
      laterSaver('Save the full workbook', said, () => acts.again({workbook: true}), saveFullWorkbook),
      button('Print', () => window.print()), button('Close these files', acts.close)),
    said,
    element('p', {class: 'govuk-body sg-screen'},
      'Go to the ', leading('performance measures', 'measures'), ' or the ', leading('trend by month', 'trend'), '.'),
    list?.node,
    element('h2', {class: 'govuk-heading-m', id: 'measures', tabindex: -1}, 'Performance measures'),
    measures(answer, acts.children),
    ...answer.published_by ? [paragraph(`Source of the published figures: ${answer.published_by}.`)] : [],
    trend(answer, acts.again),
    ...answer.faults > 0 ? [faultList(answer)] : [],
    files(answer),
    paragraph(`Files used: ${answer.files.map((/** @type {any} */ file) => file.name).join('; ')}. `
      + 'Due dates are based on the national timescales.', 'sg-onlyprint'));
}
