// SPDX-License-Identifier: LGPL-2.1-or-later
// The two forms that take a whole year's figures. People enter totals, and the record gets an entry for each total that changed.
import {dayInWords} from '../days.js';
import {paragraph} from '../elements.js';
import {Rejected} from '../records/area-record.js';
import {capitalised, pounds} from '../records/step-fields.js';
import {amountIn, shownYear, statementOf} from './statement.js';

/** @typedef {import('../records/area-record.js').AreaRecord} AreaRecord */
/** @typedef {import('../records/types').Fields} Fields */
/** @typedef {import('../records/types').Form} Form */
/** @typedef {import('../records/types').RecordView} RecordView */
/** @typedef {import('./statement.js').Year} Year */

/**
 * @typedef {object} Column
 * @property {string} type of its events
 * @property {string} label
 * @property {string} recorded the id of the statement's column
 * @property {boolean} [replaces] a new event replaces the amount, instead of adding to it
 */
/** @typedef {{key: string, noun: string, table: 'partners' | 'spending', columns: Column[]}} Grid `key` is the field that names a row */
/** @typedef {{name: string, id: string | null, title: string}} Row a row without an id is named by the user */

/** @type {Grid} */
const CONTRIBUTIONS = {key: 'from', noun: 'contributor', table: 'partners',
  columns: [{type: 'pledged', label: 'Promised', recorded: 'promised'}, {type: 'received', label: 'Paid so far', recorded: 'paid'}]};
/** @type {Grid} */
const SPENDING = {key: 'heading', noun: 'heading', table: 'spending',
  columns: [{type: 'budgeted', label: 'Budget', recorded: 'budgeted', replaces: true}, {type: 'spent', label: 'Spent so far', recorded: 'pence'}]};
const OWN_ROWS = 3;
const BROUGHT_FORWARD = 'brought-forward-pence';
const SPENDING_EVENTS = ['budgeted', 'spent', 'paid'];

/** @param {string} message @param {string} [path] the field */
export const problem = (message, path) => new Rejected({error: {code: 'form', message, at: {path}}});

/** @param {Row} row @param {Column} column */
const fieldOf = (row, column) => `${row.name}-${column.type}-pence`;

/**
 * Marks the entries that were made from totals, which these forms may correct later.
 * @param {{year: string}} year
 */
export const sourceOf = ({year}) => `totals-${year}`;

/** @param {Year} year */
const startOf = ({year}) => `${year.slice(0, 4)}-04-01`;

/** @param {RecordView} view */
const dateField = view => ({at: {...view.schemas.received.properties.at, title: 'What date are these totals up to?',
  description: 'Leave this empty for today, or for the end of an earlier year.'}});

/**
 * A later total has what is already recorded taken away, so an earlier date would count some of that twice.
 * @param {RecordView} view
 */
const laterTotalsNote = view => paragraph(`Enter each total up to ${dayInWords(shownYear(view).until)}. Any increase is recorded with that date. `
  + 'To record a payment with its own date, go back and use “Add one entry”.');

/**
 * Returns the year as far as the date that the form gives for its totals.
 * @param {Year} year
 * @param {Fields} fields
 * @returns {Year}
 */
function yearUntil(year, {at}) {
  const until = String(at ?? year.until).slice(0, 10);
  if (until < startOf(year) || until > year.until)
    throw problem(`Enter a date in ${year.year}`, 'at');
  return {...year, until};
}

/** @param {RecordView} view @param {Grid} grid @returns {Row[]} */
function rowsOf(view, {key, noun, columns}) {
  const known = view.schemas[columns[1].type].properties[key].oneOf ?? [];
  return [...known.map((choice, index) => ({name: `row${index}`, id: choice.enum[0], title: capitalised(choice.title)})),
    ...Array.from({length: OWN_ROWS}, (_, index) => ({name: `own${index}`, id: null, title: `Other ${noun} ${index + 1}`}))];
}

/** @param {RecordView} view @param {Grid} grid @param {Row} row @param {Column} column */
const recordedIn = (view, grid, row, column) => row.id === null ? null : amountIn(statementOf(view).tables[grid.table], row.id, column.recorded);

/**
 * @param {RecordView} view
 * @param {Grid} grid
 * @returns {Required<Pick<Form, 'values' | 'main' | 'groups' | 'moreLabel'>> & {properties: Form['schema']['properties']}}
 */
function layOut(view, grid) {
  const rows = rowsOf(view, grid);
  const cells = rows.flatMap(row => grid.columns.map(column => ({row, column, name: fieldOf(row, column), recorded: recordedIn(view, grid, row, column)})));
  return {
    properties: Object.fromEntries(rows.flatMap(row => [
      ...row.id === null ? [[row.name, {type: 'string', title: `${row.title}, name`}]] : [],
      ...grid.columns.map(column => [fieldOf(row, column),
        {...view.schemas[column.type].properties.pence, minimum: 0, title: `${row.title}, ${column.label.toLowerCase()}`}])])),
    values: Object.fromEntries(cells.flatMap(({name, recorded}) => recorded === null || recorded < 0 ? [] : [[name, recorded]])),
    main: cells.filter(({row}) => row.id !== null).map(({name}) => name),
    groups: rows.map(row => ({legend: row.title, labels: Object.fromEntries([...row.id === null ? [[row.name, 'Name']] : [],
      ...grid.columns.map(column => [fieldOf(row, column), `${column.label} (£)`])])})),
    moreLabel: `Add other ${grid.noun}s`,
  };
}

/**
 * Removes all of a heading's budgets for the year, because otherwise an earlier one would apply again.
 * @param {RecordView} view
 * @param {AreaRecord} record
 * @param {import('../records/types').StoredEvent[]} budgets
 */
async function removeBudget(view, record, budgets) {
  const reason = 'The budget was removed';
  for (const budget of budgets)
    record = await ('forecast-pence' in budget ? record.correct(budget.id, reason, {...view.author, pence: ''}) : record.retract(budget.id, reason, view.author));
  return record;
}

/**
 * Lowers a total by correcting the entries that it came from. A single payment is never changed.
 * @param {RecordView} view
 * @param {AreaRecord} record
 * @param {import('../records/types').StoredEvent[]} entries
 * @param {number} excess
 */
async function lower(view, record, entries, excess) {
  const reason = 'A lower total was entered';
  for (const entry of [...entries].reverse()) {
    if (excess <= 0)
      break;
    const rest = Number(entry.pence) - excess;
    record = await (rest >= 0 ? record.correct(entry.id, reason, {...view.author, pence: rest}) : record.retract(entry.id, reason, view.author));
    excess = -rest;
  }
  if (excess > 0)
    throw problem(`The separate entries add up to ${pounds(excess)} more than this. Change them under “What has been recorded”`);
  return record;
}

/**
 * @param {RecordView} view
 * @param {AreaRecord} record
 * @param {Year} year
 * @param {string} type
 * @param {Fields} fields
 */
const add = (view, record, year, type, fields) => record.add(type,
  {at: year.until, source: sourceOf(year), ...'year' in view.schemas[type].properties ? {year: year.year} : {}, ...view.author, ...fields});

/**
 * @param {RecordView} view
 * @param {AreaRecord} record
 * @param {{grid: Grid, row: Row, column: Column, year: Year, name: string, total: number}} cell `name` is for the event
 */
function enterTotal(view, record, {grid, row, column, year, name, total}) {
  const recorded = recordedIn(view, grid, row, column);
  const change = total - (recorded ?? 0);
  if (total === recorded)
    return record;
  if (column.type === 'pledged')
    return add(view, record, year, column.type, {[grid.key]: name, pence: total, replaces: recorded === null ? 'no' : 'yes'});
  if (column.replaces ? total > 0 : change >= 0)
    return add(view, record, year, column.type, {[grid.key]: name, pence: column.replaces ? total : change});
  const ids = new Set(statementOf(view).entries.filter(entry => entry.row === row.id).map(entry => entry.event));
  const entries = view.events.filter(event => event.type === column.type && ids.has(event.id));
  return column.replaces ? removeBudget(view, record, entries)
    : lower(view, record, entries.filter(event => event.source === sourceOf(year)), -change);
}

/**
 * The library also knows a row by other names. Rejects a typed name that means a row which the form already has.
 * @param {AreaRecord} record its last event has the typed name
 * @param {Year} year
 * @param {Row} row
 * @param {Map<string | null, string>} titles of the rows so far, by id. This row is added
 */
async function claimRow(record, year, row, titles) {
  const {statement} = await record.evaluate({'with-statement': true, 'at': year.until});
  const id = statement.entries.find((/** @type {{event: string}} */ entry) => entry.event === record.events.at(-1)?.id)?.row;
  if (titles.has(id))
    throw problem(`This is the same as “${titles.get(id)}”. Enter the amounts there, or use a different name`, row.name);
  if (id)
    titles.set(id, row.title);
}

/**
 * @param {RecordView} view
 * @param {AreaRecord} record
 * @param {Grid} grid
 * @param {Year} year
 * @param {Fields} fields
 */
async function enterTotals(view, record, grid, year, fields) {
  const rows = rowsOf(view, grid);
  const titles = new Map(rows.map(({id, title}) => [id, title]));
  titles.delete(null);
  for (const row of rows) {
    const name = row.id ?? fields[row.name];
    const filled = grid.columns.filter(column => fieldOf(row, column) in fields);
    if (row.id === null && name === undefined && filled.length > 0)
      throw problem(`Enter the name of the ${grid.noun}`, row.name);
    if (row.id === null && name !== undefined && filled.length === 0)
      throw problem('Enter an amount', fieldOf(row, grid.columns[0]));
    for (const column of grid.columns) {
      const field = fieldOf(row, column);
      if (!(field in fields) && (recordedIn(view, grid, row, column) ?? 0) > 0)
        throw problem('Enter an amount, or 0 if there is none', field);
      try {
        record = field in fields ? await enterTotal(view, record, {grid, row, column, year, name: String(name), total: Number(fields[field])}) : record;
      } catch (error) {
        if (error instanceof Rejected)
          error.field = error.field === grid.key && row.id === null ? row.name : field;
        throw error;
      }
    }
    if (row.id === null && filled.length > 0)
      await claimRow(record, year, row, titles);
  }
  return record;
}

/**
 * Dates the balance at the start of its year, unless that date is in a period that is locked.
 * @param {RecordView} view
 * @param {AreaRecord} record
 * @param {Year} year
 * @param {number} pence
 */
function bringForward(view, record, year, pence) {
  const addOn = (/** @type {string} */ at) => add(view, record, year, 'carried-forward', {at, year: year.previous, pence});
  return addOn(startOf(year)).catch(error => {
    if (error instanceof Rejected && error.code === 'period-locked')
      return addOn(year.until);
    throw error;
  });
}

/**
 * The form for the money brought forward and each partner's contribution. For a new record, it also asks for the year and the date.
 * @param {RecordView} view
 * @returns {Form}
 */
export function contributionsForm(view) {
  const {years, tables, uncarried} = statementOf(view);
  const isFirst = view.record.revision === 0;
  const {properties, values, main, ...layout} = layOut(view, CONTRIBUTIONS);
  const brought = amountIn(tables.totals, 'brought-forward');
  const title = isFirst ? 'What has each partner put in?' : `Contributions for ${shownYear(view).year}`;
  return {
    ...layout,
    title,
    intro: [paragraph('Enter totals for the year, in pounds. Leave out anything that you do not know.'), ...isFirst ? [] : [laterTotalsNote(view)]],
    schema: {title, required: isFirst ? ['year'] : [], properties: {
      ...isFirst ? {year: {...view.schemas.pledged.properties.year, oneOf: years.map(({year}) => ({enum: [year], title: year}))}, ...dateField(view)} : {},
      [BROUGHT_FORWARD]: {...view.schemas['carried-forward'].properties.pence, title: 'Money brought forward',
        description: uncarried ?? 'What was left at the end of the year before.'},
      ...properties}},
    values: {...values, year: shownYear(view).year, ...brought === null ? {} : {[BROUGHT_FORWARD]: brought}},
    main: ['year', 'at', BROUGHT_FORWARD, ...main],
    button: isFirst ? 'Continue' : 'Update the contributions',
    async apply(before, fields) {
      const year = yearUntil(years.find(one => one.year === fields.year) ?? shownYear(view), fields);
      const earlier = view.events.filter(event => event.type === 'carried-forward' && event.source === sourceOf(year)).at(-1);
      const entered = view.events.filter(event => event.type === 'carried-forward' && event.year === year.previous)
        .reduce((sum, event) => sum + Number(event.pence), 0);
      // After earlier income or spending, the whole balance is recorded as a check. Otherwise the amounts add up.
      const isCheck = view.events.some(event => ['received', 'spent', 'paid'].includes(event.type) &&
        String(event.at) < startOf(year));
      const pence = Number(fields[BROUGHT_FORWARD] ?? 0) - (isCheck ? entered : brought ?? 0);
      const corrected = pence + Number(earlier?.pence ?? 0);
      const isUnchanged = Number(fields[BROUGHT_FORWARD]) === brought && !(uncarried && earlier);
      const reason = 'A different total was entered';
      const isCleared = !(BROUGHT_FORWARD in fields) && brought !== null;
      if (isCleared && (isCheck || Number(earlier?.pence) !== brought))
        throw problem('This amount comes from other entries, so it cannot be cleared here. Enter an amount, or 0 if there is none', BROUGHT_FORWARD);
      const carried = isCleared && earlier ? await before.retract(earlier.id, 'The total was cleared', view.author)
        : !(BROUGHT_FORWARD in fields) || isUnchanged ? before
          : !earlier ? await bringForward(view, before, year, pence)
            : await before.correct(earlier.id, reason, {...view.author, pence: corrected});
      const record = await enterTotals(view, carried, CONTRIBUTIONS, year, fields);
      if (record.revision === 0)
        throw problem('Enter at least one amount, or open your spreadsheet');
      return record;
    },
  };
}

/**
 * The form for the budget and the spending under every heading. Until any is recorded, it also asks for the date.
 * @param {RecordView} view
 * @returns {Form}
 */
export function spendingForm(view) {
  const {properties, values, main, ...layout} = layOut(view, SPENDING);
  const year = shownYear(view);
  const title = `Budget and spending for ${year.year}`;
  const isFirst = !view.events.some(event => SPENDING_EVENTS.includes(event.type));
  const contributed = view.events.filter(event => event.source === sourceOf(year) && event.type !== 'carried-forward').at(-1)?.at;
  return {
    ...layout,
    title,
    intro: [paragraph('Enter totals for the year, in pounds. Leave out any heading that you do not use. You can add your own at the end.'),
      ...isFirst ? [] : [laterTotalsNote(view)]],
    schema: {title, required: [], properties: {...isFirst ? dateField(view) : {}, ...properties}},
    values: {...values, ...contributed && contributed < year.until ? {at: contributed} : {}},
    main: ['at', ...main],
    button: 'See what is left',
    apply: async (record, fields) => enterTotals(view, record, SPENDING, yearUntil(year, fields), fields),
  };
}
