// SPDX-License-Identifier: LGPL-2.1-or-later
// Asks a handle about each list of events, in GJS or Node.js. Usage: event_lists.mjs MODULE CASES
/* global ARGV, print */
const isGjs = typeof ARGV !== 'undefined';
const [library, cases] = isGjs ? ARGV : process.argv.slice(2);
const loaded = await import(library), Safeguard = isGjs ? loaded.default : loaded;
const area = await Safeguard.Area.open('leeds', {now: '2026-11-09T08:00'});

function ask({subject, events, at, kind}) {
  const handle = new Safeguard[subject[0].toUpperCase() + subject.slice(1)](area);
  let result;
  try {
    result = handle.ask(events.values(), at, kind);
  } catch (error) {
    return {field: error.path ?? null, danger: Boolean(error.danger)};
  }
  return {result: JSON.parse(result.toJson()), notification: result.notification?.id ?? null};
}

(isGjs ? print : console.log)(JSON.stringify(JSON.parse(cases, (_, value) => value === 'UNREADABLE' ? new Date(NaN) : value).map(ask)));
