// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
import {element} from '../elements.js';

/**
 * The first page: what somebody may need, in two lists.
 * @param {{group: string, links: {address: string, title: string, says: string}[]}[]} groups
 * @param {(file: File) => void} open
 */
export function first(groups, open) {
  const input = element('input', {class: 'govuk-file-upload', id: 'saved', type: 'file', accept: '.json', change: () => {
    const file = input.files?.[0];
    if (file)
      open(file);
  }});
  const node = element('div', {},
    element('h1', {class: 'govuk-heading-l', tabindex: -1}, 'What do you need to do?'),
    element('div', {class: 'sg-two'}, ...groups.map(({group, links}, index) =>
      element('section', {'aria-labelledby': `group-${index}`},
        element('h2', {class: 'govuk-heading-m', id: `group-${index}`}, group),
        element('ul', {class: 'sg-tasks govuk-body'}, ...links.map(link => element('li', {},
          element('a', {class: 'govuk-link', href: `#${link.address}`}, link.title), element('span', {}, link.says))))))),
    element('div', {class: 'govuk-form-group'},
      element('label', {class: 'govuk-label', for: 'saved'}, 'Continue from a file you saved earlier'), input));
  return {node, title: 'What do you need to do?', isStartPage: true, ready: Promise.resolve(), close() {}};
}
