# SPDX-License-Identifier: LGPL-2.1-or-later
"""The empty workbook, as another program reads it and as the command does."""
import datetime
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

import openpyxl

COMMAND = os.environ['SAFEGUARD']


def year(*arguments):
    return subprocess.run([COMMAND, 'year', *map(str, arguments)], capture_output=True, text=True, check=True).stdout


class NewWorkbook(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.path = pathlib.Path(folder.name) / 'year.xlsx'
        year('--new', self.path)
        self.book = openpyxl.load_workbook(self.path)
        self.first = self.book['Meetings']['C2'].value.year

    def answer(self):
        return json.loads(year(self.path, '--on', f'{self.first}-12-31', '--json'))

    def test_each_sheet_has_headings_and_two_lines(self):
        shown = [sheet for sheet in self.book if sheet.sheet_state == 'visible']
        self.assertEqual({sheet.max_row for sheet in shown}, {3})
        self.assertEqual(len(shown), 17)
        self.assertIsInstance(self.book['Actions']['I2'].value, datetime.datetime)
        self.assertEqual(self.book['Fund']['E3'].value, 1240)

    def test_examples_are_among_the_choices(self):
        lists = [(sheet, rule) for sheet in self.book for rule in sheet.data_validations.dataValidation]
        self.assertGreater(len(lists), 10)
        for sheet, rule in lists:
            name, cells = rule.formula1.replace('$', '').split('!')
            choices = [row[0].value for row in self.book[name][cells]]
            for row in 2, 3:
                value = sheet.cell(row, next(iter(rule.sqref.ranges)).min_col).value
                self.assertTrue(value is None or str(value) in choices, (sheet.title, value))

    def test_it_is_read_without_a_question_or_a_fault(self):
        answer = self.answer()
        rows = {name: table['rows'] for name, table in answer['tables'].items()}
        self.assertEqual(rows['faults'], [])
        self.assertEqual(rows['late'], [])
        self.assertEqual((answer['actions']['open'], answer['risks']['open']), (1, 1))
        self.assertEqual(answer['agenda']['meeting'], f'{self.first + 1}-03-19')
        for name in 'figures', 'audits', 'disputes', 'incidents', 'decisions', 'limits':
            self.assertEqual(len(rows[name]), 2, name)
        self.assertEqual(rows['fund'][-1]['pence'], 4100000 - 124000)

    def test_a_line_that_is_added_counts(self):
        self.book['Incidents'].append(['SI3', 'Serious harm', datetime.date(self.first, 12, 1)])
        self.book.save(self.path)
        late = self.answer()['tables']['late']['rows']
        self.assertEqual([(row['ref'], row['kind']) for row in late], [('SI3', 'incident')])


if __name__ == '__main__':
    unittest.main()
