// SPDX-License-Identifier: LGPL-2.1-or-later
import {caveatOf} from '../answer.js';
import {button, details, element} from '../elements.js';
import {nextAgendaOf} from '../meeting-agenda.js';
import {leadingAction, meetingCards, quorumStatus} from '../meeting-answer.js';
import {attendanceOf} from '../meeting-attendance.js';
import {confirmationForm} from '../meeting-confirmations.js';
import {groupForm, meetingDate, timedForm, voteForm} from '../meeting-forms.js';
import {checklistOf} from '../records/checklist.js';
import {saveDocument} from '../records/parts.js';

/** @typedef {import('../records/types').RecordView} RecordView */

const TIMED = ['item', 'arrived', 'left', 'apologies', 'decision', 'discussion', 'interest-declared', 'action-reviewed'];
// The cards and the attendance list show these steps.
const SHOWN = ['opened', 'attended', 'vote', 'signed-off'];

/** @param {RecordView} view */
const hasAttendance = view => view.events.some(event => event.type === 'attended');

/** On a phone, the attendance list is below the answer and out of sight. */
const attendanceButton = () => element('button', {type: 'button', class: 'govuk-button sg-to-attendance', click() {
  const heading = document.getElementById('attendance');
  heading?.focus();
  heading?.scrollIntoView();
}}, 'Tick who attended');

/** @param {RecordView} view */
function answer(view) {
  const {meeting, next_steps: steps} = view.evaluation.result;
  return element('div', {}, ...meetingCards(view), meeting ? null : caveatOf(view.evaluation.summary), element('div', {class: 'sg-buttons'},
    meeting ? null : button('Say which group met', () => view.openForm(groupForm(view))),
    meeting && !hasAttendance(view) ? attendanceButton() : null,
    steps.some(step => step.act === 'vote') ? button('Add a vote', () => view.openForm(voteForm(view))) : null,
    meeting ? button('Add an action', () => view.openStep('action-agreed', {fixed: {at: meetingDate(view)}})) : null,
    steps.some(step => step.act === 'decision-confirmed') ? button('Confirm an earlier decision', () => view.openForm(confirmationForm(view))) : null,
    ...view.documents.map(info => button(`Save the ${info.title.toLowerCase()} in Word`, () => view.run(() => saveDocument(view, info))))));
}

/**
 * Repeats the answer on a phone, while the attendance list fills the screen.
 * @param {RecordView} view
 */
function statusLine(view) {
  const {words, look} = quorumStatus(view.evaluation.result.meeting);
  return element('p', {class: `govuk-body sg-peek sg-peek--${look}`}, `${words}. `, element('a', {class: 'govuk-link', href: '#answer', click: event => {
    event.preventDefault();
    document.getElementById('answer')?.focus();
  }}, 'See the answer'));
}

/** @param {RecordView} view */
function otherSteps(view) {
  const {next_steps: steps, votes} = view.evaluation.result;
  const forms = [...steps.filter(step => TIMED.includes(step.act)).map(step => timedForm(view, step)),
    ...steps.filter(step => ['action-changed', 'action-dropped', 'planned', 'cancelled'].includes(step.act)).map(({act, schema}) => view.formFor(act, {schema})),
    ...votes.length > 0 ? [view.formFor('signed-off')] : []];
  return forms.length === 0 ? null : element('div', {class: 'sg-screen'}, details('Agenda items, arrivals, apologies, decisions and actions',
    element('ul', {class: 'govuk-list govuk-list--spaced'}, ...forms.map(form => element('li', {},
      element('button', {type: 'button', class: 'sg-link', click: () => view.openForm(form)}, form.title))))));
}

/** @type {import('../records/types').RecordScreen} */
export const meeting = {
  title: 'Check a meeting and its votes',
  kind: 'meeting',
  name: 'Meeting',
  intro: ['Find out whether a meeting was quorate and whether each vote passed. Then save the minutes.'],
  areaLabel: 'Which area is your partnership in?',
  referencePrefix: 'M',
  first: groupForm,
  correction: (view, event) => event.type === 'opened' ? groupForm(view) : event.type === 'vote' ? voteForm(view, event) : null,
  sections: view => ({
    answer: answer(view),
    beside: [checklistOf(view, {items: view.evaluation.checklist.filter(item => !SHOWN.includes(String(item.act)) && item !== leadingAction(view))}),
      view.evaluation.result.meeting ? element('div', {}, attendanceOf(view), hasAttendance(view) ? statusLine(view) : null) : null,
      otherSteps(view), nextAgendaOf(view)],
    isHistoryFolded: true,
  }),
};
