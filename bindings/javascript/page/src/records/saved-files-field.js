// SPDX-License-Identifier: LGPL-2.1-or-later
import {element} from '../elements.js';

/**
 * A field that opens saved records.
 * @param {import('../types').Tools} tools
 * @param {string} label
 * @param {string} [hint]
 */
export function savedFilesField(tools, label, hint) {
  const input = element('input', {class: 'govuk-file-upload', id: 'saved', type: 'file', accept: '.json,.jsonl,.yaml,.yml,.answers', multiple: true,
    'aria-describedby': hint && 'saved-hint', change() {
      const files = [...input.files ?? []];
      // Otherwise the browser would not report the same file a second time.
      input.value = '';
      if (files.length > 0)
        tools.openSaved(files).catch(tools.fail);
    }});
  return element('div', {class: 'govuk-form-group sg-screen'}, element('label', {class: 'govuk-label', for: 'saved'}, label),
    hint ? element('div', {id: 'saved-hint', class: 'govuk-hint'}, hint) : null, input);
}
