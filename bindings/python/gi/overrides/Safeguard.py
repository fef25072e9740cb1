# SPDX-License-Identifier: LGPL-2.1-or-later
"""What makes the library read like Python.

Nothing is listed by name: every class of the namespace is gone through once,
when the module is imported, so that a new type needs no line here.

* Dates go in and out as `datetime.date`, moments as aware `datetime.datetime`,
  also where C takes text. Where a day is wanted, '2019-10-14' will do, and of a
  datetime the day that it is in London. Where a moment is wanted, a day speaks for
  its end. A naive datetime is London time; an hour that the clocks skip is refused,
  of one that comes twice the first is meant (or the one that `fold` names).
* What numpy and pandas hold goes in as Python's own: a Timestamp is a datetime, midnight too
  (its date() is the day alone), and an empty cell (NaN, NaT, NA) is None, which is "not recorded".
* An enumeration goes in by its id too, `vote.cast('police', 'yes')`. It equals that id, and `str()` shows it.
* safeguard_area.py adds what is special to areas, their records and events.
* A class that has a new() is called to make one; a record takes its events at
  once, a concern or an incident its facts too:
  `Safeguard.Concern(thresholds, present=[...], absent=[...], facts={...}, events={...})`.
  Events may be dicts as the JSON door reads them:
  `Safeguard.Dispute(escalation, 'd-1', 'between-partners', parties=['police', 'health'],
  events=[{'type': 'raised', 'at': date(2020, 3, 2), 'by': 'police'}, ...])`.
* An error has the stable name of its code: `error.nick == 'unknown-fact'`.
* Lists come out as tuples, dictionaries (GVariant) as dicts, bytes as bytes.
* A getter without arguments is an attribute too: `ruling.level`, `ruling.emergency`; of get_due_day
  and get_due_time, `due` is the one that says more. Where the getter fails, the attribute is not
  there: `hasattr(policy, 'funding')`.
* `str()` and `repr()` show what to_text() says, or `repr()` which one it is:
  `<Safeguard.Level safeguarding-concerns>`; what a type calls equal is equal.
* What the library answers with is a row too: `dict(clock)`, `pandas.DataFrame(ruling.clocks)`. It pickles,
  and comes back as what it said: the same attributes, `to_json()` and `why()`. A ruling shows itself in a notebook,
  and a caseload its totals.
* A caseload is read from paths, tables of pandas or bytes, and `caseload.to_pandas()` has every deadline.
  So is a partnership's year, and `year.to_pandas('actions', on='2026-03-31')` is one of its tables.
* Callbacks take no user data: `door.ask_async(request, inputs, progress=show, callback=finished)`.
* Whole numbers are whole: a float is refused where the library counts, and so is a Decimal with
  decimal places. Money is in pence.
"""
import collections.abc
import datetime
import functools
import inspect
import json
import keyword

from gi import docstring
from gi.module import get_introspection_module
from gi.overrides import safeguard_area, safeguard_danger, safeguard_due, safeguard_enums, safeguard_office
from gi.overrides import safeguard_frames as frames
from gi.overrides import safeguard_shown as shown
from gi.overrides import safeguard_values as values
from gi.overrides.safeguard_docs import DOCS
from gi.repository import GLib, GObject

try:
    import libsafeguard  # a wheel's own
except ImportError:
    pass
else:
    libsafeguard.load()

_raw = get_introspection_module('Safeguard')
_CALLABLE = type(_raw.error_quark)
# What begins so is done with rules or to a record, which are no answers.
_ACTS = ('add', 'append', 'assess', 'follow', 'start')
_NAMES = ('get_id', 'get_edition', 'get_name', 'get_code', 'get_event_type')

__all__ = []


# --- help()

def _full_name(info):
    holder = info.get_container()
    return info.get_name() if holder is None else f'{holder.get_name()}.{info.get_name()}'


def _describing(describe):
    """What `describe` says of other libraries, and the manual's words of this one."""
    def say(info):
        if info.get_namespace() != 'Safeguard':
            return describe(info)
        return DOCS.get(_full_name(info)) or describe(info)
    return say


docstring.set_doc_string_generator(_describing(docstring.get_doc_string_generator()))


# --- functions

def _signature(arguments, bound):
    """What editors and notebooks show of a function."""
    parameter = inspect.Parameter
    optional = len(arguments)
    while optional and arguments[optional - 1].may_be_none:
        optional -= 1
    shown = [parameter('self', parameter.POSITIONAL_OR_KEYWORD)] if bound else []
    shown += [parameter(argument.shown, parameter.POSITIONAL_OR_KEYWORD,
                        default=None if place >= optional else parameter.empty)
              for place, argument in enumerate(arguments)]
    return inspect.Signature(shown)


def _adapted(function, info, bound=False):
    """`function` with its arguments converted; if `bound`, the object comes before them."""
    declared = values.arguments_of(info)
    full_name = _full_name(info)
    names = ['self'] * bound + [argument.name for argument in declared]
    if info.__name__.endswith('_async'):
        function = values.without_progress_data(function, names)
    takes = [argument.taker() for argument in declared]
    by_name = {name: (argument.name, take) for argument, take in zip(declared, takes)
               for name in (argument.name, argument.shown)}
    from_glib, as_they_are, objects = values.from_glib, values.AS_THEY_ARE, values.OBJECTS
    # The object itself goes in as it is.
    all_takes = [lambda value: value] * bound + takes
    expected = len(all_takes)
    last, take_last = expected - 1, takes[-1] if len(takes) == 1 else None
    present_at = names.index('present') if 'present' in names else None

    def convert(arguments, named):
        for name in [name for name in named if name in by_name]:
            own_name, take = by_name[name]
            named[own_name] = named.pop(name)  # kept for add_advice(), if it cannot be converted
            named[own_name] = take(named[own_name])
        return [take(value) for take, value in zip(all_takes, arguments)] + list(arguments[expected:])

    def add_advice(error, arguments, named):
        safeguard_danger.add_advice_for_call(error, full_name, {**dict(zip(names, arguments)), **named})

    @functools.wraps(info)
    def call(*arguments, **named):
        try:
            # An iterator of facts could not be read again after an error.
            if present_at is not None:
                if present_at < len(arguments) and hasattr(arguments[present_at], '__next__'):
                    arguments = (*arguments[:present_at], list(arguments[present_at]), *arguments[present_at + 1:])
                elif named and hasattr(named.get('present'), '__next__'):
                    named['present'] = list(named['present'])
            if named or len(arguments) > expected:
                arguments = convert(arguments, named)
            elif take_last and len(arguments) == expected:
                if type(arguments[last]) not in objects:
                    arguments = (*arguments[:last], take_last(arguments[last]))
            elif takes:
                arguments = [take(value) for take, value in zip(all_takes, arguments)]
        except safeguard_danger.MISTAKES as error:
            add_advice(error, arguments, named)
            raise
        try:
            answer = function(*arguments, **named)
        except GLib.Error as error:
            error.nick = _nick_of(error)
            if full_name in safeguard_danger.EVENT_CALLS:
                add_advice(error, arguments, named)
            raise
        except (TypeError, OverflowError) as error:
            add_advice(error, arguments, named)
            raise
        return answer if type(answer) in as_they_are else from_glib(answer)

    call.__signature__ = _signature(declared, bound)
    return call


def _nick_of(error):
    """The stable name of a code, "unknown-fact"; None for an error of another library."""
    return _raw.Error(error.code).value_nick if error.domain == 'SafeguardError' else None


def _adapt_method(klass, info):
    name = info.__name__
    if info.is_method():
        setattr(klass, name, _adapted(info, info, bound=True))
        return
    # A constructor is told which class it makes.
    function = functools.partial(info, klass) if info.is_constructor() else getattr(klass, name)
    setattr(klass, name, staticmethod(_adapted(function, info)))


# --- classes

class Unavailable(GLib.Error, AttributeError):
    """An attribute whose getter fails: for hasattr() and getattr() it is not there."""


def _attribute(getter, info):
    """A property that asks the getter of the object's own class, whatever it is by then."""
    def answer(self):
        try:
            return getattr(self, getter)()
        except GLib.Error as error:
            absent = Unavailable(error.message, error.domain, error.code)
            absent.nick = error.nick
            raise absent from None
    return property(answer, doc=info.__doc__)


def _day_or_time(getter):
    def answer(self):
        time = getattr(self, getter + '_time')()
        return time if time is not None else getattr(self, getter + '_day')()
    return property(answer, doc='A datetime if the time matters, otherwise a date. None if it is not set.')


def _add_attributes(klass, methods):
    for name, info in methods.items():
        prefix = next((prefix for prefix in ('get_', 'is_') if name.startswith(prefix)), None)
        if prefix is None or not info.is_method() or info.get_arguments():
            continue
        attribute = name[len(prefix):]
        if keyword.iskeyword(attribute):
            attribute += '_'
        if not hasattr(klass, attribute):
            setattr(klass, attribute, _attribute(name, info))
        if attribute.endswith('_day') and name[:-len('day')] + 'time' in methods:
            setattr(klass, attribute[:-len('_day')], _day_or_time(name[:-len('_day')]))


@functools.lru_cache(maxsize=None)
def _attributes_of(klass):
    return sorted({name for ancestor in klass.__mro__ if ancestor.__module__ == _raw.__name__
                   for name, member in vars(ancestor).items() if isinstance(member, property)})


def _add_row(klass):
    """To an answer, or a part of one."""
    for name, member in vars(shown.Row).items():
        if callable(member):
            setattr(klass, name, member)
    klass.__attributes__ = lambda self: _attributes_of(type(self))
    klass.__reduce_ex__ = lambda self, _protocol: (shown.keep, (shown.keep(self),))
    shown.Row.register(klass)
    if issubclass(klass, _raw.Ruling):
        klass._repr_html_ = shown.page_of
    elif hasattr(klass, 'get_measures'):
        klass._repr_html_ = shown.totals_of
        klass.read = staticmethod(frames.reader(klass.read, klass.read_bytes))
        klass.to_pandas = frames.to_pandas
        klass._repr_svg_ = lambda self: self.to_svg(None)
    elif hasattr(klass, 'table_to_json'):
        klass.read = staticmethod(frames.year_reader(klass.read, klass.read_bytes))
        klass.to_pandas = frames.year_to_pandas
    # Of rulings only those that say nothing of a child: what a notebook shows is saved with it.
    if klass.__name__ in ('AttendanceRuling', 'FundRuling'):
        klass._repr_svg_ = lambda self: self.to_svg()


def _show(self):
    return f'<Safeguard.{type(self).__name__} {self.to_text()!r}>'


def _show_name(getters):
    def show(self):
        names = (getattr(self, getter)() for getter in getters)
        name = next(filter(None, names), None)
        return f'<Safeguard.{type(self).__name__}{" " + name if name else ""}>'
    return show


def _add_text(klass, methods):
    names = [name for name in _NAMES if name in methods]
    if 'to_text' in methods and not methods['to_text'].get_arguments():
        klass.__str__ = lambda self: self.to_text()
        # The arrangements' text is about two pages long.
        klass.__repr__ = _show_name(names) if klass.__name__ == 'Arrangements' else _show
    elif names:
        klass.__repr__ = _show_name(names)


def _add_equality(klass, methods):
    """By the type's own equal(); else objects that only hold values are compared by them."""
    if 'equal' in methods:
        def same(self, other):
            return isinstance(other, klass) and bool(self.equal(other))
    elif klass.__name__ in ('Citation', 'Issue'):
        def same(self, other):
            return isinstance(other, klass) and self.to_text() == other.to_text() \
                and all(getattr(self, name)() == getattr(other, name)()
                        for name in methods if name.startswith(('get_', 'is_')))
    else:
        return
    klass.__eq__ = lambda self, other: same(self, other) if isinstance(other, klass) \
        else NotImplemented
    klass.__ne__ = lambda self, other: not self == other
    klass.__hash__ = lambda self: hash(str(self))


# --- making

_FLAGS = {info.__name__: info for info in _raw.Case.__info__.get_methods() if info.__name__.startswith('add_')}


def _add_fact(case, fact, value):
    value = values.plain(value)
    if isinstance(value, str):
        value = value.strip() or None  # an empty cell of a table
    if isinstance(value, bool):
        (case.add_present if value else case.add_absent)(fact)
    elif isinstance(value, str):
        case.set_choice(fact, value)
    elif value is None:
        # Not recorded, which is not absent; but a misspelt fact is told.
        case.get_fact(fact)
    else:
        number = values.count(value)
        try:
            case.set_number(fact, number)
        except GLib.Error as error:
            # Databases and tables write yes and no as 1 and 0.
            if _nick_of(error) != 'wrong-type' or number not in (0, 1):
                raise
            _add_fact(case, fact, number == 1)


def _add_flags(case, facts, method):
    """Text needs no converting; the method itself takes whatever else is given."""
    if type(facts) is not list and (isinstance(facts, (str, collections.abc.Mapping)) or hasattr(facts, 'columns')):
        raise TypeError('present and absent must be lists of facts. To give facts with values, use "facts"')
    add = _FLAGS[method]
    try:
        for fact in facts:
            if type(fact) is str:
                add(case, fact)
            else:
                getattr(case, method)(fact)
    except GLib.Error as error:
        error.nick = _nick_of(error)
        raise


def _fill_case(case, present, absent, facts):
    if present is not None:
        _add_flags(case, present, 'add_present')
    if absent is not None:
        _add_flags(case, absent, 'add_absent')
    if facts is not None:
        for fact, value in (values.read_mapping(facts) if hasattr(facts, 'keys') else dict(facts)).items():
            _add_fact(case, fact, value)


def _make_event(type, at, by=None, id=None, recorded=None, **payload):
    """An event as the JSON door reads it: what is not its own is its payload."""
    known = {name: value for name, value in payload.items() if values.plain(value) is not None}
    text = json.dumps(values.payload('payload', known), sort_keys=True, ensure_ascii=False) \
        if known else None
    return _raw.Event.new_full(type, at, id, recorded, by, text)


def _fill_events(record, events):
    """`events` maps a type to when, or lists pairs, triples (the third: by whom), dicts, Events; or
    is a table of pandas with an event in each row."""
    if events is None:
        return
    if hasattr(events, 'columns'):
        events = events.to_dict('records')
    if hasattr(events, 'keys') and {'type', 'at'} <= set(events.keys()):
        events = [events]
    for event in events.items() if hasattr(events, 'items') else events:
        if not isinstance(event, _raw.Event):
            event = _make_event(**event) if hasattr(event, 'keys') else _make_event(*event)
        record.append(event)


def _make(cls, *arguments, **named):
    return cls.new(*arguments, **named)


def _make_record(cls, *arguments, events=None, **named):
    made = None
    events, all_events = safeguard_danger.with_copy(events)
    try:
        made = cls.new(*arguments, **named)
        _fill_events(made, events)
    except safeguard_danger.MISTAKES as error:
        if made is None:
            made = safeguard_danger.make_stand_in(cls, [*arguments, *named.values()])
        safeguard_danger.add_advice(error, made, None, None, all_events, _add_fact, _fill_events)
        raise
    return made


def _make_case(cls, *arguments, present=None, absent=None, facts=None, events=None, **named):
    made = all_facts = all_events = None
    if facts is not None:
        facts, all_facts = safeguard_danger.with_copy(facts)
    if events is not None:
        events, all_events = safeguard_danger.with_copy(events)
    try:
        made = cls.new(*arguments, **named)
        _fill_case(made, present, absent, facts)
        if events is not None:
            _fill_events(made, events)
    except safeguard_danger.MISTAKES as error:
        if made is None:
            made = safeguard_danger.make_stand_in(cls, [*arguments, *named.values()])
        safeguard_danger.add_advice(error, made, present, all_facts, all_events, _add_fact, _fill_events)
        raise
    return made


def _add_construction(klass):
    make = _make_case if issubclass(klass, _raw.Case) else _make_record if issubclass(klass, _raw.Record) else _make
    own = [parameter for parameter in inspect.signature(make).parameters.values()
           if parameter.kind == inspect.Parameter.KEYWORD_ONLY]
    klass.__new__ = make
    klass.__init__ = object.__init__  # which leaves alone what __new__ took
    klass.__signature__ = inspect.Signature([*inspect.signature(klass.new).parameters.values(), *own])


def _refuse_construction(self, *_arguments, **_named):
    raise TypeError(f'Safeguard.{type(self).__name__} objects cannot be created directly')


def _adapt_class(klass):
    # Not what stands in the class: PyGObject 3.52 wraps its constructors.
    methods = {info.__name__: info for info in klass.__info__.get_methods()}
    for info in methods.values():
        _adapt_method(klass, info)
    if hasattr(klass.__info__, 'get_values'):
        safeguard_enums.adapt(klass)
    if not issubclass(klass, GObject.Object):
        return
    _add_attributes(klass, methods)
    _add_text(klass, methods)
    _add_equality(klass, methods)
    if 'new' in methods:
        _add_construction(klass)
        return
    klass.__init__ = _refuse_construction
    if not any(info.is_constructor() or name.startswith(_ACTS) for name, info in methods.items()) \
            and not issubclass(klass, (_raw.Record, _raw.List)):
        _add_row(klass)


def _adapt_namespace():
    for name in dir(_raw):
        if name.startswith('_'):
            continue
        member = getattr(_raw, name)
        if isinstance(member, _CALLABLE):
            member = _adapted(member, member)
        elif isinstance(member, type) and hasattr(member, '__info__'):
            _adapt_class(member)
        # Also what is not adapted: PyGObject finds what an override names at once, and looks for all else anew.
        globals()[name] = member
        __all__.append(name)


_adapt_namespace()
safeguard_area.adapt()
safeguard_due.adapt()
_raw.Report.read = staticmethod(values.with_one_path(_raw.Report.read))
safeguard_office.adapt()


# --- what is asked by the thousand

def _add_days(calendar, add):
    """Whole columns of days go through add(): by number they need no object of GLib."""
    by_number = {info.__name__: info for info in calendar.__info__.get_methods()}['add_to_day_number']

    @functools.wraps(add)
    def quick(self, *arguments, **named):
        if len(arguments) == 2 and not named:
            day, count = arguments
            if type(day) is datetime.date and type(count) is int and abs(count) < 1 << 31:
                number = by_number(self, day.toordinal(), count)
                if number:
                    return datetime.date.fromordinal(number)
        return add(self, *arguments, **named)  # which says what is wrong
    calendar.add = quick


_add_days(_raw.Calendar, _raw.Calendar.add)
