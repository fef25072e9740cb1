// SPDX-License-Identifier: LGPL-2.1-or-later
// Requests a line on standard input; each answer ends with a NUL. The arguments are the module and packs.
import {readFile} from 'node:fs/promises';
import {basename} from 'node:path';
import {createInterface} from 'node:readline';

const [module, ...paths] = process.argv.slice(2);
const {open} = await import(module);
const texts = await Promise.all(paths.map(path => readFile(path)));
const door = await open({packs: Object.fromEntries(texts.map((text, i) => [basename(paths[i]), text]))});

for await (const request of createInterface({input: process.stdin})) {
  try {
    process.stdout.write(door.answer(request));
  } catch (error) {
    process.stdout.write(JSON.stringify({error: error.details, danger: error.danger ?? undefined}));
  }
  process.stdout.write('\0');
}
