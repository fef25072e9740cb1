# SPDX-License-Identifier: LGPL-2.1-or-later
"""The commands that read files: --json gives the same answer as the request."""
import json
import os
import pathlib
import shutil
import unittest

import safeguard
from command import CommandTest

EXAMPLES = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'examples', 'files')
ON = '2026-04-14'
# The command names no child, and accepts a period that has not begun.
AS_COMMAND = {'rows': 0, 'future': True}


class FileRequests(CommandTest):
    def setUp(self):
        super().setUp()
        shutil.copytree(EXAMPLES / 'office', self.folder / 'office')
        for name in ('census.xml', 'draft-report.html'):
            shutil.copy(EXAMPLES / name, self.folder)
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(self.folder)

    def command(self, *words, **keys):
        options = [f'--{key}' if value is True else f'--{key}={value}' for key, value in keys.items()]
        return self.answer(*words, *options)

    def test_caseload(self):
        for keys in ({}, {'period': '2023-24 Q3'}, {'year': '2023-24', 'population': 62500}, {'rolling': True},
                     {'publish': True, 'threshold': 3}, {'policy': 'leeds'}):
            with self.subTest(keys):
                self.assertEqual(self.command('caseload', 'census.xml', **keys),
                                 safeguard.Caseload('census.xml', **AS_COMMAND, **keys).answer)

    def test_year(self):
        for keys in ({}, {'owner': 'police'}, {'group': 'executive'}, {'policy': 'leeds'}):
            with self.subTest(keys):
                self.assertEqual(self.command('year', 'office', on=ON, **keys),
                                 safeguard.Year('office', on=ON, **keys).answer)

    def test_report(self):
        for keys in ({}, {'year': '2025-26', 'policy': 'leeds'}, {'returns': 'census.xml'}):
            with self.subTest(keys):
                self.assertEqual(self.command('report', 'office', on=ON, **keys),
                                 safeguard.Report('office', on=ON, **keys).answer)

    def test_report_check(self):
        for files in (['draft-report.html'], ['draft-report.html'] * 2):
            status, out, _ = self.run_command('report', 'check', *files, '--json')
            self.assertEqual((status, json.loads(out)), (1, safeguard.check_report(*files)))

    def test_relative_dates(self):
        for read, file in ((safeguard.Year, 'office'), (safeguard.Report, 'office'),
                           (safeguard.Caseload, 'census.xml')):
            expected = read(file, on='2024-01-08').answer
            self.assertNotEqual(expected, read(file, on='2026-12-01').answer)
            for keys in ({'today': '2024-01-09', 'on': 'yesterday'}, {'today': '2024-01-12', 'on': 'last Monday'},
                         {'today': '2024-01-08T09:00'}):
                self.assertEqual(read(file, **keys).answer, expected, (read, keys))
            for key in ('today', 'on'):
                with self.assertRaises(safeguard.Error) as caught:
                    read(file, **{key: 'soon'})
                self.assertEqual((caught.exception.code, caught.exception.path), ('impossible-date', key))

    def test_a_district_is_reported_once(self):
        for words in (('caseload', 'census.xml'), ('year', 'office'), ('report', 'office')):
            status, out, err = self.run_command(*words, '--policy', 'Colchester', '--json')
            says = json.loads(out)['place']['says']
            self.assertEqual((status, err.strip()), (0, says), words)
            _status, out, err = self.run_command(*words, '--policy', 'Colchester')
            self.assertEqual(' '.join((out + err).split()).count(says), 1, words)

    def test_errors_suggest_a_fix_that_can_work(self):
        for words in (('caseload', 'office'), ('report', 'check', 'office')):
            self.assertNotIn('permission', self.assert_file_error(words, 'file-unreadable')['remedy'])
        empty = self.file('empty.csv', '')
        self.assertIn('CSV', self.assert_file_error(('report', 'check', empty), 'wrong-value')['remedy'])
        self.assert_misused(('report', 'check'), ': DRAFT is missing')

    def assert_file_error(self, words, code):
        status, out, _err = self.run_command(*words, '--json')
        error = json.loads(out)['error']
        self.assertEqual((status, error['code']), (1, code))
        return error


if __name__ == '__main__':
    unittest.main()
