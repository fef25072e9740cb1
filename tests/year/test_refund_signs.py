# SPDX-License-Identifier: LGPL-2.1-or-later
"""A refund with a footnote keeps its sign, and an amount with an unclear sign is reported."""
import unittest

from test_money import find, rows, year

SHEETS = {
    'transactions': 'Date,Description,Income,Spending\n'
                    '14/05/2026,Room,,1000.00\n15/05/2026,Trainer,,1000.00\n16/05/2026,Room,,{}\n',
    'budget lines': 'Expenditure 2026-27,Budget,Actual\n'
                    'Staffing,1200,1000.00\nTraining,1200,1000.00\nRoom hire,200,{}\n',
}


def read(sheet, cell):
    answer = year({'fund.csv': SHEETS[sheet].format(cell)})
    return [value for row in rows(answer, 'fund') for value in row.values()], find(answer, 'provisional_tables')


class RefundSigns(unittest.TestCase):
    def test_a_clear_sign_is_kept(self):
        for sheet in SHEETS:
            for cell, total in (('(120.00)*', 188_000), ('£(120.00)*', 188_000), ('(£120)**', 188_000),
                                ('-£120*', 188_000),
                                ('£-120.000001', 188_000), ('120*', 212_000),
                                ('7.0000000000000007E-2', 200_007), ('-7.0000000000000007E-2', 199_993)):
                with self.subTest(sheet, cell=cell):
                    amounts, provisional = read(sheet, cell)
                    self.assertIn(total, amounts)
                    self.assertEqual(provisional, [])

    def test_an_unclear_sign_makes_the_fund_provisional(self):
        for sheet in SHEETS:
            for cell in '-> 120', '(+120)', '(120', '(-120)*':
                with self.subTest(sheet, cell=cell):
                    amounts, provisional = read(sheet, cell)
                    self.assertIn(200_000, amounts)
                    self.assertIn('fund', provisional)


if __name__ == '__main__':
    unittest.main()
