// SPDX-License-Identifier: LGPL-2.1-or-later
// Compiles a copy of the module that is kept inside a script or a page.

/** @param {string} base64 */
function decode(base64) {
  // The browser's own decoder is much faster, but older browsers and Node.js do not have it.
  if ('fromBase64' in Uint8Array)
    return /** @type {{fromBase64(text: string): Uint8Array}} */ (/** @type {unknown} */ (Uint8Array)).fromBase64(base64);
  const text = atob(base64);
  const bytes = new Uint8Array(text.length);
  for (let index = 0; index < text.length; index++)
    bytes[index] = text.charCodeAt(index);
  return bytes;
}

/**
 * @typedef {object} Decoder
 * @property {WebAssembly.Memory} memory
 * @property {(size: number) => number} malloc
 * @property {(from: number, size: number) => bigint} ZSTD_getFrameContentSize
 * @property {(to: number, room: number, from: number, size: number) => number} ZSTD_decompress
 */

/** @param {string} text the Zstandard decoder and the compressed module, each in base64, with a full stop between them */
export async function unpack(text) {
  const [decoder, packed] = text.split('.').map(decode);
  const zstd = /** @type {Decoder} */ ((await WebAssembly.instantiate(decoder)).instance.exports);
  const memory = new Uint8Array(zstd.memory.buffer);
  const from = zstd.malloc(packed.length);
  memory.set(packed, from);
  const size = Number(zstd.ZSTD_getFrameContentSize(from, packed.length));
  const to = size > 0 ? zstd.malloc(size) : 0;
  if (to === 0 || zstd.ZSTD_decompress(to, size, from, packed.length) !== size)
    throw new Error('The WebAssembly module could not be unpacked. Download this file again.');
  return WebAssembly.compile(memory.subarray(to, to + size));
}
