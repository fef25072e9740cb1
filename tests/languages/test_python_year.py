# SPDX-License-Identifier: LGPL-2.1-or-later
# Needs: xlsxwriter
"""`safeguard.Year`, and through it the verb "year" of the JSON interface."""
import base64
import datetime
import io
import json
import os
import pathlib
import re
import shutil
import tempfile
import unittest
import zipfile

import safeguard
from safeguard._long_answer import parse
from safeguard._year import Listing

try:
    import pandas
except ImportError:
    pandas = None

OFFICE = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'tests', 'door', 'office')
DAY = datetime.date(2025, 12, 31)


class YearTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.year = safeguard.Year(OFFICE, on=DAY)

    def test_a_ledger_as_the_events_of_a_fund(self):
        def read(*rows):
            ledger = '\n'.join(('Date,Agency,Budget line,Money in,Money out', *rows))
            return safeguard.Year({'ledger.csv': ledger.encode()}, on=DAY, fund_events=True).answer

        answer = read('01/05/2025,Police,Contribution,200,', '01/06/2025,,Training,,50.25', '02/06/2025,,Training,,10')
        self.assertEqual(answer['fund_year'], '2025-26')
        self.assertEqual([(event['type'], event['pence']) for event in answer['fund_events']],
                         [('received', 20000), ('spent', 6025)])
        self.assertNotIn('no_fund_events', answer)
        answer = read(*(f'0{day}/05/2025,Police,Contribution,50000000000000000,' for day in (1, 2)))
        self.assertEqual(answer['fund_events'], [])
        self.assertEqual([(question['kind'], question['row']) for question in answer['questions']], [('fund', 2)])

    def test_a_budget_is_copied_only_if_there_is_one_for_the_year(self):
        for sheet, expected in (('Heading,Budget,Spent\nStaffing,70,52\nTraining,5,1\nTotal,75,53', [7000, 500]),
                                ('Heading,Budget 2025/26,Spent 2025/26,Budget 2026/27\nStaffing,70,52,80\n'
                                 'Training,5,1,6', [7000, 500]),
                                ('Heading,Original budget,Revised budget,Spent\nStaffing,70,60,52\n'
                                 'Training,5,4,1', [])):
            events = safeguard.Year({'budget.csv': sheet.encode()}, on=DAY, fund_events=True).answer['fund_events']
            self.assertEqual([one['pence'] for one in events if one['type'] == 'budgeted'], expected, sheet)

    def test_questions_are_answered_without_a_file(self):
        files = {'a.csv': b'Ref,Action,Owner,Zebra,Yak\nB1,Write the plan,Police,01/09/2025,31/10/2025\n'
                          b'B2,Send it,Police,02/09/2025,30/11/2025\n'}
        year = safeguard.Year(files, on=DAY)
        lines = ['column actions: zebra = raised', 'column actions: yak = due']
        self.assertTrue(year.provisional)
        self.assertIn(lines[1], [line for question in year.questions for line in question.choices.values()])
        self.assertEqual(year.answer['actions']['certainly_late_refs'], [])
        for known in (year.with_answers(lines[0]).with_answers(lines[1]), safeguard.Year(files, on=DAY, answers=lines)):
            self.assertEqual((known.provisional, known.questions), (False, []))
            self.assertEqual([row['days_late'] for row in known.table('late')], [61, 31])
        self.assertTrue(year.provisional)

    def test_a_question_about_two_rows_is_answered_in_the_same_way(self):
        log = b'Date,Course,Attended\n12/05/2025,Neglect,15\n12/05/2025,Neglect,12\n'
        year = safeguard.Year({'training.csv': log}, on=DAY)
        question, = year.questions
        came = [[row['came'] for row in year.with_answers(line).table('training')]
                for line in question.choices.values()]
        self.assertEqual(came, [[15, 12], [12], [15]])

    def test_a_long_answer_is_read_in_parts(self):
        answer = {**self.year.answer, 'a "name" : [': [[['x,\n  y' * 99]], {}], 'text': '{\n' * 500}
        text = json.dumps(answer, indent=2, separators=(',', ' : '), ensure_ascii=False).encode()
        for size in (1, 7, 50, 300, 5000):
            self.assertEqual(json.dumps(parse(memoryview(text), size)), json.dumps(answer), size)
        actions = 'Ref,Action,Owner,Due\n' + ''.join(f'A{i},Plan {i},Police,30/06/2025\n' for i in range(2000))
        self.assertEqual(len(safeguard.Year(actions.encode(), on=DAY).table('actions')), 2000)

    def test_the_types_of_columns(self):
        fund = self.year.table('fund')
        self.assertEqual((fund.types['name'], fund.types['agreed']), ('text', 'pence'))
        if pandas:
            self.assertEqual(fund.to_pandas().attrs['types'], fund.types)

    def test_what_is_late(self):
        self.assertEqual(self.year.answer['actions']['late_refs'], ['A01', 'A02'])
        self.assertIn('on 2025-12-31: 2 actions', repr(self.year))
        self.assertEqual(sorted(self.year.answer['choices']['owners']), ['Police', 'Probation'])
        alone = safeguard.Year.read((OFFICE / 'Actions.csv').read_bytes(), on='2025-11-01')
        self.assertEqual(alone.answer['actions']['late_refs'], ['A01'])

    def test_folders_are_read_as_the_command_reads_them(self):
        rows = 'Ref\tAction\tOwner\tDue\n{}\tPlan\tPolice\t31/10/2025\n'
        with tempfile.TemporaryDirectory() as folder:
            office = pathlib.Path(folder, os.fsdecode(b'office \xff%41'))
            (office / '2025' / 'executive').mkdir(parents=True)
            (office / '2025' / 'executive' / 'actions.tsv').write_text(rows.format('A1'))
            (office / 'more actions.txt').write_text(rows.format('A2'))
            (office / '~$locked.tsv').write_text(rows.format('A3'))
            (office / 'lost.csv').symlink_to('nowhere')
            year = safeguard.Year([office, rows.format('A4').encode()], on=DAY)
            shutil.rmtree(office)
        self.assertEqual(year.answer['actions']['late_refs'], ['A1', 'A2', 'A4'])
        self.assertEqual([one['file'] for one in year.answer['remarks'] if one['kind'] == 'fault'], ['lost.csv'])
        # A later question is about the files as they were read.
        self.assertEqual(len(year.table('actions', owner='Police')), 3)

    def test_a_workbook_of_named_tables(self):
        book = base64.b64decode(safeguard.Year(OFFICE, on=DAY, workbook=True, sheets=['risks']).answer['workbook'])
        with zipfile.ZipFile(io.BytesIO(book)) as parts:
            self.assertEqual(re.findall(rb'<sheet name="(\w+)"', parts.read('xl/workbook.xml')), [b'Risks'])
        self.assertRaises(safeguard.Error, safeguard.Year, OFFICE, sheets=['riks'])

    def test_a_table_is_narrowed(self):
        self.assertEqual({row['ref']: row['due'] for row in self.year.table('actions', owner='Probation')},
                         {'A02': datetime.date(2025, 11, 30), 'A04': datetime.date(2026, 1, 15)})

    def test_what_is_typed_stays_text(self):
        self.assertIn('&lt;img', self.year.to_html(group='Executive'))
        self.assertIn("'=1+1", safeguard.Year(OFFICE, on=DAY, csv='actions').answer['csv'])
        with tempfile.TemporaryDirectory() as folder:
            self.year.to_workbook(pathlib.Path(folder, 'year.xlsx'))
            with zipfile.ZipFile(pathlib.Path(folder, 'year.xlsx')) as book:
                written = b''.join(map(book.read, book.namelist()))
        self.assertIn(b'=1+1', written)
        self.assertNotIn(b'<f>', written)

    def test_an_agenda_in_word(self):
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, 'agenda.docx')
            safeguard.Year(OFFICE, on=DAY).to_docx(path, group='Practice Review Group')
            with zipfile.ZipFile(path) as file:
                self.assertIn(b'>Agenda: Practice Review Group<', file.read('word/document.xml'))

    def test_a_workbook_never_replaces_an_input(self):
        with tempfile.TemporaryDirectory() as folder:
            path, link = pathlib.Path(folder, 'records.xlsx'), pathlib.Path(folder, 'link.xlsx')
            safeguard.Year([], new=True, on=DAY).to_workbook(path)
            link.symlink_to(path)
            before = path.read_bytes()
            with path.open('rb') as file:
                subjects = [safeguard.Year(given, on=DAY) for given in (path, folder, file)]
            for subject in (*subjects, safeguard.Report(path, on=DAY)):
                for target in (path, link):
                    with self.assertRaises(safeguard.Error) as caught:
                        subject.to_workbook(target, force=True)
                    self.assertEqual((caught.exception.code, path.read_bytes()), ('file-unwritable', before))

    def test_a_changed_workbook_needs_force(self):
        def save_again(change, keep_dates):
            with zipfile.ZipFile(path) as book:
                parts = [(part, book.read(part)) for part in book.infolist()]
            with zipfile.ZipFile(path, 'w') as book:
                for part, content in parts:
                    book.writestr(part if keep_dates else part.filename, content.replace(*change))

        no_description = (b'<dc:description>Made with libsafeguard</dc:description>', b'')
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, 'year.xlsx')
            self.year.to_workbook(path)
            for change, keep_dates in (((b'Police', b'Health'), True), (no_description, False), (no_description, True)):
                save_again(change, keep_dates)
                before = path.read_bytes()
                self.assertRaises(safeguard.Error, self.year.to_workbook, path)
                self.assertRaises(safeguard.Error, self.year.to_workbook, path, force='no')
                self.assertEqual(path.read_bytes(), before)
                self.year.to_workbook(path, force=True)
            self.assertRaises(safeguard.Error, self.year.to_workbook, f'{path}\0.old')

    def test_the_empty_workbook_is_read_again(self):
        book = base64.b64decode(safeguard.Year([], new=True, on=DAY).answer['workbook'])
        self.assertEqual(safeguard.Year(book, on=DAY).answer['questions'], [])

    def test_area_leads_to_the_key_policy(self):
        with self.assertRaises(safeguard.Error) as caught:
            safeguard.Year(OFFICE, area='rutland')
        self.assertEqual(caught.exception.code, 'unknown-key')
        self.assertIn("'policy'", caught.exception.remedy)

    def test_what_is_refused(self):
        for code, call in (('unknown-key', lambda: safeguard.Year(OFFICE, ownre='Police')),
                           ('wrong-value', lambda: safeguard.Year([])),
                           ('wrong-value', lambda: safeguard.Year(OFFICE, new=True)),
                           ('wrong-value', lambda: self.year.table('actoins')),
                           ('wrong-type', lambda: safeguard.Year(7)),
                           ('file-unreadable', lambda: safeguard.Year(OFFICE / 'none.csv'))):
            with self.assertRaises(safeguard.Error) as caught:
                call()
            self.assertEqual(caught.exception.code, code)
        for keys in ({'on': None}, {'on': '31/02/2025'}, {'owner': 'Nobody'}, {'csv': 'actoins'}):
            self.assertRaises(safeguard.Error, safeguard.Year, OFFICE, **keys)

    @unittest.skipUnless(pandas, 'pandas is not installed')
    def test_every_table_keeps_its_types_without_rows(self):
        for name in self.year.tables:
            self.assertEqual(dict(self.year.to_pandas(name).dtypes),
                             dict(self.year.to_pandas(name, on='2020-01-01').dtypes))
        self.assertEqual(self.year.to_pandas('actions').due.min(), pandas.Timestamp(2025, 10, 31))

    @unittest.skipUnless(pandas, 'pandas is not installed')
    def test_a_text_in_place_of_a_number(self):
        table = Listing({'columns': [{'id': 'n', 'type': 'count'}, {'id': 'due', 'type': 'day'}],
                         'rows': [{'n': '<5', 'due': 'ongoing'}, {'n': 7, 'due': '2025-12-31'}]})
        self.assertEqual(table, [{'n': '<5', 'due': 'ongoing'}, {'n': 7, 'due': DAY}])
        self.assertEqual(table.to_pandas().isna().values.tolist(), [[True, True], [False, False]])


if __name__ == '__main__':
    unittest.main()
