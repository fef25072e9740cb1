// SPDX-License-Identifier: LGPL-2.1-or-later
import {paragraph} from '../elements.js';
import {areaQuestion} from '../area.js';
import {numbers} from '../numbers.js';
import {answeredDay, notBefore} from '../days.js';

/** @typedef {import('../types').Question} Question */

// For the record: the steps are the same whoever disagrees.
const AGENCIES = ['Children’s social care', 'Another part of the council', 'Health', 'The police',
  'A school, college or nursery', 'Somebody else'].map(name => ({value: name, label: name}));
const CHOOSE = [{value: '', label: 'Select an option'}, ...AGENCIES];
// The matters of a child are for those who work with the child; the others for the partners themselves.
const ABOUT = [
  {value: 'help', label: 'Whether a child should get help, or what kind of help'},
  {value: 'done', label: 'Action that was or was not taken'},
  {value: 'notify', label: 'Whether to notify a serious incident'},
  {value: 'money', label: 'Funding, or how the partners work together'},
  {value: 'else', label: 'Something else'},
];
const BETWEEN_PARTNERS = ['notify', 'money'];
const STEPS = [
  {value: '', label: 'Nothing yet'}, {value: 'escalated', label: 'It was escalated to a manager or someone more senior'},
  {value: 'responded', label: 'There was a response'}, {value: 'resolved', label: 'It was resolved'},
];

/**
 * What has happened since: each step with its day, and an empty one to add the next.
 * @param {import('../types').Answers} answers
 * @param {string | null} raised
 * @param {import('../types').Tools} tools
 */
async function steps(answers, raised, tools) {
  /** @type {Question[]} */
  const questions = [];
  const events = [];
  for (let number = 1; ; number++) {
    const type = answers[`step-${number}`];
    questions.push({id: `step-${number}`, kind: 'list', ask: number === 1 ? 'What has happened since?' : 'What happened next?', options: STEPS});
    if (!type)
      break;
    const day = notBefore(await answeredDay(answers, `day-${number}`, tools), events.at(-1)?.at ?? raised,
      number === 1 ? 'the disagreement was raised' : 'the previous step');
    questions.push({id: `day-${number}`, kind: 'text', ask: 'When did this happen?', note: day.note, error: day.error});
    if (!day.at)
      break;
    events.push({type, at: day.at});
  }
  return {questions, events};
}

/**
 * Where no day is set the strip says whose move it is, or to ask for the area's own policy.
 * @param {any} ruling
 */
function withStrip(ruling) {
  const {summary, result} = ruling;
  const dated = summary?.steps.some((/** @type {import('../types').Summary['steps'][0]} */ step) => step.due);
  return !summary || dated || result.closed || !result.stage && !result.by_reference ? ruling
    : {...ruling, summary: {...summary, strip: summary.short}};
}

/** @type {import('../types').Guide} */
export const disagreement = {
  address: 'disagreement',
  title: 'Resolve a professional disagreement',
  subject: 'disagreement',
  keeps: true,
  async view(answers, tools) {
    const raised = await answeredDay(answers, 'raised', tools);
    const since = await steps(answers, raised.at, tools);
    /** @type {Question[]} */
    const questions = [
      {id: 'one', kind: 'list', ask: 'Who disagrees?', options: CHOOSE},
      {id: 'two', kind: 'list', ask: 'Who do they disagree with?', options: CHOOSE},
      {id: 'about', kind: 'choice', ask: 'What is the disagreement about?', options: ABOUT},
      {id: 'raised', kind: 'text', ask: 'When was the disagreement raised?', hint: 'For example, today, 24/12/2026 or yesterday 23:30',
        note: raised.note, error: raised.error},
      ...raised.at ? since.questions : [],
      areaQuestion(tools),
    ];
    const record = {id: 'disagreement',
      kind: BETWEEN_PARTNERS.includes(String(answers.about)) ? 'between-partners' : 'between-practitioners',
      events: raised.at ? [{type: 'raised', at: raised.at}, ...since.events] : []};
    const ruling = await tools.ask({verb: 'dispute', policy: answers.area || 'england', model: true, at: tools.now(),
      input: record});
    return {questions, ruling: withStrip(ruling), record,
      more: numbers.policy ? [paragraph(`Local escalation policy: ${numbers.policy}`)] : []};
  },
};
