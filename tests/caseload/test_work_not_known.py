# SPDX-License-Identifier: LGPL-2.1-or-later
"""A caseload's headline never counts no overdue work while some work is not known."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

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


if __name__ == '__main__':
    unittest.main()
