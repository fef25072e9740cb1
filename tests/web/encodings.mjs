// SPDX-License-Identifier: LGPL-2.1-or-later
// Reads a census in several encodings, using the module that the argument names.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';

const {open} = await import(process.argv[2]);
const door = await open();
const census = readFileSync(new URL('../../examples/files/census.xml', import.meta.url), 'utf8').replace('invented', 'café');
const read = (declared, saved, mark = '') =>
  door.caseload([{name: 'census.xml', data: Buffer.from(mark + census.replace('UTF-8', declared), saved)}]);

for (const encoding of [['UTF-8', 'utf8'], ['UTF-16', 'utf16le', '\ufeff'], ['windows-1252', 'latin1'], ['ISO-8859-2', 'latin1']])
  assert.equal(read(...encoding).children, census.match(/<Child>/g).length, encoding[0]);
// The module has no tables for these, so it must not guess.
for (const declared of ['Shift_JIS', 'GB18030', 'Big5', 'EUC-KR'])
  assert.throws(() => read(declared, 'latin1'), {code: 'not-utf8', message: /unknown encoding/});
