# SPDX-License-Identifier: LGPL-2.1-or-later
"""record-growth.py [SIZE [KIND[:SHAPE]...]]: the cost of a record of SIZE entries, and of one a tenth as long.

Each figure is followed by its multiple of the shorter record's, so 10 is linear. SIZE 0 means each kind's limit.
Finding the next change takes more evaluations the further off it is, so its multiple also depends on the dates.
"""
from __future__ import annotations

import gc
import itertools
import multiprocessing
import random
import resource
import sys
import time
from collections.abc import Callable, Iterator
from datetime import date
from pathlib import Path
from typing import Any

from concern_shapes import SHAPES, list_events

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / 'walk'))
import safeguard  # noqa: E402
from history import DAY, Entry, History, Json, KINDS, MovingArea, PARTNERS, SETTINGS, area_of  # noqa: E402
from user import NOTES, NOTIFIABLE, fill  # noqa: E402

LIMITS = {'fund': 1_000_000, 'audit': 100_000, 'no-and-unknown': 2000, 'changing-blanks': 1500}  # by kind or shape
FIRST_DAY, DAYS = date(2026, 10, 1), 700
EPISODES = {
    'concern': ('note', 'observed', 'judgement', 'referral-received', 'strategy-discussion', 'facts',
                'judgement', 'initial-conference-held', 'child-protection-plan-began', 'case-closed'),
    'incident': ('rapid-review-sent', 'local-review-decided', 'put-on-hold', 'panel-answered', 'no-review-decided',
                 'review-closed', 'reopened'),
    'fund': ('pledged', 'received', 'case-submitted', 'committed', 'paid', 'released', 'reserved', 'waived',
             'reserve-added', 'reserve-drawn', 'spent'),
    'dispute': ('responded', 'escalated', 'resolved', 'reopened')}


def long_record(kind: str, size: int) -> list[tuple[str, Json]]:
    """A record with `size` of whatever this kind of record has many of."""
    names = [f'School {number}' for number in range(size)]
    if kind == 'concern':
        return [('note', {'text': NOTES[1]}), ('facts', {'neglect': 'yes'}),
                ('observed', {'indicators': ['adult-disability/care-often-missed']}),
                ('judgement', {'level': 2, 'by': 'teacher', 'reason': 'Seen'})] * size
    if kind == 'incident':
        return [('authority-aware', {}), ('facts', NOTIFIABLE), ('notification-sent', {}),
                ('information-requested', {'agencies': names}),
                *(('information-received', {'by': name}) for name in names),
                *(('action-agreed', {'action': f'A{n}', 'what': 'Brief staff', 'due': '2027-03-01'})
                  for n in range(size))]
    if kind == 'dispute':
        return [('raised', {'kind': 'between-practitioners'}), *(('responded', {'response': 'Noted'}) for _ in names)]
    if kind == 'meeting':
        names = names[:size // 10]  # A meeting has at most 1,000 people.
        vote = {'decision': 'decision', **dict.fromkeys(PARTNERS, 'yes')}
        return [('opened', {'body': 'executive', 'at': f'{FIRST_DAY}T09:00'}),
                *(('attended', {'person': name, 'agency': PARTNERS[n % 3]}) for n, name in enumerate(names)),
                *((act, {**fields, 'at': f'{FIRST_DAY}T10:{n // 60:02}:{n % 60:02}'}) for n, name in enumerate(names)
                  for act, fields in (('item', {'item': name}), ('vote', vote), ('left', {'by': name}))),
                *[('vote', {**vote, 'at': f'{FIRST_DAY}T09:30'})] * (size - size // 10)]
    if kind == 'partnership':
        return [event for n, name in enumerate(names) for event in (
            ('appointed', {'post': 'partnership-chair', 'person': name}),
            ('organisation-joined', {'organisation': name, 'agency': 'health', 'succeeds': names[n - 1] * (n % 2),
                                     'at': str(FIRST_DAY - (1 - n % 2) * DAY)}))]
    if kind == 'risk':
        return [('raised', {'what': 'Vacancies'}), *(('scored', {'score': 4}) for _ in names)]
    if kind == 'process':
        return [('opened', {'process': 'allegation'}),
                *(('action-agreed', {'action': f'A{n}', 'what': 'Brief staff'}) for n in range(size))]
    if kind == 'fund':
        return [('spent', {'heading': 'training', 'pence': 1000 + number}) for number in range(size)]
    return [('opened', {'under': 'section-175'}), ('return-requested', {'agencies': names[::100]}),
            *(('return-received', {'by': names[n - n % 100]}) for n in range(size))]


def make_fund_fields(act: str, latest: dict[str, str]) -> Json:
    """Later entries use part of each pledge, commitment and reserve. `latest` has the last id of each type."""
    side = ({'from': 'police'} if act in ('pledged', 'received', 'waived')
            else {'commitment': latest['committed']} if act in ('paid', 'released')
            else {'reserve': 'review-reserve'} if act in ('reserve-added', 'reserve-drawn')
            else {'heading': 'training'})
    return {'pence': 900 if act in ('pledged', 'committed', 'reserve-added') else 400, **side}


def make_entries(kind: str, shape: str, size: int) -> Iterator[Entry]:
    """'long' repeats a few types of event, 'episodes' closes and reopens a case, and 'mixed' uses every type.

    The last two have corrections, retractions, late entries and finished steps. The library rejects some entries.
    A concern also has the shapes in concern_shapes.py.
    """
    if shape in SHAPES:
        for number, (days, event) in enumerate(list_events(SHAPES[shape], size, DAYS)):
            fields = {name: value for name, value in event.items() if name != 'type'}
            yield Entry(f'w{number}', event['type'], fields, FIRST_DAY + days * DAY)
        return
    if shape == 'long':
        per_name = len(long_record(kind, 300)) // 300
        for number, (act, fields) in enumerate(long_record(kind, size // per_name + 1)):
            yield Entry(f'w{number}', act, fields, FIRST_DAY)
        return
    rng = random.Random(1)
    start = History(SETTINGS[0], kind, FIRST_DAY)
    for act, fields in long_record(kind, 1):
        start = start.add(act, fields)
    yield from start.entries
    record = start.record
    types = record.list_event_types() if shape == 'mixed' else EPISODES[kind]
    types = [act for act in types if act != 'opened']  # This happens once.
    schemas = {act: record.describe(act) for act in types}
    steps = [item.id.split('@')[0] for item in start.result.checklist] or ['none']
    acts = itertools.cycle(types)
    latest: dict[str, str] = {}
    for number in itertools.count(10):
        today = FIRST_DAY + (0 if kind == 'meeting' else min(DAYS, number * DAYS // size)) * DAY
        recent, chance = f'w{max(10, number - rng.randint(1, 20))}', rng.random()
        if chance < 0.08:
            change = {'pence': rng.randint(1, 900)} if kind == 'fund' else {'recorded-by': 'clerk'}
            yield Entry(recent, 'correct' if chance < 0.06 else 'retract', change, today)
        elif chance < 0.13:
            yield Entry(f'w{number}', 'step-done', {'step': f'{rng.choice(steps)}@{recent}'}, today)
        else:
            act = rng.choice(types) if shape == 'mixed' else next(acts)
            fields = fill(schemas[act], today, rng, 1 if act == 'observed' else 0.2)
            for name in fields.keys() & {'action', 'person', 'item', 'organisation', 'succeeds'}:
                fields[name] += f'-{number // 100}'
            if act == 'judgement' and kind == 'concern':
                fields = {'level': rng.randint(1, 4), 'by': 'teacher', 'reason': 'Seen'}
            if (kind, shape) == ('fund', 'episodes'):
                fields = make_fund_fields(act, latest)
            if act == 'period-locked':
                fields['period'] = '2025-26'  # Locking the current year would reject most entries.
            latest[act] = f'w{number}'
            fields['at'] = str(max(FIRST_DAY, today - (3 if chance > 0.95 else 0) * DAY))
            yield Entry(f'w{number}', act, fields, today)


def enter(kind: str, shape: str, size: int) -> tuple[str, float]:
    """The stored record, and the processor time to enter it."""
    record, seconds, count = area_of(SETTINGS[0]).create(kind, 'R1'), 0.0, 0
    for entry in itertools.islice(make_entries(kind, shape, size), size * 10):
        start = time.process_time()
        try:
            entry.apply(record, SETTINGS[0])
        except safeguard.Error:
            if shape == 'long' or shape in SHAPES:
                raise
            continue
        finally:
            seconds += time.process_time() - start
        count += 1
        if count == size:
            return record.to_json(), seconds
    raise RuntimeError(f'only {count} entries were accepted')


def measure(kind: str, shape: str, size: int) -> dict[str, float]:
    stored, adding = enter(kind, shape, size - 1)  # Leaves room for a transfer, or an event to erase.
    area, figures = area_of(SETTINGS[0]), {'add': adding}

    def timed(name: str, call: Callable[[], Any]) -> Any:
        gc.collect()  # Otherwise one call pays for collecting the objects of the others.
        start = time.process_time()
        answer = call()
        figures[name] = time.process_time() - start
        return answer

    def timed_if_allowed(name: str, call: Callable[[], Any]) -> None:
        try:
            timed(name, call)
        except safeguard.Error as error:
            if error.code not in ('too-large', 'too-many-nodes'):
                raise
            print(f'{kind}:{shape} {size}: {name} not measured, because its input is over a limit ({error.code})')

    MovingArea.today += DAY
    record = timed('load', lambda: area.load(stored))
    result = timed('evaluate', record.evaluate)
    timed('screen', lambda: (str(result.summary), result.checklist, result.next_steps, result.due))
    timed('JSON', result.to_json)
    figures['MB'] = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024
    brief = timed('brief', result.to_brief_json)
    timed('next change', lambda: result.next_change)
    later = record.evaluate(at=MovingArea.today + 200 * DAY)
    timed_if_allowed('changes', lambda: later.changes_since(brief))
    if shape == 'long':
        events = [{'type': entry.act, 'at': str(entry.entered), **entry.fields}
                  for entry in itertools.islice(make_entries(kind, shape, size), size)]
        timed_if_allowed('import', lambda: area.import_record(kind, events))
    if kind == 'concern':
        timed('transfer', lambda: area_of(SETTINGS[2]).transfer(record).evaluate())
    spare = record.add('step-done', step='none')
    timed('erase one', lambda: record.erase(spare, 'Wrong record'))
    return figures


def compare(kind: str, shape: str, size: int) -> None:
    measure(kind, shape, 20)  # Loads the rules.
    small, large = measure(kind, shape, size // 10), measure(kind, shape, size)
    print(f'{kind}:{shape} {size}:',
          ', '.join(f'{name} {value:.2f} ({value / small[name]:.0f})' for name, value in large.items()), flush=True)


def main() -> int:
    size, failures = int(sys.argv[1]) if sys.argv[1:] else 0, 0
    for kind, _, shape in (name.partition(':') for name in sys.argv[2:] or KINDS):
        limit = LIMITS.get(kind, 10_000)
        shapes = ['long', 'mixed'] + ['episodes'] * (kind in EPISODES) + list(SHAPES) * (kind == 'concern')
        for one in [shape] if shape else shapes:
            # A process of its own has its own peak of memory.
            process = multiprocessing.Process(target=compare, args=(kind, one, size or LIMITS.get(one, limit)))
            process.start()
            process.join()
            failures += process.exitcode != 0
    return failures


if __name__ == '__main__':
    sys.exit(main())
