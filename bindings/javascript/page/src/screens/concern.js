// SPDX-License-Identifier: LGPL-2.1-or-later
import {areaQuestion} from '../area.js';
import {FACT, answerTo, answeredFacts, concernRecord, contradictedFacts, noteOf, storeAnswer} from '../concern-answers.js';

/** @typedef {import('../types').Question} Question */

const DANGER = 'immediate-danger';

export const REPORTERS = [
  {value: 'teacher', label: 'School, college or nursery staff'},
  {value: 'nurse', label: 'Health staff'},
  {value: 'police-officer', label: 'Police'},
  {value: 'social-worker', label: 'A social worker in children’s social care'},
  {value: 'professional', label: 'Another professional or a volunteer'},
  {value: 'parent', label: 'A parent or carer'},
  {value: 'public', label: 'A relative, neighbour or member of the public'},
];

// A question that was answered keeps its words when the library has no more use for it.
const asked = new Map();

/**
 * The kinds of harm, and of need, to be ticked in place of words.
 * @param {object} common
 * @param {import('../types').Tools} tools
 */
async function signs(common, tools) {
  const form = await tools.ask({verb: 'form', about: 'contact', ...common, input: {present: ['signs-of-harm']}});
  /** @type {Map<string, import('../types').Option[]>} */
  const groups = new Map();
  const first = new Set(['immediate-danger', 'signs-of-harm', 'significant-harm', 'likely-significant-harm']);
  for (const question of form.questions) {
    if (question.kind !== 'yes-no' || first.has(question.id))
      continue;
    const name = question.narrows ? question.group?.name ?? 'Signs of harm' : 'Needs';
    groups.set(name, [...groups.get(name) ?? [],
      {value: question.id, label: question.name.charAt(0).toUpperCase() + question.name.slice(1)}]);
  }
  return [...groups].map(([name, options]) => ({name, options}));
}

/**
 * Returns what to say below the question about a fact, or null.
 * @param {string} fact
 * @param {string | string[] | undefined} answer
 */
function noteBelow(fact, answer) {
  if (answer === '')
    return 'You answered No, but your note may suggest otherwise. Answer this question again.';
  return fact === DANGER && answer === 'unknown'
    ? 'If you think the child could be in danger, call 999. You do not need to be sure.' : null;
}

/** @type {import('../types').Guide} */
export const concern = {
  address: 'concern',
  title: 'Get advice on a concern about a child',
  subject: 'child',
  keeps: true,
  store: (answers, id, value, shown) => storeAnswer(answers, id, value, shown.note),
  whileTyping(answers, note) {
    const draft = {...answers};
    storeAnswer(draft, 'known', note);
    return concernRecord(draft);
  },
  async view(answers, tools) {
    const common = {policy: answers.area || 'england', model: true, 'leave-out-unknown': true, at: tools.now()};
    const note = noteOf(answers);
    const record = concernRecord(answers);
    const [ruling, form, groups] = await Promise.all([
      tools.ask({verb: 'assess', ...common, input: record}),
      tools.ask({verb: 'form', about: 'contact', ...common, input: record}),
      signs(common, tools),
    ]);
    const isCurrent = JSON.stringify(record) === JSON.stringify(concernRecord(answers));
    const contradicted = isCurrent ? contradictedFacts(answers, ruling) : [];
    for (const fact of contradicted)
      answers[FACT + fact] = '';
    if (contradicted.length > 0)
      return concern.view(answers, tools);

    /** @type {import('../types').Suggestion[]} */
    const suggested = ruling.suggested ?? [];
    for (const {fact, ask, name} of suggested.filter(one => !asked.has(one.fact)))
      asked.set(fact, {ask: ask ?? name});
    /** @param {string} fact @returns {Question} */
    const question = fact => {
      const now = form.questions?.find((/** @type {any} */ one) => one.id === fact)
        ?? ruling.questions?.find((/** @type {any} */ one) => one.fact === fact);
      if (now)
        asked.set(fact, {ask: now.ask, hint: now.help});
      return {id: FACT + fact, kind: 'choice', ask: fact, ...asked.get(fact), note: noteBelow(fact, answers[FACT + fact])};
    };
    const askedAbove = [DANGER, ...suggested.map(one => one.fact)];
    const answered = answeredFacts(answers).filter(fact => !askedAbove.includes(fact));
    const next = ruling.summary?.danger ? undefined : ruling.questions?.find((/** @type {any} */ one) =>
      !askedAbove.includes(one.fact) && !answered.includes(one.fact));
    const facts = next ? [...answered, next.fact] : answered;
    const suggestions = suggested.map(one => ({...one, answer: answerTo(answers, one)}));
    const isTooLong = ruling.left_out?.some((/** @type {any} */ issue) => issue.code === 'too-large');
    const isFinished = !next && !ruling.summary?.danger && suggestions.every(one => one.answer);
    return {
      ruling,
      record,
      note,
      questions: [
        question(DANGER),
        {id: 'known', kind: 'lines', ask: 'What do you know?', hint: 'Write a note in your own words. Do not include names.',
          error: isTooLong ? 'This note is too long, so none of it has been read. Shorten it.' : null},
        ...ruling.suggested && !isTooLong ? [/** @type {Question} */ ({id: 'suggestions', kind: 'suggestions', ask: '', suggestions})] : [],
        {id: 'signs', kind: 'boxes', ask: 'Choose from a list of signs instead', groups},
        ...facts.map(question),
        {id: 'reporter', kind: 'list', ask: 'What is your role? (optional)', hint: 'The steps depend on your role.',
          options: [{value: '', label: 'Not given'}, ...REPORTERS]},
        areaQuestion(tools, isFinished ? 'There are no more questions. You can still add to your note.' : null),
      ],
    };
  },
};
