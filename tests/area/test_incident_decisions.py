# SPDX-License-Identifier: LGPL-2.1-or-later
"""Decisions in an incident that come from the national panel or from the partners' votes."""
import unittest

from safeguard import Area

ABUSE = 'abuse-or-neglect-known-or-suspected'


def create(*entries, abuse='yes', council='leeds', month='2025-06', now='2026-06-01', **options):
    """Each entry has a day of the month, an event and any fields. The council becomes aware on the 2nd."""
    record = Area.open(council, now=now, **options).create('incident')
    facts = {'child-seriously-harmed': 'yes', 'child-died': 'no', ABUSE: abuse, 'in-area': 'yes'}
    first_day = [(2, 'authority-aware'), (2, 'partners-aware'), (2, 'facts', facts),
                 (2, 'immediate-action-done', {'action': 'other-children'}),
                 (2, 'immediate-action-done', {'action': 'strategy-discussion'})]
    for day, *event in first_day + list(entries):
        record.add(*event, at=f'{month}-{day:02}')
    return record


class NationalReviewTest(unittest.TestCase):
    def test_discussing_it_leads_after_closure(self):
        record = create((4, 'notification-sent'), (18, 'no-review-decided'), (20, 'rapid-review-sent'),
                        (30, 'review-closed'))
        record.add('national-review-decided', at='2025-07-22')
        result = record.evaluate('2025-07-23')
        self.assertEqual((result.status, result.summary.action), ('open', 'national-review-discussed'))


if __name__ == '__main__':
    unittest.main()
