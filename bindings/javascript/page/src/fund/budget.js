// SPDX-License-Identifier: LGPL-2.1-or-later
// The table of budget, spending, forecast and variance, with the notes on its forecasts.
import {element, paragraph} from '../elements.js';
import {titledTable} from './tables.js';

const DETAILS = ['kind', 'entered_on', 'formula', 'note'];
const NOTES = ['forecast-below-formula', 'forecast-month-counted-once', 'forecast-month-may-recur'];

/** @param {import('../records/types').RecordView} view */
export function budgetOf({evaluation}) {
  const table = evaluation.tables.find(({id}) => id === 'budget');
  if (!table)
    return null;
  const without = table.rows.some(row => row.method) ? DETAILS : [...DETAILS, 'method'];
  const notes = ['A positive variance is an overspend.',
    ...table.rows.filter(row => row.note).map(row => `${row.heading}: ${row.note}`),
    ...evaluation.findings.filter(({code}) => NOTES.includes(code)).map(({message}) => message)];
  return element('div', {}, titledTable(table, {bars: {amount: 'spent', target: 'budget'}, without}), ...notes.map(note => paragraph(note)));
}
