# SPDX-License-Identifier: LGPL-2.1-or-later
"""The same records must give the same public figures however a sheet arranges them, or the report must ask.

Each subject invents true records, and lays them out by independent choices. published.py saves one sheet and its
report, to look at.
"""
import collections
import pathlib
import tempfile
import unittest

import published

SEED, SHEETS_FOR_EACH_SUBJECT = 1, 60
# Asking about everything must not pass, so this many must be right with no question. Raise them as more are.
MIN_RIGHT = {'attendance': 42, 'actions': 37, 'fund': 39, 'training': 59, 'risks': 59, 'incidents': 59}


class SameSheetTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.results, cls.counts = {}, collections.defaultdict(collections.Counter)
        for subject in published.SUBJECTS:
            for name in (f'{SEED}-{subject}-{i}' for i in range(SHEETS_FOR_EACH_SUBJECT)):
                with tempfile.TemporaryDirectory() as folder:
                    cls.results[name] = published.judge(name, pathlib.Path(folder))
                cls.counts[subject][cls.results[name][0]] += 1
            print(subject, dict(cls.counts[subject]))

    def test_nothing_false_is_published_without_a_question_or_mark(self):
        for name, (verdict, reasons) in self.results.items():
            with self.subTest(name):
                self.assertNotEqual(verdict, published.FALSE, '\n'.join(reasons))

    def test_enough_sheets_are_right_with_no_question(self):
        for subject, counts in self.counts.items():
            with self.subTest(subject):
                self.assertGreaterEqual(counts[published.RIGHT], MIN_RIGHT[subject])


if __name__ == '__main__':
    unittest.main()
