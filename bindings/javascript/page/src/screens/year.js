// SPDX-License-Identifier: LGPL-2.1-or-later
// Overdue and upcoming work in the business unit's files.
import {button, details, element} from '../elements.js';
import {DOCX, saveBase64, saveWorkbook} from '../files.js';
import {namedInFaults} from '../office/named-entries.js';
import {office} from '../office/office.js';
import {fill, labelled} from '../office/parts.js';
import {conflictingAnswers, givenAnswers, questionsForm} from '../office/questions.js';
import {areaField, officeArea, officeScreen} from '../office/screen.js';
import {fullTable} from '../office/table.js';
import {dangerOf, listsOf, overviewOf} from '../office/year-result.js';
import {saveFile} from '../record.js';

/** @typedef {import('../../../../node/index').Year} Year */
/** @typedef {import('../types').Tools} Tools */

/** @param {Tools} tools */
const today = tools => tools.now().slice(0, 10);

/**
 * Asks the library about the open files.
 * @param {Tools} tools
 * @param {object} [more]
 */
function ask(tools, more = {}) {
  const {on, owner, group} = office.chosen;
  const options = Object.entries({on: on || today(tools), today: today(tools), policy: officeArea(tools), owner, group})
    .filter(([, value]) => value);
  return tools.year(office.files(), {...Object.fromEntries(options), unread: office.unread, ...more});
}

/**
 * An owner or group is no longer valid once the files that name it have gone.
 * @param {Tools} tools
 */
async function askWithValidFilters(tools) {
  const answer = await ask(tools);
  if (!['unknown-actor', 'unknown-body'].includes(answer.error?.code))
    return answer;
  office.chosen.owner = office.chosen.group = '';
  return ask(tools);
}

/**
 * @param {'owner' | 'group' | 'table'} name
 * @param {string} label
 * @param {() => void} changed
 */
function chooser(name, label, changed) {
  /** @type {HTMLSelectElement} */
  const select = element('select', {class: 'govuk-select', id: name, change: () => {
    office.chosen[name] = select.value;
    changed();
  }});
  return {
    node: labelled(label, select),
    /** @param {string[][]} options each has a value and a label */
    offer(options) {
      select.replaceChildren(...options.map(([value, text]) => element('option', {value}, text)));
      select.value = office.chosen[name];
    },
  };
}

/**
 * @param {Tools} tools
 * @param {() => void} changed
 */
function filters(tools, changed) {
  const date = element('input', {class: 'govuk-input', id: 'on', type: 'date', max: '9999-12-31', change: () => {
    // A year that is still being typed passes through 0002 and 0020.
    if (date.value >= '1900') {
      office.chosen.on = date.value;
      changed();
    }
  }});
  const owner = chooser('owner', 'Owner', changed);
  const group = chooser('group', 'Group', changed);
  const area = element('div', {});
  const node = details('Change the date, owner, group or area',
    element('div', {class: 'sg-filter'}, labelled('Show the position on', date), owner.node, group.node), area);
  node.classList.add('sg-screen');
  return {
    node,
    makeFields: () => fill(area, areaField(tools, changed)),
    /** @param {Year | null} answer */
    show(answer) {
      const {owners, groups} = answer?.choices ?? {owners: [], groups: []};
      if (document.activeElement !== date)
        date.value = office.chosen.on || today(tools);
      owner.offer([['', 'All owners'], ...owners.map(name => [name, name])]);
      group.offer([['', 'All groups'], ...groups.map(name => [name, name])]);
    },
  };
}

/**
 * Returns a function that makes a button to save a file.
 * @param {Tools} tools
 * @param {(error: any) => void} showError
 */
const saver = (tools, showError) =>
  /** @param {string} label @param {() => [string, object]} describe returns the start of the file's name, and what to ask for */
  (label, describe) => button(label, () => {
    const [start, request] = describe();
    const {on, owner, group} = office.chosen;
    const name = [start, owner, group, on || today(tools)].filter(Boolean).join('-');
    ask(tools, request).then(({error, workbook, docx, csv, html}) => {
      if (error)
        showError(error);
      else if (workbook)
        saveWorkbook(`${name}.xlsx`, workbook);
      else if (docx)
        saveBase64(`${name}.docx`, docx, DOCX);
      else if (csv)
        saveFile(`${name}.csv`, csv.replace(/^\uFEFF?/, '\uFEFF'), 'text/csv');
      else
        saveFile(`${name}.html`, html, 'text/html');
    }).catch(tools.fail);
  });

/**
 * @param {Tools} tools
 * @param {(error: any) => void} showError
 */
async function saveBlankWorkbook(tools, showError) {
  const answer = await tools.year([], {on: today(tools), new: true});
  if (answer.error)
    showError(answer.error);
  else
    saveWorkbook(`partnership-records-${today(tools)}.xlsx`, answer.workbook);
}

/** @param {Tools} tools */
export const year = tools => officeScreen(tools, ({refresh, showError}) => {
  /** @type {Year | null} */
  let shown = null;
  const saveButton = saver(tools, showError);
  const [overview, lists, table] = [element('div', {}), element('div', {}), element('div', {})];
  const showTable = () => fill(table, shown && fullTable(shown.tables[office.chosen.table], 'chosen'));
  const tables = chooser('table', 'Choose a table', showTable);
  const settings = filters(tools, () => refresh());
  const agenda = saveButton('Save the next agenda (Word)', () => ['agenda', {docx: true}]);
  const actions = element('div', {class: 'sg-buttons sg-screen'},
    button('Draft the yearly report', () => {
      office.chosen.period = '';
      tools.go('report');
    }, true),
    saveButton('Save overdue and upcoming work (CSV)', () => ['overdue-and-upcoming', {csv: 'late'}]), agenda,
    button('Print', tools.print));
  const more = details('See other tables, such as attendance and the fund', tables.node, table,
    element('div', {class: 'sg-buttons sg-screen'},
      saveButton('Save this table (CSV)', () => [office.chosen.table, {csv: office.chosen.table}]),
      saveButton('Save all tables (Excel)', () => ['year', {workbook: true}]),
      saveButton('Save a page to print or email', () => ['year', {html: true}])));
  const blank = button('No workbook yet? Save a blank one', () => saveBlankWorkbook(tools, showError).catch(tools.fail));
  tables.node.classList.add('sg-screen');

  return {
    title: 'Track your partnership’s year',
    introduction: element('p', {class: 'govuk-body-l'}, 'Open your business unit’s files to see what is overdue, and to draft the yearly report.'),
    hint: 'Use the Excel, CSV or Word files that you already keep for actions, meetings, risks, figures or training. '
      + 'You can also add records and answers that you saved from this page.',
    node: element('div', {}, overview, actions, settings.node, lists, more),
    below: blank,
    makeFields: settings.makeFields,
    async ask() {
      const answer = await askWithValidFilters(tools);
      return answer.error ? answer : {...answer, named: await namedInFaults(answer.tables.faults, tools)};
    },
    /** @param {Year & {named: Node[]} | null} answer */
    show(answer) {
      shown = answer;
      blank.hidden = office.records.length > 0;
      actions.hidden = more.hidden = answer === null;
      agenda.hidden = !answer?.agenda;
      settings.show(answer);
      tables.offer(Object.entries(answer?.tables ?? {}).filter(([name]) => name !== 'faults').map(([name, {title}]) => [name, title]));
      showTable();
      fill(overview, ...answer === null ? [] : [...overviewOf(answer), conflictingAnswers(),
        questionsForm(answer.questions, 'The results are provisional until you answer.', () => refresh(true)),
        givenAnswers(today(tools), () => refresh(true))]);
      fill(lists, ...answer === null ? [] : listsOf(answer));
      return answer?.overview.headline ?? null;
    },
    danger: dangerOf,
  };
});
