# SPDX-License-Identifier: LGPL-2.1-or-later
"""long-case.py [ENTRIES...]: times invented three-year concerns against parsing the same text with Python's json."""
import itertools
import json
import random
import sys
import time
from collections.abc import Callable

from invented_records import LONG_CASE_NOW, make_long_case
from safeguard import Area

N_CASES, N_ROUNDS = 12, 5

area = Area.open('leeds', now=LONG_CASE_NOW)
ids = itertools.count()


def best(job: Callable[[str], object], cases: list[str]) -> float:
    """The seconds for one case, in the fastest round."""
    times = []
    for _ in range(N_ROUNDS):
        # Each has a new id, so that nothing is cached.
        texts = [json.dumps({**json.loads(stored), 'id': f'c-{next(ids)}'}) for stored in cases]
        start = time.process_time()
        for text in texts:
            job(text)
        times.append(time.process_time() - start)
    return min(times) / len(cases)


for entries in map(int, sys.argv[1:] or (150, 1500)):
    saved = [make_long_case(area, entries, random.Random(seed)) for seed in range(N_CASES)]
    parse = best(json.loads, saved)
    headline = best(lambda text: area.load(text).evaluate().summary.headline, saved)
    change = best(lambda text: area.load(text).evaluate().next_change, saved)
    print(f'{entries} entries: headline {headline * 1e3:.1f} ms ({headline / parse:.0f} times parsing), '
          f'next_change {change * 1e3:.1f} ms ({change / headline:.1f} times the headline)')
