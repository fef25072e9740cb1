// SPDX-License-Identifier: LGPL-2.1-or-later
// The list of due dates.
import {dayInWords} from '../days.js';
import {details, element, paragraph} from '../elements.js';
import {capitalised} from '../records/step-fields.js';

/** @typedef {import('../records/types').Clock} Clock */

/** @type {Record<string, [words: string, look: string]>} */
const TAGS = {'overdue': ['Overdue', 'overdue'], 'met': ['Done on time', 'confirmed'], 'met-late': ['Done late', 'overdue']};

/** @param {string} text */
const small = text => element('span', {class: 'sg-small'}, text);

/** @param {Clock} clock */
function counted({no_limit: hasNoLimit, fixed_date: isDate, limit, started, opens, due}) {
  if (hasNoLimit)
    return 'there is no fixed timescale';
  return started && due && !opens && !isDate && due >= started ? `${limit} after ${dayInWords(started)}` : limit;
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

/**
 * Returns a timescale's due date, and how it was counted.
 * @param {Clock} clock
 */
export const timescale = clock => element('div', {class: 'sg-timescale'},
  element('p', {class: 'sg-due__date'}, element('strong', {}, clock.due ? dayInWords(clock.due) : 'Now'), ' ', tag(clock)),
  small(`${clock.name}: ${counted(clock)}${clock.overdue && clock.left ? `. ${capitalised(clock.left)}` : ''}`),
  workings(clock));

/** @param {Clock} clock */
const openStep = clock => element('li', {}, timescale(clock), clock.holder_name ? small(`Who: ${clock.holder_name}`) : null);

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
 * @param {string} [title]
 */
export const dueDates = (clocks, title = 'All due dates') => section('all-due-dates', title,
  [...clocks].sort((a, b) => (a.due ?? '').localeCompare(b.due ?? '')).map(openStep));

/**
 * The steps that were done, or null.
 * @param {Clock[]} clocks
 */
export function doneSteps(clocks) {
  const done = clocks.filter(clock => clock.met).sort((a, b) => a.met.localeCompare(b.met));
  return done.length > 0 ? section('done-steps', 'Done', done.map(doneStep)) : null;
}
