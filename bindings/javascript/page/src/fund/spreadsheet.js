// SPDX-License-Identifier: LGPL-2.1-or-later
// Starts a fund record from a spreadsheet. A record has no guesses, so the library's questions must be answered first.
import {markOutOfDate} from '../busy.js';
import {details, element, paragraph} from '../elements.js';
import {showErrors} from '../error-summary.js';
import {describeError, ending, refusal} from '../files.js';
import {textOf} from '../file-text.js';
import {AreaRecord, Rejected} from '../records/area-record.js';
import {capitalised} from '../records/step-fields.js';
import {reasonOf} from '../records/step-form.js';
import {tableOf} from './tables.js';
import {problem, sourceOf} from './totals-forms.js';

/** @typedef {import('../records/types').RecordView} RecordView */
/** @typedef {import('../records/types').Form} Form */
/** @typedef {import('../../../../node/index').YearQuestion} Question */

const FIELD = 'fund-files';
// The command keeps a fund in these.
const EVENT_FILES = ['json', 'jsonl', 'yaml', 'yml'];
// The kinds of table that the fund's figures come from. A question without a kind is about a table that was not recognised.
const KINDS = ['fund', 'agencies', null];
const MAX_NOTES = 10;

/** @param {RecordView} view @param {File[]} files @param {string[]} answers */
async function read({tools}, files, answers) {
  const year = await tools.year(files, {'on': tools.now().slice(0, 10), 'fund-events': true, answers});
  if (year.error)
    throw problem(`${year.error.source ? `“${year.error.source}”` : 'The file'} could not be read: ${describeError(year.error)}`);
  return year;
}

/** @param {any} year the answer to the request `year` */
function rowsIn(year) {
  return [
    ...year.tables.fund.rows.map((/** @type {any} */ row) => ({...row, part: [row.part, row.name].filter(Boolean).join(': '), pence: row.pence ?? 'Not known'})),
    ...year.fund_events.filter((/** @type {{type: string}} */ event) => event.type === 'budgeted')
      .map((/** @type {{heading: string, pence: bigint}} */ {heading, pence}) => ({part: `Budget: ${heading}`, pence})),
  ];
}

/**
 * Several lines of a sheet can belong to one heading. A later budget replaces an earlier one, so it must have their total.
 * @param {RecordView} view
 * @param {AreaRecord} record
 * @param {Map<string, number>} budgets the pence in each budget event, by its id
 * @param {string} at
 */
async function combineBudgets(view, record, budgets, at) {
  const {statement} = await record.evaluate({'with-statement': true, at});
  /** @type {Map<string, number>} */
  const totals = new Map();
  for (const {event, row} of statement.entries.filter((/** @type {{event: string}} */ entry) => budgets.has(entry.event))) {
    const pence = Number(budgets.get(event)) + (totals.get(row) ?? 0);
    if (totals.has(row))
      record = await record.correct(event, 'Several lines of the spreadsheet have this heading', {...view.author, pence});
    totals.set(row, pence);
  }
  return record;
}

/** @param {any} year the answer to the request `year` */
function figuresIn(year) {
  const notes = [...year.not_read.map((/** @type {{place: string | null, reason: string}} */ one) => [one.place, one.reason]),
    ...year.tables.faults.rows.map((/** @type {{where: string | null, says: string}} */ one) => [one.where, one.says])].map(parts => parts.filter(Boolean).join(': '));
  const unique = [...new Set(notes)];
  return element('div', {id: 'fund-read'}, element('h2', {class: 'govuk-heading-m', id: 'title-read'}, `Figures for ${year.fund_year}`),
    tableOf({...year.tables.fund, rows: rowsIn(year)}, 'title-read', {without: ['name', 'unpaid', 'provisional', 'depends_on', 'place'], empty: ''}),
    unique.length === 0 ? null : element('div', {}, element('h2', {class: 'govuk-heading-m'}, 'Problems and assumptions'),
      element('ul', {class: 'govuk-list govuk-list--bullet'}, ...unique.slice(0, MAX_NOTES).map(note => element('li', {}, note))),
      unique.length > MAX_NOTES ? details(`Show ${unique.length - MAX_NOTES} more`, element('ul', {class: 'govuk-list govuk-list--bullet'},
        ...unique.slice(MAX_NOTES).map(note => element('li', {}, note)))) : null));
}

/**
 * @param {RecordView} view
 * @param {File[]} files
 * @param {string[]} answers the lines that were chosen so far
 * @returns {Promise<Form>}
 */
async function spreadsheetForm(view, files, answers) {
  const year = await read(view, files, answers);
  /** @type {Question[]} */
  const about = year.questions.filter((/** @type {Question} */ one) => KINDS.includes(one.kind));
  /** @type {Question[]} */
  const questions = about.length === 0 && year.provisional_tables.includes('fund') ? year.questions : about;
  const hasFigures = year.fund_events.length > 0;
  const title = 'Check the figures from your spreadsheet';
  if (questions.length > 0) {
    const properties = Object.fromEntries(questions.map(({asks, place, samples, choices}, index) => [`question${index}`, {
      type: /** @type {const} */ ('string'), title: capitalised(asks),
      description: [place && `In ${place}.`, samples.length > 0 && `For example: ${samples.join('; ')}.`].filter(Boolean).join(' '),
      oneOf: choices.map((choice, position) => ({enum: /** @type {[string]} */ ([String(position)]), title: choice}))}]));
    return {title, schema: {title, properties, required: Object.keys(properties)}, button: 'Use these answers',
      intro: [element('p', {class: 'govuk-body'}, element('strong', {class: 'sg-tag'}, 'Provisional'),
        ' This page has had to guess how to read your spreadsheet. Answer the questions before you use any figures.'), ...hasFigures ? [figuresIn(year)] : []],
      apply: async record => record,
      next: fields => spreadsheetForm(view, files, [...answers, ...questions.map((one, index) => one.lines[Number(fields[`question${index}`])])])};
  }
  view.tools.closeYear();
  if (year.no_fund_events)
    throw problem(year.no_fund_events);
  if (!hasFigures)
    throw problem('No contributions or spending were found. The spreadsheet needs a row of headings, such as Date, Description, Money in and Money out');
  return {title, schema: {title, properties: {}, required: []}, button: 'Use these figures',
    intro: [figuresIn(year), paragraph('Only these totals are copied. You can add any budget that is not listed here afterwards.')],
    async apply(record) {
      const budgets = new Map();
      for (const {type, pence, postings, ...fields} of year.fund_events) {
        const amounts = postings ? {postings: postings.map((/** @type {{pence: bigint}} */ one) => ({...one, pence: Number(one.pence)}))} : {pence: Number(pence)};
        record = await record.add(type, {...fields, ...amounts, source: sourceOf({year: year.fund_year}), ...view.author}).catch(error => {
          throw error instanceof Rejected ? problem(`“${fields.from ?? fields.heading ?? fields.clause ?? fields.year}” cannot be copied: ${reasonOf(error, 'Check it in your spreadsheet.')}`) : error;
        });
        if (type === 'budgeted')
          budgets.set(record.events.at(-1)?.id, Number(pence));
      }
      return combineBudgets(view, record, budgets, year.fund_events[0].at);
    }};
}

/** @param {RecordView} view @param {File} file @returns {Promise<Form>} */
async function eventFileForm({record, tools}, file) {
  const text = await textOf(file);
  const opened = await AreaRecord.load(tools, record.area, text, text.includes('"safeguard-record"') ? undefined : record.kind);
  if (opened.kind !== record.kind || opened.revision === 0)
    throw problem(`“${file.name}” has no entries for a fund`);
  const title = 'Check the file';
  return {title, schema: {title, properties: {}, required: []}, button: 'Use these entries', apply: async () => opened,
    intro: [paragraph(`Number of entries in “${file.name}”: ${opened.revision.toLocaleString('en-GB')}.`)]};
}

/** @param {RecordView} view @param {File[]} files */
async function formFor(view, files) {
  if (files.length === 1 && EVENT_FILES.includes(ending(files[0].name)))
    return eventFileForm(view, files[0]);
  const refused = (await Promise.all(files.map(file => refusal(file, false)))).find(Boolean);
  if (refused)
    throw problem(refused);
  return spreadsheetForm(view, files, []);
}

/** @param {RecordView} view */
export function spreadsheetField(view) {
  const progress = element('div', {});
  /** @param {File[]} files */
  async function open(files) {
    markOutOfDate(progress, true);
    try {
      const form = await formFor(view, files);
      if (progress.isConnected)
        view.openForm(form);
    } catch (error) {
      if (!(error instanceof Rejected))
        throw error;
      showErrors([{text: capitalised(error.message), field: FIELD}]);
    } finally {
      markOutOfDate(progress, false);
    }
  }
  /** @type {HTMLInputElement} */
  const input = element('input', {class: 'govuk-file-upload', id: FIELD, type: 'file', multiple: true, 'aria-describedby': `${FIELD}-hint`,
    accept: ['xlsx', 'xls', 'ods', 'csv', 'tsv', 'txt', ...EVENT_FILES].map(one => `.${one}`).join(), change() {
      const files = [...input.files ?? []];
      // Otherwise the browser would not report the same file a second time.
      input.value = '';
      if (files.length > 0)
        open(files).catch(view.tools.fail);
    }});
  return details('Open a spreadsheet instead', element('div', {class: 'govuk-form-group sg-fund__file'},
    element('label', {class: 'govuk-label', for: FIELD}, 'Choose your ledger or budget sheet'),
    element('div', {class: 'govuk-hint', id: `${FIELD}-hint`}, 'An Excel or CSV file. It stays on this computer.'), input, progress));
}
