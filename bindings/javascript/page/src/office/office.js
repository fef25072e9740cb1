// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
// The business unit's open files and answers. The year and report screens share them until the files or the tab are closed.
import {ending, refusal} from '../files.js';

/** @typedef {{line: string, subject?: string, about: string, choice: string}} Answer `about` and `choice` are for people */

/** The library recognises saved answers by this name. */
const ANSWERS_FILE = 'safeguard-year.txt';
// The library checks these itself. An empty one is a section that has not been written yet.
const DOCUMENTS = ['json', 'txt', 'docx'];
const SPREADSHEETS = ['xlsx', 'xls', 'xlsm', 'ods', 'csv', 'tsv'];

/**
 * Saved answers have a date in their name, and a browser may add a number.
 * @param {File} file
 */
export const isAnswersFile = file => /^safeguard-year[-\d ()]*\.txt$/i.test(file.name);

/**
 * Returns a copy of a file, or an error. A browser can no longer read the original once it has changed on disk.
 * @param {File} file
 */
async function copyOf(file) {
  try {
    const error = DOCUMENTS.includes(ending(file.name)) ? null : await refusal(file, true, 'Excel, CSV or Word');
    return error ?? new File([await file.arrayBuffer()], file.name);
  } catch (error) {
    if (!(error instanceof DOMException))
      throw error;
    return `“${file.name}” could not be opened. If it is a folder, choose the files inside it.`;
  }
}

/**
 * Notepad may have saved the file in another encoding.
 * @param {File} file
 */
async function readText(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const text = new TextDecoder(bytes[0] === 0xff ? 'utf-16le' : bytes[0] === 0xfe ? 'utf-16be' : 'utf-8').decode(bytes);
  return text.includes('\uFFFD') ? new TextDecoder('windows-1252').decode(bytes) : text;
}

class Office {
  /** @type {File[]} */
  records = [];
  /**
   * The council's lists of children, which only the report reads.
   * @type {File[]}
   */
  returns = [];
  /**
   * The text of each file of saved answers, by its name.
   * @type {Map<string, string>}
   */
  savedAnswers = new Map();
  /**
   * The names of spreadsheets that could not be opened. They may contain overdue work.
   * @type {string[]}
   */
  unread = [];
  /** @type {Answer[]} */
  answers = [];
  /**
   * The questions that were left unanswered, oldest first.
   * @type {string[]}
   */
  skipped = [];
  /** Whether an answer was given after the answers were last saved. */
  hasNewAnswers = false;
  /** @type {string | null} the area of the partnership, once it has been chosen or used */
  area = null;
  /** The choices on the two screens. An empty date means today. */
  chosen = {on: '', owner: '', group: '', table: 'actions', year: ''};

  /**
   * Adds files. A file replaces an open one with the same name.
   * @param {File[]} files
   * @param {boolean} [areReturns]
   * @returns {Promise<string[]>} an error for each file that was left out
   */
  async add(files, areReturns = false) {
    const errors = [];
    for (const file of files) {
      const copy = await copyOf(file);
      if (typeof copy === 'string') {
        errors.push(copy);
        if (!areReturns && file.size > 0 && SPREADSHEETS.includes(ending(file.name)) && !this.unread.includes(file.name))
          this.unread.push(file.name);
        continue;
      }
      const isReturn = areReturns || ending(file.name) === 'xml' || this.returns.some(one => one.name === file.name);
      this.remove(file.name);
      if (isAnswersFile(file))
        this.savedAnswers.set(file.name, await readText(copy));
      else
        (isReturn ? this.returns : this.records).push(copy);
    }
    return errors;
  }

  /** @param {string} name */
  remove(name) {
    this.records = this.records.filter(file => file.name !== name);
    this.returns = this.returns.filter(file => file.name !== name);
    this.unread = this.unread.filter(other => other !== name);
    this.savedAnswers.delete(name);
  }

  /**
   * Adds an answer in place of any earlier line with its subject, including a saved one.
   * @param {Answer & {subject: string}} answer
   */
  replaceAnswer(answer) {
    const isOther = (/** @type {string} */ line) => line.split('=')[0].trim().toLowerCase() !== answer.subject;
    for (const [name, text] of this.savedAnswers)
      this.savedAnswers.set(name, text.split('\n').filter(isOther).join('\n'));
    this.answers = [...this.answers.filter(other => isOther(other.line)), answer];
    this.hasNewAnswers = true;
  }

  hasUnsavedAnswers() {
    return this.hasNewAnswers && this.answers.length > 0;
  }

  close() {
    Object.assign(this, new Office());
  }

  /** Returns the saved answers and then the new ones, because later lines take priority. */
  answersText() {
    const parts = [...this.savedAnswers.values(), ...this.answers.map(answer => answer.line)];
    return parts.map(part => `${part.trimEnd()}\n`).join('');
  }

  /** Returns the files for a request, apart from the returns. */
  files() {
    const text = this.answersText();
    return text === '' ? [...this.records] : [...this.records, new File([text], ANSWERS_FILE)];
  }
}

export const office = new Office();
