// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
import {button} from './elements.js';

/**
 * The last press of any button that reports to each status line.
 * @type {WeakMap<HTMLElement, object>}
 */
const latest = new WeakMap();

/**
 * A button that saves a file which the library must first read the caseload again to make.
 * @param {string} label
 * @param {HTMLElement} status shows the progress
 * @param {() => Promise<any>} ask gives the library's answer, or null if there is none
 * @param {(answer: any) => string} save saves the file, and returns what to say about it
 */
export function laterSaver(label, status, ask, save) {
  return button(label, async () => {
    const press = {};
    latest.set(status, press);
    status.textContent = 'Preparing the file.';
    const answer = await ask();
    if (latest.get(status) === press)
      status.replaceChildren(answer ? save(answer) : 'The file was not saved. Try again.');
  });
}
