# SPDX-License-Identifier: LGPL-2.1-or-later
"""Whatever else is known, no worry about a child makes an answer wait longer or forgets what a sign asks for.

Usage: test_worries.py SAFEGUARD
"""
import itertools
import json
import os
import pathlib
import subprocess
import sys
import unittest

import yaml

COMMAND = sys.argv.pop()
PACK = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT']) / 'src' / 'packs' / 'england-duties.yaml'
HARM = yaml.safe_load(PACK.read_text(encoding='utf-8'))['thresholds']['harm']
WORRIES = sorted({*HARM['signs'], *HARM['stand'], *HARM['asks'], 'immediate-danger', 'in-police-protection',
                  'homeless-at-16-or-17', 'privately-fostered', 'unborn-child', 'help-refused'})
URGENCIES = ('unknown', 'next', 'by', 'today', 'now')
# What is told of these signs, unless a child is in danger: of the family, or among the steps.
FAMILY = dict.fromkeys(('harmful-practice', 'fgm-found'), 'Do not ask or tell the family first.')
STEPS = {'non-mobile-baby-with-bruise': "Arrange for a paediatrician to see the baby.",
         'goes-missing': 'If the child is still missing, call the police now. Use 999 if you fear for their safety.',
         'homeless-at-16-or-17': 'Find them somewhere safe to stay tonight, then assess their needs.'}
AT_RISK_AT_HOME = {'domestic-abuse', 'hurt-in-domestic-abuse', 'high-risk-domestic-abuse'}


class WorriesTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        """Each worry, and each two, of which children's social care has been told or not."""
        cls.known = [frozenset(facts) for n in (1, 2) for facts in itertools.combinations(WORRIES, n)]
        requests = [{'safeguard-request': 1, 'verb': 'assess', 'policy': 'leeds', 'at': '2026-12-24T21:00',
                     'input': {'present': sorted(facts), 'events': {'referral-received': '2026-12-24'} if told else {}}}
                    for told in (False, True) for facts in cls.known]
        done = subprocess.run([COMMAND, 'serve'], input='\n'.join(map(json.dumps, requests)) + '\n', text=True,
                              stdout=subprocess.PIPE, check=True)
        answers = [json.loads(line)['summary'] for line in done.stdout.splitlines()]
        cls.untold = dict(zip(cls.known, answers))
        cls.told = dict(zip(cls.known, answers[len(cls.known):]))

    def test_no_worry_makes_it_wait(self):
        for told in (self.untold, self.told):
            for facts in self.known:
                now = URGENCIES.index(told[facts]['urgency'])
                for fact in facts:
                    self.assertGreaterEqual(now, URGENCIES.index(told[frozenset([fact])]['urgency']), (facts, fact))

    def test_nothing_is_forgotten(self):
        for told in (self.untold, self.told):
            for facts in self.known:
                summary = told[facts]
                if summary['danger']:
                    self.assertIn('999', summary['headline'])
                    continue
                acts = [step['do'] for step in summary['steps']]
                for fact in facts:
                    self.assertIn(FAMILY.get(fact, ''), summary['family'] or '', facts)
                    if fact in STEPS:
                        self.assertIn(STEPS[fact], acts, facts)
                if facts & AT_RISK_AT_HOME:
                    self.assertNotRegex(summary['family'], '^Tell the parents', facts)
                self.assertEqual(len(acts), len(set(acts)), facts)


if __name__ == '__main__':
    unittest.main()
