// SPDX-License-Identifier: LGPL-2.1-or-later
// The answer to a concern.
import {answerCard, contactText, fact} from './answer.js';
import {element, paragraph} from './elements.js';

/** @typedef {import('./concern-types').ConcernResult} ConcernResult */

export const NO_ANSWER = 'No answer yet';

/** @param {string[]} contacts */
const otherContacts = contacts => contacts.length === 0 ? null
  : fact('Or call', ...contacts.map(contact => element('span', {class: 'sg-line'}, ...contactText(contact))));

/**
 * Says who to contact while there is nothing to base an answer on.
 * @param {string} headline
 * @param {import('./concern-types').ConcernForm | undefined} form
 * @param {string | null} old
 */
export function startCard(headline, form, old) {
  const contacts = form?.decides ? undefined : form?.contacts;
  return element('section', {class: 'sg-answer sg-answer--open', 'aria-labelledby': 'answer'},
    element('p', {class: 'sg-answer__when'}, NO_ANSWER),
    element('div', {class: 'sg-answer__body'},
      element('h2', {class: 'sg-do govuk-body', id: 'answer', tabindex: -1}, headline),
      old ? paragraph(old) : null,
      paragraph(form?.decides ? 'The level of need and your next steps will appear here. If a child is in danger right now, call 999.'
        : 'If you are worried about a child, you can call children’s social care at any time. You do not need to be sure.'),
      element('dl', {class: 'sg-facts govuk-body'},
        contacts ? fact('Call', ...contactText(contacts.now)) : null,
        otherContacts(contacts?.others ?? []),
        contacts?.lead ? fact('At work', contacts.lead) : null)));
}

/**
 * Returns the level of need, if it comes first for this reader.
 * @param {ConcernResult} result
 * @param {string} areaName
 */
export function levelOf({summary, form: {level}}, areaName) {
  if (!level.first || !summary.rows.some(row => row.name === 'level'))
    return null;
  return element('div', {class: 'sg-level govuk-body', id: 'level'},
    element('span', {class: 'sg-small'}, `Level of need in ${areaName}`),
    element('strong', {class: 'sg-level__name'}, level.heading),
    level.detail ? element('span', {class: 'sg-small'}, level.detail) : null,
    level.judged ? element('span', {class: 'sg-line'}, 'Recorded judgement: ', element('strong', {}, level.judged)) : null);
}

/**
 * Returns the contacts to try when the steps have no number.
 * @param {ConcernResult} result
 */
export function furtherContacts({summary, form}) {
  const named = summary.steps.flatMap(step => step.contact ?? []);
  return named.length > 0 || summary.steps.length === 0 ? form.contacts.others.filter(contact => !named.includes(contact)) : [];
}

/**
 * @param {ConcernResult} result
 * @param {string} areaName
 * @param {boolean} [hasQuestions] whether the screen still has questions to answer
 */
export function concernCard(result, areaName, hasQuestions) {
  const top = levelOf(result, areaName);
  const {summary, form} = result;
  const rows = summary.rows.filter(row => !top || row.name !== 'level');
  const call = summary.steps.length === 0 && !form.decides ? fact('Call', ...contactText(form.contacts.now)) : null;
  return answerCard({...summary, rows}, result, {top, hasQuestions, contacts: [call, otherContacts(furtherContacts(result))]});
}
