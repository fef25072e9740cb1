# SPDX-License-Identifier: LGPL-2.1-or-later
"""Social care records that a child has a protection plan, but no event began one. So no review has a date."""
import unittest

from case import play

KEEPER, FACT, STEP = 'facts record-keeper=social-worker age=9', 'facts child-protection-plan', 'ask-when-plan-began'
ENDED = (f'{KEEPER}; child-protection-plan-began; wait 60; '
         'child-protection-plan-ended approved-by=team_manager reason=Safe')


def questions(*moves):
    return [task for task in play(*moves).view.tasks if task.step == STEP]


class UndatedPlans(unittest.TestCase):
    def test_the_question_is_pressing_after_five_working_days(self):
        # The fact is entered on Monday 3 March.
        self.assertEqual([[task.urgency for task in questions(KEEPER, FACT, f'wait {days}')] for days in (4, 8)],
                         [['next'], ['today']])

    def test_its_answer_starts_the_review(self):
        question, = questions(KEEPER, FACT)
        tasks = play(KEEPER, FACT, f'{question.act} at=2025-02-03').view.tasks
        self.assertEqual([task.due for task in tasks if task.step == 'first-review-conference'], ['2025-05-03'])

    def test_each_true_answer_ends_it(self):
        for answer in ('child-protection-plan-began', 'imported stage=child-protection-plan at=2025-02-03',
                       f'{FACT}=no', f'tick {STEP}; wait 9; {FACT}', 'facts lives-in-another-area', 'transferred-in',
                       'case-closed approved-by=team_manager reason=Elsewhere'):
            self.assertEqual(questions(KEEPER, FACT, answer), [], answer)

    def test_a_form_may_be_out_of_date_for_three_months(self):
        self.assertEqual([len(questions(ENDED, f'wait {days}', FACT)) for days in (90, 94)], [0, 1])

    def test_nobody_is_asked_needlessly(self):
        for before in ('facts record-keeper=safeguarding-lead', 'facts record-keeper=social-worker age=19',
                       f'{KEEPER}; child-protection-plan-began', f'{KEEPER}; transferred-in',
                       f'{KEEPER} lives-in-another-area'):
            self.assertTrue(play(before, FACT).result.checklist)
            self.assertEqual(questions(before, FACT), [], before)

    def test_new_harm_still_leads(self):
        first = play(KEEPER, FACT, 'wait 20; facts sexual-abuse').result.summary.steps[0]
        self.assertNotIn(STEP, first.checklist_id)


if __name__ == '__main__':
    unittest.main()
