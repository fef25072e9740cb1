// SPDX-License-Identifier: LGPL-2.1-or-later
// What the package for pages does otherwise than that for Node.js, whose door it has: opening, packs, and how it ends.
import assert from 'node:assert/strict';
import {readFile} from 'node:fs/promises';

const {open, version, Door, SafeguardError} = await import(process.argv[2]);
const day = {'safeguard-request': 1, verb: 'working-days', date: '2019-12-20', days: 15};

// Nothing answers before the module is loaded, and that is told.
assert.throws(() => new Door(), /not loaded yet/);

for (const [code, options] of [
  ['wrong-type', {worker: 'worker.mjs'}], ['wrong-type', 'packs'], ['wrong-type', null], ['unknown-key', {pack: {}}], ['wrong-type', {packs: 'ours.yaml'}],
  ['wrong-type', {packs: ['ours.yaml']}], ['wrong-type', {packs: null}], ['wrong-type', {packs: {'ours.yaml': 1}}],
  ['wrong-type', {packs: {'ours.yaml': 'ours'}}],
])
  await assert.rejects(open(options), error => error instanceof SafeguardError && error.code === code, JSON.stringify(options));

const [door, other] = await Promise.all([open(), open()]);
assert.equal(door.answer({'safeguard-request': 1, verb: 'policy-list'}).library_version, version);
assert.match(door.answer({'safeguard-request': 1, verb: 'policy-list'}).packs_version, /^\d{4}\.\d\d\.\d\d$/);
assert.equal(door.workingDays('2019-12-20', 15), '2020-01-15');
assert.equal((await door.answerAsync(day)).date, '2020-01-15');
assert.throws(() => door.assess('leeds', {present: ['in danger'], hair: 'red'}),
  error => error.code === 'unknown-key' && error.danger.says.includes('999'));
assert.equal(door.answer({'safeguard-request': 1, verb: 'fund-shares', input: {pence: 9007199254740993n, proportions: {health: 1}}})
  .shares[0].pence, 9007199254740993n);


const data = new Uint8Array(await readFile(new URL('../../examples/files/census.xml', import.meta.url)));
const read = [];
const caseload = door.caseload([{name: 'census.xml', data}], {progress: (...bytes) => read.push(bytes)});
assert.ok(caseload.children > 0);
assert.deepEqual(read.at(-1), [data.length, data.length]);
assert.deepEqual(await door.caseloadAsync([{name: 'census.xml', data}]), caseload);
await assert.rejects(door.caseloadAsync([{name: 'census.xml', data}], {signal: AbortSignal.abort()}), {code: 'stopped'});
const actions = new TextEncoder().encode('Ref,Action,Owner,Raised,Due\nA1,Plan,Police,01/09/2023,31/10/2023\n');
const ofReport = [[{name: 'Actions.csv', data: actions}, {name: 'census.xml', data}], {year: '2023-24', on: '2024-04-14'}];
const report = await door.reportAsync(...ofReport);
assert.deepEqual(report, door.report(...ofReport));
assert.equal(report.tables.returns_in_full.rows.find(({what}) => what === 'Referrals').this_year, 10);
assert.throws(() => door.caseload('census.xml'), {code: 'wrong-type'});

door.close();
assert.throws(() => door.answer(day), {code: 'wrong-value'});
await assert.rejects(door.answerAsync(day), {code: 'wrong-value'});
assert.equal(other.answer(day).date, '2020-01-15');
