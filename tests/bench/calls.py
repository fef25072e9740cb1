# SPDX-License-Identifier: LGPL-2.1-or-later
"""calls.py BUILD: the time to a first answer, memory, calls a second and threads, as the tables of doc/performance.md.

BUILD is a build folder that has tests/bench/bench-calls. The elapsed time with two threads means
something only on an idle machine.
"""
from __future__ import annotations

import os
import re
import resource
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# The name of each question in calls-questions.c, and its row.
WITH_HANDLE = {'level': 'The level from facts alone', 'facts': 'Their summary', 'concern': 'A concern with events',
               'incident': 'An incident', 'review': 'A review', 'dispute': 'A dispute', 'meeting': 'A meeting',
               'fund': 'A fund'}
RECORD_ONLY = {'audit': 'An audit', 'risk': 'A risk', 'partnership': 'A partnership', 'process': 'A process'}
JOBS = [*(f'handle:{name}' for name in WITH_HANDLE), *(f'record:{name}' for name in {**WITH_HANDLE, **RECORD_ONLY})]
THREADED = {'handle:level': 'The level, through a handle', 'record:concern': "A concern's record"}
IN_PYTHON = '''
import re, sys, safeguard
areas = [safeguard.Area.open(name, now='2026-12-21T18:00') for name in sys.argv[1:]]
for area in areas:
    concern = area.create('concern')
    concern.add('facts', neglect=True, domestic_abuse=True)
    assert concern.evaluate().summary.headline
print(re.search(r'VmHWM:\\s*(\\d+)', open('/proc/self/status').read())[1])
'''


def find_program(build: Path) -> str:
    return str(build / 'tests' / 'bench' / 'bench-calls')


def make_environment(build: Path) -> dict[str, str]:
    """Uses the library in `build`, with no installed or pinned packs. Python keeps its bytecode, as it usually does."""
    return {**os.environ, 'LD_LIBRARY_PATH': str(build / 'src'), 'PYTHONPATH': str(ROOT / 'bindings' / 'python'),
            'XDG_DATA_HOME': '/nonexistent', 'XDG_DATA_DIRS': '/nonexistent', 'SAFEGUARD_PACKS_VERSION': '',
            'PYTHONDONTWRITEBYTECODE': '', 'PYTHONPYCACHEPREFIX': str(build / 'pycache'),
            'G_DEBUG': '', 'MALLOC_PERTURB_': '0'}


def run(build: Path, *command: str) -> tuple[list[float], float]:
    """The numbers that the command prints, and its processor time."""
    before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
    output = subprocess.check_output(command, env=make_environment(build), text=True)
    return [float(word) for word in output.split()], sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before


def print_table(heading: list[str], rows: list[list[str]]) -> None:
    for row in heading, ['---'] * len(heading), *rows:
        print('|', ' | '.join(row), '|')
    print(flush=True)


def format_rate(seconds: float) -> str:
    return f'{float(f"{1 / seconds:.2g}"):,.0f}'


def print_start(build: Path) -> None:
    listed = (ROOT / 'src' / 'packs' / 'authorities' / 'england.yaml').read_text(encoding='utf-8')
    councils = re.findall(r'^  ([a-z-]+):', listed, re.M)
    rows = []
    for language, command in ('C', [find_program(build), 'open']), ('Python', [sys.executable, '-c', IN_PYTHON]):
        (one,), seconds = min((run(build, *command, 'kent') for _ in range(10)), key=lambda result: result[1])
        (every,), _ = run(build, *command, *councils)
        rows.append([language, f'{seconds * 1000:.0f} ms', f'{one / 1024:.0f} MB', f'{every / 1024:.0f} MB'])
    print_table(['Language', 'First answer', 'One area', f'All {len(councils)}'], rows)


def print_calls(build: Path) -> None:
    seconds = dict(zip(JOBS, run(build, find_program(build), 'time', *JOBS)[0]))
    rows = []
    for name, title in WITH_HANDLE.items():
        handle, record = seconds[f'handle:{name}'], seconds[f'record:{name}']
        rows.append([title, format_rate(handle), format_rate(record), f'{handle / record:.2f}'])
    rows += [[title, '', format_rate(seconds[f'record:{name}']), ''] for name, title in RECORD_ONLY.items()]
    print_table(['Calls a second', 'Handle', 'Record', "Handle's time / record's"], rows)


def print_threads(build: Path) -> None:
    rows = []
    for job, title in THREADED.items():
        (one, two, one_elapsed, two_elapsed), _ = run(build, find_program(build), 'threads', job)
        rows.append([title, f'{two / one:.2f}', f'{one_elapsed / two_elapsed:.1f}'])
    print_table(['Two threads / one', 'Processor time per call', 'Calls a second'], rows)


if __name__ == '__main__':
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    for section in print_start, print_calls, print_threads:
        section(Path(sys.argv[1]).resolve())
