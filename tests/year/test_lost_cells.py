# SPDX-License-Identifier: LGPL-2.1-or-later
"""A cell that cannot be read makes the tables that use it provisional, and they say which cell."""
import unittest

from test_money import rows, year

# Each file has a gap in its second record, with that cell's name and a value that can be read.
FILES = {
    'risks': ('Ref,Risk,Owner,Likelihood,Impact\nR1,No staff,Police,5,5\nR2,No data,Council,{},4\n'
              'R3,No chair,Police,2,2\nR4,No room,Police,1,2\n', 'D3', '3'),
    'training': ('Course,Date,Places,Attended\nNeglect,14/05/2026,20,18\nEarly help,11/06/2026,20,{}\n'
                 'Online harm,09/07/2026,20,12\nNeglect,10/09/2026,20,15\n', 'D3', '9'),
    'actions': ('Ref,Action,Owner,Due,Status\nA1,Write the guide,Police,01/06/2026,Open\n'
                'A2,Run the audit,Council,{},Open\nA3,Book a room,Police,01/07/2026,Open\n'
                'A4,Send the survey,Police,01/08/2026,Open\n', 'D3', '01/09/2026'),
    'attendance': ('Meeting,Date,Agency,Present\nM1,14/05/2026,Police,Yes\nM2,{},Police,Yes\n'
                   'M3,10/12/2026,Police,No\nM1,14/05/2026,Council,Yes\nM3,10/12/2026,Council,Yes\n',
                   'B3', '08/10/2026'),
}


def read(name, value):
    return year({name + '.csv': FILES[name][0].format(value)})


class LostCells(unittest.TestCase):
    def test_the_table_is_provisional_and_gives_the_cell(self):
        for name, (_, cell, good) in FILES.items():
            with self.subTest(name):
                self.assertEqual(read(name, good)['provisional_tables'], [])
            for value in '#REF!', '38/10/2026' if '/' in good else 'ask Jo':
                with self.subTest(name, value=value):
                    answer = read(name, value)
                    self.assertIn(name, answer['provisional_tables'])
                    [reason] = {row['provisional'] for row in rows(answer, name)} - {None}
                    self.assertIn(f'{name}.csv, cell {cell}', reason)

    def test_other_rows_and_tables_do_not_change(self):
        answer = year({'actions.csv': FILES['actions'][0].format('#REF!'), 'risks.csv': FILES['risks'][0].format(3)})
        self.assertEqual([row['ref'] for row in rows(answer, 'actions') if row['provisional']], ['A2'])
        self.assertEqual(answer['actions']['late_refs'], ['A1', 'A3', 'A4'])
        self.assertNotIn('risks', answer['provisional_tables'])
        # A program that answers questions until the year is not provisional must be able to finish.
        self.assertEqual((answer['questions'], answer['summary']['provisional']), ([], False))

    def test_an_error_in_an_unused_column_changes_nothing(self):
        lines = FILES['risks'][0].format(3).splitlines()
        text = '\n'.join(line + (',#REF!' if i else ',Lookup') for i, line in enumerate(lines))
        self.assertEqual(year({'risks.csv': text})['provisional_tables'], [])


if __name__ == '__main__':
    unittest.main()
