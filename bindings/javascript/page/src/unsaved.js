// SPDX-License-Identifier: LGPL-2.1-or-later
// Tracks the answers that would be lost if the tab were closed.

/** @typedef {import('./types').Answers} Answers */

/**
 * The answers that somebody will need for weeks, and has changed since they were saved.
 * @type {WeakSet<Answers>}
 */
export const unsaved = new WeakSet();

/**
 * Whether closing the tab would lose such answers.
 * @param {Answers} answers
 */
export const isUnsaved = answers => unsaved.has(answers);

/**
 * Returns whether the answers may be deleted. Asks first if they have not been saved.
 * @param {Answers} answers
 */
export const mayDelete = answers => !isUnsaved(answers) || confirm('You have not saved your answers. Are you sure you want to delete them?');
