# SPDX-License-Identifier: LGPL-2.1-or-later
"""A caseload's headline never counts no overdue work while some work is not known."""
import csv
import json
import os
import pathlib
import subprocess
import tempfile
import unittest
import zipfile

HEADINGS = 'Child ID,Referral date,Assessment start date,Assessment completion date\n'
OPEN = '1001,02/10/2025,02/10/2025,\n1002,20/10/2025,20/10/2025,\n'
DONE = '1003,02/06/2025,02/06/2025,20/06/2025\n'


class HeadlineTest(unittest.TestCase):
    def answer(self, rows, *words):
        path = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / 'list.csv'
        path.write_text(HEADINGS + rows, encoding='utf-8')
        done = subprocess.run([os.environ['SAFEGUARD'], 'caseload', path, '--json', *words], capture_output=True,
                              check=False, encoding='utf-8')
        answer = json.loads(done.stdout)
        return answer.get('work_not_known'), answer['summary']['headline'] + ' ' + answer['summary']['short']

    def test_open_work_needs_the_date_of_the_export(self):
        unknown, words = self.answer(OPEN)
        self.assertEqual(unknown, {'count': 2, 'needs_export_date': True})
        self.assertRegex(words, 'not known whether 2 duties.*date of the export')
        self.assertNotIn('0 overdue', words)

    def test_a_row_that_cannot_be_read(self):
        for row in '1004,31/06/2025,31/06/2025,\n', ',02/06/2025,02/06/2025,\n', '1004,02/06/2052,02/06/2052,\n':
            unknown, words = self.answer(DONE + row, '--year', '2025-12-31')
            self.assertEqual(unknown, {'count': 1, 'needs_export_date': False})
            self.assertNotIn('0 overdue', words)

    def test_what_is_known_is_still_said(self):
        unknown, said = self.answer(OPEN, '--year', '2026-01-31')
        self.assertIsNone(unknown)
        self.assertIn('2 overdue', said)

    def test_whole_subjects_are_missing(self):
        for rows, words in (DONE, ()), (OPEN, ('--year', '2025-10-31')):
            unknown, said = self.answer(rows, *words)
            self.assertIsNone(unknown)
            self.assertRegex(said, 'not known.*3 kinds of work.*looked-after children')
            self.assertNotIn('0 overdue', said)

    def test_stored_records_cover_every_subject(self):
        path = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / 'case.json'
        for words in (('new', 'concern', path, '--area', 'leeds'),
                      ('add', path, 'referral-received', 'at=2025-10-31')):
            subprocess.run([os.environ['SAFEGUARD'], *words], capture_output=True, check=True)
        done = subprocess.run([os.environ['SAFEGUARD'], 'caseload', path, '--json', '--year', '2025-10-31'],
                              capture_output=True, check=False, encoding='utf-8')
        self.assertIn('0 overdue', json.loads(done.stdout)['summary']['short'])


class SavedListTest(unittest.TestCase):
    def run_caseload(self, text, *words):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / 'file').write_text(text, encoding='utf-8')
        return subprocess.run([os.environ['SAFEGUARD'], 'caseload', 'file', *words], cwd=self.folder,
                              capture_output=True, check=True, encoding='utf-8-sig').stdout

    def list_children(self, text, *words):
        rows = csv.DictReader(self.run_caseload(text, '--overdue', '--csv', *words).splitlines())
        return [(row['child'], row['state']) for row in rows if row['child']]

    def test_a_start_that_cannot_be_used(self):
        for start in '31/06/2025', '02/06/2092':
            text = f'{HEADINGS}{DONE}1004,{start},{start},\n1005,02/06/2025,02/06/2025,\n'
            self.assertEqual(self.list_children(text, '--year', '2025-12-31'),
                             [('1005', 'overdue'), ('1004', 'incomplete')])

    def test_work_after_the_latest_date(self):
        self.assertEqual(self.list_children(HEADINGS + DONE + OPEN), [('1001', 'incomplete'), ('1002', 'incomplete')])

    def test_a_census_names_only_the_child_who_has_the_date(self):
        child = ('<Child><ChildIdentifiers>{}</ChildIdentifiers><CINdetails><CINreferralDate>{}</CINreferralDate>'
                 '<ReferralNFA>true</ReferralNFA></CINdetails></Child>')
        children = [child.format('<LAchildID>A</LAchildID>', '2025-06-02'), child.format('', '2025-06-31'),
                    child.format('<LAchildID>B</LAchildID>', '2025-06-31')]
        census = f'<Message><Children>{"".join(children)}</Children></Message>'
        self.assertEqual(self.list_children(census, '--year', '2025-26'), [('B', 'incomplete')])

    def test_only_a_workbook_that_is_not_published_names_the_child(self):
        for words in (), ('--publish',):
            self.run_caseload(f'{HEADINGS}{DONE}child-4,31/06/2025,,\n', '--output', 'all.xlsx', *words)
            with zipfile.ZipFile(self.folder / 'all.xlsx') as book:
                self.assertEqual(any(b'child-4' in book.read(name) for name in book.namelist()), not words)


if __name__ == '__main__':
    unittest.main()
