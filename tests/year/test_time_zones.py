# SPDX-License-Identifier: LGPL-2.1-or-later
"""A time with a zone is read as London's date."""
import unittest

from test_money import rows, year

DATES = {
    '2026-06-04 23:00:00+00': '2026-06-05', '2026-06-04 23:00:00.000+00:00': '2026-06-05',
    '2026-06-04T23:00:00Z': '2026-06-05', '2026-06-04 23:00 UTC': '2026-06-05',
    '14/06/2026 23:00:00 +0000': '2026-06-15',
    '2026-06-04 19:00:00-04': '2026-06-05', '2026-06-04T19:00-04:00': '2026-06-05',
    '2026-06-05 00:00:00+02': '2026-06-04',
    # These are already London's dates, and the last four are ranges of time.
    '2026-12-04 23:00:00+00': '2026-12-04', '2026-06-04 23:00:00+01': '2026-06-04', '2026-06-04 23:00:00': '2026-06-04',
    '2026-06-04 14:00-16:00': '2026-06-04', '2026-06-04 14:00:00-16:00:00': '2026-06-04',
    '04/06/2026 12:00:00-13:00': '2026-06-04', '2026-06-04 22:00-02:00': '2026-06-04',
}


class TimeZones(unittest.TestCase):
    def test_due_dates(self):
        lines = ''.join(f'A{n},Write guide {n},Police,{text},Open\n' for n, text in enumerate(DATES))
        answer = year({'actions.csv': 'Ref,Action,Owner,Due,Status\n' + lines})
        due = {row['ref']: row['due'] for row in rows(answer, 'actions')}
        self.assertEqual({text: due[f'A{n}'] for n, text in enumerate(DATES)}, DATES)


if __name__ == '__main__':
    unittest.main()
