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

// A line break inside quotes does not end a line.
const CSV_LINE = /(?:"[^"]*"|[^"\r])*\r\n/g;
const INCOMPLETE_LINE = /^"(?<child>(?:[^"]|"")*)","(?<team>(?:[^"]|"")*)","(?:[^"]|"")*","incomplete",/;

/**
 * Returns a cell's text, without the apostrophe that stops a spreadsheet from reading it as a formula.
 * @param {string} cell
 */
const cellText = cell => cell.replaceAll('""', '"').replace(/^'(?=[-=+@])/, '');

/**
 * Keeps the headings, the warning about the whole list, the chosen rows, and the wanted children's work that is not known.
 * @param {string} csv
 * @param {Row[]} all in the order of their lines
 * @param {Set<Row>} chosen
 * @param {(row: Pick<Row, 'child' | 'team'>) => boolean} isWantedChild
 */
function filterLines(csv, all, chosen, isWantedChild) {
  const [headings, ...lines] = csv.match(CSV_LINE) ?? [];
  let place = 0;
  return [headings, ...lines.filter(line => {
    const unknown = INCOMPLETE_LINE.exec(line)?.groups;
    return unknown ? !unknown.child || isWantedChild({child: cellText(unknown.child), team: cellText(unknown.team) || null})
      : chosen.has(all[place++]);
  })].join('');
}

/**
 * Returns whether a child passes the filters by ID and by team.
 * @param {string} id part of an ID
 * @param {string} team the value of an option
 * @returns {(row: Pick<Row, 'child' | 'team'>) => boolean}
 */
const childFilter = (id, team) => row => row.child.toLowerCase().includes(id.toLowerCase())
  && (team === '' || (team === 'none' ? row.team === null : row.team === team.slice(5)));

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
    const isWantedChild = childFilter(find.value.trim(), team.value);
    const answer = await again({csv: isSoon ? 'due_soon' : 'overdue'});
    return answer && {name: `${isSoon ? 'due-soon' : 'overdue-filtered'}-${date}.csv`,
      csv: filterLines(answer.csv, isSoon ? soon : overdue, wanted, isWantedChild)};
  };

  const fill = () => {
    const isSoon = show.value === 'soon';
    const all = isSoon ? soon : overdue;
    const id = find.value.trim();
    const what = show.value.startsWith('what:') ? show.value.slice(5) : null;
    heading.textContent = isSoon ? 'Due in the next 10 working days' : 'Overdue';
    chosen = all.filter(childFilter(id, team.value)).filter(row => what === null || row.what === what);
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
