// SPDX-License-Identifier: LGPL-2.1-or-later
// What the year and report screens share: they open files, ask the library, and show its answer or its error.
import {areaQuestion} from '../area.js';
import {markOutOfDate} from '../busy.js';
import {clicksIn} from '../clicks.js';
import {button, element, paragraph} from '../elements.js';
import {showErrors} from '../error-summary.js';
import {makeField} from '../fields.js';
import {describeError} from '../files.js';
import {keepReadersPlace} from '../refresh.js';
import {rulesInUse} from '../rules/in-use.js';
import {mayDiscard} from '../typing.js';
import {filesPanel} from './files-panel.js';
import {office} from './office.js';
import {capitalised} from '../records/step-fields.js';

/**
 * @typedef {object} View
 * @property {string} title
 * @property {HTMLElement} introduction is shown until files are open
 * @property {string} hint says which files to choose
 * @property {HTMLElement} node is shown while files are open
 * @property {HTMLElement} [below] comes after the files
 * @property {() => void} makeFields makes the fields again, with their current values
 * @property {() => Promise<any>} ask
 * @property {(answer: any) => string | null} show shows an answer and returns its headline, or hides the answer if it gets null
 * @property {(answer: any) => import('../types').Summary | null} danger
 * @property {(error: any) => string | null} [markField] marks the field that caused an error, if there is one, and returns its id
 */

/** @param {{source?: string | null, message: string, remedy?: string | null}} error */
function describeProblem(error) {
  const isAboutFile = [...office.records, ...office.returns].some(file => file.name === error.source);
  return isAboutFile ? `“${error.source}” could not be read: ${describeError(error)}` : capitalised(describeError(error));
}

/**
 * Returns the partnership's area. Without open files or own rules, this is the area that was last used on any screen.
 * @param {import('../types').Tools} tools
 */
export const officeArea = tools => office.area ?? tools.areas.find(({value}) => value === rulesInUse()?.area)?.value ?? tools.session.area;

/**
 * @param {import('../types').Tools} tools
 * @param {() => void} changed
 */
export function areaField(tools, changed) {
  const question = areaQuestion(tools, null, 'Which council’s area does your partnership cover?');
  const field = makeField(question, {area: officeArea(tools)}, (_, value) => {
    office.area = tools.session.area = String(value);
    changed();
  });
  field.show(question);
  return field.node;
}

/**
 * @param {import('../types').Tools} tools
 * @param {(screen: {refresh(focus?: boolean): void, add(files: File[], areReturns?: boolean): void, showError(error: any): void,
 *   latest(): Promise<any>}) => View} makeView
 */
export function officeScreen(tools, makeView) {
  // Only the latest request is shown.
  let requests = 0;
  /** @type {any} */
  let shown = null;
  // The answers that it allows for.
  let shownAnswers = '';
  let isOpen = false;
  // The date on which the answer was worked out.
  let date = '';
  const today = () => tools.now().slice(0, 10);

  // Settles once every file that was added has been read, and the latest update has finished.
  /** @type {Promise<unknown>} */
  let refreshed = Promise.resolve();
  /** @type {Promise<unknown>} */
  let filesRead = Promise.resolve();

  const refresh = (focus = false) => {
    refreshed = Promise.all([filesRead, update([], focus).catch(tools.fail)]);
  };
  /** @param {File[]} files @param {boolean} [areReturns] */
  const add = (files, areReturns) => {
    open(files, areReturns).catch(tools.fail);
  };
  const view = makeView({refresh, add, latest, showError: error => showProblems([{text: describeProblem(error)}], true)});
  const heading = element('h1', {class: 'govuk-heading-l', tabindex: -1}, view.title);
  const reading = element('div', {hidden: true}, element('p', {class: 'govuk-body', role: 'status'}, 'Reading your files.'), button('Stop and close the files', closeFiles));
  const privacy = paragraph('Your files stay on this computer. This page does not send them anywhere or change them.', 'sg-note');
  const files = filesPanel(view.hint, {add, changed: refresh, close: closeFiles});
  const node = element('div', {class: 'sg-office'}, heading, view.introduction, privacy, reading, view.node, files.node, view.below);
  const clicked = clicksIn(node);

  /** @param {import('../error-summary.js').Problem[]} problems @param {boolean} focus */
  function showProblems(problems, focus) {
    files.showErrors(problems.filter(problem => problem.field === 'files').map(problem => problem.text));
    showErrors(problems, {focus});
  }

  /** @param {any} answer is null if there is none */
  function show(answer) {
    const isEmpty = office.records.length === 0;
    shown = answer;
    heading.textContent = view.show(answer) ?? view.title;
    view.introduction.hidden = privacy.hidden = !isEmpty;
    view.node.hidden = isEmpty;
    reading.hidden = true;
    markOutOfDate(node, false);
    files.update();
  }

  function closeFiles() {
    if (!mayDiscard(office, undefined, 'You have not saved your answers about these files. Are you sure you want to close them?'))
      return;
    office.close();
    view.makeFields();
    refresh(true);
    tools.closeYear();
  }

  /**
   * @param {string[]} refusals are about files that were left out
   * @param {boolean} focus moves the focus to the top
   * @param {boolean} [isNewDate] whether only the date has changed
   */
  async function update(refusals, focus, isNewDate = false) {
    const request = ++requests;
    const asked = today();
    const answers = office.answersText();
    const problems = refusals.map(text => ({text, field: 'files'}));
    /** @type {any} */
    let answer = null;
    if (office.records.length > 0) {
      office.area = officeArea(tools);
      files.update();
      if (shown) {
        markOutOfDate(node, true);
      } else {
        node.setAttribute('aria-busy', 'true');
        view.introduction.hidden = true;
        reading.hidden = false;
      }
      answer = await view.ask().catch(error => {
        if (request !== requests)
          return null;
        show(null);
        throw error;
      });
      await clicked();
    }
    if (request !== requests)
      return;
    const draw = () => show(answer?.error ? null : answer);
    if (isNewDate)
      keepReadersPlace(node, draw);
    else
      draw();
    date = asked;
    shownAnswers = answers;
    if (answer?.error) {
      files.expand();
      problems.push({text: describeProblem(answer.error), field: view.markField?.(answer.error) ?? 'files'});
      if (isOpen && answer.dangerInFiles)
        tools.showDanger(answer.dangerInFiles);
    } else if (isOpen) {
      tools.showDanger(answer && view.danger(answer));
      tools.say(heading.textContent ?? '');
    }
    if (focus) {
      heading.focus();
      scrollTo(0, 0);
    }
    const isTyping = document.activeElement?.matches('input[type=text]');
    if (isOpen)
      showProblems(problems, focus || problems.length > 0 && !isTyping);
  }

  /** @param {File[]} given @param {boolean} [areReturns] */
  async function open(given, areReturns) {
    if (given.length === 0)
      return;
    const read = readFiles(given, areReturns);
    refreshed = filesRead = Promise.allSettled([filesRead, read]);
    await read;
  }

  /** @param {File[]} given @param {boolean} [areReturns] */
  async function readFiles(given, areReturns) {
    // A request that is under way no longer has all the files.
    requests++;
    node.setAttribute('aria-busy', 'true');
    const refusals = await office.add(given, areReturns);
    if (office.records.length === 0 && refusals.length === 0)
      refusals.push('Add your business unit’s records, such as its action tracker. The files that you chose cannot be used without them.');
    await update(refusals, true);
  }

  /** Returns the library's answer once it allows for everything that has been typed, or null if there is none. */
  async function latest() {
    for (let awaited = null; awaited !== refreshed;)
      await (awaited = refreshed);
    while (isOpen && shown && shownAnswers !== office.answersText())
      await update([], false);
    return isOpen ? shown : null;
  }

  /** The other screen may have changed the files, the answers or the area. */
  function enter() {
    isOpen = true;
    view.makeFields();
    show(null);
    refresh();
  }

  async function followDate() {
    if (shown && date !== today() && !node.hasAttribute('aria-busy'))
      await update([], false, true);
  }

  const answeredAt = () => shown ? date : undefined;

  return {node, title: view.title, ready: Promise.resolve(), open, enter, refresh: followDate, answeredAt, close() {
    isOpen = false;
    requests++;
  }};
}
