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
