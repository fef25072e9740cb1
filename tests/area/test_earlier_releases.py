# SPDX-License-Identifier: LGPL-2.1-or-later
"""Records that earlier releases stored still open, have a result, and are saved unchanged. Never edit those files.

format-1 is from versions 1.3 and 1.4, and the other files are named after the version that wrote them.
"""
import json
import pathlib
import tempfile
import unittest

import safeguard

TESTS = pathlib.Path(__file__).resolve().parents[1]


def read_lines(name):
    return (TESTS / name).read_text(encoding='utf-8').splitlines()


STORED = {
    '1.3 and 1.4': [path.read_text(encoding='utf-8') for path in sorted((TESTS / 'area/format-1').iterdir())],
    '1.6': [json.dumps(json.loads(line)['record']) for line in read_lines('policy/stored-1.6.jsonl')],
    '1.9': [(TESTS / 'funding/apostrophes-1.9.json').read_text(encoding='utf-8')],
    '1.14': read_lines('area/stored-1.14.jsonl'),
}


class EarlierReleases(unittest.TestCase):
    def test_each_record_opens_and_is_saved_unchanged(self):
        for version, texts in STORED.items():
            self.assertTrue(texts)
            for number, text in enumerate(texts):
                with self.subTest(version, number=number), tempfile.TemporaryDirectory() as folder:
                    stored, path = json.loads(text), pathlib.Path(folder, 'record.json')
                    record = safeguard.Area.open(stored['area'], now='2027-01-04').load(text)
                    self.assertTrue(record.evaluate().summary.headline)
                    record.save(path)
                    self.assertEqual(json.loads(path.read_text(encoding='utf-8')), stored)


if __name__ == '__main__':
    unittest.main()
