# SPDX-License-Identifier: LGPL-2.1-or-later
"""count-calls.py BUILD [EARLIER-BUILD]: counts instructions with Valgrind, so a busy machine changes nothing.

It compares each handle with the same record, and each shape of concern with one that has a tenth of its entries.
With EARLIER-BUILD, it runs the same program with that folder's library too. Give both builds the same options.
It fails if a ratio is over its limit.
"""
from __future__ import annotations

import json
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from datetime import date, timedelta
from pathlib import Path

from calls import WITH_HANDLE, find_program, make_environment
from concern_shapes import Cycle, Event, PLAN, SHAPES, form, list_events

MAX_BESIDE_RECORD, MAX_BESIDE_EARLIER, MAX_GROWTH = 2, 1.1, 13
FIRST_DAY, DAYS = date(2024, 1, 1), 1080
LIST_QUESTIONS = '''
import json, safeguard
fields = safeguard.Area.open('kent').create('concern').describe('facts')['properties']
print(*(name for name, field in fields.items() if '"yes"' in json.dumps(field) and name != 'happened-again'))
'''
Ratio = tuple[str, float, float]  # with its title and its limit


def count(build: Path, library: Path, jobs: list[str]) -> dict[str, float]:
    """The instructions for one call of each job."""
    with tempfile.TemporaryDirectory() as folder:
        command = ['valgrind', '--quiet', '--tool=callgrind', '--toggle-collect=run_counted',
                   '--dump-after=run_counted', f'--callgrind-out-file={folder}/out', find_program(build), 'count']
        n_calls = subprocess.check_output([*command, *jobs], env=make_environment(library), text=True).split()
        totals = [re.findall(r'^totals: (\d+)', Path(folder, f'out.{number + 1}').read_text(), re.M)[0]
                  for number in range(len(jobs))]
    return {job: int(total) / int(calls) for job, total, calls in zip(jobs, totals, n_calls)}


def compare_handles(build: Path, earlier: Path | None) -> Iterator[Ratio]:
    counts = count(build, build, [f'{way}:{name}' for name in WITH_HANDLE for way in ('handle', 'record')])
    for name, title in WITH_HANDLE.items():
        yield f'{title}: handle / record', counts[f'handle:{name}'] / counts[f'record:{name}'], MAX_BESIDE_RECORD
    if earlier is not None:
        before = count(build, earlier, ['handle:level'])['handle:level']
        yield f'{WITH_HANDLE["level"]}: now / earlier', counts['handle:level'] / before, MAX_BESIDE_EARLIER


def write_concern(path: Path, shape: tuple[list[Event], Cycle], size: int) -> str:
    """Writes a concern with about that many entries, and returns its job."""
    entries = list_events(shape, size, DAYS)
    events = [{'id': f'e{number}', 'at': str(FIRST_DAY + timedelta(days)),
               'recorded': f'{FIRST_DAY + timedelta(days)}T16:00:00Z', **fields}
              for number, (days, fields) in enumerate(entries)]
    path.write_text(json.dumps({'safeguard-record': 1, 'kind': 'concern', 'id': 'c', 'area': 'kent', 'events': events}))
    return f'stored:{path}'


def compare_shapes(build: Path) -> Iterator[Ratio]:
    questions = subprocess.check_output([sys.executable, '-c', LIST_QUESTIONS], env=make_environment(build), text=True)
    whole_form = form({**dict.fromkeys(questions.split(), 'unknown'), 'neglect': 'yes'})
    for name, shape in {'whole-forms': (PLAN, lambda _: [whole_form]), **SHAPES}.items():
        size = 40 if name == 'whole-forms' else 150
        with tempfile.TemporaryDirectory() as folder:
            jobs = [write_concern(Path(folder, str(n)), shape, n) for n in (size, size * 10)]
            few, many = count(build, build, jobs).values()
        yield f'{size * 10} / {size} entries: {name}', many / few, MAX_GROWTH


def main() -> int:
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    build, earlier = Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve() if sys.argv[2:] else None
    if earlier is not None and not (earlier / 'src' / 'libsafeguard-1.so.0').exists():
        sys.exit(f'{earlier} has no library. Give the build folder of the earlier version.')
    is_over = False
    for ratios in compare_handles(build, earlier), compare_shapes(build):
        for title, ratio, limit in ratios:
            print(f'{title:50} {ratio:6.2f}  {"OVER" if ratio > limit else "within"} {limit}', flush=True)
            is_over |= ratio > limit
    return is_over


if __name__ == '__main__':
    sys.exit(main())
