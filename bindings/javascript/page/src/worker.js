// SPDX-License-Identifier: LGPL-2.1-or-later
// The only file that knows the WebAssembly module.
import {LIST_DUE} from '../../../node/door.cjs';
import {parts} from '../../web/engine.mjs';
import {open} from '../../web/index.mjs';
import {unpack} from '../../web/unpack.mjs';

/** @type {ReturnType<typeof open> | null} */
let builtIn = null;
/**
 * The rules in use. The first message to a worker always gives the module and the packs.
 * @type {ReturnType<typeof open>}
 */
let inUse;

/** @param {import('./rules/types').PackFile[]} packs */
function openWith(packs) {
  if (packs.length === 0)
    return builtIn ??= open();
  return open({packs: Object.fromEntries(packs.map(({text}, index) => [`${index}.yaml`, text]))});
}

/** @param {import('./rules/types').PackFile[]} packs */
async function usePacks(packs) {
  const before = inUse;
  const next = openWith(packs);
  inUse = before ? next.catch(() => before) : next;
  await next;
}

/**
 * The module throws what the library refuses; the page shows it as it was answered.
 * @param {() => any} call
 */
function answerOf(call) {
  try {
    return call();
  } catch (error) {
    if (!error.details)
      throw error;
    return {error: error.details, ...error.danger ? {danger: error.danger} : {}};
  }
}

self.onmessage = async ({data: {number, request, verb, files, options, packs, module, isBuiltIn}}) => {
  try {
    if (module)
      parts.wasm = () => unpack(module);
    if (packs) {
      await usePacks(packs);
      self.postMessage({number});
      return;
    }
    const door = await (isBuiltIn ? openWith([]) : inUse);
    if (request) {
      self.postMessage({number, answer: answerOf(() => door.answer(request))});
      return;
    }
    const read = await Promise.all(files.map(async (/** @type {File} */ file) =>
      ({name: file.name, data: new Uint8Array(await file.arrayBuffer())})));
    const progress = (/** @type {number} */ done, /** @type {number} */ all) => self.postMessage({number, read: done, all});
    self.postMessage({number, answer: answerOf(() =>
      verb === 'caseload' ? door.caseload(read, {...options, progress})
        : verb === 'year' ? door.year(read, options)
          : verb === 'diary' ? door[LIST_DUE](read, options) : door.report(read, options))});
  } catch (error) {
    self.postMessage({number, failed: String(error)});
  }
};
