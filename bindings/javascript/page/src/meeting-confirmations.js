// SPDX-License-Identifier: LGPL-2.1-or-later
// Confirms decisions that an earlier meeting made without a quorum. Both forms read the other meeting's saved record.
import {dayInWords} from './days.js';
import {element, paragraph} from './elements.js';
import {textOf} from './file-text.js';
import {atTime, hasMovements, meetingDate, rejection, timeField} from './meeting-forms.js';
import {labelled} from './office/parts.js';
import {AreaRecord, Rejected} from './records/area-record.js';
import {capitalised} from './records/step-fields.js';

/** @typedef {import('./records/types').Form} Form */
/** @typedef {import('./records/types').RecordView} RecordView */
/** @typedef {{record: AreaRecord, group: string, date: string, what: string}} Waiting */

const FILES = 'meeting-records';

/** @param {import('./records/types').Evaluation} evaluation @param {string} id */
export const rowsOf = (evaluation, id) => evaluation.tables.find(table => table.id === id)?.rows ?? [];

/** @param {import('./records/types').Evaluation} evaluation */
export const waitingDecisions = evaluation => rowsOf(evaluation, 'decisions').filter(row => row.to_confirm);

const filesField = () => element('input', {class: 'govuk-file-upload', id: FILES, type: 'file', accept: '.json', multiple: true});

/** @param {RecordView} view @param {File} file */
async function readMeeting(view, file) {
  const record = await AreaRecord.load(view.tools, view.record.area, await textOf(file)).catch(error => {
    throw error instanceof Rejected ? rejection(FILES, `“${file.name}” could not be read as a record for ${view.record.areaName}`) : error;
  });
  if (record.kind !== view.record.kind)
    throw rejection(FILES, `“${file.name}” is not the record of a meeting`);
  return record;
}

/**
 * Returns the other meetings in the chosen files. If a meeting was saved twice, its longer copy is used.
 * @param {RecordView} view
 * @param {HTMLInputElement} input
 */
async function readMeetings(view, input) {
  const all = await Promise.all([...input.files ?? []].map(file => readMeeting(view, file)));
  const others = all.filter(one => one.id !== view.record.id).sort((a, b) => a.revision - b.revision);
  if (others.length === 0)
    throw rejection(FILES, 'Choose the saved record of the other meeting');
  return [...new Map(others.map(one => [one.id, one])).values()];
}

/** @param {RecordView} view @param {AreaRecord} record @returns {Promise<Waiting[]>} */
async function listWaiting(view, record) {
  const opened = (await record.currentEvents()).find(event => event.type === 'opened');
  if (!opened || opened.at.slice(0, 10) > meetingDate(view))
    return [];
  const group = view.schemas.opened.properties.body.oneOf?.find(choice => choice.enum[0] === opened.body)?.title ?? opened.body;
  // This meeting may have confirmed some of them already.
  const waiting = waitingDecisions(await (await record.updatedFrom(view.record)).evaluate());
  return [...new Set(waiting.map(row => String(row.what)))].map(what => ({record, group, date: opened.at.slice(0, 10), what}));
}

/**
 * Adds one confirmation, and checks with the library that the earlier meeting would accept it.
 * @param {RecordView} view
 * @param {AreaRecord} record
 * @param {Waiting} decision
 * @param {string} at
 */
async function confirm(view, record, {record: earlier, date, what}, at) {
  const changed = await record.add('decision-confirmed', {at, 'meeting': earlier.id, 'held-on': date, what, ...view.author});
  const updated = await earlier.updatedFrom(changed);
  if (waitingDecisions(await updated.evaluate()).some(row => row.what === what))
    throw rejection('decisions', `This meeting cannot confirm “${what}”. It must be quorate at the time, and be a meeting of the same group or one above it`);
  return changed;
}

/** @param {RecordView} view @param {Waiting[]} waiting @returns {Form} */
function decisionsForm(view, waiting) {
  const title = 'Confirm an earlier decision';
  const oneOf = waiting.map(({group, date, what}, index) =>
    ({enum: /** @type {[string]} */ ([String(index)]), title: `${capitalised(what)} (${group}, ${dayInWords(date, 'short')})`}));
  return {
    title,
    schema: {title, required: ['decisions'], properties: {
      decisions: {type: 'array', title: 'Which decisions did this meeting confirm?', items: {type: 'string', oneOf}},
      ...hasMovements(view) ? {time: timeField('It matters because someone arrived late or left early. For example, 10:30am.')} : {},
    }},
    confirmation: 'Added the confirmation',
    async apply(record, {decisions = [], time}) {
      const at = await atTime(view, time);
      let changed = record;
      for (const index of [decisions].flat())
        changed = await confirm(view, changed, waiting[Number(index)], at);
      return changed;
    },
  };
}

/**
 * Asks for earlier meetings' records, and then which of their decisions this meeting confirmed.
 * @param {RecordView} view
 * @returns {Form}
 */
export function confirmationForm(view) {
  const title = 'Confirm an earlier decision';
  const input = filesField();
  return {
    title,
    intro: [paragraph('Choose the saved record of each meeting that had no quorum. You can then select its decisions.'),
      paragraph('If you have no saved record of that meeting, add the decision to this meeting instead.'),
      labelled('Records of earlier meetings', input)],
    schema: {title, required: [], properties: {}},
    button: 'Continue',
    async next() {
      const waiting = (await Promise.all((await readMeetings(view, input)).map(record => listWaiting(view, record)))).flat();
      if (waiting.length === 0)
        throw rejection(FILES, 'These records have no earlier decision that is waiting to be confirmed');
      return decisionsForm(view, waiting.sort((a, b) => a.date.localeCompare(b.date)));
    },
    apply: async record => record,
  };
}

/**
 * Updates this meeting from the later one that confirmed its decisions.
 * @param {RecordView} view
 * @returns {Form}
 */
export function laterMeetingForm(view) {
  const title = 'Add the confirmation from a later meeting';
  const input = filesField();
  return {
    title,
    intro: [paragraph('First record the later meeting, select “Confirm an earlier decision” there, and save that record. Then choose it here.'),
      labelled('Record of the later meeting', input)],
    schema: {title, required: [], properties: {}},
    button: 'Update this meeting',
    confirmation: 'Updated this meeting from the later one',
    async apply(record) {
      let changed = record;
      for (const later of await readMeetings(view, input))
        changed = await changed.updatedFrom(later);
      if (waitingDecisions(await changed.evaluate()).length === waitingDecisions(view.evaluation).length)
        throw rejection(FILES, 'That record does not confirm or reject any decision that is waiting in this one');
      return changed;
    },
  };
}
