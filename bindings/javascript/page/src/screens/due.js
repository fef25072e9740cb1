// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
// The due dates in a child's case, from a concern record.
import {dayInWords} from '../days.js';
import {doneSteps, dueDates} from '../due/dates.js';
import {addEvent, upgrade} from '../due/events.js';
import {firstPage} from '../due/first-page.js';
import {button, details, element, paragraph} from '../elements.js';
import {checklistOf, isOpen} from '../records/checklist.js';
import {STEP_DONE} from '../records/progress.js';
import {ownOfficer} from '../rules/in-use.js';

/** @typedef {import('../records/types').Clock} Clock */
/** @typedef {import('../records/types').RecordView} RecordView */
/** @typedef {import('../records/types').Start} Start */

// A record with any of these opens on the concern screen.
const ABOUT_THE_CHILD = ['facts', 'note', 'note-reviewed', 'observed', 'referral-details', 'judgement'];
const DANGER = 'immediate-danger';

/** @param {Clock} one @param {Clock | null} other */
const isSame = (one, other) => one.id === other?.id && one.started === other.started;

/**
 * Opens the form for an event.
 * @param {RecordView} view
 * @param {Start[]} starts
 * @param {string} type
 * @param {Clock} [clock] the timescale that it meets
 * @param {import('../records/types').Fields} [fixed] the fields that say which checklist item it completes
 */
function openEvent(view, starts, type, clock, fixed = {}) {
  const start = starts.find(one => one.type === type) ?? {type, timescales: []};
  view.openStep(type, {
    main: ['at', 'outcome'],
    fixed,
    intro: clock?.due ? [paragraph(`${clock.name}: due ${dayInWords(clock.due)}.`)] : [],
    apply: (record, fields) => addEvent(record, start, {...fields, ...fixed, ...view.author}, view.tools),
  });
}

/**
 * Returns the button that records the event that meets a timescale, or null.
 * @param {RecordView} view
 * @param {Start[]} starts
 * @param {Clock} clock
 */
function doneButton(view, starts, clock) {
  const {act: type, fields} = view.evaluation.checklist.find(item => item.id === clock.checklist_id) ?? {};
  const label = clock.kind === 'duty' ? 'Record as done' : 'Record as ended';
  return type ? element('button', {'type': 'button', 'class': 'govuk-button govuk-button--secondary sg-screen',
    'aria-label': `${label}: ${clock.name}`, 'click': () => openEvent(view, starts, type, clock, fields)}, label) : null;
}

/** @param {RecordView} view @param {Start[]} starts */
function otherEvents(view, starts) {
  const types = Object.entries(view.schemas).filter(([type]) => ![...ABOUT_THE_CHILD, STEP_DONE, 'imported'].includes(type));
  const all = [...starts, ...types.filter(([type]) => !starts.some(start => start.type === type))
    .map(([type, {title}]) => ({type, title, usual: false, timescales: []}))];
  /** @param {Start} start */
  const isLikely = ({type, usual}) => usual || view.evaluation.result.next_steps.some(step => step.act === type);
  /** @param {Start[]} some */
  const links = some => element('ul', {class: 'govuk-list govuk-list--spaced'}, ...some.map(({type, title}) => element('li', {},
    element('button', {type: 'button', class: 'sg-link', click: () => openEvent(view, starts, type)}, title))));
  return element('div', {class: 'sg-screen'}, details('Record something else that happened',
    links(all.filter(isLikely)), element('h3', {class: 'govuk-heading-s'}, 'Other events'),
    links(all.filter(start => !isLikely(start)).sort((a, b) => a.title.localeCompare(b.title)))));
}

/**
 * Offers the next steps that start a timescale.
 * @param {RecordView} view
 * @param {Start[]} starts
 */
function startPrompt(view, starts) {
  const next = starts.filter(({type}) => view.evaluation.result.next_steps.some(step => step.act === type));
  return [paragraph('Due dates are counted here once you record the event that starts them.'),
    element('div', {class: 'sg-buttons'}, ...next.map(({type, title}) => button(`Record: ${title}`, () => openEvent(view, starts, type))))];
}

/**
 * Returns the button that answers the library's check for danger, or null.
 * @param {RecordView} view
 */
function dangerCheck(view) {
  const step = view.evaluation.result.next_steps.find(one => one.checklist_id && DANGER in one.schema.properties);
  const label = view.evaluation.summary.danger ? 'Record whether the danger has ended' : 'Record whether a child is in danger';
  return step ? element('div', {class: 'sg-buttons'}, button(label,
    () => view.openStep(step.act, {schema: {...step.schema, required: [...step.schema.required, DANGER]}, main: [DANGER]}))) : null;
}

/**
 * Returns the part of the checklist that the lists of dates leave out, including the steps that ended without being done.
 * @param {RecordView} view
 */
function otherItems(view) {
  const {result, checklist} = view.evaluation;
  const dated = new Set(result.due.map(clock => clock.checklist_id));
  const items = checklist.filter(item => item.ended_because || (isOpen(item) && !dated.has(item.id)));
  return checklistOf(view, {items, title: 'Other steps'});
}

/** @param {RecordView} view */
async function sections(view) {
  const [starts, {clocks, result}] = await Promise.all([view.record.starts(),
    view.record.evaluate({'explain': true, 'with-checklist': false, 'with-tables': false})]);
  const open = result.due.map(clock => ({...clock, days: clocks.find(one => isSame(clock, one))?.days}));
  const needsOfficer = ownOfficer(view.record.area) && view.events.some(event => event.type === 'allegation-known');
  return {beside: [dangerCheck(view), needsOfficer ? paragraph(`Designated officer: ${ownOfficer(view.record.area)}`) : null,
    dueDates(open, clock => doneButton(view, starts, clock), startPrompt(view, starts)), doneSteps(clocks), otherItems(view),
    otherEvents(view, starts)]};
}

/** @type {import('../records/types').RecordScreen} */
export const due = {
  title: 'Work out due dates',
  kind: 'concern',
  name: 'Case',
  subject: 'child',
  isAboutChild: true,
  accepts: record => !record.events.some(event => ABOUT_THE_CHILD.includes(event.type)),
  upgrade,
  firstPage,
  typed: answers => [String(answers.when ?? '')],
  sections,
};
