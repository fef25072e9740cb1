// SPDX-License-Identifier: LGPL-2.1-or-later
// Choosing, listing and removing the business unit's files.
import {button, details, element} from '../elements.js';
import {office} from './office.js';

/**
 * @param {{id: string, label: string, hint: string, accept: string}} field
 * @param {(files: File[]) => void} add
 */
export function fileField({id, label, hint, accept}, add) {
  /** @type {HTMLInputElement} */
  const input = element('input', {class: 'govuk-file-upload', id, type: 'file', multiple: true, accept,
    'aria-describedby': `${id}-hint ${id}-error`, change: () => {
      const files = [...input.files ?? []];
      // This lets the same file be chosen again after it is corrected.
      input.value = '';
      add(files);
    }});
  const caption = element('label', {class: 'govuk-label govuk-label--s', for: id}, label);
  const errors = element('div', {id: `${id}-error`});
  const node = element('div', {class: 'sg-drop govuk-form-group'}, caption, element('div', {id: `${id}-hint`, class: 'govuk-hint'}, hint), errors, input);
  return {
    node,
    caption,
    /** @param {string[]} texts */
    showErrors(texts) {
      node.classList.toggle('govuk-form-group--error', texts.length > 0);
      errors.replaceChildren(...texts.map(text =>
        element('p', {class: 'govuk-error-message'}, element('span', {class: 'govuk-visually-hidden'}, 'Error: '), text)));
    },
  };
}

/**
 * @param {string} hint
 * @param {{add(files: File[]): void, changed(): void, close(): void}} actions
 */
export function filesPanel(hint, actions) {
  const field = fileField({id: 'files', label: '', hint, accept: '.xlsx,.xls,.ods,.csv,.tsv,.txt,.docx,.json,.xml'}, actions.add);
  const heading = element('h2', {class: 'govuk-heading-m', id: 'your-files', tabindex: -1}, 'Your files');
  const list = element('ul', {class: 'govuk-list sg-office__rows'});
  const opened = details('Open files', list);
  const closing = button('Close these files', actions.close);

  /** @param {string} name @param {string} [note] */
  const row = (name, note = '') => element('li', {}, element('span', {}, name, note), element('button', {
    type: 'button', class: 'sg-link', 'aria-label': `Remove ${name}`, click: () => {
      office.remove(name);
      heading.focus();
      actions.changed();
    }}, 'Remove'));

  return {
    node: element('div', {class: 'sg-screen'}, heading, opened, field.node, closing),
    showErrors: field.showErrors,
    expand: () => opened.toggleAttribute('open', true),
    update() {
      const rows = [...office.records.map(file => row(file.name)), ...office.returns.map(file => row(file.name, ' (council’s returns)')),
        ...[...office.savedAnswers.keys()].map(name => row(name, ' (your saved answers)')), ...office.unread.map(name => row(name, ' (not read)'))];
      list.replaceChildren(...rows);
      opened.querySelector('span')?.replaceChildren(`${rows.length === 1 ? '1 file is' : `${rows.length} files are`} open`);
      heading.hidden = opened.hidden = closing.hidden = rows.length === 0;
      field.caption.textContent = rows.length === 0 ? 'Choose your files, or drop them here' : 'Add more files, or a newer copy of a file';
    },
  };
}
