// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env node */
'use strict';
// The classes of a result. They ask the library for each detail when it is first read.
const {LONG_NUMBER} = require('./door.cjs');
/** @type {Record<string, {parent: string | null, attributes: string[][]}>} */
const TYPES = require('./results.cjs');

/** @typedef {(path: string, earlier?: unknown) => any} Fetch With a brief result, it gets the changes. */

/** @param {string} name */
function camelCase(name) {
  return name.replace(/_(.)/g, (_, letter) => letter.toUpperCase());
}

/**
 * JSON.parse(), but `convert` gets the digits of each whole number that it would round.
 * @param {string} text
 * @param {(digits: string) => unknown} convert
 */
function parse(text, convert = BigInt) {
  if (!LONG_NUMBER.test(text))
    return JSON.parse(text);
  // The library writes no NUL, so one can mark such a number.
  const marked = text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g,
    found => /^-?\d+$/.test(found) && !Number.isSafeInteger(Number(found)) ? `"\\u0000${found}"` : found);
  return JSON.parse(marked, (_, value) => typeof value === 'string' && value[0] === '\0' ? convert(value.slice(1)) : value);
}

/**
 * A date stays a string, and a time becomes a Date.
 * @param {string} text
 */
function readWhen(text) {
  return text.includes('T') ? new Date(text) : text;
}

/** @type {Record<string, typeof Value>} */
const classes = {};
/** @type {(owner: Value, name: string, kind: string, type: string) => any} */
let read;
/** @type {(this: Value, earlier: any) => readonly Value[]} */
let changesSince;
const INSPECT = Symbol.for('nodejs.util.inspect.custom');

class Value {
  /**
   * The attributes that toJSON() writes.
   * @type {string[]}
   */
  static shown = [];
  #data;
  #fetch;
  #path;
  /** @type {Record<string, unknown>} */
  #children = {};

  /**
   * @param {Record<string, any>} data
   * @param {Fetch} fetch
   * @param {string} path ends in a full stop, unless it is empty
   */
  constructor(data, fetch, path) {
    this.#data = data;
    this.#fetch = fetch;
    this.#path = path;
  }

  static {
    changesSince = function (earlier) {
      const brief = earlier?.toBriefJson?.() ?? (earlier?.['safeguard-brief'] ? JSON.stringify(earlier) : earlier ?? null);
      return Object.freeze(Array.from(this.#fetch('status', brief), item => new classes.ResultChange(item, this.#fetch, '')));
    };
    read = (owner, name, kind, type) => {
      const fetch = owner.#fetch;
      if (owner.#data[name] === undefined)
        owner.#data[name] = fetch(owner.#path + name);
      const value = owner.#data[name];
      switch (value === null ? 'null' : kind) {
        case 'OBJECT':
          return owner.#children[name] ??= new classes[type](value, fetch, `${owner.#path}${name}.`);
        case 'LIST':
          return owner.#children[name] ??= Object.freeze(Array.from(
            value, (item, i) => new classes[type](item, fetch, `${owner.#path}${name}.${i}.`)));
        case 'TEXTS':
          return [...value];
        case 'TIME':
        case 'WHEN':
          return readWhen(value);
        case 'JSON':
          return parse(value);
        case 'VARIANT':
          return {...value};
        default:
          return value;
      }
    };
  }

  /**
   * As in GJS, members have their names in C, and each date is written once.
   * @this {any}
   */
  toJSON() {
    if (this.toJson)
      return parse(this.toJson(), String);
    /** @type {string[]} */
    const names = this.constructor.shown;
    return Object.fromEntries(names
      .filter(name => !/_(day|time)$/.test(name) || !names.includes(name.replace(/_[a-z]+$/, '_text')))
      .map(name => [name.replace(/^(due|met|opens|started)_text$/, '$1'), name === 'due' ? this.dueText ?? this.due : this[name]]));
  }

  /** @this {any} */
  toString() {
    return this.toText?.() ?? `[${this.constructor.name}]`;
  }

  /** @this {any} */
  [INSPECT]() {
    return Object.fromEntries(this.constructor.shown.map((/** @type {string} */ name) => [camelCase(name), this[name]]));
  }
}

for (const [name, {parent, attributes}] of Object.entries(TYPES)) {
  const base = parent ? classes[parent] : Value;
  /** @type {typeof Value} */
  const made = class extends base {};
  Object.defineProperty(made, 'name', {value: name});
  const shown = [...base.shown];
  Object.defineProperty(made, 'shown', {value: shown});
  for (const [attribute, kind, when, type] of attributes) {
    const key = camelCase(attribute);
    /** @this {Value} */
    const get = function () {
      return read(this, attribute, kind, type);
    };
    for (const alias of new Set([key, attribute]))
      Object.defineProperty(made.prototype, alias, when === 'METHOD' ? {value: get} : {get});
    if (kind === 'ENUM')
      Object.defineProperty(made.prototype, `${key}Id`, {get});
    if (when === 'NOW' || ['summary', 'steps', 'questions'].includes(attribute))
      shown.push(attribute);
  }
  classes[name] = made;
}

for (const member of ['columns', 'rows']) {
  Object.defineProperty(classes.Table.prototype, member, {
    get() {
      return parse(this.toJson())[member];
    },
  });
}
for (const alias of ['changesSince', 'changes_since'])
  Object.defineProperty(classes.Result.prototype, alias, {get: () => changesSince});
for (const alias of ['findTable', 'find_table']) {
  Object.defineProperty(classes.Result.prototype, alias, {
    /**
     * @this {{tables: {id: string}[]}}
     * @param {string} id
     */
    value(id) {
      return this.tables.find(table => table.id === id) ?? null;
    },
  });
}

module.exports = {classes, parse, readWhen, Result: classes.Result};
