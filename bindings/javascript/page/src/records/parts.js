// SPDX-License-Identifier: LGPL-2.1-or-later
// Sections that any record screen can use.
import {button, element, paragraph} from '../elements.js';
import {DOCX, saveBase64} from '../files.js';
import {saveFile} from '../record.js';
import {textToSave} from '../rules/saved-with.js';
import {markSaved} from '../typing.js';
import {Rejected} from './area-record.js';

/** @typedef {import('./types').RecordView} RecordView */

/**
 * Returns a file name that every system accepts, such as "minutes-m-1-2026-12-24.docx".
 * @param {(string | null)[]} parts
 * @param {string} ending
 * @param {import('../types').Tools} tools
 */
export function fileName(parts, ending, tools) {
  const today = tools.now().slice(0, 10);
  const name = parts.filter(Boolean).map(part => String(part).slice(0, 60)).join('-').replace(/[^\p{L}\p{N}]+/gu, '-').replace(/^-|-$/g, '');
  return `${name.includes(today) ? name : `${name}-${today}`}.${ending}`;
}

/** @type {WeakMap<import('../types').Answers, string>} */
const savedTexts = new WeakMap();

/**
 * Saves a record in the format that every program with the library reads.
 * @param {import('./area-record.js').AreaRecord} record
 * @param {import('../types').Answers} answers of the record's screen
 * @param {import('../types').Tools} tools
 */
export function saveRecord(record, answers, tools) {
  saveFile(fileName([record.kind, record.id], 'json', tools), `${textToSave(record)}\n`, 'application/json');
  savedTexts.set(answers, record.text);
  markSaved(answers);
}

/**
 * Returns the text of the record as it was last saved from these answers, if it was.
 * @param {import('../types').Answers} answers
 */
export const lastSaved = answers => savedTexts.get(answers);

/**
 * Asks the library for one list of what is due.
 * @param {File[]} files
 * @param {object} options
 * @param {import('../types').Tools} tools
 */
export async function listDue(files, options, tools) {
  const now = tools.now();
  const answer = await tools.listDue(files, {at: now, today: now, found: {}, ...options});
  if (answer.error)
    throw new Rejected(answer);
  return answer;
}

/**
 * Saves the due dates of records as a calendar file.
 * @param {File[]} files
 * @param {string | null} id of the record, if there is only one
 * @param {import('../types').Tools} tools
 * @param {string | null} [owner] the agency whose own calendar it is
 */
export async function saveCalendar(files, id, tools, owner = null) {
  // A calendar program takes the later of two files by its stamp, so that needs its seconds.
  const diary = await listDue(files, {stamp: new Date().toISOString(), icalendar: true, owner}, tools);
  saveFile(fileName(['due-dates', id, owner], 'ics', tools), diary.icalendar, 'text/calendar');
}

/**
 * Returns the button that saves a calendar file, or null. Once nothing is due, the file cancels the earlier dates.
 * @param {RecordView} view
 */
export function calendarButton({record, evaluation: {result, checklist = []}, tools, run}) {
  const save = () => run(() => saveCalendar([new File([record.text], record.id)], record.id, tools));
  if (result.due.some(clock => clock.due) || checklist.some(item => item.due && ['due', 'overdue'].includes(item.state)))
    return button('Add to my calendar', save);
  return checklist.some(item => item.due) || record.events.some(event => event.corrects) ? button('Update my calendar', save) : null;
}

/**
 * @param {Pick<RecordView, 'record' | 'tools'>} view
 * @param {{name: string} & Partial<import('./types').DocumentInfo>} info
 */
export async function saveDocument({record, tools}, info) {
  saveBase64(fileName([info.name, info.to_name ?? null, info.at ? `to ${info.at}` : null, record.id], 'docx', tools), await record.document(info), DOCX);
}

/**
 * The Word documents that can be made from the record, or null.
 * @param {RecordView} view
 */
export function documentsOf(view) {
  const {documents} = view;
  return documents.length === 0 ? null : element('div', {class: 'sg-screen'}, element('h2', {class: 'govuk-heading-m'}, 'Word documents'),
    documents.some(one => one.confidential) ? paragraph('These drafts are confidential. Check each one, and send it securely.') : null,
    element('ul', {class: 'govuk-list govuk-list--spaced'}, ...documents.map(info => element('li', {},
      element('button', {type: 'button', class: 'sg-link', click: () => view.run(() => saveDocument(view, info))},
        `Save: ${info.title}${info.to_name ? ` (${info.to_name})` : ''}`)))));
}
