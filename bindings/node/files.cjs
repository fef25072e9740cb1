// SPDX-License-Identifier: LGPL-2.1-or-later
'use strict';
// Reads files. The library chooses those of a list. A browser does not load this file.
// @ts-ignore: the package does not depend on Node.js's type definitions.
const [fs, {Buffer}] = [require('node:fs'), require('node:buffer')];
const addon = require('./safeguard.node');
const {checkText, refuse} = require('./door.cjs');

// The library stops reading a file at these sizes. One that it only names needs less.
const MAX_BYTES = 832 * 1024 * 1024;
const MAX_NAMED_BYTES = 8 * 1024 * 1024;
const END_BYTES = 256 * 1024;

/**
 * The library escapes each byte of a path, because a path need not be UTF-8.
 * @param {string} escaped
 */
function unescapePath(escaped) {
  return Buffer.from(escaped.replace(/%(..)/g, (_, digits) => String.fromCharCode(parseInt(digits, 16))), 'latin1');
}

/**
 * Reads only the start and end of a file that is too large. The library recognises that by its length.
 * @param {number} file
 * @param {number} size
 */
function readEnds(file, size) {
  const data = new Uint8Array(MAX_NAMED_BYTES + 1).fill('\n'.charCodeAt(0));
  fs.readSync(file, data, 0, data.length - END_BYTES - 1, 0);
  fs.readSync(file, data, data.length - END_BYTES, END_BYTES, size - END_BYTES);
  return data;
}

/**
 * Returns null unless it is a regular file that can be read.
 * @param {Uint8Array} path
 * @param {number} most
 */
function readFile(path, most) {
  let file;
  try {
    const about = fs.statSync(path);
    if (!about.isFile())
      return null;
    file = fs.openSync(path, 'r');
    if (about.size > MAX_BYTES)
      return readEnds(file, about.size);
    const data = new Uint8Array(Math.min(about.size, most));
    return data.subarray(0, fs.readSync(file, data, 0, data.length, 0));
  } catch {
    return null;
  } finally {
    if (file !== undefined)
      fs.closeSync(file);
  }
}

/**
 * A file that cannot be read is sent empty, so that the list names it. If it is all that was given, that is an error.
 * @param {string} path
 * @param {boolean} isAlone
 */
function readPath(path, isAlone) {
  const answer = JSON.parse(/** @type {(path: string) => string} */ (addon.findRecords)(checkText(path)));
  /** @type {Set<string>} */
  const misnamed = new Set(answer.found.misnamed);
  const files = answer.files.map((/** @type {{name: string, path: string, position: number | null}} */ file) => {
    const data = readFile(unescapePath(file.path), misnamed.has(file.name) ? MAX_NAMED_BYTES : MAX_BYTES);
    if (data === null && isAlone && file.position !== null)
      refuse('file-unreadable', `${path} cannot be read. Check its name and folder`, 'records');
    return {name: file.name, data: data ?? new Uint8Array()};
  });
  const paths = answer.files.map((/** @type {{path: string}} */ file) => {
    const bytes = unescapePath(file.path);
    return Buffer.from(bytes.toString()).equals(bytes) ? bytes.toString() : bytes;
  });
  const marks = answer.marks.map((/** @type {string} */ file) => readFile(unescapePath(file), MAX_BYTES))
    .filter((/** @type {Uint8Array | null} */ data) => data?.length)
    .map((/** @type {Uint8Array} */ data) => ({name: '.finished-marks', data}));
  return {files, paths, marks, misnamed: [...misnamed], others: answer.found['other-files'], nights: answer.found.nights};
}

/**
 * @param {string} path
 * @param {string} field the argument, for an error
 */
function readOneFile(path, field) {
  const data = readFile(Buffer.from(checkText(path)), MAX_BYTES);
  return data ? {name: path, data} : refuse('file-unreadable', `${path} cannot be read. Check its name and folder`, field);
}

module.exports = {readOneFile, readPath};
