// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
import {element, details, paragraph} from '../elements.js';
import {areaQuestion} from '../area.js';
import {answeredDay, dayInWords} from '../days.js';
import {numbers} from '../numbers.js';
import {saveFile} from '../record.js';

/** @typedef {import('../types').Question} Question */

const EVENTS = [
  {value: 'referral-received', label: 'A referral came in'},
  {value: 'strategy-discussion', label: 'A strategy discussion was held',
    hint: 'Starts the clock for the first child protection conference (ICPC)'},
  {value: 'initial-conference-held', label: 'A child protection conference was held', hint: 'Core group, review conference'},
  {value: 'became-looked-after', label: 'A child became looked after', hint: 'Visits and reviews'},
  {value: 'authority-aware', label: 'The council learned of a serious incident', hint: 'Notification, rapid review'},
  {value: 'allegation-known', label: 'There is an allegation against someone who works with children',
    hint: 'Telling the designated officer (LADO)'},
  {value: 'else', label: 'Something else'},
];

/** @param {any} clock */
const isLate = clock => clock.left !== null && ['overdue', 'met-late'].includes(clock.state);

/** @param {any} clock */
function counted(clock) {
  const from = clock.started ? ` after ${dayInWords(clock.started)}` : '';
  return clock.no_limit ? 'No number of days is set' : `${clock.limit}${from}`;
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
  return first ? [details('How we counted the first date', paragraph(first.name), element('ul', {class: 'govuk-list'},
    ...first.days.map((/** @type {any} */ day) => element('li', {}, day.text))))] : [];
}

/** @param {object} common @param {import('../types').Tools} tools @returns {Promise<Question>} */
async function otherLimits(common, tools) {
  const {timescales = []} = await tools.ask({verb: 'policy-show', policy: 'england', on: tools.now().slice(0, 10),
    section: 'timescales'});
  const options = timescales.map((/** @type {any} */ one) => ({value: one.id, label: one.name}))
    .sort((/** @type {any} */ a, /** @type {any} */ b) => a.label.localeCompare(b.label));
  return {id: 'clock', kind: 'list', ask: 'Which time limit?', options: [{value: '', label: 'Choose one'}, ...options]};
}

/** @type {import('../types').Guide} */
export const due = {
  address: 'due',
  title: 'When is it due?',
  subject: 'child',
  async view(answers, tools) {
    const common = {policy: answers.area || 'england', model: true, at: tools.now(), explain: true};
    const when = await answeredDay(answers, 'when', tools);
    const other = answers.event === 'else';
    /** @type {Question[]} */
    const questions = [
      {id: 'event', kind: 'choice', ask: 'What happened?', options: EVENTS},
      ...other ? [await otherLimits(common, tools)] : [],
      {id: 'when', kind: 'text', ask: other ? 'When did it start?' : 'When was that?',
        hint: 'For example, today, 24/12/2026 or yesterday 23:30', note: when.note, error: when.error},
      areaQuestion(tools),
    ];
    if (!when.at || !answers.event || other && !answers.clock) {
      return {questions, ruling: null, more: [paragraph('Say what happened and when. The last days allowed come here.')]};
    }
    const record = {id: 'child', events: [{type: answers.event, at: when.at}]};
    const ruling = await tools.ask(other ? {verb: 'due', ...common, clock: answers.clock, from: when.at}
      : {verb: 'journey', ...common, input: record});
    if (ruling.error?.code === 'needs-time') {
      const error = 'This limit is in hours. Add the time, for example 24/12/2026 14:30';
      return {questions: questions.map(one => one.id === 'when' ? {...one, error} : one), ruling: null};
    }
    if (ruling.error?.code === 'needs-school-calendar') {
      const error = 'This limit counts school days, and we do not hold the terms of your schools. Ask the school for the day.';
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
        element('h2', {class: 'govuk-heading-m'}, 'All the days'), allDays(ruling),
        ...firstDays(ruling.clocks)],
      buttons: other ? [] : [{label: 'Add to my calendar', press: calendar}],
    };
  },
};
