// SPDX-License-Identifier: LGPL-2.1-or-later
import {answerCard} from '../answer.js';
import {button, element, paragraph} from '../elements.js';
import {agenciesOf, isReturn, openRequest, REQUEST} from '../incident/agencies.js';
import {anotherChildButton} from '../incident/another-child.js';
import {AWARE, factsSchema, firstForm, openFacts, questionsOf} from '../incident/facts.js';
import {upgrade} from '../incident/upgrade.js';
import {answersTo, isOpen, openItem} from '../records/checklist.js';
import {documentsOf} from '../records/parts.js';
import {nextSteps} from '../records/steps.js';
import {summaryAndTasks} from '../records/tasks.js';

/** @typedef {import('../records/types').RecordView} RecordView */

const FREQUENT = ['immediate-risk-ended', 'facts', 'incident-details', 'note', 'note-reviewed', 'put-on-hold', 'hold-ended', 'attended', 'reviewer-appointed', 'action-agreed'];

/** @type {Record<string, import('../records/types').StepOptions>} */
const OPTIONS = {
  // Every due date counts from this one, so it is never filled in for the user.
  [AWARE]: {values: {at: ''}},
  attended: {main: ['person', 'agency', 'at']},
};

/**
 * Returns the schema of an event, with words for the ids that one of its fields can have.
 * @param {import('../records/types').Schema} schema
 * @param {string} field
 * @param {string[][]} choices each id and its words
 * @returns {import('../records/types').Schema}
 */
const withChoices = (schema, field, choices) => ({...schema, properties: {...schema.properties,
  [field]: {...schema.properties[field], description: undefined, oneOf: choices.map(([id, title]) => ({enum: [id], title}))}}});

/** @param {RecordView} view */
function schemas(view) {
  const done = 'immediate-action-done';
  const actions = view.evaluation.checklist.filter(item => item.act === done).map(item => [String(item.subject), item.name]);
  return {
    facts: factsSchema(view),
    [done]: withChoices(view.schemas[done], 'action', actions),
  };
}

/**
 * The library hides whether to notify while a step says it. Here, that step can be a screen further down, so the row is shown with its date.
 * @param {RecordView} view
 * @param {import('../types').Summary} summary
 */
function answerOf({evaluation}, summary) {
  const ids = evaluation.checklist.filter(item => item.act === 'notification-sent').map(({id}) => id);
  const step = summary.steps.slice(1).find(one => ids.includes(String(one.checklist_id)));
  const rows = summary.rows.map(row => row.name === 'notify' && row.hidden && step
    ? {...row, main: true, text: step.deadline ? `${row.text} Deadline: ${step.by}.` : row.text} : row);
  return answerCard({...summary, rows}, evaluation);
}

/** @param {import('../records/types').ChecklistItem} item */
const asksAboutEntry = item => Boolean(item.corrects) && isOpen(item);

/**
 * Asks which child an entry is about. This comes first, because the answer and the documents depend on it.
 * @param {RecordView} view
 */
const questionsAboutEntries = view => element('div', {class: 'sg-narrow'}, ...view.evaluation.checklist.filter(asksAboutEntry).map(item =>
  element('div', {class: 'sg-note'}, paragraph(item.to_do_label), element('div', {class: 'sg-buttons sg-screen'},
    ...answersTo(view, item, one => openItem(view, one)).map(({label, press}) => button(label, press))))));

/** @type {import('../records/types').RecordScreen} */
export const incident = {
  title: 'Respond to a serious incident',
  kind: 'incident',
  name: 'Incident',
  subject: 'child',
  isAboutChild: true,
  intro: ['Use this when a child has died or been seriously harmed. It shows who to notify and by when, and tracks the review.'],
  areaLabel: 'Which council’s area do you work in?',
  upgrade,
  schemas,
  actorField: (_, {title}) => ({type: 'string', title, description: 'Give a post or an agency, such as head of service or police.'}),
  first: firstForm,
  open(view, act, item) {
    if (act === 'facts')
      openFacts(view);
    else if (act === REQUEST)
      openRequest(view);
    else if (item)
      openItem(view, item, OPTIONS[act]);
    else if (act in OPTIONS)
      view.openStep(act, OPTIONS[act]);
    else
      return false;
    return true;
  },
  sections(view) {
    const {evaluation} = view;
    const {answer, tasks} = summaryAndTasks(view, {makeCard: summary => answerOf(view, summary),
      items: evaluation.checklist.filter(item => !isReturn(item) && !asksAboutEntry(item))});
    const lists = [tasks, agenciesOf(view)];
    const isWaiting = evaluation.checklist.some(item => isReturn(item) && isOpen(item));
    return {
      above: questionsAboutEntries(view),
      answer: element('div', {}, answer, questionsOf(view)),
      tasks: element('div', {}, ...isWaiting ? lists.reverse() : lists),
      beside: [documentsOf({...view, documents: view.documents.filter(info => !info.to)}), nextSteps(view, FREQUENT), anotherChildButton(view)],
    };
  },
};
