// SPDX-License-Identifier: LGPL-2.1-or-later
// Makes safeguard.html, one file that works from disk:
//
//   npm ci
//   node build.mjs safeguard.html            for tests, which bring their own engine
//   node build.mjs safeguard.html MODULE.mjs with the library: the module of ../web that has all in one file
import {readdir, readFile, writeFile} from 'node:fs/promises';
import {dirname, join, resolve} from 'node:path';
import {fileURLToPath} from 'node:url';
import {build, transform} from 'esbuild';
import {compile} from 'sass';

const here = dirname(fileURLToPath(import.meta.url));
const source = join(here, '..', '..', '..');

/** @param {string} path */
const read = path => readFile(join(here, path), 'utf8');

/** A script in a page ends where its end tag stands, even inside a text. @param {string} text */
const inPage = text => text.replaceAll('</script', '<\\/script').replaceAll('<!--', '<\\!--');

/**
 * @param {string} entry
 * @param {import('esbuild').BuildOptions} options
 */
async function bundle(entry, options) {
  const made = await build({entryPoints: [join(here, 'src', entry)], bundle: true, write: false, minify: true, charset: 'utf8',
    format: 'iife', target: 'es2022', legalComments: 'none', logLevel: 'warning', ...options});
  return inPage(made.outputFiles[0].text);
}

/**
 * The worker's script is kept apart from the module, so that the worker can start while the browser is still reading the module.
 * @param {string} module
 * @param {string} version
 */
async function workerOf(module, version) {
  const packed = /"(AGFzbQ[^"]+)"/.exec(await readFile(module, 'utf8'))?.[1];
  if (!packed)
    throw new Error(`${module} does not contain the WebAssembly module. Use the package's inline.mjs`);
  const text = await bundle('worker.js', {
    keepNames: true,
    define: {'LIBRARY_VERSION': JSON.stringify(version), 'import.meta.url': '""'},
    plugins: [{name: 'module', setup(made) {
      made.onResolve({filter: /\/safeguard-web\.mjs$/}, () => ({path: resolve(dirname(module), 'safeguard-web.mjs')}));
    }}],
  });
  return `<script type="text/plain" id="worker">${text}</script>
<script>${await bundle('first-worker.js', {})}</script>
<script type="text/plain" id="module">${packed}</script>`;
}

/**
 * The page is handed on as one file, so what has to go with the module is inside it.
 * @param {string | undefined} module
 */
async function licences(module) {
  const {version: styled} = JSON.parse(await read('node_modules/govuk-frontend/package.json'));
  const texts = [`This page is part of libsafeguard, under the LGPL 2.1 or later. Its styles are made from govuk-frontend ${styled}: `
    + 'Crown Copyright (Government Digital Service), under the MIT licence.'];
  if (module) {
    const folder = dirname(module);
    const names = ['SOURCES.md', 'COPYING', ...(await readdir(join(folder, 'licences'))).sort().map(name => `licences/${name}`)];
    /** @type {Map<string, string[]>} */
    const byText = new Map();
    for (const name of names) {
      const text = await readFile(join(folder, name), 'utf8');
      byText.set(text, [...byText.get(text) ?? [], name]);
    }
    texts.push(...[...byText].map(([text, same]) => `== ${same.join(', ')}\n\n${text}`));
  }
  return inPage(texts.join('\n\n').replace(/[\f\r]/g, ''));
}

const [to = 'safeguard.html', module] = process.argv.slice(2);
const version = /version: '([^']+)'/.exec(await readFile(join(source, 'meson.build'), 'utf8'))?.[1] ?? '';
const rules = (await readFile(join(source, 'src', 'packs', 'VERSION'), 'utf8')).trim().replaceAll('.', '-');
const styles = compile(join(here, 'page.scss'), {style: 'compressed', quietDeps: true, charset: false}).css;
const sheets = ['safeguard.css', ...(await readdir(join(here, 'styles'))).sort().map(name => `styles/${name}`)];
const own = (await transform((await Promise.all(sheets.map(read))).join(''), {loader: 'css', minify: true, logLevel: 'warning'})).code;
/** @type {Record<string, string>} */
const parts = {
  rules, version,
  month: new Date(rules).toLocaleDateString('en-GB', {timeZone: 'UTC', month: 'long', year: 'numeric'}),
  style: styles + own,
  start: inPage(await read('src/start.js')),
  licences: await licences(module),
  worker: module ? await workerOf(module, version) : '',
  main: await bundle('main.js', {define: {VERSION: JSON.stringify(version)}}),
};
const page = (await read('page.html')).replace(/\{\{(\w+)\}\}/g, (_, name) => parts[name]);
await writeFile(to, page);
