# SPDX-License-Identifier: LGPL-2.1-or-later
"""nightly-list.py [COUNT]: times the list of what is due, with and without the concerns that are finished."""
import datetime
import json
import sys
import time

from safeguard import Area

TODAY = datetime.date(2027, 3, 15)
# Each event, with the days since the referral.
OPEN = (('referral-received', 0), ('assessment-started', 1), ('child-seen', 6))
CLOSED = (*OPEN, ('assessment-completed', 35), ('child-in-need-plan-began', 42), ('child-seen', 56), ('child-seen', 84),
          ('child-in-need-plan-ended', 112), ('case-closed', 119))
area = Area.open('sheffield', now=f'{TODAY}T02:00')


def make_record(number):
    """Seven in ten closed in the last three years."""
    events, age = (CLOSED, 140 + number % 130 * 7) if number % 10 < 7 else (OPEN, 7 + number % 8 * 7)
    return json.dumps({'safeguard-record': 1, 'kind': 'concern', 'id': f'c{number}', 'area': 'sheffield', 'events': [
        {'id': f'e{index}', 'type': name, 'at': str(TODAY - datetime.timedelta(age - days))}
        for index, (name, days) in enumerate(events)]})


def is_finished(record):
    result = record.evaluate()
    return result.status == 'closed' and result.next_change is None and not area.list_due([record])


def time_list(texts):
    start = time.process_time()
    rows = [dict(row) for row in area.list_due(texts)]
    return time.process_time() - start, rows


everything = [make_record(number) for number in range(int(sys.argv[1]) if len(sys.argv) > 1 else 5000)]
unfinished = [text for text in everything if not is_finished(area.load(text))]
(slow, all_rows), (quick, rows) = time_list(everything), time_list(unfinished)
if rows != all_rows:
    sys.exit('Leaving out the finished concerns changed the list')
print(f'{len(everything):,} concerns give {len(rows):,} rows in {slow:.2f} s. '
      f'The {len(unfinished):,} that are not finished give the same rows in {quick / slow:.2f} times as long')
