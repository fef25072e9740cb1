# SPDX-License-Identifier: LGPL-2.1-or-later
"""`safeguard.Year`, and through it the verb "year" of the JSON interface."""
import base64
import datetime
import os
import pathlib
import tempfile
import unittest
import zipfile

import safeguard
from safeguard._year import Listing

try:
    import pandas
except ImportError:
    pandas = None

OFFICE = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'tests', 'door', 'office')
DAY = datetime.date(2025, 12, 31)


class YearTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.year = safeguard.Year(OFFICE, on=DAY)

    def test_what_is_late(self):
        self.assertEqual(self.year.answer['actions']['late_refs'], ['A01', 'A02'])
        self.assertIn('on 2025-12-31: 2 actions', repr(self.year))
        self.assertEqual(sorted(self.year.answer['choices']['owners']), ['Police', 'Probation'])
        alone = safeguard.Year.read((OFFICE / 'Actions.csv').read_bytes(), on='2025-11-01')
        self.assertEqual(alone.answer['actions']['late_refs'], ['A01'])

    def test_a_table_is_narrowed(self):
        self.assertEqual({row['ref']: row['due'] for row in self.year.table('actions', owner='Probation')},
                         {'A02': datetime.date(2025, 11, 30), 'A04': datetime.date(2026, 1, 15)})

    def test_what_is_typed_stays_text(self):
        self.assertIn('&lt;img', self.year.to_html(group='Executive'))
        self.assertIn("'=1+1", safeguard.Year(OFFICE, on=DAY, csv='actions').answer['csv'])
        with tempfile.TemporaryDirectory() as folder:
            self.year.to_workbook(pathlib.Path(folder, 'year.xlsx'))
            with zipfile.ZipFile(pathlib.Path(folder, 'year.xlsx')) as book:
                written = b''.join(map(book.read, book.namelist()))
        self.assertIn(b'=1+1', written)
        self.assertNotIn(b'<f>', written)

    def test_the_empty_workbook_is_read_again(self):
        book = base64.b64decode(safeguard.Year([], new=True, on=DAY).answer['workbook'])
        self.assertEqual(safeguard.Year(book, on=DAY).answer['questions'], [])

    def test_what_is_refused(self):
        for code, call in (('unknown-key', lambda: safeguard.Year(OFFICE, ownre='Police')),
                           ('wrong-value', lambda: safeguard.Year([])),
                           ('wrong-value', lambda: safeguard.Year(OFFICE, new=True)),
                           ('wrong-value', lambda: self.year.table('actoins')),
                           ('wrong-type', lambda: safeguard.Year(7)),
                           ('file-unreadable', lambda: safeguard.Year(OFFICE / 'none.csv'))):
            with self.assertRaises(safeguard.Error) as caught:
                call()
            self.assertEqual(caught.exception.code, code)
        for keys in ({'on': None}, {'on': '31/02/2025'}, {'owner': 'Nobody'}, {'csv': 'actoins'}):
            self.assertRaises(safeguard.Error, safeguard.Year, OFFICE, **keys)

    @unittest.skipUnless(pandas, 'pandas is not installed')
    def test_every_table_keeps_its_types_without_rows(self):
        for name in self.year.tables:
            self.assertEqual(dict(self.year.to_pandas(name).dtypes),
                             dict(self.year.to_pandas(name, on='2020-01-01').dtypes))
        self.assertEqual(self.year.to_pandas('actions').due.min(), pandas.Timestamp(2025, 10, 31))

    @unittest.skipUnless(pandas, 'pandas is not installed')
    def test_a_text_in_place_of_a_number(self):
        table = Listing({'columns': [{'id': 'n', 'type': 'count'}, {'id': 'due', 'type': 'day'}],
                         'rows': [{'n': '<5', 'due': 'ongoing'}, {'n': 7, 'due': '2025-12-31'}]})
        self.assertEqual(table, [{'n': '<5', 'due': 'ongoing'}, {'n': 7, 'due': DAY}])
        self.assertEqual(table.to_pandas().isna().values.tolist(), [[True, True], [False, False]])


if __name__ == '__main__':
    unittest.main()
