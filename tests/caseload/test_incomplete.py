# SPDX-License-Identifier: LGPL-2.1-or-later
"""No output of a caseload reads as an all-clear if a stored record's work may be missing."""
import csv
import json
import os
import subprocess
import tempfile
import unittest
import zipfile
from pathlib import Path

MORE = 'more may be due'
SOUND = {'safeguard-record': 1, 'kind': 'concern', 'id': 'K1', 'area': 'leeds',
         'events': [{'type': 'referral-received', 'at': '2026-12-14'}]}
LINES = {'complete': json.dumps(SOUND | {'id': 'K2'}), 'damaged': json.dumps(SOUND | {'id': 'K2'})[:-20],
         'damaged start': json.dumps(SOUND | {'id': 'K2'})[30:],
         'without overlay': json.dumps(SOUND | {'id': 'K2', 'x-safeguard-overlays': ['our-visits']})}


class Incomplete(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def run_each(self, *options):
        """Yields whether the list is incomplete, and what the command did."""
        for name, line in LINES.items():
            (self.folder / 'records.jsonl').write_text(f'{line}\n{json.dumps(SOUND)}\n')
            command = [os.environ['SAFEGUARD'], 'caseload', 'records.jsonl', '--year', '2026-12-15', *options]
            done = subprocess.run(command, cwd=self.folder, capture_output=True, text=True, check=False)
            self.assertEqual(done.returncode, int(name != 'complete'), (name, done.stderr))
            yield name != 'complete', done

    def test_csv_has_a_row(self):
        for is_incomplete, done in self.run_each('--overdue', '--csv'):
            rows = [(row['child'], row['state']) for row in csv.DictReader(done.stdout.splitlines())]
            self.assertEqual(rows, [('', 'incomplete')] * is_incomplete)

    def test_files_have_a_warning_on_standard_error(self):
        for options in ['--csv'], ['--ics'], ['--children'], ['--measures', '--csv'], ['--trend', '--csv']:
            for is_incomplete, done in self.run_each(*options):
                self.assertEqual(MORE in done.stderr, is_incomplete, options)

    def test_text_starts_with_the_warning(self):
        for options in [], ['--overdue'], ['--list', 'assessments'], ['--trend'], ['--publish']:
            for is_incomplete, done in self.run_each(*options):
                self.assertEqual(MORE in done.stdout.splitlines()[0], is_incomplete, options)

    def test_the_summary_is_for_today(self):
        for is_incomplete, done in self.run_each('--json'):
            summary = json.loads(done.stdout)['summary']
            self.assertEqual((summary['urgency'] == 'today', MORE in summary['headline']), (is_incomplete,) * 2)

    def test_the_calendar_has_an_event(self):
        for is_incomplete, done in self.run_each('--ics'):
            self.assertEqual(done.stdout.count('BEGIN:VEVENT'), int(is_incomplete))

    def test_saved_files_have_the_warning(self):
        for is_incomplete, _ in self.run_each('--trend', '--output', 'trend.html', '--force'):
            self.assertEqual(MORE in (self.folder / 'trend.html').read_text(), is_incomplete)

    def test_the_workbook_has_the_warning(self):
        for is_incomplete, _ in self.run_each('--output', 'all.xlsx', '--force'):
            with zipfile.ZipFile(self.folder / 'all.xlsx') as book:
                self.assertEqual(any(b'>incomplete<' in book.read(name) for name in book.namelist()), is_incomplete)


if __name__ == '__main__':
    unittest.main()
