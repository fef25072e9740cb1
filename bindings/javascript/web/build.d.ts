// SPDX-License-Identifier: LGPL-2.1-or-later

/** Defined when the package is built. */
declare const LIBRARY_VERSION: string;
declare module '*.wasm.gz' {
  const base64: string;
  export default base64;
}
declare module '*.txt' {
  const text: string;
  export default text;
}
/** Declared here because TypeScript's own library does not include it yet. */
declare class DecompressionStream {
  constructor(format: 'gzip');
  readonly readable: ReadableStream<Uint8Array>;
  readonly writable: WritableStream<Uint8Array>;
}
