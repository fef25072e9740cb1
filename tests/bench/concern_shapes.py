# SPDX-License-Identifier: LGPL-2.1-or-later
"""Concerns that repeat a few entries, in ways that could make each entry cost more than the last."""
from __future__ import annotations

import random
from collections.abc import Callable, Iterator
from typing import Any

Event = dict[str, Any]
Cycle = Callable[[int], list[Event]]

SIGNS = ['self-harm', 'exploitation', 'goes-missing', 'domestic-abuse']
NO = dict.fromkeys(['immediate-danger', 'abuse', 'sexual-abuse', 'radicalisation', *SIGNS], 'no')
NEGLECT = {**NO, 'neglect': 'yes'}


def form(answers: dict[str, str]) -> Event:
    return {'type': 'facts', **answers}


def events(*types: str) -> list[Event]:
    return [{'type': name} for name in types]


def leave_out(answers: dict[str, str], number: int) -> dict[str, str]:
    return {name: answer for name, answer in answers.items() if name != list(NO)[number % len(NO)]}


def add_blanks(answers: dict[str, str], number: int) -> dict[str, str]:
    dice = random.Random(number)
    return {name: 'unknown' if name in NO and dice.random() < 0.1 else answer for name, answer in answers.items()}


COUNCIL = [form({'record-keeper': 'social-worker'})]
SCHOOL = [form({'record-keeper': 'safeguarding-lead'})]
PLAN = [*COUNCIL, *events('neglect', 'referral-received', 'referral-decided', 'strategy-discussion',
                          'section-47-enquiry-completed', 'assessment-completed', 'initial-conference-held')]
POLICE_REPORT = form({'reporter': 'police-officer', 'domestic-abuse': 'yes'})

# The first entries of each shape, and its cycle.
SHAPES: dict[str, tuple[list[Event], Cycle]] = {
    'same-form': (PLAN, lambda _: [form(NEGLECT)]),
    'different-signs': (PLAN, lambda number: [form({**NO, SIGNS[number % len(SIGNS)]: 'yes'})]),
    'questions-left-out': (PLAN, lambda number: [form(leave_out(NEGLECT, number))]),
    'changing-blanks': (PLAN, lambda number: [form(add_blanks(NEGLECT, number))]),
    'no-and-unknown': (SCHOOL, lambda _: [form(NEGLECT), form({**NEGLECT, 'exploitation': 'unknown'})]),
    'police-reports': (PLAN, lambda _: [form(NEGLECT), POLICE_REPORT]),
    'school-and-police': (SCHOOL, lambda _: [form(NEGLECT), POLICE_REPORT]),
    'need-taken-back': (COUNCIL, lambda _: [form({'young-carer': 'yes'}), form({'young-carer': 'no'})]),
    'referred-again': (COUNCIL, lambda _: events('neglect', 'referral-received', 'case-closed')),
    'closed-with-abuse': (COUNCIL, lambda _: events('abuse', 'referral-received', 'case-closed')),
    'danger-ended': (PLAN, lambda _: events('immediate-danger', 'immediate-danger-ended')),
    'unanswered-abuse': (COUNCIL, lambda _: events('abuse', 'child-seen')),
    'named-referrals': (COUNCIL, lambda number: [{'type': 'referral-received', 'strand': f'R{number}'}])}


def list_events(shape: tuple[list[Event], Cycle], size: int, n_days: int) -> Iterator[tuple[int, Event]]:
    """The first entries and at least `size` more, each with its number of days from the start."""
    first, cycle = shape
    n_cycles = -(-size // len(cycle(0)))
    yield from ((0, event) for event in first)
    for number in range(n_cycles):
        yield from ((1 + number * n_days // n_cycles, event) for event in cycle(number))
