# SPDX-License-Identifier: LGPL-2.1-or-later
"""A fund that is made from a ledger has the ledger's totals, and knows who paid. Amounts here are in pounds."""
import json
import pathlib
import unittest

import safeguard

DAY = '2026-12-01'
EXAMPLES = pathlib.Path(__file__).parents[2] / 'examples' / 'fund'
COUNCIL = '02/04/2026,Council contribution,120000,'


def copy(files, area='leeds'):
    year = safeguard.Year(files, on=DAY, fund_events=True)
    fund = safeguard.Area.open(area, now=DAY).create('fund')
    for event in year.answer['fund_events']:
        fund.add(event['type'], {key: value for key, value in event.items() if key != 'type'})
    return year, fund


def ledger(*rows, label='Description'):
    return {'ledger.csv': '\n'.join((f'Date,{label},Money in,Money out', *rows)).encode()}


def read_paid(fund):
    return {row['id']: row['amount_paid'] / 100 for row in fund.evaluate().table('contributions').rows
            if row['amount_paid']}


class Totals(unittest.TestCase):
    def check(self, files, income, spending, area='leeds'):
        year, fund = copy(files, area)
        shown = {row['part']: row['pence'] for row in year.table('fund')}
        stored = fund.evaluate().fund
        self.assertEqual((shown['All income'], shown['All spending']), (income * 100, spending * 100))
        self.assertEqual((stored.income_total, stored.expenditure_total), (income * 100, spending * 100))
        return fund

    def test_the_sample_ledgers(self):
        for area in 'leeds', 'rutland', 'stockport', 'salford':
            fund = self.check(sorted(EXAMPLES.glob('ledger-0*.csv')), 182_000, 48_590, area)
            self.assertEqual(read_paid(fund), {'local-authority': 120_000, 'health': 62_000})

    def test_the_opening_balance_is_dated_1_april(self):
        year, fund = copy(ledger('01/04/2026,Balance b/f,500,', COUNCIL))
        self.assertEqual([event['at'] for event in year.answer['fund_events'] if event['type'] == 'carried-forward'],
                         ['2026-04-01'])
        self.assertEqual(fund.evaluate().fund.balance, 120_500_00)

    def test_a_refund_reduces_its_spending(self):
        fund = self.check(ledger(COUNCIL, '01/06/2026,Room hire,,900', '01/07/2026,Room hire refund,,-200',
                                 label='Category'), 120_000, 700)
        self.assertEqual([line.pence for line in fund.evaluate().fund.expenditure], [700_00])

    def test_a_refund_of_last_years_spending(self):
        for heading in 'Training', 'Website (old supplier)', 'Café costs: 2025/26':
            self.check(ledger(COUNCIL, '01/06/2026,Staffing,,900', f'01/07/2026,{heading},,-200', label='Category'),
                       120_000, 700)

    def test_income_that_was_repaid(self):
        for row in 'Police contribution returned', 'Course fees', 'Partner contribution cancelled':
            self.check(ledger(COUNCIL, f'01/06/2026,{row},-500,', '01/07/2026,Staffing,,900'), 119_500, 900)


class Payers(unittest.TestCase):
    def pay(self, description):
        _, fund = copy(ledger(f'20/05/2026,{description},40000,', '30/06/2026,Salaries,,20000'))
        for partner in 'local-authority', 'health', 'police':
            fund.add('pledged', at='2026-04-01', from_=partner, pounds=50_000)
        return fund

    def test_a_description_that_names_a_partner(self):
        for description, partner in (('Health contribution', 'health'), ('Annual ICB contribution', 'health'),
                                     ('Contribution from West Yorkshire Police', 'police'),
                                     ('Q1 Police contribution', 'police'), ('Contribution - police 2026/27', 'police'),
                                     ('Local authority contribution (reissued)', 'local-authority'),
                                     ('Leeds City Council contribution', 'local-authority')):
            self.assertEqual(read_paid(self.pay(description)), {partner: 40_000}, description)

    def test_an_unclear_payer_is_asked_for(self):
        for description in 'Partner contribution', 'Contribution', 'Acme Health contribution':
            result = self.pay(description).evaluate()
            self.assertIn('receipt-without-payer', [finding.code for finding in result.findings], description)
            self.assertEqual(sum(row['unpaid'] for row in result.table('accounts').rows), 150_000_00)


class LastYear(unittest.TestCase):
    def read(self, files, **paid):
        last = {'year': '2025-26', 'fund': {'contributions': {name: {'paid': one} for name, one in paid.items()}}}
        report = safeguard.Report({**files, **({'report.json': json.dumps(last).encode()} if paid else {})},
                                  year='2026-27', on=DAY)
        return list(report.table('contributions'))[-1]['last_year'] / 100

    def test_partners_that_have_left_or_been_renamed(self):
        files = ledger('20/05/2026,Police contribution,100,')
        self.assertEqual(self.read(files, Council=600, CCG=400, Police=138), 1_138)

    def test_a_sheet_with_last_years_amounts(self):
        files = {'partners.csv': b'Agency,Agreed contribution,Last year\nPolice,150,138\nICB,420,400\nProbation,,50\n',
                 **ledger('20/05/2026,Police contribution,100,')}
        self.assertEqual(self.read(files), 588)
        self.assertEqual(self.read(files, CCG=400, Police=138, Probation=50, Cafcass=5), 593)


if __name__ == '__main__':
    unittest.main()
