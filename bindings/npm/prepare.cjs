// SPDX-License-Identifier: LGPL-2.1-or-later
'use strict';
// Builds the files that the top-level package.json lists. npm runs this for `npm pack` and for an install from git.
const {spawnSync} = require('child_process');
const fs = require('fs');
const path = require('path');

const SOURCE = path.resolve(__dirname, '../..');
const BUILD = path.join(SOURCE, 'build-npm');
const PACKAGE = path.join(BUILD, 'package');
const OPTIONS = [
  '--prefix=/usr', '--libdir=lib', '-Doptimization=2', '-Ddebug=false', '-Dnode=enabled', '-Dworkbooks=enabled',
  '-Dcli=false', '-Dintrospection=false', '-Dsqlite=disabled', '-Dtests=false', '-Dxls=disabled', '-Dhttp=disabled',
];
const COMPILER = process.env.CC || 'cc';
const PKG_CONFIG = process.env.PKG_CONFIG || 'pkg-config';

/**
 * Uses a shell, because CC may have several words.
 * @param {string} command
 * @returns {boolean}
 */
function succeeds(command) {
  return spawnSync(command, {shell: true, stdio: 'ignore'}).status === 0;
}

/** @returns {{name: string, debian: string}[]} */
function findMissing() {
  /** @type {(name: string) => boolean} */
  const hasLibrary = name => succeeds(`${PKG_CONFIG} --exists '${name}'`);
  /** @type {(name: string) => boolean} */
  const hasHeader = name => succeeds(`echo '#include <${name}>' | ${COMPILER} $CPPFLAGS $CFLAGS -E -`);

  return [
    // Meson checks the compiler's version. Debian's default compiler is too old, so no package is suggested for it.
    {name: 'GCC 16 or Clang 22 (see doc/installing.md), and the headers of the C library', debian: 'libc6-dev',
      found: hasHeader('stdio.h')},
    {name: 'Meson', debian: 'meson', found: succeeds('meson --version')},
    {name: 'Ninja', debian: 'ninja-build', found: succeeds(`${process.env.NINJA || 'ninja'} --version`)},
    {name: 'pkg-config', debian: 'pkg-config', found: succeeds(`${PKG_CONFIG} --version`)},
    {name: 'the headers of GLib 2.74 or later', debian: 'libglib2.0-dev', found: hasLibrary('gio-2.0 >= 2.74')},
    {name: 'the headers of libyaml 0.2.5 or later', debian: 'libyaml-dev', found: hasLibrary('yaml-0.1 >= 0.2.5')},
    {name: 'the headers of OpenSSL 3', debian: 'libssl-dev', found: hasLibrary('libcrypto >= 3.0')},
    {name: 'the headers of libzip 1.7 or later', debian: 'libzip-dev', found: hasLibrary('libzip >= 1.7')},
    {name: 'the headers of libxlsxwriter', debian: 'libxlsxwriter-dev', found: hasLibrary('xlsxwriter')},
    {name: 'the headers of libcsv', debian: 'libcsv-dev', found: hasHeader('csv.h')},
    {
      name: 'the time zone database',
      debian: 'tzdata',
      found: fs.existsSync(path.join(process.env.TZDIR || '/usr/share/zoneinfo', 'Europe/London')),
    },
  ].filter(need => !need.found);
}

/**
 * @param {string[]} lines
 * @returns {never}
 */
function fail(...lines) {
  console.error(lines.join('\n'));
  process.exit(1);
}

/**
 * Writes to standard error, because scripts read the name of the archive from the output of `npm pack`.
 * @param {string[]} words
 */
function meson(...words) {
  if (spawnSync('meson', words, {cwd: SOURCE, stdio: ['ignore', 2, 2]}).status !== 0)
    fail(`libsafeguard was not built, because "meson ${words[0]}" failed. The messages above give the reason.`);
}

function build() {
  const staged = path.join(BUILD, 'staged');
  const again = fs.existsSync(path.join(BUILD, 'build.ninja')) ? ['--reconfigure'] : [];

  for (const folder of [staged, PACKAGE])
    fs.rmSync(folder, {recursive: true, force: true});
  meson('setup', ...again, BUILD, ...OPTIONS);
  meson('install', '-C', BUILD, '--quiet', '--destdir', staged);
  fs.renameSync(path.join(staged, 'usr/lib/nodejs/libsafeguard'), PACKAGE);
  fs.rmSync(path.join(PACKAGE, 'package.json'));
  // Meson writes this file, and npm would leave out everything that it covers.
  fs.rmSync(path.join(BUILD, '.gitignore'), {force: true});
}

// The top-level package.json must not have "exports". If it did, Node.js would resolve 'libsafeguard' to build-npm for
// every script in the repository, and ignore node_modules. So one file serves both `require` and `import`. Node.js
// finds the names for `import` by reading that file's source, which therefore has to spell them out.
function writeMain() {
  const names = Object.keys(require(path.join(PACKAGE, 'index.cjs'))).join(', ');

  fs.writeFileSync(path.join(PACKAGE, 'main.cjs'),
    `'use strict';\nconst {${names}} = require('./index.cjs');\n\nmodule.exports = {${names}};\n`);
}

const missing = findMissing();
if (missing.length > 0) {
  fail('libsafeguard is compiled when you install it from source. These are needed, but could not be found:',
    ...missing.map(need => `  - ${need.name}`),
    'Install them and try again. On Debian or Ubuntu, run:',
    `  sudo apt install ${missing.map(need => need.debian).join(' ')}`);
}
build();
writeMain();
