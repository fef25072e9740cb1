// SPDX-License-Identifier: LGPL-2.1-or-later
// Finds an area's rules by a few words.
import {areaQuestion} from '../area.js';
import {cleanText} from '../danger.js';
import {dayInWords} from '../days.js';
import {details, element, paragraph} from '../elements.js';
import {describeError} from '../files.js';
import {capitalised} from '../records/step-fields.js';

/** @typedef {import('../types').Tools} Tools */
/** @typedef {{title: string, text: string | null, found_in: string, area: string, on: string, basis: string, citations: {label: string}[]}} Rule */

const FIRST = 10;
const MAX_SHOWN = 100;
/** @type {Record<string, string>} */
const BASES = {law: 'Law', guidance: 'National guidance', local: 'Local rule', expired: 'Expired', model: 'Suggested'};

/** @param {Rule} rule @param {Tools} tools */
function ruleItem({title, text, found_in: place, area, on, basis, citations}, tools) {
  const tag = place === 'policy' ? BASES[basis] : `${tools.areas.find(one => one.value === area)?.label ?? 'England'}, ${dayInWords(on, 'short')}`;
  return element('li', {}, element('div', {}, element('strong', {}, title), ' ', tag ? element('span', {class: 'sg-tag'}, tag) : null,
    text ? element('span', {class: 'sg-line'}, capitalised(text)) : null,
    element('span', {class: 'sg-small'}, citations.map(one => one.label).join('; '))));
}

/**
 * @param {{results: Rule[], corrected: {typed: string, taken_as: string}[], not_found: string[], may_be_a_concern: boolean, answer?: string,
 *   summary: import('../types').Summary}} found
 * @param {Tools} tools
 */
function resultsOf({results, corrected, not_found: missing, may_be_a_concern: isConcern, answer, summary}, tools) {
  const [own, others] = [true, false].map(isOwn => results.filter(rule => (rule.found_in === 'policy') === isOwn));
  /** @param {Rule[]} rules */
  const list = rules => element('ul', {class: 'sg-entries sg-found govuk-body'}, ...rules.map(rule => ruleItem(rule, tools)));
  return element('div', {},
    isConcern ? element('p', {class: 'govuk-body sg-note'}, summary.headline, ' ',
      element('a', {class: 'govuk-link', href: '#concern'}, 'Get advice on a concern')) : null,
    answer ? paragraph(answer, 'sg-note') : null,
    element('h2', {class: 'govuk-heading-m', id: 'answer', tabindex: -1}, `${own.length || 'No'} ${own.length === 1 ? 'result' : 'results'}`),
    ...corrected.map(word => paragraph(`Searched for “${word.taken_as}” instead of “${word.typed}”.`)),
    missing.length > 0 ? paragraph(`Not found: ${missing.join(', ')}.`) : null,
    own.length > MAX_SHOWN ? paragraph(`Only the first ${MAX_SHOWN} are listed. Add a word to narrow the search.`) : null,
    own.length > 0 ? list(own.slice(0, FIRST))
      : paragraph('Try other words. This page does not include every rule, so also check your partnership’s procedures.'),
    own.length > FIRST ? details('More results', list(own.slice(FIRST, MAX_SHOWN))) : null,
    others.length > 0 ? details('Nearest results for other areas or dates', list(others.slice(0, FIRST))) : null);
}

/** @type {import('../types').Guide} */
export const search = {
  title: 'Search the rules',
  async view(answers, tools) {
    const query = cleanText(String(answers.query ?? ''));
    const today = tools.now().slice(0, 10);
    const found = query ? await tools.ask({verb: 'search', policy: answers.area || 'england', model: true, today, explain: true, query}) : null;
    return {more: found && !found.error ? [resultsOf(found, tools)] : [], questions: [
      areaQuestion(tools, null, 'Which area?'),
      {id: 'query', kind: 'text', ask: 'What are you looking for?', hint: 'For example, rapid review, quorum or section 47',
        error: found?.error && capitalised(describeError(found.error))},
    ]};
  },
};
