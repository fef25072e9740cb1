# SPDX-License-Identifier: LGPL-2.1-or-later
"""An import asks before it takes a row that may not be what it seems. Amounts here are in pounds."""
import io
import json
import os
import pathlib
import re
import subprocess
import tempfile
import unittest
import zipfile

import openpyxl
import safeguard
import xlwt
import yaml
from test_ledger_files import HEADINGS, HOSTING, MAPPING, PAY, SPENT, STAFFING, WEBSITE, Case, export, workbook
from views import NOW

OTHER = {'type': 'spent', 'heading': 'other'}
RULES = [*MAPPING['rules'], {'when': {'code': 9100}, 'then': {'type': 'received', 'from': 'police'}}, {'then': OTHER}]
FOSTERING, INCOME = ('12/05/2026', 'J7', 1000, 'Fostering', 84_000), ('13/05/2026', 'J8', 9100, 'Grant', -900)
FILTERED = [HEADINGS, HOSTING, FOSTERING, INCOME, PAY]
LEAVE_OUT = {'hidden': 'leave-out'}


# Each writer hides the rows with these numbers, and shows codes with four digits.
def write_xlsx(rows, hidden=(), hides_sheet=False):
    book, file = openpyxl.load_workbook(io.BytesIO(workbook(Notes=[['None']], May=rows))), io.BytesIO()
    for number in range(1, len(rows) + 1):
        book['May'].row_dimensions[number].hidden = number in hidden
        book['May'].cell(number, 3).number_format = '0000'
    book['May'].sheet_state = 'hidden' if hides_sheet else 'visible'
    book.save(file)
    return file.getvalue()


def write_xls(rows, hidden=(), hides_sheet=False):
    book, file = xlwt.Workbook(), io.BytesIO()
    book.add_sheet('Notes').write(0, 0, 'None')
    sheet = book.add_sheet('May')
    for number, row in enumerate(rows):
        sheet.row(number).hidden = number + 1 in hidden
        for column, cell in enumerate(row):
            sheet.write(number, column, cell, xlwt.easyxf(num_format_str='0000' if column == 2 else 'General'))
    sheet.visibility = int(hides_sheet)
    book.save(file)
    return file.getvalue()


def write_ods(rows, hidden=(), hides_sheet=False):
    def cell(column, value):
        number = '' if isinstance(value, str) else f' office:value-type="float" office:value="{value}"'
        shown = f'{value:04}' if number and column == 2 else value
        return f'<table:table-cell{number}><text:p>{shown}</text:p></table:table-cell>'

    body = ''.join(f'<table:table-row table:visibility="{"filter" if number in hidden else "visible"}">'
                   + ''.join(cell(*one) for one in enumerate(row)) + '</table:table-row>' for number,
                   row in enumerate(rows, 1))
    file = io.BytesIO()
    with zipfile.ZipFile(file, 'w') as archive:
        archive.writestr('mimetype', 'application/vnd.oasis.opendocument.spreadsheet')
        archive.writestr('content.xml', (
            '<office:document-content><office:automatic-styles><style:style style:name="ta1">'
            f'<style:table-properties table:display="{"false" if hides_sheet else "true"}"/></style:style>'
            '</office:automatic-styles><office:body><office:spreadsheet>'
            '<table:table table:name="May" table:style-name="ta1">'
            f'{body}</table:table></office:spreadsheet></office:body></office:document-content>'))
    return file.getvalue()


WRITERS = write_xlsx, write_xls, write_ods


class Import(Case):
    def warn(self, file, **changes):
        """Imports the file, and returns each warning's arguments by its code."""
        mapping = {**MAPPING, 'rules': RULES, **changes}
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, 'mapping.json').write_text(json.dumps(mapping))
            pathlib.Path(folder, 'fund.json').write_text(self.record.to_json())
            pathlib.Path(folder, 'ledger').write_bytes(file)
            done = subprocess.run([os.environ['SAFEGUARD'], 'fund', 'import', '--fund', 'fund.json', '--json',
                                   '--mapping',
                                   'mapping.json', 'ledger'], cwd=folder, capture_output=True)
        self.done = self.record.import_extract(mapping, file)
        return {warning['code']: warning['args'] for warning in json.loads(done.stdout)['warnings']}

    def ask(self, file, **changes):
        """Imports the file. Returns the lines that its error offers for the mapping, or {} if it has no doubt."""
        before = self.record.to_json()
        try:
            self.done = self.take(file, **{'rules': RULES, **changes})
        except safeguard.Error as error:
            self.assertEqual((error.code, self.record.to_json()), ('wrong-value', before))
            lines = re.findall(r"'((?:accept|leave-out): \[.*?\])'", error.remedy)
            self.assertTrue(lines, error.remedy)
            return yaml.safe_load('\n'.join(lines))
        return {}

    def doubts(self, file, **changes):
        return [name.split('/')[0] for name in self.ask(file, **changes).get('accept', [])]


class Answers(Import):
    TOTAL = '31/05/2026', 'J43', 1000, 'Staffing total', 9_220
    JUNE = ('10/06/2026', 'J44', 4300, 'Web', 5), ('27/06/2026', 'J45', 1000, 'Salaries', 9_100)

    def test_each_line_gives_its_own_total(self):
        for key, pounds in ('leave-out', 9_220), ('accept', 18_440):
            self.setUp()
            file = export(HOSTING, PAY, self.TOTAL)
            lines = self.ask(file)
            self.assertEqual(lines[key], ['total/2026-05-31/9220.00'])
            for _ in range(2):
                self.assertEqual((self.warn(file, **{key: lines[key]}), sum(self.spent().values())), ({}, pounds))

    def test_an_answer_does_not_hide_next_months_doubt(self):
        june = export(*self.JUNE, ('30/06/2026', 'J46', 1000, 'Staffing total', 9_105))
        for key in 'accept', 'leave-out':
            self.assertEqual(self.ask(june, **{key: ['total/2026-05-31/9220.00']})[key],
                             ['total/2026-05-31/9220.00', 'total/2026-06-30/9105.00'])

    def test_an_answer_leaves_out_only_the_doubtful_row(self):
        rows = HOSTING, PAY, self.TOTAL, ('31/05/2026', 'J50', 4300, 'Conference', 9_220)
        self.assertEqual(self.ask(export(*rows), **{'leave-out': ['total/2026-05-31/9220.00']}), {})
        self.assertEqual(self.spent(), {'staffing': 9_100, 'communications': 9_340})

    def test_a_stored_row_does_not_stop_an_import(self):
        self.ask(export(HOSTING, PAY, self.TOTAL), accept=['total/2026-05-31/9220.00'])
        total, file = self.done.added[-1], export(HOSTING, PAY, self.TOTAL, *self.JUNE)
        self.assertEqual(self.warn(file)['import-stored-row-in-doubt']['doubt'], 'total')
        self.record.retract(total, 'It is a total')
        self.assertEqual((list(self.warn(file)), sum(self.spent().values())), (['import-row-retracted'], 18_325))

    def test_a_file_of_events_takes_nothing(self):
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, 'mapping.json').write_text(json.dumps(MAPPING))
            pathlib.Path(folder, 'fund.jsonl').touch()
            command = 'fund import --area rutland --mapping mapping.json --append fund.jsonl --model --json -'.split()
            done = subprocess.run([os.environ['SAFEGUARD'], *command], cwd=folder, capture_output=True,
                                  input=export(HOSTING, PAY, self.TOTAL, ('01/06/2026', 'J50', 7777, 'Other', 1)))
            self.assertEqual((done.returncode, pathlib.Path(folder, 'fund.jsonl').read_text()), (1, ''))
        self.assertEqual([issue['at']['line'] for issue in json.loads(done.stdout)['issues']], [4, 5])

    def test_a_row_that_is_struck_out(self):
        for cells in 'A3', 'E3', 'A3 B3 C3 D3 E3':
            self.setUp()
            book = openpyxl.load_workbook(io.BytesIO(workbook(May=[HEADINGS, HOSTING, FOSTERING, PAY])))
            for cell in cells.split():
                book['May'][cell].font = openpyxl.styles.Font(strike=True)
            book.save(file := io.BytesIO())
            names = self.ask(file.getvalue())['leave-out']
            self.assertEqual(names, ['struck-out/2026-05-12/84000.00'])
            self.assertEqual((self.ask(file.getvalue(), **{'leave-out': names}), self.spent()), ({}, SPENT))

    def test_a_point_that_may_separate_thousands(self):
        for hosting, pay, doubts in (('120', '9.100', ['point']), ('1.200', '9.100', ['point'] * 2),
                                     ('120.000', '9100.000', []), ('120.50', '9.100', [])):
            self.setUp()
            self.assertEqual(self.doubts(export((*HOSTING[:4], hosting), (*PAY[:4], pay))), doubts)


class Hidden(Import):
    def test_rows_are_asked_about(self):
        for write in WRITERS:
            with self.subTest(write.__name__):
                self.setUp()
                self.assertEqual(self.ask(write(FILTERED, (3, 4)))['accept'],
                                 ['hidden/2026-05-12/84000.00', 'hidden/2026-05-13/900.00'])
                self.assertIn('hidden: leave-out', self.reject(write(FILTERED, (3, 4)), rules=RULES).remedy)
                self.assertEqual(self.warn(write(FILTERED, (3, 4)), hidden='read'), {})
                self.assertEqual(self.spent()['staffing'], 93_100)
                self.assertEqual((self.warn(export(*FILTERED[1:])), self.done.repeated), ({}, 4))

    def test_rows_can_be_left_out(self):
        warnings = self.warn(write_xlsx(FILTERED, (3, 4)), **LEAVE_OUT)
        self.assertEqual((list(warnings), self.done.left_out, self.spent()),
                         (['import-hidden-rows-left-out'], 2, SPENT))
        self.assertEqual(warnings['import-hidden-rows-left-out']['out'], '£84,000')

    def test_a_row_that_is_left_out_is_not_missing(self):
        self.warn(export(*FILTERED[1:]))
        warnings = self.warn(write_xlsx([*FILTERED, ('14/05/2026', 'J9', *FOSTERING[2:])], (3,)), **LEAVE_OUT)
        self.assertEqual(list(warnings), ['import-hidden-rows-still-count'])

    def test_a_hidden_twin_does_not_take_the_entry_of_a_row_that_is_shown(self):
        for _ in range(2):
            self.warn(write_xlsx([HEADINGS, PAY, PAY, HOSTING], (2,)), **LEAVE_OUT)
        self.assertEqual(self.spent(), SPENT)

    def test_a_hidden_row_that_is_rejected_names_the_key(self):
        file = write_xlsx([HEADINGS, HOSTING, ('soon', 'J7', 7777, 'Other', 5), PAY], (3,))
        self.assertIn('hidden: leave-out', self.reject(file).remedy)
        self.take(file, **LEAVE_OUT)
        self.assertEqual(self.spent(), SPENT)

    def test_a_total_of_all_rows_or_of_those_shown(self):
        for total in 9_220, 92_320:
            self.setUp()
            self.assertIn('import-total-left-out',
                          self.warn(write_xlsx([*FILTERED, [None] * 4 + [total]], (3, 4)), **LEAVE_OUT))
        self.assertIn('hidden: leave-out',
                      self.reject(write_xlsx([*FILTERED, [None] * 4 + [9_220]], (3, 4)), rules=RULES).remedy)

    def test_a_hidden_sheet(self):
        for write in WRITERS:
            with self.subTest(write.__name__):
                file = write([HEADINGS, HOSTING], hides_sheet=True)
                self.assertIn("'May'", self.reject(file).message)
                self.assertEqual(self.warn(file, sheet='May'), {})
                self.assertEqual(self.warn(file, hidden='read'), {})
                self.assertIn("'May'", self.reject(file, **LEAVE_OUT).message)

    def test_a_hidden_sheet_can_be_left_out(self):
        book, file = openpyxl.load_workbook(io.BytesIO(workbook(May=[HEADINGS, HOSTING, PAY],
                                                                All=FILTERED))), io.BytesIO()
        book['All'].sheet_state = 'hidden'
        book.save(file)
        self.assertEqual(self.warn(file.getvalue(), **LEAVE_OUT), {'import-hidden-sheet-left-out': {'sheets': "'All'"}})
        self.assertEqual(self.spent(), SPENT)

    def test_another_value_is_rejected(self):
        self.assertEqual(self.reject(export(HOSTING), hidden='skip').code, 'wrong-value')


class Misread(Import):
    def test_a_skipped_sheet_with_most_of_the_columns(self):
        renamed = (*HEADINGS[:4], 'Value')
        file = workbook(June=[renamed, PAY], May=[HEADINGS, HOSTING], Empty=[renamed],
                        Codes=[HEADINGS[2:4], (1000, 'Pay')])
        self.assertEqual(self.warn(file), {'import-sheet-skipped': {'sheets': "'June'"}})
        self.assertEqual(self.warn(file, sheet='May'), {})

    def test_a_code_that_is_shown_with_zeros(self):
        rows, begins = [HEADINGS, HOSTING, (*PAY[:2], 110, *PAY[3:])], {'when': {'code': {'begins': '01'}},
                                                                        'then': STAFFING}
        for write in WRITERS:
            with self.subTest(write.__name__):
                self.assertIn('rule 2', self.reject(write(rows), rules=[RULES[2], begins, RULES[-1]]).remedy)
        self.assertEqual(self.warn(write_xlsx(rows),
                                   rules=[{'when': {'code': '0110'}, 'then': STAFFING}, RULES[-1]]), {})
        self.assertEqual(self.warn(write_xlsx(rows),
                                   rules=[{'when': {'code': 110}, 'then': WEBSITE}, begins, RULES[-1]]), {})
        self.assertIn('Rule 2', self.reject(write_xlsx(rows), rules=[RULES[2], begins], source='new').remedy)

    def test_a_total_with_a_date(self):
        for code, pounds, asks in ('', 9_220, True), ('Total', 9_220, True), ('', 9_221, False), (4300, 9_220, False):
            self.setUp()
            self.assertEqual(self.doubts(export(HOSTING, PAY, ('31/05/2026', '', code, 'May', pounds))),
                             ['total'] * asks)
            self.assertEqual(sum(self.spent().values()), 0 if asks else 9_220 + pounds)

    def test_two_equal_receipts_in_a_bank_statement_are_not_a_total(self):
        headings = 'Date', 'Details', 'Out', 'In'
        bank = {'columns': dict(zip(('date', 'description', 'debit', 'credit'), headings)),
                'identity': None, 'money-in': None,
                'rules': [{'when': {'description': 'Share'}, 'then': RULES[-2]['then']}, {'then': OTHER}]}
        rows = ('01/05/2026', 'Share', '', 500), ('08/05/2026', 'Room', 120, ''), ('09/05/2026', 'Food', 30, '')
        for last, asks in (('Share', '', 500), False), (('May', 150, ''), True):
            self.setUp()
            self.assertEqual(self.doubts(export(*rows, ('31/05/2026', *last), headings=headings), **bank),
                             ['total'] * asks)

    def test_a_balance_that_is_taken_as_spending(self):
        for code, details, asks in (('', 'Balance brought forward', True), ('', 'Bal B/F', True), ('', 'B/fwd', True),
                                    (1000, 'Opening balance', True), (9100, 'Balance brought forward', False),
                                    ('', 'Memo: balance b/f', False),
                                    (4300, 'Conference brought forward to May', False),
                                    (4300, 'Balance of invoice 7', False)):
            with self.subTest(details, code=code):
                self.setUp()
                row = '01/05/2026', 'J1', code, details, -5_000 if code == 9100 else 5_000
                self.assertEqual(self.doubts(export(row, HOSTING, PAY)), ['balance'] * asks)

    def test_a_balance_that_is_taken_as_income(self):
        opening = '01/05/2026', 'J1', 9100, 'Balance b/f', -5_000
        closing = '31/05/2026', 'J9', 9100, 'Balance c/f', -80
        self.assertEqual(self.warn(export(opening, HOSTING)), {})
        self.assertEqual(self.ask(export(opening, HOSTING, closing))['accept'], ['balance/2026-05-31/80.00'])
        self.assertEqual(self.doubts(export(('01/06/2026', 'J2', *opening[2:]))), ['balance'])
        self.assertEqual(self.record.evaluate(NOW).fund.income_total, 5_000_00)

    def test_a_closing_balance_or_subtotal_among_the_rows(self):
        for details, pounds, codes in (('Closing balance', 9_220, ['balance']),
                                       ('Balance', 9_220, ['balance']), ('Balance', 300, []),
                                       ('Staffing total', 9_220, ['total']),
                                       ('Total Office Supplies', 300, []), ('Closing balance of invoice 7', 300, [])):
            with self.subTest(details, pounds=pounds):
                self.setUp()
                rows = HOSTING, PAY, ('28/05/2026', 'J43', 1000, details, pounds), ('29/05/2026', 'J44', 4300, 'Web', 5)
                self.assertEqual(self.doubts(export(*rows)), codes)
                self.assertEqual(sum(self.spent().values()), 0 if codes else 9_225 + pounds)

    def test_a_unit_that_is_not_converted(self):
        for heading, asks in (('Amount (£000)', True), ('£m', True), ('Pence', True), ('Amount EUR', True),
                              ('Amount (£)', False), ('GBP value of EUR', False)):
            self.setUp()
            headings, columns = (*HEADINGS[:4], heading), {**MAPPING['columns'], 'amount': heading}
            lines = self.ask(export(HOSTING, PAY, headings=headings), columns=columns)
            self.assertEqual(lines, {'accept': ['unit/2026-05-08/2026-05-27']} if asks else {})
            self.assertEqual(self.ask(export(HOSTING, PAY, headings=headings), columns=columns, **lines), {})
            if asks:
                later = export(PAY, ('01/06/2026', *HOSTING[1:]), headings=headings)
                self.assertEqual(self.ask(later, columns=columns, **lines)['accept'][1:],
                                 ['unit/2026-06-01/2026-06-01'])
            self.assertEqual(self.spent(), SPENT)

    def test_a_code_that_is_shown_with_decimals(self):
        book = openpyxl.load_workbook(io.BytesIO(workbook(May=[HEADINGS, (*PAY[:2], 1000.1, *PAY[3:])])))
        file = io.BytesIO()
        book['May']['C2'].number_format = '0.00'
        book.save(file)
        rules = [{'when': {'code': '1000.10'}, 'then': STAFFING}, RULES[-1]]
        self.assertIn('rule 1', self.reject(file.getvalue(), rules=rules).remedy)

    def test_other_words_for_a_balance(self):
        balances = ('Bal. b/d', 'Prior year b/f', 'Amount brought forward', 'Funds brought forward',
                    'Carry forward from 2025-26', '2025/26 brought forward', 'Surplus 2025-26 c/f')
        for details in *balances, 'Hotel with b/f', 'Course 2026 brought forward':
            self.setUp()
            doubts = self.doubts(export(('01/05/2026', 'J1', '', details, 5_000), HOSTING, PAY))
            self.assertEqual(doubts, ['balance'] * (details in balances), details)


class Divided(Import):
    def divide(self, *parts):
        self.setUp()
        self.warn(export(HOSTING, ('15/05/2026', 'K8', 4300, 'Invoice', 3_000), PAY))
        return self.warn(export(HOSTING,
                                *(('15/05/2026', reference, code, 'Invoice', pounds) for reference, code,
                                  pounds in parts), PAY))

    def count_warnings(self):
        return [finding.code for finding in self.record.evaluate(NOW).findings].count('row-may-be-replaced')

    def test_the_import_and_the_paper_warn_once(self):
        for parts in ((('K8', 1000, 2_200), ('K8', 4900, 800)), (('K8', 4300, 2_200), ('K8', 4900, 800)),
                      (('K8', 1000, 3_500), ('K8', 4900, 100), ('K8', 4901, -600))):
            old = self.divide(*parts)['row-may-be-replaced']['replaced']
            self.assertEqual([event.get('may-replace') for event in json.loads(self.record.to_json())['events'][3:]],
                             [old] * len(parts))
            self.assertEqual(self.count_warnings(), 1)
            self.assertIn('Up to £3,000 may be counted twice', self.record.document('fund-statement', 'html').decode())
            self.record.retract(old, 'It was divided')
            self.assertEqual((self.count_warnings(), sum(self.spent().values())), (0, 12_220))

    def test_other_rows_replace_nothing(self):
        for parts in (('K8', 1000, 2_200), ('K9', 4900, 800)), (('K8', 1000, 2_200), ('K8', 4900, 700)):
            self.assertEqual(list(self.divide(*parts)), ['row-missing'])
        self.assertEqual(self.divide(('K8', 4300, 3_000), ('K8', 1000, 2_200), ('K8', 4900, 800)), {})


if __name__ == '__main__':
    unittest.main()
