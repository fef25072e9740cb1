# SPDX-License-Identifier: LGPL-2.1-or-later
"""A call stops at its first mistake, but the rest of its input may report danger. The library decides that."""
import contextlib
import itertools
import json
from typing import Any, Callable, Dict, Iterable, Iterator, Optional, Tuple

from gi.module import get_introspection_module
from gi.overrides import safeguard_values as values
from gi.repository import GLib

_raw = get_introspection_module('Safeguard')
MISTAKES = (GLib.Error, TypeError, ValueError, OverflowError)
Call = Callable[[], Any]
# When these fail, the library has not read the whole event.
EVENT_CALLS = ('Event.new', 'Event.new_full', 'Record.append')
# Deeper than any event's fields. It ends the search of input that contains itself.
_MAX_DEPTH = 8


def with_copy(given: Any) -> Tuple[Any, Any]:
    """An argument, and a copy to read after an error. An iterator can only be read once."""
    if not hasattr(given, '__next__'):
        return given, given
    first, second = itertools.tee(given)
    return first, second


def _list(given: Any) -> Iterator[Any]:
    """The items of an argument that may itself be the mistake. A mapping gives pairs, and a table gives rows."""
    with contextlib.suppress(Exception):  # the caller gets the first mistake instead
        if hasattr(given, 'columns'):
            yield from given.to_dict('records')
        elif isinstance(given, str) or (hasattr(given, 'keys') and 'type' in given):
            yield given
        elif hasattr(given, 'items'):
            yield from given.items()
        elif isinstance(given, Iterable):
            yield from given


def _name_event(event: Any) -> Any:
    if hasattr(event, 'keys'):
        return event.get('type')
    return event[0] if isinstance(event, (list, tuple)) and event else event


def _ask(call: Call) -> Optional[str]:
    """The advice about danger in the library's error, if the call fails with one."""
    try:
        call()
    except GLib.Error as error:
        advice: Optional[str] = _raw.Error.dup_danger(error)
        return advice
    except MISTAKES:
        pass  # the caller gets the first mistake instead
    return None


def _salvage(given: Any, depth: int = _MAX_DEPTH) -> Any:
    """The parts of any value that JSON can hold."""
    given = values.plain(given)
    if isinstance(given, str):
        given = given.encode(errors='replace')
    if isinstance(given, bytes):
        return given.decode(errors='replace').replace('\0', ' ')
    if depth and isinstance(given, Iterable):
        if hasattr(given, 'items'):
            return {str(name): _salvage(item, depth - 1) for name, item in given.items()}
        return [_salvage(item, depth - 1) for item in _list(given)]
    return given if isinstance(given, (int, float)) else None


def _search(given: Any) -> Optional[str]:
    """For input that no handle can read. It is not a stored record, so the library rejects it and reports danger."""
    return _ask(lambda: _raw.Area.open('england').load(json.dumps(_salvage(given), ensure_ascii=False)))


def _search_event(event: Any) -> Optional[str]:
    if isinstance(event, _raw.Event):
        event = {'type': event.get_event_type(), 'payload': event.get_payload()}
    fields = dict(event) if hasattr(event, 'keys') else {'type': _name_event(event)}
    with contextlib.suppress(KeyError, TypeError, ValueError):  # anything but JSON is searched as it is
        fields['payload'] = json.loads(fields['payload'])
    return _search({'events': [fields]})


def _ask_record(record: Any, name: Any = '') -> Optional[str]:
    """An event with no date is always rejected. The error reports danger in the record, or in the event's name."""
    return _ask(lambda: record.append_event(_salvage(name) if isinstance(name, str) else '', ''))


def _ask_about_event(record: Any, event: Any, add_events: Callable[[Any, Any], None]) -> Optional[str]:
    try:
        add_events(record, [event])
    except MISTAKES:
        return _ask_record(record, _name_event(event)) or _search_event(event)
    return None


def make_stand_in(klass: Any, arguments: Iterable[Any]) -> Any:
    """An empty record to read the input with, if the real one could not be created."""
    for handle in arguments:
        with contextlib.suppress(GLib.Error):
            if (klass, type(handle)) in ((_raw.Concern, _raw.Thresholds), (_raw.Incident, _raw.Reviews)):
                return klass.new(handle)
            if klass is _raw.Journey and isinstance(handle, _raw.Journeys):
                return klass.new(handle, 'stand-in')
            if klass is _raw.Dispute and isinstance(handle, _raw.Escalation):
                return klass.new_about(handle, 'stand-in', None, None, None)
            if klass is _raw.Review and isinstance(handle, _raw.Reviews):
                return klass.new(handle, 'stand-in', None)
    return None


def _has_advice(error: Exception) -> bool:
    return bool(_raw.Error.dup_danger(error) if isinstance(error, GLib.Error) else getattr(error, 'danger', None))


def _start_with(error: Exception, found: Iterator[Optional[str]]) -> None:
    advice = None if _has_advice(error) else next(filter(None, found), None)
    if advice is None:
        return
    if isinstance(error, GLib.Error):
        error.message = f'{advice}\n{error.message}'
    else:
        error.args = (f'{advice}\n{error}',)
        setattr(error, 'danger', advice)


def _read_present(handle: Any, present: Any) -> Iterator[Optional[str]]:
    facts = present if hasattr(present, 'items') else list(_list(present))
    concern = make_stand_in(_raw.Concern, [handle])
    if concern is not None:
        yield from (_ask(lambda: concern.add_present(fact)) for fact in _list(facts) if isinstance(fact, str))
        yield _ask_record(concern)
    yield _search({'present': facts})


def _read_call(function: str, given: Dict[str, Any]) -> Iterator[Optional[str]]:
    for record in given.values():
        if isinstance(record, (_raw.Case, _raw.Proceeding, _raw.Journey)):
            yield _ask_record(record, given.get('type'))
    if function in ('assess_contact', 'Thresholds.assess_facts'):
        yield from _read_present(given.get('self'), given.get('present'))
    elif function in ('Event.new', 'Event.new_full', 'Record.append_event'):
        yield _search_event({'type': given.get('type'), 'payload': given.get('payload')})
    elif function == 'Record.append':
        yield _search_event(given.get('event'))
    elif function == 'Case.add_present':
        yield _search({'present': given.get('fact')})
    elif function == 'Case.add_note':
        yield _search({'note': given.get('note')})
    elif function in ('Case.set_choice', 'Case.set_number'):
        yield _search({'facts': {str(given.get('fact')): given.get('value')}})


def add_advice_for_call(error: Exception, function: str, given: Dict[str, Any]) -> None:
    """For a call that failed before the library read all its arguments, which `given` has by name."""
    _start_with(error, _read_call(function, given))


def add_advice(error: Exception, record: Any, present: Any, facts: Any, events: Any,
               add_fact: Callable[[Any, Any, Any], None], add_events: Callable[[Any, Any], None]) -> None:
    """Gives `record` all the input that it accepts. If any reports danger, the error then starts with the advice."""
    def read() -> Iterator[Optional[str]]:
        answers = [(fact, True) if isinstance(fact, str) else fact for fact in (*_list(present), *_list(facts))]
        if record is None:
            pairs = [answer for answer in answers if isinstance(answer, (list, tuple)) and len(answer) == 2]
            yield _search({'facts': {str(fact): value for fact, value in pairs}})
            yield from map(_search_event, _list(events))
            return
        yield from (_ask(lambda: add_fact(record, *answer)) for answer in answers)
        yield from (_ask_about_event(record, event, add_events) for event in _list(events))
        yield _ask_record(record)

    _start_with(error, read())
