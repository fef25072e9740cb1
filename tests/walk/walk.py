# SPDX-License-Identifier: LGPL-2.1-or-later
"""Acts as a user of the Area API, and checks what any user would assume.

The user follows `next_steps` and the checklist, and fills in each form from its JSON Schema. In half of the walks, some
events are entered late, repeated, corrected or retracted. Each invariant is a function of one history, so a history
that breaks it can be shrunk.

    walk.py                          check everything
    walk.py --only diary --shrink 3  print the shortest histories for the invariants with "diary" in their names
    walk.py --summaries 60           print random summaries, for a person to read

The same seed gives the same walks.
"""
from __future__ import annotations

import argparse
import importlib
import itertools
import math
import random
import re
import sys
from dataclasses import replace
from typing import Iterator

from history import History, KINDS, LIMITS, SETTINGS, UNREAD
from invariants import INVARIANTS, Invariant, is_valid
from user import walk


def simpler(history: History) -> Iterator[History]:
    """Leaves out an entry or a field. The first entry stays, because it starts the process."""
    entries = history.entries
    for index in reversed(range(1, len(entries))):
        yield replace(history, entries=entries[:index] + entries[index + 1:])
    for index, entry in enumerate(entries):
        for name in sorted(entry.fields.keys() - {'at'}):
            shorter = replace(entry, fields={key: value for key, value in entry.fields.items() if key != name})
            yield replace(history, entries=(*entries[:index], shorter, *entries[index + 1:]))


def shrink(rule: Invariant, label: str, history: History) -> History:
    skipped = 0  # Changes that failed once are not tried again.
    while other := next(itertools.islice(simpler(history), skipped, None), None):
        if is_valid(other) and label in rule.faults(other):
            history = other
        else:
            skipped += 1
    return history


def report(rule: Invariant, shown: int, shrunk: int) -> None:
    rates = ', '.join(f'{kind} {count}/{rule.tried[kind]}' for kind, count in rule.broken.items() if count)
    print(f'FAILS {rule.name}: {rates}' if rates else f'holds {rule.name} ({sum(rule.tried.values())} tried)')
    commonest = sorted(rule.examples.items(), key=lambda pair: -len(pair[1]))
    for index, ((kind, label), histories) in enumerate(commonest[:max(shown, shrunk)]):
        print(f'    {len(histories)} x {kind}: {label}')
        if index < shrunk:
            history = min(histories, key=lambda history: len(history.entries))
            if rule.share >= 0.1:
                history = shrink(rule, label, history)
            for line in f'{history}\n=> {rule.faults(history).get(label)}'.splitlines():
                print(f'        {line}')


def sample(seed: int, kinds: list[str], walks: int) -> Iterator[History]:
    """The end of each walk, and two earlier points."""
    for kind in kinds:
        for number in range(math.ceil(walks * {'concern': 2, 'dispute': 1.5, 'incident': 0.5}.get(kind, 1))):
            rng = random.Random(f'{seed} {kind} {number}')
            setting = SETTINGS[(number + 5 * (seed - 1)) % len(SETTINGS)]
            if kind == 'dispute' and number >= walks:
                setting = LIMITS
            if kind == 'concern' and number == walks and seed % 3 == 0:
                setting = UNREAD
            seen = [history for history in walk(setting, kind, rng) if history.entries]
            for history in rng.sample(seen[:-1], min(2, len(seen[:-1]))) + seen[-1:]:
                yield history.later(rng.choice((0, 0, 1, 8)))


def pick_evenly(histories: list[History], count: int, rng: random.Random) -> list[History]:
    """Takes from each kind in turn, and never repeats a sequence of events."""
    kinds: dict[str, dict[str, History]] = {}
    for history in rng.sample(histories, len(histories)):
        kinds.setdefault(history.kind, {}).setdefault(repr(history.entries), history)
    rounds = itertools.zip_longest(*(distinct.values() for distinct in kinds.values()))
    return [history for picked in rounds for history in picked if history is not None][:count]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('--seed', type=int, nargs='+', default=[1])
    parser.add_argument('--walks', type=int, default=16,
                        help='walks for each kind: concerns get double, disputes half as many again, incidents half')
    parser.add_argument('--kind', choices=KINDS, action='append')
    parser.add_argument('--only', default='', metavar='PATTERN', help='check the invariants whose names match')
    parser.add_argument('--show', type=int, default=3, metavar='N', help='list N kinds of fault for each invariant')
    parser.add_argument('--shrink', type=int, default=0, metavar='N', help='give the shortest history for N of them')
    parser.add_argument('--summaries', type=int, default=0, metavar='N', help='only print N random summaries')
    options = parser.parse_args()
    histories = (history for seed in options.seed
                 for history in sample(seed, options.kind or list(KINDS), options.walks))
    if options.summaries:
        for history in pick_evenly(list(histories), options.summaries, random.Random(options.seed[0])):
            print(f'{history}\n\n{history.text}')
        return 0
    for subject in ('checklist', 'forms', 'histories', 'meetings', 'pictures', 'views'):
        importlib.import_module(f'about_{subject}')
    rules = [rule for rule in INVARIANTS if re.search(options.only, rule.name)]
    for history in histories:
        draw = random.Random(str(history)).random()
        for rule in rules:
            if history.kind in rule.kinds and (draw < rule.share or not rule.tried[history.kind]):
                rule.test(history)
    rules = [rule for rule in rules if rule.tried]
    for rule in rules:
        report(rule, options.show, options.shrink)
    held = sum(not rule.examples for rule in rules)
    print(f'{held} of {len(rules)} invariants hold')
    return int(held < len(rules))


if __name__ == '__main__':
    sys.exit(main())
