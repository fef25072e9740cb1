# SPDX-License-Identifier: LGPL-2.1-or-later
"""A figure is withheld if any row that could count in it is in question or was left out, and not otherwise."""
import re
import unittest

from test_board_paper import INCIDENTS, Office, rows, statuses

YEAR = ('--year', '2025-26')


class Report(Office):
    def total(self, table, column):
        return rows(self.answer(*YEAR), table).get('Total', {}).get(column)

    def add(self, name, line):
        self.write(name, (self.office / name).read_text(encoding='utf-8') + line + '\n')


class WithheldTest(Report):
    def test_a_mark_in_question(self):
        for mark in 'L', '?', '/', 'TBC':
            with self.subTest(mark=mark):
                self.setUp()
                self.replace('attendance.csv', 'Police,Yes', f'Police,{mark}')
                self.assertNotIn('possible attendances', self.page(*YEAR))
                answer = self.answer(*YEAR)
                self.assertNotIn('attendance', answer['tables'])
                line = next(line for line in answer['questions'][0]['lines'] if line.endswith('present'))
                self.write('safeguard-year.txt', line)
                self.assertEqual(self.total('attendance', 'present'), 12)

    def test_a_course_on_a_date_that_does_not_exist(self):
        self.replace('training.csv', '17/06/2025', '31/06/2025')
        self.assertNotRegex(self.page(*YEAR), r'\b10 (recorded )?attendances')
        answer = self.answer(*YEAR)
        self.assertNotIn('training', answer['tables'])
        self.assertIn('training', [part['id'] for part in answer['missing']])
        self.assertRegex(' '.join(answer['notices']), r'correct training\.csv')

    def test_an_action_due_on_a_date_that_does_not_exist(self):
        self.replace('actions.csv', '30/09/2025', '31/09/2025')
        self.assertIsNone(self.total('actions_by_source', 'late_at_the_end'))
        self.assertEqual(self.total('actions_by_source', 'raised'), 6)
        self.assertEqual(statuses(self.paper(), 'actions'), ['needs-attention', 'not-known'])

    def test_two_rows_for_one_indicator(self):
        self.add('figures.csv', 'F2,Conferences held in time,Council,Percent,Higher,81.5,80,84.2,86,73.4')
        row = rows(self.answer(*YEAR), 'activity_by_quarter')['Conferences held in time']
        self.assertEqual((row['q2'], row['q3']), (86, None))

    def test_money(self):
        for old, new in (('21/10/2025', '21/10/2052'), ('21/10/2025', '21/10/2015'), ('21/10/2025', '32/10/2025'),
                         ('9750.00', '90.000'), ('9750.00', '1.250'), ('9750.00', '1.255'), ('9750.00', '')):
            with self.subTest(new=new):
                self.setUp()
                self.replace('ledger.csv', old, new)
                self.assertIsNone(self.total('spending', 'spent'))
                self.assertNotIn('money', self.paper()['tables'])

    def test_an_unread_incident_hides_no_other(self):
        self.write('incidents.csv', INCIDENTS + 'SI-3,03/11/2025,04/11/2025,,\nSI-4,31/11/2025,,,Local review\n')
        self.assertIn('needs-attention', statuses(self.paper(), 'incidents'))
        self.assertIn('not-known', statuses(self.paper(), 'incidents'))

    def confirm(self):
        """Gives the first answer to the only question."""
        (question,) = self.answer(*YEAR)['questions']
        self.write('safeguard-year.txt', question['lines'][0])

    def test_an_incident_that_cannot_be_placed_in_time(self):
        for dates in '31/11/2025,31/11/2025', '03/11/2052,03/11/2052', '31/11/2025,', ',03/11/2052', 'TBC,':
            with self.subTest(dates=dates):
                self.write('incidents.csv', 'Ref,Date of incident,Date known,Date notified,Rapid review sent\n'
                           f'I1,01/10/2025,02/10/2025,03/10/2025,15/10/2025\nI2,{dates},,\n')
                self.assertEqual(statuses(self.paper(), 'incidents'), ['not-known'])
                self.assertIn('reviews', [part['id'] for part in self.answer(*YEAR)['missing']])

    def test_a_typo_hides_no_other_risk(self):
        self.replace('risks.csv', '15/05/2025', '31/06/2025')
        self.assertEqual(statuses(self.paper(), 'risks'), ['needs-attention', 'not-known'])
        self.assertIn('R2', self.page())

    def test_a_typo_hides_no_unpaid_contribution(self):
        self.write('agencies.csv', 'Agency,Statutory,Agreed contribution\n'
                   'Council,Yes,118500\nHealth,Yes,61250\nPolice,Yes,40000\n')
        for date in '31/06/2025', '17/06/2052':
            self.replace('ledger.csv', '17/06/2025', date)
            self.assertEqual(statuses(self.paper(), 'contributions'), ['needs-attention', 'not-known'])
            self.assertIn('Police had not yet paid £15,200', self.page())
            self.replace('ledger.csv', date, '17/06/2025')
        # The police may have paid in time if the doubt is about their own row.
        for date in '31/06/2025', '03/06/2052':
            self.replace('ledger.csv', '03/06/2025', date)
            self.assertEqual(statuses(self.paper(), 'contributions'), ['not-known'])
            self.replace('ledger.csv', date, '03/06/2025')

    def test_an_incident_with_only_a_reference(self):
        done = ('Ref,Date of incident,Date known,Date notified,Rapid review sent\n'
                'I1,01/10/2025,02/10/2025,03/10/2025,15/10/2025\n')
        for more, status in ('', 'clear'), ('I2,,,,\n', 'not-known'), ('I2,,,,\nI3,,,,\nI4,,,,\n', 'clear'):
            self.write('incidents.csv', done + more)
            self.assertEqual(statuses(self.paper(), 'incidents'), [status, 'for-information'])
            self.assertEqual(self.answer(*YEAR)['questions'], [])

    def test_a_misspelt_payer(self):
        self.write('agencies.csv', 'Agency,Statutory,Agreed contribution\n'
                   'Council,Yes,118500\nHealth,Yes,61250\nPolice,Yes,24800\n')
        self.assertEqual(statuses(self.paper(), 'contributions'), ['clear'])
        self.replace('ledger.csv', ',Police,', ',Pollcie,')
        self.assertEqual(set(statuses(self.paper(), 'contributions')), {'not-known'})
        self.assertIn('Police may not have paid £24,800', self.page())

    def test_a_saved_answer_names_its_word_and_row(self):
        self.replace('attendance.csv', 'Police,Yes', 'Police,??')
        self.replace('actions.csv', 'In progress', 'With legal')
        lines = [question['lines'][-1] for question in self.answer(*YEAR)['questions']]
        self.assertRegex('\n'.join(lines), r"row \d+ of actions\.csv, [^(]*'with legal'")
        for line in lines:
            self.assertNotRegex(line.partition('(code ')[0], '[0-9a-f]{10}')
        # Version 1.15 saved only the code.
        for saved in lines, [re.sub(r' .*\(code (.*)\)', r' \1', line) for line in lines]:
            self.write('safeguard-year.txt', '\n'.join(saved))
            self.assertEqual(self.answer(*YEAR)['questions'], [])

    def test_a_saved_answer_repeats_no_name(self):
        for name in 'Priya', 'priya', 'with jo smith', 'priya to chase':
            with self.subTest(name):
                self.setUp()
                self.replace('attendance.csv', 'Police,Yes', f'Police,{name}')
                self.replace('actions.csv', 'In progress', name)
                questions = self.answer(*YEAR)['questions']
                self.assertEqual(len(questions), 2)
                self.assertNotRegex(str(questions).lower(), 'priya|smith')

    def test_a_mistyped_due_year(self):
        for raised in '09/07/2025', '':
            self.setUp()
            self.add('actions.csv', f'A7,Run briefing,Executive,Council,{raised},01/08/2035,,In progress')
            (question,) = self.answer(*YEAR)['questions']
            self.assertIn('distant date', question['lines'][0])
            self.assertIsNone(self.total('actions_by_source', 'late_at_the_end'))

    def test_a_mistyped_year_in_the_last_incident(self):
        recent = 'I1,01/05/2024,02/05/2024,15/05/2024,\nI2,01/10/2024,02/10/2024,15/10/2024,\n'
        for heading in INCIDENTS, INCIDENTS.replace('Became known', 'Date of incident'):
            for log, expected in (recent + 'I3,01/12/2015,,,\n', 1), ('I0,01/12/2015,,,\n' + recent, 0):
                self.write('incidents.csv', heading + log)
                questions = self.answer(*YEAR)['questions']
                self.assertEqual(sum('distant date' in question['lines'][0] for question in questions), expected)

    def test_an_indicator_with_no_name(self):
        self.replace('figures.csv', 'F3,Children reported missing', ',')
        self.assertEqual(statuses(self.paper(), 'returns'), ['not-known'])

    def test_an_indicator_of_an_unknown_kind(self):
        before = self.paper()['tables']['activity']
        self.replace('figures.csv', 'Percent', 'xx?')
        self.assertNotIn('activity', self.paper()['tables'])
        self.confirm()
        self.assertEqual(self.paper()['tables']['activity'], before)

    def test_an_undated_payment_may_be_from_a_later_quarter(self):
        self.replace('ledger.csv', '27/03/2026', '')
        self.assertIsNone(rows(self.paper(), 'money')['Spending']['year_so_far'])
        self.assertEqual(rows(self.paper('2025-26 Q4'), 'money')['Spending']['year_so_far'], 16306681)

    def test_a_course_with_no_date(self):
        self.replace('training.csv', '17/06/2025', '')
        self.assertIsNone(self.total('training', 'came'))
        self.confirm()
        self.assertEqual(self.total('training', 'came'), 10)

    def test_a_course_that_was_held_is_not_self_paced(self):
        self.add('training.csv', 'C7,Neglect e-learning,,Completed,,,90,')
        self.assertEqual(self.total('training', 'came'), 31)
        self.add('training.csv', 'C8,Neglect,,Held (recording on demand),20,20,18,2')
        self.assertIsNone(self.total('training', 'came'))
        self.confirm()
        self.assertEqual(self.total('training', 'came'), 31)

    def test_a_venue_counts_only_as_the_whole_status(self):
        for status, held in ('Zoom', 6), ('Held on Zoom', 6), ('Zoom link failed', None), ('Teams link failed', None):
            self.setUp()
            self.add('meetings.csv', f'M8,Executive,05/03/2026,{status}')
            self.assertEqual(self.total('meetings', 'held'), held, status)
            self.assertEqual(len(self.answer(*YEAR)['questions']), held is None, status)

    def test_a_status_that_is_not_understood(self):
        for table, column in ('training', 'places'), ('meetings', 'held'):
            with self.subTest(table=table):
                self.replace(f'{table}.csv', 'Cancelled', 'xx?')
                self.assertIsNone(self.total(table, column))

    def test_two_mistyped_years_do_not_vouch_for_each_other(self):
        self.replace('ledger.csv', '21/10/2025', '21/10/2052')
        self.replace('ledger.csv', '18/11/2025', '18/11/2052')
        self.assertIsNone(self.total('spending', 'spent'))

    def test_a_distant_date_can_be_confirmed(self):
        for name, line, figure, expected in (
                ('actions.csv', 'A7,Ten year strategy,Executive,Council,09/10/2025,01/04/2052,,In progress',
                 ('actions_by_source', 'late_at_the_end'), 4),
                ('ledger.csv', '28/03/2016,Town Hall Rooms,Training,,10.00', ('spending', 'spent'), 16306681)):
            with self.subTest(name=name):
                self.setUp()
                self.add(name, line)
                self.confirm()
                self.assertEqual(self.total(*figure), expected)


class StillPublishedTest(Report):
    """The right answers that the rule could lose."""

    def test_the_sample(self):
        answer = self.answer(*YEAR)
        self.assertEqual(answer['questions'], [])
        self.assertEqual([rows(answer, table)['Total'][column] for table, column in (
            ('attendance', 'present'), ('training', 'came'), ('spending', 'spent'),
            ('actions_by_source', 'late_at_the_end'))], [12, 31, 16306681, 4])

    def test_a_sound_sheet_gets_no_question(self):
        self.add('actions.csv', 'A7,Ten year strategy,Executive,Council,09/10/2025,01/04/2035,,In progress')
        self.add('ledger.csv', '01/05/2018,Town Hall Rooms,Training,,10.00\n01/09/2015,Town Hall Rooms,Training,,9.00')
        self.add('training.csv', 'C5,Neglect e-learning,,Held,,,140,')
        self.add('figures.csv', 'F9,Average caseload,Council,Index,Lower,17.5,18,18.2,17,16.9')
        self.assertEqual(self.answer(*YEAR)['questions'], [])
        self.assertEqual([self.total('spending', 'spent'), self.total('training', 'came'),
                          self.total('actions_by_source', 'late_at_the_end')], [16306681, 31, 4])

    def test_an_unusual_cell_that_puts_no_figure_in_doubt(self):
        self.replace('ledger.csv', '\n24/04/2025', '\n10/04/2015,Town Hall Rooms,Training,,0\n24/04/2025')
        self.add('meetings.csv', 'M8,Executive,05/03/2026,Zoom\nM9,Executive,12/03/2026,Notes circulated')
        self.add('training.csv', 'C5,Neglect,TBC,Confirmed,20,,,\nC6,Online harm,On demand,,,,140,')
        self.add('figures.csv', 'F7,Average caseload,Council,KPI,Lower,17.5,18,18.2,17,16.9\n'
                                'F8,Referral rate,Council,KPI,Lower,517.5,518,618.2,517,516.9\n'
                                'F9,Percentage of visits on time,Council,KPI,Higher,80.5,81,82,83,84')
        answer = self.answer(*YEAR)
        self.assertEqual(answer['questions'], [])
        self.assertEqual([self.total('meetings', 'held'), self.total('training', 'came')], [7, 31])

    def add_indicator(self, title, kind, figures):
        self.write('figures.csv', 'Ref,Indicator,Agency,Kind,2025-26 Q1,2025-26 Q2,2025-26 Q3,2025-26 Q4\n'
                                  f'F1,Referrals,Council,Number,40,42,39,37\nF2,"{title}",Council,{kind},{figures}\n')

    def test_averages_and_rates_are_not_added_up(self):
        for title, kind, figures, expected in (
                ('Average caseload', 'KPI', '17.5,18,18.2,16.9', 16.9),
                ('Average caseload', 'Index', '17.5,18,18.2,16.9', 16.9),
                ('Average caseload', 'Number', '17,18,18,16', 16),
                ('Referral rate', 'KPI', '517.5,518,618.2,516.9', 516.9),
                ('Referrals per 10,000 children', '', '517,518,618,516', 516),
                ('Training hours', 'KPI', '10.5,20,30,40', 100.5),
                ('Pupils with above average absence', 'Number', '10,20,30,40', 100)):
            self.add_indicator(title, kind, figures)
            answer = self.answer(*YEAR)
            self.assertEqual((answer['questions'], rows(answer, 'activity')[title]['this_year']), ([], expected), title)

    def test_a_title_shows_a_percentage_of_any_size(self):
        title = 'Percentage of budget spent'
        self.add_indicator('Visits on time (%)', 'KPI', '80,81,82,83')
        self.assertEqual(rows(self.answer(*YEAR), 'activity_by_quarter')['Visits on time']['q1'], 80)
        for kind, first in ('KPI', 101.5), ('Index', 101.5), ('KPI', 101):
            self.add_indicator(title, kind, f'{first},102,103,104')
            answer = self.answer(*YEAR)
            self.assertEqual((answer['questions'], list(rows(answer, 'activity'))), ([], ['Referrals']))
            self.assertEqual(rows(answer, 'activity_by_quarter')[title]['q1'], first)

    def test_per_quarter_settles_no_kind(self):
        title = 'Visits on time per quarter'
        for kind, totals in ('KPI', [None, 326.5, 83]), ('Index', [None, 83, 83]):
            self.setUp()
            self.add_indicator(title, kind, '80.5,81,82,83')
            (question,) = self.answer(*YEAR)['questions']
            for line, total in zip(question['lines'], totals, strict=True):
                self.write('safeguard-year.txt', line)
                self.assertEqual(rows(self.answer(*YEAR), 'activity').get(title, {}).get('this_year'), total, line)

    def test_an_action_with_no_due_date_gives_no_all_clear(self):
        self.write('actions.csv', 'Ref,Action,Owner,Raised,Due,Status\n'
                                  'A1,Agree the budget,Council,15/05/2025,30/06/2027,Open\n'
                                  'A2,Name a lead,Police,15/05/2025,,Open\n')
        self.assertEqual(statuses(self.paper(), 'actions'), ['not-known'])

    def test_an_error_in_another_year(self):
        self.add('training.csv', 'C0,Neglect,05/11/2024,Held,25,24,2O,3')
        self.add('actions.csv', 'A0,Print leaflets,Executive,Police,01/05/2024,31/06/2024,01/07/2024,Done')
        self.assertEqual((self.total('training', 'came'), self.total('actions_by_source', 'late_at_the_end')), (31, 4))

    def test_an_error_in_another_table_or_column(self):
        self.replace('training.csv', 'Held,25,24', 'Held,25,2x4')
        self.assertEqual((self.total('training', 'came'), self.total('attendance', 'present')), (31, 12))

    def test_plans_spare_rows_and_footers(self):
        self.add('meetings.csv', 'M7,Executive,TBC,Planned')
        self.add('training.csv', 'C4,Neglect,TBC,Planned,25,,,\nC5,,,,,,,')
        self.add('actions.csv', 'A7,,,,,,,\nUpdated in March,,,,,,,')
        self.add('attendance.csv', 'M8,Executive,14/05/2026,Police,TBC')
        self.assertEqual([self.total('meetings', 'held'), self.total('attendance', 'present'),
                          self.total('training', 'came'), self.total('actions_by_source', 'raised')], [5, 12, 31, 6])

    def test_an_action_that_was_brought_forward(self):
        self.add('actions.csv', 'A0,Print leaflets,Executive,Police,b/f,30/06/2026,,In progress')
        self.assertEqual([self.total('actions_by_source', name) for name in ('open_at_the_start', 'raised')], [1, 6])

    def test_a_later_return_revises_a_figure(self):
        self.write('later-figures.csv', 'Ref,Indicator,Agency,2025-26 Q3,2025-26 Q4\nF1,Referrals,Council,460,400\n')
        self.assertEqual(rows(self.answer(*YEAR), 'activity')['Referrals']['this_year'], 390 + 375 + 460 + 400)

    def test_one_unreadable_figure_leaves_the_others(self):
        self.replace('figures.csv', '55,61', '55,6 or 7')
        self.assertEqual(rows(self.paper(), 'activity')['Referrals']['current'], 450)

    def test_old_work_and_a_long_ledger(self):
        self.add('actions.csv', 'A0,Print leaflets,Executive,Police,01/05/2015,30/06/2026,,In progress')
        self.add('ledger.csv', '\n'.join(f'01/05/{year},Town Hall Rooms,Training,,10.00' for year in range(2014, 2025)))
        self.assertEqual((self.total('actions_by_source', 'open_at_the_end'), self.total('spending', 'spent')),
                         (6, 16306681))

    def test_a_row_with_no_money(self):
        self.add('ledger.csv', '05/03/2026,Town Hall Rooms,Training,,0\n06/03/2026,Town Hall Rooms,Training,,-')
        self.assertEqual(self.total('spending', 'spent'), 16306681)

    def test_calculated_amounts(self):
        self.replace('ledger.csv', '1840.50', '1840.5')
        self.replace('ledger.csv', '9750.00', '9750.001')
        self.assertEqual(self.total('spending', 'spent'), 16306681)

    def test_finances_totals_confirm_a_payments_year(self):
        self.replace('ledger.csv', '21/10/2025', '32/10/2025')
        self.write('safeguard-year.txt', 'money spent in 2025-26 = £163,066.81\nmoney received in 2025-26 = £207,835\n')
        self.assertEqual(self.total('spending', 'spent'), 16306681)
        self.replace('ledger.csv', '32/10/2025', '21/10/2025')
        self.add('ledger.csv', '01/05/2018,Town Hall Rooms,Training,,10.00')
        self.assertEqual(self.total('spending', 'spent'), 16306681)


if __name__ == '__main__':
    unittest.main()
