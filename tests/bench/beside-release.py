# SPDX-License-Identifier: LGPL-2.1-or-later
"""Compares the command's main jobs with an earlier release, by processor time and memory in the same run.

Usage: beside-release.py COMMAND EARLIER-COMMAND [GROUP...]

The groups are one, serve, disputes, concerns, contacts, indicators, packs, census, office and fund, which all run by
default, and many-packs and many-children, which take several minutes each. The two commands take turns. Each time is
the least of its runs, because other work on the machine can only add to it. A memory figure can be this script's own.
"""
from __future__ import annotations

import datetime
import functools
import importlib
import json
import os
import random
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import NamedTuple

waits = importlib.import_module('waits')
beside_office = importlib.import_module('beside-office')
beside_pandas = importlib.import_module('beside-pandas')

EXAMPLES = Path(__file__).resolve().parents[2] / 'examples'
STOCKPORT = ('-p', 'stockport', '--on', '2019-10-01')
# For each limit, a job is repeated until it has had that many runs or has used that many seconds.
LIMITS = ((5, 40), (200, 4))
REASONS = ('Agreed at the daily meeting', 'School is supporting the family and mum has agreed to early help',
           'No previous contacts, and the health visitor has no concerns',
           'Third contact this year about shouting at home, so an assessment is needed',
           'Parents declined support, and the threshold for a child in need is not met',
           'Discussed with the duty manager after checks with the GP and the school')


class Job(NamedTuple):
    name: str
    arguments: tuple[str | Path, ...]
    stdin: Path = Path(os.devnull)
    output: Path | None = None
    data_home: Path | None = None


def one(folder: Path) -> Iterator[Job]:
    yield Job('--version', ('--version',))
    concern = waits.write_json(folder / 'concern.json', {'present': ['domestic-abuse']})
    yield Job('assess, a file', ('assess', *STOCKPORT, concern))
    for area in ('hull', 'kent', 'stockport'):
        yield Job(f'assess, {area} today', ('assess', '--policy', area, 'additional-need'))


def serve(folder: Path) -> Iterator[Job]:
    request = json.dumps({'safeguard-request': 1, 'verb': 'assess', 'policy': 'stockport', 'on': '2019-10-01',
                          'input': {'present': ['needs-unclear'], 'absent': ['significant-harm']}})
    file = folder / 'requests.jsonl'
    for size in (1, 2_000):
        file.write_text(f'{request}\n' * size, encoding='utf-8')
        yield Job(f'serve, {size} requests', ('serve',), stdin=file)


def disputes(folder: Path) -> Iterator[Job]:
    for size in waits.SIZES:
        file = waits.write_disputes(folder, size)[0]
        yield Job(f'diary, {size} disputes', ('diary', '-p', 'stockport', '--at', '2022-01-10', file))


def concerns(folder: Path) -> Iterator[Job]:
    for size in waits.SIZES:
        yield Job(f'assess, {size} lines', ('assess', *STOCKPORT, waits.write_concerns(folder / 'c.jsonl', size)))


def write_contacts(file: Path, size: int) -> Path:
    """Stored concerns over 300 days. Each has its facts, and a judgement whose reason must be read for harm."""
    dice = random.Random(1)
    signs = ('neglect', 'domestic-abuse', 'self-harm', 'additional-need', 'complex-needs', 'significant-harm')
    with file.open('w', encoding='utf-8') as out:
        for number in range(size):
            at = (datetime.date(2019, 10, 1) + datetime.timedelta(number % 300)).isoformat()
            dates = {'at': at, 'recorded': f'{at}T12:00:00+00:00'}
            facts = {sign: 'yes' for bit, sign in enumerate(signs) if number >> bit & 1}
            reason = f'{dice.choice(REASONS)}. Reference {dice.randrange(10**6)}.'
            judgement = {'level': 1 + number % 7 % 4, 'by': 'team-manager', 'reason': reason}
            events = [{'id': 'e1', 'type': 'facts', 'age': number % 17, **dates, **facts},
                      {'id': 'e2', 'type': 'judgement', **dates, **judgement}]
            print(json.dumps({'safeguard-record': 1, 'kind': 'concern', 'id': f'c-{number}', 'area': 'stockport',
                              'events': events}), file=out)
    return file


def contacts(folder: Path) -> Iterator[Job]:
    for size in (4_000, 20_000):
        yield Job(f'policy impact, {size} contacts', ('policy', 'impact', 'stockport-2017', 'stockport-2019', '--facts',
                                                      write_contacts(folder / 'contacts.jsonl', size)))


def indicators(folder: Path) -> Iterator[Job]:
    for size in (10, 30, 100):
        yield Job(f'policy diff, {size} indicators',
                  ('policy', 'diff', waits.write_indicators(folder / f'all-{size}.yaml', size, None),
                   waits.write_indicators(folder / f'fewer-{size}.yaml', size, size // 2)))


def packs(folder: Path, sizes: tuple[int, ...] = (1, 30, 300)) -> Iterator[Job]:
    for size in sizes:
        place = waits.write_packs(EXAMPLES / 'writing-a-pack' / 'borchester-2027.yaml', folder, size)
        yield Job(f'policy list, {size} packs', ('policy', 'list', '--packs', place))
        yield Job(f'policy check, {size} packs', ('policy', 'check', place))
        yield Job(f'policy news, {size} new packs', ('policy', 'news', '--packs', place))
        yield Job(f'policy news, {size} altered packs', ('policy', 'news', '--packs', place),
                  data_home=waits.install_and_alter(place))


def census(folder: Path, sizes: tuple[int, ...] = (10_000, 100_000)) -> Iterator[Job]:
    example, file = (EXAMPLES / 'files' / 'census.xml').read_text(encoding='utf-8'), folder / 'census.xml'
    for size in sizes:
        beside_pandas.write_census(example, size, file)
        yield Job(f'caseload, {size} children', ('caseload', file, '--json'))
        yield Job(f'caseload workbook, {size} children', ('caseload', file, '--json'), output=folder / 'out.xlsx')


def office(folder: Path) -> Iterator[Job]:
    for times in (30, 300, 3_000):
        place = folder / f'office-{times}'
        place.mkdir()
        rows = beside_office.write_copy(EXAMPLES / 'files' / 'office', place, times)
        yield Job(f'year, {rows} rows', ('year', place, '--on', beside_office.ON))
        yield Job(f'report, {rows} rows', ('report', place, '--on', beside_office.ON), output=folder / 'out.html')


def fund(folder: Path) -> Iterator[Job]:
    for size in (380, 3_800, 38_000):
        yield Job(f'fund statement, {size} events',
                  ('fund', 'statement', '-p', 'stockport', '--on', '2017-04-01', '--year', '2017-18',
                   waits.write_fund(folder / 'fund.jsonl', size)))


Group = Callable[[Path], Iterator[Job]]
USUAL: dict[str, Group] = {'one': one, 'serve': serve, 'disputes': disputes, 'concerns': concerns,
                           'contacts': contacts, 'indicators': indicators, 'packs': packs, 'census': census,
                           'office': office, 'fund': fund}
GROUPS: dict[str, Group] = {**USUAL, 'many-packs': functools.partial(packs, sizes=(3_000,)),
                            'many-children': functools.partial(census, sizes=(1_000_000,))}


def run(command: str, job: Job) -> tuple[float, float]:
    """Returns the processor time in seconds, and the peak memory in MB."""
    words = [command, *job.arguments]
    if job.output is not None:
        job.output.unlink(missing_ok=True)
        words += ['--output', job.output]
    environment = {**os.environ, 'XDG_DATA_HOME': str(job.data_home)} if job.data_home is not None else None
    with job.stdin.open('rb') as stdin, tempfile.TemporaryFile() as errors:
        process = subprocess.Popen(words, stdin=stdin, stdout=subprocess.DEVNULL, stderr=errors, env=environment)
        _, status, used = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        if process.returncode != 0:
            errors.seek(0)
            sys.exit(f'{command} failed for {job.name}: {errors.read().decode(errors="replace")}')
    return used.ru_utime + used.ru_stime, used.ru_maxrss / 1024


def compare(command: str, earlier: str, job: Job) -> None:
    new: list[tuple[float, float]] = []
    old: list[tuple[float, float]] = []
    while any(len(new) < runs and sum(time for time, _ in new + old) < seconds for runs, seconds in LIMITS):
        new.append(run(command, job))
        old.append(run(earlier, job))
    (time, memory), (old_time, old_memory) = min(new), min(old)
    print(f'{job.name:38}{time / old_time:5.2f} times {1000 * time:9.1f} ms, earlier {1000 * old_time:9.1f} ms '
          f'{memory:5.0f} MB, earlier {old_memory:4.0f} MB', flush=True)


def main(arguments: list[str]) -> None:
    if len(arguments) < 2 or not set(arguments[2:]) <= GROUPS.keys():
        sys.exit(__doc__)
    for name in arguments[2:] or USUAL:
        with tempfile.TemporaryDirectory() as folder:
            for job in GROUPS[name](Path(folder)):
                compare(arguments[0], arguments[1], job)


if __name__ == '__main__':
    main(sys.argv[1:])
