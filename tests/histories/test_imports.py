# SPDX-License-Identifier: LGPL-2.1-or-later
"""An import neither invents lateness nor hides work. Each case here moves in on 3 March 2025."""
import re
import unittest

import safeguard
from case import play
from generator import invent, list_events

CHILD = 'facts record-keeper=social-worker date-of-birth=2016-05-10 at=2024-01-08'
VISIT = 'looked-after-child-visited'
LACKS = f'not-held=child-seen,core-group-held,{VISIT},initial-health-assessment-completed'
IN_CARE = f'{CHILD}; imported stage=looked-after at=2024-01-08 {LACKS} id=i; looked-after-review-held at=2025-01-21'
ASSESSED = f'imported stage=assessment at=2025-01-06 {LACKS}; assessment-completed at=2025-02-03'


def find(case, act):
    return [task for task in case.view.tasks if task.act == act]


def list_overdue(case):
    assert case.result.checklist
    return {task.step: task.due for task in case.view.tasks if task.is_overdue}


class NotHeld(unittest.TestCase):
    def test_the_work_is_unknown_and_not_late(self):
        case = play(IN_CARE)
        self.assertEqual((list_overdue(case), case.view.is_urgent, len(find(case, VISIT))), ({}, False, 1))
        self.assertEqual([clock.id for clock in case.result.due], ['looked-after-later-review'])

    def test_one_task_asks_for_each_type(self):
        case = play(CHILD, 'referral-received at=2025-01-06; referral-decided at=2025-01-06',
                    'imported stage=early-help at=2024-06-03 not-held=child-seen')
        self.assertEqual(len(find(case, 'child-seen')), 1)

    def test_the_latest_date_sets_the_next_one(self):
        for wait in 'wait 0', 'wait 2':
            self.assertEqual(list_overdue(play(IN_CARE, wait, f'{VISIT} at=2025-01-06')),
                             {'looked-after-visit': '2025-02-17'})
        case = play(IN_CARE, f'{VISIT} at=2025-02-24 id=v')
        self.assertEqual([task.due for task in find(case, VISIT)], ['2025-04-07'])
        self.assertEqual(case.then('retract v').view, play(IN_CARE).view)

    def test_an_unanswered_question_becomes_urgent(self):
        self.assertEqual([find(play(IN_CARE, f'wait {days}'), VISIT)[0].rank for days in (6, 8)], [1, 2])

    def test_other_work_is_still_late(self):
        self.assertEqual(list_overdue(play(CHILD, f'imported stage=child-protection-plan at=2024-10-01 {LACKS}')),
                         {'first-review-conference': '2025-01-01'})

    def test_work_that_is_due_after_the_import_can_be_late(self):
        case = play(CHILD, f'imported stage=child-protection-plan at=2025-02-24 {LACKS}; wait 14')
        self.assertEqual(list_overdue(case), {'core-group': '2025-03-10'})
        again = case.then(f'imported stage=child-protection-plan at=2025-02-24 {LACKS}')
        self.assertEqual(list_overdue(again), list_overdue(case))
        self.assertIn('looked-after-first-visit', list_overdue(play(IN_CARE, 'placement-made; wait 9')))

    def test_a_tick_is_late_only_if_it_was_due_after_the_import(self):
        case = play(IN_CARE, 'placement-made at=2025-01-27')
        self.assertEqual((list_overdue(case), 'placement-plan' in case.view.steps), ({}, True))
        self.assertIn('placement-plan', list_overdue(play(IN_CARE, 'placement-made at=2025-02-28; wait 9')))

    def test_a_later_correction_excuses_nothing_more(self):
        case = play(IN_CARE, 'placement-made; wait 30; correct i at=2024-01-09')
        self.assertIn('looked-after-first-visit', list_overdue(case))

    def test_a_later_import_excuses_nothing_that_was_missed_here(self):
        plan, old = 'imported stage=child-protection-plan at=2025-03-01', 'imported stage=early-help at=2024-02-01'
        for moves, stage in ((f'{plan}; wait 40', plan), (f'{plan} {LACKS} id=i; wait 40; retract i', plan),
                             ('child-protection-plan-began; wait 40', old)):
            self.assertIn('core-group', list_overdue(play(CHILD, moves, f'{stage} {LACKS}')))
        case = play(CHILD, 'referral-received; assessment-started; wait 5; case-closed; wait 3', f'{old} {LACKS}')
        self.assertIn('manager-review', case.view.steps)

    def test_a_closed_case_stays_closed(self):
        case = play(CHILD, 'referral-received at=2024-06-03; assessment-started at=2024-06-04',
                    'assessment-completed at=2024-07-01; case-closed at=2024-07-01', ASSESSED,
                    'case-closed at=2025-02-28')
        self.assertEqual((case.view.status, case.view.tasks, case.ended), ('closed', [], []))
        later = case.then('referral-received; assessment-started; assessment-completed; case-closed')
        self.assertIn('manager-review', later.view.steps)

    def test_danger_and_harm_are_never_unknown(self):
        stage = 'imported stage=assessment at=2025-01-06'
        for report in 'facts immediate-danger', 'facts sexual-abuse', 'went-missing', 'taken-into-police-protection':
            for ending in '', 'case-closed at=2025-02-28':
                usual, own = (play(CHILD, start, f'{report} at=2025-02-03', ending).view
                              for start in (stage, f'{stage} not-held={",".join(list_types())}'))
                self.assertTrue(own.is_urgent)
                self.assertEqual(own[:4], usual[:4])

    def test_it_changes_nothing_that_happens_afterwards(self):
        start = 'imported stage=early-help at=2025-01-06'
        for seed in range(20):
            moves = [move for move in invent(f'imports {seed}').moves
                     if not re.search(r'at=|^move|^correct|^retract|^step-|^note-|covers=', move)]
            usual, own = (play(f'{start} {lacks}; early-help-ended at=2025-02-03', *moves)
                          for lacks in ('', f'not-held={",".join(list_types())}'))
            self.assertEqual(own.view, usual.view, usual)

    def test_a_misspelt_type_is_rejected(self):
        with self.assertRaises(safeguard.Error) as caught:
            play('imported stage=assessment at=2025-01-06 not-held=child-sen')
        self.assertEqual(caught.exception.code, 'unknown-event')


def list_types():
    return [name for name in list_events() if name not in ('referral-details', 'imported')]


class MissingHistory(unittest.TestCase):
    def test_a_first_visit_is_not_late_after_later_work(self):
        case = play(IN_CARE.replace(LACKS, ''))
        self.assertEqual((list_overdue(case), 'looked-after-first-visit' in case.view.steps), ({}, True))

    def test_an_unfinished_assessment_keeps_its_date(self):
        for stage in 'child-in-need-plan', 'section-47-enquiry', 'child-protection-plan', 'looked-after':
            for start, due in (('referral-received at=2025-02-03', '2025-04-07'),
                               ('imported stage=assessment at=2025-02-03', '2025-04-07'),
                               ('imported stage=assessment at=2024-09-02', '2024-11-04')):
                case = play(CHILD, start, f'imported stage={stage} at=2025-02-26')
                self.assertEqual([task.due for task in find(case, 'assessment-completed')], [due])
                self.assertEqual(case.view.steps & {'referral-decision', 'assessment/prepare'}, set())

    def test_a_reassessment_is_imported(self):
        case = play(IN_CARE, 'imported stage=assessment at=2025-02-03')
        self.assertEqual([task.due for task in find(case, 'assessment-completed')], ['2025-04-07'])

    def test_an_old_referral_is_not_an_unfinished_assessment(self):
        moves = f'{CHILD}; referral-received at=2024-09-02; imported stage=child-in-need-plan at=2024-10-01'
        self.assertEqual(list_overdue(play(moves)), {})
        self.assertEqual(list_overdue(play(f'{moves} {LACKS}')), {'assessment': '2024-11-04'})


if __name__ == '__main__':
    unittest.main()
