// SPDX-License-Identifier: LGPL-2.1-or-later
import {element, paragraph, details} from '../elements.js';
import {copyDetails} from '../rules/copy.js';

/** @param {string} text @param {string | null} [id] */
const heading = (text, id = null) => element('h2', {class: 'govuk-heading-m', id}, text);

/** @param {'ol' | 'ul'} kind @param {string[]} items */
const list = (kind, items) => element(kind, {class: `govuk-list govuk-list--${kind === 'ol' ? 'number' : 'bullet'}`},
  ...items.map(item => element('li', {}, item)));

/** What this page is, how to check it, and what it cannot do. */
export function about() {
  const node = element('div', {},
    element('h1', {class: 'govuk-heading-l', tabindex: -1}, 'About this page'),
    element('div', {class: 'sg-narrow'},
      element('p', {class: 'govuk-body-l'},
        'This page uses England’s published child safeguarding rules to show what to do, who is responsible and by when.'),
      heading('How to check that nothing is sent', 'check'),
      paragraph('This page runs entirely on your computer. It does not use a server.'),
      list('ol', ['Open the page, then turn off your wifi or unplug your network cable.',
        'Answer a question or open a file. The page still works without a connection.',
        'Close the page before you reconnect. This clears everything you entered, so it cannot be sent later.']),
      details('For your IT or information governance team',
        element('p', {}, 'The page has its own content security policy, which starts with ',
          element('code', {}, 'default-src \'none\''), '. This stops the browser from fetching or sending anything for the page. '
          + 'It does not block links that someone clicks, but the links on this page contain none of your data. To check, press F12, '
          + 'select Network and open a file. The list of requests will stay empty.'),
        element('p', {}, 'The page does not set cookies or store any data. To check that this file has not been changed, compare its '
          + 'SHA-256 checksum with the one published with the release. The code is open source.')),
      heading('What happens to your information'),
      paragraph('Nothing is kept after you close the tab. You are responsible for keeping anything that you copy, print or save '
        + 'secure. Do not enter names.'),
      heading('Limits of this page'),
      list('ul', ['It does not make a referral. You need to contact children’s social care yourself.',
        'It does not make decisions for you. If you decide not to follow its advice, record your reasons.',
        'It can misread a note or miss something in it. Anything it finds is only a suggestion until you confirm it.',
        'It only has phone numbers for a few councils. For the others it links to GOV.UK, which only opens if you click the link.',
        'It only includes parts of some areas’ local arrangements. For other areas it uses the national rules, with model arrangements '
          + 'as suggestions. Each answer says which rules it is based on.',
        'It has not been checked against the full 2026 national guidance. Some rules come from the 2023 guidance, and the answer '
          + 'tells you when they do.']),
      heading('If you manage this page for your council'),
      element('p', {class: 'govuk-body'}, 'You can ', element('a', {class: 'govuk-link', href: '#rules'}, 'add your own rules and phone numbers'),
        ', and save a copy of this page for your intranet or a shared drive.'),
      details('Licences and sources', element('div', {class: 'sg-licences'}, document.getElementById('licences')?.textContent)),
      ...copyDetails.keeper ? [paragraph(`This copy is managed by: ${copyDetails.keeper}`)] : []));
  return {node, title: 'About this page', ready: Promise.resolve(), close() {}};
}

/** Claim only what the tests in tests/page check. */
export function accessibility() {
  const title = 'Accessibility statement';
  const node = element('div', {class: 'sg-narrow'},
    element('h1', {class: 'govuk-heading-l', tabindex: -1}, title),
    paragraph('This page has had automated tests only. They cannot show that it meets the Web Content Accessibility Guidelines (WCAG).'),
    heading('What has been tested'),
    paragraph('The tests open a sample of screens in Chromium, on which Edge and Chrome are based. They check that:'),
    list('ul', ['the tool axe-core finds no failures of its rules for WCAG 2.2, levels A and AA',
      'the page does not scroll sideways at widths of 320, 390 and 1,280 pixels',
      'text has enough contrast in light and dark modes',
      'each control that you reach with the Tab key has a name, and is not hidden by a banner',
      'you can start a concern and get emergency advice using only a keyboard']),
    heading('What has not been tested'),
    list('ul', ['screen readers, screen magnifiers, speech recognition and high contrast modes',
      'Safari, or a real phone or tablet', 'the accessibility of the documents, spreadsheets and charts that you save']),
    paragraph('There has been no independent audit, and no testing with disabled people.'),
    heading('If you have a problem'),
    paragraph(`To report a problem or ask for another format, contact ${copyDetails.keeper || 'whoever provided this page'}.`),
    paragraph('You do not need this page to get help for a child. Contact children’s social care, or call 999 in an emergency.'));
  return {node, title, ready: Promise.resolve(), close() {}};
}
