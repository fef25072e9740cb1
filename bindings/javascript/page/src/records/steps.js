// SPDX-License-Identifier: LGPL-2.1-or-later
// The events that can be added to a record: the likely ones first, and the rest by stage.
import {button, details, element} from '../elements.js';
import {answersTo, isOpen, openItem, outcomesOf} from './checklist.js';
import {answerCheckOfNote} from './history.js';
import {STEP_DONE} from './progress.js';

/** @typedef {import('./types').RecordView} RecordView */

const MAX_BUTTONS = 6;
// A fund's list stays unfolded, because an error message points to one of its entries.
const MAX_UNFOLDED = 33;

/**
 * Every other type of event that the record accepts.
 * @param {RecordView} view
 * @param {string[]} offered the types that are offered elsewhere
 * @param {(type: string) => void} [open]
 */
export function otherSteps(view, offered, open = type => view.openStep(type)) {
  const stages = view.stages.map(({name, events}) => ({name, types: events.map(event => event.type)
    .filter(type => type !== STEP_DONE && !offered.includes(type))})).filter(({types}) => types.length > 0);
  const isLong = stages.flatMap(({types}) => types).length > MAX_UNFOLDED;
  return stages.length === 0 ? null : details('Record something else', ...stages.map(({name, types}) => {
    const links = element('ul', {class: 'govuk-list govuk-list--spaced'}, ...types.map(type => element('li', {},
      element('button', {type: 'button', class: 'sg-link', click: () => open(type)}, view.schemas[type].title))));
    return isLong ? details(name, links) : element('div', {}, element('h3', {class: 'govuk-heading-s'}, name), links);
  }));
}

/**
 * Opens a form with only the fields that answer a task.
 * @param {RecordView} view
 * @param {import('./types').ChecklistItem} item
 * @param {string[]} asks
 */
function openQuestion(view, item, asks) {
  const schema = view.schemas[String(item.act)];
  const required = [...schema.required, ...asks.length === 1 ? asks : []];
  const properties = Object.entries(schema.properties).filter(([name]) => [...required, ...asks].includes(name));
  openItem(view, item, {title: item.name, main: asks, focus: asks[0], schema: {...schema, required, properties: Object.fromEntries(properties)}});
}

/**
 * Opens the screen's own form for an event, or otherwise the one that its schema describes.
 * @param {RecordView} view
 * @param {string} act
 * @param {import('./types').ChecklistItem} [item] what the event completes
 */
export function openEvent(view, act, item) {
  if (item?.asks && !item.corrects) {
    openQuestion(view, item, item.asks);
    return;
  }
  if (item && answerCheckOfNote(view, item) || view.screen.open?.(view, act, item))
    return;
  if (item)
    openItem(view, item);
  else
    view.openStep(act, {schema: view.evaluation.result.next_steps.find(step => step.act === act)?.schema});
}

/**
 * Returns the types of event that the open tasks have buttons for. An outcome for one subject is left out, because its own form can
 * take several, as a reminder to many agencies does.
 * @param {RecordView} view
 */
export const actsOfTasks = view => view.evaluation.checklist.filter(isOpen)
  .flatMap(item => [item, ...item.subject ? [] : outcomesOf(view, item)]).map(({act}) => act);

/**
 * The library's next steps that the checklist does not already offer, and then the other events.
 * @param {RecordView} view
 * @param {string[]} [frequent] these come first, if the library offers them
 */
export function nextSteps(view, frequent = []) {
  const {result} = view.evaluation;
  // New facts can arrive at any time, so their button stays even if the checklist has a question.
  const listed = actsOfTasks(view).filter(act => act !== 'facts');
  const likely = [...new Set(result.next_steps.map(step => step.act))]
    .filter(act => act !== STEP_DONE && act in view.schemas && !listed.includes(act))
    .sort((a, b) => Number(frequent.includes(b)) - Number(frequent.includes(a)))
    .filter((act, place) => place < MAX_BUTTONS || frequent.includes(act));
  return element('div', {class: 'sg-screen'}, element('h2', {class: 'govuk-heading-m'}, 'Add to the record'),
    element('div', {class: 'sg-buttons'}, ...likely.map(act => button(view.schemas[act].title, () => openEvent(view, act)))),
    otherSteps(view, likely, act => openEvent(view, act)));
}

/**
 * Returns the buttons that record the summary's first step, or null.
 * @param {RecordView} view
 */
export function firstStepButton(view) {
  const {checklist, summary} = view.evaluation;
  const item = checklist.find(({id}) => id === summary.steps[0]?.checklist_id);
  if (item?.corrects && isOpen(item)) {
    return element('div', {class: 'sg-screen sg-first-step sg-buttons'},
      ...answersTo(view, item, one => openItem(view, one)).map(({label, press}) => button(label, press, !item.act)));
  }
  const choices = item ? outcomesOf(view, item) : [];
  if (choices.length > 0) {
    return element('div', {'class': 'sg-screen sg-first-step sg-buttons', 'role': 'group', 'aria-label': 'Record what happened'},
      ...choices.map(one => button(`Record: ${one.outcome}`, () => openEvent(view, String(one.act), one))));
  }
  return item && isOpen(item)
    ? element('div', {class: 'sg-screen sg-first-step'}, button('Record this step', () => openEvent(view, String(item.act), item), true),
      item.subject ? element('span', {class: 'sg-small'}, `This records: ${item.done_label}`) : null) : null;
}
