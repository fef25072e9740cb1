# SPDX-License-Identifier: LGPL-2.1-or-later
"""A table of percentages gives the same answer as CSV, as .xlsx and as .ods."""
import io
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

import openpyxl

from test_drafts import zipped

# A cell is a text, or a tuple of the stored number, its format and the text that is shown.
SCORECARD = [
    ['Ref', 'Indicator', 'Kind', '2025-26 Q1', '2025-26 Q2'],
    ['F1', 'Places filled', 'Percent', (0.92, '0%', '92%'), (1.04, '0%', '104%')],
    ['F2', 'Missed visits', 'Percent', (0.9, '0.0"%"', '0.9%'), (0.4, '0.0\\%', '0.4%')],
    ['F3', 'Visits in time', '', (0.83649, '0.00%', '83.65%'), (0.005, '0.0%', '0.5%')],
    ['F4', 'Plans in time', 'Percent', (0.5, 'General', '0.5'), (0.75, 'General', '0.75')],
    ['F5', 'Reviews in time', 'Percent', (0.92, '0%', '92%'), (0.97, 'General', '0.97')],
]
SHARES = [['Kind', 'Plans', 'Share'], ['A', '1', (1 / 6, '0%', '17%')], ['B', '2', (1 / 3, '0%', '33%')],
          ['C', '3', (0.5, '0.0"%"', '0.5%')], ['Total', '6', (1, '0%', '100%')]]


def as_csv(rows):
    return ''.join(','.join(c if isinstance(c, str) else c[2] for c in row) + '\n' for row in rows).encode()


def as_xlsx(rows):
    book, saved = openpyxl.Workbook(), io.BytesIO()
    for i, row in enumerate(rows, 1):
        for j, cell in enumerate(row, 1):
            value, code, _ = (cell, 'General', cell) if isinstance(cell, str) else cell
            book.active.cell(i, j, value).number_format = code
    book.save(saved)
    return saved.getvalue()


def as_ods(rows):
    def write(cell):
        if isinstance(cell, str):
            return f'<table-cell><p>{cell}</p></table-cell>'
        kind = 'percentage' if cell[1].endswith('0%') else 'float'
        return f'<table-cell o:value-type="{kind}" o:value="{cell[0]}"><p>{cell[2]}</p></table-cell>'

    table = ''.join(f'<table-row>{"".join(map(write, row))}</table-row>' for row in rows)
    return zipped({'content.xml': f'<document-content><table t:name="Sheet">{table}</table></document-content>'})


def answers(rows, *words):
    with tempfile.TemporaryDirectory() as folder:
        for ending, make in (('csv', as_csv), ('xlsx', as_xlsx), ('ods', as_ods)):
            path = pathlib.Path(folder, f'scorecard.{ending}')
            path.write_bytes(make(rows))
            yield json.loads(subprocess.run([os.environ['SAFEGUARD'], *words, path, '--json'], capture_output=True,
                                            check=False).stdout)


class PercentTest(unittest.TestCase):
    def test_year(self):
        for answer in answers(SCORECARD, 'year', '--on', '2025-11-15'):
            changes = answer['figures']['on_last_quarter']
            self.assertEqual({ref: (one['from'], one['to']) for ref, one in changes.items()},
                             {'F1': (92, 104), 'F2': (0.9, 0.4), 'F3': (83.65, 0.5), 'F4': (50, 75), 'F5': (92, 0.97)})
            self.assertEqual([(one['kind'], one['row'], one['column']) for one in answer['remarks']],
                             [('read-as', 5, 5), ('fault', 6, 5)])

    def test_report_check(self):
        from_csv, *others = ([(fault['row'], fault['column'], fault['says']) for fault in answer['faults']]
                             for answer in answers(SHARES, 'report', 'check'))
        self.assertIn((4, 3, 'C, Share is 0.5%, but 3 of 6 is 50.0%'), from_csv)
        self.assertEqual(others, [from_csv, from_csv])


if __name__ == '__main__':
    unittest.main()
