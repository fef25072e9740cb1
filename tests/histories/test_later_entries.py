# SPDX-License-Identifier: LGPL-2.1-or-later
"""A routine answer, or the order of entry, does not lose work for a child."""
import itertools
import unittest

from case import play

WORKER = 'facts record-keeper=social-worker date-of-birth=2017-05'
LEAD = 'facts record-keeper=safeguarding-lead date-of-birth=2017-05'
ENQUIRY = 'referral-received; strategy-discussion; child-seen; wait 2'
APPROVED = 'approved-by=team_manager reason=Advice_was_given'


class LaterNo(unittest.TestCase):
    # The keeper, a sign of harm, what answers it, and a task that it leaves.
    REPORTS = [(WORKER, 'high-risk-domestic-abuse', ENQUIRY, 'refer-to-marac'),
               (WORKER, 'sexual-abuse', ENQUIRY, 'medical-assessment'),
               (WORKER, 'fgm-found', ENQUIRY, 'fgm-report'),
               (LEAD, 'allegation-against-staff', 'referral-sent', 'lado-informed')]

    def test_an_answered_report_keeps_its_warning_and_tasks(self):
        for (keeper, sign, answer, task), word in itertools.product(self.REPORTS, ('no', 'unknown')):
            with self.subTest(sign=sign, word=word):
                before = play(keeper, f'facts {sign}', answer)
                after = before.then(f'facts {sign}={word}')
                self.assertIn(task, after.view.steps)
                self.assertEqual((after.view.ids, after.view.family), (before.view.ids, before.view.family))
                self.assertLessEqual(set(after.result.summary.notices), set(before.result.summary.notices))

    def test_the_warning_lasts_through_an_enquiry(self):
        self.assertEqual(play(WORKER, 'facts abuse', ENQUIRY, 'facts abuse=no').view.family, 'not-first')

    def test_correcting_or_retracting_withdraws_the_report(self):
        for keeper, sign, answer, task in self.REPORTS:
            for move in ('retract r', f'correct r {sign}=no'):
                with self.subTest(sign=sign, move=move):
                    case = play(keeper, f'facts id=r {sign}', answer, move)
                    self.assertTrue(case.result.checklist)
                    self.assertNotIn(task, case.view.steps)

    def test_a_no_still_ends_danger_and_a_need(self):
        for sign, task in ('immediate-danger', 'call-999'), ('family-without-a-home', 'ask-housing'):
            with self.subTest(sign):
                before = play(WORKER, f'facts {sign}; referral-received; referral-decided; wait 2')
                self.assertIn(task, before.view.steps - before.then(f'facts {sign}=no').view.steps)


if __name__ == '__main__':
    unittest.main()
