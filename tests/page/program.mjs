// SPDX-License-Identifier: LGPL-2.1-or-later
// The command and the library in place of the WebAssembly module: SAFEGUARD names the one, SAFEGUARD_LIBRARY the other, if it
// is not beside it in the build.
import {execFile, spawn} from 'node:child_process';
import {mkdtemp, rm, writeFile} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import {basename, dirname, join} from 'node:path';
import {createInterface} from 'node:readline';
import {fileURLToPath} from 'node:url';
import binding from '../../bindings/node/door.cjs';

export const PROGRAM = process.env.SAFEGUARD;

/** Answers requests one after the other, a line each. `packs` are paths. */
export function serve(packs = []) {
  const program = spawn(PROGRAM, ['serve', ...packs.flatMap(path => ['--packs', path])], {stdio: ['pipe', 'pipe', 'inherit']});
  const waiting = [];
  createInterface({input: program.stdout}).on('line', line => waiting.shift()(JSON.parse(line)));
  return {
    ask: request => new Promise(done => {
      waiting.push(done);
      program.stdin.write(`${JSON.stringify(request)}\n`);
    }),
    close: () => program.stdin.end(),
  };
}

const LIBRARY = process.env.SAFEGUARD_LIBRARY ?? join(dirname(PROGRAM ?? ''), '..', 'libsafeguard-1.so.0');
const ASK = fileURLToPath(new URL('caseload.py', import.meta.url));

const run = (program, args, env) => new Promise((done, failed) => {
  execFile(program, args, {maxBuffer: 1 << 28, env: {...process.env, ...env}}, (error, out) => {
    if (error)
      failed(error);
    else
      done(out);
  });
});

/** The module reads answers with door.cjs, which turns amounts into BigInts. The page must get the same here. */
function readAsModule(text) {
  binding.answerBy({open: () => 1, answer: () => text, close() {}});
  try {
    return binding.open().year([]);
  } catch (error) {
    if (!error.details)
      throw error;
    return {error: error.details};
  }
}

/** What the module answers about files: the library's plain function is called beside the browser. */
export async function caseload(files, options, packs = []) {
  const folder = await mkdtemp(join(tmpdir(), 'safeguard-page-'));
  try {
    const paths = [];
    for (const {name, data} of files) {
      paths.push(join(folder, basename(name)));
      await writeFile(paths.at(-1), Buffer.from(data, 'base64'));
    }
    const request = JSON.stringify({on: '2026-12-24', ...options});
    return readAsModule(await run('python3', [ASK, LIBRARY, request, ...paths], {PACKS: packs.join('\n')}));
  } finally {
    await rm(folder, {recursive: true});
  }
}
