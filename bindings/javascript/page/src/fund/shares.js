// SPDX-License-Identifier: LGPL-2.1-or-later
// Next year's shares. A proposal can be tried any number of times before it is added to the record.
import {markOutOfDate} from '../busy.js';
import {button, element, paragraph} from '../elements.js';
import {showErrors} from '../error-summary.js';
import {stepForm} from '../records/step-form.js';
import {discard, keepTyping} from '../typing.js';
import {remedyFor} from './entries.js';
import {pastYearEnd, shownYear, statementOf} from './statement.js';
import {tableOf} from './tables.js';
import {problem} from './totals-forms.js';

/** @typedef {import('../records/types').RecordView} RecordView */

const TYPE = 'budget-proposed';
const PLEDGES = 'shares-pledged';

/** @param {import('../records/types').Evaluation} evaluation */
function proposalIn({statement, tables}) {
  const {headline, method, rule} = /** @type {import('./statement.js').Statement} */ (statement).shares;
  const table = tables.find(one => one.id === 'shares');
  return headline === null ? [] : [element('p', {class: 'govuk-body govuk-!-font-weight-bold', tabindex: -1}, headline),
    ...table ? [tableOf(table, 'title-shares', {without: ['difference_percent']}), paragraph(`${method} ${rule}`)] : []];
}

/** @param {RecordView} view @returns {import('../records/types').Form} */
function proposalForm(view) {
  const {title, properties} = view.schemas[TYPE];
  return {
    title,
    schema: {title, required: [], properties: {
      'pence': {...properties.pence, title: 'New total'}, 'basis-points': {...properties['basis-points'], title: 'Uplift'}}},
    groups: [{legend: 'Enter a new total or an uplift', labels: {'pence': 'New total (£)', 'basis-points': 'Uplift (%)'}}],
    button: 'Work out the shares',
    async apply(record, fields) {
      const given = Object.keys(fields).length;
      if (given !== 1)
        throw problem(`Enter a new total or an uplift${given > 1 ? ', but not both' : ''}`, 'pence');
      return record.add(TYPE, {...fields, at: shownYear(view).until, year: statementOf(view).shares.year, ...view.author});
    },
  };
}

/**
 * A button that records the agreed shares as promises, if the library offers that step.
 * @param {RecordView} view
 */
export function pledgeButton(view) {
  const step = pastYearEnd(view) ? undefined : view.evaluation.result.next_steps.find(one => one.act === PLEDGES);
  const year = step?.schema.properties.year.oneOf?.[0].enum[0];
  return year === undefined ? null : element('div', {class: 'sg-note sg-screen'},
    paragraph(`The shares for ${year} are agreed, but a partner owes nothing until its promise is recorded.`),
    button(`Record the shares for ${year} as promises`, () => view.run(async () =>
      view.update(await view.record.add(PLEDGES, {year, ...view.author}), `Recorded: promises for ${year}`))));
}

/** @param {RecordView} view */
export function sharesOf(view) {
  const {record, tools} = view;
  const {year} = statementOf(view).shares;
  const recorded = proposalIn(view.evaluation);
  if (recorded.length > 0)
    recorded.unshift(element('h3', {class: 'govuk-heading-s'}, 'The proposal in the record'));
  const result = element('div', {}, ...recorded);
  let isEdited = false;
  let latest = record;
  const name = `${TYPE} ${year}`;

  /** @param {import('../records/area-record.js').AreaRecord} proposed */
  function add(proposed) {
    discard(view.answers, [name]);
    return view.update(proposed, `Recorded: proposed shares for ${year}`);
  }

  /** @param {import('../records/area-record.js').AreaRecord} proposed */
  async function show(proposed) {
    latest = proposed;
    showErrors([]);
    markOutOfDate(result, true);
    const evaluation = await proposed.evaluate({'with-statement': true, 'at': pastYearEnd(view)}).finally(() => markOutOfDate(result, false));
    if (isEdited || proposed !== latest)
      return;
    const isDivided = evaluation.tables.some(table => table.id === 'shares');
    result.replaceChildren(...proposalIn(evaluation), isDivided ? element('div', {class: 'sg-screen'},
      paragraph('To include these shares in the files that you save, add them to the record.'),
      button('Add these shares to the record', () => view.run(() => add(proposed)))) : '');
    result.querySelector('p')?.focus();
  }

  const proposal = proposalForm(view);
  /** @type {typeof proposal.apply} */
  const apply = (before, fields) => {
    isEdited = false;
    latest = before;
    return proposal.apply(before, fields);
  };
  const form = stepForm({...proposal, apply}, {record, tools, remedyFor: rejected => remedyFor(rejected, view),
    done: proposed => view.run(() => show(proposed))});
  // The form reports an edit only after a pause, which would leave time to add the old shares.
  form.node.addEventListener('input', () => {
    isEdited = true;
    result.replaceChildren(...recorded);
  });
  form.ready.catch(tools.fail);
  form.node.classList.add('sg-screen');
  return element('div', {id: 'fund-shares', class: 'sg-narrow sg-fund__section'},
    element('h2', {class: 'govuk-heading-m', id: 'title-shares'}, `Shares for ${year}`), keepTyping(view.answers, name, form.node), result);
}
