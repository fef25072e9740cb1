// SPDX-License-Identifier: LGPL-2.1-or-later
import {element} from './elements.js';
import {laterSaver} from './caseload-save.js';
import {dayInWords} from './days.js';
import {count, longTable} from './long-table.js';
import {saveFile} from './record.js';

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
 * Saves the library's CSV file for a list, and returns what to say about it.
 * @param {string} name
 * @param {string} csv
 */
export function saveList(name, csv) {
  saveFile(name, `\uFEFF${csv}`, 'text/csv');
  return 'The list contains information about children. Keep it secure.';
}

/**
 * Keeps the lines for the chosen rows. The headings, and any line about unchecked work, come before all the rows.
 * @param {string} csv
 * @param {Row[]} all
 * @param {Set<Row>} chosen
 */
function filterLines(csv, all, chosen) {
  const lines = csv.split('\r\n').slice(0, -1);
  const first = lines.length - all.length;
  return lines.filter((_, place) => place < first || chosen.has(all[place - first])).map(line => `${line}\r\n`).join('');
}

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
    element('option', {value: ''}, 'All teams'), ...teams.map(name => element('option', {value: `team:${name}`}, name)),
    rows.some(row => row.team === null) ? element('option', {value: 'none'}, 'No team recorded') : null);
  const find = element('input', {class: 'govuk-input govuk-input--width-10', id: 'find', type: 'text', autocomplete: 'off',
    spellcheck: 'false', input: () => fill()});

  const narrowed = element('p', {class: 'govuk-body sg-onlyprint'});
  const said = element('p', {class: 'govuk-body sg-screen', role: 'status'});
  let chosen = overdue;

  // The filters can change while the library makes the file.
  const prepare = async () => {
    const isSoon = show.value === 'soon';
    const wanted = new Set(chosen);
    const answer = await again({csv: isSoon ? 'due_soon' : 'overdue'});
    return answer && {name: `${isSoon ? 'due-soon' : 'overdue-filtered'}-${date}.csv`,
      csv: filterLines(answer.csv, isSoon ? soon : overdue, wanted)};
  };

  const fill = () => {
    const isSoon = show.value === 'soon';
    const all = isSoon ? soon : overdue;
    const id = find.value.trim();
    const what = show.value.startsWith('what:') ? show.value.slice(5) : null;
    heading.textContent = isSoon ? 'Due in the next 10 working days' : 'Overdue';
    chosen = all.filter(row => row.child.toLowerCase().includes(id.toLowerCase()) && (what === null || row.what === what)
      && (team.value === '' || (team.value === 'none' ? row.team === null : row.team === team.value.slice(5))));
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
