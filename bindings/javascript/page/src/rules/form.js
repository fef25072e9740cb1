// SPDX-License-Identifier: LGPL-2.1-or-later
// The form that changes one rule.
import {areaQuestion, areaSettled} from '../area.js';
import {idOf} from '../choice.js';
import {cleanText} from '../danger.js';
import {element} from '../elements.js';
import {showErrors} from '../error-summary.js';
import {makeField} from '../fields.js';
import {finishTyping} from '../typing.js';

/** @typedef {import('./types').RuleQuestion} RuleQuestion */
/** @typedef {import('./types').Rules} Rules */

/**
 * @param {import('../types').Tools} tools
 * @param {RuleQuestion} question
 * @returns {import('../types').Question}
 */
function fieldQuestion(tools, {key, ask, help, choices}) {
  return key === 'area' ? {...areaQuestion(tools, null, ask), hint: 'Start typing a council, district or town.'}
    : {id: key, ask, hint: help, kind: choices.length > 0 ? 'choice' : 'text', options: choices};
}

/**
 * @param {import('../types').Tools} tools
 * @param {import('./types').RuleRow} row
 * @param {{label: string, submit(typed: Record<string, string>): Promise<Rules | null>}} action returns the rules if they were rejected
 * @param {...(Node | null)} buttons
 */
export function ruleForm(tools, row, action, ...buttons) {
  /** @type {Record<string, string>} */
  const typed = Object.fromEntries(row.questions.map(({key, answer, current}) =>
    [key, answer ?? current ?? (key === 'area' ? tools.session.area : '')]));
  const fields = row.questions.map(one => {
    const question = fieldQuestion(tools, one);
    const field = makeField(question, typed, (key, value) => {
      typed[key] = cleanText(String(value));
      if (key === 'area' && value !== '')
        field.show(question);
    });
    field.show(question);
    return {question, field};
  });

  /** @param {Rules} rejected */
  function showProblems({subjects, problems}) {
    const questions = subjects.flatMap(({rows}) => rows).find(({id}) => id === row.id)?.questions ?? [];
    for (const {question, field} of fields)
      field.show({...question, error: questions.find(({key}) => key === question.id)?.problem});
    showErrors([...questions.flatMap(({key, problem}) => problem ? [{text: problem, field: idOf(key)}] : []), ...problems.map(text => ({text}))]);
  }

  async function submit() {
    finishTyping();
    await areaSettled(form);
    const rejected = await action.submit(typed);
    if (rejected)
      showProblems(rejected);
  }

  /** @type {HTMLFormElement} */
  const form = element('form', {class: 'sg-rule-form', novalidate: true, submit(event) {
    event.preventDefault();
    if (form.hasAttribute('aria-busy'))
      return;
    form.setAttribute('aria-busy', 'true');
    submit().catch(tools.fail).finally(() => form.removeAttribute('aria-busy'));
  }}, ...fields.map(({field}) => field.node),
  element('div', {class: 'sg-buttons'}, element('button', {type: 'submit', class: 'govuk-button'}, action.label), ...buttons));
  return form;
}
