# SPDX-License-Identifier: LGPL-2.1-or-later
"""Rows of money whose labels mislead: sums with ordinary labels, refunds, unpaid rows and spending from reserves.

Each result is the balance brought forward, the income and the spending, in pounds.
"""
import unittest

from test_ledger_sums import BOOK, HEAD, JULY, OPENING, PAY, SPENT, VENUE, Case, list_remarked_rows, newest_first

TRAINER = '18/06/2026,Trainer,Training,600\n'
INCOME = 'Council contribution,118000\nPolice contribution,21750\n'
COSTS = 'Salaries,120700\nTraining,9120\n'


class UndatedRows(Case):
    def test_subtotals_with_ordinary_labels(self):
        for text, left_out in (
                (f'{PAY},,Staffing,25400\n{VENUE}{TRAINER},,Training,1900\n,,Result,27300\n', [4, 7, 8]),
                (f',,Staffing,25400\n{PAY},,Training,1900\n{VENUE}{TRAINER}', [2, 5]),
                (f',,Staffing,25400\n{PAY},,Training,1900\n{VENUE}{TRAINER},,Grand total,27300\n', [2, 5, 8]),
                (f'{PAY}Period 1,,,25400\n{VENUE}Period 2,,,1300\n{TRAINER}', [4, 6])):
            with self.subTest(text):
                answer = self.check_certain({'expenditure.csv': SPENT + text}, (0, 0, 27300))
                self.assertEqual(list_remarked_rows(answer), left_out)

    def test_periods_with_both_sides(self):
        text = f'{HEAD}{BOOK},Period 1,50000,3000\n{JULY},Period 2,,500\n'
        self.check_certain({'fund.csv': text}, (0, 50000, 3500))

    def test_the_running_balance(self):
        for balance in ',Current balance,55000,\n', ',Remaining,,55000\n', ',Total,58000,3000\n,Net,55000,\n':
            for opening in OPENING, ',Balance b/f,8000,\n':
                with self.subTest(balance, opening=opening):
                    self.check_certain({'fund.csv': HEAD + opening + BOOK + balance}, (8000, 50000, 3000))
        text = newest_first(OPENING + BOOK + ',Funds available,55000,\n')
        self.check_certain({'fund.csv': HEAD + text}, (8000, 50000, 3000))

    def test_a_cash_book_that_gives_each_date_once(self):
        for text, spent in (
                (VENUE + ',Speaker,Training,1300\n', 2600),
                (VENUE + TRAINER + ',Printer,Printing,1900\n' + PAY + ',Cafe,Catering,62\n', 29262),
                (PAY + ',May total,,25400\n' + TRAINER + ',Second trainer,Training,600\n', 26600)):
            with self.subTest(text):
                self.check_certain({'expenditure.csv': SPENT + text}, (0, 0, spent))


class OnlyTotal(Case):
    def test_a_supplier_called_total(self):
        for after, more in ('', 0), (JULY, 500):
            self.check_asked({'fund.csv': f'{HEAD}{BOOK}16/05/2026,Total Training Ltd,,3000\n{after}'},
                             (0, 50000, 6000 + more), (0, 50000, 3000 + more))

    def test_the_payment_that_uses_up_a_grant(self):
        text = HEAD + '10/04/2026,Grant,18000,\n' + ''.join(f'28/0{n}/2026,Payroll total,,3000\n' for n in range(4, 10))
        self.check_asked({'fund.csv': text}, (0, 18000, 18000), (0, 18000, 15000))

    def test_real_totals_need_no_question(self):
        for total in 'Year end total,,3000', 'Total spending,,3000', 'Total for May,50000,3000', 'Gross spend,,3000':
            with self.subTest(total):
                self.check_certain({'fund.csv': f'{HEAD}{BOOK}31/05/2026,{total}\n'}, (0, 50000, 3000))
        text = f'{HEAD}{BOOK}31/05/2026,May total,,3000\n{JULY}31/07/2026,July total,,500\n'
        self.check_certain({'fund.csv': text}, (0, 50000, 3500))


class Credits(Case):
    def ledger(self, row, headings='Debit,Credit'):
        return {'ledger.csv': f'Date,Account,Description,{headings}\n30/04/2026,Contributions,Police,,21750\n'
                              f'06/05/2026,Training,Venue,2340,\n{row}\n20/06/2026,Reviews,Author,5400,\n'}

    def test_a_refund_reduces_spending(self):
        for row in 'Training,Credit note', 'Printing,Refund', 'Training,Recode to C5120':
            with self.subTest(row):
                self.check_certain(self.ledger(f'27/05/2026,{row},,400'), (0, 21750, 7340))

    def test_the_columns_still_add_up_to_their_totals(self):
        self.check_certain(self.ledger('27/05/2026,Training,Credit note,,400\n,Total,,2340,22150'), (0, 21750, 7340))

    def test_an_agency_refunds_only_if_it_was_paid_or_says_so(self):
        income, refund = (0, 22150, 7740), (0, 21750, 7340)
        for party, expected in (('ICB', income), ('Kent Police', income), ('Police and Crime Commissioner', income),
                                ('Probation', income), ('Cafcass', income), ('NHS Foundation Trust', income),
                                ('ICB refund', refund), ('Kent County Council', refund), ('', refund)):
            with self.subTest(party):
                self.check_certain({'ledger.csv': 'Date,Payee,Category,Debit,Credit\n'
                                                  '30/04/2026,Police,Contribution,,21750\n'
                                                  '06/05/2026,Kent County Council,Training,7690,\n'
                                                  '07/05/2026,ICB,Room hire,50,\n'
                                                  f'27/05/2026,{party},Training,,400\n'}, expected)

    def test_income_stays_income(self):
        for row, amount in ('Training,Course fees', 400), ('Training,Schools', 4000), ('Sundry,Schools', 400):
            with self.subTest(row):
                self.check_certain(self.ledger(f'27/05/2026,{row},,{amount}'), (0, 21750 + amount, 7740))
        self.check_certain(self.ledger('27/05/2026,Training,Schools,,400', 'Expenditure,Income'), (0, 22150, 7740))


class UnpaidRows(Case):
    def test_one_question_covers_them_all(self):
        paid = 'Date,Type,Category,Supplier,Expenditure\n14/05/2026,Actual,Training,Birch,1250\n'
        for marks in ('Commitment', 'Commitment'), ('Budget', 'Cancelled - duplicate'):
            rows = '10/06/2026,%s,Reviews,Damson,6000\n02/07/2026,%s,Training,Elm,2500\n' % marks
            for total in '', ',,Total,,1250\n', ',,Total,,9750\n':
                with self.subTest(marks, total=total):
                    self.check_asked({'ledger.csv': paid + rows + total}, (0, 0, 1250), (0, 0, 9750))

    def test_a_status_or_a_heading_marks_them(self):
        for text in ('Date,Supplier,Spent,Status\n14/05/2026,Birch,1250,Paid\n10/06/2026,Elm,600,Ordered\n',
                     'Date,Supplier,Spent\n14/05/2026,Birch,1250\nCommitments,,\n10/06/2026,Elm,600\n'):
            with self.subTest(text):
                self.check_asked({'ledger.csv': text}, (0, 0, 1250), (0, 0, 1850))

    def test_a_description_does_not(self):
        for label in 'Budget training', 'Fee for cancelled course', 'Accrual':
            self.check_certain({'fund.csv': f'{HEAD}{BOOK}16/05/2026,{label},,700\n'}, (0, 50000, 3700))


class BudgetLines(Case):
    def test_gross_spending_is_a_total(self):
        for label in 'Gross expenditure', 'Gross spend', 'Gross costs':
            text = f'Item,Actual\n{COSTS}{label},129820\n{INCOME}Total income,139750\n'
            for choice in '', 'first', 'second':
                saved = {'safeguard-year.txt': f'money {label} and its breakdown = {choice}\n'} if choice else {}
                with self.subTest(label, choice=choice):
                    self.check_certain({'accounts.csv': text, **saved}, (0, 139750, 129820))

    def test_gross_spending_with_no_lines_above_it(self):
        for lines in '', COSTS:
            text = f'Item,Actual\nIncome,\n{INCOME}Total income,139750\nGross expenditure,129820\n{lines}'
            self.check_certain({'accounts.csv': text}, (0, 139750, 129820))

    def test_spending_that_mentions_reserves_or_an_opening_balance(self):
        counted, left_out = (0, 139750, 138220), (0, 139750, 129820)
        for heading in 'Expenditure,\n', '':
            text = f'Item,Actual\nIncome,\n{INCOME}Total income,139750\n{heading}{COSTS}'
            self.check_asked({'accounts.csv': text + 'Review (funded from reserves),8400\n'}, counted, left_out)
            self.check_asked({'accounts.csv': text + 'Opening event,8400\n'},
                             counted, left_out, (8400, 139750, 129820))

    def test_reserves_and_balances_outside_spending(self):
        income, costs = f'Income,\n{INCOME}Total income,139750\n', 'Expenditure,\n' + COSTS
        for text in (f'Balance b/f,8000\n{income}{costs}', f'{income}Balance b/f,8000\n{COSTS}Total spending,129820\n',
                     f'{income}{costs}Total,129820\nBalance b/f,8000\nTransfer to reserves,9930\n',
                     f'{income}{costs}Reserves,\nBalance b/f,8000\nTransfer to reserves,9930\n'):
            with self.subTest(text):
                self.check_certain({'accounts.csv': 'Item,Actual\n' + text}, (8000, 139750, 129820))

    def test_a_payment_that_mentions_an_opening(self):
        spending = PAY + '02/06/2026,Opening event,Conference,900\n'
        for income, opening in (('Income,,,\n01/04/2026,Council contribution,,50000\nExpenditure,,,\n', 900),
                                ('01/04/2026,Council contribution,,-50000\n', -900)):
            with self.subTest(income):
                self.check_asked({'ledger.csv': SPENT + income + spending},
                                 (0, 50000, 26300), (0, 50000, 25400), (opening, 50000, 25400))


if __name__ == '__main__':
    unittest.main()
