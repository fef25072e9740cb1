// SPDX-License-Identifier: LGPL-2.1-or-later
// Reads a saved file, and finds the screen that it belongs to.
import {textOf} from './file-text.js';
import {AreaRecord, Rejected} from './records/area-record.js';
import {readSaved} from './saved.js';

/** @typedef {import('./types').Opened} Opened */
/** @typedef {import('./types').Tools} Tools */
/** @typedef {Record<string, import('./types').ScreenType>} Screens */

// The library's limit for a record.
const MAX_MB = 8;
const MAX_EXPORT_MB = 64;

/** @param {string} text */
function parseJson(text) {
  try {
    return JSON.parse(text);
  } catch (error) {
    if (error instanceof SyntaxError)
      return null;
    throw error;
  }
}

/**
 * Each record opens on its own screen, so an export of several becomes one file for each. Any other file is unchanged.
 * @param {File} file
 * @returns {Promise<File[]>}
 */
export async function splitExport(file) {
  const text = file.size > MAX_EXPORT_MB * 1024 * 1024 ? '' : await textOf(file);
  const json = parseJson(text);
  /** @param {any} value */
  const isRecord = value => value?.['safeguard-record'] !== undefined;
  if (Array.isArray(json) && json.some(isRecord))
    return json.map((item, index) => new File([JSON.stringify(item)], `${file.name}[${index}]`));
  const lines = json === null ? text.split('\n') : [];
  if (!lines.some(line => isRecord(parseJson(line))))
    return [file];
  return lines.flatMap((line, index) => line.trim() ? new File([line], `${file.name}, line ${index + 1}`) : []);
}

/** @param {string} text of a stored record @param {unknown} area @param {Tools} tools */
const loadText = (text, area, tools) => AreaRecord.load(tools, typeof area === 'string' ? area : 'england', text);

/**
 * @param {string} name of the file
 * @param {string} text
 * @param {unknown} area
 * @param {Screens} screens
 * @param {Tools} tools
 * @returns {Promise<Opened | string>}
 */
async function readRecord(name, text, area, screens, tools) {
  const record = await loadText(text, area, tools);
  const found = Object.entries(screens).find(([, type]) => type.kind === record.kind && (type.accepts?.(record) ?? true));
  if (!found)
    return `“${name}” is a kind of record that this page cannot show: ${record.kind}.`;
  const [screen] = found;
  const answers = {area: record.area === 'england' ? '' : record.area, author: tools.session.author, record: record.text};
  return {screen, answers, headline: null};
}

/**
 * Returns the record in a file, or null if the file is not a record that can be opened.
 * @param {File} file
 * @param {Tools} tools
 */
export async function openStoredRecord(file, tools) {
  const text = await textOf(file);
  const json = parseJson(text);
  return json?.['safeguard-record'] === undefined ? null : loadText(text, json.area, tools).catch(error => {
    if (error instanceof Rejected)
      return null;
    throw error;
  });
}

/**
 * Reads the answers that the command saved while it asked about a document.
 * @param {string} text
 * @param {Tools} tools
 * @returns {Promise<Opened>}
 */
async function readPackAnswers(text, tools) {
  const answer = await tools.askBuiltIn({'verb': 'policy-questions', 'today': tools.now().slice(0, 10), 'input-text': text});
  if (answer.error)
    throw new Rejected(answer);
  return {screen: 'pack', answers: answer.answers, headline: null};
}

/**
 * Returns what a file contains, or a sentence that says why it cannot be opened.
 * @param {File} file
 * @param {Screens} screens
 * @param {Tools} tools
 * @returns {Promise<Opened | string>}
 */
export async function openSavedFile(file, screens, tools) {
  if (file.size > MAX_MB * 1024 * 1024)
    return `“${file.name}” was not saved from this page. It is larger than ${MAX_MB} MB.`;
  const text = await textOf(file);
  const json = parseJson(text);
  if (json === null && /"safeguard-(record|page)"/.test(text))
    return `“${file.name}” is damaged or incomplete. Open an earlier copy, or ask for it to be sent again.`;
  try {
    if (json?.['safeguard-record'] !== undefined)
      return await readRecord(file.name, text, json.area, screens, tools);
    if (json?.['safeguard-pack-answers'] !== undefined || file.name.toLowerCase().endsWith('.answers'))
      return await readPackAnswers(text, tools);
    const saved = await readSaved(file.name, json, Object.keys(screens).filter(name => screens[name].isSaved), tools);
    if (typeof saved === 'string')
      return saved;
    return {...saved, isConverted: true, answers: await screens[saved.screen].upgrade?.(saved.answers, tools, json.saved) ?? saved.answers};
  } catch (error) {
    if (!(error instanceof Rejected))
      throw error;
    const problem = error.code === 'newer-format'
      ? `“${file.name}” was saved by a newer version of this page. Ask whoever provided this page for the latest version.`
      : `“${file.name}” cannot be opened: ${error.message}`;
    return error.danger ? `“${file.name}” may report danger. ${error.danger.says} ${problem}` : problem;
  }
}
