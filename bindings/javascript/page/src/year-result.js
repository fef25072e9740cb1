// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
import {button, element, paragraph} from './elements.js';
import {yearTable} from './year-table.js';

/**
 * @typedef {import('../../../node/index').Year} Year
 * @typedef {{on: string, policy: string, owner: string, group: string, table: string}} Chosen
 * @typedef {{change(name: keyof Chosen, value: string): void, map(lines: string[], skipped: string[]): void, close(): void,
 *   save(what: 'csv' | 'html' | 'workbook' | 'mapping'): void}} Acts
 */

// Always in sight, below the table that was chosen.
const BELOW = ['agenda', 'faults'];
const QUESTIONS_PER_ROUND = 5;

/**
 * @param {string} id
 * @param {string} label
 * @param {HTMLElement} control
 */
const labelled = (id, label, control) => element('div', {class: 'govuk-form-group'},
  element('label', {class: 'govuk-label', for: id}, label), control);

/** @param {import('./types').Option[]} options */
const offered = options => options.map(({value, label}) => element('option', {value}, label));

/** @param {string} all @param {string[]} names */
const orAll = (all, names) => [{value: '', label: all}, ...names.map(name => ({value: name, label: name}))];

/**
 * The day, and what the answer is narrowed to. They stay where they are while the answer changes.
 * @param {Year} answer
 * @param {Chosen} chosen
 * @param {import('./types').Option[]} areas
 * @param {Acts} acts
 */
function choosers(answer, chosen, areas, acts) {
  /** @param {keyof Chosen} name @param {string} label @param {import('./types').Option[]} options */
  const list = (name, label, options) => {
    /** @type {HTMLSelectElement} */
    const select = element('select', {class: 'govuk-select', id: name, change: () => acts.change(name, select.value)}, ...offered(options));
    select.value = chosen[name];
    return labelled(name, label, select);
  };
  const day = element('input', {class: 'govuk-input', id: 'on', type: 'date', value: chosen.on, max: '9999-12-31', change: () => {
    // A year that is being typed is 0002 and 0020 on its way.
    if (day.value >= '1900')
      acts.change('on', day.value);
  }});
  return element('div', {class: 'sg-filter sg-screen'},
    labelled('on', 'Date', day),
    list('owner', 'Owner', orAll('All owners', answer.choices.owners)),
    list('group', 'Group', orAll('All groups', answer.choices.groups)),
    list('policy', 'Area', [{value: '', label: 'National rules only'}, ...areas]),
    list('table', 'Table', Object.entries(answer.tables).filter(([value]) => !BELOW.includes(value))
      .map(([value, {title}]) => ({value, label: title}))));
}

/** @param {Year['questions'][number]} question */
const keyOf = ({place, asks}) => `${place} ${asks}`;

/**
 * Skipped questions go to the end, so that they do not keep the others waiting.
 * @param {Year['questions']} all
 * @param {string[]} skipped
 */
const inOrder = (all, skipped) => [...all].sort((a, b) => skipped.lastIndexOf(keyOf(a)) - skipped.lastIndexOf(keyOf(b)));

/**
 * What only a person can say of the files. Each answer is a line of the mapping.
 * @param {Year['questions']} all
 * @param {Acts} acts
 */
function questions(all, acts) {
  const asked = all.slice(0, QUESTIONS_PER_ROUND);
  const later = all.length - asked.length;
  const lists = asked.map(({choices, lines}, at) => element('select', {class: 'govuk-select', id: `question-${at}`},
    ...offered([{value: '', label: 'Not known'}, ...choices.map((label, choice) => ({value: lines[choice], label}))])));
  return element('div', {class: 'sg-screen'},
    element('h2', {class: 'govuk-heading-m'}, `Answer ${asked.length === 1 ? '1 question' : `${asked.length} questions`} about your files`),
    paragraph('The results are provisional until you answer.'
      + `${later > 0 ? ` There ${later === 1 ? 'is 1 more question' : `are ${later} more questions`} after these.` : ''}`),
    ...asked.map(({place, asks}, at) => labelled(`question-${at}`, place ? `${place}: ${asks}` : asks, lists[at])),
    button('Use these answers', () => acts.map(lists.map(list => list.value).filter(Boolean),
      asked.filter((_, at) => !lists[at].value).map(keyOf))));
}

/**
 * What the records say of a day.
 * @param {Year} first
 * @param {Chosen} chosen
 * @param {{areas: import('./types').Option[], isMapped: boolean, skipped: string[]}} context
 * @param {Acts} acts
 */
export function yearResult(first, chosen, {areas, isMapped, skipped}, acts) {
  const heading = element('h1', {class: 'govuk-heading-l', tabindex: -1});
  const summary = element('div', {});
  const trouble = element('div', {role: 'alert'});
  const tables = element('div', {});
  const node = element('div', {}, heading, summary,
    first.questions.length > 0 ? questions(inOrder(first.questions, skipped), acts) : null,
    isMapped ? element('div', {class: 'sg-screen'},
      paragraph('Keep your answers with your files, and open them together here or for the yearly report. You will not be asked again.', 'sg-note'),
      button('Save your answers', () => acts.save('mapping'))) : null,
    choosers(first, chosen, areas, acts), trouble,
    element('div', {class: 'sg-buttons sg-screen'}, button('Save this table as a spreadsheet', () => acts.save('csv'), true),
      button('Save the page to print or email', () => acts.save('html')), button('Save all tables', () => acts.save('workbook')),
      button('Close these files', acts.close)),
    tables);
  return {
    node,
    /** @param {Year} answer @param {Chosen} of */
    show(answer, of) {
      heading.textContent = answer.summary.headline;
      // The form below has the questions.
      const lines = answer.summary.lines.filter(line => !answer.questions.some(({asks}) => line.endsWith(asks)));
      summary.replaceChildren(
        ...answer.summary.provisional ? [element('p', {class: 'govuk-body sg-provisional'}, element('strong', {class: 'sg-tag'}, 'Provisional'))] : [],
        element('ul', {class: 'govuk-list'}, ...lines.map(line => element('li', {}, line))));
      trouble.replaceChildren();
      tables.replaceChildren(yearTable(answer.tables[of.table], 'chosen'),
        ...BELOW.filter(name => answer.tables[name]?.rows.length > 0).map(name => yearTable(answer.tables[name], name)));
    },
    /** @param {HTMLElement} error */
    refuse: error => trouble.replaceChildren(error),
  };
}
