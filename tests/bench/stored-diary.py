# SPDX-License-Identifier: LGPL-2.1-or-later
"""stored-diary.py SAFEGUARD [COUNT...]: the time and memory of `diary` for a folder of stored records."""
import datetime
import json
import os
import pathlib
import subprocess
import sys
import tempfile

AREAS = ('leeds', 'stockport', 'salford', 'birmingham')
LAST_DAY = datetime.date(2026, 12, 21)


def make_record(number: int) -> dict[str, object]:
    """An incident, a dispute or a concern, from one of four areas and one of 365 days."""
    at = (LAST_DAY - datetime.timedelta(days=number % 365)).isoformat()
    kinds: list[tuple[str, list[dict[str, object]]]] = [
        ('incident', [{'type': 'authority-aware', 'by': 'local-authority'},
                      {'type': 'facts', 'child-seriously-harmed': 'yes', 'in-area': 'yes',
                       'abuse-or-neglect-known-or-suspected': 'yes'}]),
        ('dispute', [{'type': 'raised', 'by': 'school', 'parties': ['school', 'local-authority']}]),
        ('concern', [{'type': 'facts', 'significant-harm': 'yes'}, {'type': 'referral-received'}]),
    ]
    kind, events = kinds[number % len(kinds)]
    dates: dict[str, object] = {'at': at, 'recorded': f'{at}T12:00:00+00:00'}
    entries = [dict(dates | event, id=f'e{place + 1}') for place, event in enumerate(events)]
    return {'safeguard-record': 1, 'kind': kind, 'id': f'r-{number}', 'area': AREAS[number % len(AREAS)],
            'events': entries}


def measure(command: str, count: int) -> None:
    with tempfile.TemporaryDirectory() as folder:
        for number in range(count):
            pathlib.Path(folder, f'r-{number}.json').write_text(json.dumps(make_record(number)), encoding='utf-8')
        with subprocess.Popen([command, 'diary', '--at', '2026-12-26', folder], stdout=subprocess.DEVNULL) as process:
            _, status, usage = os.wait4(process.pid, 0)
    if status != 0:
        sys.exit('diary failed')
    seconds = usage.ru_utime + usage.ru_stime
    print(f'{count:>9,} records: {seconds:7.2f} s of processor time, {seconds / count * 1e6:5.0f} us each, '
          f'{usage.ru_maxrss / 1024:5.0f} MB')


if __name__ == '__main__':
    for size in sys.argv[2:] or ('10000', '100000'):
        measure(sys.argv[1], int(size))
