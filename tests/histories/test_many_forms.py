# SPDX-License-Identifier: LGPL-2.1-or-later
"""Forms skip the reports that they cannot change, but still reach every report that they can."""
import unittest
from datetime import timedelta

from case import START, Case, MovingArea

# More reports than fit in one word of a search's bits.
N_FORMS = 70
WORKER = 'facts record-keeper=social-worker date-of-birth=2011-02'
BLANKS = dict.fromkeys(('self-harm', 'goes-missing', 'additional-need', 'abuse', 'sexual-abuse'), 'unknown')
APPROVED = 'approved-by=team_manager reason=Agreed_in_supervision'


def after_forms(*moves, blanks=BLANKS):
    """The moves, and then a daily form about neglect, each of which has its strategy discussion."""
    case = Case('rutland').then(WORKER, *moves)
    for _ in range(N_FORMS):
        MovingArea.now = case.now = case.now + timedelta(days=1)
        case.record.add('facts', {**blanks, 'neglect': 'yes'})
        case.record.add('strategy-discussion')
    return case.then('wait 1')


def count_warnings(case):
    return sum(finding.code == 'event-not-counted' for finding in case.result.findings)


class ManyForms(unittest.TestCase):
    def test_unknown_is_the_same_as_a_blank(self):
        unknown, blank = after_forms(), after_forms(blanks={})
        self.assertTrue(blank.view.steps)
        self.assertEqual(unknown.view, blank.view)

    def test_no_still_ends_danger(self):
        before = after_forms('facts immediate-danger', blanks={'immediate-danger': 'unknown'})
        self.assertTrue(before.view.danger)
        self.assertFalse(before.then('facts immediate-danger=no').view.danger)

    def test_an_outcome_reaches_the_latest_episode(self):
        back = after_forms(blanks={'child-back': 'unknown'}).then('facts goes-missing', 'wait 1', 'facts child-back')
        missing = back.before.before
        urgent = missing.view.steps - back.view.steps
        self.assertTrue(urgent)
        self.assertLessEqual(urgent, back.then('wait 1', 'facts child-back=no').view.steps)

    def test_denying_an_unanswered_report_gets_a_notice(self):
        reported = after_forms().then('facts sexual-abuse', 'wait 1')
        for answer in 'no', 'unknown':
            with self.subTest(answer):
                denied = reported.then(f'facts sexual-abuse={answer}')
                self.assertEqual(count_warnings(denied), count_warnings(reported) + 1)

    def test_a_reopened_report_gets_the_notice_again(self):
        closed = Case('rutland').then(WORKER, 'facts sexual-abuse id=r1', 'wait 1',
                                      f'case-closed covers=r1 {APPROVED}', 'wait 1')
        denied = closed.then('facts sexual-abuse=unknown', 'wait 1')
        self.assertEqual(count_warnings(denied), count_warnings(closed))
        reopened = denied.then('reopen', 'wait 1')
        self.assertEqual(count_warnings(reopened.then('facts sexual-abuse=unknown')), count_warnings(reopened) + 1)

    def test_an_answer_timed_before_a_report_gets_a_notice(self):
        day = START.date()
        answered = Case('rutland').then(f'{WORKER} at={day}T06:00', f'facts sexual-abuse at={day}T08:00',
                                        f'strategy-discussion at={day}T08:30')
        for time, n_notices in ('07:00', 1), ('08:45', 0):
            with self.subTest(time):
                denied = answered.then(f'facts sexual-abuse=unknown at={day}T{time}')
                self.assertEqual(count_warnings(denied), n_notices)


if __name__ == '__main__':
    unittest.main()
