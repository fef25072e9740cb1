// SPDX-License-Identifier: LGPL-2.1-or-later
// The rules in use as the library reads them, for checking against the partnership's own documents.
import {element, paragraph} from '../elements.js';

/** @param {import('./types').OverviewLine} line */
const lineRow = ({label, text, origin}) =>
  element('tr', {}, element('th', {scope: 'row'}, label), element('td', {}, text), element('td', {}, origin ?? ''));

/** @param {import('./types').Overview['sections'][number]} section */
const sectionTable = ({title, lines}) => element('table', {class: 'sg-overview govuk-body-s'},
  element('caption', {}, title),
  element('thead', {}, element('tr', {}, ...['Subject', 'Rule', 'Origin'].map(text => element('th', {scope: 'col'}, text)))),
  element('tbody', {}, ...lines.map(lineRow)));

/** @param {import('./types').Overview} overview */
export const rulesOverview = ({title, key, sections}) => element('section', {id: 'rules-overview'},
  element('h2', {class: 'govuk-heading-m'}, title),
  paragraph(`Check each line against your own documents. ${key}`),
  ...sections.map(sectionTable));
