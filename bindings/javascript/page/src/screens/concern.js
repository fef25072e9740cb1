// SPDX-License-Identifier: LGPL-2.1-or-later
// A concern about a child: the questions, with the answer beside them. There is nothing to submit.
import {answerPointer} from '../answer-pointer.js';
import {restsOn, urgency} from '../answer.js';
import {areaSettled} from '../area.js';
import {markOutOfDate} from '../busy.js';
import {idOf} from '../choice.js';
import {clicksIn} from '../clicks.js';
import {NEW_CONCERN, REPORT, givenFacts, listOf, noteOf, storeAnswer, textOf} from '../concern-answers.js';
import {NO_ANSWER, concernCard, furtherContacts, levelOf, startCard} from '../concern-card.js';
import {earlierNotes, entriesNamedIn, entriesOf, entryRows} from '../concern-entries.js';
import {concernQuestions, plainQuestions, recordQuestions, shownAnswers} from '../concern-questions.js';
import {concernOf, keepRecord} from '../concern-record.js';
import {rememberDanger} from '../danger-memory.js';
import {cleanText, dangerIn, findDanger, mostCertain} from '../danger.js';
import {button, byId, element, keepInPlace, paragraph} from '../elements.js';
import {showErrors} from '../error-summary.js';
import {keyOf, makeField} from '../fields.js';
import {asText, copy, entered, forPaper} from '../record.js';
import {Rejected} from '../records/area-record.js';
import {namedEntryNotes, namedEntryRows, namedInError} from '../records/named-entries.js';
import {saveDocument, saveRecord} from '../records/parts.js';
import {statusLine} from '../records/progress.js';
import {loadRecord} from '../records/record-screen.js';
import {hasChanged, keepReadersPlace} from '../refresh.js';
import {missingRulesNote} from '../rules/saved-with.js';
import {hasCase} from '../same-case.js';
import {discard, markUnsaved, mayDiscard} from '../typing.js';

/** @typedef {import('../types').Answers} Answers */
/** @typedef {import('../types').Question} Question */
/** @typedef {import('../types').Tools} Tools */
/** @typedef {import('../concern-types').Concern} Concern */

const TITLE = 'Get advice on a concern about a child';
const ASK_NEW_CONCERN = 'Select whether this is a new concern. If unsure, choose Yes';
const START = 'Write a note or answer the questions';

/**
 * The note that the answer on the screen is based on. That answer reports any danger in it, unless somebody has rejected it.
 * @type {WeakMap<Answers, string>}
 */
const notesRead = new WeakMap();

/**
 * Returns the danger in answers that the library could not make into a record.
 * @param {unknown} error
 * @param {Answers} answers
 * @param {Tools} tools
 */
async function dangerDespite(error, answers, tools) {
  if (!(error instanceof Rejected))
    throw error;
  const present = Object.entries(givenFacts(answers)).filter(([, answer]) => answer === 'yes').map(([fact]) => fact);
  return mostCertain([dangerIn(error), await findDanger({present: [noteOf(answers), ...present].filter(Boolean)}, tools)]);
}

/** @param {Concern} concern @returns {[string, string][]} */
function recordRows({record}) {
  const authors = [...new Set(record.events.flatMap(event => event['recorded-by'] ?? []))];
  return [['Reference', record.id], ['Recorded by', authors.join('; ') || 'Not given']];
}

/**
 * A new reference on a saved record may mean that somebody has typed over the last child's concern.
 * @param {Concern} concern
 */
const isSameChild = ({record, keptRecord}) => !keptRecord || keptRecord.id === record.id
  || confirm(`${record.id} will include everything that was recorded as ${keptRecord.id}. Is it about the same child? `
    + 'If not, select Cancel and then “Start again”.');

/** @param {Record<string, string>} errors */
const problemsOf = errors => Object.entries(errors).map(([id, text]) => ({text, field: idOf(id)}));

/**
 * A column of questions. A field stays where it is, with the focus in it, while the answer changes.
 * @param {Answers} shown
 * @param {import('../fields.js').Changed} changed
 * @param {() => boolean} hasTicked whether a sign was ticked in the list, which then starts open
 */
function questionList(shown, changed, hasTicked) {
  const node = element('div', {});
  const fields = new Map();
  /** @param {Question} question */
  const make = question => {
    const field = makeField(question, shown, changed);
    if (question.kind === 'boxes')
      field.node.querySelector('details')?.toggleAttribute('open', hasTicked());
    return field;
  };
  return {node, show: (/** @type {Question[]} */ questions) => keepInPlace(node, fields, questions, keyOf, make)};
}

/**
 * @param {Tools} tools
 * @param {Answers} answers
 * @param {string | null} earlier the headline in a file that an older version saved
 * @returns {import('../types').Screen}
 */
function show(tools, answers, earlier) {
  /** @type {Answers} */
  const shown = {};
  const cache = new Map();
  /** @type {[string, string][]} */
  let rows = [];
  let latest = 0;
  let isClosed = false;
  let wantsAll = false;
  let acting = Promise.resolve();
  /** @type {Concern['result'] | undefined} */
  let shownResult;

  const [first, rest, details] = [0, 1, 2].map(() => questionList(shown, changed, () => listOf(answers.signs).length > 0));
  const [notes, card, grounds, paper] = [0, 1, 2, 3].map(() => element('div', {}));
  const finished = paragraph('That is the last of the main questions. You can still add to your note.');
  const more = element('div', {hidden: true}, button('Show all questions and lists', () => showAll().catch(tools.fail)));
  const status = element('div', {role: 'status'});
  const pointer = answerPointer(tools);
  const keep = element('div', {class: 'sg-screen sg-keep', hidden: true},
    element('h2', {class: 'govuk-heading-m'}, 'Keep a record'), details.node,
    element('div', {class: 'sg-buttons'},
      button('Save record', () => withRecord(save), true),
      button('Copy for the case record', () => withRecord(concern => copy(asText(TITLE, rows, concern.result, tools,
        furtherContacts(concern.result)), status))),
      button('Draft a referral', () => withRecord(draftReferral)),
      button('Print', () => print().catch(tools.fail))), status);
  const onward = element('div', {class: 'sg-screen', hidden: true},
    paragraph('Add these answers to the record, see its due dates, and enter a judgement or what happened next.'),
    button('Continue to the record', () => withRecord(concern => {
      keepRecord(answers, concern);
      tools.go('due', answers);
    })));
  const heading = element('h1', {class: 'govuk-heading-l', tabindex: -1}, TITLE);
  const node = element('div', {class: 'sg-concern'},
    element('div', {class: 'sg-title'}, heading, element('div', {class: 'sg-buttons'}, button('Start again', () => {
      if (mayDiscard(answers))
        tools.startAgain();
    }))),
    element('div', {class: 'sg-two'},
      element('div', {class: 'sg-screen'}, first.node, notes, rest.node, finished, more, pointer.node),
      element('div', {class: 'sg-two__answer'}, card, onward, grounds),
      element('div', {}, keep)),
    paper);
  const clicked = clicksIn(node);
  finished.hidden = true;

  /** @param {string} id @param {string | string[]} value */
  function changed(id, value) {
    storeAnswer(answers, id, value, {note: notesRead.get(answers) ?? null, signs: listOf(shown.signs)});
    if (hasCase(answers))
      markUnsaved(answers, REPORT);
    status.replaceChildren();
    earlier = null;
    // A field can report its last words after the screen has closed.
    update().catch(tools.fail);
  }

  async function showAll() {
    const before = new Set(rest.node.children);
    wantsAll = true;
    await update();
    const added = [...rest.node.children].find(field => !before.has(field)) ?? rest.node;
    /** @type {HTMLElement | null} */ (added.querySelector('summary, input, textarea'))?.focus();
  }

  /** @returns {Promise<Concern>} */
  async function current() {
    const mine = latest;
    const concern = await concernOf(answers, tools, cache);
    return mine === latest ? concern : current();
  }

  /** @param {Concern} concern */
  async function save(concern) {
    keepRecord(answers, concern);
    saveRecord(concern.record, answers, tools);
    // The saved note moves above the box, which then takes a new one.
    const box = /** @type {HTMLTextAreaElement} */ (byId(idOf('known')));
    if (cleanText(box.value) === concern.note.text)
      box.value = '';
    box.dispatchEvent(new Event('change'));
    discard(answers, [REPORT]);
    status.replaceChildren(paragraph('Saved to your downloads. To continue later, open that file from the start page. Keep it secure. '
      + 'This page has not contacted anyone.'));
    await update();
  }

  /** @param {Concern} concern */
  async function draftReferral({record}) {
    await saveDocument({record, tools}, {name: 'referral'});
    status.replaceChildren(paragraph('The draft is in your downloads. Complete it, and send it securely. This page has not contacted anyone.'));
  }

  /** The page can be printed even if it has no record. */
  async function print() {
    const concern = await update();
    if (concern === null || isSameChild(concern ?? await current()))
      window.print();
  }

  /**
   * What is taken away has the last words that were typed, and leaves nothing out.
   * @param {(concern: Concern) => Promise<void> | void} act
   * @returns {Promise<void>}
   */
  async function actOnLatest(act) {
    const areaProblems = await areaSettled(node);
    const concern = isClosed ? null : await update();
    if (concern === undefined)
      return actOnLatest(act);
    if (!concern)
      return undefined;
    const problems = [...areaProblems, ...problemsOf(concern.errors)];
    if (problems.length === 0 && !concern.result.form.started && !concern.keptRecord)
      problems.push({text: `${START} first`, field: idOf('known')});
    // The answer is shown without this, but a note is never kept without it.
    if (concern.noteSchema?.properties[NEW_CONCERN] && !answers[NEW_CONCERN])
      problems.push({text: ASK_NEW_CONCERN, field: idOf(NEW_CONCERN)});
    if (problems.length > 0)
      return showErrors(problems);
    return isSameChild(concern) ? act(concern) : undefined;
  }

  /**
   * Buttons take turns. Otherwise a double click would make each keep replacing the other's answer.
   * @param {Parameters<typeof actOnLatest>[0]} act
   */
  function withRecord(act) {
    // Its turn may come after a refresh, which does not show that it is working.
    markOutOfDate(card, true);
    acting = acting.then(() => actOnLatest(act)).catch(tools.fail);
  }

  /**
   * @param {Answers} values
   * @param {ReturnType<typeof concernQuestions>} questions
   * @param {Record<string, string>} errors
   */
  function showQuestions(values, questions, errors) {
    for (const id of Object.keys(shown))
      delete shown[id];
    Object.assign(shown, values);
    first.show(questions.first);
    rest.show(questions.rest);
    details.show(recordQuestions(errors));
    finished.hidden = !questions.isFinished;
    more.hidden = !questions.hasMore;
    keep.hidden = false;
  }

  /** @param {import('../types').Summary | null} danger */
  function showDanger(danger) {
    heading.textContent = danger && !danger.conditional ? 'When the child is safe' : TITLE;
    node.classList.toggle('sg-danger', danger !== null);
    tools.showDanger(danger);
  }

  /** @param {Concern} concern @param {boolean} hasQuestions @returns {boolean} whether there is an answer */
  function showAnswer({result, record, errors}, hasQuestions) {
    const {summary, form} = result;
    // An answer that leaves out the note or the topics is shown only if it is already urgent.
    const hasAnswer = form.started && (!(errors.known || errors.topics) || summary.danger || urgency(summary).look === 'today');
    showDanger(dangerIn(result));
    if (!hasAnswer) {
      card.replaceChildren(startCard(errors.known ? 'Your note has not been read' : START, form, tools.old()));
      pointer.show(NO_ANSWER, 'open', '', form.decides ? 'See the answer' : 'See who to call');
      return false;
    }
    card.replaceChildren(summary.danger ? levelOf(result, record.areaName) ?? '' : concernCard(result, record.areaName, hasQuestions));
    if (earlier !== null && earlier !== summary.headline)
      card.prepend(paragraph(`The answer has changed since you saved this file. The previous answer was: ${earlier}`, 'sg-note'));
    card.prepend(missingRulesNote(record) ?? '', statusLine(result) ?? '');
    pointer.showResult(result);
    return true;
  }

  /**
   * @param {Concern} concern
   * @param {import('../concern-entries.js').Entries} others
   * @param {import('../records/named-entries.js').NamedEntry[]} named
   */
  function showConcern(concern, others, named) {
    const values = shownAnswers(answers, concern);
    shownResult = concern.result;
    const questions = concernQuestions(answers, values, concern, others.suggested, tools, wantsAll);
    // A copy includes the saved answers to questions that are no longer asked.
    const all = concernQuestions(answers, values, concern, others.suggested, tools, true);
    showErrors(problemsOf(concern.errors), {focus: false});
    showQuestions(values, questions, concern.errors);
    notes.replaceChildren(...earlierNotes(others));
    const hasAnswer = showAnswer(concern, !questions.isFinished);
    card.append(...hasAnswer ? namedEntryNotes(named) : []);
    onward.hidden = !hasAnswer && !concern.keptRecord;
    const wasOpen = grounds.querySelector('details[open]') !== null;
    grounds.replaceChildren(hasAnswer ? restsOn(concern.result) : '');
    grounds.querySelector('details')?.toggleAttribute('open', wasOpen);
    rows = [...recordRows(concern), ...entered([...all.first, ...all.rest], {...values, signs: listOf(answers.signs)}),
      ...entryRows(concern, others)];
    paper.replaceChildren(concern.result.form.started ? forPaper(rows, concern.result, tools) : '');
    // A printout has them with the answer already.
    rows.push(...namedEntryRows(named));
    notesRead.set(answers, concern.note.text);
    if (!hasCase(answers))
      discard(answers);
  }

  /**
   * @param {Rejected} rejected
   * @param {import('../types').Summary | null} danger
   * @param {import('../records/named-entries.js').NamedEntry[]} named
   */
  function showRejected(rejected, danger, named) {
    shownResult = undefined;
    notesRead.delete(answers);
    showErrors([{text: `This page cannot give an answer: ${rejected.message}`}], {focus: false});
    // The questions that are on the screen stay, so that the answer that caused this can be changed.
    if (keep.hidden)
      showQuestions(answers, plainQuestions(tools), {});
    showDanger(danger);
    card.replaceChildren(startCard('This page cannot give an answer', undefined, tools.old()), ...namedEntryNotes(named));
    pointer.show(NO_ANSWER, 'open', '');
    grounds.replaceChildren();
    paper.replaceChildren();
  }

  /**
   * An older answer never takes the place of a newer one.
   * @param {boolean} [isRefresh] whether only the time has changed
   * @returns {Promise<Concern | null | undefined>} null if there is no record, and undefined if the answers have changed again
   */
  async function update(isRefresh = false) {
    const mine = ++latest;
    markOutOfDate(card, true);
    /** @type {() => Concern | null} */
    let draw;
    /** @type {import('../types').Summary | null} */
    let danger;
    try {
      const concern = await concernOf(answers, tools, cache);
      const [others, named] = await Promise.all([entriesOf(concern), entriesNamedIn(concern)]);
      danger = dangerIn(concern.result);
      draw = () => (showConcern(concern, others, named), concern);
    } catch (error) {
      danger = await dangerDespite(error, answers, tools);
      const rejected = /** @type {Rejected} */ (error);
      const named = answers.record ? await namedInError(rejected, loadRecord(tools, answers)) : [];
      draw = () => (showRejected(rejected, danger, named), null);
    }
    await clicked();
    // The last words before somebody left the screen must still turn the 999 line red.
    if (mine === latest && isClosed && danger) {
      rememberDanger(answers, REPORT, danger);
      tools.checkFields().catch(tools.fail);
    }
    if (mine !== latest || isClosed)
      return undefined;
    markOutOfDate(card, false);
    const concern = isRefresh ? keepReadersPlace(node, draw) : draw();
    tools.checkFields().catch(tools.fail);
    return concern;
  }

  /** Entries that are not saved yet are recorded now, so only the summary and the date show whether the answer has changed. */
  async function refreshAnswer() {
    const old = shownResult;
    if (!old || isClosed)
      return;
    const result = await concernOf(answers, tools, cache).then(concern => concern.result, error => {
      if (error instanceof Rejected)
        return null;
      throw error;
    });
    if (old !== shownResult || isClosed)
      return;
    if (result && result.policy.on === old.policy.on && !hasChanged(old.summary, result.summary))
      Object.assign(old, {at: result.at});
    else
      await update(true);
  }

  const refresh = () => acting = acting.then(refreshAnswer).catch(tools.fail);

  notesRead.delete(answers);
  return {node, title: TITLE, ready: update().then(() => {}), refresh, answeredAt: () => shownResult?.at, close() {
    isClosed = true;
    pointer.close();
  }};
}

/** @type {import('../types').ScreenType} */
export const concern = {
  title: TITLE,
  subject: 'child',
  kind: 'concern',
  recordName: 'Concern',
  isSaved: true,
  make: show,
  hasRead: (answers, text) => notesRead.get(answers) === text,
  // A stored record opens on the record screen.
  accepts: () => false,
  async upgrade(answers, tools, saved) {
    const isDated = /^\d{4}-\d\d-\d\dT\d\d:\d\d$/.test(saved ?? '') && !Number.isNaN(Date.parse(saved ?? '')) && String(saved) <= tools.now();
    return isDated && noteOf(answers) ? {...answers, written: String(saved)} : answers;
  },
  async view(answers, tools) {
    const ruling = await concernOf(answers, tools).then(({result}) => result,
      async error => ({summary: await dangerDespite(error, answers, tools)}));
    return {ruling, typed: ['reference', 'author', 'noted', 'referred'].map(id => textOf(answers, id))};
  },
};
