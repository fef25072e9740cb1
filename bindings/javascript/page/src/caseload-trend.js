// SPDX-License-Identifier: LGPL-2.1-or-later
// Each measure and count by month, one at a time, as a chart and a table.
import {laterSaver} from './caseload-save.js';
import {trendChart} from './caseload-trend-chart.js';
import {dayInWords} from './days.js';
import {details, element, paragraph} from './elements.js';
import {count, region} from './long-table.js';
import {saveFile} from './record.js';

/** @typedef {import('../../../node/index').TrendRow} TrendRow */

// A trend needs at least this many months with a figure.
const MIN_MONTHS = 2;
// The screen already says these things.
const TOPICS_SHOWN = ['key', 'reason', 'source'];

/** @param {TrendRow} row @returns {string[]} such as "Apr" and "2023" */
const monthOf = row => dayInWords(row.to, 'short').split(' ').slice(2);
/** @param {TrendRow} row */
const valueOf = row => row.type === 'measure' ? row.percent : row.number;
/** @param {TrendRow[]} months */
const withFigures = months => months.filter(row => valueOf(row) !== null);

/** @param {TrendRow} row */
function figureOf(row) {
  const value = valueOf(row);
  if (value === null)
    return row.status === 'none' ? 'Nobody to count' : 'Not known';
  return row.type === 'measure' ? `${value.toFixed(1)}%` : count(value);
}

/**
 * Returns why months are not known, once for each reason.
 * @param {TrendRow[]} rows
 */
const reasonsIn = rows => [...new Set(rows.flatMap(row => row.reason ?? []))];

/** @param {TrendRow[]} months */
function monthTable(months) {
  const isMeasure = months[0].type === 'measure';
  /** @param {TrendRow} row */
  const cells = row => [figureOf(row),
    ...isMeasure ? [row.percent === null ? '–' : `${count(row.number ?? 0)} of ${count(row.denominator ?? 0)}`] : []];
  return region('trend-name', element('table', {class: 'govuk-table'},
    element('thead', {}, element('tr', {}, element('th', {scope: 'col', class: 'govuk-table__header'}, 'Month'),
      ...(isMeasure ? ['Percentage', 'Children'] : ['Number']).map(name =>
        element('th', {scope: 'col', class: 'govuk-table__header govuk-table__header--numeric'}, name)))),
    element('tbody', {}, ...months.map(row => element('tr', {},
      element('th', {scope: 'row', class: 'govuk-table__header'}, `${monthOf(row).join(' ')}${row.in_part ? ' (incomplete)' : ''}`),
      ...cells(row).map(text => element('td', {class: 'govuk-table__cell govuk-table__cell--numeric'}, text)))))));
}

/**
 * @param {TrendRow[]} months
 * @param {{of: string, year: string, percent: number} | undefined} published
 */
function seriesView(months, published) {
  const [{name, type}] = months;
  const known = withFigures(months);
  const [first, last] = [known[0], known[known.length - 1]].map(row => `${figureOf(row)} in ${monthOf(row).join(' ')}`);
  const chart = trendChart(
    months.map(row => ({month: monthOf(row)[0], value: valueOf(row), isPart: row.in_part, isUnknown: row.status === 'not-known'})),
    {description: `Chart of the figures in the table. The first is ${first}, and the latest is ${last}.`,
      unit: type === 'measure' ? '%' : '', comparison: published?.percent ?? null});
  const key = [
    ...published ? [`The dashed line is ${published.of} for the whole of ${published.year}: ${published.percent.toFixed(1)}%.`] : [],
    ...months.some(row => row.status === 'none') ? ['A month with nobody to count has no point.'] : [],
    ...known.some(row => row.in_part) ? ['A hollow point is an incomplete month.'] : [],
    ...reasonsIn(months).map(reason => `Some shaded months are not known, because ${reason}.`)];
  return [
    element('h3', {class: 'govuk-heading-s', id: 'trend-name'},
      `${name}, ${monthOf(months[0]).join(' ')} to ${monthOf(months[months.length - 1]).join(' ')}`),
    element('div', {class: 'sg-trend__figures'},
      element('div', {}, element('div', {class: 'sg-trend__frame'}, chart), ...key.map(text => paragraph(text, 'govuk-!-margin-bottom-2'))),
      monthTable(months))];
}

/** @param {any} answer */
function tooLittle(answer) {
  const reasons = reasonsIn(answer.trend.rows);
  return [
    paragraph(`There is not enough data for a trend. A trend needs figures for at least ${MIN_MONTHS} months between ${
      dayInWords(answer.trend.rows[0]?.from ?? answer.from)} and ${dayInWords(answer.to)}. `
      + 'Open a census or other files that cover those dates, or change the date.'),
    ...reasons.length > 0 ? [details('Why months are not known', element('ul', {class: 'govuk-list govuk-list--bullet'},
      ...reasons.map(reason => element('li', {}, reason))))] : []];
}

/**
 * @param {any} answer
 * @param {(options: object) => Promise<any>} again asks about the same files and date, with more options
 */
export function trend(answer, again) {
  const heading = element('h2', {class: 'govuk-heading-m', id: 'trend', tabindex: -1}, 'Trend by month');
  /** @type {Map<string, TrendRow[]>} */
  const byId = new Map();
  for (const row of answer.trend.rows)
    byId.set(row.id, [...byId.get(row.id) ?? [], row]);
  const series = [...byId.values()].filter(months => withFigures(months).length >= MIN_MONTHS);
  if (series.length === 0)
    return element('div', {}, heading, ...tooLittle(answer));

  const view = element('div', {class: 'sg-trend'});
  /** @param {string} label @param {string} type */
  const group = (label, type) => series.some(([row]) => row.type === type) ? element('optgroup', {label},
    ...series.filter(([row]) => row.type === type).map(([row]) => element('option', {value: row.id}, row.name))) : null;
  const select = element('select', {class: 'govuk-select', id: 'trend-of'},
    group('Performance measures', 'measure'), group('Activity', 'activity'));
  const show = () => view.replaceChildren(...seriesView(byId.get(select.value) ?? [],
    answer.trend_comparisons.rows.find((/** @type {any} */ row) => row.id === select.value && row.of === 'England')));
  select.addEventListener('change', show);
  show();

  const said = element('p', {class: 'govuk-body sg-screen', role: 'status'});
  const SAVED = 'Small numbers are not suppressed in this file, so do not publish it.';
  const left = [...byId.values()].filter(months => !series.includes(months)).map(([row]) => row.name);
  const notes = [...answer.trend_notes.rows.filter((/** @type {any} */ note) => !TOPICS_SHOWN.includes(note.topic))
    .map((/** @type {any} */ note) => note.text),
  ...left.length > 0 ? [`These have figures for fewer than ${MIN_MONTHS} months, so they are not shown: ${left.join('; ')}.`] : []];
  return element('div', {}, heading,
    element('div', {class: 'govuk-form-group sg-narrow sg-screen'},
      element('label', {class: 'govuk-label', for: 'trend-of'}, 'Show the trend for'), select),
    view,
    element('div', {class: 'sg-narrow'}, ...notes.map(text => element('p', {class: 'govuk-body-s'}, text))),
    element('div', {class: 'sg-buttons sg-screen'},
      laterSaver('Save the trend figures', said, () => again({trend: true, csv: 'trend'}), ({csv}) => {
        saveFile(`trend-${answer.to}.csv`, csv, 'text/csv');
        return SAVED;
      }),
      laterSaver('Save all the trend charts', said, () => again({trend: true, html: true}), ({html}) => {
        saveFile(`trend-charts-${answer.to}.html`, html, 'text/html');
        return SAVED;
      })),
    said);
}
