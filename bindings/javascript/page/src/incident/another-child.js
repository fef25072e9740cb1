// SPDX-License-Identifier: LGPL-2.1-or-later
// Adds a further child to an incident, with an id that keeps their entries apart.
import {button, element, paragraph} from '../elements.js';
import {Rejected} from '../records/area-record.js';
import {factsSchema} from './facts.js';

/** @typedef {import('../records/types').RecordView} RecordView */

const TITLE = 'Add another child';
const DETAILS = 'incident-details';
const HARM = ['child-died', 'child-seriously-harmed'];
const FACTS = ['immediate-danger', ...HARM, 'abuse-or-neglect-known-or-suspected', 'age'];
const DESCRIPTION = ['sex', 'ethnicity', 'disability'];

/** @template T @param {Record<string, T>} all @param {string[]} names */
const pick = (all, names) => Object.fromEntries(names.filter(name => name in all).map(name => [name, all[name]]));

/** @param {RecordView} view @returns {import('../records/types').Form} */
function anotherChildForm(view) {
  const used = [...new Set(view.events.flatMap(event => event.child ?? []).map(String))];
  const facts = pick(factsSchema(view).properties, FACTS);
  return {
    title: TITLE,
    intro: [paragraph('Use this if the same incident harmed another child. The documents will describe each child separately.')],
    schema: {title: TITLE, required: ['child', ...HARM.filter(name => name in facts)], properties: {
      child: {type: 'string', title: 'What id will you use for this child?',
        description: `For example, B. Do not use a name.${used.length > 0 ? ` Already in use: ${used.join(', ')}.` : ''}`},
      ...facts, ...pick(view.schemas[DETAILS].properties, DESCRIPTION)}},
    confirmation: 'Recorded: another child',
    async apply(record, fields) {
      const isUsed = used.some(id => id.trim().toLowerCase() === String(fields.child).toLowerCase());
      const child = {...pick(fields, ['child']), ...view.author};
      const added = await record.add('facts', {...pick(fields, FACTS), ...child});
      if (isUsed) {
        // A wrong id must not hide danger in the other answers.
        throw Object.assign(new Rejected({error: {code: 'wrong-value', message: 'Another child has this id. Enter a different one', at: {path: 'child'}}}),
          {summary: (await added.evaluate()).summary});
      }
      const description = pick(fields, DESCRIPTION);
      return Object.keys(description).length > 0 ? added.add(DETAILS, {...description, ...child}) : added;
    },
  };
}

/** @param {RecordView} view */
export const anotherChildButton = view =>
  element('div', {class: 'sg-buttons sg-screen'}, button(TITLE, () => view.openForm(anotherChildForm(view))));
