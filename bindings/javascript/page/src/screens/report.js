// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
import {button, details, element, paragraph} from '../elements.js';
import {ending, refusal} from '../files.js';
import {saveFile} from '../record.js';

const TITLE = 'Our yearly report';

/** @param {string} text */
const heading = text => element('h1', {class: 'govuk-heading-l', tabindex: -1}, text);
/** @param {string} text */
const subheading = text => element('h2', {class: 'govuk-heading-m'}, text);
/** @param {string} title @param {string[]} lines */
const listed = (title, lines) => lines.length === 0 ? [] : [subheading(title),
  element('ul', {class: 'govuk-list govuk-list--bullet'}, ...lines.map(line => element('li', {}, line)))];

/**
 * @param {string[]} errors
 * @param {(files: File[]) => void} read
 */
function invitation(errors, read) {
  /** @type {HTMLInputElement} */
  const input = element('input', {class: 'govuk-file-upload', id: 'files', type: 'file', multiple: true,
    accept: '.xlsx,.ods,.csv,.tsv,.txt,.json,.xml', 'aria-describedby': 'files-hint files-error', change: () => read([...input.files ?? []])});
  return element('div', {}, heading(TITLE),
    paragraph('The files stay on this computer. This page sends nothing, and changes no file.', 'sg-note'),
    element('div', {class: `sg-drop govuk-form-group${errors.length > 0 ? ' govuk-form-group--error' : ''}`},
      element('label', {class: 'govuk-label govuk-label--m', for: 'files'}, 'Drop your files here, or choose them'),
      element('div', {id: 'files-hint', class: 'govuk-hint'},
        'All at once: the year’s records, what people wrote as text files, and last year’s report.json if you have it.'),
      element('div', {id: 'files-error', role: 'alert'}, ...errors.map(text =>
        element('p', {class: 'govuk-error-message'}, element('span', {class: 'govuk-visually-hidden'}, 'Error: '), text))), input));
}

/**
 * @param {any} answer
 * @param {() => void} close
 */
function result({html, csv, ...own}, close) {
  return element('div', {}, heading(own.summary.headline),
    ...listed('What is missing', own.missing.map((/** @type {any} */ one) =>
      `${one.title}: ${one.missing}${one.owed_by ? ` (owed by ${one.owed_by})` : ''}`)),
    ...listed('Figures that disagree', own.faults.map((/** @type {any} */ one) => one.says)),
    subheading('For the public'),
    paragraph('Small numbers of children are suppressed. What people wrote stands as they wrote it: read it before you publish.'),
    button('Save report.html', () => saveFile('report.html', html, 'text/html'), true),
    details('Save a table as CSV', ...csv.map((/** @type {{id: string, title: string, text: string}} */ table) =>
      element('div', {}, button(table.title, () => saveFile(`${table.id}.csv`, `\uFEFF${table.text}`, 'text/csv'))))),
    subheading('For the office only'),
    paragraph('report.json has every number, small ones and single incidents too. Keep it: next year’s report reads it.'),
    element('div', {class: 'govuk-button-group'},
      button('Save report.json', () => saveFile('report.json', `${JSON.stringify(own, null, 2)}\n`, 'application/json')),
      button('Close these files', close)));
}

/**
 * The draft of a partnership's yearly report, and what it still lacks.
 * @param {import('../types').Tools} tools
 */
export function report(tools) {
  const node = element('div', {});
  // Only the last that was asked is shown.
  let asked = 0;

  /** @param {HTMLElement} part @param {string} focused */
  const show = (part, focused = 'h1') => {
    node.replaceChildren(part);
    /** @type {HTMLElement | null} */ (node.querySelector(focused))?.focus();
  };

  /** @param {string[]} errors */
  function start(errors = []) {
    asked++;
    show(invitation(errors, files => open(files).catch(tools.fail)), errors.length > 0 ? 'input' : 'h1');
  }

  /** @param {File[]} files */
  async function open(files) {
    // An empty text is something that is still owed.
    const tables = files.filter(file => !['json', 'txt'].includes(ending(file.name)));
    const refusals = (await Promise.all(tables.map(file => refusal(file)))).flatMap(error => error ?? []);
    if (refusals.length > 0 || files.length === 0) {
      start(refusals);
      return;
    }
    const mine = ++asked;
    show(element('div', {}, heading(TITLE), element('p', {class: 'govuk-body', role: 'status'}, 'Reading your files.'),
      button('Stop', () => start())));
    const answer = await tools.report(files, {on: tools.now().slice(0, 10), html: true, csv: true}).catch(error => {
      if (mine === asked)
        start();
      throw error;
    });
    if (mine !== asked)
      return;
    if (answer.error)
      start([`We cannot read ${answer.error.source ? `“${answer.error.source}”` : 'these files'}: ${answer.error.message}`]);
    else
      show(result(answer, () => start()));
  }

  start();
  return {node, title: TITLE, ready: Promise.resolve(), open, close() {}};
}
