// SPDX-License-Identifier: LGPL-2.1-or-later
import {element, paragraph} from '../elements.js';
import {areaQuestion} from '../area.js';
import {dayInWords} from '../days.js';
import {describeError} from '../files.js';

/** @typedef {import('../types').Question} Question */
/** @typedef {{questions: Question[], more: Node[], policy?: {name: string, on: string}}} Found */

const WANTED = [
  {value: 'decides', label: 'Who makes a decision'},
  {value: 'does', label: 'What a group or person does'},
  {value: 'year', label: 'Duties due in the next 12 months'},
];

/** @param {string} text */
const sentence = text => `${text.charAt(0).toUpperCase()}${text.slice(1)}${/[.?!]$/.test(text) ? '' : '.'}`;

/** @param {any[]} citations */
const sources = citations => [...new Set(citations.map(one => one.label))].join('; ');

/** @param {string} title @param {any[]} items @param {(item: any) => string} words */
const list = (title, items, words) => items?.length > 0 ? [element('h3', {class: 'govuk-heading-s'}, title),
  element('ul', {class: 'govuk-list govuk-list--bullet'}, ...items.map(item => element('li', {}, words(item))))] : [];

/** @param {string} title @param {...Node} inside */
const card = (title, ...inside) => element('section', {class: 'sg-answer sg-answer--next'},
  element('div', {class: 'sg-answer__body'},
    element('h2', {class: 'sg-do govuk-body', id: 'answer', tabindex: -1}, title), ...inside));

/** @param {any} answer */
const lapsed = answer => answer.lapsed ? [paragraph(answer.lapsed.says)] : [];

// These errors mean that this page lacks a rule. The partnership's own documents may still have one.
// Their messages list ids, so they are not shown.
const NOT_INCLUDED = ['section-absent', 'unknown-matter'];

/** @param {any} error */
const failure = error => NOT_INCLUDED.includes(error.code)
  ? [card('This page does not include a rule about this. Ask the partnership’s business unit.')]
  : [card('This page cannot give an answer.', paragraph(sentence(describeError(error))))];

/** @param {string} typed @param {string | undefined} nearest a name */
const unknown = (typed, nearest) => [card(`No group or role called “${typed}” was found.`, paragraph(nearest
  ? `Did you mean ${nearest}?` : 'Try a different name, or ask the partnership’s business unit.'))];

/**
 * What can be decided, as a choice. What is only ever notified is not decided: it says so.
 * @param {any[]} decisions
 */
function mattersOf(decisions) {
  const options = new Map();
  for (const {matter, matter_name: name, act, words} of decisions.filter(one => one.matter)) {
    const label = sentence(name.replace(/^the /, '')).slice(0, -1);
    options.set(matter, act === 'notify' && !options.has(matter) ? sentence(words).slice(0, -1) : label);
  }
  return [...options].map(([value, label]) => ({value, label})).sort((a, b) => a.label.localeCompare(b.label));
}

/** @param {any} common @param {import('../types').Answers} answers @param {import('../types').Tools} tools @returns {Promise<Found>} */
async function decides(common, answers, tools) {
  const {decisions = [], error} = await tools.ask({verb: 'policy-show', ...common, section: 'decisions'});
  if (error)
    return {questions: [], more: failure(error)};
  const options = mattersOf(decisions);
  const questions = [/** @type {Question} */ ({id: 'matter', kind: 'list', ask: 'What is the decision about?',
    options: [{value: '', label: 'Select an option'}, ...options]})];
  // What was chosen for another area may not be in this one's list.
  if (!options.some(({value}) => value === answers.matter))
    return {questions, more: []};
  const answer = await tools.ask({verb: 'who', ...common, decides: answers.matter});
  if (answer.error)
    return {questions, more: failure(answer.error)};
  const rights = answer.decides.acts.flatMap((/** @type {any} */ act) => act.rights);
  return {questions, policy: answer, more: [card(sentence(answer.decides.says), ...lapsed(answer),
    ...list('Who does what', rights, right => `${sentence(right.words)} Who: ${right.holders}${right.note ? ` (${right.note})` : ''}`),
    ...list('Who is not allowed to do this', answer.decides.forbidden, right => `${right.holders}: ${right.words}`),
    paragraph(`Sources: ${sources(rights.flatMap((/** @type {any} */ right) => right.citations))}`))]};
}

/** @param {any} common @param {import('../types').Answers} answers @param {import('../types').Tools} tools @returns {Promise<Found>} */
async function does(common, answers, tools) {
  const questions = [/** @type {Question} */ ({id: 'who', kind: 'text', ask: 'Which group or person?',
    hint: 'For example, the police, strategy discussion or who chairs the rapid review'})];
  if (!String(answers.who ?? '').trim())
    return {questions, more: []};
  const answer = await tools.ask({verb: 'who', ...common, who: answers.who});
  if (answer.error?.code === 'unknown-body') {
    const nearest = answer.error.nearest ? await tools.ask({verb: 'who', ...common, who: answer.error.nearest}) : null;
    return {questions, more: unknown(String(answers.who).trim(), nearest?.who?.name)};
  }
  if (answer.error)
    return {questions, more: failure(answer.error)};
  const {who} = answer;
  return {questions, policy: answer, more: [card(who.answer ?? sentence(who.says), ...who.answer ? [paragraph(sentence(who.says))] : [],
    ...who.matched ? [paragraph(who.matched)] : [], ...lapsed(answer),
    ...who.note ? [paragraph(sentence(who.note))] : [],
    ...who.chair_name ? [paragraph(`Chair: ${who.chair_name}`)] : [],
    ...who.open ? [paragraph(sentence(who.open))] : [],
    ...list('Members', who.seats, seat => seat.name),
    ...list('Decisions', who.decides, right => right.words),
    ...list('Joint decisions with the other partners', who.decides_together, right => right.words),
    ...list('Duties', who.owes, duty => `${duty.name}${duty.limit ? `: ${duty.limit}` : ''}${duty.for_name ? `, for ${duty.for_name}` : ''}`),
    ...who.citations?.length > 0 ? [paragraph(`Sources: ${sources(who.citations)}`)] : [])]};
}

/** @param {any} common @param {string} name @param {import('../types').Tools} tools @returns {Promise<Found>} */
async function year(common, name, tools) {
  const from = tools.now().slice(0, 10);
  const to = new Date(Date.parse(`${from}T12:00:00Z`) + 365 * 86400000).toISOString().slice(0, 10);
  const answer = await tools.ask({verb: 'duties', ...common, from, to});
  if (answer.error)
    return {questions: [], more: failure(answer.error)};
  /** @param {any} entry */
  const how = ({holder_name: holder, limit}) => holder ? `${sentence(limit)} Who: ${holder}` : sentence(limit);
  /** @type {any[]} */
  const all = [...answer.entries, ...answer.undated];
  // A duty that repeats is listed once if its dates are not known.
  const undated = [...new Map(all.filter(entry => !entry.due).map(entry => [entry.name, entry])).values()];
  const entries = all.filter(entry => entry.due).sort((a, b) => Number(b.overdue) - Number(a.overdue) || a.due.localeCompare(b.due));
  return {questions: [], policy: {name, on: from}, more: [card(`Due from ${dayInWords(from)} to ${dayInWords(to)}`, ...lapsed(answer),
    element('dl', {class: 'sg-facts sg-dates govuk-body'}, ...entries.map(entry => element('div', {},
      element('dt', {}, `${entry.overdue ? 'Overdue: ' : ''}${dayInWords(entry.due)}`),
      element('dd', {}, entry.name, element('span', {class: 'sg-small'}, how(entry)))))),
    ...entries.length === 0 ? [paragraph('The documents included in this page do not set any due dates in this period.')] : [],
    ...list('Duties without a due date', undated, entry => `${sentence(entry.name)} ${how(entry)}`))]};
}

/** @param {import('../types').Answers} answers */
const meetingLink = ({area}) => element('p', {class: 'govuk-body sg-screen'},
  element('a', {class: 'govuk-link', href: area ? `#meeting/${area}` : '#meeting'}, 'Check whether a meeting was quorate'));

/** @type {import('../types').Guide} */
export const who = {
  title: 'Check roles and responsibilities',
  async view(answers, tools) {
    const area = tools.areas.find(one => one.value === answers.area)?.label;
    const name = area ? `${area}’s document` : 'The national guidance';
    const common = {policy: answers.area || 'england', model: true, on: tools.now().slice(0, 10)};
    const found = answers.wanted === 'decides' ? await decides(common, answers, tools)
      : answers.wanted === 'does' ? await does(common, answers, tools)
      : answers.wanted === 'year' ? await year(common, name, tools) : {questions: [], more: []};
    return {more: [...found.more, meetingLink(answers)], policy: found.policy, questions: [
      areaQuestion(tools, null, 'Which area is your partnership in?'),
      {id: 'wanted', kind: 'choice', ask: 'What do you want to know?', options: WANTED},
      ...found.questions,
    ]};
  },
};
