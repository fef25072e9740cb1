// SPDX-License-Identifier: LGPL-2.1-or-later
// A professional disagreement, from a dispute record.
import {answerCard} from '../answer.js';
import {CHILD_FIRST, actorField, firstForm, openStep, schemas} from '../disagreement/forms.js';
import {challengeOf, isInStage, stagesOf} from '../disagreement/stages.js';
import {upgrade} from '../disagreement/upgrade.js';
import {button, element, paragraph} from '../elements.js';
import {copyDetails} from '../rules/copy.js';
import {rulesInUse} from '../rules/in-use.js';
import {isOpen, outcomesOf} from '../records/checklist.js';
import {otherSteps} from '../records/steps.js';
import {summaryAndTasks} from '../records/tasks.js';

/** @typedef {import('../records/types').RecordView} RecordView */
/** @typedef {import('../records/types').NextStep} NextStep */

/**
 * The steps that get a button when the library offers them, in this order. The rest are under "Record something else".
 * @type {Record<string, string>}
 */
const BUTTONS = {
  'immediate-risk-ended': 'Record that the emergency is over',
  'responded': 'Record a response',
  'escalated': 'Escalate',
  'resolved': 'Record that it is resolved',
  'reopened': 'Reopen the disagreement',
  'at-risk': 'Record that a child is at risk',
  'at-risk-ended': 'Record that the risk has ended',
};

/**
 * An escalation that skips a stage names the stage that it goes to.
 * @param {NextStep} step
 */
function labelOf({act, schema: {properties: {to}}}) {
  const stage = to?.oneOf?.find(choice => choice.enum[0] === to.default);
  return stage ? `${BUTTONS[act]} straight to: ${stage.title}` : BUTTONS[act];
}

/** @param {RecordView} view */
const offeredSteps = view => Object.keys(BUTTONS).flatMap(act => view.evaluation.result.next_steps.filter(step => step.act === act));

/** @param {RecordView} view @param {NextStep[]} steps */
const buttonsFor = (view, steps) => steps.map(step => button(labelOf(step), () => openStep(view, step, labelOf(step))));

/**
 * Returns the steps that can complete the summary's first task, which has their buttons.
 * @param {RecordView} view
 */
function firstSteps(view) {
  const {summary, checklist} = view.evaluation;
  const item = summary.danger ? undefined : checklist.find(({id}) => id === summary.steps[0]?.checklist_id);
  const acts = item && isOpen(item) ? [item, ...outcomesOf(view, item)].map(({act}) => act) : [];
  return offeredSteps(view).filter(step => acts.includes(step.act));
}

/** @param {RecordView} view @param {NextStep[]} first */
function stepsOf(view, first) {
  const steps = offeredSteps(view);
  const hasRaised = view.events.some(event => event.type === 'raised');
  return element('div', {class: 'sg-screen'}, element('h2', {class: 'govuk-heading-m'}, 'Add to the record'),
    element('div', {class: 'sg-buttons'}, ...buttonsFor(view, steps.filter(step => !first.includes(step)))),
    otherSteps(view, [...steps.map(step => step.act), ...hasRaised ? ['raised'] : []]));
}

/**
 * Returns the agreed actions, and any other open task that would not be shown with a button.
 * @param {RecordView} view
 */
function tasksOutsideStages({evaluation: {checklist, summary}}) {
  return checklist.filter(item => {
    const hasOwnButton = String(item.act) in BUTTONS && summary.steps.some(step => step.checklist_id === item.id);
    const isShown = isInStage(item) || hasOwnButton;
    return 'action' in item.fields || (isOpen(item) && !isShown);
  });
}

/**
 * If there is no date, the strip at the top says who acts, or to ask for the area's own policy.
 * @param {RecordView} view
 * @param {import('../types').Summary} summary
 */
function answerOf({evaluation}, summary) {
  const {stage, by_reference: policy} = evaluation.result.dispute?.result ?? {};
  const isUndated = !summary.steps.some(step => step.due) && (stage || policy);
  return answerCard({...summary, strip: isUndated ? summary.short : undefined}, evaluation);
}

/** @type {import('../records/types').RecordScreen} */
export const disagreement = {
  title: 'Resolve a professional disagreement',
  kind: 'dispute',
  name: 'Disagreement',
  subject: 'disagreement',
  intro: ['Find out who needs to act next and by when, and get a written challenge to send.', CHILD_FIRST],
  areaLabel: 'Which council’s area does the child live in?',
  isAboutChild: true,
  upgrade,
  schemas,
  actorField,
  first: firstForm,
  open(view, act) {
    const step = view.evaluation.result.next_steps.find(one => one.act === act && act in BUTTONS);
    if (step)
      openStep(view, step, labelOf(step));
    return Boolean(step);
  },
  sections(view) {
    const first = firstSteps(view);
    const {answer, tasks} = summaryAndTasks(view, {makeCard: summary => answerOf(view, summary),
      firstButtons: first.length > 0 ? element('div', {class: 'sg-screen sg-first-step sg-buttons'}, ...buttonsFor(view, first)) : undefined,
      items: tasksOutsideStages(view)});
    return {
      answer,
      beside: [paragraph(CHILD_FIRST, 'sg-note'), stagesOf(view),
        copyDetails.policy && rulesInUse()?.area === view.record.area ? paragraph(`Local escalation policy: ${copyDetails.policy}`) : null,
        tasks, stepsOf(view, first), challengeOf(view)],
    };
  },
};
