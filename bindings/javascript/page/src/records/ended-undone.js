// SPDX-License-Identifier: LGPL-2.1-or-later
// The urgent or statutory tasks that ended without being done, each with a button that reopens it.
import {element} from '../elements.js';
import {itemButton} from './checklist.js';
import {STEP_REOPENED} from './progress.js';

/**
 * Returns the list, or null if it is empty.
 * @param {import('./types').RecordView} view
 */
export function endedUndone(view) {
  const rows = view.evaluation.result.ended_undone.map(item => element('li', {},
    element('div', {}, element('span', {class: 'sg-typed'}, item.to_do_label),
      element('span', {class: 'sg-small sg-typed'}, item.ended_because)),
    itemButton('Reopen', item.name, () => view.openStep(STEP_REOPENED, {title: `Reopen: ${item.name}`, fixed: {step: item.id}}))));
  return rows.length === 0 ? null : element('section', {'aria-labelledby': 'ended-undone'},
    element('h2', {class: 'govuk-heading-m', id: 'ended-undone'}, 'Ended without being recorded as done'),
    element('ul', {class: 'sg-entries govuk-body'}, ...rows));
}
