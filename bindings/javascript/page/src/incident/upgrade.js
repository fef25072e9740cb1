// SPDX-License-Identifier: LGPL-2.1-or-later
// Converts the answers that an older version of this screen saved into a record.
import {cleanText} from '../danger.js';
import {notBefore, readDay} from '../days.js';
import {AreaRecord} from '../records/area-record.js';
import {defaultReference} from '../records/reference.js';

/** @typedef {import('../types').Answers} Answers */

/** @type {Record<string, Record<string, string>>} */
const WHAT = {
  'child-died': {'child-died': 'yes'},
  'child-seriously-harmed': {'child-seriously-harmed': 'yes'},
  'unknown': {'child-died': 'unknown', 'child-seriously-harmed': 'unknown'},
};
/** @type {typeof WHAT} */
const WHERE = {
  here: {'in-area': 'yes'},
  elsewhere: {'in-area': 'no', 'outside-england': 'no'},
  abroad: {'in-area': 'no', 'outside-england': 'yes'},
  unknown: {'in-area': 'unknown'},
};
const DATES = [
  ['aware', 'authority-aware', 'When did the council become aware of the incident?'],
  ['notified', 'notification-sent', 'When was the national panel notified?'],
  ['sent', 'rapid-review-sent', 'When was the rapid review sent to the panel?'],
];

/** @param {Answers} answers */
function factsIn(answers) {
  // The older screen hid this question, and ignored its answer, unless the incident happened elsewhere.
  const hidden = answers.where && answers.where !== 'here' ? null : 'fact:normally-resident-here';
  const answered = Object.entries(answers).filter(([id, value]) => id.startsWith('fact:') && id !== hidden && value !== '');
  return {...Object.fromEntries(answered.map(([id, value]) => [id.slice('fact:'.length), value])),
    ...WHAT[String(answers.what)], ...WHERE[String(answers.where)]};
}

/**
 * A date that the older screen rejected is kept as a note.
 * @param {Answers} answers
 * @param {import('../types').Tools} tools
 * @param {string} [saved]
 * @returns {Promise<Answers>}
 */
export async function upgrade(answers, tools, saved) {
  const area = String(answers.area ?? '');
  const at = (await readDay(saved, tools)).at ?? tools.now();
  const facts = factsIn(answers);
  let record = await AreaRecord.create(tools, area || 'england', 'incident', defaultReference(answers, at));
  if (Object.keys(facts).length > 0)
    record = await record.add('facts', {...facts, at});
  /** @type {string | null} */
  let previous = null;
  for (const [id, type, question] of DATES) {
    const typed = cleanText(String(answers[id] ?? ''));
    previous = notBefore((await readDay(typed, tools)).at, previous);
    if (previous)
      record = await record.add(type, {at: previous});
    else if (typed)
      record = await record.add('note', {at, text: `This answer could not be used as a date. ${question} ${typed}`});
  }
  return {area, record: record.text};
}
