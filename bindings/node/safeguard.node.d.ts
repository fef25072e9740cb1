// SPDX-License-Identifier: LGPL-2.1-or-later
export function open(packs: string, version?: string): number | string;
/** The joined contents of the files, the size of each file, and a flag that is set to cancel the request. */
export type Files = [data: Uint8Array, sizes: BigInt64Array, stopped: Uint8Array];
export function answer(door: number, request: string, files?: Files): string;
export function answerLater(door: number, request: string, files?: Files): Promise<string>;
/** A browser has no files, so it lacks these two. */
export const syncFolder: undefined | ((door: number, folder: string, request: string) => string);
export const loadRecord: undefined | ((door: number, path: string, request: string) => string);
export const saveRecord: undefined |
  ((door: number, path: string, record: string, earlier: string | null, earlierRevision: number, now: string | null) => string);
export function close(door: number): void;
/** A browser has no folders, so it lacks this. */
export const findRecords: undefined | ((path: string) => string);
export function version(): string;
