# SPDX-License-Identifier: LGPL-2.1-or-later
"""The standing orders hold in any meeting."""
from __future__ import annotations

from dataclasses import replace

from history import DAY, Entry, History, OPEN, PARTNERS
from invariants import Faults, SKIPPED, invariant


def list_tasks(history: History) -> set[str]:
    return {item.id for item in history.result.checklist if item.state in OPEN}


def is_quorate(history: History) -> bool:
    return bool(history.result.meeting) and history.result.meeting.quorate == 'yes'


@invariant('meeting')
def typing_up_later_changes_nothing(history: History) -> Faults:
    minuted = ('attended', 'arrived', 'left', 'item', 'vote', 'decision', 'discussion', 'action-agreed')
    if not history.entries or history.entries[0].act != 'opened' or \
            any(entry.fields.get('at') != str(history.today) or entry.act == 'correct' for entry in history.entries):
        yield SKIPPED
        return
    prompt = history.later(3)
    late = replace(prompt, entries=tuple(
        Entry(entry.id, entry.act,
              {key: value for key, value in entry.fields.items() if key != 'at' or entry.act not in minuted},
              prompt.today) for entry in history.entries))
    if late.documents['minutes'] != prompt.documents['minutes'] or list_tasks(late) != list_tasks(prompt):
        yield 'minutes', late.text


@invariant('meeting')
def a_late_arrival_never_loses_the_quorum(history: History) -> Faults:
    has_moved = any(event['type'] in ('arrived', 'left') for event in history.events)
    late = history.try_add('arrived', {'by': 'Partner 2', 'time': '09:10'}) if is_quorate(history) else None
    if has_moved or not late:
        yield SKIPPED
    elif not is_quorate(late):
        yield 'quorum', late.result.summary.headline


@invariant('meeting')
def an_agreed_motion_is_not_referred(history: History) -> Faults:
    budgets = [event['id'] for event in history.events
               if event['type'] == 'vote' and event['decision'] == 'approve-budget']
    if not budgets or any('item' in event for event in history.events if event['id'] in budgets):
        yield SKIPPED
        return
    reply = {'decision': 'approve-budget', 'at': str(history.today + 4 * DAY), **dict.fromkeys(PARTNERS, 'yes')}
    agreed = history.later(4).add('vote', reply)
    if left := list_tasks(agreed) & {f'refer-decision/{id}' for id in budgets}:
        yield 'referral', str(left)
