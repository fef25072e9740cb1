# SPDX-License-Identifier: LGPL-2.1-or-later
"""Extracts of a bank, as their owners save them, on the command line."""
import json
import unittest

from command import CommandTest

MAPPING = '''safeguard-mapping: 1
source: bank
columns: {date: Date, description: Description, amount: Amount}
date-format: DD/MM/YYYY
rules:
  - {when: {description: {contains: Smith}, money: in}, then: {type: received, from: police}}
  - {when: {money: out}, then: {type: spent, heading: staffing}}
'''
NAMES = 'Date,Description,Amount\n'
GOOD = NAMES + '05/04/2017,J Smith,"£1,550.00"\n06/04/2017,Cover,-50.00\n'


class Extracts(CommandTest):
    def imported(self, extract, mapping=MAPPING, fund=None):
        """(events, what is told beside them)"""
        status, out, err = self.run_command(
            'fund', 'import', '--policy', 'stockport', '--mapping', self.file('bank.yaml', mapping),
            self.file('april.csv', extract), *(['--fund', fund] if fund else []))
        self.assertNotIn('Smith', err)
        self.assertEqual(status != 0, ' 0 rejected' not in err, err)
        return [json.loads(line) for line in out.splitlines()], err

    def test_as_spreadsheets_save_it(self):
        expected = self.imported(GOOD)[0]
        self.assertEqual([event['pence'] for event in expected], [155000, 5000])
        fund = self.file('fund.jsonl', ''.join(json.dumps(event) + '\n' for event in expected))
        for what, extract in {
                'UTF-16': GOOD.encode('utf-16'),
                'UTF-16 without a mark': GOOD.encode('utf-16-be'),
                'Windows-1252': GOOD.encode('windows-1252'),
                'Windows-1252 with accents': GOOD.replace('Cover', 'Café').encode('windows-1252'),
                'a mark, and the ends of lines of Windows': GOOD.replace('\n', '\r\n').encode('utf-8-sig'),
                'a title': 'J Smith,,\n,,\n' + GOOD,
                'empty rows': GOOD + ',,\n,,0.00\n\n',
                'semicolons': GOOD.replace(',', ';').replace('1;', '1,')}.items():
            with self.subTest(what):
                self.assertEqual([event['pence'] for event in self.imported(extract)[0]], [155000, 5000])
                again = self.imported(extract, fund=fund)[0]
                self.assertEqual(len(again), 'accents' in what)

    def test_a_missing_row_is_not_counted_as_imported(self):
        fund = self.file('fund.jsonl', ''.join(json.dumps(event) + '\n' for event in self.imported(GOOD)[0]))
        events, err = self.imported(GOOD.replace('06/04/2017,Cover,-50.00', '28/04/2017,Agency,-75.00'), fund=fund)
        self.assertEqual([event['type'] for event in events], ['spent', 'rows-missing'])
        self.assertIn('1 imported, 0 rejected, 1 already recorded', err)

    def test_a_format_up_to_the_last_column(self):
        """A spreadsheet then saves 16,384 fields a row, and they say nothing."""
        wide = ''.join(f'{line}{"," * 16381}\n' for line in GOOD.splitlines())
        expected = self.imported(GOOD)[0]
        fund = self.file('fund.jsonl', ''.join(json.dumps(event) + '\n' for event in expected))
        self.assertEqual(self.imported(wide)[0], expected)
        self.assertEqual(self.imported(wide, fund=fund)[0], [])
        rows = ''.join(f'05/04/2017,J Smith,{n}{"," * 16381}\n' for n in range(1, 1501))
        self.assertEqual(len(self.imported(NAMES + rows)[0]), 1500)

    def test_more_than_can_be_held(self):
        """Refused whole, or the row that goes on beyond any column."""
        for what, extract, told in (
                ('rows', NAMES + '1,\n' * 5000001, 'more than 5000000 rows'),
                ('fields', NAMES + (',' * 16383 + 'x\n') * 1221, 'more than 20000000 fields'),
                ('payments', NAMES + '05/04/2017,J Smith,1\n' * 500001, 'more than 500000 payments')):
            with self.subTest(what):
                events, err = self.imported(extract)
                self.assertEqual((events, told in ' '.join(err.split())), ([], True), err)
        events, err = self.imported(GOOD + '05/04/2017,J Smith,1' + ',' * 20000 + 'x\n')
        self.assertEqual((len(events), '1 rejected' in err), (2, True), err)

    def test_what_nothing_can_be_read_of_is_told_once(self):
        rows = ''.join(f'{day} Apr 2017,J Smith,5.00\n' for day in range(1, 31))
        for what, extract, told in (
                ('another date-format', NAMES + rows, 'april.csv:2: date: '),
                ('no names', GOOD[len(NAMES):], 'columns: {date: 1, description: 2, amount: 3}'),
                ('a damaged workbook', b'PK\x03\x04' + bytes(40), 'the workbook is damaged'),
                ('a table of a web page', '<html><table><tr><td>J Smith', 'a web page'),
                ('nothing', '', 'the extract has no rows'),
                ('a year that is a slip', NAMES + '05/04/1817,J Smith,5\n', 'april.csv:2: date: ')):
            with self.subTest(what):
                events, err = self.imported(extract)
                self.assertEqual(events, [])
                self.assertIn(told, ' '.join(err.split()))
                self.assertLess(len(err.splitlines()), 8)

    def test_a_slip_of_the_year_costs_its_row(self):
        expected = self.imported(GOOD)[0]
        fund = self.file('fund.jsonl', ''.join(json.dumps(event) + '\n' for event in expected))
        for year in (1017, 2007, 2099):
            slip = GOOD + f'05/04/{year},Cover,-7\n'
            with self.subTest(year):
                events, err = self.imported(slip)
                self.assertEqual(events, expected)
                self.assertIn('april.csv:4: ', err)
                self.assertNotIn('--lapsed', err)
                again, err = self.imported(slip, fund=fund)
                self.assertEqual(again, [])
                self.assertIn('1 rejected, 2 already recorded', err)

    def test_what_is_said_fits(self):
        sides = MAPPING.replace('amount: Amount', 'debit: Out, credit: In')
        for extract, mapping, told, not_told in (
                (NAMES + '05/04/2017,"J" Smith,5\n', MAPPING,
                 'text after a closing quotation mark', 'quotation mark is missing'),
                (NAMES + '05/04/2017,"J Smith,5\n', MAPPING, 'quotation mark is missing', 'text after'),
                ('Date,Description,Out,In\n05/04/2017,Cover,5,6\n', sides,
                 'Keep the amount in only one column', '1250'),
                ('Date,Description,Out,In\n05/04/2017,Cover,,\n', sides,
                 'Enter the amount in the debit or credit column', '1250')):
            with self.subTest(told):
                said = ' '.join(self.imported(extract, mapping)[1].split())
                self.assertIn(told, said)
                self.assertNotIn(not_told, said)

    def test_the_advice_can_be_followed(self):
        extract = NAMES + '5 Apr 2017,J Smith,5.00\n'
        self.assertIn('date-format: DD MMM YYYY', self.imported(extract)[1])
        events = self.imported(extract, MAPPING.replace('DD/MM/YYYY', 'DD MMM YYYY'))[0]
        self.assertEqual([event['at'] for event in events], ['2017-04-05'])
        numbers = MAPPING.replace('{date: Date, description: Description, amount: Amount}',
                                  '{date: 1, description: 2, amount: 3}')
        self.assertEqual(len(self.imported(GOOD[len(NAMES):], numbers)[0]), 2)
        self.assertEqual(len(self.imported(GOOD, numbers)[0]), 2)

    def test_rows_with_one_fault_are_told_once(self):
        bad = ''.join(f'{day:02}/04/2017,J Smith,five\n' for day in range(1, 31))
        events, err = self.imported(GOOD + bad)
        self.assertEqual(len(events), 2)
        self.assertIn('april.csv:4: amount: ', err)
        self.assertIn('on lines 5, 6, 7, 8, 9, 10, 11, 12, 13, 14 and 19 more', err)
        self.assertIn('2 imported, 30 rejected', err)

    def test_a_column_that_says_in_or_out(self):
        for out, into in (('DR', 'CR'), ('Debit', 'Credit'), ('out', 'in')):
            extract = (f'Date,Description,Kind,Amount\n05/04/2017,J Smith,{into},5\n'
                       f'06/04/2017,Cover,{out},7\n')
            self.assertEqual([event['type'] for event in self.imported(extract)[0]],
                             ['received', 'spent'])
        opening = extract.replace('05/04', '05/04/2017,Opening balance,,900\n05/04', 1)
        events, err = self.imported(opening)
        self.assertEqual([event['type'] for event in events], ['received', 'spent'])
        self.assertIn('april.csv:2: the row does not say', err)
        cards = extract.replace('Kind', 'Card').replace('Cover', 'J Smith')
        self.assertEqual([event['type'] for event in self.imported(cards)[0]], ['received'] * 2)
        named = MAPPING.replace('amount: Amount', 'amount: Amount, direction: Card')
        self.assertEqual([event['type'] for event in self.imported(cards, named)[0]],
                         ['received', 'spent'])


if __name__ == '__main__':
    unittest.main()
