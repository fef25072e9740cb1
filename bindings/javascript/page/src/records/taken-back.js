// SPDX-License-Identifier: LGPL-2.1-or-later
// What to ask once a note has been removed, erased, or corrected to say something else.
import {paragraph} from '../elements.js';

/** @typedef {import('./types').RecordView} RecordView */
/** @typedef {import('./types').StoredEvent} StoredEvent */
/** @typedef {{note: StoredEvent, how: 'corrected' | 'removed' | 'erased', reason: string, sameForm: Entry[]}} TakenBack */
/** @typedef {{id: string, words: string}} Entry */

const REVIEW = 'note-reviewed';
const OTHERS = 'same-form';
// The concern screen writes these after its note.
const FORM_EVENTS = [REVIEW, 'facts', 'observed', 'referral-details'];
const SAME_FORM_MS = 60000;

/**
 * Returns the current entries that were made on the same form as a concern's note. Only an observation names its note.
 * The others follow it in the record, and were stored with it.
 * @param {RecordView} view
 * @param {StoredEvent} note
 */
export function enteredWith({record, events}, note) {
  const stored = record.kind === 'concern' ? record.events : [];
  const [first, ...later] = stored.slice(stored.findIndex(({id}) => id === note.id));
  const end = later.findIndex(event => event.corrects || !FORM_EVENTS.includes(event.type)
    || !(Date.parse(event.recorded) - Date.parse(first.recorded) <= SAME_FORM_MS));
  const ids = new Set((end < 0 ? later : later.slice(0, end)).map(({id}) => id));
  return events.filter(event => event.type !== REVIEW && (ids.has(event.id) || event.type === 'observed' && event.note === note.id));
}

/** @param {import('./types').ChecklistItem} item */
export const asksAboutChangedNote = ({id}) => id.split('@')[0] === 'check-confirmation';

/**
 * Returns the library's question about what was confirmed from a note, if it has one.
 * @param {RecordView} view
 * @param {StoredEvent} note
 */
function findCheck({evaluation: {checklist, result}}, note) {
  const item = checklist.find(({act, subject}) => act === REVIEW && subject === note.id);
  return item && result.next_steps.find(step => step.checklist_id === item.id);
}

/** @param {RecordView} view @param {StoredEvent} note */
function suggestsLess({events}, note) {
  /** @param {StoredEvent | undefined} version @returns {string[]} */
  const facts = version => (version?.suggested ?? []).map((/** @type {{fact: string}} */ one) => one.fact);
  const now = facts(events.find(({id}) => id === note.id));
  return facts(note).some(fact => !now.includes(fact));
}

/**
 * Returns the form that asks about whatever came with the note, or null if nothing did.
 * @param {RecordView} view the record after the change
 * @param {TakenBack} change
 * @returns {import('./types').Form | null}
 */
export function takenBackForm(view, {note, how, reason, sameForm}) {
  const check = findCheck(view, note);
  const others = check || suggestsLess(view, note) || how !== 'corrected' ? sameForm.filter(({id}) => view.events.some(event => event.id === id)) : [];
  if (!check && others.length === 0)
    return null;
  const facts = Object.entries(check?.schema.properties ?? {}).filter(([name]) => !['at', 'note'].includes(name));
  const [verb, done] = how === 'erased' ? ['erase', 'Erased'] : ['remove', 'Removed'];
  const title = check?.name ?? `Do you want to ${verb} the other answers too?`;
  return {
    title,
    intro: [paragraph(`The note has been ${how}. ${check ? 'The steps for what was confirmed stay until you answer.' : 'The other answers on its form still count.'}`)],
    schema: {title, required: facts.map(([name]) => name), properties: {
      ...Object.fromEntries(facts),
      ...others.length > 0 ? {[OTHERS]: {type: 'array', title: `Other answers to ${verb}`,
        description: 'These were entered with the note. Leave any that are true of this child.',
        items: {type: 'string', oneOf: others.map(({id, words}) => ({enum: [id], title: words}))}}} : {}}},
    button: 'Update the record',
    cancel: 'Not now',
    confirmation: check ? `The note has been ${how}, and your answers are recorded` : `${done}: the note, and any answers that you selected`,
    async apply(record, {[OTHERS]: chosen, ...answers}) {
      let changed = Object.keys(answers).length > 0 ? await record.add(REVIEW, {note: note.id, ...answers, ...view.author}) : record;
      for (const id of [chosen ?? []].flat().map(String))
        changed = await (how === 'erased' ? changed.erase(id, reason, view.author) : changed.retract(id, reason, view.author));
      return changed;
    },
  };
}
