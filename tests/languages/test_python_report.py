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

import jsonschema

import safeguard

ROOT = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
RULING = json.loads((ROOT / 'src' / 'door' / 'safeguard-ruling.schema.json').read_text(encoding='utf-8'))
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

    def test_check_a_draft(self):
        draft = ROOT / 'examples' / 'files' / 'draft-report.html'
        for given in (draft, draft.read_bytes()):
            faults = safeguard.check_report(given)['faults']
            self.assertEqual([(fault['row'], fault['column']) for fault in faults], [(3, 4), (5, 3)])
        with self.assertRaises(safeguard.Error) as caught:
            safeguard.check_report(draft, b'')
        self.assertEqual(caught.exception.code, 'wrong-value')

    def assert_as_command(self, report, *words):
        page = self.home / 'report.html'
        done = subprocess.run([os.environ['SAFEGUARD'], 'report', *words, '--on', ON, '--json', '--output', page],
                              capture_output=True, check=True)
        told = json.loads(done.stdout)
        self.assertEqual(report.answer, told)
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
        self.assertIn('Yearly (annual) report 2025-26', repr(report))
        self.assertIn('actions_by_priority', report.to_csv())
        self.assertNotIn('returns', report.to_csv())  # every figure in it is suppressed
        self.assertNotIn('returns_in_full', report.to_csv())
        report.to_workbook(self.home / 'report.xlsx')
        self.assertTrue(zipfile.is_zipfile(self.home / 'report.xlsx'))
        for _ in range(2):
            report.to_docx(self.home / 'draft.docx')
        with zipfile.ZipFile(self.home / 'draft.docx') as draft:
            self.assertIn(b'The year in brief', draft.read('word/document.xml'))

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


class CheckTest(unittest.TestCase):
    """The request type report-check."""
    HEADINGS = b'Category,2025-26\nNeglect,120\nOther,18\n'

    def check(self, *files, **keys):
        request = {'safeguard-request': 1, 'verb': 'report-check', **keys}
        return safeguard.Door()._answer_of_files(request, b''.join(files), [len(file) for file in files])

    def test_a_wrong_total(self):
        answer = self.check(self.HEADINGS + b'Total,139\n')
        self.assertEqual((answer['tables'], answer['figures']), (1, 3))
        self.assertEqual([(fault['row'], fault['column']) for fault in answer['faults']], [(4, 2)])
        self.assertEqual(answer['summary']['lines'], answer['summary']['notices'])
        jsonschema.validate(answer, {'$defs': RULING['$defs'], '$ref': '#/$defs/report-check'})
        jsonschema.validate(answer, RULING)
        self.assertEqual(self.check(self.HEADINGS + b'Total,138\n')['faults'], [])

    def test_it_is_the_answer_of_the_command(self):
        draft = ROOT / 'examples' / 'files' / 'draft-report.html'
        done = subprocess.run([os.environ['SAFEGUARD'], 'report', 'check', draft, '--json'], capture_output=True,
                              check=False)
        self.assertEqual(done.returncode, 1)
        self.assertEqual(self.check(draft.read_bytes(), files=[str(draft)]), json.loads(done.stdout))

    def test_last_years_report_is_known_by_its_name(self):
        report = json.dumps(safeguard.Report(ROOT / 'tests' / 'door' / 'office', on=ON).answer).encode()
        self.assertEqual(self.check(self.HEADINGS, report, files=['draft.csv', 'report.json'])['compared'], 0)

    def test_refusals(self):
        for code, files, keys in (('wrong-value', [], {}), ('wrong-value', [self.HEADINGS] * 3, {}),
                                  ('wrong-value', [b'No figures here.'], {}),
                                  ('wrong-value', [self.HEADINGS], {'files': ['a.csv', 'b.csv']}),
                                  ('unknown-key', [self.HEADINGS], {'owner': 'Police'})):
            with self.subTest(files=files, keys=keys), self.assertRaises(safeguard.Error) as caught:
                self.check(*files, **keys)
            self.assertEqual(caught.exception.code, code)


class BoardPaperTest(unittest.TestCase):
    def test_an_area_gives_the_paper_and_the_caseload(self):
        area = safeguard.Area.open('leeds', now=ON)
        office = ROOT / 'examples' / 'files' / 'office'
        paper = area.report(office, period='2025-26 Q3')
        jsonschema.validate(paper.answer, RULING)
        self.assertEqual([row['current'] for row in paper.table('money')], [0, 328500, 328500, 2235000])
        self.assertIn('Not for publication', paper.to_html())
        self.assertIn('Board paper for 2025-26 Q3', repr(paper))
        for ask in (paper.to_csv, lambda: area.report(office, '2025-26', period='2025-26 Q3')):
            with self.assertRaises(safeguard.Error) as caught:
                ask()
            self.assertEqual(caught.exception.code, 'wrong-value')
        self.assertEqual(area.caseload(LIST).answer['children'], 3)


if __name__ == '__main__':
    unittest.main()
