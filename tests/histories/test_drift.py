# SPDX-License-Identifier: LGPL-2.1-or-later
"""Work on a child's case becomes pressing if nobody does it. Each history starts on Monday 3 March 2025."""
import json
import pathlib
import tempfile
import unittest

from case import Case

COUNCIL, SCHOOL = 'facts record-keeper=social-worker age=9', 'facts record-keeper=safeguarding-lead age=9'
WELFARE, ACCEPTED = 'significant-welfare-concern', 'referral-received; referral-decided'
ASSESSING = f'{COUNCIL} {WELFARE}; {ACCEPTED}'
SEEING, DELAY = 'assessment/prepare', 'manager-review/delay'


def play(moves, packs=()):
    return Case(packs=packs).then(*moves.split('; '))


def find(moves, step):
    """The task's date, and whether it is pressing."""
    task = next(task for task in play(moves).view.tasks if task.step == step)
    return task.due, task.rank >= 2


def is_delayed(moves, packs=()):
    tasks = play(moves, packs).view.tasks
    assert tasks
    return DELAY in {task.step for task in tasks}


def list_steps(moves):
    return [step.checklist_id.partition('@')[0] for step in play(moves).result.summary.steps if step.checklist_id]


class SeeingTheChild(unittest.TestCase):
    def test_it_is_chased_after_ten_working_days(self):
        self.assertEqual(find(f'{ASSESSING}; wait 14', SEEING), ('2025-03-17', False))
        self.assertEqual(find(f'{ASSESSING}; wait 15', SEEING), ('2025-03-17', True))
        self.assertEqual(str(play(ASSESSING).result.next_change.date()), '2025-03-18')

    def test_a_manager_still_reviews_the_delay(self):
        for moves in ASSESSING, f'{ASSESSING}; saved-in-a-file', f'{ASSESSING}; early-help-began':
            self.assertTrue(is_delayed(f'{moves}; wait 93'), moves)

    def test_some_have_no_date(self):
        for moves in (f'facts age=9 {WELFARE}; {ACCEPTED}', f'{ASSESSING}; facts abuse; strategy-discussion',
                      f'facts reporter=teacher age=9 {WELFARE}; child-seen; {ACCEPTED}',
                      f'facts record-keeper=social-worker expected-birth=2025-08-01 {WELFARE}; {ACCEPTED}'):
            self.assertEqual(find(f'{moves}; wait 30', SEEING), ('', False), moves)

    def test_a_date_that_comes_later_counts_from_then(self):
        for before, entry in (
                (f'facts age=9 {WELFARE}; {ACCEPTED}', 'facts record-keeper=social-worker'),
                (f'facts record-keeper=social-worker expected-birth=2025-03-20 {WELFARE}; {ACCEPTED}',
                 'facts date-of-birth=2025-03-17'),
                (f'{ASSESSING}; facts abuse; strategy-discussion', 'section-47-enquiry-completed conference=no')):
            moves = f'{before}; wait 14; {entry}; wait 7; facts record-keeper=social-worker'
            self.assertEqual(find(moves, SEEING), ('2025-03-31', False), entry)

    def test_a_child_on_a_plan_who_was_never_seen_is_chased(self):
        plan = 'initial-conference-held plan=yes; wait 15'
        self.assertEqual(find(f'{COUNCIL}; {plan}', 'plan-visit'), ('2025-03-17', True))
        self.assertEqual(find(f'{COUNCIL}; child-seen; {plan}', 'plan-visit'), ('2025-03-17', False))
        imported = 'imported stage=child-protection-plan at=2025-03-03; wait 15'
        self.assertEqual(find(f'{COUNCIL}; {imported}', 'plan-visit'), ('2025-03-17', False))

    def test_a_notice_asks_for_the_keeper_only_if_that_would_give_dates(self):
        def asks(moves):
            return any('whoever keeps it' in notice for notice in play(moves).result.summary.notices)

        unnamed = f'facts age=9 {WELFARE}; {ACCEPTED}'
        self.assertTrue(asks(unnamed))
        for moves in ASSESSING, f'{unnamed}; child-seen', f'{unnamed}; typed-late', f'referral-sent; {unnamed}':
            self.assertFalse(asks(moves), moves)
        self.assertEqual(find('child-in-need-plan-began; facts record-keeper=social-worker', 'need-plan-visit')[0],
                         '2025-03-31')

    def test_an_overdue_assessment_asks_for_a_visit_only_if_one_is_needed(self):
        def asks(moves):
            summary = play(moves).result.summary
            is_asked = summary.headline.startswith('See the child today')
            self.assertEqual(any(step.act.startswith('See the child') for step in summary.shown_steps), is_asked)
            return is_asked

        self.assertTrue(asks(f'{ASSESSING}; child-seen; wait 70'))
        self.assertFalse(asks(f'{ASSESSING}; wait 69; child-seen; wait 1'))
        self.assertFalse(asks(f'facts record-keeper=social-worker expected-birth=2025-09-01; {ACCEPTED}; wait 70'))

    def test_a_child_who_is_never_seen_alone(self):
        for start, visit in (('became-looked-after', 'looked-after-child-visited'),
                             ('private-fostering-notified', 'private-fostering-visited')):
            for answers, is_advised in ('no', False), ('no no', True), ('no no yes', False):
                moves = '; '.join([COUNCIL, start, *(f'wait 2; {visit} alone={alone}' for alone in answers.split())])
                self.assertEqual(any('/never-alone' in item.id for item in play(moves).result.checklist),
                                 is_advised, moves)

    def test_a_school_absence_has_a_suggested_date(self):
        self.assertEqual(find(f'{SCHOOL}; first-day-absent; wait 11', 'missing-from-school'), ('2025-03-14', False))
        self.assertEqual(find(f'{SCHOOL}; first-day-absent; wait 12', 'missing-from-school'), ('2025-03-14', True))


class Delays(unittest.TestCase):
    def test_each_wait(self):
        for moves, days in (
                (f'{SCHOOL} {WELFARE}', 14), (f'{SCHOOL}; observed indicators=development/growth-falling', 14),
                (f'{SCHOOL} reporter=parent {WELFARE}', 14), (f'{SCHOOL} disabled', 92),
                (f'{SCHOOL} {WELFARE}; early-help-began', 92),
                (f'{SCHOOL} radicalisation; referral-sent; referral-decided', 92),
                (f'facts age=9 {WELFARE}; {ACCEPTED}; child-seen; assessment-completed', 28)):
            with self.subTest(moves):
                self.assertEqual([is_delayed(f'{moves}; wait {n}') for n in (days, days + 1)], [False, True])
                self.assertEqual((play(f'{moves}; wait {days}').result.next_change.date()
                                  - play(f'{moves}; wait {days}').result.at.date()).days, 1)

    def test_an_older_referral_with_a_longer_wait_or_none_hides_nothing(self):
        for older in (f'{SCHOOL} disabled; wait 7', f'{SCHOOL} {WELFARE}; typed-late; wait 7',
                      f'{SCHOOL}; wait 98; facts {WELFARE} at=2025-03-03'):
            moves = f'{older}; facts {WELFARE}'
            self.assertEqual([is_delayed(f'{moves}; wait {n}') for n in (14, 15)], [False, True], older)
            result = play(f'{moves}; wait 14').result
            self.assertEqual((result.next_change.date() - result.at.date()).days, 1)
            self.assertFalse(is_delayed(f'{moves}; wait 15; tick {DELAY}; wait 1'), older)
            self.assertFalse(is_delayed(f'{moves}; wait 15; referral-sent'), older)

    def test_an_urgent_referral_does_not_hide_a_later_ones_delay(self):
        urgent = f'{SCHOOL} abuse; wait 7'
        self.assertEqual([is_delayed(f'{urgent}; facts {WELFARE}; wait {n}') for n in (14, 15)], [False, True])
        self.assertFalse(is_delayed(f'{urgent}; wait 15'))

    def test_some_work_never_goes_to_a_manager(self):
        for moves in (f'facts record-keeper=parent age=9 {WELFARE}', f'facts reporter=public age=9 {WELFARE}',
                      f'{SCHOOL} additional-need', f'{SCHOOL} {WELFARE}; referral-sent; no-further-action',
                      f'{SCHOOL} {WELFARE}; referral-sent', f'{SCHOOL} {WELFARE}; typed-late',
                      f'{SCHOOL}; wait 100; facts {WELFARE} at=2025-03-03'):
            self.assertFalse(is_delayed(f'{moves}; wait 400'), moves)

    def test_a_delay_ranks_below_other_work_for_today(self):
        steps = list_steps(f'{SCHOOL} radicalisation; referral-sent; referral-decided; wait 100; '
                           'went-missing; referral-sent; tick report-missing; wait 1')
        self.assertLess(steps.index('still-missing'), steps.index(DELAY))

    def test_an_overlay_can_change_the_wait_for_a_referral(self):
        with tempfile.TemporaryDirectory() as folder:
            overlay = pathlib.Path(folder, 'ours.yaml')
            overlay.write_text(json.dumps({
                'safeguard-pack': 1, 'id': 'ours', 'title': 'Invented rules', 'overlays': 'kent',
                'in-force': {'from': '2024-01-01'}, 'casework': {'steps': {'refer': {'drifts-after': '2 days'}}}}))
            self.assertTrue(is_delayed(f'{SCHOOL} {WELFARE}; wait 3', (str(overlay),)))


class WhoHasTheCase(unittest.TestCase):
    SENT = f'{SCHOOL} abuse; referral-sent; referral-decided'

    def test_social_care_has_an_accepted_referral_until_its_work_ends(self):
        def has_case(moves):
            return 'social care has the case' in play(moves).result.summary.headline

        for moves in self.SENT, f'{self.SENT}; wait 91', f'{SCHOOL} {WELFARE}; referral-sent; referral-decided':
            self.assertTrue(has_case(moves), moves)
        for ending in ('wait 92', 'child-in-need-plan-ended', 'taken-over-elsewhere',
                       'judgement duty=universal by=social_worker reason=Agreed'):
            self.assertFalse(has_case(f'{self.SENT}; {ending}'), ending)

    def test_a_referrer_is_not_asked_to_tell_them_again(self):
        self.assertIn('once you tell them', play(f'{SCHOOL} abuse').result.to_json())
        for moves in self.SENT, f'{self.SENT}; wait 200':
            self.assertNotIn('once you tell them', play(moves).result.to_json())


if __name__ == '__main__':
    unittest.main()
