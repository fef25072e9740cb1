# SPDX-License-Identifier: LGPL-2.1-or-later
"""council-night.py SAFEGUARD [COUNT...]: times `safeguard sync` beside `safeguard show` on the same folder.

Each invented record has 30 rows. In the night, 3 records in 10 change: 19% get a new row, 10% have one amended, and
1% lose one.
"""
import csv
import datetime
import os
import random
import subprocess
import sys
import tempfile

TODAY = datetime.date.today()
COLUMNS = 'record id type at record-keeper neglect abuse enquiry conference plan alone text'.split()
NOTES = ('Home visit. The house was warm and there was food in the kitchen.', 'Spoke to the school about attendance.',
         'Mum says that things are calmer this week.')
# Each row, with the days since the referral.
START = ((0, 'facts', {'record-keeper': 'social-worker', 'neglect': 'yes'}), (0, 'referral-received', {}),
         (1, 'referral-decided', {}), (4, 'child-seen', {'alone': 'yes'}))
IN_NEED = ((30, 'assessment-completed', {}), (30, 'child-in-need-plan-began', {}))
PROTECTED = ((5, 'facts', {'abuse': 'yes'}), (5, 'strategy-discussion', {'enquiry': 'yes'}),
             (12, 'section-47-enquiry-completed', {'conference': 'yes'}), (20, 'assessment-completed', {}),
             (20, 'initial-conference-held', {'plan': 'yes'}), (28, 'core-group-held', {}))


def make_rows(number, has_times, rng):
    is_protected = number % 3 == 0
    steps = [*START, *(PROTECTED if is_protected else IN_NEED)]
    while len(steps) < 30:
        day = steps[-1][0] + rng.randint(5, 14)
        steps.append((day, 'child-seen', {'alone': 'yes'}))
        steps.append(rng.choice([(day, 'note', {'text': rng.choice(NOTES)}), (day + 2, 'child-seen', {}),
                                 (day + 3, 'core-group-held' if is_protected else 'child-in-need-review-held', {})]))
    start = TODAY - datetime.timedelta(steps[-1][0] + rng.randint(3, 60))
    return [{'record': f'c{number}', 'id': f'{number}-{place}', 'type': kind, **fields,
             'at': f'{start + datetime.timedelta(day)}{f" 10:{place:02}" if has_times else ""}'}
            for place, (day, kind, fields) in enumerate(steps)]


def change(rows, number):
    last = rows[-1]
    added = [*rows, {**last, 'id': 'new', 'type': 'child-seen', 'text': ''}]
    return {0: added, 1: rows[:-1] if number % 100 == 1 else added,
            2: [*rows[:-1], {**last, 'type': 'visit-attempted', 'text': ''}]}.get(number % 10, rows)


def write(path, count, has_times, is_night):
    with open(path, 'w', newline='') as file:
        writer = csv.DictWriter(file, COLUMNS)
        writer.writeheader()
        for number in range(count):
            rows = make_rows(number, has_times, random.Random(number))
            writer.writerows(change(rows, number) if is_night else rows)


def run(*arguments):
    """The processor time in seconds, and the peak memory in MB."""
    process = subprocess.Popen([sys.argv[1], *arguments], stdout=subprocess.DEVNULL)
    _, status, usage = os.wait4(process.pid, 0)
    if status != 0:
        sys.exit(f'safeguard {arguments[0]} failed')
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024


def measure(count, has_times):
    with tempfile.TemporaryDirectory() as folder:
        sync = 'sync', f'{folder}/rows.csv', f'{folder}/cases', '--area', 'leeds', '--kind', 'concern'
        write(sync[1], count, has_times, False)
        first, first_memory = run(*sync, '--live-from', str(TODAY))
        write(sync[1], count, has_times, True)
        night, memory = run(*sync)
        listing, _ = run('show', sync[2])
    print(f'{count:,} records with {"times" if has_times else "only dates"}: the list takes {listing:.1f} s. The night '
          f'takes {night / listing:.1f} times as long, in {memory:.0f} MB, '
          f'and the first load {first / listing:.1f} times, in {first_memory:.0f} MB', flush=True)


for size in map(int, sys.argv[2:] or (5000, 50000)):
    for timed in True, False:
        measure(size, timed)
