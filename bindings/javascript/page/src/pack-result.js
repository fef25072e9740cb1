// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
// The end of the questions about a document: the pack, what to do with it, and all that was answered.
import {button, details, element, paragraph} from './elements.js';
import {saveFile} from './record.js';

/** @typedef {import('./types').PackQuestion} PackQuestion */
/** @typedef {import('./types').PackScreen} PackScreen */
/** @typedef {(screen: string, key?: string) => void} Turn */

/** @param {PackQuestion} question */
export const isOpen = question => question.answer === null || question.problem !== null;

/** @param {string} text */
const subheading = text => element('h3', {class: 'govuk-heading-m'}, text);

/**
 * @param {string} says
 * @param {string} [command]
 */
const step = (says, command) => element('li', {}, says, command ? element('code', {class: 'sg-code'}, command) : null);

/**
 * @param {string} file
 * @param {string} pack
 */
const saving = (file, pack) => [
  button(`Save ${file}`, () => saveFile(file, pack, 'application/yaml'), true),
  details('View the contents of the pack', element('code', {class: 'sg-code'}, pack)),
  subheading('What to do next'),
  element('ol', {class: 'govuk-list govuk-list--number govuk-list--spaced'},
    step('Ask a colleague to check your answers against the document. Your answers are listed below.'),
    step('Send the file to the person who manages Safeguard in your council, or to your case management system supplier. '
      + 'Ask them to check it with this command:',
      `safeguard policy check ${file}`),
    step('Ask them to install it. Safeguard will then use it for your area from its start date. The packs folder is usually:',
      '~/.local/share/safeguard/packs')),
  paragraph('This page cannot open packs, so it will continue to use its built-in rules. If you might need to change your pack, '
    + 'also select “Save and come back later”.', 'sg-note'),
];

/**
 * @param {PackScreen} screen
 * @param {Turn} turn
 */
const answersOf = (screen, turn) => [
  element('h4', {class: 'govuk-heading-s govuk-!-margin-bottom-1'}, screen.title),
  element('dl', {class: 'sg-facts sg-dates govuk-body'}, ...screen.questions.map(question => element('div', {},
    element('dt', {}, question.ask),
    element('dd', {}, isOpen(question) ? question.problem ?? 'Not answered yet' : question.understood ?? 'Skipped', ' ',
      element('button', {type: 'button', class: 'sg-link sg-screen', 'aria-label': `Change: ${screen.title}: ${question.ask}`,
        click: () => turn(screen.id, question.key)}, 'Change'))))),
];

/**
 * @param {import('./types').Interview} interview
 * @param {Turn} turn
 */
export function packResult({screens, file, pack}, turn) {
  const open = screens.flatMap(screen => screen.questions.filter(isOpen).map(({key}) => ({screen: screen.id, key})));
  const lacking = open.length === 1 ? '1 question' : `${open.length} questions`;
  return [
    ...open.length === 0 ? [paragraph('You have answered all the questions.')] : [
      paragraph(`You still need to answer ${lacking}. ${pack === null ? 'You must enter the area before you can save a pack.'
        : 'If you save the pack now, it will be an incomplete draft.'}`, 'sg-note'),
      element('div', {}, button('Go to the first unanswered question', () => turn(open[0].screen, open[0].key)))],
    ...file === null || pack === null ? [] : saving(file, pack),
    subheading('Your answers'),
    ...screens.flatMap(screen => answersOf(screen, turn)),
  ];
}
