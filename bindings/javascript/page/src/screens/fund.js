// SPDX-License-Identifier: LGPL-2.1-or-later
import {button, details, element, paragraph} from '../elements.js';
import {saveWorkbook} from '../files.js';
import {answerOf, exceptionsOf, yearChooser} from '../fund/answer.js';
import {budgetOf} from '../fund/budget.js';
import {entryButtons, findingsWithoutIds, remedyFor, schemasWithoutIds} from '../fund/entries.js';
import {pledgeButton, sharesOf} from '../fund/shares.js';
import {spreadsheetField} from '../fund/spreadsheet.js';
import {evaluateYear, pastYearEnd, shownYear, statementOf} from '../fund/statement.js';
import {titledTable} from '../fund/tables.js';
import {contributionsForm} from '../fund/totals-forms.js';
import {checklistOf, openItem} from '../records/checklist.js';
import {documentsOf, fileName} from '../records/parts.js';

/** @typedef {import('../records/types').RecordView} RecordView */

/** @param {RecordView} view */
async function saveStatement(view) {
  const {workbook} = await view.record.evaluate({'with-workbook': true, 'at': pastYearEnd(view)});
  saveWorkbook(fileName(['fund-statement', shownYear(view).year, view.record.id], 'xlsx', view.tools), workbook);
}

/** @param {RecordView} view */
async function filesOf(view) {
  const at = pastYearEnd(view);
  return element('div', {class: 'sg-screen sg-narrow'}, element('h2', {class: 'govuk-heading-m'}, 'Save the statement'),
    button('Save as a spreadsheet', () => view.run(() => saveStatement(view))),
    documentsOf(at ? {...view, documents: await view.record.documents(at)} : view));
}

/** @param {RecordView} view */
function tablesOf(view) {
  const {partners, income} = statementOf(view).tables;
  const find = (/** @type {string} */ id) => view.evaluation.tables.find(table => table.id === id);
  const method = view.evaluation.summary.rows.find(row => row.name === 'method');
  const forecast = titledTable(find('forecast'), {without: ['budgeted']});
  const accounts = find('accounts');
  const unused = accounts?.rows.every(row => row.unpromised === null) ? ['unpromised'] : [];
  const incomeTable = titledTable(income, {without: income.rows.every(row => row.budgeted === null) ? ['budgeted', 'difference'] : []});
  return [
    budgetOf(view),
    titledTable(partners, {bars: {amount: 'paid', target: 'promised'}}),
    titledTable(accounts, {without: ['unpaid', 'overdue', ...unused], empty: 'None recorded'}),
    element('div', {class: 'sg-narrow'}, titledTable(find('reviews')), incomeTable && details('Show all income', incomeTable),
      forecast && details('Show how the forecast was worked out', paragraph(method?.text ?? ''), forecast)),
  ];
}

/** @type {import('../records/types').RecordScreen} */
export const fund = {
  title: 'See what is left in the budget',
  kind: 'fund',
  name: 'Fund',
  intro: ['Enter your partnership’s contributions and spending, or open your spreadsheet, to see what is left.'],
  areaLabel: 'Which area is your partnership in?',
  hasEarlierYears: true,
  evaluate: evaluateYear,
  schemas: schemasWithoutIds,
  remedyFor,
  first(view) {
    const form = contributionsForm(view);
    return {...form, intro: [...form.intro ?? [], spreadsheetField(view)]};
  },
  async sections(view) {
    view.evaluation.findings = findingsWithoutIds(view);
    return {
      answer: answerOf(view),
      beside: [exceptionsOf(view), pledgeButton(view), entryButtons(view), yearChooser(view), pastYearEnd(view) ? null
        : checklistOf(view, {open: item => openItem(view, item, {schema: view.schemas[String(item.act)], mayBeFuture: item.act === 'due'})})],
      below: [...tablesOf(view), sharesOf(view), await filesOf(view)],
    };
  },
};
