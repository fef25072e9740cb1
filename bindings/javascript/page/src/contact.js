// SPDX-License-Identifier: LGPL-2.1-or-later

/** @typedef {import('./types').Answers} Answers */
/** @typedef {import('./types').Meaning} Meaning */

/**
 * What the library takes a text for.
 * @param {string} text
 * @param {object} common
 * @param {import('./types').Tools} tools
 */
async function readText(text, common, tools) {
  const read = await tools.ask({verb: 'form', about: 'contact', ...common, input: {present: [text]}});
  /** @type {any[]} */
  const taken = read.taken ?? [];
  const sure = new Set(taken.filter(one => one.said === 'present').map(one => one.fact));
  const uncertain = taken.filter(one => one.said !== 'present' && one.fact && !sure.has(one.fact));
  const named = read.questions?.filter((/** @type {any} */ one) => one.answer === 'yes');
  // An age, or a person, says something only beside a fact.
  const telling = taken.some(one => one.fact) ? taken.filter(one => one.fact) : taken;
  const names = taken.length > 0 ? telling.map(one => one.for) : (named ?? []).map((/** @type {any} */ one) => one.name);
  return {
    names: [...new Set(names)],
    others: [...new Set(taken.map(one => one.or_else).filter(Boolean))],
    doubtful: [...new Set(uncertain.map(one => one.fact))],
    understood: names.length > 0,
  };
}

/**
 * What one line is taken for, or the other meaning that somebody chose for it.
 * @param {string} line
 * @param {string | undefined} chosen
 * @param {object} common
 * @param {import('./types').Tools} tools
 * @returns {Promise<Meaning>}
 */
async function readLine(line, chosen, common, tools) {
  const first = await readText(line, common, tools);
  const now = chosen === 'none' ? {names: [], doubtful: [], understood: false}
    : chosen && chosen !== line ? await readText(chosen, common, tools) : first;
  return {...now, line, atFirst: first.names, others: first.others};
}

/**
 * The different lines of a text. What is no character, as pasted from other programs, would have all of it refused.
 * @param {string} text
 */
export const linesOf = text => [...new Set(text.replace(/[\0\p{Surrogate}]/gu, ' ').split('\n').map(line => line.trim()))]
  .filter(Boolean);

/**
 * The lines that were read last: an answer to another question does not have them read again.
 * @type {Map<string, Promise<Meaning>>}
 */
let readings = new Map();

/**
 * @param {Answers} answers
 * @param {{policy: string | string[], at: string}} common
 * @param {import('./types').Tools} tools
 */
export async function readLines(answers, common, tools) {
  readings = new Map(linesOf(String(answers.known ?? '')).map(line => {
    const chosen = answers[`meaning:${line}`]?.toString();
    const key = JSON.stringify([line, chosen, common.policy, common.at.slice(0, 10)]);
    return [key, readings.get(key) ?? readLine(line, chosen, common, tools)];
  }));
  try {
    return await Promise.all(readings.values());
  } catch (error) {
    readings = new Map();
    throw error;
  }
}

/**
 * The record that the library judges. What is not known is in neither list, and words that nobody
 * understands keep a "no" to signs of harm out of it until somebody says that they are none.
 * @param {Answers} answers
 * @param {Meaning[]} meanings
 */
export function contactInput(answers, meanings) {
  const present = new Set(Array.isArray(answers.signs) ? answers.signs : []);
  const absent = new Set();
  let unclear = false;
  for (const [id, value] of Object.entries(answers)) {
    if (id.startsWith('fact:') && value === 'yes')
      present.add(id.slice(5));
    if (id.startsWith('fact:') && value === 'no')
      absent.add(id.slice(5));
  }
  for (const meaning of meanings) {
    const sign = answers[`sign:${meaning.line}`];
    const chosen = answers[`meaning:${meaning.line}`];
    if (meaning.understood) {
      present.add(String(chosen || meaning.line));
      for (const fact of meaning.doubtful) {
        if (answers[`now:${meaning.line}`] === 'yes')
          present.add(fact);
        if (answers[`now:${meaning.line}`] === 'no' && !present.has(fact))
          absent.add(fact);
      }
    } else if (sign === 'yes') {
      present.add('signs-of-harm');
    } else if (sign !== 'no') {
      unclear = true;
      if (chosen !== 'none')
        present.add(meaning.line);
    }
  }
  if (unclear)
    absent.delete('signs-of-harm');
  return {present: [...present], absent: [...absent]};
}
