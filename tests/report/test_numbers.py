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

    def check(self, path, *options, without=None):
        done = subprocess.run([COMMAND, 'report', path, '--year', '2025-26', '--json', *options],
                              stdin=subprocess.DEVNULL, capture_output=True, encoding='utf-8', check=True)
        answer = json.loads(done.stdout)
        expected = json.loads((DATA / 'expected.json').read_text(encoding='utf-8'))['yearly_report']
        expected.pop(without, None)
        for name, value in expected.items():
            with self.subTest(name):
                self.assertEqual(answer[name], value)

    def test_workbook(self):
        self.check(DATA / 'tidy' / 'partnership-2025-26.xlsx', '--on', '2026-04-01')

    def test_csv(self):
        self.check(DATA / 'tidy' / 'csv', '--on', '2026-04-01')

    def test_one_messy_workbook_that_names_no_priorities(self):
        self.check(DATA / 'messy' / 'office-1', '--on', '2026-04-01', without='actions_by_priority')

    def test_folder_of_exports(self):
        self.check(DATA / 'messy' / 'office-2', '--on', '2026-04-01')

    def test_the_day_of_asking_changes_no_number(self):
        self.check(DATA / 'tidy' / 'csv', '--on', '2025-12-31')


if __name__ == '__main__':
    unittest.main()
