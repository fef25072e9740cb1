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


def on_one_day(earlier, moves):
    """The case after the earlier moves, and then some that have the next day's date but no time."""
    return play(WORKER, earlier, 'wait 1', *(f'{move} at=2025-03-04' for move in moves.split(';')))


class EarlierDecision(unittest.TestCase):
    def test_it_does_not_close_a_later_referral(self):
        for report in ('facts domestic-abuse', 'observed indicators=basic-care/not-fed', 'note text=Police_called.'):
            with self.subTest(report):
                case = on_one_day('facts neglect', f'no-further-action {APPROVED}; {report}; referral-received')
                self.assertLessEqual({'referral-decision', 'assessment'}, case.view.steps)

    def test_a_day_that_is_entered_newest_first_is_put_right(self):
        for earlier, moves in (
                ('', 'referral-decided; facts neglect; referral-received'),
                ('facts neglect', 'referral-decided; referral-received; facts domestic-abuse'),
                ('facts neglect', 'referral-decided; facts age=7; referral-received'),
                ('facts neglect', 'referral-decided; note new-concern=no text=Called_school.; referral-received')):
            with self.subTest(moves):
                self.assertEqual(on_one_day(earlier, moves).view.steps & {'referral-decision', 'assessment'},
                                 {'assessment'})

    def test_a_later_time_shows_that_it_is_about_the_new_referral(self):
        case = play(WORKER, 'facts neglect; wait 2; referral-decided at=2025-03-04T15:00',
                    'facts domestic-abuse at=2025-03-04T09:00; referral-received at=2025-03-04T10:00')
        self.assertEqual(case.view.steps & {'referral-decision', 'assessment'}, {'assessment'})

    def test_a_note_does_not_part_a_conference_from_its_outcome(self):
        case = on_one_day('facts neglect; referral-received; strategy-discussion',
                          'no-child-protection-plan; note text=The_minutes_were_sent.; initial-conference-held')
        self.assertEqual(case.view.steps & {'core-group', 'assessment'}, {'assessment'})


class CareBeforeReferral(unittest.TestCase):
    CARE = 'facts neglect; taken-into-police-protection; became-looked-after'

    def assessments(self, *moves):
        return [task.due for task in play(WORKER, *moves).view.tasks if task.step == 'assessment']

    def test_the_referral_starts_one_assessment(self):
        # 45 working days after 4 March 2025, with three bank holidays.
        self.assertEqual(self.assessments(self.CARE, 'wait 1; referral-received'), ['2025-05-09'])
        self.assertEqual(self.assessments(self.CARE, 'wait 1; referral-received; wait 7; referral-received'),
                         ['2025-05-09'])
        self.assertEqual(len(self.assessments(self.CARE, 'wait 30; referral-received')), 1)

    def test_it_starts_none_for_a_child_who_is_settled_or_was_assessed(self):
        for moves in (f'{self.CARE}; wait 33', f'{self.CARE}; wait 5; assessment-completed',
                      f'{self.CARE}; wait 20; looked-after-review-held', 'imported stage=looked-after at=2025-03-03',
                      'child-in-need-plan-began; wait 9; became-looked-after'):
            with self.subTest(moves):
                self.assertEqual(self.assessments(moves, 'wait 1; referral-received'), [])


class MedicalAssessment(unittest.TestCase):
    MEETING = 'referral-received; strategy-discussion'

    def test_a_meeting_leaves_the_task_for_the_worst_injuries_and_illness(self):
        # With no keeper, social care learns of the report only from the referral.
        for keeper, indicator in itertools.product((WORKER, 'facts age=7'), (
                'injuries/looks-inflicted', 'injuries/worse', 'discipline/worse', 'sexual-abuse/worse',
                'domestic-abuse/child-hurt', 'health-care/vital-care-withheld', 'health-care/worse',
                'development/failing-to-thrive', 'development/worse', 'own-substance-use/dangerous-use')):
            with self.subTest(keeper=keeper, indicator=indicator):
                self.assertIn('medical-assessment',
                              play(keeper, f'observed indicators={indicator}', self.MEETING).view.steps)

    def test_other_serious_signs_do_not_start_it(self):
        for indicator in ('online/worse', 'supervision/worse', 'warmth/worse', 'adult-mental-health/crisis'):
            with self.subTest(indicator):
                steps = play(WORKER, f'observed indicators={indicator}', self.MEETING).view.steps
                self.assertEqual(steps & {'medical-assessment', 'assessment'}, {'assessment'})


class PassedToEarlyHelp(unittest.TestCase):
    PASSED = 'facts young-carer; referral-received; early-help-began'

    def names_the_entry(self, case):
        return any('No further action' in notice for notice in case.result.summary.notices)

    def test_the_summary_names_the_entry_that_ends_the_assessment(self):
        case = play(WORKER, self.PASSED, 'wait 70')
        self.assertIn('assessment', case.view.steps)
        self.assertTrue(self.names_the_entry(case))
        case = case.then('no-further-action')
        self.assertEqual(case.view.steps & {'assessment', 'early-help-review'}, {'early-help-review'})
        self.assertFalse(self.names_the_entry(case))

    def test_it_does_not_if_an_assessment_is_wanted(self):
        for moves in ('early-help-began; wait 30; referral-received; referral-decided',
                      f'{self.PASSED}; assessment-started', f'{self.PASSED}; wait 30; referral-received',
                      f'{self.PASSED}; strategy-discussion'):
            with self.subTest(moves):
                case = play(WORKER, moves)
                self.assertIn('assessment', case.view.steps)
                self.assertFalse(self.names_the_entry(case))


if __name__ == '__main__':
    unittest.main()
