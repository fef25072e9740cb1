// SPDX-License-Identifier: LGPL-2.1-or-later
// A record's checklist. The open steps come first, and the others are folded away.
import {contactText} from '../answer.js';
import {dayInWords} from '../days.js';
import {details, element, paragraph} from '../elements.js';
import {STEP_DONE} from './progress.js';
import {capitalised} from './step-fields.js';

const STEP_BOOKED = 'step-booked';

/** @typedef {import('./types').ChecklistItem} ChecklistItem */
/** @typedef {import('./types').RecordView} RecordView */
/** @typedef {(item: ChecklistItem) => void} OpenItem */
/** @typedef {{open: OpenItem} & Pick<import('./types').ChecklistOptions, 'timescaleOf'>} RowOptions */

/** @type {Record<ChecklistItem['state'], string>} */
const STATES = {'overdue': 'Overdue', 'due': 'To do', 'advice': 'Advice', 'later': 'Later', 'done': 'Done',
  'not-needed': 'Not needed', 'not-recorded': 'Not recorded'};

// The more urgent comes last.
const URGENT = ['today', 'now'];

/** @type {[string, ChecklistItem['state'][]][]} */
const FOLDED = [['Advice', ['advice']], ['Later steps', ['later']], ['Steps that are done', ['done']],
  ['Steps not recorded or not needed', ['not-recorded', 'not-needed']]];

/** @param {ChecklistItem} item */
export const isOpen = item => item.state === 'due' || item.state === 'overdue';

/**
 * Whether the record's keeper is waiting for children's social care to do this.
 * @param {RecordView} view
 * @param {ChecklistItem} item
 */
export const isAwaited = (view, item) => view.evaluation.awaited?.includes(item.id) ?? false;

/** @param {{urgency?: string}} item */
export const isUrgent = item => URGENT.includes(item.urgency ?? '');

/** @param {ChecklistItem} item */
export const canRecord = item => (item.act !== null || item.corrects !== undefined) && !['done', 'not-needed'].includes(item.state);

/**
 * Opens the form that completes an item. It does not ask what the item already says, such as which agency replied.
 * @param {RecordView} view
 * @param {ChecklistItem} item
 * @param {import('./types').StepOptions} [options]
 */
export function openItem(view, item, options = {}) {
  const {id, act, name, subject, fields, outcome, done_label: done} = item;
  const steps = view.evaluation.result.next_steps.filter(one => one.act === act);
  const step = steps.find(one => one.checklist_ids.includes(id)) ?? steps[0];
  view.openStep(String(act), {...subject || act === STEP_DONE || act === STEP_BOOKED ? {title: outcome ? `${outcome}: ${name}` : name, confirmation: `Recorded: ${done}`} : {},
    schema: step?.schema, fixed: fields, task: item, ...options});
}

/** @param {ChecklistItem} item */
const stateInWords = ({state, urgency}) => state === 'due' && URGENT.includes(urgency) ? `${STATES.due} ${urgency}` : STATES[state];

/** @param {ChecklistItem} item @param {string} [words] */
export const stateTag = (item, words = stateInWords(item)) => element('span', {class: `sg-tag sg-tag--${item.state}`}, words);

/**
 * A deadline stands out, and a suggested date does not.
 * @param {string} due
 * @param {boolean} isSuggested
 */
export const dueDate = (due, isSuggested) => isSuggested ? element('span', {}, `Suggested date: ${dayInWords(due, 'short')}`)
  : element('strong', {class: 'sg-deadline'}, `Due ${dayInWords(due, 'short')}`);

/**
 * Returns when an item was done, or when it is due.
 * @param {ChecklistItem} item
 */
export function dateOf({state, done, due, suggested}) {
  if (done)
    return element('span', {}, dayInWords(done, 'short'), due && !suggested ? ` (due ${dayInWords(due, 'short')})` : '');
  return due && state !== 'not-needed' ? dueDate(due, suggested) : null;
}

/**
 * Returns a button whose name also says what it is for, so that each one in a list is distinct.
 * @param {string} label
 * @param {string} subject
 * @param {() => void} press
 */
export const itemButton = (label, subject, press) => element('button', {type: 'button', class: 'sg-link sg-screen', click: press,
  'aria-label': `${label}: ${subject}`}, label);

/**
 * Returns a copy of the item for each way in which it can turn out. There are none unless the library offers a choice.
 * @param {RecordView} view
 * @param {ChecklistItem} item
 * @returns {ChecklistItem[]}
 */
export const outcomesOf = (view, item) => (view.evaluation.outcomes?.[item.id] ?? [])
  .map(({name, ...own}) => ({...item, ...own, outcome: name}));

/**
 * Returns the ways to answer a task that asks about an entry. A tick is one of the answers, so its button says which.
 * @param {RecordView} view
 * @param {ChecklistItem} item
 * @param {OpenItem} open
 */
export const answersTo = (view, item, open) => [{label: item.act ? 'Correct the entry' : 'Answer this', press: () => view.answerTask(item)},
  ...item.act ? [{label: item.done_label, press: () => open(item)}] : []];

/**
 * Returns the button that books an item, unless it is not a meeting or visit, or a booking is already one of its outcomes.
 * @param {RecordView} view
 * @param {ChecklistItem} item
 */
export function bookingButtons(view, item) {
  const form = view.evaluation.result.next_steps.find(step => step.act === STEP_BOOKED)?.schema;
  if (!form?.properties.step?.oneOf?.some(choice => choice.enum[0] === item.id) || outcomesOf(view, item).some(({act}) => act === STEP_BOOKED))
    return [];
  const schema = {...form, properties: {...form.properties, at: {...form.properties.at, title: 'When was the booking made?'}}};
  return [itemButton('Book', item.name, () => view.openStep(STEP_BOOKED,
    {title: `Book: ${item.name}`, confirmation: `Booked: ${item.name}`, schema, main: ['for', 'at'], fixed: {step: item.id}}))];
}

/**
 * Returns the button that records an item, or one for each way in which it can turn out, and then any that books it.
 * @param {RecordView} view
 * @param {ChecklistItem} item
 * @param {OpenItem} open
 */
export function itemButtons(view, item, open) {
  if (item.corrects && canRecord(item))
    return answersTo(view, item, open).map(({label, press}) => itemButton(label, item.name, press));
  const choices = outcomesOf(view, item).map(one => itemButton(String(one.outcome), item.name, () => open(one)));
  return [...choices.length === 0 && canRecord(item) ? [itemButton('Record', item.name, () => open(item))] : choices, ...bookingButtons(view, item)];
}

/** @param {ChecklistItem} item @param {string} [words] replaces the name of its state */
export const stateLine = (item, words) => element('span', {class: 'sg-checklist__state'}, stateTag(item, words), ' ', dateOf(item));

/** @param {RecordView} view @param {ChecklistItem} item @param {RowOptions} options */
function row(view, item, {open, timescaleOf}) {
  const buttons = itemButtons(view, item, open);
  const hasChoices = buttons.length > 1 || outcomesOf(view, item).length > 0;
  const {contact, by} = view.evaluation.summary.steps.find(step => step.checklist_id === item.id) ?? {};
  return element('li', {},
    element('div', {}, element('span', {class: 'sg-typed'}, item.state === 'done' ? item.done_label : item.to_do_label),
      item.who && canRecord(item) ? element('span', {class: 'sg-small'}, `Who: ${item.who}`) : null,
      by && !item.due ? element('span', {class: 'sg-small'}, `When: ${by}`) : null,
      contact ? element('span', {class: 'sg-small'}, 'Contact: ', ...contactText(contact)) : null,
      timescaleOf?.(item) ?? stateLine(item, isAwaited(view, item) ? 'Waiting' : undefined),
      item.ended_because ? element('span', {class: 'sg-small sg-typed'}, item.ended_because) : null,
      hasChoices ? element('span', {class: 'sg-checklist__links'}, ...buttons) : null),
    ...hasChoices ? [] : buttons);
}

/** @param {RecordView} view @param {ChecklistItem[]} items @param {RowOptions} options */
function bySection(view, items, options) {
  return [...new Set(items.map(item => item.section))].flatMap(section => [
    ...section ? [element('h3', {class: 'govuk-heading-s'}, capitalised(section))] : [],
    element('ul', {class: 'sg-entries govuk-body'}, ...items.filter(item => item.section === section).map(item => row(view, item, options)))]);
}

/**
 * Returns the checklist, or null if it is empty.
 * @param {RecordView} view
 * @param {import('./types').ChecklistOptions} options
 */
export function checklistOf(view, {items = view.evaluation.checklist, open = item => openItem(view, item), title = 'Checklist',
  isCurrent = isOpen, timescaleOf} = {}) {
  if (items.length === 0)
    return null;
  const places = new Map(view.evaluation.summary.steps.map((step, place) => [step.checklist_id, place]));
  const placeOf = (/** @type {ChecklistItem} */ {id}) => places.get(id) ?? places.size;
  const now = items.filter(isCurrent).sort((a, b) => URGENT.indexOf(b.urgency) - URGENT.indexOf(a.urgency)
    || placeOf(a) - placeOf(b));
  const awaited = items.filter(item => item.due && !isCurrent(item) && isAwaited(view, item));
  return element('section', {class: 'sg-checklist', 'aria-labelledby': 'checklist'},
    element('h2', {class: 'govuk-heading-m', id: 'checklist'}, title),
    ...now.length > 0 ? bySection(view, now, {open, timescaleOf}) : [paragraph('No step on this list is due now.')],
    ...awaited.length > 0 ? [element('h3', {class: 'govuk-heading-s'}, 'Waiting for children’s social care'), ...bySection(view, awaited, {open})] : [],
    ...FOLDED.map(([name, states]) => {
      const folded = items.filter(item => states.includes(item.state) && !isCurrent(item) && !awaited.includes(item));
      return folded.length > 0 ? details(`${name} (${folded.length})`, ...bySection(view, folded, {open})) : null;
    }));
}

/** Paper has every step. */
export function unfoldChecklist() {
  for (const folded of document.querySelectorAll('.sg-checklist details, .sg-step-list details'))
    folded.setAttribute('open', '');
}
