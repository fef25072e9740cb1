// SPDX-License-Identifier: LGPL-2.1-or-later
// The questions of the concern screen, from the record's schemas, and the answers to show in them.
import {areaQuestion} from './area.js';
import {FACT, NEW_CONCERN, TOPIC, answeredFacts, listOf, noteOf, tickedTopics} from './concern-answers.js';
import {questionFor} from './records/step-fields.js';

/** @typedef {import('./types').Answers} Answers */
/** @typedef {import('./types').Question} Question */
/** @typedef {import('./concern-types').Concern} Concern */

const DANGER = 'immediate-danger';
const ASKED_AGAIN = 'You answered No, but your note may suggest otherwise. Answer this question again.';
const NEEDS_NOTE = 'This does not mean that the child is safe. Describe what you have seen or heard in your note, above.';
const ALREADY_RECORDED = 'Your earlier choices are in the record, and still count. Only tick what is new.';
const STILL_REPORTED = 'This has been reported, and a later answer does not withdraw it. If it was a mistake, untick it or change that entry in the record.';
const MAY_BE_DANGER = 'If you think the child could be in danger, call 999. You do not need to be sure.';

/**
 * Returns what each field shows. The library says what counts for a fact, because a record can have several entries for it.
 * @param {Answers} answers
 * @param {Concern} concern
 * @returns {Answers}
 */
export function shownAnswers(answers, {result: {form}, reporter, schema, errors}) {
  const current = Object.entries(form.answers).filter(([fact]) => !form.out_of_date.includes(fact) || form.contradicted.includes(fact));
  const facts = current.filter(([fact, answer]) => answer === 'yes' || !listOf(answers.cleared).includes(fact)).map(([fact, answer]) =>
    [FACT + fact, form.contradicted.includes(fact) || answer === 'unknown' && !schema.properties[fact]?.oneOf ? '' : answer]);
  const overruled = answeredFacts(answers).filter(fact =>
    form.answers[fact] === 'yes' && answers[FACT + fact] !== 'yes' && !listOf(answers.before).includes(fact));
  const leftOut = answeredFacts(answers).filter(fact => answers[FACT + fact] === '' || FACT + fact in errors || overruled.includes(fact));
  return {...answers, ...Object.fromEntries(facts), ...Object.fromEntries(leftOut.map(fact => [FACT + fact, answers[FACT + fact]])), reporter,
    overruled: [...overruled, ...listOf(answers.unticked).filter(fact => form.answers[fact] === 'yes')],
    signs: form.signs.map(sign => sign.fact).filter(fact => form.answers[fact] === 'yes')};
}

/**
 * @param {string} fact
 * @param {Answers} shown
 * @param {Concern} concern
 * @returns {Question}
 */
function factQuestion(fact, shown, {schema, errors}) {
  const {title, description, oneOf} = schema.properties[fact];
  const id = FACT + fact;
  if (!oneOf)
    return {id, kind: 'text', ask: title, hint: description, error: errors[id], note: null};
  return {id, kind: 'choice', ask: title, hint: description, inline: oneOf.length <= 3,
    options: oneOf.map(choice => ({value: choice.enum[0], label: choice.title})),
    note: shown[id] === '' ? ASKED_AGAIN : listOf(shown.overruled).includes(fact) ? STILL_REPORTED
      : fact === DANGER && shown[id] === 'unknown' ? MAY_BE_DANGER : null};
}

/** @param {Concern} concern @returns {Question[]} */
function roleQuestion({schema}) {
  const roles = schema.properties.reporter?.oneOf?.filter(choice => choice.enum[0] !== 'unknown');
  return roles ? [{id: 'reporter', kind: 'list', ask: 'What is your role?',
    options: [{value: '', label: 'Not given'}, ...roles.map(choice => ({value: choice.enum[0], label: choice.title}))]}] : [];
}

/** @param {Concern} concern @returns {Question} */
function signsQuestion({result: {form}}) {
  const groups = [...new Set(form.signs.map(sign => sign.group))].map(name =>
    ({name, options: form.signs.filter(sign => sign.group === name).map(sign => ({value: sign.fact, label: sign.name}))}));
  return {id: 'signs', kind: 'boxes', ask: 'Choose from a list of signs', groups};
}

/**
 * Returns the field for a question of the short form. The note, the signs and the judgement have their own places on the screen.
 * @param {import('./concern-types').FormQuestion} question
 * @param {Answers} shown
 * @param {Concern} concern
 * @returns {Question[]}
 */
function shortQuestion({id, ask, help: hint, event, field, options}, shown, concern) {
  if (event === 'facts')
    return field === null ? [] : [factQuestion(field, shown, concern)];
  if (event === 'referral-details')
    return [{id, kind: 'choice', ask, hint, options}];
  // The topics of a saved entry are not asked about again.
  if (event !== 'observed' || (id.startsWith(TOPIC) && !tickedTopics(shown).includes(id.slice(TOPIC.length))))
    return [];
  const groups = [...new Set(options.map(option => option.group))].map(group =>
    ({name: group ?? '', options: options.filter(option => option.group === group)}));
  const needsNote = listOf(shown[id]).includes('nothing-fits') && !noteOf(shown);
  const hasEarlier = id === 'topics' && concern.keptRecord?.events.some(one => one.type === event);
  return [{id, kind: 'groups', ask, hint, groups, foldedAs: field === 'topics' ? 'Show the choices' : undefined,
    note: concern.errors[id] ?? (needsNote ? NEEDS_NOTE : hasEarlier ? ALREADY_RECORDED : null)}];
}

/**
 * Returns the library's next questions, as far as the first that has a choice of answers. A number can be left empty.
 * There are none in an emergency, or until the concern has been described.
 * @param {string[]} asked
 * @param {Concern} concern
 */
function nextFacts(asked, {result}) {
  const step = result.summary.danger || !result.form.described ? null : result.result.next_steps.find(one => one.act === 'facts');
  const open = Object.entries(step?.schema.properties ?? {}).filter(([fact]) => !['at', 'reporter', 'record-keeper', ...asked].includes(fact));
  const last = open.findIndex(([, property]) => property.oneOf);
  return open.slice(0, last < 0 ? open.length : last + 1).map(([fact]) => fact);
}

/**
 * @param {boolean} hasEarlierNotes
 * @param {string} [error]
 * @returns {Question}
 */
const noteQuestion = (hasEarlierNotes, error) => ({id: 'known', kind: 'lines', error,
  ask: hasEarlierNotes ? 'What else do you know?' : 'What do you know?', hint: 'Write a note in your own words. Do not include names.'});

/** @param {Concern} concern @returns {Question} */
const dateQuestion = ({date, errors}) => ({id: 'noted', kind: 'text', ask: 'When did you see or hear this? (optional)',
  hint: 'For example, yesterday or 21/12/2026. Your answers take this date too, except about danger. Leave this empty for today.', note: date, error: errors.noted});

/** @param {Concern} concern @returns {Question} */
const referralQuestion = ({referred, errors}) => ({id: 'referred', kind: 'text', ask: 'When did the referral arrive?',
  hint: 'For example, today or 21/12/2026. Due dates count from then. Leave this empty if it is not a referral.', note: referred, error: errors.referred});

/** @param {Concern} concern @returns {Question[]} */
function newConcernQuestion({noteSchema}) {
  const property = noteSchema?.properties[NEW_CONCERN];
  return property ? [questionFor(NEW_CONCERN, property, true)] : [];
}

/**
 * A fact that an earlier report confirmed still needs an answer when a new note suggests it.
 * @param {import('./types').Suggestion} suggestion
 * @param {Answers} answers
 * @param {Concern} concern
 */
function suggestionState({fact, state}, answers, {result}) {
  if (state !== 'confirmed')
    return state;
  if (listOf(answers.rejected).includes(fact))
    return 'rejected';
  return result.result.next_steps.some(step => step.act === 'note-reviewed' && fact in step.schema.properties) ? 'open' : state;
}

/**
 * The questions to ask if the library cannot make a record.
 * @param {import('./types').Tools} tools
 */
export const plainQuestions = tools => ({first: [areaQuestion(tools)], rest: [noteQuestion(false)], isFinished: false, hasMore: false});

/**
 * Returns the questions that come before the earlier notes, and those that come after them.
 * @param {Answers} answers
 * @param {Answers} shown
 * @param {Concern} concern
 * @param {import('./types').Suggestion[]} suggested
 * @param {import('./types').Tools} tools
 * @param {boolean} wantsAll whether to include the questions that the library does not need
 * @returns {{first: Question[], rest: Question[], isFinished: boolean, hasMore: boolean}}
 */
export function concernQuestions(answers, shown, concern, suggested, tools, wantsAll) {
  const {result, schema, errors, note, record, keptRecord} = concern;
  const suggestions = suggested.map(one => ({...one, state: suggestionState(one, answers, concern)})).map(one =>
    ({...one, answer: {confirmed: 'yes', rejected: 'no', open: shown[FACT + one.fact] === 'unknown' ? 'unknown' : ''}[one.state]}));
  const placed = [DANGER, ...suggestions.map(one => one.fact), ...listOf(answers.signs)];
  // A question stays once it has been answered, so that the answer can be changed.
  const asked = result.form.questions.filter(({id, relevant}) => !placed.includes(id)
    && (wantsAll || relevant || answers[id]?.length || FACT + id in answers || [...result.form.contradicted, ...result.form.out_of_date].includes(id)));
  const hasSigns = wantsAll || asked.some(({id}) => id === 'signs') || [answers.signs, answers.unticked, shown.overruled].some(list => list?.length);
  const elsewhere = [...placed, ...result.form.questions.map(({id}) => id)];
  const answered = answeredFacts(shown).filter(fact => !elsewhere.includes(fact) && Object.hasOwn(schema.properties, fact));
  const next = nextFacts([...elsewhere, ...answered], concern);
  const hasMoved = keptRecord && keptRecord.area !== record.area && record.events.some(event => event.type === 'judgement');
  return {
    first: [
      ...DANGER in schema.properties ? [factQuestion(DANGER, shown, concern)] : [],
      ...roleQuestion(concern),
      areaQuestion(tools, hasMoved ? `This record has a judgement that was made under the rules for ${keptRecord.areaName}. Check it.` : null),
    ],
    rest: [
      noteQuestion(result.form.notes.some(one => one.id !== note.id), errors.known),
      ...result.suggested ? [/** @type {Question} */ ({id: 'suggestions', kind: 'suggestions', ask: '', suggestions,
        hint: result.hint_words ? 'The advice also allows for how your note reads as a whole.' : null})] : [],
      ...noteOf(answers) ? [...newConcernQuestion(concern), dateQuestion(concern)] : [],
      ...result.form.decides && !keptRecord ? [referralQuestion(concern)] : [],
      ...asked.flatMap(question => shortQuestion(question, shown, concern)),
      ...hasSigns ? [signsQuestion(concern)] : [],
      ...answered.length + next.length > 0 ? [/** @type {Question} */ ({id: 'more', kind: 'heading', ask: 'More questions (optional)'})] : [],
      ...[...answered, ...next].map(fact => factQuestion(fact, shown, concern)),
    ],
    hasMore: !wantsAll,
    isFinished: result.form.described && next.length === 0 && !result.summary.danger && suggestions.every(one => one.answer),
  };
}

/** @param {Record<string, string>} errors @returns {Question[]} */
export const recordQuestions = errors => [
  {id: 'reference', kind: 'text', ask: 'Your reference (optional)', error: errors.reference,
    hint: 'For example, a case number. It appears in file names, so do not use a person’s name.'},
  {id: 'author', kind: 'text', ask: 'Your name or role (optional)', hint: 'The record shows who made each entry.'},
];
