// SPDX-License-Identifier: LGPL-2.1-or-later
// One list of what is due across several saved records.
import {dangerCard} from '../answer.js';
import {markOutOfDate} from '../busy.js';
import {clicksIn} from '../clicks.js';
import {rememberDanger} from '../danger-memory.js';
import {dangerIn, mostCertain} from '../danger.js';
import {button, element, paragraph} from '../elements.js';
import {showErrors} from '../error-summary.js';
import {saveWorkbook} from '../files.js';
import {count} from '../long-table.js';
import {Rejected} from '../records/area-record.js';
import {dueList, rowsOf} from '../records/due-list.js';
import {namedEntryNotes, namedTitles} from '../records/named-entries.js';
import {fileName, lastSaved, listDue, saveCalendar} from '../records/parts.js';
import {loadRecord} from '../records/record-screen.js';
import {savedFilesField} from '../records/saved-files-field.js';
import {hasChanged, keepReadersPlace} from '../refresh.js';
import {missingRulesNote} from '../rules/saved-with.js';
import {isUnsaved} from '../typing.js';

/** @typedef {import('../types').Opened & {name: string, file: string, opened: import('../types').Answers}} Listed `opened` is as the file had them */
/** @typedef {{listed: Listed, record: import('../records/area-record.js').AreaRecord, danger?: import('../types').Summary | null}} Row */

const TITLE = 'What is due across your records';
const MAX_FILES = 1000;
// An agency's printout leaves this class out, because it can name records that are not on that agency's list.
const FOR_EVERYONE = 'sg-for-everyone';

/** @type {Listed[]} */
let listed = [];
/** @type {{file: File, read(file: File): Promise<Omit<Listed, 'file' | 'opened'> | string>}[]} */
const waiting = [];
/** @type {Map<string, {file: File, reason: string}>} the files that could not be opened, by name */
const unread = new Map();
const choice = {owner: ''};
const chosenOwner = () => choice.owner || null;

export const listedAnswers = () => listed.map(one => one.answers);

/** @param {import('../types').Answers} answers */
export const isListed = answers => listedAnswers().includes(answers);

/**
 * Puts a listed record back as it was opened or last saved, once somebody has deleted their changes to it.
 * @param {import('../types').Answers} answers
 */
export function undoListedChanges(answers) {
  for (const one of listed.filter(other => other.answers === answers)) {
    const record = lastSaved(answers);
    one.opened = record ? {record} : one.opened;
    one.answers = {...one.opened};
  }
}

/**
 * The files are read when the screen is next shown.
 * @param {File[]} files
 * @param {typeof waiting[0]['read']} read
 */
export function addToList(files, read) {
  waiting.push(...files.map(file => ({file, read})));
}

/**
 * Files from different folders can have the same name.
 * @param {Omit<Listed, 'file' | 'opened'>} opened
 * @param {string} name
 */
function add(opened, name) {
  if (listed.some(one => one.file === name && one.answers.record === opened.answers.record))
    return;
  const names = new Set(listed.map(one => one.file));
  let file = name;
  for (let number = 2; names.has(file); number++)
    file = `${name} (${number})`;
  listed.push({...opened, file, opened: {...opened.answers}});
}

/** Reads the files that are waiting, and returns any errors. */
async function readWaiting() {
  const files = waiting.splice(0);
  const errors = [];
  if (listed.length + files.length > MAX_FILES)
    return [`You can open up to ${count(MAX_FILES)} records at a time. Choose fewer files.`];
  for (const {file, read} of files) {
    const opened = await read(file);
    unread.delete(file.name);
    if (typeof opened === 'string')
      unread.set(file.name, {file, reason: opened});
    else if (!opened.answers.record)
      errors.push(`“${file.name}” is not a record with due dates. Open it by itself from the start page.`);
    else
      add(opened, file.name);
  }
  return errors;
}

/** The library gets the unreadable files too, so that the spreadsheet and the calendar name them. */
const listFiles = () => [...listed.map(one => new File([String(one.answers.record)], one.file)), ...[...unread.values()].map(one => one.file)];

/**
 * A converted file had no reference, so it could be a copy of any record of its kind and area.
 * @param {Row[]} rows
 */
function warnOfConverted(rows) {
  /** @param {Row} row */
  const group = ({record}) => `${record.kind} ${record.area}`;
  return [...new Set(rows.filter(row => row.listed.isConverted).map(group))]
    .map(name => rows.filter(row => group(row) === name).map(row => `“${row.listed.file}”`)).filter(names => names.length > 1)
    .map(names => `These files may be different copies of one case, so check any step that is shown as due: ${names.join(', ')}.`);
}

/** @param {Row} row @param {string} area @param {string} kind @param {string} id */
const isRecord = ({record}, area, kind, id) => record.id === id && record.kind === kind && record.area === area;

/**
 * Returns the record's summary if it reports danger.
 * @param {Row} row
 * @param {any} answer
 */
async function findDanger(row, {alarms}) {
  if (!alarms.some((/** @type {any} */ alarm) => isRecord(row, alarm.area, alarm.record_kind, alarm.record_id)))
    return null;
  const {summary} = await row.record.evaluate({'with-checklist': false, 'with-tables': false});
  return summary.danger ? {...summary, safety_notices: [`This is about the record ${row.record.id}.`, ...summary.safety_notices]} : null;
}

/**
 * Returns a note for each entry that the records' tasks, warnings or danger name by id.
 * @param {Row[]} rows
 * @param {any} answer
 */
async function explainIds(rows, {tables: [table], row_inputs: inputs}) {
  /** @type {Map<Listed, string[]>} */
  const texts = new Map(rows.map(row => [row.listed, []]));
  for (const [place, {name}] of table.rows.entries())
    texts.get(listed[inputs?.[place]])?.push(name);
  const notes = await Promise.all(rows.map(async ({listed: one, record, danger}) =>
    namedEntryNotes(await namedTitles(record, [...texts.get(one) ?? [], danger && dangerCard(danger)]), `${one.name} ${record.id}`)));
  return notes.flat();
}

/**
 * @param {import('../types').Tools} tools
 * @returns {import('../types').Screen}
 */
export function records(tools) {
  const page = element('div', {});
  const loading = element('p', {class: 'govuk-body', id: 'loading'}, 'Loading your records. This can take a few seconds.');
  const node = element('div', {class: 'sg-record'}, element('h1', {class: 'govuk-heading-l', tabindex: -1}, TITLE), loading, page);
  let latest = 0;
  /** @type {any} the library's answer that is on the screen */
  let shown = null;
  const clicked = clicksIn(node);
  const ask = () => listDue(listFiles(), {'with-tables': true}, tools);

  /** @param {Row} row @param {string} [about] */
  const link = ({listed: {screen, answers, name}, record}, about) => element('button',
    {type: 'button', class: 'sg-link', click: () => tools.go(screen, answers)}, `${name} ${record.id}`,
    about ? element('span', {class: 'govuk-visually-hidden'}, `: ${about}`) : null);

  /** @param {Row} row */
  const recordItem = row => element('li', {}, link(row), `, ${row.record.areaName} (${row.listed.file}) `,
    isUnsaved(row.listed.answers) ? element('strong', {class: 'sg-tag'}, 'Not saved') : null);

  async function saveSpreadsheet() {
    const owner = chosenOwner();
    const {workbook} = await listDue(listFiles(), {'with-workbook': true, owner}, tools);
    saveWorkbook(fileName(['what-is-due', owner], 'xlsx', tools), workbook);
  }

  function closeAll() {
    if (listedAnswers().some(answers => isUnsaved(answers)) && !confirm('Some records have changes that you have not saved. Are you sure you want to close them?'))
      return;
    tools.closeCases(listedAnswers());
    listed = [];
    unread.clear();
    draw().catch(tools.fail);
  }

  /**
   * @param {Row[]} rows
   * @param {any} answer
   */
  async function results(rows, answer) {
    const tasks = rowsOf(answer);
    const missing = answer.unreadable.map((/** @type {{source: string}} */ one) => `“${one.source}”`);
    const warnings = answer.warnings.filter((/** @type {{stalled?: boolean}} */ one) => !one.stalled)
      .map((/** @type {{record: string, message: string}} */ one) => `${one.record}: ${one.message}`);
    /** @type {import('../records/due-list.js').Link} */
    const linkTask = task => {
      // Two files can have one reference.
      const row = rows.find(one => one.listed === listed[task.input ?? -1]);
      return row ? link(row, task.name) : document.createTextNode(task.record);
    };
    return [
      element('p', {class: 'govuk-body-l', id: 'answer'}, answer.summary.headline),
      ...answer.summary.notices.length > 0 ? [paragraph(answer.summary.notices.join(' '))] : [],
      ...[...missing.length > 0 ? [`More may be due in the files that could not be read: ${missing.join(', ')}.`] : [],
        ...warnings].map(text => paragraph(text, 'sg-note')),
      element('div', {class: FOR_EVERYONE}, ...await explainIds(rows, answer)),
      ...warnOfConverted(rows).map(text => paragraph(text, `sg-note ${FOR_EVERYONE}`)),
      ...rows.flatMap(row => missingRulesNote(row.record) ?? []),
      element('div', {class: 'sg-buttons'},
        button('Save the spreadsheet', () => saveSpreadsheet().catch(tools.fail)),
        button(tasks.some(task => task.due) ? 'Add to my calendar' : 'Update my calendar',
          () => saveCalendar(listFiles(), rows.length === 1 ? rows[0].record.id : null, tools, chosenOwner()).catch(tools.fail)),
        button('Print', tools.print), button('Close these records', closeAll)),
      ...await dueList(answer, owner => listDue(listFiles(), {'with-tables': true, owner}, tools), linkTask, choice, tools.fail),
      element('h2', {class: `govuk-heading-m ${FOR_EVERYONE}`}, 'Records in this list'),
      element('ul', {class: `govuk-list govuk-body-s ${FOR_EVERYONE}`, id: 'other-records'}, ...rows.map(recordItem)),
    ];
  }

  /** @param {any} [refreshed] a newer answer about the same files */
  async function draw(refreshed) {
    const mine = ++latest;
    markOutOfDate(page, true);
    loading.hidden = page.hasChildNodes();
    const errors = [...await readWaiting(), ...[...unread.values()].map(one => one.reason)];
    const answer = refreshed ?? (listed.length > 0 ? await ask() : null);
    /** @type {Row[]} */
    const rows = [];
    /** @type {(import('../types').Summary | null)[]} */
    const dangers = [];
    if (mine !== latest)
      return;
    for (const one of listed) {
      try {
        const row = answer.copies.includes(one.file) ? null : {listed: one, record: await loadRecord(tools, one.answers)};
        dangers.push(row && await findDanger(row, answer));
        rows.push(...row ? [{...row, danger: dangers.at(-1)}] : []);
      } catch (error) {
        if (!(error instanceof Rejected))
          throw error;
        // One record that cannot be read must not hide the others.
        errors.push(`“${one.file}” is not in the list: ${error.message}`);
        dangers.push(dangerIn(error));
      }
      rememberDanger(one.answers, 'records', dangers.at(-1) ?? null);
      if (mine !== latest)
        return;
    }
    const content = rows.length > 0 ? await results(rows, answer) : [paragraph('Open the records that you saved from this page to see what is due.')];
    await clicked();
    if (mine !== latest)
      return;
    const replace = () => {
      markOutOfDate(page, false);
      loading.hidden = true;
      page.replaceChildren(...content, savedFilesField(tools, rows.length > 0 ? 'Add more records' : 'Choose your saved records'));
      tools.showDanger(mostCertain(dangers));
    };
    if (refreshed)
      keepReadersPlace(node, replace);
    else
      replace();
    shown = answer;
    showErrors(errors.map(text => ({text})), {focus: !refreshed});
    // Without a list, there is no button that would close these.
    if (rows.length === 0)
      unread.clear();
  }

  async function refresh() {
    const mine = latest;
    if (!shown || page.hasAttribute('aria-busy'))
      return;
    const answer = await ask();
    if (mine !== latest)
      return;
    if (hasChanged(shown, answer))
      await draw(answer);
    else
      Object.assign(shown, answer);
  }

  return {node, title: TITLE, ready: Promise.resolve(), refresh, answeredAt: () => shown?.at, enter: () => draw().catch(tools.fail), close() {
    latest++;
  }};
}
