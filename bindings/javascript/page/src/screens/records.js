// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
// One list of what is due across several saved records.
import {markOutOfDate} from '../busy.js';
import {rememberDanger} from '../danger-memory.js';
import {dangerIn, mostCertain} from '../danger.js';
import {dayInWords} from '../days.js';
import {button, element, paragraph} from '../elements.js';
import {showErrors} from '../error-summary.js';
import {isUnsaved} from '../unsaved.js';
import {count, counted} from '../long-table.js';
import {AreaRecord, Rejected} from '../records/area-record.js';
import {saveCalendar} from '../records/parts.js';
import {loadRecord} from '../records/record-screen.js';
import {savedFilesField} from '../records/saved-files-field.js';
import {capitalised} from '../records/step-fields.js';
import {missingRulesNote} from '../rules/saved-with.js';

/** @typedef {import('../types').Opened & {name: string, file: string}} Listed */
/** @typedef {import('../records/types').ChecklistItem} Task */
/** @typedef {{listed: Listed, record: AreaRecord, summary: import('../types').Summary, due: import('../records/types').Clock[], tasks: Task[]}} Row */

const TITLE = 'What is due across your records';
const MAX_FILES = 1000;
// The values of `urgency` that cannot wait.
const URGENT = ['now', 'today'];

/** @type {Listed[]} */
let listed = [];
/** @type {{file: File, read(file: File): Promise<Omit<Listed, 'file'> | string>}[]} */
const waiting = [];
/** @type {Map<string, string>} why each file could not be opened, by its name */
const unread = new Map();

export const listedAnswers = () => listed.map(one => one.answers);

/** @param {import('../types').Answers} answers */
export const isListed = answers => listedAnswers().includes(answers);

/**
 * The files are read when the screen is next shown.
 * @param {File[]} files
 * @param {typeof waiting[0]['read']} read
 */
export function addToList(files, read) {
  waiting.push(...files.map(file => ({file, read})));
}

/**
 * Adds a record to the list. Each save makes a new file, so a folder often has earlier versions of the same record.
 * @param {Listed} added
 * @returns {string | null} which file was left out
 */
function keepLatest(added) {
  /** @param {Listed} one */
  const events = one => String(one.answers.record).trimEnd().slice(0, -']}'.length);
  const same = listed.find(one => events(one).startsWith(events(added)) || events(added).startsWith(events(one)));
  if (!same) {
    listed.push(added);
    return null;
  }
  const [earlier, later] = events(added).length > events(same).length ? [same, added] : [added, same];
  listed[listed.indexOf(same)] = later;
  return earlier.file === later.file ? null : `“${earlier.file}” is left out, because “${later.file}” has the same record with all its entries.`;
}

/** Reads the files that are waiting. */
async function readWaiting() {
  const files = waiting.splice(0);
  /** @type {{errors: string[], notes: string[]}} */
  const found = {errors: [], notes: []};
  if (listed.length + files.length > MAX_FILES)
    return {...found, errors: [`You can open up to ${count(MAX_FILES)} records at a time. Choose fewer files.`]};
  for (const {file, read} of files) {
    const opened = await read(file);
    unread.delete(file.name);
    if (typeof opened === 'string')
      unread.set(file.name, opened);
    else if (!opened.answers.record)
      found.errors.push(`“${file.name}” is not a record with due dates. Open it by itself from the start page.`);
    else
      found.notes.push(...[keepLatest({...opened, file: file.name}) ?? []].flat());
  }
  return found;
}

/**
 * Returns a warning for each set of files that may be copies of one case. An older copy can list a finished step as overdue.
 * @param {Row[]} rows
 */
function possibleCopies(rows) {
  /** @type {Map<string, string[]>} */
  const files = new Map();
  /** @param {Row} row */
  const group = ({record}) => `${record.kind} ${record.area}`;
  // A converted file had no reference, so it could be any record of its kind and area.
  const withConverted = new Set(rows.filter(row => row.listed.isConverted).map(group));
  for (const row of rows) {
    const key = withConverted.has(group(row)) ? group(row) : `${group(row)} ${row.record.id}`;
    files.set(key, [...files.get(key) ?? [], `“${row.listed.file}”`]);
  }
  return [...files.values()].filter(names => names.length > 1).map(names =>
    `These files may be different copies of one case, so check any step that is shown as due: ${names.join(', ')}.`);
}

const overdueTag = () => element('strong', {class: 'sg-tag sg-tag--overdue'}, 'Overdue');

/** @param {import('../records/types').Clock} clock */
function stateOf({overdue, state, left, slack}) {
  if (overdue)
    return overdueTag();
  if (state === 'running' && left && slack > 0)
    return `${left} left`;
  return state === 'past-suggested' ? 'Past the suggested date' : left ?? '';
}

/**
 * The steps that have a time but no later date. A step for now has no timescale, so the due dates do not include it.
 * @param {Row} row
 * @param {string} today
 */
const currentSteps = ({summary}, today) => summary.steps.filter(({by, due, hidden}) => by && !hidden && (!due || due <= today));

/**
 * The open tasks that the due dates do not show, because they have no timescale or share one.
 * @param {Task[]} checklist
 * @param {Row['due']} due
 */
function otherTasks(checklist, due) {
  const shown = new Set(due.map(clock => clock.checklist_id));
  return checklist.filter(({id, state}) => ['due', 'overdue'].includes(state) && !shown.has(id));
}

/** @param {AreaRecord} record */
async function evaluate(record) {
  const {summary, result, checklist = []} = await record.evaluate({'with-checklist': true, 'with-tables': false});
  return {summary, due: result.due, tasks: otherTasks(checklist, result.due)};
}

/**
 * Applies what the records say about each other, such as a meeting's matters arising.
 * @param {Row[]} rows
 * @returns {Promise<string[]>} any error
 */
async function updateRows(rows) {
  const linked = rows.filter(row => row.record.kind !== 'concern');
  try {
    const copies = linked.length > 1 ? await AreaRecord.readTogether(linked.map(row => row.record)) : [];
    for (const [index, copy] of copies.entries()) {
      if (copy.text !== linked[index].record.text)
        Object.assign(linked[index], await evaluate(copy));
    }
    return [];
  } catch (error) {
    if (!(error instanceof Rejected))
      throw error;
    return [`The list leaves out matters arising: ${error.message}`];
  }
}

/**
 * A step can be for today although the answer as a whole is not urgent.
 * @param {Row} row
 */
const isUrgent = ({summary}) => [summary, ...summary.steps].some(({urgency}) => URGENT.includes(urgency ?? ''));

/**
 * @param {import('../types').Tools} tools
 * @returns {import('../types').Screen}
 */
export function records(tools) {
  const page = element('div', {class: 'sg-narrow'});
  const node = element('div', {class: 'sg-record'}, element('h1', {class: 'govuk-heading-l', tabindex: -1}, TITLE), page);
  const today = () => tools.now().slice(0, 10);
  let latest = 0;

  /** @param {Row} row @param {string} [about] */
  const link = ({listed: {screen, answers, name}, record}, about) => element('button',
    {type: 'button', class: 'sg-link', click: () => tools.go(screen, answers)}, `${name} ${record.id}`,
    about ? element('span', {class: 'govuk-visually-hidden'}, `: ${about}`) : null);

  /** @param {Row} row */
  const recordItem = row => element('li', {}, element('div', {}, link(row), `, ${row.record.areaName} `,
    isUnsaved(row.listed.answers) ? element('strong', {class: 'sg-tag'}, 'Not saved') : null,
    element('span', {class: 'sg-small'}, `${row.summary.headline}${row.summary.provisional ? ' (provisional)' : ''}`),
    ...currentSteps(row, today()).map(step => element('span', {class: 'sg-small'},
      element('strong', {}, `${capitalised(String(step.by))}: `), step.do, step.who ? ` Who: ${step.who}` : ''))));

  /** @param {{row: Row, clock: import('../records/types').Clock}} entry */
  const dueItem = ({row, clock}) => element('li', {}, element('div', {},
    element('strong', {}, `${clock.due ? dayInWords(clock.due, 'short') : 'No fixed date'}: `), clock.name,
    element('span', {class: 'sg-small'}, link(row, clock.name), clock.holder_name ? `. Who: ${clock.holder_name}` : '', `. Timescale: ${clock.limit}`)),
  element('div', {}, stateOf(clock)));

  /** @param {{row: Row, task: Task}} entry */
  const taskItem = ({row, task}) => element('li', {}, element('div', {},
    task.due ? element('strong', {}, `${dayInWords(task.due, 'short')}${task.suggested ? ' (suggested)' : ''}: `) : null, task.to_do_label,
    element('span', {class: 'sg-small'}, link(row, task.name), task.who ? `. Who: ${task.who}` : '')),
  element('div', {}, task.state === 'overdue' ? overdueTag() : ''));

  /** @param {string} title @param {string} id @param {Node[]} items */
  const section = (title, id, items) => items.length === 0 ? [] : [element('h2', {class: 'govuk-heading-m'}, title),
    element('ul', {class: 'sg-entries govuk-body', id}, ...items)];

  function closeAll() {
    if (listedAnswers().some(isUnsaved) && !confirm('Some records have changes that you have not saved. Are you sure you want to close them?'))
      return;
    tools.closeCases(listedAnswers());
    listed = [];
    unread.clear();
    draw().catch(tools.fail);
  }

  /**
   * @param {Row[]} rows
   * @param {string[]} missing the names of the files that could not be read
   * @param {Row['listed']} [inDanger] the record whose summary is shown above the list
   */
  function results(rows, missing, inDanger) {
    // A step without a fixed date is one that cannot wait.
    const due = rows.flatMap(row => row.due.map(clock => ({row, clock})))
      .sort((a, b) => (a.clock.due ?? '').localeCompare(b.clock.due ?? ''));
    const urgent = [...rows.filter(row => row.summary.danger), ...rows.filter(row => !row.summary.danger && isUrgent(row))];
    const tasks = rows.flatMap(row => row.tasks.map(task => ({row, task})));
    const overdue = due.filter(({clock}) => clock.overdue).length + tasks.filter(({task}) => task.state === 'overdue').length;
    const withSteps = rows.filter(row => row.due.length + row.tasks.length > 0).length;
    const share = withSteps > 0 && withSteps < rows.length ? `${count(withSteps)} of ` : '';
    return [
      element('p', {class: 'govuk-body-l', id: 'answer'}, `${counted(due.length + tasks.length, 'step is', 'steps are')} due in ${share}`
        + `${counted(rows.length, 'record', 'records')}. ${overdue > 0 ? counted(overdue, 'is', 'are') : 'None is'} overdue.`
        + (urgent.length > 0 ? ` ${counted(urgent.length, 'record needs', 'records need')} action today.` : '')),
      ...[...missing.length > 0 ? [`More may be due in the files that could not be read: ${missing.map(name => `“${name}”`).join(', ')}.`] : [],
        ...possibleCopies(rows)].map(text => paragraph(text, 'sg-note')),
      ...rows.flatMap(row => missingRulesNote(row.record, row.listed === inDanger) ?? []),
      element('div', {class: 'sg-buttons'},
        button(due.some(({clock}) => clock.due) ? 'Add to my calendar' : 'Update my calendar',
          () => saveCalendar(rows.map(row => row.record), tools).catch(tools.fail)),
        button('Print', () => window.print()), button('Close these records', closeAll)),
      ...section('Act today', 'urgent', urgent.map(recordItem)),
      ...section('Due dates', 'due-dates', due.map(dueItem)),
      ...section('Other open tasks', 'other-tasks', tasks.map(taskItem)),
      ...section('Other records', 'other-records', rows.filter(row => !urgent.includes(row)).map(recordItem)),
    ];
  }

  async function draw() {
    const mine = ++latest;
    markOutOfDate(page, true);
    const {errors, notes} = await readWaiting();
    /** @type {Row[]} */
    const rows = [];
    const dangers = [];
    const missing = [...unread.keys()];
    errors.push(...unread.values());
    for (const one of listed) {
      try {
        const record = await loadRecord(tools, one.answers);
        const {summary, due, tasks} = await evaluate(record);
        rows.push({listed: one, record, summary, due, tasks});
        dangers.push(summary.danger ? {...summary, safety_notices: [`This is about the record ${record.id}.`, ...summary.safety_notices]} : null);
      } catch (error) {
        if (!(error instanceof Rejected))
          throw error;
        // One record that cannot be read must not hide the others.
        errors.push(`“${one.file}” is not in the list: ${error.message}`);
        missing.push(one.file);
        dangers.push(dangerIn(error));
      }
      rememberDanger(one.answers, 'records', dangers.at(-1) ?? null);
      if (mine !== latest)
        return;
    }
    errors.push(...await updateRows(rows));
    if (mine !== latest)
      return;
    markOutOfDate(page, false);
    const danger = mostCertain(dangers);
    const inDanger = danger ? listed[dangers.indexOf(danger)] : undefined;
    page.replaceChildren(
      ...rows.length > 0 ? results(rows, missing, inDanger) : [paragraph('Open the records that you saved from this page to see what is due.')],
      ...notes.map(note => paragraph(note)), savedFilesField(tools, rows.length > 0 ? 'Add more records' : 'Choose your saved records'));
    tools.showDanger(danger);
    showErrors(errors.map(text => ({text})));
    // Without a list, there is no button that would close these.
    if (rows.length === 0)
      unread.clear();
  }

  return {node, title: TITLE, ready: Promise.resolve(), enter: () => draw().catch(tools.fail), close() {
    latest++;
  }};
}
