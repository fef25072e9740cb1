// SPDX-License-Identifier: LGPL-2.1-or-later

/**
 * Whose rules answer. No answer waits for it.
 * @param {import('./types').Tools} tools
 * @param {string | null} [note]
 * @param {string} [ask]
 * @returns {import('./types').Question}
 */
export function areaQuestion(tools, note = null, ask = 'Which council’s area does the child live in?') {
  return {id: 'area', kind: 'list', ask, note,
    options: [{value: '', label: 'Not sure (use the national rules)'}, ...tools.areas]};
}
