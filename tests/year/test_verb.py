# SPDX-License-Identifier: LGPL-2.1-or-later
"""safeguard year, on a copy of the office of the examples."""
import csv
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest
import xml.etree.ElementTree
import zipfile

OFFICE = pathlib.Path(__file__).resolve().parents[2] / 'examples' / 'files' / 'office'
ON = ('--on', '2025-12-31')
needs_workbooks = unittest.skipUnless(os.environ.get('WRITES_WORKBOOKS') == 'true', 'built without libxlsxwriter')


class VerbTest(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.here = pathlib.Path(folder.name)
        self.office = pathlib.Path(shutil.copytree(OFFICE, self.here / 'office'))

    def run_year(self, *words, status=0, **more):
        done = subprocess.run([os.environ['SAFEGUARD'], 'year', *words], cwd=self.here, capture_output=True,
                              encoding='utf-8', **{'stdin': subprocess.DEVNULL, **more})
        self.assertEqual(done.returncode, status, done.stderr)
        return done

    def year(self, *words, status=0):
        return self.run_year('office', *ON, *words, status=status)

    def test_first_screen(self):
        lines = self.year().stdout.splitlines()
        self.assertEqual(lines[0], '2 actions are overdue. 2 more are due within four weeks.')
        self.assertIn('Police: 2 overdue (A2, A3).', lines)
        self.assertIn('Figures for 2025-26 Q3 are missing from: Police (F3).', lines)
        self.assertIn("Risks above their group's limit: R2 (12, limit 9).", lines)
        self.assertIn('Next meeting: Executive on Thu 15 Jan 2026.', lines)
        self.assertLessEqual(len(lines), 25)

    def test_fixed_names(self):
        answer = json.loads(self.year('--json').stdout)
        self.assertEqual(answer['actions']['late_by_owner'], {'Health': ['A3'], 'Police': ['A2', 'A3']})
        self.assertEqual(answer['attendance']['Police']['all'], {'present': 2, 'expected': 3, 'percent': 67})
        self.assertEqual(answer['agenda']['items']['its_actions_due_by_then'], ['A2', 'A5'])
        self.assertEqual(answer['agenda']['items']['audits_to_report'], ['AU1'])
        self.assertEqual(answer['figures']['on_last_year']['F1']['percent'], 12.5)

    def test_the_ledger_agrees_with_the_totals_in_the_manual(self):
        def read_report():
            return json.loads(subprocess.check_output(
                [os.environ['SAFEGUARD'], 'report', self.office, '--year', '2025-26', '--on', '2026-06-30', '--json']))

        self.assertEqual(len(read_report()['wanted_totals']), 3)
        manual = (OFFICE.parents[2] / 'doc' / 'report.md').read_text(encoding='utf-8').splitlines(keepends=True)
        totals = ''.join(line for line in manual if line.startswith('money '))
        (self.office / 'safeguard-year.txt').write_text(totals, encoding='utf-8')
        report = read_report()
        self.assertEqual((report['fund']['checked'], report['wanted_totals'], report['questions']), (True, [], []))

    def test_every_table_in_every_form(self):
        for name, table in json.loads(self.year('--json').stdout)['tables'].items():
            option = ['--agenda', 'executive'] if name == 'agenda' else ['--' + name]
            with self.subTest(name):
                rows = list(csv.reader(self.year(*option, '--csv').stdout.splitlines()))
                self.assertEqual(rows[0], [column['heading'] for column in table['columns']])
                self.assertEqual(len(rows) - 1, len(table['rows']))
                self.assertIn(table['title'][:20], self.year(*option).stdout)

    def test_a_row_leads_to_its_place(self):
        self.assertRegex(self.year('--actions', '--owner', 'health', '--explain').stdout, r'actions\.csv, row 4')

    def test_refusals(self):
        self.assertIn('Police, on', self.year('--owner', 'Polcie').stdout)
        self.year('--owner', 'Probation', status=1)
        self.assertIn('Executive', self.year('--agenda', 'nobody', status=1).stderr)
        self.assertIn('error', json.loads(self.year('--policy', 'nowhere', '--json', status=1).stdout))
        self.run_year('office', '--on', '31/2/2025', status=1)
        for words in (['--csv', '--json'], ['--csv', '--risks', '--late'], ['--output', 'office/risks.csv'],
                      ['--new', 'new.xlsx']):
            self.year(*words, status=2)

    def type_into_cells(self):
        path = self.office / 'actions.csv'
        path.write_text(path.read_text().replace('Name a lead', '=SUM(1)<script>\x1b[2J'))

    def test_text_stays_text(self):
        self.type_into_cells()
        self.assertNotIn('\x1b', self.year('--actions', '--output', 'page.html').stdout)
        self.assertIn('"\'=SUM(1)', self.year('--actions', '--csv').stdout)
        self.assertIn('=SUM(1)&lt;script&gt;', (self.here / 'page.html').read_text())

    def test_a_page_for_each_group(self):
        for _ in range(2):
            self.year('--output', 'pages')
        pages = {path.name: path.read_text() for path in (self.here / 'pages').iterdir()}
        self.assertEqual(sorted(pages), ['executive.html', 'practice-group.html'])
        self.assertIn('Brief night staff', pages['practice-group.html'])
        self.assertNotIn('Brief night staff', pages['executive.html'])

    def test_no_file_of_the_office_is_lost(self):
        for name in ('minutes.html', 'tracker.xlsx'):
            (self.here / name).write_text('ours')
            self.year('--output', name, status=1)
            self.assertEqual((self.here / name).read_text(), 'ours')
        self.run_year('--new', 'tracker.xlsx', status=1)
        self.year('--output', 'office/answer.xlsx', status=1)

    def read_agenda(self):
        """The text of each paragraph, by its style."""
        self.year('--agenda', 'executive', '--output', 'agenda.docx')
        with zipfile.ZipFile(self.here / 'agenda.docx') as file:
            body = xml.etree.ElementTree.fromstring(file.read('word/document.xml'))
        found = {}
        for paragraph in body.iterfind('.//{*}p'):
            style, = paragraph.find('.//{*}pStyle').attrib.values()
            found.setdefault(style, []).append(''.join(paragraph.itertext()))
        return found

    def test_an_agenda_in_word(self):
        self.type_into_cells()
        agenda = self.read_agenda()
        items, cells = agenda['NumberedTitle'], agenda['TableText']
        self.assertEqual([item.split()[0] for item in items[:3] + items[-2:]],
                         ['Welcome,', 'Minutes', 'Actions', 'Any', 'Date'])
        self.assertEqual(cells[0], 'Thursday 15 January 2026')
        row = cells[cells.index('A2'):][:5]
        self.assertEqual(row[2:], ['Police', '30 Sep 2025', 'Overdue'])
        self.assertTrue(row[1].startswith('=SUM(1)<script>'))
        self.assertEqual([entry.split(':')[0] for entry in agenda['ListNumber']], ['R2', 'AU1', 'F3'])
        self.assertNotIn('Notice', agenda)
        self.year('--output', 'other.docx', status=2)
        self.year('--agenda', 'executive', '--output', 'office/agenda.docx', status=1)

    def test_an_agenda_does_not_state_a_guess(self):
        path = self.office / 'actions.csv'
        path.write_text(path.read_text().replace(',Due,', ',Due back with chair,', 1))
        agenda = self.read_agenda()
        self.assertIn('Notice', agenda)
        self.assertIn('May be overdue', agenda['TableText'])
        self.assertNotIn('Overdue', agenda['TableText'])

    @needs_workbooks
    def test_workbook(self):
        self.type_into_cells()
        self.year('--output', 'answer.xlsx')
        with zipfile.ZipFile(self.here / 'answer.xlsx') as book:
            sheets = ''.join(book.read(name).decode() for name in book.namelist() if 'worksheets/' in name)
        self.assertIn('=SUM(1)&lt;script&gt;', sheets)
        self.assertNotIn('<f>', sheets)

    @needs_workbooks
    def test_the_workbook_that_is_read_is_not_replaced(self):
        self.run_year('--new', 'new.xlsx', *ON)
        before = (self.here / 'new.xlsx').read_bytes()
        self.run_year('new.xlsx', *ON, '--output', './new.xlsx', status=1)
        self.assertEqual((self.here / 'new.xlsx').read_bytes(), before)


if __name__ == '__main__':
    unittest.main()
