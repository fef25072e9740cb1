// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
import {button, element, paragraph} from '../elements.js';
import {describeError, refusal, saveWorkbook} from '../files.js';
import {saveFile} from '../record.js';
import {yearResult} from '../year-result.js';

/** @typedef {import('../year-result.js').Chosen} Chosen */

/** The file that says what columns mean. */
export const MAPPING = 'safeguard-year.txt';
const TITLE = 'Track your partnership’s year';

/** @param {string} text */
const errorOf = text => element('p', {class: 'govuk-error-message'}, element('span', {class: 'govuk-visually-hidden'}, 'Error: '), text);

/** @param {Chosen} chosen */
const optionsOf = ({on, policy, owner, group}) => Object.fromEntries(Object.entries({on, policy, owner, group}).filter(([, value]) => value));

/**
 * @param {string[]} errors
 * @param {{read(files: File[]): void, saveEmpty(): void}} acts
 */
function invitation(errors, acts) {
  /** @type {HTMLInputElement} */
  const input = element('input', {class: 'govuk-file-upload', id: 'files', type: 'file', multiple: true, accept: '.xlsx,.xls,.ods,.csv,.tsv,.txt,.docx,.json',
    'aria-describedby': 'files-hint files-error', change: () => acts.read([...input.files ?? []])});
  return element('div', {},
    element('h1', {class: 'govuk-heading-l', tabindex: -1}, TITLE),
    element('p', {class: 'govuk-body-l'}, 'Open your business unit’s workbook to see overdue and upcoming work.'),
    paragraph('Your files stay on this computer. This page does not send them anywhere or change them.', 'sg-note'),
    element('div', {class: `sg-drop govuk-form-group${errors.length > 0 ? ' govuk-form-group--error' : ''}`},
      element('label', {class: 'govuk-label govuk-label--m', for: 'files'}, 'Choose your workbook or files, or drop them here'),
      element('div', {id: 'files-hint', class: 'govuk-hint'}, 'You can use records of actions, meetings, risks, figures or training. You do not need all of them.'),
      element('div', {id: 'files-error', role: 'alert'}, ...errors.map(errorOf)), input),
    button('No workbook yet? Save a blank one', acts.saveEmpty));
}

/**
 * The records of a partnership's office, and what is late and due in them.
 * @param {import('../types').Tools} tools
 */
export function year(tools) {
  const node = element('div', {});
  /** @type {File[]} */
  let opened = [];
  /**
   * What is in sight, which is also what is saved.
   * @type {{chosen: Chosen, answer: any, view: ReturnType<typeof yearResult>} | null}
   */
  let shown = null;
  /** @type {Chosen} */
  let wanted = {on: '', policy: '', owner: '', group: '', table: 'late'};
  /** @type {string[]} */
  let skipped = [];
  let hasAnswers = false;
  // Only the last that was asked is shown.
  let asked = 0;

  /** @param {HTMLElement} part @param {string} focused */
  const show = (part, focused = 'h1') => {
    node.removeAttribute('aria-busy');
    node.replaceChildren(part);
    /** @type {HTMLElement | null} */ (node.querySelector(focused))?.focus();
  };

  /** @param {string[]} errors */
  function start(errors = []) {
    asked++;
    opened = [];
    shown = null;
    show(invitation(errors, {read: files => open(files).catch(tools.fail), saveEmpty: () => saveEmpty().catch(tools.fail)}),
      errors.length > 0 ? 'input' : 'h1');
  }

  function close() {
    start();
    tools.closeYear();
  }

  /** Null where something else was asked since. */
  async function ask() {
    const mine = ++asked;
    node.setAttribute('aria-busy', 'true');
    try {
      const answer = await tools.year(opened, optionsOf(wanted));
      return mine === asked ? answer : null;
    } catch (error) {
      if (mine !== asked)
        return null;
      start();
      throw error;
    } finally {
      if (mine === asked)
        node.removeAttribute('aria-busy');
    }
  }

  /** @param {File[]} files */
  async function read(files) {
    opened = files;
    shown = null;
    wanted = {...wanted, owner: '', group: ''};
    show(element('div', {}, element('h1', {class: 'govuk-heading-l', tabindex: -1}, TITLE),
      element('p', {class: 'govuk-body', role: 'status'}, `Reading ${files.length === 1 ? '1 file' : `${files.length} files`}.`),
      button('Stop', close)));
    const answer = await ask();
    if (answer?.error) {
      start([`${answer.error.source ? `“${answer.error.source}”` : 'These files'} could not be read: ${describeError(answer.error)}`]);
    } else if (answer) {
      const view = yearResult(answer, wanted, {areas: tools.areas, isMapped: hasAnswers, skipped}, {close, save: what => save(what).catch(tools.fail),
        change: (name, value) => change(name, value).catch(tools.fail), map: (lines, unanswered) => map(lines, unanswered).catch(tools.fail)});
      shown = {chosen: wanted, answer, view};
      view.show(answer, wanted);
      show(view.node);
    }
  }

  /** @param {File[]} files */
  async function open(files) {
    const refusals = (await Promise.all(files.map(file => refusal(file, false)))).flatMap(error => error ?? []);
    wanted = {...wanted, on: wanted.on || tools.now().slice(0, 10)};
    if (refusals.length > 0) {
      start(refusals);
    } else if (files.length > 0) {
      skipped = [];
      hasAnswers = false;
      await read(files);
    }
  }

  /** @param {keyof Chosen} name @param {string} value */
  async function change(name, value) {
    wanted = {...wanted, [name]: value};
    const answer = await ask();
    if (!answer || !shown)
      return;
    if (answer.error) {
      shown.view.refuse(errorOf(describeError(answer.error)));
      return;
    }
    shown = {...shown, chosen: wanted, answer};
    shown.view.show(answer, wanted);
    tools.say(answer.summary.headline);
  }

  /** @param {string[]} lines are added to the mapping @param {string[]} unanswered are asked last */
  async function map(lines, unanswered) {
    const before = await opened.find(file => file.name === MAPPING)?.text() ?? '';
    const mapping = new File([`${[before.trimEnd(), ...lines].filter(Boolean).join('\n')}\n`], MAPPING);
    skipped = [...skipped, ...unanswered];
    hasAnswers ||= lines.length > 0;
    await read(lines.length > 0 ? [...opened.filter(file => file.name !== MAPPING), mapping] : opened);
  }

  /** @param {'csv' | 'html' | 'workbook' | 'mapping'} what */
  async function save(what) {
    if (!shown)
      return;
    if (what === 'mapping') {
      saveFile(MAPPING, await opened.find(file => file.name === MAPPING)?.text() ?? '', 'text/plain');
      return;
    }
    const {chosen, view} = shown;
    const answer = await tools.year(opened, {...optionsOf(chosen), [what]: what === 'csv' ? chosen.table : true});
    const name = [what === 'csv' ? chosen.table : 'year', chosen.owner, chosen.group, chosen.on].filter(Boolean).join('-');
    if (answer.error)
      view.refuse(errorOf(describeError(answer.error)));
    else if (what === 'workbook')
      saveWorkbook(`${name}.xlsx`, answer.workbook);
    else if (what === 'csv')
      saveFile(`${name}.csv`, answer.csv.replace(/^\uFEFF?/, '\uFEFF'), 'text/csv');
    else
      saveFile(`${name}.html`, answer.html, 'text/html');
  }

  async function saveEmpty() {
    const answer = await tools.year([], {on: tools.now().slice(0, 10), new: true});
    if (answer.error)
      start([describeError(answer.error)]);
    else
      saveWorkbook('our-year.xlsx', answer.workbook);
  }

  start();
  return {node, title: TITLE, ready: Promise.resolve(), open, close() {}};
}
