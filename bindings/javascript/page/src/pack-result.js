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
  details('See what is in it', element('code', {class: 'sg-code'}, pack)),
  subheading('What to do with it'),
  element('ol', {class: 'govuk-list govuk-list--number govuk-list--spaced'},
    step('Have a colleague read your answers, below, beside the document.'),
    step('Give the file to whoever looks after Safeguard in your council, or to the supplier of your case system. They check it:',
      `safeguard policy check ${file}`),
    step('They put it in the folder of packs, such as this one. From its first day it then answers for your area.',
      '~/.local/share/safeguard/packs')),
  paragraph('This page goes on answering by the rules that it came with. It cannot open a pack: to change yours later, '
    + 'also choose “Save to go on later”.', 'sg-note'),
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
  const lacking = open.length === 1 ? '1 question has' : `${open.length} questions have`;
  return [
    ...open.length === 0 ? [paragraph('Every question is answered.')] : [
      paragraph(`${lacking} no answer yet. ${pack === null ? 'There is no pack until the area is known.'
        : 'A pack that you save now is a draft without them.'}`, 'sg-note'),
      element('div', {}, button('Go to the first of them', () => turn(open[0].screen, open[0].key)))],
    ...file === null || pack === null ? [] : saving(file, pack),
    subheading('Your answers'),
    ...screens.flatMap(screen => answersOf(screen, turn)),
  ];
}
