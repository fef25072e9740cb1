// SPDX-License-Identifier: LGPL-2.1-or-later
import {button} from './elements.js';

/**
 * A button that saves a file which the library must first read the caseload again to make.
 * @param {string} label
 * @param {HTMLElement} status shows the progress
 * @param {() => Promise<any>} ask gives the library's answer, or null if there is none
 * @param {(answer: any) => string} save saves the file, and returns what to say about it
 * @param {boolean} [isMain] whether it is the main action on the screen
 */
export function laterSaver(label, status, ask, save, isMain = false) {
  let isPreparing = false;
  return button(label, async () => {
    if (isPreparing)
      return;
    isPreparing = true;
    status.textContent = 'Preparing the file.';
    const answer = await ask().finally(() => {
      isPreparing = false;
    });
    status.replaceChildren(answer ? save(answer) : 'The file was not saved.');
  }, isMain);
}
