# SPDX-License-Identifier: LGPL-2.1-or-later
"""The check of a sheet's money against finance's totals. Amounts here are in pounds."""
import csv
import itertools
import json
import os
import pathlib
import pty
import re
import subprocess
import tempfile
import unittest
import zipfile

COMMAND = os.environ['SAFEGUARD']
BOOK = 'Date,Payee,Category,Money in,Money out\n'
# £1,000 is brought forward, £50,000 comes in and £30,600.50 goes out.
ROWS = ('01/04/{0},,Balance b/f,1000,\n22/04/{0},Council,Contribution,40000,\n14/07/{0},Police,Contribution,10000,\n'
        '26/09/{0},Payroll,Staffing,,27000\n03/10/{0},Oak,Training,,2400.50\n12/11/{0},Hall,Conference,,1200\n')
LEDGER = BOOK + ROWS.format(2025)
PARTNERS = 'Agency,Agreed contribution\nCouncil,40000\nPolice,15000\n'
SPENT, RECEIVED, BROUGHT = (f'money {part} in 2025-26' for part in ('spent', 'received', 'brought forward'))
TRUE = [f'{SPENT} = £30,600.50', f'{RECEIVED} = £50,000', f'{BROUGHT} = £1,000']
STORED = json.dumps({'safeguard-record': 1, 'kind': 'fund', 'id': 'f-1', 'area': 'leeds', 'events': [
    {'id': 'e1', 'type': 'received', 'at': '2025-05-01', 'from': 'police', 'pence': 500000},
    {'id': 'e2', 'type': 'spent', 'at': '2025-06-01', 'heading': 'training', 'pence': 120000}]})


class Case(unittest.TestCase):
    def setUp(self):
        self.home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.office = self.home / 'office'
        self.office.mkdir()
        self.mapping = self.office / 'safeguard-year.txt'
        self.write('ledger.csv', LEDGER)

    def write(self, name, text):
        (self.office / name).write_text(text, encoding='utf-8')

    def give(self, *lines):
        self.write(self.mapping.name, ''.join(f'{line}\n' for line in lines))

    def call(self, verb, *options, on='2026-06-15'):
        return subprocess.run([COMMAND, verb, 'office', '--on', on, *options], cwd=self.home, check=True,
                              stdin=subprocess.DEVNULL, capture_output=True, encoding='utf-8').stdout

    def report(self, year='2025-26', on='2026-06-15'):
        return json.loads(self.call('report', '--year', year, '--json', on=on))

    def year(self, on='2026-06-15'):
        return json.loads(self.call('year', '--json', on=on))

    def public_tables(self):
        folder = pathlib.Path(tempfile.mkdtemp(dir=self.home))
        self.call('report', '--year', '2025-26', '--output', folder)
        return {path.stem: list(csv.reader(path.read_text(encoding='utf-8-sig').splitlines()))
                for path in folder.glob('*.csv')}

    def marks(self):
        return {name: [row[-1] for row in rows[:2]] for name, rows in self.public_tables().items()}

    def page(self):
        self.call('report', '--year', '2025-26', '--output', 'report.html', '--force')
        return (self.home / 'report.html').read_text(encoding='utf-8')

    def wanted(self, **keys):
        return [one['subject'] for one in self.report(**keys)['wanted_totals']]

    def ignored_rows(self, **keys):
        return sorted(one['row'] for one in self.year(**keys)['remarks'] if one['file'] == self.mapping.name)


class StatesTest(Case):
    def test_with_no_total_the_money_is_published_and_marked(self):
        report, year = self.report(), self.year()
        self.assertEqual((report['fund']['spending'], report['fund']['checked']), (30600.5, False))
        self.assertEqual(self.wanted(), [SPENT, RECEIVED, BROUGHT])
        self.assertIn('money', [one['id'] for one in report['missing']])
        self.assertEqual((year['questions'], year['provisional_tables']), ([], []))
        self.assertEqual({row['checked'] for row in year['tables']['fund']['rows']}, {'no'})
        self.assertEqual(self.marks(), dict.fromkeys(('contributions', 'spending', 'statement'), ['Checked', 'no']))
        page = self.page()
        for title in ('Contributions by partner', 'Spending by purpose', 'Fund statement', 'How the money was spent'):
            self.assertIn(f'{title} (not checked)', page)
        self.assertEqual(page.count('not been checked against finance'), 2)

    def test_the_word_chart_is_marked_and_keeps_each_amount_on_one_line(self):
        self.call('report', '--year', '2025-26', '--output', 'draft.docx')
        with zipfile.ZipFile(self.home / 'draft.docx') as draft:
            chart, = (draft.read(name).decode() for name in draft.namelist()
                      if re.fullmatch(r'word/charts/\w+\.xml', name))
        self.assertIn('(not checked)', chart)
        self.assertEqual(re.findall(r'<c:dLbls>.*?<a:bodyPr(.*?)/>', chart), [" wrap='none'"])

    def test_the_request_has_lines_to_copy_and_none_of_our_figures(self):
        text = self.call('report', '--missing')
        self.assertEqual([line for line in text.splitlines() if line.startswith('money ')],
                         [f'{subject} = £...' for subject in (SPENT, RECEIVED, BROUGHT)])
        self.assertNotRegex(text, r'£\d')

    def test_only_the_figures_that_the_sheets_have_are_wanted_and_only_after_the_year(self):
        self.write('ledger.csv', BOOK + '26/09/2025,Payroll,Staffing,,27000\n03/10/2025,Oak,Training,,900\n')
        self.assertEqual((self.wanted(), self.wanted(on='2026-03-31')), ([SPENT], []))

    def test_totals_that_agree_remove_the_mark(self):
        self.give(*TRUE)
        report = self.report()
        self.assertEqual((report['fund']['spending'], report['fund']['checked'], self.wanted()), (30600.5, True, []))
        self.assertNotIn('money', [one['id'] for one in report['missing']])
        self.assertEqual(self.marks(), dict.fromkeys(('contributions', 'spending', 'statement'), ['Checked', 'yes']))
        self.assertNotRegex(self.page(), 'finance|not checked')
        self.assertEqual(self.year()['tables']['fund']['title'], 'The fund')

    def test_one_total_confirms_only_its_own_table(self):
        self.give(TRUE[0])
        self.assertEqual({name: marks[1] for name, marks in self.marks().items()},
                         {'contributions': 'no', 'spending': 'yes', 'statement': 'no'})

    def test_a_total_that_disagrees_withholds_the_fund(self):
        self.give(f'{SPENT} = £30,602.51', *TRUE[1:])
        report, year = self.report(), self.year()
        self.assertEqual([report['fund'][name] for name in ('brought_forward', 'contributions_paid', 'spending')],
                         [None] * 3)
        self.assertEqual(self.public_tables(), {})
        self.assertIn('fund', year['provisional_tables'])
        self.assertEqual(report['questions'], year['questions'])
        question, = year['questions']
        self.assertRegex(question['asks'], r'£30,602\.51.*£30,600\.50.*£2\.01 less')
        self.assertEqual(question['lines'], [f'{SPENT} without its rows = £30,602.51'])
        self.assertIn(question['lines'][0], self.call('report', '--missing').splitlines())

    def test_rounding(self):
        (self.office / 'ledger.csv').unlink()
        purposes = ('Staffing', 'Training', 'Conference', 'Website', 'Printing', 'Travel')
        for unit, amount, nearest, too_far in (('', '1000.25', 6003.5, 6003.51), ('', '1000', 6003, 6003.01),
                                               (' £000', '10', 63000, 63001), (' £000', '10.5', 63300, 63301)):
            self.write('budget.csv', f'Line,Actual 2025/26{unit}\nExpenditure,\n'
                       + ''.join(f'{name},{amount}\n' for name in purposes))
            for total, agrees in ((nearest, True), (too_far, False)):
                with self.subTest(amount=amount + unit, total=total):
                    self.give(f'{SPENT} = {total}')
                    self.assertIs(self.report()['fund']['checked'], agrees)

    def test_a_title_has_both_marks(self):
        self.give(f'{SPENT} without its rows = £31,000')
        self.assertRegex(self.year()['tables']['fund']['title'], 'as given by finance.*not checked')

    def test_totals_without_their_rows(self):
        self.write('partners.csv', PARTNERS)
        self.assertEqual(self.report()['fund']['paid_less_than_agreed'], ['Police'])
        self.give(f'{SPENT} = £31,000', f'{RECEIVED} = £52,000', f'{BROUGHT} = £700')
        self.give(*[question['lines'][-1] for question in self.report()['questions']])
        report, tables = self.report(), self.public_tables()
        self.assertEqual([row[:2] for row in tables['statement'][1:]], [
            ['Brought forward', '700.00'], ['Contributions paid', ''], ['Other income', ''], ['Income', '52000.00'],
            ['Spending', '31000.00'], ['Carried forward', '21700.00']])
        self.assertEqual(report['fund']['given_by_finance'], ['spending', 'income', 'brought_forward'])
        self.assertEqual((report['fund']['paid_less_than_agreed'], report['questions']), ([], []))
        self.assertNotIn('spending', tables)
        self.assertIn('money', [one['id'] for one in report['missing']])
        self.assertIn('£31,000, as given by finance', self.page())
        rows = self.year()['tables']['fund']['rows']
        self.assertEqual({row['part']: row['pence'] for row in rows if row['pence'] or row['unpaid']}, {
            'Brought forward': 70000, 'All income': 5200000, 'All spending': 3100000, 'Balance': 2170000})

    def test_giving_up_the_rows_approves_only_that_amount(self):
        for lines in itertools.permutations([f'{SPENT} without its rows = £31,000', f'{SPENT} = £13,000']):
            self.give(*lines)
            self.assertEqual((self.report()['fund']['spending'], len(self.ignored_rows())), (None, 1))

    def test_a_corrected_sheet_gets_its_breakdown_back(self):
        self.give(f'{SPENT} without its rows = £31,000.50')
        self.write('ledger.csv', LEDGER + '02/02/2026,Elm,Website,,400\n')
        fund = self.report()['fund']
        self.assertEqual((fund['given_by_finance'], fund['spending_by_purpose']['Website']), ([], 400))

    def test_a_figure_that_the_sheets_lack_is_asked_about(self):
        self.write('ledger.csv', BOOK + '26/09/2025,Payroll,Staffing,,27000\n03/10/2025,Oak,Training,,900\n')
        self.give(f'{SPENT} = 27900', TRUE[1], f'{BROUGHT} = 0')
        self.assertEqual([one['lines'] for one in self.report()['questions']],
                         [[f'{RECEIVED} without its rows = £50,000']])

    def test_an_opening_balance_inside_the_given_income_counts_once(self):
        self.give(f'{RECEIVED} without its rows = £51,000')
        fund = self.report()['fund']
        self.assertEqual((fund['income'], fund['brought_forward'], fund['carried_forward']), (51000, None, None))


class LinesTest(Case):
    def test_spellings(self):
        for line in ('Money Received in 2025/26 = 50000', f'{RECEIVED} = (50,000.00)', f'{RECEIVED}=-£50,000',
                     'money received in 2025-2026 = 50,000.00 CR'):
            with self.subTest(line):
                self.give(line)
                self.assertEqual((self.wanted(), self.ignored_rows()), ([SPENT, BROUGHT], []))

    def test_each_ignored_line_is_named(self):
        self.give('money spent on training in 2025-26 = £2,400.50', f'{SPENT} = £...', 'money spent in 2025 = £1',
                  f'{SPENT} = about 30000', f'{RECEIVED} = £5,000', TRUE[1], TRUE[1], 'money spent in 2026-27 = £9',
                  f'{BROUGHT} = {"9" * 30}')
        rows = [1, 2, 3, 4, 5, 8, 9]
        self.assertEqual((self.ignored_rows(), self.wanted()), (rows, [SPENT, BROUGHT]))
        for options in ([], ['--missing']):
            self.assertEqual(sorted(map(int, re.findall(r'line (\d) is ignored', self.call('report', *options)))), rows)

    def test_an_answer_about_a_budget_line_keeps_its_meaning(self):
        (self.office / 'ledger.csv').unlink()
        self.write('budget.csv', 'Line,Actual 2025/26\nExpenditure,\nStaffing,900\nTraining,70\nSpent on venues,40\n')
        self.give('money spent on venues = nothing')
        self.assertEqual((self.report()['fund']['spending'], self.ignored_rows()), (970, []))

    def test_a_total_applies_from_31_march(self):
        self.give(f'{SPENT} = £5')
        for on, n_questions in (('2026-03-30', 0), ('2026-03-31', 1)):
            self.assertEqual([len(answer['questions']) for answer in (self.year(on), self.report(on=on))],
                             [n_questions] * 2)

    def test_a_total_affects_no_other_year(self):
        self.write('ledger.csv', LEDGER + ROWS.format(2026).split('\n', 1)[1])
        self.give(f'{SPENT} = £5', 'money brought forward in 2026-27 = £20,399.50')
        self.assertEqual((self.year()['questions'], self.year()['provisional_tables']), ([], []))
        self.assertEqual(len(self.report()['questions']), 1)
        later = self.report('2026-27', '2027-06-01')
        self.assertEqual((later['fund']['brought_forward'], len(later['wanted_totals'])), (20399.5, 2))

    def test_a_stored_fund_is_never_marked_or_changed(self):
        (self.office / 'ledger.csv').unlink()
        self.write('fund.json', STORED)
        for lines in ([], [f'{SPENT} = £5', f'{BROUGHT} without its rows = £7']):
            self.give(*lines)
            report = self.report()
            self.assertEqual((report['fund']['spending'], report['fund']['checked']), (1200, True))
            self.assertEqual((report['questions'], self.wanted(), len(self.ignored_rows())), ([], [], len(lines)))
            self.assertEqual({marks[1] for marks in self.marks().values()}, {'yes'})


class QuestionsTest(Case):
    def test_a_total_ends_only_the_questions_about_its_side_and_year(self):
        for row, ended_by in (('20/03/2026,Elm,Website,,tbc', TRUE[0]), ('20/03/2026,Schools,Fees,tbc,', TRUE[1]),
                              (',Total,,,99', TRUE[0]), ('20/03/2026,Elm,Cancelled,,70', TRUE[0]),
                              ('20/04/2026,Elm,Website,,tbc', None)):
            self.write('ledger.csv', f'{LEDGER}{row}\n')
            for line in TRUE:
                with self.subTest(row=row, line=line):
                    self.give(line)
                    self.assertEqual(self.year()['questions'] == [], line == ended_by)
                    self.assertEqual(self.report()['fund']['spending'], 30600.5 if line == ended_by else None)

    def test_totals_are_wanted_while_the_fund_is_withheld(self):
        self.write('ledger.csv', f'{LEDGER}20/03/2026,Elm,Website,,tbc\n')
        self.assertEqual((self.report()['fund']['spending'], self.wanted()), (None, [SPENT, RECEIVED, BROUGHT]))

    def test_next_year_compares_only_checked_money(self):
        for lines, paid in (([], None), (TRUE, 10000)):
            self.write('ledger.csv', LEDGER)
            self.give(*lines)
            (self.office / 'report.json').unlink(missing_ok=True)
            self.write('report.json', json.dumps(self.report()))
            self.write('ledger.csv', BOOK + ROWS.format(2026).split('\n', 1)[1])
            fund = self.report('2026-27', '2027-06-01')['fund']
            self.assertEqual((fund['contributions']['Police']['last_year'], fund['brought_forward']),
                             (paid, paid and 20399.5))

    def test_the_terminal_takes_the_amounts(self):
        keyboard, terminal = pty.openpty()
        self.addCleanup(os.close, keyboard)
        self.addCleanup(os.close, terminal)
        self.give('# Ours')
        # A reply that is no amount, a typo, a total that differs and a skip. Then the two that disagree come back.
        os.write(keyboard, b'lots\n3600.50\n52,000\n\n30600.50\nyes\n')
        subprocess.run([COMMAND, 'report', 'office', '--on', '2026-06-15', '--missing'], cwd=self.home, check=True,
                       stdin=terminal, stdout=terminal, timeout=60)
        self.assertEqual(self.mapping.read_text(encoding='utf-8').splitlines(), [
            '# Ours', f'{RECEIVED} = 52,000', f'{SPENT} = 30600.50', f'{RECEIVED} without its rows = £52,000'])


if __name__ == '__main__':
    unittest.main()
