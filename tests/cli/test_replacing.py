# SPDX-License-Identifier: LGPL-2.1-or-later
"""Which files the command replaces, with which permissions, and what it puts into them."""
import csv
import hashlib
import io
import json
import os
import re
import subprocess
import unittest
import zipfile

import openpyxl
import yaml

import unprivileged
from command import PROGRAM
from outputs import ACTIONS, CHILDREN, KINDS, REPORT, YEAR, OutputTest, arguments

DAY = ('--on', '2025-12-31')
needs_workbooks = unittest.skipUnless('year workbook' in KINDS, 'built without libxlsxwriter')


def mode(path):
    return path.stat().st_mode & 0o7777


class ReplacingTest(OutputTest):
    def test_only_an_empty_or_unchanged_file_is_replaced(self):
        def check(kind, path):
            self.expect(0, *arguments(kind, kind.first))
            self.assertEqual(mode(path), kind.mode)
            first = path.read_bytes()
            self.expect(0, *arguments(kind, kind.second))
            self.assertNotEqual(path.read_bytes(), first)
            for work in (first[:20] + b' ' + first[20:], first + b'\n', b'my own work'):
                path.write_bytes(work)
                before = self.saved()
                self.assertIn('--force', self.expect(1, *arguments(kind, kind.first)))
                self.assertEqual(self.saved(), before)
            self.expect(0, *arguments(kind, kind.first), '--force')
            self.assertNotEqual(path.read_bytes(), b'my own work')
            path.write_bytes(b'')
            self.expect(0, *arguments(kind, kind.first))
            self.assertGreater(path.stat().st_size, 0)
        self.each_kind(check)

    def test_links_are_followed_and_permissions_are_kept(self):
        def check(kind, path):
            real = self.folder / 'real'
            real.unlink(missing_ok=True)
            path.symlink_to('../real')
            self.expect(0, *arguments(kind, kind.first))
            first = real.read_bytes()
            real.chmod(0o660)
            self.expect(0, *arguments(kind, kind.second))
            self.assertEqual((path.is_symlink(), mode(real), real.read_bytes() != first), (True, 0o660, True))
        self.each_kind(check)

    def test_an_input_is_never_an_output(self):
        def check(kind, path):
            for name in {'actions.csv', 'children.csv', 'incident.json', 'one.pem'} & {*arguments(kind, kind.first)}:
                before = (self.folder / name).read_bytes()
                for link in (os.symlink, os.link):
                    link(self.folder / name, path)
                    self.assertIn('input', self.expect(1, *arguments(kind, kind.first), '--force'))
                    self.assertEqual(path.read_bytes(), before)
                    path.unlink()
        self.each_kind(check)

    def test_inputs_that_are_not_arguments(self):
        (self.folder / 'office').mkdir()
        self.file('office/actions.csv', ACTIONS.format('Meet'))
        for name in ('office/actions.csv', self.file('office/foreword.txt', 'A good year.\n')):
            (self.out / 'a.html').symlink_to(self.folder / name)
            message = self.expect(1, 'report', 'office', '--year', '2025-26', '-o', 'out/a.html', '--force')
            self.assertIn('input', message)
            self.reset()
        before = (self.folder / 'incident.json').read_bytes()
        with open(self.folder / 'incident.json', 'rb') as given:
            done = subprocess.run([PROGRAM, 'incident', '-p', 'stockport', '-', '--svg', 'incident.json', '--force'],
                                  stdin=given, cwd=self.folder, capture_output=True, check=False)
        self.assertEqual((done.returncode, (self.folder / 'incident.json').read_bytes()), (1, before))

    @needs_workbooks
    def test_records_that_a_script_filled_in_are_kept(self):
        self.expect(0, 'year', '--new', 'out/a.xlsx', *DAY)
        book = openpyxl.load_workbook(self.out / 'a.xlsx')
        book['Actions'].append(['A99', 'Book the hall'])
        book.save(self.out / 'a.xlsx')
        before = self.saved()
        self.expect(1, 'year', '--new', 'out/a.xlsx', *DAY)
        self.expect(1, *YEAR, 'out/a.xlsx', *DAY)
        self.assertEqual(self.saved(), before)

    @needs_workbooks
    def test_all_files_are_checked_before_any_is_written(self):
        self.reset({'a.xlsx': b'my own work'})
        self.expect(1, 'caseload', 'children.csv', '--svg', 'out/a.svg', '--output', 'out/a.xlsx')
        self.expect(1, 'caseload', 'children.csv', '--svg', 'out/a.svg', '--output', 'missing/a.xlsx')
        self.expect(1, 'caseload', 'children.csv', '--svg', 'out/b.xlsx', '--output', 'out/../out/b.xlsx', '--force')
        self.assertEqual(list(self.saved()), ['a.xlsx'])
        for name in ('executive.html', 'audit-group.html'):
            self.reset({name: b'my own work'})
            self.expect(1, *YEAR, 'out', *DAY)
            self.assertEqual(list(self.saved()), [name])

    def test_an_edited_table_is_kept(self):
        self.expect(0, *REPORT, 'out', *DAY)
        table = sorted(self.out.glob('*.csv'))[-1]
        self.assertEqual(mode(table), 0o644)
        table.write_bytes(table.read_bytes() + b'"my own row"\r\n')
        before = self.saved()
        self.assertIn(table.name, self.expect(1, *REPORT, 'out', '--on', '2026-05-29'))
        self.assertEqual(self.saved(), before)

    def test_a_report_can_be_written_beside_its_records_again(self):
        for day in ('2025-09-30', '2026-05-29'):
            self.file('log.csv', ACTIONS.format('Meet'))
            (self.folder / 'actions.csv').unlink(missing_ok=True)
            self.expect(0, 'report', 'log.csv', '--year', '2025-26', '--output', '.', '--on', day)

    def test_a_page_from_version_1_2_is_recognised(self):
        start = b'<!DOCTYPE html>\n<html>\n<body>\n'
        self.reset({'a.html': start + b'<!-- %s -->\n</body>\n</html>\n' % hashlib.sha256(start).hexdigest().encode()})
        self.expect(1, 'caseload', 'children.csv', '--svg', 'out/a.html')
        self.expect(0, *YEAR, 'out/a.html', *DAY)

    def test_pipes_and_devices(self):
        words = ('incident', '-p', 'stockport', 'incident.json', '--at', '2019-10-11')
        answer = self.text(*words, '--svg', 'out/a.svg')
        both = (self.out / 'a.svg').read_text() + answer
        self.assertEqual(self.text(*words, '--svg', '/dev/stdout'), both)
        self.assertEqual(self.text(*words, '--svg', '/dev/null'), answer)
        with open(self.out / 'log', 'w', encoding='utf-8') as log:
            subprocess.run([PROGRAM, *words, '--svg', '/dev/stdout'], stdout=log, cwd=self.folder, check=True,
                           env={**os.environ, 'LC_ALL': 'C.UTF-8', 'COLUMNS': ''})
        self.assertEqual((self.out / 'log').read_text(), both)
        self.expect(1, *words, '--svg', '/dev/full')

    def test_unusual_names(self):
        (self.out / 'loop').symlink_to('loop')
        for name, status in (('out/' + 'a' * 255, 0), ('a' * 256, 1), ('out', 1), ('', 1), ('out/loop', 1),
                             ('out/new/', 1), ('actions.csv/a', 1)):
            for _again in range(2):
                self.expect(status, 'caseload', 'children.csv', '--force', '--svg', name)

    def test_a_read_only_file_needs_force(self):
        with unprivileged.public_folder() as folder:
            folder.chmod(0o777)
            words = (PROGRAM, 'policy', 'new', 'borchester', '--output', 'a.yaml')
            self.assertEqual(unprivileged.run(*words, cwd=folder).returncode, 0)
            (folder / 'a.yaml').chmod(0o444)
            self.assertIn('read-only', unprivileged.run(*words, cwd=folder).stderr)
            self.assertEqual(unprivileged.run(*words, '--force', cwd=folder).returncode, 0)
            self.assertEqual(mode(folder / 'a.yaml'), 0o444)


class ContentTest(OutputTest):
    ODD, SHOWN = '\u202e=a\u2066b\u009bc\ufffe\uffff', '=ab?c\ufffd\ufffd'

    def action_in_workbook(self, text):
        """The text as a spreadsheet reads it (ECMA-376 part 1, 22.9.2.19)."""
        self.file('actions.csv', ACTIONS.format(f'Start {text} end'))
        self.expect(0, *YEAR, 'out/a.xlsx', *DAY, '--actions')
        self.assertIsNone(zipfile.ZipFile(self.out / 'a.xlsx').testzip())
        stored = next(cell for row in openpyxl.load_workbook(self.out / 'a.xlsx').active.values for cell in row
                      if str(cell).startswith('Start'))
        return re.sub('_x([0-9A-Fa-f]{4})_', lambda found: chr(int(found[1], 16)), stored)[6:-4]

    @needs_workbooks
    def test_cells(self):
        self.assertEqual(self.action_in_workbook(self.ODD), self.SHOWN)
        typed = '_x0041_ _x0041_x0042_ _x005F_ _x00e9_ _x41_ a_b <r>&</r>'
        self.assertEqual(self.action_in_workbook(typed), typed)
        self.assertIn(typed, self.text('year', 'out/a.xlsx', *DAY, '--actions', '--csv'))

    @needs_workbooks
    def test_the_longest_cell(self):
        longest = 'é' * (32767 - len('Start  end'))
        self.assertEqual(self.action_in_workbook(longest), longest)
        sheet = openpyxl.load_workbook(self.out / 'a.xlsx').active
        cell = next(cell for row in sheet for cell in row if str(cell.value).startswith('Start'))
        before = self.saved()
        for text in ('é' * 32768, '\U0001F600' * 16384):
            self.file('actions.csv', ACTIONS.format(f'Start {text}'))
            message = self.expect(1, *YEAR, 'out/a.xlsx', *DAY, '--actions')
            for part in (f'cell {cell.coordinate} ', f"'{sheet.title}'", '32,767'):
                self.assertIn(part, message)
            self.assertNotIn(text[:3], message)
        self.assertEqual(self.saved(), before)

    def test_csv_and_json(self):
        self.file('actions.csv', ACTIONS.format(self.ODD))
        words = ('year', 'actions.csv', *DAY, '--actions')
        self.assertIn("'" + self.SHOWN, sum(csv.reader(io.StringIO(self.text(*words, '--csv'))), []))
        answer = json.dumps(self.answer(*words), ensure_ascii=False)
        self.assertIn(self.SHOWN, answer)
        self.assertFalse(set('\u202e\u2066\u009b\ufffe') & set(answer))

    def test_an_id_in_json_is_exact_and_escaped(self):
        self.file('children.csv', CHILDREN.format(self.ODD))
        words = ('caseload', 'children.csv', '--year', '2024-25')
        line = self.text(*words, '--children')
        self.assertEqual(json.loads(line)['child'], 'KID' + self.ODD)
        self.assertFalse(set('\u202e\u2066\u009b\ufffe') & set(line))
        self.assertIn(f'"KID{self.SHOWN}"', self.text(*words, '--list', 'assessments', '--csv'))

    def test_the_name_of_a_new_pack(self):
        self.expect(0, 'policy', 'new', 'borchester', '--name', f'B{self.ODD}\u2028x', '--output', 'out/a.yaml')
        text = (self.out / 'a.yaml').read_text()
        self.assertIn(f'B{self.SHOWN} x', json.dumps(yaml.safe_load(text), ensure_ascii=False, default=str))
        self.assertFalse(set('\u202e\u2066\u009b\u2028') & set(text))
        self.expect(1, 'policy', 'new', 'borchester', '--name', '\u202e')


class ReportFolder(OutputTest):
    def test_the_tables_are_written_if_nothing_can_be_written_beside_them(self):
        figures = self.file('figures.csv', 'Ref,Indicator,Agency,Kind,2025-26 Q1\nI1,Referrals,Police,Number,70\n')
        with unprivileged.public_folder() as folder:
            unprivileged.copy(self.folder / figures, folder, 0o644)
            (folder / 'out').mkdir()
            (folder / 'out').chmod(0o777)
            folder.chmod(0o555)
            done = unprivileged.run(PROGRAM, 'report', 'figures.csv', '--year', '2025-26', '--on', '2026-04-01',
                                    '--output', 'out', cwd=folder)
            written = [path.name for path in (folder / 'out').iterdir()]
        self.assertEqual((done.returncode, 'activity.csv' in written, 'report.json' in written), (1, True, False))
        self.assertIn('out-private', done.stderr)
        self.assertIn('--json', done.stderr)
        self.assertNotIn('nothing was written', ' '.join(done.stderr.split()))


if __name__ == '__main__':
    unittest.main()
