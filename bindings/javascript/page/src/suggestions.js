// SPDX-License-Identifier: LGPL-2.1-or-later
// The facts that a note suggests, each with a question that confirms or rejects it.
import {choice, idOf, showChoice} from './choice.js';
import {SUGGESTION} from './concern-answers.js';
import {element, keepInPlace, paragraph} from './elements.js';

/** @typedef {import('./types').Suggestion} Suggestion */

const OPTIONS = [{value: 'yes', label: 'Yes'}, {value: 'no', label: 'No'}, {value: 'unknown', label: 'Not sure'}];
const SAID = {stated: 'The note says', doubted: 'The note is not clear about this', denied: 'The note seems to rule this out'};
export const STATES = {open: 'Not confirmed', confirmed: 'Confirmed', rejected: 'Rejected'};

/**
 * Returns the words that a suggestion came from, with how the note puts it.
 * @param {Suggestion} suggestion
 */
export const quoteWords = ({said, words}) => `${SAID[said]}: “${words}”`;

/**
 * @param {Suggestion} suggestion
 * @param {import('./fields.js').Changed} changed
 */
function row(suggestion, changed) {
  const id = SUGGESTION + suggestion.fact;
  const ask = suggestion.ask ?? `Is this right: ${suggestion.name}?`;
  const state = element('strong', {});
  const node = element('li', {},
    choice({id, ask, hint: quoteWords(suggestion), options: OPTIONS, inline: true}, '', value => changed(id, value), 's'));
  node.querySelector('.govuk-radios')?.append(state);
  return {
    node,
    /** @param {Suggestion & {answer: string}} now */
    show(now) {
      node.querySelector(`#${idOf(id)}-hint`)?.replaceChildren(quoteWords(now));
      state.className = `sg-tag sg-tag--${now.state}`;
      state.textContent = STATES[now.state];
      showChoice(node, now.answer);
    },
  };
}

/**
 * Makes the list that follows the note.
 * @param {import('./fields.js').Changed} changed
 * @returns {import('./fields.js').Field}
 */
export function suggestionsField(changed) {
  const lead = paragraph('');
  const rows = element('ul', {class: 'sg-read govuk-body'});
  const known = new Map();
  return {
    node: element('div', {class: 'sg-q'}, element('h2', {class: 'govuk-heading-m govuk-!-margin-bottom-2'},
      'Check what your note suggests'), lead, rows),
    show({suggestions = [], hint}) {
      lead.textContent = suggestions.length > 0
        ? 'This page can misread a note. A suggestion is only treated as a fact if you answer Yes. If you change the note, you will '
          + 'be asked again about any suggestions that you rejected.'
        : 'This page did not find anything in your note to confirm. It can miss things, so answer the questions below.';
      if (hint)
        lead.textContent += ` ${hint}`;
      keepInPlace(rows, known, suggestions, ({fact}) => fact, suggestion => row(suggestion, changed));
      rows.hidden = rows.childElementCount === 0;
    },
  };
}
