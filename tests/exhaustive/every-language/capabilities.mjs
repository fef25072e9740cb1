// SPDX-License-Identifier: LGPL-2.1-or-later
// Uses each capability in test_capabilities.py, in GJS or Node.js. Usage: capabilities.mjs MODULE
/* global ARGV, print */
const isGjs = typeof ARGV !== 'undefined';
const [library] = isGjs ? ARGV : process.argv.slice(2);
const loaded = await import(library), Safeguard = isGjs ? loaded.default : loaded;
const [area, kent, stockport] = await Promise.all(['leeds', 'kent', 'stockport']
  .map(name => Safeguard.Area.open(name, {now: '2026-11-09T08:00'})));
const thresholds = new Safeguard.Thresholds(area);
const ROWS = [{id: 'e1', type: 'referral-received', at: '2026-08-03'}];

function makeCase(change) {
  const record = area.create('concern', 'c-1');
  record.add('referral-received', {at: '2026-08-03'});
  change?.(record);
  return record;
}

const findDue = record => (record.evaluate?.() ?? record).checklist.find(item => item.id === 'assessment').due;
const fed = area.create('concern', 'c-1'), other = area.create('concern', 'c-2'), meeting = area.create('meeting', 'm-1');
const fund = stockport.create('fund', 'f-1');
fed.sync(ROWS, {'live-from': '2026-08-01'});
other.add('facts', {'record-keeper': 'social-worker'});
other.updateFrom(makeCase(), 'same-child');
meeting.add('opened', {at: '2026-08-03', body: 'executive'});
fund.importExtract('bank.yaml', 'april.csv');
makeCase().save('c-1.json');
const {duty} = (isGjs ? thresholds : area).findLevel(['significant-harm'], null, 7);
const caseload = isGjs ? Safeguard.Caseload.read(['census.xml'], null, null, 'leeds')
  : area.caseload([{name: 'census.xml', data: process.getBuiltinModule('fs').readFileSync('census.xml')}]);

(isGjs ? print : console.log)(JSON.stringify({
  'evaluate': findDue(makeCase()),
  'ask': findDue(thresholds.ask(ROWS)),
  'start': findDue(thresholds.start(ROWS)),
  'correct': findDue(makeCase(record => record.correct('e1', 'Wrong', {at: '2026-08-04'}))),
  'retract': makeCase(record => record.retract('e1', 'Wrong')).revision,
  'erase': makeCase(record => record.erase('e1', 'Wrong')).revision,
  'store': findDue(area.load(makeCase().toJson())),
  'save': findDue(area.loadFile('c-1.json')),
  'import': findDue(area.importRecord('concern', ROWS)),
  'transfer': kent.transfer(makeCase()).revision,
  'update': other.revision,
  'describe': other.describe('referral-received').title,
  'document': new TextDecoder().decode(makeCase().document('record', 'html')).includes('c-1') && 'has the id',
  'extra': makeCase(record => record.setExtra('x-n', 7)).findExtra('x-n'),
  'sync': findDue(fed),
  'typed copy': findDue(fed.toTyped()),
  'arrangements': area.arrangements().levels.length,
  'list': area.listDue([makeCase()]).summary.headline,
  'extract': fund.revision,
  'year': area.year([meeting]) && 'made',
  'report': area.report([meeting], {year: '2025-26'}).summary.headline,
  'board paper': area.report([meeting], {period: '2026-27 Q2'}).summary.headline,
  'caseload': caseload && 'made',
  'level': duty.id ?? duty,
  'sync a folder': area.syncFolder('rows.csv', 'cases', {liveFrom: '2026-08-01'}).created,
  'teams': area.listDue('cases', {by: 'team'}).teams[0].team,
}));
