// SPDX-License-Identifier: LGPL-2.1-or-later
import {element} from '../elements.js';
import {savedFilesField} from '../records/saved-files-field.js';

/** @typedef {{address: string, title: string, says: string}} Link */

const TITLE = 'What do you need to do?';

/** @type {{name: string, links: Link[]}[]} */
const SUBJECTS = [
  {name: 'Thresholds', links: [
    {address: 'concern', title: 'Get advice on a concern about a child', says: 'What to do now, who to call and the level of need'},
    {address: 'due', title: 'Work out due dates', says: 'After a referral, a strategy discussion or a conference'},
  ]},
  {name: 'Rapid reviews', links: [
    {address: 'incident', title: 'Respond to a serious incident', says: 'The checklist, dates and letters when a child has died or been seriously harmed'},
  ]},
  {name: 'Escalation', links: [
    {address: 'disagreement', title: 'Resolve a professional disagreement', says: 'Who acts next and by when, with a written challenge'},
  ]},
  {name: 'Governance', links: [
    {address: 'meeting', title: 'Check a meeting and its votes', says: 'Whether it was quorate and what passed, with the minutes'},
    {address: 'who', title: 'Check roles and responsibilities', says: 'Who makes a decision and which duties are due'},
  ]},
  {name: 'Pooled fund', links: [
    {address: 'fund', title: 'See what is left in the budget', says: 'Contributions, spending and next year’s shares'},
  ]},
];

/** @type {Link[]} */
const FOR_PARTNERSHIPS = [
  {address: 'audit', title: 'Run an audit', says: 'Section 11 and section 175 returns, from request to sign-off'},
  {address: 'risk', title: 'Manage a risk', says: 'Its score, and when to escalate or review it'},
  {address: 'process', title: 'Follow a process', says: 'A multi-agency audit, a task and finish group or other work'},
  {address: 'partnership', title: 'Track posts and duties', says: 'Who holds each post, and which duties are due'},
  {address: 'year', title: 'Track your partnership’s year', says: 'What is overdue in your business unit’s spreadsheets'},
  {address: 'report', title: 'Prepare your yearly report', says: 'A draft in Word, or a paper for each quarter’s board'},
  {address: 'caseload', title: 'Check your caseload', says: 'Overdue work and trends in your council’s data'},
  {address: 'search', title: 'Search the rules', says: 'Find a timescale, duty or definition, with its source'},
  {address: 'rules', title: 'Use your own rules', says: 'Change what differs in your area, and share a copy of this page'},
];

/** @param {Link} link */
const item = ({address, title, says}) => element('li', {},
  element('a', {class: 'govuk-link', href: `#${address}`}, title), element('span', {}, says));

/** @param {string} name @param {...Node} inside */
const group = (name, ...inside) => element('div', {class: 'sg-subject'}, element('h2', {class: 'govuk-heading-m'}, name), ...inside);

/** @param {Link[]} links */
const list = links => element('ul', {class: 'sg-tasks govuk-body'}, ...links.map(item));

/**
 * @param {import('../types').Tools} tools
 * @returns {import('../types').Screen}
 */
export function start(tools) {
  const node = element('div', {},
    element('h1', {class: 'govuk-heading-l', tabindex: -1}, TITLE),
    element('div', {class: 'sg-subjects'}, ...SUBJECTS.map(({name, links}) => group(name, list(links))),
      group('Saved records', savedFilesField(tools, 'Continue from files you saved earlier',
        'Choose several to see everything that is due'))),
    element('div', {class: 'sg-other-tasks'}, group('For a partnership or council', list(FOR_PARTNERSHIPS))));
  return {node, title: TITLE, isStartPage: true, ready: Promise.resolve(), close() {}};
}
