# SPDX-License-Identifier: LGPL-2.1-or-later
"""After a death, no step is worded for a living child, and the work stays the same."""
import re
import unittest

from case import Case
from generator import list_facts, list_indicators

LIVING = re.compile(r"go(es)? home|home is safe|child's own words|keep the child|"
                    r"(see|ask|speak to|stay with|get|give|offer) the child\b|the child (is|needs|may|will)\b|"
                    r"cares for the child|begin treatment", re.IGNORECASE)
KEEPERS = [Case('rutland').then(f'facts age=9 record-keeper={role}') for role in ('teacher', 'social-worker')]


def list_wording(case):
    items = [item for item in case.result.checklist
             if item.state in ('due', 'overdue', 'advice', 'later') and not item.id.startswith('call-999')]
    return [case.result.summary.headline, case.result.summary.short, *(item.name for item in items),
            *(item.to_do_label or '' for item in items)]


class AfterDeath(unittest.TestCase):
    def assert_is_reworded(self, case):
        with self.subTest(str(case)):
            self.assertIn('review-after-death', case.view.steps)
            self.assertEqual([text for text in list_wording(case) if LIVING.search(text)], [])

    def test_any_fact_that_comes_with_the_death(self):
        for start in KEEPERS:
            for fact in list_facts():
                self.assert_is_reworded(start.then(f'facts {fact} child-died'))

    def test_any_indicator_from_before_the_death(self):
        for indicator in list_indicators():
            self.assert_is_reworded(KEEPERS[0].then(f'observed indicators={indicator}', 'child-death-known'))

    def test_an_earlier_report_keeps_its_tasks(self):
        for start, step in zip(KEEPERS, ('refer', 'strategy-discussion')):
            before = start.then('facts unexplained-injury')
            after = before.then('child-death-known')
            self.assertTrue(any(LIVING.search(text) for text in list_wording(before)))
            self.assert_is_reworded(after)
            [task] = [task for task in before.view.tasks if task.step == step]
            self.assertIn(task, after.view.tasks)
            self.assertTrue(any(item.id.startswith('check-siblings') for item in after.result.checklist))

    def test_999_is_unchanged(self):
        living, dead = (KEEPERS[0].then(f'facts immediate-danger {more}').result.summary for more in ('', 'child-died'))
        self.assertEqual((dead.danger, dead.headline, dead.steps[0].act), (True, living.headline, living.steps[0].act))

    def test_the_usual_words_return_if_the_death_is_retracted(self):
        before = KEEPERS[0].then('facts unexplained-injury')
        self.assertEqual(list_wording(before.then('child-death-known id=d; retract d')), list_wording(before))


if __name__ == '__main__':
    unittest.main()
