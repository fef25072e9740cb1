// SPDX-License-Identifier: LGPL-2.1-or-later
// The agenda for a group's next meeting, from this record and any others that the user chooses.
import {details, element, paragraph} from './elements.js';
import {showErrors} from './error-summary.js';
import {DOCX, saveBase64} from './files.js';
import {meetingDate, openedEvent, rejection} from './meeting-forms.js';
import {bullets, fill, labelled} from './office/parts.js';
import {AreaRecord, Rejected} from './records/area-record.js';
import {fileName} from './records/parts.js';
import {stepForm} from './records/step-form.js';
import {keepTyping, markSaved} from './typing.js';

const DATE = 'next-meeting';

/** @param {import('./records/types').RecordView} view */
export function nextAgendaOf(view) {
  const {record, tools} = view;
  const group = openedEvent(view)?.body;
  if (!group)
    return null;
  const title = 'Prepare the next agenda';
  const others = element('input', {class: 'govuk-file-upload', id: 'agenda-records', type: 'file', accept: '.json', multiple: true});
  const outcome = element('div', {role: 'status'});

  /** @param {AreaRecord} planned */
  async function save(planned) {
    const files = [new File([record.text], 'this-meeting.json'), new File([planned.text], 'next-meeting.json'), ...others.files ?? []];
    const {error, docx, overview} = await tools.year(files, {on: tools.now().slice(0, 10), policy: record.area, group, docx: true});
    if (error)
      throw new Rejected({error});
    const empty = files.filter(file => file.size === 0).map(file => `Not read: ${file.name} is empty.`);
    showErrors([...overview.dangers, ...empty, ...overview.omissions].map(text => ({text})));
    const notes = overview.caveats.filter((/** @type {string} */ one) => !overview.omissions.includes(one));
    fill(outcome, paragraph('The agenda is saved to your downloads.'), notes.length > 0 ? bullets(notes) : null);
    saveBase64(fileName(['agenda', group], 'docx', tools), docx, DOCX);
    markSaved(view.answers, DATE);
  }

  const form = stepForm({
    title,
    intro: [paragraph('The agenda lists any decisions to confirm, and the open actions that are due by the next meeting.'),
      labelled('Include records of earlier meetings, risks or audits (optional)', others)],
    schema: {title, required: [DATE], properties: {[DATE]: {type: 'string', format: 'date', title: 'Date of the next meeting'}}},
    button: 'Save the agenda in Word',
    footer: outcome,
    async apply(_, fields) {
      const at = String(fields[DATE]);
      if (at.slice(0, 10) <= meetingDate(view) || at < tools.now().slice(0, 10))
        throw rejection(DATE, 'Enter a date after this meeting, and not in the past');
      return (await AreaRecord.create(tools, record.area, record.kind)).add('opened', {body: group, at});
    },
  }, {record, tools, done: planned => view.run(() => save(planned))});
  form.ready.catch(tools.fail);
  return element('div', {class: 'sg-screen'}, details(title, keepTyping(view.answers, DATE, form.node)));
}
