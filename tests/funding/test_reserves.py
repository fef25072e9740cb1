# SPDX-License-Identifier: LGPL-2.1-or-later
"""Reserves in any area, reserves that another agency keeps, and a reserve's minimum."""
import json
import pathlib
import tempfile
import unittest

import safeguard
from views import read_table

COUNCIL = 'local-authority-reserve-for-reviews'
MINIMUM = """
safeguard-pack: 1
id: ours
overlays: rutland
in-force: {from: 2026-04-01}
adopts: {model: 2026, by: the executive}
funding:
  add:
    reserves:
      review-reserve:
        minimum: %s
"""


def find(result, code):
    return [finding.message for finding in result.findings if finding.code == code]


def read_reserve(fund):
    """The paper's table of the reserve, in pence."""
    page = fund.document('fund-statement', 'html')
    return dict(read_table(page[page.rindex(b'<table', 0, page.index(b'Held at the start')):], 'Amount'))


def read_result(result):
    return json.loads(result.fund.to_json())['result']


class AnyArea(unittest.TestCase):
    def test_documents_that_name_no_reserve(self):
        for area, now in (('stockport', '2010-10-01'), ('stockport', '2019-11-04'), ('salford', '2022-10-03'),
                          ('salford', '2026-12-01')):
            for name in 'review-reserve', 'General reserve':
                with self.subTest(area, now=now, name=name):
                    fund = safeguard.Area.open(area, now=now).create('fund')
                    fund.add('received', heading='Fees', pence=900_000)
                    fund.add('reserve-added', reserve=name, pence=200_000, from_balance=True)
                    self.assertEqual(fund.evaluate().fund.balance, 700_000)
                    self.assertEqual(len(find(fund.evaluate(), 'reserve-has-no-rule')), 1)
                    fund.add('reserve-drawn', reserve=name, pence=50_000)
                    result = fund.area.load(fund.to_json()).evaluate()
                    self.assertEqual((result.fund.income_total, result.fund.balance), (950_000, 750_000))
                    self.assertEqual(len(find(result, 'reserve-drawn-without-rule')), 1)
                    self.assertEqual(read_reserve(fund)['Held in the reserve'], 150_000)

    def test_a_rejected_or_retracted_entry_leaves_no_reserve(self):
        fund = safeguard.Area.open('salford', now='2022-10-03').create('fund')
        with self.assertRaises(safeguard.Error) as caught:
            fund.add('reserve-drawn', reserve='Training reserve', pence=100)
        self.assertEqual(caught.exception.code, 'out-of-range')
        fund.retract(fund.add('reserve-added', reserve='Mistake', pence=100, from_balance=False), 'Wrong name')
        fund.add('reserve-added', reserve='General', pence=300, from_balance=False)
        self.assertEqual([(one['reserve'], one['pence']) for one in read_result(fund.evaluate())['reserves']],
                         [('general', 300)])

    def test_the_error_names_the_only_reserve(self):
        for area, now, only in (('stockport', '2018-03-01', COUNCIL),
                                ('cheshire-west-and-chester', '2019-10-01', 'passed-on-by-the-board')):
            with self.subTest(area), self.assertRaises(safeguard.Error) as caught:
                safeguard.Area.open(area, now=now).create('fund').add('reserve-added', reserve='review-reserve',
                                                                      pence=1, from_balance=False)
            self.assertEqual((caught.exception.path, caught.exception.nearest), ('reserve', only))
            self.assertIn('funding.reserves', caught.exception.remedy)


class KeptOutside(unittest.TestCase):
    def setUp(self):
        self.fund = safeguard.Area.open('stockport', now='2017-12-01').create('fund')
        self.fund.add('reserve-added', at='2017-04-01', reserve=COUNCIL, pence=2_000_000, from_balance=False)

    def test_a_drawing_lowers_it(self):
        self.fund.add('reserve-drawn', at='2017-10-01', reserve=COUNCIL, pence=1_400_000)
        result = self.fund.evaluate()
        self.assertEqual((result.fund.income_total, result.fund.balance), (1_400_000, 1_400_000))
        self.assertEqual((read_result(result)['reserves'][0]['pence'], read_result(result)['cover']['held']),
                         (600_000, 1_400_000))
        self.assertEqual(list(read_reserve(self.fund).values()), [2_000_000, 0, 0, 1_400_000, 600_000])
        self.assertIn('£6,000', find(result, 'reserve-kept-outside')[0])

    def test_money_that_is_moved_there_leaves_the_bank(self):
        self.fund.add('received', at='2017-05-01', from_='police', pence=500_000)
        self.fund.add('reserve-added', at='2017-06-01', reserve=COUNCIL, pence=100_000, from_balance=True)
        result = self.fund.evaluate()
        self.assertEqual((result.fund.balance, read_result(result)['cover']['held']), (400_000, 400_000))
        self.assertEqual(list(read_reserve(self.fund).values()), [2_000_000, 100_000, 0, 0, 2_100_000])

    def test_a_larger_drawing_is_income_and_the_holding_is_unknown(self):
        drawing = self.fund.add('reserve-drawn', at='2017-10-01', reserve=COUNCIL, pence=2_500_000)
        self.fund.add('reserve-added', at='2017-11-01', reserve=COUNCIL, pence=900_000, from_balance=False)
        result = self.fund.evaluate()
        self.assertEqual(result.fund.income_total, 2_500_000)
        self.assertTrue(read_result(result)['reserves'][0]['unknown'])
        self.assertEqual(len(find(result, 'reserve-holding-unknown')), 1)
        self.assertNotIsInstance(read_reserve(self.fund)['Held in the reserve'], int)
        self.fund.add('corrected', at='2017-11-20', entry=drawing, pence=250_000, reason='Typo')
        self.assertEqual(read_reserve(self.fund)['Held in the reserve'], 2_650_000)

    def test_it_is_still_outside_under_the_next_edition(self):
        fund = safeguard.Area.open('stockport', now='2019-11-04').load(self.fund.to_json())
        self.assertEqual([(one['outside'], one['pence']) for one in read_result(fund.evaluate())['reserves']],
                         [(True, 2_000_000)])


class Minimum(unittest.TestCase):
    def open_fund(self, minimum):
        with tempfile.TemporaryDirectory() as folder:
            pack = pathlib.Path(folder, 'ours.yaml')
            pack.write_text(MINIMUM % minimum, encoding='utf-8')
            return safeguard.Area.open('rutland', now='2026-12-01', packs=str(pack)).create('fund')

    def test_the_summary_and_the_paper_say_when_it_is_below(self):
        fund = self.open_fund('£25,000')
        self.assertEqual([len(find(fund.evaluate(), code))
                          for code in ('reserve-minimum-unchecked', 'reserve-below-minimum')], [1, 0])
        fund.add('reserve-added', at='2026-04-01', reserve='review-reserve', pence=2_500_000, from_balance=False)
        self.assertEqual([find(fund.evaluate(), code) for code in ('reserve-minimum-unchecked',
                                                                   'reserve-below-minimum')], [[], []])
        fund.add('reserve-drawn', at='2026-09-01', reserve='review-reserve', pence=700_000)
        [message] = find(fund.evaluate(), 'reserve-below-minimum')
        self.assertRegex(message, '£18,000.*£7,000.*£25,000')
        self.assertIn(message, ' '.join(fund.evaluate().summary.to_text().split()))
        self.assertIn(message, fund.document('fund-statement', 'html').decode())

    def test_it_needs_a_pound_sign(self):
        with self.assertRaises(safeguard.Error) as caught:
            self.open_fund('25000').evaluate()
        self.assertEqual(caught.exception.code, 'wrong-value')


if __name__ == '__main__':
    unittest.main()
