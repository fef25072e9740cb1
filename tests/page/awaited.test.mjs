// SPDX-License-Identifier: LGPL-2.1-or-later
// A school's record shows the work that waits for social care.
import assert from 'node:assert/strict';
import {after, before} from 'node:test';
import {press, start} from './browser.mjs';
import {savedRecord} from './concern.mjs';
import {openRecords, recordOf} from './saved-records.mjs';
import {task} from './task.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

// The conference is due 15 working days after the strategy discussion, on Tuesday 15 December.
const LATE_CONFERENCE = recordOf('concern', 'C-1', [
  ['facts', '2026-11-23', {'record-keeper': 'safeguarding-lead', 'age': 9, 'child-told': 'yes'}],
  ['referral-sent', '2026-11-23'], ['referral-decided', '2026-11-23'], ['strategy-discussion', '2026-11-24', {enquiry: 'yes'}],
  ['section-47-enquiry-completed', '2026-12-02', {conference: 'yes'}]]);

task('a school waits for a late conference, and is asked to chase it after a week', () => pages, async ({open, check}) => {
  const waiting = await openRecords(await open('', {now: new Date('2026-12-18T10:00Z')}), [LATE_CONFERENCE]);
  await check('conference-awaited');
  const line = waiting.locator('.sg-step-list > .sg-steps > li', {hasText: /Waiting for children.s social care.*conference.*15 Dec/s});
  await line.getByRole('button', {name: /^Record/}).click();
  await press(waiting, 'Cancel');
  await line.getByRole('button', {name: /^Book/}).waitFor();

  const page = await openRecords(await open('', {now: new Date('2026-12-24T10:00Z')}), [LATE_CONFERENCE]);
  assert.match(await page.innerText('#answer'), /Ask the social worker about the initial child protection conference.*15 Dec/);
  assert.match(await page.innerText('.sg-checklist'), /Waiting for children’s social care.*conference.*Waiting Due Tue 15 Dec/s);
  await check('conference-late');
  await press(page, 'Record: Asked the social worker');
  await press(page, 'Add to the record');
  await page.getByRole('button', {name: 'Save record'}).waitFor();
  await check('conference-chased');
  const {type, step} = (await savedRecord(page)).events.at(-1);
  assert.deepEqual([type, step], ['step-done', 'chase/initial-conference']);
});
