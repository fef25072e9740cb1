// SPDX-License-Identifier: LGPL-2.1-or-later
// The answer about a meeting: one card for the quorum, and one for each vote.
import {caveatOf, stepList, urgency} from './answer.js';
import {dayInWords} from './days.js';
import {element, paragraph} from './elements.js';
import {laterMeetingForm, rowsOf, waitingDecisions} from './meeting-confirmations.js';
import {groupForm, voteForm} from './meeting-forms.js';
import {bullets} from './office/parts.js';
import {isOpen, itemButtons, openItem} from './records/checklist.js';
import {capitalised} from './records/step-fields.js';

/** @typedef {import('./records/types').RecordView} RecordView */
/** @typedef {{summary: import('./types').Summary, result: any, findings: {code: string, severity: string, message: string}[]}} Part */
/** @typedef {{words: string, look: string, subject?: string}} Status */

/** @type {Record<string, Status>} */
const QUORUM = {
  'yes': {words: 'Quorate', look: 'next'},
  'no': {words: 'Not quorate', look: 'today'},
  'in-doubt': {words: 'May not be quorate', look: 'today'},
  'chair-decides': {words: 'The chair decides', look: 'today'},
  'undetermined': {words: 'Quorum not known yet', look: 'open'},
  'undecided': {words: 'Quorum not known', look: 'open'},
};

/** @type {Record<string, Status>} */
const OUTCOME = {
  'carried': {words: 'Passed', look: 'next'},
  'not-carried': {words: 'Not passed', look: 'today'},
  'referred': {words: 'Not passed', look: 'today'},
  'undetermined': {words: 'Not confirmed', look: 'open'},
  'undecided': {words: 'Outcome not known', look: 'open'},
};

const QUORUM_TASKS = ['quorum', 'check-authority'];

// A summary gives these findings as steps.
const STEPS = ['sign-off-needed', 'vote-duty-stands'];

/** @param {Status} status @param {Part} part */
const qualified = ({words, look}, {summary}) => ({look, words: summary.basis === 'model' && look !== 'open' ? `${words} under a suggested rule` : words});

/** @param {Part} meeting */
export const quorumStatus = meeting => qualified(QUORUM[meeting.result.in_doubt ? 'in-doubt' : meeting.result.quorate], meeting);

/**
 * Returns the warnings that a summary does not give. The first finding is its headline.
 * @param {Part} part
 */
const warningsOf = ({findings, summary}) => findings.slice(1).filter(({code, severity, message}) =>
  ['advice', 'breach'].includes(severity) && !STEPS.includes(code) && !summary.notices.includes(message)).map(({message}) => message);

/** @param {string} name @param {string | null} text */
const fact = (name, text) => text ? element('div', {}, element('dt', {}, capitalised(name)), element('dd', {}, text)) : null;

/** @param {string} label @param {string} name @param {() => void} press */
const link = (label, name, press) => element('button', {type: 'button', class: 'sg-link', click: press, 'aria-label': `${label}${name}`}, label);

/**
 * @param {string} id of the headline
 * @param {Status} status
 * @param {import('./types').Summary} summary
 * @param {string[]} notices
 * @param {(Node | null)[]} links
 */
function card(id, {words, look, subject}, summary, notices, links) {
  return element('section', {class: `sg-answer sg-answer--${look} sg-meeting-card`, 'aria-labelledby': `${id}-${subject ? 'subject' : 'status'}`},
    element('p', {class: 'sg-answer__when', id: `${id}-status`}, words),
    element('div', {class: 'sg-answer__body'},
      subject ? element('p', {class: 'govuk-body govuk-!-margin-bottom-2', id: `${id}-subject`}, subject) : null,
      element('h2', {class: 'sg-do govuk-body', id, tabindex: -1}, summary.headline),
      ...summary.safety_notices.map(notice => paragraph(notice)),
      summary.steps.length > 0 ? stepList(summary) : null,
      ...[...new Set(notices)].map(notice => paragraph(capitalised(notice))),
      element('dl', {class: 'sg-facts govuk-body'}, ...summary.rows.map(row => fact(row.name, row.text)), fact('Rule', summary.rule)),
      caveatOf(summary),
      element('p', {class: 'govuk-body sg-screen sg-meeting-card__links'}, ...links)));
}

/**
 * Returns the action that the record's summary starts with, if there is one.
 * @param {RecordView} view
 */
export const leadingAction = ({evaluation: {summary, checklist}}) =>
  checklist.find(item => item.id === summary.steps[0]?.checklist_id && 'action' in item.fields);

/** @param {RecordView} view */
function actionCard(view) {
  const {summary} = view.evaluation;
  const item = leadingAction(view);
  return item ? card('action', urgency(summary),
    {...summary, steps: summary.steps.slice(0, 1), rows: [], rule: null, caveat: null, safety_notices: []}, [],
    itemButtons(view, item, one => openItem(view, one))) : null;
}

/**
 * The record's headline is about the quorum, unless a vote is more urgent. It also asks for any missing attendance.
 * @param {RecordView} view
 * @param {Part} meeting
 */
function quorumCard(view, meeting) {
  const {summary, result, checklist} = view.evaluation;
  const headline = summary.rows.find(row => row.name === 'quorum')?.text ?? (leadingAction(view) ? meeting.summary : summary).headline;
  const ofVotes = new Set(result.votes.flatMap((/** @type {Part} */ vote) => vote.summary.notices));
  const notices = [...summary.other_notices.filter(notice => !ofVotes.has(notice)), ...meeting.summary.other_notices, ...warningsOf(meeting)];
  // Without a quorum, the summary cites the document that describes the group.
  const rule = meeting.findings[0].code === 'quorum-not-held' ? null : meeting.summary.rule;
  const steps = checklist.some(item => QUORUM_TASKS.includes(item.id) && isOpen(item)) ? meeting.summary.steps : [];
  const ownQuorum = checklist.find(item => item.id === 'own-quorum-met' && !item.done);
  return card('answer', quorumStatus(meeting), {...meeting.summary, headline, steps, rule, safety_notices: summary.safety_notices}, notices,
    [ownQuorum ? link('Our own quorum was met', '', () => openItem(view, ownQuorum)) : null,
      link('Change the group or date', '', () => view.openForm(groupForm(view)))]);
}

/**
 * @param {RecordView} view
 * @param {Part} vote
 * @param {number} index
 */
function voteCard(view, vote, index) {
  const {checklist, result} = view.evaluation;
  const id = checklist.filter(item => item.act === 'vote')[index].subject;
  const event = view.events.find(one => one.id === id);
  const signOff = checklist.find(item => item.act === 'signed-off' && item.subject === id);
  const isUnlisted = vote.findings.some(finding => finding.code === 'decision-not-listed');
  const name = `Vote ${index + 1}: ${isUnlisted ? capitalised(event?.decision) : vote.result.name}`;
  const outcome = qualified(OUTCOME[vote.result.outcome], vote);
  // A due date matters more than the outcome.
  const {words, look} = vote.summary.urgency === 'next' ? outcome : {words: urgency(vote.summary).words, look: 'today'};
  const notices = [...vote.summary.other_notices.filter(notice => !result.quorum_summary?.notices.includes(notice)), ...warningsOf(vote)];
  const rows = [...vote.summary.rows, ...signOff?.done ? [{name: 'Signed off', text: `By ${signOff.who} on ${dayInWords(signOff.done, 'short')}`}] : []];
  const caveat = vote.summary.caveat === result.quorum_summary?.caveat ? null : vote.summary.caveat;
  return card(`vote-${index + 1}`, {words, look, subject: name}, {...vote.summary, rows, caveat}, notices, [
    link('Change this vote', `. ${name}`, () => view.openForm(voteForm(view, event))),
    signOff?.state === 'due' ? link('Record the sign-off', `. ${name}`, () => view.openStep('signed-off', {fixed: {vote: String(id)},
      values: {by: view.schemas['signed-off'].properties.by.oneOf?.find(choice => choice.title === signOff.who)?.enum[0] ?? ''}})) : null,
  ]);
}

/**
 * @param {string} id
 * @param {Status} status
 * @param {string} headline
 * @param {string[]} lines
 * @param {(Node | null)[]} below
 */
const listCard = (id, {words, look}, headline, lines, below) =>
  element('section', {class: `sg-answer sg-answer--${look} sg-meeting-card`, 'aria-labelledby': id},
    element('p', {class: 'sg-answer__when'}, words),
    element('div', {class: 'sg-answer__body'}, element('h2', {class: 'sg-do govuk-body', id, tabindex: -1}, headline), bullets(lines), ...below));

/**
 * Shows this meeting's decisions that are waiting to be confirmed, or that a later meeting has settled.
 * @param {RecordView} view
 */
function ownDecisionCards(view) {
  const waiting = waitingDecisions(view.evaluation).map(row => capitalised(String(row.what)));
  const confirmed = rowsOf(view.evaluation, 'decisions').filter(row => row.confirmed && !row.voted)
    .map(row => `${capitalised(String(row.what))}: confirmed on ${dayInWords(String(row.confirmed), 'short')}`);
  return [
    waiting.length > 0 ? listCard('to-confirm', {words: 'Waiting to be confirmed', look: 'open'}, 'These decisions do not take effect yet', waiting,
      [element('p', {class: 'govuk-body sg-screen'}, link('Add the confirmation from a later meeting', '', () => view.openForm(laterMeetingForm(view))))]) : null,
    confirmed.length > 0 ? listCard('confirmed-later', {words: 'Confirmed', look: 'next'}, 'These decisions were confirmed later', confirmed, []) : null,
  ];
}

/**
 * Shows the earlier decisions that this meeting confirmed, or could not confirm.
 * @param {RecordView} view
 */
function earlierDecisionCards(view) {
  /** @param {string} status */
  const lines = status => rowsOf(view.evaluation, 'matters-arising').filter(row => row.status === status).map(row =>
    `${capitalised(String(row.what ?? 'All its decisions'))} (meeting ${row.meeting}${row.held_on ? `, held on ${dayInWords(String(row.held_on), 'short')}` : ''})`);
  const [confirmed, unconfirmed] = ['confirmed', 'unconfirmed'].map(lines);
  return [
    confirmed.length > 0 ? listCard('confirmations', {words: 'Confirmed', look: 'next'}, 'This meeting confirmed these earlier decisions', confirmed,
      [paragraph('To update the earlier minutes, save this record. Then open the earlier record, and select “Add the confirmation from a later meeting”.', 'sg-screen')]) : null,
    unconfirmed.length > 0 ? listCard('failed-confirmations', {words: 'Not confirmed', look: 'today'},
      'These earlier decisions are still waiting, because the record does not show that this meeting was quorate for them', unconfirmed, []) : null,
  ];
}

/**
 * Returns the cards. An action or a vote with a due date comes first.
 * @param {RecordView} view
 */
export function meetingCards(view) {
  /** @type {{meeting?: Part, quorum_summary?: any, votes?: Part[]}} */
  const {meeting, quorum_summary: summary, votes = []} = /** @type {object} */ (view.evaluation.result);
  const cards = votes.map((vote, index) => ({isUrgent: vote.summary.urgency !== 'next', node: voteCard(view, vote, index)}));
  return [actionCard(view), ...cards.filter(one => one.isUrgent).map(one => one.node), meeting ? quorumCard(view, {...meeting, summary}) : null,
    ...cards.filter(one => !one.isUrgent).map(one => one.node), ...ownDecisionCards(view), ...earlierDecisionCards(view)];
}
