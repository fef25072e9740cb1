# SPDX-License-Identifier: LGPL-2.1-or-later
"""An opening balance that is only in a cash book's running "Balance" column."""
import unittest

from test_money import pounds, year

HEAD = 'Date,Details,Income,Expenditure,Balance'
OPENING = '01/04/2026,Balance brought forward,,,38420.00'
APRIL = ['10/04/2026,Police contribution,20000.00,,58420.00', '28/04/2026,Staffing,,12000.00,46420.00']
MAY = ['01/05/2026,Balance b/f,,,46420.00', '28/05/2026,Training,,2000.00,44420.00']
RIGHT = (38420, 20000, 14000)


def read(*sheets):
    answer = year({f'ledger {n}.csv': '\n'.join(lines) + '\n' for n, lines in enumerate(sheets)})
    return pounds(answer), len(answer['questions'])


class RunningBalance(unittest.TestCase):
    def test_it_counts_once_however_the_book_is_laid_out(self):
        undated = [line[10:] if 'Balance b' in line else line for line in (OPENING, *APRIL, *MAY)]
        for name, sheets in {
            'one page': [[HEAD, OPENING, *APRIL, MAY[1]]],
            'two pages': [[HEAD, OPENING, *APRIL, *MAY]],
            'two files': [[HEAD, OPENING, *APRIL], [HEAD, *MAY]],
            'newest first': [[HEAD, *reversed([OPENING, *APRIL, *MAY])]],
            'no dates': [[HEAD, *undated]],
            'zeros': [[HEAD, OPENING.replace(',,,', ',0.00,0.00,'), *APRIL, MAY[1]]],
            'a total': [[HEAD, OPENING, *APRIL, MAY[1], ',Total,20000.00,14000.00,']],
            'a closing balance': [[HEAD, OPENING, *APRIL, MAY[1], '31/05/2026,Balance c/f,,,44420.00']],
            'under income too': [[HEAD, OPENING.replace(',,,', ',38420.00,,'), *APRIL, *MAY]],
            'another heading': [[HEAD.replace('Balance', 'Running balance'), OPENING, *APRIL, *MAY]],
        }.items():
            with self.subTest(name):
                self.assertEqual(read(*sheets), (RIGHT, 0))

    def test_one_column_of_amounts_with_either_sign(self):
        for sign in 1, -1:
            lines = [f'01/04/2026,Balance brought forward,,{38420 * sign}',
                     f'10/04/2026,Police contribution,{20000 * sign},{58420 * sign}',
                     f'28/04/2026,Staffing,{-14000 * sign},{44420 * sign}']
            self.assertEqual(read(['Date,Details,Amount,Balance', *lines]), (RIGHT, 0), sign)

    def test_a_book_with_only_spending(self):
        self.assertEqual(read(['Date,Details,Expenditure,Balance', '01/04/2026,Balance b/f,,38420.00',
                               '28/04/2026,Staffing,12000.00,26420.00', '28/05/2026,Training,2000.00,24420.00']),
                         ((38420, 0, 14000), 0))

    def test_a_deficit(self):
        self.assertEqual(read([HEAD, '01/04/2026,Balance b/f,,,-500.00', APRIL[0].replace('58420', '19500'),
                               APRIL[1].replace('46420', '7500')]), ((-500, 20000, 12000), 0))

    def test_a_later_page_is_never_the_opening_balance(self):
        from_nothing = [APRIL[0].replace('58420', '20000'), APRIL[1].replace('46420', '8000'),
                        MAY[0].replace('46420', '8000'), MAY[1].replace('44420', '6000')]
        self.assertEqual(read([HEAD, *from_nothing]), ((0, 20000, 14000), 0))

    def test_it_needs_no_label(self):
        for first in ([], ['01/04/2026,Balance at 1 April 2026,,,38420.00'], [',Underspend 2025/26,,,38420.00'],
                      ['31/03/2026,In the bank,,,38420.00'], ['01/04/2026,Balance b/f,,,']):
            for name, sheets in {
                'one page': [[HEAD, *first, *APRIL, MAY[1]]],
                'two pages': [[HEAD, *first, *APRIL, *MAY]],
                'two files': [[HEAD, *first, *APRIL], [HEAD, *MAY]],
                'two files with no labels': [[HEAD, MAY[1], '29/05/2026,Fees,5.00,,44425.00',
                                              '30/05/2026,Fees,-5.00,,44420.00'], [HEAD, *first, *APRIL]],
                'newest first': [[HEAD, *reversed([*first, *APRIL, MAY[1]])]],
                'a total': [[HEAD, *first, *APRIL, MAY[1], ',Total,20000.00,14000.00,']],
                'a gap': [[HEAD, *first, APRIL[0].replace('58420.00', ''), APRIL[1], MAY[1]]],
            }.items():
                with self.subTest(name, first=first):
                    self.assertEqual(read(*sheets), (RIGHT, 0))

    def test_a_column_that_does_not_follow_the_rows_gives_nothing(self):
        self.assertEqual(read([HEAD, APRIL[0], APRIL[1].replace('46420', '900'), MAY[1]]), ((0, 20000, 14000), 0))

    def test_a_balance_that_may_be_a_budget_gets_a_question(self):
        files = {'ledger.csv': '\n'.join([HEAD, APRIL[1], MAY[1]])}
        [question] = year(files)['questions']
        for line, brought in zip(question['lines'], (0, 58420), strict=True):
            answer = year({**files, 'safeguard-year.txt': line})
            self.assertEqual((pounds(answer), answer['questions']), ((brought, 0, 14000), []))

    def test_a_first_balance_that_the_next_contradicts_gets_a_question(self):
        self.assertEqual(read([HEAD, APRIL[0].replace('58420', '54820'), APRIL[1], MAY[1]]), ((0, 20000, 14000), 1))

    def test_a_row_that_gives_the_balance_again_counts_once(self):
        own, rest = '01/04/2026,Opening balance,38420.00,,38420.00', [*APRIL, MAY[1]]
        for sheets in ([[HEAD, OPENING, own, *rest]], [[HEAD, own, OPENING, *rest]], [[HEAD, OPENING, *rest, own]],
                       [[HEAD, OPENING, *rest], [HEAD, own]], [[HEAD, own], [HEAD, OPENING, *rest]]):
            self.assertEqual(read(*sheets)[0], RIGHT, sheets)
        self.assertEqual(read([HEAD, OPENING, own.replace('38420', '900'), *rest]), (RIGHT, 1))

    def test_a_later_page_on_the_first_day(self):
        self.assertEqual(read([HEAD, OPENING, APRIL[0].replace('10/04', '01/04'), '01/04/2026,Balance b/f,,,58420.00',
                               APRIL[1], MAY[1]]), (RIGHT, 0))

    def test_its_sign_comes_from_its_mark_or_the_next_balance(self):
        self.assertEqual(read([HEAD, '01/04/2026,Balance b/f,,,500.00 DR', APRIL[0].replace('58420.00', '19500.00 CR'),
                               APRIL[1].replace('46420.00', '7500.00 CR')]), ((-500, 20000, 12000), 0))
        self.assertEqual(read([HEAD, OPENING.replace('38', '-38'), APRIL[0].replace('58420.00', ''),
                               APRIL[1].replace('46', '-46')]), ((38420, 20000, 12000), 0))

    def test_an_unclear_balance_gets_a_question(self):
        for cell in '500.00 OD', '-500.00':
            self.assertEqual(read([HEAD, OPENING.replace('38420.00', cell), *APRIL]), ((0, 20000, 12000), 1), cell)

    def test_a_sign_that_the_next_balance_contradicts_gets_a_question(self):
        self.assertEqual(read([HEAD, '01/04/2026,Balance b/f,,,500.00', APRIL[0].replace('58420', '19500'),
                               APRIL[1].replace('46420', '7500')]), ((0, 20000, 12000), 1))

    def test_a_second_account_with_the_same_balance_gets_a_question(self):
        first, second = [HEAD, OPENING, *APRIL], [HEAD, OPENING, '12/04/2026,Training,,2000.00,36420.00']
        self.assertEqual(read(first, second), (RIGHT, 1))
        unused = [HEAD, '01/04/2026,Reserve account balance b/f,,,38420.00']
        self.assertEqual(read(unused, first), ((38420, 20000, 12000), 1))

    def test_a_month_with_no_payments_is_not_a_second_account(self):
        may = [line.replace('46420', '38420').replace('44420', '36420') for line in MAY]
        self.assertEqual(read([HEAD, OPENING], [HEAD, *may]), ((38420, 0, 2000), 0))

    def test_other_rows_with_only_a_balance_are_not_money(self):
        found, _ = read([HEAD, OPENING, *APRIL, '30/04/2026,Conference brought forward to May,,,46420.00', MAY[1]])
        self.assertEqual(found, RIGHT)


if __name__ == '__main__':
    unittest.main()
