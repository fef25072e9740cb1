// SPDX-License-Identifier: LGPL-2.1-or-later
// Marks an answer as out of date while the library works out a new one.
import {element} from './elements.js';

/** @type {WeakMap<HTMLElement, HTMLElement>} */
const labels = new WeakMap();

/**
 * @param {HTMLElement} answer
 * @param {boolean} isOutOfDate
 */
export function markOutOfDate(answer, isOutOfDate) {
  labels.get(answer)?.remove();
  answer.classList.toggle('sg-has-stale', isOutOfDate);
  if (!isOutOfDate) {
    answer.removeAttribute('aria-busy');
    return;
  }
  answer.setAttribute('aria-busy', 'true');
  if (answer.textContent === '')
    return;
  // The label covers the top of the answer, so that nothing moves under the pointer.
  const label = element('p', {class: 'sg-stale'}, 'Out of date. Working out the new answer.');
  labels.set(answer, label);
  answer.append(label);
}
