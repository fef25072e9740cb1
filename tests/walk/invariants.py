# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the invariants share. Each yields a label for the kind of fault, and the details."""
from __future__ import annotations

import collections
import re
from dataclasses import dataclass, field
from datetime import date
from typing import Any, Callable, Iterator

import safeguard
from history import History, KINDS
from user import fill_to_complete

Faults = Iterator[tuple[str, str]]
Check = Callable[[History], Faults]
REPORTS = ('facts', 'note', 'note-reviewed', 'judgement', 'significant-harm-suspected', 'at-risk', 'immediate-risk',
           'observed')
# In a concern, these events are reports too.
SIGN_EVENTS = ('went-missing', 'child-death-known', 'allegation-known', 'fgm-found',
               *safeguard.Area.open('kent').create('concern').describe('facts')['properties'])
SKIPPED = ('skipped', 'the invariant does not apply to this history')


@dataclass
class Invariant:
    check: Check
    kinds: tuple[str, ...]
    share: float
    tried: collections.Counter[str] = field(default_factory=collections.Counter)
    broken: collections.Counter[str] = field(default_factory=collections.Counter)
    examples: dict[tuple[str, str], list[History]] = field(default_factory=dict)

    @property
    def name(self) -> str:
        return self.check.__name__.replace('_', ' ')

    def faults(self, history: History) -> dict[str, str]:
        try:
            return dict(self.check(history))
        except safeguard.Error as error:
            return {f'error {error.code}': str(error)}

    def test(self, history: History) -> None:
        faults = self.faults(history)
        if SKIPPED in faults.items():
            return
        self.tried[history.kind] += 1
        self.broken[history.kind] += bool(faults)
        for label in faults:
            self.examples.setdefault((history.kind, label), []).append(history)


INVARIANTS: list[Invariant] = []


def invariant(*kinds: str, share: float = 1.0) -> Callable[[Check], Check]:
    """Registers a check. A slow one runs on only a share of the histories, or once for each kind if the share is 0."""
    def register(check: Check) -> Check:
        INVARIANTS.append(Invariant(check, kinds or KINDS, share))
        return check
    return register


def is_valid(history: History) -> bool:
    try:
        return bool(history.stored)
    except safeguard.Error:
        return False


def short_date(day: date) -> str:
    return f'{day.day} {day:%b %Y}'


def without_numbers(text: str) -> str:
    return re.sub(r'\w{3} \d+ \w{3} \d{4}|\d[\d,.]*', 'N', text)[:70]


def duties(history: History) -> list[Any]:
    return [clock for clock in history.result.due if clock.kind == 'duty' and clock.due]


def is_national(clock: Any) -> bool:
    return clock.edition.startswith('england')


def is_forecast(history: History, step: Any) -> bool:
    """Whether a step's date depends on something that has not happened, such as a referral."""
    is_referred = history.kind != 'concern' or any(event['type'] == 'referral-received' for event in history.events)
    return bool(re.search(' if (?!not already)', step.by)) or not (is_referred or re.search('FGM|LADO', step.act))


def differences(one: History, other: History) -> Faults:
    if changed := one.position() ^ other.position():
        yield ' '.join(max(changed)[:2]), \
            f'{sorted(changed & one.position())} became {sorted(changed & other.position())}'


def after_each_step(history: History) -> Iterator[tuple[Any, History]]:
    for step in history.result.next_steps:
        if after := history.try_add(step.act, fill_to_complete(history, step.schema)):
            yield step, after
