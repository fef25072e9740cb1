// SPDX-License-Identifier: LGPL-2.1-or-later
// Checks the npm package from inside a project that has installed it. The argument is the folder bindings/node.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import {createRequire} from 'node:module';
import path from 'node:path';
import * as imported from 'libsafeguard';

const require = createRequire(import.meta.url);
const required = require('libsafeguard');
const folder = path.dirname(require.resolve('libsafeguard'));

assert.equal(imported.open().workingDays('2026-01-05', 5), '2026-01-12');
assert.equal(required.version, JSON.parse(fs.readFileSync('node_modules/libsafeguard/package.json')).version);
for (const [name, value] of Object.entries(required))
  assert.equal(imported[name], value, name);
for (const name of Object.keys(await import(path.join(folder, 'index.mjs'))))
  assert.ok(name in imported, name);

// Only the source of the package refers to the addon's own types.
const sources = fs.readdirSync(process.argv[2])
  .filter(name => /\.([cm]js|d\.[cm]?ts)$/.test(name) && name !== 'safeguard.node.d.ts');
assert.deepEqual(sources.filter(name => !fs.existsSync(path.join(folder, name))), []);

const loaded = fs.readFileSync('/proc/self/maps', 'utf8').match(/\/.*libsafeguard-1\.so.*/g);
assert.deepEqual([...new Set(loaded)], [path.join(folder, 'libsafeguard-1.so.0')]);
