# SPDX-License-Identifier: LGPL-2.1-or-later
"""One invented partnership, as several offices keep it, beside answers reckoned apart from the library."""
import csv
import json
import os
import pathlib
import random
import subprocess
import tempfile
import unittest

COMMAND = os.environ['SAFEGUARD']
DATA = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT']).parent / 'shared' / 'office'
MEMBERS = {'actions': ('open', 'late', 'late_refs', 'late_by_owner'), 'risks': ('open', 'above_the_limit'),
           'figures': ('quarter', 'missing_from'), 'agenda': ('meeting', 'body', 'last_meeting', 'items')}


def fixed(answer):
    found = {part: answer[part] and {name: answer[part][name] for name in names} for part, names in MEMBERS.items()}
    found['attendance'] = {agency: groups['all'] for agency, groups in answer['attendance'].items()}
    return found


@unittest.skipUnless(DATA.is_dir(), 'the test data is not beside the tree')
class OfficesTest(unittest.TestCase):
    maxDiff = None

    def check(self, path):
        for name in ('expected.json', 'expected-2026-03-31.json'):
            expected = json.loads((DATA / name).read_text(encoding='utf-8'))
            with self.subTest(on=expected['on']):
                done = subprocess.run([COMMAND, 'year', path, '--on', expected['on'], '--json'],
                                      stdin=subprocess.DEVNULL, capture_output=True, encoding='utf-8', check=False)
                self.assertTrue(done.stdout, done.stderr)
                self.assertEqual(fixed(json.loads(done.stdout)), fixed(expected))

    def test_tidy_workbook(self):
        self.check(DATA / 'tidy' / 'partnership-2025-26.xlsx')

    def test_tidy_csv(self):
        self.check(DATA / 'tidy' / 'csv')

    def test_one_messy_workbook(self):
        self.check(DATA / 'messy' / 'office-1')

    def test_folder_of_exports(self):
        self.check(DATA / 'messy' / 'office-2')

    def test_columns_in_another_order(self):
        chance = random.Random(1)
        with tempfile.TemporaryDirectory() as folder:
            for path in sorted((DATA / 'tidy' / 'csv').glob('*.csv')):
                with path.open(encoding='utf-8-sig', newline='') as file:
                    rows = [row for row in csv.reader(file) if row]
                order = chance.sample(range(len(rows[0])), len(rows[0]))
                with open(pathlib.Path(folder) / path.name, 'w', encoding='utf-8', newline='') as file:
                    csv.writer(file).writerows([row[i] for i in order] for row in rows)
            self.check(folder)


if __name__ == '__main__':
    unittest.main()
