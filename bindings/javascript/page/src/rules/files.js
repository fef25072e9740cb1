// SPDX-License-Identifier: LGPL-2.1-or-later
// Reads a rules file, together with any file of changes that was saved for it.
import {readRules} from './in-use.js';

/** @typedef {import('./types').PackFile} PackFile */

/** @param {string} text */
const withoutComments = text => text.split(/\r?\n/).filter(line => !/^\s*(#|$)/.test(line)).join('\n');

/**
 * Returns the rules, or the reasons why the files cannot be used.
 * @param {import('../types').Tools} tools
 * @param {PackFile[]} files in any order
 * @param {PackFile | null} [openBase] the file in use, for changes that are opened after it
 * @returns {Promise<import('./types').Rules | string[]>}
 */
export async function readRuleFiles(tools, files, openBase) {
  const read = await Promise.all(files.map(async file => ({file, rules: await readRules(tools, file)})));
  const changes = read.find(({rules}) => rules.saved_changes);
  const [first, ...others] = read.filter(one => one !== changes);
  if (others.length > 0)
    return ['Choose one rules file. If you saved your changes to it as a second file, choose that too.'];
  const base = first?.file ?? openBase;
  const needed = base ? first : changes;
  if (needed && !needed.rules.area)
    return needed.rules.problems.map(text => `“${needed.file.name}” cannot be used. ${text}`);
  if (!changes?.rules.saved_changes)
    return first.rules;

  const {file, answers} = changes.rules.saved_changes;
  const rules = await readRules(tools, base, answers);
  if (rules.file !== file)
    return [`The changes in “${changes.file.name}” do not apply to “${base.name}”. Choose them together with the rules file that you changed.`];
  if (withoutComments(rules.pack ?? '') !== withoutComments(changes.file.text))
    rules.warnings.push(`The rules below differ from “${changes.file.name}”. Any edits made to that file by hand are not used. Check the rules, and save them again.`);
  return rules;
}
