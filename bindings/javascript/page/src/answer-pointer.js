// SPDX-License-Identifier: LGPL-2.1-or-later
// The answer in one line: at the bottom edge of a small screen, and for a screen reader.
import {urgency} from './answer.js';
import {element} from './elements.js';

// Somebody who is still answering is not interrupted.
const BEFORE_SAYING = 500;

/** @param {import('./types').Tools} tools */
export function answerPointer(tools) {
  const line = element('span', {});
  const link = element('a', {class: 'govuk-link', href: '#answer', click: event => {
    event.preventDefault();
    const answer = document.getElementById('answer');
    answer?.focus({preventScroll: true});
    (answer?.closest('.sg-answer') ?? answer)?.scrollIntoView();
  }}, 'See the answer');
  const node = element('p', {class: 'govuk-body sg-peek', hidden: true}, line, link);
  let saying = 0;

  /**
   * @param {string} short hides the line if it is empty
   * @param {string} look
   * @param {string} said
   * @param {string} [label] of the link
   */
  function show(short, look, said, label = 'See the answer') {
    node.hidden = short === '';
    node.className = `govuk-body sg-peek sg-peek--${look}`;
    line.textContent = `${short.replace(/\.$/, '')}. `;
    link.textContent = label;
    clearTimeout(saying);
    saying = window.setTimeout(() => tools.say(said), BEFORE_SAYING);
  }

  /** @param {{summary: import('./types').Summary}} result */
  function showResult({summary}) {
    const {words, look} = urgency(summary);
    const caveat = summary.provisional ? ' (provisional)' : '';
    show(summary.danger ? '' : summary.short + caveat, look, summary.danger ? '' : `${words}${caveat}: ${summary.headline}`);
  }

  return {node, show, showResult, close: () => clearTimeout(saying)};
}
