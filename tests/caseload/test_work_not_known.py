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


class TooManyRowsTest(unittest.TestCase):
    """An assessment that began on 2 June 2025 was due on 4 August."""

    def run_caseload(self, n_visits, completed, *words):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        tables = {
            'cin_episodes': 'cine_person_id,cine_referral_id,cine_referral_date,cine_close_date\nbig,1,2025-06-02,\n',
            'cin_assessments': 'cina_person_id,cina_referral_id,cina_assessment_start_date,cina_assessment_auth_date\n'
                               f'big,1,2025-06-02,{completed}\nother,2,2025-10-01,2025-10-31\n',
            'cin_visits': 'cinv_person_id,cinv_cin_visit_date,cinv_cin_visit_seen\n' + 'big,2025-06-03,Y\n' * n_visits}
        for name, text in tables.items():
            (folder / f'ssd_{name}.csv').write_text(text, encoding='utf-8')
        return subprocess.run([os.environ['SAFEGUARD'], 'caseload', *folder.iterdir(), '--year', '2025-10-31', *words],
                              capture_output=True, check=True, encoding='utf-8-sig').stdout

    def test_the_id_is_named_and_keeps_its_overdue_work(self):
        for n_visits, states in (1, ['overdue']), (10_001, ['overdue', 'incomplete']):
            rows = csv.DictReader(self.run_caseload(n_visits, '', '--overdue', '--csv').splitlines())
            self.assertEqual([row['state'] for row in rows if row['child'] == 'big'], states)

    def test_its_other_work_is_not_known(self):
        for n_visits, expected in (1, None), (10_001, {'count': 1, 'needs_export_date': False}):
            answer = json.loads(self.run_caseload(n_visits, '2025-06-20', '--json'))
            self.assertEqual(answer.get('work_not_known'), expected)
            self.assertEqual('too many rows' in str(answer['unknown']), expected is not None)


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
