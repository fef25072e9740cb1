// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
import {button, details, element, paragraph} from '../elements.js';
import {describeError, ending, refusal, saveBase64} from '../files.js';
import {saveFile} from '../record.js';

const TITLE = 'Prepare your yearly report';
const DOCX = 'application/vnd.openxmlformats-officedocument.wordprocessingml.document';

/** @param {string} text */
const subheading = text => element('h2', {class: 'govuk-heading-m'}, text);
/** @param {string} title @param {string[]} lines */
const listed = (title, lines) => lines.length === 0 ? [] : [subheading(title),
  element('ul', {class: 'govuk-list govuk-list--bullet'}, ...lines.map(line => element('li', {}, line)))];
/** @param {string} text */
const errorOf = text => element('p', {class: 'govuk-error-message'}, element('span', {class: 'govuk-visually-hidden'}, 'Error: '), text);

/**
 * @param {HTMLElement} control
 * @param {string} label
 * @param {string} hint
 */
function field(control, label, hint) {
  control.setAttribute('aria-describedby', `${control.id}-hint files-error`);
  return element('div', {class: 'govuk-form-group'},
    element('label', {class: 'govuk-label govuk-label--s', for: control.id}, label),
    element('div', {id: `${control.id}-hint`, class: 'govuk-hint'}, hint), control);
}

/**
 * @param {string} id
 * @param {string} accept
 * @param {(files: File[]) => void} take
 */
function upload(id, accept, take) {
  /** @type {HTMLInputElement} */
  const input = element('input', {class: 'govuk-file-upload', id, type: 'file', multiple: true, accept, change: () => {
    const files = [...input.files ?? []];
    // The same file may be chosen again once it is mended.
    input.value = '';
    take(files);
  }});
  return input;
}

/** @param {import('../../../../node/index').Report} answer */
function result({html = '', docx = '', csv = [], ...own}) {
  return [...own.notices.map(line => paragraph(line)),
    ...listed('Missing content', own.missing.map(one => `${one.title}: ${one.missing}${one.owed_by ? ` (to be provided by ${one.owed_by})` : ''}`)),
    ...listed('Figures that do not match', own.faults.map(one => one.says)),
    subheading('Before you publish'),
    paragraph('Small numbers of children are suppressed. Check any text taken from your files before you publish the report.'),
    ...listed('Text that will be published', own.published.map(one => `${one.file ?? 'Your records'}: ${one.text}`)),
    ...own.withheld.length === 0 ? [] : [
      ...listed('Labels that will not be published', own.withheld.map(one => one.approve_with)),
      paragraph('These are counted under “Other” or left out. If a label is safe to publish, copy its line into a text file called ' +
        'safeguard-year.txt. Then open that file together with your records.')],
    subheading('Save the report'),
    paragraph('The Word draft has highlighted prompts where people must write. The web page has the same content without the prompts.'),
    element('div', {class: 'govuk-button-group'}, button('Save report.docx', () => saveBase64('report.docx', docx, DOCX), true),
      button('Save report.html', () => saveFile('report.html', html, 'text/html'))),
    details('Save a table as CSV', ...csv.map(table =>
      element('div', {}, button(table.title, () => saveFile(`${table.id}.csv`, `\uFEFF${table.text}`, 'text/csv'))))),
    subheading('For the business unit only'),
    paragraph('report.json contains all the figures, including small numbers and individual incidents. Do not publish it. '
      + 'Keep it to use in next year’s report.'),
    button('Save report.json', () => saveFile('report.json', `${JSON.stringify(own, null, 2)}\n`, 'application/json'))];
}

/** @param {File} one @param {File} other */
const isSame = (one, other) => one.name === other.name && one.size === other.size;

/** @param {File[]} files */
const refusalsOf = async files => (await Promise.all(files.map(file => refusal(file)))).flatMap(error => error ?? []);

/**
 * The draft of a partnership's yearly report, and what it still lacks. The fields stay where they are while it changes.
 * @param {import('../types').Tools} tools
 */
export function report(tools) {
  /** @type {File[]} */
  let records = [];
  /** @type {File[]} */
  let returns = [];
  // Only the last that was asked is shown.
  let asked = 0;

  const again = () => ask().catch(tools.fail);
  const heading = element('h1', {class: 'govuk-heading-l', tabindex: -1}, TITLE);
  const year = element('input', {class: 'govuk-input govuk-input--width-10', id: 'year', autocomplete: 'off', change: again});
  const area = element('select', {class: 'govuk-select', id: 'policy', change: again},
    ...[{value: '', label: 'National rules only'}, ...tools.areas].map(({value, label}) => element('option', {value}, label)));
  const files = upload('files', '.xlsx,.xls,.ods,.csv,.tsv,.txt,.docx,.json,.xml', given => open(given).catch(tools.fail));
  const filesField = field(files, 'Choose your files, or drop them here',
    'Select the year’s records, any written contributions (text or Word files) and last year’s report.json, if you have it.');
  const council = upload('returns', '.xlsx,.ods,.csv,.tsv,.txt,.xml', given => addReturns(given).catch(tools.fail));
  const councilField = field(council, 'The council’s returns (optional)',
    'The children in need census, Annex A or another list of children. The report only includes totals, not individual children.');
  const taken = element('div', {id: 'returns-taken'});
  const errors = element('div', {id: 'files-error', role: 'alert'});
  const shown = element('div', {});
  const closing = element('div', {}, button('Close these files', close));
  const node = element('div', {}, heading, paragraph('Create a draft of your yearly report (also called the annual report).'),
    paragraph('Your files stay on this computer. This page does not send them anywhere or change them.', 'sg-note'), errors, filesField, shown,
    subheading('Year, area and returns'), field(year, 'Year', 'For example, 2025-26. Leave blank to use the year that most of your records cover.'),
    field(area, 'Area', 'Select an area to apply its local arrangements as well as the national rules.'), councilField, closing);

  filesField.classList.add('sg-drop');
  councilField.classList.add('sg-drop');
  councilField.append(taken);
  // What is dropped anywhere else is the office's own.
  councilField.addEventListener('drop', event => {
    event.preventDefault();
    event.stopPropagation();
    addReturns([...event.dataTransfer?.files ?? []]).catch(tools.fail);
  });

  /** @param {HTMLElement[]} parts @param {string[]} refusals @param {string} title */
  function show(parts, refusals = [], title = TITLE) {
    node.removeAttribute('aria-busy');
    heading.textContent = title;
    errors.replaceChildren(...refusals.map(errorOf));
    shown.replaceChildren(...parts);
    filesField.hidden = parts.length > 0;
    closing.hidden = records.length + returns.length === 0;
    taken.replaceChildren(...returns.length === 0 ? [] : [paragraph(`Selected: ${returns.map(file => file.name).join(', ')}`),
      button('Remove the returns', () => {
        returns = [];
        council.focus();
        again();
      })]);
    if (refusals.length > 0)
      errors.scrollIntoView({block: 'nearest'});
  }

  function close() {
    records = [];
    returns = [];
    again();
    heading.focus();
  }

  /** What was shown goes at once: it is not to be saved for the report of another year. */
  async function ask() {
    const mine = ++asked;
    if (records.length === 0) {
      show([]);
      return;
    }
    show([element('p', {class: 'govuk-body', role: 'status'}, 'Reading your files.'), button('Stop', close)]);
    node.setAttribute('aria-busy', 'true');
    const answer = await tools.report([...records, ...returns], {on: tools.now().slice(0, 10), year: year.value.trim() || null,
      policy: area.value || null, returns: returns.map(file => file.name), html: true, docx: true, csv: true}).catch(error => {
      if (mine === asked)
        show([]);
      throw error;
    });
    if (mine !== asked)
      return;
    if (answer.error) {
      const {source} = answer.error;
      const isOfFile = [...records, ...returns].some(file => file.name === source);
      show([], [`${isOfFile ? `“${source}” could not be read` : 'The report could not be created'}: ${describeError(answer.error)}`]);
      return;
    }
    show(result(answer), [], answer.summary.headline);
    tools.say(answer.summary.headline);
  }

  /** @param {File[]} given */
  async function addReturns(given) {
    const refusals = await refusalsOf(given);
    if (refusals.length > 0) {
      errors.replaceChildren(...refusals.map(errorOf));
      errors.scrollIntoView({block: 'nearest'});
      return;
    }
    const isOther = (/** @type {File} */ file) => !given.some(one => isSame(one, file));
    records = records.filter(isOther);
    returns = [...returns.filter(isOther), ...given];
    await ask();
  }

  /** @param {File[]} given */
  async function open(given) {
    // An empty text is something that is still owed.
    const refusals = await refusalsOf(given.filter(file => !['json', 'txt', 'docx'].includes(ending(file.name))));
    if (refusals.length > 0) {
      asked++;
      records = [];
      show([], refusals);
      files.focus();
      return;
    }
    const others = given.filter(file => !returns.some(one => isSame(one, file)));
    const own = others.filter(file => ending(file.name) !== 'xml');
    returns = [...returns, ...others.filter(file => !own.includes(file))];
    // A census alone joins the records that are open.
    if (own.length > 0)
      records = own;
    heading.focus();
    await ask();
  }

  show([]);
  return {node, title: TITLE, ready: Promise.resolve(), open, close() {}};
}
