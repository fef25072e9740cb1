// SPDX-License-Identifier: LGPL-2.1-or-later
import {element, paragraph} from '../elements.js';
import {markOutOfDate} from '../busy.js';
import {result} from '../caseload-result.js';
import {showErrors} from '../error-summary.js';
import {MB, describeError, ending, refusal} from '../files.js';

const FILES = ['the children in need census', 'the looked-after children return (SSDA903)', 'lists 3 to 8 of Ofsted’s Annex A',
  'your own spreadsheet, if it has a column for the child’s ID'];

// Invented: no child has these numbers.
const EXAMPLE = `Child ID,Referral date,Assessment start date,Assessment completion date,Team,Worker
EXAMPLE-01,08/01/2024,09/01/2024,,North,Worker 1
EXAMPLE-02,05/02/2024,05/02/2024,,South,Worker 2
EXAMPLE-03,06/11/2023,06/11/2023,20/12/2023,North,Worker 1
EXAMPLE-04,02/10/2023,03/10/2023,28/12/2023,South,Worker 3
EXAMPLE-05,31/02/2024,,,South,Worker 2
`;

// A browser has no room for more returns at once.
const MOST = 1024 * MB;
// Behind one figure: more than any council has.
const MOST_CHILDREN = 100000;
const TOO_LARGE = 'These files are too large for this browser. Open fewer files at a time.';

/** @param {any} error @param {File[]} files */
function inWords(error, files) {
  const name = error.source ?? files.map(file => file.name).join(', ');
  if (ending(name) === 'xml' && ['unknown-column', 'missing-key'].includes(error.code))
    return `“${name}” is not a supported XML file. Choose a children in need census or a looked-after children return.`;
  if (error.code === 'unknown-column')
    return `No column for the child’s ID was found in “${name}”. Change that column’s heading to Child ID, then try again.`;
  if (error.code === 'missing-key' && !error.source)
    return `“${name}” has no start dates to count from. Open it together with a list of referrals, child protection plans or episodes of care.`;
  if (error.code === 'too-large')
    return TOO_LARGE;
  return `“${name}” could not be read: ${describeError(error)}`;
}

/**
 * Returns an error if a file has changed on disk, because a browser can then no longer read it.
 * @param {File[]} files
 */
async function findChanged(files) {
  for (const file of files) {
    try {
      await file.slice(0, 1).arrayBuffer();
    } catch (error) {
      if (!(error instanceof DOMException))
        throw error;
      return `“${file.name}” has been changed or moved since you opened it. Close your files, and choose them again.`;
    }
  }
  return null;
}

/**
 * A council's own files, and who is overdue in them.
 * @param {import('../types').Tools} tools
 */
export function caseload(tools) {
  const node = element('div', {});
  /** @type {File[]} */
  let opened = [];
  let reading = 0;
  /** @type {Promise<any>} */
  let queue = Promise.resolve();
  let isReading = false;

  /**
   * Where what had the focus goes, the heading that takes its place has it.
   * @param {...Node} parts
   */
  const show = (...parts) => {
    const hadFocus = node.contains(document.activeElement);
    isReading = false;
    markOutOfDate(node, false);
    node.replaceChildren(...parts);
    if (node.isConnected)
      showErrors([]);
    if (hadFocus)
      node.querySelector('h1')?.focus();
  };

  /** @param {string[]} errors */
  const start = (errors = []) => {
    opened = [];
    const input = element('input', {class: 'govuk-file-upload', id: 'files', type: 'file', multiple: true,
      accept: '.xlsx,.ods,.csv,.xml,.tsv,.txt', 'aria-describedby': 'files-hint files-error'});
    input.addEventListener('change', () => read([...input.files ?? []]).catch(tools.fail));
    const example = element('button', {type: 'button', class: 'govuk-button govuk-button--secondary', click: () =>
      read([new File([EXAMPLE], 'invented-children.csv')], '2024-03-31').catch(tools.fail)}, 'Try it with example data');
    show(
      element('h1', {class: 'govuk-heading-l', tabindex: -1}, 'Check your caseload'),
      element('p', {class: 'govuk-body-l'}, 'See the overdue work for each child, and compare your figures with those for England.'),
      paragraph('Your files stay on this computer and are not sent anywhere. This page also works offline.', 'sg-note'),
      element('div', {class: `sg-drop govuk-form-group${errors.length > 0 ? ' govuk-form-group--error' : ''}`},
        element('label', {class: 'govuk-label govuk-label--m', for: 'files'}, 'Choose your files, or drop them here'),
        element('div', {id: 'files-hint', class: 'govuk-hint'}, 'You can use Excel, CSV or XML files. Select all the files together.'),
        element('div', {id: 'files-error'}, ...errors.map(error => element('p', {class: 'govuk-error-message'},
          element('span', {class: 'govuk-visually-hidden'}, 'Error: '), error))),
        input),
      element('h2', {class: 'govuk-heading-m'}, 'Files you can use'),
      element('ul', {class: 'govuk-list govuk-list--bullet'}, ...FILES.map(file => element('li', {}, file))),
      example);
    if (errors.length > 0)
      showErrors(errors.map(text => ({text, field: 'files'})));
  };

  const close = () => {
    reading++;
    tools.stop();
    start();
  };

  /** @param {string} [date] of the position. Without it, the library chooses */
  const onDate = date => ({on: tools.now().slice(0, 10), ...date ? {year: date} : {}});

  /** @param {File[]} files */
  const showReading = files => {
    const bar = element('progress', {max: 100, 'aria-label': 'Progress reading your files'});
    show(element('h1', {class: 'govuk-heading-l', tabindex: -1}, 'Check your caseload'),
      element('p', {class: 'govuk-body', role: 'status'}, `Reading ${files.length === 1 ? '1 file' : `${files.length} files`}.`),
      element('p', {}, bar),
      element('button', {type: 'button', class: 'govuk-button govuk-button--secondary', click: close}, 'Stop'));
    isReading = true;
    return bar;
  };

  /**
   * @param {File[]} files
   * @param {string} [day] as they stood on it; else the library chooses
   * @returns {Promise<string | undefined>} the code with which the library refused them
   */
  async function read(files, day) {
    const mine = ++reading;
    const refusals = (await Promise.all(files.map(file => refusal(file)))).flatMap(error => error ?? []);
    if (refusals.length === 0 && files.reduce((all, file) => all + file.size, 0) > MOST)
      refusals.push(TOO_LARGE);
    if (mine !== reading || files.length === 0)
      return;
    if (refusals.length > 0) {
      start(refusals);
      return;
    }
    const bar = showReading(files);
    /** @type {any} */
    let answer;
    try {
      answer = await tools.caseload(files, {...onDate(day), trend: true}, (done, all) => {
        bar.value = 100 * done / Math.max(all, 1);
      });
    } catch (error) {
      if (mine !== reading)
        return;
      start();
      throw error;
    }
    if (mine !== reading)
      return;
    if (answer.error) {
      start([inWords(answer.error, files)]);
      return answer.error.code;
    }
    opened = files;
    showResult(answer, day);
  }

  /**
   * @param {any} answer
   * @param {string} [date] that was asked for
   */
  function showResult(answer, date) {
    show(result(answer, {close, another: changeDate,
      children: measure => again({...onDate(answer.to), measure, rows: MOST_CHILDREN}),
      again: options => again({...onDate(date), rows: 0, ...options})}));
    node.querySelector('h1')?.focus();
  }

  /**
   * The old result stays, marked as out of date, until there is a new one.
   * @param {string} date
   * @returns {Promise<string | null>} why the library rejected the date
   */
  async function changeDate(date) {
    const mine = ++reading;
    const old = /** @type {HTMLElement} */ (node.firstElementChild);
    markOutOfDate(node, true);
    // Saving from the old result would stop the new one.
    old.inert = true;
    try {
      const changed = await findChanged(opened);
      if (changed)
        return changed;
      const answer = await tools.caseload(opened, {...onDate(date), trend: true}, () => {});
      if (mine !== reading)
        return null;
      if (answer.error)
        return `The position on that date cannot be shown: ${describeError(answer.error)}`;
      showResult(answer, date);
    } catch (error) {
      if (mine === reading)
        tools.fail(error);
    } finally {
      old.inert = false;
      if (mine === reading)
        markOutOfDate(node, false);
    }
    return null;
  }

  /**
   * The same files once more, since nothing of them is kept; null if there is no answer.
   * @param {object} options
   * @param {number} mine the reading that was shown when this was asked for
   */
  async function readAgain(options, mine) {
    const changed = await findChanged(opened);
    if (mine !== reading)
      return null;
    if (changed) {
      showErrors([{text: changed}]);
      return null;
    }
    try {
      const answer = await tools.caseload(opened, options, () => {});
      if (answer.error)
        throw new Error(answer.error.message);
      return mine === reading ? answer : null;
    } catch (error) {
      if (mine === reading)
        tools.fail(error);
      return null;
    }
  }

  /**
   * Requests take turns, because a new reading stops the one before it.
   * @param {object} options
   */
  function again(options) {
    const mine = reading;
    return queue = queue.then(() => readAgain(options, mine));
  }

  start();
  return {node, title: 'Check your caseload', ready: Promise.resolve(), open: read, close: () => {
    if (isReading)
      close();
  }};
}
