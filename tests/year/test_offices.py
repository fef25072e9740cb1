# SPDX-License-Identifier: LGPL-2.1-or-later
"""One invented partnership, as several offices keep it, beside answers reckoned apart from the library."""
import csv
import json
import os
import pathlib
import random
import re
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


def later(text):
    """Days and financial years, a year on."""
    text = re.sub(r'\b(20\d\d)-(\d\d)\b(?!-)', lambda m: f'{int(m[1]) + 1}-{int(m[2]) + 1}', text)
    return re.sub(r'(?<=\d\d/\d\d/)20\d\d|\b20\d\d(?=-\d\d-\d\d)', lambda m: str(int(m[0]) + 1), text)


@unittest.skipUnless(DATA.is_dir(), 'the test data is not beside the tree')
class OfficesTest(unittest.TestCase):
    maxDiff = None

    def answer(self, path, on):
        done = subprocess.run([COMMAND, 'year', path, '--on', on, '--json'],
                              stdin=subprocess.DEVNULL, capture_output=True, encoding='utf-8', check=False)
        self.assertTrue(done.stdout, done.stderr)
        return json.loads(done.stdout)

    def check(self, path, moved=str):
        for name in ('expected.json', 'expected-2026-03-31.json'):
            expected = json.loads(moved((DATA / name).read_text(encoding='utf-8')))
            with self.subTest(on=expected['on']):
                self.assertEqual(fixed(self.answer(path, expected['on'])), fixed(expected))

    def test_tidy_workbook(self):
        self.check(DATA / 'tidy' / 'partnership-2025-26.xlsx')

    def test_tidy_csv(self):
        self.check(DATA / 'tidy' / 'csv')

    def test_one_messy_workbook(self):
        self.check(DATA / 'messy' / 'office-1')

    def test_folder_of_exports(self):
        self.check(DATA / 'messy' / 'office-2')

    def test_no_office_needs_a_question(self):
        for path in ('tidy/csv', 'tidy', 'messy/office-1', 'messy/office-2'):
            self.assertEqual(self.answer(DATA / path, '2025-12-31')['questions'], [], path)

    def copy(self, change):
        """The tidy CSV files, with the rows that change(name, rows) gives."""
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for path in sorted((DATA / 'tidy' / 'csv').glob('*.csv')):
            with path.open(encoding='utf-8-sig', newline='') as file:
                rows = [row for row in csv.reader(file) if row]
            with open(folder / path.name, 'w', encoding='utf-8', newline='') as file:
                csv.writer(file).writerows(change(path.stem, rows))
        return folder

    def test_what_is_not_recorded_is_told(self):
        for path, count in ((DATA / 'messy' / 'office-1', 1), (DATA / 'tidy' / 'csv', 0)):
            told = [remark for remark in self.answer(path, '2025-12-31')['remarks']
                    if remark['kind'] == 'missing' and 'priority' in remark['says']]
            self.assertEqual(len(told), count, path)

    def test_columns_in_another_order(self):
        chance = random.Random(1)

        def shuffled(_name, rows):
            order = chance.sample(range(len(rows[0])), len(rows[0]))
            return [[row[i] for i in order] for row in rows]
        self.check(self.copy(shuffled))

    def test_columns_with_other_names(self):
        lines = pathlib.Path(__file__).with_name('other-headings.txt').read_text(encoding='utf-8').splitlines()
        others = dict(line.split(' = ') for line in lines if not line.startswith('#'))
        for which in range(2):
            def renamed(name, rows, which=which):
                return [[others[f'{name}: {cell}'].split(' | ')[which] if f'{name}: {cell}' in others else cell
                         for cell in rows[0]], *rows[1:]]
            with self.subTest(which=which):
                self.check(self.copy(renamed))

    def test_a_year_later(self):
        self.check(self.copy(lambda _name, rows: [[later(cell) for cell in row] for row in rows]), later)


if __name__ == '__main__':
    unittest.main()
