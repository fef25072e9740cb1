// SPDX-License-Identifier: LGPL-2.1-or-later
// What the yearly report still needs, and what to check before it is published.
import {button, details, element, paragraph} from '../elements.js';
import {discard, keepTyping} from '../typing.js';
import {office} from './office.js';
import {bullets, subheading} from './parts.js';
import {capitalised} from '../records/step-fields.js';

/** @typedef {import('../../../../node/index').Report} Report */

/** @param {import('../../../../node/index').ReportPart} section */
const missingSection = ({title, missing, owed_by: from, force}) => element('li', {}, element('span', {},
  element('strong', {}, title), ' ',
  force ? element('span', {class: 'sg-tag'}, force === 'must' ? 'Required' : 'Expected') : null,
  element('span', {class: 'sg-of'}, `${capitalised(missing ?? '')}.`)),
  element('span', {class: 'sg-office__from'}, from ? `From: ${from}` : ''));

/** @param {Report} answer */
export function missingSections({missing}) {
  if (missing.length === 0)
    return null;
  const required = missing.filter(section => section.asked_by);
  const sources = [...new Set(required.map(section => section.asked_by ?? ''))];
  return element('div', {}, subheading('What is missing, and from whom', 'missing'),
    paragraph('The Word draft has a highlighted prompt for each of these. You can write there, or add more files below.'),
    element('ul', {class: 'govuk-list sg-office__rows', 'aria-labelledby': 'missing'},
      ...[...required, ...missing.filter(section => !section.asked_by)].map(missingSection)),
    sources.length === 0 ? null : details('Why some sections are required or expected', bullets(sources)));
}

/**
 * @param {Report['withheld']} labels
 * @param {() => void} changed
 */
export function approvals(labels, changed) {
  const boxes = labels.map((_, index) => element('input', {class: 'govuk-checkboxes__input', id: `label-${index}`, type: 'checkbox'}));
  const approve = () => {
    for (const label of labels.filter((_, index) => boxes[index].checked))
      office.answer({line: label.approve_with, about: `Publish “${label.text}”?`, choice: 'Yes'});
    discard(office, labels.map(label => label.approve_with));
    changed();
  };
  return details(`Approve ${labels.length === 1 ? '1 label' : `${labels.length} labels`} for publication`,
    element('fieldset', {class: 'govuk-fieldset govuk-!-margin-bottom-4', 'aria-describedby': 'labels-hint'},
      element('legend', {class: 'govuk-fieldset__legend govuk-fieldset__legend--s'}, 'Which of these are safe to publish?'),
      element('div', {class: 'govuk-hint', id: 'labels-hint'},
        'Do not select anything that could identify a child or family. Anything that you do not select is counted under “Other” or left out.'),
      element('div', {class: 'govuk-checkboxes govuk-checkboxes--small'}, ...labels.map((label, index) => keepTyping(office, label.approve_with,
        element('div', {class: 'govuk-checkboxes__item'}, boxes[index],
          element('label', {class: 'govuk-label govuk-checkboxes__label', for: boxes[index].id}, label.text)))))),
    button('Approve the selected labels', approve));
}

/**
 * @param {Report} answer
 * @param {() => void} changed
 */
export const publicationChecks = ({faults, withheld, published}, changed) => element('div', {},
  ...faults.length === 0 ? [] : [subheading('Figures that do not match'), bullets(faults.map(fault => fault.says))],
  subheading('Before you publish'),
  paragraph('Small numbers of children are suppressed. Check any text taken from your files before you publish the report.'),
  withheld.length === 0 ? null : approvals(withheld, changed),
  published.length === 0 ? null
    : details('Check the text that will be published', bullets(published.map(one => `${one.file ?? 'Your records'}: ${one.text}`))));
