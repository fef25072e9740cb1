// SPDX-License-Identifier: LGPL-2.1-or-later
// ESLint's recommended rules, with the global names of each place where our JavaScript runs.
import js from '@eslint/js';
import globals from 'globals';

const GJS = {ARGV: 'readonly', imports: 'readonly', print: 'readonly', printerr: 'readonly'};

/**
 * @param {string[]} files
 * @param {import('eslint').Linter.Globals} names
 */
function runIn(files, names) {
  return {files, languageOptions: {globals: names}};
}

export default [
  js.configs.recommended,
  runIn(['**/*'], {...globals['shared-node-browser'], Temporal: 'readonly'}),
  runIn(['bindings/javascript/gjs/**', 'examples/**', 'tests/javascript/**', 'tests/bench/**', 'tests/languages/**'], GJS),
  runIn(['**/*.cjs', 'bindings/javascript/page/*.mjs', 'examples/**/*.mjs', 'tests/**/*.mjs'], globals.node),
  runIn(['bindings/javascript/page/src/**', 'bindings/javascript/web/**', 'examples/web/**', 'tests/page/**'], globals.browser),
  runIn(['**/worker.*js'], globals.worker),
];
