# SPDX-License-Identifier: LGPL-2.1-or-later
"""A business unit's sheets must not be read as saying that more happened, or less, than they record."""
import json
import unittest

import sheets


def count_courses(files, *answers):
    training = sheets.report(files, *answers)['training']
    return training['courses_held'], training['came']


class PlannedTest(unittest.TestCase):
    MEETINGS = {'meetings.csv': 'Meeting,Group,Date,State\nM1,Executive,15/05/2025,Held\nM2,Executive,10/07/2025,\n'
                                'M3,Executive,09/10/2025,Scheduled\nM4,Executive,15/01/2026,Planned\n'}
    COURSES = {'training.csv': 'Date,Course,Status,Attended\n12/05/2025,Neglect,Planned,18\n'
                               '12/06/2025,Safer sleep,Booked,\n12/07/2025,Exploitation,Planned,\n'
                               '12/07/2025,Exploitation,Delivered,\n'}

    def count_held(self, files):
        return sheets.report(files)['tables']['meetings']['rows'][0]['held']

    def test_a_planned_meeting_was_not_held(self):
        self.assertEqual(self.count_held(self.MEETINGS), 2)

    def test_attendance_or_another_row_shows_that_it_was(self):
        self.assertEqual(self.count_held({
            'meetings.csv': self.MEETINGS['meetings.csv'] + 'M1,Executive,15/05/2025,Planned\n',
            'attendance.csv': 'Group,Date,Agency,Present\nExecutive,09/10/2025,Police,Yes\n'}), 3)

    def test_a_stored_meeting_shows_that_it_was(self):
        events = [{'id': 'e1', 'type': 'opened', 'at': '2026-01-15T10:00', 'body': 'executive'},
                  {'id': 'e2', 'type': 'attended', 'at': '2026-01-15T10:00', 'person': 'A', 'agency': 'police'}]
        stored = {'safeguard-record': 1, 'kind': 'meeting', 'id': 'm-4', 'area': 'leeds', 'events': events}
        files = {**self.MEETINGS, 'm-4.json': json.dumps(stored)}
        self.assertEqual(self.count_held(files), 3)
        self.assertEqual([error['row'] for error in sheets.errors(sheets.year(files))], [4])

    def test_a_planned_course_needs_attendance_or_another_row(self):
        self.assertEqual(count_courses(self.COURSES), (2, 18))

    def test_it_is_a_data_error_once_its_date_has_passed(self):
        errors = sheets.errors(sheets.year({**self.MEETINGS, **self.COURSES}, on='2026-01-15'))
        self.assertCountEqual([(error['file'], error['row']) for error in errors],
                              [('meetings.csv', 4), ('training.csv', 3)])


class CommentTest(unittest.TestCase):
    def test_only_a_comment_that_may_cancel_an_attended_course_is_asked_about(self):
        ran = ['Two cancelled on the day', 'Good day. 3 delegates cancelled', 'Rescheduled from May']
        cancelled = ['Course cancelled', 'Day 2 cancelled', 'Only 12 booked so cancelled',
                     'Postponed from May to the autumn']
        # Each course has its own power of two, so the total shows which were counted.
        rows = ''.join(f'1{i}/06/2025,Neglect,{2 ** i},{text}\n' for i, text in enumerate(ran + cancelled))
        files = {'training.csv': 'Date,Course,Attended,Comments\n' + rows}
        self.assertEqual(count_courses(files), (None, None))
        self.assertEqual(count_courses(files, *sheets.choose(sheets.report(files), *['cancelled'] * 4)), (3, 7))
        self.assertEqual(count_courses(files, *sheets.choose(sheets.report(files), *['held'] * 4)), (7, 127))


class RegisterTest(unittest.TestCase):
    TICKS = {'Executive attendance.csv': 'Date,Organisation,Attended\n14/05/2025,Council,✓\n14 May 2025,Police,\n'
                                         '17/09/2025,Council,✓\n17/09/2025,Police,✓\n'
                                         '11/03/2026,Council,\n11/03/2026,Police,\n'}

    def check(self, files, expected, *answers):
        report = sheets.report(files, *answers)
        seats = report['attendance']['all']['all']
        self.assertEqual((seats['present'], seats['expected']), expected)
        self.assertEqual(report['questions'], [])

    def test_a_blank_among_ticks_is_asked_about_if_somebody_came(self):
        self.assertIn('mark blank = absent', sheets.offered(sheets.report(self.TICKS))[0])
        self.check(self.TICKS, (3, 4), 'mark blank = absent')
        self.check(self.TICKS, (3, 3), 'mark blank = not expected')

    def test_an_agency_with_no_mark_is_a_row(self):
        register = 'Organisation,Attendance\nKent County Council,✓\nKent Police\nNHS Kent and Medway ICB,✓\n'
        self.check({'Executive attendance.xlsx': {'14 May 2025': register}}, (2, 3), 'mark blank = absent')

    def test_a_sector_above_its_agency_is_not_a_row(self):
        register = 'Organisation,Attendance\nKent Police,✓\nHealth\nNHS Kent and Medway ICB,✓\n'
        self.check({'Executive attendance.xlsx': {'14 May 2025': register}}, (2, 2))

    def test_a_blank_is_not_an_absence_if_another_tab_shows_absences(self):
        tabs = {'14 May 2025': 'Organisation,Attendance\nCouncil,Present\nPolice,Apologies\nCafcass,Absent\n',
                '17 Sep 2025': 'Organisation,Attendance\nCouncil,Present\nPolice,Present\nCafcass,\n'}
        self.check({'Executive attendance.xlsx': tabs}, (3, 5))

    def test_absences_in_another_group_do_not_explain_a_blank(self):
        head = 'Date,Organisation,Attended\n'
        tabs = {'Executive': head + '14/05/2025,Council,Present\n14/05/2025,Police,Apologies\n',
                'Training subgroup': head + '15/05/2025,Council,✓\n15/05/2025,Police,\n'}
        self.check({'attendance.xlsx': tabs}, (2, 4), 'mark blank = absent')
        rows = [f'{group},{row}\n' for group, tab in tabs.items() for row in tab.splitlines()[1:]]
        self.check({'attendance.csv': 'Group,' + head + ''.join(rows)}, (2, 4), 'mark blank = absent')

    def test_a_group_may_be_named_on_only_one_tab(self):
        tabs = {'14 May 2025': 'Group,Organisation,Attendance\nExecutive,Council,Present\nExecutive,Police,Apologies\n',
                '17 Sep 2025': 'Organisation,Attendance\nCouncil,Present\nCafcass,\n'}
        self.check({'Executive attendance.xlsx': tabs}, (2, 3))

    def test_the_row_under_a_joiner_is_not_headings(self):
        register = ('Name,Organisation,14/05/2025,17/09/2025,10/12/2025,11/03/2026\n'
                    'A Birch,Leeds City Council,Present,Present,Present,Present\n'
                    'G Hale,West Yorkshire Police,,,Present,Present\n'
                    'D Eze,NHS West Yorkshire ICB,Present,Deputy,Present,Apologies\n')
        self.check({'Executive register.csv': register}, (9, 10), 'mark blank = not expected')

    def test_a_second_register_can_follow_directly(self):
        register = ('Organisation,14/05/2025,17/09/2025\nCouncil,Present,Absent\nPolice,Present,Present\n'
                    'Organisation,10/12/2025,Cancelled\nCouncil,Present,\nPolice,Absent,\n')
        self.check({'Executive attendance.csv': register}, (4, 6))

    def test_a_list_can_follow_a_leaver_directly(self):
        register = ('Organisation,14/05/2025,17/09/2025\nCouncil,Present,Absent\nPolice,Present,Present\n'
                    'Cafcass,n/a,n/a\nDate,Present,Apologies\n10/12/2025,Council; Health,Police\n')
        self.check({'Executive attendance.csv': register}, (5, 7))


class OpenAtStartTest(unittest.TestCase):
    def count(self, tab, due):
        log = f'Ref,Action,Owner,Due date,Status\nA1,Share the guide,Police,{due},Open\n'
        flow = sheets.report({'action log.xlsx': {tab: log}})['actions_by_source']['all']
        self.assertEqual(flow['open_at_the_end'], 1)
        return flow['open_at_the_start']

    def test_it_is_unknown_if_an_action_has_no_date_raised(self):
        self.assertIsNone(self.count('2025-26', '30/06/2025'))

    def test_it_may_have_been_brought_forward_within_the_year(self):
        self.assertIsNone(self.count('Brought forward from last time', '30/06/2025'))

    def test_an_undated_action_may_be_clearly_older(self):
        for tab, due in ('Actions', '31/03/2025'), ('2024-25', '30/06/2025'), ('Brought forward', '30/06/2025'):
            with self.subTest(tab):
                self.assertEqual(self.count(tab, due), 1)


class QuarterTest(unittest.TestCase):
    def read(self, old, new):
        table = (f'Ref,Indicator,Agency,{old}Q3,{old}Q4,{new}Q1,{new}Q2,{new}Q3\n'
                 'F1,Referrals,Council,400,420,390,375,450\n')
        return sheets.year({'figures.csv': table}, on='2026-01-20')

    def figures(self, answer):
        return answer['tables']['figures']['rows']

    def test_a_year_without_its_dash_gives_the_same_figures(self):
        expected = self.figures(self.read('2024-25 ', '2025-26 '))
        self.assertIn(450, expected[0].values())
        for years in (('202425 ', '202526 '), ('2024.25 ', '2025.26 '), ('FY2425 ', 'FY2526 '),
                      ('2024 25 ', '2025 26 '), ('2024 2025 ', '2025 2026 ')):
            with self.subTest(years):
                self.assertEqual(self.figures(self.read(*years)), expected)

    def test_a_quarter_that_comes_round_again_gives_no_figures(self):
        answer = self.read('', '')
        self.assertEqual([error['column'] for error in sheets.errors(answer)], [8])
        self.assertFalse({400, 420, 390, 375, 450} & {cell for row in self.figures(answer) for cell in row.values()})

    def test_one_year_of_quarters_needs_no_year(self):
        for table in ('Ref,Indicator,Q2,Q3\nF1,Referrals,375,450\n',
                      'Ref,Indicator,Quarter,Value\nF1,Referrals,Q3,450\n'):
            with self.subTest(table):
                answer = sheets.year({'figures.csv': table}, on='2026-01-20')
                self.assertEqual(sheets.errors(answer), [])
                self.assertIn(450, [cell for row in self.figures(answer) for cell in row.values()])

    def test_a_program_may_number_the_repeated_headings(self):
        for repeats in 'Q1.1,Q2.1', 'Q1_2,Q2_2':
            with self.subTest(repeats):
                table = f'Ref,Indicator,Q1,Q2,Q3,Q4,{repeats}\nF1,Referrals,400,410,420,430,440,450\n'
                answer = sheets.year({'figures.csv': table}, on='2025-10-31')
                self.assertEqual([error['column'] for error in sheets.errors(answer)], [7])
                self.assertNotIn(430, [row['value'] for row in self.figures(answer)])


if __name__ == '__main__':
    unittest.main()
