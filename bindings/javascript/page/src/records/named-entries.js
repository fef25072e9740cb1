// SPDX-License-Identifier: LGPL-2.1-or-later
// The library's advice can name an entry by its id. Wherever the app shows or copies that advice, it also shows that entry with its id.
import {element} from '../elements.js';
import {Rejected} from './area-record.js';
import {describeEvent, eventTitle, idLabel} from './history.js';

/** @typedef {import('./types').RecordView} RecordView */
/** @typedef {(Node | string | null | undefined)[]} Parts pieces of a screen, or texts */
/** @typedef {{id: string, title: string, lines: string[]}} NamedEntry */

/** @param {Node | string} part */
function* textsOf(part) {
  if (typeof part === 'string') {
    yield part;
    return;
  }
  const texts = document.createTreeWalker(part, NodeFilter.SHOW_TEXT);
  while (texts.nextNode())
    yield texts.currentNode.textContent ?? '';
}

/**
 * Returns the events whose ids are among the words of some parts.
 * @param {import('./types').StoredEvent[]} events
 * @param {Parts} parts
 */
export function eventsNamedIn(events, parts) {
  const words = new Set(parts.flatMap(part => part ? [...textsOf(part)] : []).flatMap(text => text.split(/[^\w-]+/)));
  return events.filter(({id}) => words.has(id));
}

/**
 * @param {RecordView} view
 * @param {Parts} parts
 * @returns {NamedEntry[]}
 */
export const namedEntries = (view, parts) => eventsNamedIn(view.events, parts)
  .map(event => ({id: event.id, title: eventTitle(view, event), lines: describeEvent(view, event)}));

/**
 * Returns the named entries for a screen about many records. They have no fields, because words about a child stay in that child's record.
 * @param {import('./area-record.js').AreaRecord} record
 * @param {Parts} parts
 * @returns {Promise<NamedEntry[]>}
 */
export async function namedTitles(record, parts) {
  if (eventsNamedIn(record.events, parts).length === 0)
    return [];
  const [events, forms] = await Promise.all([record.currentEvents(), record.describeForms()]);
  return eventsNamedIn(events, parts).map(event => ({id: event.id, title: eventTitle(forms, event), lines: []}));
}

/**
 * Returns the entries that an error names. There are none if the record itself cannot be read, which the error already says.
 * @param {Rejected} rejected
 * @param {Promise<import('./area-record.js').AreaRecord>} loading
 */
export const namedInError = ({message, danger}, loading) => loading.then(record => namedTitles(record, [message, danger?.says, ...danger?.do ?? []]))
  .catch(error => {
    if (error instanceof Rejected)
      return [];
    throw error;
  });

/**
 * @param {NamedEntry[]} entries
 * @param {string} [record] says whose entries they are, if the screen is about several records
 */
export const namedEntryNotes = (entries, record) => entries.map(({id, title, lines}) => element('p', {class: 'govuk-body sg-note sg-named'},
  idLabel(id, record), element('strong', {}, title), ...lines.map(line => element('span', {class: 'sg-small sg-typed'}, line))));

/**
 * Returns the rows for a copy of the answer.
 * @param {NamedEntry[]} entries
 * @returns {[string, string][]}
 */
export const namedEntryRows = entries => entries.map(({id, title, lines}) => [`Entry ${id}, which the answer refers to`, [title, ...lines].join('\n')]);
