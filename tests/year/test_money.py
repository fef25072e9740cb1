# SPDX-License-Identifier: LGPL-2.1-or-later
"""Budget sheets and attendance registers, in the layouts that business units use."""
import json
import os
import pathlib
import random
import subprocess
import tempfile
import unittest

COMMAND = os.environ['SAFEGUARD']


def run(files, *arguments):
    with tempfile.TemporaryDirectory() as folder:
        for name, text in files.items():
            pathlib.Path(folder, name).write_text(text, encoding='utf-8')
        done = subprocess.run([COMMAND, *arguments], cwd=folder, capture_output=True, text=True,
                              stdin=subprocess.DEVNULL)
    assert done.stdout, done.stderr
    return json.loads(done.stdout)


def year(files, *options, on='2026-12-21'):
    return run(files, 'year', '.', '--on', on, '--json', *options)


def rows(answer, name):
    table = answer['tables'][name]
    ids = [column['id'] for column in table['columns']]
    return [row if isinstance(row, dict) else dict(zip(ids, row)) for row in table['rows']]


def find(value, name):
    """The first member with this name, at any depth."""
    if isinstance(value, dict) and name in value:
        return value[name]
    inside = value.values() if isinstance(value, dict) else value if isinstance(value, list) else []
    return next((found for found in (find(one, name) for one in inside) if found is not None), None)


def pounds(answer):
    """The balance brought forward, income and spending."""
    totals = {row['part']: row['pence'] for row in rows(answer, 'fund')}
    return tuple((totals.get(part) or 0) / 100 for part in ('Brought forward', 'All income', 'All spending'))


def lines(answer):
    """The first answer to each question."""
    return [question['lines'][0] for question in answer['questions']]


def faults(answer):
    return [remark for remark in answer['remarks'] if remark['kind'] == 'fault']


SECTIONS = '''Budget line,Budget,Actual,Variance
Income,,,
Council,90000,90000,0
Police,24000,12000,-12000
Total income,114000,102000,-12000
Expenditure,,,
Staffing,80000,60000,-20000
Reviews,20000,14750,-5250
Total expenditure,100000,74750,-25250
'''

# Each has £102,000 of income and £74,750 of spending.
BUDGETS = {
    'sections': SECTIONS,
    'an empty corner': SECTIONS.replace('Budget line', ''),
    'totals but no sections': SECTIONS.replace('Income,,,\n', '').replace('Expenditure,,,\n', ''),
    'headings repeated': '''Pooled budget 2026/27
Income,Budget,Actual
Council,90000,90000
Police,24000,12000
Total,114000,102000

Expenditure,Budget,Actual
Business unit,80000,60000
Training,20000,14750
Total,100000,74750
Surplus,14000,27250
''',
    'side by side': '''Income,£,,Expenditure,£
Council,90000,,Staffing,60000
Police,12000,,Training,14000
,,,Website,750
Total,102000,,Total,74750
''',
    'side by side with no gap': '''Income,Budget,Actual,Expenditure,Budget,Actual
Council,90000,90000,Staffing,80000,60000
Police,24000,12000,Training,20000,14750
''',
    'council accounts': '''Budget monitoring 2026/27,,,,,,
Code,Description,Annual budget,Actual to date,Committed,Forecast outturn,Notes
,EXPENDITURE,,,,,
,Staffing,,,,,
R100,Business manager,50000,40000,10000,50000,On track
R110,Administrator,30000,20000,0,28000,Vacancy
,Sub-total,80000,60000,10000,78000,
,Other costs,,,,,
R400,Contribution to regional website,1000,750,0,1000,
R410,Reviews,19000,14000,4000,22000,
,Sub-total,20000,14750,4000,23000,
,Total expenditure,100000,74750,14000,101000,
,INCOME,,,,,
R900,Council,"(90,000)","(90,000)",,"(90,000)",
R910,Police,"(24,000)","(12,000)",,"(24,000)",Invoiced
,Total income,"(114,000)","(102,000)",,"(114,000)",
,Net position,"(14,000)","(27,250)",,"(13,000)",
''',
    'thousands': ''',Budget,Actual
,£000,£000
Income,,
Council,90,90
Police,24,12
Spending,,
Staffing,80,60
Reviews,20,14.75
''',
    'quarters': '''2026-27,Budget,Q1,Q2,Q3,Q4,Total
Income,,,,,,
Council,90000,90000,,,,90000
Police,24000,,12000,,,12000
Expenditure,,,,,,
Staffing,80000,20000,20000,20000,,60000
Reviews,20000,-,15000,-250,,14750
''',
    'months': '''Line,Apr-26,May-26,Jun-26,YTD
Income,,,,
Council,90000,0,0,90000
Police,0,12000,0,12000
Expenditure,,,,
Staffing,20000,20000,20000,60000
Reviews,0,0,14750,14750
''',
    'budget and actual for each quarter': '''Finance 2026/27
,Q1,,Q2,
,Budget,Actual,Budget,Actual
Income,,,,
Council,45000,45000,45000,45000
Police,12000,12000,12000,0
Expenditure,,,,
Staffing,40000,30000,40000,30000
Reviews,10000,750,10000,14000
''',
    'years': ''',2025/26 actual,2026/27 budget,2026/27 actual,2027/28 forecast
Income,,,,
Council,80000,90000,90000,95000
Police,20000,24000,12000,25000
Expenditure,,,,
Staffing,70000,80000,60000,85000
Reviews,9000,20000,14750,20000
''',
    'totals in the headings': '''Item,Budget,Actual
Income,114000,102000
Council,90000,90000
Police,24000,12000
Expenditure,100000,74750
Training,80000,60000
Events,20000,14750
''',
    'a column for the kind': '''Type,Line,Budget,Actual
Income,Council,90000,90000
Income,Police,24000,12000
Expenditure,Training,80000,60000
Expenditure,Events,20000,14750
''',
    'no headings': 'Income\nCouncil,90000\nPolice,12000\nExpenditure\nTraining,60000\nEvents,14750\n',
    'in kind': SECTIONS.replace('Total income', 'Health (in kind),5000,5000,0\nTotal income'),
}


class Budgets(unittest.TestCase):
    def test_layouts(self):
        for name, text in BUDGETS.items():
            with self.subTest(name):
                answer = year({'Sheet.csv': text})
                self.assertEqual(pounds(answer), (0, 102000, 74750))
                self.assertEqual((answer['questions'], faults(answer)), ([], []))

    def test_balances_and_reserves_are_not_income_or_spending(self):
        below = 'Balance carried forward,,35250,\nReserves,,,\nReview reserve,,20000,\n'
        for text in ('Balance brought forward,8000\n\n' + SECTIONS + below,
                     SECTIONS.replace('Income,,,\n', 'Reserves b/f,8000,8000,\nIncome,,,\n') + below,
                     SECTIONS.replace('Income,,,\n', 'Income,,,\nCarried forward from 2025/26,8000,8000,\n')):
            with self.subTest(text):
                answer = year({'Budget 2026-27.csv': text})
                self.assertEqual(pounds(answer), (8000, 102000, 74750))
                self.assertEqual(faults(answer), [])

    def test_only_a_unit_means_thousands(self):
        for title, scale in (('Prepared by K Smith', 1), ('Budget holder: Jo K', 1), ('Budget (K Smith)', 1),
                             ('Budget of £250 000', 1), ('Budget of 250k', 1), ("Budget in £'000", 1000),
                             ('Budget (£k)', 1000), ('Budget 2026/27 £000s', 1000), ('Budget 2026/27 (000s)', 1000),
                             ('Budget in thousands', 1000), ('Budget, GBP k', 1000)):
            with self.subTest(title):
                answer = year({'budget.csv': f'"{title}"\n{SECTIONS}'})
                self.assertEqual(pounds(answer), (0, 102000 * scale, 74750 * scale))

    def test_a_budget_is_never_spent(self):
        answer = year({'Sheet.csv': SECTIONS.replace('Actual', 'Forecast')})
        self.assertEqual(pounds(answer), (0, 0, 0))

    def test_a_total_that_disagrees(self):
        answer = year({'Sheet.csv': SECTIONS.replace('74750', '84750')})
        self.assertEqual(pounds(answer), (0, 102000, 74750))
        self.assertEqual([(fault['row'], fault['column']) for fault in faults(answer)], [(9, 3)])

    def test_a_quarter_counts_from_its_start(self):
        self.assertEqual(pounds(year({'Sheet.csv': BUDGETS['quarters']}, on='2026-06-30')), (0, 90000, 20000))

    def test_contribution_tracker(self):
        files = {'Sheet.csv': 'Partner,Agreed,Invoiced,Received,Date received\n'
                              'Council,90000,90000,90000,01/05/2026\n'
                              'Police,24000,24000,12000,01/09/2026\nProbation,2000,2000,,\n'
                              'Total,116000,116000,102000,\n'}
        unpaid = {row['name']: row['unpaid'] for row in rows(year(files), 'fund') if row['unpaid']}
        self.assertEqual(unpaid, {'Police': 1200000, 'Probation': 200000})
        self.assertEqual(pounds(year(files, on='2026-08-31')), (0, 90000, 0))

    def test_a_tracker_that_only_says_whether_each_was_paid(self):
        for heading, paid, unpaid in (('Paid?', 'Y', 'N'), ('Status', 'Received', 'Invoiced'),
                                      ('Date paid', '01/05/2026', '')):
            with self.subTest(heading):
                answer = year({'Contributions.csv': f'Agency,Agreed,{heading}\nCouncil,900,{paid}\n'
                                                    f'Police,240,{unpaid}\n'})
                self.assertEqual((pounds(answer), lines(answer), faults(answer)), ((0, 900, 0), [], []))

    def test_actions_with_costs_are_not_a_budget(self):
        answer = year({'Plan.csv': 'Ref,Action,Owner,Due,Budget,Spent\nA1,Run a day,Police,01/05/2026,£500,£300\n'})
        self.assertEqual((answer['actions']['late'], pounds(answer)), (1, (0, 0, 0)))

    def test_a_line_that_nothing_explains_is_asked_about(self):
        files = {'Sheet.csv': 'Line,Budget,Actual\nStaffing,900,800\nConference,500,400\n'}
        self.assertEqual(lines(year(files)), ['money conference = spending'])
        answer = year({**files, 'safeguard-year.txt': 'money conference = income\n'})
        self.assertEqual((pounds(answer), lines(answer)), ((0, 400, 800), []))

    def test_the_public_report_has_no_guessed_amounts(self):
        files = {'Finance 2026-27.csv': 'Line,Budget,Actual\nStaffing,900,817\nConference,500,400\n'}
        for answers, is_published in (('', False), ('money conference = spending', True)):
            report = run({**files, 'safeguard-year.txt': answers}, 'report', '.', '--year', '2026-27',
                         '--on', '2026-12-21', '--json')
            self.assertEqual('81700' in json.dumps(report), is_published)

    def test_a_ledger_and_its_summary_count_once(self):
        ledger = ('Date,Details,Income,Expenditure\n01/05/2026,Council contribution,90000,\n'
                  '01/06/2026,Police contribution,12000,\n01/07/2026,Payroll,,60000\n01/08/2026,Author,,14750\n')
        answer = year({'Summary.csv': SECTIONS, 'Ledger.csv': ledger})
        self.assertEqual((pounds(answer), lines(answer)), ((0, 102000, 74750), []))
        files = {'Summary.csv': SECTIONS, 'Ledger.csv': ledger + '01/09/2026,Hall,,250\n'}
        answer = year(files)
        self.assertEqual(pounds(answer), (0, 102000, 75000))
        [question] = answer['questions']
        for line, spent in zip(question['lines'], (75000, 74750, 149750)):
            answer = year({**files, 'safeguard-year.txt': line})
            self.assertEqual((pounds(answer), lines(answer)), ((0, 102000, spent), []))

    def test_figures_are_not_money(self):
        answer = year({'Sheet.csv': 'Indicator,Q1 2026/27,Q2 2026/27\nReferrals,300,320\nLow income families,40,42\n'})
        self.assertEqual([source['kind'] for source in answer['sources']], ['figures'])


DATES = '12/05/2026,08/09/2026,24/11/2026'


def attendance(answer):
    return {agency: (groups['all']['present'], groups['all']['expected'])
            for agency, groups in answer['attendance'].items() if agency != 'all'}


def register(present, absent):
    return [f'Agency,{DATES}', f'Council,{present},{present},{present}', f'Police,{present},{absent},{absent}']


class UncertainTotals(unittest.TestCase):
    BUDGET = 'Item,Budget,Actual\nIncome,,\nCouncil,90000,90000\nExpenditure,,\n{}\nTraining,9000,4017\n'

    def check(self, text, totals):
        """The fund is provisional and unpublished until the question is answered. Each answer gives one of @totals."""
        files = {'Finance 2026-27.csv': text}
        answer = year(files)
        self.assertIn('fund', answer['provisional_tables'])
        report = run(files, 'report', '.', '--year', '2026-27', '--on', '2026-12-21', '--json')
        self.assertNotRegex(json.dumps(report), '401700|4,017')
        [question] = answer['questions']
        answers = [year({**files, 'safeguard-year.txt': line}) for line in question['lines']]
        self.assertEqual([(pounds(one)[2], one['provisional_tables']) for one in answers],
                         [(total, []) for total in totals])

    def test_an_unreadable_amount(self):
        for cell in ('#REF!', '#N/A', 'tbc', '50%', '２１７５０'):
            for text in (self.BUDGET.format(f'Staffing,,{cell}'),
                         'Date,Details,Money in,Money out\n01/05/2026,Training,,4000\n02/05/2026,Stamps,,10\n'
                         f'03/05/2026,Paper,,5\n04/05/2026,Pens,,2\n01/06/2026,Staffing,,{cell}\n'):
                with self.subTest(text):
                    self.check(text, [4017])

    def test_an_unreadable_amount_is_not_a_heading(self):
        for cell in ('50%', 'TRUE', 'awaiting invoice'):
            for rows in (f'Staffing,{cell}\nTraining,4000\nVenues,17', f'Training,4000\nVenues,17\nStaffing,{cell}'):
                with self.subTest(rows):
                    self.check(f'Item,Actual\nExpenditure\n{rows}\n', [4017])

    def test_an_unreadable_budget(self):
        for cell in ('#REF!', 'tbc'):
            self.check(self.BUDGET.format(f'Staffing,{cell},100'), [4117])

    def test_an_answer_does_not_cover_another_cell(self):
        [line] = lines(year({'Finance 2026-27.csv': self.BUDGET.format('Website,500,tbc')}))
        answer = year({'Finance 2026-27.csv': self.BUDGET.format('Staffing,500,#REF!'), 'safeguard-year.txt': line})
        self.assertIn('fund', answer['provisional_tables'])

    def test_a_line_and_its_breakdown(self):
        for text, totals in (('Staffing,,60000\n  Manager,,40000\n  Clerk,,10000', [64017, 54017, 114017]),
                             ('Staffing,,60000\nof which agency,,10000', [64017, 14017, 74017]),
                             ('Staffing,,60000\nManager,,40000\nClerk,,20000', [124017, 64017, 64017]),
                             ('Manager,,40000\nClerk,,20000\nStaffing,,60000', [124017, 64017, 64017])):
            with self.subTest(text):
                self.check(self.BUDGET.format(text), totals)

    def test_several_years(self):
        for text in ('Year,Item,Budget,Actual\n2025/26,Staffing,900,800\n2026/27,Staffing,5000,4017\n',
                     'Description,Money in,Money out,Year\nStaffing,,800,2025/26\nStaffing,,4017,2026/27\n',
                     'Item,Budget,Actual\nSpending 2025/26,,\nStaffing,900,800\n'
                     'Spending 2026/27,,\nStaffing,5000,4017\n'):
            with self.subTest(text):
                self.check(text, [4017, 800, 4817])

    def test_no_question_about_nil_or_a_coincidence(self):
        for text in ('Staffing,500,-\nWebsite,70,nil\nTravel,9,', 'Staffing,900,600\nWebsite,400,400\nTravel,300,200'):
            self.assertEqual(lines(year({'Finance 2026-27.csv': self.BUDGET.format(text)})), [])


class YearColumn(unittest.TestCase):
    SHEETS = ('Year,Budget line,Budget,Actual\n{},Staffing,900,800\n{},Staffing,1000,500\n',
              'Description,Money in,Money out,Financial year\nStaffing,,800,{}\nTraining,,500,{}\n')

    def test_a_total_of_several_years_is_provisional(self):
        for sheet in self.SHEETS:
            for years in (('2025/26', '2026/27'), ('2025', '2026'), ('2025/6', '2026/7'), ('FY25', 'FY26')):
                with self.subTest(sheet=sheet, years=years):
                    answer = year({'Fund.csv': sheet.format(*years)})
                    self.assertIn('fund', answer['provisional_tables'])
                    self.assertEqual(len(faults(answer)), 1)

    def test_one_year_or_dated_rows_need_no_warning(self):
        for text in (*(sheet.format('2026/27', '2026-27') for sheet in self.SHEETS),
                     'Expenditure,Q1,Q2,Year\nStaffing,700,100,800\nTraining,200,300,500\n',
                     'Year,Date,Description,Money in,Money out\n2025/26,01/05/2025,Staffing,,800\n'
                     '2026/27,01/05/2026,Staffing,,1300\n'):
            with self.subTest(text):
                answer = year({'Actual 2026-27.csv': text})
                self.assertEqual((pounds(answer)[2], lines(answer), faults(answer)), (1300, [], []))


class Registers(unittest.TestCase):
    EXPECTED = {'Council': (3, 3), 'Police': (1, 3)}

    def read(self, table, **others):
        return year({'Board attendance.csv': '\n'.join(table) + '\n', **others})

    def test_keys(self):
        for present, absent in (('X', '-'), ('/', 'O'), ('A', ''), ('x', 'P')):
            grid, named = register(present, absent), absent or 'Blank'
            pairs = [f'{present},Present', f'{named},Absent']
            layouts = [[f'Key: {present} {sign} present  {named} {sign} absent', *grid] for sign in '=-']
            layouts += [[*grid, '', f'{present}: attended; {named}: did not attend'],
                        [*grid, '', 'Key', *pairs], ['Code,Meaning', *pairs, '', *grid],
                        [f'{row},,{key}' for row, key in zip(grid, ['Key', *pairs])],
                        [*grid, f'Key,{present} = present,{named} = absent']]
            for layout in layouts:
                with self.subTest(layout):
                    answer = self.read(layout)
                    self.assertEqual((attendance(answer), lines(answer), faults(answer)), (self.EXPECTED, [], []))

    def test_ambiguous_marks_are_asked_about(self):
        for present, absent, asked in (('X', 'Apols', ['mark x = present']), ('A', 'N', ['mark a = present']),
                                       ('/', 'N', ['mark slash = present']), ('✓', '', ['mark blank = absent']),
                                       ('Y', '-', ['mark dash = absent']), ('✓', 'X', [])):
            with self.subTest(present + absent):
                answer = self.read(register(present, absent))
                self.assertEqual((attendance(answer), lines(answer)), (self.EXPECTED, asked))
                answer = self.read(register(present, absent), **{'safeguard-year.txt': '\n'.join(asked)})
                self.assertEqual((attendance(answer), lines(answer)), (self.EXPECTED, []))

    def test_a_cell_that_cannot_be_read_makes_the_tables_provisional(self):
        def make(day, mark):
            return ['Meeting,Date,Agency,Present', 'M1,14/05/2026,Police,Yes', f'M2,{day},Police,{mark}',
                    'M3,10/12/2026,Police,No',
                    'M1,14/05/2026,Council,Yes', 'M3,10/12/2026,Council,Yes']

        for day, mark, cell in (('08/10/2026', 'Jo Marsh', 'D3'), ('08/10/2026', '#REF!', 'D3')):
            with self.subTest(day + mark):
                answer = self.read(make(day, mark))
                [question] = answer['questions']
                self.assertLessEqual({'attendance', 'meetings'}, set(answer['provisional_tables']))
                self.assertIn(cell, json.dumps(question))
                self.assertNotIn('marsh', json.dumps(question).lower())
        [question] = self.read(make('08/10/2026', 'Jo Marsh'))['questions']
        answer = self.read(make('08/10/2026', 'Jo Marsh'),
                           **{'safeguard-year.txt': question['lines'][question['choices'].index('present')]})
        self.assertEqual((attendance(answer)['Police'], answer['provisional_tables']), ((2, 3), []))

    def test_people_are_not_groups_or_agencies(self):
        people = (('Jo Tarn', 'Council', 'Y,Y,Apols'), ('Mo Vale', 'Council', 'Y,Apols,Y'),
                  ('Al Reed', 'Police', 'Y,N,N'))
        for headings, cells in (('Name,Role,Agency', '{0},Director,{1}'), ('Organisation,Member', '{1},{0}'),
                                ('Name', '{0} ({1})'), ('Member', '{0} - {1}'), (',Agency', '{0},{1}')):
            with self.subTest(headings):
                answer = self.read([f'{headings},{DATES}', *(f'{cells.format(*one)},{one[2]}' for one in people)])
                self.assertEqual((attendance(answer), len(rows(answer, 'meetings'))), (self.EXPECTED, 3))
                self.assertNotIn('Tarn', json.dumps([answer['attendance'], rows(answer, 'meetings')]))

    def test_people_with_no_agency_are_not_counted(self):
        answer = self.read([f'Name,{DATES}', 'Jo Tarn,Y,Y,N', 'Al Reed,Y,N,Y'])
        self.assertEqual((attendance(answer), len(rows(answer, 'meetings'))), ({}, 3))

    def test_an_independent_member_is_not_from_the_agency_above(self):
        answer = self.read([f'Agency,Name,Role,{DATES}', 'Council,Jo Tarn,Director,Y,Y,N', ',Mo Vale,Manager,N,N,Y',
                            ',Ed Hay,Manager,N,N,N', 'Police,Al Reed,Inspector,Y,N,N', ',Di Fox,Lay member,Y,Y,Y'])
        self.assertEqual(attendance(answer), self.EXPECTED)

    def test_an_independent_member_is_not_an_agency(self):
        agencies = [f'Name,Organisation,{DATES}', 'Jo Tarn,Council,Y,Y,Y', 'Al Reed,Police,Y,N,N']
        for post in 'Independent Chair', 'Independent Scrutineer', 'Lay member', 'Lay Members', 'Independent':
            with self.subTest(post):
                answer = self.read([*agencies, f'Di Fox,{post},Y,Y,Y'])
                self.assertEqual(attendance(answer), self.EXPECTED)
                self.assertEqual({(row['present'], row['expected']) for row in rows(answer, 'attendance')
                                  if row['agency'] == 'All agencies'}, {(4, 6)})
        for agency in 'Independent schools', 'NHS lay member':
            self.assertEqual(attendance(self.read([*agencies, f'Di Fox,{agency},Y,Y,Y'])),
                             {**self.EXPECTED, agency: (3, 3)})

    def test_lists_of_people(self):
        answer = self.read(['Date,Present,Apologies',
                            '12/05/2026,Jo Tarn (Council); Mo Vale (Council),Al Reed (Police)',
                            '08/09/2026,"Jo Tarn, Council; Di Fox",'])
        self.assertEqual(attendance(answer), {'Council': (2, 2), 'Police': (0, 1)})

    def test_totals_and_cancelled_and_future_meetings(self):
        answer = self.read([f'Agency,{DATES},01/12/2026,09/02/2027,Total,%', 'Council,Y,Y,Y,Cancelled,,3,100%',
                            'Police,Y,N,Apols,,Apols,1,33%', 'Total present,2,1,1,,,,', 'Percentage,100%,50%,50%,,,,',
                            'Quorate?,Y,N,N,,,,'])
        self.assertEqual((attendance(answer), len(rows(answer, 'meetings')), lines(answer)), (self.EXPECTED, 3, []))


def stored(kind, events):
    return json.dumps({'safeguard-record': 1, 'kind': kind, 'area': 'salford', 'id': 'r-1',
                       'events': [{'id': f'e{i}', **event} for i, event in enumerate(events)]})


def stored_meeting(date, *agencies):
    return stored('meeting', [{'type': 'opened', 'at': date, 'body': 'executive'},
                              *({'type': 'attended', 'at': date, 'person': f'Jo Tarn {i}', 'agency': agency}
                                for i, agency in enumerate(agencies))])


def make_money(chance):
    """A ledger sheet, the same money as events, and the true totals on 21 December 2026."""
    opening = chance.choice((-1, 1)) * chance.randint(1, 900000)
    sheet = ['Date,Type,Payee,Purpose,Amount', f'2026-04-01,Brought forward,,,{opening / 100:.2f}']
    events = [{'type': 'carried-forward', 'at': '2026-03-31', 'year': '2025-26', 'pence': opening}]
    totals = {'received': 0, 'spent': 0}
    dates = ['2025-11-03', '2026-03-31', '2026-04-01', '2026-08-14', '2026-12-21', '2026-12-22', '2027-04-01']
    for date in sorted(dates * 2 + chance.choices(dates, k=10)):
        pence = chance.randint(2, 5000000)
        kind, cells, fields = chance.choice((
            ('received', 'Contribution,Police,', {'from': 'police'}),
            ('received', 'Income,,Course fees', {'heading': 'Course fees'}),
            ('spent', 'Spending,,Training', {'heading': 'Training'}),
            ('spent', 'Spending,,Room hire', {'heading': 'Room hire'})))
        sheet.append(f'{date},{cells},{pence / 100:.2f}')
        events.append({'type': kind, 'at': date, 'pence': pence, **fields})
        if chance.random() < 0.3:
            refund = chance.randint(1, pence - 1)
            pence -= refund
            sheet.append(f'{date},{cells},{-refund / 100:.2f}')
            events.append({'type': 'corrected', 'at': date, 'entry': f'e{len(events) - 1}', 'pence': pence,
                           'reason': 'Refund'})
        totals[kind] += pence if '2026-04-01' <= date <= '2026-12-21' else 0
    return '\n'.join(sheet) + '\n', events, [opening, totals['received'], totals['spent']]


class StoredRecords(unittest.TestCase):
    """A sheet gets the same result as a stored record of the same facts."""

    def evaluate(self, kind, area, events, at):
        record = {'safeguard-record': 1, 'kind': kind, 'area': area, 'id': 'r-1',
                  'events': [{'id': f'e{i}', **event} for i, event in enumerate(events)]}
        command = ['fund', 'statement'] if kind == 'fund' else [kind]
        return run({'record.json': json.dumps(record)}, *command, 'record.json', '--at', at, '--json')

    def test_quorum(self):
        for area in ('salford', 'leeds'):
            for marks, quorate in (('YYY', 'yes'), ('YNN', 'no')):
                agencies = dict(zip(('local-authority', 'health', 'police'), marks))
                sheet = 'Agency,09/11/2026\n' + ''.join(f'{name},{mark}\n' for name, mark in agencies.items())
                sheet += 'Independent Chair,Y\n'
                [row] = rows(year({'Executive attendance.csv': sheet}, '--policy', area, on='2026-12-21'), 'meetings')
                result = self.evaluate('meeting', area, [
                    {'type': 'opened', 'at': '2026-11-09', 'body': 'executive'},
                    *({'type': 'attended', 'at': '2026-11-09', 'person': name, 'agency': name}
                      for name, mark in agencies.items() if mark == 'Y')], '2026-12-21')
                self.assertEqual((row['quorate'], find(result, 'quorate')), (quorate, quorate))

    def test_fund(self):
        sheet = '2017-18,Budget,Actual\nIncome,,\nPolice,5000,4000\nExpenditure,,\nSundries,100,90\n'
        answer = year({'Sheet.csv': sheet}, '--policy', 'stockport', on='2017-12-31')
        result = self.evaluate('fund', 'stockport', [
            {'type': 'received', 'at': '2017-04-01', 'from': 'police', 'pence': 400000},
            {'type': 'spent', 'at': '2017-04-01', 'heading': 'sundries', 'pence': 9000}], '2017-12-31')
        totals = [sum(row['pence'] for row in rows(answer, 'statement') if row['part'] == part)
                  for part in ('Income', 'Expenditure')]
        [balance] = [row['pence'] for row in rows(answer, 'fund') if row['part'] == 'Balance']
        self.assertEqual([*totals, balance], [400000, 9000, 391000])
        self.assertEqual([find(result, name) for name in ('income_total', 'expenditure_total')], totals)

    def test_a_ledger_and_a_record_agree(self):
        for seed in range(12):
            with self.subTest(seed=seed):
                sheet, events, expected = make_money(random.Random(seed))
                files = {'Ledger.csv': sheet, 'fund.json': stored('fund', events)}
                for names in (['Ledger.csv'], ['fund.json'], list(files)):
                    answer = year({name: files[name] for name in names})
                    totals = {row['part']: row['pence'] for row in rows(answer, 'fund')}
                    self.assertEqual([totals[part] for part in ('Brought forward', 'All income', 'All spending')],
                                     expected, names)
                    self.assertEqual(totals['Balance'], expected[0] + expected[1] - expected[2])
                    self.assertEqual(lines(answer), [])
                result = self.evaluate('fund', 'salford', events, '2026-12-21')
                self.assertEqual([find(result, name) for name in
                                  ('brought_forward', 'income_total', 'expenditure_total')], expected)

    def test_money_that_differs_is_asked_about_and_not_published(self):
        files = {'Ledger.csv': 'Date,Type,Payee,Purpose,Amount\n01/05/2026,Spending,,Training,100\n',
                 'fund.json': stored('fund', [{'type': 'spent', 'at': '2026-05-01', 'heading': 'Training',
                                               'pence': 12345}])}
        answer = year(files)
        self.assertEqual(pounds(answer)[2], 123.45)
        self.assertNotIn('12345', json.dumps(run(files, 'report', '.', '--year', '2026-27', '--json')))
        [question] = answer['questions']
        files['safeguard-year.txt'] = question['lines'][1] + '\n'
        self.assertEqual((pounds(year(files))[2], lines(year(files))), (100, []))

    def test_an_older_copy_of_a_fund_is_not_counted(self):
        events = [{'type': 'spent', 'at': '2026-05-01', 'heading': 'Training', 'pence': 100}] * 2
        answer = year({'a.json': stored('fund', events[:1]), 'b.json': stored('fund', events)})
        self.assertEqual((pounds(answer)[2], len(faults(answer)), lines(answer)), (2, 1, []))

    def test_stored_meetings(self):
        files = {'a.json': stored_meeting('2026-06-09', 'local-authority', 'health', 'police'),
                 'b.json': stored_meeting('2026-11-09', 'local-authority')}
        answer = year(files)
        self.assertEqual([(row['present'], row['quorate']) for row in rows(answer, 'meetings')],
                         [(3, 'yes'), (1, 'no')])
        self.assertLessEqual({(2, 2), (1, 2)}, set(attendance(answer).values()))
        report = run(files, 'report', '.', '--year', '2026-27', '--json')
        self.assertEqual(find(report, 'held'), 2)
        self.assertNotIn('Tarn', json.dumps([answer, report]))

    def test_a_member_that_only_the_model_suggests_is_not_absent(self):
        text = stored_meeting('2026-12-21', 'local-authority', 'police').replace('salford', 'leeds')
        [row] = rows(year({'a.json': text}), 'meetings')
        self.assertEqual((row['present'], row['expected']), (2, 3))

    def test_a_meeting_in_a_register_and_two_files_counts_once(self):
        answer = year({'a.json': stored_meeting('2026-11-09', 'local-authority'),
                       'b.json': stored_meeting('2026-11-09', 'local-authority', 'police'),
                       'Executive attendance.csv': 'Agency,09/11/2026\nCouncil,Y\nPolice,N\nICB,Apologies\n'})
        self.assertEqual(len(rows(answer, 'meetings')), 1)
        self.assertEqual(attendance(answer), {'Council': (1, 1), 'Police': (1, 1), 'ICB': (0, 1)})
        self.assertEqual(len(faults(answer)), 2)

    def test_a_record_that_cannot_be_evaluated_is_a_fault(self):
        for kind, events in (('fund', [{'type': 'spent', 'at': '2026-05-01'}]), ('fund', []), ('meeting', []),
                             ('meeting', [{'type': 'opened', 'at': '2026-05-01'}])):
            answer = year({'a.json': stored(kind, events), 'Budget 2026-27.csv': SECTIONS})
            self.assertEqual((len(faults(answer)), pounds(answer)), (1, (0, 102000, 74750)))

    def test_amounts_too_large_to_add_up_are_data_errors(self):
        for amount in ('10000000000', '90000000000000000'):
            sheet = SECTIONS.replace('Total expenditure,100000,74750,-25250\n',
                                     f'Training,1,{amount},\nWebsite,1,{amount},\n')
            answer = year({'budget 2026-27.csv': sheet})
            self.assertEqual((len(faults(answer)), pounds(answer)), (2, (0, 102000, 74750)))


if __name__ == '__main__':
    unittest.main()
