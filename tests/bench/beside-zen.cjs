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

/** The first run lets the compiler of Node.js settle. */
async function secondsWhenWarm(work) {
  await work();
  return seconds(work);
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
    event: {type: 'level', params: {level: i % 4 + 1}},
  })));
}

/** The same as a decision table. It is null if ZEN is not installed. */
function makeDecision(facts) {
  const zen = findPackage('@gorules/zen-engine');
  if (zen === null)
    return null;
  const column = name => ({id: name, name, field: name.replaceAll('-', '_')});
  const node = (type, content) => ({id: type, name: type, type, content, position: {x: 0, y: 0}});
  const blank = Object.fromEntries(facts.map(fact => [fact, '']));
  const nodes = [node('inputNode'), node('decisionTableNode', {
    hitPolicy: 'collect', inputs: facts.map(column), outputs: [column('level')],
    rules: facts.map((fact, i) => ({...blank, _id: fact, [fact]: 'true', level: `${i % 4 + 1}`})),
  }), node('outputNode')];
  const edges = nodes.slice(1).map((to, i) => ({id: `edge-${i}`, sourceId: nodes[i].id, targetId: to.id}));
  return new zen.ZenEngine().createDecision(Buffer.from(JSON.stringify({nodes, edges})));
}

async function timeConcerns(facts, cases) {
  const area = await Area.open('kent');
  const decision = makeDecision(facts);
  const engine = makeEngine(facts);
  const rows = cases.map(one => Object.fromEntries(facts.map(fact => [fact.replaceAll('-', '_'), fact in one])));
  const present = cases.map(one => Object.keys(one));
  return {
    'ZEN': decision ? await secondsWhenWarm(async () => {
      for (const [i, row] of rows.entries())
        assert.equal((await decision.evaluate(row)).result.length, Object.keys(cases[i]).length);
    }) : undefined,
    'ZEN in batches': decision ? await secondsWhenWarm(async () => {
      for (let first = 0; first < rows.length; first += BATCH_SIZE)
        await Promise.all(rows.slice(first, first + BATCH_SIZE).map(row => decision.evaluate(row)));
    }) : undefined,
    'json-rules-engine': engine ? await secondsWhenWarm(async () => {
      for (const [i, row] of rows.entries())
        assert.equal((await engine.run(row)).events.length, Object.keys(cases[i]).length);
    }) : undefined,
    'the level, Node.js': await secondsWhenWarm(() => {
      for (const ids of present)
        assert.ok(area.findLevel(ids).danger);
    }),
    'the headline, Node.js': await secondsWhenWarm(() => {
      for (const one of cases) {
        const concern = area.create('concern');
        concern.add('facts', one);
        assert.ok(concern.evaluate().summary.headline);
      }
    }),
  };
}

async function timeFund(n) {
  const area = await Area.open('leeds', {now: '2026-12-01'});
  const fund = area.create('fund');
  return [await seconds(() => {
    for (let i = 0; i < n; i++)
      fund.add('received', {at: '2026-10-01', from: 'health', pence: 1});
  }), await seconds(() => assert.equal(area.load(JSON.stringify(fund)).evaluate().fund.incomeTotal, n))];
}

const {facts, cases, fund} = JSON.parse(readFileSync(0, 'utf8'));
(fund ? timeFund(fund) : timeConcerns(facts, cases)).then(times => console.log(JSON.stringify(times)));
