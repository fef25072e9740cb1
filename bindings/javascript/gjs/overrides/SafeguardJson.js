// SPDX-License-Identifier: LGPL-2.1-or-later
// toJSON(), without which JSON.stringify() writes {} for every object of the library.

/* exported adapt */
const {GLib, GObject} = imports.gi;

// A class with such a method has rules, not values.
const RULES = /^(add|append|assess|follow|start)/;
// The older records that consist only of their properties and their events.
const WHOLE_RECORDS = ['Chronology', 'Fund', 'Journey', 'Proceeding'];

/** @type {Map<object, Array<[string, string]>>} For each prototype, the members to write and their properties. */
const membersOf = new Map();

/**
 * Dates are written as ISO 8601 under one name, so `due_text` becomes `due`. Enumerations are written as ids.
 *
 * @param {{methods: Record<string, any[]>, enumerations: Record<string, string>}} signatures
 * @returns {Array<[string, string]>}
 */
function listMembers({methods, enumerations}) {
    const members = [];
    for (const [getter, signature] of Object.entries(methods)) {
        const name = signature.length === 0 && /^(?:get|is|dup)_(.+)/.exec(getter)?.[1];
        if (!name || (/_(day|time)$/.test(name) && getter.replace(/_[a-z]+$/, '_text') in methods))
            continue;
        members.push([name.replace(/^(due|met|opens|started)_text$/, '$1'), getter in enumerations ? `${name}_id` : name]);
    }
    return members;
}

/**
 * @param {any} value
 * @param {any[]} outer the classes of the objects around it
 * @returns {any} undefined if the value is left out
 */
function writeValue(value, outer) {
    if (Array.isArray(value))
        return value.map(item => writeValue(item, outer)).filter(item => item !== undefined);
    if (!(value instanceof GObject.Object))
        return value;
    if (value.toJSON !== writeProperties)
        return value.toJSON?.();
    // The readings of a clock are clocks, and theirs would be the same again.
    return outer.filter(klass => klass === value.constructor).length < 2 ? writeObject(value, outer) : undefined;
}

/**
 * @param {any} object
 * @param {any[]} outer
 * @returns {Record<string, any>}
 */
function writeObject(object, outer) {
    const written = {};
    for (let at = Object.getPrototypeOf(object); membersOf.has(at); at = Object.getPrototypeOf(at)) {
        for (const [member, property] of membersOf.get(at)) {
            let value;
            try {
                value = writeValue(object[property], [...outer, object.constructor]);
            } catch (error) {
                // A getter fails if the object has no such part, such as a policy without funding.
                if (!(error instanceof GLib.Error))
                    throw error;
            }
            if (value !== undefined)
                written[member] = value;
        }
    }
    return written;
}

/** @returns {Record<string, any>} */
function writeProperties() {
    return writeObject(this, []);
}

/** @returns {any} what to_json() writes. A whole number that JavaScript would round becomes a string. */
function parseOwnJson() {
    const text = this.to_json();
    if (!/\d{16}/.test(text))
        return JSON.parse(text);
    return JSON.parse(text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g,
        token => /^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token)) ? `"${token}"` : token));
}

/** @returns {Record<string, any>} */
function writePartOfRecord() {
    console.warn('JSON.stringify() leaves out the facts, ballots and other details of this older type of record. ' +
        'To store a record, create it with Safeguard.Area.');
    return writeObject(this, []);
}

/**
 * @param {any} Safeguard
 * @param {Record<string, any>} classes their signatures, by name
 */
function adapt(Safeguard, classes) { // eslint-disable-line no-unused-vars
    for (const [name, signatures] of Object.entries(classes)) {
        const {prototype} = Safeguard[name];
        const {constructible, methods} = signatures;
        // The name of a record's file may identify a child, and a list is shared widely.
        membersOf.set(prototype, listMembers(signatures).filter(([member]) => name !== 'DueRow' || member !== 'path'));
        if (methods.to_json) {
            if (methods.to_json.every(([, , nullable]) => nullable))
                prototype.toJSON = parseOwnJson;
        } else if (name === 'Record') {
            prototype.toJSON = writePartOfRecord;
        } else if (WHOLE_RECORDS.includes(name)) {
            prototype.toJSON = writeProperties;
        } else if (Object.getPrototypeOf(prototype) === GObject.Object.prototype && !constructible &&
                   !Object.keys(methods).some(method => RULES.test(method))) {
            prototype.toJSON = writeProperties;
        }
    }
}
