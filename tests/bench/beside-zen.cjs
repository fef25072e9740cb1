// SPDX-License-Identifier: LGPL-2.1-or-later
'use strict';
// The part of beside-zen.py that runs in Node.js. It reads a job as JSON, and prints seconds of CPU time.
const assert = require('node:assert/strict');
const {readFileSync} = require('node:fs');

const BATCH_SIZE = 100;

const {Area} = require(process.argv[2]);

async function seconds(work) {
  const before = process.cpuUsage();
  await work();
  return Object.values(process.cpuUsage(before)).reduce((sum, part) => sum + part) / 1e6;
}

/** The jobs take turns, so that they meet the same load. The first round includes the work of Node.js's compiler. */
async function timeRounds(jobs, nRounds) {
  const times = {};
  for (let round = 0; round < nRounds; round++) {
    for (const [name, work] of Object.entries(jobs).filter(([, job]) => job))
      (times[name] ??= []).push(await seconds(work));
  }
  return times;
}

/** Returns null if the package is not installed. */
function findPackage(name) {
  try {
    return require(name);
  } catch (error) {
    if (error.code !== 'MODULE_NOT_FOUND')
      throw error;
    return null;
  }
}

/** One rule for each fact, which gives a level. It is null if json-rules-engine is not installed. */
function makeEngine(facts) {
  const library = findPackage('json-rules-engine');
  return library && new library.Engine(facts.map((fact, i) => ({
    conditions: {all: [{fact: fact.replaceAll('-', '_'), operator: 'equal', value: true}]},
    event: {type: 'level', params: {level: 4 - Math.floor(i / 10)}},
  })), {allowUndefinedFacts: true});
}

/** The same as a decision table, which stops at its first match. It is null if ZEN is not installed. */
function makeDecision(facts) {
  const zen = findPackage('@gorules/zen-engine');
  if (zen === null)
    return null;
  const column = name => ({id: name, name, field: name.replaceAll('-', '_')});
  const node = (type, content) => ({id: type, name: type, type, content, position: {x: 0, y: 0}});
  const blank = Object.fromEntries(facts.map(fact => [fact, '']));
  const nodes = [node('inputNode'), node('decisionTableNode', {
    hitPolicy: 'first', inputs: facts.map(column), outputs: [column('level')],
    rules: facts.map((fact, i) => ({...blank, _id: fact, [fact]: 'true', level: `${4 - Math.floor(i / 10)}`})),
  }), node('outputNode')];
  const edges = nodes.slice(1).map((to, i) => ({id: `edge-${i}`, sourceId: nodes[i].id, targetId: to.id}));
  return new zen.ZenEngine().createDecision(Buffer.from(JSON.stringify({nodes, edges})));
}

async function timeConcerns(facts, cases, nRounds) {
  const area = await Area.open('leeds');
  const decision = makeDecision(facts);
  const engine = makeEngine(facts);
  const forms = cases.map(({present, absent, age}) =>
    Object.fromEntries([...present.map(fact => [fact, true]), ...absent.map(fact => [fact, false]), ['age', age]]));
  const rows = forms.map(form =>
    Object.fromEntries(Object.entries(form).map(([key, value]) => [key.replaceAll('-', '_'), value])));
  return timeRounds({
    'ZEN': decision && (async () => {
      for (const row of rows)
        assert.ok((await decision.evaluate(row)).result.level);
    }),
    'ZEN in batches': decision && (async () => {
      for (let first = 0; first < rows.length; first += BATCH_SIZE)
        await Promise.all(rows.slice(first, first + BATCH_SIZE).map(row => decision.evaluate(row)));
    }),
    'json-rules-engine': engine && (async () => {
      for (const [i, row] of rows.entries())
        assert.equal((await engine.run(row)).events.length, cases[i].present.length);
    }),
    'the level, Node.js': () => {
      for (const {present, absent, age} of cases)
        assert.ok(area.findLevel(present, absent, age).danger);
    },
    'the headline, Node.js': () => {
      for (const form of forms) {
        const concern = area.create('concern');
        concern.add('facts', form);
        assert.ok(concern.evaluate().summary.headline);
      }
    },
  }, nRounds);
}

async function timeFund(n) {
  const area = await Area.open('leeds', {now: '2026-12-01'});
  const fund = area.create('fund');
  return [await seconds(() => {
    for (let i = 0; i < n; i++)
      fund.add('received', {at: '2026-10-01', from: 'health', pence: 1});
  }), await seconds(() => assert.equal(area.load(JSON.stringify(fund)).evaluate().fund.incomeTotal, n))];
}

const {facts, cases, nRounds, fund} = JSON.parse(readFileSync(0, 'utf8'));
(fund ? timeFund(fund) : timeConcerns(facts, cases, nRounds)).then(times => console.log(JSON.stringify(times)));
