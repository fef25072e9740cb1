// SPDX-License-Identifier: LGPL-2.1-or-later
'use strict';
// The door as JavaScript has it. What answers is given by whoever loads this file: the addon in Node.js, and in a page the
// module for WebAssembly.

/** @type {typeof import('./safeguard.node')} */
let addon;

/** @param {typeof import('./safeguard.node')} functions */
function answerBy(functions) {
  addon = functions;
}

// Members of an answer that count pence and have no `pence` in their name. Elsewhere some of these count meetings.
const AMOUNTS = new Set([
  'before', 'brought_forward', 'budget', 'carried_forward', 'change', 'committed', 'expenditure_total',
  'expenditure_total_real', 'given_up', 'held', 'income_total', 'income_total_real', 'moved_to_reserves',
  'outstanding', 'paid', 'pledged', 'previous', 'promised', 'put_by', 'received', 'released', 'reserves',
  'surplus', 'uncommitted', 'uplifted',
  // A partner's account.
  'balance', 'credit', 'due_so_far', 'forgiven', 'overdue', 'unpaid', 'unpromised',
  // The columns of a budget's tables.
  'amount_paid', 'amount_promised', 'budgeted', 'contribution', 'cut', 'difference', 'estimate', 'forecast', 'now',
  'so_far', 'spent', 'to_pay', 'was', 'year_before',
]);
// The name of a method that only the web app uses.
const LIST_DUE = Symbol('listDue');
const YEARLY_AMOUNT = /^contribution_\d+$/;
// V8 finds this several times faster than /\d{16}/.
const LONG_NUMBER = new RegExp('\\d'.repeat(16));
// What may stand beside a question. The library would answer in spite of some other keys, and only tell of them.
const OPTIONS = ['on', 'at', 'known-on', 'today', 'explain', 'readings', 'lapsed', 'model', 'leave-out-unknown', 'svg'];
// The members of a request that have no time. So does `from`, unless it starts a timescale.
const DATE_MEMBERS = ['on', 'date', 'to', 'since', 'year'];
// More than the library reads, so that a circle ends.
const TOO_DEEP = 1000;

/**
 * A shortcut uses expired rules and the model, unless the caller turns either off.
 * @param {{lapsed?: boolean} | null} options
 */
function fallback(options) {
  return {lapsed: true, model: options?.lapsed !== false};
}

class SafeguardError extends Error {
  /**
   * @param {{code: string, message: string, nearest?: string | null, remedy?: string | null,
   *   at?: {path: string | null} | null}} details
   * @param {object | null} danger
   */
  constructor(details, danger = null) {
    const problem = details.nearest ? `${details.message}; did you mean '${details.nearest}'?` : details.message;
    super(details.remedy ? `${problem}${/[.?]$/.test(problem) ? '' : '.'} ${details.remedy}` : problem);
    this.name = 'SafeguardError';
    this.code = details.code;
    this.path = details.at?.path ?? null;
    this.details = details;
    this.danger = danger;
  }
}

/**
 * @param {string} code
 * @param {string} message
 * @param {string} [path]
 * @returns {never}
 */
function refuse(code, message, path) {
  throw new SafeguardError(path ? {code, message, at: {path}} : {code, message});
}

/**
 * A number as it is written, or an error: nothing is rounded, and NaN is not "not recorded".
 * @param {number} number
 */
function writeNumber(number) {
  if (!Number.isFinite(number))
    refuse('wrong-type', `expected a finite number, but found ${number}`);
  if (Number.isInteger(number) && !Number.isSafeInteger(number))
    refuse('out-of-range', 'this number is too large to be exact. Use a BigInt');
  return String(number);
}

/**
 * Unlike instanceof, this also works for an object from another frame or context.
 * @param {unknown} value
 */
function typeOf(value) {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}

/**
 * The date in London of a Date or a Temporal time. Any other value is left to the library.
 * @param {any} value
 */
function dateOf(value) {
  switch (typeOf(value)) {
    case 'Date':
      return Number.isNaN(value.getTime()) ? value : formatDate(value.getTime());
    case 'Temporal.Instant':
      return formatDate(value.epochMilliseconds);
    case 'Temporal.ZonedDateTime':
      return value.withTimeZone('Europe/London').toPlainDate();
    case 'Temporal.PlainDateTime':
      return value.toPlainDate();
    default:
      return value;
  }
}

/**
 * @param {any} object
 * @param {string} name
 */
function memberOf(object, name) {
  return typeof object?.get === 'function' && typeOf(object) === 'Map' ? object.get(name) : object?.[name];
}

/**
 * Replaces the times in the named members with their dates. An object that has no such time is returned as it is.
 * @param {any} object
 * @param {string[]} names
 */
function withDatesIn(object, names) {
  const dates = names.flatMap(name => {
    const given = memberOf(object, name);
    return typeof given === 'object' && dateOf(given) !== given ? [[name, dateOf(given)]] : [];
  });
  return dates.length === 0 || object.toJSON ? object : Object.fromEntries([...membersOf(object), ...dates]);
}

/**
 * A request takes only a date in some members. This lets a caller give them the same values as any other.
 * @param {any} request
 */
function withDates(request) {
  const dated = withDatesIn(request, memberOf(request, 'verb') === 'due' ? DATE_MEMBERS : [...DATE_MEMBERS, 'from']);
  const given = memberOf(dated, 'input');
  const input = withDatesIn(given, ['date']);
  return Object.is(input, given) ? dated : Object.fromEntries([...membersOf(dated), ['input', input]]);
}

/**
 * The prototypes that an object has from its class, without Object's own.
 * @param {object} object
 * @returns {object[]}
 */
function prototypesOf(object) {
  const prototype = Object.getPrototypeOf(object);
  if (prototype === null || Object.getPrototypeOf(prototype) === null && 'isPrototypeOf' in prototype)
    return [];
  return [prototype, ...prototypesOf(prototype)];
}

/**
 * Whether it is an ordinary object literal, which needs none of the slower checks.
 * @param {any} value
 */
function isPlain(value) {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype &&
    value.toJSON === undefined && value.then === undefined && !(Symbol.iterator in value);
}

/**
 * Reads all the members of an object, or rejects it. A name that a form repeats gets a list.
 * @param {any} object
 * @returns {[any, any][]}
 */
function membersOf(object) {
  const type = typeOf(object);
  if (type === 'Map')
    return [...object];
  if (type === 'FormData' || type === 'URLSearchParams') {
    const lists = new Map([...object.keys()].map(name => [name, /** @type {unknown[]} */ ([])]));
    for (const [name, value] of object)
      lists.get(name)?.push(value);
    return [...lists].map(([name, values]) => [name, values.length > 1 ? values : values[0]]);
  }
  if (typeof object !== 'object' || object === null || Symbol.iterator in object || typeof object.then === 'function')
    refuse('wrong-type', `expected an object, a Map or form data, but found ${type}`);
  const prototypes = prototypesOf(object);
  if (prototypes.length === 0)
    return Object.entries(object);
  const inherited = prototypes.flatMap(prototype => Object.entries(Object.getOwnPropertyDescriptors(prototype))
    .filter(([, {get, enumerable, value}]) => get || enumerable && typeof value !== 'function').map(([name]) => name));
  const names = new Set([...Object.keys(object), ...inherited]);
  if (type !== 'Object' || names.size === 0)
    refuse('wrong-type', `the contents of this ${type} cannot be read. Use a plain object`);
  return [...names].map(name => [name, object[name]]);
}

/**
 * Most strings are ids, which need no escapes.
 * @param {string} text
 */
function quote(text) {
  return /^[\w.:-]*$/.test(text) ? `"${text}"` : JSON.stringify(text);
}

/**
 * JSON.stringify() for what it would lose: BigInts, sets and maps.
 * @param {any} value
 * @param {number} depth
 * @returns {string}
 */
function write(value, depth = 0) {
  if (typeof value === 'string')
    return quote(value);
  if (typeof value === 'boolean')
    return String(value);
  if (depth > TOO_DEEP)
    refuse('too-deep', 'the request is nested too deeply or has a circular reference');
  if (isPlain(value))
    return writeMembers(Object.entries(value), depth);
  if (typeof value === 'object' && typeOf(value) === 'Date' && Number.isNaN(value.getTime()))
    refuse('wrong-type', 'the Date is not valid');
  if (typeof value?.toJSON === 'function')
    value = value.toJSON();
  switch (typeof value) {
    case 'string':
    case 'boolean':
      return JSON.stringify(value);
    case 'number':
      return writeNumber(value);
    case 'bigint':
      return String(value);
    case 'undefined':
      return 'null';
    case 'object':
      break;
    default:
      refuse('wrong-type', `a ${typeof value} cannot be converted to JSON`);
  }
  if (value === null)
    return 'null';
  if (Array.isArray(value) || typeOf(value) === 'Set')
    return writeItems(value, depth);
  return writeMembers(membersOf(value), depth);
}

/**
 * @param {Iterable<unknown>} list
 * @param {number} depth
 */
function writeItems(list, depth) {
  let items = '';
  for (const item of list)
    items += `${items && ','}${write(item, depth + 1)}`;
  return `[${items}]`;
}

/**
 * @param {[unknown, unknown][]} entries
 * @param {number} depth
 */
function writeMembers(entries, depth) {
  let members = '';
  for (const [key, member] of entries) {
    if (member !== undefined)
      members += `${members && ','}${quote(String(key))}:${write(member, depth + 1)}`;
  }
  return `{${members}}`;
}

/**
 * JSON.parse(), but `convert` gets the digits of each whole number that it would round.
 * @param {string} text
 * @param {(digits: string) => unknown} convert
 * @param {(key: string, value: any) => unknown} [revive] gets every other value
 */
function parse(text, convert = BigInt, revive) {
  if (!LONG_NUMBER.test(text))
    return JSON.parse(text, revive);
  // The library writes no NUL, so one can mark such a number.
  const marked = text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g,
    found => /^-?\d+$/.test(found) && !Number.isSafeInteger(Number(found)) ? `"\\u0000${found}"` : found);
  return JSON.parse(marked, (key, value) => {
    if (typeof value === 'string' && value[0] === '\0')
      return convert(value.slice(1));
    return revive ? revive(key, value) : value;
  });
}

/**
 * parse(), but all amounts of money are BigInts too.
 * @param {string} text
 * @param {boolean} ofFund
 */
function read(text, ofFund) {
  if (!ofFund && !/pence"(?<="pence")/.test(text))
    return parse(text);
  return parse(text, BigInt, (key, value) => {
    if (Number.isInteger(value) && (key === 'pence' || ofFund && (AMOUNTS.has(key) || YEARLY_AMOUNT.test(key))))
      return BigInt(value);
    return key === 'quarters' && Array.isArray(value) ? value.map(BigInt) : value;
  });
}

/**
 * @param {string} text
 * @param {boolean} ofFund
 */
function readAnswer(text, ofFund = false) {
  const answer = read(text, ofFund);
  if (answer.error)
    throw new SafeguardError(answer.error, answer.danger);
  return answer;
}

/**
 * The text as it is; no other answer than an error begins with this member.
 * @param {string} text
 */
function checkAnswer(text) {
  return /^\{\s*"error"/.test(text) ? readAnswer(text) : text;
}

/**
 * The library reads no further than a NUL, and UTF-8 has no half of a letter.
 * @param {string} text
 */
function checkText(text) {
  if (text.includes('\0'))
    refuse('contains-nul', 'the text contains a NUL character');
  if (/\p{Surrogate}/u.test(text))
    refuse('not-utf8', 'the text contains an unpaired surrogate, which is not valid in UTF-8');
  return text;
}

/**
 * What is no object, such as a date too many, would have no members or strange ones.
 * @template {object} Options
 * @param {Options} options
 * @returns {Options}
 */
function checkObject(options) {
  if (typeof options !== 'object' || options === null || Array.isArray(options))
    refuse('wrong-type', `expected an options object, but found ${options === null ? 'null' : Array.isArray(options) ? 'array' : typeof options}`);
  return /** @type {Options} */ (Object.fromEntries(membersOf(options)));
}

/**
 * @template {object} Options
 * @param {Options} options
 * @param {string[]} known
 * @returns {Options}
 */
function checkOptions(options, known) {
  options = checkObject(options);
  const unknown = Object.keys(options).find(name => !known.includes(name));
  if (unknown)
    refuse('unknown-key', `there is no option '${unknown}'. The options are: ${known.join(', ')}`);
  return options;
}

/** @type {FinalizationRegistry<number>} */
const forgotten = new FinalizationRegistry(number => addon.close(number));

/**
 * @param {string | readonly string[] | undefined} packs
 * @param {string} [version] of the packs to pin
 */
function openPacks(packs, version) {
  const paths = [packs ?? []].flat();
  if (paths.some(path => typeof path !== 'string'))
    refuse('wrong-type', 'each pack must be the path of a file or folder, as a string');
  const opened = addon.open(checkText(paths.join('\n')), version && checkText(version));
  if (typeof opened === 'string')
    readAnswer(opened);
  return Number(opened);
}

/**
 * @param {number} number
 * @param {string} verb
 * @param {readonly {name: string, data: Uint8Array}[]} files
 * @param {object} options
 */
function answerFiles(number, verb, files, options) {
  const request = filesRequest(verb, files, options);
  const data = files.length === 1 ? files[0].data : joinFiles(files);
  return readAnswer(addon.answer(number, request, [data, sizesOf(files), new Uint8Array(1)]));
}

/**
 * @param {number} number
 * @param {string} path
 * @param {string} record
 * @param {{revision: number, text: string | null}} earlier
 * @param {string | null} now
 */
function saveRecord(number, path, record, earlier, now) {
  if (!addon.saveRecord)
    refuse('file-unwritable', 'a browser cannot save to a path. Store the text from toJson() instead');
  readAnswer(addon.saveRecord(number, checkText(path), record, earlier.text, earlier.revision, now));
}

/**
 * @param {'loadRecord' | 'syncFolder'} name
 * @param {number} number
 * @param {string} path
 * @param {string} request
 */
function answerWithPath(name, number, path, request) {
  const call = addon[name];
  if (!call)
    refuse('file-unreadable', 'a browser cannot read a path. Give the text to load() instead');
  return readAnswer(call(number, checkText(path), request));
}

/**
 * Opens the packs of an area. Returns a function that answers a request, with any record beside it.
 * Its method `answerFiles` answers a request that reads files, and `loadRecord` and `saveRecord` use a record's file.
 * @param {string | readonly string[] | undefined} packs
 * @param {string} [version]
 */
function openForRecords(packs, version) {
  const number = openPacks(packs, version);
  // These are reused, because a new typed array is slow to pass to C.
  const encoder = new (/** @type {any} */ (globalThis)).TextEncoder();
  const sizes = new BigInt64Array(1);
  const stopped = new Uint8Array(1);
  const answer = (/** @type {string} */ request, /** @type {string | undefined} */ record) => {
    if (record === undefined)
      return addon.answer(number, request);
    const data = encoder.encode(record);
    sizes[0] = BigInt(data.length);
    return addon.answer(number, request, [data, sizes, stopped]);
  };
  answer.answerFiles = answerFiles.bind(null, number);
  answer.loadRecord = answerWithPath.bind(null, 'loadRecord', number);
  answer.syncFolder = answerWithPath.bind(null, 'syncFolder', number);
  answer.saveRecord = saveRecord.bind(null, number);
  forgotten.register(answer, number);
  return answer;
}

class Door {
  /** Which door is asked: 0, which none has, once this was closed. */
  #number;
  /** How many questions wait for another thread: the packs of this door stay until they are answered. */
  #waiting = 0;
  #kept;

  /** @param {string | readonly string[]} packs */
  constructor(packs = []) {
    this.#number = this.#kept = openPacks(packs);
    forgotten.register(this, this.#number, this);
  }

  /** @param {any} request */
  answer(request) {
    if (typeof request === 'string')
      return checkAnswer(addon.answer(this.#number, checkText(request)));
    return readAnswer(addon.answer(this.#number, write(withDates(request))), isOfFund(request));
  }

  /** @param {any} request */
  async answerAsync(request) {
    this.#waiting++;
    try {
      if (typeof request === 'string')
        return checkAnswer(await addon.answerLater(this.#number, checkText(request)));
      return readAnswer(await addon.answerLater(this.#number, write(withDates(request))), isOfFund(request));
    } finally {
      this.#waiting--;
      this.#letGo();
    }
  }

  /**
   * @param {string} policy
   * @param {object} contact
   * @param {object} options
   */
  assess(policy, contact, options = {}) {
    return this.#evaluate('assess', policy, contact, options);
  }

  /**
   * @param {string} policy
   * @param {object} incident
   * @param {object} options
   */
  incident(policy, incident, options = {}) {
    return this.#evaluate('incident', policy, incident, options);
  }

  /**
   * @param {string} verb
   * @param {string} policy
   * @param {object} input
   * @param {object} options
   */
  #evaluate(verb, policy, input, options) {
    return this.answer({
      'safeguard-request': 1, verb, ...fallback(options), policy, today: today(), ...now(input, options), input,
      ...checkOptions(options, OPTIONS), compact: true,
    });
  }

  /**
   * @param {string} policy
   * @param {'contact' | 'incident'} about
   * @param {object} record
   * @param {object} options
   */
  form(policy, about, record = {}, options = {}) {
    return this.answer({
      'safeguard-request': 1, verb: 'form', ...fallback(options), about, policy, today: today(), input: record,
      ...checkOptions(options, ['on', 'at', 'known-on', 'today', 'lapsed', 'model', 'leave-out-unknown']),
    });
  }

  /**
   * @param {string} clock
   * @param {import('./index').Moment} from
   * @param {object} options
   */
  due(clock, from, options = {}) {
    const {clocks: [due], lapsed} = this.answer({
      'safeguard-request': 1, verb: 'due', ...fallback(options), clock, from,
      ...checkOptions(options, [...OPTIONS, 'policy', 'events']),
    });
    return lapsed ? {...due, lapsed} : due;
  }

  /**
   * @param {import('./index').Moment} date
   * @param {number} days
   */
  workingDays(date, days) {
    return this.answer({'safeguard-request': 1, verb: 'working-days', date, days}).date;
  }

  /**
   * @param {readonly {name: string, data: Uint8Array}[]} files
   * @param {object} options
   */
  caseload(files, options = {}) {
    return this.#answerFiles('caseload', files, options);
  }

  /**
   * @param {readonly {name: string, data: Uint8Array}[]} files
   * @param {{signal?: import('./index').Signal}} options
   */
  caseloadAsync(files, options = {}) {
    return this.#answerFilesLater('caseload', files, options);
  }

  /**
   * @param {readonly {name: string, data: Uint8Array}[]} files
   * @param {object} options
   */
  year(files, options = {}) {
    return this.#answerFiles('year', files, options);
  }

  /**
   * @param {readonly {name: string, data: Uint8Array}[]} files
   * @param {{signal?: import('./index').Signal}} options
   */
  yearAsync(files, options = {}) {
    return this.#answerFilesLater('year', files, options);
  }

  /**
   * @param {readonly {name: string, data: Uint8Array}[]} files
   * @param {object} options
   */
  report(files, options = {}) {
    return this.#answerFiles('report', files, options);
  }

  /**
   * @param {readonly {name: string, data: Uint8Array}[]} files
   * @param {{signal?: import('./index').Signal}} options
   */
  reportAsync(files, options = {}) {
    return this.#answerFilesLater('report', files, options);
  }

  /**
   * @param {readonly {name: string, data: Uint8Array}[]} files
   * @param {object} options
   */
  [LIST_DUE](files, options) {
    return this.#answerFiles('diary', files, options);
  }

  /** @param {readonly {name: string, data: Uint8Array}[]} files */
  reportCheck(files) {
    return this.#answerFiles('report-check', files, {});
  }

  /**
   * @param {string} verb
   * @param {readonly {name: string, data: Uint8Array}[]} files
   * @param {object} options
   */
  #answerFiles(verb, files, options) {
    return answerFiles(this.#number, verb, files, options);
  }

  /**
   * The bytes are copied: the caller may change them while another thread reads.
   * @param {string} verb
   * @param {readonly {name: string, data: Uint8Array}[]} files
   * @param {{signal?: import('./index').Signal}} options
   */
  async #answerFilesLater(verb, files, options) {
    const {signal, ...others} = checkObject(options);
    const request = filesRequest(verb, files, others);
    const stopped = new Uint8Array([Number(signal?.aborted ?? false)]);
    const stop = () => stopped.fill(1);

    signal?.addEventListener('abort', stop);
    this.#waiting++;
    try {
      return readAnswer(await addon.answerLater(this.#number, request, [joinFiles(files), sizesOf(files), stopped]));
    } finally {
      signal?.removeEventListener('abort', stop);
      this.#waiting--;
      this.#letGo();
    }
  }

  close() {
    this.#number = 0;
    this.#letGo();
  }

  // An older browser has no such symbol, and cannot run `using` either.
  [Symbol.dispose]() {
    this.close();
  }

  #letGo() {
    if (this.#number !== 0 || this.#waiting > 0)
      return;
    forgotten.unregister(this);
    addon.close(this.#kept);
  }
}

/**
 * The library knows which options the verb takes, and refuses any other.
 * @param {string} verb
 * @param {readonly {name: string, data: Uint8Array}[]} files
 * @param {object} options
 */
function filesRequest(verb, files, options) {
  if (!Array.isArray(files) || files.some(file => typeof file?.name !== 'string' || !(file.data instanceof Uint8Array)))
    refuse('wrong-type', 'expected an array of files, each with a name (a string) and data (a Uint8Array)');
  const own = {'safeguard-request': 1, verb, files: files.map(file => file.name)};
  options = checkObject(options);
  const taken = Object.keys(options).find(name => [...Object.keys(own), 'signal'].includes(name));
  if (taken)
    refuse('unknown-key', `there is no option '${taken}'`);
  // `on: null` asks for an answer without a date.
  const dated = Reflect.get(options, 'on') === null ? {} : {today: today()};
  return write(withDates({...own, ...dated, ...options}));
}

/** @param {readonly {data: Uint8Array}[]} files */
function joinFiles(files) {
  const joined = new Uint8Array(files.reduce((all, {data}) => all + data.length, 0));
  let at = 0;

  for (const {data} of files) {
    joined.set(data, at);
    at += data.length;
  }
  return joined;
}

/** @param {readonly {data: Uint8Array}[]} files */
function sizesOf(files) {
  return BigInt64Array.from(files, file => BigInt(file.data.length));
}

let lastTime = {second: NaN, text: ''};

/** The same as new Date().toISOString(). That is slow, so it is called at most once a second. */
function currentTime() {
  const time = Date.now();
  const second = Math.floor(time / 1000);
  if (second !== lastTime.second)
    lastTime = {second, text: new Date(time).toISOString().slice(0, -'000Z'.length)};
  return `${lastTime.text}${String(time - second * 1000).padStart(3, '0')}Z`;
}

/**
 * The date in London. Some browsers that share this file have no Temporal.
 * @param {number} milliseconds
 */
function formatDate(milliseconds) {
  return new Intl.DateTimeFormat('sv-SE', {timeZone: 'Europe/London'}).format(milliseconds);
}

let lastDate = {hour: NaN, day: ''};

/** The date in England, wherever the server is. Formatting is slow, and the date only changes on the hour. */
function today() {
  const time = Date.now();
  const hour = Math.floor(time / 3600000);
  if (hour !== lastDate.hour)
    lastDate = {hour, day: formatDate(time)};
  return lastDate.day;
}

/**
 * The moment that an answer speaks for, where neither the record nor an option says a day.
 * @param {any} record
 * @param {any} options
 */
function now(record, options) {
  const given = checkObject(options);
  const at = currentTime();
  if (record?.date || record?.get?.('date') || ['on', 'at', 'known-on', 'today'].some(name => given[name]))
    return {};
  // The same time in both tells the library to count all that a stored record has.
  return record?.['safeguard-record'] || record?.toJson ? {at, today: at} : {at};
}

/** @param {any} request */
function isOfFund(request) {
  return String(request?.verb).startsWith('fund-');
}

/** @param {{packs?: string | readonly string[]}} options */
function open(options = {}) {
  return new Door(checkOptions(options, ['packs']).packs);
}

module.exports = {LIST_DUE, answerBy, checkObject, checkOptions, checkText, currentTime, dateOf, isPlain, membersOf, open, openForRecords, parse, refuse, typeOf, write, Door, SafeguardError};
