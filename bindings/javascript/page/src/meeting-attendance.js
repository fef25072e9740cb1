// SPDX-License-Identifier: LGPL-2.1-or-later
// The attendance list of a meeting. A tick changes the record at once.
import {idOf} from './choice.js';
import {button, element} from './elements.js';
import {meetingDate, otherPersonForm, substituteForm} from './meeting-forms.js';
import {itemButton} from './records/checklist.js';
import {capitalised, valueInWords} from './records/step-fields.js';

/** @typedef {import('./records/area-record.js').AreaRecord} AreaRecord */
/** @typedef {import('./records/types').RecordView} RecordView */
/** @typedef {import('./records/types').StoredEvent} StoredEvent */
/** @typedef {{name: string, role: string | null, agency: string | null, counts: boolean, suggested: boolean, deputies: string[], event: string | null}} Member */

const REASON = 'Removed from the attendance list';

/** @param {Member} member */
const keyOf = ({role, agency}) => role ? `member-${role}` : `agency-${agency}`;

/**
 * Removes an attendance, with any arrival or departure that depends on it.
 * @param {AreaRecord} record
 * @param {string} id
 * @param {import('./records/types').Fields} author
 */
async function removeAttendance(record, id, author) {
  const events = await record.currentEvents();
  const person = events.find(event => event.id === id)?.person;
  const isOnlyEntry = events.filter(event => event.type === 'attended' && event.person === person).length === 1;
  let changed = record;
  for (const event of events.filter(one => isOnlyEntry && ['arrived', 'left'].includes(one.type) && one.by === person))
    changed = await changed.retract(event.id, REASON, author);
  return changed.retract(id, REASON, author);
}

/**
 * @param {RecordView} view
 * @param {AreaRecord} record may have ticks that the view does not have yet
 * @param {Member} member
 * @param {boolean} attended
 */
async function setAttended(view, record, member, attended) {
  const {result} = await record.evaluate({'with-checklist': false, 'with-tables': false});
  const {event, name, role, agency} = result.members.find((/** @type {Member} */ one) => keyOf(one) === keyOf(member));
  if (!attended)
    return event ? removeAttendance(record, event, view.author) : record;
  return event ? record : record.add('attended',
    {at: meetingDate(view), person: capitalised(name), ...role ? {role} : {}, ...agency ? {agency} : {}, ...view.author});
}

/** @param {RecordView} view @param {Member} member */
function checkbox(view, member) {
  const id = idOf(keyOf(member));
  const label = capitalised(member.name);
  const person = view.events.find(event => event.id === member.event)?.person ?? label;
  const hint = person === label ? null : element('div', {id: `${id}-hint`, class: 'govuk-hint govuk-checkboxes__hint sg-typed'}, person);
  const input = element('input', {class: 'govuk-checkboxes__input', id, type: 'checkbox', 'aria-describedby': hint?.id, change() {
    const attended = input.checked;
    view.edit(record => setAttended(view, record, member, attended), id);
  }});
  input.checked = member.event !== null;
  return element('div', {class: 'govuk-checkboxes__item'}, input, element('label', {class: 'govuk-label govuk-checkboxes__label', for: id}, label), hint);
}

/** @param {RecordView} view @param {string} legend @param {Member[]} members */
const group = (view, legend, members) => members.length === 0 ? null : element('fieldset', {class: 'govuk-fieldset govuk-!-margin-bottom-4'},
  element('legend', {class: 'govuk-fieldset__legend govuk-fieldset__legend--s'}, legend),
  element('div', {class: 'govuk-checkboxes govuk-checkboxes--small'}, ...members.map(member => checkbox(view, member))));

/**
 * Returns the agency, role and capacity of someone who attended.
 * @param {RecordView} view
 * @param {StoredEvent} event
 */
function describe(view, event) {
  const {properties} = view.schemas.attended;
  /** @param {string} name */
  const words = name => name in event && name in properties ? valueInWords(name, properties[name], event[name]) : null;
  const member = words('for');
  return [member ? `Stood in for: ${member}` : words('as'), words('agency'), words('role')].filter(Boolean).join('. ');
}

/** @param {RecordView} view @param {StoredEvent} event @param {number} index */
const otherPerson = (view, event, index) => element('li', {},
  element('div', {}, element('span', {class: 'sg-typed'}, event.person), element('span', {class: 'sg-small'}, describe(view, event))),
  itemButton('Remove', `${index + 1}. ${event.person}`,
    () => view.run(async () => view.update(await removeAttendance(view.record, event.id, view.author), 'Removed them from the attendance'))));

/** @param {RecordView} view */
export function attendanceOf(view) {
  /** @type {Member[]} */
  const members = view.evaluation.result.members;
  const ticked = new Set(members.map(member => member.event));
  const others = view.events.filter(event => event.type === 'attended' && !ticked.has(event.id));
  const hint = members.length === 0 ? 'This page does not include the members of this group. Add each person who attended.'
    : `Tick everyone who attended.${members.some(member => member.suggested) ? ' These members are a suggestion, and your group may have others.' : ''}`;
  return element('section', {class: 'sg-attendance', 'aria-labelledby': 'attendance'},
    element('h2', {class: 'govuk-heading-m govuk-!-margin-bottom-1', id: 'attendance', tabindex: -1}, 'Who attended?'),
    element('p', {class: 'govuk-hint sg-screen'}, hint),
    group(view, 'Members', members.filter(member => member.counts)),
    group(view, 'Others, who do not count towards a quorum', members.filter(member => !member.counts)),
    ...others.length === 0 ? [] : [element('h3', {class: 'govuk-heading-s'}, 'Also attended'),
      element('ul', {class: 'sg-entries govuk-body'}, ...others.map((event, index) => otherPerson(view, event, index)))],
    element('div', {class: 'sg-buttons'},
      view.schemas.attended.properties.for ? button('Add a deputy or substitute', () => view.openForm(substituteForm(view))) : null,
      button('Add someone else', () => view.openForm(otherPersonForm(view)))));
}
