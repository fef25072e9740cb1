# SPDX-License-Identifier: LGPL-2.1-or-later
"""Undated amounts belong to the year that their Year column gives."""
import unittest

import sheets
from test_money import pounds

BUDGET = 'Year,Category,Budget,Actual\n'
BOOK = 'Year,Description,Money in,Money out\n'
ACTIONS = {'actions.csv': 'Ref,Action,Owner,Raised,Due\nA1,Agree the plan,Police,01/05/2025,01/06/2025\n'}
# Each has £90,000 of spending in 2024-25 and £95,000 in 2025-26.
SHEETS = {
    'budget.csv': (BUDGET, '2024-25,Staffing,100000,90000\n', '2025-26,Staffing,110000,95000\n'),
    'ledger.csv': (BOOK, '2024-25,Police contribution,20000,\n2024-25,Staffing,,90000\n',
                   '2025-26,Police contribution,21000,\n2025-26,Staffing,,95000\n'),
}


def read_fund(files, *answers):
    """The fund's year, and its spending in pounds."""
    answer = sheets.year(files, *answers, on='2026-04-20')
    assert answer['questions'] == [], answer['questions']
    return answer['year'], pounds(answer)[2]


class YearColumn(unittest.TestCase):
    def test_another_ledger_keeps_its_own_year(self):
        this_year = 'Description,Money in,Money out\nPolice contribution,21000,\nStaffing,,95000\n'
        for name in 'a.csv', 'z.csv':
            files = {'ledger 2025-26.csv': this_year, name: BOOK + SHEETS['ledger.csv'][1]}
            self.assertEqual(read_fund(files), ('2025-26', 95000))

    def test_the_chosen_rows_are_in_their_own_year(self):
        for name, parts in SHEETS.items():
            files = {name: ''.join(parts)}
            for year, spent in ('2024-25', 90000), ('2025-26', 95000):
                with self.subTest(name, year=year):
                    answers = sheets.choose(sheets.year(files), year)
                    self.assertEqual(read_fund(files, *answers), (year, spent))

    def test_last_years_rows_are_not_this_years_spending(self):
        for name, (heading, last_year, this_year) in SHEETS.items():
            with self.subTest(name):
                self.assertEqual(sheets.report({**ACTIONS, name: heading + this_year})['fund']['spending'], 95000)
                self.assertIsNone(sheets.report({**ACTIONS, name: heading + last_year})['fund']['spending'])


if __name__ == '__main__':
    unittest.main()
