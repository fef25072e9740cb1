# SPDX-License-Identifier: LGPL-2.1-or-later
"""The yearly report of an invented partnership, beside numbers reckoned apart from the library."""
import json
import os
import pathlib
import subprocess
import unittest

COMMAND = os.environ['SAFEGUARD']
DATA = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT']).parent / 'shared' / 'office'


@unittest.skipUnless(DATA.is_dir(), 'the test data is not beside the tree')
class NumbersTest(unittest.TestCase):
    maxDiff = None

    def check(self, path, *options, without=None, adjust=None):
        done = subprocess.run([COMMAND, 'report', path, '--year', '2025-26', '--json', *options],
                              stdin=subprocess.DEVNULL, capture_output=True, encoding='utf-8', check=True)
        answer = json.loads(done.stdout)
        expected = json.loads((DATA / 'expected.json').read_text(encoding='utf-8'))['yearly_report']
        expected.pop(without, None)
        # None of these offices gives finance's totals.
        expected['fund'] |= {'checked': False, 'given_by_finance': []}
        if adjust:
            adjust(expected)
        for name, value in expected.items():
            with self.subTest(name):
                self.assertEqual(answer[name], value)

    def test_workbook(self):
        self.check(DATA / 'tidy' / 'partnership-2025-26.xlsx', '--on', '2026-04-01')

    def test_csv(self):
        self.check(DATA / 'tidy' / 'csv', '--on', '2026-04-01')

    def test_one_messy_workbook_that_names_no_priorities(self):
        def leave_out_the_late_updates(expected):
            # Its tracker has no column for the date of completion, and a late update does not show late work.
            for counts in expected['actions_by_source'].values():
                counts['done_timing_unknown'] = counts['done_with_a_due_day'] - counts['done_in_time']
                counts['done_with_a_due_day'] = counts['done_in_time']

        self.check(DATA / 'messy' / 'office-1', '--on', '2026-04-01', without='actions_by_priority',
                   adjust=leave_out_the_late_updates)

    def test_folder_of_exports(self):
        self.check(DATA / 'messy' / 'office-2', '--on', '2026-04-01')

    def test_the_day_of_asking_changes_only_what_is_overdue(self):
        def remove_those_not_yet_due(expected):
            # A32 is due on 31 December, A46 and A54 in March, and the policy on 15 January.
            for priority in ('no priority', 'Exploitation', 'Hearing children'):
                expected['actions_by_priority'][priority]['late_at_the_end'] -= 1
            for source in ('Audit', 'Review', 'Audit'):
                expected['actions_by_source'][source]['late_at_the_end'] -= 1
                expected['actions_by_source']['all']['late_at_the_end'] -= 1
            expected['policies']['overdue_at_the_end'].remove('Threshold document')

        self.check(DATA / 'tidy' / 'csv', '--on', '2025-12-31', adjust=remove_those_not_yet_due)


if __name__ == '__main__':
    unittest.main()
