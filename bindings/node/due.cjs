// SPDX-License-Identifier: LGPL-2.1-or-later
'use strict';
// Everything that is due in a set of records.
const {checkOptions, refuse, typeOf} = require('./door.cjs');

/** @typedef {{name: string, data: Uint8Array}} File */
/** @typedef {{files: File[], misnamed: string[], others: number, nights?: object[], paths?: (string | Uint8Array)[],
 *   marks?: File[]}} Found */

/** @type {(path: string, isAlone: boolean) => Found} */
let readPath = () => refuse('wrong-type', 'a browser cannot read a path. Give records, or files with a name and data', 'records');

/** @param {typeof readPath} read */
function readPathsWith(read) {
  readPath = read;
}

class DueList {
  #csv;

  /**
   * @param {any} answer
   * @param {(string | Uint8Array | null)[]} paths of the files that were sent
   */
  constructor(answer, paths) {
    // A file's name may identify a child, so JSON.stringify() leaves it out.
    answer.tables[0].rows.forEach((/** @type {object} */ row, /** @type {number} */ index) =>
      Object.defineProperty(row, 'path', {value: paths[answer.row_inputs?.[index]] ?? null}));
    this.rows = Object.freeze(answer.tables[0].rows);
    this.summary = answer.summary;
    this.incomplete = answer.incomplete;
    this.nRecords = answer.n_records;
    this.teams = Object.freeze(answer.teams ?? []);
    this.outOfDate = answer.out_of_date ?? null;
    this.nothingNew = answer.nothing_new ?? null;
    this.notChecked = answer.not_checked ?? null;
    this.#csv = answer.csv;
    Object.freeze(this);
  }

  toCsv() {
    return this.#csv;
  }

  [Symbol.iterator]() {
    return this.rows[Symbol.iterator]();
  }
}

/**
 * @param {string} name
 * @param {string} text
 * @returns {Found}
 */
function fromText(name, text) {
  return {files: [{name, data: new (/** @type {any} */ (globalThis)).TextEncoder().encode(text)}], misnamed: [], others: 0};
}

/**
 * @param {any} item
 * @param {number} index
 * @param {unknown[]} all
 * @returns {Found}
 */
function readItem(item, index, all) {
  // Text must not be taken for a path, because an error would quote it.
  if (typeof item === 'string')
    return /^\s*(\{\s*["}]|\[\s*[{\]])/.test(item) ? fromText(`record-${index + 1}.json`, item) : readPath(item, all.length === 1);
  if (typeof item?.toJson !== 'function' && !(item?.data instanceof Uint8Array))
    refuse('wrong-type', `expected a folder, a file or a record, but found ${typeOf(item)}`, 'records');
  return item.data ? {files: [item], misnamed: [], others: 0} : fromText(`${item.kind}-${index + 1}.json`, item.toJson());
}

/**
 * @param {(verb: string, files: File[], options: object) => any} answerFiles
 * @param {string} now
 * @param {any} records
 * @param {any} when a time, or an object with `at`, `owner` and `by`
 */
function listDue(answerFiles, now, records, when) {
  const hasOptions = ['Object', 'Map'].includes(typeOf(when)) && !when.toJSON;
  const {at, owner = null, by = null} = hasOptions ? checkOptions(when, ['at', 'owner', 'by']) : {at: when};
  const given = Object.entries({owner, by}).filter(([, value]) => value !== null);
  for (const [name, value] of given) {
    if (typeof value !== 'string')
      refuse('wrong-type', `expected a string, but found ${typeOf(value)}`, name);
  }
  const items = typeof records === 'object' && records !== null && Symbol.iterator in records ? [...records] : [records];
  const found = items.map(readItem);
  const files = found.flatMap(one => one.files);
  if (items.length > 0 && files.length === 0)
    refuse('wrong-value', 'the folder has no records. Give a folder that contains records, or name the files', 'records');
  // Files in one folder each bring its last sync.
  const nights = [...new Map(found.flatMap(one => one.nights ?? []).map(night => [JSON.stringify(night), night])).values()];
  const inputs = files.length === 0 ? {inputs: []}
    : {found: {'misnamed': found.flatMap(one => one.misnamed), 'other-files': found.reduce((n, one) => n + one.others, 0), nights}};
  return new DueList(answerFiles('diary', [...files, ...found.flatMap(one => one.marks ?? [])],
    {...inputs, ...Object.fromEntries(given), 'model': true, 'today': now, 'at': at ?? now,
      'with-tables': true, 'with-csv': true, 'without-entries': true}),
  found.flatMap(one => one.paths ?? one.files.map(() => /** @type {string | Uint8Array | null} */ (null))));
}

module.exports = {listDue, readPathsWith};
