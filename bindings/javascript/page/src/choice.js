// SPDX-License-Identifier: LGPL-2.1-or-later
import {element} from './elements.js';

export const YES_NO = [
  {value: 'yes', label: 'Yes'}, {value: 'no', label: 'No'}, {value: 'unknown', label: 'Not known'},
];

/**
 * No two texts have the same: lines in another script, or that differ in a mark, are asked about each by itself.
 * @param {string} text
 */
export const idOf = text => `q-${text.replace(':', '-').replace(/[^a-z0-9-]/gi, mark => `_${mark.charCodeAt(0)}_`)}`;

/**
 * One button of a question that has one answer.
 * @param {string} name
 * @param {import('./types').Option} option
 * @param {boolean} checked
 * @param {(value: string) => void} changed
 */
function radio(name, option, checked, changed) {
  const id = `${name}-${idOf(option.value)}`;
  const hint = option.hint ? `${id}-hint` : null;
  const input = element('input', {class: 'govuk-radios__input', id, name, type: 'radio', value: option.value,
    'aria-describedby': hint, change: () => changed(option.value)});
  input.checked = checked;
  return element('div', {class: 'govuk-radios__item'}, input,
    element('label', {class: 'govuk-label govuk-radios__label', for: id}, option.label),
    hint && option.hint ? element('div', {id: hint, class: 'govuk-hint govuk-radios__hint'}, option.hint) : null);
}

/**
 * A question with one answer out of a few.
 * @param {{id: string, ask: string, hint?: string | null, options?: import('./types').Option[], inline?: boolean}} question
 * @param {string | string[] | undefined} value
 * @param {(value: string) => void} changed
 * @param {'m' | 's'} [size]
 */
export function choice(question, value, changed, size = 'm') {
  const name = idOf(question.id);
  const options = question.options ?? YES_NO;
  const inline = question.inline ?? options === YES_NO;
  return element('fieldset', {class: 'govuk-fieldset', 'aria-describedby': question.hint ? `${name}-hint` : null},
    element('legend', {class: `govuk-fieldset__legend govuk-fieldset__legend--${size}`}, question.ask),
    question.hint ? element('div', {id: `${name}-hint`, class: 'govuk-hint'}, question.hint) : null,
    element('div', {class: `govuk-radios govuk-radios--small${inline ? ' govuk-radios--inline' : ''}`},
      ...options.map(option => radio(name, option, option.value === value, changed))));
}

/**
 * Selects the button that has a value, or none of them.
 * @param {HTMLElement} place
 * @param {string | string[] | undefined} value
 */
export function showChoice(place, value) {
  for (const input of place.querySelectorAll('input'))
    input.checked = input.value === value;
}
