# SPDX-License-Identifier: LGPL-2.1-or-later
"""Each measure is right, or says what the files cannot show."""
import csv
import datetime
import io
import json
import os
import pathlib
import subprocess
import tempfile
import unittest
from xml.etree import ElementTree

import openpyxl

COMMAND = os.environ['SAFEGUARD']
AGAIN, NFA = 're-referrals', 'referrals-no-further-action'
REFERRALS = [('R1', '2025-06-02'), ('R2', '2025-07-14'), ('R3', '2025-09-08')]
LIST_7 = ('Child Unique ID,Child Protection Plan Start Date,Date of latest review conference,'
          'Child Protection Plan End Date,Number of Previous Child Protection Plans')


def each_day(first, last):
    first, last = datetime.date.fromisoformat(first), datetime.date.fromisoformat(last)
    return [first + datetime.timedelta(n) for n in range((last - first).days + 1)]


class ScopesTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def file(self, text, ending):
        name = f'{len(list(self.folder.iterdir()))}.{ending}'
        (self.folder / name).write_text(text, encoding='utf-8')
        return name

    def table(self, headings, rows):
        return self.file('\n'.join([headings, *(','.join(map(str, row)) for row in rows)]) + '\n', 'csv')

    def census(self, year):
        """The same eight children are referred every June, a day earlier each year."""
        date = f'{year - 1}-06-{2040 - year}'
        children = ''.join(
            f'<Child><ChildIdentifiers><LAchildID>C{n}</LAchildID></ChildIdentifiers><CINdetails>'
            f'<CINreferralDate>{date}</CINreferralDate><CINclosureDate>{date}</CINclosureDate>'
            '<ReferralNFA>true</ReferralNFA></CINdetails></Child>' for n in range(8))
        return self.file(f'<Message><Header><CollectionDetails><Collection>CIN</Collection><Year>{year}</Year>'
                         f'<ReferenceDate>{year}-03-31</ReferenceDate></CollectionDetails></Header>'
                         f'<Children>{children}</Children></Message>', 'xml')

    def ask(self, *arguments, status=0):
        done = subprocess.run([COMMAND, 'caseload', *arguments], cwd=self.folder, capture_output=True, check=False,
                              text=True)
        self.assertEqual(done.returncode, status, done.stderr)
        return done

    def measures(self, *arguments):
        """The measures that have figures and those that are not known, both by id."""
        answer = json.loads(self.ask(*arguments, '--json').stdout)
        shown, unknown = ({one['id']: one for one in answer[name]} for name in ('measures', 'measures_not_known'))
        self.assertFalse(shown.keys() & unknown.keys())
        self.assertTrue(all(one['reason'] for one in unknown.values()))
        return shown, unknown

    def test_a_missing_or_empty_column_is_not_zero(self):
        plans = [(child, date, '') for child, date in REFERRALS]
        for measure, headings, rows in (
                (NFA, 'Child ID,Date of referral', REFERRALS),
                (NFA, 'Child ID,Date of referral,NFA', plans),
                ('plans-second-or-later', 'Child ID,CP plan start,CP plan end', plans),
                ('plans-second-or-later', 'Child ID,CP plan start,Number of previous child protection plans', plans),
                ('plans-ended-after-two-years', 'Child ID,CP plan start', REFERRALS),
                ('plans-at-31-march-of-two-years', 'Child ID,CP plan start', REFERRALS),
                ('assessments-in-45-days', 'Child ID,Assessment start date', REFERRALS),
                ('conferences-in-15-days', 'Child ID,Section 47 start date', REFERRALS)):
            with self.subTest(measure=measure, headings=headings):
                _, unknown = self.measures(self.table(headings, rows), '--year', '2025-26')
                self.assertTrue(unknown[measure]['expected'])

    def test_a_real_zero_is_shown(self):
        path = self.table('Child ID,Date of referral,NFA', [(*row, 'no') for row in REFERRALS])
        shown, unknown = self.measures(path, '--year', '2025-26')
        self.assertEqual([shown[NFA][key] for key in ('numerator', 'denominator', 'status')], [0, 3, 'known'])
        self.assertFalse(any(one['expected'] for one in unknown.values()))

    def test_no_output_has_a_figure_that_is_not_known(self):
        asked = self.table('Child ID,Date of referral', REFERRALS), '--year', '2025-26'
        reason = self.measures(*asked)[1][NFA]['reason']
        self.assertIn(NFA, self.measures(*asked, '--publish')[1])
        for option in '--measures', '--publish':
            done = self.ask(*asked, option, '--csv')
            self.assertEqual([row['id'] for row in csv.DictReader(io.StringIO(done.stdout))], [AGAIN])
            self.assertIn(reason, ' '.join(done.stderr.split()))
            self.assertIn(reason, ' '.join(self.ask(*asked, option).stdout.split()))
        listed = self.ask(*asked, '--list', NFA).stdout
        self.assertIn(reason, ' '.join(listed.split()))
        self.assertNotIn('R1', listed)

    def test_an_empty_list(self):
        _, unknown = self.measures(self.table('Child ID,Date of referral', REFERRALS), self.table(LIST_7, []),
                                   '--year', '2025-11-28')
        for measure in 'plans-reviewed-in-time', 'plans-second-or-later', 'plans-at-31-march-of-two-years':
            self.assertTrue(unknown[measure]['expected'])

    def test_the_latest_review_gives_only_what_is_overdue_now(self):
        """The second child's next review was due six months after 1 April, on 1 October."""
        list_8 = 'Child Unique ID,Date Started to be Looked After,Date of Latest Statutory Review'
        for headings, rest, full, instead in (
                (LIST_7, ('', 0), 'plans-reviewed-in-time', 'plan-reviews-not-overdue'),
                (list_8, (), 'looked-after-reviewed-in-time', 'care-reviews-not-overdue')):
            path = self.table(headings, [('V1', '2024-01-08', '2025-11-03', *rest),
                                         ('V2', '2024-01-08', '2025-04-01', *rest)])
            shown, unknown = self.measures(path, '--year', '2025-11-28')
            self.assertTrue(unknown[full]['expected'])
            self.assertEqual([shown[instead][key] for key in ('numerator', 'denominator', 'published_figures')],
                             [1, 2, []])
            listed = self.ask(path, '--year', '2025-11-28', '--list', instead, '--csv').stdout
            self.assertEqual({row['child']: row['in_numerator'] for row in csv.DictReader(io.StringIO(listed))},
                             {'V1': 'yes', 'V2': 'no'})

    def test_a_six_month_list_counts_six_months(self):
        """Of the plans that started in April, the list has only those that are still open."""
        recent = each_day('2025-06-01', '2025-11-28')
        rows = [(f'New{n}', date, '', '', 0) for n, date in enumerate(recent)]
        rows += [(f'Ended{n}', '2025-01-06', '2025-04-01', date, 0) for n, date in enumerate(recent)]
        rows += [(f'April{n}', '2025-04-07', '2025-07-01', '', 1) for n in range(50)]
        shown, _ = self.measures(self.table(LIST_7, rows), '--year', '2025-11-28')
        second = shown['plans-second-or-later']
        self.assertEqual([second[key] for key in ('numerator', 'denominator', 'status', 'to')],
                         [0, len(recent), 'in-part', '2025-11-28'])
        self.assertTrue('2025-05-15' < second['from'] <= '2025-06-01', second['from'])
        self.assertEqual(shown['plans-at-31-march-of-two-years']['status'], 'known')

    def test_a_short_list_of_annex_a_also_covers_six_months(self):
        path = self.table(LIST_7, [('Old', '2025-04-07', '2025-07-01', '', 1), ('New', '2025-11-03', '', '', 0)])
        second = self.measures(path, '--year', '2025-11-28')[0]['plans-second-or-later']
        self.assertEqual([second[key] for key in ('numerator', 'denominator', 'status', 'from')],
                         [0, 1, 'in-part', '2025-05-29'])

    def test_re_referrals_need_the_12_months_before(self):
        for first, status in ('2024-04-01', 'known'), ('2025-01-01', 'too-low'), ('2025-04-01', 'too-low'):
            path = self.table('Child ID,Date of referral', enumerate(each_day(first, '2025-11-28')))
            self.assertEqual(self.measures(path, '--year', '2025-11-28')[0][AGAIN]['status'], status, first)
        for count, status in (0, 'known'), ('', 'too-low'):
            path = self.table('Child ID,Date of referral,Number of referrals in last 12 months',
                              [(*row, count) for row in REFERRALS])
            self.assertEqual(self.measures(path, '--year', '2025-26')[0][AGAIN]['status'], status)
        self.assertEqual(self.measures(self.census(2023), self.census(2025))[0][AGAIN]['status'], 'too-low')

    def test_csv_has_the_status(self):
        for option in '--measures', '--publish':
            rows = csv.DictReader(io.StringIO(self.ask(self.census(2025), option, '--csv').stdout))
            self.assertEqual({row['id']: row['status'] for row in rows}, {AGAIN: 'too-low', NFA: 'known'})
            self.assertEqual(rows.fieldnames[:5], ['id', 'measure', 'group', 'numerator', 'denominator'])

    def test_annex_a_warns_of_figures_that_may_be_too_low(self):
        referrals = self.table('Child Unique ID,Date of referral,Number of Referrals in Last 12 Months',
                               [('A', '2025-07-07', 1), ('A', '2025-11-03', 1), ('B', '2025-11-03', 0)])
        plans = self.table(LIST_7, [('C', '2025-11-03', '', '', 0)])
        for path, options in (referrals, ('--measures', '--trend')), (plans, ('--activity', '--trend')):
            for option in options:
                self.assertIn('may be too low', self.ask(path, '--year', '2025-11-28', option, '--csv').stderr)

    def test_a_trend_warns_of_months_that_may_be_too_high(self):
        path = self.table('Child Unique ID,Strategy discussion initiating Section 47 Enquiry Start Date,'
                          'Date of Initial Child Protection Conference',
                          [(f'C{n}', date, date) for n, date in enumerate(each_day('2025-05-29', '2025-11-28'))])
        for option in '--measures', '--trend':
            self.assertIn('be too high', self.ask(path, '--year', '2025-11-28', option, '--csv').stderr)

    def test_part_of_an_id_must_be_unique(self):
        path = self.table('Child ID,Date Started to be Looked After,Date of Last Social Work Visit',
                          [('A', '2025-07-07', '2025-11-03')])
        expected = self.ask(path, '--list', 'looked-after-visits-not-overdue').stdout
        self.assertEqual(self.ask(path, '--list', 'after-visits-not').stdout, expected)
        self.assertIn('more than one measure', self.ask(path, '--list', 'visits', status=2).stderr)

    def test_a_census_says_nothing_about_another_year(self):
        shown, unknown = self.measures(self.census(2025), '--year', '2025-26')
        self.assertEqual((shown, unknown[NFA]['expected']), ({}, True))

    def test_the_picture_needs_three_years_to_compare_re_referrals(self):
        """Every child is referred again every year, and none has further action."""
        for years, n_compared in ((2024, 2025), 1), ((2023, 2024, 2025), 2):
            self.ask(*map(self.census, years), '--measures', '--svg', f'{len(years)}.svg')
            texts = [''.join(text.itertext()) for text
                     in ElementTree.parse(self.folder / f'{len(years)}.svg').iterfind('.//{*}text')]
            self.assertEqual(sum('8 of 8' in text for text in texts), 2 + n_compared)
            self.assertFalse([text for text in texts if '0 of 8' in text])

    def test_the_workbook_needs_three_years_to_compare_re_referrals(self):
        for years, last_year in ((2024, 2025), 'not known'), ((2023, 2024, 2025), 1):
            self.ask(*map(self.census, years), '--output', f'{len(years)}.xlsx')
            _, again, nfa = openpyxl.load_workbook(self.folder / f'{len(years)}.xlsx')['Measures'].values
            self.assertEqual((again[4:6], nfa[4:6]), ((1, last_year), (1, 1)))


if __name__ == '__main__':
    unittest.main()
