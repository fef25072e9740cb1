// SPDX-License-Identifier: LGPL-2.1-or-later
// Says what is still unconfirmed in an answer that the library marks as provisional.

/**
 * @param {{suggested?: import('./types').Suggestion[], hint_words?: string | null}} ruling
 * @param {boolean} [hasQuestions] whether the screen still has questions to answer
 * @returns {string}
 */
export function describeUnconfirmed({suggested, hint_words: soundsSerious}, hasQuestions = false) {
  if (!suggested)
    return 'This answer is based on an automatic reading of what was written. Nobody has confirmed the risk that it suggests.';
  const open = suggested.filter(({state, said}) => state === 'open' && said !== 'denied').map(({name}) => name);
  const sentences = [
    ...open.length > 0 ? [`An automatic reading of your note suggests this, which has not been confirmed: ${open.join('; ')}.`] : [],
    ...soundsSerious ? ['Nobody has confirmed how serious the risk is. Until then, the answer allows for how serious your note sounds.'] : [],
  ];
  return sentences.join(' ')
    || `Nobody has confirmed that the automatic reading found every concern in your note.${hasQuestions ? ' Answer the other questions.' : ''}`;
}
