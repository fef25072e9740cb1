# SPDX-License-Identifier: LGPL-2.1-or-later
"""Times an invented three-year concern against parsing the same text with Python's json, at two sizes."""
import itertools
import json
import time
from collections.abc import Callable
from datetime import date, timedelta

from safeguard import Area

START, DAYS = date(2023, 11, 1), 3 * 365
OPENING = ('referral-received', 'referral-decided', 'strategy-discussion', 'child-seen',
           'section-47-enquiry-completed', 'assessment-completed', 'became-looked-after',
           'initial-health-assessment-completed')
NOTES = ('Rang the carer to agree the date of the next visit.', 'The school says that attendance is good.',
         'Contact with her mother went well. She was settled afterwards.')
area = Area.open('kent', now=f'{START + timedelta(DAYS)}T18:00')
ids = itertools.count()


def make_record(size: int) -> str:
    record = area.create('concern')
    record.add('facts', at=START, record_keeper='social-worker', age=6, neglect=True, significant_harm=True)
    for event in OPENING:
        record.add(event, at=START)
    for number in range(size - len(OPENING) - 1):
        day = START + timedelta(5 + number * DAYS // size)
        if number % 20 == 1:
            record.add('looked-after-review-held', at=day)
        elif number % 4 == 0:
            record.add('child-seen', at=day)
        elif number % 12 == 3:
            record.add('observed', at=day, indicators=['education/often-absent'])
        else:
            record.add('note', at=day, text=NOTES[number % len(NOTES)])
    return record.to_json()


def best(job: Callable[[str], object], stored: str) -> float:
    times = []
    for _ in range(30):
        text = json.dumps({**json.loads(stored), 'id': f'c-{next(ids)}'})  # A new id, so that nothing is cached.
        start = time.process_time()
        job(text)
        times.append(time.process_time() - start)
    return min(times)


for entries in 150, 1500:
    saved = make_record(entries)
    parse = best(json.loads, saved)
    headline = best(lambda text: area.load(text).evaluate().summary.headline, saved)
    change = best(lambda text: area.load(text).evaluate().next_change, saved)
    print(f'{entries} entries: headline {headline * 1e3:.1f} ms ({headline / parse:.0f} times parsing), '
          f'next_change {change * 1e3:.1f} ms ({change / parse:.0f} times)')
