# SPDX-License-Identifier: LGPL-2.1-or-later
"""For a child for whom nothing was done, each duty in duties.tsv is on the team's list or is named as not checked."""
import unittest
from pathlib import Path

import yaml
from council import KEY, Child, Council, leave_care

HERE = Path(__file__).resolve().parent
PACK = HERE.parents[2] / 'src' / 'packs' / 'defaults' / 'england-casework.yaml'
DUTIES = [line.split('\t') for line in (HERE / 'duties.tsv').read_text().splitlines() if not line.startswith('#')]
WITHOUT_DUTIES = {
    'pregnancy': 'It only dates the birth. The duties are those of the assessment or plan.',
    'early-help': 'It is voluntary, and the tables do not have it.',
    'care-under-16': 'It only times the leaving-care assessment.',
    'next-step': 'No work is under way.',
}


def neglect():
    """One child in each stage."""
    return {
        'contact': Child().add('contacts', 10, ''),
        'referral': Child().add('cin_episodes', KEY, 10, '', 'N', None),
        'assessment': Child().refer(100),
        'enquiry': Child().refer(10).enquire(10),
        'conference': Child().assess(60).enquire(50, 44),
        'protection-plan': Child().assess(230).protect(200),
        'need-plan': Child().assess(230).add('cin_plans', KEY, 200, None),
        'care': Child(17).assess(260).care(220),
        'short-breaks': Child().assess(260).care(220, 'V4'),
        'leaving-care': leave_care(19).add('care_leavers', 'Former Relevant', 'NO', None, None),
        'police-protection': Child().refer(12).care(12, 'L1'),
        'emergency-order': Child().refer(20).care(20, 'L2'),
        'private-fostering': Child().refer(200, 'PRIVATE_FOSTERING'),
    }


class LawTest(unittest.TestCase):
    def test_every_stage_is_in_the_table(self):
        stages = yaml.safe_load(PACK.read_text())['casework']['stages']
        self.assertEqual({row[0] for row in DUTIES}, stages.keys() - WITHOUT_DUTIES.keys())

    def test_every_duty_is_listed_or_named(self):
        children = neglect()
        for stage, child in children.items():  # Each has a team of its own, whose worker has left.
            if stage != 'contact':
                child.allocate(next(cells[1] for table, cells in child.rows if table == 'cin_episodes'), 5, stage)
        council = Council(type(self)).load(children)
        for stage, duty, _, task, words in DUTIES:
            team = stage if stage != 'contact' else ''
            with self.subTest(stage=stage, duty=duty):
                if task != '-':
                    self.assertIn(task, council.list_work(stage))
                    self.assertEqual({row['Team'] for row in council.rows if row['Record'] == stage}, {team})
                else:
                    self.assertIn(words, ' '.join(row['What'] for row in council.rows
                                                  if row['Status'] == 'not-checked' and row['Team'] == team))


if __name__ == '__main__':
    unittest.main()
