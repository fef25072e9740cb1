# SPDX-License-Identifier: LGPL-2.1-or-later
"""What answers where an area has nothing in force."""
import datetime
import unittest

from recording import Safeguard

TODAY = datetime.date(2026, 12, 18)


class Lapsed(unittest.TestCase):
    def test_the_last_edition_on_the_rules_of_today(self):
        policy = Safeguard.Catalogue(None).get_policy_or_lapsed('Stockport', TODAY)
        self.assertEqual((policy.edition, policy.lapsed),
                         ('stockport-2019', datetime.date(2024, 12, 31)))
        self.assertIn('31 Dec 2024', policy.notice)

    def test_an_area_without_a_pack(self):
        policy = Safeguard.Catalogue(None).get_policy_or_lapsed('Hull City Council', TODAY)
        self.assertEqual((policy.area, policy.lapsed), ('england', None))
        self.assertIn('Kingston upon Hull', policy.notice)

    def test_the_model_is_a_suggestion(self):
        policy = Safeguard.Catalogue(None).get_policy_with_model('Hull', TODAY)
        ruling = policy.thresholds.assess_facts(['additional-need'])
        summary = ruling.get_summary()
        self.assertEqual(summary.get_basis(), Safeguard.Basis.GUIDANCE)
        self.assertTrue(summary.get_rule())
        self.assertEqual([name for name in summary.get_row_names() if summary.get_row(name)], ['level'])
        self.assertIn(Safeguard.Basis.MODEL, [one.get_basis() for one in ruling.level.citations])


if __name__ == '__main__':
    unittest.main()
