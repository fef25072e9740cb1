// SPDX-License-Identifier: LGPL-2.1-or-later
// Saved records of the main kinds, each with open work on 24 December 2026.
import {answered} from './browser.mjs';

export const recordOf = (kind, id, events) => ({'safeguard-record': 1, kind, id, area: 'leeds',
  events: events.map(([type, at, fields], index) => ({id: `e${index + 1}`, type, at, ...fields}))});

export const RECORDS = [
  recordOf('concern', 'C-1', [
    ['facts', '2026-12-14', {'reporter': 'social-worker', 'record-keeper': 'social-worker', 'neglect': 'yes', 'immediate-danger': 'no'}],
    ['referral-received', '2026-12-14']]),
  recordOf('incident', 'SI-1', [
    ['facts', '2026-12-07', {'child-seriously-harmed': 'yes', 'abuse-or-neglect-known-or-suspected': 'yes', 'in-area': 'yes'}],
    ['authority-aware', '2026-12-07'], ['notification-sent', '2026-12-08'],
    ['information-requested', '2026-12-09', {agencies: ['police', 'Elm Academy'], due: '2026-12-18'}]]),
  recordOf('dispute', 'D-1', [['raised', '2026-12-21', {by: 'school', parties: ['school', 'childrens-social-care'], challenge: 'Our referral was closed.'}]]),
  recordOf('meeting', 'M-1', [['opened', '2026-12-01', {body: 'executive'}],
    ['action-agreed', '2026-12-01', {action: 'A1', what: 'Brief all staff', owner: 'Police', due: '2026-12-15'}],
    ['action-agreed', '2026-12-01', {action: 'A2', what: 'Review the communications plan', owner: 'probation', due: '2027-02-02'}]]),
  recordOf('fund', 'F-1', [['received', '2026-05-01', {from: 'police', pence: 10750000}],
    ['budgeted', '2026-05-01', {heading: 'training', pence: 3000000}], ['spent', '2026-10-01', {heading: 'training', pence: 2070000}]]),
  recordOf('risk', 'R-1', [['raised', '2026-12-01', {what: 'Too few reviewers', likelihood: 4, impact: 4, owner: 'Business manager'}]]),
];

/** Opens records from the start page. */
export async function openRecords(page, records) {
  await page.setInputFiles('#saved', records.map(record =>
    ({name: `${record.id}.json`, mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(record))})));
  await page.locator('#answer').waitFor();
  await answered(page);
  return page;
}
