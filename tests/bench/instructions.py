# SPDX-License-Identifier: LGPL-2.1-or-later
"""Counts the instructions of the main jobs with Valgrind, so that a busy machine changes nothing.

Each line ends with a digest of the job's answers. Two builds that give the same answers have the same digests.
"""
from __future__ import annotations

import argparse
import hashlib
import json
import os
import random
import re
import subprocess
import sys
import tempfile
from pathlib import Path

import invented_records as invented
from safeguard import Area

HERE = Path(__file__).resolve().parent
# A script calls this function of the C library before and after each part that is counted.
MARK = 'getpriority'
N_CONCERNS, N_LONG_CASES, N_SAMPLED, N_IN_COUNCIL, N_FUND_ENTRIES = 300, 6, 250, 5000, 9000

LOAD_LONG_CASES = '''
import os, sys, safeguard
area, texts = safeguard.Area.open('leeds', now=sys.argv[1]), open('long.jsonl').read().splitlines()
for read in lambda result: result.summary.headline, lambda result: result.next_change:
    read(area.load(texts[0]).evaluate())
    os.getpriority(0, 0)
    answers = [read(area.load(text).evaluate()) for text in texts[1:]]
    os.getpriority(0, 0)
    print(answers)
'''
QUERIES = ('quorum', 'rapid review deadline', 'who chairs the executive', 'escalation stage 2', 'neglect')
SEARCH = '''
import os, sys, safeguard
rules = safeguard.Area.open('leeds', now='2026-12-21T18:00').arrangements()
rules.search('budget')
os.getpriority(0, 0)
answers = [[item.id for item in rules.search(words)] for words in sys.argv[1:]]
os.getpriority(0, 0)
print(answers)
'''


def read_total(profile: Path) -> int:
    return int(re.findall(r'^totals: (\d+)', profile.read_text(), re.M)[0])


def count(folder: Path, *command: object, is_marked: bool = False) -> tuple[list[int], str]:
    """The instructions of a whole command, or of each of its marked parts, and a digest of what it prints."""
    with tempfile.TemporaryDirectory() as profiles:
        whole = Path(profiles, 'profile')
        printed = subprocess.check_output(
            ['valgrind', '--quiet', '--tool=callgrind', f'--callgrind-out-file={whole}',
             *([f'--dump-before={MARK}'] if is_marked else []), *map(str, command)],
            cwd=folder, env={**os.environ, 'PYTHONHASHSEED': '0'})
        parts = sorted(whole.parent.glob('profile.*'), key=lambda path: int(path.suffix[1:]))[1::2]
        totals = [read_total(part) for part in (parts if is_marked else [whole])]
    return totals, hashlib.sha256(printed).hexdigest()[:10]


def show(job: str, instructions: float, digest: str) -> None:
    print(f'{job:36}{instructions:15,.0f}  {digest}', flush=True)


def count_headline(folder: Path, dice: random.Random, node_package: Path) -> None:
    cases = [{sign: True for sign in invented.SIGNS if dice.random() < 0.18} for _ in range(N_CONCERNS)]
    (folder / 'cases.json').write_text(json.dumps(cases))
    (headline, level), digest = count(folder, 'node', '--single-threaded', HERE / 'instructions.cjs', node_package,
                                      'cases.json', is_marked=True)
    show("A concern's headline from Node.js", headline / N_CONCERNS, digest)
    show('The level alone from Node.js', level / N_CONCERNS, digest)


def count_headline_in_c(folder: Path, program: Path) -> None:
    """The README's concern about neglect, with the calls that the C tutorial uses."""
    with tempfile.NamedTemporaryFile('r') as profile:
        n_calls = subprocess.check_output(['valgrind', '--quiet', '--tool=callgrind', '--toggle-collect=run_counted',
                                           f'--callgrind-out-file={profile.name}', program, 'count', 'record:readme'],
                                          cwd=folder)
        show("A concern's headline in C", read_total(Path(profile.name)) / int(n_calls), '')


def count_long_case(folder: Path, dice: random.Random) -> None:
    area = Area.open('leeds', now=invented.LONG_CASE_NOW)
    # The first is not counted, because it compiles the rules.
    texts = [invented.make_long_case(area, dice.randrange(140, 160), dice) for _ in range(N_LONG_CASES + 1)]
    (folder / 'long.jsonl').write_text('\n'.join(json.dumps(json.loads(text)) for text in texts))
    (headline, change), digest = count(folder, sys.executable, '-c', LOAD_LONG_CASES, invented.LONG_CASE_NOW,
                                       is_marked=True)
    show('A three-year case', headline / N_LONG_CASES, digest)
    show('The same with next_change', change / N_LONG_CASES, digest)


def count_search(folder: Path) -> None:
    (total,), digest = count(folder, sys.executable, '-c', SEARCH, *QUERIES, is_marked=True)
    show('A search from Python', total / len(QUERIES), digest)


def count_council(folder: Path, dice: random.Random, command: Path) -> None:
    """Lists a sample, and then twice as many. The difference leaves out the rules, which are compiled only once."""
    now, totals = f'{invented.COUNCIL_TODAY}T08:30', []
    area = Area.open('sheffield', now=now)
    texts = [invented.make_council_case(area, 'c', dice) for _ in range(N_SAMPLED)]
    (folder / 'list').mkdir()
    for copy in 'ab':
        for number, text in enumerate(texts):
            name = f'{copy}{number}'
            (folder / 'list' / f'{name}.json').write_text(json.dumps({**json.loads(text), 'id': name}))
        (total,), digest = count(folder, command, 'show', 'list', '--at', now)
        totals.append(total)
    show("A council's 5,000 records, estimated", totals[0] + (totals[1] - totals[0]) * (N_IN_COUNCIL / N_SAMPLED - 1),
         digest)


def count_fund(folder: Path, dice: random.Random, command: Path) -> None:
    (folder / 'fund.json').write_text(invented.make_fund(N_FUND_ENTRIES, dice))
    (total,), digest = count(folder, command, 'show', 'fund.json', '--at', '2026-03-31')
    show("A fund's statement", total, digest)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('command', type=Path, help='the command safeguard')
    parser.add_argument('node_package', type=Path, help='the folder of the Node.js package')
    parser.add_argument('program', type=Path, help='the program bench-calls')
    parser.add_argument('--seed', type=int, default=1)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as name:
        folder, command = Path(name), options.command.resolve()
        count_headline(folder, random.Random(options.seed), options.node_package.resolve())
        count_headline_in_c(folder, options.program.resolve())
        count_long_case(folder, random.Random(options.seed))
        count_search(folder)
        count_council(folder, random.Random(options.seed), command)
        count_fund(folder, random.Random(options.seed), command)


if __name__ == '__main__':
    main()
