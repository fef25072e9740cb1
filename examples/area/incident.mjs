// SPDX-License-Identifier: LGPL-2.1-or-later
// An incident and its review: correct a date, save and load the record, and print what is due.
import {Area} from 'libsafeguard';

/** @param {number} days */
const daysAgo = days => new Date(Date.now() - days * 24 * 60 * 60 * 1000).toISOString().slice(0, 10);

const area = await Area.open('leeds');
const incident = area.create('incident', 'r-1');
const aware = incident.add('authority-aware', {at: daysAgo(30), by: 'local-authority'});
incident.add('facts', {'child-seriously-harmed': true, 'abuse-or-neglect-known-or-suspected': true, 'in-area': true});
incident.correct(aware, 'Wrong date entered', {at: daysAgo(1)});
for (const clock of area.load(JSON.stringify(incident)).evaluate().due)
  console.log(clock.name, clock.due, clock.overdue);
