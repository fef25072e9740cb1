// SPDX-License-Identifier: LGPL-2.1-or-later
// The agencies that were asked for information, and their replies.
import {dayInWords} from '../days.js';
import {button, element, paragraph} from '../elements.js';
import {canRecord, dateOf, isOpen, itemButton, openItem, stateTag} from '../records/checklist.js';
import {saveDocument} from '../records/parts.js';

/** @typedef {import('../records/types').ChecklistItem} ChecklistItem */
/** @typedef {import('../records/types').RecordView} RecordView */
/** @typedef {{item: ChecklistItem, row: import('../records/types').Table['rows'][number]}} Agency */

const REMINDER = 'reminder-sent';
export const REQUEST = 'information-requested';
const RETURN = 'information-received';

/** @param {ChecklistItem} item */
export const isReturn = item => item.act === RETURN && item.subject !== null;

/**
 * The table of returns and the checklist have the same agencies in the same order.
 * @param {RecordView} view
 * @returns {Agency[]}
 */
function listAgencies({evaluation: {checklist, tables}}) {
  const rows = tables.find(table => table.id === 'returns')?.rows ?? [];
  return checklist.filter(isReturn).map((item, index) => ({item, row: rows[index]}));
}

/** @param {RecordView} view */
export function openRequest(view) {
  const schema = view.schemas[REQUEST];
  view.openStep(REQUEST, {
    title: 'Ask agencies for information',
    intro: [paragraph('This page does not contact anyone. You will get a letter to send to each agency.')],
    schema: {...schema, properties: {...schema.properties, at: {...schema.properties.at, title: 'Date of the request'}}},
    main: ['agencies', 'at', 'due'],
    confirmation: 'Request recorded. Save each agency’s letter below, and send it securely.',
  });
}

/** @param {RecordView} view @param {Agency[]} missing */
function openReminder(view, missing) {
  const schema = view.schemas[REMINDER];
  /** @type {import('../records/types').Choice[]} */
  const oneOf = missing.map(({item, row}) => ({enum: [String(item.subject)], title: String(row.agency)}));
  view.openStep(REMINDER, {
    intro: [paragraph('This page does not send the reminder. Contact the agency yourself, then record it here.')],
    schema: {...schema, required: [...schema.required, 'agencies'], properties: {...schema.properties,
      agencies: {...schema.properties.agencies, description: undefined, items: {type: 'string', oneOf}}}},
    main: ['agencies', 'at'],
    values: {agencies: missing.filter(({item}) => item.state === 'overdue').map(({item}) => String(item.subject))},
  });
}

/** @param {RecordView} view @param {Agency} agency */
function entry(view, {item, row}) {
  const name = String(row.agency);
  const letter = view.documents.find(info => info.to === item.subject);
  const history = [['Asked', row.asked], ['Last reminded', row.reminded]]
    .flatMap(([label, date]) => date ? [`${label} on ${dayInWords(String(date), 'short')}.`] : []);
  return element('li', {}, element('div', {}, element('strong', {class: 'sg-typed'}, name),
    element('span', {class: 'sg-checklist__state'}, stateTag(item, String(row.status)), ' ', dateOf(item)),
    element('span', {class: 'sg-small'}, history.join(' ')),
    element('span', {class: 'sg-checklist__links'},
      canRecord(item) ? itemButton('Record a reply', name, () => openItem(view, item)) : null,
      letter ? itemButton('Save the letter', name, () => view.run(() => saveDocument(view, letter))) : null)));
}

/**
 * Returns the list of agencies, or null until one has been asked or has replied.
 * @param {RecordView} view
 */
export function agenciesOf(view) {
  const agencies = listAgencies(view);
  const missing = agencies.filter(({item}) => isOpen(item));
  return agencies.length === 0 ? null : element('section', {class: 'sg-checklist', 'aria-labelledby': 'agencies'},
    element('h2', {class: 'govuk-heading-m', id: 'agencies'}, 'Agencies asked for information'),
    element('ul', {class: 'sg-entries govuk-body'}, ...agencies.map(agency => entry(view, agency))),
    element('div', {class: 'sg-buttons'}, button('Ask more agencies', () => openRequest(view)),
      missing.length > 0 ? button('Record a reminder', () => openReminder(view, missing)) : null));
}
