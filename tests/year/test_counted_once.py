# SPDX-License-Identifier: LGPL-2.1-or-later
"""Which rows of a business unit's sheets are the same item, and which only look alike."""
import unittest

import sheets


class ReusedReferenceTest(unittest.TestCase):
    HEAD = 'No,Date aware,Date notified,Rapid review sent\n'

    def count(self, rows):
        return sheets.report({'serious incidents.csv': self.HEAD + rows})['tables']['reviews']['rows'][0]['number']

    def test_numbers_that_restart_keep_an_overdue_rapid_review(self):
        tabs = {'2024-25': self.HEAD + '1,03/06/2024,05/06/2024,20/06/2024\n',
                '2025-26': self.HEAD + '1,02/02/2026,04/02/2026,\n'}
        rows = sheets.year({'serious incidents.xlsx': tabs})['tables']['incidents']['rows']
        self.assertEqual([row['known'] for row in rows if row['rapid_review'] == 'late'], ['2026-02-02'])

    def test_every_comparable_date_must_be_over_60_days_away(self):
        # References 2 to 5 differ by 60 days, in only one date, in no comparable date, and not at all.
        self.assertEqual(self.count('1,02/06/2025,,\n1,02/08/2025,,\n'
                                    '2,02/06/2025,,\n2,01/08/2025,,\n'
                                    '3,02/06/2025,04/11/2025,\n3,03/11/2025,04/11/2025,\n'
                                    '4,02/06/2025,,\n4,,04/11/2025,\n'
                                    '5,02/06/2025,,\n5,02/06/2025,,\n'), 6)

    def test_a_second_child_counts_once_in_any_order(self):
        self.assertEqual(self.count('1,02/06/2025,,\n1,02/12/2025,,\n1,02/06/2025,,\n'), 2)

    def test_a_dispute_must_be_over_180_days_away(self):
        log = 'Ref,Date raised,Raised by,With,Stage,Date resolved\n' + ''.join(
            f'{ref},{date},Health,Council,1,\n'
            for ref, date in [(1, '01/05/2025'), (1, '28/10/2025'), (2, '01/05/2025'), (2, '29/10/2025')])
        self.assertEqual(sheets.report({'escalations.csv': log})['disputes']['raised'], 3)


if __name__ == '__main__':
    unittest.main()
