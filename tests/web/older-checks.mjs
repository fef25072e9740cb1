// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env node */
// Prints the same as tests/area/older_checks.py, using the module that the argument names.
import {readFileSync} from 'node:fs';

const read = path => readFileSync(new URL(path, import.meta.url), 'utf8');
const {Area} = await import(process.argv[2]);
const area = await Area.open('rutland', {now: '2026-05-20'});
const texts = read('../words/case-notes-held-out.tsv').split('\n').filter(line => line && !line.startsWith('#'))
  .slice(1).map(line => line.split('\t').at(-1));

function getCheck(stored) {
  const {summary, checklist} = area.load(stored).evaluate();
  const due = checklist.filter(item => item.state === 'due' && /^check-(for-|danger)/.test(item.id));
  return summary.danger ? 'D' : due.map(item => item.urgency[0]).sort()[0] ?? '.';
}

for (const [kind, earlier, event, field] of JSON.parse(read('../area/older-places.json'))) {
  const empty = area.create(kind).toJSON();
  const events = earlier.map((one, index) => ({id: `e${index + 1}`, at: '2026-05-13', ...one}));
  console.log(texts.map(text => getCheck({...empty, events: [...events, {id: 't', at: '2026-05-20', ...event, [field]: text}]})).join(''));
}
