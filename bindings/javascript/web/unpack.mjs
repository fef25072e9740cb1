// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
/* global DecompressionStream */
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

/** @param {string} base64 the module as a gzip file */
export async function unpack(base64) {
  // A Blob would be copied to another of the browser's processes and back.
  const packed = /** @type {ReadableStream<Uint8Array>} */ (new Response(decode(base64)).body);
  return WebAssembly.compile(await new Response(packed.pipeThrough(new DecompressionStream('gzip'))).arrayBuffer());
}
