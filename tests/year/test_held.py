# SPDX-License-Identifier: LGPL-2.1-or-later
"""A meeting's status is asked about only if it may mean that the meeting was not held."""
import unittest

import sheets


def count_questions(heading, status):
    rows = f'Meeting,Group,Date,{heading}\nM1,Executive,15/05/2025,Held\nM2,Executive,15/01/2026,{status}\n'
    return len(sheets.year({'meetings.csv': rows}, on='2026-04-20')['questions'])


class Status(unittest.TestCase):
    def test_a_meeting_that_was_held_needs_no_question(self):
        for heading, status in ('State', 'Planned and held'), ('Outcome', 'Pending'), ('Outcome', 'TBC'):
            self.assertEqual(count_questions(heading, status), 0, status)

    def test_a_meeting_that_may_not_have_been_held_is_asked_about(self):
        for heading, status in ('State', 'Pending'), ('State', 'TBC'), ('Outcome', 'Deferred'):
            self.assertEqual(count_questions(heading, status), 1, status)


if __name__ == '__main__':
    unittest.main()
