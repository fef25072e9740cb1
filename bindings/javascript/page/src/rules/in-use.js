// SPDX-License-Identifier: LGPL-2.1-or-later
// The partnership's own rules that every screen is using.
import {byId, element} from '../elements.js';
import {describeError} from '../files.js';

/** @typedef {import('./types').PackFile} PackFile */
/** @typedef {import('./types').Rules} Rules */
/** @typedef {import('../types').Tools} Tools */

/** @type {Rules | null} */
let inUse = null;

export const rulesInUse = () => inUse;

/**
 * Returns the designated officer's name and number, if the rules in use have them.
 * @param {unknown} area
 */
export const ownOfficer = area => inUse && inUse.area === area
  ? inUse.subjects.flatMap(({rows}) => rows).find(row => row.id === 'designated-officer' && row.origin)?.lines[0] : undefined;

/** @param {Rules} rules @returns {PackFile[]} */
export const packsOf = ({base, file, pack}) => [...base ? [base] : [], ...file && pack ? [{name: file, text: pack}] : []];

/**
 * Asks the library what the rules would be. They can be used if the result has an area.
 * @param {Tools} tools
 * @param {PackFile | null} file
 * @param {Record<string, string>} [answers]
 * @returns {Promise<Rules>}
 */
export async function readRules(tools, file, answers) {
  const answer = await tools.askBuiltIn({'verb': 'policy-adopt', 'today': tools.now().slice(0, 10), 'input-text': file?.text, answers});
  if (answer.error)
    return {area: null, says: null, file: null, pack: null, problems: [describeError(answer.error)], warnings: [], subjects: [], answers: {}, base: null};
  return {...answer, base: answer.uses_file ? file : null};
}

/**
 * Shows a line at the top of every screen.
 * @param {(Node | string)[]} parts none removes the line
 * @param {boolean} [isProblem]
 */
export function showRulesLine(parts, isProblem = false) {
  const line = byId('own-rules');
  line.hidden = parts.length === 0;
  line.classList.toggle('sg-own-rules--problem', isProblem);
  line.replaceChildren(element('p', {class: 'govuk-body govuk-width-container sg-wide', role: isProblem && 'alert'}, ...parts));
}

/**
 * @param {Tools} tools
 * @param {Rules | null} rules null goes back to the built-in rules
 */
export async function useRules(tools, rules) {
  await tools.usePacks(rules ? packsOf(rules) : []);
  const {session, areas} = tools;
  if (rules?.area && areas.some(({value}) => value === rules.area))
    session.area = rules.area;
  inUse = rules;
  const hasRejected = rules?.subjects.some(({rows}) => rows.some(({questions}) => questions.some(({problem}) => problem)));
  showRulesLine(rules ? [`${rules.says} `, hasRejected ? 'Some changes could not be used. ' : '',
    element('a', {class: 'govuk-link sg-screen', href: '#rules'}, 'See these rules')] : []);
}
