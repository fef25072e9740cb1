# SPDX-License-Identifier: LGPL-2.1-or-later
"""A council's own files, as an analyst reads them."""
import csv
import datetime
import io
import json
import os
import pathlib
import tempfile
import unittest
import zipfile

from gi.repository import GLib
from recording import Safeguard

try:
    import pandas
except ImportError:
    pandas = None

date = datetime.date
CENSUS = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'examples', 'files', 'census.xml')


def table(*rows):
    """The path of a table of these rows."""
    folder = tempfile.mkdtemp()
    unittest.addModuleCleanup(lambda: (path.unlink(), pathlib.Path(folder).rmdir()))
    path = pathlib.Path(folder, 'list.csv')
    with path.open('w', encoding='utf-8', newline='') as file:
        csv.writer(file).writerows(rows)
    return path


class CaseloadTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.caseload = Safeguard.Caseload.read([CENSUS])

    def test_whose_year(self):
        self.assertEqual(self.caseload.get_n_children(), 10)
        self.assertEqual(self.caseload.get_children()[:2], ['C-01', 'C-02'])
        self.assertEqual((self.caseload.get_first_day(), self.caseload.get_last_day()),
                         (date(2023, 4, 1), date(2024, 3, 31)))
        earlier = Safeguard.Caseload.read([str(CENSUS)], year='2022-23')
        self.assertEqual(earlier.last_day, date(2023, 3, 31))
        # The census leaves out plans that ended before its year, so it cannot give that year's measures.
        self.assertEqual(list(earlier.measures), [])

    def test_what_is_owed(self):
        # 15 working days from 6 March: Good Friday, 29 March, does not come into it.
        self.assertEqual([(one.get_child(), one.get_id(), one.get_started_day(), one.get_due_day(), one.get_state())
                          for one in self.caseload.get_overdue()],
                         [('C-07', 'plan-review', date(2023, 11, 6), date(2024, 2, 6), 'overdue'),
                          ('C-03', 'assessment', date(2024, 1, 8), date(2024, 3, 11), 'overdue'),
                          ('C-10', 'conference', date(2024, 3, 6), date(2024, 3, 27), 'overdue')])
        soon = self.caseload.get_due_within(10)
        # 45 working days from 5 February, over Good Friday and Easter Monday.
        self.assertEqual([(one.child, one.get_name(), one.due_day) for one in soon],
                         [('C-04', 'Assessment', date(2024, 4, 10))])
        self.assertEqual(self.caseload.get_due_within(0), ())

    def test_who_works_with_them(self):
        caseload = Safeguard.Caseload.read([table(
            ['Child ID', 'Referral date', 'Assessment start', 'Assessment completed', 'Team', 'Social worker'],
            ['c-1', '2023-10-02', '2023-10-02', '', 'North', 'Worker 1'],
            ['c-2', '2023-10-02', '2023-10-02', '', '', ''],
            ['c-3', '2023-10-02', '2023-10-02', '2023-10-20', '', ''])], year='2023-24')
        self.assertEqual([(one.get_team(), one.get_worker()) for one in caseload.overdue],
                         [('North', 'Worker 1'), (None, None)])
        assessments = caseload.measures[0]
        self.assertEqual((assessments.denominator, assessments.get_left_out(), assessments.get_left_out_reason()),
                         (1, 2, 'overdue'))

    def test_a_referral_of_a_year_to_come(self):
        """It does not decide which year is looked at."""
        today = date.today()
        rows = [[f'c-{n}', (today - datetime.timedelta(days=n)).isoformat(), '', ''] for n in range(3)]
        rows.append(['c-9', f'{today.year + 2}-05-02', '', ''])
        caseload = Safeguard.Caseload.read([table(
            ['Child ID', 'Referral date', 'Assessment start', 'Assessment completed'], *rows)])
        self.assertEqual((caseload.last_day, caseload.overdue), (today, ()))

    def test_nobody_is_late_by_a_day_that_no_calendar_reaches(self):
        caseload = Safeguard.Caseload.read([table(
            ['Child ID', 'Section 47 start date', 'Date of Initial CPC'],
            ['c-1', '1970-05-05', ''], ['c-2', '2023-01-09', '2023-02-20'], ['c-3', '2023-01-09', ''])])
        self.assertEqual([(one.child, one.due_day) for one in caseload.overdue], [('c-3', date(2023, 1, 30))])

    def test_measures(self):
        measures = {measure.get_id(): measure for measure in self.caseload.get_measures()}
        plans = measures['plans-reviewed-in-time']
        self.assertEqual((plans.get_numerator(), plans.get_denominator(), plans.get_group(), plans.is_published()),
                         (2, 3, None, True))
        self.assertIn('plans', plans.get_counted())
        self.assertIn('reviewed', plans.get_name())
        self.assertEqual([reading.denominator for reading in plans.get_readings()], [3])
        england, = plans.get_published_figures()
        self.assertEqual((england.group, england.get_year(), england.numerator), ('England', '2023-24', 31500))
        grouped = Safeguard.Caseload.read([CENSUS], by='PrimaryNeedCode')
        self.assertEqual({measure.group for measure in grouped.measures}, {None, 'N1', 'N2', 'N5'})

    def test_json(self):
        totals = self.caseload.to_json()
        self.assertEqual(json.loads(totals)['children'], 10)
        self.assertNotIn('C-0', totals)
        child = json.loads(self.caseload.child_to_json('C-07'))
        self.assertEqual([duty['state'] for duty in child['duties']], ['met', 'met', 'overdue'])
        with self.assertRaises(GLib.Error) as caught:
            self.caseload.child_to_json('C-99')
        self.assertEqual(caught.exception.nick, 'unknown-person')

    def test_written_for_others(self):
        published = json.loads(self.caseload.publish(5))
        self.assertEqual((published['to'], published['threshold']), ('2024-03-31', 5))
        self.assertIn(None, [measure['numerator'] for measure in published['measures']])
        text = self.caseload.to_icalendar(10, datetime.datetime(2024, 4, 2, 9, 0))
        self.assertEqual(text.count('STATUS:CONFIRMED'), 1 + 4)  # One event says what was not checked.

    def test_workbook(self):
        for threshold, names_children in ((0, True), (6, False)):
            with zipfile.ZipFile(io.BytesIO(self.caseload.to_workbook(None, threshold))) as book:
                self.assertEqual(any(b'C-07' in book.read(part) for part in book.namelist()), names_children)

    def test_what_could_not_be_read(self):
        read = Safeguard.Caseload.read([table(['Child ID', 'Date of referral'], ['A-1', '31/02/2024'],
                                              ['A-2', '05/02/2024'])])
        issue, = read.get_issues()
        self.assertEqual((issue.code, issue.line), (Safeguard.Error.IMPOSSIBLE_DATE, 2))
        self.assertNotIn('31/02', issue.message)

    def test_a_notebook_shows_totals_only(self):
        shown = self.caseload._repr_html_()
        self.assertIn('Assessments within 45 working days', shown)
        self.assertIn('6 of 7', shown)
        for text in (shown, repr(self.caseload), str(self.caseload)):
            self.assertNotIn('C-0', text)
        grouped = Safeguard.Caseload.read([table(['Child ID', 'Team', 'Date of referral', 'NFA'],
                                                 ['A-1', '<img src=x>', '05/02/2024', 'no'])], by='team')
        self.assertNotIn('<img src=x', grouped._repr_html_())

    @unittest.skipIf(pandas is None, 'pandas is not installed')
    def test_tables_of_pandas(self):
        overdue = pandas.DataFrame(self.caseload.overdue)
        self.assertEqual(list(overdue['child']), ['C-07', 'C-03', 'C-10'])
        self.assertEqual(overdue['due_day'][0], date(2024, 2, 6))
        measures = pandas.DataFrame(self.caseload.measures).set_index('id')
        self.assertEqual(measures.loc['assessments-in-45-days', 'numerator'], 6)
        self.assertEqual(measures.loc['assessments-in-45-days', 'denominator'], 7)

    def test_out_of_memory(self):
        """What a web page was given needs no file."""
        text = CENSUS.read_bytes()
        for read in (Safeguard.Caseload.read_bytes([text]), Safeguard.Caseload.read(text),
                     Safeguard.Caseload.read(str(CENSUS)), Safeguard.Caseload.read([CENSUS, text])):
            self.assertEqual(read.get_children(), self.caseload.get_children())
            self.assertEqual([one.child for one in read.overdue], ['C-07', 'C-03', 'C-10'])
        with self.assertRaises(GLib.Error) as caught:
            Safeguard.Caseload.read(b'Name,Colour\nx,y\n')
        self.assertEqual(caught.exception.nick, 'unknown-column')

    def test_columns(self):
        children = memoryview(self.caseload.get_column('child')).cast('i')
        states = memoryview(self.caseload.get_column('state')).cast('i')
        days = memoryview(self.caseload.get_column('due')).cast('q')
        overdue = self.caseload.get_categories('state').index('overdue')
        self.assertEqual({self.caseload.get_children()[child]: date(1970, 1, 1) + datetime.timedelta(day)
                          for child, state, day in zip(children, states, days) if state == overdue},
                         {'C-07': date(2024, 2, 6), 'C-03': date(2024, 3, 11), 'C-10': date(2024, 3, 27)})
        for ask in (self.caseload.get_column, self.caseload.get_categories):
            with self.assertRaises(GLib.Error) as caught:
                ask('name')
            self.assertEqual(caught.exception.nick, 'unknown-column')

    @unittest.skipIf(pandas is None, 'pandas is not installed')
    def test_in_and_out_of_pandas(self):
        table = pandas.DataFrame({'Child ID': ['A-1', 'A-2'], 'Team': ['North', 'South'],
                                  'Date of referral': pandas.to_datetime(['2024-01-08', None]),
                                  'NFA': ['no', 'no']})
        read = Safeguard.Caseload.read(table, by='Team')
        self.assertEqual(read.get_children(), ['A-1', 'A-2'])
        self.assertEqual(Safeguard.Caseload.read([table.set_index('Child ID')]).get_children(), ['A-1', 'A-2'])
        owed = self.caseload.to_pandas()
        late = owed[owed.state == 'overdue'].sort_values('due')
        self.assertEqual(list(late.child), ['C-07', 'C-03', 'C-10'])
        self.assertEqual(late.due.iloc[0], pandas.Timestamp('2024-02-06'))
        self.assertTrue(late.done.isna().all())
        self.assertGreaterEqual(owed.working_days.min(), 0)
        self.assertTrue(owed.working_days.isna().any())

    def test_each_duty_has_its_days_and_who_works_with_the_child(self):
        """45 working days from 11 September end on 13 November."""
        heading = b'Child ID,Date of referral,Assessment start date,Assessment completed,Team,Social worker\n'
        owed = Safeguard.Caseload.read(heading + b'A,2023-09-11,2023-09-13,2023-11-20,North,W1\n'
                                       b'B,2023-09-11,2023-09-11,2023-10-02,,W2\n'
                                       b'C,2023-09-11,,,North,\nD,05/06/0223,05/06/0223,2023-07-03,South,W1\n',
                                       year='2023-11-30').to_pandas().set_index('child')
        self.assertEqual(list(owed.days_late[:3]), [7, 0, 17])
        self.assertEqual(list(owed.began[:2]), [pandas.Timestamp('2023-09-13'), pandas.Timestamp('2023-09-11')])
        self.assertEqual([list(owed[name].astype(object).fillna('')) for name in ('team', 'worker')],
                         [['North', '', 'North', 'South'], ['W1', 'W2', '', 'W1']])
        self.assertIs(owed['from']['D'], pandas.NaT)
        nothing = Safeguard.Caseload.read(b'Child ID,Date of referral,NFA\nA,2023-09-11,yes\n').to_pandas()
        self.assertEqual((len(nothing), list(nothing.columns)), (0, ['child', *owed.columns]))

    def test_the_table_gives_a_measure(self):
        owed = self.caseload.to_pandas()
        held = owed[(owed.duty == 'conference') & (owed.done >= '2023-04-01')]
        measure, = (one for one in self.caseload.measures if one.id == 'conferences-in-15-days')
        self.assertEqual(((held.days_late == 0).sum(), len(held)), (measure.numerator, measure.denominator))


if __name__ == '__main__':
    unittest.main()
