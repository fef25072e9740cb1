// SPDX-License-Identifier: LGPL-2.1-or-later
import {cleanText} from '../danger.js';
import {button, element, keepInPlace, paragraph} from '../elements.js';
import {describeError} from '../files.js';
import {clicksIn} from '../clicks.js';
import {noteOf, packField} from '../pack-fields.js';
import {isOpen, packResult} from '../pack-result.js';
import {save} from '../saved.js';
import {markSaved, markUnsaved} from '../typing.js';

/** @typedef {import('../types').PackScreen} PackScreen */

const PACK = 'pack';
const TITLE = 'Describe your whole document';
// Words that somebody said are the document's, and of no child, are kept among the answers under this.
export const QUOTED = 'meaning:';
/** @type {PackScreen} */
const END = {id: '', title: 'Check and use your rules', questions: []};

/** @param {PackScreen} screen */
function stateOf({questions}) {
  if (questions.some(question => question.problem !== null))
    return 'Needs correcting';
  if (questions.every(question => question.answer === null))
    return '';
  return questions.some(isOpen) ? 'In progress' : 'Completed';
}

/**
 * The fields of one screen. Those of the others stay in the page, hidden: danger that was typed there stands.
 * @param {import('../types').Answers} answers
 * @param {(key: string, value: string) => void} changed
 * @param {() => string | null} current
 */
function section(answers, changed, current) {
  const node = element('div', {});
  const fields = new Map();
  return {
    node,
    /** @param {PackScreen} screen */
    show(screen) {
      node.hidden = screen.id !== current();
      keepInPlace(node, fields, screen.questions,
        ({key, ask, help, choices}) => JSON.stringify([key, ask, help, choices.map(({value, label}) => [value, label])]),
        question => packField(question, answers[question.key]?.toString(), value => changed(question.key, value)));
    },
  };
}

/**
 * A line in the list of all screens.
 * @param {() => void} press
 * @param {() => string | null} current
 */
function signpost(press, current) {
  const link = element('button', {type: 'button', class: 'sg-link', click: press});
  const state = element('span', {});
  return {
    node: element('li', {}, link, state),
    /** @param {PackScreen} screen */
    show(screen) {
      link.textContent = screen.title;
      link.setAttribute('aria-current', screen.id === current() ? 'step' : 'false');
      state.textContent = stateOf(screen);
    },
  };
}

/**
 * The questions that make a pack of an area's document, a screen at a time. Which there are, and what an answer means, is
 * the library's to say.
 * @param {import('../types').Tools} tools
 * @param {import('../types').Answers} answers
 * @param {() => Promise<void>} watch reads the fields for danger again
 */
export function pack(tools, answers, watch) {
  /** @type {import('../types').Interview} */
  let interview = {screens: [], next: null, file: null, pack: null};
  /** @type {string | null} */
  let current = null;
  let latest = 0;
  // Then the fields stay, but the pack of earlier answers is not to be saved for that of these.
  let isRefused = false;
  const sections = new Map();
  const signposts = new Map();
  const all = () => [...interview.screens, END];
  const place = () => all().findIndex(screen => screen.id === current);

  const heading = element('h2', {class: 'govuk-heading-l', tabindex: -1, id: 'step'}, 'Questions');
  const refused = element('div', {role: 'alert'});
  const questions = element('div', {});
  const result = element('div', {});
  const onward = element('button', {type: 'submit', class: 'govuk-button'}, 'Continue');
  const back = button('Back', () => turn(all()[place() - 1].id));
  const list = element('ol', {class: 'sg-parts govuk-body'});
  const quoting = element('div', {class: 'sg-note sg-screen', hidden: true},
    paragraph('Something you entered suggests that a child is in danger. If you copied it from the document and it is not about '
      + 'a real child, you can clear this warning.'),
    button('This is quoted from the document', () => quote().catch(tools.fail)));
  const form = element('form', {'aria-labelledby': 'step', submit: event => {
    event.preventDefault();
    goOn().catch(tools.fail);
  }}, heading, refused, questions, result, element('div', {class: 'sg-buttons'}, onward, back));
  const node = element('div', {}, quoting, element('h1', {class: 'govuk-heading-l', tabindex: -1}, TITLE),
    paragraph('You will need your partnership’s document. At the end, this page can use your answers as your area’s rules.', 'sg-narrow'),
    element('p', {class: 'govuk-body sg-narrow sg-screen'}, 'If only a few rules differ from the model, it is quicker to ',
      element('a', {class: 'govuk-link', href: '#rules'}, 'change only what differs'), '.'),
    element('div', {class: 'sg-two sg-two--parts'}, form,
      element('nav', {class: 'sg-screen', 'aria-labelledby': 'parts'},
        element('h2', {class: 'govuk-heading-m', id: 'parts'}, 'Sections'), list,
        button('Save and come back later', () => {
          save({screen: PACK, answers, headline: null}, tools);
          markSaved(answers);
        }),
        paragraph('To continue later, open the saved file from the start page or drop it here.'))));
  const clicked = clicksIn(node);

  function draw() {
    keepInPlace(questions, sections, interview.screens, ({id}) => id, () => section(answers, changed, () => current));
    keepInPlace(list, signposts, all(), ({id}) => id, ({id}) => signpost(() => turn(id), () => current));
    heading.textContent = all()[place()].title;
    result.replaceChildren(...current === END.id && !isRefused ? packResult(interview, turn, tools) : []);
    onward.hidden = current === END.id;
    back.hidden = place() === 0;
  }

  /** Whether what is shown now is the answer to this asking: an older one never takes the place of a newer one. */
  async function update() {
    const mine = ++latest;
    form.setAttribute('aria-busy', 'true');
    const answer = await tools.askBuiltIn({verb: 'policy-questions', today: tools.now().slice(0, 10), answers: Object.fromEntries(
      Object.entries(answers).filter(([key]) => !key.startsWith(QUOTED)).map(([key, value]) => [key, String(value)]))});
    await clicked();
    if (mine !== latest)
      return false;
    form.removeAttribute('aria-busy');
    refused.replaceChildren(answer.error ? paragraph(`Your answers could not be read: ${describeError(answer.error)}`, 'govuk-error-message') : '');
    isRefused = Boolean(answer.error);
    if (!isRefused)
      interview = answer;
    if (place() < 0)
      current = (interview.screens.find(screen => screen.questions.some(isOpen)) ?? END).id;
    draw();
    return !isRefused;
  }

  /** @param {string} key @param {string} value */
  function changed(key, value) {
    if (answers[key] === value)
      return;
    answers[key] = value;
    markUnsaved(answers);
    update().then(isShown => {
      const question = interview.screens.flatMap(screen => screen.questions).find(one => one.key === key);
      if (isShown && question)
        tools.say(question.problem ?? noteOf(question) ?? '');
    }).catch(tools.fail);
  }

  /** @param {string} screen @param {string} [key] the question that gets the focus */
  function turn(screen, key) {
    current = screen;
    draw();
    const field = [...questions.querySelectorAll('[data-key]')].find(one => one.getAttribute('data-key') === key);
    const input = field?.querySelector('input[type=radio]:checked') ?? field?.querySelector('input:enabled');
    if (input instanceof HTMLElement) {
      field?.scrollIntoView();
      input.focus();
    } else {
      scrollTo(0, 0);
      heading.focus();
    }
  }

  /** What was left empty is an answer too: the library says whether it will do. */
  async function goOn() {
    const {id, questions: seen} = all()[place()];
    for (const {key} of seen)
      answers[key] ??= '';
    if (!await update() || current !== id)
      return;
    const open = all()[place()].questions.find(isOpen);
    turn(open ? id : all()[place() + 1].id, open?.key);
    tools.say(open?.problem ?? '');
  }

  /** It holds for the words that stand there now, and for no others. */
  async function quote() {
    const fields = /** @type {NodeListOf<HTMLInputElement>} */ (questions.querySelectorAll('input[type=text]'));
    for (const line of [...fields].map(field => cleanText(field.value)).filter(Boolean))
      answers[QUOTED + line] = 'document';
    heading.focus();
    await watch();
  }

  onward.hidden = back.hidden = true;
  return {
    node,
    title: TITLE,
    ready: update().then(() => {}),
    /** @param {boolean} isTold */
    dangerTyped(isTold) {
      quoting.hidden = !isTold;
    },
    close() {
      latest++;
    },
  };
}
