# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes the table of the subject handles' events, by trying each event on each handle.

Usage: handle_events.py [--check]

With --check it writes nothing, and fails if the page is out of date.
"""
import json
import pathlib
import sys
from typing import Any, Callable, Iterator, NamedTuple, Optional

import gi
gi.require_version('Safeguard', '1')
from gi.repository import GLib, Safeguard  # noqa: E402

PAGE = pathlib.Path(__file__).resolve().parents[1] / 'reference' / 'handle-events.md'
INTRODUCTION = '''# The events of the handles' older calls

Give these to `safeguard_record_append()`, with their keys in the payload as a JSON object. The event itself has
the date, the id and `by`. [Their page](older-calls.md) has examples, and [the event reference](events.md) gives the
meaning of most events and keys. Some keys matter only to a record's checklist or documents.

The table is for the national rules and the model arrangements. An area's packs can add events and clocks. Keys in
bold are required. A clock starts only if the facts call for it, and
[some need a record](subject-handles.md#where-a-handle-differs).

* A `Concern` also accepts each sign of harm, such as `neglect`. It and a `Journey` accept the events of a review's
  timescales too.
* A `Fund` takes `pounds` instead of `pence`, and any of its events can have a `note`.
* A `DecisionLog`'s events are the acts in the area's decision rights, such as `sign-off`. Each needs `matter`, and
  can have `about`.
* A `Workstream`'s events are the steps of its process, and its result gives the next ones.

| Input | Events | Keys | Clocks that it starts |
| --- | --- | --- | --- |
'''
NOTICE = '<!-- Written by ./run reference. Do not edit. -->'
EARLIER, DATE, LATER = '2026-11-02', '2026-11-04', '2026-11-05T12:00'
AREA = Safeguard.Area.open('england', now=LATER)
POLICY = AREA.find_policy(DATE)
GOVERNANCE = POLICY.governance
COMMON_KEYS = ('at', 'by', 'reason', 'time', 'note')
# A fund's record does not show these in its forms.
MORE_FUND_KEYS = ['id', 'by', 'reason', 'postings', 'shares']
HARM = ['child-died', 'abuse-or-neglect-known-or-suspected', 'in-area', 'looked-after']
SIGNS = ['significant-harm', 'goes-missing']
# No kind of record describes these inputs' keys. A star marks one that is required.
OWN_KEYS = {
    'Meeting': {'arrived': '*by', 'left': '*by'},
    'Vote': {'signed-off': '*by'},
    'Risk': {'raised': '', 'scored': 'score likelihood impact', 'escalated': '', 'closed': ''},
    'Attendance': {'held': '*present', 'not-held': '', 'planned': ''},
    'Assurance': {'requested': '*submission of', 'submitted': '*submission *for', 'evidenced': '*source',
                  'scrutinised': '*scrutiny', 'rated': '*expectation *rating',
                  'action-opened': '*expectation *action', 'action-closed': '*action'},
    'InformationLog': {'requested': '*about', 'answered': '*by *about', 'exemptions-considered': '*by *about',
                       'handed-over': '*item trail', 'agreed': '*item trail', 'retained': '*item trail'},
}
# The handle takes less than the record, or takes the same in another way.
NARROWER_KEYS = {('Concern', 'step-done'): '**`step`**, which must be `separate-from-accused`',
                 ('Concern', 'case-closed'): '', ('Concern', 'no-further-action'): '',
                 ('Dispute', 'raised'): '`priority`'}


class Handle(NamedTuple):
    make: Callable[[], Any]
    assess: Callable[[Any, str], Any]
    kind: Optional[str] = None  # of the record that has its events
    opening: Optional[str] = None  # the event that the others follow


HANDLES = {
    'Concern': Handle(lambda: Safeguard.Concern(POLICY.thresholds, present=SIGNS), POLICY.thresholds.assess_at,
                      'concern'),
    'Journey': Handle(lambda: Safeguard.Journey(POLICY.journeys, 'c-1'), POLICY.journeys.follow_at, 'concern'),
    'Incident': Handle(lambda: Safeguard.Incident(POLICY.reviews, present=HARM), POLICY.reviews.assess_at, 'incident'),
    'Review': Handle(lambda: Safeguard.Review.new(POLICY.reviews, 'r-1', None), POLICY.reviews.follow_at, 'incident'),
    'Dispute': Handle(lambda: Safeguard.Dispute(POLICY.escalation, 'd-1', 'between-partners', ['health', 'police']),
                      POLICY.escalation.assess_at, 'dispute', 'raised'),
    'Fund': Handle(lambda: Safeguard.Fund(POLICY.funding, 'f-1'),
                   lambda fund, at: POLICY.funding.assess_at(fund, '2026-27', at), 'fund'),
    'Meeting': Handle(lambda: Safeguard.Meeting(GOVERNANCE, 'executive', DATE), GOVERNANCE.assess_meeting_at),
    'Vote': Handle(lambda: Safeguard.Vote(GOVERNANCE, GOVERNANCE.decisions[0]),
                   lambda vote, _at: GOVERNANCE.assess_vote(vote)),
    'Risk': Handle(lambda: Safeguard.Risk(GOVERNANCE, 'r-1'), GOVERNANCE.assess_risk),
    'Attendance': Handle(lambda: Safeguard.Attendance(GOVERNANCE, 'executive', EARLIER, DATE),
                         GOVERNANCE.assess_attendance),
    'Assurance': Handle(lambda: Safeguard.Assurance(GOVERNANCE, 'a-1', EARLIER, DATE), GOVERNANCE.assess_assurance),
    'InformationLog': Handle(lambda: Safeguard.InformationLog(GOVERNANCE, 'i-1'), GOVERNANCE.assess_information),
}


def append(given: Any, event: str, *keys: str) -> Optional[str]:
    """Appends an event with any value for each key, and returns the code of any error."""
    payload = dict.fromkeys(keys, 'separate-from-accused')
    id, by = payload.pop('id', None), payload.pop('by', None)
    try:
        given.append(Safeguard.Event.new_full(event, DATE, id, None, by, json.dumps(payload)))
    except GLib.Error as error:
        return error.nick
    return None


def accepts(handle: Handle, event: str) -> bool:
    return append(handle.make(), event, 'step') != 'unknown-event'


def find_clocks(handle: Handle, event: str) -> list[str]:
    given = handle.make()
    if handle.opening not in (None, event):
        given.append_event(handle.opening, EARLIER)
    before = {(clock.id, clock.started_text) for clock in handle.assess(given, LATER).clocks}
    if append(given, event) is not None:
        return []
    return sorted({clock.id for clock in handle.assess(given, LATER).clocks
                   if (clock.started_text or '').startswith(DATE) and (clock.id, clock.started_text) not in before})


def name_keys(keys: list[str], required: list[str]) -> str:
    return ', '.join(f'**`{key}`**' if key in required else f'`{key}`' for key in keys)


def list_constants(kind: Optional[str]) -> set[str]:
    return {getattr(Safeguard, name) for name in dir(Safeguard) if name.startswith(f'{kind}_EVENT_'.upper())}


def name_fund_keys(handle: Handle, event: str, described: list[str]) -> str:
    keys = [key for key in described + MORE_FUND_KEYS if append(handle.make(), event, key) != 'unknown-key']
    required = [key for key in keys if append(handle.make(), event, *set(keys) - {key}) == 'missing-key']
    return name_keys([key for key in keys if key in required or key not in ('id', 'by', 'reason')], required)


def list_record_events(name: str, handle: Handle) -> Iterator[tuple[str, str]]:
    """The events of a kind of record that the handle accepts too, with their keys."""
    record, events = AREA.create(handle.kind), list_constants(handle.kind)
    if handle.kind == 'concern':
        events -= list_constants('incident') - {'referral-received', 'paused', 'resumed', 'step-done'}
    if name == 'Concern':
        events -= set(POLICY.thresholds.get_facts()) - {'seen-at-hospital', 'overdose', 'fgm-found'}
    for event in sorted(event for event in events if accepts(handle, event)):
        try:
            keys = [key for key in record.describe(event)['properties'] if key not in COMMON_KEYS]
        except GLib.Error:  # it is only in some areas
            continue
        named = name_fund_keys(handle, event, keys) if name == 'Fund' else name_keys(keys, [])
        yield event, NARROWER_KEYS.get((name, event), named)


def list_own_events(name: str, handle: Handle) -> Iterator[tuple[str, str]]:
    for event, keys in OWN_KEYS[name].items():
        if not accepts(handle, event):
            sys.exit(f'{name} does not accept {event}. Correct OWN_KEYS.')
        yield event, name_keys(keys.replace('*', '').split(), [key[1:] for key in keys.split() if key[0] == '*'])


def write() -> str:
    page = INTRODUCTION
    for name, handle in HANDLES.items():
        rows: dict[tuple[str, str], list[str]] = {}
        for event, keys in (list_record_events if handle.kind else list_own_events)(name, handle):
            rows.setdefault((keys, name_keys(find_clocks(handle, event), [])), []).append(event)
        for (keys, clocks), events in rows.items():
            page += f'| `{name}` | {name_keys(events, [])} | {keys} | {clocks} |\n'
    return f'{page}\n{NOTICE}\n'


if __name__ == '__main__':
    if '--check' not in sys.argv:
        PAGE.write_text(write(), encoding='utf-8')
    elif PAGE.read_text(encoding='utf-8') != write():
        sys.exit(f'{PAGE} is out of date. Run: ./run reference')
