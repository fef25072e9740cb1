# SPDX-License-Identifier: LGPL-2.1-or-later
"""Times a calendar of many actions beside its list, and adding to many records in turn beside adding to a few."""
import json
import time
from datetime import date, timedelta

import safeguard

NOW = '2027-01-05T12:00'
AREA = safeguard.Area.open('kent', now=NOW)


def make_concern(n_actions):
    record, start = AREA.create('concern'), date(2026, 12, 20) - timedelta(14 * n_actions)
    record.add('facts', record_keeper='social-worker', neglect=True, at=start)
    for name in 'referral-received', 'strategy-discussion', 'initial-conference-held':
        record.add(name, at=start)
    for n in range(n_actions):
        day = start + timedelta(14 * n + 1)
        record.add('child-seen', at=day)
        record.add('action-agreed', action=f'A{n}', what='See the dentist', due=day + timedelta(7), at=day)
        record.add('action-changed', action=f'A{n}', due=day + timedelta(12), at=day + timedelta(5))
        record.add('action-completed', action=f'A{n}', at=day + timedelta(9))
    return json.loads(record.to_json())


def make_twin(kind, first, between, n_actions):
    """A record in which an ordinary entry follows each action."""
    record, start = AREA.create(kind), date(2026, 12, 20) - timedelta(14 * n_actions)
    for name, fields in first.items():
        record.add(name, fields, at=start)
    for n in range(n_actions):
        day = start + timedelta(14 * n + 1)
        record.add('action-agreed', action=f'A{n}', what='Write the plan', due=day + timedelta(10), at=day)
        record.add('action-completed', action=f'A{n}', at=day + timedelta(7))
        record.add(*between, at=day + timedelta(8))
    return json.loads(record.to_json())


def measure(work):
    start = time.process_time()
    work()
    return time.process_time() - start


def time_diary(stored, is_calendar):
    request = {'safeguard-request': 1, 'verb': 'diary', 'at': NOW, 'icalendar': is_calendar,
               'inputs': [{**stored, 'id': f'c-{n}'} for n in range(10)]}
    return min(measure(lambda: safeguard.answer(request)) for _ in range(3))


def time_entry(stored, n_records):
    records = [AREA.load({**stored, 'id': f'c-{n}'}) for n in range(n_records)]

    def add_to_each():
        for record in records:
            record.add('child-seen')

    add_to_each()
    return min(measure(add_to_each) for _ in range(3)) / n_records


concern = make_concern(50)
score = {'likelihood': 3, 'impact': 4}
for stored in (concern,
               make_twin('incident', {'authority-aware': {}, 'local-review-decided': {}}, ['progress-monitored'], 50),
               make_twin('partnership', {}, ['duty-done', {'duty': 'yearly-report'}], 50),
               make_twin('risk', {'raised': {'what': 'Too few staff', **score}}, ['reviewed', score], 50)):
    ratio = time_diary(stored, True) / time_diary(stored, False)
    print(f'With 50 actions, a calendar takes {ratio:.1f} times its list ({stored["kind"]})')
few = time_entry(concern, 60)
for count in 70, 700, 3000:
    print(f'With {count:,} records, an entry takes {time_entry(concern, count) / few:.1f} times as long as with 60')
