# SPDX-License-Identifier: LGPL-2.1-or-later
"""Forecasts, the table of budget and variance, and the paper that prints them. Amounts here are in pounds."""
import unittest

import safeguard
from views import AREA, NOW, Fund, read_cell, read_table

JUNE = '2026-06-30'
AMOUNTS = 'budget', 'spent', 'committed', 'forecast', 'variance'


class Case(unittest.TestCase):
    def setUp(self):
        self.fund = Fund()

    def spend(self, months, budget=None, heading='staffing'):
        if budget:
            self.fund.add('budgeted', '2026-04-01', budget, heading=heading)
        for month, pounds in enumerate(months, 4):
            self.fund.add('spent', f'2026-{month:02}-08', pounds, heading=heading)

    def forecast(self, at, pounds, heading='staffing', **fields):
        return self.fund.add('budgeted', at, heading=heading, forecast_pence=f'£{pounds:,}', **fields)

    def row(self, id='staffing', on=JUNE):
        [row] = [row for row in self.fund.record.evaluate(on).table('budget').rows if row['id'] == id]
        return tuple(row[column] and row[column] / 100 for column in AMOUNTS)

    def paper(self, on=JUNE):
        return self.fund.record.document('fund-statement', 'html', at=on)

    def state(self, id, on=NOW):
        return next(item.state for item in self.fund.record.evaluate(on).checklist if item.id == id)


class Formula(Case):
    def test_regular_payments_under_half_of_the_budget(self):
        for budget, forecast in (7_000, 7_000), (1_441, 1_441), (1_440, 720), (None, 720):
            with self.subTest(budget):
                self.setUp()
                self.spend([60] * 6, budget)
                self.assertEqual(self.row(on='2026-09-30')[3], forecast)

    def pay_stages(self, named):
        order = self.fund.add('committed', '2026-04-20', 12_000, heading='reviews')
        fields = {'commitment': order} if named else {'heading': 'reviews'}
        return order, [self.fund.add('paid', f'2026-0{month}-12', 4_000, **fields) for month in (6, 7, 8)]

    def test_a_commitment_counts_once(self):
        for named in True, False:
            for months, budget, forecast in (([], None, 12_000), ([], 24_000, 24_000), ([500] * 6, None, 18_000),
                                             ([500] * 6, 12_000, 18_000), ([500] * 6, 14_000, 18_000),
                                             ([500] * 6, 24_000, 24_000)):
                with self.subTest(named=named, months=months, budget=budget):
                    self.setUp()
                    self.spend(months, budget, 'reviews')
                    order, _ = self.pay_stages(named)
                    if not named:
                        self.fund.add('released', '2026-08-12', 12_000, commitment=order)
                    self.assertEqual(self.row('reviews', '2026-09-30')[3], forecast)

    def test_a_corrected_stage_counts_once(self):
        self.spend([500] * 6, heading='reviews')
        _, stages = self.pay_stages(True)
        self.fund.add('corrected', '2026-09-01', 4_500, entry=stages[0], reason='Expenses')
        self.assertEqual(self.row('reviews', '2026-09-30')[3], 6_000 + 12_500)

    def test_a_cancelled_commitment_leaves_regular_payments_alone(self):
        order = self.fund.add('committed', '2026-04-01', 7_000, heading='staffing')
        self.spend([1_000] * 6)
        self.fund.add('released', '2026-09-20', commitment=order)
        self.assertEqual(self.row(on='2026-09-30')[3], 12_000)

    def test_one_large_month(self):
        for months, budget, forecast, named in (
                ((5_400, 120, 60), 6_500, 5_580 + 9 * 120, 'April'),
                ((120, 5_400, 60), None, 5_580 + 9 * 120, 'May'),
                ((5_400, 120, 60), 22_000, 22_000, 'April'),
                ((5_400, 120, 60), 30_000, 4 * 5_580, 'April'),
                ((100, 120, 900, 80), None, 1_200 + 8 * 110, 'June'),
                ((200, 100, 100), None, 4 * 400, None),
                ((900, 100, 100, 900, 100, 100), None, 2 * 2_200, None)):
            with self.subTest(months=months, budget=budget):
                self.setUp()
                self.spend(months, budget)
                on = f'2026-{4 + len(months):02}-01'
                self.assertEqual(self.row(on=on)[3], forecast)
                self.assertEqual(f'{named or ""} was unusually high'.encode() in self.paper(on), named is not None)

    def test_the_findings_say_whether_the_budget_set_the_figure(self):
        self.spend((5_400, 120, 60), 6_500)
        codes = 'forecast-uses-median', 'forecast-month-counted-once', 'forecast-month-may-recur'
        self.assertEqual([len(self.fund.find(code, JUNE)) for code in codes], [1, 1, 0])
        self.spend((), 22_000)
        self.assertEqual([len(self.fund.find(code, JUNE)) for code in codes], [0, 0, 1])


class Typed(Case):
    def test_the_latest_replaces_the_formula_and_keeps_the_budget(self):
        self.spend((100, 100, 100), 1_000)
        latest = self.forecast('2026-06-20', 700, note='The post ends in <October>')
        self.forecast('2026-06-10', 1_500)
        self.forecast('2026-06-25', 9_000, year='2027-28')
        self.assertEqual(self.row(), (1_000, 300, 0, 700, -300))
        self.assertEqual(self.row(on='2026-06-15')[3], 1_500)
        self.assertNotIn('repeats', str(self.fund.record.evaluate(JUNE).summary))
        for text in '20 Jun 2026', 'The post ends in <October>', '£1,200':
            self.assertIn(text, read_cell(self.paper().decode()))
        self.fund.add('budgeted', '2026-06-28', 800, heading='staffing')
        self.assertEqual(self.row(), (800, 300, 0, 700, -100))
        self.fund.record.retract(latest, 'Wrong heading')
        self.assertEqual(self.row()[3], 1_500)
        self.assertEqual(self.fund.find('forecast-below-formula', JUNE), [])

    def test_more_is_spent_and_committed(self):
        self.spend((300,), 1_000)
        self.forecast('2026-04-20', 300)
        self.assertEqual(self.fund.find('forecast-exceeded'), [])
        self.fund.add('committed', '2026-05-01', 50, heading='staffing')
        self.assertEqual(self.row(), (1_000, 300, 50, 350, -650))
        [warning] = self.fund.find('forecast-exceeded')
        self.assertIn(warning, self.paper().decode())
        self.assertIn('check', self.fund.record.evaluate().summary.row_names)

    def test_a_forecast_is_not_a_budget(self):
        self.forecast('2026-04-20', 0)
        self.assertEqual(self.row(), (None, None, 0, 0, None))
        self.assertEqual(len(self.fund.find('forecast-uses-entered')), 1)
        self.assertEqual(self.state('budgeted/2026-27'), 'due')

    def test_income(self):
        self.spend((), 1_000)
        self.forecast('2026-04-20', 400, 'training-income')
        self.assertEqual(read_table(self.paper(), 'Forecast')[-1], ['Total', 40_000])
        self.fund.add('pledged', '2026-04-01', 900, from_='health')
        self.forecast('2026-04-20', 700, 'contributions')
        self.assertEqual(read_table(self.paper(), 'Forecast')[-1], ['Total', 110_000])

    def test_rejected_entries(self):
        for fields, path in (({}, 'pence'), ({'forecast_pence': -1}, 'forecast-pence'),
                             ({'forecast_pence': '12.00'}, 'forecast-pence')):
            with self.assertRaises(safeguard.Error) as caught:
                self.fund.add('budgeted', JUNE, **{'heading': 'staffing', **fields})
            self.assertEqual(caught.exception.path, path)


class Paper(Case):
    def test_the_first_table_is_the_results(self):
        self.spend((12_700,) * 3, 144_000)
        self.spend((), 20_000, 'reviews')
        self.spend((310,), heading='Legal advice')
        self.fund.add('reserved', '2026-05-01', 90, heading='training')
        self.assertEqual(self.row(), (144_000, 38_100, 0, 152_400, 8_400))
        self.assertEqual(self.row('legal-advice'), (None, 310, 0, 310, 310))
        self.assertEqual(self.row(None), (164_000, 38_410, 90, 172_800, 8_800))
        self.assertEqual(read_table(self.paper().split(b'</table>')[0], 'Based on'),
                         [['' if row[key] is None else row[key] for key in ('heading', *AMOUNTS, 'method')]
                          for row in self.fund.record.evaluate(JUNE).table('budget').rows])
        self.assertIn('£8,800 over budget', self.paper().decode())
        self.assertEqual(self.row(on='2027-03-31'), (144_000, 38_100, 0, 38_100, -105_900))

    def test_a_subtotal_with_its_own_budget(self):
        self.fund.record = safeguard.Area.open('stockport', now='2017-09-01').create('fund')
        self.fund.add('budgeted', '2017-04-01', 1_000, heading='staffing-and-chair')
        self.fund.add('spent', '2017-05-01', 300, heading='staffing')
        self.assertEqual(self.row(on=None), (None, 300, 0, 300, None))
        self.assertEqual(self.row(None, None), (1_000, 300, 0, 1_000, 0))
        self.fund.add('committed', '2017-05-02', 50, heading='staffing')
        for typed, used in (800, 800), (100, 350):
            self.forecast('2017-06-01', typed, 'staffing-and-chair')
            self.assertEqual(self.row(None, None), (1_000, 300, 50, used, used - 1_000))

    def test_the_summary_gives_the_position_beside_an_urgent_note(self):
        self.fund.add('received', '2026-04-02', 40, from_='health')
        self.fund.add('note', '2026-04-03', text='The baby is not breathing')
        self.assertIn('<li>2026-27 so far: £40 received', self.paper().decode())

    def test_a_partner_is_in_one_table(self):
        self.spend((100,), 1_000)
        self.fund.add('pledged', '2026-04-01', 900, from_='health')
        self.fund.add('received', '2026-04-02', 40, from_='health')
        self.assertEqual(self.paper().count(b'>Health<'), 1)
        self.assertEqual(read_table(self.paper(), 'Unpaid')[0], ['Health', '2026-27', 90_000, 4_000, 86_000])
        self.assertIn('£860 promised', self.fund.record.evaluate().summary.headline)
        self.fund.add('waived', '2026-05-01', from_='health')
        self.assertRegex(self.fund.record.evaluate().summary.headline, '£60 overspent$')


class Agreement(Case):
    def test_the_task_stays_open_after_1_april(self):
        task = 'contributions-agreed/2026-27'
        for who in 'health', 'police':
            self.fund.add('received', '2025-05-01', 500, from_=who)
        self.fund.add('received', '2026-05-01', 250, from_='health')
        self.spend((), 2_000)
        self.assertEqual(len(self.fund.find('forecast-awaits-contributions')), 1)
        for kind, fields, state in (('contributions-agreed', {'year': '2026-27'}, 'done'),
                                    ('pledged', {'from_': 'police', 'pence': 0}, 'not-recorded'),
                                    ('received', {'from_': 'police', 'pence': 100}, 'not-recorded'),
                                    ('received', {'from_': 'PCC', 'pence': 100}, 'not-recorded')):
            self.assertEqual(self.state(task), 'due')
            entry = self.fund.add(kind, JUNE, **fields)
            self.assertEqual(self.state(task), state, fields)
            self.fund.record.retract(entry, 'Mistake')
        self.assertEqual(self.state(task, '2027-04-01'), 'not-recorded')


class Notes(unittest.TestCase):
    def is_checked(self, kind, event, **fields):
        record = AREA.create(kind)
        record.add(event, **fields)
        return any(item.id.startswith('check-for-') for item in record.evaluate().checklist)

    def test_only_recognised_text_raises_a_check(self):
        for text, expected in (('Accrual reversed', False), ('Journal reversed', False),
                               ('The data analyst post is vacant', False), ('Taxi to A&E after overdose', True),
                               ('Cigarette burns on arm', True), ('Dad is back in the house', True)):
            with self.subTest(text):
                self.assertEqual(self.is_checked('fund', 'spent', heading='reviews', pence=1, note=text), expected)
                self.assertEqual(self.is_checked('risk', 'raised', what=text), expected)
                self.assertTrue(self.is_checked('fund', 'note', text=text))


if __name__ == '__main__':
    unittest.main()
