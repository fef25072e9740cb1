# SPDX-License-Identifier: LGPL-2.1-or-later
"""council-tables.py SAFEGUARD [THOUSANDS...]: times `safeguard sync` on a council's Standard Safeguarding Dataset.

It invents 100 open and 900 closed children, and repeats them under new IDs. The night is the next working day's.
"""
import csv
import importlib
import json
import os
import pathlib
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'morning'))
histories = importlib.import_module('histories')
exports = importlib.import_module('exports')

FIRST_DAY = histories.TODAY
NEXT_DAY = FIRST_DAY + histories.days(1)
SHARED_TABLES = 'professionals', 'department'


def invent():
    """Leaves 100 open and 900 closed children, and any who first arrive in the night."""
    histories.rng.seed(17)
    histories.well_run(1900)
    tables = exports.export(FIRST_DAY, 'liquidlogic')
    is_open = {line[1] for line in tables['cin_episodes'][1:] if line[4] == 'N' and line[6] == 'NULL'}
    closed = {line[1] for line in tables['cin_episodes'][1:]} - is_open
    kept = {*sorted(is_open)[:100], *sorted(closed)[:900]}
    assert len(kept) == 1000
    for child in histories.tables['person']:
        child['gone'] = exports.id_of(child['id']) not in kept and child['created'] != FIRST_DAY


def write(folder, day, copies):
    """Returns the number of rows."""
    total = 0
    for name, (headings, *lines) in exports.export(day, 'liquidlogic').items():
        keys = [heading.endswith('_id') and 'professional' not in heading and name not in SHARED_TABLES
                for heading in headings]
        with open(folder / f'ssd_{name}.csv', 'w', newline='') as file:
            writer = csv.writer(file)
            writer.writerow(headings)
            for copy in range(1 if name in SHARED_TABLES else copies):
                writer.writerows([f'{copy}-{cell}' if is_key and cell not in ('NULL', '-1') else cell
                                  for cell, is_key in zip(line, keys)] for line in lines)
                total += len(lines)
    return total


def run(*arguments):
    """The processor time in seconds, the peak memory in MB, and the output."""
    with tempfile.TemporaryFile() as output:
        process = subprocess.Popen([sys.argv[1], *arguments], stdout=output, stderr=subprocess.STDOUT)
        _, status, usage = os.wait4(process.pid, 0)
        output.seek(0)
        if status != 0:
            sys.exit(f'safeguard {arguments[0]} failed: {output.read(2000)}')
        return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024, output.read()


def measure(copies):
    with tempfile.TemporaryDirectory() as top:
        tables, cases = pathlib.Path(top, 'tables'), pathlib.Path(top, 'cases')
        tables.mkdir()
        sync = 'sync', tables, cases, '--area', 'leeds', '--json', '--at'
        n_rows = write(tables, FIRST_DAY, copies)
        first, first_memory, created = run(*sync, f'{FIRST_DAY}T02:00', '--live-from', str(FIRST_DAY))
        write(tables, NEXT_DAY, copies)
        night, memory, changed = run(*sync, f'{NEXT_DAY}T02:00')
        listing, list_memory, _ = run('show', cases, '--by', 'team', '--at', f'{NEXT_DAY}T08:00', '--csv')
    print(f'{json.loads(created)["created"]:,} children in {n_rows:,} rows: the list by team takes {listing:.1f} s, in '
          f'{list_memory:.0f} MB. The first load takes {first:.1f} s ({first / listing:.1f} times as long), in '
          f'{first_memory:.0f} MB. The night changes {json.loads(changed)["changed"]:,} records, and takes '
          f'{night:.1f} s ({night / listing:.1f} times), in {memory:.0f} MB', flush=True)


invent()
for size in map(int, sys.argv[2:] or (5, 50)):
    measure(size)
