# SPDX-License-Identifier: LGPL-2.1-or-later
"""Times a night's `safeguard sync` and its list by team, beside an analyst's SQL on the same tables.

It invents a council's Standard Safeguarding Dataset, in which one child in seven is open and 40 have overdue work.
The night is the one after the first load. DuckDB is included if this Python has it.
"""
import argparse
import importlib
import importlib.util
import json
import math
import multiprocessing
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / 'morning'))
histories = importlib.import_module('histories')
exports = importlib.import_module('exports')
faults = importlib.import_module('faults')

FIRST_DAY = histories.TODAY
NEXT_DAY = FIRST_DAY + histories.days(1)
# The tables cover six years of the eight that are invented.
WINDOW = FIRST_DAY - histories.days(6 * 365)
CHILDREN_PER_OPEN_CASE = 7
STATE = '.last-night/rutland-concern'


def list_children():
    """The ids of the children who are in the first day's tables with an open case, and those of the others."""
    referrals = [row for row in histories.tables['referral'] if row['received'] < FIRST_DAY]
    open_ids = {row['person'] for row in referrals if (row['closed'] or FIRST_DAY) >= FIRST_DAY}
    closed_ids = {row['person'] for row in referrals if (row['closed'] or FIRST_DAY) >= WINDOW}
    closed_ids |= {row['person'] for row in histories.tables['contact'] if WINDOW <= row['received'].date() < FIRST_DAY}
    return sorted(open_ids), sorted(closed_ids - open_ids)


def invent_children(n_children):
    """Invents more than enough children, and leaves out the last open and closed cases."""
    n_open = math.ceil(n_children / CHILDREN_PER_OPEN_CASE)
    open_ids, closed_ids = [], []
    while len(open_ids) < n_open or len(closed_ids) < n_children - n_open:
        histories.well_run(len(histories.tables['person']) + math.ceil(n_children / 20))
        open_ids, closed_ids = list_children()
    spare = {*open_ids[n_open:], *closed_ids[n_children - n_open:]}
    for child in histories.tables['person']:
        child['gone'] = child.get('gone') or child['id'] in spare


def write_tables(top, n_children, seed):
    histories.rng.seed(seed)
    for count, _, route, ago, ages, edits, _ in faults.FAULTS:
        for _ in range(count):
            faults.subject(route, ago, ages, edits)
    invent_children(n_children)
    (top / 'ours.yaml').write_text(histories.OVERLAY)
    for day in FIRST_DAY, NEXT_DAY:
        (top / str(day)).mkdir()
        tables = exports.export(day, 'liquidlogic')
        for name, lines in tables.items():
            (top / str(day) / f'ssd_{name}.csv').write_bytes(exports.to_csv(lines).encode())
    print(f'The tables have {sum(len(lines) - 1 for lines in tables.values()):,} rows', flush=True)


def run(*command):
    """The processor time in seconds, the peak memory in MB, and the output."""
    with tempfile.TemporaryFile() as output, tempfile.TemporaryFile() as errors:
        process = subprocess.Popen(command, stdout=output, stderr=errors)
        _, status, usage = os.wait4(process.pid, 0)
        output.seek(0)
        errors.seek(0)
        if status != 0:
            sys.exit(f'{command[1]} failed: {errors.read(1000)} {output.read(1000)}')
        return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024, output.read()


def sync(program, top, cases, day):
    return run(program, 'sync', top / str(day), top / cases, '--area', 'rutland', '--live-from', str(FIRST_DAY),
               '--at', f'{day}T02:00', '--packs', top / 'ours.yaml', '--json')


def show(program, top, cases):
    return run(program, 'show', top / cases, '--by', 'team', '--at', f'{NEXT_DAY}T08:00', '--packs', top / 'ours.yaml',
               '--csv')


def count_caseload(program, top):
    return run(program, 'caseload', *sorted((top / str(NEXT_DAY)).glob('*.csv')), '--area', 'rutland', '--json')


def repeat_night(program, top, cases):
    """Each night starts from a copy of the first load."""
    shutil.rmtree(top / cases, ignore_errors=True)
    shutil.copytree(top / f'{cases}-first', top / cases)
    # A night trusts only the files that are older than the state of the last one, as they were before the copy.
    time.sleep(1)
    state = top / cases / STATE
    state.chmod(state.stat().st_mode)
    return sync(program, top, cases, NEXT_DAY)


def time_programs(programs, top):
    """The programs take turns. Each time is the least of its rounds, because other work can only add to it.

    Returns the first program's time for a night and a list.
    """
    jobs = {'first load': (1, lambda program, cases: sync(program, top, f'{cases}-first', FIRST_DAY)),
            'night': (3, lambda program, cases: repeat_night(program, top, cases)),
            'list': (5, lambda program, cases: show(program, top, cases)),
            'caseload': (1, lambda program, _: count_caseload(program, top))}
    results = {}
    for name, (n_rounds, job) in jobs.items():
        rounds = [[job(program, f'cases-{number}') for number, program in enumerate(programs)] for _ in range(n_rounds)]
        results[name], *others = map(min, zip(*rounds))
        seconds, memory, _ = results[name]
        ratios = ''.join(f', which is {seconds / other[0]:.2f} times the other build' for other in others)
        print(f'The {name} takes {seconds:.1f} s in {memory:.0f} MB{ratios}', flush=True)
    state = json.loads((top / 'cases-0' / STATE).read_text())
    print(f'Of {json.loads(results["first load"][2])["created"]:,} children, {state["measurements"]["open"]["case"]:,} '
          f'are open, and the night changes {json.loads(results["night"][2])["changed"]:,}', flush=True)
    return results['night'][0] + results['list'][0]


def time_sql(top, ours):
    lists = []
    for engine in 'sqlite', *(['duckdb'] if importlib.util.find_spec('duckdb') else []):
        seconds, _, output = run(sys.executable, HERE / 'overdue_sql.py', engine, top / str(NEXT_DAY), str(NEXT_DAY))
        lists.append(sorted(output.splitlines()))
        print(f'The night and the list take {ours / seconds:.1f} times as long as {engine} ({seconds:.2f} s)')
    if not lists[0] or lists[0] != lists[-1]:
        sys.exit('The SQL found nothing, or the two databases disagree')


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('programs', nargs='+', metavar='SAFEGUARD', help='the command, and any other build of it')
    parser.add_argument('--children', type=int, default=25000)
    parser.add_argument('--seed', type=int, default=7)
    parser.add_argument('--keep', type=pathlib.Path, help='a new folder for the tables and the records')
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        top = options.keep or pathlib.Path(folder)
        top.mkdir(exist_ok=True)
        # A child process starts with its parent's peak memory, so the tables are made in another.
        writer = multiprocessing.Process(target=write_tables, args=(top, options.children, options.seed))
        writer.start()
        writer.join()
        time_sql(top, time_programs(options.programs, top))


if __name__ == '__main__':
    main()
