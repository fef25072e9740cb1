// SPDX-License-Identifier: LGPL-2.1-or-later

/** The module that Emscripten builds: the functions in safeguard-plain.h, and access to its memory. */
export interface Module {
  _safeguard_plain_open_pinned(packs: number, version: number): bigint;
  _safeguard_plain_answer(door: bigint, request: number): number;
  _safeguard_plain_free(answer: number): void;
  _safeguard_plain_last_error(): number;
  _safeguard_plain_close(door: bigint): void;
  _safeguard_plain_version(): number;
  /** Calls safeguard_plain_answer_files(), with `watch` as its progress callback. */
  _safeguard_web_answer_files(door: bigint, request: number, data: number, sizes: number, files: number): number;
  watch(read: number, all: number): number;
  _malloc(size: number): number;
  _free(data: number): void;
  readonly HEAPU8: Uint8Array;
  UTF8ToString(at: number): string;
  stringToNewUTF8(text: string): number;
  FS: {
    mkdirTree(path: string): void;
    readFile(path: string): Uint8Array;
    writeFile(path: string, data: string | Uint8Array): void;
  };
}

export default function createModule(options: {
  locateFile(name: string): string;
  instantiateWasm(imports: WebAssembly.Imports, take: (instance: WebAssembly.Instance) => void): object;
}): Promise<Module>;
