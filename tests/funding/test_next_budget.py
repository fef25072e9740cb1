# SPDX-License-Identifier: LGPL-2.1-or-later
"""The budget paper has what a board needs to set next year's budget. Amounts are entered in pounds."""
import json
import tempfile
import unittest

import safeguard
from views import NOW, Fund, read_table

NEXT = '2027-28'


class Paper(unittest.TestCase):
    def setUp(self):
        self.fund = Fund()
        self.fund.add('received', '2026-05-01', 80_000, from_='local-authority')

    def budget(self, **headings):
        for heading, pounds in headings.items():
            self.fund.add('budgeted', NOW, pounds, heading=heading, year=NEXT)

    def pledge(self, partner, pounds):
        self.fund.add('pledged', NOW, pounds, from_=partner, year=NEXT)

    def paper(self):
        return self.fund.record.document('fund-statement', 'html', at=NOW)

    def amounts(self, last_heading):
        return [row[-1] for row in read_table(self.paper(), last_heading)]

    def test_the_budget_the_promises_and_the_gap(self):
        self.budget(staffing=204_000, reviews=20_000)
        self.pledge('local-authority', 126_000)
        self.pledge('health', 84_000)
        self.assertEqual(self.amounts('Budget'), [20_400_000, 2_000_000, 22_400_000])
        self.assertEqual(self.amounts('Promised'), [12_600_000, 8_400_000, 21_000_000])
        self.assertIn('a gap of £14,000', self.paper().decode())
        self.pledge('police', 15_000)
        self.assertIn('£1,000 more than the budget', self.paper().decode())

    def test_a_figure_that_comes_from_the_rules_says_so(self):
        overlay = {'safeguard-pack': 1, 'id': 'ours', 'overlays': 'rutland', 'title': 'Our shares',
                   'in-force': {'from': '2026-01-01'},
                   'funding': {'shares': {'total': '£240,000', 'police': '£30,000', 'local-authority': 'the rest'}}}
        with tempfile.NamedTemporaryFile('w', suffix='.yaml') as file:
            json.dump(overlay, file)
            file.flush()
            record = safeguard.Area.open('rutland', now=NOW, packs=[file.name]).create('fund')
        record.add('pledged', {'from': 'police', 'pence': 1_000_000})
        record.add('budget-proposed', {'basis-points': 200, 'year': NEXT})
        [said] = [one.message for one in record.evaluate().findings if one.code == 'proposal-uses-agreed']
        self.assertRegex(said, 'for: the (council|local authority)[.]')

    def test_a_cut_lowers_a_promise_and_a_missing_one_is_empty(self):
        self.pledge('health', 84_000)
        self.fund.add('cut-notified', NOW, 80_000, from_='health', year=NEXT)
        self.assertEqual(self.amounts('Promised'), ['', 8_000_000, 8_000_000])

    def test_a_new_budget_replaces_the_old_and_income_is_not_spending(self):
        self.budget(staffing=100)
        self.budget(**{'staffing': 200, 'other-income': 70})
        self.assertEqual(self.amounts('Budget'), [20_000, 20_000])
        self.assertIn('£70 ', self.paper().decode())

    def test_no_gap_is_given_without_both_figures(self):
        self.assertNotIn(f'Budget for {NEXT}', self.paper().decode())
        self.budget(staffing=100)
        self.assertIn(f'Budget for {NEXT}', self.paper().decode())
        self.assertNotIn('gap of', self.paper().decode())

    def test_each_reserve_has_a_line(self):
        with tempfile.NamedTemporaryFile('w', suffix='.yaml') as file:
            file.write('{safeguard-pack: 1, id: ours, overlays: rutland, in-force: {from: 2025-04-01}, funding: {add: '
                       '{reserves: {redundancy: {name: Redundancy reserve, purpose: staff, heading: other-income}}}}}')
            file.flush()
            self.fund.record = safeguard.Area.open('rutland', now=NOW, packs=file.name).load(self.fund.record.to_json())
        self.fund.add('reserve-added', '2026-03-01', 9_000, reserve='review-reserve', from_balance=False)
        self.fund.add('reserve-added', '2026-06-01', 2_000, reserve='redundancy', from_balance=True)
        self.fund.add('reserve-drawn', '2026-07-01', 500, reserve='review-reserve')
        self.assertEqual([row[1:] for row in read_table(self.paper(), 'Held in the reserve')],
                         [[900_000, 850_000], [0, 200_000]])

    def test_a_payment_is_not_named_by_its_id(self):
        order = self.fund.add('committed', '2026-05-20', 700, heading='training')
        payment = self.fund.add('paid', '2026-06-01', 900, commitment=order)
        self.assertEqual(len(self.fund.find('paid-over-commitment')), 1)
        self.assertNotRegex(self.paper().decode(), rf'\b{payment}\b')

    def test_a_commitment_is_named_by_what_it_is_for(self):
        order = self.fund.add('committed', '2026-05-20', 90_000, heading='Annual conference', note='Call Jo')
        for code in 'commitment-outstanding', 'fund-over-committed':
            [message] = self.fund.find(code)
            self.assertIn('Annual conference', message)
        self.assertNotRegex(self.paper().decode(), rf'(?i)\b{order}\b|Call Jo')
        findings = json.loads(self.fund.record.evaluate(NOW).to_json())['findings']
        self.assertEqual({one['code']: one['args']['what'] for one in findings if one.get('event') == order},
                         {'commitment-outstanding': order, 'fund-over-committed': f'committed {order}'})


if __name__ == '__main__':
    unittest.main()
