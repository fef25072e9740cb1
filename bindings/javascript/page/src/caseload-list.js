// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
import {element} from './elements.js';
import {dayInWords} from './days.js';
import {longTable} from './long-table.js';

/** @typedef {import('./caseload-rows.js').Row} Row */

/**
 * Who works with a child, as columns, where the files tell it.
 * @param {{team: string | null, worker: string | null}[]} rows
 */
export function holdersOf(rows) {
  const team = rows.some(row => row.team);
  const worker = rows.some(row => row.worker);
  return {
    columns: [...team ? [{name: 'Team'}] : [], ...worker ? [{name: 'Worker'}] : []],
    /** @param {{team: string | null, worker: string | null}} row */
    cells: row => [...team ? [row.team ?? ''] : [], ...worker ? [row.worker ?? ''] : []],
  };
}

/** @param {(string | null)[]} texts */
const different = texts => [...new Set(texts.flatMap(text => text ?? []))].sort((a, b) => a.localeCompare(b, 'en-GB'));

/**
 * The children by what is overdue or due soon, to be narrowed down. Paper has all of them.
 * @param {Row[]} overdue
 * @param {Row[]} soon
 */
export function overdueList(overdue, soon) {
  const rows = [...overdue, ...soon];
  const holders = holdersOf(rows);
  const teams = different(rows.map(row => row.team));
  const table = longTable({
    columns: [{name: 'Child’s ID'}, {name: 'What'}, {name: 'Due'}, {name: 'Days late', numeric: true}, ...holders.columns],
    cells: (/** @type {Row} */ row) => [row.child, row.what, dayInWords(row.due, 'short'), String(row.daysLate ?? ''),
      ...holders.cells(row)],
    labelledby: 'list', list: holders.columns.length > 0 ? 'sg-list sg-list--held' : 'sg-list'});
  const heading = element('h2', {class: 'govuk-heading-m govuk-!-margin-top-4', id: 'list', tabindex: -1});
  const show = element('select', {class: 'govuk-select', id: 'show', change: () => fill()},
    element('option', {value: ''}, 'Everything overdue'),
    ...different(overdue.map(row => row.what)).map(kind => element('option', {value: `what:${kind}`}, kind)),
    soon.length > 0 ? element('option', {value: 'soon'}, 'Due soon') : null);
  const team = element('select', {class: 'govuk-select', id: 'team', change: () => fill()},
    element('option', {value: ''}, 'Every team'), ...teams.map(name => element('option', {value: `team:${name}`}, name)),
    rows.some(row => row.team === null) ? element('option', {value: 'none'}, 'No team in the files') : null);
  const find = element('input', {class: 'govuk-input govuk-input--width-10', id: 'find', type: 'text', autocomplete: 'off',
    spellcheck: 'false', input: () => fill()});

  const fill = () => {
    const isSoon = show.value === 'soon';
    heading.textContent = isSoon ? 'Due in the next 10 working days' : 'Overdue';
    table.show((isSoon ? soon : overdue).filter(row =>
      row.child.toLowerCase().includes(find.value.trim().toLowerCase())
        && (!show.value.startsWith('what:') || row.what === show.value.slice(5))
        && (team.value === '' || (team.value === 'none' ? row.team === null : row.team === team.value.slice(5)))),
    isSoon ? ', the next one due first' : ', the longest overdue first');
  };
  if (overdue.length === 0)
    show.value = 'soon';
  fill();
  const print = () => {
    if (heading.isConnected)
      table.showAll();
    else
      removeEventListener('beforeprint', print);
  };
  addEventListener('beforeprint', print);

  return {
    node: element('div', {}, heading,
      element('div', {class: 'sg-filter sg-screen'},
        element('div', {class: 'govuk-form-group'}, element('label', {class: 'govuk-label', for: 'show'}, 'Show'), show),
        teams.length > 0
          ? element('div', {class: 'govuk-form-group'}, element('label', {class: 'govuk-label', for: 'team'}, 'Team'), team) : null,
        element('div', {class: 'govuk-form-group'}, element('label', {class: 'govuk-label', for: 'find'}, 'Find a child’s ID'), find)),
      table.node),
    /** @param {'' | 'soon'} which */
    choose(which) {
      show.value = which;
      fill();
    },
  };
}
