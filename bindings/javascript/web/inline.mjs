// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
/* global DecompressionStream */
// The same with all that it takes in one file, for a page that is one file itself.
import wasm from './safeguard-web.wasm.gz';
import worker from './worker.txt';
import {parts} from './engine.mjs';

/** @param {string} base64 */
function decode(base64) {
  // The browser's own decoder is much faster, but older browsers and Node.js do not have it.
  if ('fromBase64' in Uint8Array)
    return /** @type {(text: string) => Uint8Array} */ (Uint8Array.fromBase64)(base64);
  const text = atob(base64);
  const bytes = new Uint8Array(text.length);
  for (let index = 0; index < text.length; index++)
    bytes[index] = text.charCodeAt(index);
  return bytes;
}

parts.wasm = async () => {
  // A Blob would be copied to another of the browser's processes and back.
  const packed = /** @type {ReadableStream<Uint8Array>} */ (new Response(decode(wasm)).body);
  return WebAssembly.compile(await new Response(packed.pipeThrough(new DecompressionStream('gzip'))).arrayBuffer());
};
parts.worker = () => new Worker(URL.createObjectURL(new Blob([worker], {type: 'text/javascript'})));

export * from './index.mjs';
