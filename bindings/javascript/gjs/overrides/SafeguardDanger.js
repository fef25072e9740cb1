// SPDX-License-Identifier: LGPL-2.1-or-later
// A call stops at its first mistake, but the rest of its input may report danger. The library decides whether it does.
/* exported addAdvice, addAdviceForCall, addAdviceForEvents, keepIterators, makeStandIn */
const {GLib} = imports.gi;

/**
 * Replaces each iterator with an array, which can be read again after an error.
 *
 * @param {Record<string, any>} contents
 */
function keepIterators(contents) { // eslint-disable-line no-unused-vars
    for (const name of ['present', 'events']) {
        const given = contents[name];
        if (typeof given?.next !== 'function')
            continue;
        // One at a time, in case the iterator itself fails.
        contents[name] = [];
        for (const item of given)
            contents[name].push(item);
    }
}

/**
 * The items of an argument that may itself be the mistake. An object gives pairs.
 *
 * @param {any} given
 * @returns {any[]}
 */
function list(given) {
    if (typeof given === 'string')
        return [given];
    return given?.[Symbol.iterator] ? [...given] : Object.entries(given ?? {});
}

/**
 * @param {() => any} call
 * @returns {?string} the advice about danger in the library's error, if the call fails with one
 */
function ask(call) {
    try {
        call();
    } catch (error) {
        // The caller gets the first mistake instead of this one.
        return error instanceof GLib.Error ? imports.gi.Safeguard.error_dup_danger(error) : null;
    }
    return null;
}

/**
 * For JSON.stringify(), which would lose or reject these values.
 *
 * @param {string} _name
 * @param {any} value
 * @returns {any}
 */
function salvage(_name, value) {
    if (typeof value === 'string' || typeof value === 'bigint')
        return String(value).replace(/\0|\p{Surrogate}/gu, ' ');
    if (value instanceof Map)
        return Object.fromEntries(value);
    return value instanceof Set ? [...value] : value;
}

/**
 * For input that no handle can read. It is not a stored record, so the library rejects it and reports danger.
 *
 * @param {Record<string, any>} given
 * @returns {?string}
 */
function search(given) {
    return ask(() => imports.gi.Safeguard.Area.open('england').load(JSON.stringify(given, salvage)));
}

/**
 * @param {any} facts a list of names, or an object
 * @returns {any[][]} each fact with its value
 */
function listAnswers(facts) {
    return list(facts).map(fact => typeof fact === 'string' ? [fact, true] : fact).filter(Array.isArray);
}

/**
 * @param {any[][]} answers
 * @returns {?string}
 */
function searchAnswers(answers) {
    return search({facts: new Map(answers)});
}

/**
 * @param {any} event
 * @returns {any}
 */
function nameEvent(event) {
    return Array.isArray(event) ? event[0] : event?.type ?? event;
}

/**
 * @param {any} event
 * @returns {?string}
 */
function searchEvent(event) {
    if (event instanceof imports.gi.Safeguard.Event)
        event = {type: event.get_event_type(), payload: event.get_payload()};
    const fields = typeof event === 'object' && !Array.isArray(event) ? {...salvage('', event)} : {type: nameEvent(event)};
    // Anything but JSON is searched as it is.
    ask(() => (fields.payload = JSON.parse(fields.payload)));
    return search({events: [fields]});
}

/**
 * An event with no date is always rejected. The error reports danger in the record, or in the event's name.
 *
 * @param {any} record
 * @param {any} [name]
 * @returns {?string}
 */
function askRecord(record, name) {
    return ask(() => record.append_event(typeof name === 'string' ? salvage('', name) : '', ''));
}

/**
 * @param {any} record
 * @param {any} event
 * @param {(record: any, contents: any) => any} fill
 * @returns {?string}
 */
function askAboutEvent(record, event, fill) {
    try {
        fill(record, {events: [event]});
        return null;
    } catch {
        return askRecord(record, nameEvent(event)) ?? searchEvent(event);
    }
}

/**
 * An empty record to read the input with, if the real one could not be created.
 *
 * @param {any} klass
 * @param {any} handle
 * @returns {any} null for any other class, or if the handle is the mistake
 */
function makeStandIn(klass, handle) { // eslint-disable-line no-unused-vars
    const {Dispute, Escalation, Journey, Journeys, Review, Reviews} = imports.gi.Safeguard;
    let made = null;
    if (klass === Dispute && handle instanceof Escalation)
        ask(() => (made = Dispute.new_about(handle, 'stand-in', null, null, null)));
    else if (klass === Review && handle instanceof Reviews)
        ask(() => (made = Review.new(handle, 'stand-in', null)));
    else if (klass === Journey && handle instanceof Journeys)
        ask(() => (made = Journey.new(handle, 'stand-in')));
    return made;
}

/**
 * @param {any} error
 * @returns {boolean}
 */
function hasAdvice(error) {
    return Boolean(error instanceof GLib.Error ? imports.gi.Safeguard.error_dup_danger(error) : error.danger);
}

/**
 * @param {any} error
 * @param {string | null | undefined} advice
 * @returns {any} the error to throw
 */
function startWith(error, advice) {
    if (!advice)
        return error;
    const message = `${advice}\n${error.message}`;
    if (error instanceof GLib.Error)
        return Object.assign(GLib.Error.new_literal(error.domain, error.code, message), {nick: error.nick});
    return Object.assign(error, {message, danger: advice});
}

/**
 * @param {any} handle
 * @param {any} present
 * @returns {?string}
 */
function readPresent(handle, present) {
    const {Concern, Thresholds} = imports.gi.Safeguard;
    const answers = listAnswers(present);
    if (!(handle instanceof Thresholds))
        return searchAnswers(answers);
    const concern = Concern.new(handle);
    const found = answers.filter(([, value]) => value === true).map(([fact]) => ask(() => concern.add_present(fact)));
    return found.find(Boolean) ?? askRecord(concern);
}

/**
 * @param {string} name the function
 * @param {Record<string, any>} given
 * @returns {?string}
 */
function readArguments(name, {self, present, type, payload, event, fact, note, value}) {
    if (['assess_contact', 'Thresholds.assess_facts'].includes(name))
        return readPresent(self, present) ?? search({present});
    if (['Event.new', 'Event.new_full', 'Record.append_event'].includes(name))
        return searchEvent({type, payload});
    if (name === 'Record.append')
        return searchEvent(event);
    if (name === 'Case.add_present')
        return search({present: fact});
    if (name === 'Case.add_note')
        return search({note});
    return ['Case.set_choice', 'Case.set_number'].includes(name) ? searchAnswers([[fact, value]]) : null;
}

/**
 * For a call that failed before the library read all its arguments.
 *
 * @param {any} error
 * @param {string} name the function
 * @param {Record<string, any>} given the arguments, by name
 * @returns {any} the error to throw
 */
function addAdviceForCall(error, name, given) { // eslint-disable-line no-unused-vars
    const isReadAlready = error instanceof GLib.Error && !['Event.new', 'Event.new_full', 'Record.append'].includes(name);
    // askRecord() makes this call, and must not be asked about its own failure.
    const isOwnQuestion = name === 'Record.append_event' && typeof given.type === 'string' && given.when === '';
    if (isReadAlready || isOwnQuestion || hasAdvice(error))
        return error;
    const {Case, Journey, Proceeding} = imports.gi.Safeguard;
    const record = Object.values(given).find(value => [Case, Journey, Proceeding].some(klass => value instanceof klass));
    return startWith(error, (record && askRecord(record, given.type)) ?? readArguments(name, given));
}

/**
 * Gives the record all the contents that it accepts.
 *
 * @param {any} error
 * @param {any} record
 * @param {{present?: any, facts?: any, events?: any}} contents
 * @param {(record: any, contents: any) => any} fill
 * @returns {any} the error to throw, which starts with the advice if the contents report danger
 */
function addAdvice(error, record, {present, facts, events}, fill) { // eslint-disable-line no-unused-vars
    if (hasAdvice(error))
        return error;
    const answers = [...listAnswers(present), ...listAnswers(facts)];
    const listed = events?.type === undefined ? list(events) : [events];
    if (record === null)
        return startWith(error, searchAnswers(answers) ?? listed.map(searchEvent).find(Boolean));
    const advice = [
        ...answers.map(answer => ask(() => fill(record, {facts: new Map([answer])}))),
        ...listed.map(event => askAboutEvent(record, event, fill)),
        askRecord(record),
    ].find(Boolean);
    return startWith(error, advice);
}

/**
 * For a call of the Area API that could not convert one of its values.
 *
 * @param {any} error
 * @param {any[]} events
 * @returns {any} the error to throw, which starts with the advice if the other values report danger
 */
function addAdviceForEvents(error, events) { // eslint-disable-line no-unused-vars
    const isPlain = value => ['string', 'boolean'].includes(typeof value) ||
        (Array.isArray(value) && value.every(item => typeof item === 'string'));
    const listValues = event => list(event).filter(pair => Array.isArray(pair) && isPlain(pair[1]));
    return hasAdvice(error) ? error : startWith(error, search({events: events.map(event => new Map(listValues(event)))}));
}
