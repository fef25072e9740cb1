// SPDX-License-Identifier: LGPL-2.1-or-later

/** @type {Window & {safeguardSpareWorker?: {worker: Worker, address: string}}} */
const page = window;

/** Starts a worker, or returns the one that was started while the page was loading. */
export function newWorker() {
  const spare = page.safeguardSpareWorker;
  delete page.safeguardSpareWorker;
  if (spare)
    return spare;
  const text = document.getElementById('worker')?.textContent;
  if (!text)
    throw new Error('this copy of the page was built without the library');
  const address = URL.createObjectURL(new Blob([text], {type: 'text/javascript'}));
  return {worker: new Worker(address), address};
}

export function startSpareWorker() {
  const spare = page.safeguardSpareWorker = newWorker();
  // Nothing is listening for its errors yet. A new worker will report the same error.
  spare.worker.onerror = () => {
    delete page.safeguardSpareWorker;
  };
}
