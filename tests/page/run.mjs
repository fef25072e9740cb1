// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env node */
// Runs the tests of safeguard.html, in Chromium:
//
//   npm ci                                       in bindings/javascript/page, once
//   SAFEGUARD=build/src/cli/safeguard npm test   over the command
//   SAFEGUARD_PAGE=safeguard.html ...            over the module in that page, beside the command
//
// CHROMIUM names the browser, if it is not /usr/bin/chromium.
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
// The tracker uses the native library, so it is not part of a run over the page's own module.
const files = readdirSync(here).filter(name => name.endsWith('.test.mjs'))
  .filter(name => !(process.env.SAFEGUARD_PAGE && name === 'tracker.test.mjs')).map(name => here + name);
const {status} = spawnSync(process.execPath, ['--test', '--test-concurrency=1', ...files], {stdio: 'inherit'});
process.exit(status ?? 1);
