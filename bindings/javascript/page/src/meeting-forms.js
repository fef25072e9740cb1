// SPDX-License-Identifier: LGPL-2.1-or-later
// The forms of a meeting's record. Every event that they add has the date of the meeting.
import {readDay, typedDay} from './days.js';
import {Rejected} from './records/area-record.js';

/** @typedef {import('./records/types').Fields} Fields */
/** @typedef {import('./records/types').Form} Form */
/** @typedef {import('./records/types').Property} Property */
/** @typedef {import('./records/types').RecordView} RecordView */
/** @typedef {import('./records/types').StoredEvent} StoredEvent */

const UNLISTED = 'not-listed';

/** @param {RecordView} view */
export const openedEvent = view => view.events.find(event => event.type === 'opened');

/**
 * A record from another program can have a vote without a meeting.
 * @param {RecordView} view
 */
export const meetingDate = view => ((openedEvent(view) ?? view.events[0])?.at ?? view.tools.now()).slice(0, 10);

/** @param {RecordView} view */
export const hasMovements = view => view.events.some(one => one.type === 'arrived' || one.type === 'left');

/** @param {string} field @param {string} message */
export const rejection = (field, message) => new Rejected({error: {code: 'wrong-value', message, at: {path: field}}});

/**
 * Returns the date of the meeting, with the time if one was typed.
 * @param {RecordView} view
 * @param {import('./records/types').Value | undefined} time
 */
export async function atTime(view, time) {
  if (time === undefined)
    return meetingDate(view);
  const {at} = await readDay(`${typedDay(meetingDate(view))} ${time}`, view.tools, true);
  if (!at?.startsWith(`${meetingDate(view)}T`))
    throw rejection('time', 'Enter a time like 10:30am or 14:30');
  if (at > view.tools.now())
    throw rejection('time', 'The time is in the future');
  return at;
}

/** @param {string} description @returns {Property} */
export const timeField = description => ({type: 'string', title: 'At what time?', description});

/**
 * Returns the changes that make an event match a form. An empty string removes a field.
 * @param {StoredEvent} event
 * @param {string[]} names
 * @param {Fields} fields
 */
const changesTo = (event, names, fields) => Object.fromEntries(
  names.filter(name => JSON.stringify(fields[name]) !== JSON.stringify(event[name])).map(name => [name, fields[name] ?? '']));

/**
 * Returns a list with a last choice for anything that the rules do not list.
 * @param {Property} property
 * @param {string} title
 * @returns {Property}
 */
const withUnlisted = (property, title) => ({...property, oneOf: [...property.oneOf ?? [], {enum: [UNLISTED], title}]});

/** @param {Property} property @param {string} value */
const isListed = (property, value) => Boolean(property.oneOf?.some(choice => choice.enum[0] === value));

/**
 * Returns a handler for a typed name that the library rejects. The library's own message gives ids.
 * @param {string} listField
 * @param {Property} list
 * @param {string} nameField
 * @param {boolean} isTyped
 * @returns {(error: unknown) => never}
 */
const blameName = (listField, list, nameField, isTyped) => error => {
  if (!isTyped || !(error instanceof Rejected) || error.field !== listField)
    throw error;
  const similar = list.oneOf?.find(choice => choice.enum[0] === error.details.nearest)?.title;
  throw rejection(nameField, similar ? `This is too similar to “${similar}”. Select that from the list, or use different words`
    : 'This page has no rule for this. Select the nearest one from the list, or use different words');
};

/**
 * Corrects the group and the date. Everything that was recorded for the old date moves to the new one.
 * @param {RecordView} view
 * @param {StoredEvent} opened
 * @param {Fields} fields
 */
async function correctMeeting(view, opened, fields) {
  const [from, to] = [opened.at, String(fields.at)].map(at => at.slice(0, 10));
  const changes = changesTo(opened, ['at', 'body'], fields);
  let {record} = view;
  if (Object.keys(changes).length > 0)
    record = await record.correct(opened.id, 'The group or the date was changed', {...changes, ...view.author});
  for (const event of view.events.filter(one => from !== to && one !== opened && one.type !== 'signed-off' && one.at.startsWith(from)))
    record = await record.correct(event.id, 'The date of the meeting was changed', {at: to + event.at.slice(10, 16), ...view.author});
  return record;
}

/**
 * Asks for the group and the date, or corrects them.
 * @param {RecordView} view
 * @returns {Form}
 */
export function groupForm(view) {
  const {at, body} = view.schemas.opened.properties;
  const opened = openedEvent(view);
  const title = 'Which meeting was it?';
  const group = !opened ? {} : isListed(body, opened.body) ? {body: opened.body} : {body: UNLISTED, name: opened.body};
  return {
    title,
    schema: {title, required: ['body', 'name', 'at'], properties: {body: withUnlisted(body, 'Another subgroup'),
      name: {type: 'string', title: 'What is the subgroup called?'}, at: {...at, title: 'When did it meet?'}}},
    askedIf: {name: ['body', UNLISTED]},
    values: /** @type {Fields} */ ({at: opened?.at ?? meetingDate(view), ...group}),
    button: 'Continue',
    confirmation: 'Saved the group and the date',
    async apply(record, {name, ...fields}) {
      const given = {...fields, body: fields.body === UNLISTED ? name : fields.body};
      return (opened ? correctMeeting(view, opened, given) : record.add('opened', {...given, ...view.author}))
        .catch(blameName('body', body, 'name', name !== undefined));
    },
  };
}

/**
 * Adds a vote, or corrects one.
 * @param {RecordView} view
 * @param {StoredEvent} [event]
 * @returns {Form}
 */
export function voteForm(view, event) {
  const {properties} = view.schemas.vote;
  const {decision, conflicts} = properties;
  const voters = Object.keys(properties).filter(name => !['at', 'decision', 'conflicts'].includes(name));
  const title = event ? 'Change a vote' : 'Add a vote';
  const time = event?.at.slice(11, 16);
  return {
    title,
    schema: {title, required: ['decision', 'subject'], properties: {
      decision: withUnlisted(decision, 'Something else, which I will describe'),
      ...Object.fromEntries(voters.map(name => [name, properties[name]])),
      subject: {type: 'string', title: 'Describe the decision', description: 'For example, the training plan'},
      time: timeField('It matters only if someone arrived late or left early. For example, 10:30am.'),
      conflicts,
    }},
    values: {...event, ...time ? {time} : {}, ...event && !isListed(decision, event.decision) ? {decision: UNLISTED, subject: event.decision} : {}},
    askedIf: {subject: ['decision', UNLISTED]},
    main: ['decision', 'subject', ...voters, ...hasMovements(view) || time ? ['time'] : []],
    button: event ? 'Save the vote' : 'Add the vote',
    confirmation: event ? 'Changed the vote' : 'Added the vote',
    async apply(record, {subject, time: typed, ...fields}) {
      const given = {...fields, decision: fields.decision === UNLISTED ? subject : fields.decision,
        at: event && typed === (time || undefined) ? event.at : await atTime(view, typed)};
      const blame = blameName('decision', decision, 'subject', subject !== undefined);
      if (!event)
        return record.add('vote', {...given, ...view.author}).catch(blame);
      const changes = changesTo(event, Object.keys(properties), given);
      return Object.keys(changes).length === 0 ? record : record.correct(event.id, 'The vote was changed', {...changes, ...view.author}).catch(blame);
    },
    others: event && [{button: 'Remove this vote', needs: [], confirmation: 'Removed the vote', async apply(record) {
      let changed = record;
      for (const one of [...view.events.filter(other => other.type === 'signed-off' && other.vote === event.id), event])
        changed = await changed.retract(one.id, 'The vote was removed', view.author);
      return changed;
    }}],
  };
}

/**
 * Adds an event on the day of the meeting, such as an agenda item or a departure.
 * @param {RecordView} view
 * @param {import('./records/types').NextStep} step
 * @returns {Form}
 */
export function timedForm(view, {act, schema}) {
  const others = Object.entries(schema.properties).filter(([name]) => name !== 'at');
  const required = [...schema.required.filter(name => name !== 'at'), ...['arrived', 'left'].includes(act) ? ['time'] : []];
  return {
    title: schema.title,
    schema: {...schema, required, properties: {...Object.fromEntries(others), time: timeField('For example, 10:30am or 14:30.')}},
    main: [...others.map(([name]) => name), 'time'],
    apply: async (record, {time, ...fields}) => record.add(act, {...fields, at: await atTime(view, time), ...view.author}),
  };
}

/** @type {Property} */
const PERSON = {type: 'string', title: 'Name or job title', description: 'It appears in the minutes.'};

/**
 * @param {RecordView} view
 * @returns {Form}
 */
export function substituteForm(view) {
  const {for: member, role, authority} = view.schemas.attended.properties;
  const deputies = view.evaluation.result.members.flatMap((/** @type {import('./meeting-attendance.js').Member} */ one) => one.deputies);
  const oneOf = role.oneOf?.filter(choice => deputies.includes(choice.enum[0])) ?? [];
  const title = 'Add a deputy or substitute';
  return {
    title,
    schema: {title, required: ['for'], properties: {for: member,
      ...oneOf.length > 0 ? {role: {...role, title: 'If they are a named deputy, what is their role?', oneOf}} : {},
      authority: {...authority, description: 'Leave this blank if you do not know. It can decide whether they count towards the quorum.'}, person: PERSON}},
    confirmation: 'Added the substitute',
    apply: (record, fields) => record.add('attended', {person: `Substitute for ${member.oneOf?.find(choice => choice.enum[0] === fields.for)?.title}`,
      ...fields, as: 'substitute', at: meetingDate(view), ...view.author}),
  };
}

/**
 * @param {RecordView} view
 * @returns {Form}
 */
export function otherPersonForm(view) {
  const {agency, role, as, nominated} = view.schemas.attended.properties;
  const title = 'Add someone else who attended';
  return {
    title,
    schema: {title, required: ['person', 'as'], properties: {person: PERSON, agency,
      as: {...as, oneOf: as.oneOf?.filter(choice => choice.enum[0] !== 'substitute')}, role, nominated}},
    main: ['person', 'agency', 'as'],
    confirmation: 'Added them to the attendance',
    apply: (record, fields) => record.add('attended', {...fields, at: meetingDate(view), ...view.author}),
  };
}
