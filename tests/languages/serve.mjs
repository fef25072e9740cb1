// SPDX-License-Identifier: LGPL-2.1-or-later
// Requests a line on standard input; each answer ends with a NUL. The arguments are the package and packs.
import {createInterface} from 'node:readline';

const {open} = await import(process.argv[2]);
const door = open({packs: process.argv.slice(3)});

for await (const request of createInterface({input: process.stdin})) {
  try {
    process.stdout.write(door.answer(request));
  } catch (error) {
    process.stdout.write(JSON.stringify({error: error.details, danger: error.danger ?? undefined}));
  }
  process.stdout.write('\0');
}
