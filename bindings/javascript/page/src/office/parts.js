// SPDX-License-Identifier: LGPL-2.1-or-later
// Small parts of the year and report screens.
import {element} from '../elements.js';

/** @param {string} text @param {string} [id] */
export const subheading = (text, id) => element('h2', {class: 'govuk-heading-m', id, tabindex: id ? -1 : null}, text);

/** @param {string[]} lines */
export const bullets = lines => element('ul', {class: 'govuk-list govuk-list--bullet'}, ...lines.map(line => element('li', {}, line)));

/** @param {string} label @param {HTMLElement} control */
export const labelled = (label, control) => element('div', {class: 'govuk-form-group'},
  element('label', {class: 'govuk-label govuk-label--s', for: control.id}, label), control);

/**
 * Replaces the contents of an element, leaving out the parts that are null.
 * @param {HTMLElement} place
 * @param {...(Node | null)} parts
 */
export const fill = (place, ...parts) => place.replaceChildren(...parts.flatMap(part => part ?? []));

/**
 * A link within the screen. It leaves the address alone, because the address names the screen.
 * @param {string} text
 * @param {string} id
 */
export const jumpLink = (text, id) => element('a', {class: 'govuk-link', href: `#${id}`, click: event => {
  event.preventDefault();
  document.getElementById(id)?.focus();
  document.getElementById(id)?.scrollIntoView();
}}, text);
