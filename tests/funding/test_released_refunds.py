# SPDX-License-Identifier: LGPL-2.1-or-later
"""A refund does not reopen a commitment that was released in full. Amounts here are in pounds."""
import unittest

from views import NOW, Fund


class Refunds(unittest.TestCase):
    def setUp(self):
        self.fund = Fund()
        self.fund.add('received', '2026-04-10', 50_000, from_='local-authority')
        self.order = self.fund.add('committed', '2026-05-20', 5_000, heading='venues')
        self.deposit = self.fund.add('paid', '2026-06-01', 1_000, commitment=self.order)

    def release(self, pounds=None, at='2026-09-01'):
        return self.fund.add('released', at, pounds, commitment=self.order)

    def refund(self):
        return self.fund.add('corrected', '2026-09-20', 600, entry=self.deposit, reason='Part refunded')

    def check(self, spent, committed):
        [total] = [row for row in self.fund.record.evaluate(NOW).table('budget').rows if row['kind'] == 'total']
        self.assertEqual((total['spent'], total['committed']), (spent * 100, committed * 100))
        self.assertEqual(len(self.fund.find('commitment-outstanding')), committed > 0)

    def test_only_a_release_in_full_closes_it(self):
        for released, committed in (None, 0), (4_000, 0), (3_000, 1_400):
            self.setUp()
            self.release(released)
            self.refund()
            self.check(600, committed)

    def test_retracting_the_release_opens_it(self):
        release = self.release()
        self.refund()
        self.fund.record.retract(release, 'It is going ahead')
        self.check(600, 4_400)
        self.release(4_400, '2026-10-01')
        self.check(600, 0)

    def test_a_release_of_the_refund_is_still_accepted(self):
        """Version 1.10 needed one."""
        for pounds in None, 400, 100:
            self.setUp()
            self.release()
            self.refund()
            second = self.release(pounds, '2026-10-01')
            self.check(600, 0)
            self.fund.record.retract(second, 'Not needed')
            self.check(600, 0)

    def test_the_refund_can_be_paid_again(self):
        self.release()
        self.refund()
        self.fund.add('paid', '2026-10-01', 400, commitment=self.order)
        self.check(1_000, 0)
        self.assertEqual(self.fund.find('paid-over-commitment'), [])

    def test_lowering_a_released_commitment_leaves_nothing_committed(self):
        self.release()
        self.fund.add('corrected', '2026-10-01', 1_000, entry=self.order, reason='Final price')
        self.check(1_000, 0)

    def test_raising_an_overpaid_commitment_leaves_nothing_committed(self):
        self.fund.add('paid', '2026-07-01', 5_000, commitment=self.order)
        self.fund.add('corrected', '2026-10-01', 6_000, entry=self.order, reason='Final price')
        self.check(6_000, 0)

    def test_raising_the_commitment_opens_only_the_extra(self):
        self.release()
        self.refund()
        self.fund.add('corrected', '2026-10-01', 5_250, entry=self.order, reason='Cancellation fee')
        self.check(600, 250)


if __name__ == '__main__':
    unittest.main()
