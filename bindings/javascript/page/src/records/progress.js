// SPDX-License-Identifier: LGPL-2.1-or-later
// A record's status, and the event that completes advice with no event of its own.
import {element} from '../elements.js';

/** @typedef {import('./types').Evaluation} Evaluation */
/** @typedef {import('./types').RecordView['schemas']} Schemas */

export const STEP_DONE = 'step-done';
export const STEP_REOPENED = 'step-reopened';
export const MARK_DONE = 'Mark a step as done';

const STATUSES = {'open': null, 'on-hold': 'On hold', 'closed': 'Closed'};

/**
 * Returns the status in words, or null while the record is open.
 * @param {Pick<Evaluation, 'result'>} evaluation
 */
export const statusOf = ({result}) => STATUSES[result?.status] ?? null;

/** @param {Evaluation} evaluation */
export function statusLine(evaluation) {
  const status = statusOf(evaluation);
  return status ? element('p', {class: 'govuk-body', id: 'record-status'}, 'Status: ', element('strong', {}, status)) : null;
}

/**
 * Returns what an event is called once it is recorded.
 * @param {{stages?: import('./types').RecordView['stages'], schemas: Schemas}} view
 * @param {string} type
 */
export const doneLabel = ({stages = [], schemas}, type) => stages.flatMap(stage => stage.events).find(event => event.type === type)?.done_label
  ?? schemas[type]?.title ?? type.replaceAll('-', ' ');

/**
 * Returns the schemas with words for the ids that `step-done` stores.
 * @param {Schemas} schemas
 * @param {Evaluation} evaluation
 * @returns {Schemas}
 */
export function withStepNames(schemas, {checklist = []}) {
  const schema = schemas[STEP_DONE];
  if (!schema)
    return schemas;
  /** @type {import('./types').Choice[]} */
  const oneOf = checklist.filter(item => item.act === STEP_DONE).map(item => ({enum: [item.id], title: item.state === 'done' ? item.done_label : item.to_do_label}));
  const step = {...schema.properties.step, description: undefined, oneOf};
  return {...schemas, [STEP_DONE]: {...schema, properties: {...schema.properties, step}}};
}
