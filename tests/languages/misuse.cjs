// SPDX-License-Identifier: LGPL-2.1-or-later
// What is given wrongly is a SafeguardError with its code; amounts are BigInts; asking later holds nothing up.
'use strict';
const assert = require('node:assert/strict');
const {once} = require('node:events');
const {Worker} = require('node:worker_threads');
const {open, version, Door, SafeguardError} = require(process.argv[2]);

const door = open();
const shares = pence => ({'safeguard-request': 1, verb: 'fund-shares', input: {pence, proportions: {health: 1}}});
const circle = {};
circle.input = circle;

const refused = [
  ['wrong-type', () => door.answer(shares(10.5))],
  ['wrong-type', () => door.answer(shares(NaN))],
  ['out-of-range', () => door.answer(shares(2 ** 53))],
  ['missing-key', () => door.answer(shares(null))],
  ['wrong-type', () => door.answer(shares(() => 1))],
  ['wrong-type', () => door.answer(null)],
  ['wrong-type', () => door.answer(undefined)],
  ['wrong-type', () => door.answer(12)],
  ['too-deep', () => door.answer(circle)],
  ['contains-nul', () => door.answer('{}\0{}')],
  ['not-utf8', () => door.answer('{"verb": "\ud83d"}')],
  ['malformed-text', () => door.answer('{')],
  ['malformed-text', () => door.answer({verb: '\ud83d'})],
  ['wrong-type', () => door.assess('stockport', {present: [undefined]})],
  ['wrong-type', () => door.assess('stockport', {present: 'significant-harm', absent: {}})],
  ['unknown-fact', () => door.assess('stockport', {date: '2019-10-01', present: ['signficant-harm']})],
  ['unknown-area', () => door.due('assessment', '2019-10-01', {policy: 'Ärea "é" 😀'})],
  ['missing-key', () => door.due(undefined, '2026-01-05')],
  ['wrong-type', () => door.due('notify-panel', new Date('soon'))],
  ['wrong-type', () => door.due('stockport', 'notify-panel', '2026-01-05')],
  ['wrong-type', () => door.assess('stockport', {}, null)],
  ['unknown-key', () => door.assess('stockport', {present: []}, {date: '2019-10-01'})],
  ['unknown-key', () => door.due('notify-panel', '2026-01-05', {date: '2019-10-01'})],
  ['no-edition', () => door.due('notify-panel', '2026-01-05', {policy: 'stockport', lapsed: false})],
  ['wrong-type', () => door.workingDays('2026-01-05', 1.5)],
  ['contains-nul', () => open({packs: 'a\0b'})],
  ['wrong-type', () => open('packs')],
  ['wrong-type', () => open(['packs'])],
  ['unknown-key', () => open({pack: 'packs'})],
  ['wrong-type', () => new Door([null])],
  ['file-unreadable', () => new Door(['/nowhere/é.yaml'])],
];
for (const [code, call] of refused)
  assert.throws(call, error => error instanceof SafeguardError && error.code === code && error.message !== '', `${call}`);
assert.throws(() => door.assess('stockport', {date: '2019-10-01', present: ['signficant-harm']}),
  {path: 'input.present[0]', danger: null});
assert.throws(() => door.assess('stockport', {date: '2019-10-01', present: ['in danger'], hair: 'red'}),
  error => error.code === 'unknown-key' && error.danger.says.includes('999'));

// A compact assessment is on one line, and has every member.
const assessment = {'safeguard-request': 1, verb: 'assess', policy: 'kent', on: '2026-12-01', input: {present: ['neglect']}};
const line = door.answer(JSON.stringify({...assessment, compact: true}));
assert.ok(!line.includes('\n'));
assert.deepEqual(JSON.parse(line), door.answer(assessment));
assert.throws(() => door.answer({...assessment, compact: 'banana'}), {path: 'compact'});

// The default time follows the clock, even if that is put back.
const realNow = Date.now;
for (const time of ['2026-12-01T23:59:59.999Z', '2026-12-02T00:00:00.007Z', '2026-12-01T09:30:00.000Z']) {
  Date.now = () => Date.parse(time);
  assert.deepEqual(door.assess('kent', assessment.input), door.assess('kent', assessment.input, {at: time, today: time.slice(0, 10)}));
}
Date.now = realNow;

// What is installed on the machine is there, as for the command; every answer tells whose it is.
const held = door.answer({'safeguard-request': 1, verb: 'policy-list'});
assert.ok(held.editions.some(({id}) => id === 'plainford-2026'));
assert.equal(held.library_version, version);
assert.match(version, /^\d+\.\d+\.\d+$/);
assert.match(door.assess('stockport', {date: '2019-10-01', present: ['significant-harm']}, {svg: true}).no_svg, /no picture/);

assert.equal(door.answer(shares(9007199254740993n)).shares[0].pence, 9007199254740993n);
assert.equal(door.answer(shares(100)).pence, 100n);
const {result} = door.answer({
  'safeguard-request': 1, verb: 'fund-statement', policy: 'stockport', year: '2017-18',
  input: {entries: [{type: 'received', at: '2017-05-01', from: 'police', pence: 5n}]},
});
assert.deepEqual([result.income_total, result.surplus, result.income[0].pence, result.income[0].quarters],
  [5n, 5n, 5n, [5n, 0n, 0n, 0n]]);

// Whatever else is a number in an answer about a fund is no money.
const counts = new Set(['safeguard-answer', 'safeguard-ruling', 'share', 'basis_points', 'years', 'slack', 'line', 'column',
  'repeated', 'left_out', 'share_0', 'difference_percent']);
const numbers = (key, value) => typeof value === 'number' ? [key]
  : value === null || typeof value !== 'object' ? []
    : Object.entries(value).flatMap(([name, item]) => numbers(Array.isArray(value) ? key : name, item));
const vectors = require('../conformance/vectors/fund.json').filter(({request, expect}) =>
  request.verb.startsWith('fund-') && !expect.error);
assert.ok(vectors.length > 10);
for (const {request} of vectors)
  assert.deepEqual(numbers('', door.answer(request)).filter(key => !counts.has(key)), [], request.verb);

assert.equal(door.due('notify-panel', new Date('2026-07-05T23:30:00Z')).due, door.due('notify-panel', '2026-07-06').due);
// A deadline of the law outlives the area's own document, and needs none.
for (const policy of ['stockport', 'hull']) {
  const clock = door.due('rapid review', '2026-01-05', {policy});
  assert.equal(clock.due, '2026-01-26');
  assert.ok(clock.lapsed.says);
}
assert.equal(door.due('rapid review', '2019-10-09', {policy: 'stockport'}).lapsed, undefined);
assert.equal(door.workingDays('2026-04-07', -7), '2026-03-25');
const of = facts => door.assess('stockport', {date: '2019-10-01', ...facts}).result.level?.number;
assert.equal(of({present: new Set(['significant-harm'])}), 4);
assert.equal(of({facts: new Map([['significant-harm', true]])}), 4);
assert.equal(door.assess('hull', {present: ['domestic-abuse']}).findings.find(({severity}) => severity === 'duty')?.code,
  'harm-comes-first');

const {readFileSync} = require('node:fs');
const census = {name: 'census.xml', data: readFileSync(`${process.env.SAFEGUARD_SOURCE_ROOT}/examples/files/census.xml`)};
const list = {name: 'list.csv', data: new TextEncoder().encode('Child ID,Date of referral\nA-1,2023-05-02\n')};
const {overdue, to} = door.caseload([census], {rows: 1});
assert.deepEqual([to, overdue.number, overdue.rows.length, overdue.rows[0].child, overdue.rows[0].days_late],
  ['2024-03-31', 3, 1, 'C-07', 54]);
assert.deepEqual(door.caseload([census, list]).files.map(({name}) => name), ['census.xml', 'list.csv']);
assert.ok(door.caseload([census], {deadlines: true, rows: 0}).deadlines.child.categories.includes('C-07'));
assert.throws(() => door.caseload([census], {signal: AbortSignal.abort()}), {code: 'unknown-key'});
const actions = {name: 'Actions.csv', data: Buffer.from('Ref,Action,Owner,Raised,Due\nA1,Plan,Police,01/09/2025,31/10/2025\n')};
const draft = {name: 'draft.csv', data: Buffer.from('Plans,2025-26\nNeglect,80\nAbuse,20\nTotal,101\n')};
assert.deepEqual(door.reportCheck([draft]).faults.map(({row}) => row), [4]);
assert.throws(() => door.reportCheck([]), {code: 'wrong-value'});
assert.equal(door.year([actions], {today: '2026-01-01', on: 'yesterday'}).on, '2025-12-31');
assert.match(door.report([actions], {year: '2025-26', html: true}).html, /<h1>Yearly \(annual\) report 2025-26/);
// The type of a column, not its name, says whether it has amounts.
const ledger = {name: 'ledger.csv', data: Buffer.from('Date,Purpose,Paid in,Paid out\n01/05/2025,Grant,"76,741.11",\n')};
const amounts = Object.values(door.report([ledger], {year: '2025-26'}).tables).flatMap(({columns, rows}) =>
  columns.filter(({type}) => type === 'pence').flatMap(({id}) => rows.map(row => row[id])));
assert.ok(amounts.includes(7674111));
const ofCensus = door.caseload([census], {measure: door.caseload([census]).measures[0].id});
for (const {columns, rows} of [ofCensus.overdue, ofCensus.due_soon, ofCensus.counted, ofCensus.activity]) {
  const kinds = {text: 'string', day: 'string', count: 'number', number: 'number', boolean: 'boolean'};
  for (const [name, value] of rows.flatMap(Object.entries).filter(([, cell]) => cell !== null))
    assert.equal(typeof value, kinds[columns.find(({id}) => id === name).type], name);
}
const wrongFiles = [
  ['wrong-type', undefined],
  ['wrong-type', list],
  ['wrong-type', [null]],
  ['wrong-type', [{data: list.data}]],
  ['wrong-type', [{name: 'list.csv', data: 'Child ID'}]],
  ['wrong-value', []],
  ['unknown-column', [{name: 'empty', data: new Uint8Array()}]],
  ['wrong-type', [list], null],
  ['unknown-key', [list], {years: '2023-24'}],
  ['unknown-key', [list], {owner: 'Police'}],
  ['unknown-key', [list], {verb: 'year'}],
  ['unknown-key', [list], {files: ['other.csv']}],
  ['wrong-value', [list], {on: '2020-01-01'}],
];

async function later() {
  for (const [code, ...given] of wrongFiles) {
    assert.throws(() => door.caseload(...given), {name: 'SafeguardError', code}, code);
    await assert.rejects(door.caseloadAsync(...given), {name: 'SafeguardError', code}, code);
  }
  // What the caller does with the bytes while they are read changes nothing.
  const changed = {name: 'list.csv', data: Uint8Array.from(list.data)};
  const read = door.caseloadAsync([changed]);
  changed.data.fill(0);
  assert.equal((await read).children, 1);
  const ofReport = [[actions, list], {year: '2023-24', on: '2026-04-14', returns: ['list.csv']}];
  const report = await door.reportAsync(...ofReport);
  assert.deepEqual(report, door.report(...ofReport));
  assert.equal(report.tables.returns_in_full.rows.find(({what}) => what.startsWith('Referrals')).this_year, 1);
  await assert.rejects(door.reportAsync([actions], {returns: ['list.csv']}), {code: 'wrong-value'});
  await assert.rejects(door.reportAsync([actions, census], {signal: AbortSignal.abort()}), {code: 'stopped'});
  await assert.rejects(door.caseloadAsync([census], {signal: AbortSignal.abort()}), {code: 'stopped'});

  const day = {'safeguard-request': 1, verb: 'working-days', date: '2019-12-20'};
  const asked = Array.from({length: 200}, (_, i) => door.answerAsync({...day, days: i}));
  const open = door.answerAsync({'safeguard-request': 1, verb: 'policy-list'});
  assert.equal((await Promise.all(asked))[15].date, '2020-01-15');
  assert.ok((await open).editions.length > 0);
  await assert.rejects(door.answerAsync('{'), {code: 'malformed-text'});
  await assert.rejects(door.answerAsync(shares(0.5)), {code: 'wrong-type'});

  // A thread that ends lets go of the addon, and the next one loads it again.
  for (let i = 0; i < 3; i++) {
    const worker = new Worker('require(require("node:worker_threads").workerData).open().workingDays("2019-12-20", 15)',
      {eval: true, workerData: process.argv[2]});
    assert.equal((await once(worker, 'exit'))[0], 0);
  }

  // What was asked before is still answered.
  const last = Array.from({length: 20}, () => door.answerAsync(day));
  door.close();
  door.close();
  assert.equal((await Promise.all(last.map(answer => answer.catch(({code}) => code)))).at(-1), 'missing-key');
  assert.throws(() => door.workingDays('2019-12-20', 15), {code: 'wrong-value'});
  assert.throws(() => door.answer('{}'), {code: 'wrong-value'});
  await assert.rejects(door.answerAsync('{}'), {code: 'wrong-value'});
}
later().catch(error => {
  console.error(error);
  process.exitCode = 1;
});
