// SPDX-License-Identifier: LGPL-2.1-or-later
// Converts a disagreement in a `safeguard-page` file to a record.
import {cleanText} from '../danger.js';
import {notBefore, readDay} from '../days.js';
import {createRecord} from '../records/new-record.js';

/** @typedef {import('../types').Answers} Answers */

/**
 * The choices that those files have, with the process that each one followed.
 * @type {Record<string, {label: string, kind: string}>}
 */
const ABOUT = {
  help: {label: 'Whether a child should get help, or what kind of help', kind: 'between-practitioners'},
  done: {label: 'Action that was or was not taken', kind: 'between-practitioners'},
  notify: {label: 'Whether to notify a serious incident', kind: 'between-partners'},
  money: {label: 'Funding, or how the partners work together', kind: 'between-partners'},
  else: {label: 'Something else', kind: 'between-practitioners'},
};

/**
 * Returns the steps that have a usable date, and a sentence for each of the others.
 * @param {Answers} answers
 * @param {import('../types').Tools} tools
 */
async function readSteps(answers, tools) {
  const typed = [{type: 'raised', date: answers.raised}];
  while (answers[`step-${typed.length}`])
    typed.push({type: String(answers[`step-${typed.length}`]), date: answers[`day-${typed.length}`]});
  /** @type {{type: string, at: string}[]} */
  const steps = [];
  const undated = [];
  for (const [index, {type, date}] of typed.entries()) {
    const at = notBefore((await readDay(date, tools)).at, steps.at(-1)?.at ?? null);
    if (at && steps.length === index)
      steps.push({type, at});
    else if (index > 0)
      undated.push(`Still to be recorded: ${type}${date ? ` (${date})` : ''}`);
  }
  return {steps, undated};
}

/**
 * The agencies in those files are broader than the library's, so they are kept in words instead of being guessed.
 * @param {Answers} answers
 * @param {import('../types').Tools} tools
 * @returns {Promise<Answers>}
 */
export async function upgrade(answers, tools) {
  const {steps, undated} = await readSteps(answers, tools);
  const subject = ABOUT[String(answers.about)];
  const about = cleanText([subject?.label, answers.one && `Raised by: ${answers.one}`, answers.two && `Disagrees with: ${answers.two}`, ...undated]
    .filter(Boolean).join('. '));
  const kind = (subject ?? ABOUT.else).kind;
  let record = await createRecord(tools, 'dispute', answers);
  for (const {type, at} of steps)
    record = await record.add(type, {at, ...type === 'raised' ? {kind, ...about ? {about} : {}} : {}});
  return {area: answers.area ?? '', record: record.text,
    ...steps.length === 0 ? {'earlier-about': about, 'earlier-kind': subject?.kind ?? '', 'earlier-at': answers.raised ?? ''} : {}};
}
