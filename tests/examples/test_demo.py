# SPDX-License-Identifier: LGPL-2.1-or-later
"""The demo shows a whole answer, five cases and the documents' answers. Each language prints the same cases.

Usage: test_demo.py C-PROGRAM [GJS]
"""
import datetime
import json
import os
import re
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
        blocks = cls.shown.split('\n\n')
        cls.whole, cls.tables, cls.ending = blocks[2], blocks[4:-3], blocks[-1]
        cls.answers = re.split(r'\n(?=\S)', blocks[-2])

    def result(self, kind):
        return json.loads(run([COMMAND, 'show', f'{self.folder}/{kind}.json', '--json']))['result']

    def test_it_has_at_most_90_lines_of_80_columns(self):
        self.assertEqual(len(self.tables), 5)
        # This is the folder that ./run demo gives.
        lines = self.shown.replace(self.folder.replace(' ', r'\ '), 'build/demo').splitlines()
        self.assertLessEqual(len(lines), 90)
        self.assertLessEqual(max(map(len, lines)), 80)

    def test_it_opens_with_a_whole_answer(self):
        self.assertRegex(self.whole,
                         r'(?s)^  Notify the national panel by \w+ \d+ \w+ \d{4}\..*\n +who .*\n +why .*16C')

    def test_it_ends_with_an_answer_and_its_source_for_each_subject(self):
        expected = ('Level 4.*Source: Safeguarding Children in Stockport, How to report a concern',
                    'The chair of the Board Source: The Stockport LSCB Statement of Commitment, section 11',
                    '30 Oct 2019.*Source: Safeguarding Children in Stockport, Reporting Serious Incidents',
                    'Executive Group.*Source: Cheshire West .* section 10',
                    '£166,789.*Source: Stockport .* 2017/18, Finance')
        for answer, pattern in zip(self.answers, expected, strict=True):
            self.assertRegex(' '.join(answer.split()), pattern)

    def test_it_shows_the_level_of_need(self):
        self.assertIn('Level of need: Specialist Services (suggested)', self.tables[0])

    def test_every_date_is_a_working_day(self):
        holidays = (ROOT / 'tests/calendar/bank-holidays-england-and-wales.csv').read_text(encoding='utf-8')
        past = {f'{date:%d/%m}': f'{date}' for date in (today() - datetime.timedelta(days=n) for n in range(200))}
        dates = [past[date] for date in re.findall(r'^  (\d\d/\d\d)', self.shown, re.M)]
        self.assertEqual(len(dates), 31)
        self.assertEqual([date for date in dates
                          if datetime.date.fromisoformat(date).weekday() > 4 or f'\n{date}' in holidays], [])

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
