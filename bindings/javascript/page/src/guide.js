// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
import {element, paragraph, button, keepInPlace} from './elements.js';
import {areaSettled} from './area.js';
import {markOutOfDate} from './busy.js';
import {idOf} from './choice.js';
import {clicksIn} from './clicks.js';
import {showErrors} from './error-summary.js';
import {describeError} from './files.js';
import {makeField} from './fields.js';
import {answerPointer} from './answer-pointer.js';
import {answerCard, restsOn} from './answer.js';
import {entered, asText, forPaper, copy} from './record.js';
import {dangerIn} from './danger.js';
import {hasCase} from './same-case.js';
import {save} from './saved.js';

/** @typedef {import('./types').Answers} Answers */

const COPY = 'Copy for the case record';

/**
 * The answers that somebody will need for weeks, and has changed since they were saved.
 * @type {WeakSet<Answers>}
 */
export const unsaved = new WeakSet();

/**
 * Whether closing the tab would lose such answers.
 * @param {Answers} answers
 */
export const isUnsaved = answers => unsaved.has(answers);

/**
 * Returns whether the answers may be deleted. Asks first if they have not been saved.
 * @param {Answers} answers
 */
export const mayDelete = answers => !isUnsaved(answers) || confirm('You have not saved your answers. Are you sure you want to delete them?');

/**
 * A list whose choices are others is another one.
 * @param {import('./types').Question} question
 */
export const keyOf = question => question.kind === 'list' || question.kind === 'boxes'
  ? JSON.stringify([question.id, question.options, question.groups]) : question.id;

/**
 * A screen of questions with the answer beside them.
 * @param {import('./types').Guide} guide
 * @param {import('./types').Tools} tools
 * @param {Answers} answers
 * @param {string | null} earlier the headline of a saved file
 */
export function guided(guide, tools, answers, earlier = null) {
  const questions = element('div', {});
  const card = element('div', {});
  const more = element('div', {});
  const buttons = element('div', {class: 'sg-buttons sg-screen'});
  const told = element('div', {role: 'status', class: 'sg-screen'});
  const paper = element('div', {});
  const pointer = answerPointer(tools);
  const heading = element('h1', {class: 'govuk-heading-l', tabindex: -1}, guide.title);
  const again = guide.subject ? element('div', {class: 'sg-buttons'}, button('Start again', () => {
    if (mayDelete(answers))
      tools.startAgain();
  })) : null;
  const answer = element('div', {class: 'sg-two__answer'}, card, buttons, told, more);
  const node = element('div', {}, element('div', {class: 'sg-title'}, heading, again),
    element('div', {class: 'sg-two'}, element('div', {class: 'sg-screen'}, questions, pointer.node), answer), paper);
  const fields = new Map();
  const pressable = new Map();
  let latest = 0;
  let isClosed = false;
  /** @type {import('./types').View} */
  let shown = {questions: [], ruling: null};
  const clicked = clicksIn(node);

  /** @param {string} id @param {string | string[]} value */
  const changed = (id, value) => {
    if (JSON.stringify(answers[id]) === JSON.stringify(value))
      return;
    answers[id] = value;
    if (guide.keeps && hasCase(answers))
      unsaved.add(answers);
    else
      unsaved.delete(answers);
    told.replaceChildren();
    // A field can report its last words after the screen has closed.
    if (!isClosed)
      update().catch(tools.fail);
  };

  /** @param {import('./types').View} view */
  const actsOn = view => {
    const {ruling, policy, record} = view;
    const print = {label: 'Print', press: () => window.print()};
    if (!ruling?.summary)
      return policy ? [print] : [];
    return [
      ...view.buttons ?? [],
      {label: COPY, press: () => copy(asText(guide.title, entered(view.questions, answers), ruling, tools), told)},
      print,
      {label: 'Save and come back later', press() {
        save({screen: guide.address, answers, headline: ruling.summary.headline}, record, tools);
        unsaved.delete(answers);
      }},
    ];
  };

  /**
   * What is taken away is answered anew: it has the last words that were typed, and holds now.
   * @param {string} label
   */
  const press = async label => {
    await areaSettled(node);
    await update();
    await actsOn(shown).find(act => act.label === label)?.press();
  };

  /** @param {any} ruling */
  const showRuling = ruling => {
    const {summary} = ruling;
    heading.textContent = summary.danger && !summary.conditional ? 'When the child is safe' : guide.title;
    tools.showDanger(summary.danger ? summary : null);
    node.classList.toggle('sg-danger', summary.danger);
    card.replaceChildren(summary.danger ? '' : answerCard(summary, ruling, tools.old()));
    if (earlier !== null && earlier !== summary.headline)
      card.prepend(paragraph(`The answer has changed since you saved this file. The previous answer was: ${earlier}`, 'sg-note'));
    pointer.showResult(ruling);
  };

  /** Asks again after each answer; an older answer never takes the place of a newer one. */
  async function update() {
    const mine = ++latest;
    markOutOfDate(card, true);
    const view = await guide.view(answers, tools);
    await clicked();
    if (mine !== latest)
      return;
    markOutOfDate(card, false);
    showErrors(view.questions.flatMap(({id, error}) => error ? [{text: error, field: idOf(id)}] : []), {focus: false});
    shown = view;
    keepInPlace(questions, fields, view.questions, keyOf, question => makeField(question, answers, changed));
    keepInPlace(buttons, pressable, actsOn(view), ({label}) => label, ({label}) =>
      ({node: button(label, () => press(label).catch(tools.fail), label === COPY), show() {}}));
    const grounds = view.ruling?.summary ? view.ruling : view.policy && {policy: view.policy};
    paper.replaceChildren(grounds ? forPaper(entered(view.questions, answers), grounds, tools) : '');
    if (view.ruling?.summary) {
      showRuling(view.ruling);
      const opened = new Set([...more.querySelectorAll('details[open] > summary')].map(line => line.textContent));
      more.replaceChildren(...view.more ?? [], restsOn(view.ruling));
      for (const one of more.querySelectorAll('details'))
        one.open = opened.has(one.firstChild?.textContent ?? '');
    } else {
      const {error} = view.ruling ?? {};
      card.replaceChildren(...error ? [paragraph(`This page cannot give an answer: ${describeError(error)}`, 'govuk-error-message'),
        paragraph('If you are worried about a child, tell children’s social care.')] : view.more ?? []);
      const headline = card.querySelector('#answer')?.textContent ?? '';
      pointer.show(headline, 'next', headline || (error?.message ?? view.questions.find(question => question.error)?.error ?? ''));
      const old = tools.old();
      if (old)
        card.querySelector('#answer')?.after(paragraph(old));
      more.replaceChildren();
      heading.textContent = guide.title;
      node.classList.remove('sg-danger');
      tools.showDanger(dangerIn(view.ruling));
    }
  }

  return {
    node,
    title: guide.title,
    ready: update(),
    close: () => {
      isClosed = true;
      latest++;
      pointer.close();
    },
  };
}
