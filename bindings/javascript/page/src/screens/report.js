// SPDX-License-Identifier: LGPL-2.1-or-later
// The draft of the yearly report, or a board paper, from the same files as the year screen.
import {button, details, element, paragraph} from '../elements.js';
import {showErrors} from '../error-summary.js';
import {makeField} from '../fields.js';
import {DOCX, describeError, saveBase64} from '../files.js';
import {fileField} from '../office/files-panel.js';
import {office} from '../office/office.js';
import {fill, jumpLink, labelled, subheading} from '../office/parts.js';
import {capitalised} from '../records/step-fields.js';
import {preview} from '../office/preview.js';
import {conflictingAnswers, givenAnswers, questionsForm} from '../office/questions.js';
import {approvals, missingSections, publicationChecks} from '../office/report-result.js';
import {areaField, officeArea, officeScreen} from '../office/screen.js';
import {totalsForm} from '../office/totals.js';
import {dangerOf} from '../office/year-result.js';
import {saveFile} from '../record.js';

/** @typedef {import('../../../../node/index').Report} Report */
/** @typedef {{report: Report, position: import('../../../../node/index').Year | null, unchecked?: string}} Draft */

/** @type {import('../types').Question} */
const YEAR = {id: 'year', kind: 'text', ask: 'Which year is the report for?',
  hint: 'For example, 2025-26. Leave blank to use the year that most of your records cover.'};
/** @type {import('../types').Question} */
const PERIOD = {id: 'period', kind: 'text', ask: 'Which quarter or month is the paper for?',
  hint: 'For example, 2025-26 Q3 or October 2025. Leave blank for the yearly report.'};

/**
 * The year's answer shows whether a child is in danger.
 * @param {import('../types').Tools} tools
 * @returns {Promise<Draft | {error: object}>}
 */
async function ask(tools) {
  const common = {on: tools.now().slice(0, 10), unread: office.unread, ...officeArea(tools) ? {policy: officeArea(tools)} : {}};
  const period = office.chosen.period.trim();
  const dates = period ? {period} : {year: office.chosen.year.trim() || null, csv: true};
  const [report, position] = await Promise.all([
    tools.report([...office.files(), ...office.returns], {...common, ...dates,
      returns: office.returns.map(file => file.name), html: true, docx: true}),
    tools.year(office.files(), common)]);
  if (report.error)
    return {...report, dangerInFiles: position.error ? null : dangerOf(position)};
  // Some files are enough for a report, but have nothing that the year can use.
  return position.error ? {report, position: null, unchecked: describeError(position.error)} : {report, position};
}

/** @param {Report} report */
const nameOf = ({period, year}) => period ? `board-paper-${period.name.replaceAll(' ', '-')}` : `yearly-report-${year}`;

/** @param {Report} report */
function saveFigures(report) {
  const figures = {...report, html: undefined, csv: undefined, docx: undefined};
  saveFile(`${nameOf(report)}.json`, `${JSON.stringify(figures, null, 2)}\n`, 'application/json');
}

/**
 * @param {Report} report
 * @param {(label: string, save: (report: Report) => void) => HTMLElement} saveButton
 */
function otherFormats({csv = []}, saveButton) {
  /** @type {HTMLSelectElement} */
  const tables = element('select', {class: 'govuk-select', id: 'csv-table'}, ...csv.map(table => element('option', {}, table.title)));
  /** @param {Report} latest */
  const saveTable = latest => {
    const {id, title} = csv[tables.selectedIndex];
    const table = latest.csv?.find(one => one.id === id);
    if (table)
      saveFile(`${id}-${latest.year}.csv`, `\uFEFF${table.text}`, 'text/csv');
    else
      showErrors([{text: `“${title}” was not saved, because your latest answers take it out of the report.`}]);
  };
  return details('Save the report in other formats',
    paragraph('The web page has the same content as the Word draft, without the prompts.'),
    saveButton('Save as a web page', latest => saveFile(`${nameOf(latest)}.html`, latest.html ?? '', 'text/html')),
    csv.length === 0 ? '' : element('div', {}, labelled('Table', tables), saveButton('Save this table (CSV)', saveTable)),
    paragraph('Keep this year’s figures, and open them with your files next year. Do not publish them, because they include '
      + 'small numbers and individual incidents.'),
    saveButton('Save the figures for next year', saveFigures));
}

/** @param {import('../types').Tools} tools */
export const report = tools => officeScreen(tools, ({refresh, add, latest}) => {
  const [top, checks, pages] = [element('div', {}), element('div', {}), element('div', {})];
  const restart = () => refresh(true);
  /** @param {string} label @param {(report: Report) => void} save @param {boolean} [isFirst] */
  const saveButton = (label, save, isFirst) => {
    const made = button(label, () => latest().then(draft => draft && save(draft.report)).catch(tools.fail), isFirst);
    made.dataset.waits = '';
    return made;
  };
  const fields = element('div', {});
  /** @param {'year' | 'period'} name */
  const makeDateField = name => makeField(name === 'year' ? YEAR : PERIOD, office.chosen, (_, value) => {
    office.chosen[name] = String(value);
    refresh();
  });
  let year = makeDateField('year');
  let period = makeDateField('period');
  const periodField = element('div', {});
  const paper = details('Write a paper for a quarter’s or month’s board', periodField);
  paper.classList.add('sg-screen');
  const returns = fileField({id: 'returns', label: 'The council’s returns (optional)', accept: '.xlsx,.ods,.csv,.tsv,.txt,.xml',
    hint: 'The children in need census, Annex A or another list of children. The report only includes totals, not individual children.'},
  files => add(files, true));
  // Files that are dropped anywhere else are the business unit's own.
  returns.node.addEventListener('drop', event => {
    event.preventDefault();
    event.stopPropagation();
    add([...event.dataTransfer?.files ?? []], true);
  });
  const settings = details('Change the year or area, or add the council’s returns', fields, returns.node);
  settings.classList.add('sg-screen');

  return {
    title: 'Prepare your yearly report',
    introduction: element('p', {class: 'govuk-body-l'}, 'Open your business unit’s files to draft the yearly report (also called the annual report).'),
    hint: 'Use the year’s records and last year’s saved figures, if you have them. '
      + 'Name each written section after its subject or agency, such as foreword.docx or police.txt.',
    node: element('div', {}, top, paper, settings, checks),
    below: pages,
    makeFields() {
      year = makeDateField('year');
      period = makeDateField('period');
      paper.open ||= office.chosen.period !== '';
      fill(periodField, period.node);
      fill(fields, year.node, areaField(tools, () => refresh()));
    },
    ask() {
      // These would act on an out-of-date draft. A button that saves waits for the new one.
      for (const part of [top, checks])
        part.querySelectorAll('button:not([data-waits])').forEach(one => one.toggleAttribute('disabled', true));
      return ask(tools);
    },
    markField(error) {
      if (error.at?.path === 'period') {
        paper.open = true;
        period.show({...PERIOD, error: capitalised(describeError(error))});
        return 'q-period';
      }
      if (error.code !== 'impossible-date' || error.source)
        return null;
      settings.open = true;
      year.show({...YEAR, error: capitalised(describeError(error))});
      return 'q-year';
    },
    /** @param {Draft | null} draft */
    show(draft) {
      year.show(YEAR);
      period.show(PERIOD);
      if (draft === null) {
        [top, checks, pages].forEach(part => fill(part));
        return null;
      }
      const {report: answer, position, unchecked} = draft;
      const isPaper = answer.period !== undefined;
      const noun = isPaper ? 'paper' : 'report';
      fill(top, ...(isPaper ? answer.summary.lines : answer.notices).map(notice => paragraph(notice)),
        unchecked ? paragraph(`These files could not be checked for overdue work: ${unchecked}`, 'sg-screen') : null,
        element('div', {class: 'sg-buttons sg-screen'},
          saveButton(isPaper ? 'Save the paper (Word)' : 'Save the Word draft', one => saveBase64(`${nameOf(one)}.docx`, one.docx ?? '', DOCX), true),
          position && button('See what is overdue', () => tools.go('year'))),
        element('p', {class: 'govuk-body sg-screen'}, jumpLink(`Go to the preview of the ${noun}`, 'preview')),
        conflictingAnswers(),
        questionsForm(answer.questions, `Anything that depends on these is left out of the ${noun} until you answer.`, restart),
        totalsForm(answer.wanted_totals, restart),
        givenAnswers(tools.now().slice(0, 10), restart));
      if (isPaper)
        fill(checks, answer.withheld.length === 0 ? null : approvals(answer.withheld, restart));
      else
        fill(checks, missingSections(answer), publicationChecks(answer, restart), otherFormats(answer, saveButton));
      fill(pages, subheading(`Preview of the ${noun}`, 'preview'),
        isPaper ? null : paragraph('The Word draft also has prompts where people must write.', 'sg-screen'), preview(answer.html ?? ''));
      return answer.summary.headline;
    },
    danger: (/** @type {Draft} */ {position}) => position && dangerOf(position),
  };
});
