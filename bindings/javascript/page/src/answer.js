// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
import {element, paragraph, details} from './elements.js';
import {dayInWords} from './days.js';
import {phone} from './numbers.js';

/** @typedef {import('./types').Summary} Summary */

const NO_NUMBER = 'We do not hold the phone number. Look on the council’s website.';

/** @param {Summary} summary */
const hasNumber = summary => summary.steps.some(step => /\d{3}/.test(step.contact ?? ''));

/**
 * Whom to ring is said where somebody has to, and where too little is known to say more; not where all is done.
 * @param {Summary} summary
 */
const lacksNumber = summary => !hasNumber(summary)
  && (summary.steps.length === 0 ? summary.urgency !== 'next' : summary.steps.some(step => step.contact));

/**
 * How soon, in the words of the strip, and the look that goes with it.
 * @param {Summary} summary
 * @param {any[]} clocks
 */
export function urgency(summary, clocks = []) {
  if (summary.urgency === 'now')
    return {words: 'Now', look: 'today'};
  if (summary.urgency === 'today')
    return {words: summary.strip ?? 'Today', look: 'today'};
  if (summary.urgency === 'next')
    return {words: summary.strip ?? 'Next step', look: 'next'};
  const due = summary.steps.map(step => step.due).filter(day => day !== null).sort()[0];
  if (summary.urgency !== 'by' || !due)
    return {words: 'No answer yet', look: 'open'};
  const clock = clocks.find(one => one.due?.slice(0, 10) === due.slice(0, 10) && one.left !== null);
  const left = clock?.left ? `: ${clock.left}${/^\d+ .*(day|hour)s?$/.test(clock.left) ? ' left' : ''}` : '';
  const soon = clock?.slack_unit === 'hours' || (clock?.slack ?? 3) <= 2;
  return {words: `By ${dayInWords(due, 'short')}${left}`, look: soon ? 'today' : 'next'};
}

/** @param {string} name @param {...(Node | string | null)} value */
const fact = (name, ...value) => element('div', {}, element('dt', {}, name), element('dd', {}, ...value));

/** @param {string} text */
const small = text => element('span', {class: 'sg-small'}, text);

/** @param {Summary} summary */
export function stepList(summary) {
  return element('ol', {class: 'sg-steps govuk-body'}, ...summary.steps.map(step => element('li', {},
    element('strong', {}, step.do),
    small([step.who && `Who: ${step.who}`, step.by && `When: ${step.by}`].filter(Boolean).join('. ')),
    step.contact ? small(`Contact: ${step.contact}`) : null)));
}

/**
 * The card with what to do, for every screen: the library's words in its order.
 * @param {Summary} summary
 * @param {any[]} clocks
 * @param {string | null} old
 */
export function answerCard(summary, clocks, old) {
  const {words, look} = urgency(summary, clocks);
  const acts = look === 'today' || summary.urgency === 'by';
  return element('section', {class: `sg-answer sg-answer--${look}`, 'aria-labelledby': 'answer'},
    element('p', {class: 'sg-answer__when'}, words),
    element('div', {class: 'sg-answer__body'},
      element('h2', {class: 'sg-do govuk-body', id: 'answer', tabindex: -1}, summary.headline),
      old ? paragraph(old) : null,
      ...summary.notices.map(notice => paragraph(notice)),
      acts ? paragraph('This page has told nobody. You have to do it yourself.', 'sg-told') : null,
      summary.steps.length > 0 ? stepList(summary) : null,
      element('dl', {class: 'sg-facts govuk-body'},
        lacksNumber(summary) ? fact('Phone', phone() ?? NO_NUMBER) : null,
        summary.family ? fact('The family', summary.family) : null,
        summary.why ? fact('Why', summary.why) : null)));
}

/**
 * What stands above everything while a child is in danger.
 * @param {Summary} summary
 */
export function dangerCard(summary) {
  return element('section', {class: 'sg-answer sg-answer--now', 'aria-labelledby': 'do-this-now'},
    element('div', {class: 'sg-answer__body'},
      element('h2', {class: 'govuk-heading-l govuk-!-margin-bottom-3', id: 'do-this-now'}, 'Do this now'),
      element('p', {class: 'sg-do govuk-body'}, summary.headline),
      element('ol', {class: 'sg-999steps'}, ...summary.steps.map(step => element('li', {}, step.do,
        step.contact ? element('span', {}, `Contact: ${step.contact}. ${hasNumber(summary) ? '' : phone() ?? NO_NUMBER}`) : null))),
      ...summary.notices.map(notice => paragraph(notice)),
      summary.family ? paragraph(summary.family) : null,
      summary.why ? paragraph(summary.why) : null,
      paragraph('This comes before everything else here. Come back to the questions when the child is safe.')));
}

/**
 * The places that findings cite, as a sentence; empty if there are none.
 * @param {any[]} findings
 */
export function sourcesOf(findings = []) {
  const places = new Set(findings.flatMap(finding => finding.citations ?? [])
    .map(place => [place.document, place.section].filter(Boolean).join(', ')));
  return places.size > 0 ? `Sources: ${[...places].join('; ')}.` : '';
}

/**
 * The rest of the ruling, for whoever asks for more.
 * @param {any} ruling
 */
export function restsOn(ruling) {
  const sources = sourcesOf(ruling.findings);
  const all = details('What this rests on',
    paragraph(`${ruling.policy.name}, as in force on ${dayInWords(ruling.policy.on)}.`),
    element('ul', {class: 'govuk-list govuk-list--bullet'},
      ...(ruling.findings ?? []).map((/** @type {any} */ finding) => element('li', {}, finding.message))),
    sources && paragraph(sources));
  all.classList.add('sg-screen');
  return all;
}
