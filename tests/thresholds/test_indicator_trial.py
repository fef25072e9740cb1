# SPDX-License-Identifier: LGPL-2.1-or-later
"""Scores two trials, of which doc/error-rates.md reports the harder. Do not change the catalogue to fit them.

The children in both files are invented, and their responses and indicators are model-labelled. The column
based-on credits the council whose published thresholds suggested the response.
"""
import collections
import csv
import pathlib
import unittest

import safeguard

AREA = safeguard.Area.open('rutland', now='2026-12-22T12:00')
RESPONSES = ['universal', 'early-help', 'targeted-help', 'child-in-need', 'child-protection']
LEVELS = dict(zip(RESPONSES, '12234'))
NOT_REFERRED = ('none', 'record', 'early-help')


def read(name):
    with pathlib.Path(__file__).with_name(name).open(encoding='utf-8') as file:
        return list(csv.DictReader(file, delimiter='\t', quoting=csv.QUOTE_NONE))


def evaluate(row, note=None):
    record = AREA.create('concern', 'c-1')
    age = {'unborn-child': 'yes'} if row['age'] == 'unborn' else {'age': int(row['age'])}
    record.add('facts', {**age, **dict.fromkeys(row.get('yes', '').split(), 'yes')})
    if note:
        record.add('note', text=note)
    record.add('observed', {'indicators': row['indicators'].split()})
    return record.evaluate()


def compare(level, expected):
    if level is None:
        return 'no suggestion'
    if level.response == expected:
        return 'right'
    return 'too low' if RESPONSES.index(level.response) < RESPONSES.index(expected) else 'too high'


class TrialTest(unittest.TestCase):
    def test_targets(self):
        levels, referred, total = (collections.Counter() for _ in range(3))
        for row in read('indicator-trial.tsv'):
            result = evaluate(row)
            levels[compare(result.concern.suggested_level, row['response'])] += 1
            referred[row['response']] += result.summary.action not in NOT_REFERRED
            total[row['response']] += 1
        print('Levels:', dict(levels), 'Referred:', dict(referred))
        self.assertEqual(total, dict.fromkeys(RESPONSES, 32))
        self.assertGreaterEqual(levels['right'], 0.8 * 160)
        self.assertGreaterEqual(referred['child-protection'], 0.95 * 32)
        self.assertLessEqual(referred['universal'] + referred['early-help'], 0.1 * 64)

    def test_four_levels(self):
        right, referred, total = (collections.Counter() for _ in range(3))
        for row in read('indicator-levels.tsv'):
            result = evaluate(row)
            level = result.concern.suggested_level
            right[row['level']] += level is not None and LEVELS[level.response] == row['level']
            referred[row['level']] += result.summary.action not in NOT_REFERRED
            total[row['level']] += 1
        print('Right:', dict(right), 'Referred:', dict(referred))
        self.assertEqual(total, dict.fromkeys('1234', 25))
        self.assertGreaterEqual(sum(right.values()), 90)
        self.assertEqual(referred['4'], 25)

    def test_the_description_as_a_note(self):
        referred = collections.Counter(row['level'] for row in read('indicator-levels.tsv')
                                       if evaluate(row, row['description']).summary.action not in NOT_REFERRED)
        print('Referred with a note:', dict(referred))
        self.assertLessEqual(referred['1'] + referred['2'], 1)
        self.assertEqual(referred['4'], 25)


if __name__ == '__main__':
    unittest.main()
