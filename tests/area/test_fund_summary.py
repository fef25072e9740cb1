# SPDX-License-Identifier: LGPL-2.1-or-later
"""A fund's summary gives what is committed, what then remains and what is overspent."""
import json
import pathlib
import re
import tempfile
import unittest

from safeguard import Area

# This wording names the sentence that was chosen, so that the tests do not depend on our own.
OVERLAY = """
safeguard-pack: 1
id: hull-words
overlays: hull
title: Our words
in-force: {from: 2026-04-01}
record-steps:
  fund:
    summary:
      {committed: "committed {amount}", committed-at-most: "at-most {amount}", after: plain,
       after-set-aside: set-aside, left: "{after} left {amount}", short: "{after} short {amount}",
       short-until-paid: "{after} promised {amount}", more-overspent: "more={count}"}
"""
RECEIVED = 'received', {'from': 'police', 'pounds': 10_000}


def commit(pounds):
    return 'committed', {'heading': 'reviews', 'pounds': pounds}


class SummaryTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        with tempfile.TemporaryDirectory() as folder:
            pack = pathlib.Path(folder, 'words.yaml')
            pack.write_text(OVERLAY)
            cls.area = Area.open('hull', now='2026-09-01', packs=[pack])

    def read_rows(self, *events):
        fund = self.area.create('fund')
        for day, (event, fields) in enumerate(events, 1):
            fund.add(event, fields, at=f'2026-05-{day:02}')
        return {row['name']: row['text'] for row in json.loads(fund.evaluate().to_json())['summary']['rows']}

    def test_a_fund_with_neither_has_no_such_rows(self):
        self.assertEqual(self.read_rows(RECEIVED).keys() & {'in', 'committed', 'overspent'}, {'in'})

    def test_what_remains(self):
        promised = 'pledged', {'from': 'health', 'pounds': 2_000}
        for events, expected in (
                ([commit(4_000)], 'committed £4,000 plain left £6,000'),
                ([commit(10_000)], 'committed £10,000 plain left £0'),
                ([('reserved', {'heading': 'reviews', 'pounds': 1_000}), commit(4_000)],
                 'committed £4,000 set-aside left £5,000'),
                ([commit(12_000)], 'committed £12,000 plain short £2,000'),
                ([promised, commit(12_000)], 'committed £12,000 plain promised £2,000'),
                ([promised, commit(12_001)], 'committed £12,001 plain short £2,001'),
                ([commit(4_000), ('spent', {'heading': 'reviews', 'pounds': 4_000})], 'at-most £4,000')):
            with self.subTest(expected):
                self.assertEqual(self.read_rows(RECEIVED, *events)['committed'], expected)

    def test_three_overspent_headings_are_named(self):
        choices = self.area.create('fund').describe('spent')['properties']['heading']['oneOf']
        events = [(event, {'heading': choice['enum'][0], 'pounds': pounds})
                  for choice in choices[:4] for event, pounds in (('budgeted', 100), ('spent', 130))]
        for n_headings, more in (1, []), (3, []), (4, ['1']):
            row = self.read_rows(RECEIVED, *events[:2 * n_headings])['overspent']
            self.assertEqual((row.count('£30'), re.findall(r'more=(\d+)', row)), (min(n_headings, 3), more))


if __name__ == '__main__':
    unittest.main()
