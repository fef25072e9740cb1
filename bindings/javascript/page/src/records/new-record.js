// SPDX-License-Identifier: LGPL-2.1-or-later
// The first page of a record: the area, a reference and the author.
import {areaQuestion, areaSettled} from '../area.js';
import {markOutOfDate} from '../busy.js';
import {idOf} from '../choice.js';
import {cleanText} from '../danger.js';
import {details, element, paragraph} from '../elements.js';
import {showErrors} from '../error-summary.js';
import {makeField} from '../fields.js';
import {hasCase} from '../same-case.js';
import {finishTyping, markUnsaved} from '../typing.js';
import {AreaRecord, Rejected} from './area-record.js';
import {defaultReference} from './reference.js';
import {savedFilesField} from './saved-files-field.js';
import {capitalised} from './step-fields.js';

/** @type {import('../types').Question[]} */
export const RECORD_QUESTIONS = [
  {id: 'reference', kind: 'text', ask: 'Your reference (optional)', hint: 'It appears in file names and calendars, so do not use a person’s name.'},
  {id: 'author', kind: 'text', ask: 'Your name or role (optional)', hint: 'The record shows who made each entry.'},
];

/**
 * Somebody else may continue a record, so its page lets them give their own name.
 * @param {import('../types').Answers} answers
 */
export function authorField(answers) {
  const field = makeField(RECORD_QUESTIONS[1], answers, (id, value) => {
    answers[id] = value;
  });
  return details(answers.author ? 'Change the name on new entries' : 'Add your name to new entries', field.node);
}

/**
 * Returns an empty record. Without a reference, it is named after the time.
 * @param {import('../types').Tools} tools
 * @param {string} kind
 * @param {import('../types').Answers} answers
 * @param {string} [prefix] starts its name in place of the time
 */
export function createRecord(tools, kind, answers, prefix) {
  const reference = cleanText(String(answers.reference ?? '')) || defaultReference(answers, tools.now(), prefix);
  return AreaRecord.create(tools, String(answers.area || 'england'), kind, reference);
}

/**
 * @param {import('./types').RecordScreen} screen
 * @param {import('../types').Tools} tools
 * @param {import('../types').Answers} answers
 * @param {(record: AreaRecord) => void} created
 */
export function newRecordForm(screen, tools, answers, created) {
  /** @type {import('../types').Question[]} */
  const questions = [
    areaQuestion(tools, null, screen.areaLabel),
    ...RECORD_QUESTIONS,
  ];
  const fields = questions.map(question => makeField(question, answers, (id, value) => {
    answers[id] = value;
    if (hasCase(answers))
      markUnsaved(answers);
  }));
  const progress = element('div', {});

  async function create() {
    const problems = await areaSettled(fields[0].node);
    if (problems.length > 0) {
      showErrors(problems);
      return;
    }
    try {
      created(await createRecord(tools, screen.kind, answers, screen.referencePrefix));
    } catch (error) {
      if (!(error instanceof Rejected))
        throw error;
      const at = error.field === 'id' ? 1 : 0;
      fields[at].show({...questions[at], error: capitalised(error.message)});
      showErrors([{text: capitalised(error.message), field: idOf(questions[at].id)}]);
    }
  }

  return element('div', {class: 'sg-narrow'}, ...(screen.intro ?? []).map(text => paragraph(text)),
    element('form', {novalidate: true, submit(/** @type {Event} */ event) {
      event.preventDefault();
      finishTyping();
      markOutOfDate(progress, true);
      create().finally(() => markOutOfDate(progress, false)).catch(tools.fail);
    }}, ...fields.map(field => field.node), element('button', {type: 'submit', class: 'govuk-button'}, 'Continue'), progress),
    element('h2', {class: 'govuk-heading-m'}, 'Already started?'), savedFilesField(tools, 'Open the record that you saved'));
}
