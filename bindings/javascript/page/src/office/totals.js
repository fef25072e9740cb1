// SPDX-License-Identifier: LGPL-2.1-or-later
// Asks for finance's totals, which the library checks the report's money against.
import {button, element, paragraph} from '../elements.js';
import {office} from './office.js';
import {subheading} from './parts.js';

/** @typedef {import('../../../../node/index').Report['wanted_totals'][number]} Total */

/**
 * @param {Total} total
 * @param {string} id
 */
function totalField({subject, asks, difference}, id) {
  const given = office.findAnswer(subject);
  // The library asks again for a total that it could not read.
  const problem = difference ? 'This total does not agree with your files. Correct it here, or answer the question about it.'
    : given ? 'Enter an amount in pounds and pence, such as 1,234.50.' : null;
  /** @type {HTMLInputElement} */
  const input = element('input', {class: `govuk-input govuk-input--width-10${problem ? ' govuk-input--error' : ''}`, id, type: 'text',
    autocomplete: 'off', spellcheck: 'false', value: given?.choice ?? '', 'aria-describedby': problem ? `${id}-error` : null,
    // The amount is kept at once, so that no other button can lose it.
    input() {
      const amount = input.value.replaceAll('=', '').trim();
      const answer = {line: `${subject} = ${amount}`, about: asks, choice: amount};
      office.withdraw(answer.line);
      if (amount !== '')
        office.answer(answer);
    }});
  return element('div', {class: `govuk-form-group${problem ? ' govuk-form-group--error' : ''}`},
    element('label', {class: 'govuk-label govuk-label--s', for: id}, `${asks} (£)`),
    problem ? element('p', {class: 'govuk-error-message', id: `${id}-error`}, problem) : null, input);
}

/**
 * @param {Total[]} totals
 * @param {() => void} changed
 */
export function totalsForm(totals, changed) {
  if (totals.length === 0)
    return null;
  return element('section', {class: 'sg-office__questions sg-screen', 'aria-labelledby': 'totals'},
    subheading('Check the money against finance’s totals', 'totals'),
    paragraph('Ask finance for its own totals, and do not copy them from this draft. Give them to the penny, after refunds, '
      + 'and without reserves or gifts in kind. Leave a box empty if you do not have that total yet.'),
    ...totals.map((total, index) => totalField(total, `total-${index}`)), button('Check these totals', changed));
}
