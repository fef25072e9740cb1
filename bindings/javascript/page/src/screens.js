// SPDX-License-Identifier: LGPL-2.1-or-later
import {concern} from './screens/concern.js';
import {due} from './screens/due.js';
import {incident} from './screens/incident.js';
import {disagreement} from './screens/disagreement.js';
import {who} from './screens/who.js';

/** The screens of questions, by their address. */
export const guides = {concern, due, incident, disagreement, who};

/** What the first page links to. */
export const groups = [
  {group: 'Working with a child', links: [
    {address: 'concern', title: 'Get advice on a concern about a child', says: 'Find out what to do now, who is responsible and by when'},
    {address: 'due', title: 'Work out a due date', says: 'Check timescales, allowing for weekends and bank holidays'},
    {address: 'incident', title: 'Respond to a serious incident', says: 'Find out what to do if a child has died or been seriously harmed'},
    {address: 'disagreement', title: 'Resolve a professional disagreement', says: 'Find out who needs to act next and how to escalate'},
  ]},
  {group: 'Working for a council or partnership', links: [
    {address: 'caseload', title: 'Check your caseload', says: 'Find overdue work in your council’s data'},
    {address: 'year', title: 'Track your partnership’s year', says: 'See overdue and upcoming work in your business unit’s records'},
    {address: 'report', title: 'Prepare your yearly report', says: 'Draft the annual report from your records and check for missing content'},
    {address: 'who', title: 'Check roles and responsibilities', says: 'Find out who makes decisions, which duties are due and whether a meeting is quorate'},
    {address: 'pack', title: 'Add your area’s own rules', says: 'Answer questions about your local document to create a policy pack'},
  ]},
];
