# SPDX-License-Identifier: LGPL-2.1-or-later
"""Ledgers as finance sends them: odd spellings, totals, workbooks, moved rows and credits."""
import datetime
import io
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

import openpyxl
import safeguard
import xlwt
from views import AREA, NOW

HEADINGS = 'Posting date', 'Journal', 'Account code', 'Details', 'Amount'
STAFFING, WEBSITE = ({'type': 'spent', 'heading': heading} for heading in ('staffing', 'communications'))
MAPPING = {
    'safeguard-mapping': 1, 'source': 'ledger', 'money-in': 'negative', 'date-format': 'DD/MM/YYYY',
    'columns': dict(zip(('date', 'reference', 'code', 'description', 'amount'), HEADINGS)),
    'identity': ['date', 'reference', 'code'],
    'rules': [{'when': {'description': {'begins': 'Memo'}}, 'then': 'leave-out'},
              {'when': {'code': 1000}, 'then': STAFFING}, {'when': {'code': 4300}, 'then': WEBSITE}]}
HOSTING = '08/05/2026', 'J41', 4300, 'Web hosting', 120
PAY = '27/05/2026', 'J42', 1000, 'Salaries May', 9100
SPENT = {'staffing': 9100, 'communications': 120}
LEDGER = [HEADINGS, (datetime.date(2026, 5, 8), *HOSTING[1:]), (datetime.datetime(2026, 5, 27, 9, 30), *PAY[1:])]


def export(*rows, headings=HEADINGS):
    return ''.join(','.join(map(str, row)) + '\n' for row in (headings, *rows)).encode()


def workbook(**sheets):
    book, file = openpyxl.Workbook(), io.BytesIO()
    book.remove(book.active)
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        for row in rows:
            sheet.append(row)
    book.save(file)
    return file.getvalue()


def list_warnings(file):
    """The codes of the import's warnings, which Python gives only as messages."""
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, 'mapping.json').write_text(json.dumps(MAPPING))
        pathlib.Path(folder, 'fund.json').write_text(AREA.create('fund').to_json())
        pathlib.Path(folder, 'ledger.csv').write_bytes(file)
        done = subprocess.run([os.environ['SAFEGUARD'], 'fund', 'import', '--fund', 'fund.json', '--json', '--mapping',
                               'mapping.json', 'ledger.csv'],
                              cwd=folder, capture_output=True, check=True)
    return [warning['code'] for warning in json.loads(done.stdout)['warnings']]


class Case(unittest.TestCase):
    def setUp(self):
        self.record = AREA.create('fund')

    def take(self, file, **changes):
        return self.record.import_extract({**MAPPING, **changes}, file)

    def reject(self, file, **changes):
        with self.assertRaises(safeguard.Error) as caught:
            self.take(file, **changes)
        return caught.exception

    def spent(self):
        return {line.heading: line.pence / 100 for line in self.record.evaluate(NOW).fund.expenditure}


class Spellings(Case):
    def test_an_apostrophe_before_a_description(self):
        self.take(export(HOSTING, (*PAY[:3], "'Salaries May", 9100)),
                  rules=[{'when': {'description': {'begins': 'Salaries'}}, 'then': STAFFING}, {'then': WEBSITE}])
        self.assertEqual(self.spent(), SPENT)

    def test_each_spelling_is_the_same_row(self):
        for spell in ("'{}".format, lambda cell: f'{cell}.0' if cell in (1000, 4300) else cell):
            self.setUp()
            self.take(export(*([spell(cell) for cell in row] for row in (HOSTING, PAY))))
            self.assertEqual((self.spent(), self.take(export(HOSTING, PAY)).repeated), (SPENT, 2))

    def test_a_rule_with_the_odd_spelling_keeps_its_rows(self):
        for code in "'1000", '1000.0':
            self.setUp()
            self.take(export((*HOSTING[:2], 1000, *HOSTING[3:]), (*PAY[:2], code, *PAY[3:])),
                      rules=[{'when': {'code': 1000}, 'then': WEBSITE}, {'when': {'code': code}, 'then': STAFFING}])
            self.assertEqual(self.spent(), SPENT)

    def test_a_rule_with_the_odd_spelling_matches_a_clean_file(self):
        for code in "'1000", '1000.0':
            self.setUp()
            self.take(workbook(Ledger=LEDGER), rules=[{'when': {'code': code}, 'then': STAFFING}, {'then': WEBSITE}])
            self.assertEqual(self.spent(), SPENT)

    def test_a_real_decimal_is_another_code(self):
        self.assertEqual(self.reject(export((*PAY[:2], '1000.10', *PAY[3:]))).code, 'row-without-rule')

    def test_a_file_that_version_1_9_imported(self):
        self.record = AREA.load((pathlib.Path(__file__).parent / 'apostrophes-1.9.json').read_text())
        done = self.take(export(*((row[0], *(f"'{cell}" for cell in row[1:4]), row[4]) for row in (HOSTING, PAY))))
        self.assertEqual((done.added, done.repeated, done.warnings), ([], 2, []))


class Totals(Case):
    def test_a_total_is_left_out(self):
        memo = '28/05/2026', 'J43', 1000, 'Memo only', 5
        for last in ([('', '', '', '', '9220.00')], [('Total', '', '', '', 9220)],
                     [('', '', 'Grand total', 'May', 9220)],
                     [memo, ('', '', '', '', 9225)], [('', '', '', '', 9220), ('', '', '', 'Memo: end of report', '')]):
            with self.subTest(last):
                self.setUp()
                done = self.take(export(HOSTING, PAY, *last))
                self.assertEqual((self.spent(), done.left_out, len(done.warnings)), (SPENT, len(last), 1))

    def test_the_import_says_so(self):
        self.assertEqual(list_warnings(export(HOSTING, PAY, ('', '', '', '', 9220))), ['import-total-left-out'])

    def test_a_rule_comes_first(self):
        done = self.take(export(HOSTING, PAY, ('', '', '', 'Memo: total', 1)))
        self.assertEqual((done.left_out, done.warnings), (1, []))

    def test_a_wrong_total_gives_both_figures(self):
        error = self.reject(export(HOSTING, PAY, ('', '', '', '', 9300)))
        self.assertEqual(error.code, 'impossible-date')
        self.assertRegex(error.message, '£9,300.*£9,220')

    def test_a_payment_with_no_date_is_not_a_total(self):
        for rows in ([HOSTING, ('', 'J42', '', '', 120)], [HOSTING, ('', '', 4300, '', 120)],
                     [HOSTING, ('', '', '', '', 120), PAY]):
            self.assertEqual(self.reject(export(*rows)).code, 'impossible-date')

    def test_debit_and_credit_columns(self):
        columns = {'date': 'Date', 'reference': 'Journal', 'code': 'Code', 'debit': 'Dr', 'credit': 'Cr'}
        rows = ('08/05/2026', 'J1', 1000, 500, ''), ('09/05/2026', 'J2', 1000, '', 20)
        changes = {'columns': columns, 'money-in': None, 'rules': MAPPING['rules'][1:]}
        for total in (500, 20), (480, ''):
            self.take(export(*rows, ('', '', '', *total), headings=columns.values()), **changes)
        self.assertEqual(self.spent(), {'staffing': 480})
        self.assertRegex(self.reject(export(*rows, ('', '', '', 500, 30), headings=columns.values()),
                                     **changes).message, '£30.*£20')


class Workbooks(Case):
    def test_it_has_the_same_rows_as_the_csv_file(self):
        self.take(workbook(Notes=[['Prepared by finance']], May=[['Ledger for May'], [], *LEDGER, [None] * 4 + [9220]]))
        self.assertEqual((self.spent(), self.take(export(HOSTING, PAY)).repeated), (SPENT, 2))

    def test_dates_fit_any_format(self):
        for spelling in 'MM/DD/YYYY', 'D MMM YY', 'YYYYMMDD':
            self.setUp()
            self.take(workbook(May=LEDGER), **{'date-format': spelling})
            self.assertEqual([str(event.at)[:10] for event in self.record.events], ['2026-05-08', '2026-05-27'])

    def test_amounts_are_exact(self):
        self.take(workbook(May=[HEADINGS, (*PAY[:4], 9279.139999999998)]))
        self.assertEqual(self.spent(), {'staffing': 9279.14})
        error = self.reject(workbook(May=[['Title'], [], HEADINGS, (*HOSTING[:4], 10.005)]))
        self.assertEqual((error.code, error.details['issues'][0]['at']['line']), ('not-pence', 4))

    def test_a_line_break_in_a_cell_does_not_move_later_rows(self):
        rows = (*HOSTING[:3], 'Web\nhosting\nMay', 120), ('38/05/2026', *PAY[1:])
        self.assertEqual(self.reject(workbook(Ledger=[HEADINGS, *rows])).line, 3)

    def test_several_sheets(self):
        file = workbook(April=LEDGER[:2], Notes=[['None']], May=LEDGER)
        self.assertRegex(self.reject(file).message, "'April' and 'May'")
        self.assertRegex(self.reject(file, sheet='June').message, "'April', 'Notes' and 'May'")
        self.take(file, sheet='may')
        self.assertEqual(self.spent(), SPENT)

    def test_an_old_workbook(self):
        book, file = xlwt.Workbook(), io.BytesIO()
        sheet = book.add_sheet('May')
        for number, row in enumerate(LEDGER):
            for column, cell in enumerate(row):
                shown = 'DD/MM/YYYY' if number and not column else 'General'
                sheet.write(number, column, cell, xlwt.easyxf(num_format_str=shown))
        book.save(file)
        self.take(file.getvalue())
        self.assertEqual(self.spent(), SPENT)

    def test_unusable_workbooks(self):
        self.assertEqual(self.reject(workbook(Notes=[['None']], May=[HEADINGS[:4]])).code, 'unknown-column')
        self.assertIn('formula', self.reject(workbook(May=[*LEDGER, [None] * 4 + ['=SUM(E2:E3)']])).remedy)
        self.assertEqual(self.reject(workbook(May=LEDGER)[:900]).code, 'malformed-text')


class MovedRows(Case):
    def test_a_row_whose_old_date_is_outside_the_extract(self):
        for old, new, warns in (('29/05', '28/05', True), ('29/05', '23/05', True), ('29/05', '22/05', False),
                                ('02/05', '08/05', True)):
            with self.subTest(old=old, new=new):
                self.setUp()
                self.take(export(HOSTING, (old + '/2026', *PAY[1:])))
                self.take(export(HOSTING, (new + '/2026', *PAY[1:])))
                codes = [finding.code for finding in self.record.evaluate(NOW).findings]
                self.assertEqual(('row-may-be-replaced' in codes, self.spent()['staffing']), (warns, 18_200))

    def test_exports_with_no_changed_row_are_quiet(self):
        days = [datetime.date(2026, 4, 1) + datetime.timedelta(n) for n in range(63)]
        rows = [(n, (f'{day:%d/%m/%Y}', f'J{n}', 4300, 'Room', 50)) for n, day in enumerate(days) if n % 2]
        rows += [(n, (f'{day:%d/%m/%Y}', 'SO 17', 1000, 'Standing order', 75)) for n,
                 day in enumerate(days) if n % 7 == 0]
        for step, length in (31, 31), (7, 7), (7, 21):
            self.setUp()
            for first in range(0, 63, step):
                self.assertEqual(self.take(export(*(row for n, row in rows if first <= n < first + length))).warnings,
                                 [])
            self.assertEqual(self.spent(), {'staffing': 9 * 75, 'communications': 31 * 50})

    def test_a_description_is_not_a_reference(self):
        for day in '29/05/2026', '02/06/2026':
            self.assertEqual(self.take(export((day, *HOSTING[1:])), identity=['date', 'description']).warnings, [])
        self.assertEqual(self.spent(), {'communications': 240})


class Credits(Case):
    FILE = export(PAY, (*HOSTING[:4], -20), ('09/05/2026', 'J43', 4300, 'Refund', -30))

    def test_the_advice_for_refunds_works(self):
        self.assertRegex(self.reject(self.FILE).remedy, "rule 3 .*'money: in'")
        self.take(self.FILE, rules=[*MAPPING['rules'][:2], {'when': {'code': 4300, 'money': 'in'}, 'then': WEBSITE},
                                    MAPPING['rules'][2]])
        self.assertEqual(self.spent(), {'staffing': 9100, 'communications': -50})

    def test_the_advice_for_signs_works(self):
        file = export((*HOSTING[:4], -120), (*PAY[:4], -9100))
        self.assertIn("'money-in: positive'", self.reject(file).remedy)
        self.take(file, **{'money-in': 'positive'})
        self.assertEqual(self.spent(), SPENT)


if __name__ == '__main__':
    unittest.main()
