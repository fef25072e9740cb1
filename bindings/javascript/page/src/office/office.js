// SPDX-License-Identifier: LGPL-2.1-or-later
// The business unit's open files and answers. The year and report screens share them until the files or the tab are closed.
import {textOf} from '../file-text.js';
import {MB, ending, refusal} from '../files.js';
import {capitalised} from '../records/step-fields.js';
import {CHANGES, discard, markUnsaved} from '../typing.js';

/** @typedef {{line: string, about: string, choice: string}} Answer `about` and `choice` are for people */

/** The library recognises saved answers by this name. */
const ANSWERS_FILE = 'safeguard-year.txt';
// The library checks these itself. An empty one is a section that has not been written yet.
const DOCUMENTS = ['json', 'txt', 'docx'];
const SPREADSHEETS = ['xlsx', 'xls', 'xlsm', 'ods', 'csv', 'tsv'];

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
 * Saved answers have a date in their name, and a browser may add a number. A renamed file is known by its lines.
 * @param {File} file
 */
export async function isAnswersFile(file) {
  if (/^safeguard-year[-\d ()]*\.txt$/i.test(file.name))
    return true;
  const lines = ending(file.name) === 'txt' && file.size <= MB ? (await textOf(file)).split('\n').filter(line => !/^\s*(#|format \d|$)/.test(line)) : [];
  return lines.filter(line => /^[a-z]+ [^\t]+= *\S/.test(line)).length > lines.length / 2;
}

/**
 * Divides a line of saved answers at its last equals sign. A comment has no subject.
 * @param {string} line
 */
function splitLine(line) {
  const [, about = '', choice = ''] = /^\s*([^#\s].*?)\s*=([^=]*)$/.exec(line) ?? [];
  // The library knows a row by its code, because rows can move. A file from before 1.16 has only codes.
  const [, words, code] = /^(.*) \((code [^()]*)\)$/.exec(about) ?? [];
  const subject = (code ? `${about.split(' ')[0]} ${code.replace('code ', '')}` : about).toLowerCase().replace(/\s+/g, ' ');
  return {subject, about: words ?? (/\b[0-9a-f]{10}\b/.test(about) ? 'An earlier answer about a row' : about), choice: choice.trim()};
}

/**
 * A total and the decision to use it without its rows have the same amount, so they are changed together.
 * @param {string} line
 */
const topicOf = line => splitLine(line).subject.replace(/ without its rows$/, '');

/** @param {string} name of a file of saved answers. One without a date could be from any day */
const savedOn = name => /\d{4}-\d\d-\d\d/.exec(name)?.[0];

/**
 * Returns whether one file of saved answers is known to be newer than another.
 * @param {string} name
 * @param {string} other
 */
function isNewer(name, other) {
  const [date, otherDate] = [name, other].map(savedOn);
  return date !== undefined && otherDate !== undefined && date > otherDate;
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
  /** @type {string | null} the area of the partnership, once it has been chosen or used */
  area = null;
  /** The choices on the two screens. An empty date means today. */
  chosen = {on: '', owner: '', group: '', table: 'actions', year: '', period: ''};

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
      if (await isAnswersFile(copy))
        this.savedAnswers.set(file.name, await textOf(copy));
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
   * Returns the lines of the saved answers, apart from those that a newer file replaces.
   * A line is in doubt if another file gives a different answer, and neither is known to be newer.
   */
  #savedLines() {
    const all = [...this.savedAnswers].flatMap(([name, text]) => text.trimEnd().split('\n').map(line => ({name, line, ...splitLine(line)})));
    // Within one file, the last line counts.
    /** @type {Map<string, Map<string, string>>} each file's choice, by subject */
    const choices = new Map();
    for (const {name, subject, choice} of all.filter(one => one.subject !== ''))
      choices.set(subject, (choices.get(subject) ?? new Map()).set(name, choice.toLowerCase()));
    return all.flatMap(one => {
      const given = [...choices.get(one.subject) ?? []];
      const latest = new Map(given.filter(([name]) => !given.some(([other]) => isNewer(other, name))));
      return given.length === 0 || latest.has(one.name) ? {...one, isInDoubt: new Set(latest.values()).size > 1} : [];
    });
  }

  /** Returns a sentence for each question that the saved files answer differently, until it is answered again. */
  conflicts() {
    const answered = new Set(this.answers.map(({line}) => splitLine(line).subject));
    const lines = this.#savedLines().filter(({subject, isInDoubt}) => isInDoubt && !answered.has(subject));
    return [...new Map(lines.map(({subject, about}) => [subject, about]))].map(([subject, about]) => `${capitalised(about)}: ${
      lines.filter(one => one.subject === subject).map(({name, choice}) => `“${name}” says ${choice}`).join(', and ')}.`);
  }

  /**
   * Returns the answers that count, whether they were saved or are new. A saved one has only the words of its line.
   * @returns {Answer[]}
   */
  allAnswers() {
    const saved = this.#savedLines().filter(({subject, isInDoubt}) => subject !== '' && !isInDoubt)
      .map(({line, about, choice}) => ({line, about: `${capitalised(about)}:`, choice}));
    return [...new Map([...saved, ...this.answers].map(answer => [splitLine(answer.line).subject, answer])).values()];
  }

  /** @param {string} subject the part of a line before its equals sign */
  findAnswer(subject) {
    return this.allAnswers().find(({line}) => splitLine(line).subject === subject.toLowerCase());
  }

  /**
   * Removes every answer to the same question as a line, including saved ones.
   * @param {string} line
   */
  withdraw(line) {
    const isOther = (/** @type {string} */ other) => topicOf(other) !== topicOf(line);
    for (const [name, text] of this.savedAnswers)
      this.savedAnswers.set(name, text.split('\n').filter(isOther).join('\n'));
    this.answers = this.answers.filter(other => isOther(other.line));
    if (this.answers.length + this.savedAnswers.size > 0)
      markUnsaved(this);
    else
      discard(this, [CHANGES]);
  }

  /** @param {Answer} answer */
  answer(answer) {
    this.answers.push(answer);
    markUnsaved(this);
  }

  close() {
    Object.assign(this, new Office());
    discard(this);
  }

  /** Returns the saved answers and then the new ones, because later lines take priority. */
  answersText() {
    return [...this.#savedLines().filter(one => !one.isInDoubt), ...this.answers].map(({line}) => `${line.trimEnd()}\n`).join('');
  }

  /** Returns the files for a request, apart from the returns. */
  files() {
    const text = this.answersText();
    return text === '' ? [...this.records] : [...this.records, new File([text], ANSWERS_FILE)];
  }
}

export const office = new Office();
