// SPDX-License-Identifier: LGPL-2.1-or-later
import {
  Door as SharedDoor, type CaseFile, type Caseload, type CaseloadOptions, type Published, type PublishOptions, type Signal,
  type OfPeriods, type Periods, type Area as SharedArea, type AreaOptions,
} from './door.js';

export * from './door.js';

export interface Watched {
  /** Called with the number of bytes read so far and the total size of the files. */
  progress?: (read: number, all: number) => void;
}

/** The JSON interface, as in Node.js. Create it with `open()`. Methods that end in `Async` run in a worker. */
export class Door extends SharedDoor {
  private constructor();
  caseload(files: readonly CaseFile[],
    options: OfPeriods<PublishOptions> & Watched): Periods<Published>;
  caseload(files: readonly CaseFile[],
    options: OfPeriods<CaseloadOptions> & Watched): Periods<Caseload>;
  caseload(files: readonly CaseFile[], options: PublishOptions & Watched): Published;
  caseload(files: readonly CaseFile[], options?: CaseloadOptions & Watched): Caseload;
  caseloadAsync(files: readonly CaseFile[],
    options: OfPeriods<PublishOptions> & Watched & {signal?: Signal}): Promise<Periods<Published>>;
  caseloadAsync(files: readonly CaseFile[],
    options: OfPeriods<CaseloadOptions> & Watched & {signal?: Signal}): Promise<Periods<Caseload>>;
  caseloadAsync(files: readonly CaseFile[], options: PublishOptions & Watched & {signal?: Signal}): Promise<Published>;
  caseloadAsync(files: readonly CaseFile[], options?: CaseloadOptions & Watched & {signal?: Signal}): Promise<Caseload>;
}

/** Loads the library, and opens the JSON interface with the bundled packs and any in `packs`. */
export function open(options?: {
  /** The contents of your own packs, keyed by file name. */
  packs?: Record<string, string | Uint8Array>;
  /** Starts `libsafeguard-web/worker`. Give this if the worker is not served from the same folder as the package. */
  worker?: () => Worker;
}): Promise<Door>;

export type Area = SharedArea;
/** As in Node.js, but `packs` has the contents of your packs, keyed by file name. There are no installed packs. */
export const Area: {
  open(name: string, options?: Omit<AreaOptions, 'packs'> & {packs?: Record<string, string | Uint8Array>}): Promise<Area>;
};
