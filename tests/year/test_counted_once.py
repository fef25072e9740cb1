# SPDX-License-Identifier: LGPL-2.1-or-later
"""Which rows of a business unit's sheets are the same item, and which only look alike."""
import unittest

import sheets


class ReusedReferenceTest(unittest.TestCase):
    HEAD = 'No,Date aware,Date notified,Rapid review sent\n'

    def count(self, rows, n_questions=0):
        files = {'serious incidents.csv': self.HEAD + rows}
        answers = sheets.pick(sheets.report(files), sheets.OTHER_ROW)
        self.assertEqual(len(answers), n_questions)
        return sheets.report(files, *answers)['tables']['reviews']['rows'][0]['number']

    def test_numbers_that_restart_keep_an_overdue_rapid_review(self):
        tabs = {'2024-25': self.HEAD + '1,03/06/2024,05/06/2024,20/06/2024\n',
                '2025-26': self.HEAD + '1,02/02/2026,04/02/2026,\n'}
        rows = sheets.year({'serious incidents.xlsx': tabs})['tables']['incidents']['rows']
        self.assertEqual([row['known'] for row in rows if row['rapid_review'] == 'late'], ['2026-02-02'])

    def test_last_years_tab_is_not_a_copy_whichever_date_it_has(self):
        for date in 'Date notified', 'Date of incident', 'Date referred':
            with self.subTest(date):
                head = f'No,{date},Rapid review sent\n'
                tabs = {'2024-25': head + '1,03/03/2025,\n', '2025-26': head + '1,02/02/2026,20/02/2026\n'}
                self.assertEqual(len(sheets.year({'serious incidents.xlsx': tabs})['tables']['incidents']['rows']), 2)

    def test_next_years_tab_does_not_replace_a_dispute(self):
        head = 'Ref,Date raised,Raised by,With,Stage,Date resolved\n'
        tabs = {'2025-26': head + '1,01/05/2025,Health,Council,1,\n',
                '2026-27': head + '1,01/06/2026,Police,Council,1,03/06/2026\n'}
        self.assertEqual(sheets.report({'escalations.xlsx': tabs})['disputes']['open_at_the_end'], ['1'])

    def test_every_comparable_date_must_be_over_60_days_away(self):
        # References 2 to 5 differ by 60 days, in only one date, in no comparable date, and not at all.
        self.assertEqual(self.count('1,02/06/2025,,\n1,02/08/2025,,\n'
                                    '2,02/06/2025,,\n2,01/08/2025,,\n'
                                    '3,02/06/2025,04/11/2025,\n3,03/11/2025,04/11/2025,\n'
                                    '4,02/06/2025,,\n4,,04/11/2025,\n'
                                    '5,02/06/2025,,\n5,02/06/2025,,\n', n_questions=3), 6)

    def test_a_second_child_counts_once_in_any_order(self):
        self.assertEqual(self.count('1,02/06/2025,,\n1,02/12/2025,,\n1,02/06/2025,,\n'), 2)

    def test_a_dispute_must_be_over_180_days_away(self):
        log = 'Ref,Date raised,Raised by,With,Stage,Date resolved\n' + ''.join(
            f'{ref},{date},Health,Council,1,\n'
            for ref, date in [(1, '01/05/2025'), (1, '28/10/2025'), (2, '01/05/2025'), (2, '29/10/2025')])
        answer, = sheets.pick(sheets.report({'escalations.csv': log}), sheets.OTHER_ROW)
        self.assertEqual(sheets.report({'escalations.csv': log}, answer)['disputes']['raised'], 3)


class CarriedItemTest(unittest.TestCase):
    HEAD = 'Ref,Action,Owner,Due date,Status,Date completed\n'
    OPEN = '1,Share the guide,Police,30/06/2025,Open,\n'
    DONE = '1,Share the guide,Police,30/06/2025,Complete,20/06/2025\n'
    CLOSED = '2,Book a room,Health,30/06/2025,Complete,10/06/2025\n'
    DRAFT, AGREE = '3,Draft the plan,Health,30/09/2026,Open,\n', '4,Agree the plan,Health,30/09/2026,Open,\n'

    def log(self, tabs):
        return {'log.xlsx': {name: self.HEAD + rows for name, rows in tabs.items()}}

    def check(self, tabs, expected, *answers):
        """Expects the actions that were done, open at the end and overdue."""
        report = sheets.report(self.log(tabs), *answers)
        flow = report['actions_by_source']['all']
        self.assertEqual((flow['done'], flow['open_at_the_end'], flow['late_at_the_end']), expected)
        self.assertEqual(report['questions'], [])
        return report

    def test_the_latest_tab_counts_in_either_order(self):
        tabs = [('14 May 2025', self.OPEN + self.CLOSED), ('17 Sep 2025', self.DONE + self.DRAFT)]
        self.check(dict(tabs), (2, 1, 0))
        self.check(dict(reversed(tabs)), (2, 1, 0))

    def test_it_was_raised_on_the_earliest_tab(self):
        report = self.check({'12 Feb 2025': self.OPEN, '14 May 2025': self.OPEN + self.DRAFT}, (0, 2, 1))
        flow = report['actions_by_source']['all']
        self.assertEqual((flow['open_at_the_start'], flow['raised']), (1, 1))

    def test_a_due_date_slips_only_if_every_open_item_was_carried(self):
        earlier, slipped = self.OPEN + self.CLOSED + self.DRAFT, self.OPEN.replace('2025', '2026')
        self.check({'14 May 2025': earlier, '17 Sep 2025': slipped + self.DRAFT}, (1, 2, 0))
        self.check({'14 May 2025': earlier, '17 Sep 2025': slipped + self.AGREE}, (1, 4, 1))

    def test_undated_tabs_with_different_due_dates_are_a_data_error(self):
        tabs = {'Child A': self.OPEN + self.DRAFT, 'Child B': self.DONE.replace('30/06', '30/11') + self.AGREE}
        self.check(tabs, (1, 3, 1))
        self.assertEqual([error['sheet'] for error in sheets.errors(sheets.year(self.log(tabs)))], ['Child A'])

    def test_one_review_does_not_close_the_same_action_in_another(self):
        tabs = {'Child A': self.OPEN + self.DRAFT, 'Child B': self.DONE + self.AGREE}
        year = sheets.year(self.log(tabs))
        (earlier, _, separate), = sheets.offered(year)
        self.assertEqual(year['actions']['may_be_late_refs'], ['1'])
        self.assertEqual(earlier, 'copy actions: log xlsx, child a = earlier')
        self.check(tabs, (1, 3, 1), separate)
        self.check(tabs, (1, 2, 0), earlier)

    def test_a_date_in_the_name_of_the_workbook_does_not_link_two_reviews(self):
        tabs = self.log({'Child A': self.OPEN + self.DRAFT, 'Child B': self.DONE + self.AGREE})['log.xlsx']
        self.assertEqual(sheets.year({'log 12 Mar 2026.xlsx': tabs})['actions']['may_be_late_refs'], ['1'])

    def test_one_shared_action_links_two_lists_only_if_the_earlier_is_dated(self):
        earlier, later = self.OPEN + self.CLOSED, self.DONE + self.AGREE
        year = sheets.year(self.log({'Child A': earlier, 'Child B': later}))
        self.assertEqual(year['actions']['may_be_late_refs'], ['1'])
        self.check({'14 May 2025': earlier, 'Current': later}, (2, 1, 0))

    def test_one_later_row_does_not_replace_two_actions(self):
        both = self.OPEN + self.OPEN.replace('30/06', '31/07')
        self.check({'14 May 2025': both, '17 Sep 2025': self.DONE + self.DRAFT + self.AGREE}, (1, 3, 1))

    def test_an_action_from_another_source_is_not_the_same(self):
        head = 'Source,' + self.HEAD
        tabs = {'14 May 2025': f'{head}Child A,R{self.OPEN}Child A,R{self.CLOSED}',
                '17 Sep 2025': f'{head}Child B,R{self.DONE.replace("30/06", "30/11")}'}
        self.assertEqual(sheets.report({'log.xlsx': tabs})['actions_by_source']['all']['late_at_the_end'], 1)

    def count_late(self, tabs):
        return sheets.report({'log.xlsx': tabs})['actions_by_source']['all']['late_at_the_end']

    def test_a_column_that_only_names_the_review_keeps_its_actions_apart(self):
        for heading in 'Review', 'Case', 'Review name', 'Case ref':
            head, later = f'{heading},{self.HEAD}', self.DONE.replace('30/06', '30/11')
            for review, n_late in ('Child B', 1), ('Child A', 0):
                with self.subTest(heading=heading, review=review):
                    tabs = {'14 May 2025': f'{head}Child A,R{self.OPEN}Child A,R{self.CLOSED}',
                            '17 Sep 2025': f'{head}{review},R{later}'}
                    self.assertEqual(self.count_late(tabs), n_late)

    def test_a_number_in_such_a_column_does_not_keep_actions_apart(self):
        head = 'Review,' + self.HEAD
        tabs = {'14 May 2025': f'{head}1,{self.OPEN}1,{self.CLOSED}',
                '17 Sep 2025': f'{head}2,{self.DONE}2,{self.DRAFT}'}
        self.assertEqual(self.count_late(tabs), 0)

    def test_another_reviews_plan_is_not_a_copy(self):
        head = 'Source,' + self.HEAD
        later = f'{head}Child B,{self.DONE}Child B,{self.DRAFT}'
        for name, owner in ('14 May 2025', 'Police'), ('14 May 2025', 'Council'), ('Old reviews', 'Police'):
            with self.subTest(name=name, owner=owner):
                earlier = f'{head}Child A,{self.OPEN}Child A,{self.DRAFT}'
                tabs = {name: earlier.replace('Police', owner).replace('Health', owner), '17 Sep 2025': later}
                self.assertEqual(self.count_late(tabs), 1)

    def test_a_row_with_no_source_does_not_close_the_actions_of_two_reviews(self):
        earlier = f'Source,{self.HEAD}Child A,{self.OPEN}Child B,{self.OPEN}Audit,{self.DRAFT}'
        tabs = {'14 May 2025': earlier, '17 Sep 2025': self.HEAD + self.DONE + self.DRAFT + self.AGREE}
        self.assertEqual(self.count_late(tabs), 2)
        tabs['17 Sep 2025'] += self.DONE
        self.assertEqual(self.count_late(tabs), 0)

    def test_an_open_action_that_differs_only_in_its_source_is_a_data_error(self):
        head = 'Source,' + self.HEAD
        tabs = {'14 May 2025': f'{head}Child A,{self.DRAFT}', '17 Sep 2025': f'{head}Review A,{self.DRAFT}'}
        files = {'log.xlsx': tabs}
        self.assertEqual([error['sheet'] for error in sheets.errors(sheets.year(files))], ['14 May 2025'])
        self.assertEqual(sheets.errors(sheets.year(files, 'copy actions: log xlsx, 14 may 2025 = no')), [])
        files['log.xlsx']['17 Sep 2025'] = f'{head}Review A,{self.DRAFT}'.replace('Health', 'Police')
        self.assertEqual(sheets.errors(sheets.year(files)), [])

    def test_the_item_on_an_agenda_is_not_a_source(self):
        head = 'Agenda ref,' + self.HEAD
        tabs = {'14 May 2025': f'{head}4a,{self.OPEN}4a,{self.DRAFT}',
                '17 Sep 2025': f'{head}2b,{self.DONE}2b,{self.DRAFT}'}
        self.assertEqual(self.count_late(tabs), 0)

    def test_two_reviews_can_set_the_same_task_in_one_list(self):
        for source, n_questions in ('Child B', 0), ('Child A', 1), ('', 1):
            with self.subTest(source):
                rows = f'Source,{self.HEAD}Child A,{self.DONE}{source},{self.OPEN}{source},{self.OPEN}'
                year = sheets.year({'log.xlsx': {'Plan': rows}})
                self.assertEqual((year['actions']['late'], len(year['questions'])), (1, n_questions))

    def test_a_source_may_be_given_on_only_one_tab(self):
        head = 'Source,' + self.HEAD
        for first, second in ('', 'Audit'), ('Audit', ''):
            with self.subTest(first):
                tabs = {'14 May 2025': f'{head}{first},{self.OPEN},{self.CLOSED}',
                        '17 Sep 2025': f'{head}{second},{self.DONE},{self.DRAFT},{self.DRAFT}'}
                flow = sheets.report({'log.xlsx': tabs})['actions_by_source']['all']
                self.assertEqual((flow['done'], flow['late_at_the_end']), (2, 0))

    def test_a_row_that_was_copied_to_the_closed_tab_is_closed(self):
        self.check({'Open': self.OPEN + self.DRAFT, 'Closed': self.DONE + self.CLOSED}, (2, 1, 0))

    def test_a_person_says_which_tab_is_later(self):
        tabs = {'Mine': self.DONE + self.DRAFT, 'Yours': self.OPEN + self.AGREE}
        self.check(tabs, (1, 2, 0), 'copy actions: log xlsx, yours = earlier')
        self.check(tabs, (0, 3, 1), 'copy actions: log xlsx, mine = earlier')

    def test_a_risk_that_was_removed_in_the_end(self):
        head = 'Ref,Date added,Risk,Owner,Likelihood,Impact,Status,Date closed\n'
        tabs = {'Q3': head + 'R1,02/05/2025,Funding falls,Council,4,4,Live,\n'
                             'R2,02/05/2025,Staff leave,Council,2,2,Removed 10/11/2025,\n',
                'Q4': head + 'R1,02/05/2025,Funding falls,Council,2,4,Removed,10/02/2026\n'
                             'R3,02/01/2026,Data is late,Health,2,2,Live,\n'}
        risks = sheets.report({'risk register.xlsx': tabs})['risks']
        self.assertEqual((risks['open_at_the_end'], risks['closed']), (1, 2))


class SessionTest(unittest.TestCase):
    def check(self, slots, expected):
        rows = ''.join(f'12/05/2025,Neglect,{slot}\n' for slot in slots)
        training = sheets.report({'training.csv': 'Date,Course,Time,Venue,Attended\n' + rows})['training']
        self.assertEqual((training['courses_held'], training['came']), expected)

    def test_another_time_or_place_is_another_session(self):
        self.check(['09:30,Hall,22', '13:30,Hall,18', '13:30,Library,7'], (3, 47))

    def test_a_time_is_the_same_however_it_is_typed(self):
        self.check(['13:30,,18', '1.30pm,,18', '9am,,5', '09:00,,5'], (2, 23))

    def test_an_empty_cell_is_not_a_difference(self):
        self.check(['09:30,,18', '09:30,Hall,18', ',Hall,18', ',,18'], (1, 18))

    def test_a_time_alone_does_not_differ_from_a_place_alone(self):
        self.check(['09:30,,18', ',Hall,18'], (1, 18))
        self.check([',Hall,18', '09:30,Hall,18', '13:30,,7'], (2, 25))

    def test_sessions_may_be_on_different_tabs(self):
        tabs = {'North': 'Date,Course,Time,Venue,Attended\n'
                         '12/05/2025,Neglect,09:30,Hall,22\n13/05/2025,Safer sleep,09:30,Hall,1\n',
                'South': 'Date,Course,Venue,Time,Attended\n'
                         '12/05/2025,Neglect,Library,13:30,18\n14/05/2025,Exploitation,Hall,09:30,1\n'}
        training = sheets.report({'training.xlsx': tabs})['training']
        self.assertEqual((training['courses_held'], training['came']), (4, 42))

    def test_a_row_with_no_attendance_is_not_a_session(self):
        self.check(['09:30,Hall,', '13:30,Library,18'], (1, 18))


class RegisterTest(unittest.TestCase):
    def test_registers_for_different_dates_are_not_copies_unless_one_is_old(self):
        register = 'Organisation,Attendance\nCouncil,Present\nPolice,Apologies\nHealth,Present\n'
        for name, expected in ('17 Sep 2025', (4, 6)), ('15 May 2025 (old)', (2, 3)):
            with self.subTest(name):
                report = sheets.report({'Executive attendance.xlsx': {'14 May 2025': register, name: register}})
                seats = report['attendance']['all']['all']
                self.assertEqual((seats['present'], seats['expected']), expected)


if __name__ == '__main__':
    unittest.main()
