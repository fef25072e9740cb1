// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
// The list of due dates.
import {dayInWords} from '../days.js';
import {details, element, paragraph} from '../elements.js';
import {capitalised} from '../records/step-fields.js';

/** @typedef {import('../records/types').Clock} Clock */
/** @typedef {(clock: Clock) => Node | null} Action */

/** @type {Record<string, [words: string, look: string]>} */
const TAGS = {'overdue': ['Overdue', 'overdue'], 'met': ['Done on time', 'confirmed'], 'met-late': ['Done late', 'overdue']};

/** @param {string} text */
const small = text => element('span', {class: 'sg-small'}, text);

/** @param {Clock} clock */
function counted({no_limit: hasNoLimit, limit, started, opens, due}) {
  if (hasNoLimit)
    return 'There is no fixed timescale';
  return started && due && !opens && due >= started ? `${limit} after ${dayInWords(started)}` : limit;
}

/** @param {Clock} clock */
function workings({days = [], name}) {
  if (days.length === 0)
    return null;
  const box = details('How this date was counted', element('ul', {class: 'govuk-list'},
    ...days.map((/** @type {{text: string}} */ day) => element('li', {}, day.text))));
  box.querySelector('summary span')?.append(element('span', {class: 'govuk-visually-hidden'}, `: ${name}`));
  box.classList.add('sg-screen');
  return box;
}

/** @param {Clock} clock */
function tag({state, kind}) {
  // Nobody is late when police protection or an order runs out.
  const [words, look] = kind === 'duty' && TAGS[state] || [];
  return words ? element('strong', {class: `sg-tag sg-tag--${look}`}, words) : null;
}

/** @param {Clock} clock @param {Action} action */
function openStep(clock, action) {
  return element('li', {},
    element('p', {class: 'sg-due__date'}, element('strong', {}, clock.due ? dayInWords(clock.due) : 'Now'), ' ', tag(clock)),
    element('span', {}, clock.name),
    small(`${counted(clock)}${clock.overdue && clock.left ? `. ${capitalised(clock.left)}` : ''}`),
    clock.holder_name ? small(`Who: ${clock.holder_name}`) : null,
    action(clock), workings(clock));
}

/** @param {Clock} clock */
function doneStep(clock) {
  return element('li', {}, element('p', {class: 'sg-due__date'}, clock.name, ' ', clock.due ? tag(clock) : null),
    small(`${clock.kind === 'duty' ? 'Done' : 'Ended'} on ${dayInWords(clock.met)}.${clock.due ? ` It was due on ${dayInWords(clock.due)}.` : ''}`));
}

/** @param {string} id @param {string} title @param {Node[]} items */
const section = (id, title, items) => element('section', {'aria-labelledby': id},
  element('h2', {class: 'govuk-heading-m', id}, title),
  ...items.length > 0 ? [element('ol', {class: 'sg-due govuk-body'}, ...items)] : [paragraph('No timescale is running.')]);

/**
 * The steps that are due, in date order. One without a fixed timescale comes first.
 * @param {Clock[]} clocks
 * @param {Action} [action] returns the button for a step
 */
export const dueDates = (clocks, action = () => null) => section('all-due-dates', 'All due dates',
  [...clocks].sort((a, b) => (a.due ?? '').localeCompare(b.due ?? '')).map(clock => openStep(clock, action)));

/**
 * The steps that were done, or null.
 * @param {Clock[]} clocks
 */
export function doneSteps(clocks) {
  const done = clocks.filter(clock => clock.met).sort((a, b) => a.met.localeCompare(b.met));
  return done.length > 0 ? section('done-steps', 'Done', done.map(doneStep)) : null;
}
