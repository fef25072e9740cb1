// SPDX-License-Identifier: LGPL-2.1-or-later
// Keeps one child's answers from being used for the next child.
import {dangerIn, findDanger, mostCertain} from './danger.js';
import {button, element, paragraph} from './elements.js';

/** @typedef {import('./types').Answers} Answers */

// These answers usually stay the same from one child to the next.
const REMEMBERED = ['area', 'author', 'reporter'];

/**
 * Returns whether anything has been entered about a child.
 * @param {Answers} answers
 */
export const hasCase = answers => Object.entries(answers).some(([id, value]) => !REMEMBERED.includes(id) && value.length > 0);

/**
 * Returns the answers with which the next case starts.
 * @param {Answers} answers
 * @returns {Answers}
 */
export const nextCase = answers => Object.fromEntries(Object.entries(answers).filter(([id]) => REMEMBERED.includes(id)));

/**
 * Returns the danger in the earlier answers, without the reason for it, which describes the child.
 * @param {import('./types').ScreenType} guide
 * @param {import('./types').Tools} tools
 * @param {Answers} answers
 */
async function earlierDanger(guide, tools, answers) {
  const {ruling, typed} = await guide.view?.(answers, tools) ?? {ruling: null, typed: []};
  const danger = mostCertain([dangerIn(ruling), await findDanger({present: typed.filter(Boolean)}, tools)]);
  // The earlier note may be about another child, so nothing from it is repeated.
  return danger && {
    ...danger,
    why: null,
    unconfirmed: 'An automatic reading of the earlier note has not been confirmed.',
    other_notices: [...danger.other_notices, 'This warning is based on the answers entered earlier.'],
  };
}

/**
 * Makes the screen that somebody sees when they return to earlier answers. It shows none of them, apart from danger.
 * @param {import('./types').ScreenType} guide
 * @param {import('./types').Tools} tools
 * @param {Answers} answers
 * @param {() => void} goOn shows the earlier answers
 */
export function askIfSame(guide, tools, answers, goOn) {
  let isClosed = false;
  const node = element('div', {class: 'sg-narrow', 'aria-busy': 'true'},
    element('h1', {class: 'govuk-heading-l', tabindex: -1}, `Is this about the same ${guide.subject}?`),
    paragraph('This page still has the answers entered earlier. If you start again, they will be deleted.'),
    element('div', {class: 'sg-buttons'}, button(`Yes, the same ${guide.subject}`, goOn), button('No, start again', tools.startAgain)));
  return {
    node,
    title: guide.title ?? '',
    ready: earlierDanger(guide, tools, answers).then(danger => {
      node.removeAttribute('aria-busy');
      if (!isClosed)
        tools.showDanger(danger);
    }),
    close() {
      isClosed = true;
    },
  };
}
