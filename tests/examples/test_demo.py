# SPDX-License-Identifier: LGPL-2.1-or-later
"""The demo is short, keeps five records, and prints the same tables in each language.

Usage: test_demo.py C-PROGRAM [GJS]
"""
import datetime
import json
import os
import shlex
import sys
import tempfile
import unittest

from test_examples import COMMAND, ROOT, run

PROGRAMS = {'demo.c': [os.path.abspath(sys.argv[1])]}
if sys.argv[2:]:
    PROGRAMS['demo.py'] = [sys.executable, ROOT / 'examples' / 'demo' / 'demo.py']
    PROGRAMS['demo.js'] = [sys.argv[2], '-m', ROOT / 'examples' / 'demo' / 'demo.js']


def today():
    return datetime.datetime.now(datetime.timezone.utc).date()


class DemoTest(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        temporary = tempfile.TemporaryDirectory(suffix=' demo')
        cls.addClassCleanup(temporary.cleanup)
        cls.folder, started = temporary.name, None
        # The dates would differ if midnight passed between two programs.
        while started != today():
            started = today()
            cls.shown = run([ROOT / 'examples' / 'run-demo'], DEMO_OUTPUT=cls.folder)
            cls.printed = {name: run(command, LC_ALL='C.UTF-8') for name, command in PROGRAMS.items()}
        _, *cls.tables, cls.ending = cls.shown.split('\n\n')

    def result(self, kind):
        return json.loads(run([COMMAND, 'show', f'{self.folder}/{kind}.json', '--json']))['result']

    def test_it_fits_on_a_screen(self):
        self.assertEqual(len(self.tables), 5)
        self.assertLessEqual(len(self.shown.splitlines()), 50)
        self.assertLessEqual(max(len(line) for table in self.tables for line in table.splitlines()), 100)

    def test_no_answer_is_cut_short(self):
        # Stockport's executive has a long name.
        for text in (self.shown, run([*PROGRAMS['demo.c'], 'stockport'], LC_ALL='C.UTF-8')):
            self.assertIn('£155,000', text)
            self.assertNotIn('…', text)

    def test_each_language_prints_the_same_tables(self):
        for name, text in self.printed.items():
            self.assertEqual(text.strip().split('\n\n'), self.tables, name)
            self.assertIn(name, self.ending)

    def test_the_records_are_saved(self):
        self.assertEqual([self.result(kind)['status'] for kind in ('concern', 'dispute')], ['closed', 'closed'])
        self.assertEqual(self.result('meeting')['meeting']['result']['quorate'], 'yes')
        self.assertEqual(self.result('incident')['incident']['result']['notifiable'], 'yes')
        self.assertEqual(self.result('fund')['revision'], 4)

    def test_the_suggested_command_works(self):
        arguments = shlex.split(self.ending.splitlines()[0].partition(': safeguard ')[2])
        self.assertIn('national panel', run([COMMAND, *arguments]))


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1])
