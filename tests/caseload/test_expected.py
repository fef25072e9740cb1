# SPDX-License-Identifier: LGPL-2.1-or-later
"""Invented children of a whole census year, each with right answers that were reckoned apart from the library.

The maker of the data and its answers stand outside the tree; without them there is nothing to compare.
"""
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

COMMAND = os.environ['SAFEGUARD']
DATA = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT']).parent / 'shared' / 'data' / 'caseload'
# What the answers call a thing, where the library has another word for it.
STATES = {'no start date in the file': 'no-start'}
# The sample's answers do not have these. test_looked_after.py compares them with pandas.
CHECKED_ELSEWHERE = {'three-or-more-placements', 'missing-in-last-12-months', 'away-in-last-12-months',
                     'long-term-placement-stability', 'protection-visits', 'child-in-need-visits'}


def hyphened(text):
    return STATES.get(text, text.replace(' ', '-').replace('_', '-'))


def key(duty):
    """One duty, the same whoever wrote it."""
    episode = duty.get('referral', duty.get('episode'))
    otherwise = duty.get('state_if_counted_from_next_working_day')
    return (hyphened(duty['duty']), hyphened(duty['state']), episode, duty.get('from'), duty.get('begun'),
            duty.get('due'), duty.get('done'), duty.get('working_days'), otherwise and hyphened(otherwise))


def measures_of(answers):
    return {hyphened(name): (measure['numerator'], measure['denominator'],
                             {hyphened(reading): (other['numerator'], other['denominator'])
                              for reading, other in measure.get('other_readings', {}).items()})
            for name, measure in answers.items()}


@unittest.skipUnless(DATA.is_dir(), 'the test data is not beside the tree')
class ExpectedTest(unittest.TestCase):
    maxDiff = None

    def make(self, *arguments):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        subprocess.run([sys.executable, str(DATA / 'make.py'), folder.name, *arguments], check=True)
        return pathlib.Path(folder.name)

    def read(self, folder, *arguments):
        files = sorted(str(path) for path in folder.iterdir() if path.suffix in ('.xml', '.csv'))
        done = subprocess.run([COMMAND, 'caseload', *arguments, *files], capture_output=True, check=False)
        self.assertEqual((done.returncode, done.stderr), (0, b''))
        return done.stdout.decode()

    def compare(self, *arguments):
        folder = self.make(*arguments)
        expected = json.loads((folder / 'expected.json').read_text())
        found = [json.loads(line) for line in self.read(folder, '--children').splitlines()]
        self.assertEqual({child['child'] for child in found}, set(expected['children']))
        for child in found:
            answers = expected['children'][child['child']]
            with self.subTest(answers.get('case') or child['child'], arguments=arguments):
                self.assertEqual(sorted(map(key, child['duties']), key=str),
                                 sorted(map(key, answers['duties']), key=str))
        totals = json.loads(self.read(folder, '--measures', '--json'))
        self.assertEqual((totals['from'], totals['to']), (expected['year_from'], expected['year_to']))
        self.assertEqual({measure['id']: (measure['numerator'], measure['denominator'],
                                          {name: (other['numerator'], other['denominator'])
                                           for name, other in measure['other_readings'].items()})
                          for measure in totals['measures'] if measure['id'] not in CHECKED_ELSEWHERE},
                         measures_of(expected['measures']))

    def test_twenty(self):
        for year in ('2021', '2022', '2023', '2024', '2025'):
            self.compare('20', '--year', year)

    def test_a_thousand(self):
        for year in ('2021', '2023'):
            self.compare('1000', '--year', year)
        self.compare('1000', '--year', '2025', '--messy')


if __name__ == '__main__':
    unittest.main()
