// SPDX-License-Identifier: LGPL-2.1-or-later
// What the compiler lets a caller write, and what it does not. It is never run.
import {open, version, SafeguardError, type LevelOfNeed, type Ruling} from 'libsafeguard';

const door = open({packs: ['ours.yaml']});
const ruling: Ruling<LevelOfNeed> = door.assess('stockport', {present: new Set(['significant-harm'])}, {explain: true});
const level: number | undefined = ruling.result.level?.number;
const due: string | null = door.due('rapid review', new Date(), {policy: 'stockport'}).due;
const next: string = door.workingDays(Temporal.Now.plainDateISO(), 1);
door.assess('leeds', {date: Temporal.Now.zonedDateTimeISO()}, {at: Temporal.Now.instant(), on: Temporal.Now.plainDateTimeISO()});
// @ts-expect-error: a duration is not a date
door.workingDays(Temporal.Duration.from('P1D'), 1);
{
  using closing = open();
}
const text: string = door.answer('{}');
const later: Promise<{pence: bigint}> = door.answerAsync({'safeguard-request': 1, verb: 'fund-shares', input: {pence: 1n}});

const drawn: string | undefined = door.incident('stockport', {}, {svg: true, lapsed: false, 'known-on': '2019-10-01'}).svg;
const asked: string[] = ruling.questions.map(({fact, ask}) => ask ?? fact);
const says: string | undefined = ruling.lapsed?.says;

const questions: string[] = door.form('stockport', 'contact', {present: ['neglect']}).questions.map(({ask}) => ask);
const headline: string = ruling.summary.headline;

const late: (number | undefined)[] = door.caseload([{name: 'census.xml', data: new Uint8Array()}], {rows: 20})
  .overdue.rows.map(({days_late}) => days_late);

export const owed: Promise<(string | null)[]> = door.reportAsync([], {year: '2025-26', returns: ['annex-a.xlsx']})
  .then(({missing}) => missing.map(({owed_by}) => owed_by));

// @ts-expect-error: the returns are among the files, and are named
door.report([], {returns: [new Uint8Array()]});
// @ts-expect-error: a file has a name
door.caseload([new Uint8Array()]);
// @ts-expect-error: a form is about a contact or an incident
door.form('stockport', 'journey');
// @ts-expect-error: no source may say by when
ruling.result.duty?.by.length;
// @ts-expect-error: no rule may be met, and then there is no level
ruling.result.level.name;
// @ts-expect-error: a list of facts
door.assess('stockport', {present: 1});
// @ts-expect-error: a number of days
door.workingDays('2019-12-20', '15');
// @ts-expect-error: a request has a verb
door.answer({'safeguard-request': 1});

export const used = {level, due, text, later, drawn, asked, says, version, questions, headline, late};
export const codeOf = (error: unknown): string | null => error instanceof SafeguardError ? error.code : null;

import {Area} from 'libsafeguard';

export async function listDue(): Promise<string[]> {
  const area: Area = await Area.open('leeds', {now: new Date()});
  area.findLevel(['neglect'], ['immediate-danger'], 7).level satisfies number | null;
  const incident = area.create('incident', 'r-1');
  const aware = incident.add('authority-aware', {at: '2026-12-12', by: 'local-authority'});
  incident.correct(aware, 'Wrong date entered', {at: '2026-12-21'});
  const result = area.load(JSON.stringify(incident)).evaluate();
  area.importRecord('incident', incident.events);
  area.create('incident').sync([{id: 1, type: 'authority-aware', at: '2026-12-21'}], {liveFrom: '2026-12-01'});
  area.listDue([incident], {owner: 'police'});
  area.listDue([incident], {by: 'team'}).rows.map(row => row.last_seen);
  // @ts-expect-error: a list has one owner
  area.listDue([incident], {owner: ['police']});
  // @ts-expect-error: there is no such kind
  area.create('worry');
  // @ts-expect-error: there is no such state
  result.due.filter(clock => clock.stateId === 'overdeu');
  return result.due.map(clock => `${clock.name} ${clock.due} ${clock.overdue} ${result.concern?.level?.name}`);
}

import {Funding, Governance, Reviews} from 'libsafeguard';

export function useHandles(area: Area): void {
  new Reviews(area).ask([{type: 'authority-aware', at: '2027-01-04'}], new Date()).notification?.dueText satisfies string | null | undefined;
  new Funding(area).start().importExtract('bank.yaml', new Uint8Array()).added satisfies string[];
  new Governance(area).start(null, 'k-1', 'risk');
  // @ts-expect-error: a concern is not part of governance
  new Governance(area).ask([], null, 'concern');
  // @ts-expect-error: an event needs its type
  new Reviews(area).ask([{at: '2027-01-04'}]);
}
