// SPDX-License-Identifier: LGPL-2.1-or-later
// Adds the events that start or meet a timescale.
import {readDay} from '../days.js';
import {Rejected} from '../records/area-record.js';
import {createRecord} from '../records/new-record.js';

/** @typedef {import('../records/area-record.js').AreaRecord} AreaRecord */
/** @typedef {import('../records/types').Start} Start */
/** @typedef {import('../types').Tools} Tools */

/** @type {Record<string, {message: string, path: string}>} */
const PROBLEMS = {
  'needs-school-calendar': {path: 'timescale',
    message: 'This timescale counts school days, and this page does not have your term dates. Ask the school to work out the due date'},
};

/** @param {Tools} tools @param {string} area @param {string} clock @param {string} from */
const askDue = (tools, area, clock, from) => tools.ask({verb: 'due', policy: area, model: true, at: tools.now(), explain: true, clock, from});

/** @param {{code: string}} error */
function rejectIfKnown({code}) {
  if (code in PROBLEMS)
    throw new Rejected({error: {code, message: PROBLEMS[code].message, at: {path: PROBLEMS[code].path}}});
}

/**
 * Returns the library's answer for one timescale, or throws `Rejected`.
 * @param {Tools} tools
 * @param {string} area
 * @param {string} timescale
 * @param {string} from
 */
export async function countTimescale(tools, area, timescale, from) {
  const answer = await askDue(tools, area, timescale, from);
  if (!answer.error)
    return answer;
  rejectIfKnown(answer.error);
  throw new Rejected(answer);
}

/**
 * Adds an event. A record accepts one whose due dates cannot be counted, so this checks first that they can.
 * @param {AreaRecord} record
 * @param {Pick<Start, 'type' | 'timescales'>} start
 * @param {import('../records/types').Fields} fields
 * @param {Tools} tools
 */
export async function addEvent(record, {type, timescales}, fields, tools) {
  const answers = fields.at ? await Promise.all(timescales.map(id => askDue(tools, record.area, id, String(fields.at)))) : [];
  for (const {error} of answers.filter(answer => answer.error))
    rejectIfKnown(error);
  return record.add(type, fields);
}

/**
 * Converts the answers in a `safeguard-page` file. Those that do not make a record open on the first page, which uses the same names.
 * @param {import('../types').Answers} answers
 * @param {Tools} tools
 */
export async function upgrade(answers, tools) {
  const {at} = await readDay(answers.when, tools);
  const record = await createRecord(tools, 'concern', answers);
  const start = (await record.starts()).find(one => one.type === answers.event);
  return at && start ? {area: answers.area ?? '', record: (await addEvent(record, start, {at}, tools)).text} : answers;
}
