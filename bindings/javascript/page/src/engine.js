// SPDX-License-Identifier: LGPL-2.1-or-later
import {newWorker} from './new-worker.js';

/**
 * One worker with the library in it, which answers one message after the other.
 * @param {import('./rules/types').PackFile[]} packs
 * @param {() => void} ended is told when it stops by itself
 */
function startWorker(packs, ended) {
  const {worker, address} = newWorker();
  worker.postMessage({packs, module: document.getElementById('module')?.textContent});
  let number = 0;
  /** @type {Map<number, {done(answer: any): void, failed(error: Error): void, progress?(read: number, all: number): void}>} */
  const waiting = new Map();

  /** @param {string} why */
  const end = why => {
    worker.terminate();
    URL.revokeObjectURL(address);
    for (const {failed} of waiting.values())
      failed(new Error(why));
    waiting.clear();
  };
  worker.onerror = event => {
    ended();
    end(event.message || 'the library stopped');
  };
  worker.onmessage = ({data}) => {
    const asked = waiting.get(data.number);
    if (data.read !== undefined) {
      asked?.progress?.(data.read, data.all);
      return;
    }
    waiting.delete(data.number);
    if (data.failed === undefined)
      asked?.done(data.answer);
    else
      asked?.failed(new Error(data.failed));
  };
  return {
    end,
    /** @param {object} message @param {(read: number, all: number) => void} [progress] */
    send: (message, progress) => new Promise((done, failed) => {
      waiting.set(++number, {done, failed, progress});
      worker.postMessage({number, ...message});
    }),
  };
}

/**
 * The library beside the page. Files are read by a worker of their own: danger is told meanwhile, and once
 * the reading is over nothing of them is left.
 * @returns {import('./types').Engine}
 */
export function startEngine() {
  /** @type {ReturnType<typeof startWorker> | null} */
  let answering = null;
  /** @type {ReturnType<typeof startWorker> | null} */
  let reading = null;
  /**
   * A year is asked again at every choice, so its worker stays until the files are closed.
   * @type {ReturnType<typeof startWorker> | null}
   */
  let office = null;
  /** @type {import('./rules/types').PackFile[]} */
  let packs = [];

  /** @param {object} message */
  const send = async message => (answering ??= startWorker(packs, () => {
    answering = null;
  })).send(message);
  const stop = () => {
    reading?.end('stopped');
    reading = null;
  };
  return {
    ask: request => send({request}),
    askBuiltIn: request => send({request, isBuiltIn: true}),
    listDue: (files, options) => send({verb: 'diary', files, options}),
    async usePacks(next) {
      // If the packs cannot be loaded, this fails and the earlier ones stay in use.
      await send({packs: next});
      packs = next;
      await office?.send({packs});
    },
    async caseload(files, options, progress) {
      stop();
      const mine = reading = startWorker(packs, () => {
        reading = null;
      });
      try {
        return await mine.send({verb: 'caseload', files, options}, progress);
      } finally {
        if (reading === mine)
          stop();
      }
    },
    stop,
    async year(files, options) {
      office ??= startWorker(packs, () => {
        office = null;
      });
      return office.send({verb: 'year', files, options});
    },
    async report(files, options) {
      const mine = startWorker(packs, () => {});
      try {
        return await mine.send({verb: 'report', files, options});
      } finally {
        mine.end('stopped');
      }
    },
    closeYear() {
      office?.end('stopped');
      office = null;
    },
  };
}
