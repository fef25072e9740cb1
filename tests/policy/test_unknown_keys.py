# SPDX-License-Identifier: LGPL-2.1-or-later
"""An overlay is never used without the rules under a misspelt key."""
import unittest

import safeguard
from overlay_case import DAY, OverlayCase

RIGHT = 'timescales:\n  agency-returns: 3 working days\n'
SOURCE = 'sources:\n  ours: {title: Our arrangements}\n'


class UnknownKeys(OverlayCase):
    def evaluate(self, path, area='rutland', **facts):
        record = safeguard.Area.open(area, packs=[str(path)], now=DAY).create('concern')
        record.add('facts', neglect=True, **facts)
        return record.evaluate()

    def assert_rejected(self, path, line):
        with self.assertRaises(safeguard.Error) as raised:
            self.evaluate(path)
        self.assertEqual(raised.exception.code, 'unknown-key')
        self.assertIn(f'ours.yaml:{line}:', str(raised.exception))

    def test_a_key_that_may_hold_a_rule_is_rejected_with_its_line(self):
        for rules, line in ((RIGHT.replace('timescales', 'timescale'), 6),
                            (RIGHT.replace('timescales', 'deadlines'), 6),
                            ('need-library: "1.15"', 6), ('calendar:\n  year-begin: 1 April', 7),
                            ('contacts:\n  front-door: {name: Front door, telphone: 01632 960001}', 7)):
            with self.subTest(rules):
                self.assert_rejected(self.write(rules), line)

    def test_so_is_a_misspelt_end_date(self):
        path = self.write(RIGHT)
        path.write_text(path.read_text().replace('2026-04-01', '2026-04-01, until: 2026-05-01'))
        self.assert_rejected(path, 4)

    def test_a_remark_is_accepted(self):
        for rules in ('x-owner: {team: quality}', 'author: Business unit', 'version: 3', 'comment: Agreed',
                      'definitions:\n  drift: {name: Drift, says: Delay., agreed: 2026}',
                      SOURCE.replace('}', ', author: Business unit}')):
            with self.subTest(rules):
                self.assertTrue(self.evaluate(self.write(RIGHT + rules)).checklist)

    def test_other_councils_are_unaffected(self):
        self.assertTrue(self.evaluate(self.write('timescale: {}'), 'kent').checklist)

    def test_the_error_still_reports_danger(self):
        door = safeguard.Door(packs=[str(self.write('timescale: {}'))])
        with self.assertRaises(safeguard.Error) as raised:
            door.ask('assess', area='rutland', on=DAY, input={'present': ['immediate-danger']})
        self.assertEqual(raised.exception.code, 'unknown-key')
        self.assertTrue(raised.exception.danger)


if __name__ == '__main__':
    unittest.main()
