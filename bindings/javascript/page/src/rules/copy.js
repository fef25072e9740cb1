// SPDX-License-Identifier: LGPL-2.1-or-later
// Saves a copy of this page with a partnership's rules inside, and reads them when the copy is opened.
import {byId, element} from '../elements.js';
import {saveFile} from '../record.js';
import {readRuleFiles} from './files.js';
import {packsOf, showRulesLine, useRules} from './in-use.js';

/** @typedef {import('../types').Tools} Tools */

// The page before any screen is shown, so a copy can have nothing that was entered.
const original = /** @type {HTMLElement} */ (document.documentElement.cloneNode(true));

/**
 * What a copy says about itself: where to find the escalation policy, and who manages the copy.
 * @type {{policy?: string, keeper?: string}}
 */
export const copyDetails = {};

/**
 * Saves the rules alone, for the command or a case management system.
 * @param {import('./types').PackFile} pack
 * @param {Tools} tools
 */
export function savePack({name, text}, tools) {
  saveFile(name.replace(/(-saved-[\d-]+)?\.ya?ml$/i, `-saved-${tools.now().slice(0, 10)}.yaml`), text, 'application/yaml');
}

/** @param {import('./types').Rules} rules */
export function saveCopy(rules) {
  const copy = /** @type {HTMLElement} */ (original.cloneNode(true));
  // An overlay that the library wrote has its own answers inside it, apart from any that were rejected.
  const [file, changes] = packsOf(rules);
  const stored = {file, changes, ...copyDetails};
  // Without "<", no text can end the script element or start a comment.
  /** @type {HTMLElement} */ (copy.querySelector('#stored-rules')).textContent = JSON.stringify(stored).replaceAll('<', '\\u003c');
  copy.querySelector('#starting')?.setAttribute('hidden', '');
  saveFile('safeguard.html', `<!DOCTYPE html>\n${copy.outerHTML}\n`, 'text/html');
}

/**
 * @param {Tools} tools
 * @param {string} json
 * @returns {Promise<string | null>} why the rules cannot be used
 */
async function load(tools, json) {
  const {file, changes, policy, keeper} = JSON.parse(json);
  Object.assign(copyDetails, {policy, keeper});
  const rules = await readRuleFiles(tools, changes ? [file, changes] : [file]);
  if (Array.isArray(rules))
    return rules[0];
  await useRules(tools, rules);
  return null;
}

/**
 * Uses the rules in this copy, if it has any. The app must still start if they are damaged.
 * @param {Tools} tools
 */
export async function useStoredRules(tools) {
  const json = byId('stored-rules').textContent;
  const problem = json ? await load(tools, json).catch(error => {
    console.warn(error);
    return 'The file is damaged.';
  }) : null;
  if (problem) {
    showRulesLine([element('strong', {}, 'Your local rules and phone numbers could not be loaded. '),
      `Answers use the national and built-in rules instead. Tell ${copyDetails.keeper || 'whoever gave you this page'}. ${problem}`], true);
  }
}
