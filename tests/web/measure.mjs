// SPDX-License-Identifier: LGPL-2.1-or-later
// How large the package for pages is, and how much time of the processor its answers take: measure.mjs FOLDER
import {readFile} from 'node:fs/promises';
import {join, resolve} from 'node:path';
import {pathToFileURL} from 'node:url';
import {gzipSync} from 'node:zlib';
import {census as censusOf} from '../page/census.mjs';

const folder = resolve(process.argv[2]);
const contact = {present: ['neglect']};

/** @param {string} what @param {string} value */
const tell = (what, value) => console.log(`${what.padEnd(44)} ${value}`);
/** @param {() => any} call */
async function took(call) {
  const start = process.cpuUsage();
  const made = await call();
  const {user, system} = process.cpuUsage(start);
  return {ms: (user + system) / 1000, made};
}

for (const name of ['safeguard-web.wasm', 'safeguard-web.mjs', 'index.mjs', 'worker.mjs', 'inline.mjs']) {
  const data = await readFile(join(folder, name));
  tell(name, `${(data.length / 1000).toFixed(0)} kB, ${(gzipSync(data, {level: 9}).length / 1000).toFixed(0)} kB compressed`);
}

const {open} = await import(pathToFileURL(join(folder, 'index.mjs')).href);
const first = await took(() => open());
tell('loading, and opening the packs', `${first.ms.toFixed(0)} ms`);
tell('opening them once more', `${(await took(() => open())).ms.toFixed(0)} ms`);
const door = first.made;
const ask = () => door.assess('leeds', contact);
tell('the first answer about a contact', `${(await took(ask)).ms.toFixed(1)} ms`);
const further = await took(() => {
  for (let i = 0; i < 500; i++)
    ask();
});
tell('each further one', `${(further.ms / 500).toFixed(2)} ms`);

const files = [{name: 'census.xml', data: censusOf(10000)}];
const read = () => door.caseload(files, {rows: 100});
const census = await took(read);
tell(`a census of ${census.made.children} children, ${(files[0].data.length / 1e6).toFixed(1)} MB`, `${census.ms.toFixed(0)} ms`);
tell('the same once more', `${(await took(read)).ms.toFixed(0)} ms`);
tell('memory at the end', `${(process.memoryUsage().rss / 1e6).toFixed(0)} MB, Node.js and all`);
