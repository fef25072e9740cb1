// SPDX-License-Identifier: LGPL-2.1-or-later
// A fund's single entries. The library refers to an earlier entry by its id, and people choose it by its date and amount.
import {dayInWords} from '../days.js';
import {button, element} from '../elements.js';
import {otherSteps} from '../records/steps.js';
import {capitalised, pounds} from '../records/step-fields.js';
import {pastYearEnd} from './statement.js';
import {contributionsForm, spendingForm} from './totals-forms.js';

/** @typedef {import('../records/types').RecordView} RecordView */
/** @typedef {import('../records/types').Schema} Schema */
/** @typedef {import('../records/types').StoredEvent} StoredEvent */

/**
 * The fields that name an earlier entry. Without a `type`, it can be any entry with an amount.
 * @type {Record<string, {title: string, type?: string}>}
 */
const REFERENCES = {
  case: {title: 'Which business case?', type: 'case-submitted'},
  commitment: {title: 'Which commitment?', type: 'committed'},
  reservation: {title: 'Which money that was set aside?', type: 'reserved'},
  grant: {title: 'Which grant pays for this?', type: 'received'},
  entry: {title: 'Which entry?'},
};
// A form cannot give the postings of a journal entry.
const JOURNAL = 'entry';

/** @param {RecordView} view */
function describerOf({schemas}) {
  const names = new Map(['from', 'heading'].flatMap(key => [schemas.received, schemas.budgeted]
    .flatMap(schema => schema.properties[key]?.oneOf ?? []).map(choice => [`${key} ${choice.enum[0]}`, choice.title])));
  return (/** @type {StoredEvent} */ event) => [
    capitalised(names.get(`from ${event.from}`) ?? names.get(`heading ${event.heading}`) ?? event.from ?? event.heading ?? schemas[event.type]?.title ?? ''),
    'pence' in event && pounds(event.pence), dayInWords(event.at, 'short')].filter(Boolean).join(', ');
}

/**
 * Returns the schemas with a list of entries to choose from, wherever the library asks for an id.
 * @param {RecordView} view
 */
export function schemasWithoutIds(view) {
  const describe = describerOf(view);
  const events = [...view.events].reverse();
  const references = Object.entries(REFERENCES).map(([name, {title, type}]) => ({name, title,
    oneOf: events.filter(event => type ? event.type === type : Boolean(event.pence))
      .filter(event => name !== 'grant' || 'purpose' in event || 'spend-by' in event).map(event => ({enum: /** @type {[string]} */ ([event.id]),
        title: type ? describe(event) : `${view.schemas[event.type]?.title}: ${describe(event)}`}))}));
  /** @param {Schema} schema @returns {Schema} */
  const reword = schema => {
    const properties = {...schema.properties};
    for (const {name, title, oneOf} of references.filter(one => one.name in properties)) {
      properties[name] = {type: 'string', title, oneOf};
      if (oneOf.length === 0 && !schema.required.includes(name))
        delete properties[name];
    }
    // These need a heading, unless they name an earlier entry.
    const needsHeading = 'heading' in properties &&
      references.some(({name}) => name !== 'grant' && name in schema.properties && !(name in properties));
    return {...schema, properties, required: needsHeading ? [...schema.required, 'heading'] : schema.required};
  };
  return Object.fromEntries(Object.entries(view.schemas).map(([type, schema]) => [type, reword(schema)]));
}

/**
 * Returns the findings with a description in place of each entry's id.
 * @param {RecordView} view
 */
export function findingsWithoutIds(view) {
  const describe = describerOf(view);
  const byId = new Map(view.events.map(event => [event.id, event]));
  return view.evaluation.findings.map(finding => {
    const event = finding.event && byId.get(finding.event);
    return event ? {...finding, message: `${describe(event)}: ${finding.detail}`} : finding;
  });
}

/**
 * The library's advice for these errors names its own fields and types of event.
 * @param {import('../records/area-record.js').Rejected} rejected
 * @param {RecordView} view
 */
export function remedyFor({code}, {schemas}) {
  return {
    'period-locked': `Use a later date for a new entry. To change an amount, select “Record something else”, then “${schemas.corrected.title}”. `
      + `To unlock the period, remove the entry “${schemas['period-locked'].title}”.`,
    'missing-key': 'Fill in one of them.',
    'wrong-value': 'Check what you entered.',
    'out-of-range': 'Check the amount.',
    'unknown-entry': 'Check it under “What has been recorded”.',
  }[code];
}

/**
 * The buttons that add to the record.
 * @param {RecordView} view
 */
export function entryButtons(view) {
  /** @param {string} type @param {import('../records/types').StepOptions} [options] */
  const open = (type, options = {}) => {
    const form = view.formFor(type, options);
    // Today's date would put the entry in a different year from the one on the screen.
    view.openForm({...form, mayBeFuture: type === 'due', values: pastYearEnd(view) ? {} : form.values});
  };
  /** @param {string} type @param {string} label @param {string[]} main @param {string[]} [needed] */
  const single = (type, label, main, needed = []) => button(label, () => open(type,
    {main: [...main, 'pence', 'at'], schema: {...view.schemas[type], required: [...view.schemas[type].required, ...needed]}}));
  const canRefer = (/** @type {Schema} */ schema) => schema.required.every(name => schema.properties[name]?.oneOf?.length !== 0);
  const hasCommitments = 'commitment' in view.schemas.paid.properties;
  const hidden = [JOURNAL, 'shares-pledged', 'received', 'spent', 'committed', 'paid', 'review-started',
    ...Object.keys(view.schemas).filter(type => !canRefer(view.schemas[type]))];
  return element('div', {class: 'sg-screen sg-fund__entries'}, element('h2', {class: 'govuk-heading-m'}, 'Update the totals'),
    element('div', {class: 'sg-buttons'}, button('Contributions', () => view.openForm(contributionsForm(view))),
      button('Budget and spending', () => view.openForm(spendingForm(view)))),
    element('h2', {class: 'govuk-heading-m'}, 'Add one entry'),
    element('div', {class: 'sg-buttons'}, single('spent', 'Money spent', ['heading']),
      single('received', 'A contribution paid', ['from', 'year'], ['from']),
      single('received', 'Other income', ['heading'], ['heading']),
      single('committed', 'A commitment', ['heading', 'case']),
      hasCommitments ? single('paid', 'Payment of a commitment', ['commitment'], ['commitment']) : null,
      button('A forecast', () => open('budgeted', {main: ['heading', 'forecast-pence', 'note', 'at'],
        schema: {...view.schemas.budgeted, required: [...view.schemas.budgeted.required, 'forecast-pence']}})),
      single('review-started', 'A review under way', ['review'])),
    otherSteps({...view, openStep: open}, hidden));
}
