// SPDX-License-Identifier: LGPL-2.1-or-later
// The functions of safeguard-plain.h in WebAssembly, as the addon for Node.js has them.
import createModule from './safeguard-web.mjs';

/** What inline.mjs brings along stands beside this file otherwise. */
export const parts = {
  wasm: () => compile(new URL('./safeguard-web.wasm', import.meta.url)),
  worker: () => new Worker(new URL('./worker.mjs', import.meta.url), {type: 'module'}),
};

/** @type {Promise<void> | null} */
let loading = null;
/** @type {import('./safeguard-web.mjs').Module} */
let module;
/**
 * What was loaded, for a worker to have too.
 * @type {WebAssembly.Module | null}
 */
export let compiled = null;

/** @param {URL} address */
async function compile(address) {
  // Node.js fetches no files.
  if (address.protocol === 'file:')
    return WebAssembly.compile(/** @type {any} */ (globalThis).process.getBuiltinModule('node:fs').readFileSync(address));
  const response = await fetch(address);
  if (!response.ok)
    throw new Error(`could not download ${address}: HTTP status ${response.status}`);
  // Many servers do not know what the file is, and a browser only reads on as it comes in if it is told.
  return response.headers.get('Content-Type') === 'application/wasm'
    ? WebAssembly.compileStreaming(response) : WebAssembly.compile(await response.arrayBuffer());
}

/** @param {Promise<WebAssembly.Module>} wasm */
async function start(wasm) {
  const ready = await wasm;
  module = await new Promise((done, failed) => {
    createModule({
      locateFile: name => name,
      instantiateWasm(imports, take) {
        WebAssembly.instantiate(ready, imports).then(take, failed);
        return {};
      },
    }).then(done, failed);
  });
  compiled = ready;
}

/** Loads the library, once. */
export function load(wasm = parts.wasm) {
  loading ??= start(wasm()).catch(error => {
    loading = null;
    throw error;
  });
  return loading;
}

function loaded() {
  if (!module)
    throw new Error('the library is not loaded yet. Await open() first');
  return module;
}

/**
 * Puts a file where the library reads it: in memory, which is all that it sees.
 * @param {string} path
 * @param {string | Uint8Array} data
 */
export function writeFile(path, data) {
  loaded().FS.mkdirTree(path.slice(0, path.lastIndexOf('/')));
  module.FS.writeFile(path, data);
}

/** @param {string} path */
export function readFile(path) {
  return loaded().FS.readFile(path);
}

/** @param {string} text */
function give(text) {
  const at = loaded().stringToNewUTF8(text);
  if (at === 0)
    throw new RangeError('there is not enough memory');
  return at;
}

/**
 * The answer, or else why there is none.
 * @param {number} answer
 */
function take(answer) {
  const text = module.UTF8ToString(answer || module._safeguard_plain_last_error());
  module._safeguard_plain_free(answer);
  return text;
}

/**
 * @param {string} packs
 * @param {string} [version] of the packs to pin
 */
export function open(packs, version) {
  const text = give(packs);
  const pinned = version === undefined ? 0 : give(version);
  const door = module._safeguard_plain_open_pinned(text, pinned);
  module._free(text);
  module._free(pinned);
  return door === 0n ? take(0) : Number(door);
}

/** @typedef {(read: number, all: number) => void} Progress */

/**
 * Who is told how much of the files has been read; a number that is not 0 in `stopped` ends the reading.
 * @type {Progress | null}
 */
let progress = null;

/**
 * @template Answer
 * @param {Progress | null} told
 * @param {() => Answer} call
 */
export function watchedBy(told, call) {
  progress = told;
  try {
    return call();
  } finally {
    progress = null;
  }
}

/** Who is told of what is asked now. */
export const watcher = () => progress;

/** @param {Uint8Array} data */
function giveBytes(data) {
  const at = module._malloc(data.length || 1);
  if (at === 0)
    throw new RangeError('there is not enough memory');
  module.HEAPU8.set(data, at);
  return at;
}

/**
 * @param {bigint} door
 * @param {number} request
 * @param {import('../../node/safeguard.node.js').Files} files
 */
function answerFiles(door, request, [data, sizes, stopped]) {
  const told = progress;
  const bytes = giveBytes(data);
  const lengths = giveBytes(new Uint8Array(sizes.buffer, sizes.byteOffset, sizes.byteLength));
  module.watch = (read, all) => {
    told?.(read, all);
    return stopped[0];
  };
  const given = module._safeguard_web_answer_files(door, request, bytes, lengths, sizes.length);
  module._free(bytes);
  module._free(lengths);
  return given;
}

/**
 * @param {number} door
 * @param {string} request
 * @param {import('../../node/safeguard.node.js').Files} [files]
 */
export function answer(door, request, files) {
  const text = give(request);
  const given = files ? answerFiles(BigInt(door), text, files) : module._safeguard_plain_answer(BigInt(door), text);
  module._free(text);
  return take(given);
}

/** @param {number} door */
export function close(door) {
  module._safeguard_plain_close(BigInt(door));
}

export function version() {
  return module.UTF8ToString(loaded()._safeguard_plain_version());
}
