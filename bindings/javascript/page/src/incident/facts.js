// SPDX-License-Identifier: LGPL-2.1-or-later
// What is known about an incident: the first form, and the questions that are still open.
import {button, element} from '../elements.js';
import {Rejected} from '../records/area-record.js';

/** @typedef {import('../records/types').RecordView} RecordView */

export const AWARE = 'authority-aware';
const DANGER = 'immediate-danger';
// The library's other questions are under "More details", and are offered again with the answer if they matter.
const FIRST = [DANGER, 'child-died', 'death-expected', 'child-seriously-harmed', 'abuse-or-neglect-known-or-suspected', 'in-area'];

/**
 * After an incident, the danger may be to another child.
 * @param {RecordView} view
 */
export const factsSchema = ({schemas: {facts}}) => ({...facts, properties: {...facts.properties,
  [DANGER]: {...facts.properties[DANGER], title: 'Is any child in danger right now, such as a brother or sister?'}}});

/** @param {RecordView} view @param {string[]} names */
const fieldsFor = (view, names) => Object.fromEntries(names.flatMap(name =>
  name in view.schemas.facts.properties ? [[name, view.schemas.facts.properties[name]]] : []));

/** @param {RecordView} view @returns {{fact: string, ask: string}[]} */
const openQuestions = view => view.evaluation.questions;

/** @param {RecordView} view @returns {import('../records/types').Form} */
export function firstForm(view) {
  const title = 'What has happened?';
  return {
    title,
    schema: {title, required: ['stage', 'began'], properties: {
      ...fieldsFor(view, [...FIRST, ...openQuestions(view).map(question => question.fact)]),
      at: {...view.schemas[AWARE].properties.at, title: 'When did the council become aware of the incident?',
        description: 'Leave this empty if you do not know yet.'},
      started: {type: 'string', title: 'Is a review already under way?', oneOf: [{enum: ['yes'], title: 'Yes'}, {enum: ['no'], title: 'No'}]},
      stage: {...view.schemas.imported.properties.stage, title: 'Which stage has it reached?'},
      began: {...view.schemas.imported.properties.at, title: 'When did that stage begin?',
        description: 'Its due dates count from then. For a local review, enter the date of the decision to hold it.'},
    }},
    main: [...FIRST, 'at', 'started', 'stage', 'began'],
    askedIf: {'death-expected': ['child-died', 'yes'], stage: ['started', 'yes'], began: ['started', 'yes']},
    button: 'Show what to do',
    async apply(record, {at, started, stage, began, ...facts}) {
      const isEarlier = Boolean(at) && !view.tools.now().startsWith(String(at).slice(0, 10));
      const {[DANGER]: danger, ...earlier} = facts;
      const asNew = isEarlier ? await addDanger(view, await addReport(view, record, earlier, at, at), danger)
        : await addReport(view, record, facts, at);
      if (started !== 'yes' || !stage || !began)
        return asNew;
      const day = String(began).slice(0, 10);
      if (day > view.tools.now() || day < String(at ?? '').slice(0, 10)) {
        const message = 'The date cannot be in the future, or before the council became aware';
        // A wrong date must not hide danger in the other answers.
        throw Object.assign(new Rejected({error: {code: 'wrong-value', message, at: {path: 'began'}}}), {summary: (await asNew.evaluate()).summary});
      }
      // The incident came before its review.
      const reported = await addReport(view, record, earlier, at, at ?? began);
      return addDanger(view, await reported.add('imported', {at: began, stage, ...view.author}), danger);
    },
  };
}

/**
 * @param {RecordView} view
 * @param {RecordView['record']} record
 * @param {import('../records/types').Fields} facts
 * @param {import('../records/types').Value | undefined} at when the council became aware
 * @param {import('../records/types').Value} [known] when the facts were known, if that was before today
 */
async function addReport(view, record, facts, at, known) {
  const withFacts = at && Object.values(facts).every(value => value === '') ? record
    : await record.add('facts', {...facts, ...known ? {at: known} : {}, ...view.author});
  return at ? withFacts.add(AWARE, {at, ...view.author}) : withFacts;
}

/**
 * The question about danger is about today, whatever date the form has.
 * @param {RecordView} view
 * @param {RecordView['record']} record
 * @param {import('../records/types').Value | undefined} danger
 */
const addDanger = (view, record, danger) => danger ? record.add('facts', {[DANGER]: danger, ...view.author}) : record;

/**
 * Opens the form for new facts. It starts empty, so that an old answer is never recorded as a new one.
 * @param {RecordView} view
 */
export function openFacts(view) {
  // With several children, the library says which child the questions are about.
  const child = view.evaluation.result.next_steps.find(step => step.act === 'facts')?.schema.properties.child;
  const main = [...new Set([...child ? ['child'] : [], DANGER, ...openQuestions(view).map(question => question.fact)])];
  const known = view.events.filter(event => event.type === 'facts').flatMap(Object.keys).filter(name => name !== 'at');
  const properties = {...fieldsFor(view, [...main, ...FIRST, ...known, 'child']), ...child ? {child} : {}};
  view.openStep('facts', {main, schema: {...view.schemas.facts, properties}});
}

/**
 * The questions whose answers could change the advice, or null.
 * @param {RecordView} view
 */
export function questionsOf(view) {
  const questions = openQuestions(view);
  return questions.length === 0 ? null : element('div', {class: 'sg-note'},
    element('h2', {class: 'govuk-heading-s'}, 'Questions that could change this answer'),
    element('ul', {class: 'govuk-list govuk-list--bullet'}, ...questions.map(({ask}) => element('li', {}, ask))),
    element('div', {class: 'sg-buttons'}, button('Answer these questions', () => openFacts(view))));
}
