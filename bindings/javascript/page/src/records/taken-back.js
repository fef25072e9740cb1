// SPDX-License-Identifier: LGPL-2.1-or-later
// What to ask once a note has been removed, erased, or corrected to say something else.
import {paragraph} from '../elements.js';

/** @typedef {import('./types').RecordView} RecordView */
/** @typedef {import('./types').StoredEvent} StoredEvent */
/** @typedef {{note: StoredEvent, how: 'corrected' | 'removed' | 'erased', reason: string, sameForm: Answer[]}} TakenBack */
/** @typedef {{id: string, field?: string, words: string}} Answer an entry, or one field of it */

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

/** @param {Answer} answer */
const keyOf = ({id, field}) => field ? `${id}/${field}` : id;

/**
 * Whether a later entry with the same time has replaced an answer. If that answer were entered again, it would count as the latest.
 * @param {StoredEvent[]} later
 * @param {StoredEvent} event
 * @param {string} name
 */
function isReplaced(later, event, name) {
  // Either entry may have a date but no time.
  const tied = later.filter(({at}) => String(at).startsWith(String(event.at)) || String(event.at).startsWith(String(at)));
  return tied.some(other => event[name] === 'yes' ? other.type === event.type && other[name] === 'no' : name in other);
}

/**
 * Takes back some facts in an entry, and keeps the others. A correction leaves the old answers readable, so erasing enters the others again.
 * @param {RecordView} view
 * @param {RecordView['record']} record
 * @param {StoredEvent} event
 * @param {Pick<TakenBack, 'how' | 'reason'> & {chosen: string[], kept: string[]}} change
 */
async function takeBackFacts(view, record, event, {how, reason, chosen, kept}) {
  if (how === 'erased') {
    const later = [...view.events.slice(view.events.indexOf(event) + 1),
      ...record.events.slice(view.record.events.length).filter(({type}) => type === REVIEW)];
    const current = kept.filter(name => !isReplaced(later, event, name));
    const again = Object.fromEntries([...current, 'at', 'recorded-by'].filter(name => name in event).map(name => [name, event[name]]));
    return (current.length > 0 ? await record.add(event.type, again) : record).erase(event.id, reason, view.author);
  }
  /** @param {string} name */
  const noAnswer = name => view.schemas[event.type].properties[name].oneOf?.some(choice => choice.enum[0] === 'unknown') ? 'unknown' : '';
  return record.correct(event.id, reason, {...Object.fromEntries(chosen.map(name => [name, noAnswer(name)])), ...view.author});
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
        items: {type: 'string', oneOf: others.map(one => ({enum: [keyOf(one)], title: one.words}))}}} : {}}},
    button: 'Update the record',
    cancel: 'Not now',
    confirmation: check ? `The note has been ${how}, and your answers are recorded` : `${done}: the note, and any answers that you selected`,
    async apply(record, {[OTHERS]: chosen, ...answers}) {
      let changed = Object.keys(answers).length > 0 ? await record.add(REVIEW, {note: note.id, ...answers, ...view.author}) : record;
      const selected = others.filter(one => [chosen].flat().includes(keyOf(one)));
      for (const event of view.events.filter(({id}) => selected.some(one => one.id === id))) {
        /** @param {Answer[]} some */
        const fieldsIn = some => some.filter(({id}) => id === event.id).flatMap(({field}) => field ?? []);
        const kept = fieldsIn(others.filter(one => !selected.includes(one)));
        changed = await (kept.length > 0 ? takeBackFacts(view, changed, event, {how, reason, chosen: fieldsIn(selected), kept})
          : how === 'erased' ? changed.erase(event.id, reason, view.author) : changed.retract(event.id, reason, view.author));
      }
      return changed;
    },
  };
}
