# SPDX-License-Identifier: LGPL-2.1-or-later
"""Requests with files: inputs, responses, tables, the yearly report, progress and cancelling."""
import csv
import datetime
import io
import json
import math
import os
import pathlib
import threading
import unittest

from gi.repository import Gio, GLib
from recording import Safeguard

ROOT = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
OFFICE = ROOT / 'tests' / 'door' / 'office'
CENSUS = ROOT / 'examples' / 'files' / 'census.xml'
YEAR = json.dumps({'safeguard-request': 1, 'verb': 'year', 'on': '2025-12-31'})
CASELOAD = json.dumps({'safeguard-request': 1, 'verb': 'caseload'})
DOOR = Safeguard.Door(Safeguard.Catalogue())


def file(path):
    return Gio.File.new_for_path(str(path))


def written(write):
    stream = Gio.MemoryOutputStream.new_resizable()
    write(stream)
    stream.close()
    return stream.steal_as_bytes().get_data()


def wait(start):
    """Calls `start` with a callback, and returns the result that the callback gets."""
    results = []
    start(lambda _source, result: results.append(result))
    while not results:
        GLib.MainContext.default().iteration(True)
    return results[0]


class AskTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.response = DOOR.ask(YEAR, [Safeguard.Input.new_for_path(OFFICE)])

    def assert_cancelled(self, call):
        with self.assertRaises(GLib.Error) as raised:
            call()
        self.assertTrue(raised.exception.matches(Gio.io_error_quark(), Gio.IOErrorEnum.CANCELLED))

    def test_every_kind_of_input(self):
        inputs = [Safeguard.Input.new_for_path(CENSUS), Safeguard.Input.new_for_file(file(CENSUS)),
                  Safeguard.Input.new_for_stream(file(CENSUS).read(), 'census.xml'),
                  Safeguard.Input.new_for_bytes(CENSUS.read_bytes(), 'census.xml')]
        self.assertEqual([(one.name, one.path) for one in inputs],
                         [('census.xml', str(CENSUS))] * 2 + [('census.xml', None)] * 2)
        for one in inputs:
            self.assertEqual(json.loads(DOOR.ask(CASELOAD, [one]).to_json())['children'], 10)
        self.assertRaises(TypeError, DOOR.ask, CASELOAD, [None, inputs[0]])

    def test_summary_and_json(self):
        text = self.response.to_json()
        self.assertEqual(self.response.summary.headline, json.loads(text)['summary']['headline'])
        self.assertEqual(written(self.response.write_json).decode(), text + '\n')

    def test_a_table(self):
        self.assertIn('late', self.response.table_ids)
        table = self.response.make_table('late')
        what, due, late = map(table.find_column, ('what', 'due', 'days_late'))
        self.assertEqual((table.id, table.n_rows, table.n_columns), ('late', 3, 8))
        self.assertEqual((table.get_column_id(due), table.get_column_heading(due), table.get_column_type(due)),
                         ('due', 'Due', Safeguard.ColumnType.DAY))
        self.assertTrue(table.is_detail_column(table.find_column('place')))
        self.assertEqual((table.dup_date(0, due), table.format_cell(0, due)),
                         (datetime.date(2025, 10, 31), '31 Oct 2025'))
        self.assertEqual((table.get_number(0, late), table.has_number(2, late)), (30 + 31, False))
        self.assertTrue(math.isnan(table.get_number(2, late)))
        self.assertEqual(table.get_text(1, what), '=1+1')
        self.assertEqual([row['Days late'] for row in csv.DictReader(io.StringIO(table.to_csv()))], ['61', '31', ''])
        self.assertIn(f'<caption>{table.title}</caption>', table.to_html())
        self.assertEqual(json.loads(table.to_json()), json.loads(self.response.to_json())['tables']['late'])
        self.assertEqual(table.to_workbook()[:2], b'PK')

    def test_a_document(self):
        page = next(name for name in self.response.document_names if name.endswith('.html'))
        self.assertTrue(self.response.is_document_private(page))
        self.assertIn(b'A01', self.response.make_document(page))
        self.assertEqual(written(lambda stream: self.response.write_document(page, stream)),
                         self.response.make_document(page))

    def test_progress_and_cancelling(self):
        inputs, steps, cancellable = [Safeguard.Input.new_for_path(CENSUS)], [], Gio.Cancellable()
        DOOR.ask(CASELOAD, inputs, progress=lambda done, total: steps.append((done, total)))
        self.assertEqual(steps[-1], (CENSUS.stat().st_size,) * 2)
        self.assert_cancelled(lambda: DOOR.ask(CASELOAD, inputs, cancellable, lambda *_: cancellable.cancel()))

    def test_async(self):
        inputs, steps, cancellable = [Safeguard.Input.new_for_file(file(CENSUS))], [], Gio.Cancellable()

        def progress(done, total):
            steps.append((done, total, threading.current_thread()))

        for start in (lambda callback: DOOR.ask_async(CASELOAD, inputs, None, progress, callback),
                      lambda callback: DOOR.ask_async(CASELOAD, inputs, progress=progress, callback=callback)):
            steps.clear()
            self.assertEqual(json.loads(DOOR.ask_finish(wait(start)).to_json())['children'], 10)
            self.assertEqual(steps[-1], (CENSUS.stat().st_size, CENSUS.stat().st_size, threading.main_thread()))
        cancellable.cancel()
        result = wait(lambda callback: DOOR.ask_async(CASELOAD, inputs, cancellable, callback=callback))
        self.assert_cancelled(lambda: DOOR.ask_finish(result))

    def test_a_year_and_a_caseload_in_the_background(self):
        year = wait(lambda callback: Safeguard.Year.read_async([file(OFFICE)], callback=callback))
        self.assertEqual(Safeguard.Year.read_finish(year).name, '2025-26')
        caseload = wait(lambda callback: Safeguard.Caseload.read_async([file(CENSUS)], callback=callback))
        self.assertEqual(Safeguard.Caseload.read_finish(caseload).n_children, 10)

    def test_paths(self):
        for given in ([str(CENSUS)], [CENSUS], str(CENSUS), CENSUS):
            self.assertEqual(json.loads(DOOR.ask(CASELOAD, given).to_json())['children'], 10)
            result = wait(lambda callback, given=given: Safeguard.Caseload.read_async(given, callback=callback))
            self.assertEqual(Safeguard.Caseload.read_finish(result).n_children, 10)
        for given in (str(OFFICE), OFFICE):
            report = Safeguard.Report.read(given, year='2025-26', on='2026-06-01')
            self.assertEqual(json.loads(report.to_json())['due'], '2026-09-30')

    def test_the_report(self):
        report = Safeguard.Report.read([OFFICE], year='2025-26', on='2026-06-01')
        answer = json.loads(report.to_json())
        self.assertEqual((answer['due'], answer['summary']['headline']), ('2026-09-30', report.summary.headline))
        self.assertEqual({name: json.loads(report.make_table(name).to_json()) for name in answer['tables']},
                         answer['tables'])
        self.assertEqual([name for name in report.table_ids if not name.startswith('public/')],
                         [*answer['tables'], 'about', 'contents', 'published', 'withheld', 'questions',
                          'wanted_totals', 'ignored_lines'])
        self.assertEqual([report.make_table(name).id for name in report.table_ids], list(report.table_ids))
        self.assertIn('2025-26', report.to_html())
        self.assertEqual(report.to_workbook()[:2], b'PK')
        self.assertIn(b'word/document.xml', report.to_docx())
        result = wait(lambda callback: Safeguard.Report.read_async(
            [file(OFFICE)], year='2025-26', on='2026-06-01', callback=callback))
        self.assertEqual(json.loads(Safeguard.Report.read_finish(result).to_json()), answer)


if __name__ == '__main__':
    unittest.main()
