# SPDX-License-Identifier: LGPL-2.1-or-later
"""A child who is out of school. Each history starts on Monday 3 March 2025."""
import unittest

from case import play

SCHOOL = 'facts record-keeper=safeguarding-lead age=9'
ABSENT = f'{SCHOOL}; first-day-absent'
REPORT, CHECK = 'missing-from-school', 'report-past-absence'


def list_open(moves):
    return sorted(task.step for task in play(moves).view.tasks if task.step in (REPORT, CHECK))


class Returning(unittest.TestCase):
    def test_it_is_offered(self):
        self.assertIn('returned-to-school', play(ABSENT).offers)
        self.assertNotIn('returned-to-school', play(SCHOOL).offers)

    def test_a_short_absence_needs_no_report(self):
        for days in 0, 3, 13:
            self.assertEqual(list_open(f'{ABSENT}; wait {days}; returned-to-school; wait 90'), [])
        self.assertEqual(play(f'{ABSENT}; wait 3; returned-to-school').ended, [])

    def test_a_long_absence_asks_once(self):
        back = f'{ABSENT}; wait 14; returned-to-school'
        self.assertEqual(list_open(f'{back}; returned-to-school'), [CHECK])
        for answer in f'tick {CHECK}', 'absence-reported':
            self.assertEqual(list_open(f'{back}; {answer}; returned-to-school'), [])
        self.assertEqual(list_open(f'{ABSENT}; wait 14; absence-reported; returned-to-school'), [])

    def test_only_a_return_starts_the_count_again(self):
        self.assertEqual(list_open(f'{ABSENT}; wait 10; first-day-absent; wait 4; returned-to-school'), [CHECK])
        self.assertEqual(
            list_open(f'{ABSENT}; wait 2; returned-to-school; wait 8; first-day-absent; wait 4; returned-to-school'),
            [])

    def test_a_late_entry_counts_from_its_date(self):
        self.assertEqual(list_open(f'{ABSENT}; wait 30; returned-to-school at=2025-03-05'), [])

    def test_nothing_else_ends_the_report(self):
        for later in 'child-found-or-returned', 'returned-to-school id=r; retract r':
            self.assertEqual(list_open(f'{ABSENT}; wait 3; {later}'), [REPORT])


if __name__ == '__main__':
    unittest.main()
