// SPDX-License-Identifier: LGPL-2.1-or-later
'use strict';
// The part of screen.py that runs in Node.js. It reads stored records, and prints seconds of CPU time for each view.
const {readFileSync} = require('node:fs');

const {Area} = require(process.argv[2]);
const VIEWS = [
  result => result.summary.headline,
  result => [String(result.summary), result.due.map(clock => clock.due), result.nextSteps.map(step => step.name),
    result.checklist.map(item => item.state)],
];
const {name, now, records, runs} = JSON.parse(readFileSync(0, 'utf8'));

function seconds(area, show) {
  const before = process.cpuUsage();
  for (const text of records)
    show(area.load(text).evaluate());
  const {user, system} = process.cpuUsage(before);
  return (user + system) / 1e6;
}

Area.open(name, {now}).then(area => console.log(JSON.stringify(
  VIEWS.map(show => Math.min(...Array.from({length: runs}, () => seconds(area, show)))))));
