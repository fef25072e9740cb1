// SPDX-License-Identifier: LGPL-2.1-or-later
// What the compiler lets a caller write, and what it does not. It is never run.
import {open, Door, SafeguardError, version, type Caseload, type LevelOfNeed, type Ruling} from 'libsafeguard-web';

const door: Door = await open({packs: {'ours.yaml': 'safeguard-pack: 1'}});
const ruling: Ruling<LevelOfNeed> = door.assess('leeds', {present: ['neglect']});
const later: string = await door.answerAsync('{}');
const caseload: Caseload = await door.caseloadAsync([{name: 'a.csv', data: new Uint8Array()}],
  {rows: 20, progress: (read, all) => console.log(read / all), signal: new AbortController().signal});

export const page: string | undefined = (await door.reportAsync([], {returns: ['a.csv'], html: true})).html;

// @ts-expect-error: a page has no files, so a pack is its text
open({packs: ['ours.yaml']});
// @ts-expect-error: a door is opened by a promise
open().assess('leeds', {});
// @ts-expect-error: nothing is loaded yet
new Door();

export const used = {ruling, later, caseload, version};
export const codeOf = (error: unknown): string | null => error instanceof SafeguardError ? error.code : null;

import {Area} from 'libsafeguard-web';

export async function listDue(): Promise<string[]> {
  const area: Area = await Area.open('leeds', {now: new Date()});
  const incident = area.create('incident', 'r-1');
  const aware = incident.add('authority-aware', {at: '2026-12-12', by: 'local-authority'});
  incident.correct(aware, 'Wrong date entered', {at: '2026-12-21'});
  const result = area.load(JSON.stringify(incident)).evaluate();
  // @ts-expect-error: there is no such kind
  area.create('worry');
  // @ts-expect-error: there is no such state
  result.due.filter(clock => clock.stateId === 'overdeu');
  return result.due.map(clock => `${clock.name} ${clock.due} ${clock.overdue} ${result.concern?.level?.name}`);
}
