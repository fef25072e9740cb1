// SPDX-License-Identifier: LGPL-2.1-or-later
'use strict';
// The part of instructions.py that runs in Node.js. Only the second round is counted, between the two marks.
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
  readHeadlines();
  mark();
  const headlines = readHeadlines();
  mark();
  console.log(headlines.join('\n'));
});
