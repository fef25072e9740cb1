// SPDX-License-Identifier: LGPL-2.1-or-later
// A screen that looks something up in an area's rules, with the answer beside the questions.
import {answerPointer} from './answer-pointer.js';
import {areaSettled} from './area.js';
import {markOutOfDate} from './busy.js';
import {idOf} from './choice.js';
import {clicksIn} from './clicks.js';
import {element, paragraph, button, keepInPlace} from './elements.js';
import {showErrors} from './error-summary.js';
import {keyOf, makeField} from './fields.js';
import {entered, forPaper} from './record.js';
import {keepReadersPlace} from './refresh.js';

/**
 * @param {import('./types').Guide} guide
 * @param {import('./types').Tools} tools
 * @param {import('./types').Answers} answers
 */
export function guided(guide, tools, answers) {
  const [questions, card, paper] = [element('div', {}), element('div', {}), element('div', {})];
  const buttons = element('div', {class: 'sg-buttons sg-screen'});
  const printButton = button('Print', () => print().catch(tools.fail));
  const pointer = answerPointer(tools);
  const node = element('div', {}, element('div', {class: 'sg-title'}, element('h1', {class: 'govuk-heading-l', tabindex: -1}, guide.title)),
    element('div', {class: 'sg-two'}, element('div', {class: 'sg-screen'}, questions, pointer.node),
      element('div', {class: 'sg-two__answer'}, card, buttons)), paper);
  const fields = new Map();
  const clicked = clicksIn(node);
  let latest = 0;
  let isClosed = false;
  let date = '';
  const today = () => tools.now().slice(0, 10);

  /** @param {string} id @param {string | string[]} value */
  const changed = (id, value) => {
    if (JSON.stringify(answers[id]) === JSON.stringify(value))
      return;
    answers[id] = value;
    // A field can report its last words after the screen has closed.
    if (!isClosed)
      update().catch(tools.fail);
  };

  /** The printed answer must allow for the last words that were typed. */
  async function print() {
    await areaSettled(node);
    await update();
    if (printButton.isConnected)
      window.print();
  }

  /**
   * An older answer never takes the place of a newer one.
   * @param {boolean} [isRefresh] whether only the date has changed
   */
  async function update(isRefresh = false) {
    const mine = ++latest;
    const asked = today();
    markOutOfDate(card, true);
    const view = await guide.view(answers, tools);
    await clicked();
    if (mine !== latest)
      return;
    markOutOfDate(card, false);
    const problems = view.questions.flatMap(({id, error}) => error ? [{text: error, field: idOf(id)}] : []);
    showErrors(problems, {focus: false});
    keepInPlace(questions, fields, view.questions, keyOf, question => makeField(question, answers, changed));
    if (!view.policy)
      printButton.remove();
    else if (!printButton.isConnected)
      buttons.append(printButton);
    paper.replaceChildren(view.policy ? forPaper(entered(view.questions, answers), {policy: view.policy}, tools) : '');
    if (isRefresh)
      keepReadersPlace(node, () => card.replaceChildren(...view.more));
    else
      card.replaceChildren(...view.more);
    date = asked;

    const heading = card.querySelector('#answer');
    const headline = heading?.textContent ?? '';
    const old = tools.old();
    pointer.show(headline, 'next', headline || (problems[0]?.text ?? ''));
    if (old)
      heading?.after(paragraph(old));
  }

  return {
    node,
    title: guide.title,
    ready: update(),
    refresh: async () => date === today() ? undefined : update(true),
    answeredAt: () => date,
    close: () => {
      isClosed = true;
      latest++;
      pointer.close();
    },
  };
}
