# SPDX-License-Identifier: LGPL-2.1-or-later
"""`safeguard.Report`, and through it the verb "report" of the JSON interface, beside the command."""
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest
import zipfile

import safeguard

ROOT = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
CENSUS = ROOT / 'examples' / 'files' / 'census.xml'
LIST = b'Child ID,Date of referral\nA-1,2025-05-02\nA-2,2025-04-01\nA-3,2026-03-31\n'
WORD = ('<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"><w:body>'
        '<w:p><w:r><w:t>Words of {}</w:t></w:r></w:p></w:body></w:document>')
ON = '2026-04-14'


def referrals(report):
    return {row['what'].split(' (')[0]: row['this_year'] for row in report.table('returns_in_full')}['Referrals']


class ReportTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.home = pathlib.Path(folder.name)
        self.office = shutil.copytree(ROOT / 'tests' / 'door' / 'office', self.home / 'office')
        (self.office / 'foreword.txt').write_text('A good year.')
        self.list = self.home / 'list.csv'
        self.list.write_bytes(LIST)

    def assert_as_command(self, report, *words):
        page = self.home / 'report.html'
        done = subprocess.run([os.environ['SAFEGUARD'], 'report', *words, '--on', ON, '--json', '--output', page],
                              capture_output=True, check=True)
        told = json.loads(done.stdout)
        self.assertEqual({name: report.answer[name] for name in told}, told)
        self.assertEqual(report.to_html(), page.read_text(encoding='utf-8'))

    def test_a_folder_and_a_list_of_children(self):
        (self.office / 'deeper').mkdir()
        (self.office / 'Risks.csv').rename(self.office / 'deeper' / 'Risks.csv')
        for name in ('effect.docx', 'minutes.docx', 'deeper/reviews.docx'):
            with zipfile.ZipFile(self.office / name, 'w') as word:
                word.writestr('word/document.xml', WORD.format(name))
        report = safeguard.Report(self.office, returns=self.list, policy='salford', on=ON)
        self.assertEqual(referrals(report), 3)
        self.assertIn('Words of effect', report.to_html())
        self.assertNotIn('Words of deeper', report.to_html())
        self.assert_as_command(report, self.office, '--returns', self.list, '--policy', 'salford')

    def test_a_census_is_known_by_its_ending(self):
        for report in (safeguard.Report([CENSUS, self.office], year='2023-24', on=ON),
                       safeguard.Report(self.office, returns=CENSUS.read_bytes(), year='2023-24', on=ON)):
            self.assertEqual(referrals(report), 10)
            self.assert_as_command(report, self.office, CENSUS, '--year', '2023-24')

    def test_beside_a_file_texts_are_read_and_no_tables(self):
        (self.office / 'old.txt').write_text('Ref\tAction\tOwner\tRaised\tDue\nZ1\tPlan\tPolice\t1/9/2025\t1/10/2025\n')
        report = safeguard.Report(self.office / 'Actions.csv', on=ON)
        self.assertIn('A good year.', report.to_html())
        self.assertNotIn('old.txt', json.dumps(report.answer))
        self.assert_as_command(report, self.office / 'Actions.csv')

    def test_a_return_that_is_called_as_a_record_is(self):
        files = {'data.csv': (self.office / 'Actions.csv').read_bytes(), 'effect.txt': b'Fewer waited.'}
        report = safeguard.Report(files, returns={'data.csv': LIST}, on=ON)
        self.assertEqual(referrals(report), 3)
        self.assertEqual({'foreword', 'effect'} & {part['id'] for part in report.missing}, {'foreword'})

    def test_what_is_saved(self):
        report = safeguard.Report(self.office, returns=[self.list], on=ON)
        self.assertIn('Yearly report 2025-26', repr(report))
        self.assertIn('"Referrals","","*"', report.to_csv()['returns'])
        self.assertNotIn('returns_in_full', report.to_csv())
        report.to_workbook(self.home / 'report.xlsx')
        self.assertTrue(zipfile.is_zipfile(self.home / 'report.xlsx'))

    def test_refusals(self):
        for code, call in (('unknown-key', lambda: safeguard.Report(self.office, owner='Police')),
                           ('wrong-value', lambda: safeguard.Report([], returns=CENSUS)),
                           ('wrong-value', lambda: safeguard.Report(self.office).table('none')),
                           ('wrong-type', lambda: safeguard.Report(self.office, returns=7)),
                           ('unknown-column', lambda: safeguard.Report(self.office, returns=b'Zebra,Yak\n1,2\n')),
                           ('file-unreadable', lambda: safeguard.Report(self.home / 'none' / 'none.csv'))):
            with self.subTest(code), self.assertRaises(safeguard.Error) as caught:
                call()
            self.assertEqual(caught.exception.code, code)


if __name__ == '__main__':
    unittest.main()
