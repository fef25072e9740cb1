// SPDX-License-Identifier: LGPL-2.1-or-later
// The end of the questions about a document: the pack, what to do with it, and all that was answered.
import {button, element, paragraph} from './elements.js';
import {showErrors} from './error-summary.js';
import {savePack} from './rules/copy.js';
import {readRules, rulesInUse, useRules} from './rules/in-use.js';

/** @typedef {import('./types').PackQuestion} PackQuestion */
/** @typedef {import('./types').PackScreen} PackScreen */
/** @typedef {(screen: string, key?: string) => void} Turn */

/** @param {PackQuestion} question */
export const isOpen = question => question.answer === null || question.problem !== null;

/** @param {string} text */
const subheading = text => element('h3', {class: 'govuk-heading-m'}, text);

/**
 * @param {import('./rules/types').PackFile} pack
 * @param {import('./types').Tools} tools
 */
async function use(pack, tools) {
  const rules = await readRules(tools, pack);
  if (rules.area === null) {
    showErrors(rules.problems.map(text => ({text})));
    return;
  }
  if (rulesInUse() && !confirm('Are you sure you want to replace the rules that are in use?'))
    return;
  await useRules(tools, rules);
  tools.go('rules');
}

/**
 * @param {import('./rules/types').PackFile} pack
 * @param {boolean} isComplete
 * @param {import('./types').Tools} tools
 */
const actions = (pack, isComplete, tools) => [
  element('div', {class: 'sg-buttons'},
    isComplete ? button('Use these rules now', () => use(pack, tools).catch(tools.fail), true) : null,
    button('Save the rules as a file', () => savePack(pack, tools))),
  paragraph('Ask a colleague to check your answers against the document. If you might need to change them, also select '
    + '“Save and come back later”.'),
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
 * @param {import('./types').Tools} tools
 */
export function packResult({screens, file, pack}, turn, tools) {
  const open = screens.flatMap(screen => screen.questions.filter(isOpen).map(({key}) => ({screen: screen.id, key})));
  const lacking = open.length === 1 ? '1 question' : `${open.length} questions`;
  return [
    ...open.length === 0 ? [paragraph('You have answered all the questions.')] : [
      paragraph(`You still need to answer ${lacking}. ${pack === null ? 'You must enter the area before you can save the rules.'
        : 'If you save the rules now, they will be an incomplete draft.'}`, 'sg-note'),
      element('div', {}, button('Go to the first unanswered question', () => turn(open[0].screen, open[0].key)))],
    ...file === null || pack === null ? [] : actions({name: file, text: pack}, open.length === 0, tools),
    subheading('Your answers'),
    ...screens.flatMap(screen => answersOf(screen, turn)),
  ];
}
