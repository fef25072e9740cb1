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


if __name__ == '__main__':
    unittest.main()
