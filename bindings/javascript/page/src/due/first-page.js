// SPDX-License-Identifier: LGPL-2.1-or-later
// Asks what happened and when. An event starts a record. A single timescale is answered here, without one.
import {answerCard} from '../answer.js';
import {areaQuestion, areaSettled} from '../area.js';
import {markOutOfDate} from '../busy.js';
import {idOf} from '../choice.js';
import {cleanText} from '../danger.js';
import {answeredDay, readDay} from '../days.js';
import {details, element} from '../elements.js';
import {showErrors} from '../error-summary.js';
import {makeField} from '../fields.js';
import {clicksIn} from '../clicks.js';
import {AreaRecord, Rejected} from '../records/area-record.js';
import {lastYearWarning} from '../records/date-warnings.js';
import {createRecord, RECORD_QUESTIONS} from '../records/new-record.js';
import {savedFilesField} from '../records/saved-files-field.js';
import {capitalised} from '../records/step-fields.js';
import {hasChanged, keepReadersPlace} from '../refresh.js';
import {hasCase} from '../same-case.js';
import {finishTyping, markUnsaved} from '../typing.js';
import {dueDates} from './dates.js';
import {addEvent, countTimescale} from './events.js';

/** @typedef {import('../types').Answers} Answers */
/** @typedef {import('../types').Question} Question */
/** @typedef {import('../types').Tools} Tools */
/** @typedef {import('../records/types').Start} Start */
/** @typedef {{id: string, name: string, direction: string}} Timescale */

const ANOTHER = 'another';
const SINGLE = 'else';
const IS_WORKER = 'is-social-worker';
const BUTTON = 'Show the due dates';
const NOT_CHOSEN = {value: '', label: 'Select an option'};

/**
 * Returns the library's events and timescales.
 * @param {Tools} tools
 * @param {string} area
 * @returns {Promise<{starts: Start[], timescales: Timescale[]}>}
 */
async function choicesFor(tools, area) {
  const [starts, shown] = await Promise.all([AreaRecord.create(tools, area, 'concern').then(record => record.starts()),
    tools.ask({verb: 'policy-show', policy: 'england', on: tools.now().slice(0, 10), section: 'timescales'})]);
  if (shown.error)
    throw new Rejected(shown);
  return {starts, timescales: shown.timescales};
}

/**
 * @param {Tools} tools
 * @param {Awaited<ReturnType<typeof choicesFor>>} choices
 * @returns {Question[]}
 */
function questionsFor(tools, {starts, timescales}) {
  /** @param {Start} start */
  const option = ({type, title}) => ({value: type, label: title});
  return [
    {id: 'event', kind: 'choice', ask: 'What happened?', options: [...starts.filter(start => start.usual).map(option),
      {value: ANOTHER, label: 'Another event', hint: 'Choose from a longer list'},
      {value: SINGLE, label: 'Something else', hint: 'Count any one timescale from a date'}]},
    {id: ANOTHER, kind: 'list', ask: 'Which event?', options: [NOT_CHOSEN, ...starts.filter(start => !start.usual).map(option)]},
    {id: 'clock', kind: 'list', ask: 'Which timescale do you need?',
      options: [NOT_CHOSEN, ...timescales.map(({id, name}) => ({value: id, label: name})).sort((a, b) => a.label.localeCompare(b.label))]},
    {id: 'when', kind: 'text', ask: 'When?', hint: 'For example, today, 24/12/2026 or yesterday 23:30'},
    {id: IS_WORKER, kind: 'choice', ask: 'Are you the child’s social worker, or their manager?', inline: true,
      hint: 'If you are, the answer also gives dates for your visits and other tasks.', options: [{value: 'yes', label: 'Yes'}, {value: 'no', label: 'No'}]},
    areaQuestion(tools),
    ...RECORD_QUESTIONS,
  ];
}

/**
 * @param {Tools} tools
 * @param {Answers} answers
 * @param {(record: AreaRecord) => void} created
 */
export async function firstPage(tools, answers, created) {
  const area = () => String(answers.area || 'england');
  const choices = await choicesFor(tools, area());
  const questions = questionsFor(tools, choices);
  const fields = Object.fromEntries(questions.map(question => [question.id, makeField(question, answers, changed)]));
  const answer = element('div', {});
  const progress = element('div', {});
  const more = details('More details', ...RECORD_QUESTIONS.map(({id}) => fields[id].node));
  const form = element('form', {class: 'sg-step', novalidate: true, submit(/** @type {Event} */ event) {
    event.preventDefault();
    finishTyping();
    markOutOfDate(progress, true);
    send().finally(() => markOutOfDate(progress, false)).catch(tools.fail);
  }}, ...['event', ANOTHER, 'clock', 'when', IS_WORKER, 'area'].map(id => fields[id].node), more,
  element('button', {type: 'submit', class: 'govuk-button'}, BUTTON), progress);
  const clicked = clicksIn(form);
  /** @type {Record<string, string | null>} */
  let errors = {};
  let questionedDate = '';

  const chosenStart = () => choices.starts.find(({type}) => type === (answers.event === ANOTHER ? answers[ANOTHER] : answers.event));
  const chosenTimescale = () => answers.event === SINGLE ? choices.timescales.find(({id}) => id === answers.clock) : undefined;
  // Some timescales count back from a date that is still to come.
  const readWhen = () => chosenTimescale()?.direction === 'before' ? readDay(answers.when, tools, true) : answeredDay(answers, 'when', tools);

  async function show() {
    fields[ANOTHER].node.hidden = answers.event !== ANOTHER;
    fields.clock.node.hidden = answers.event !== SINGLE;
    fields[IS_WORKER].node.hidden = answers.event === SINGLE;
    const {note} = await readWhen();
    await clicked();
    for (const question of questions.filter(({id}) => id !== 'area'))
      fields[question.id].show({...question, error: errors[question.id], ...question.id === 'when' ? {note} : {}});
  }

  /** @param {string} id @param {string | string[]} value */
  function changed(id, value) {
    answers[id] = value;
    if (hasCase(answers))
      markUnsaved(answers);
    // Removing the answer can scroll the page, which would move the button away from a click that has begun.
    clicked().then(() => answer.replaceChildren()).then(show).catch(tools.fail);
  }

  /** @param {typeof errors} found by question @param {import('../error-summary.js').Problem[]} [others] */
  async function report(found, others = []) {
    errors = found;
    more.open ||= Boolean(errors.reference);
    await show();
    showErrors([...Object.entries(errors).flatMap(([id, text]) => text ? [{text, field: idOf(id)}] : []), ...others]);
  }

  /** @type {{id: string, at: string, result: any} | null} the single timescale that was last counted */
  let counted = null;
  const answeredAt = () => answer.hasChildNodes() ? counted?.result.at : undefined;

  /** @param {any} result */
  const showResult = result => answer.replaceChildren(answerCard(result.summary, result), dueDates(result.clocks));

  async function refresh() {
    const old = counted;
    if (!old || !answer.hasChildNodes())
      return;
    const result = await countTimescale(tools, area(), old.id, old.at);
    if (counted !== old || !answer.hasChildNodes())
      return;
    if (hasChanged(old.result, result))
      keepReadersPlace(answer, () => showResult(result));
    old.result = result;
  }

  /** @param {string} id @param {string} at */
  async function showTimescale(id, at) {
    const result = await countTimescale(tools, area(), id, at);
    await report({});
    counted = {id, at, result};
    showResult(result);
    answer.querySelector('h2')?.focus();
  }

  /** @param {Start} start @param {string} at */
  async function startRecord(start, at) {
    const author = cleanText(String(answers.author ?? ''));
    /** @type {import('../records/types').Fields} */
    const entered = {at, ...author ? {'recorded-by': author} : {}};
    const empty = await createRecord(tools, 'concern', answers);
    // No other role is recorded, because that person's record would leave out social care's due dates.
    const kept = answers[IS_WORKER] === 'yes' ? await empty.add('facts', {'record-keeper': 'social-worker', ...entered}) : empty;
    const record = await addEvent(kept, start, entered, tools);
    // In a record, an event such as a placement counts only after an earlier step. Its timescale can still be counted alone.
    if (!start.usual && (await record.evaluate()).result.due.length === 0)
      await showTimescale(start.timescales[0], at);
    else
      created(record);
  }

  async function send() {
    const areaProblems = await areaSettled(form);
    const {at, error} = await readWhen();
    const [start, timescale] = [chosenStart(), chosenTimescale()];
    const chooser = answers.event === SINGLE ? 'clock' : answers.event === ANOTHER ? ANOTHER : 'event';
    const missing = start || timescale ? null : chooser === 'clock' ? 'Select a timescale' : 'Select what happened';
    if (missing || !at || areaProblems.length > 0)
      return report({[chooser]: missing, when: at ? null : error ?? 'Enter when it happened'}, areaProblems);
    const doubt = lastYearWarning(at, tools.now());
    if (doubt && at !== questionedDate) {
      questionedDate = at;
      return report({when: `${doubt} If it is right, select “${BUTTON}” again.`});
    }
    try {
      return await (start ? startRecord(start, at) : timescale && showTimescale(timescale.id, at));
    } catch (rejected) {
      if (!(rejected instanceof Rejected))
        throw rejected;
      return report({[rejected.field === 'at' ? 'when' : rejected.field === 'id' ? 'reference' : chooser]: capitalised(rejected.message)});
    }
  }

  await show();
  return {
    node: element('div', {class: 'sg-narrow'}, form, answer, element('div', {class: 'sg-screen'},
      element('h2', {class: 'govuk-heading-m'}, 'Already started?'), savedFilesField(tools, 'Open the record that you saved'))),
    // The answer for a single timescale is not stored, so it is worked out again on return.
    shown: () => chosenTimescale() && answers.when ? send() : undefined,
    refresh,
    answeredAt,
  };
}
