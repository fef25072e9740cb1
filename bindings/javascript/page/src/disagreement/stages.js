// SPDX-License-Identifier: LGPL-2.1-or-later
// The stages of a disagreement, and what was written at each.
import {dayInWords} from '../days.js';
import {button, element, paragraph} from '../elements.js';
import {dueDate, isOpen} from '../records/checklist.js';
import {saveDocument} from '../records/parts.js';
import {capitalised} from '../records/step-fields.js';
import {idsInSummary} from '../records/tasks.js';

/** @typedef {import('../records/types').RecordView} RecordView */
/** @typedef {import('../records/types').ChecklistItem} ChecklistItem */

const WRITTEN = ['began', 'by', 'challenge', 'wanted', 'responded', 'response', 'outcome'];

/** @param {ChecklistItem} item */
export const isInStage = item => Boolean(item.section) && /^(challenge|response|outcome|stage)\//.test(item.id);

/** @param {ChecklistItem} item */
function task({name, who, due, suggested, state}) {
  return element('span', {class: 'sg-stages__task'}, `${name}${who ? `: ${who}` : ''}${due ? '. ' : ''}`,
    due ? dueDate(due, suggested) : null,
    state === 'overdue' ? element('span', {}, ' ', element('strong', {class: 'sg-tag sg-tag--overdue'}, 'Overdue')) : null);
}

/** @param {string} name @param {ChecklistItem[]} items @param {ReturnType<typeof idsInSummary>} shown the summary's tasks */
function stage(name, items, shown) {
  const open = items.filter(isOpen);
  const ended = items.at(-1)?.done;
  return element('li', {'aria-current': open.length > 0 ? 'step' : null},
    open.length > 0 ? element('span', {}, element('strong', {}, name), ' ',
      element('strong', {class: 'sg-tag sg-tag--confirmed'}, 'Current stage')) : name,
    // The summary may not give a task's date.
    ...open.filter(item => item.due || !shown.has(item.id)).map(task),
    open.length === 0 && ended ? element('span', {class: 'sg-small'}, `Ended on ${dayInWords(ended, 'short')}`) : null);
}

/**
 * Every stage, with the current one marked, or null if the process has none.
 * @param {RecordView} view
 */
export function stagesOf(view) {
  const {checklist, result} = view.evaluation;
  const items = checklist.filter(isInStage);
  const names = [...new Set(items.map(item => String(item.section)))];
  const process = result.dispute?.result.ladder;
  return names.length === 0 ? null : element('section', {'aria-labelledby': 'stages'},
    element('h2', {class: 'govuk-heading-m', id: 'stages'}, 'Stages'),
    process ? paragraph(`Process: ${process}`) : null,
    element('ol', {class: 'sg-stages govuk-body'}, ...names.map(name => stage(name, items.filter(item => item.section === name), idsInSummary(view)))));
}

/**
 * @param {import('../records/types').Table} table
 * @param {import('../records/types').Table['rows'][0]} row
 */
function written({columns}, row) {
  return element('dl', {class: 'sg-facts govuk-body'}, ...columns.filter(({id}) => WRITTEN.includes(id) && row[id]).map(({id, heading, type}) =>
    element('div', {}, element('dt', {}, heading), element('dd', {class: 'sg-typed'},
      type === 'day' ? dayInWords(String(row[id])) : id === 'by' ? capitalised(String(row[id])) : String(row[id])))));
}

/**
 * The challenge and response at each stage, with the latest first, and the Word file.
 * @param {RecordView} view
 */
export function challengeOf(view) {
  const table = view.evaluation.tables.find(({id}) => id === 'stages');
  const rows = [...table?.rows ?? []].reverse();
  const letter = view.documents.find(({name}) => name === 'escalation');
  return !table || rows.length === 0 && !letter ? null : element('section', {'class': 'sg-challenge', 'aria-labelledby': 'challenge'},
    element('h2', {class: 'govuk-heading-m', id: 'challenge'}, 'The written challenge'),
    letter ? element('div', {class: 'sg-screen'}, paragraph('The Word file is a confidential draft. Check it, and send it securely.'),
      button('Save the written challenge as a Word file', () => view.run(() => saveDocument(view, letter)))) : null,
    ...rows.flatMap(row => [row.stage ? element('h3', {class: 'govuk-heading-s'}, `Stage ${row.number}: ${row.stage}`) : null, written(table, row)]));
}
