// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
import {answerCard} from '../answer.js';
import {element} from '../elements.js';
import {agenciesOf, isReturn, openRequest, REQUEST} from '../incident/agencies.js';
import {AWARE, factsSchema, firstForm, questionsOf} from '../incident/facts.js';
import {upgrade} from '../incident/upgrade.js';
import {checklistOf, openItem} from '../records/checklist.js';
import {otherSteps} from '../records/history.js';
import {documentsOf} from '../records/parts.js';

/** @typedef {import('../records/types').RecordView} RecordView */

const ACTION_DONE = 'immediate-action-done';

/**
 * A record names an immediate action by its id. The checklist has its words.
 * @param {RecordView} view
 * @returns {import('../records/types').Schema}
 */
function actionDoneSchema({schemas, evaluation}) {
  const schema = schemas[ACTION_DONE];
  /** @type {import('../records/types').Choice[]} */
  const oneOf = evaluation.checklist.filter(item => item.act === ACTION_DONE).map(item => ({enum: [String(item.subject)], title: item.name}));
  return {...schema, properties: {...schema.properties, action: {...schema.properties.action, description: undefined, oneOf}}};
}

/** @param {RecordView} view @param {import('../records/types').ChecklistItem} item */
function open(view, item) {
  if (item.act === REQUEST)
    openRequest(view);
  else // Every due date counts from the date of awareness, so it is never filled in for the user.
    openItem(view, item, item.act === AWARE ? {values: {at: ''}} : {});
}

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
  schemas: view => ({facts: factsSchema(view), [ACTION_DONE]: actionDoneSchema(view)}),
  first: firstForm,
  sections(view) {
    const {evaluation, tools} = view;
    return {
      answer: element('div', {}, answerCard(evaluation.summary, evaluation, tools.old()), questionsOf(view)),
      beside: [
        checklistOf(view, {items: evaluation.checklist.filter(item => !isReturn(item)), open: item => open(view, item)}),
        agenciesOf(view),
        documentsOf({...view, documents: view.documents.filter(info => !info.to)}),
        otherSteps(view, []),
      ],
    };
  },
};
