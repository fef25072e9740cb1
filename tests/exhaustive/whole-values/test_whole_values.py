# SPDX-License-Identifier: LGPL-2.1-or-later
"""A count, an amount or a description is read whole, or not at all. See doc/hacking/exhaustive.md."""
import csv
import functools
import io
import json
import os
import pathlib
import re
import subprocess
import tempfile
import unittest

import safeguard

SOURCE = pathlib.Path(__file__).parents[3] / 'src'
AREA = safeguard.Area.open('rutland', now='2026-01-31T12:00')

# Each slip, and the only number that it may be read as.
SLIPS = {'45O': None, '4O': None, 'O4': None, 'l2': None, '4o5': None, '1 090': '1090', '4 50': '450', '1.2k': '1200',
         '2 thousand': '2000', '1,09': None, '1,0900': None, '1,09,0': None, '1.090': None, '4..5': None,
         '4.5.6': None, '.4': '0.4', '4)': None, '4£5': None, '3-4': None, '2 + 3': '5', '4 or 5': None, '4?': None,
         '>4': None, 'about 4': None}
# The right answers that a strict reader could lose.
COUNTS = {'1,090': '1090', '12 children': '12', '12 (3 online)': '12', '12.0': '12', '1.09E+03': '1090', '12*': '12',
          'Total: 12': '12', '14 of 15': '14', '012': '12'}
RANKS = {'4 - Likely': '4', 'High (4)': '4', 'L4': '4', 'Stage 2': '2', 'Level3': '3', '2nd': '2', 'Stage 2a': '2',
         '4 ↑': '4', 'RED 4': '4'}
AMOUNTS = {'£1,090.50': '1090.5', '£12k': '12000', '1090,50': '1090.5', '(300)': '-300'}
KEPT = {
    ('figures', '2025-26 Q3'): {**COUNTS, '-12': '-12.0', '84 %': '84%', '84% (42 of 50)': '84%', '<5': 'suppressed',
                                '7.0000000000000007E-2': '0.07', '£1,200': '1200'},
    ('training', 'came'): COUNTS, ('audits', 'good'): COUNTS, ('disputes', 'step reached'): RANKS,
    ('training', 'confidence after'): {'4.5': '4.50', '4,5': '4.5', '4/5': '4', '4.5 out of 5': '4.5', '84%': '84'},
    ('risks', 'likelihood'): RANKS, ('risks', 'score'): {**RANKS, '12 H': '12'}, ('fund', 'out'): AMOUNTS,
    ('actions', '% complete'): {'50% done by 3 March': '50%', '100 %': '100%', 'Started (50%)': '50%'},
}

# For each kind of table, its other columns. The cell under test is in the second of three rows.
TABLES = {
    'risks': {'Risk': 'Too few staff in team {}', 'Owner': 'Police', 'Group': 'Subgroup {}'},
    'groups': {'Group': 'Subgroup {}', 'Chair': 'Police'},
    'agencies': {'Agency': 'Academy {}', 'Statutory partner': 'No'},
    'audits': {'Theme': 'Neglect in area {}', 'Done on': '03/11/2025'},
    'training': {'Course': 'Neglect part {}', 'Date': '03/11/2025'},
    'disputes': {'Ref': 'E{}', 'Raised on': '03/11/2025', 'Raised by': 'School', 'With': 'Police', 'About': 'Plan {}'},
    'fund': {'Date': '03/11/2025', 'Details': 'Room hire {}'},
    'figures': {'Indicator': 'Referrals from area {}', 'Agency': 'Council'},
    'actions': {'Action': 'Write to school {}', 'Owner': 'Police', 'Due': '03/11/2025'},
}
# The columns that a column needs beside it.
BESIDE = {('risks', 'likelihood'): {'Impact': '2'}, ('risks', 'impact'): {'Likelihood': '2'},
          ('risks', 'previous score'): {'Score': '6'}, ('risks', 'limit'): {'Score': '6'},
          ('fund', 'in'): {'Paid out': ''}, ('fund', 'out'): {'Paid in': ''},
          ('figures', 'value'): {'Quarter': '2025-26 Q3'}, ('figures', '2025-26 Q3'): {'2025-26 Q2': '7'},
          ('training', 'Police'): {'Attended': '2000'}}
# These have numbers too, although headings.txt gives them another type or no heading.
OTHER_PLACES = [('figures', 'value'), ('figures', '2025-26 Q3'), ('training', 'Police'), ('actions', '% complete')]
# Only a budget sheet has these. Its first column is what a partner agreed to pay, and the others are never counted.
BUDGET_COLUMNS = ('budget', 'forecast', 'committed', 'invoiced', 'in kind', 'variance')
# The year's tables do not have these, so only the data error is checked.
ONLY_IN_REPORT = {('agencies', 'contribution last year'), ('training', 'Police')}
# A score cannot reach 1,000, so these marks can only be decimal.
SCORES = {'1,09': '1.09', '1.090': '1.09'}


def list_places():
    """The kind of table and usual heading of each column of numbers."""
    places, kind = [], None
    for line in (SOURCE / 'tools/office/lists/headings.txt').read_text(encoding='utf-8').splitlines():
        if line.startswith('['):
            kind = line[1:line.index(']')]
        elif found := re.match(r'[\w-]+ [\d.]+ number[^:]*: \*?([^|]+)', line):
            places.append((kind, found[1].strip()))
    return [place for place in places if place[1] not in BUDGET_COLUMNS or place[0] != 'fund'] + OTHER_PLACES


def read_rows(name, rows, delimiter=','):
    text = io.StringIO()
    csv.writer(text, delimiter=delimiter).writerows(rows)
    file = io.BytesIO(text.getvalue().encode())
    file.name = f'{name}.csv'
    return AREA.year([file]).answer


@functools.cache
def read(kind, heading, cell, delimiter=','):
    """The numbers in the year's tables, and whether anything is said about the cell's row."""
    others = {**TABLES[kind], **BESIDE.get((kind, heading), {})}
    usual = ('30%', '50%') if '%' in heading else ('3', '5')
    rows = [[value.format(name) for value in others.values()] + [own]
            for name, own in zip('123', (usual[0], cell, usual[1]))]
    answer = read_rows(kind, [[*others, heading], *rows], delimiter)
    numbers = {(name, i, column): value for name, table in answer['tables'].items()
               for i, row in enumerate(table['rows']) for column, value in row.items()
               if isinstance(value, (int, float)) and not isinstance(value, bool)}
    numbers.update({('open', i): True for i, _ in enumerate(answer['tables'].get('actions', {}).get('rows', ()))})
    is_reported = any(remark['row'] == 3 and 'cannot be read' in json.dumps(remark) for remark in answer['remarks'])
    return numbers, is_reported, any(question['row'] == 3 for question in answer['questions'])


class Cells(unittest.TestCase):
    def test_a_slip_is_never_a_figure(self):
        places = list_places()
        self.assertGreater(len(places), 25)
        for kind, heading in places:
            sign = '%' if '%' in heading else ''
            empty = read(kind, heading, '')[0]
            with self.subTest(kind=kind, heading=heading):
                is_shown = read(kind, heading, '100%' if sign else '4')[0] != empty
                self.assertEqual(is_shown, (kind, heading) not in ONLY_IN_REPORT)
                self.assertEqual(read(kind, heading, '4' + sign)[1:], (False, False))
            for slip, meant in {**SLIPS, **(SCORES if heading.startswith('confidence') else {})}.items():
                with self.subTest(kind=kind, heading=heading, slip=slip):
                    numbers, is_reported, is_asked = read(kind, heading, slip + sign)
                    is_right = meant is not None and numbers == read(kind, heading, meant + sign)[0]
                    # A slip in a percentage must not close an action.
                    is_left_out = numbers == empty and (is_reported or bool(sign))
                    self.assertTrue(is_right or is_left_out or is_asked, numbers.items() - empty.items())

    def test_ordinary_cells_keep_their_values(self):
        for (kind, heading), cells in KEPT.items():
            for cell, plain in cells.items():
                with self.subTest(kind=kind, heading=heading, cell=cell):
                    self.assertEqual(read(kind, heading, cell), (read(kind, heading, plain)[0], False, False))

    def test_a_comma_separates_thousands_only_after_a_proper_first_group(self):
        place = 'figures', '2025-26 Q3'
        for slip in '1090,450', '0,450':
            self.assertEqual(read(*place, slip)[:2], (read(*place, '')[0], True), slip)

    def test_a_file_with_semicolons_has_decimal_commas(self):
        for place in ('figures', '2025-26 Q3'), ('fund', 'out'):
            self.assertEqual(read(*place, '19,5', ';'), read(*place, '19.5'))

    def test_several_numbers_in_one_cell(self):
        for kind, heading, columns, cells in (
                ('audits', 'Returns received', ('received', 'asked'),
                 {'14 of 15': (14, 15), '14/15': (14, 15), '14 (of 15)': (14, 15), '14 (93%)': (14, None),
                  '14 of 15O': (None, None), '14 15': (None, None)}),
                ('risks', 'Score', ('likelihood', 'impact', 'score'),
                 {'4 x 3 = 12': (4, 3, 12), '4x3': (4, 3, 12), 'L4 x I3 = 12': (4, 3, 12), '4 x 3.5': (None,) * 3,
                  '2.4 x 3': (None,) * 3, '4 x 3O': (None,) * 3}),
                ('training', 'Asked after three months', ('asked_later', 'answered', 'changed'),
                 {'20 / 6 / 4': (20, 6, 4), '2O / 6 / 4': (None,) * 3, '2 0 / 6': (None,) * 3})):
            for cell, wanted in cells.items():
                with self.subTest(cell):
                    table = read_rows(kind, [[*TABLES[kind], heading], [*TABLES[kind].values(), cell]])['tables']
                    [row] = table[kind]['rows']
                    self.assertEqual(tuple(row[column] for column in columns), wanted)


class Budgets(unittest.TestCase):
    def read(self, heading, cell):
        answer = read_rows('budget', [['Contributions 2025-26', heading, 'Received'], ['Council', '3000', '2000'],
                                      ['Police', cell, '300'], ['Health', '500', '100']])
        amounts = [(row['pence'], row['agreed'], row['unpaid']) for row in answer['tables']['fund']['rows']]
        return amounts, any(question['row'] == 3 for question in answer['questions'])

    def test_a_slip_is_never_an_amount(self):
        for heading in BUDGET_COLUMNS:
            empty = self.read(heading, '')[0]
            is_counted = self.read(heading, '450')[0] != empty
            self.assertEqual(is_counted, heading == 'budget')
            for slip, meant in SLIPS.items():
                with self.subTest(heading=heading, slip=slip):
                    amounts, is_asked = self.read(heading, slip)
                    is_right = meant is not None and amounts == self.read(heading, meant)[0]
                    self.assertTrue(is_right or is_asked or amounts == empty and not is_counted, amounts)


class Drafts(unittest.TestCase):
    def list_faults(self, cell):
        """What the check says about a total that is wrong whatever @cell is."""
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, 'draft.csv')
            with path.open('w', encoding='utf-8', newline='') as file:
                csv.writer(file).writerows([['Source', 'Referrals'], ['Police', '20000'], ['Schools', cell],
                                            ['Health', '30000'], ['Total', '90000']])
            done = subprocess.run([os.environ['SAFEGUARD'], 'report', 'check', path, '--json'],
                                  capture_output=True, encoding='utf-8', check=False)
        return [fault['says'] for fault in json.loads(done.stdout)['faults']]

    def test_a_slip_is_never_added_up(self):
        self.assertEqual(len(self.list_faults('450')), 1)
        unknown = self.list_faults('not known')
        # A draft is in English, so its point is always a decimal point.
        for slip, meant in {**SLIPS, '1.090': '1.090'}.items():
            with self.subTest(slip):
                self.assertIn(self.list_faults(slip), [unknown] + ([self.list_faults(meant)] if meant else []))


def list_partial_matches():
    """The ways in which a mapping's rule can match less than a whole cell."""
    text = (SOURCE / 'funding/safeguard-fund-mapping-private.h').read_text(encoding='utf-8')
    return [name.lower() for name in re.findall(r'SAFEGUARD_MATCH_(\w+)', text) if name != 'IS']


class Descriptions(unittest.TestCase):
    OUTCOMES = ('leave-out', {'type': 'spent', 'heading': 'training'}, {'type': 'received', 'from': 'health'})

    def take(self, match, text, outcome, details, column='description', above=(), **keys):
        """The events that the row makes, or the error's details."""
        is_income = outcome != 'leave-out' and outcome['type'] == 'received'
        mapping = {'safeguard-mapping': 1, 'source': 'bank', **keys,
                   'columns': {'date': 'Date', column: 'Details', 'amount': 'Amount'},
                   'rules': [*above, {'when': {column: {match: text}}, 'then': outcome}]}
        extract = f'Date,Details,Amount\n2025-11-03,{details},{90 if is_income else -90}\n'
        try:
            return len(AREA.create('fund').import_extract(mapping, extract.encode()).added)
        except safeguard.Error as error:
            return json.dumps(error.details)

    def each_rule(self):
        matches = list_partial_matches()
        self.assertGreater(len(matches), 1)
        return [(match, outcome) for match in matches for outcome in self.OUTCOMES]

    def test_part_of_a_word_needs_an_answer(self):
        for match, outcome in self.each_rule():
            for text, details in ('Total', 'Totally Ltd'), ('NHS', 'NHSBSA0042'), ('Room 1', 'Room 12'):
                with self.subTest(match=match, outcome=outcome, details=details):
                    error = self.take(match, text, outcome, details)
                    self.assertNotIn(details, error)
                    accept = re.search(r"'accept: \[(.*?)\]'", error)[1]
                    self.assertEqual(self.take(match, text, outcome, details, accept=[accept]), outcome != 'leave-out')
                    longer = {'when': {'description': {match: details}, 'money': 'out'}, 'then': self.OUTCOMES[1]}
                    if outcome != self.OUTCOMES[2]:
                        self.assertEqual(self.take(match, text, outcome, details, above=[longer]), 1)

    def test_whole_words_and_codes_match(self):
        for match, outcome in self.each_rule():
            for text, details in ('NHS', 'NHS Kent'), ('NHS', 'NHS0042'), ('NHS', "NHS's"), (['NH', 'NHS'], 'NHS'):
                self.assertEqual(self.take(match, text, outcome, details), outcome != 'leave-out', details)
            for column, text, code in ('code', '41', '4100'), ('code', 'CS', 'CSF'), ('centre', 'CS', 'CSF100'):
                self.assertEqual(self.take('begins', text, outcome, code, column), outcome != 'leave-out', code)

    def test_one_answer_covers_a_stem_in_every_extract(self):
        spent = self.OUTCOMES[1]
        accept = [re.search(r"'accept: \[(.*?)\]'", self.take('begins', 'Salar', spent, 'Salary'))[1]]
        self.assertEqual(self.take('begins', 'Salar', spent, 'Salaries for May', accept=accept), 1)
        self.assertIn('accept', self.take('begins', 'Total', spent, 'Totally', accept=accept))


if __name__ == '__main__':
    unittest.main()
