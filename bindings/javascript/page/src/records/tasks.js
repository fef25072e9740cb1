// SPDX-License-Identifier: LGPL-2.1-or-later
// Shows each of a record's tasks once: in the summary if that has it, and otherwise in the checklist below.
import {answerCard} from '../answer.js';
import {element} from '../elements.js';
import {bookingButtons, checklistOf, isUrgent, itemButtons, stateLine} from './checklist.js';
import {firstStepButton, openEvent} from './steps.js';

/** @typedef {import('./types').ChecklistItem} ChecklistItem */
/** @typedef {import('./types').RecordView} RecordView */
/** @typedef {import('../types').Summary} Summary */

/**
 * Returns the ids of the tasks that the summary shows. The warning of danger replaces it, and has no buttons.
 * @param {RecordView} view
 */
export const idsInSummary = ({evaluation: {summary}}) =>
  new Set(summary.danger ? [] : summary.steps.filter(step => !step.hidden).map(step => step.checklist_id));

/**
 * Returns the summary with a button for each of its tasks, and the list of the remaining tasks.
 * @param {RecordView} view
 * @param {import('./types').ChecklistOptions & {makeCard?: (summary: Summary) => HTMLElement, firstButtons?: Node | null}} options
 * @returns {{answer: HTMLElement, tasks: HTMLElement | null}}
 */
export function summaryAndTasks(view, {makeCard = summary => answerCard(summary, view.evaluation),
  firstButtons = firstStepButton(view), ...options} = {}) {
  const {summary, checklist} = view.evaluation;
  const {items = checklist, timescaleOf} = options;
  /** @param {ChecklistItem} item */
  const open = item => openEvent(view, String(item.act), item);
  /** @param {Summary['steps'][0]} step */
  const itemOf = step => items.find(({id}) => id === step.checklist_id);
  // The list has the tasks that the summary would fold away.
  const answer = makeCard({...summary, steps: summary.steps.filter(step => !step.hidden || !itemOf(step))});
  const lines = answer.querySelectorAll('.sg-step-list > .sg-steps > li');

  for (const [place, step] of summary.steps.filter(one => !one.hidden).entries()) {
    const item = itemOf(step);
    const first = place === 0 ? firstButtons : null;
    // A step already gives its date, unless it says to act today.
    const hasOtherDate = item?.due && (item.due !== step.due || isUrgent(step));
    const date = item ? timescaleOf?.(item) ?? (hasOtherDate ? stateLine(item) : null) : null;
    const links = item ? first ? bookingButtons(view, item) : itemButtons(view, item, open) : [];
    const buttons = links.length > 0 ? element('span', {class: 'sg-checklist__links sg-screen'}, ...links) : null;
    // The first button must be on a phone's first screen.
    lines[place]?.append(first ?? '', date ?? '', buttons ?? '');
  }
  const shown = idsInSummary(view);
  return {answer, tasks: checklistOf(view, {title: shown.size > 0 ? 'Other tasks' : 'Tasks', ...options, open,
    items: items.filter(({id}) => !shown.has(id))})};
}
