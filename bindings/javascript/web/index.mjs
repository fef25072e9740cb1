// SPDX-License-Identifier: LGPL-2.1-or-later
/* global LIBRARY_VERSION */
import {Area as SharedArea, AreaRecord} from '../../node/area.cjs';
import {answerBy, checkObject, checkOptions, refuse, Door as SharedDoor, SafeguardError} from '../../node/door.cjs';
import {Thresholds, Governance, Reviews, Escalation, Funding} from '../../node/subjects.cjs';
import {answer, load, parts, version as versionOf, watchedBy, writeFile} from './engine.mjs';
import {answerLater, close, open as openPacks} from './later.mjs';

answerBy({open: openPacks, answer, answerLater, close, findRecords: undefined, loadRecord: undefined, saveRecord: undefined,
  syncFolder: undefined, version: versionOf});

/** The version of the library. */
export const version = LIBRARY_VERSION;
export {AreaRecord, SafeguardError, Thresholds, Governance, Reviews, Escalation, Funding};

/**
 * Takes the option `progress` out of those that the library knows.
 * @template Answer
 * @param {any} options
 * @param {(others: any) => Answer} call
 */
function watched(options, call) {
  if (typeof options?.progress !== 'function')
    return call(options);
  const {progress, ...others} = options;
  return watchedBy(progress, () => call(others));
}

export class Door extends SharedDoor {
  /**
   * @param {readonly {name: string, data: Uint8Array}[]} files
   * @param {object} options
   */
  caseload(files, options = {}) {
    return watched(options, others => super.caseload(files, others));
  }

  /**
   * @param {readonly {name: string, data: Uint8Array}[]} files
   * @param {object} options
   */
  caseloadAsync(files, options = {}) {
    return watched(options, others => super.caseloadAsync(files, others));
  }
}

let folders = 0;

/**
 * Puts packs where the library reads them.
 * @param {Record<string, string | Uint8Array>} packs
 */
function keep(packs) {
  const folder = `/packs-${++folders}`;
  return Object.entries(checkObject(packs)).map(([name, data]) => {
    if (typeof data !== 'string' && !(data instanceof Uint8Array))
      refuse('wrong-type', `expected the contents of a pack as a string or Uint8Array, but found ${typeof data}`);
    const path = `${folder}/${name.replaceAll('/', '-')}`;
    writeFile(path, data);
    return path;
  });
}

/** @param {{packs?: Record<string, string | Uint8Array>, worker?: () => Worker}} options */
export async function open(options = {}) {
  const {packs = {}, worker = parts.worker} = checkOptions(options, ['packs', 'worker']);
  if (typeof worker !== 'function')
    refuse('wrong-type', `expected a function that starts a worker, but found ${typeof worker}`);
  parts.worker = worker;
  await load();
  return new Door(keep(packs));
}

export class Area extends SharedArea {
  /**
   * @param {string} name
   * @param {{packs?: Record<string, string | Uint8Array>}} options
   */
  static async open(name, options = {}) {
    const {packs = {}, ...others} = checkObject(options);
    await load();
    return super.open(name, {...others, packs: keep(packs)});
  }
}
