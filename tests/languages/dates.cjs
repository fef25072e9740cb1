// SPDX-License-Identifier: LGPL-2.1-or-later
'use strict';
// Every call that takes a date or a time accepts the same values. The argument is the folder of the package.
const assert = require('node:assert/strict');
const {test} = require('node:test');

const {Area, open} = require(process.argv[2]);
const opened = Area.open('leeds', {now: '2026-12-22T09:00'});
const door = open();

// Half past midnight on Monday 1 June 2026 in London. It is still Sunday in UTC and New York.
const TIME = '2026-06-01T00:30';
const DATE = '2026-06-01';
const TIMES = {Date: new Date('2026-05-31T23:30:00Z')};
const DATES = {};
const NOT_DATES = [new Date('soon')];

// Some builds of Node.js 26, such as conda-forge's, leave Temporal out. The package must work there too.
const lacksTemporal = typeof Temporal === 'undefined' && 'this build of Node.js has no Temporal';
if (!lacksTemporal) {
  TIMES.Instant = Temporal.Instant.from('2026-05-31T23:30:00Z');
  TIMES.ZonedDateTime = Temporal.ZonedDateTime.from('2026-05-31T19:30[America/New_York]');
  TIMES.PlainDateTime = Temporal.PlainDateTime.from(TIME);
  DATES.PlainDate = Temporal.PlainDate.from(DATE);
  NOT_DATES.push(Temporal.Duration.from('P1D'), Temporal.PlainTime.from('09:00'), Temporal.PlainYearMonth.from('2026-06'),
    DATES.PlainDate.withCalendar('hebrew'), TIMES.ZonedDateTime.withCalendar('hebrew'));
}

const REFERRALS = [{name: 'referrals.csv', data: Buffer.from('Child ID,Referral date\nC1,2026-05-01\n')}];

function referred(area) {
  const record = area.create('concern', 'c-1');
  record.add('referral-received', {at: '2026-05-01'});
  return record;
}

const TAKE_A_DATE = {
  'arrangements': (area, on) => area.arrangements(on).toText(),
  'arrangements with options': (area, on) => area.arrangements({on}).toText(),
  'workingDays': (area, date) => door.workingDays(date, 1),
  'assess on': (area, on) => door.assess('leeds', {present: ['neglect']}, {on}),
  'a contact': (area, date) => door.assess('leeds', {present: ['neglect'], date}),
  'a contact in a Map': (area, date) => door.assess('leeds', new Map([['present', ['neglect']], ['date', date]])),
  'a contact of a class': (area, date) => door.assess('leeds', new class { present = ['neglect']; date = date; }()),
  'a request in a Map': (area, date) =>
    door.answer(new Map(Object.entries({'safeguard-request': 1, verb: 'working-days', date, days: 1}))),
  'a reporting year': (area, year) => door.caseload(REFERRALS, {year, on: '2026-12-22'}),
  'incident on': (area, on) => door.incident('leeds', {present: ['child-died']}, {on}),
  'form on': (area, on) => door.form('leeds', 'contact', {}, {on}),
  'due on': (area, on) => door.due('rapid review', '2026-05-01', {on}),
  'answer': (area, date) => door.answer({'safeguard-request': 1, verb: 'working-days', date, days: 1}),
  'answerAsync': (area, date) => door.answerAsync({'safeguard-request': 1, verb: 'working-days', date, days: 1}),
  'a period': (area, from) => door.answer({'safeguard-request': 1, verb: 'duties', policy: 'leeds', on: DATE, from, to: from}),
  'caseload': (area, on) => door.caseload(REFERRALS, {on}),
  'year': (area, on) => area.year([area.create('risk', 'r-1')], {on}),
  'live-from': (area, liveFrom) => {
    const record = area.create('concern', 'c-1');
    record.sync([{id: 1, type: 'child-seen', at: '2026-05-01'}], {liveFrom});
    return record.toJson();
  },
};

const TAKE_A_TIME = {
  'add': (area, at) => {
    const record = area.create('concern', 'c-1');
    record.add('referral-received', {at});
    return record.events[0].at;
  },
  'a field': (area, due) => {
    const record = area.create('risk', 'r-1');
    record.add('action-agreed', {at: '2026-05-01', action: 'A1', what: 'Review the rota', owner: 'police', due});
    return record.evaluate().checklist.map(item => item.dueText);
  },
  'importRecord': (area, at) => area.importRecord('concern', [{type: 'referral-received', at}], 'c-1').events[0].at,
  'evaluate': (area, at) => referred(area).evaluate(at).at,
  'evaluate with options': (area, at) => referred(area).evaluate({at, known: at}).toJson(),
  'listDue': (area, at) => area.listDue(referred(area), at).toCsv(),
  'now': async (area, now) => referred(await Area.open('leeds', {now})).evaluate().at,
  'due': (area, from) => door.due('rapid review', from).due,
  'assess at': (area, at) => door.assess('leeds', {present: ['neglect']}, {at}),
  'assess today': (area, today) => door.assess('leeds', {present: ['neglect']}, {today}),
  'caseload today': (area, today) => door.caseload(REFERRALS, {today}),
};

function agree(calls, text, values) {
  for (const [name, call] of Object.entries(calls)) {
    test(`${name} takes ${Object.keys(values).join(', ')}`, async () => {
      const area = await opened;
      const wanted = await call(area, text);
      for (const [type, value] of Object.entries(values))
        assert.deepEqual(await call(area, value), wanted, type);
    });
  }
}

agree(TAKE_A_DATE, DATE, {...DATES, ...TIMES});
if (!lacksTemporal)
  agree(TAKE_A_TIME, DATE, DATES);
agree(TAKE_A_TIME, TIME, TIMES);

test('the date is the one in London', () => assert.equal(door.workingDays(TIMES.Date, 1), '2026-06-02'));

test('only an event keeps the date of a midnight in another zone', {skip: lacksTemporal}, async () => {
  const midnight = Temporal.ZonedDateTime.from('2026-06-01T00:00[Europe/Paris]');
  assert.equal(TAKE_A_TIME.add(await opened, midnight), DATE);
  assert.equal(door.workingDays(midnight, 1), door.workingDays('2026-05-31', 1));
  assert.equal(door.due('rapid review', midnight).due, door.due('rapid review', '2026-05-31').due);
});

test('what is not a date is rejected', async () => {
  const area = await opened;
  for (const [name, call] of Object.entries({...TAKE_A_DATE, ...TAKE_A_TIME})) {
    for (const value of NOT_DATES)
      await assert.rejects(async () => call(area, value), {name: 'SafeguardError'}, `${name}: ${value}`);
  }
});

test('using closes the JSON interface', () => {
  let kept;
  {
    using inner = open();
    kept = inner;
    assert.equal(inner.workingDays(DATE, 1), '2026-06-02');
  }
  assert.throws(() => kept.workingDays(DATE, 1), {name: 'SafeguardError'});
});
