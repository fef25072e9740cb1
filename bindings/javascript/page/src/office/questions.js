// SPDX-License-Identifier: LGPL-2.1-or-later
// The library's questions about the files, and the answers that have been given.
import {choice} from '../choice.js';
import {button, details, element, paragraph} from '../elements.js';
import {saveFile} from '../record.js';
import {CHANGES, discard, isUnsaved, keepTyping, markSaved} from '../typing.js';
import {office} from './office.js';
import {bullets} from './parts.js';
import {capitalised} from '../records/step-fields.js';

/** @typedef {import('../../../../node/index').YearQuestion} Question */

const QUESTIONS_PER_ROUND = 5;
const MAX_RADIOS = 7;

/** @param {Question} question */
const describe = ({place, asks}) => place ? `${place}: ${asks}` : asks;

/** @param {Question} question */
function hintOf({place, samples, headings}) {
  const quote = (/** @type {string[]} */ texts) => texts.map(text => `“${text}”`).join(', ');
  return [place && `In ${place}.`, samples.length > 0 && `Example values: ${quote(samples)}.`,
    headings.length > 0 && `Its headings include ${quote(headings)}.`].filter(Boolean).join(' ');
}

/**
 * @param {Question} question
 * @param {string} id
 * @param {(position: string) => void} changed gets the position of the choice, or an empty string
 */
function questionField(question, id, changed) {
  const options = question.choices.map((label, position) => ({value: String(position), label: capitalised(label)}));
  const hint = hintOf(question);
  if (options.length <= MAX_RADIOS)
    return element('div', {class: 'govuk-form-group'}, choice({id, ask: question.asks, hint, options}, '', changed, 's'));
  /** @type {HTMLSelectElement} */
  const select = element('select', {class: 'govuk-select', id, 'aria-describedby': `${id}-hint`, change: () => changed(select.value)},
    ...[{value: '', label: 'Not known'}, ...options].map(({value, label}) => element('option', {value}, label)));
  return element('div', {class: 'govuk-form-group'}, element('label', {class: 'govuk-label govuk-label--s', for: id}, question.asks),
    element('div', {class: 'govuk-hint', id: `${id}-hint`}, hint), select);
}

/**
 * @param {Question[]} questions
 * @param {string} effect says what happens until they are answered
 * @param {() => void} changed
 */
export function questionsForm(questions, effect, changed) {
  if (questions.length === 0)
    return null;
  // Skipped questions go last, so that they do not keep the others waiting.
  const rank = (/** @type {Question} */ question) => office.skipped.lastIndexOf(describe(question));
  const asked = [...questions].sort((a, b) => rank(a) - rank(b)).slice(0, QUESTIONS_PER_ROUND);
  const later = questions.length - asked.length;
  const chosen = asked.map(() => '');
  const fields = asked.map((question, index) => keepTyping(office, describe(question), questionField(question, `question-${index}`, position => {
    chosen[index] = position;
  })));
  const submit = () => {
    for (const [index, question] of asked.entries()) {
      const position = Number(chosen[index]);
      if (chosen[index] === '')
        office.skipped.push(describe(question));
      else
        office.answer({line: question.lines[position], about: describe(question), choice: capitalised(question.choices[position])});
    }
    discard(office, asked.map(describe));
    changed();
  };
  return element('section', {class: 'sg-office__questions sg-screen', 'aria-labelledby': 'questions'},
    element('h2', {class: 'govuk-heading-m', id: 'questions', tabindex: -1},
      `Answer ${asked.length === 1 ? '1 question' : `${asked.length} questions`} about your files`),
    paragraph(`${effect} Skip any question that you cannot answer.`
      + `${later > 0 ? ` There ${later === 1 ? 'is 1 more question' : `are ${later} more questions`} after these.` : ''}`),
    ...fields,
    button('Use these answers', submit, true));
}

/** Says which saved answers are not used because their files disagree, or returns null. */
export function conflictingAnswers() {
  const conflicts = office.conflicts();
  return conflicts.length === 0 ? null : element('div', {class: 'sg-note', id: 'conflicting-answers'},
    paragraph('Your files of saved answers disagree, so these answers are not used. Answer again, or remove the older file.'), bullets(conflicts));
}

/**
 * @param {string} today
 * @param {() => void} changed
 */
export function givenAnswers(today, changed) {
  const answers = office.allAnswers();
  if (answers.length === 0 && !isUnsaved(office, [CHANGES]))
    return null;
  const rows = answers.map(answer => element('li', {}, element('span', {}, `${answer.about} `, element('strong', {}, answer.choice)),
    element('button', {type: 'button', class: 'sg-link', 'aria-label': `Change your answer to: ${answer.about}`, click: () => {
      office.withdraw(answer.line);
      changed();
    }}, 'Change')));
  return element('div', {class: 'sg-note sg-screen'},
    paragraph('Save your answers, and open them with your files next time. You will not be asked again.'),
    details('Check or change your answers', paragraph('Change withdraws an answer, so that you are asked again.'),
      element('ul', {class: 'govuk-list sg-office__rows'}, ...rows)),
    button('Save your answers', () => {
      saveFile(`safeguard-year-${today}.txt`, office.answersText(), 'text/plain');
      markSaved(office);
    }));
}
