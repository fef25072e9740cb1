# SPDX-License-Identifier: LGPL-2.1-or-later
"""Times an invented three-year concern against parsing the same text with Python's json, at two sizes."""
import itertools
import json
import time
from collections.abc import Callable

from invented_records import LONG_CASE_NOW, make_long_case
from safeguard import Area

area = Area.open('kent', now=LONG_CASE_NOW)
ids = itertools.count()


def best(job: Callable[[str], object], stored: str) -> float:
    times = []
    for _ in range(30):
        text = json.dumps({**json.loads(stored), 'id': f'c-{next(ids)}'})  # A new id, so that nothing is cached.
        start = time.process_time()
        job(text)
        times.append(time.process_time() - start)
    return min(times)


for entries in 150, 1500:
    saved = make_long_case(area, entries)
    parse = best(json.loads, saved)
    headline = best(lambda text: area.load(text).evaluate().summary.headline, saved)
    change = best(lambda text: area.load(text).evaluate().next_change, saved)
    print(f'{entries} entries: headline {headline * 1e3:.1f} ms ({headline / parse:.0f} times parsing), '
          f'next_change {change * 1e3:.1f} ms ({change / parse:.0f} times)')
