# SPDX-License-Identifier: LGPL-2.1-or-later
"""Times updates at two sizes, beside loading and evaluating the same records. Run it in `./run shell`."""
import datetime
import time

import safeguard

AREA = safeguard.Area.open('rutland', now='2026-12-01')
OPENED = {'type': 'opened', 'body': 'executive'}


def make(kind, id, events, start=0, days=0):
    first = datetime.date(2026, 1, 1)
    return AREA.import_record(kind, [{**event, 'at': first + datetime.timedelta(start + n * days // len(events))}
                                     for n, event in enumerate(events)], id)


def concerns(size, n_rounds=10):
    types = ['went-missing', 'child-found-or-returned', 'immediate-danger-ended'] + ['neglect', 'child-seen'] * size
    events = [{'type': 'facts', 'record-keeper': 'social-worker'}]
    events += [{'type': type} for type in types[:size // n_rounds] * n_rounds]
    return [make('concern', id, events, days=300) for id in 'AB']


def agree(size):
    return [{'type': 'action-agreed', 'action': f'A{n}', 'what': 'Write the plan'} for n in range(size)]


def review(id, size):
    return [{'type': 'action-reviewed', 'meeting': id, 'action': f'A{n}', 'status': 'completed'} for n in range(size)]


def actions(size):
    return [make('meeting', 'A', [OPENED, *agree(size)]), make('meeting', 'B', [OPENED, *review('A', size)], 30)]


def meetings(size):
    return [make('meeting', f'M{n}', [OPENED, *agree(5), *review(f'M{n - 1}', 5)], n) for n in range(size // 10)]


def measure(job, records):
    times = []
    for _ in range(3):
        start = time.process_time()
        job(*[AREA.load(record.to_json()) for record in records])
        times.append(time.process_time() - start)
    return min(times)


for name, build, job in (('same child', concerns, lambda one, other: one.update_from(other, 'same-child')),
                         ('same child, with many endings', lambda size: concerns(size, size // 5),
                          lambda one, other: one.update_from(other, 'same-child')),
                         ('sibling', concerns, lambda one, other: one.update_from(other, 'sibling')),
                         ('progress', actions, lambda one, other: one.update_from(other)),
                         ("actions' words", actions, lambda one, other: other.update_from(one)),
                         ('the year', meetings, lambda *records: AREA.year(list(records)).table('actions'))):
    sizes = build(300), build(3000)
    small, large = (measure(job, records) for records in sizes)
    peers = [measure(lambda *records: [record.evaluate() for record in records], records) for records in sizes]
    print(f'{name}: {small * 1000:.0f} ms for 300 entries and {large * 1000:.0f} ms for 3,000, '
          f'which are {small / peers[0]:.1f} and {large / peers[1]:.1f} times an evaluation')
