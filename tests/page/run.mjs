// SPDX-License-Identifier: LGPL-2.1-or-later
// Runs the tests of safeguard.html, in Chromium:
//
//   npm ci                                       in bindings/javascript/page, once
//   SAFEGUARD=build/src/cli/safeguard npm test   over the command
//   SAFEGUARD_PAGE=safeguard.html ...            over the module in that page, beside the command
//
// To run only some of the tests, give their file names as arguments.
// CHROMIUM names the browser, if it is not /usr/bin/chromium. With SAFEGUARD_PAGE, the main path also runs in Firefox.
// FIREFOX names it, if it is not /usr/bin/firefox-esr.
import {execFile} from 'node:child_process';
import {existsSync, readdirSync} from 'node:fs';
import {fileURLToPath} from 'node:url';
import {repeatAfterStall} from './stall.mjs';

const SKIPPED = 77;
const here = fileURLToPath(new URL('.', import.meta.url));
const packages = fileURLToPath(new URL('../../bindings/javascript/page/node_modules', import.meta.url));

if (!existsSync(packages)) {
  console.log('skipped: the npm packages of bindings/javascript/page are not installed');
  process.exit(SKIPPED);
}
// The tracker is a different app, so its test runs only when it is named.
const named = process.argv.slice(2);
const all = readdirSync(here).filter(name => name.endsWith('.test.mjs') && name !== 'tracker.test.mjs');
const waiting = named.length > 0 ? named : all;
const failed = [];
const repeated = [];

const runFile = name => new Promise(done => {
  execFile(process.execPath, ['--test', here + name], {maxBuffer: Infinity},
    (error, stdout, stderr) => done({passed: !error, output: stdout + (error?.message ?? stderr)}));
});

async function runWaitingFiles() {
  while (waiting.length > 0) {
    const name = waiting.shift();
    const {passed, isRepeated, output} = await repeatAfterStall(() => runFile(name));
    console.log(`# ${name}\n${output}`);
    if (isRepeated)
      repeated.push(name);
    if (!passed)
      failed.push(name);
  }
}

await Promise.all([runWaitingFiles(), runWaitingFiles()]);
if (repeated.length > 0)
  console.log(`# Repeated because Chromium stopped drawing: ${repeated.join(', ')}`);
console.log(failed.length > 0 ? `# Failed: ${failed.join(', ')}` : '# Every file passed');
process.exitCode = failed.length > 0 ? 1 : 0;
