# SPDX-License-Identifier: LGPL-2.1-or-later
"""Who paid into the pooled fund, and what for. Amounts here are in pounds."""
import unittest

import sheets

BOOK = 'Date,Payee,Category,Money in,Money out\n'
STAFF = '26/09/2025,Payroll,Staffing,,120000\n'


def ledger(text, *answers):
    return sheets.report({'ledger.csv': text}, *answers)


class PayerTest(unittest.TestCase):
    ROWS = ('Date,Partner,Description,Income,Expenditure\n22/04/2025,Leeds City Council,Annual contribution,90000,\n'
            '14/07/2025,West Yorkshire Police,Annual contribution,15000,\n26/09/2025,,Salaries,,120000\n')

    def paid(self, *given):
        return {name: row['paid'] for name, row in ledger(*given)['fund']['contributions'].items()}

    def test_the_column_that_names_the_partners_says_who_paid(self):
        self.assertEqual(self.paid(self.ROWS), {'Leeds City Council': 90000, 'West Yorkshire Police': 15000})

    def test_one_partner_is_not_enough(self):
        self.assertEqual(self.paid(self.ROWS.replace('West Yorkshire Police', 'Leeds City Council')),
                         {'Annual contribution': 105000})

    def test_a_confirmed_column_is_kept(self):
        self.assertEqual(self.paid(self.ROWS, 'column fund: description = party'), {'Annual contribution': 105000})

    def test_a_column_that_names_a_partner_is_kept(self):
        rows = (BOOK[:-1] + ',Chased by\n14/07/2025,Kent Police,Contribution,15000,,Health\n'
                '20/07/2025,Probation Service,Contribution,3000,,Council\n')
        self.assertEqual(self.paid(rows), {'Kent Police': 15000, 'Probation Service': 3000})


class LargestContributionTest(unittest.TestCase):
    def test_it_is_named_only_if_the_council_has_a_row(self):
        rows = (BOOK + '09/06/2025,NHS West Yorkshire ICB,Contribution,40000,\n'
                '14/07/2025,West Yorkshire Police,Contribution,15000,\n' + STAFF)
        without = sheets.page({'ledger.csv': rows})
        self.assertIn('£55,000', without)
        self.assertNotIn('largest contribution', without)
        self.assertIn('largest contribution was £90,000',
                      sheets.page({'ledger.csv': rows + '22/10/2025,Leeds City Council,Contribution,90000,\n'}))


class UnexplainedIncomeTest(unittest.TestCase):
    ROWS = '09/06/2025,NHS West Yorkshire ICB,Income,40000,\n14/07/2025,West Yorkshire Police,Income,15000,\n'

    def check(self, text, expected, *answers):
        report = ledger(text, *answers)
        self.assertEqual((report['fund']['contributions_paid'] or 0, report['fund']['other_income'] or 0), expected)
        self.assertEqual(report['questions'], [])

    def test_two_partners_with_no_contribution_are_asked_about_although_the_totals_agree(self):
        text = BOOK + self.ROWS + STAFF
        totals = ['money spent in 2025-26 = 120000', 'money received in 2025-26 = 55000']
        (income, contribution), = sheets.offered(ledger(text, *totals))
        self.check(text, (0, 55000), income)
        self.check(text, (55000, 0), contribution)

    def test_fees_and_contributions_under_another_heading_need_no_question(self):
        self.check(BOOK + self.ROWS.replace('Income', 'Course fees') + STAFF, (0, 55000))
        self.check(BOOK + self.ROWS + '22/04/2025,Leeds City Council,Contribution,90000,\n', (90000, 55000))

    def test_the_answer_leaves_fees_and_other_payers_as_other_income(self):
        text = ('Date,Payee,Category,Money in,Money out,Description\n' + self.ROWS
                + '20/11/2025,West Yorkshire Police,Income,300,,Course fees\n21/11/2025,Ticket Barn Ltd,Income,50,\n')
        self.check(text, (55000, 350), 'money agencies under income = contribution')


class CreditTest(unittest.TestCase):
    def read(self, payer, *answers):
        return ledger('Date,Supplier,Purpose,Debit,Credit\n10/04/2025,Kent Police,Contribution,,20000\n'
                      f'12/05/2025,Acme Learning Ltd,Training,6000,\n21/06/2025,{payer},Training,,1800\n', *answers)

    def check(self, report, expected):
        self.assertEqual((report['fund']['other_income'] or 0, report['fund']['spending']), expected)
        self.assertEqual(report['questions'], [])

    def test_a_credit_from_somebody_who_was_never_paid_is_asked_about(self):
        (refund, income), = sheets.offered(self.read('Ticket Barn Ltd'))
        self.check(self.read('Ticket Barn Ltd', refund), (0, 4200))
        self.check(self.read('Ticket Barn Ltd', income), (1800, 6000))

    def test_a_credit_from_the_payee_or_a_journal_is_a_refund(self):
        self.check(self.read('Acme CN 112'), (0, 4200))
        self.check(self.read('Journal 4471'), (0, 4200))


class ConfirmedSpendingTest(unittest.TestCase):
    def test_a_column_that_is_confirmed_as_spending_counts(self):
        orders = ('PO number,Supplier,Heading,Order value,Paid,Date paid\nPO410,Elm Web,Website,6000,6000,15/04/2025\n'
                  'PO411,Birch Learning,Training,3000,3000,19/05/2025\nPO412,Damson Reviews,Reviews,5000,,\n')
        report = sheets.report({'spend.csv': orders}, 'column fund: order value = committed',
                               'column fund: paid in date paid, heading, order value, paid, po number, supplier = out')
        self.assertEqual(report['fund']['spending'], 9000)


class ReversedSignTest(unittest.TestCase):
    def test_the_total_is_offered_with_the_sign_of_the_sheets(self):
        text = BOOK + '01/04/2025,,Balance b/f,-500,\n' + STAFF
        given = ['money spent in 2025-26 = (120,000)', 'money brought forward in 2025-26 = 500']
        lines = sorted(line for line, in sheets.offered(ledger(text, *given)))
        self.assertEqual(lines, ['money brought forward in 2025-26 = -£500', 'money spent in 2025-26 = £120,000'])
        answered = sheets.year({'ledger.csv': text}, *given, *lines)
        self.assertEqual((answered['questions'], sheets.errors(answered)), ([], []))
        self.assertTrue(ledger(text, *given, *lines)['fund']['checked'])

    def test_negative_spending_in_the_sheets_is_not_offered(self):
        report = ledger(BOOK + STAFF.replace('120000', '-120000'), 'money spent in 2025-26 = 120000')
        self.assertIn(['money spent in 2025-26 without its rows = £120,000'], sheets.offered(report))


if __name__ == '__main__':
    unittest.main()
