// SPDX-License-Identifier: LGPL-2.1-or-later
import {areaQuestion} from '../area.js';
import {contactInput, readLines} from '../contact.js';

/** @typedef {import('../types').Question} Question */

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

/** @type {import('../types').Guide} */
export const concern = {
  address: 'concern',
  title: 'A concern about a child',
  async view(answers, tools) {
    const common = {policy: answers.area || 'england', lapsed: true, 'leave-out-unknown': true, at: tools.now()};
    const meanings = await readLines(answers, common, tools);
    const record = contactInput(answers, meanings);
    const [ruling, form, groups] = await Promise.all([
      tools.ask({verb: 'assess', ...common, input: record}),
      tools.ask({verb: 'form', about: 'contact', ...common, input: record}),
      signs(common, tools),
    ]);
    /** @param {string} fact @returns {Question} */
    const question = fact => {
      const now = form.questions?.find((/** @type {any} */ one) => one.id === fact)
        ?? ruling.questions?.find((/** @type {any} */ one) => one.fact === fact);
      if (now)
        asked.set(fact, {ask: now.ask, hint: now.help});
      return {id: `fact:${fact}`, kind: 'choice', ask: fact, ...asked.get(fact)};
    };
    const answered = Object.keys(answers).filter(id => id.startsWith('fact:') && id !== 'fact:immediate-danger')
      .map(id => id.slice(5));
    const next = ruling.summary?.danger ? undefined : ruling.questions?.find((/** @type {any} */ one) =>
      one.fact !== 'immediate-danger' && !answered.includes(one.fact));
    const facts = next ? [...answered, next.fact] : answered;
    const danger = question('immediate-danger');
    return {
      ruling,
      record,
      questions: [
        {...danger, note: answers['fact:immediate-danger'] === 'unknown'
          ? 'If you think the child could be in danger, call 999. You do not need to be sure.' : null},
        {id: 'known', kind: 'lines', ask: 'What do you know?', hint: 'A few words on each line. Leave out names.'},
        ...meanings.length > 0 ? [/** @type {Question} */ ({id: 'meanings', kind: 'meanings', ask: '', meanings})] : [],
        {id: 'signs', kind: 'boxes', ask: 'Choose from a list of signs instead', groups},
        ...facts.map(question),
        areaQuestion(tools, next || ruling.summary?.danger ? null
          : 'Nothing more to ask. You can still add what you know.'),
      ],
    };
  },
};
