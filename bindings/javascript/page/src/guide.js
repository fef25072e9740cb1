// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
import {element, paragraph, button, keepInPlace} from './elements.js';
import {makeField} from './fields.js';
import {answerCard, restsOn, urgency} from './answer.js';
import {entered, asText, forPaper, saveFile, copy} from './record.js';

/** @typedef {import('./types').Answers} Answers */

// A reader who still answers is not interrupted.
const BEFORE_SAYING = 500;

/**
 * A list whose choices are others is another one.
 * @param {import('./types').Question} question
 */
const keyOf = question => question.kind === 'list' || question.kind === 'boxes'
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
  const peek = element('p', {class: 'govuk-body sg-peek', hidden: true});
  const heading = element('h1', {class: 'govuk-heading-l', tabindex: -1}, guide.title);
  const answer = element('div', {class: 'sg-two__answer'}, card, buttons, told, more);
  const node = element('div', {}, heading, guide.lead ? paragraph(guide.lead) : null,
    element('div', {class: 'sg-two'}, element('div', {class: 'sg-screen'}, questions, peek), answer), paper);
  const fields = new Map();
  let saved = true;
  let latest = 0;
  let saying = 0;

  /** @param {string} id @param {string | string[]} value */
  const changed = (id, value) => {
    if (JSON.stringify(answers[id]) === JSON.stringify(value))
      return;
    answers[id] = value;
    saved = false;
    update().catch(tools.fail);
  };

  /** @param {import('./types').View} view */
  const showButtons = view => {
    const {ruling} = view;
    const rows = entered(view.questions, answers);
    const save = () => {
      const now = tools.now();
      saveFile(`${guide.address}-${now.slice(0, 10)}-${now.slice(11).replace(':', '')}.json`, JSON.stringify({
        'safeguard-page': 1, version: tools.version, screen: guide.address, saved: now, answers,
        record: view.record ?? null, headline: ruling.summary.headline,
      }, null, 2), 'application/json');
      saved = true;
    };
    buttons.replaceChildren(
      ...(view.buttons ?? []).map(({label, press}) => button(label, () => Promise.resolve(press()).catch(tools.fail))),
      button('Copy for the case record', () => {
        copy(asText(guide.title, rows, ruling, tools), told).catch(tools.fail);
      }, true),
      button('Print', () => window.print()),
      button('Save to go on later', save));
    paper.replaceChildren(forPaper(rows, ruling.policy, tools));
  };

  /**
   * The answer in a line: at the bottom edge of a small screen, and for a screen reader.
   * @param {string} short
   * @param {string} look
   * @param {string} said
   */
  const point = (short, look, said) => {
    peek.hidden = short === '';
    peek.className = `govuk-body sg-peek sg-peek--${look}`;
    peek.replaceChildren(`${short.replace(/\.$/, '')}. `, element('a', {class: 'govuk-link', href: '#answer', click: event => {
      event.preventDefault();
      document.getElementById('answer')?.focus();
    }}, 'See the answer'));
    clearTimeout(saying);
    saying = window.setTimeout(() => tools.say(said), BEFORE_SAYING);
  };

  /** @param {any} ruling */
  const showRuling = ruling => {
    const {summary} = ruling;
    const {words, look} = urgency(summary, ruling.clocks);
    heading.textContent = summary.danger ? 'When the child is safe' : guide.title;
    tools.showDanger(summary.danger ? summary : null);
    node.classList.toggle('sg-danger', summary.danger);
    card.replaceChildren(summary.danger ? '' : answerCard({...summary,
      notices: summary.notices.filter((/** @type {string} */ notice) => notice !== guide.lead)}, ruling.clocks, tools.old()));
    if (earlier !== null && earlier !== summary.headline)
      card.prepend(paragraph(`The answer has changed since you saved this. It was: ${earlier}`, 'sg-note'));
    point(summary.danger ? '' : summary.short, look, summary.danger ? '' : `${words}: ${summary.headline}`);
  };

  /** Asks again after each answer; an older answer never takes the place of a newer one. */
  async function update() {
    const mine = ++latest;
    const view = await guide.view(answers, tools);
    if (mine !== latest)
      return;
    keepInPlace(questions, fields, view.questions, keyOf, question => makeField(question, answers, changed));
    if (view.ruling?.summary) {
      showRuling(view.ruling);
      showButtons(view);
      more.replaceChildren(...view.more ?? [], restsOn(view.ruling));
    } else {
      const {error} = view.ruling ?? {};
      card.replaceChildren(...error ? [paragraph(`We cannot answer this: ${error.message}`, 'govuk-error-message'),
        paragraph('If you are worried about a child, tell children’s social care.')] : view.more ?? []);
      const headline = card.querySelector('#answer')?.textContent ?? '';
      point(headline, 'next', headline || (error?.message ?? view.questions.find(question => question.error)?.error ?? ''));
      // Nothing of the answer before stays, that somebody could copy.
      for (const old of [more, buttons, paper])
        old.replaceChildren();
      if (view.policy) {
        buttons.replaceChildren(button('Print', () => window.print()));
        paper.replaceChildren(forPaper(entered(view.questions, answers), view.policy, tools));
      }
      tools.showDanger(view.ruling?.danger ? dangerOf(view.ruling.danger) : null);
    }
  }

  return {
    node,
    title: guide.title,
    ready: update(),
    /** Whether leaving would lose what somebody will need for weeks. */
    unsaved: () => Boolean(guide.keeps) && !saved,
    close: () => {
      latest++;
      clearTimeout(saying);
    },
  };
}

/**
 * Danger that stands beside an error, as the first screen of an answer.
 * @param {{says: string, do: string[]}} danger
 * @returns {import('./types').Summary}
 */
export function dangerOf(danger) {
  return {danger: true, urgency: 'now', short: danger.says, headline: danger.says, notices: [],
    steps: danger.do.map(act => ({do: act, who: null, by: null, due: null, contact: null})), family: null, why: null};
}
