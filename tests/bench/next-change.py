# SPDX-License-Identifier: LGPL-2.1-or-later
"""next-change.py [COUNT]: times a list of incidents, disputes and concerns, with and without `next_change`."""
import importlib
import json
import sys
import time

from safeguard import Area

diary = importlib.import_module('stored-diary')
areas = {name: Area.open(name, now='2026-12-26T09:00') for name in diary.AREAS}
count = int(sys.argv[1]) if len(sys.argv) > 1 else 20_000
listing = waking = 0.0
n_items = n_changing = 0

for number in range(count):
    stored = diary.make_record(number)
    text = json.dumps(stored)
    start = time.process_time()
    result = areas[stored['area']].load(text).evaluate()
    n_items += len(result.checklist)
    listed = time.process_time()
    n_changing += result.next_change is not None
    listing += listed - start
    waking += time.process_time() - listed
print(f'{count:,} records have {n_items:,} items, and {n_changing:,} will change. Listing them takes {listing:.1f} s, '
      f'and {(listing + waking) / listing:.1f} times as long with next_change')
