// SPDX-License-Identifier: LGPL-2.1-or-later
'use strict';
// Areas, records and results in Node.js. The argument is the folder of the package.
const assert = require('node:assert/strict');
const fs = require('node:fs');
const os = require('node:os');
const path = require('node:path');
const {test} = require('node:test');

const {Area} = require(process.argv[2]);
const opened = Area.open('leeds', {now: '2026-12-22T09:00'});
const PENNY = {at: '2026-10-01', from: 'health', pence: 1};

async function incident() {
  const record = (await opened).create('incident', 'r-1');
  record.add('authority-aware', {at: '2026-12-01', by: 'local-authority', 'x-ward': 'north'});
  record.add('facts', {'child-seriously-harmed': true, 'abuse-or-neglect-known-or-suspected': true, 'in-area': true});
  return record;
}

test('an imported plan is transferred', async () => {
  const record = (await opened).importRecord('concern', [{type: 'imported', at: '2026-11-02', stage: 'child-protection-plan'}]);
  const moved = (await Area.open('kent', {now: '2026-12-22T09:00'})).transfer(record, {at: '2026-12-01'});
  assert.deepEqual(moved.evaluate().due.map(clock => clock.dueText), ['2026-11-16', '2026-12-22', '2027-02-02']);
});

test('a record is updated from another', async () => {
  const area = await opened;
  const ours = area.create('concern'), theirs = area.create('concern');
  ours.add('facts', {'record-keeper': 'social-worker'});
  theirs.add('neglect');
  const table = ours.updateFrom(theirs, 'sibling', {recordedBy: 'u-1', accept: ['e1']});
  assert.deepEqual([table.rows[0].outcome, ours.revision], ['added', 2]);
  assert.throws(() => ours.updateFrom(theirs), {code: 'wrong-value'});
});

test('a record is fed', async () => {
  const record = (await opened).create('concern');
  const rows = [{id: 7, type: 'child-seen', at: new Date('2026-06-01T00:00:00Z'), abuse: null}, {id: 8n, type: 'child-seen', at: new Date('soon')}];
  assert.deepEqual(record.sync(rows, {liveFrom: '2026-06-01'}).rows.map(row => row.outcome), ['added', 'rejected']);
  assert.deepEqual(record.currentEvents.map(event => event.at), ['2026-06-01']);
  assert.deepEqual(record.sync([], {accept: ['8']}).rows.map(row => row.outcome), ['to-decide', 'retracted']);
  assert.throws(() => record.add('neglect'), {code: 'other-source'});
});

test('a folder is synced, and a fed record is copied to a typed one', async () => {
  const area = await opened;
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'safeguard-'));
  try {
    const [file, cases] = ['rows.csv', 'cases'].map(name => path.join(folder, name));
    const options = {kind: 'concern', liveFrom: new Date('2026-06-01T12:00:00Z'), notHeld: ['step-done']};
    fs.writeFileSync(file, 'record,id,type,at\nc1,1,immediate-danger,2026-06-02\n');
    assert.throws(() => area.syncFolder(file, cases, {kind: 'concern'}), error => error.danger !== null);
    assert.deepEqual([area.syncFolder(file, cases, {...options, dryRun: true}).created, fs.existsSync(cases)], [1, false]);
    assert.deepEqual(area.syncFolder(file, cases, options).in_danger, ['c1']);
    assert.throws(() => area.syncFolder(file, cases, {draftCodes: true}), /only a folder of tables has codes/);
    const typed = area.loadFile(path.join(cases, 'c1.json')).toTyped();
    assert.equal(typed.evaluate().summary.danger, true);
    typed.add('immediate-danger-ended');
    assert.equal(typed.evaluate().summary.danger, false);
  } finally {
    fs.rmSync(folder, {recursive: true});
  }
});

test('a result does not change with its record', async () => {
  const record = await incident();
  const result = record.evaluate();
  record.correct('e1', 'Wrong date entered', {at: '2026-12-21'});
  const [clock] = result.due;
  assert.deepEqual([clock.due, clock.overdue, clock.state, clock.stateId], ['2026-12-08', true, 'overdue', 'overdue']);
  assert.equal(record.evaluate().due[0].due, '2026-12-30');
  assert.ok(String(result.summary).includes(result.summary.headline.slice(0, 20)));
});

test('short records can be changed and read in any order', async () => {
  const area = await opened;
  const funds = Array.from({length: 12}, (_, n) => {
    const fund = area.create('fund');
    fund.add('received', {...PENNY, pence: n + 1});
    return fund;
  });
  const before = funds.map(fund => fund.evaluate());
  for (const fund of funds) {
    fund.add('received', PENNY);
    assert.throws(() => fund.add('received', {...PENNY, pence: 'many'}), {code: 'wrong-type', path: 'pence'});
  }
  assert.deepEqual(funds.map((fund, n) => [before[n].fund.incomeTotal, fund.evaluate().fund.incomeTotal]),
    funds.map((_, n) => [n + 1, n + 2]));
});

test('a rejected event reports danger that the record has, and an earlier summary stays whole', async () => {
  const record = (await opened).create('concern');
  const event = record.add('facts', {'immediate-danger': true});
  assert.throws(() => record.add('facts', {at: '2026-02-30'}), error => error.danger.fact === 'immediate-danger');
  const {summary} = record.evaluate(), whole = JSON.parse(record.evaluate().toJson()).summary;
  record.erase(event, 'Wrong record');
  assert.deepEqual([summary.why, summary.rule, summary.notices], [whole.why, whole.rule, whole.notices]);
});

test('a set of events is imported exactly', async () => {
  const area = await opened, record = area.create('concern');
  record.add('facts', {'neglect': true, 'x-key': 2n ** 60n});
  assert.match(area.importRecord('concern', new Set(record.events)).toJson(), /"x-key":1152921504606846976\b/);
});

test('text that looks like a column stays text, whether or not the result is kept', async () => {
  const record = await incident();
  const what = '"],"state":["done"]},"kept" é \\';
  record.add('action-agreed', {action: 'A1', what, owner: 'police', due: '2026-12-31'});
  const results = Array.from({length: 12}, () => record.evaluate());
  assert.ok(results[11].checklist.some(item => item.toDoLabel.includes(what)));
  assert.deepEqual(results[11].checklist.map(item => [item.id, item.state]),
    JSON.parse(results[11].toBriefJson()).checklist.map(item => [item.id, item.state]));
  assert.equal(JSON.stringify(results[11].checklist), JSON.stringify(results[0].checklist));
});

test('a result lists its changes, and the time of the next', async () => {
  const record = await incident(), earlier = record.evaluate();
  record.correct('e1', 'Wrong date entered', {at: '2026-12-21'});
  const result = record.evaluate();
  assert.deepEqual(result.nextChange, new Date('2026-12-30T00:00Z'));
  for (const given of [earlier, earlier.toBriefJson(), JSON.parse(earlier.toBriefJson())]) {
    assert.deepEqual(result.changesSince(given).filter(one => one.checklistId === 'notification-sent').map(one => [one.kind, one.after]),
      [['state', 'due'], ['moved', '2026-12-30']]);
  }
  for (const wrong of [undefined, null, 3, record])
    assert.throws(() => result.changesSince(wrong), {code: 'wrong-type'});
});

test('details can be read after the library has dropped the result', async () => {
  const record = await incident();
  const results = Array.from({length: 12}, () => record.evaluate());
  const lists = results.map(result => result.nextSteps);
  const expected = JSON.parse(results[11].toJson()).result.next_steps.map(step => [step.schema, step.citations.length]);
  for (const steps of lists.reverse())
    assert.deepEqual(steps.map(step => [step.schema, step.citations.length]), expected);
});

test('each view names its checklist item', async () => {
  const result = (await incident()).evaluate();
  const item = result.checklist.find(({id}) => id === 'notification-sent');
  assert.deepEqual([result.status, item.urgency, item.endedBy], ['open', 'today', null]);
  for (const view of [result.due, result.nextSteps, result.summary.shownSteps])
    assert.ok(view.some(entry => entry.checklistId === item.id));
});

test('each new record has its own id', async () => {
  const area = await opened;
  const records = [1, 2, 3].map(() => area.create('fund'));
  assert.deepEqual(records.map(record => area.load(record.toJson()).id), records.map(record => record.id));
  assert.equal(new Set(records.map(record => record.id)).size, 3);
});

test('toJSON() writes ids', async () => {
  const record = await incident();
  const result = record.evaluate();
  const written = JSON.parse(JSON.stringify({record, result, clock: result.due[0], events: record.events}));
  assert.deepEqual(written.record, JSON.parse(record.toJson()));
  assert.deepEqual(written.events, written.record.events);
  assert.deepEqual([written.clock.state, written.clock.due], ['overdue', '2026-12-08']);
  assert.equal(written.result.result.incident.result.notifiable, result.incident.notifiable);
});

test('null removes a field, and steps have schemas', async () => {
  const record = await incident();
  record.correct('e1', 'Not known', {'x-ward': null});
  assert.deepEqual(record.currentEvents.map(event => [event.id, event.toJSON()['x-ward']]), [['e1', undefined], ['e2', undefined]]);
  const [step] = record.evaluate().nextSteps;
  assert.deepEqual(step.schema.properties.at, record.describe(step.act).properties.at);
});

test('an import keeps your own values, and bytes are not a record', async () => {
  const record = await incident();
  record.add('partners-aware', {'x-none': [null], 'x-long': 2n ** 70n});
  assert.equal(record.area.importRecord('incident', record.events).events[2].payload, `{"x-none":[null],"x-long":${2n ** 70n}}`);
  assert.throws(() => record.area.load(Buffer.from(record.toJson())), {code: 'wrong-type'});
});

test('errors name the field, and show danger', async () => {
  await assert.rejects(Area.open('leedz'), {code: 'unknown-area'});
  await assert.rejects(Area.open('leeds', {pack: 'ours.yaml'}), {code: 'unknown-key'});
  await assert.rejects(Area.open('leeds', {packs_version: '1999.01.01'}), {name: 'SafeguardError'});
  const concern = (await opened).create('concern');
  for (const at of ['2026-02-30', new Date(NaN)]) {
    assert.throws(() => concern.add('note', {at, text: 'the baby is not breathing'}),
      error => error.path === 'at' && error.danger.fact === 'immediate-danger');
    assert.throws(() => concern.add('immediate-danger', {at}), error => error.danger.fact === 'immediate-danger');
  }
  assert.equal(concern.revision, 0);
});

test('no amount is rounded', async () => {
  const area = await opened;
  const fund = area.create('fund');
  assert.throws(() => fund.add('received', {...PENNY, pence: 2 ** 53 + 2}), {code: 'out-of-range', path: 'pence'});
  assert.throws(() => fund.add('received', {...PENNY, pence: 12.5}), {code: 'wrong-type', path: 'pence'});
  fund.add('received', PENNY);
  assert.equal(fund.evaluate().fund.income[0].pence, 1);
  fund.add('received', {...PENNY, pence: 2n ** 53n + 2n});
  assert.equal(area.load(fund.toJson()).evaluate().fund.incomeTotal, 2n ** 53n + 3n);
  if (JSON.rawJSON)
    assert.equal(JSON.stringify(fund), fund.toJson());
  else
    assert.throws(() => JSON.stringify(fund), {code: 'out-of-range'});
});

test('long records are sent again when the library has dropped them', async () => {
  const area = await opened;
  const fund = area.create('fund');
  for (let i = 0; i < 30; i++)
    fund.add('received', PENNY);
  const before = fund.evaluate();
  for (let i = 0; i < 70; i++)
    area.load(fund.toJson());
  fund.add('received', PENNY);
  assert.deepEqual([before.fund.incomeTotal, fund.evaluate().fund.incomeTotal], [30, 31]);
});

test('a record gives its documents', async () => {
  const meeting = (await opened).create('meeting');
  meeting.add('opened', {at: '2026-12-15', body: 'executive'});
  const [info] = meeting.evaluate().documents;
  const page = options => Buffer.from(meeting.document(info.name, 'html', options)).toString();
  assert.deepEqual([info.name, info.to, info.toName, info.confidential], ['minutes', null, null, true]);
  assert.equal(String.fromCharCode(...meeting.document('minutes').subarray(0, 2)), 'PK');
  assert.deepEqual([page(), page({at: '2026-12-14'})].map(text => text.includes('15 December 2026')), [true, false]);
  assert.throws(() => page({to: 'police'}), {code: 'wrong-value', path: 'to'});
});

test('a record can be larger than a request', async () => {
  const area = await opened;
  const fund = area.create('fund');
  for (let i = 0; i < 10; i++)
    fund.add('received', {...PENNY, 'x-text': 'a'.repeat(900000)});
  assert.equal(area.load(JSON.stringify(fund)).evaluate().fund.incomeTotal, 10);
});

test('an object is read or rejected', async () => {
  const record = (await opened).create('incident');
  const pairs = [['agencies', 'police'], ['agencies', 'health']];
  const form = new global.FormData();
  pairs.forEach(pair => form.append(...pair));
  const foreign = require('node:vm').runInNewContext('new Map([["agencies", new Set(["police", "health"])]])');
  class Request {
    get agencies() {
      return ['police', 'health'];
    }
  }
  for (const fields of [form, new URLSearchParams(pairs), foreign, new Request(), Object.create({agencies: ['police', 'health']})]) {
    record.add('information-requested', fields);
    assert.deepEqual(record.events.at(-1).toJSON().agencies, ['police', 'health']);
  }
  for (const fields of [Promise.resolve({}), new Set(), new WeakMap(), pairs.values(), new class {}(), {'x-file': new global.Blob(['a'])},
    new URLSearchParams('in-area=yes&in-area=no'), {at: require('node:vm').runInNewContext('new Date(NaN)')}])
    assert.throws(() => record.add('facts', fields), {code: 'wrong-type'});
  assert.throws(() => record.evaluate(new Map([['when', '2026-12-01']])), {code: 'unknown-key'});
  record.add('authority-aware', {at: new Date('2026-07-01T23:00Z')});
  assert.equal(record.events.at(-1).at, '2026-07-02');
});

test('the level alone', async () => {
  const area = await Area.open('rutland');
  assert.deepEqual(area.findLevel(['significant-harm'], ['immediate-danger'], 7), {danger: 'no', duty: 'section-47',
    level: 4, name: 'Child protection', suggested: true, suggestedLevel: null, suggestedName: null});
  assert.equal(area.findLevel(['immediate-danger']).danger, 'yes');
  assert.throws(() => area.findLevel(), {code: 'missing-key'});
  assert.throws(() => area.findLevel(['nelgect']), {code: 'unknown-fact'});
  assert.throws(() => area.findLevel(['immediate-danger'], null, NaN), error => Boolean(error.danger));
});

test('arrangements', async () => {
  const rules = (await Area.open('stockport')).arrangements({on: '2019-10-01'});
  const written = JSON.parse(JSON.stringify(rules));
  assert.deepEqual([written.basis, written.levels.length, written.bodies[0].members[0].agency], ['local', 4, 'health']);
  assert.equal(rules.reviewSteps[0].timescales[0].limit, '5 working days');
  assert.equal(rules.may('executive', 'sign-off', 'action-plan').may, 'yes');
  assert.equal(rules.search('practice week')[0].id, 'practice-week');
  assert.throws(() => rules.search(' '), {code: 'wrong-value'});
  assert.equal((await opened).arrangements().councils[0].id, 'leeds');
});

test('the year and the report', async () => {
  const area = await opened;
  const record = area.create('meeting', 'M1');
  record.add('opened', {at: '2026-11-02', body: 'executive'});
  record.add('action-agreed', {at: '2026-11-02', action: 'A1', what: 'Write the plan', due: '2026-12-01'});
  assert.equal(area.year([record]).actions.late_days['M1/A1'], 21);
  assert.equal(area.year([record], {on: '2026-12-01'}).actions.late, 0);
  assert.equal(area.report([record]).tables.actions_by_source.rows[0].raised, 1);
  assert.equal(area.report([record], {period: '2026-27 Q3'}).tables.overdue_actions.rows[0].current, 1);
  const list = Buffer.from('Child ID,Assessment start date,Assessment completion date\n1,01/06/2026,\n');
  assert.equal(area.caseload([{name: 'a.csv', data: list}], {year: '2026-12-01'}).overdue.rows.length, 1);
  assert.throws(() => area.year(record), {code: 'wrong-type'});
});

test('a report has amounts that a double cannot hold exactly', async () => {
  const area = await opened;
  for (const pence of [380, 7, 110, 999, 123456]) {
    const fund = area.create('fund', 'F1');
    fund.add('received', {at: '2026-12-01', heading: 'other-income', pence});
    const report = JSON.stringify(area.report([fund], {year: '2026-27'}), (_, value) => typeof value === 'bigint' ? `${value}` : value);
    assert.ok(report.includes(`"other_income":${pence / 100},`), `${pence}`);
  }
});

test('the list of what is due', async () => {
  const area = await opened, record = await incident();
  const due = area.listDue(record);
  // Five working days after Tuesday 1 December.
  const row = [...due].find(one => one.checklist_id === 'notification-sent' && one.state === 'overdue');
  assert.deepEqual([row.record, row.due, row.days_late, due.nRecords, due.incomplete], ['r-1', '2026-12-08', 14, 1, false]);
  assert.equal(due.toCsv().trim().split('\n').length, due.rows.length + 1);
  assert.ok(area.listDue([record], {at: '2026-12-02'}).rows.every(one => one.state !== 'overdue'));
  assert.ok(area.listDue([record, {name: 'a.json', data: new Uint8Array([123])}, '/nonexistent/b.json']).incomplete);
  assert.deepEqual(area.listDue(record.toJson()).rows, due.rows);
  assert.equal(area.listDue([]).nRecords, 0);
  assert.deepEqual([row.path, area.listDue([record, '/nonexistent/b.json']).rows.find(one => one.state === 'unreadable').path],
    [null, '/nonexistent/b.json']);
  assert.throws(() => area.listDue('/nonexistent/b.json'), {code: 'file-unreadable'});
  assert.throws(() => area.listDue('{2024} cases'), {code: 'file-unreadable'});
  assert.throws(() => area.listDue([7]), {code: 'wrong-type'});
});

test('the list by team', async () => {
  const area = await opened, record = await incident();
  record.setExtra('x-team', 'North');
  const due = area.listDue(record, {by: 'team'});
  const row = due.rows.find(one => one.checklist_id === 'notification-sent');
  assert.deepEqual([row.team, row.worker, row.days_late, due.outOfDate, due.notChecked], ['North', null, 14, null, null]);
  assert.deepEqual(due.teams.map(one => [one.team, one.children[0].record]), [['North', 'r-1']]);
  assert.throws(() => area.listDue(record, {by: 'worker'}), {code: 'wrong-value'});
  assert.throws(() => area.listDue(record, {by: 7}), {code: 'wrong-type'});
});

test('a missing list of fields erases nothing, and only a null date means now', async () => {
  const record = await incident(), before = record.toJson();
  for (const only of [undefined, null, NaN]) {
    for (const fields of [{only}, new Map([['only', only]])])
      assert.throws(() => record.erase('e1', 'Names a neighbour', fields), error => /only$/.test(error.path));
  }
  assert.throws(() => record.add('notification-sent', {at: ''}), {code: 'missing-key', path: 'at'});
  assert.equal(record.toJson(), before);
  const id = record.add('notification-sent', {at: null});
  record.erase(id, 'Wrong child', {'recorded-by': undefined, 'x-own': undefined});
  assert.equal(JSON.parse(record.toJson()).events.at(-1).erases, id);
});

test('erasing changes the record, but not its own members or an earlier result', async () => {
  const record = await incident();
  const own = {tags: [], team: null};
  const earlier = record.evaluate();
  record.setExtra('x-own', own);
  record.erase('e1', 'Wrong child');
  assert.deepEqual([record.toJson().includes('north'), record.findExtra('x-own'), record.findExtra('x-other')], [false, own, null]);
  assert.ok(earlier.due.some(clock => clock.id === 'notify-panel'));
});
