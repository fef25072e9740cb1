# SPDX-License-Identifier: LGPL-2.1-or-later
"""The records of a partnership's office, as an analyst reads them."""
import datetime
import json
import os
import pathlib
import unittest

from gi.repository import GLib
from recording import Safeguard

try:
    import pandas
except ImportError:
    pandas = None

OFFICE = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'tests', 'door', 'office')
DAY = datetime.date(2025, 12, 31)


def late(year, on=DAY, **narrowed):
    return json.loads(year.answer(on, **narrowed))['actions']['late_refs']


class YearTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.year = Safeguard.Year.read(OFFICE)

    def test_what_is_late(self):
        self.assertEqual(late(self.year), ['A01', 'A02'])
        self.assertEqual(late(self.year, '2025-11-01'), ['A01'])
        self.assertEqual(late(self.year, owner='Probation'), ['A02'])
        self.assertEqual(late(self.year, group='Executive'), ['A01'])

    def test_a_folder_with_bytes(self):
        more = b'Ref,Action,Owner,Due\nB1,Plan,Police,31/10/2025\n'
        self.assertEqual(sorted(late(Safeguard.Year.read([OFFICE, more]))), ['A01', 'A02', 'B1'])

    def test_paths_and_bytes(self):
        actions = OFFICE / 'Actions.csv'
        for given in (str(actions), [actions, OFFICE / 'Risks.csv'], actions.read_bytes()):
            self.assertEqual(late(Safeguard.Year.read(given)), ['A01', 'A02'])
        self.assertEqual(late(Safeguard.Year.read_bytes([actions.read_bytes()])), ['A01', 'A02'])

    def test_what_it_is(self):
        self.assertEqual((self.year.name, repr(self.year)), ('2025-26', '<Safeguard.Year 2025-26>'))
        for name in self.year.tables:
            self.assertEqual(json.loads(self.year.table_to_json(name, DAY))['id'], name)

    def test_a_fault_has_its_cell(self):
        self.assertIn(('Risks.csv', 3, 9),
                      [(os.path.basename(issue.source), issue.line, issue.column) for issue in self.year.issues])

    def test_the_page_has_no_markup_of_a_cell(self):
        page = self.year.to_html(DAY, group='Executive')
        self.assertIn('&lt;img', page)
        self.assertNotIn('<img', page)

    def test_what_is_refused(self):
        for call in (lambda: self.year.table_to_json('actoins', DAY), lambda: self.year.answer(DAY, owner='Nobody'),
                     lambda: self.year.to_html(DAY, area='Atlantis'), lambda: Safeguard.Year.read(OFFICE / 'none'),
                     lambda: Safeguard.Year.read([]), lambda: Safeguard.Year.read_bytes([b'a'], ['a', 'b'])):
            self.assertRaises(GLib.Error, call)

    @unittest.skipUnless(pandas, 'pandas is not installed')
    def test_pandas(self):
        actions = self.year.to_pandas('actions', on=DAY)
        self.assertEqual(actions.set_index('ref').due['A01'], pandas.Timestamp(2025, 10, 31))
        none = self.year.to_pandas('actions', on='2020-01-01')
        self.assertEqual((len(none), dict(none.dtypes)), (0, dict(actions.dtypes)))
        self.assertEqual(late(Safeguard.Year.read(pandas.read_csv(OFFICE / 'Actions.csv'))), ['A01', 'A02'])


if __name__ == '__main__':
    unittest.main()
