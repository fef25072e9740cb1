# SPDX-License-Identifier: LGPL-2.1-or-later
"""team-list.py [COUNT]: times the list by team against the whole list, for a tenth of the records and for all."""
import datetime
import sys
import time

from safeguard import Area

TODAY = datetime.date(2027, 3, 15)
# Each row, with the days since the referral.
OPEN = (('referral-received', 0), ('referral-decided', 0), ('child-seen', 6))
CLOSED = (*OPEN, ('assessment-completed', 35), ('case-closed', 40))
first_night = Area.open('sheffield', now=f'{TODAY - datetime.timedelta(7)}T02:00')
area = Area.open('sheffield', now=f'{TODAY}T08:00')


def make_record(number):
    """Seven in ten are closed, two are in time, and one has an overdue assessment."""
    rows, age = (CLOSED, 140 + number % 130 * 7) if number % 10 < 7 else (OPEN, 21 if number % 10 < 9 else 91)
    record = first_night.create('concern', f'c{number}')
    record.sync([{'id': f'r{index}', 'type': name, 'at': str(TODAY - datetime.timedelta(age - days)),
                  'x-team': f'Team {number // 10 % 20}'} for index, (name, days) in enumerate(rows)],
                live_from='2027-03-08')
    return record.to_json()


def time_list(texts, **options):
    start = time.process_time()
    due = area.list_due(texts, **options)
    return time.process_time() - start, {row['record'] for row in due if row['state'] == 'overdue'}


everything = [make_record(number) for number in range(int(sys.argv[1]) if len(sys.argv) > 1 else 5000)]
time_list(everything[:200], by='team')
for texts in everything[:len(everything) // 10], everything:
    (whole, late), (grouped, listed) = time_list(texts), time_list(texts, by='team')
    if not late or late != listed:
        sys.exit("The teams' lists do not have the same overdue children as the whole list")
    print(f'{len(texts):,} concerns take {grouped:.2f} s by team, '
          f'which is {grouped / whole:.2f} times the whole list')
