// SPDX-License-Identifier: LGPL-2.1-or-later
// Days as people type them, read beside today.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';
import {fixedDay, notBefore, readDay} from '../../bindings/javascript/page/src/days.js';
import {serve} from './program.mjs';

let program;
before(() => {
  program = serve();
});
after(() => program.close());

const ask = request => program.ask({'safeguard-request': 1, ...request});
const read = (typed, now = '2026-12-24T05:40') => readDay(typed, {now: () => now, ask});

const DAYS = {
  'today': '2026-12-24', 'yesterday 23:30': '2026-12-23T23:30', 'now': '2026-12-24T05:40',
  '24/12/2026': '2026-12-24', '24 Dec 2026': '2026-12-24', '24.12.26': '2026-12-24', '2026-12-23 04:30': '2026-12-23T04:30',
  '23/12': '2026-12-23', '23 dec': '2026-12-23', '23rd December': '2026-12-23', '23/12 9:30 pm': '2026-12-23T21:30',
  'Tuesday': '2026-12-22', 'on monday at 11pm': '2026-12-21T23:00', 'thursday': '2026-12-24', 'Friday': '2026-12-18',
};

test('a day with and without its year, and by its name', async () => {
  for (const [typed, at] of Object.entries(DAYS))
    assert.deepEqual([typed, (await read(typed)).at], [typed, at]);
});

test('a day without a year is the nearest, also across the new year', async () => {
  assert.equal((await read('24/12', '2027-01-05T09:00')).at, '2026-12-24');
  assert.equal((await read('3 Jan', '2027-01-05T09:00')).at, '2027-01-03');
  assert.match((await read('25/12')).error, /^Friday 25 December 2026 is in the future/);
});

test('only a relative date is rewritten for saving', async () => {
  const fixed = {'yesterday 23:30': '23/12/2026 23:30', 'Friday': '18/12/2026', '24 Dec 2026': '24 Dec 2026', 'soon': 'soon'};
  for (const [typed, saved] of Object.entries(fixed))
    assert.equal(await fixedDay(typed, '2026-12-24T05:40', {ask}), saved);
});

test('what cannot be read, and why', async () => {
  for (const typed of ['31 Feb', '31/2/2026', 'March', '12/24', 'soon'])
    assert.equal((await read(typed)).error, `“${typed}” is not a valid date. Enter a date like 24/12/2026.`);
  assert.equal((await read('23/12/2026 9:30')).error,
    'Include am or pm in the time. Enter “23/12/2026 9:30 am” or “23/12/2026 9:30 pm”');
  assert.equal((await read('23/12/2026 9:30 pm')).at, '2026-12-23T21:30');
});

test('a day before what it follows does not count', async () => {
  const earlier = await read('22/12/2026 14:00');
  assert.equal(notBefore('2026-12-22', earlier.at), '2026-12-22');
  assert.equal(notBefore('2026-12-21', earlier.at), null);
});
