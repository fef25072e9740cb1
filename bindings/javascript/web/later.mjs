// SPDX-License-Identifier: LGPL-2.1-or-later
// The same functions in a worker, so that a page goes on meanwhile. The first question starts it.
import * as engine from './engine.mjs';

/**
 * @typedef {import('../../node/safeguard.node.js').Files} Files
 * @typedef {{door: number, request: string, files?: Files, progress: engine.Progress | null, done(answer: string): void,
 *   failed(error: unknown): void}} Question
 */

// How often a page is asked whether it still wants what is read.
const LOOK_EACH_MS = 50;
const STOPPED = '{"error": {"code": "stopped", "message": "reading was cancelled"}}';

/** @type {Worker | null} */
let worker = null;
/** Whether it has ever answered: a page may not be allowed to have one. */
let isThere = false;
let last = 0;
/** @type {Map<number, Question>} */
const waiting = new Map();
/**
 * The packs of each door, a path a line.
 * @type {Map<number, string>}
 */
const opened = new Map();
/**
 * The doors that the worker has too.
 * @type {Set<number>}
 */
const shared = new Set();

/** @param {Question} question */
function answerHere({door, request, files, progress, done, failed}) {
  try {
    done(engine.watchedBy(progress, () => engine.answer(door, request, files)));
  } catch (error) {
    failed(error);
  }
}

/** Lets go of the worker, and gives what it had not answered. */
function end() {
  const left = [...waiting.values()];
  worker?.terminate();
  worker = null;
  waiting.clear();
  shared.clear();
  return left;
}

/** @param {string} why */
function fail(why) {
  const left = end();
  if (isThere) {
    left.forEach(({failed}) => failed(new Error(`the library stopped: ${why}`)));
    return;
  }
  console.warn(`safeguard: could not start a worker, so requests will block the page: ${why}`);
  left.forEach(answerHere);
}

function start() {
  const started = engine.parts.worker();
  started.onerror = event => fail(event.message);
  started.onmessage = ({data: {number, read, all, answer, failed}}) => {
    const question = waiting.get(number);
    isThere = true;
    if (read !== undefined) {
      question?.progress?.(read, all);
      return;
    }
    waiting.delete(number);
    if (failed === undefined)
      question?.done(answer);
    else
      question?.failed(new Error(failed));
  };
  return started;
}

/**
 * What the worker opens the same door by.
 * @param {number} door
 */
function share(door) {
  const packs = /** @type {string} */ (opened.get(door));
  shared.add(door);
  return {wasm: engine.compiled, packs, files: packs.split('\n').filter(Boolean).map(path => [path, engine.readFile(path)])};
}

/** @param {Question} question */
function ask(question) {
  const {door, request, files} = question;
  const number = ++last;
  waiting.set(number, question);
  try {
    worker ??= start();
    worker.postMessage({number, door, request, files, opened: shared.has(door) ? null : share(door)});
  } catch (error) {
    fail(String(error));
  }
}

/**
 * Ends a reading that nobody waits for any longer. What else the worker was asked is asked again.
 * @param {Question} question
 */
function stop(question) {
  const others = end().filter(one => one !== question);
  question.done(STOPPED);
  others.forEach(ask);
}

/**
 * @param {number} door
 * @param {string} request
 * @param {Files} [files]
 * @returns {Promise<string>}
 */
export async function answerLater(door, request, files) {
  let look;
  try {
    return await new Promise((done, failed) => {
      const question = {door, request, files, progress: engine.watcher(), done, failed};
      if (files)
        look = setInterval(() => files[2][0] && stop(question), LOOK_EACH_MS);
      // Node.js has no worker of this kind, and what was closed is not opened again.
      if (typeof Worker === 'undefined' || !opened.has(door))
        answerHere(question);
      else
        ask(question);
    });
  } finally {
    clearInterval(look);
  }
}

/**
 * @param {string} packs
 * @param {string} [version] of the packs to pin. Only an area has one, and it never uses the worker.
 */
export function open(packs, version) {
  const door = engine.open(packs, version);
  if (typeof door === 'number')
    opened.set(door, packs);
  return door;
}

/** @param {number} door */
export function close(door) {
  engine.close(door);
  opened.delete(door);
  if (shared.delete(door))
    worker?.postMessage({door});
}
