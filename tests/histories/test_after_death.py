# SPDX-License-Identifier: LGPL-2.1-or-later
"""After a death, no step is worded for a living child, and the work stays the same."""
import re
import unittest

from case import Case
from generator import list_facts, list_indicators

LIVING = re.compile(r"go(es)? home|home is safe|child's own words|keep the child|"
                    r"(see|ask|speak to|stay with|get|give|offer) the child\b|the child (is|needs|may|will)\b|"
                    r"cares for the child|begin treatment|child feels well|is the child safe|tell the child\b|"
                    r"when the baby is due|wait for the birth|plan for the baby",
                    re.IGNORECASE)
KEEPERS = [Case('rutland').then(f'facts age=9 record-keeper={role}') for role in ('teacher', 'social-worker')]


def list_summary(summary):
    return [summary.headline, summary.short, summary.family or '', *summary.notices]


def list_wording(case):
    items = [item for item in case.result.checklist if item.state in ('due', 'overdue', 'advice', 'later')]
    return [*list_summary(case.result.summary), *(item.name for item in items),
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

    def test_a_report_from_before_the_birth_keeps_its_tasks(self):
        before = Case('rutland').then('facts record-keeper=teacher unborn-child domestic-abuse')
        after = before.then('child-death-known')
        self.assert_is_reworded(after)
        self.assertLessEqual({'refer-unborn-baby', 'plan-for-baby'}, {task.step for task in after.view.tasks})

    def test_999_stays_first(self):
        for fact in 'immediate-danger', 'overdose':
            living = KEEPERS[0].then(f'facts {fact}')
            for case in KEEPERS[0].then(f'facts {fact} child-died'), living.then('child-death-known'):
                self.assert_is_reworded(case)
                summary = case.result.summary
                self.assertEqual((summary.danger, summary.short), (True, living.result.summary.short))
                self.assertRegex(summary.steps[0].act, r'^Call 999\..*ambulance')

    def test_at_night_it_asks_about_other_children(self):
        night = Case('rutland')
        night.now = night.now.replace(hour=21)
        for moves in 'facts neglect child-died', 'facts neglect; child-death-known':
            case = night.then('facts age=9 record-keeper=teacher', moves)
            self.assert_is_reworded(case)
            self.assertEqual(sum('other children safe until' in text for text in case.result.summary.safety_notices), 1)

    def test_the_usual_words_return_if_the_death_is_retracted(self):
        before = KEEPERS[0].then('facts unexplained-injury')
        self.assertEqual(list_wording(before.then('child-death-known id=d; retract d')), list_wording(before))


if __name__ == '__main__':
    unittest.main()
