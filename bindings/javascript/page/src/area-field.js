// SPDX-License-Identifier: LGPL-2.1-or-later
// The search box for a council. The answer is always the council that the box shows, or '' while it shows none.
import {idOf} from './choice.js';
import {clicksIn} from './clicks.js';
import {combobox} from './combobox.js';
import {element} from './elements.js';
import {setFieldError} from './error-summary.js';

/** @typedef {import('./types').Place} Place */
/** @typedef {import('./error-summary.js').Problem} Problem */

/** @type {WeakMap<Element, () => Promise<Problem[]>>} */
const settlers = new WeakMap();
const clicked = clicksIn(document.documentElement);

/**
 * Waits until the text in every area field in `node` has been looked up, and `changed` has been called.
 * @param {Element} node
 * @returns {Promise<Problem[]>} one problem for each field whose text is not a council. A blank field has none
 */
export async function areaSettled(node) {
  return (await Promise.all([...node.querySelectorAll('[role=combobox]')].map(input => settlers.get(input)?.() ?? []))).flat();
}

/**
 * Makes links of the web addresses in a message from the library.
 * @param {string} text
 */
const withLinks = text => text.split(/(https?:\/\/[^\s)]*[^\s).,])/).map((part, index) =>
  index % 2 === 0 ? part : element('a', {class: 'govuk-link', href: part, target: '_blank', rel: 'noreferrer'}, part));

/**
 * @param {import('./types').Question} question
 * @param {import('./types').Answers} answers
 * @param {import('./fields.js').Changed} changed
 * @returns {import('./fields.js').Field}
 */
export function areaField(question, answers, changed) {
  const id = idOf(question.id);
  const search = /** @type {NonNullable<typeof question.search>} */ (question.search);
  const input = element('input', {class: 'govuk-input', id, type: 'text', autocomplete: 'off', autocorrect: 'off', spellcheck: 'false',
    'aria-describedby': `${id}-hint ${id}-error ${id}-council ${id}-note`});
  const box = combobox(input, choose);
  const error = element('p', {id: `${id}-error`, class: 'govuk-error-message', hidden: true});
  const council = element('p', {id: `${id}-council`, class: 'govuk-body sg-area__council', 'aria-live': 'polite'});
  const note = element('p', {id: `${id}-note`, class: 'govuk-body govuk-!-margin-top-2 govuk-!-margin-bottom-0', hidden: true});
  const node = element('div', {class: 'govuk-form-group sg-q sg-area'},
    element('label', {class: 'govuk-label govuk-label--m', for: id}, question.ask),
    element('div', {id: `${id}-hint`, class: 'govuk-hint'}, question.hint), error, box.node, council, note);
  let current = question;
  let area = '';
  /** The last value seen in `answers`, which the screen may also change. */
  let stored = '';
  /** Whether the text has been edited since it was last looked up. */
  let isEdited = false;
  /** @type {string | null} */
  let problem = null;

  function showMessages() {
    const text = problem ?? current.error ?? null;
    node.classList.toggle('govuk-form-group--error', text !== null);
    input.setAttribute('aria-invalid', String(text !== null));
    error.hidden = text === null;
    if (error.textContent !== `Error: ${text ?? ''}`)
      error.replaceChildren(element('span', {class: 'govuk-visually-hidden'}, 'Error: '), ...withLinks(text ?? ''));
    note.hidden = !current.note;
    note.textContent = current.note ?? '';
    setFieldError(input, problem);
  }

  /** @param {string} value */
  function setArea(value) {
    if (value === area)
      return;
    area = value;
    changed(question.id, value);
    stored = String(answers[question.id] ?? '');
  }

  /** @param {Place} place A place without a council is shown as an error. */
  function choose(place) {
    input.value = place.label;
    isEdited = false;
    problem = place.council === null ? place.says : null;
    council.textContent = place.council === null ? '' : place.says;
    box.close();
    showMessages();
    setArea(place.council ?? '');
  }

  async function suggest() {
    const text = input.value;
    const found = text.trim() === '' ? null : await search(text);
    if (input.value !== text || document.activeElement !== input || !isEdited && problem === null)
      return;
    const explains = isEdited && found && (found.suggestions.length === 0 || found.status === 'ambiguous');
    box.show(found?.suggestions ?? [], explains ? found.says : '');
  }

  /** @returns {Promise<Problem[]>} */
  async function settle() {
    while (isEdited) {
      const text = input.value;
      node.setAttribute('aria-busy', 'true');
      const found = text.trim() === '' ? null : await search(text);
      // A message would move the button that is being clicked.
      await clicked();
      if (isEdited && input.value === text)
        choose(found?.match ?? {label: found ? text : '', council: null, says: found?.says ?? null});
      node.removeAttribute('aria-busy');
    }
    return problem === null ? [] : [{text: problem, field: id}];
  }

  function showStored() {
    area = stored = String(answers[question.id] ?? '');
    input.value = question.options?.find(option => option.value === area)?.label ?? area;
    isEdited = false;
    problem = null;
    council.textContent = '';
  }

  input.addEventListener('input', () => {
    isEdited = true;
    council.textContent = '';
    suggest();
    setArea('');
  });
  input.addEventListener('focus', suggest);
  input.addEventListener('blur', settle);
  input.addEventListener('keydown', event => {
    if (event.defaultPrevented)
      return;
    if (event.key === 'ArrowDown')
      suggest();
    if (event.key === 'Enter' && isEdited) {
      event.preventDefault();
      settle().then(suggest);
    }
  });
  settlers.set(input, settle);
  showStored();

  return {
    node,
    show(now) {
      const value = String(answers[question.id] ?? '');
      if (value !== stored && value !== area)
        showStored();
      stored = value;
      current = now;
      showMessages();
    },
  };
}
