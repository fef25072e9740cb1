// SPDX-License-Identifier: LGPL-2.1-or-later
// Answers what later.mjs asks, one question after the other.
import * as engine from './engine.mjs';

/**
 * The doors of the page, by their numbers there.
 * @type {Map<number, number>}
 */
const doors = new Map();
/** @type {Promise<void>} */
let before = Promise.resolve();

/** @param {{wasm: WebAssembly.Module, packs: string, files: [string, Uint8Array][]}} opened */
async function open({wasm, packs, files}) {
  await engine.load(async () => wasm);
  for (const [path, data] of files)
    engine.writeFile(path, data);
  return Number(engine.open(packs));
}

/** @param {any} asked */
async function answer({number, door, request, files, opened}) {
  const progress = (/** @type {number} */ read, /** @type {number} */ all) => self.postMessage({number, read, all});
  try {
    if (opened)
      doors.set(door, await open(opened));
    const there = doors.get(door) ?? 0;
    if (request === undefined)
      engine.close(there);
    else
      self.postMessage({number, answer: engine.watchedBy(progress, () => engine.answer(there, request, files))});
  } catch (error) {
    self.postMessage({number, failed: String(error)});
  }
}

self.onmessage = ({data}) => {
  before = before.then(() => answer(data));
};
