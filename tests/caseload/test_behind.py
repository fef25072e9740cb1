# SPDX-License-Identifier: LGPL-2.1-or-later
"""From a figure to its children: the list of a measure, and the workbook as another program reads it."""
import csv
import datetime
import io
import json
import os
import pathlib
import re
import subprocess
import tempfile
import unittest

import openpyxl

COMMAND = os.environ['SAFEGUARD']
CENSUS = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'examples', 'files', 'census.xml')
CASES = 'Child ID,Date of referral,Assessment start date,Assessment completed,Team,Social worker\n'
# 45 working days from 11 September end on 13 November.
OWN = CASES + ('0012,2023-09-11,2023-09-11,2023-11-20,North,W1\n'
               '"=1+1",2023-09-11,2023-09-11,2023-10-02,"=SUM(A1)",@W2\n'
               'C,2023-09-11,,,South,W3\nD,2023-09-12,,,North,W1\nE,2023-09-13,,,,\n'
               'F,2023-09-11,2023-09-11,31/11/2023,South,W3\n,2023-09-11,,,South,W3\n')


def day(text):
    return datetime.datetime.fromisoformat(text)


class BehindTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def file(self, name, text):
        (self.folder / name).write_text(text, encoding='utf-8')
        return name

    def ask(self, *arguments, status=0):
        done = subprocess.run([COMMAND, 'caseload', *map(str, arguments)], cwd=self.folder, capture_output=True,
                              check=False, text=True)
        self.assertEqual(done.returncode, status, done.stderr)
        return done.stdout + done.stderr

    def workbook(self, *arguments):
        self.ask(*arguments, '--output', 'out.xlsx')
        book = openpyxl.load_workbook(self.folder / 'out.xlsx')
        (self.folder / 'out.xlsx').unlink()
        return book

    def test_each_number_has_its_children(self):
        book = self.workbook(CENSUS, '--policy', 'stockport')
        heading, *rows = book['Measures'].rows
        measures = json.loads(self.ask(CENSUS, '--json'))['measures']
        self.assertEqual([cell.value for cell in heading[5:]],
                         ['Last year', 'Stockport 2023-24', 'England 2023-24', 'North West 2023-24', 'Note'])
        self.assertEqual(round(rows[0][7].value, 3), 0.845)
        self.assertGreater(len(rows), 4)
        for row, measure in zip(rows, (one for one in measures if one['denominator']), strict=True):
            numerator, denominator = measure['numerator'], measure['denominator']
            self.assertEqual([cell.value for cell in row[2:4]], [numerator, denominator])
            self.assertAlmostEqual(row[4].value, numerator / denominator)
            self.assertIsNone(row[5].value)
            children = list(book[row[0].hyperlink.location.split("'")[1]].values)[1:]
            self.assertEqual((sum(child[3] == 'yes' for child in children), len(children)), (numerator, denominator))
            listed = csv.DictReader(io.StringIO(self.ask(CENSUS, '--list', measure['id'], '--csv')))
            self.assertEqual([(child['child'], child['in_numerator']) for child in listed],
                             [(child[0], child[3]) for child in children])

    def test_days_are_dates_and_what_files_say_is_text(self):
        book = self.workbook(self.file('own.csv', OWN), '--year', '2023-11-30', '--by', 'Team')
        self.assertEqual(list(book['Assessments in 45 days'].values)[1:], [
            ('0012', 'North', 'W1', 'no', day('2023-09-11'), day('2023-11-13'), day('2023-11-20'), 7, 'North'),
            ('=1+1', '=SUM(A1)', '@W2', 'yes', day('2023-09-11'), day('2023-11-13'), day('2023-10-02'), 0, '=SUM(A1)')])
        _headings, notice, *owed = book['Overdue and due soon'].values
        self.assertEqual((notice[0], notice[4]), (None, 'incomplete'))
        self.assertEqual([(row[0], row[1], row[7]) for row in owed],
                         [('E', None, 15), ('D', 'North', 16), ('C', 'South', 17), ('F', 'South', 17)])
        self.assertEqual([(row[0], row[2]) for row in book['Faults'].values][1:],
                         [('the row', 8), ('the value', 7), ('nothing', 3)])
        for sheet in book:
            self.assertEqual(sheet.freeze_panes, 'A2')
            self.assertEqual(sheet.auto_filter.ref, sheet.dimensions if sheet.title != 'Notes' else None)
            self.assertNotIn('f', {cell.data_type for row in sheet.rows for cell in row})

    def test_last_year_takes_its_return(self):
        def census(year, *completed):
            return self.file(f'{year}.xml', f'<Message><Header><ReferenceDate>{year}-03-31</ReferenceDate></Header>'
                             '<Children>' + ''.join(
                                 f'<Child><ChildIdentifiers><LAchildID>{year}-{i}</LAchildID></ChildIdentifiers>'
                                 f'<CINdetails><CINreferralDate>{year - 1}-06-01</CINreferralDate><Assessments>'
                                 f'<AssessmentActualStartDate>{year - 1}-06-01</AssessmentActualStartDate>'
                                 f'<AssessmentAuthorisationDate>{year - 1}-{done}</AssessmentAuthorisationDate>'
                                 '</Assessments></CINdetails></Child>' for i, done in enumerate(completed))
                             + '</Children></Message>')

        book = self.workbook(census(2024, '06-20', '11-01'), census(2023, '06-20', '11-01', '11-01', '11-01'))
        self.assertEqual(list(book['Measures'].values)[1][2:6], (1, 2, 0.5, 0.25))
        self.assertEqual(list(book['Activity'].values)[1][2:7], ('All', 2, 4, -2, None))
        for period in ('2023-24 Q1', '2023/24Q1', '2023-24 q1'):
            book = self.workbook('2024.xml', '2023.xml', '--period', period, '--population', '1000')
            self.assertEqual(list(book['Measures'].values)[1][2:6], (1, 1, 1, 1))
            self.assertEqual(list(book['Activity'].values)[1][2:7], ('All', 2, 4, -2, 20))
        book = self.workbook('2024.xml', '2023.xml', '--year', '2023-09-30')
        self.assertEqual(list(book['Measures'].values)[1][2:6], (1, 1, 1, 1))
        self.assertIn('cases that closed before Sat 1 Apr 2023', self.ask('2024.xml', '--period', '2022-23 Q4'))
        self.assertIn('work done after Sun 31 Mar 2024', self.ask('2024.xml', '--period', '2024-25 Q1'))
        book = self.workbook('2024.xml', '2023.xml', '--publish', '--population', '1000')
        self.assertEqual(list(book['Activity'].values)[1][2:7], ('All', '*', '*', None, '*'))

    def test_what_is_published_names_no_child_and_no_five(self):
        numbers = {'North': (40, 5), 'South': (30, 12), 'East': (50, 20)}
        name = self.file('own.csv', 'Child ID,Team,Date of referral,NFA\n' + ''.join(
            f'K-{team}-{n},{team},2023-05-02,{"yes" if n < nothing else "no"}\n'
            for team, (all_, nothing) in numbers.items() for n in range(all_)))
        for more, north in (((), ('*', 40, None)), (('--threshold', '5'), (5, 40, 0.125))):
            book = self.workbook(name, '--by', 'Team', '--publish', *more)
            self.assertEqual(book.sheetnames, ['Measures', 'Activity', 'Notes'])
            self.assertIn(north, [row[2:5] for row in book['Measures'].values if row[1] == 'North'])
            self.assertNotIn('K-', str([list(sheet.values) for sheet in book]))
        self.assertIn('from 1 to 5', self.ask(name, '--publish'))
        for form in ((), ('--csv',), ('--json',)):
            self.assertNotIn('K-', self.ask(name, '--publish', '--by', 'Child ID', *form))
        out = self.ask(name, '--publish', '--year', '2023-12-15')
        self.assertIn('Sat 1 Apr 2023 to Fri 15 Dec 2023', out.splitlines()[0])
        self.assertIn('may be too low', ' '.join(out.split()))

    def test_several_periods_share_the_sheets(self):
        periods = '2023-24 Q4', '2023-24', '2023-24 Q2'
        alone = [self.workbook(CENSUS, '--period', one) for one in periods]
        book = self.workbook(CENSUS, *(word for one in periods for word in ('--period', one)))
        days = [(day('2024-01-01'), day('2024-03-31')), (day('2023-04-01'), day('2024-03-31')),
                (day('2023-07-01'), day('2023-09-30'))]
        self.assertEqual(book.sheetnames, alone[1].sheetnames)
        for name in set(book.sheetnames) - {'Faults', 'Notes'}:
            width = 6 if name == 'Measures' else 8
            self.assertEqual([row[:2 + width] for row in book[name].values][1:], [
                (*when, *row[:width]) for when, one in zip(days, alone[:1 if name.startswith('Overdue') else 3])
                if name in one for row in list(one[name].values)[1:]], name)
        self.assertIn('England 2023-24', list(book['Measures'].values)[1])

    def test_periods_are_suppressed_together(self):
        name = self.file('own.csv', 'Child ID,Date of referral,NFA\n' + ''.join(
            f'{end}-{n},{day(end) - datetime.timedelta(n * step):%Y-%m-%d},no\n'
            for end, number, step in (('2023-12-31', 40, 7), ('2024-03-28', 3, 30)) for n in range(number)))
        book = self.workbook(name, '--publish', '--period', '2023-24', '--period', '2023-12-31')
        self.assertEqual([row[5] for row in book['Measures'].values][1:], [43, 43, '*', '*'])
        self.assertEqual([row[5] for row in book['Activity'].values][1:], [43, '*'])

    def test_a_list_at_the_terminal(self):
        name = self.file('own.csv', OWN)
        out = self.ask(name, '--year', '2023-11-30', '--list', 'Assessments')
        self.assertIn('Assessments within 45 working days: 1 of 2', out)
        self.assertRegex(out, r'0012 +no .* 7 +North +W1')
        self.assertIn('does not count any child', self.ask(name, '--list', 'plans reviewed'))
        for unclear in ('plans', 'weather', ''):
            self.assertIn('plans-reviewed-in-time', self.ask(name, '--list', unclear, status=2))

    def overlay(self, timescales, began='2020-01-01'):
        return self.file('ours.yaml', 'safeguard-pack: 1\nid: ours\noverlays: stockport\ntitle: Ours\n'
                         f'in-force: {{from: {began}}}\ntimescales: {timescales}\n')

    def test_a_name_has_the_limit_that_was_counted(self):
        # The two assessments took 15 and 35 working days.
        name = self.file('own.csv', CASES + 'A,2023-09-11,2023-09-11,2023-10-02\nB,2023-09-11,2023-09-11,2023-10-30\n')
        for days, in_time in (45, 2), (30, 1):
            options = (name, '--year', '2023-24', '--policy', 'stockport',
                       '--packs', self.overlay(f'{{assessment: {days} working days}}'))
            label = f'Assessments within {days} working days'
            measure = json.loads(self.ask(*options, '--json'))['measures'][0]
            self.assertEqual((measure['id'], measure['name'], measure['numerator']),
                             ('assessments-in-45-days', label, in_time))
            for view in ['--measures', '--csv'], ['--list', 'assessments'], ['--trend', '--json']:
                self.assertEqual(set(re.findall(r'Assessments within \d+ working days', self.ask(*options, *view))),
                                 {label}, view)
            self.assertEqual('cannot be compared' in self.ask(*options, '--measures'), days != 45)
            book = self.workbook(*options)
            self.assertEqual(book['Measures']['A2'].value, label)
            self.assertIn(f'Assessments in {days} days', book.sheetnames)

    def test_a_name_has_both_limits_if_their_units_differ(self):
        packs = self.overlay('{initial-conference: 2 weeks}')
        measures = json.loads(self.ask(CENSUS, '--policy', 'stockport', '--packs', packs, '--json'))['measures']
        self.assertEqual({measure['id']: measure['name'] for measure in measures}['conferences-in-15-days'],
                         'Initial conferences within both 15 working days and 2 weeks')

    def test_periods_with_different_limits_share_a_sheet(self):
        name = self.file('own.csv', CASES + 'A,2022-09-12,2022-09-12,2022-10-03\nB,2023-09-11,2023-09-11,2023-10-30\n')
        book = self.workbook(name, '--policy', 'stockport', '--period', '2022-23', '--period', '2023-24',
                             '--packs', self.overlay('{assessment: 30 working days}', began='2023-04-01'))
        links = {cell.value: cell.hyperlink.location.split("'")[1] for row in book['Measures'].rows for cell in row
                 if cell.hyperlink and cell.value.startswith('Assessments')}
        self.assertEqual(links, {'Assessments within 45 working days': 'Assessments in time',
                                 'Assessments within 30 working days': 'Assessments in time'})
        self.assertIn('Assessments in time', book.sheetnames)

    def test_nobodys_work_is_replaced(self):
        path = self.folder / 'ours.xlsx'
        self.ask(CENSUS, '--output', path)
        self.ask(CENSUS, '--output', path, '--publish')
        book = openpyxl.load_workbook(path)
        self.assertEqual(book.sheetnames, ['Measures', 'Activity', 'Notes'])
        book.properties.lastModifiedBy = 'an analyst'
        book.save(path)
        for kept in (path.read_bytes(), b'no workbook'):
            path.write_bytes(kept)
            self.assertIn('--force', self.ask(CENSUS, '--output', path, status=1))
            self.assertEqual((list(self.folder.iterdir()), path.read_bytes()), ([path], kept))
        self.assertIn('nowhere', self.ask(CENSUS, '--output', 'nowhere/out.xlsx', status=1))
        for arguments in (('--output', 'out.csv'), ('--threshold', '6'), ('--publish', '--threshold', '0'),
                          ('--publish', '--list', 'assessments'), ('--json', '--list', 'assessments')):
            self.ask(CENSUS, *arguments, status=2)


if __name__ == '__main__':
    unittest.main()
