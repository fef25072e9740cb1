# SPDX-License-Identifier: LGPL-2.1-or-later
"""`policy diff` finds the work that an overlay loses."""
import functools
import json
import unittest
from pathlib import Path

import safeguard

DOOR = safeguard.Door()
OVERLAY = {'safeguard-pack': 1, 'needs-library': '1.6', 'id': 'trial', 'title': 'Invented rules',
           'overlays': 'rutland', 'in-force': {'from': '2025-01-01'}}
SCHOOL = {'school': {'do': 'Invite the school.'}}

# Each has the loss that it must cause.
HARMFUL = (
    ('core-group', 'lost', {'events': {'ours': {}, 'child-protection-plan-began': {'when': ['ours']}}}),
    ('decide-on-harm', 'lost', {'events': {'assessment-started': {'when': ['early-help-began']}}}),
    ('tell-family', 'lost', {'terms': {'warning-ends': {'add': ['strategy-discussion']}}}),
    ('plan-visit', 'later', {'steps': {'plan-visit': {'suggests': '3 months'}}}),
    ('see-in-enquiry', 'less-urgent', {'steps': {'see-in-enquiry': {'urgency': 'next'}}}),
    ('assessment/history', 'lost', {'steps': {'assessment': {'advice': SCHOOL}}}),
)
GOOD = (
    {'casework': {'steps': {'strategy-discussion': {'advice': {'add': SCHOOL}}}}},
    {'casework': {'events': {'ours': {}, 'child-protection-plan-began': {'when': {'add': ['ours']}}}}},
    {'casework': {'steps': {'see-in-enquiry': {'do': 'Visit the child today.'}}}},
    {'casework': {'steps': {'need-plan-visit': {'suggests': '10 working days'}}}},
    {'casework': {'steps': {'family-meeting': {'in': 'need-plan', 'starts': [{'opened': 'need-plan'}],
                                               'do': 'Hold a family meeting.', 'suggests': '20 working days'}}}},
    {'timescales': {'plan-visit': {'name': 'Visit', 'limit': '5 working days',
                                   'starts': 'child-protection-plan-began', 'met-by': 'child-seen'}}},
)


def merge(one, other):
    return one | {key: merge(one[key], value) if key in one else value for key, value in other.items()}


def combine(overlays):
    """Each comparison takes seconds, so several overlays are tried as one."""
    return json.dumps(functools.reduce(merge, overlays, OVERLAY))


def compare(text):
    return DOOR.ask('policy-diff', first='rutland', second={'pack-text': text}, on='2026-12-01', lapsed=True,
                    model=True)


def list_losses(answer):
    histories = answer['histories']
    assert histories['number'] >= 300 and histories['unfinished'] < histories['number'] / 50, histories
    return {(loss['id'], loss['change']): loss['history'] for loss in histories['losses']}


class LostWork(unittest.TestCase):
    def test_harmful_overlays(self):
        losses = list_losses(compare(combine({'casework': casework} for _, _, casework in HARMFUL)))
        self.assertEqual({(step, change) for step, change, _ in HARMFUL} - set(losses), set())
        self.assertEqual(next(iter(losses)), ('tell-family', 'lost'))
        self.assertEqual([move.split()[0] for move in losses['tell-family', 'lost']][1:], ['strategy-discussion'])

    def test_good_overlays(self):
        answer = compare(combine(GOOD))
        self.assertEqual(list_losses(answer), {})
        self.assertEqual(set(answer['second']['layers']) ^ set(answer['first']['layers']), {'trial'})

    def test_family_help_loses_only_what_it_replaces(self):
        """Its own review can be overdue, so it cannot drift. Its assessment takes in any further need."""
        text = (Path(__file__).resolve().parents[2] / 'examples/overlay/family-help.yaml').read_text()
        self.assertEqual({step for step, _ in list_losses(compare(text))},
                         {'need-plan-review', 'manager-review/delay', 'decide-response', 'see-child'})

    def test_published_packs_are_not_played(self):
        answer = DOOR.ask('policy-diff', first='england-2018', second='england-2023')
        self.assertEqual((bool(answer['differences']), 'histories' in answer), (True, False))


if __name__ == '__main__':
    unittest.main()
