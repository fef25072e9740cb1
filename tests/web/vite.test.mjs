// SPDX-License-Identifier: LGPL-2.1-or-later
// The package in SAFEGUARD_WEB as doc/javascript.md gives it to a developer: packed, installed, and used in Vite.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {after, before, test} from 'node:test';
import {build, createServer, preview} from 'vite';
import {PATIENCE, launch} from '../page/browser.mjs';

const MANUAL = readFileSync(new URL('../../doc/javascript.md', import.meta.url), 'utf8');
const printed = name => MANUAL.split(`// ${name}\n`)[1].split('```')[0];
const ASKS = `
let waited = false;
console.warn = () => {
  waited = true;
};
const there = await door.answerAsync({'safeguard-request': 1, verb: 'working-days', date: '2019-12-20', days: 15});
document.body.append(Object.assign(document.createElement('output'),
  {textContent: JSON.stringify({here: door.workingDays('2019-12-20', 15), there: there.date, waited})}));
`;
const LOCAL = {host: '127.0.0.1', port: 0};

const root = mkdtempSync(join(tmpdir(), 'safeguard-vite-'));
let browser;
before(async () => {
  const npm = (...words) => execFileSync('npm', [...words, '--offline', '--no-audit', '--no-fund', '--silent'], {cwd: root});
  writeFileSync(join(root, 'package.json'), '{"private": true, "type": "module"}');
  writeFileSync(join(root, 'vite.config.js'), printed('vite.config.js'));
  writeFileSync(join(root, 'main.js'), printed('main.js') + ASKS);
  writeFileSync(join(root, 'index.html'), '<!doctype html><title>Vite</title><script type="module" src="/main.js"></script>');
  npm('install', `./${npm('pack', process.env.SAFEGUARD_WEB).toString().trim()}`);
  browser = await launch();
});
after(async () => {
  await browser?.close();
  rmSync(root, {recursive: true});
});

async function answers(server) {
  const page = await browser.newPage();
  try {
    page.on('pageerror', error => console.error(error));
    await page.goto(server.resolvedUrls.local[0], {timeout: PATIENCE});
    assert.deepEqual(JSON.parse(await page.innerText('output', {timeout: PATIENCE})),
      {here: '2020-01-15', there: '2020-01-15', waited: false});
  } finally {
    await page.close();
    await server.close();
  }
}

test('what is installed has its licences, and says where its sources are', () => {
  const installed = readdirSync(join(root, 'node_modules', 'libsafeguard-web'));
  assert.deepEqual(['COPYING', 'SOURCES.md', 'licences'].filter(name => !installed.includes(name)), []);
});

test('while a page is written', async () => {
  const server = await createServer({root, logLevel: 'warn', server: LOCAL});
  await answers(await server.listen());
});

test('once it is built', async () => {
  await build({root, logLevel: 'warn'});
  await answers(await preview({root, logLevel: 'warn', preview: LOCAL}));
});
