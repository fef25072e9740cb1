#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Each door beside plain C, in one run, as ratios: one call, and a batch.

A call is a contact judged: JSON in and out, but for "objects", where a program makes a concern of the policy's, has it
judged and reads the findings. "One call" is a program from its start to its first answer, as a script has it.
"Of a batch" is what each further call takes: SAFEGUARD_CALLS of them (2,000 unless said). Each figure is the best
of five rounds, in which the doors take turns; one call, which is soon disturbed, is made four times in each."""
import contextlib
import json
import os
import pathlib
import subprocess
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).parents[1] / 'languages'))
import cluster  # noqa: E402

CALLS = int(os.environ.get('SAFEGUARD_CALLS', '2000'))
ROUNDS = 5
ONES = 4
REQUEST = ('{"safeguard-request": 1, "verb": "assess", "policy": "stockport", "on": "2019-10-01", '
           '"input": {"present": ["needs-unclear"], "absent": ["significant-harm"]}}')


def doors(stack):
    """By name: the command, what it is told first, and how it is asked."""
    line = f'{REQUEST}\n'
    yield 'plain C', [os.environ['SAFEGUARD_PLAIN']], '', line
    yield 'safeguard serve', [os.environ['SAFEGUARD'], 'serve'], '', line
    for name, command in json.loads(os.environ['SAFEGUARD_DOORS']).items():
        yield name, command, '', line
    if 'GI_TYPELIB_PATH' in os.environ:
        here = pathlib.Path(__file__).parent
        for name, command in {'Python': [sys.executable, here / 'serve.py'],
                              'GJS': ['gjs', '-m', here / 'serve.js']}.items():
            yield name, command, '', line
            yield f'{name}, objects', [*command, 'objects'], '', line
    if 'SAFEGUARD_SQLITE' in os.environ:
        load = f'.load {os.environ["SAFEGUARD_SQLITE"].removesuffix(".so")}\n'
        yield 'SQLite', ['sqlite3', ':memory:'], load, f"SELECT safeguard('{REQUEST}');\n"
    if cluster.BIN:
        os.environ.update(stack.enter_context(cluster.cluster(os.environ['SAFEGUARD_LIBRARY'])))
        functions = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'bindings/sql/functions.sql').read_text('utf-8')
        psql = ['psql', '--no-psqlrc', '--quiet', '--tuples-only', '--no-align']
        subprocess.run(psql, input=functions, text=True, check=True)
        yield 'PostgreSQL', psql, '', f"SELECT safeguard('{REQUEST}');\n"


def seconds(command, begin, question, n):
    before = time.monotonic()
    subprocess.run(command, input=begin + question * n, stdout=subprocess.DEVNULL, text=True, check=True)
    return time.monotonic() - before


def main():
    with contextlib.ExitStack() as stack:
        asked = list(doors(stack))
        ones, all_of_them = ({name: float('inf') for name, *_how in asked} for _ in range(2))
        for _ in range(ROUNDS):
            for name, *how in asked:
                ones[name] = min(ones[name], *(seconds(*how, 1) for _ in range(ONES)))
                all_of_them[name] = min(all_of_them[name], seconds(*how, 1 + CALLS))
        each = {name: (all_of_them[name] - ones[name]) / CALLS for name in ones}
        print(f'{"":20}{"one call":>22}{"of a batch":>26}')
        for name, one in ones.items():
            print(f'{name:20}{one * 1e3:9.1f} ms {one / ones["plain C"]:6.1f} times'
                  f'{each[name] * 1e6:12.1f} us {each[name] / each["plain C"]:6.1f} times')


if __name__ == '__main__':
    main()
