# SPDX-License-Identifier: LGPL-2.1-or-later
"""The empty workbook, as another program reads it and as the command does."""
import datetime
import json
import os
import pathlib
import re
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
        self.assertEqual(self.book['Attendance']['C1'].value, datetime.datetime(self.first, 4, 24))

    def test_each_sheet_prints_one_page_wide(self):
        for sheet in self.book.worksheets[:-1]:
            setup = sheet.page_setup
            self.assertTrue(sheet.sheet_properties.pageSetUpPr.fitToPage)
            self.assertEqual((setup.paperSize, setup.fitToWidth or 1, setup.fitToHeight), (9, 1, 0))
            self.assertEqual(sheet.print_title_rows.replace('$', ''), '1:1')
            self.assertTrue(sheet['A2'].alignment.wrap_text)
        self.assertEqual([self.book[name].page_setup.orientation for name in ('About', 'Actions')],
                         ['portrait', 'landscape'])

    def test_examples_are_among_the_choices(self):
        lists = [(sheet, rule) for sheet in self.book for rule in sheet.data_validations.dataValidation]
        self.assertGreater(len(lists), 10)
        for sheet, rule in lists:
            name, cells = rule.formula1.replace('$', '').split('!')
            choices = [row[0].value for row in self.book[name][cells]]
            for row in 2, 3:
                value = sheet.cell(row, next(iter(rule.sqref.ranges)).min_col).value
                self.assertTrue(value is None or str(value) in choices, (sheet.title, value))

    def rows(self):
        self.book.save(self.path)
        answer = self.answer()
        self.assertEqual(answer['questions'], [])
        rows = {name: table['rows'] for name, table in answer['tables'].items()}
        self.assertEqual(rows['faults'], [])
        return rows

    def test_the_examples_are_not_counted(self):
        rows = self.rows()
        for name in 'actions risks figures attendance training audits disputes incidents decisions meetings'.split():
            self.assertEqual(rows[name], [], name)
        self.assertEqual(self.answer()['choices'], {'owners': [], 'groups': []})

    def test_the_examples_can_be_deleted(self):
        for sheet in self.book.worksheets[1:-1]:
            sheet.delete_rows(2, 2)
        self.assertEqual(self.rows()['meetings'], [])

    def test_an_example_counts_once_a_cell_is_changed(self):
        self.book['Actions']['I3'] = datetime.date(self.first, 10, 1)
        self.assertEqual([row['ref'] for row in self.rows()['late']], ['A02'])

    def test_only_meetings_with_marks_are_read_from_the_grid(self):
        grid = self.book['Attendance']
        grid['G1'] = datetime.date(self.first, 12, 4)
        grid.append(['Health', 'Executive', None, 'Yes', None, None, 'Apologies'])
        grid.append(['Probation', 'Executive', None, 'Deputy', None, None, 'Yes'])
        self.assertEqual(len(self.rows()['meetings']), 2)
        self.assertEqual(self.answer()['attendance']['all']['all']['present'], 3)

    def test_an_earlier_workbook_is_still_read(self):
        day = datetime.date(self.first, 4, 24)
        del self.book['Attendance']
        listed = self.book.create_sheet('Attendance')
        for row in (['Meeting', 'Body', 'Date', 'Agency', 'Present'], ['M01', 'Executive', day, 'Police', 'Deputy'],
                    ['M01', 'Executive', day, 'Health', 'Yes']):
            listed.append(row)
        self.book['Actions'].delete_cols(12)
        self.book['Fund']['C2'] = 'Police'
        rows = self.rows()
        self.assertEqual(rows['actions'], [])
        self.assertNotIn('fund', [source['kind'] for source in self.answer()['sources']])
        self.assertEqual(self.answer()['choices']['owners'], ['Health'])

    def test_it_is_read_without_a_question_or_a_fault_when_filled_in(self):
        for sheet in self.book:
            for cell in (cell for row in sheet.iter_rows() for cell in row if isinstance(cell.value, str)):
                cell.value = re.sub(r'^Example(?= \d)', 'SI', cell.value)
                cell.value = re.sub('^Example:? ', '', cell.value)
        rows = self.rows()
        answer = self.answer()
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
