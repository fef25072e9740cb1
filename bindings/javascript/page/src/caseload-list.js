// SPDX-License-Identifier: LGPL-2.1-or-later
import {element} from './elements.js';
import {laterSaver} from './caseload-save.js';
import {dayInWords} from './days.js';
import {count, longTable} from './long-table.js';
import {saveFile} from './record.js';

/** @typedef {import('./caseload-rows.js').Row} Row */

// An option's value is this and then the team's name, which is empty for no team.
const TEAM = 'team:';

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
 * Saves the library's CSV file for a list, and returns what to say about it.
 * @param {string} name
 * @param {string} csv
 */
export function saveList(name, csv) {
  saveFile(name, `\uFEFF${csv}`, 'text/csv');
  return 'The list contains information about children. Keep it secure.';
}

/** @typedef {{child?: string, team?: string, duty?: string}} Filter as in the library's `csv-filter` */

/**
 * Returns whether a row is shown. The screen follows each key at once, whereas the library has to read the files again.
 * @param {Filter} filter
 * @returns {(row: Row) => boolean}
 */
const isShownBy = ({child = '', team, duty}) => row => row.child.toLowerCase().includes(child.toLowerCase())
  && (team === undefined || (row.team ?? '') === team) && (duty === undefined || row.duty === duty);

/**
 * The children by what is overdue or due soon, to be narrowed down.
 * @param {Row[]} overdue
 * @param {Row[]} soon
 * @param {string} date of the position, for the names of saved files
 * @param {(options: object) => Promise<any>} again asks about the same files and date, with more options
 */
export function overdueList(overdue, soon, date, again) {
  const rows = [...overdue, ...soon];
  const holders = holdersOf(rows);
  const teams = different(rows.map(row => row.team));
  const table = longTable({
    columns: [{name: 'Child’s ID'}, {name: 'Duty'}, {name: 'Due', day: true}, {name: 'Days late', numeric: true}, ...holders.columns],
    cells: (/** @type {Row} */ row) => [row.child, row.what, dayInWords(row.due, 'short'), String(row.daysLate ?? ''),
      ...holders.cells(row)],
    labelledby: 'list', list: holders.columns.length > 0 ? 'sg-list sg-list--held' : 'sg-list'});
  const heading = element('h2', {class: 'govuk-heading-m govuk-!-margin-top-4', id: 'list', tabindex: -1});
  const show = element('select', {class: 'govuk-select', id: 'show', change: () => fill()},
    element('option', {value: ''}, 'All overdue work'),
    ...different(overdue.map(row => row.what)).map(kind => element('option', {value: `what:${kind}`}, kind)),
    soon.length > 0 ? element('option', {value: 'soon'}, 'Due soon') : null);
  const team = element('select', {class: 'govuk-select', id: 'team', change: () => fill()},
    element('option', {value: ''}, 'All teams'), ...teams.map(name => element('option', {value: TEAM + name}, name)),
    rows.some(row => row.team === null) ? element('option', {value: TEAM}, 'No team recorded') : null);
  const find = element('input', {class: 'govuk-input govuk-input--width-10', id: 'find', type: 'text', autocomplete: 'off',
    spellcheck: 'false', input: () => fill()});

  const narrowed = element('p', {class: 'govuk-body sg-onlyprint'});
  const said = element('p', {class: 'govuk-body sg-screen', role: 'status'});

  /** @returns {Filter} */
  const readFilter = () => {
    const duty = overdue.find(row => `what:${row.what}` === show.value)?.duty;
    return {child: find.value.trim(), ...team.value ? {team: team.value.slice(TEAM.length)} : {}, ...duty ? {duty} : {}};
  };

  // The filters can change while the library makes the file.
  const prepare = async () => {
    const isSoon = show.value === 'soon';
    const answer = await again({'csv': isSoon ? 'due_soon' : 'overdue', 'csv-filter': readFilter()});
    return answer && {name: `${isSoon ? 'due-soon' : 'overdue-filtered'}-${date}.csv`, csv: answer.csv};
  };

  const fill = () => {
    const isSoon = show.value === 'soon';
    const all = isSoon ? soon : overdue;
    const id = find.value.trim();
    const what = show.value.startsWith('what:') ? show.value.slice(5) : null;
    heading.textContent = isSoon ? 'Due in the next 10 working days' : 'Overdue';
    const chosen = all.filter(isShownBy(readFilter()));
    table.show(chosen, isSoon ? ', earliest due date first' : ', most overdue first');
    // Paper has no controls from which to see that children are left out.
    narrowed.textContent = chosen.length === all.length ? '' : `Filtered to ${count(chosen.length)} of ${count(all.length)}: ${
      [what, team.value && team.selectedOptions[0].text, id && `IDs containing “${id}”`].filter(Boolean).join('; ')}.`;
  };
  if (overdue.length === 0)
    show.value = 'soon';
  fill();

  return {
    node: element('div', {}, heading,
      element('div', {class: 'sg-filter sg-screen'},
        element('div', {class: 'govuk-form-group'}, element('label', {class: 'govuk-label', for: 'show'}, 'Show'), show),
        teams.length > 0
          ? element('div', {class: 'govuk-form-group'}, element('label', {class: 'govuk-label', for: 'team'}, 'Team'), team) : null,
        element('div', {class: 'govuk-form-group'}, element('label', {class: 'govuk-label', for: 'find'}, 'Search by child’s ID'), find)),
      narrowed, table.node,
      element('div', {class: 'sg-buttons sg-screen'},
        laterSaver('Save the filtered list', said, prepare, ({name, csv}) => saveList(name, csv))),
      said),
    /** @param {'' | 'soon'} which */
    choose(which) {
      show.value = which;
      team.value = find.value = '';
      fill();
    },
  };
}
