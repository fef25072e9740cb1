// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env node */
// Runs the tests of safeguard.html, in Chromium:
//
//   npm ci                                       in bindings/javascript/page, once
//   SAFEGUARD=build/src/cli/safeguard npm test   over the command
//   SAFEGUARD_PAGE=safeguard.html ...            over the module in that page, beside the command
//
// To run only some of the tests, give their file names as arguments.
// CHROMIUM names the browser, if it is not /usr/bin/chromium. With SAFEGUARD_PAGE, the main path also runs in Firefox.
// FIREFOX names it, if it is not /usr/bin/firefox-esr.
import {spawnSync} from 'node:child_process';
import {existsSync, readdirSync} from 'node:fs';
import {fileURLToPath} from 'node:url';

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
const files = (named.length > 0 ? named : all).map(name => here + name);
const {status} = spawnSync(process.execPath, ['--test', '--test-concurrency=2', ...files], {stdio: 'inherit'});
process.exit(status ?? 1);
