// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
import {answerCard} from '../answer.js';
import {dayInWords} from '../days.js';
import {element} from '../elements.js';
import {agenciesOf, isReturn} from '../incident/agencies.js';
import {factsSchema, firstForm, questionsOf} from '../incident/facts.js';
import {openChecklistItem, stepsOf} from '../incident/steps.js';
import {upgrade} from '../incident/upgrade.js';
import {checklistOf, isOpen} from '../records/checklist.js';
import {documentsOf} from '../records/parts.js';

/** @typedef {import('../records/types').RecordView} RecordView */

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
  const [done, reviewed] = ['immediate-action-done', 'note-reviewed'];
  const actions = view.evaluation.checklist.filter(item => item.act === done).map(item => [String(item.subject), item.name]);
  const notes = view.events.filter(event => event.type === 'note').map(note => [note.id, dayInWords(note.at, 'short')]);
  return {
    facts: factsSchema(view),
    [done]: withChoices(view.schemas[done], 'action', actions),
    [reviewed]: withChoices(view.schemas[reviewed], 'note', notes),
  };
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
  schemas,
  first: firstForm,
  open(view, _, item) {
    if (item)
      openChecklistItem(view, item);
    return Boolean(item);
  },
  sections(view) {
    const {evaluation, tools} = view;
    const lists = [
      checklistOf(view, {items: evaluation.checklist.filter(item => !isReturn(item)), open: item => openChecklistItem(view, item)}),
      agenciesOf(view),
    ];
    const isWaiting = evaluation.checklist.some(item => isReturn(item) && isOpen(item));
    return {
      answer: element('div', {}, answerCard(evaluation.summary, evaluation, tools.old()), questionsOf(view)),
      beside: [
        ...isWaiting ? lists.reverse() : lists,
        documentsOf({...view, documents: view.documents.filter(info => !info.to)}),
        stepsOf(view),
      ],
    };
  },
};
