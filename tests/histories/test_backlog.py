# SPDX-License-Identifier: LGPL-2.1-or-later
"""The engine skips a long queue of open tasks when it can. An entry still ends each task that it should."""
import unittest

import safeguard

AREA = safeguard.Area.open('leeds', now='2026-12-22T10:00')
N_REPORTS = 12


def list_open(record, step):
    return [item.started_by for item in record.evaluate().checklist
            if item.id.partition('@')[0] == step and item.state in ('due', 'overdue')]


class Backlog(unittest.TestCase):
    def setUp(self):
        self.record = AREA.create('concern')
        self.record.add('facts', at='2026-11-02', record_keeper='social-worker', age=8)
        self.record.add('child-in-need-plan-began', at='2026-11-02')
        self.reports = [self.record.add('facts', at=f'2026-12-{day + 1:02}', neglect=True) for day in range(N_REPORTS)]

    def test_other_work_ends_none(self):
        for type in 'child-seen', 'referral-received', 'child-in-need-review-held':
            self.record.add(type)
            self.assertCountEqual(list_open(self.record, 'decide-on-harm'), self.reports, type)

    def test_a_decision_ends_the_one_that_it_names(self):
        self.record.add('report-decided', covers=[self.reports.pop(5)], outcome='within-plan', reason='Covered')
        self.assertCountEqual(list_open(self.record, 'decide-on-harm'), self.reports)

    def test_a_tick_ends_its_own(self):
        self.record.add('step-done', step=f'decide-on-harm@{self.reports.pop(5)}')
        self.assertCountEqual(list_open(self.record, 'decide-on-harm'), self.reports)

    def test_a_strategy_discussion_ends_those_before_it(self):
        self.record.add('strategy-discussion', at='2026-12-10', enquiry=False)
        self.assertCountEqual(list_open(self.record, 'decide-on-harm'), self.reports[10:])


if __name__ == '__main__':
    unittest.main()
