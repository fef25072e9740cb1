// SPDX-License-Identifier: LGPL-2.1-or-later
// A text box with a list of suggestions, following the ARIA combobox pattern. Nothing is selected until the user selects it.
import {element} from './elements.js';

/**
 * @template {{label: string}} T
 * @param {HTMLInputElement} input
 * @param {(item: T) => void} choose
 */
export function combobox(input, choose) {
  const list = element('ul', {id: `${input.id}-list`, class: 'sg-combobox__list', role: 'listbox', 'aria-label': 'Suggestions'});
  const message = element('p', {class: 'sg-combobox__message'});
  // The focus stays in the text box while a suggestion is clicked.
  const popup = element('div', {class: 'sg-combobox__popup', hidden: true, mousedown: event => event.preventDefault()}, message, list);
  const status = element('div', {class: 'govuk-visually-hidden', 'aria-live': 'polite'});
  /** @type {T[]} */
  let items = [];
  let active = -1;

  /** @param {number} index -1 for none */
  const activate = index => {
    active = index;
    [...list.children].forEach((option, at) => option.setAttribute('aria-selected', String(at === index)));
    if (index < 0) {
      input.removeAttribute('aria-activedescendant');
      return;
    }
    input.setAttribute('aria-activedescendant', list.children[index].id);
    list.children[index].scrollIntoView({block: 'nearest'});
  };

  /**
   * @param {T[]} suggestions
   * @param {string} [text] is shown above them
   */
  const show = (suggestions, text = '') => {
    const highlighted = items[active]?.label;
    items = suggestions;
    list.replaceChildren(...items.map((item, index) => element('li',
      {id: `${input.id}-option-${index}`, role: 'option', click: () => choose(item)}, item.label)));
    list.hidden = items.length === 0;
    message.hidden = text === '';
    message.textContent = text;
    popup.hidden = list.hidden && message.hidden;
    input.setAttribute('aria-expanded', String(!list.hidden));
    status.textContent = list.hidden ? text : `${text} ${items.length === 1 ? '1 suggestion' : `${items.length} suggestions`}.`;
    activate(items.findIndex(item => item.label === highlighted));
    if (!popup.hidden && active < 0)
      (list.firstElementChild ?? message).scrollIntoView({block: 'nearest'});
  };
  const close = () => show([]);

  input.setAttribute('role', 'combobox');
  input.setAttribute('aria-autocomplete', 'list');
  input.setAttribute('aria-controls', list.id);
  input.addEventListener('input', () => activate(-1));
  input.addEventListener('blur', close);
  input.addEventListener('keydown', event => {
    if (popup.hidden || event.isComposing)
      return;
    if (event.key === 'Escape')
      close();
    else if (event.key === 'ArrowDown' && items.length > 0)
      activate((active + 1) % items.length);
    else if (event.key === 'ArrowUp' && items.length > 0)
      activate(active <= 0 ? items.length - 1 : active - 1);
    else if ((event.key === 'Enter' || event.key === 'Tab') && active >= 0)
      choose(items[active]);
    else
      return;
    if (event.key !== 'Tab')
      event.preventDefault();
  });
  close();

  return {node: element('div', {class: 'sg-combobox'}, input, popup, status), show, close};
}
