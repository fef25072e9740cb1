// SPDX-License-Identifier: LGPL-2.1-or-later
// A constructor stops at its first mistake, but its later input may report danger. The library decides whether it does.
/* exported addAdvice, addAdviceForCall, makeStandIn */
const {GLib} = imports.gi;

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
 * @param {any} record
 * @param {any} event
 * @param {(record: any, contents: any) => any} fill
 * @returns {?string}
 */
function askAboutEvent(record, event, fill) {
    try {
        fill(record, {events: [event]});
        return null;
    } catch (_error) {
        // An event with no date is always rejected, and the error reports any danger in its type.
        return ask(() => record.append_event(Array.isArray(event) ? event[0] : event?.type ?? event, ''));
    }
}

/**
 * An empty dispute or review to read the events with, if the real one could not be created.
 *
 * @param {any} klass
 * @param {any} handle
 * @returns {any} null for any other class, or if the handle is the mistake
 */
function makeStandIn(klass, handle) {
    const {Dispute, Escalation, Review, Reviews} = imports.gi.Safeguard;
    let made = null;
    if (klass === Dispute && handle instanceof Escalation)
        ask(() => (made = Dispute.new_about(handle, 'stand-in', null, null, null)));
    else if (klass === Review && handle instanceof Reviews)
        ask(() => (made = Review.new(handle, 'stand-in', null)));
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
 * For an argument that could not be converted, so that the library never saw the call.
 *
 * @param {any} error
 * @param {any[]} values
 * @returns {any} the error to throw
 */
function addAdviceForCall(error, values) {
    const {Case, Journey, Proceeding} = imports.gi.Safeguard;
    const record = values.find(value => [Case, Journey, Proceeding].some(klass => value instanceof klass));
    return record && !hasAdvice(error) ? startWith(error, ask(() => record.append_event('', ''))) : error;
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
function addAdvice(error, record, {present, facts, events}, fill) {
    if (record === null || hasAdvice(error))
        return error;
    const answers = [...list(present), ...list(facts)].map(fact => typeof fact === 'string' ? [fact, true] : fact);
    const advice = [
        ...answers.map(answer => ask(() => fill(record, {facts: new Map([answer])}))),
        ...list(events).map(event => askAboutEvent(record, event, fill)),
        ask(() => record.append_event('', '')),
    ].find(Boolean);
    return startWith(error, advice);
}
