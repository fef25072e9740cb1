// SPDX-License-Identifier: LGPL-2.1-or-later
'use strict';
// The classes of a result. They ask the library for each detail when it is first read.
const {parse} = require('./door.cjs');
/** @type {Record<string, {parent: string | null, attributes: string[][]}>} */
const TYPES = require('./results.cjs');

/** @typedef {(path: string, earlier?: unknown) => any} Fetch With a brief result, it gets the changes. */

/** @param {string} name */
function camelCase(name) {
  return name.replace(/_(.)/g, (_, letter) => letter.toUpperCase());
}

/**
 * A date stays a string, and a time becomes a Date.
 * @param {string} text
 */
function readWhen(text) {
  return text.includes('T') ? new Date(text) : text;
}

// Quotation marks are escaped inside a string, so a search for a member's name never matches there.
const COLUMNS_START = '"value":{"';
const COLUMNS_END = /\]\},"\w/;
const NEXT_COLUMN = /\],"\w+":\[/g;

/** A shallow list, with a column for each attribute. Each is parsed from the text when it is first read. */
class Columns {
  #text;
  /** @type {Map<string, unknown[]>} */
  #parsed = new Map();

  /** @param {string} text the members of the list's object */
  constructor(text) {
    this.#text = text;
    this.length = this.get(text.slice(1, text.indexOf('"', 1))).length;
  }

  /** @param {string} name */
  get(name) {
    let column = this.#parsed.get(name);
    if (column === undefined)
      this.#parsed.set(name, column = this.#parse(`"${name}":[`));
    return column;
  }

  /**
   * @param {string} opening
   * @returns {unknown[]}
   */
  #parse(opening) {
    const start = this.#text.indexOf(opening);
    if (start < 0)
      return [];
    NEXT_COLUMN.lastIndex = start;
    const end = NEXT_COLUMN.exec(this.#text)?.index ?? this.#text.length;
    return parse(this.#text.slice(start + opening.length - 1, end + 1));
  }
}

/**
 * Reads an answer whose value is a shallow list.
 * @param {string} text
 */
function readColumns(text) {
  const found = text.indexOf(COLUMNS_START);
  if (found < 0) // an error or an empty list
    return {...parse(text), value: []};
  const start = found + COLUMNS_START.length - 1;
  const end = text.search(COLUMNS_END) + 1;
  const answer = parse(text.slice(0, start) + text.slice(end));
  answer.value = new Columns(text.slice(start, end));
  return answer;
}

/**
 * What an object knows. For an item of a shallow list, `row` is its place, and `data` and `path` are those of the list.
 * @typedef {{data: any, fetch: Fetch, path: string, row: number, children: Record<string, unknown> | null}} State
 */
const NO_ROW = -1;

/**
 * @param {State} state
 * @param {string} name
 */
function pathTo({path, row}, name) {
  return row === NO_ROW ? path + name : `${path}${row}.${name}`;
}

/**
 * @param {typeof Value} Item
 * @param {Columns | Record<string, unknown>[]} list
 * @param {Fetch} fetch
 * @param {string} path
 */
function makeItems(Item, list, fetch, path) {
  if (Array.isArray(list))
    return list.map((item, i) => new Item(item, fetch, `${path}${i}.`));
  const items = [];
  for (let row = 0; row < list.length; row++)
    items.push(new Item(list, fetch, path, row));
  return items;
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
  /** @type {State} */
  #state;

  /**
   * @param {Record<string, any>} data
   * @param {Fetch} fetch
   * @param {string} path ends in a full stop, unless it is empty
   * @param {number} row
   */
  constructor(data, fetch, path, row = NO_ROW) {
    this.#state = {data, fetch, path, row, children: null};
  }

  static {
    changesSince = function (earlier) {
      const brief = earlier?.toBriefJson?.() ?? (earlier?.['safeguard-brief'] ? JSON.stringify(earlier) : earlier ?? null);
      const {fetch} = this.#state;
      return Object.freeze(Array.from(fetch('status', brief), item => new classes.ResultChange(item, fetch, '')));
    };
    read = (owner, name, kind, type) => {
      const state = owner.#state;
      const {data, fetch, row} = state;
      let value = row === NO_ROW ? data[name] : data.get(name)[row];
      if (value === undefined && row === NO_ROW)
        value = data[name] = fetch(pathTo(state, name));
      else if (value === undefined)
        value = data.get(name)[row] = fetch(pathTo(state, name));
      switch (value === null ? 'null' : kind) {
        case 'OBJECT':
          return (state.children ??= {})[name] ??= new classes[type](value, fetch, `${pathTo(state, name)}.`);
        case 'LIST':
          return (state.children ??= {})[name] ??= Object.freeze(makeItems(classes[type], value, fetch, `${pathTo(state, name)}.`));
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

module.exports = {classes, parse, readColumns, readWhen, Result: classes.Result};
