# SPDX-License-Identifier: LGPL-2.1-or-later
"""A doubt about a row becomes a question, and the figure is withheld until somebody answers it."""
import datetime
import unittest

import sheets
from workbooks import actions, courses, disputes, meetings, money, risks, seats

ACTION = 'Ref,Action,Owner,Due date,Status,Date completed\n'
LATE = 'A9,Book a room,Health,30/06/2025,Open,\n'
RISK = 'Ref,Risk,Owner,Likelihood,Impact,Status\n'


class Case(unittest.TestCase):
    def check(self, read, files, expected, *answers):
        report = sheets.report(files, *answers)
        self.assertEqual(report['questions'], [])
        self.assertEqual(read(report), expected)

    def check_values(self, read, files, expected):
        """`expected` has the figures for each value that answers the only question."""
        for value, figures in expected.items():
            self.check(read, files, figures, *sheets.choose(sheets.report(files), value))

    def check_pair(self, read, files, *expected):
        """`expected` has the figures for each choice of the only question."""
        lines, = sheets.offered(sheets.report(files))
        self.assertEqual(len(lines), len(expected))
        for line, figures in zip(lines, expected):
            self.check(read, files, figures, line)


class AnswerTest(Case):
    HEAD, ROWS = 'Date,Course,Attended\n', ['12/05/2025,Neglect,15\n', '12/05/2025,Neglect,12\n']

    def files(self, rows):
        return {'training.csv': self.HEAD + ''.join(rows)}

    def test_the_figure_is_withheld(self):
        self.assertEqual(courses(sheets.report(self.files(self.ROWS))), (None, None))
        self.check_pair(courses, self.files(self.ROWS), (2, 27), (1, 12), (1, 15))

    def test_an_answer_outlasts_sorting(self):
        answer, = sheets.pick(sheets.report(self.files(self.ROWS)), sheets.THIS_ROW)
        self.check(courses, self.files(reversed(self.ROWS)), (1, 12), answer)

    def test_an_answer_hides_no_later_doubt_and_no_remaining_row(self):
        answer, = sheets.pick(sheets.report(self.files(self.ROWS)), sheets.THIS_ROW)
        changed = self.files([self.ROWS[0], '12/05/2025,Neglect,13\n'])
        self.assertEqual(len(sheets.report(changed, answer)['questions']), 1)
        self.check(courses, self.files([self.ROWS[0], '12/06/2025,Safer sleep,1\n']), (2, 16), answer)

    def test_a_mistyped_answer_is_a_data_error(self):
        answer, = sheets.pick(sheets.report(self.files(self.ROWS)), sheets.BOTH)
        year = sheets.year(self.files(self.ROWS), answer + 'h')
        self.assertEqual([error['file'] for error in sheets.errors(year)], ['safeguard-year.txt'])
        self.assertEqual(len(year['questions']), 1)
        self.check(courses, self.files(self.ROWS), (2, 27), answer.upper())


class CourseTest(Case):
    def test_a_time_may_be_in_the_cell_of_the_date(self):
        text = 'Course,Date,Attended\nNeglect,15/05/2025 09:30,15\nNeglect,15/05/2025 13:30,12\n'
        self.check(courses, {'training.csv': text}, (2, 27))
        cells = [['Course', 'Date', 'Attended'], ['Neglect', datetime.datetime(2025, 5, 15, 9, 30), 15],
                 ['Neglect', datetime.datetime(2025, 5, 15, 13, 30), 12]]
        self.check(courses, {'training.xlsx': {'Log': cells}}, (2, 27))
        cells[2][2] = 15
        self.check_pair(courses, {'training.xlsx': {'Log': cells}}, (2, 30), (1, 15), (1, 15))

    def test_a_workbook_may_have_a_time_with_no_date(self):
        head = ['Course name', 'Session date', 'Start time', 'Organisation', 'Status']
        rows = [['Neglect', '15/05/2025', time, 'Police', 'Attended']
                for time in (datetime.time(9, 30), '9.30am', datetime.time(13, 30))]
        self.check_values(courses, {'bookings.xlsx': {'Export': [head, *rows]}},
                          {'sessions': (2, 3), 'one course': (1, 3)})

    def test_the_evening_is_not_the_morning(self):
        self.check(courses, {'training.csv': 'Course,Date,Time,Attended\nNeglect,15/05/2025,7am,15\n'
                                             'Neglect,15/05/2025,7pm,12\n'}, (2, 27))

    def test_any_number_or_reference_may_differ(self):
        for heading, first, second in ('Heads', 15, 12), ('Places', 20, 25), ('Ref', 'T1', 'T2'), ('Id', 4471, 4472):
            with self.subTest(heading):
                text = f'Course,Date,Booked,{heading}\nNeglect,15/05/2025,9,{first}\nNeglect,15/05/2025,9,{second}\n'
                self.assertIn(3, [question['row'] for question in sheets.year({'training.csv': text})['questions']])

    def test_a_cancelled_session_keeps_the_learners_of_another(self):
        rows = ['Neglect,15/05/2025,09:30,Police,Attended\n'] * 8
        rows += ['Neglect,15/05/2025,13:30,Health,Session cancelled\n']
        for order in rows, rows[::-1]:
            files = {'bookings.csv': 'Course name,Session date,Start time,Organisation,Status\n' + ''.join(order)}
            self.check_values(courses, files, {'sessions': (1, 8), 'one course': (1, 8)})

    def test_a_log_may_disagree_with_its_bookings(self):
        files = {'bookings.csv': 'Course,Date,Agency,Attendance status\n' + 'Neglect,12/05/2025,Police,Attended\n' * 2,
                 'training.csv': 'Date,Course,Booked,Attended\n12/05/2025,Neglect,9,7\n'}
        self.check_pair(courses, files, (2, 9), (1, 7), (1, 2))

    def test_a_title_may_cancel_a_course(self):
        log = ('Course,Date,Booked,Came\nNeglect,15/05/2025,18,15\nNeglect,17/07/2025,3,\n'
               'CANCELLED - Neglect,17/07/2025,3,\nReferrals (cancelled),09/10/2025,2,\n')
        self.check(courses, {'training.csv': log}, (1, 15))

    def test_only_a_past_course_is_cancelled_by_its_box(self):
        files = {'training.csv': 'Course,Date,Booked,Came,Held\nNeglect,15/05/2025,18,15,TRUE\n'
                                 'Referrals,17/07/2025,3,,FALSE\nSafer sleep,15/01/2026,9,0,FALSE\n'}
        year = sheets.year(files, on='2025-12-31')
        self.assertEqual([row['state'] for row in year['tables']['training']['rows']], ['held', 'cancelled', 'planned'])
        self.assertEqual((year['questions'], sheets.errors(year)), ([], []))

    def test_a_draft_report_counts_a_future_course_as_neither_held_nor_cancelled(self):
        files = {'training.csv': 'Course,Date,Booked,Came,Held\nNeglect,15/05/2025,18,15,TRUE\n'
                                 'Referrals,17/07/2025,3,,FALSE\nSafer sleep,15/01/2026,9,,FALSE\n'
                                 'Exploitation,16/01/2026,9,,\n'}
        training = sheets.run(files, (), 'report', 'office', '--year', '2025-26', '--on', '2025-12-31',
                              '--json')['training']
        self.assertEqual((training['courses_held'], training['cancelled']), (1, 1))

    def test_a_status_may_mean_that_it_did_not_run(self):
        log = ('Course,Date,Booked,Came,Status\nNeglect,15/05/2025,18,15,Awaiting feedback\n'
               'Referrals,17/07/2025,3,,Deferred\n')
        self.check_values(courses, {'training.csv': log}, {'held': (2, 15), 'cancelled': (1, 15)})

    def test_any_cell_of_a_booking_may_cancel_its_course(self):
        export = ('Course name,Session date,Organisation,Status,Notes\nNeglect,15/05/2025,Police,Attended,\n'
                  'Referrals,16/05/2025,Police,Booked,Course cancelled\n')
        self.check(courses, {'bookings.csv': export}, (1, 1))


class MeetingTest(Case):
    REGISTER = {'Executive attendance.csv': 'Organisation,14/05/2025,17/09/2025\nCouncil,TRUE,FALSE\n'
                                            'Police,TRUE,FALSE\nHealth,FALSE,FALSE\n'}

    def test_nobody_attended(self):
        self.check_values(lambda report: (*seats(report), *meetings(report)), self.REGISTER,
                          {'held': (2, 3, 2, 0), 'cancelled': (2, 3, 1, 1), 'nobody came': (2, 6, 2, 0)})

    def test_nobody_has_attended_the_next_meeting_yet(self):
        year = sheets.year(self.REGISTER, on='2025-09-01')
        self.assertEqual((year['questions'], year['agenda']['meeting']), ([], '2025-09-17'))

    def test_only_a_past_meeting_is_cancelled_by_its_box(self):
        files = {'meetings.csv': 'Group,Date,Held\nExecutive,15/05/2025,TRUE\nExecutive,17/07/2025,FALSE\n'
                                 'Executive,15/01/2026,FALSE\n'}
        year = sheets.year(files, on='2025-12-31')
        self.assertEqual((year['agenda']['meeting'], sheets.errors(year)), ('2026-01-15', []))
        self.check(meetings, files, (1, 2))

    def test_a_status_may_mean_that_it_was_not_held(self):
        dates = 'Group,Date,Status\nExecutive,15/05/2025,Minutes approved\nExecutive,17/07/2025,Abandoned\n'
        self.check_values(meetings, {'meetings.csv': dates}, {'held': (2, 0), 'cancelled': (1, 1)})

    def test_a_register_may_have_a_date_twice(self):
        for grid in ('Organisation,14/05/2025,14/05/2025\nCouncil,Present,Absent\nPolice,Present,Present\n',
                     'Meeting date,Council,Police\n14/05/2025,Present,Present\n14/05/2025,Absent,Present\n'):
            with self.subTest(grid):
                self.check_values(seats, {'Executive attendance.csv': grid}, {'both': (3, 4), 'combined': (2, 2)})

    def test_only_one_table_may_name_the_group(self):
        dates, register = 'Date,State\n14/05/2025,Held\n', 'Date,Agency,Present\n14/05/2025,Police,Yes\n'
        for first, second in ('Executive meetings', 'attendance'), ('meetings', 'Executive attendance'):
            with self.subTest(first):
                self.check_values(meetings, {f'{first}.csv': dates, f'{second}.csv': register},
                                  {'combined': (1, 0), 'both': (2, 0)})

    def test_a_group_is_not_named_after_a_cancellation(self):
        for name in 'Canceled: Executive', 'Executive (cancelled)':
            with self.subTest(name):
                files = {'meetings.csv': f'Subject,Start Date\n{name},17/07/2025\nExecutive,09/10/2025\n'}
                self.check(meetings, files, (1, 1))
                self.assertEqual(sheets.report(files)['tables']['meetings']['rows'][0]['group'], 'Executive')

    def test_a_group_may_meet_twice_in_a_day(self):
        rows = 'M1,Executive,15/05/2025,09:30\nM2,Executive,15/05/2025,14:00\n'
        self.check(meetings, {'meetings.csv': 'Ref,Group,Date,Time\n' + rows}, (2, 0))
        self.check_pair(meetings, {'meetings.csv': 'Ref,Group,Date,Time\n' + rows.replace('M2', 'M1')},
                        (2, 0), (1, 0), (1, 0))


class StatusTest(Case):
    def files(self, *rows, head=ACTION):
        return {'actions.csv': head + ''.join(rows) + LATE}

    def test_one_answer_explains_a_colour_with_any_date(self):
        files = self.files('A1,Share the guide,Police,30/06/2025,Blue 14/06/2025,\n',
                           'A2,Draft the plan,Police,30/06/2025,Blue 20/06/2025,\n')
        self.check_values(actions, files, {'closed': (2, 1, 1), 'open': (0, 3, 3)})

    def test_a_key_explains_a_colour_with_a_date(self):
        files = self.files('A1,Share the guide,Police,30/06/2025,Blue 14/06/2025,\n',
                           head='Key: Blue = complete\n\n' + ACTION)
        self.check(actions, files, (1, 1, 1))

    def test_an_unknown_status_is_not_repeated(self):
        question, = sheets.year(self.files('A1,Share the guide,Police,30/06/2025,With Birch,\n'))['questions']
        self.assertNotIn('birch', str(question).lower())

    def test_only_the_doubtful_row_is_uncertain(self):
        for cells in 'Parked,', 'Open,20/06/2025':
            with self.subTest(cells):
                year = sheets.year(self.files(f'A1,Share the guide,Police,30/06/2025,{cells}\n'))
                self.assertEqual((year['actions']['certainly_late_refs'], year['actions']['may_be_late_refs']),
                                 (['A9'], ['A1']))
                self.assertEqual([question['row'] for question in year['questions']], [2])

    def test_cells_may_disagree(self):
        self.check_values(actions, self.files('A1,Share the guide,Police,30/06/2025,Open,20/06/2025\n'),
                          {'closed': (1, 1, 1), 'open': (0, 2, 2), 'no longer needed': (0, 1, 1)})

    def test_a_note_may_close_one_step(self):
        files = self.files('A1,Share the guide,Police,30/06/2025,,Letter delivered 20/06/2025\n',
                           head=ACTION.replace('Date completed', 'Notes'))
        self.check_values(actions, files, {'closed': (1, 1, 1), 'open': (0, 2, 2)})

    def test_an_unused_column_may_be_about_something_else(self):
        files = self.files('A1,Share the guide,Police,30/06/2025,Done,20/06/2025,Not required\n',
                           head=ACTION.replace('\n', ',Attachments\n'))
        self.check_values(actions, files, {'nothing': (1, 1, 1), 'closed': (0, 1, 1)})

    def test_a_risk_may_have_an_unknown_status(self):
        files = {'risks.csv': RISK + 'R1,Funding falls,Council,4,4,Mitigated 10/06/2025\n'
                                     'R2,Staff leave,Council,2,2,Open\n'}
        self.check_values(risks, files, {'closed': (1, 1), 'open': (2, 0)})


class LogTest(Case):
    DISPUTE = 'Ref,Date raised,Raised by,With,Stage,Date resolved\n'

    def test_an_action_may_be_entered_as_both_open_and_closed(self):
        rows = ['A1,Share the guide,Police,30/06/2025,Open,\n',
                'A1,Share the guide,Police,30/06/2025,Done,20/06/2025\n']
        self.check_pair(actions, {'actions.csv': ACTION + ''.join(rows)}, (1, 1, 1), (1, 0, 0), (0, 1, 1))
        for order in rows, rows[::-1]:
            year = sheets.year({'actions.csv': ACTION + ''.join(order)})
            self.assertEqual(year['actions']['may_be_late_refs'], ['A1'])

    def test_an_action_may_be_both_completed_and_dropped(self):
        rows = ''.join(f'A1,Share the guide,Police,30/06/2025,{word},20/06/2025\n' for word in ('Not required', 'Done'))
        self.check_pair(actions, {'actions.csv': ACTION + rows}, (1, 0, 0), (1, 0, 0), (0, 0, 0))

    def test_a_risk_may_be_in_a_section_for_each_meeting(self):
        register = (RISK[len('Ref,'):] + 'Meeting of 14 May 2025\nFunding falls,Council,4,4,Open\n'
                    'Meeting of 17 September 2025\nFunding falls,Police,3,4,Closed 17/09/2025\n')
        self.check_pair(risks, {'risks.csv': register}, (1, 1), (0, 1), (1, 0))

    def test_a_dispute_may_have_a_row_for_each_stage(self):
        files = {'escalations.csv': self.DISPUTE + 'E1,12/05/2025,Health,Council,1,\n'
                                                   'E1,19/05/2025,Health,Council,2,21/05/2025\n'}
        self.check_pair(lambda report: (*disputes(report), *report['disputes']['working_days_to_settle'].values()),
                        files, (2, 1, 1, 2), (1, 1, 0, 2), (1, 0, 1), (1, 1, 0, 7))

    def test_an_earlier_years_dispute_is_open_until_it_is_resolved(self):
        rows = ('E1,03/02/2025,Health,Council,1,\nE2,04/02/2025,Health,Council,1,06/05/2025\n'
                'E3,05/02/2025,Health,Council,1,06/05/2026\nE4,12/05/2025,Police,Council,1,\n'
                'E5,12/05/2026,Police,Council,1,\n')
        found = sheets.report({'escalations.csv': self.DISPUTE + rows})['disputes']
        self.assertEqual((found['raised'], found['settled'], found['open_at_the_end']), (1, 0, ['E1', 'E3', 'E4']))


class CarriedTest(Case):
    def register(self, later):
        return {'risk register.xlsx': {
            '14 May 2025': RISK + '1,Funding falls,Council,4,4,Open\n2,Staff leave,Council,2,2,Open\n',
            '17 Sep 2025': RISK + later + ',Open\n3,Data is late,Health,2,2,Open\n'}}

    def test_a_risk_on_a_tab_for_each_meeting_counts_once(self):
        for later in '1,Funding falls,Council,3,4', '1,Funding falls,Police,4,4', '4,Funding falls,Council,4,4':
            with self.subTest(later):
                self.check(risks, self.register(later), (3, 0))

    def test_a_risk_may_have_been_reworded(self):
        tabs = {'14 May 2025': RISK + 'R1,Funding falls,Council,4,4,Open\n',
                '17 Sep 2025': RISK + 'R1,Partners pay less,Council,4,4,Open\n'}
        self.check_pair(risks, {'risk register.xlsx': tabs}, (2, 0), (1, 0), (1, 0))

    def test_another_risk_may_be_all_that_links_two_registers(self):
        tabs = {name: RISK + f'R1,{title},Council,4,4,Open\nR2,Staff leave,Council,2,2,Open\n'
                for name, title in (('Meeting 1', 'Funding falls'), ('Meeting 2', 'Partners pay less'))}
        report = sheets.report({'risk register.xlsx': tabs})
        self.assertEqual((risks(report), len(report['questions'])), ((None, None), 1))

    def test_an_action_may_have_slipped_or_changed_its_owner(self):
        for later, n_late in ('Police,30/06/2026', 0), ('Council,30/06/2025', 1):
            with self.subTest(later):
                tabs = {'14 May 2025': ACTION + 'A1,Share the guide,Police,30/06/2025,Open,\n' + LATE,
                        '17 Sep 2025': ACTION + f'A1,Share the guide,{later},Open,\n'}
                self.check_pair(actions, {'log.xlsx': tabs}, (0, 3, 2 + n_late), (0, 2, 1 + n_late), (0, 2, 2))

    def test_a_later_tab_may_have_lost_a_date(self):
        head = 'Ref,Date aware,Date notified,Rapid review sent\n'
        files = {'serious incidents.xlsx': {
            'Q1': head + 'SI-1,02/06/2025,04/06/2025,\nSI-0,01/05/2025,02/05/2025,19/05/2025\n',
            'Q2': head + 'SI-1,02/06/2025,,20/06/2025\nSI-2,01/09/2025,03/09/2025,19/09/2025\n'}}
        rows = sheets.year(files, *sheets.pick(sheets.year(files), sheets.COMBINED))['tables']['incidents']['rows']
        self.assertEqual([(row['notification'], row['rapid_review']) for row in rows], [('in time', 'in time')] * 3)


class MoneyTest(Case):
    LEDGER = ('Date,Supplier,Category,Amount\n01/04/2025,Police,Contribution,20000.00\n'
              '12/05/2025,Venue Ltd,Training,1200.00\n16/06/2025,Elm Academy,Conference,300.00\n')

    def test_amounts_may_have_no_direction(self):
        files = {'ledger.csv': self.LEDGER}
        self.check_values(money, files, {'spending': (20000, 0, 1500), 'income': (20000, 1500, 0)})
        mixed, = sheets.choose(sheets.report(files), 'mixed')
        each = sheets.choose(sheets.report(files, mixed), 'spending', 'income')
        self.check(money, files, (20000, 300, 1200), mixed, *each)

    def test_confirming_the_column_gives_it_no_direction(self):
        report = sheets.report({'ledger.csv': self.LEDGER}, 'column fund: amount = amount')
        self.assertEqual(len(report['questions']), 1)

    def test_a_point_may_separate_thousands(self):
        ledger = ('Date,Supplier,Category,Income,Expenditure\n01/04/2025,Police,Contribution,90.000,\n'
                  '12/05/2025,Venue Ltd,Training,,1.200\n13/05/2025,Venue Ltd,Training,,50\n')
        self.check_values(money, {'ledger.csv': ledger}, {'thousands': (90000, 0, 1250), 'decimal': (90, 0, 51.2)})

    def test_so_may_one_in_a_budget(self):
        budget = 'Budget 2025-26\n\nExpenditure,Budget,Actual\nStaffing,95.000,90.000\nTraining,2.000,1.200\n'
        self.check_values(money, {'budget 2025-26.csv': budget}, {'thousands': (0, 0, 91200)})


class OnTheDayTest(unittest.TestCase):
    def test_a_doubt_about_attendance_does_not_wait_for_the_next_day(self):
        for rows in ('Neglect,31/03/2026,12,\nNeglect,31/03/2026,15,\n', 'Neglect,31/03/2026,12,Cancelled\n'):
            with self.subTest(rows):
                answer = sheets.year({'training.csv': 'Course,Date,Came,Notes\n' + rows}, on='2026-03-31')
                self.assertEqual(len(answer['questions']), 1)


if __name__ == '__main__':
    unittest.main()
