// SPDX-License-Identifier: LGPL-2.1-or-later
// The Area API for this page. The library runs in a worker, so every call is a `record-` request.
import {describeError} from '../files.js';
import {addActorNames} from './actor-names.js';
import {withAuthorsFrom} from './authors.js';

/** @typedef {Pick<import('../types').Tools, 'ask' | 'now'>} Library */
/** @typedef {import('./types').Fields} Fields */
/** @typedef {import('./types').Schema} Schema */
/** @typedef {import('./types').StoredEvent} StoredEvent */

const END = ']}';
// The library always writes these members first.
const HEADER = /^(\{"safeguard-record":\d+,)("kind":"\w+","id":"(?:[^"\\]|\\.)*","area":"[^"]*")((?:,"x-safeguard-overlays":\[[^\]]*\])?)/;

/** A request that the library rejected. The rejected fields can still report danger. */
export class Rejected extends Error {
  /** @param {{error: {code: string, message: string, brief?: string, remedy?: string, nearest?: string | null, at?: {path?: string}}, danger?: {says: string, do: string[]}}} answer */
  constructor({error, danger}) {
    super(describeError(error));
    this.code = error.code;
    this.field = error.at?.path ?? null;
    this.details = error;
    this.danger = danger;
  }
}

/**
 * Leaves out the parts of a property that only allow for stored values, which the app shows in its own way.
 * The app asks for pounds, so a title must not say "in pence".
 * @param {import('./types').Property} property
 */
function adaptProperty(property) {
  property.title = property['x-label'] ?? property.title;
  property.type = [property.type].flat()[0];
  if (property['x-format'])
    property.format = 'date';
  const holder = property.items ?? property;
  holder.oneOf = holder.oneOf?.filter(choice => !choice['x-unlisted']);
}

/**
 * The library's schema for an observation leaves out its topics. A topic with no description is all that says what the concern was.
 * @param {Schema} schema
 */
function addTopics(schema) {
  const {at, ...others} = schema.properties;
  const topics = others.indicators?.['x-topics'];
  if (topics) {
    schema.properties = {at, topics: {type: 'array', title: 'What is the concern about?',
      items: {type: 'string', oneOf: topics.map(({topic, title}) => ({enum: [topic], title}))}}, ...others};
  }
}

/**
 * The app takes a date and its time in one box.
 * @param {{schema?: Schema, schemas?: Record<string, Schema>, result?: {next_steps: {schema: Schema}[]}}} answer
 */
function adaptSchemas({schema, schemas = {}, result}) {
  for (const one of [schema, ...Object.values(schemas), ...result?.next_steps.map(step => step.schema) ?? []]) {
    Object.values(one?.properties ?? {}).forEach(adaptProperty);
    if (one?.properties.time && !one.properties.time.oneOf) {
      one.properties.at.description = 'Include the time, because it can change the result.';
      delete one.properties.time;
    }
  }
  if (schemas.observed)
    addTopics(schemas.observed);
}

/**
 * @param {Library} library
 * @param {string} verb
 * @param {object} request
 */
async function ask(library, verb, request) {
  const answer = await library.ask({verb: `record-${verb}`, now: library.now(), ...request});
  if (answer.error)
    throw new Rejected(answer);
  adaptSchemas(answer);
  return answer;
}

/** A record of any kind. It never changes: adding an event returns a new record. */
export class AreaRecord {
  #library;
  #opened;

  /**
   * @param {Library} library
   * @param {{area: string, name: string, kind: string, id: string, revision: number, record_text: string}} opened
   */
  constructor(library, opened) {
    this.#library = library;
    this.#opened = opened;
    this.area = opened.area;
    this.areaName = opened.name;
    this.kind = opened.kind;
    this.id = opened.id;
    this.revision = opened.revision;
    /** The record as it is saved. It stays a string, so that no amount or member of another program changes. */
    this.text = opened.record_text;
  }

  /**
   * @param {Library} library
   * @param {string} area
   * @param {string} kind
   * @param {string} [id] the default is random
   */
  static async create(library, area, kind, id) {
    return new AreaRecord(library, await ask(library, 'open', {policy: area, kind, id, compact: true}));
  }

  /**
   * @param {Library} library
   * @param {string} area
   * @param {string} text a stored record, or with `kind` one of the command's older files
   * @param {string} [kind]
   */
  static async load(library, area, text, kind) {
    return new AreaRecord(library, await ask(library, 'open', {policy: area, kind, 'input-text': text, compact: true}));
  }

  /**
   * Returns the same events under another area or id.
   * @param {string} area
   * @param {string} [id]
   */
  async movedTo(area, id = this.id) {
    const empty = await AreaRecord.create(this.#library, area, this.kind, id);
    // The overlays of the wrong area do not go with the record.
    return AreaRecord.load(this.#library, area, this.text.replace(HEADER,
      (...parts) => parts[1] + HEADER.exec(empty.text)?.[2] + (empty.area === this.area ? parts[3] : '')));
  }

  /**
   * Returns the text with a further member of the app's own.
   * @param {`x-${string}`} name
   * @param {unknown} value
   */
  textWith(name, value) {
    return this.text.replace(HEADER, header => `${header},${JSON.stringify(name)}:${JSON.stringify(value)}`);
  }

  /**
   * Every stored event, including corrections.
   * @returns {StoredEvent[]}
   */
  get events() {
    return JSON.parse(this.text).events;
  }

  /**
   * The events with corrections applied. A stored true or false becomes "yes" or "no", as in the schemas.
   * The module returns amounts as BigInts, which become numbers. A corrected event names its first author, and who corrected it.
   * @returns {Promise<StoredEvent[]>}
   */
  async currentEvents() {
    const {current_events: events} = await this.#ask('open', {current: true, compact: true});
    return events.map(withAuthorsFrom(this.events)).map((/** @type {StoredEvent} */ event) => Object.fromEntries(Object.entries(event)
      .map(([name, value]) => [name, typeof value === 'boolean' ? value ? 'yes' : 'no' : typeof value === 'bigint' ? Number(value) : value])));
  }

  /** @param {string} type @returns {Promise<Schema>} */
  async describe(type) {
    return (await this.#ask('describe', {type, compact: true})).schema;
  }

  /** @returns {Promise<import('./types').Forms>} */
  async describeForms() {
    const forms = await this.#ask('describe', {compact: true});
    const on = this.#library.now().slice(0, 10);
    await addActorNames(forms.schemas, this.events, who => this.#library.ask({verb: 'who', policy: this.area, model: true, on, who}));
    return forms;
  }

  /**
   * The events that start a concern's timescales, with the usual ones first.
   * @returns {Promise<import('./types').Start[]>}
   */
  async starts() {
    return (await this.#ask('describe', {compact: true})).starts;
  }

  /** @param {string} type @param {Fields} [fields] */
  add(type, fields = {}) {
    return this.#change({type, fields});
  }

  /** @param {string} id @param {string} reason @param {Fields} fields an empty string removes a field */
  correct(id, reason, fields) {
    return this.#change({corrects: id, reason, fields});
  }

  /** @param {string} id @param {string} reason @param {Fields} [fields] */
  retract(id, reason, fields = {}) {
    return this.#change({type: 'retracted', corrects: id, reason, fields});
  }

  /** @param {string} id @param {string} reason @param {Fields} [fields] `only` lists the fields to erase, and keeps the event */
  erase(id, reason, fields = {}) {
    return this.#change({type: 'erased', corrects: id, reason, fields});
  }

  /**
   * Returns this record with whatever `source` says about it, such as that a decision was confirmed.
   * @param {AreaRecord} source
   */
  async updatedFrom(source) {
    const {revision, record_text: text} = await this.#ask('update', {source: JSON.parse(source.text), compact: true});
    return new AreaRecord(this.#library, {...this.#opened, revision, record_text: text});
  }

  /**
   * @param {object} [options] other keys of the request `record-evaluate`
   * @returns {Promise<import('./types').Evaluation>}
   */
  evaluate(options = {}) {
    return this.#ask('evaluate', {'with-checklist': true, 'with-tables': true, ...options});
  }

  /**
   * @param {string} [at] the date that the documents are for. The default is now
   * @returns {Promise<import('./types').DocumentInfo[]>}
   */
  async documents(at) {
    return (await this.#ask('document', {at})).documents.map((/** @type {object} */ info) => ({...info, at}));
  }

  /**
   * Returns a Word file in base64.
   * @param {{name: string, to?: string | null, at?: string}} document
   * @returns {Promise<string>}
   */
  async document({name, to, at}) {
    return (await this.#ask('document', {at, document: {name, format: 'docx', ...to ? {to} : {}}})).content;
  }

  /** @param {string} verb @param {object} request */
  #ask(verb, request) {
    return ask(this.#library, verb, {'policy': this.area, 'input-text': this.text, ...request});
  }

  /** @param {object} request */
  async #change(request) {
    const answer = await this.#ask('add', {...request, compact: true});
    const text = answer.record_text ?? `${this.text.slice(0, -END.length)}${this.revision > 0 ? ',' : ''}${answer.event_text}${END}`;
    return new AreaRecord(this.#library, {...this.#opened, revision: answer.revision, record_text: text});
  }
}
