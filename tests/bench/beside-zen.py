# SPDX-License-Identifier: LGPL-2.1-or-later
"""The CPU time of the Area API from Python and Node.js.

Usage: beside-zen.py NODE-PACKAGE

It measures the level alone, a concern's headline, and funds of two sizes. If NODE_PATH leads to @gorules/zen-engine or
json-rules-engine, it also measures that rules engine with 12 rules, from Node.js. They give only a level, so only the
level is compared with them. The programs take turns, so that they meet the same load.
"""
import json
import pathlib
import random
import subprocess
import sys
import time

from safeguard import Area

FACTS = ['abuse', 'additional-need', 'bullying', 'disabled', 'domestic-abuse', 'exploitation', 'goes-missing',
         'immediate-danger', 'neglect', 'self-harm', 'significant-harm', 'young-carer']
CHANCE = random.Random(46)
CASES = [{fact: True for fact in FACTS if CHANCE.random() < 0.18} for _ in range(2000)]
ROUNDS = 5
PEERS = ('ZEN', 'ZEN in batches', 'json-rules-engine')


def seconds(work):
    before = time.process_time()
    work()
    return time.process_time() - before


def in_node(**job):
    done = subprocess.run(['node', pathlib.Path(__file__).with_suffix('.cjs'), sys.argv[1]], input=json.dumps(job),
                          stdout=subprocess.PIPE, text=True, check=True)
    return json.loads(done.stdout)


def find_levels(area):
    for facts in CASES:
        assert area.find_level(list(facts)).danger != ''


def read_headlines(area):
    for facts in CASES:
        concern = area.create('concern')
        concern.add('facts', facts)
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


def main():
    area = Area.open('kent')
    rounds = [{**in_node(facts=FACTS, cases=CASES), 'the level, Python': seconds(lambda: find_levels(area)),
               'the headline, Python': seconds(lambda: read_headlines(area))} for _ in range(ROUNDS)]
    least = {name: min(one[name] for one in rounds) / len(CASES) for name in rounds[0]}
    for name, each in least.items():
        peers = [peer for peer in PEERS if peer in least and name == 'the level, Node.js']
        ratios = ''.join(f'  {each / least[peer]:.2f} times {peer}' for peer in peers)
        print(f'{name:22} {each * 1e6:6.1f} us{ratios}')
    for n in (10_000, 100_000):
        for name, (add, evaluate) in (('Python', time_fund(n)), ('Node.js', in_node(fund=n))):
            print(f'a fund of {n:7,} events, {name:8} add {add:5.2f} s, load and evaluate {evaluate:5.2f} s')


if __name__ == '__main__':
    main()
