# SPDX-License-Identifier: LGPL-2.1-or-later
"""The rules of a partner's account, and what each paper shows of it. Amounts here are in pounds."""
import itertools
import json
import pathlib
import tempfile
import unittest

import safeguard
from views import AREA, NOW, Fund, read_table

WARNINGS = {'second-promise', 'more-due-than-promised', 'forgives-more-than-unpaid', 'paid-more-than-promised',
            'receipt-matches-another-debt', 'receipt-without-payer', 'reserve-source-unknown', 'reserve-not-drawn',
            'possible-duplicate', 'due-date-in-next-year', 'share-changed', 'reversed-more-than-paid'}


class Case(unittest.TestCase):
    def setUp(self):
        self.fund = Fund()

    def police(self, kind, at, pounds=None, **fields):
        return self.fund.add(kind, at, pounds, from_='police', **fields)

    def check(self, unpaid, warnings=(), on=NOW):
        """`unpaid` has the pounds for each of the police's years, which every view must give."""
        expected = {('police', year): pounds * 100 for year, pounds in unpaid.items()}
        for name, found in self.fund.read_debts(on).items():
            self.assertEqual(found, expected, name)
        result = self.fund.record.evaluate(on)
        found = [finding for finding in result.findings if finding.code in WARNINGS]
        self.assertCountEqual([finding.code for finding in found], warnings)
        self.assertLessEqual({finding.message for finding in found}, set(map(str, result.summary.notices)))

    def task(self, on=NOW, year='2026-27'):
        return next(item for item in self.fund.record.evaluate(on).checklist if item.id == f'received/{year}/police')

    def row(self, *columns, year='2026-27'):
        row = next(row for row in self.fund.read_accounts(NOW) if (row['id'], row['year']) == ('police', year))
        return tuple(row[column] and row[column] / 100 for column in columns)


class Promises(Case):
    def test_a_revised_promise_replaces_the_first(self):
        first = self.police('pledged', '2026-04-01', 60_000)
        self.police('received', '2026-04-20', 60_000)
        second = self.fund.store('pledged', '2026-09-08', 66_000, **{'from': 'police'})
        self.check({2026: 66_000}, ['second-promise'])
        self.fund.record.correct(second, 'It was an extra amount', replaces=False)
        self.check({2026: 66_000})
        self.fund.record.correct(second, 'It was a revision', replaces=True)
        self.check({2026: 6_000})
        self.fund.add('corrected', '2026-10-01', 50_000, entry=first, reason='Typo')
        self.check({2026: 6_000})
        self.fund.record.retract(second, 'Wrong partner')
        self.check({}, ['paid-more-than-promised'])

    def test_a_pledge_after_its_invoice(self):
        invoice = self.police('due', '2027-03-01', 6_000)
        pledge = self.police('pledged', '2026-04-01', 6_000, replaces=False)
        self.check({2026: 6_000})
        self.fund.add('corrected', '2026-10-01', 5_000, entry=invoice, reason='Typo')
        self.check({2026: 6_000})
        self.fund.record.retract(pledge, 'Wrong partner')
        self.check({2026: 5_000})

    def test_the_order_of_entry_makes_no_difference(self):
        entries = (('due', '2027-03-01', 5_000, {}), ('pledged', '2026-04-01', 20_000, {'replaces': False}),
                   ('pledged', '2026-05-06', 18_000, {'replaces': True}),
                   ('pledged', '2026-07-01', 1_000, {'replaces': False}))
        for left_out, pounds in (None, 19_000), (2, 21_000), (3, 18_000):
            for order in itertools.permutations(one for n, one in enumerate(entries) if n != left_out):
                self.setUp()
                for name, day, amount, fields in order:
                    self.police(name, day, amount, **fields)
                self.assertEqual(self.row('promised', 'unpaid'), (pounds, pounds), order)

    def test_a_backdated_revision_asks_about_a_later_pledge(self):
        self.police('pledged', '2026-04-15', 20_000, replaces=False)
        revision = self.police('pledged', '2026-04-01', 18_000, replaces=True)
        self.check({2026: 38_000}, ['second-promise'])
        self.fund.record.correct(revision, 'Wrong date', at='2026-05-01')
        self.check({2026: 18_000})

    def test_a_stored_waiver_of_a_doubled_promise_still_opens(self):
        for name, day in ('due', '2026-04-30'), ('pledged', '2026-04-01'), ('received', '2026-04-20'):
            self.police(name, day, 20_000)
        self.assertRaises(safeguard.Error, self.police, 'waived', '2026-06-01', 20_000)
        stored = json.loads(self.fund.record.to_json())
        stored['events'].append({**stored['events'][-1], 'id': 'e4', 'type': 'waived', 'at': '2026-06-01'})
        result = AREA.load(json.dumps(stored)).evaluate(NOW)
        self.assertEqual([row['promised'] for row in result.table('accounts').rows], [20_000_00])
        self.assertIn('forgives-more-than-unpaid', [finding.code for finding in result.findings])

    def test_a_later_total_settles_an_earlier_doubt(self):
        for day in '01', '02':
            self.fund.store('pledged', f'2026-04-{day}', 1_000, **{'from': 'police'})
        self.police('pledged', '2026-04-03', 0, replaces=True)
        self.assertEqual(self.fund.read_accounts(NOW), [])
        self.police('pledged', '2026-04-04', 1_500)
        self.check({2026: 1_500})

    def test_one_year_of_several_is_replaced(self):
        self.police('pledged', '2025-04-01', 1_000, years=2)
        self.police('pledged', '2026-04-01', 1_200, replaces=True)
        self.check({2025: 1_000, 2026: 1_200})

    def test_a_notice_of_a_cut_forgives_nothing(self):
        self.police('pledged', '2026-04-01', 24_000)
        self.police('cut-notified', '2026-05-18', 19_500, year='2026-27')
        self.police('received', '2026-06-22', 19_500)
        self.check({2026: 4_500})
        self.police('waived', '2026-07-01')
        self.check({})
        self.assertEqual(self.row('promised', 'paid', 'forgiven', 'balance'), (24_000, 19_500, 4_500, 0))

    def test_a_payment_after_a_waiver_is_not_credit(self):
        self.police('pledged', '2026-04-01', 1_000)
        self.police('lapsed', '2026-07-01')
        self.police('received', '2026-08-01', 400)
        self.check({})
        self.assertEqual(self.row('paid', 'forgiven', 'balance'), (400, 600, 0))

    def test_a_stored_waiver_of_money_that_was_paid_still_opens(self):
        self.police('pledged', '2026-04-01', 1_000)
        self.fund.add('received', '2026-05-01', 1_000, heading='police-contribution')
        waiver = self.police('waived', '2026-07-01', 1_000)
        self.check({}, ['forgives-more-than-unpaid'])
        self.fund.add('corrected', '2026-07-02', 0, entry=waiver, reason='It was paid')
        self.check({})

    def test_a_waiver_with_no_amount_can_be_corrected(self):
        self.police('pledged', '2025-04-01', 1_000)
        self.police('pledged', '2026-04-01', 1_000)
        self.police('received', '2026-05-01', 1_300)
        waiver = self.police('waived', '2026-06-01', year='2025-26')
        self.assertEqual(self.row('forgiven', year='2025-26'), (700,))
        self.fund.add('corrected', '2026-07-01', 500, entry=waiver, reason='Only part was agreed')
        self.check({2025: 200})

    def test_forms_ask(self):
        self.assertIn('replaces', self.fund.record.describe('pledged')['required'])
        self.assertIn('from-balance', self.fund.record.describe('reserve-added')['required'])
        with self.assertRaises(safeguard.Error):
            self.police('pledged', '2026-04-01', 1_000, replaces='perhaps')


class Payments(Case):
    def two_years(self):
        for year, pounds in (2025, 18_000), (2026, 18_500):
            self.police('pledged', f'{year}-04-01', pounds)
            self.police('due', f'{year}-06-30')

    def test_two_years_in_one_transfer(self):
        self.two_years()
        receipt = self.police('received', '2026-06-22', 36_500)
        self.check({})
        self.check({2025: 18_000, 2026: 18_500}, on='2026-06-21')
        self.assertEqual([self.row('balance', year=year) for year in ('2025-26', '2026-27')], [(18_000,), (0,)])
        self.assertEqual((self.task(year='2025-26').state, str(self.task(year='2025-26').done)), ('done', '2026-06-22'))
        self.fund.add('corrected', '2026-08-01', 30_000, entry=receipt, reason='Part was recalled')
        self.check({2025: 6_500})

    def test_credit_pays_the_next_promise(self):
        self.police('pledged', '2025-04-01', 1_000)
        self.police('received', '2025-05-01', 1_250)
        self.assertEqual(self.row('balance', year='2025-26'), (-250,))
        self.check({}, ['paid-more-than-promised'])
        self.police('pledged', '2026-04-01', 1_000)
        self.check({2026: 750})

    def test_money_in_a_year_with_no_promise_only_goes_back(self):
        self.police('pledged', '2024-04-01', 1_000)
        self.police('received', '2025-05-01', 1_500)
        self.police('pledged', '2026-04-01', 1_200)
        self.check({2026: 1_200})
        self.assertEqual(self.row('promised', 'paid', 'unpromised', 'balance', year='2025-26'), (None, 1_000, 500, 0))

    def test_money_for_a_named_year_with_no_promise_stays(self):
        self.police('pledged', '2025-04-01', 1_000)
        self.police('received', '2026-05-01', 1_000, year='2026-27')
        self.check({2025: 1_000})

    def test_a_receipt_that_equals_last_years_debt(self):
        self.two_years()
        receipt = self.police('received', '2026-05-02', 18_000)
        self.check({2025: 18_000, 2026: 500}, ['receipt-matches-another-debt'])
        self.fund.record.correct(receipt, 'Arrears', year='2025-26')
        self.check({2026: 18_500})

    def test_a_receipt_entered_before_its_promise(self):
        self.police('received', '2026-04-14', 5_400)
        self.police('pledged', '2026-05-12', 5_400)
        self.check({})
        self.assertEqual(self.fund.read_ledger(), {})

    def test_a_heading_names_its_partner(self):
        self.police('pledged', '2026-04-01', 17_500)
        self.fund.add('received', '2026-06-08', 10_000, heading='police-contribution')
        self.police('received', '2026-06-09', 300, heading='training-income')
        self.check({2026: 7_500})
        self.fund.add('received', '2026-07-08', 7_500, heading='Partner contributions')
        self.check({2026: 7_500}, ['receipt-without-payer'])

    def test_a_partner_that_paid_early_did_not_pay_less(self):
        self.police('pledged', '2026-01-20', 4_800, year='2026-27')
        self.police('received', '2026-03-21', 4_800, year='2026-27')
        self.fund.add('pledged', '2026-04-01', 900, from_='health')
        self.assertEqual(self.fund.report(NOW)['fund']['paid_less_than_agreed'], ['Health partner'])

    def test_a_later_extra_payment_does_not_make_a_contribution_late(self):
        self.police('pledged', '2026-04-01', 1_000)
        self.police('due', '2026-06-30')
        self.police('received', '2026-06-01', 1_000)
        self.police('received', '2026-09-01', 50)
        self.assertEqual(str(self.task().done), '2026-06-01')

    def test_a_commissioner_or_mayor_pays_for_the_police(self):
        for name, unpaid in (('Office of the Police and Crime Commissioner', {}), ('Leicestershire PCC', {}),
                             ('Mayor of the East Midlands', {}), ("The Mayor's Charity", {2026: 1_000})):
            with self.subTest(name):
                self.setUp()
                self.police('pledged', '2026-04-01', 1_000)
                self.fund.add('received', '2026-05-01', 1_200, from_=name)
                self.check(unpaid)
                codes = [finding.code for finding in self.fund.record.evaluate().findings]
                self.assertEqual('paid-for-police' in codes, not unpaid)
                self.assertEqual(self.row('balance'), (unpaid.get(2026, 0),))
                paid = {who: row['paid'] for who, row in self.fund.report(NOW)['fund']['contributions'].items()}
                self.assertEqual((paid['Police'], sum(paid.values())), (1_000 - unpaid.get(2026, 0), 1_200))

    def test_a_commissioner_pays_its_own_promise_and_its_grant_pays_none(self):
        self.police('pledged', '2026-04-01', 1_000)
        self.fund.add('pledged', '2026-04-01', 300, from_='PCC')
        self.fund.add('received', '2026-05-01', 300, from_='PCC')
        self.fund.add('received', '2026-05-02', 700, from_='The mayor', purpose='Youth work')
        self.check({2026: 1_000})

    def test_a_fund_with_a_closed_list_accepts_the_mayor(self):
        record = safeguard.Area.open('stockport', now='2019-12-02').create('fund')
        record.add('pledged', from_='police', pence=100)
        record.add('received', from_='Mayor of Greater Manchester', pence=100)
        self.assertEqual([row['balance'] for row in record.evaluate().find_table('accounts').rows], [0])


class DueDates(Case):
    QUARTERS = '2026-04-28', '2026-07-28', '2026-10-28', '2027-01-28'

    def test_each_instalment_has_its_date(self):
        self.police('pledged', '2026-04-01', 20_000)
        for day in self.QUARTERS:
            self.police('due', day, 5_000)
        self.police('received', '2026-04-20', 7_000)
        for on, state, due, amount in (('2026-05-01', 'due', 1, '£3,000'), ('2026-08-01', 'overdue', 1, '£3,000'),
                                       (NOW, 'overdue', 1, '£8,000')):
            task = self.task(on)
            self.assertEqual((task.state, str(task.due)), (state, self.QUARTERS[due]))
            self.assertIn(amount, task.to_do_label)
        self.check({2026: 13_000})
        self.assertEqual(self.row('due_so_far', 'overdue'), (15_000, 8_000))
        letter = self.fund.record.document('contribution-request', 'html', to='police')
        self.assertEqual([row[-1] for row in read_table(letter, 'To pay')], [300_000, 500_000, 500_000])
        self.assertEqual(read_table(letter, 'Balance owed')[-1][-1], 1_300_000)

    def test_a_new_date_replaces_the_old(self):
        for pounds in None, 1_000:
            self.setUp()
            self.police('pledged', '2026-04-01', 1_000)
            self.police('due', '2026-06-30', pounds)
            self.police('due', '2026-12-31', pounds)
            self.assertEqual((self.task().state, str(self.task().due)), ('due', '2026-12-31'))
            self.check({2026: 1_000})

    def test_the_undated_part_is_never_overdue(self):
        self.police('pledged', '2026-04-01', 1_000)
        self.police('due', '2026-06-30', 400)
        self.police('received', '2026-06-01', 400)
        self.assertEqual((self.task().state, self.task().due), ('due', None))

    def test_a_promise_raised_after_its_date_needs_another(self):
        self.police('pledged', '2026-04-01', 1_000)
        self.police('due', '2026-06-30')
        self.police('received', '2026-05-01', 1_000)
        self.police('pledged', '2026-11-01', 1_300, replaces=True)
        warning = next(one for one in self.fund.record.evaluate().findings if one.code == 'raised-after-due-date')
        self.assertIn(warning.message, self.fund.record.document('contribution-request', 'html', to='police').decode())
        self.police('due', '2026-12-31', 300)
        self.assertEqual((self.task().state, str(self.task().due)), ('due', '2026-12-31'))
        self.assertNotIn('raised-after-due-date', [finding.code for finding in self.fund.record.evaluate().findings])
        self.check({2026: 300})

    def test_instalments_that_exceed_a_lower_promise(self):
        self.police('pledged', '2026-04-01', 20_000)
        for day in self.QUARTERS:
            self.police('due', day, 5_000)
        self.police('pledged', '2026-05-01', 15_000, replaces=True)
        self.check({2026: 15_000}, ['more-due-than-promised'])

    def test_one_due_amount_dates_a_lower_promise(self):
        self.police('pledged', '2026-04-01', 20_000)
        self.police('due', '2026-06-30', 20_000)
        self.police('pledged', '2026-05-01', 15_000, replaces=True)
        self.check({2026: 15_000})
        self.assertEqual(self.row('overdue'), (15_000,))

    def test_a_date_that_is_extended_into_april(self):
        self.police('pledged', '2025-04-01', 1_000)
        extension = self.police('due', '2026-04-30')
        self.check({2025: 1_000}, ['due-date-in-next-year'])
        self.fund.record.correct(extension, 'For last year', year='2025-26')
        self.check({2025: 1_000})

    def test_instalments_with_no_pledge(self):
        for day in self.QUARTERS:
            self.police('due', day, 5_000)
        self.check({2026: 5_000}, ['more-due-than-promised'])
        self.police('pledged', '2026-04-01', 20_000, replaces=True)
        self.check({2026: 20_000})
        self.assertEqual(self.row('overdue'), (15_000,))


class Duplicates(Case):
    def test_what_looks_like_one(self):
        for days, pounds, extras, is_warned in (
                (('05-01', '05-15'), 400, ({}, {}), True),
                (('05-01', '05-16'), 400, ({}, {}), False),
                (('05-01', '05-01'), 99, ({}, {}), False),
                (('05-01', '08-01'), 400, ({'note': 'Invoice 17'},) * 2, True),
                (('05-01', '05-01'), 400, ({'note': 'Invoice 17'}, {'note': 'Invoice 18'}), False),
                (('05-01', '05-01'), 400, ({'source': 'bank'},) * 2, False),
                (('05-01', '05-02'), 400, ({'source': 'bank'}, {}), True),
                (('05-01', '05-08', '05-15'), 400, ({},) * 3, False),
                (('05-01', '05-01', '05-02'), 400, ({},) * 3, False),
                (('05-01', '06-01', '06-09'), 400, ({'note': 'INV-1'}, {'note': 'INV-2'}, {'note': 'INV-2'}), True),
                (('05-01', '06-01', '07-01'), 400, ({'note': 'Rent 2026'},) * 3, False),
                (('05-01', '06-01', '06-02', '07-01'), 400, ({},) * 4, True)):
            for kind, heading in ('spent', 'venues'), ('received', 'training-income'):
                with self.subTest(kind=kind, days=days, extras=extras):
                    self.setUp()
                    for day, extra in zip(days, extras):
                        self.fund.add(kind, f'2026-{day}', pounds, heading=heading, **extra)
                    self.check({}, ['possible-duplicate'] * is_warned)

    def test_cancelling_one_ends_the_warning(self):
        self.police('pledged', '2026-04-01', 2_000)
        receipts = [self.police('received', '2026-05-01', 1_000) for _ in range(2)]
        self.check({}, ['possible-duplicate'])
        self.fund.add('corrected', '2026-06-01', 0, entry=receipts[1], reason='Entered twice')
        self.check({2026: 1_000})


class Reserves(Case):
    def reserve(self, kind, at, pounds, **fields):
        return self.fund.add(f'reserve-{kind}', at, pounds, reserve='review-reserve', **fields)

    def money(self, on):
        result = self.fund.record.evaluate(on)
        held = json.loads(result.to_json())['result']['fund']['result']['cover']['held']
        return [pence / 100 for pence in (result.fund.income_total, result.fund.balance, held)]

    def test_an_underspend_is_moved(self):
        self.police('received', '2025-05-01', 150_000)
        self.fund.add('spent', '2026-03-02', 138_000, heading='staffing')
        move = self.fund.store('reserve-added', '2026-03-31', 10_000, reserve='review-reserve')
        self.check({}, ['reserve-source-unknown'])
        self.assertEqual(self.money('2026-03-31'), [150_000, 12_000, 22_000])
        self.fund.record.correct(move, 'It was the underspend', from_balance=True)
        self.fund.add('carried-forward', '2026-03-31', 2_000, year='2025-26')
        self.check({})
        self.assertEqual(self.money('2026-03-31'), [150_000, 2_000, 12_000])
        self.assertEqual(self.money(NOW), [0, 2_000, 12_000])
        self.assertEqual(self.fund.report(NOW)['fund']['brought_forward'], 2_000)

    def test_the_forecast_leaves_out_a_move(self):
        self.police('received', '2026-05-01', 5_000)
        self.fund.add('budgeted', '2026-04-01', 4_500, heading='staffing')
        self.reserve('added', '2026-06-01', 1_000, from_balance=True)
        codes = {finding.code for finding in self.fund.record.evaluate().findings}
        self.assertLessEqual({'forecast-shortfall', 'forecast-moved-to-reserve'}, codes)

    def test_a_receipt_from_the_funds_own_reserve(self):
        self.reserve('added', '2026-04-01', 30_000)
        self.police('received', '2026-04-20', 80_000)
        self.check({})
        self.fund.add('received', '2026-09-07', 9_500, heading='from-the-reserve')
        self.check({}, ['reserve-not-drawn'])

    def test_the_report_shows_the_movements(self):
        self.reserve('added', '2025-04-01', 25_000)
        self.police('received', '2026-04-20', 80_000)
        self.fund.add('received', '2026-04-21', 300, heading='training-income')
        self.reserve('added', '2026-05-01', 5_000, from_balance=True)
        drawing = self.reserve('drawn', '2026-06-01', 15_000)
        self.fund.add('corrected', '2026-06-02', 14_380, entry=drawing, reason='Typo')
        self.fund.add('spent', '2026-07-01', 60_000, heading='reviews')
        report = self.fund.report(NOW)
        self.assertEqual(report['fund']['reserve'],
                         {'opening': 25_000, 'from_balance': 5_000, 'new_money': 0, 'drawn': 14_380, 'closing': 15_620})
        self.assertEqual([row['amount'] for row in report['tables']['statement']['rows']][1:],
                         [8_000_000, 30_000, 6_000_000, 1_438_000, 500_000, 2_968_000])
        self.assertEqual((report['fund']['other_income'], report['fund']['carried_forward']), (300, 29_680))

    def test_the_report_reads_a_move_in_a_file_of_events(self):
        events = [{'type': 'received', 'at': '2017-05-01', 'from': 'police', 'pence': 90_000},
                  {'type': 'spent', 'at': '2017-06-01', 'heading': 'staffing', 'pence': 50_000},
                  {'type': 'reserve-added', 'at': '2018-03-31', 'reserve': 'local-authority-reserve-for-reviews',
                   'pence': 30_000, 'from-balance': True}]
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, 'fund.json').write_text(json.dumps({'entries': events}))
            pathlib.Path(folder, 'risks.csv').write_text('Ref,Risk,Likelihood,Impact\nR1,Vacancy,2,2\n')
            fund = safeguard.Area.open('stockport', now='2018-06-01').report(folder, '2017-18').answer['fund']
        self.assertEqual((fund['carried_forward'], fund['reserve']['closing']), (100, 300))


class Shares(Case):
    def setUp(self):
        super().setUp()
        for who, pounds in ('local-authority', 120_000), ('health', 60_000), ('police', 20_000):
            self.fund.add('pledged', '2026-04-01', pounds, from_=who)
            self.fund.add('received', '2026-05-01', pounds, from_=who)
        self.proposal = self.fund.add('budget-proposed', '2026-11-02', basis_points=300)

    def promised(self):
        return {row['id']: row['promised'] / 100 for row in self.fund.read_accounts(NOW) if row['year'] == '2027-28'}

    def is_offered(self):
        return 'shares-pledged' in [step.act for step in self.fund.record.evaluate().next_steps]

    def test_the_summary_has_the_new_shares(self):
        summary = json.loads(self.fund.record.evaluate().to_json())['summary']
        rows = {row['name']: row['text'] for row in summary['rows']}
        for amount in '£123,600', '£61,800', '£20,600':
            self.assertIn(amount, rows['shares'])

    def test_a_proposal_cannot_be_pledged(self):
        self.assertFalse(self.is_offered())
        with self.assertRaises(safeguard.Error) as caught:
            self.fund.add('shares-pledged', NOW, year='2027-28')
        self.assertEqual(caught.exception.code, 'unknown-entry')

    def test_the_table_compares_each_share_with_the_year_before(self):
        rows = self.fund.record.evaluate().find_table('shares').rows
        self.assertEqual({row['id']: (row['year_before'], row['difference']) for row in rows},
                         {'local-authority': (120_000_00, 3_600_00), 'health': (60_000_00, 1_800_00),
                          'police': (20_000_00, 600_00)})

    def test_a_share_is_a_debt_only_once_it_is_pledged(self):
        self.fund.add('contributions-agreed', '2026-11-10')
        self.fund.add('pledged', '2026-11-11', 61_000, from_='health', year='2027-28')
        self.police('cut-notified', '2026-11-12', 19_000)
        letter = self.fund.record.document('contribution-request', 'html', to='police')
        self.assertIn('£19,000'.encode(), letter)
        self.assertEqual(read_table(letter, 'To pay'), [])
        self.assertTrue(self.is_offered())
        pledges = self.fund.add('shares-pledged', NOW, year='2027-28')
        expected = {'local-authority': 123_600, 'health': 61_000, 'police': 19_000}
        self.assertEqual(self.promised(), expected)
        self.assertFalse(self.is_offered())
        self.assertEqual(self.fund.read_ledger(), {who: pounds * 100 for who, pounds in expected.items()})
        self.check({})

        again = self.fund.add('shares-pledged', NOW, year='2027-28')
        self.fund.record.correct(self.proposal, 'Typo', basis_points=400)
        self.assertEqual(self.promised(), expected)
        self.check({}, ['share-changed'])
        for event in again, pledges:
            self.fund.record.retract(event, 'Too soon')
        self.assertEqual(self.promised(), {'health': 61_000})


class Papers(Case):
    def test_the_statement_has_the_areas_subtotals_and_does_not_name_the_library(self):
        record = safeguard.Area.open('stockport', now='2018-03-31').create('fund')
        for heading, pence in ('sundries', 100), ('cdop', 250), ('staffing', 1_000):
            record.add('spent', heading=heading, pence=pence)
        record.add('reserve-drawn', reserve='local-authority-reserve-for-reviews', pence=50)
        page = record.document('fund-statement', 'html')
        amounts = [row[2] for row in read_table(page, 'Variance')]
        self.assertEqual(amounts[amounts.index(100):][:3], [100, 250, 350])
        self.assertEqual(amounts[-1], 1_350)
        self.assertLessEqual({'overspend-undecided', 'reserve-drawn-without-rule'},
                             {finding.code for finding in record.evaluate().findings})
        self.assertNotIn(b'libsafeguard', page[page.index(b'<body'):])

    def test_the_agenda_has_a_forecast_overspend(self):
        meeting = self.fund.area.create('meeting', 'M1')
        meeting.add('opened', at='2026-10-01', body='executive')
        self.police('received', '2026-05-01', 5_000)
        for budget, expected in (4_000, 0), (6_250, 1):
            self.fund.add('budgeted', '2026-04-01', budget, heading='staffing')
            rows = list(self.fund.area.year([self.fund.record, meeting], NOW).table('agenda'))
            self.assertEqual(sum('£1,250' in row['item'] for row in rows), expected)
            self.assertEqual(sum(row['part'] == 'Forward plan' for row in rows), expected)


class Returns(Case):
    def setUp(self):
        super().setUp()
        self.police('pledged', '2025-04-01', 1_000)
        self.receipt = self.police('received', '2026-03-20', 1_000)

    def test_the_letter_asks_before_it_demands(self):
        for kind, pounds, fields in (('income-reversed', 300, {'from_': 'police'}),
                                     ('corrected', 700, {'entry': self.receipt, 'reason': 'Underspend returned'})):
            entry = self.fund.add(kind, '2026-03-30', pounds, **fields)
            self.check({2025: 300})
            [warning] = self.fund.find('contribution-returned')
            letter = self.fund.record.document('contribution-request', 'html', to='police').decode()
            self.assertLess(letter.index(warning), letter.index('Please pay'))
            self.assertIn('forgiven', str(self.fund.record.evaluate().summary))
            self.fund.record.retract(entry, 'Mistake')
            self.check({})

    def test_each_answer_ends_the_question(self):
        self.police('income-reversed', '2026-04-10', 300)
        self.check({2025: 300})
        for kind, pounds, unpaid in (('waived', None, {}), ('received', 300, {}),
                                     ('contribution-requested', None, {2025: 300})):
            self.assertEqual(len(self.fund.find('contribution-returned')), 1)
            answer = self.police(kind, '2026-05-01', pounds, year='2025-26')
            self.check(unpaid)
            self.assertEqual(self.fund.find('contribution-returned'), [])
            self.fund.record.retract(answer, 'Mistake')

    def test_a_reversal_can_be_adjusted(self):
        reversal = self.police('income-reversed', '2026-03-25', 3_000)
        self.check({2025: 1_000}, ['reversed-more-than-paid'])
        self.fund.add('corrected', '2026-03-26', 300, entry=reversal, reason='Typo')
        self.check({2025: 300})
        self.assertEqual(self.fund.record.evaluate('2026-03-31').fund.income_total, 70_000)

    def test_a_negative_amount_says_what_to_enter(self):
        for kind, instead in ('spent', "'corrected'"), ('received', "'income-reversed'"):
            for pence in -500, '-£5':
                with self.assertRaises(safeguard.Error) as caught:
                    self.fund.add(kind, NOW, heading='training', pence=pence)
                self.assertEqual((caught.exception.code, caught.exception.path), ('out-of-range', 'pence'))
                self.assertIn(instead, caught.exception.remedy)


class EarlyPayment(Case):
    def test_the_report_lists_it_under_its_own_year(self):
        self.police('pledged', '2025-04-01', 600)
        self.police('received', '2025-03-20', 600, year='2025-26')
        self.fund.add('received', '2025-05-01', 900, from_='health', heading='Partner contributions')
        figures = self.fund.report('2026-03-31')['fund']
        self.assertEqual(sorted(row['paid'] for row in figures['contributions'].values()), [600, 900])
        self.assertEqual(figures['contributions_paid'], 900)
        page = self.fund.area.report([self.fund.record], '2025-26').to_html()
        self.assertRegex(page, r'£1,500 for the year[^<]*£900[^<]*£600 less')


class Offers(Case):
    def is_offered(self):
        return any(document.to == 'police' for document in self.fund.record.evaluate(NOW).documents)

    def test_a_request_is_offered_only_while_there_is_something_to_ask_for(self):
        self.police('pledged', '2026-04-01', 100)
        self.police('received', '2026-05-01', 60)
        self.assertTrue(self.is_offered())
        self.police('received', '2026-06-01', 40)
        self.assertFalse(self.is_offered())
        self.assertTrue(self.fund.record.document('contribution-request', 'html', to='police'))
        self.police('pledged', '2026-11-01', 100, year='2027-28')
        self.assertTrue(self.is_offered())


if __name__ == '__main__':
    unittest.main()
