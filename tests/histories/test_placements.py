# SPDX-License-Identifier: LGPL-2.1-or-later
"""The type of a placement sets its visits and legal limits (Care Planning Regulations 19, 24 and 28)."""
import unittest

from case import play

KEEPER = 'facts record-keeper=social-worker age=9'
CARE = f'{KEEPER}; became-looked-after'  # on Monday 3 March 2025
TEMPORARY = 'placement-type=temporary-carer'


def find(step, *moves):
    return [task for task in play(*moves).view.tasks if task.step == step]


class NoType(unittest.TestCase):
    def asks(self, *moves):
        return find('ask-about-placement', *moves)

    def test_a_task_asks_for_it(self):
        for moves in (CARE, f'{KEEPER}; care-order-made', f'{CARE} placement-type=other; wait 40; placement-made',
                      f'{CARE} {TEMPORARY}; wait 9; placement-made'):
            self.assertEqual([task.act for task in self.asks(moves)], ['placement-described'], moves)

    def test_it_never_becomes_pressing(self):
        for days in 10, 111, 113, 400:
            self.assertEqual([task.rank for task in self.asks(CARE, f'wait {days}')], [1])

    def test_each_true_answer_ends_it(self):
        for answer in ('placement-described placement-type=other', 'placement-described placement-type=foster-care',
                       'looked-after-child-visited placement-type=other', f'placement-made {TEMPORARY}',
                       'ceased-to-be-looked-after'):
            self.assertEqual(self.asks(CARE, 'wait 2', answer), [], answer)

    def test_nobody_is_asked_needlessly(self):
        for moves in (f'{CARE} placement-type=other', f'{CARE} placement-type=other; wait 20; care-order-made',
                      f'{KEEPER}; placement-made placement-type=other; wait 1; became-looked-after',
                      f'{KEEPER}; imported stage=looked-after at=2024-06-03',
                      f'{KEEPER}; wait 100; became-looked-after at=2025-03-03',
                      'facts record-keeper=safeguarding-lead; became-looked-after'):
            self.assertTrue(play(moves).result.checklist)
            self.assertEqual(self.asks(moves), [], moves)


class LateType(unittest.TestCase):
    def approval(self, *moves):
        task, = find('temporary-approval', *moves, f'placement-described {TEMPORARY}')
        return task.due

    def test_a_temporary_carer_counts_from_the_placement_for_16_weeks(self):
        # 16 weeks from 3 March, counting that day, end on 22 June.
        for days, due in (0, '2025-06-22'), (7, '2025-06-22'), (8, '2025-06-22'), (111, '2025-06-22'):
            self.assertEqual(self.approval(CARE, f'wait {days}'), due, days)

    def test_it_then_becomes_overdue(self):
        moves = CARE, f'wait 20; placement-described {TEMPORARY}'
        self.assertEqual([find('temporary-approval', *moves, f'wait {days}')[0].is_overdue for days in (91, 92)],
                         [False, True])

    def test_a_move_starts_afresh(self):
        for move in 'placement-made', 'home-changed lives=elsewhere':
            self.assertEqual(self.approval(CARE, 'wait 28', move), '2025-07-20')

    def test_a_changed_type_has_no_date(self):
        self.assertEqual(self.approval(f'{CARE} placement-type=other', 'wait 50'), '')

    def test_a_parents_assessment_is_only_suggested_after_seven_days(self):
        described = 'placement-described placement-type=parent-before-assessment'
        for days, due, is_overdue in (7, '2025-03-17', True), (8, '2025-03-25', False):
            self.assertEqual([task.rank for task in find('assess-parent', CARE, f'wait {days}', described)], [1])
            task, = find('assess-parent', CARE, f'wait {days}', described, 'wait 15')
            self.assertEqual((task.due, task.is_overdue, task.rank), (due, is_overdue, 2))


class LateEntry(unittest.TestCase):
    def test_the_limit_keeps_its_date_and_becomes_a_question(self):
        for days, is_late in (90, False), (94, True):
            case = play(KEEPER, f'wait {days}; became-looked-after at=2025-03-03 {TEMPORARY}; wait 30')
            item, = [item for item in case.result.checklist if item.id.startswith('temporary-approval')]
            self.assertEqual((str(item.due), item.urgency), ('2025-06-22', 'today'))
            self.assertEqual((item.state, '?' in item.to_do_label), ('due' if is_late else 'overdue', is_late))
            for answer in 'tick temporary-approval', 'placement-described placement-type=other':
                self.assertNotIn('temporary-approval', case.then(answer).view.steps)


if __name__ == '__main__':
    unittest.main()
