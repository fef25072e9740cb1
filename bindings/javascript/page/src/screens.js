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
  {group: 'For a child', links: [
    {address: 'concern', title: 'A concern about a child', says: 'What to do now, who does it and by when'},
    {address: 'due', title: 'When is it due?', says: 'Time limits, with weekends and bank holidays counted for you'},
    {address: 'incident', title: 'A serious incident', says: 'A child has died or been badly harmed'},
    {address: 'disagreement', title: 'Professionals disagree', says: 'Whose move it is, and where it goes next'},
  ]},
  {group: 'For a council or a partnership', links: [
    {address: 'caseload', title: 'Our caseload', says: 'Open your council’s files and see who is overdue'},
    {address: 'year', title: 'Our partnership’s year', says: 'Open your workbook and see what is late and what is due'},
    {address: 'report', title: 'Our yearly report', says: 'Make the draft from your records, and see what is still owed'},
    {address: 'who', title: 'Who decides, and what we owe', says: 'Seats, votes, reports and duties of the year'},
    {address: 'pack', title: 'Our area’s own rules', says: 'Answer questions about your document, and save it as a pack'},
  ]},
];
