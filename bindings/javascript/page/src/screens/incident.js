// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
import {stepList} from '../answer.js';
import {areaQuestion} from '../area.js';
import {answeredDay, notBefore} from '../days.js';
import {element, paragraph} from '../elements.js';
import {describeError} from '../files.js';

/** @typedef {import('../types').Question} Question */

const WHAT = [
  {value: 'child-died', label: 'The child has died'},
  {value: 'child-seriously-harmed', label: 'The child has been seriously harmed'},
  {value: 'unknown', label: 'Not known'},
];
const WHERE = [
  {value: 'here', label: 'In your area'}, {value: 'elsewhere', label: 'Somewhere else in England'},
  {value: 'abroad', label: 'Outside England'}, {value: 'unknown', label: 'Not known'},
];
// What the fixed questions of the screen ask in their own way.
const ASKED_HERE = ['immediate-danger', 'child-died', 'child-seriously-harmed', 'abuse-or-neglect-known-or-suspected',
  'in-area', 'outside-england', 'normally-resident-here'];

/** @param {import('../types').Answers} answers */
const isElsewhere = answers => Boolean(answers.where) && answers.where !== 'here';

/** @param {import('../types').Answers} answers */
function facts(answers) {
  /** @type {Set<string>} */
  const present = new Set();
  /** @type {Set<string>} */
  const absent = new Set();
  for (const [id, value] of Object.entries(answers)) {
    // Where the child lives is only asked where it matters, and an answer that nobody sees does not count.
    const asked = id !== 'fact:normally-resident-here' || isElsewhere(answers);
    if (asked && id.startsWith('fact:') && (value === 'yes' || value === 'no'))
      (value === 'yes' ? present : absent).add(id.slice(5));
  }
  if (answers.what === 'child-died' || answers.what === 'child-seriously-harmed')
    present.add(answers.what);
  if (answers.where === 'here')
    present.add('in-area');
  if (answers.where === 'elsewhere' || answers.where === 'abroad')
    absent.add('in-area');
  if (answers.where === 'abroad')
    present.add('outside-england');
  if (answers.where === 'elsewhere')
    absent.add('outside-england');
  return {present: [...present], absent: [...absent]};
}

/**
 * Where the review stands, once the panel was notified.
 * @param {{aware: string | null, notified: string | null, sent: string | null}} days
 * @param {object} common
 * @param {import('../types').Tools} tools
 */
async function review({aware, notified, sent}, common, tools) {
  if (!notified)
    return null;
  const events = [['authority-aware', aware], ['notification-sent', notified], ['rapid-review-sent', sent]]
    .flatMap(([type, at]) => at ? [{type, at}] : []);
  const record = {id: 'incident', events};
  return {record, ruling: await tools.ask({verb: 'review', ...common, input: record})};
}

/** @param {any} ruling */
const reviewBeside = ({summary, error}) => [element('h2', {class: 'govuk-heading-m'}, 'Status of the review'),
  paragraph(error ? describeError(error) : summary.headline), ...error ? [] : [stepList(summary)]];

/** @type {import('../types').Guide} */
export const incident = {
  address: 'incident',
  title: 'Respond to a serious incident',
  subject: 'child',
  keeps: true,
  async view(answers, tools) {
    const aware = await answeredDay(answers, 'aware', tools);
    const notified = notBefore(await answeredDay(answers, 'notified', tools), aware.at, 'the council became aware of the incident');
    const sent = notBefore(await answeredDay(answers, 'sent', tools), notified.at, 'the panel was notified');
    const common = {policy: answers.area || 'england', model: true, at: tools.now()};
    const record = {...facts(answers), ...aware.at ? {aware: {'local-authority': aware.at}} : {},
      ...notified.at ? {notified: notified.at} : {}};
    const ruling = await tools.ask({verb: 'incident', ...common, 'leave-out-unknown': true, input: record});
    const answered = Object.keys(answers).filter(id => id.startsWith('fact:') && !ASKED_HERE.includes(id.slice(5)));
    const next = ruling.summary?.danger ? undefined : ruling.questions?.find((/** @type {any} */ one) =>
      !ASKED_HERE.includes(one.fact) && !answered.includes(`fact:${one.fact}`));
    const form = await tools.ask({verb: 'form', about: 'incident', ...common, 'leave-out-unknown': true, input: {}});
    /** @param {string} id @returns {Question} */
    const question = id => {
      const asked = form.questions?.find((/** @type {any} */ one) => `fact:${one.id}` === id);
      return {id, kind: 'choice', ask: asked?.ask ?? next?.ask ?? id.slice(5), hint: asked?.help};
    };
    const since = await review({aware: aware.at, notified: notified.at, sent: sent.at}, common, tools);
    // The record of an incident knows nothing of a rapid review that was sent, and would go on asking for one.
    const isSent = sent.at && since?.ruling.summary && ruling.summary && !ruling.summary.danger && ruling.summary.urgency !== 'now';
    return {
      ...isSent ? since : {ruling, record, more: since ? reviewBeside(since.ruling) : []},
      questions: [
        {id: 'fact:immediate-danger', kind: 'choice', ask: 'Is any child in danger right now, such as a brother or sister?'},
        {id: 'what', kind: 'choice', ask: 'What has happened to the child?', options: WHAT},
        {id: 'fact:abuse-or-neglect-known-or-suspected', kind: 'choice', ask: 'Is abuse or neglect known or suspected?',
          hint: 'A suspicion is enough. Do not wait until you are certain.'},
        {id: 'where', kind: 'choice', ask: 'Where did it happen?', options: WHERE},
        ...isElsewhere(answers) ? [/** @type {Question} */ ({id: 'fact:normally-resident-here',
          kind: 'choice', ask: 'Does the child normally live in your area?'})] : [],
        {id: 'aware', kind: 'text', ask: 'When did the council become aware of the incident?',
          hint: 'For example, today, 24/12/2026 or yesterday 23:30', note: aware.note, error: aware.error},
        ...answered.map(question),
        ...next ? [question(`fact:${next.fact}`)] : [],
        {id: 'notified', kind: 'text', ask: 'When was the national panel notified?', hint: 'Leave blank if it has not been notified yet.',
          note: notified.note, error: notified.error},
        ...notified.at ? [/** @type {Question} */ ({id: 'sent', kind: 'text', ask: 'When was the rapid review sent to the panel?',
          hint: 'Leave blank if it has not been sent yet.', note: sent.note, error: sent.error})] : [],
        areaQuestion(tools, null, 'Which council’s area do you work in?'),
      ],
    };
  },
};
