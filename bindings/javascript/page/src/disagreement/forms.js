// SPDX-License-Identifier: LGPL-2.1-or-later
// The forms of a disagreement: raising it, and each step afterwards.
import {dangerIn} from '../danger.js';
import {paragraph} from '../elements.js';
import {Rejected} from '../records/area-record.js';

/** @typedef {import('../records/area-record.js').AreaRecord} AreaRecord */
/** @typedef {import('../records/types').Fields} Fields */
/** @typedef {import('../records/types').Property} Property */
/** @typedef {import('../records/types').RecordView} RecordView */

export const CHILD_FIRST = 'A disagreement never holds up help for the child.';

const SHOW_NEXT = 'Show what happens next';
const RISK_NOT_KNOWN = 'risk-not-known';

/** @type {Property} */
const RISK = {type: 'string', title: 'Is a child at risk now?',
  description: 'Answer for today, even if the disagreement was raised earlier.', oneOf: [
  {enum: ['immediate-risk'], title: 'Yes, and it is an emergency'},
  {enum: ['at-risk'], title: 'Yes, but it is not an emergency'},
  {enum: ['not-at-risk'], title: 'No'},
  {enum: ['not-known'], title: 'Not sure'},
]};

const reminder = () => paragraph(CHILD_FIRST, 'sg-note');

/** @param {unknown} error */
const needsKind = error => error instanceof Rejected && error.field === 'kind';

/**
 * The library can usually choose the process, so `kind` is optional until it says otherwise.
 * @param {RecordView} view
 * @returns {Record<string, import('../records/types').Schema>}
 */
export function schemas({schemas: {raised}}) {
  return {raised: {...raised, required: raised.required.filter(name => name !== 'kind'),
    properties: {...raised.properties, by: {...raised.properties.by, title: 'Who raised it?'}}}};
}

/**
 * Returns whether the area has more than one process for the two agencies that most often disagree.
 * @param {RecordView} view
 */
async function isKindNeeded({record, schemas: {raised}}) {
  const parties = (raised.properties.parties.items?.oneOf ?? []).slice(0, 2).map(choice => choice.enum[0]);
  try {
    await record.add('raised', {parties});
    return false;
  } catch (error) {
    if (needsKind(error))
      return true;
    throw error;
  }
}

/**
 * @param {RecordView} view
 * @param {AreaRecord} record
 * @param {Fields} given
 */
async function raise(view, record, {risk, parties = [], ...fields}) {
  const all = [...new Set([fields.by ?? [], parties].flat())].map(String);
  if (risk === 'not-known')
    fields[RISK_NOT_KNOWN] = 'yes';
  // The answer is about now, whenever the disagreement was raised.
  const addRisk = (/** @type {AreaRecord} */ to) => String(risk) in view.schemas ? to.add(String(risk), view.author) : to;
  try {
    const raised = await record.add('raised', {...fields, ...all.length > 0 ? {parties: all} : {}, ...view.author});
    // A form can ask, so it does not need to assume.
    const assumed = (await raised.evaluate()).findings.find(one => one.code === 'process-assumed');
    if (assumed)
      throw new Rejected({error: {code: assumed.code, message: assumed.message, at: {path: 'kind'}}});
    return await addRisk(raised);
  } catch (error) {
    if (!(error instanceof Rejected))
      throw error;
    // An emergency is shown even while another answer is wrong or missing.
    const danger = dangerIn(await (await addRisk(record)).evaluate());
    throw new Rejected({
      error: needsKind(error) ? {...error.details, brief: 'Select one, because more than one process could apply', remedy: ''} : error.details,
      danger: danger ? {says: danger.headline, do: danger.steps.map(step => step.do)} : error.danger,
    });
  }
}

/**
 * Returns a form that asks which process applies, or null unless the first form's answers leave that open.
 * @param {RecordView} view
 * @param {Fields} given
 * @returns {Promise<import('../records/types').Form | null>}
 */
async function kindForm(view, given) {
  const isOpen = given.kind === undefined && await raise(view, view.record, given).then(() => false, error => {
    if (needsKind(error))
      return true;
    throw error;
  });
  const title = 'Which process applies?';
  return isOpen ? {
    title,
    intro: [reminder(), paragraph('These agencies can use more than one process, depending on what they disagree about.')],
    schema: {title, required: ['kind'], properties: {kind: view.schemas.raised.properties.kind}},
    button: SHOW_NEXT,
    apply: (record, fields) => raise(view, record, {...given, ...fields}),
  } : null;
}

/**
 * @param {RecordView} view
 * @returns {Promise<import('../records/types').Form>}
 */
export async function firstForm(view) {
  const {properties} = view.schemas.raised;
  const kind = await isKindNeeded(view) ? ['kind'] : [];
  // These are from a file that was saved before the date had been entered.
  const earlier = ['about', 'kind', 'at'].filter(name => `earlier-${name}` in view.answers).map(name => [name, view.answers[`earlier-${name}`]]);
  const {reason, ...asked} = properties;
  delete asked[RISK_NOT_KNOWN];
  return {
    title: 'Describe the disagreement',
    intro: [reminder()],
    schema: {title: view.schemas.raised.title, required: ['risk', 'by', 'parties', ...kind, 'at'], properties: {risk: RISK, ...asked,
      parties: {...properties.parties, title: 'Who do they disagree with?'}, at: {...properties.at, title: 'When was it raised?'}, reason}},
    main: ['risk', 'by', 'parties', 'about', ...kind, 'at', 'challenge', 'wanted'],
    values: {at: view.tools.now().slice(0, 10), ...Object.fromEntries(earlier)},
    button: SHOW_NEXT,
    next: fields => kindForm(view, fields),
    apply: (record, fields) => raise(view, record, fields),
  };
}

/**
 * Returns the field that says who took a step, without the agencies that have no part in the disagreement.
 * @param {RecordView} view
 * @param {Property} all
 * @returns {Property}
 */
export function actorField({events, agencyGroups}, all) {
  const involved = events.flatMap(event => [event.by ?? [], event.parties ?? []].flat());
  const choices = all.oneOf ?? [];
  const parties = [...choices, ...all.otherChoices ?? []].filter(choice => involved.includes(choice.enum[0]));
  const posts = choices.filter(choice => !parties.includes(choice) && !agencyGroups.some(({ids}) => ids.includes(choice.enum[0])));
  return parties.length === 0 ? all
    : {...all, oneOf: [...parties, ...posts], description: 'For a head of service or another manager, select their agency.'};
}

/**
 * Returns what a step's form starts with: the agency whose turn it is, and for an escalation the challenge so far.
 * @param {RecordView} view
 * @param {string} type
 * @returns {Fields}
 */
function likelyValues({events}, type) {
  const challenges = events.filter(event => ['raised', 'escalated', 'reopened'].includes(event.type));
  /** @param {string} name */
  const latest = name => challenges.filter(event => name in event).at(-1)?.[name];
  const by = challenges.at(-1)?.by;
  const others = (latest('parties') ?? []).filter((/** @type {string} */ party) => party !== by);
  const values = type === 'escalated' ? {by, challenge: latest('challenge'), wanted: latest('wanted')}
    : type === 'responded' && by && others.length === 1 ? {by: others[0]} : {};
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined));
}

/**
 * @param {RecordView} view
 * @param {import('../records/types').NextStep} step
 * @param {string} title
 */
export function openStep(view, {act, schema}, title) {
  view.openStep(act, {schema, title, intro: [reminder()], values: likelyValues(view, act),
    confirmation: `Recorded: ${schema.title}`, main: ['at', 'by', 'response', 'decision', 'outcome', 'challenge', 'wanted']});
}
