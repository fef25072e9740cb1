// SPDX-License-Identifier: LGPL-2.1-or-later
// As serve.mjs, but as a program asks that has objects, on other threads.
import {createInterface} from 'node:readline';

const {open} = await import(process.argv[2]);
const door = open({packs: process.argv.slice(3)});
const answers = [];

for await (const request of createInterface({input: process.stdin}))
  answers.push(door.answerAsync(JSON.parse(request)).catch(error => ({error: error.details, danger: error.danger ?? undefined})));
for await (const answer of answers)
  process.stdout.write(`${JSON.stringify(answer, (key, value) => typeof value === 'bigint' ? Number(value) : value)}\0`);
