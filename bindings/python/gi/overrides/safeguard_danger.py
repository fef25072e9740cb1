# SPDX-License-Identifier: LGPL-2.1-or-later
"""A constructor stops at its first mistake, but its later input may report danger. The library decides that."""
import contextlib
from typing import Any, Callable, Iterable, Iterator, Optional

from gi.module import get_introspection_module
from gi.repository import GLib

_raw = get_introspection_module('Safeguard')
MISTAKES = (GLib.Error, TypeError, ValueError, OverflowError)
Call = Callable[[], Any]


def _list(given: Any) -> Iterator[Any]:
    """The items of an argument that may itself be the mistake. A mapping gives pairs, and a table gives rows."""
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


def _ask_about_event(record: Any, event: Any, add_events: Callable[[Any, Any], None]) -> Optional[str]:
    try:
        add_events(record, [event])
    except MISTAKES:
        # An event with no date is always rejected, and the error reports any danger in its type.
        return _ask(lambda: record.append_event(_name_event(event), ''))
    return None


def make_stand_in(klass: Any, arguments: Iterable[Any]) -> Any:
    """An empty dispute or review to read the events with, if the real one could not be created."""
    for handle in arguments:
        with contextlib.suppress(GLib.Error):
            if klass is _raw.Dispute and isinstance(handle, _raw.Escalation):
                return klass.new_about(handle, 'stand-in', None, None, None)
            if klass is _raw.Review and isinstance(handle, _raw.Reviews):
                return klass.new(handle, 'stand-in', None)
    return None


def _has_advice(error: Exception) -> bool:
    return bool(_raw.Error.dup_danger(error) if isinstance(error, GLib.Error) else getattr(error, 'danger', None))


def _start_with(error: Exception, advice: Optional[str]) -> None:
    if advice is None:
        return
    if isinstance(error, GLib.Error):
        error.message = f'{advice}\n{error.message}'
    else:
        error.args = (f'{advice}\n{error}',)
        setattr(error, 'danger', advice)


def add_advice_for_call(error: Exception, arguments: Iterable[Any]) -> None:
    """For an argument that could not be converted, so that the library never saw the call."""
    for given in arguments:
        if isinstance(given, (_raw.Case, _raw.Proceeding, _raw.Journey)) and not _has_advice(error):
            _start_with(error, _ask(lambda: given.append_event('', '')))


def add_advice(error: Exception, record: Any, present: Any, facts: Any, events: Any,
               add_fact: Callable[[Any, Any, Any], None], add_events: Callable[[Any, Any], None]) -> None:
    """Gives `record` all the input that it accepts. If any reports danger, the error then starts with the advice."""
    if record is None or _has_advice(error):
        return
    answers = [(fact, True) if isinstance(fact, str) else fact for given in (present, facts) for fact in _list(given)]
    found = [_ask(lambda: add_fact(record, *answer)) for answer in answers]
    found += [_ask_about_event(record, event, add_events) for event in _list(events)]
    found.append(_ask(lambda: record.append_event('', '')))
    _start_with(error, next(filter(None, found), None))
