// SPDX-License-Identifier: LGPL-2.1-or-later
import {areaField} from './area-field.js';
import {button, element, details, keepInPlace} from './elements.js';
import {choice, idOf, showChoice} from './choice.js';
import {suggestionsField} from './suggestions.js';

/** @typedef {import('./types').Question} Question */
/** @typedef {(id: string, value: string | string[]) => void} Changed */
/** @typedef {{node: HTMLElement, show(question: Question): void}} Field */

// How long somebody who types may think before what is there is read.
const PAUSE = 1000;

/**
 * @param {Question} question
 * @param {string | string[] | undefined} value
 * @param {Changed} changed
 */
function typed(question, value, changed) {
  const id = idOf(question.id);
  const lines = question.kind === 'lines';
  const attributes = {id, autocomplete: 'off', spellcheck: 'false',
    'aria-describedby': `${question.hint ? `${id}-hint ` : ''}${id}-error ${id}-note`};
  const field = lines
    ? element('textarea', {...attributes, class: 'govuk-textarea govuk-!-margin-bottom-0', rows: 4})
    : element('input', {...attributes, class: 'govuk-input govuk-input--width-20', type: 'text'});
  field.value = String(value ?? '');
  const fit = () => {
    if (field instanceof HTMLTextAreaElement)
      field.rows = Math.max(4, field.value.split('\n').length + 1);
  };
  fit();
  let waiting = 0;
  let ended = 0;
  let told = field.value;
  const tell = () => {
    clearTimeout(waiting);
    if (field.value !== told)
      changed(question.id, field.value);
    told = field.value;
  };
  field.addEventListener('input', () => {
    const breaks = field.value.split('\n').length;
    fit();
    clearTimeout(waiting);
    // Many lines may end in one go, as when they are dictated.
    waiting = window.setTimeout(tell, lines && breaks !== ended ? 0 : PAUSE);
    ended = breaks;
  });
  field.addEventListener('change', tell);
  return {label: element('label', {class: 'govuk-label govuk-label--m', for: id}, question.ask), field};
}

/**
 * @param {Question} question
 * @param {string | string[] | undefined} value
 * @param {Changed} changed
 */
function list(question, value, changed) {
  const id = idOf(question.id);
  /** @param {import('./types').Option[]} options */
  const nodes = options => options.map(option => element('option', {value: option.value}, option.label));
  const field = element('select', {class: 'govuk-select', id, 'aria-describedby': question.hint ? `${id}-hint` : null},
    ...nodes(question.options ?? []), ...(question.groups ?? []).map(({name, options}) => element('optgroup', {label: name}, ...nodes(options))));
  field.addEventListener('change', () => changed(question.id, field.value));
  field.value = String(value ?? '');
  if (field.selectedIndex < 0)
    field.selectedIndex = 0;
  return {label: element('label', {class: 'govuk-label govuk-label--m', for: id}, question.ask), field};
}

/**
 * @param {string} name
 * @param {import('./types').Option} option
 * @param {boolean} isChecked
 * @param {() => void} changed
 */
function checkbox(name, option, isChecked, changed) {
  const id = `${name}-${idOf(option.value)}`;
  const input = element('input', {class: 'govuk-checkboxes__input', id, name, type: 'checkbox', value: option.value, change: changed});
  input.checked = isChecked;
  return element('div', {class: 'govuk-checkboxes__item'}, input,
    element('label', {class: 'govuk-label govuk-checkboxes__label', for: id}, option.label));
}

/** @param {HTMLElement} place */
const tickedIn = place => [...place.querySelectorAll('input')].filter(box => box.checked).map(box => box.value);

/**
 * A question with any number of answers. The end of a long list is behind a line that opens it.
 * @param {Question} question
 * @param {string | string[] | undefined} value
 * @param {Changed} changed
 */
function checkboxes({id: name, ask, hint, options = [], firstOptions = options.length, groups}, value, changed) {
  const id = idOf(name);
  const ticked = Array.isArray(value) ? value : [];
  /** @param {import('./types').Option[]} some */
  const group = some => element('div', {class: 'govuk-checkboxes govuk-checkboxes--small'},
    ...some.map(option => checkbox(id, option, ticked.includes(option.value), () => changed(name, tickedIn(all)))));
  const others = options.slice(firstOptions);
  const rest = others.length > 0 ? details('Show more choices', ...groups?.map(some => element('fieldset', {class: 'govuk-fieldset govuk-!-margin-bottom-4'},
    element('legend', {class: 'govuk-fieldset__legend govuk-fieldset__legend--s'}, some.name), group(some.options))) ?? [group(others)]) : null;
  rest?.toggleAttribute('open', others.some(option => ticked.includes(option.value)));
  /** @type {HTMLElement} */
  const all = element('fieldset', {class: 'govuk-fieldset', 'aria-describedby': hint ? `${id}-hint` : null},
    element('legend', {class: 'govuk-fieldset__legend govuk-fieldset__legend--m'}, ask),
    hint ? element('div', {id: `${id}-hint`, class: 'govuk-hint'}, hint) : null, group(options.slice(0, firstOptions)), rest);
  return all;
}

/**
 * Boxes in groups, behind a line that opens them. An empty box says nothing.
 * @param {Question} question
 * @param {string | string[] | undefined} value
 * @param {Changed} changed
 */
function boxes(question, value, changed) {
  const ticked = new Set(Array.isArray(value) ? value : []);
  const groups = (question.groups ?? []).map(group => element('fieldset', {class: 'govuk-fieldset govuk-!-margin-bottom-4'},
    element('legend', {class: 'govuk-fieldset__legend govuk-fieldset__legend--s'}, group.name),
    element('div', {class: 'govuk-checkboxes govuk-checkboxes--small'}, ...group.options.map(option =>
      checkbox(idOf(question.id), option, ticked.has(option.value), () => changed(question.id, tickedIn(all)))))));
  const all = details(question.ask, ...groups);
  all.open = ticked.size > 0;
  return all;
}

/**
 * Checkboxes in groups. The choices can change, as when an age is entered, without moving the focus.
 * @param {Question} question
 * @param {import('./types').Answers} answers
 * @param {Changed} changed
 * @returns {Field}
 */
function groupsField({id: name, ask, hint, foldedAs}, answers, changed) {
  const id = idOf(name);
  const place = element('div', {class: 'sg-groups'});
  const note = element('p', {class: 'govuk-body sg-note', id: `${id}-note`});
  const fold = foldedAs ? details(foldedAs, place) : null;
  const groups = new Map();
  /** @param {import('./types').Option} option */
  const makeBox = option => ({node: checkbox(id, option, false, () => changed(name, tickedIn(place))), show() {}});
  /** @param {NonNullable<Question['groups']>[number]} group */
  const makeGroup = group => {
    const items = element('div', {class: 'govuk-checkboxes govuk-checkboxes--small'});
    const known = new Map();
    return {
      node: group.name === '' ? items : element('fieldset', {class: 'govuk-fieldset'},
        element('legend', {class: 'govuk-fieldset__legend govuk-fieldset__legend--s'}, group.name), items),
      show: (/** @type {typeof group} */ now) => keepInPlace(items, known, now.options, option => option.value + option.label, makeBox),
    };
  };
  return {
    node: element('fieldset', {class: 'govuk-fieldset sg-q', id, 'aria-describedby': `${id}-hint ${id}-note`},
      element('legend', {class: 'govuk-fieldset__legend govuk-fieldset__legend--m'}, ask),
      element('div', {id: `${id}-hint`, class: 'govuk-hint'}, hint ?? ''), fold ?? place, note),
    show(now) {
      const answer = answers[name];
      keepInPlace(place, groups, now.groups ?? [], group => group.name, makeGroup);
      for (const box of place.querySelectorAll('input'))
        box.checked = Array.isArray(answer) && answer.includes(box.value);
      if (fold && tickedIn(place).length > 0)
        fold.open = true;
      note.hidden = !now.note;
      note.textContent = now.note ?? '';
    },
  };
}

/**
 * @param {string[]} answers
 * @param {HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement} field
 */
const usualAnswers = (answers, field) => element('div', {class: 'sg-buttons govuk-!-margin-top-3', role: 'group', 'aria-label': 'Usual answers'},
  ...answers.map(answer => button(answer, () => {
    const hasOwnWords = field.value.trim() !== '' && !answers.includes(field.value);
    if (hasOwnWords && !confirm(`Replace what you have typed with “${answer}”?`))
      return;
    field.value = answer;
    for (const type of ['input', 'change'])
      field.dispatchEvent(new Event(type, {bubbles: true}));
    field.focus();
  })));

/**
 * A field that stays where it is while its error and its note change.
 * @param {Question} question
 * @param {import('./types').Answers} answers
 * @param {Changed} changed
 * @returns {Field}
 */
export function makeField(question, answers, changed) {
  if (question.kind === 'suggestions')
    return suggestionsField(changed);
  if (question.kind === 'area')
    return areaField(question, answers, changed);
  if (question.kind === 'groups')
    return groupsField(question, answers, changed);
  if (question.kind === 'heading')
    return {node: element('h2', {class: 'govuk-heading-m sg-more-questions'}, question.ask), show() {}};
  const id = idOf(question.id);
  const value = answers[question.id];
  const error = element('p', {id: `${id}-error`, class: 'govuk-error-message', hidden: true});
  const note = element('p', {id: `${id}-note`, class: 'govuk-body govuk-!-margin-top-2 govuk-!-margin-bottom-0', hidden: true});
  const node = element('div', {class: 'govuk-form-group sg-q'});
  if (question.kind === 'choice') {
    node.append(choice(question, value, answer => changed(question.id, answer)), error, note);
  } else if (question.kind === 'checkboxes') {
    node.append(checkboxes(question, value, changed), error);
  } else if (question.kind === 'boxes') {
    node.append(boxes(question, value, changed));
  } else {
    const {label, field} = question.kind === 'list' ? list(question, value, changed) : typed(question, value, changed);
    node.append(label, question.hint ? element('div', {id: `${id}-hint`, class: 'govuk-hint'}, question.hint) : '',
      error, field, note, question.usual ? usualAnswers(question.usual, field) : '');
  }
  return {
    node,
    show(now) {
      // One answer can change another, as when a suggestion is confirmed.
      const answer = answers[question.id];
      if (question.kind === 'choice')
        showChoice(node, answer);
      for (const box of question.kind === 'boxes' ? node.querySelectorAll('input') : [])
        box.checked = Array.isArray(answer) && answer.includes(box.value);
      node.classList.toggle('govuk-form-group--error', Boolean(now.error));
      node.querySelector('input[type=text], textarea')?.setAttribute('aria-invalid', String(Boolean(now.error)));
      error.hidden = !now.error;
      error.replaceChildren(element('span', {class: 'govuk-visually-hidden'}, 'Error: '), now.error ?? '');
      note.hidden = !now.note;
      note.textContent = now.note ?? '';
    },
  };
}

/**
 * Returns a question's key for keepInPlace(). A list is made again when its choices change.
 * @param {Question} question
 */
export const keyOf = question => question.kind === 'list' || question.kind === 'boxes'
  ? JSON.stringify([question.id, question.options, question.groups]) : question.id;
