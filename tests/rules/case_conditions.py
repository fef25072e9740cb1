# SPDX-License-Identifier: LGPL-2.1-or-later
"""Turns a condition in england-casework.yaml into entries that try each of its parts.

The entries only need to be likely to meet the condition, because the snapshot records whatever the library answers.
"""
import collections
from typing import NamedTuple

from library import as_list

# Every alternative of a term or state is tried under this many of the rules that use it. Others try only the first.
MAX_USES = 3
MAX_DEPTH = 3
NOTE = 'note text=He_said_that_his_father_punched_him_last_night.'
SIGNS = {'early-help': 'observed indicators=housing/cramped', 'need': 'facts significant-welfare-concern',
         'possible-harm': 'facts neglect', 'suspected-harm': 'facts sexual-abuse',
         'significant-harm': 'facts significant-harm', 'none': 'facts needs-met'}
VALUES = {'approved-by': 'team_manager', 'reason': 'Agreed', 'by': 'teacher', 'covers': 'REPORT', 'lives': 'elsewhere',
          'record-keeper': 'nurse', 'reporter': 'teacher', 'date-of-birth': '2025-03-01', 'until': '2025-03-09',
          'expected-birth': '2025-05-20', 'placement-type': 'other', 'legal-status': 'no-order',
          'not-held': 'child-seen'}
# The library's own words: those about the entry, those about the report, and those that earlier moves bring about.
ENTRY_WORDS = {'named': 'covers=REPORT', 'by-social-care': 'by=social_worker', 'by-family': 'by=parent',
               'consent-refused': 'referral-details consent=refused', 'not-repeated': 'happened-again=no',
               'approver-ignored': 'approved-by=TBC reason=Agreed',
               'keeper-changed': 'record-keeper=teacher', 'revised': 'significant-harm=no likely-significant-harm=no'}
REPORT_WORDS = {'from-note': NOTE, 'unchecked': NOTE, 'emergency': 'facts immediate-danger',
                'urgent': 'facts significant-harm', 'from-judgement': 'judgement duty=section-47 by=social_worker'}
EARLIER_WORDS = {'is-closed': 'no-further-action', 'warned': 'facts sexual-abuse', 'overdue': 'wait 90',
                 'drifted': 'wait 90', 'drifting': 'wait 90', 'from-public': 'facts record-keeper=public'}


class Attempt(NamedTuple):
    """Moves before a task starts, the report that starts it, later moves, and the words of one last entry."""
    early: tuple = ()
    report: tuple = ()
    later: tuple = ()
    entry: tuple = ()
    fallback: tuple = ()  # The event to use if `entry` names none.

    def plus(self, other):
        return Attempt(*(ours + tuple(part for part in theirs if part not in ours)
                         for ours, theirs in zip(self, other)))

    @property
    def moves(self):
        words = self.entry + self.fallback
        return (*self.early, *self.later, *self.report, *[' '.join(words)] * bool(words))


def entry(words):
    return [Attempt(entry=tuple(words.split()))]


def later(*moves):
    return [Attempt(later=moves)]


def repeat(moves, count):
    return (('wait 1', *moves) * count)[1:]


class Planner:
    """`openings` has the shortest histories that start each step. The first attempt at a condition is the plainest."""

    def __init__(self, rules, openings):
        self.rules, self.openings, self.uses, self.named = rules, openings, collections.Counter(), set()
        self.terms, self.states = (rules[part] | rules['for-advice'][part] for part in ('terms', 'states'))

    def finish_rule(self):
        """Returns the terms and states whose alternatives were tried for this rule."""
        named, self.named = self.named, set()
        self.uses.update(named)
        return named

    def any(self, conditions, path=(), varies=True):
        conditions = as_list(conditions)[:None if varies else 1]
        return [attempt for one in conditions for attempt in self.one(one, path, varies)] or [Attempt()]

    def all(self, conditions, path, varies):
        """Varies one part at a time, and also leaves each part out."""
        parts, found = [self.one(one, path, varies) for one in conditions], {}
        for varied, attempts in enumerate(parts):
            for attempt in attempts + [Attempt()] * varies:
                whole = Attempt()
                for index, part in enumerate(parts):
                    whole = whole.plus(attempt if index == varied else part[0])
                found[whole] = None
        return list(found)

    def enter(self, name, path, varies):
        varies = varies and len(path) < MAX_DEPTH and self.uses[name] < MAX_USES
        if varies:
            self.named.add(name)
        return (*path, name), varies

    def state(self, name, path, varies):
        rule, (path, varies) = self.states[name], self.enter(name, path, varies)
        count = rule.get('at-least', 1)
        starts = [attempt.moves for attempt in self.any(rule.get('from'), path, varies)]
        histories = [repeat(moves, count) for moves in starts]
        if varies:
            histories += [histories[0] + end.moves for end in self.any(rule.get('until'), path)]
            histories += [repeat(starts[0], count - 1)]
            histories += [(*starts[0], f'wait {round(30.4 * months) + days}', *repeat(starts[0], count - 1))
                          for months in as_list(rule.get('months')) for days in (-5, 5)]
        return [Attempt(later=moves) for moves in histories]

    def stage(self, key, name, path):
        rule, path = self.rules['stages'][name], (*path, f'stage {name}')
        opening = self.any(rule.get('opens'), path, False)[0]
        if key == 'opened':
            return [opening]
        if key == 'closed':
            closing = self.any(rule.get('closes'), path, False)[0]
            return [Attempt(later=opening.moves, fallback=closing.entry)]
        return later(*opening.moves, *['wait 20'] * (key == 'lapsed'))

    def word(self, word, path, varies):
        if word in self.terms and word not in path:
            return self.any(self.terms[word], *self.enter(word, path, varies))
        if word == 'considered':
            return [Attempt(), *[Attempt(later=('facts domestic-abuse',), entry=('covers=REPORT',))] * varies]
        if word in REPORT_WORDS:
            return [Attempt(report=(REPORT_WORDS[word],))]
        return later(EARLIER_WORDS[word]) if word in EARLIER_WORDS else entry(ENTRY_WORDS.get(word, word))

    def one(self, condition, path, varies):
        if isinstance(condition, str):
            return self.word(condition, path, varies)
        if isinstance(condition, list):
            return self.all(condition, path, varies)
        if len(condition) > 1:
            return self.all([{key: value} for key, value in condition.items()], path, varies)
        [(key, value)] = condition.items()
        match key:
            case 'any' | 'all':
                return getattr(self, key)(value, path, varies)
            case 'observed':
                return entry(f'observed indicators={value}')
            case 'has-sign':
                return [Attempt(report=(f'observed indicators={value}' if '/' in value else f'facts {value}',))]
            case 'none' | 'not':
                return [Attempt(), *(self.any(value if key == 'none' else [value], path) if varies else ())]
            case 'is':
                return later() if value in path else self.state(value, path, varies)
            case 'in' | 'opened' | 'closed' | 'lapsed':
                return later() if f'stage {value}' in path else self.stage(key, value, path)
            case 'started-with':
                return [Attempt(early=attempt.moves) for attempt in self.one(value, path, varies)]
            case 'open' | 'started' | 'awaits' | 'asks' | 'task' | 'done' | 'ended' | 'completed' | 'missed':
                ending = {'done': [f'tick {value}'], 'completed': [f'tick {value}'], 'missed': ['wait 90']}
                return later(*self.openings.get(value, [()])[0], *ending.get(key, ()))
            case 'level':
                return [Attempt(report=(SIGNS[value],))]
            case 'reports' | 'unanswered':
                return later(SIGNS[value])
            case 'kind' | 'only':
                signs = [sign for sign in self.rules['kinds'][value]['signs'] if '*' not in sign]
                return [Attempt(report=tuple(signs[:1]))]
            case 'age':
                ages = [age for side, limit in value.items()
                        for age in ((limit, abs(limit - 1)) if side == 'at-least' else (limit - 1, limit))]
                return [Attempt(early=(f'facts age={age}',)) for age in (ages if varies else ages[:1])]
            case 'type' | 'blocked':
                return entry(value)
            case 'gives' | 'denied':
                return entry(f'{value}={VALUES.get(value, "no")}')
        return entry(f'{key}={value}')
