// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
// Opens the right form for each step of an incident, and offers the steps that are not on the checklist.
import {button, details, element} from '../elements.js';
import {canRecord, openItem} from '../records/checklist.js';
import {otherSteps} from '../records/steps.js';
import {openRequest, REQUEST} from './agencies.js';
import {AWARE, openFacts} from './facts.js';

/** @typedef {import('../records/types').NextStep} NextStep */
/** @typedef {import('../records/types').RecordView} RecordView */

// These get a button whenever the library offers them. The library's other next steps are folded away.
const FREQUENT = ['immediate-risk-ended', 'facts', 'note', 'note-reviewed', 'attended', 'reviewer-appointed', 'action-agreed'];

/** @type {Record<string, import('../records/types').StepOptions>} */
const OPTIONS = {
  // Every due date counts from this one, so it is never filled in for the user.
  [AWARE]: {values: {at: ''}},
  attended: {main: ['person', 'agency', 'at']},
};

/** @param {RecordView} view @param {import('../records/types').ChecklistItem} item */
export function openChecklistItem(view, item) {
  if (item.act === 'facts')
    openFacts(view);
  else if (item.act === REQUEST)
    openRequest(view);
  else
    openItem(view, item, OPTIONS[String(item.act)]);
}

/** @param {RecordView} view @param {NextStep} step */
function openNextStep(view, {act, schema}) {
  if (act === 'facts')
    openFacts(view);
  else if (act === REQUEST)
    openRequest(view);
  else
    view.openStep(act, {schema, ...OPTIONS[act]});
}

/** @param {RecordView} view */
export function stepsOf(view) {
  const listed = view.evaluation.checklist.filter(canRecord).map(item => String(item.act));
  const steps = view.evaluation.result.next_steps.filter(step => step.act === 'facts' || !listed.includes(step.act));
  const others = steps.filter(step => !FREQUENT.includes(step.act));
  return element('div', {class: 'sg-screen'}, element('h2', {class: 'govuk-heading-m'}, 'Add to the record'),
    element('div', {class: 'sg-buttons'}, ...steps.filter(step => FREQUENT.includes(step.act))
      .map(step => button(step.name, () => openNextStep(view, step)))),
    others.length === 0 ? null : details('Other steps that can come next', element('ul', {class: 'govuk-list govuk-list--spaced'},
      ...others.map(step => element('li', {},
        element('button', {type: 'button', class: 'sg-link', click: () => openNextStep(view, step)}, step.name))))),
    otherSteps(view, [...listed, ...steps.map(step => step.act)]));
}
