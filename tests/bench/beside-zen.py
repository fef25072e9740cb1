# SPDX-License-Identifier: LGPL-2.1-or-later
"""The CPU time of the Area API from Python and Node.js.

Usage: beside-zen.py NODE-PACKAGE

It measures the level alone, a concern's headline, and funds of two sizes. If NODE_PATH leads to @gorules/zen-engine or
json-rules-engine, it also measures that rules engine with 40 rules, from Node.js. They give only a level, so only the
level is compared with them.
"""
import json
import pathlib
import random
import subprocess
import sys
import time

from safeguard import Area

# The first 12 are the most common.
FACTS = '''abuse significant-harm immediate-danger neglect domestic-abuse exploitation goes-missing self-harm disabled
    young-carer bullying additional-need radicalisation home-educated anti-social-behaviour excluded-from-school
    help-refused harmful-practice significant-welfare-concern death-sudden-unexplained child-mental-ill-health
    abuse-or-neglect-known-or-suspected hurt-in-domestic-abuse kinship-care sibling-harmed access-refused
    child-protection-plan harms-others illness-in-the-family child-died seen-at-hospital looked-after sexual-abuse
    unborn-child unattended-stillbirth child-back unexplained-injury good-progress signs-of-harm
    in-police-protection'''.split()
N_CASES, ROUNDS = 1500, 5
PEERS = ('ZEN', 'ZEN in batches', 'json-rules-engine')


def make_case(dice):
    """Up to six facts that are present, a few that are absent, and an age."""
    size = dice.choice((1, 2, 2, 3, 4, 6))
    present = {dice.choice(FACTS[:12] if dice.random() < 0.4 else FACTS) for _ in range(size)}
    absent = {'significant-harm', 'immediate-danger', *dice.choices(FACTS[6:20], k=3)} - present
    return {'present': sorted(present), 'absent': sorted(absent), 'age': dice.randrange(18)}


def seconds(work):
    before = time.process_time()
    work()
    return time.process_time() - before


def in_node(**job):
    done = subprocess.run(['node', pathlib.Path(__file__).with_suffix('.cjs'), sys.argv[1]], input=json.dumps(job),
                          stdout=subprocess.PIPE, text=True, check=True)
    return json.loads(done.stdout)


def find_levels(area, cases):
    for case in cases:
        assert area.find_level(**case).danger != ''


def read_headlines(area, cases):
    for case in cases:
        concern = area.create('concern')
        concern.add('facts', {**dict.fromkeys(case['present'], True), **dict.fromkeys(case['absent'], False),
                              'age': case['age']})
        assert concern.evaluate().summary.headline


def time_fund(n):
    area = Area.open('leeds', now='2026-12-01')
    fund = area.create('fund')

    def add():
        for _ in range(n):
            fund.add('received', {'at': '2026-10-01', 'from': 'health', 'pence': 1})

    def evaluate():
        assert area.load(fund.to_json()).evaluate().fund.income_total == n

    return seconds(add), seconds(evaluate)


def show(title, times):
    print(title)
    for name, each in times.items():
        peers = [peer for peer in PEERS if peer in times and name == 'the level, Node.js']
        ratios = ''.join(f'  {each / times[peer]:.2f} times {peer}' for peer in peers)
        print(f'  {name:22} {each / N_CASES * 1e6:6.1f} us{ratios}')


def main():
    area, dice = Area.open('leeds'), random.Random(46)
    cases = [make_case(dice) for _ in range(N_CASES)]
    times = in_node(facts=FACTS, cases=cases, nRounds=ROUNDS)
    for name, work in ('the level, Python', find_levels), ('the headline, Python', read_headlines):
        times[name] = [seconds(lambda: work(area, cases)) for _ in range(ROUNDS)]
    show('The first round', {name: rounds[0] for name, rounds in times.items()})
    show('The fastest round', {name: min(rounds) for name, rounds in times.items()})
    for n in (10_000, 100_000):
        for name, (add, evaluate) in (('Python', time_fund(n)), ('Node.js', in_node(fund=n))):
            print(f'a fund of {n:7,} events, {name:8} add {add:5.2f} s, load and evaluate {evaluate:5.2f} s')


if __name__ == '__main__':
    main()
