// SPDX-License-Identifier: LGPL-2.1-or-later
// A question about a document, as the library asks it, with "The document does not say" beside it.
import {choice, idOf} from './choice.js';
import {element} from './elements.js';
import {makeField} from './fields.js';

/** @typedef {import('./types').PackQuestion} PackQuestion */
/** @typedef {{node: HTMLElement, show(question: PackQuestion): void}} PackField */
/** @typedef {(value: string) => void} Changed */

const NOT_STATED = {value: 'not-stated', label: 'The document does not say'};
const SKIP = {value: '', label: 'Skip this question'};

/** @param {PackQuestion} question */
const isTyped = question => question.choices.length === 0;

/**
 * How a typed answer was read, where that is not what stands in the field.
 * @param {PackQuestion} question
 */
export const noteOf = question => isTyped(question) && question.understood && question.answer !== NOT_STATED.value
  && question.understood !== question.answer?.trim() ? `Understood as: ${question.understood}` : null;

/**
 * @param {PackQuestion} question
 * @param {import('./types').Option} option
 * @param {boolean} isTicked
 */
function box(question, option, isTicked) {
  const id = `${idOf(question.key)}-${idOf(option.value)}`;
  const input = element('input', {class: 'govuk-checkboxes__input', id, type: 'checkbox', value: option.value});
  input.checked = isTicked;
  return {input, node: element('div', {class: 'govuk-checkboxes__item'}, input,
    element('label', {class: 'govuk-label govuk-checkboxes__label', for: id}, option.label))};
}

/**
 * What was typed stays in the field while the document is said to be silent.
 * @param {PackQuestion} question
 * @param {string | undefined} value
 * @param {Changed} changed
 * @returns {PackField}
 */
function typed(question, value, changed) {
  const isSilent = question.may_not_say && value === NOT_STATED.value;
  const silent = box(question, NOT_STATED, isSilent);
  /** @type {import('./types').Question} */
  const asked = {id: question.key, kind: 'text', ask: question.may_skip ? `${question.ask} (optional)` : question.ask,
    hint: question.help};
  const tell = () => {
    input.disabled = silent.input.checked;
    changed(silent.input.checked ? NOT_STATED.value : input.value);
  };
  const field = makeField(asked, {[question.key]: isSilent ? '' : value ?? ''}, tell);
  const input = /** @type {HTMLInputElement} */ (field.node.querySelector('input'));
  input.disabled = isSilent;
  input.classList.toggle('govuk-input--width-20', question.kind !== 'text');
  silent.input.addEventListener('change', tell);
  if (question.may_not_say) {
    // Each of these boxes has the same words: a screen reader is told whose it is.
    silent.input.setAttribute('aria-label', `${NOT_STATED.label}: ${question.ask}`);
    field.node.append(element('div', {class: 'govuk-checkboxes govuk-checkboxes--small govuk-!-margin-top-1'}, silent.node));
  }
  return {node: field.node, show: now => field.show({...asked, note: noteOf(now), error: now.problem})};
}

/**
 * Any number of boxes, or that the document does not say: the one takes the place of the others.
 * @param {PackQuestion} question
 * @param {string | undefined} value
 * @param {Changed} changed
 */
function boxes(question, value, changed) {
  const id = idOf(question.key);
  const ticked = value?.split(',') ?? [];
  const all = [...question.choices, ...question.may_not_say ? [NOT_STATED] : []]
    .map(option => box(question, option, ticked.includes(option.value)));
  const inputs = all.map(one => one.input);
  /** @param {{target: HTMLInputElement}} event */
  const change = ({target}) => {
    for (const input of inputs) {
      if (input !== target && [input.value, target.value].includes(NOT_STATED.value))
        input.checked = false;
    }
    changed(inputs.filter(input => input.checked).map(input => input.value).join(','));
  };
  return element('fieldset', {class: 'govuk-fieldset'},
    element('legend', {class: 'govuk-fieldset__legend govuk-fieldset__legend--m'},
      question.may_skip ? `${question.ask} (optional)` : question.ask),
    question.help ? element('div', {id: `${id}-hint`, class: 'govuk-hint'}, question.help) : null,
    element('div', {class: 'govuk-checkboxes govuk-checkboxes--small', change}, ...all.map(one => one.node)));
}

/**
 * @param {PackQuestion} question
 * @param {string | undefined} value
 * @param {Changed} changed
 * @returns {PackField}
 */
function chosen(question, value, changed) {
  const id = idOf(question.key);
  const options = [...question.choices, ...question.may_not_say ? [NOT_STATED] : [], ...question.may_skip ? [SKIP] : []];
  const group = question.kind === 'choices' ? boxes(question, value, changed)
    : choice({id: question.key, ask: question.ask, hint: question.help, options}, value, changed);
  const error = element('p', {id: `${id}-error`, class: 'govuk-error-message', hidden: true});
  group.lastElementChild?.before(error);
  group.setAttribute('aria-describedby', `${question.help ? `${id}-hint ` : ''}${id}-error`);
  const node = element('div', {class: 'govuk-form-group sg-q'}, group);
  return {
    node,
    show({problem}) {
      node.classList.toggle('govuk-form-group--error', problem !== null);
      error.hidden = problem === null;
      error.replaceChildren(...problem === null ? [] : [element('span', {class: 'govuk-visually-hidden'}, 'Error: '), problem]);
    },
  };
}

/**
 * A field that stays where it is while what is said of its answer changes.
 * @param {PackQuestion} question
 * @param {string | undefined} value
 * @param {Changed} changed
 */
export function packField(question, value, changed) {
  const field = (isTyped(question) ? typed : chosen)(question, value, changed);
  field.node.dataset.key = question.key;
  return field;
}
