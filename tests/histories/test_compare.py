# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks that the comparison with the last release finds each kind of loss."""
import json
import unittest

from case import play
from compare import check_history, record_history
from generator import COUNCIL


class Comparison(unittest.TestCase):
    def test_a_version_agrees_with_itself(self):
        history = record_history('1')
        self.assertGreater(len(json.loads(history)), 3)
        self.assertEqual(check_history(history), [])

    def test_each_kind_of_loss_is_found(self):
        case = play(COUNCIL, 'referral-received')
        [task] = [task for task in case.view.tasks if task.id == 'assessment']
        for kind, before in {'refer is missing': {'tasks': [task._replace(id='refer@e1')]},
                             'assessment is due later': {'tasks': [task._replace(due='2025-03-04')]},
                             'assessment is less urgent': {'tasks': [task._replace(urgency='today')]},
                             'warning is missing': {'family': 'not-first'},
                             'danger is missing': {'danger': True}}.items():
            history = [(COUNCIL, case.before.view), ('referral-received', case.view._replace(**before))]
            self.assertEqual(check_history(json.dumps(history)),
                             [(None, f'{kind} after referral-received', str(case))])


if __name__ == '__main__':
    unittest.main()
