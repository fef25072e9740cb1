// SPDX-License-Identifier: LGPL-2.1-or-later
// A line chart of one measure by month. Its width is in percentages, so that its text keeps its size on a phone.

/** @typedef {{month: string, value: number | null, isPart: boolean, isUnknown: boolean}} Point */

const TOP = 10;
const BOTTOM = 190;
const STEPS = 4;

/**
 * @param {string} tag
 * @param {Record<string, string | number>} attributes
 * @param {...(Node | string)} children
 */
function shape(tag, attributes, ...children) {
  const made = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes))
    made.setAttribute(name, String(value));
  made.append(...children);
  return made;
}

/**
 * Returns the smallest round whole number between grid lines that fits `highest`.
 * @param {number} highest
 */
function gridStep(highest) {
  for (let power = 1; ; power *= 10) {
    const step = [1, 2, 2.5, 5].map(one => one * power).find(one => Number.isInteger(one) && one * STEPS >= highest);
    if (step)
      return step;
  }
}

/**
 * @param {Point[]} points
 * @param {{description: string, unit: string, comparison: number | null}} options
 */
export function trendChart(points, {description, unit, comparison}) {
  const step = gridStep(Math.max(comparison ?? 0, ...points.map(point => point.value ?? 0)));
  const y = (/** @type {number} */ value) => BOTTOM - (BOTTOM - TOP) * value / (step * STEPS);
  const x = (/** @type {number} */ column) => `${100 * column / points.length}%`;
  /** @param {number} value @param {string} look */
  const level = (value, look) => shape('line', {class: look, x1: 0, x2: '100%', y1: y(value), y2: y(value)});
  const chart = shape('svg', {class: 'sg-trend__chart', role: 'img', 'aria-label': description, width: '100%', height: BOTTOM + 26});

  points.forEach(({month, isUnknown}, at) => {
    if (isUnknown)
      chart.append(shape('rect', {class: 'sg-trend__gap', x: x(at), y: TOP, width: x(1), height: BOTTOM - TOP}));
    chart.append(shape('text', {x: x(at + 0.5), y: BOTTOM + 20, 'text-anchor': 'middle'}, month));
  });
  for (let value = 0; value <= step * STEPS; value += step) {
    chart.append(level(value, 'sg-trend__grid'),
      shape('text', {x: -6, y: y(value) + 4, 'text-anchor': 'end'}, `${value.toLocaleString('en-GB')}${unit}`));
  }
  if (comparison !== null)
    chart.append(level(comparison, 'sg-trend__comparison'));
  points.forEach(({value, isPart}, at) => {
    const next = points[at + 1];
    if (value === null)
      return;
    // The line leaves out part of a month, because a count for fewer days would look like a fall.
    if (next && next.value !== null && !isPart && !next.isPart)
      chart.append(shape('line', {class: 'sg-trend__line', x1: x(at + 0.5), y1: y(value), x2: x(at + 1.5), y2: y(next.value)}));
    chart.append(shape('circle', {class: isPart ? 'sg-trend__part' : 'sg-trend__point', cx: x(at + 0.5), cy: y(value), r: 4}));
  });
  return chart;
}
