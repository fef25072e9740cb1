// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
import {element, details, keepInPlace} from './elements.js';
import {choice} from './choice.js';

/** @typedef {import('./types').Meaning} Meaning */

/** @param {string} text */
const capital = text => text.charAt(0).toUpperCase() + text.slice(1);

/**
 * The meanings that a line may be given, or none.
 * @param {Meaning} meaning
 * @param {string} ask
 * @param {string | string[]} value
 * @param {import('./fields.js').Changed} changed
 */
const choose = ({line, atFirst, others}, ask, value, changed) => choice({id: `meaning:${line}`, ask, options: [
  {value: line, label: capital(atFirst.join('; '))},
  ...others.map(other => ({value: other, label: capital(other)})),
  {value: 'none', label: 'None of these'},
]}, value, answer => changed(`meaning:${line}`, answer), 's');

/**
 * What one line was taken for, and what is asked about it.
 * @param {Meaning} meaning
 * @param {import('./types').Answers} answers
 * @param {import('./fields.js').Changed} changed
 */
function row(meaning, answers, changed) {
  const {line, names, others, doubtful, understood} = meaning;
  const chosen = answers[`meaning:${line}`];
  const said = element('div', {}, element('q', {}, line), element('br', {}));
  const item = element('div', {}, said);
  /** @param {string} about @param {string} ask */
  const question = (about, ask) => choice({id: `${about}:${line}`, ask}, answers[`${about}:${line}`],
    value => changed(`${about}:${line}`, value), 's');
  if (!understood) {
    said.append(element('strong', {}, 'We do not know these words.'),
      ' Until you say more, we treat them as a possible sign of harm.');
    item.append(question('sign', 'Is this a sign of harm?'));
  } else {
    said.append(element('strong', {}, capital(names.join('; '))));
    if (doubtful.length > 0)
      item.append(question('now', 'Is this so now?'));
  }
  if (others.length > 0 && !chosen) {
    item.append(choose(meaning, 'This could mean two things. Which?', '', changed));
  } else if (understood || chosen) {
    const change = details('Change', choose(meaning, `What does “${line}” mean?`, chosen ?? line, changed));
    change.classList.add('sg-change');
    change.querySelector('.govuk-details__summary-text')?.append(
      element('span', {class: 'govuk-visually-hidden'}, ` what “${line}” means`));
    item.append(change);
  }
  return item;
}

/**
 * A row that stays in its place, with the focus in it, while what it says changes.
 * @param {import('./types').Answers} answers
 * @param {import('./fields.js').Changed} changed
 */
function lineField(answers, changed) {
  const node = element('li', {class: 'govuk-body'});
  let shown = '';
  return {
    node,
    /** @param {Meaning} meaning */
    show(meaning) {
      const now = JSON.stringify([meaning, answers[`meaning:${meaning.line}`]]);
      const focus = node.contains(document.activeElement) ? document.activeElement?.id : null;
      if (now !== shown)
        node.replaceChildren(row(meaning, answers, changed));
      if (focus && now !== shown) {
        const same = document.getElementById(focus);
        same?.closest('details')?.setAttribute('open', '');
        (same ?? node.querySelector('input'))?.focus();
      }
      shown = now;
    },
  };
}

/**
 * The rows below the words that somebody typed.
 * @param {import('./types').Answers} answers
 * @param {import('./fields.js').Changed} changed
 * @returns {import('./fields.js').Field}
 */
export function meaningsField(answers, changed) {
  const rows = element('ul', {class: 'sg-read'});
  const node = element('div', {},
    element('h2', {class: 'govuk-heading-s'}, 'What we took this to mean'), rows);
  const known = new Map();
  return {
    node,
    show(question) {
      keepInPlace(rows, known, question.meanings ?? [], meaning => meaning.line, () => lineField(answers, changed));
    },
  };
}
