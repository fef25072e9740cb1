// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
import {element, details, paragraph} from '../elements.js';
import {areaQuestion} from '../area.js';
import {answeredDay, dayInWords} from '../days.js';
import {numbers} from '../numbers.js';
import {saveFile} from '../record.js';

/** @typedef {import('../types').Question} Question */

const EVENTS = [
  {value: 'referral-received', label: 'A referral was received'},
  {value: 'strategy-discussion', label: 'A strategy discussion was held',
    hint: 'Starts the timescale for the initial child protection conference (ICPC)'},
  {value: 'initial-conference-held', label: 'An initial child protection conference was held',
    hint: 'Starts the timescales for the core group and the review conference'},
  {value: 'became-looked-after', label: 'A child became looked after', hint: 'Starts the timescales for visits and reviews'},
  {value: 'authority-aware', label: 'The council became aware of a serious incident',
    hint: 'Shows the timescales for notification and the rapid review'},
  {value: 'allegation-known', label: 'There is an allegation against someone who works with children',
    hint: 'Starts the timescale for informing the local authority designated officer (LADO)'},
  {value: 'else', label: 'Something else'},
];

/** @param {any} clock */
const isLate = clock => clock.left !== null && ['overdue', 'met-late'].includes(clock.state);

/** @param {any} clock */
function counted(clock) {
  const from = clock.started ? ` after ${dayInWords(clock.started)}` : '';
  return clock.no_limit ? 'There is no fixed timescale' : `${clock.limit}${from}`;
}

/**
 * Every time limit that the event starts, by its day. One without a number of days comes first, as now; those of one day
 * have the order of the answer.
 * @param {any} ruling
 */
function allDays({clocks, result}) {
  const order = (result.next ?? []).map((/** @type {any} */ one) => one.clock);
  const place = (/** @type {any} */ clock) => order.indexOf(clocks.indexOf(clock));
  const running = clocks.filter((/** @type {any} */ clock) => clock.due !== null || clock.started !== null)
    .sort((/** @type {any} */ a, /** @type {any} */ b) => (a.due ?? '').localeCompare(b.due ?? '') || place(a) - place(b));
  return element('dl', {class: 'sg-facts sg-dates govuk-body'}, ...running.map((/** @type {any} */ clock) => element('div', {},
    element('dt', {class: 'govuk-heading-s govuk-!-margin-bottom-1'}, clock.due ? dayInWords(clock.due) : 'Now'),
    element('dd', {}, element('strong', {}, clock.name),
      element('span', {class: 'sg-small'}, `${counted(clock)}${isLate(clock) ? `. ${clock.left}` : ''}`)))));
}

/** @param {any[]} clocks */
function firstDays(clocks) {
  const first = clocks.filter(clock => clock.due && clock.days?.length > 0).sort((a, b) => a.due.localeCompare(b.due))[0];
  return first ? [details('How the first due date was worked out', paragraph(first.name), element('ul', {class: 'govuk-list'},
    ...first.days.map((/** @type {any} */ day) => element('li', {}, day.text))))] : [];
}

/** @param {object} common @param {import('../types').Tools} tools @returns {Promise<Question>} */
async function otherLimits(common, tools) {
  const {timescales = []} = await tools.ask({verb: 'policy-show', policy: 'england', on: tools.now().slice(0, 10),
    section: 'timescales'});
  const options = timescales.map((/** @type {any} */ one) => ({value: one.id, label: one.name}))
    .sort((/** @type {any} */ a, /** @type {any} */ b) => a.label.localeCompare(b.label));
  return {id: 'clock', kind: 'list', ask: 'Which timescale do you need?', options: [{value: '', label: 'Select an option'}, ...options]};
}

/** @type {import('../types').Guide} */
export const due = {
  address: 'due',
  title: 'Work out a due date',
  subject: 'child',
  async view(answers, tools) {
    const common = {policy: answers.area || 'england', model: true, at: tools.now(), explain: true};
    const when = await answeredDay(answers, 'when', tools);
    const other = answers.event === 'else';
    /** @type {Question[]} */
    const questions = [
      {id: 'event', kind: 'choice', ask: 'What happened?', options: EVENTS},
      ...other ? [await otherLimits(common, tools)] : [],
      {id: 'when', kind: 'text', ask: other ? 'When did it start?' : 'When did this happen?',
        hint: 'For example, today, 24/12/2026 or yesterday 23:30', note: when.note, error: when.error},
      areaQuestion(tools),
    ];
    if (!when.at || !answers.event || other && !answers.clock) {
      return {questions, ruling: null, more: [paragraph('Enter what happened and when to see the due dates.')]};
    }
    const record = {id: 'child', events: [{type: answers.event, at: when.at}]};
    const ruling = await tools.ask(other ? {verb: 'due', ...common, clock: answers.clock, from: when.at}
      : {verb: 'journey', ...common, input: record});
    if (ruling.error?.code === 'needs-time') {
      const error = 'This timescale is in hours. Include the time, for example 24/12/2026 14:30';
      return {questions: questions.map(one => one.id === 'when' ? {...one, error} : one), ruling: null};
    }
    if (ruling.error?.code === 'needs-school-calendar') {
      const error = 'This timescale counts school days, and this page does not have your term dates. Ask the school to work out the due date.';
      return {questions: questions.map(one => one.id === 'clock' ? {...one, error} : one), ruling: null};
    }
    if (ruling.error)
      return {questions, ruling};
    const calendar = async () => {
      const diary = await tools.ask({verb: 'diary', policy: common.policy, model: true, at: common.at, stamp: tools.now(),
        icalendar: true, inputs: [{...record, kind: 'journey'}]});
      if (diary.error)
        throw new Error(diary.error.message);
      saveFile('due.ics', diary.icalendar, 'text/calendar');
    };
    return {
      questions, ruling, record,
      more: [...numbers.officer && answers.event === 'allegation-known' ? [paragraph(`Designated officer: ${numbers.officer}`)] : [],
        element('h2', {class: 'govuk-heading-m'}, 'All due dates'), allDays(ruling),
        ...firstDays(ruling.clocks)],
      buttons: other ? [] : [{label: 'Add to your calendar', press: calendar}],
    };
  },
};
