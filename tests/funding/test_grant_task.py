# SPDX-License-Identifier: LGPL-2.1-or-later
"""A grant's task offers a payment only if the fund still has the money."""
import unittest

from safeguard import Area


def make_fund(pounds_spent, **grant):
    fund = Area.open('rutland', now='2026-11-20T10:00').create('fund')
    fund.add('received', at='2026-04-10', from_='police', pounds=2000)
    fund.add('received', at='2026-04-10', id='g1', heading='other-income', pounds=8000, purpose='Training', **grant)
    fund.add('spent', at='2026-09-01', id='p1', heading='training', pounds=pounds_spent)
    return fund


def list_offers(fund):
    """The event of the grant's open task, and then those of its next steps."""
    result = fund.evaluate()
    return ([item.act for item in result.checklist if item.id == 'spend-grant@g1' and item.state in ('due', 'overdue')]
            + [step.act for step in result.next_steps if 'spend-grant@g1' in step.checklist_ids])


class GrantTaskTest(unittest.TestCase):
    def test_a_task_that_asks_for_a_correction_offers_only_a_note(self):
        for grant in {}, {'spend_by': '2026-10-31'}:
            fund = make_fund(8000, **grant)
            self.assertEqual(list_offers(fund), ['note', 'note'])
            fund.add('note', text='Asked finance which payments used the grant')
            self.assertEqual(list_offers(fund), ['note', 'note'])
            self.assertIn('spent', [step.act for step in fund.evaluate().next_steps])
            fund.correct('p1', 'It was for the grant', grant='g1')
            self.assertEqual((list_offers(fund), fund.evaluate().fund.balance), ([], 200_000))

    def test_a_grant_that_is_still_in_the_fund_offers_a_payment(self):
        self.assertEqual(list_offers(make_fund(2000)), ['spent', 'spent'])

    def test_the_payment_is_offered_again_after_the_correction(self):
        fund = make_fund(3000)
        fund.correct('p1', 'It was for the grant', grant='g1')
        self.assertEqual(list_offers(fund), ['spent', 'spent'])


if __name__ == '__main__':
    unittest.main()
