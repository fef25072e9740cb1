// SPDX-License-Identifier: LGPL-2.1-or-later
import {
  Door as SharedDoor, type CaseFile, type Caseload, type CaseloadOptions, type Published, type PublishOptions, type Signal,
  type OfPeriods, type Periods, type Area as SharedArea, type AreaOptions,
} from './door.js';

export * from './door.js';

export interface Watched {
  /** Told how many of the bytes of all files have been read. */
  progress?: (read: number, all: number) => void;
}

/** As in Node.js, but `open()` makes it. What ends in `Async` is answered in a worker. */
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

/** Loads the library, and opens the packs that come with it and your own. */
export function open(options?: {
  /** The texts of packs by the names of their files. */
  packs?: Record<string, string | Uint8Array>;
  /** Starts `libsafeguard-web/worker`, where it cannot be found beside the package. */
  worker?: () => Worker;
}): Promise<Door>;

export type Area = SharedArea;
/** As in Node.js, but `packs` has the texts of your packs by the names of their files. No packs are installed. */
export const Area: {
  open(name: string, options?: Omit<AreaOptions, 'packs'> & {packs?: Record<string, string | Uint8Array>}): Promise<Area>;
};
