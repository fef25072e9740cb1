// SPDX-License-Identifier: LGPL-2.1-or-later
// What makes the library read like JavaScript.
//
// Nothing is listed by name: every class of the namespace is gone through once,
// when it is first imported, so that a new type needs no line here. What there is to
// know of its functions stands in SafeguardSignatures.js beside this file, which is
// written when the library is built.
//
// * A day is a string, "2019-10-14", both ways; of a Date that goes in, the day that
//   it is in London. A moment comes out as a Date; a Date or an ISO 8601 string goes
//   in, and a day speaks for its end. Without an offset the string is London time, and
//   an hour that the clocks skip is refused.
// * An enumeration goes in by its name too: vote.cast('police', 'yes'). It comes out as
//   a number, and each such property has a twin with the id: clock.stateId.
// * Lists come out as frozen arrays, dictionaries (GVariant) as plain objects.
// * A getter without arguments is a property too: ruling.level, clock.dueText; of
//   get_due_day and get_due_time, `due` is the one that says more.
// * A record is made with its events, a concern or an incident with its facts too:
//   Safeguard.Concern.new(thresholds, {present: [], absent: [], facts: {}, events: {}}).
//   Events may be objects as the JSON door reads them:
//   {events: [{type: 'raised', at: '2020-03-02', by: 'police'}]}.
//   A fact that is null is not recorded, which is not absent.
// * An error has the stable name of its code: error.nick === 'unknown-fact'.
// * A function that ends in _async returns a promise, unless it is given a callback.
// * A method has its name in camelCase too, and `new` calls the new() of a class.
// * SafeguardArea.js adds what is special to areas, and SafeguardJson.js adds toJSON().
// * String(object) is what to_text() says.
// * Whole numbers are whole: 1.5, NaN and "12" are refused where the library counts.
//
// A legacy module, because that is the kind GJS loads overrides from.

/* exported _init */
const {GLib} = imports.gi;
const {FUNCTIONS, CLASSES} = imports.overrides.SafeguardSignatures;
const {SafeguardArea, SafeguardDanger, SafeguardJson} = imports.overrides;
const {readObject} = SafeguardArea;

// The library's own function, which returns a GLib.DateTime.
let parseTime;

// --- values on their way in

function dateToGlib(value, name) {
    if (value instanceof Date)
        return dateToGlib(momentToGlib(value, name).format('%Y-%m-%d'), name);
    if (typeof value !== 'string')
        return value;
    const parts = /^(\d{4})-(\d{2})-(\d{2})$/.exec(value);
    const [year, month, day] = parts ? parts.slice(1).map(Number) : [0, 0, 0];
    // A month that there is none of is no member of GLib's enumeration, and throws an error of GJS.
    if (!parts || month < 1 || month > 12 || !GLib.Date.valid_dmy(day, month, year))
        throw new RangeError(`${name} must be a valid date in the form YYYY-MM-DD, not "${value}"`);
    return GLib.Date.new_dmy(day, month, year);
}

function momentToGlib(value, name) {
    if (value instanceof Date) {
        if (Number.isNaN(value.getTime()))
            throw new RangeError(`${name} is not a valid Date`);
        // The library has London's zone even if the system does not.
        return GLib.DateTime.new_from_iso8601(value.toISOString(), null)
            .to_timezone(parseTime('2020-01-01T12:00').get_timezone());
    }
    if (typeof value !== 'string')
        return value;
    try {
        return parseTime(SafeguardArea.wholeText(name, value));
    } catch (error) {
        throw error instanceof GLib.Error ? new RangeError(`${name}: ${error.message}`) : error;
    }
}

function wholeNumber(value, name) {
    if (typeof value === 'bigint' || Number.isSafeInteger(value))
        return value;
    throw new TypeError(`${name} must be a whole number, not ${JSON.stringify(value) ?? value}`);
}

// Where C takes a time as text, a Date will do.
function text(value) {
    return value instanceof Date ? value.toISOString() : value;
}

// Any text is true to JavaScript, "no" as well.
function yesOrNo(value, name) {
    if (typeof value === 'boolean' || value === 0 || value === 1)
        return value;
    throw new TypeError(`${name} must be true or false, not ${JSON.stringify(value) ?? value}`);
}

// The members of an enumeration have their names as the library writes them, in capitals.
function memberOf(enumeration) {
    return function (value, name) {
        const members = Object.entries(imports.gi.Safeguard[enumeration])
            .filter(([, member]) => typeof member === 'number');
        const wanted = typeof value === 'string' ? value.toUpperCase().replace(/[- ]/g, '_') : value;
        const found = members.find(([key, member]) => key === wanted || member === wanted);
        if (found)
            return found[1];
        const names = members.map(([key]) => key.toLowerCase().replace(/_/g, '-'));
        throw new RangeError(`${name} must be one of ${names.join(', ')}, not ${JSON.stringify(value)}`);
    };
}

const CONVERTERS = {
    boolean: yesOrNo, day: dateToGlib, moment: momentToGlib, text, whole: wholeNumber, other: null,
};

// --- values on their way out

function listToArray(list) {
    const items = [];
    for (let i = 0; i < list.get_n_items(); i++)
        items.push(list.get_item(i));
    return Object.freeze(items);
}

function fromGlib(value) {
    // GJS has no BigInt for what comes out.
    if (Number.isInteger(value) && !Number.isSafeInteger(value))
        throw new RangeError('this number is too large for JavaScript to represent exactly. Use the JSON interface to get it as text');
    if (value instanceof GLib.Date) {
        const pad = (number, width) => String(number).padStart(width, '0');
        return value.valid()
            ? `${pad(value.get_year(), 4)}-${pad(value.get_month(), 2)}-${pad(value.get_day(), 2)}`
            : null;
    }
    if (value instanceof GLib.DateTime)
        return new Date(value.to_unix() * 1000 + Math.floor(value.get_microsecond() / 1000));
    if (value instanceof GLib.Variant)
        return value.recursiveUnpack();
    if (value instanceof GLib.Bytes)
        return value.toArray();
    if (Array.isArray(value))
        return value.map(fromGlib);
    // A GListModel, whatever the type that implements it.
    if (value instanceof Object && typeof value.get_n_items === 'function')
        return listToArray(value);
    return value;
}

// --- functions and classes

function adapted(fullName, signature, original) {
    const expected = signature.map(([name, kind, nullable]) =>
        ({name, nullable, convert: kind in CONVERTERS ? CONVERTERS[kind] : memberOf(kind)}));
    const addAdvice = (error, self, values) => SafeguardDanger.addAdviceForCall(error, fullName,
        {self, ...Object.fromEntries(expected.map(({name}, place) => [name, values[place]]))});

    return function (...values) {
        const converted = values.map((value, place) => {
            const {name, convert, nullable} = expected[place] ?? {};
            if (!convert || (nullable && (value === null || value === undefined)))
                return value;
            try {
                return convert(value, name);
            } catch (error) {
                throw addAdvice(error, this, values);
            }
        });
        // What may be null may be left out at the end.
        const rest = expected.slice(values.length);
        if (rest.every(({nullable}) => nullable))
            converted.push(...rest.map(() => null));
        try {
            return fromGlib(original.apply(this, converted));
        } catch (error) {
            nameError(error);
            throw addAdvice(error, this, values);
        }
    };
}

// The stable name of a code. The nick of an enumeration is its name as we write it.
function nameError(error) {
    const {Error: Codes} = imports.gi.Safeguard;
    if (!(error instanceof GLib.Error) || error.domain !== Codes.quark())
        return;
    const name = Object.keys(Codes).find(key => Codes[key] === error.code);
    error.nick = name?.toLowerCase().replace(/_/g, '-') ?? null;
}

function camelCase(name) {
    return name.replace(/_(.)/g, (_match, letter) => letter.toUpperCase());
}

// GJS would not convert the value of a GObject property, so ours replaces one of the same name.
function addProperty(klass, snake, get, replaces = false) {
    for (const name of new Set([snake, camelCase(snake)])) {
        if (replaces || !(name in klass.prototype))
            Object.defineProperty(klass.prototype, name, {configurable: true, get, set: undefined});
    }
}

function addIdProperty(klass, snake, getter, enumeration) {
    addProperty(klass, `${snake}_id`, function () {
        const {Safeguard} = imports.gi;
        return Safeguard.enum_get_id(Safeguard[enumeration].$gtype, this[getter]());
    });
}

function addAlias(holder, name) {
    if (!(camelCase(name) in holder)) {
        holder[camelCase(name)] = function (...values) {
            return this[name](...values);
        };
    }
}

// A datetime where the time matters, else a day, or null.
function addDayOrTime(klass, getter) {
    const start = getter.slice(0, -'_day'.length);
    Object.defineProperty(klass.prototype, start.slice('get_'.length), {
        configurable: true,
        get() {
            return this[`${start}_time`]() ?? this[getter]();
        },
    });
}

function addFact(record, fact, value) {
    if (value === null || value === undefined)
        record.get_fact(fact); // tells one that is misspelt
    else if (typeof value === 'boolean')
        value ? record.add_present(fact) : record.add_absent(fact);
    else if (typeof value === 'string')
        record.set_choice(fact, value);
    else
        record.set_number(fact, value);
}

// An event as the JSON door reads it: what is not its own is its payload. A list is
// [type, at] or [type, at, by].
function makeEvent(event) {
    event = Array.isArray(event) ? event : readObject(event, 'an event');
    const [type, at, by] = Array.isArray(event) ? event : [event.type, event.at, event.by];
    const {type: _type, at: _at, by: _by, id = null, recorded = null, ...payload} =
        Array.isArray(event) ? {} : event;
    return imports.gi.Safeguard.Event.new_full(type, at, id, recorded, by ?? null,
        Object.keys(payload).length > 0 ? SafeguardArea.toJson(payload) : null);
}

function listOf(facts, name) {
    if (typeof facts === 'string' || typeof facts[Symbol.iterator] !== 'function' || facts instanceof Map)
        throw new TypeError(`${name} must be a list of facts. To give facts with values, use "facts"`);
    return facts;
}

function fill(record, {present, absent, facts, events, ...others}) {
    const [other] = Object.keys(others);
    if (other !== undefined)
        throw new TypeError(`a record has no option "${other}". Use present, absent, facts or events`);
    for (const fact of listOf(present ?? [], 'present'))
        record.add_present(fact);
    for (const fact of listOf(absent ?? [], 'absent'))
        record.add_absent(fact);
    if (typeof facts === 'string' || (facts?.[Symbol.iterator] && !(facts instanceof Map)))
        throw new TypeError('facts must be an object or a Map that gives the value of each fact');
    for (const [fact, value] of facts instanceof Map ? facts : Object.entries(readObject(facts ?? {}, 'facts')))
        addFact(record, fact, value);
    events = events ?? {};
    const {Event} = imports.gi.Safeguard;
    for (const event of events[Symbol.iterator] ? events : Object.entries(readObject(events, 'events')))
        record.append(event instanceof Event ? event : makeEvent(event));
    return record;
}

// new() of a record takes one more argument, an object with its contents. That object can
// come early, and then names the remaining arguments too, such as `parties`.
function addFilling(klass, signature) {
    const original = klass.new;
    klass.new = function (...values) {
        const early = values.slice(0, signature.length).findIndex(SafeguardArea.isPlainObject);
        const n = early >= 0 ? early : signature.length;
        const given = values.slice(0, n);
        const contents = {...readObject(values[n] ?? {}, 'the contents')};
        for (const [name] of signature.slice(n)) {
            given.push(contents[name] ?? null);
            delete contents[name];
        }
        let made = null;
        try {
            made = original.apply(this, given);
            SafeguardDanger.keepIterators(contents);
            return values[n] ? fill(made, contents) : made;
        } catch (error) {
            if (!values[n])
                throw error;
            throw SafeguardDanger.addAdvice(error, made ?? SafeguardDanger.makeStandIn(klass, given[0]), contents, fill);
        }
    };
}

// Without its callback, which is argument number `last`, the function returns a promise.
function addPromise(holder, name, last) {
    const start = holder[name];
    const finish = name.replace(/_async$/, '_finish');
    holder[name] = function (...values) {
        if (values[last])
            return start.apply(this, values);
        return new Promise((resolve, reject) => {
            start.call(this, ...Array.from({length: last}, (_value, place) => values[place] ?? null),
                (source, result) => {
                    try {
                        resolve((source ?? holder)[finish](result));
                    } catch (error) {
                        reject(error);
                    }
                });
        });
    };
}

function adaptFunctions(holder, signatures, prefix = '') {
    for (const [name, signature] of Object.entries(signatures)) {
        holder[name] = adapted(prefix + name, signature, holder[name]);
        if (name.endsWith('_async'))
            addPromise(holder, name, signature.length - 1);
    }
}

function addProperties(klass, {methods, properties, enumerations}) {
    for (const [name, signature] of Object.entries(methods)) {
        const snake = signature.length === 0 && /^(?:get|is|dup)_(.+)/.exec(name)?.[1];
        if (snake) {
            addProperty(klass, snake, function () {
                return this[name]();
            }, properties.includes(snake));
            if (name in enumerations)
                addIdProperty(klass, snake, name, enumerations[name]);
        } else if (name.includes('_')) {
            addAlias(klass.prototype, name);
        }
        if (signature.length > 0)
            continue;
        if (/^get_.+_day$/.test(name) && name.replace(/_day$/, '_time') in klass.prototype)
            addDayOrTime(klass, name);
        if (name === 'to_text') {
            klass.prototype.toString = function () {
                return this.to_text();
            };
        }
    }
}

function adaptClass(klass, name, signatures, Record) {
    const {own, methods} = signatures;
    adaptFunctions(klass, own, `${name}.`);
    adaptFunctions(klass.prototype, methods, `${name}.`);
    addProperties(klass, signatures);
    Object.keys(own).forEach(each => addAlias(klass, each));
    if (own.new && klass.prototype instanceof Record)
        addFilling(klass, own.new);
    // `new` gives what this returns. The object that GJS would make is empty and unusable.
    klass.prototype._init = function (...values) {
        if (!own.new)
            throw new TypeError(`Safeguard.${name} objects cannot be created directly`);
        return klass.new(...values);
    };
}

function _init() {
    parseTime = this.parse_time;
    adaptFunctions(this, FUNCTIONS);
    for (const [name, signatures] of Object.entries(CLASSES))
        adaptClass(this[name], name, signatures, this.Record);
    SafeguardArea.adapt(this);
    SafeguardJson.adapt(this, CLASSES);

    this.List.prototype[Symbol.iterator] = function* () {
        for (let i = 0; i < this.get_n_items(); i++)
            yield this.get_item(i);
    };
}
