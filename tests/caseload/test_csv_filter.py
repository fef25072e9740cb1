# SPDX-License-Identifier: LGPL-2.1-or-later
"""`csv-filter` keeps the chosen rows of a list of duties, and never drops a warning about them."""
import csv
import io
import pathlib
import tempfile
import unittest

import safeguard

# On 31 March 2024, A-1, A-2 and B-1 have an overdue assessment, and A-3's is due soon. Nobody can tell for A-4 and B-2.
LIST = """Child ID,Referral date,Assessment start date,Assessment completion date,Team
A-1,02/10/2023,02/10/2023,,North
A-2,03/10/2023,03/10/2023,,South
B-1,04/10/2023,04/10/2023,,
A-3,31/01/2024,31/01/2024,,North
A-4,31/02/2024,31/02/2024,,North
B-2,31/02/2024,31/02/2024,,
"""


class FilterTest(unittest.TestCase):
    def ask(self, table, chosen):
        path = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / 'list.csv'
        path.write_text(LIST, encoding='utf-8')
        return safeguard.Caseload(path, year='2024-03-31', csv=table, csv_filter=chosen).answer

    def list_children(self, table, chosen):
        warning, *rows = csv.DictReader(io.StringIO(self.ask(table, chosen)['csv']))
        self.assertEqual(warning['child'], '')
        self.assertIn('incomplete', warning.values())
        return [row['child'] for row in rows]

    def test_rows_that_are_kept(self):
        for table, chosen, expected in (
                ('overdue', None, ['A-1', 'A-2', 'B-1', 'A-4', 'B-2']),
                ('overdue', {'child': ''}, ['A-1', 'A-2', 'B-1', 'A-4', 'B-2']),
                ('overdue', {'team': 'North'}, ['A-1', 'A-4']),
                ('overdue', {'team': ''}, ['B-1', 'B-2']),
                ('overdue', {'child': 'b-'}, ['B-1', 'B-2']),
                ('overdue', {'child': '2', 'team': 'South', 'duty': 'assessment'}, ['A-2']),
                ('overdue', {'duty': 'plan-review'}, ['A-4', 'B-2']),
                ('due_soon', {'team': 'North'}, ['A-3', 'A-4']),
                ('due', {'team': 'North'}, ['A-1', 'A-3', 'A-4'])):
            with self.subTest(table=table, chosen=chosen):
                self.assertEqual(self.list_children(table, chosen), expected)

    def test_the_rest_of_the_answer_has_every_child(self):
        self.assertEqual(self.ask('overdue', {'team': 'North'})['overdue']['number'], 3)

    def test_a_filter_that_cannot_be_used_is_rejected(self):
        for table, chosen, code in (('overdue', {'duty': 'Assessment'}, 'wrong-value'),
                                    ('overdue', {'worker': 'W1'}, 'unknown-key'),
                                    ('overdue', 'North', 'wrong-type'),
                                    ('measures', {'team': 'North'}, 'wrong-value'),
                                    (None, {'team': 'North'}, 'wrong-value')):
            with self.subTest(table=table, chosen=chosen), self.assertRaises(safeguard.Error) as raised:
                self.ask(table, chosen)
            self.assertEqual(raised.exception.code, code)


if __name__ == '__main__':
    unittest.main()
