# SPDX-License-Identifier: LGPL-2.1-or-later
"""Totals, balances, hidden rows and units in a year's ledgers and budgets. Amounts here are in pounds."""
import io
import json
import os
import pathlib
import subprocess
import tempfile
import unittest
import zipfile

import openpyxl
import xlwt
from test_money import COMMAND, pounds, rows

HEAD = 'Date,Description,Income,Spending\n'
# £50,000 comes in and £3,000 goes out.
BOOK = '01/04/2026,Council contribution,50000,\n14/05/2026,Room hire,,1000\n15/05/2026,Trainer,,2000\n'
JULY = '05/07/2026,Printing,,500\n'
OPENING = '01/04/2026,Balance b/f,8000,\n'
SPENT = 'Date,Description,Category,Amount\n'
PAY = '30/04/2026,April salaries,Staffing,12700\n29/05/2026,May salaries,Staffing,12700\n'
VENUE = '14/05/2026,Venue,Training,1300\n'


def year(files):
    with tempfile.TemporaryDirectory() as folder:
        for name, content in files.items():
            pathlib.Path(folder, name).write_bytes(content if isinstance(content, bytes) else content.encode())
        done = subprocess.run([COMMAND, 'year', '.', '--on', '2026-12-21', '--json'], cwd=folder, capture_output=True,
                              stdin=subprocess.DEVNULL)
    assert done.stdout, done.stderr
    return json.loads(done.stdout)


def newest_first(text):
    return ''.join(text.splitlines(keepends=True)[::-1])


def list_remarked_rows(answer):
    return sorted(remark['row'] for remark in answer['remarks'] if remark['row'] is not None and remark['row'] > 1)


class Case(unittest.TestCase):
    def check_certain(self, files, totals):
        answer = year(files)
        self.assertEqual((pounds(answer), answer['questions']), (totals, []))
        self.assertFalse(any(row.get('provisional') for row in rows(answer, 'fund')))
        return answer

    def check_asked(self, files, *totals):
        """The fund is provisional, with the first of @totals. Each answer to its one question gives one of them."""
        answer = year(files)
        self.assertEqual(pounds(answer), totals[0])
        self.assertEqual(len(answer['questions']), 1, answer['questions'])
        self.assertTrue(all(row['provisional'] for row in rows(answer, 'fund')))
        self.assertEqual(len(answer['questions'][0]['lines']), len(totals))
        for line, total in zip(answer['questions'][0]['lines'], totals):
            self.check_certain({**files, 'safeguard-year.txt': line + '\n'}, total)


class Totals(Case):
    def test_totals_that_add_up_are_left_out_and_listed(self):
        for name, text, left_out in (
                ('as Excel writes them', f'{PAY},,Staffing Total,25400\n{VENUE},,Training Total,1300\n'
                 ',,Grand Total,26700\n', [4, 6, 7]),
                ('dated', f'{PAY}29/05/2026,Total for staffing,,25400\n{VENUE}31/05/2026,Training total,,1300\n',
                 [4, 6]),
                ('above their rows', f',,Staffing Total,25400\n{PAY},,Training Total,1300\n{VENUE}', [2, 5]),
                ('after other rows', f'{VENUE}{PAY},,Staffing subtotal,25400\n', [5]),
                ('in the column of dates', f'{PAY}{VENUE}May total,,,26700\n', [5]),
                ('with no label', f'{PAY}{VENUE},,,26700\n', [5]),
                ('with a rounded penny', f'{PAY}{VENUE},,Cost centre total,26700.01\n', [5])):
            with self.subTest(name):
                answer = self.check_certain({'expenditure.csv': SPENT + text}, (0, 0, 26700))
                self.assertEqual(list_remarked_rows(answer), left_out)

    def test_totals_of_both_sides(self):
        for total in (',Quarter 1 total,50000,3000', ',,50000,3000', '30/06/2026,Total,50000,3000',
                      ',Income total,50000,\n,Spending total,,3000', ',Net total,47000,',
                      'Total,,50000,3000\nSurplus/(deficit),,47000,', ',Year to date,50000,3000',
                      ',Year to date spend,,3000', ',Cumulative income,50000,', ',Spend to date,,3000',
                      ',Cumulative costs to date,,3000', ',Spend YTD,,3000'):
            with self.subTest(total):
                self.check_certain({'fund.csv': HEAD + BOOK + total + '\n'}, (0, 50000, 3000))

    def test_payments_stay_payments(self):
        for label in ('Total Office Supplies', 'Venue invoice total', 'Balance of conference fee', 'C & F', 'Balance',
                      'Closing balance of training invoice', 'Interpreter (3 days in total)'):
            with self.subTest(label):
                self.check_certain({'fund.csv': f'{HEAD}{BOOK}16/05/2026,{label},,700\n'}, (0, 50000, 3700))
        first = 'Supplier,Date,Amount\nTotal Office Supplies,14/05/2026,700\nTotal Office Supplies,14/06/2026,700\n'
        self.check_certain({'expenditure.csv': first + 'Venue,15/06/2026,100\n'}, (0, 0, 1500))
        summary = 'Description,Amount\nStaffing total,38000\nTraining total,2000\nWebsite,700\n'
        self.check_certain({'expenditure.csv': summary}, (0, 0, 40700))

    def test_a_row_with_income_and_spending(self):
        for spent, total in ('1200', 4200), ('200.00 CR', 2800):
            self.check_certain({'fund.csv': f'{HEAD}{BOOK}16/05/2026,Conference,500,{spent}\n'}, (0, 50500, total))
        self.check_certain({'fund.csv': f'{HEAD}{BOOK}16/05/2026,Conference,500,1200\n,Total,50500,4200\n'},
                           (0, 50500, 4200))

    def test_the_totals_of_a_budget_are_listed(self):
        income, lines = 'Council,60000,60000\nPolice,9000,9000\n', 'Staffing,50000,38000\nTraining,4000,2000\n'
        for text, left_out in ((f'Income\n{income}Total income,69000,69000\nExpenditure\n{lines}'
                                'Total expenditure,54000,40000\nSurplus,15000,29000\n', [5, 9, 10]),
                               (f'Income,69000,69000\n{income}Expenditure,54000,40000\n{lines}', [2, 5])):
            answer = self.check_certain({'budget.csv': 'Item,Budget,Actual\n' + text}, (0, 69000, 40000))
            self.assertEqual(list_remarked_rows(answer), left_out)

    def test_a_total_in_doubt(self):
        counted, left_out = (0, 50000, 3700), (0, 50000, 3000)
        for row, totals in (('16/05/2026,Total,,700', (counted, left_out)),
                            (',Venue invoice total,,700', (counted, left_out)),
                            (',Total venue costs,,700', (left_out, counted)), (',,,700', (left_out, counted)),
                            (',Venue invoice total,,2000', ((0, 50000, 5000), left_out)),
                            (',Course fees total,3000,', ((0, 53000, 3000), left_out))):
            with self.subTest(row):
                self.check_asked({'fund.csv': HEAD + BOOK + row + '\n'}, *totals)

    def test_a_budget_line_that_sounds_like_a_sum(self):
        for label in 'Total Office Supplies', 'Balance of conference fee':
            text = f'Item,Budget,Actual\nExpenditure\nStaffing,50000,38000\n{label},900,700\nTraining,4000,2000\n'
            answer = year({'budget.csv': text})
            lines = next(question['lines'] for question in answer['questions'] if question['row'] == 4)
            self.assertEqual(pounds(answer), (0, 0, 40000))
            self.check_certain({'budget.csv': text, 'safeguard-year.txt': lines[1]}, (0, 0, 40700))


class Balances(Case):
    def test_a_page_that_is_carried_forward(self):
        for pair in ('30/06/2026,Balance c/f,,55000\n01/07/2026,Balance b/f,55000,\n',
                     '30/06/2026,Balance c/d,,55000\n01/07/2026,Balance b/d,55000,\n',
                     ',Balance c/f,,55000\n,Balance b/f,55000,\n', '01/07/2026,Opening balance,55000,\n',
                     '30/06/2026,Closing balance,55000,\n', '30/06/2026,Balance at 30 June,55000,\n',
                     '30/06/2026,Balance c/f,,55000\n,Total,58000,58000\n01/07/2026,Balance b/f,55000,\n'):
            for order in str, newest_first:
                with self.subTest(pair, order=order.__name__):
                    self.check_certain({'fund.csv': HEAD + order(OPENING + BOOK + pair + JULY)}, (8000, 50000, 3500))

    def test_a_file_for_each_period(self):
        for closing in '', '30/06/2026,Balance c/f,,55000\n':
            self.check_certain({'fund to june.csv': HEAD + OPENING + BOOK + closing,
                                'fund july.csv': HEAD + '01/07/2026,Balance b/f,55000,\n' + JULY}, (8000, 50000, 3500))

    def test_a_new_year(self):
        last_year = '01/04/2025,Balance b/f,9000,\n02/05/2025,Trainer,,1000\n31/03/2026,Balance c/f,,8000\n'
        for opening in OPENING, ',Balance b/f,8000,\n', '':
            self.check_certain({'fund.csv': HEAD + last_year + opening + BOOK}, (8000, 50000, 3000))

    def test_the_first_opening_balance(self):
        for first in (OPENING, '01/04/2026,Balance carried forward,8000,\n', ',Balance b/d,8000,\n',
                      '31/03/2026,Balance c/f,,8000\n' + OPENING,
                      '01/04/2026,Balance b/f,3000,\n01/04/2026,Reserves b/f,5000,\n'):
            with self.subTest(first):
                self.check_certain({'fund.csv': HEAD + first + BOOK}, (8000, 50000, 3000))
        self.check_certain({'fund.csv': HEAD + BOOK + '20/06/2026,Underspend b/f,8000,\n'}, (8000, 50000, 3000))
        self.check_certain({'bank.csv': HEAD + OPENING + BOOK, 'cash.csv': HEAD + OPENING + JULY}, (16000, 50000, 3500))

    def test_a_first_balance_that_equals_one_receipt(self):
        self.check_asked({'fund.csv': HEAD + '01/04/2026,Police contribution,8000,\n' + OPENING + JULY},
                         (0, 8000, 500), (0, 16000, 500), (8000, 8000, 500))

    def test_a_first_balance_under_spending(self):
        self.check_asked({'fund.csv': HEAD + '01/04/2026,Deficit b/f,,8000\n' + BOOK},
                         (0, 50000, 11000), (0, 50000, 3000), (-8000, 50000, 3000))
        self.check_certain({'fund.csv': HEAD + '01/05/2026,Brought forward,,700\n' + JULY}, (0, 0, 1200))

    def test_a_balance_in_doubt(self):
        self.check_asked({'fund.csv': HEAD + BOOK + '20/05/2026,Carried forward,,7000\n'},
                         (0, 50000, 10000), (0, 50000, 3000), (-7000, 50000, 3000))
        self.check_asked({'fund.csv': HEAD + OPENING + BOOK + '01/07/2026,Balance b/f,54000,\n'},
                         (8000, 50000, 3000), (8000, 104000, 3000), (62000, 50000, 3000))
        self.check_asked({'fund.csv': HEAD + ',Balance carried forward,8000,\n' + BOOK},
                         (0, 50000, 3000), (0, 58000, 3000), (8000, 50000, 3000))


# Each writer hides the rows with these numbers, and gives numbers this format. In OpenDocument, @show gives their text.
def write_xlsx(table, hidden=(), code='General', show=str):
    book, file = openpyxl.Workbook(), io.BytesIO()
    for number, row in enumerate(table, 1):
        book.active.append(row)
        book.active.row_dimensions[number].hidden = number in hidden
        for cell in book.active[number]:
            cell.number_format = code
    book.save(file)
    return 'xlsx', file.getvalue()


def write_xls(table, hidden=(), code='General', show=str):
    book, file = xlwt.Workbook(), io.BytesIO()
    sheet = book.add_sheet('Sheet')
    for number, row in enumerate(table):
        sheet.row(number).hidden = number + 1 in hidden
        for column, cell in enumerate(row):
            sheet.write(number, column, cell, xlwt.easyxf(num_format_str=code))
    book.save(file)
    return 'xls', file.getvalue()


def write_ods(table, hidden=(), code='General', show=str):
    def cell(value):
        number = '' if isinstance(value, str) else f' office:value-type="float" office:value="{value}"'
        return f'<table:table-cell{number}><text:p>{show(value) if number else value}</text:p></table:table-cell>'

    body = ''.join(f'<table:table-row table:visibility="{"filter" if number in hidden else "visible"}">'
                   f'{"".join(map(cell, row))}</table:table-row>' for number, row in enumerate(table, 1))
    file = io.BytesIO()
    with zipfile.ZipFile(file, 'w') as archive:
        archive.writestr('mimetype', 'application/vnd.oasis.opendocument.spreadsheet')
        archive.writestr('content.xml', '<office:document-content><office:body><office:spreadsheet>'
                         f'<table:table table:name="Sheet">{body}</table:table>'
                         '</office:spreadsheet></office:body></office:document-content>')
    return 'ods', file.getvalue()


WRITERS = [write_xlsx, write_ods] + [write_xls] * (os.environ.get('READS_XLS') == 'true')


def make_ledger(unit='', scale=1):
    return [['Date', 'Description', 'Amount' + unit], ['30/04/2026', 'Salaries', 38000 / scale],
            ['12/05/2026', 'Fostering', 84000 / scale], ['14/05/2026', 'Trainer', 2000 / scale]]


def make_budget(unit='', scale=1):
    return [['Expenditure', 'Budget' + unit, 'Actual' + unit],
            *[[label, amount, amount] for _, label, amount in make_ledger(unit, scale)[1:]]]


class AsShown(Case):
    def save(self, *arguments, **options):
        for write in WRITERS:
            ending, content = write(*arguments, **options)
            yield {f'expenditure.{ending}': content}

    def test_hidden_money_has_one_question(self):
        for table in (make_ledger(), make_ledger() + [['', 'Total', 40000]],
                      make_ledger() + [['', 'May total', 124000]], make_budget()):
            for files in self.save(table, hidden=[3]):
                with self.subTest(list(files), last=table[-1]):
                    self.check_asked(files, (0, 0, 124000), (0, 0, 40000))

    def test_other_hidden_rows_have_none(self):
        self.check_certain(next(self.save(make_ledger() + [['20/05/2026', 'Void', 0]], hidden=[5])), (0, 0, 124000))
        actions = [['Ref', 'Action', 'Owner', 'Due'], *[[f'A{n}', f'Task {n}', 'Police', '01/06/2026'] for n in (1, 2)]]
        answer = year({'actions.xlsx': write_xlsx(actions, hidden=[3])[1]})
        self.assertEqual(([row['ref'] for row in rows(answer, 'actions')], answer['questions']), (['A1', 'A2'], []))

    def test_a_format_that_already_scales(self):
        for make in make_ledger, make_budget:
            for unit, code, show in ((' (£000)', '#,##0,', lambda n: f'{n / 1000:.0f}'),
                                     (' (£000)', '"£"0.0,"k";(0.0,)', lambda n: f'£{n / 1000:.1f}k'),
                                     ('', '[$£-809]#,##0.00', lambda n: f'£{n:,.2f}')):
                for files in self.save(make(unit), code=code, show=show):
                    with self.subTest(list(files), make=make.__name__, code=code):
                        self.check_certain(files, (0, 0, 124000))
        for files in self.save(make_budget(' (£m)'), code='0.000,,', show=lambda n: f'{n / 1e6:.3f}'):
            self.check_certain(files, (0, 0, 124000))

    def test_a_budget_that_stores_thousands(self):
        for files in self.save(make_budget(' (£000)', 1000), code='#,##0', show=lambda n: f'{n:.0f}'):
            self.check_certain(files, (0, 0, 124000))

    def test_a_unit_that_is_not_converted(self):
        for table in (make_ledger(' (£000)'), make_ledger(' (€)'), make_budget(' (£m)'),
                      [['All figures in £000']] + make_ledger(), [['Budget, in £ million']] + make_budget()):
            with self.subTest(table[0]):
                self.check_asked(next(self.save(table)), (0, 0, 124000))
        for make in make_ledger, make_budget:
            for files in self.save(make(), code='[$€-2] #,##0.00', show=lambda n: f'€ {n:,.2f}'):
                self.check_asked(files, (0, 0, 124000))

    def test_a_format_that_only_names_a_unit(self):
        for make in make_ledger, make_budget:
            for suffix in 'km':
                for files in self.save(make('', 1000), code=f'"£"0"{suffix}"', show=lambda n: f'£{n:.0f}{suffix}'):
                    with self.subTest(list(files), make=make.__name__, suffix=suffix):
                        self.check_asked(files, (0, 0, 124))
        for files in self.save(make_budget(' (£000)', 1000), code='0"k"', show=lambda n: f'{n:.0f}k'):
            self.check_certain(files, (0, 0, 124000))

    def test_a_code_in_a_title_is_not_a_unit(self):
        for make in make_ledger, make_budget:
            for code in 'HC000', 'HC-000', '000-4100':
                self.check_certain(next(self.save([[f'Cost centre {code}']] + make())), (0, 0, 124000))

    def test_agreed_contributions_in_thousands(self):
        answer = year({'agencies.csv': 'Agency,Statutory,Agreed contribution (£000)\nCouncil,Yes,90\nPolice,Yes,24\n'})
        self.assertEqual([question['lines'] for question in answer['questions']],
                         [['money thousands of pounds in agencies = pounds']])


if __name__ == '__main__':
    unittest.main()
