# SPDX-License-Identifier: LGPL-2.1-or-later
"""The checklist says that a contribution was received only if all of it was."""
import unittest

from safeguard import Area


def get_label(paid, ending=None):
    fund = Area.open('rutland', now='2026-11-20T10:00').create('fund')
    fund.add('pledged', at='2026-04-01', from_='police', pounds=9000)
    fund.add('received', at='2026-04-10', from_='police', pounds=paid)
    if ending:
        fund.add(ending, at='2026-09-01', from_='police')
    [item] = [item for item in fund.evaluate().checklist if item.id == 'received/2026-27/police']
    return item.state, item.done_label


class PartPaymentTest(unittest.TestCase):
    def test_the_whole_promise_is_a_contribution(self):
        self.assertEqual(get_label(9000), ('done', 'Contribution received from the police'))

    def test_a_part_says_what_became_of_the_rest(self):
        for ending in 'lapsed', 'waived':
            self.assertEqual(get_label(5000, ending), (
                'done', 'Part of the contribution received from the police. The rest lapsed or was waived'))


if __name__ == '__main__':
    unittest.main()
