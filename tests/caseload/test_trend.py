# SPDX-License-Identifier: LGPL-2.1-or-later
"""Months and other periods, the trend, and options that are given twice."""
import collections
import csv
import datetime
import io
import json
import os
import pathlib
import subprocess
import tempfile
import unittest
import xml.etree.ElementTree as ET
import zipfile

from test_activity import COMMAND, invent, write_census

MONTHS = [f'{2023 + (n + 3) // 12}-{(n + 3) % 12 + 1:02}' for n in range(12)]


def find_series(answer, name, group=None):
    return [row for row in answer['trend']['rows'] if row['id'] == name and row['group'] == group]


class Case(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def ask(self, *arguments, status=0, given=None):
        done = subprocess.run([COMMAND, 'caseload', *arguments], capture_output=True, text=True, timeout=60,
                              input=given, env={**os.environ, 'COLUMNS': '100'})
        self.assertEqual(done.returncode, status, done.stderr)
        return done.stdout if status == 0 else ' '.join(done.stderr.split())

    def answer(self, *arguments, **keys):
        return json.loads(self.ask(*arguments, '--json', **keys))

    def census(self, number=400, year=2024):
        path = self.folder / f'{year}.xml'
        path.write_text(write_census(invent(1, number), year))
        return path

    def referrals(self, dates, team='North'):
        """Every third referral has no further action. Every second one is in the South."""
        path = self.folder / 'referrals.csv'
        path.write_text('Child ID,Date of referral,NFA,Team\n' + ''.join(
            f'C{n},{date},{"no" if n % 3 else "yes"},{"South" if n % 2 else team}\n' for n, date in enumerate(dates)))
        return path

    def daily(self, first, days, **keys):
        start = datetime.date.fromisoformat(first)
        return self.referrals([start + datetime.timedelta(n) for n in range(days)], **keys)


class Periods(Case):
    def test_each_form(self):
        forms = {
            ('2023-10-01', '2023-10-31'): ['2023-10', 'October 2023', ' oct 2023 ', '10/2023', 'Oct-2023', '2023 Oct'],
            ('2024-02-01', '2024-02-29'): ['Feb 2024'],
            ('2023-04-01', '2023-09-30'): ['2023-24 H1', '6 months to Sept 2023', 'six months to 30/09/2023'],
            ('2023-10-01', '2024-03-31'): ['2023/24 h2', '6 months', 'last 6 months', '2023-10..2024-03'],
            ('2023-05-29', '2023-11-28'): ['6 months to 2023-11-28'],
            ('2023-03-01', '2023-08-30'): ['6 months to 30 August 2023'],
            ('2023-06-01', '2023-11-28'): ['2023-06-01..2023-11-28', '2023-06-01 to 2023-11-28',
                                           '01/06/2023 - 28/11/2023', 'from 1 June 2023 to 28 November 2023'],
            ('2022-11-01', '2023-10-31'): ['October 2023 rolling'],
            ('2023-04-01', '2024-03-31'): ['2023 to 2024'],
        }
        periods = self.answer(self.census(), *(f'--period={one}' for some in forms.values() for one in some))['periods']
        self.assertEqual([(one['from'], one['to']) for one in periods],
                         [dates for dates, some in forms.items() for _ in some])

    def test_a_year_comes_before_a_month(self):
        path = self.census()
        # The rules of 2011 cannot be applied, so the error shows which date was meant.
        self.assertRegex(self.ask(path, '--period', '2011-12', status=1), '31 Mar 2012|2012-03-31')
        self.assertRegex(self.ask(path, '--period', 'Dec 2011', status=1), '31 Dec 2011|2011-12-31')

    def test_bad_periods(self):
        path = self.daily('2023-06-01', 5)
        for period, problem in (('2023-13', 'not recognised'), ('2023-24 H3', 'not recognised'),
                                ('October', 'not recognised'), ('Octember 2023', 'not recognised'),
                                ('2023-11-28..2023-06-01', 'ends before'), ('2023-06-31..2023-11-28', 'not a valid'),
                                ('6 months to soon', 'not a valid'), ('0 months', '36 months'),
                                ('2020-01-01..2023-01-01', '36 months')):
            self.assertRegex(self.ask(path, '--period', period, status=2), f'--period: .*{problem}')

    def test_overlapping_dates_do_not_reveal_a_small_number(self):
        path = self.daily('2023-04-01', 366)
        for last, shown in (('2023-11-25', 1), ('2023-10-28', 2)):
            periods = self.answer(path, '--publish', '--period', '2023-06-01..2023-11-28',
                                  '--period', f'2023-06-01..{last}')['periods']
            for numbers in ([one['activity']['rows'][0]['number'] for one in periods],
                            [one['measures'][-1]['denominator'] for one in periods]):
                self.assertLessEqual(2 - numbers.count(None), shown)
                self.assertEqual(numbers == [181, 150], shown == 2)


class Trend(Case):
    def test_months_agree_with_the_cases_and_with_single_periods(self):
        paths = [self.census(year=2023), self.census()]
        answer = self.answer(*paths, '--trend')
        for name, date in (('referrals', 'referred'), ('assessments', 'assessed'), ('plans-begun', 'plan')):
            counts = collections.Counter(str(case[date])[:7] for case in invent(1, 400))
            self.assertEqual([(row['from'][:7], row['number']) for row in find_series(answer, name)],
                             [(month, counts[month]) for month in MONTHS])
        alone = self.answer(*paths, *(f'--period={month}' for month in MONTHS))['periods']
        for name in ('assessments-in-45-days', 'conferences-in-15-days', 're-referrals'):
            self.assertEqual([(row['number'], row['denominator']) for row in find_series(answer, name)],
                             [(one['numerator'], one['denominator'])
                              for month in alone for one in month['measures'] if one['id'] == name])

    def test_gaps_and_part_months(self):
        answer = self.answer('/dev/stdin', '--trend', given=self.daily('2023-06-01', 168).read_text())
        for name in ('referrals', 'referrals-no-further-action'):
            rows = find_series(answer, name)
            self.assertEqual((len(rows), rows[-1]['to']), (12, '2023-11-15'))
            self.assertEqual([(row['status'], row['number'], bool(row['reason'])) for row in rows[:6]],
                             [('not-known', None, True)] * 6)
            self.assertEqual([(row['denominator'] or row['number'], row['in_part']) for row in rows[6:]],
                             [(30, False), (31, False), (31, False), (30, False), (31, False), (15, True)])
        # The year before is missing, so this would start too low and then seem to rise.
        self.assertEqual({row['status'] for row in find_series(answer, 're-referrals')} - {'not-known'}, set())

    def test_a_short_list_has_no_zeros_outside_its_dates(self):
        answer = self.answer(self.referrals(['2023-07-03', '2023-09-04']), '--trend', '--year', '2023-24')
        self.assertEqual([row['number'] for row in find_series(answer, 'referrals')],
                         [None] * 3 + [1, 0, 1] + [None] * 6)
        self.assertEqual([row['status'] for row in find_series(answer, 'referrals-no-further-action')],
                         ['not-known'] * 3 + ['known', 'none', 'known'] + ['not-known'] * 6)

    def test_the_latest_visit_says_nothing_about_earlier_months(self):
        path = self.folder / 'list-8.csv'
        path.write_text('Child Unique ID,Date Started to be Looked After,Date of Last Social Work Visit\n' + ''.join(
            f'C{n},2022-01-10,{f"2023-11-{n + 1:02}" if n > 1 else "2023-06-01"}\n' for n in range(30)))
        rows = find_series(self.answer(path, '--trend', '--period', '2023-09..2023-11'),
                           'looked-after-visits-not-overdue')
        self.assertEqual([(row['status'], row['number'], row['denominator']) for row in rows],
                         [('not-known', None, None)] * 2 + [('known', 28, 30)])

    def test_groups(self):
        answer = self.answer(self.daily('2023-04-01', 61), '--trend', '--by', 'Team', '--period', '2023-04..2023-05')
        self.assertEqual([[(row['number'], row['denominator'])
                           for row in find_series(answer, 'referrals-no-further-action', group)]
                          for group in (None, 'North', 'South')],
                         [[(10, 30), (11, 31)], [(5, 15), (6, 16)], [(5, 15), (5, 15)]])

    def test_a_small_month_does_not_follow_from_the_total(self):
        path = self.referrals(f'{month}-{n * 27 // number + 1:02}'
                              for month, number in zip(MONTHS, [30] * 5 + [3] + [30] * 6) for n in range(number))
        arguments = path, '--trend', '--publish', '--year', '2023-24', '--policy', 'leeds'
        answer = self.answer(*arguments)
        whole, = (one for one in answer['measures'] if one['id'] == 'referrals-no-further-action')
        rows = find_series(answer, 'referrals-no-further-action')
        for total, months in ((answer['activity']['rows'][0]['number'],
                               [row['number'] for row in find_series(answer, 'referrals')]),
                              (whole['denominator'], [row['denominator'] for row in rows]),
                              (whole['numerator'], [row['number'] for row in rows])):
            self.assertIsNone(months[5])
            self.assertIn([total, *months].count(None), (2, 3))
        self.assertEqual((rows[5]['status'], rows[5]['percent']), ('suppressed', None))
        self.assertEqual([(row['of'], row['year']) for row in answer['trend_comparisons']['rows']
                          if row['id'] == 'referrals-no-further-action'],
                         [('Yorkshire and The Humber', '2023-24'), ('England', '2023-24')])
        table = list(csv.DictReader(io.StringIO(self.ask(*arguments, '--csv'))))
        self.assertEqual([row['number'] for row in table],
                         ['*' if row['status'] == 'suppressed' and row['number'] is None
                          else '' if row['number'] is None else str(row['number']) for row in answer['trend']['rows']])

    def test_the_json_has_the_notes(self):
        topics = [row['topic'] for row in self.answer(self.census(40), '--trend')['trend_notes']['rows']]
        self.assertLessEqual({'method', 'reason', 'source'}, set(topics))

    def test_errors_in_a_file_use_no_ids_or_developers_words(self):
        cut = self.folder / 'cut.xml'
        cut.write_text(self.census(40).read_text()[:900])
        self.assertIn('Export or save the file again', self.ask(cut, '--trend', status=1))
        old = self.ask(self.referrals(['2001-12-01']), '--trend', status=1)
        self.assertIn('[no-edition]', old)
        self.assertNotIn('england-', old)

    def test_the_page(self):
        page = self.folder / 'trend.html'
        text = self.ask(self.daily('2023-06-01', 168, team='<b>&'), '--trend', '--by', 'Team', '--policy', 'leeds',
                        '--output', page)
        self.assertLessEqual(len(text.splitlines()), 25)
        html = page.read_text()
        body = ET.fromstring(html[html.index('<main>'):html.index('</main>') + 7].replace('<br>', ''))
        figure, = (one for one in body.iter('figure') if one.findtext('h3') == 'Referrals with no further action')
        rows = {row[0].text: [cell.text for cell in row[1:]] for row in figure.iter('tr')}
        self.assertEqual(rows['Percentage'], ['?'] * 6 + ['33%', '35%', '32%', '33%', '32%', '(33%)'])
        self.assertIn('<b>&', rows)
        self.assertEqual([one.get('fill') == '#FFF' for one in figure.iter('circle')], [False] * 5 + [True])
        self.assertEqual([''.join(one.itertext()).split(' 20')[0].strip() for one in figure.iter('span')],
                         ['Leeds', 'Yorkshire and The Humber', 'England'])

    def test_the_workbook(self):
        path = self.folder / 'trend.xlsx'
        done = subprocess.run([COMMAND, 'caseload', self.census(), '--trend', '-o', path], capture_output=True,
                              text=True)
        if 'libxlsxwriter' in done.stderr:
            self.skipTest('built without workbooks')
        with zipfile.ZipFile(path) as book:
            names = [one.get('name') for one in ET.fromstring(book.read('xl/workbook.xml')).iterfind('.//{*}sheet')]
        self.assertEqual(names[:3], ['Trend', 'Trend comparisons', 'Measures'])


class Options(Case):
    def test_nothing_is_ignored(self):
        path = self.daily('2023-06-01', 5)
        for arguments, problem in (
                (('--by', 'Team', '--by=NFA'), '--by was given more than once'),
                (('--trend', '--period', '2023-10', '--period', '2023-11'), '--trend: .* one period'),
                (('--trend', '--overdue'), '--trend cannot'), (('-o', self.folder / 'a.html'), 'Add --trend')):
            self.assertRegex(self.ask(path, *arguments, status=2), problem)
        self.ask(path, '--by', 'Team', '--by', 'Team')

    def test_a_later_year_replaces_an_earlier_one(self):
        path = self.daily('2023-06-01', 5)
        self.assertEqual(self.ask(path, '--year', '2022-23', '--year', '2023-24', '--json'),
                         self.ask(path, '--year', '2023-24', '--json'))

    def test_an_unknown_column_lists_the_others(self):
        self.assertRegex(self.ask(self.daily('2023-06-01', 5), '--by', 'Ward', status=1), '"Ward".*"NFA", "Team"')


if __name__ == '__main__':
    unittest.main()
