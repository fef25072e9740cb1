// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
import {element, paragraph, details, button} from '../elements.js';
import {FIELDS, numbers, saveCopy} from '../numbers.js';

/** @param {string} text @param {string | null} [id] */
const heading = (text, id = null) => element('h2', {class: 'govuk-heading-m', id}, text);

/** @param {'ol' | 'ul'} kind @param {string[]} items */
const list = (kind, items) => element(kind, {class: `govuk-list govuk-list--${kind === 'ol' ? 'number' : 'bullet'}`},
  ...items.map(item => element('li', {}, item)));

/** Six fields, and a new copy of the page with them inside. */
function addNumbers() {
  const fields = FIELDS.map(({id, ask}) => {
    const input = element('input', {class: 'govuk-input', id: `number-${id}`, type: 'text', autocomplete: 'off'});
    input.value = numbers[id] ?? '';
    return {id, input, node: element('div', {class: 'govuk-form-group'},
      element('label', {class: 'govuk-label', for: input.id}, ask), input)};
  });
  return details('Add our numbers', ...fields.map(({node}) => node),
    button('Save a new copy of this page', () => saveCopy(Object.fromEntries(fields
      .map(({id, input}) => [id, input.value.trim()]).filter(([, value]) => value !== ''))), true),
    element('p', {}, 'Put the new copy where this one was. Nothing changes in the copy that is open now.'));
}

/** What this page is, how to check it, and what it cannot do. */
export function about() {
  const node = element('div', {},
    element('h1', {class: 'govuk-heading-l', tabindex: -1}, 'About this page'),
    element('div', {class: 'sg-narrow'},
      element('p', {class: 'govuk-body-l'},
        'It tells you what England’s published child-safeguarding rules say: what to do, who does it and by when.'),
      heading('How to check that nothing is sent', 'check'),
      paragraph('Everything runs inside this one page, on your own computer. It has no server behind it.'),
      list('ol', ['Open the page. Then turn off your Wi-Fi or pull out the network cable.',
        'Answer a question or open a file. It still works, because it needs nobody else.',
        'Close the page before you connect again. Then nothing is left that could be sent.']),
      details('For your IT or information governance team',
        element('p', {}, 'The page carries its own content security policy, which starts with ',
          element('code', {}, 'default-src \'none\''), '. The browser then refuses to fetch or send anything for the page. '
          + 'It cannot refuse a link that somebody clicks: our links carry no data. To see it for yourself, press F12, '
          + 'choose Network and open a file: the list stays empty.'),
        element('p', {}, 'It sets no cookies and stores nothing. Compare the file’s SHA-256 with the one that is published '
          + 'with the release. The source is open.')),
      heading('What stays behind'),
      paragraph('Nothing, once you close the tab. What you copy, print or save is yours to keep safe. Leave out names.'),
      heading('What it cannot do'),
      list('ul', ['It does not make a referral. You have to call or write yourself.',
        'It does not decide. You do. If you decide otherwise, write down why.',
        'It can misread a note or miss something in it. What it finds is only a suggestion until you confirm it.',
        'It has few councils’ phone numbers. For the others it links to GOV.UK, which opens only if you click the link.',
        'It holds parts of the arrangements of some areas, and each answer says whose rules it read. Everywhere else it gives the national rules.',
        'Nobody on the project has read the whole national guidance of 2026 yet. Some time limits are those of 2023, and say so.']),
      heading('For whoever looks after this page in your council'),
      paragraph('Put the file on your intranet or a shared drive. You can add your own phone numbers and hours, so that every '
        + 'answer shows them.'),
      addNumbers(),
      details('Licences and sources', element('div', {class: 'sg-licences'}, document.getElementById('licences')?.textContent)),
      ...numbers.keeper ? [paragraph(`This copy is looked after by: ${numbers.keeper}`)] : []));
  return {node, title: 'About this page', ready: Promise.resolve(), close() {}};
}
