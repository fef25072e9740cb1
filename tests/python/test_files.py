# SPDX-License-Identifier: LGPL-2.1-or-later
"""Saving, importing an extract, and reading values as text, through introspection."""
import json
import os
import pathlib
import tempfile
import unittest

from recording import Safeguard
from gi.repository import GLib

import safeguard

FUND = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'examples', 'fund')
NOW = '2026-12-22T09:00'
LEEDS = Safeguard.Area.open('leeds', now=NOW)


class Files(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.path = pathlib.Path(folder.name, 'c-1.json')

    def rejected(self, function, *arguments):
        with self.assertRaises(GLib.Error) as caught:
            function(*arguments)
        return caught.exception

    def test_a_conflict_has_its_code_and_any_danger(self):
        mine = LEEDS.create('concern', 'c-1')
        mine.save(self.path)
        theirs = LEEDS.load_file(str(self.path))
        theirs.add('note', text='Phoned the school office.')
        theirs.save(self.path)
        mine.add('facts', immediate_danger=True)
        error = self.rejected(mine.save, self.path)
        self.assertEqual((error.code, error.path), ('save-conflict', None))
        self.assertIn('999', error.danger)
        self.assertEqual((Safeguard.Error.dup_danger(error), Safeguard.Error.dup_field(error)), (error.danger, None))
        self.assertEqual(LEEDS.load_file(self.path).to_json(), theirs.to_json())

    def test_the_name_of_a_file_is_not_a_field(self):
        stored = json.loads(LEEDS.create('concern').to_json())
        for text, field in (('', None), ('{', None), (json.dumps({**stored, 'area': 'kent'}), 'area'),
                            (json.dumps({**stored, 'events': [{'type': 'note', 'at': 'soon'}]}), 'events[0].at')):
            self.path.write_text(text)
            self.assertEqual(self.rejected(LEEDS.load_file, self.path).path, field)

    def test_a_path_is_not_cut_short(self):
        with self.assertRaises((TypeError, ValueError)):
            LEEDS.create('fund').save(f'{self.path}\0.bak')
        self.assertFalse(self.path.exists())


class Extracts(unittest.TestCase):
    def setUp(self):
        self.own, self.plain = (module.Area.open('rutland', now=NOW).create('fund', 'f-1')
                                for module in (Safeguard, safeguard))

    def test_each_month_gives_the_same_record_as_import_safeguard(self):
        for fund in self.own, self.plain:
            fund.add('committed', at='2026-04-02', heading='reviews', pence=700_000)
        june = (FUND / 'ledger-06.csv').read_bytes()
        for extract in FUND / 'ledger-04.csv', str(FUND / 'ledger-05.csv'), june, june:
            own, plain = (fund.import_extract(FUND / 'ledger.yaml', extract) for fund in (self.own, self.plain))
            self.assertEqual(([event.id for event in own.events], own.n_repeated, own.n_left_out,
                              [warning.message for warning in own.warnings]), tuple(plain))
        self.assertEqual(self.own.revision, 1 + 13)  # the commitment, and the rows
        self.assertEqual(self.own.to_json(), self.plain.to_json())

    def test_a_rejected_row_adds_nothing(self):
        mapping = Safeguard.FundMapping.new((FUND / 'ledger.yaml').read_text())
        for row, code in ((b'a,b\n', 'malformed-row'), (b'02/04/1996,J9,4300,Licence,5.00\n', 'no-edition')):
            with self.assertRaises(GLib.Error) as caught:
                self.own.import_extract(mapping, (FUND / 'ledger-04.csv').read_bytes() + row)
            self.assertEqual((caught.exception.code, self.own.revision), (code, 0))


class Values(unittest.TestCase):
    def test_cells_and_due_dates(self):
        incident = LEEDS.create('incident')
        incident.add('authority-aware', at='2026-12-21')
        incident.add('information-requested', agencies=['police'], due='2027-01-05')
        result = incident.evaluate()
        table = result.find_table('returns')
        self.assertEqual([table.get_value(0, column) for column in ('agency', 'due', 'received', 'other')],
                         ['Police', '2027-01-05', '', None])
        self.assertIn('2027-01-05', [item.due_text for item in result.checklist])


if __name__ == '__main__':
    unittest.main()
