# SPDX-License-Identifier: LGPL-2.1-or-later
"""A private fostering arrangement needs visits, however old it is (SI 2005/1533, regulations 7 and 8)."""
import unittest

from case import play

OLD = 'facts record-keeper=social-worker age=9; private-fostering-a-year-old'
NOTIFIED, VISITED = 'private-fostering-notified', 'private-fostering-visited'


def list_visits(*moves):
    return sorted((task.step, task.due) for task in play(*moves).view.tasks
                  if task.step.startswith('private-fostering-visit'))


class OverAYearOld(unittest.TestCase):
    """Each history starts on Monday 3 March 2025."""

    def test_visits_are_due_every_12_weeks(self):
        self.assertEqual(list_visits(OLD), [('private-fostering-visit-later', '2025-05-26')])
        self.assertEqual(list_visits(OLD, 'wait 7', NOTIFIED, VISITED),
                         [('private-fostering-visit-later', '2025-06-02')])

    def test_a_notice_needs_a_visit_within_7_working_days(self):
        for repeat in '', f'wait 1; {NOTIFIED}':
            with self.subTest(repeat):
                self.assertEqual(list_visits(OLD, 'wait 7', NOTIFIED, repeat),
                                 [('private-fostering-visit', '2025-03-19'),
                                  ('private-fostering-visit-later', '2025-05-26')])

    def test_a_notice_after_a_visit_adds_nothing(self):
        self.assertEqual(list_visits(OLD, VISITED, 'wait 7', NOTIFIED), list_visits(OLD, VISITED))


if __name__ == '__main__':
    unittest.main()
