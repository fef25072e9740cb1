// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
// What has been recorded, and the form that corrects it.
import {dayInWords} from '../days.js';
import {button, details, element} from '../elements.js';
import {STEP_DONE} from './progress.js';
import {valueInWords} from './step-fields.js';

/** @typedef {import('./types').RecordView} RecordView */
/** @typedef {import('./types').Schema} Schema */
/** @typedef {import('./types').StoredEvent} StoredEvent */

const FIRST = 25;
const SHOW_ALL = 'show-all-entries';
const WHY = 'correction-reason';

/**
 * A newer pack may no longer have a type of event. The entry must still be shown, so that it can be removed.
 * @param {RecordView} view
 * @param {string} type
 * @returns {Schema}
 */
const schemaOf = (view, type) => view.schemas[type] ?? {title: type.replaceAll('-', ' '), properties: {}, required: []};

/**
 * Returns each field of an event with its label.
 * @param {RecordView} view
 * @param {StoredEvent} event
 */
export function describeEvent(view, event) {
  // A review names its note by an id, which means nothing to a reader.
  const hidden = event.type === 'note-reviewed' ? ['at', 'note'] : ['at'];
  const lines = Object.entries(schemaOf(view, event.type).properties).filter(([name]) => !hidden.includes(name) && name in event)
    .map(([name, property]) => `${property.title.replace(/[^?]$/, '$&:')} ${valueInWords(name, property, event[name])}`);
  return [...lines, ...event['recorded-by'] ? [`Entered by: ${event['recorded-by']}`] : []];
}

/** @param {RecordView} view @param {StoredEvent} event */
export const eventTitle = (view, event) => `${dayInWords(event.at, 'short')}: ${schemaOf(view, event.type).title}`;

/**
 * Opens the form that corrects or removes an event.
 * @param {RecordView} view
 * @param {StoredEvent} event
 */
function openCorrection(view, event) {
  const {title, properties, required} = schemaOf(view, event.type);
  const names = Object.keys(properties);
  /** @param {string} name @param {import('./types').Value | undefined} value */
  const isSame = (name, value) => JSON.stringify(value) === JSON.stringify(
    properties[name].format === 'date' ? event[name]?.slice(0, 16) : event[name]);
  view.openForm(view.correctionFor(event) ?? {
    title: `Correct: ${title}`,
    schema: {title, required: [...required, WHY], properties: {...properties,
      [WHY]: {type: 'string', title: 'Why are you changing this?', description: 'The record keeps the earlier entry and your reason.'}}},
    values: event,
    main: [...names.filter(name => name in event || required.includes(name)), WHY],
    mayBeFuture: event.at > view.tools.now(),
    button: 'Save the correction',
    confirmation: `Corrected: ${title}`,
    apply: (record, fields) => record.correct(event.id, String(fields[WHY] ?? '-'), {...view.author,
      ...Object.fromEntries(names.filter(name => !isSame(name, fields[name])).map(name => [name, fields[name] ?? '']))}),
    others: [{button: 'Remove this entry', needs: [WHY], confirmation: `Removed: ${title}`,
      apply: (record, fields) => record.retract(event.id, String(fields[WHY]), view.author)}],
  });
}

/**
 * @param {RecordView} view
 * @param {StoredEvent} event
 * @param {Map<string, number>} seen counts the titles so far, so that each button has its own name
 */
function entry(view, event, seen) {
  const title = eventTitle(view, event);
  const count = (seen.get(title) ?? 0) + 1;
  seen.set(title, count);
  return element('li', {}, element('div', {}, element('strong', {}, title),
    ...describeEvent(view, event).map(line => element('span', {class: 'sg-small sg-typed'}, line))),
  element('button', {type: 'button', class: 'sg-link sg-screen', click: () => openCorrection(view, event)},
    'Change', element('span', {class: 'govuk-visually-hidden'}, ` ${title}${count > 1 ? ` (${count})` : ''}`)));
}

/** @param {RecordView} view */
function corrections(view) {
  const stored = view.record.events;
  const byId = new Map(stored.map(event => [event.id, event]));
  const lines = stored.filter(event => event.corrects || event.erases).map(event => {
    const earlier = byId.get(event.corrects) ?? event;
    const who = [event.recorded && ` on ${dayInWords(event.recorded, 'short')}`, event['recorded-by'] && ` by ${event['recorded-by']}`];
    if (event.erases)
      return element('li', {class: 'sg-typed'}, `Erased${who.filter(Boolean).join('')}. Reason: ${event[WHY]}`);
    return element('li', {class: 'sg-typed'}, `${event.type === 'retracted' ? 'Removed' : 'Corrected'}${who.filter(Boolean).join('')}. `
      + `First entered as ${eventTitle(view, earlier)}. Reason: ${event[WHY]}`);
  });
  return lines.length === 0 ? null : element('div', {}, element('h3', {class: 'govuk-heading-s'}, 'Corrections'),
    element('ul', {class: 'govuk-list govuk-list--spaced sg-corrections'}, ...lines));
}

/**
 * The events with the latest first, each with a link to change it.
 * @param {RecordView} view
 */
export function historyOf(view) {
  const events = [...view.events].reverse();
  const seen = new Map();
  const list = element('ul', {class: 'sg-entries govuk-body'}, ...events.slice(0, FIRST).map(event => entry(view, event, seen)));
  const all = events.length <= FIRST ? null : button(`Show all ${events.length.toLocaleString('en-GB')} entries`, () => {
    list.append(...events.slice(FIRST).map(event => entry(view, event, seen)));
    list.children[FIRST].querySelector('button')?.focus({preventScroll: true});
    all?.remove();
  });
  all?.setAttribute('id', SHOW_ALL);
  return element('div', {}, element('h2', {class: 'govuk-heading-m'}, 'What has been recorded'), list, all, corrections(view));
}

/** A printed record must have every entry. */
export const showAllEntries = () => document.getElementById(SHOW_ALL)?.click();

/**
 * Every other type of event that the record accepts.
 * @param {RecordView} view
 * @param {string[]} offered the types that are offered elsewhere
 */
export function otherSteps(view, offered) {
  const others = Object.entries(view.schemas).filter(([type]) => type !== STEP_DONE && !offered.includes(type))
    .sort(([, a], [, b]) => a.title.localeCompare(b.title));
  return others.length === 0 ? null : details('Record something else', element('ul', {class: 'govuk-list govuk-list--spaced'},
    ...others.map(([type, {title}]) => element('li', {},
      element('button', {type: 'button', class: 'sg-link', click: () => view.openStep(type)}, title)))));
}
