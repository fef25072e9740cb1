// SPDX-License-Identifier: LGPL-2.1-or-later
'use strict';
// The part of instructions.py that runs in Node.js. Only each job's second round is counted, between two marks.
const {readFileSync} = require('node:fs');
const {getPriority: mark} = require('node:os');

const {Area} = require(process.argv[2]);

Area.open('kent', {now: '2027-01-04T10:00'}).then(area => {
  const cases = JSON.parse(readFileSync(process.argv[3], 'utf8'));
  const readHeadlines = () => cases.map(facts => {
    const concern = area.create('concern');
    concern.add('facts', facts);
    return concern.evaluate().summary.headline;
  });
  const present = cases.map(facts => Object.keys(facts));
  const readLevels = () => present.map(facts => area.findLevel(facts).level);
  for (const read of [readHeadlines, readLevels]) {
    read();
    mark();
    const answers = read();
    mark();
    console.log(answers.join('\n'));
  }
});
