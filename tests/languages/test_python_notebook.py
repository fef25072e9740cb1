# SPDX-License-Identifier: LGPL-2.1-or-later
"""The example notebook runs in a Jupyter kernel, and gives its tables, its chart and its spreadsheet."""
import datetime
import os
import pathlib
import shutil
import tempfile
import unittest
from unittest import mock

import nbclient
import nbformat
import openpyxl

EXAMPLE = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'examples', 'notebook')


class NotebookTest(unittest.TestCase):
    def test_it_runs(self):
        folder = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, folder)
        shutil.copy(EXAMPLE / 'make_records.py', folder)
        notebook = nbformat.read(EXAMPLE / 'what-is-due.ipynb', as_version=4)
        self.assertFalse([cell for cell in notebook.cells if cell.get('outputs')])
        with mock.patch.dict(os.environ, HOME=str(folder), TMPDIR=str(folder)):
            nbclient.NotebookClient(notebook, resources={'metadata': {'path': str(folder)}}).execute()

        outputs = [output for cell in notebook.cells for output in cell.get('outputs', ())]
        self.assertEqual([output.text for output in outputs if output.output_type == 'stream'], [])
        self.assertEqual(sum('image/png' in output.data for output in outputs), 1)
        # The list, its DataFrame, and one for each subject.
        self.assertEqual(sum('<table' in output.data.get('text/html', '') for output in outputs), 7)

        rows = list(openpyxl.load_workbook(folder / 'due.xlsx').active.values)
        self.assertEqual({row[2] for row in rows[1:]}, {'concern', 'incident', 'dispute', 'meeting', 'fund'})
        # The conference is due 15 working days after the strategy discussion on 3 November.
        self.assertIn(('overdue', 'k-17', datetime.datetime(2026, 11, 24)), [(row[0], row[1], row[5]) for row in rows])


if __name__ == '__main__':
    unittest.main()
