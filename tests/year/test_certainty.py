# SPDX-License-Identifier: LGPL-2.1-or-later
"""Certain, guessed and confirmed columns, copies of a table, and what the report makes of a guess."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

COMMAND = os.environ['SAFEGUARD']
ROWS = ('A1,Write the neglect guide,Police,01/05/2025,30/06/2025,Open\n'
        'A2,Ask schools for their figures,Probation,02/05/2025,30/07/2025,Open\n'
        'A3,Book a room for the conference,Police,02/05/2025,30/08/2025,Done 1/7/25\n')
ACTIONS = 'Ref,Action,Owner,Raised,Due,Status\n' + ROWS
LEDGER = 'Date,Kind,Agency or supplier,For,Amount\n'
PAYMENTS = [f'0{day}/05/2025,Spending,Trainer {day},Training,{day}000.50\n' for day in range(1, 7)]


class Folder(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, text, name='log.csv'):
        (self.folder / name).write_text(text, encoding='utf-8')

    def call(self, *arguments):
        done = subprocess.run([COMMAND, *arguments, self.folder], stdin=subprocess.DEVNULL, capture_output=True,
                              encoding='utf-8', check=False)
        self.assertTrue(done.stdout, done.stderr)
        return done.stdout

    def year(self, *more):
        return json.loads(self.call('year', '--on', '2025-12-31', '--json', *more))

    def report(self):
        return json.loads(self.call('report', '--year', '2025-26', '--json'))

    def columns(self):
        return [(row['heading'], row['field'], row['certainty'])
                for row in self.year('--check')['tables']['check']['rows']]

    def guessed(self):
        return {heading: field for heading, field, certainty in self.columns() if certainty == 'guessed'}

    def save(self, line):
        with (self.folder / 'safeguard-year.txt').open('a', encoding='utf-8') as file:
            file.write(line + '\n')


class ColumnsTest(Folder):
    def test_known_names_are_certain(self):
        self.write('Action ref,Action / recommendation,Lead officer / agency,Date action agreed,'
                   'Target completion date (dd/mm/yy),Progress update Nov 2025\n' + ROWS)
        self.assertEqual({certainty for _, _, certainty in self.columns()}, {'certain'})
        self.assertEqual(self.year()['questions'], [])

    def test_guesses_are_asked_once(self):
        for heading in ('Wanted', 'Police deadline', 'Due (draft)', 'Completion date', 'End date', ''):
            with self.subTest(heading=heading):
                self.write('', 'safeguard-year.txt')
                self.write(ACTIONS.replace('Due', heading))
                self.assertEqual(self.guessed(), {heading or None: 'due'})
                question, = self.year()['questions']
                self.assertEqual((question['choices'][0], question['choices'][-1]), ('yes', 'none of these'))
                self.assertIn(f"'{heading}'" if heading else 'column E', question['asks'])
                self.save(question['lines'][0])
                self.assertIn((heading or None, 'due', 'confirmed'), self.columns())
                answer = self.year()
                self.assertEqual((answer['questions'], answer['actions']['late_refs']), ([], ['A1', 'A2']))

    def test_a_known_heading_outranks_values(self):
        self.write(ACTIONS.replace('Ref', 'Action No.').replace('\nA', '\nQ'))
        answer = self.year()
        self.assertEqual((answer['questions'], answer['actions']['late_refs']), ([], ['Q1', 'Q2']))

    def test_a_known_heading_outranks_a_similar_one(self):
        for heading, refs in (('Action No.', ['Q1', 'Q2']), ('Ref', ['Q3', 'Q4'])):
            with self.subTest(heading):
                self.write(f'{heading},Agenda Item,Action,Lead,Deadline\n'
                           f'{refs[0]},3,Write the guide,Police,30/06/2025\n'
                           f'{refs[1]},4,Ask the schools,Police,30/07/2025\n')
                self.assertEqual(self.year()['actions']['late_refs'], refs)

    def test_values_that_do_not_fit(self):
        self.write('Ref,Action,Owner,Deadline\nA1,Write the guide,Police,when the funding arrives\n'
                   'A2,Ask the schools,Police,after the inspection\n')
        self.assertEqual(self.guessed(), {'Deadline': 'due'})

    def test_dates_in_the_wrong_order(self):
        self.write(ACTIONS.replace('Raised,Due', 'Due,Raised'))
        self.assertEqual(self.guessed(), {'Due': 'due', 'Raised': 'raised'})
        self.write(ACTIONS.replace('30/06/2025', '30/04/2025'))
        self.assertEqual(self.guessed(), {})

    def test_two_columns_for_one_field(self):
        self.write('Policy,Next review,Review due\nNeglect,01/05/2025,01/05/2026\n')
        self.assertIn('due', self.guessed().values())

    def test_harmless_guesses_are_not_asked(self):
        self.write('Thing,Action,Owner,Raised,Due,Status,Chair comments\n' + ROWS.replace('\n', ',Chased\n'))
        self.assertEqual(self.guessed(), {'Thing': 'ref', 'Chair comments': 'notes'})
        self.assertEqual(self.year()['questions'], [])

    def test_unknown_columns_that_could_close_an_action_are_asked(self):
        for heading, cell in (('Zed', 'Complete'), ('Zed', 'Done 3/8/25'), ('Zed', '03/08/2025'), ('', '03/08/2025'),
                              ('Expected outcome', 'Completed')):
            with self.subTest(heading=heading, cell=cell):
                self.write(f'Ref,Action,Owner,Raised,Due,{heading}\n'
                           f'A1,Write the guide,Police,01/05/2025,30/06/2025,{cell}\n')
                self.assertEqual([question['place'] for question in self.year()['questions']], ['log.csv, cell F1'])

    def test_unused_amounts_are_asked(self):
        self.write('Date,Details,Category,Money in,Zed\n01/05/2025,Police,Contribution,1000,\n'
                   '02/05/2025,Trainer,Training,,200\n', 'fund.csv')
        self.assertIn('column fund: zed = out', self.year()['questions'][0]['lines'])

    def test_the_question_that_changes_most_is_first(self):
        self.write('Policy,Review date\nNeglect,01/05/2025\n', 'a policies.csv')
        self.write(ACTIONS.replace('Owner,Raised,Due', 'Owner,Alpha,Omega'))
        self.assertEqual([question['place'] for question in self.year()['questions']],
                         ['log.csv, cell E1', 'a policies.csv, cell B1', 'log.csv, cell D1'])

    def test_an_answer_does_not_change_another_table(self):
        self.write(ACTIONS.replace('Due', 'Completion date'))
        self.save(self.year()['questions'][0]['lines'][0])
        self.write('Ref,Action,Due,Completion date\nB1,Print the leaflet,01/06/2025,02/06/2025\n', 'other.csv')
        self.assertIn(('Completion date', 'finished', 'certain'), self.columns())
        self.assertEqual(self.year()['actions']['late_refs'], ['A1', 'A2'])

    def test_a_guessed_table_is_asked_before_its_columns(self):
        self.write('Action,Agreed outcome owner,Police deadline\nWrite the guide,Police,30/06/2025\n', 'a.csv')
        question, = self.year()['questions']
        self.assertRegex(question['lines'][0], '^table .* = actions$')
        self.assertEqual(len(self.guessed()), 3)
        self.save(question['lines'][0])
        self.assertIn(('Action', 'title', 'certain'), self.columns())
        self.assertEqual(self.year()['questions'][0]['lines'][0], 'column actions: police deadline = due')

    def test_what_is_not_read_is_named(self):
        self.write(ACTIONS)
        self.write('Ant,Bee,Cat\n1,2,3\n4,5,6\n', 'odd.csv')
        self.assertIn('odd.csv', json.dumps(self.year()['not_read']))
        self.save(self.year()['questions'][0]['lines'][-1])
        answer = self.year()
        self.assertEqual(answer['questions'], [])
        self.assertIn('odd.csv', json.dumps(answer['not_read']))


class PrivacyTest(Folder):
    def test_samples_add_no_personal_data(self):
        self.write('Ref,Child name,DOB,Address,Date notified,Rapid review sent,Decision,Notes\n'
                   'RR1,Alice Zed,01/02/2015,1 Zed Road,03/09/2025,20/09/2025,NFA,Mrs Zed was informed\n'
                   'RR2,Bob Zed,01/03/2014,2 Zed Road,03/10/2025,20/10/2025,NFA,\n', 'reviews.csv')
        answer = self.year()
        self.assertNotRegex(json.dumps(answer), 'Zed|2015')
        samples = {row['heading']: row['samples'] for row in answer['tables']['check']['rows']}
        self.assertEqual(samples['Date notified'], '03/09/2025 | 03/10/2025')


class OrdinaryHeadingsTest(Folder):
    def rows(self, table, *columns):
        answer = self.year('--' + table)
        return [tuple(row.get(column) for column in columns) for row in answer['tables'][table]['rows']]

    def test_a_risk_that_only_a_guess_closes_is_listed(self):
        self.write('Ref,Risk,Likelihood,Impact,Status,Zed\nR1,Too few staff,3,4,,Open\n'
                   'R2,No money is left,2,5,,Closed\nR3,The website fails,1,1,Closed,Closed\n', 'risks.csv')
        self.assertEqual(self.rows('risks', 'ref', 'provisional'), [('R1', 'not confirmed'), ('R2', 'may be open')])
        self.save(self.year()['questions'][0]['lines'][0])
        self.assertEqual(self.rows('risks', 'ref'), [('R1',)])

    def test_yes_closes_an_item_with_no_date(self):
        for heading, n_questions in (('Resolved Y/N', 0), ('Sorted?', 0), ('Police status', 1)):
            self.write(f'Ref,Date raised,Raised by,Agency escalated to,Stage,Date resolved,{heading}\n'
                       'E1,01/05/2025,School,Police,1,05/05/2025,Y\nE2,01/06/2025,School,Police,1,,Y\n'
                       'E3,01/07/2025,School,Police,2,,N\n', 'escalations.csv')
            self.assertEqual([state.endswith('settled') for state, in self.rows('disputes', 'state')],
                             [True, True, False])
            self.assertEqual(len(self.year()['questions']), n_questions)

    def test_yes_closes_an_action_with_no_date(self):
        self.write('Ref,Action,Due,Completed (Y/N),Date completed\nA1,Write the guide,01/06/2025,Y,\n'
                   'A2,Ask the schools,01/06/2025,N,\nA3,Book a room,01/06/2025,Y,02/06/2025\n')
        answer = self.year()
        self.assertEqual((answer['actions']['late_refs'], answer['questions']), (['A2'], []))

    def test_booked_does_not_contradict_complete(self):
        self.write('Ref,Action,Due,Update,Status\nA1,Book a room,01/06/2025,Booked,Complete\n')
        self.assertTrue(self.year()['actions']['all_understood'])

    def test_a_ledger_with_names_and_descriptions(self):
        self.write('Date,Payee / Payer,Description,Money in,Money out\n01/05/2025,Police,Contribution,900,\n'
                   '02/05/2025,,Probation contribution,50,\n03/05/2025,Jo Tarn,Fee for Jo Tarn,,300\n', 'ledger.csv')
        paid = {row['name']: row['pence'] for row in self.year()['tables']['fund']['rows']}
        self.assertEqual((paid['Police'], paid['Fee for Jo Tarn'], self.year()['questions']), (90000, 30000, []))
        self.assertEqual([pence for name, pence in paid.items() if name and name.startswith('Probation')], [5000])
        with tempfile.TemporaryDirectory() as folder:
            self.call('report', '--output', folder + '/draft.html')
            self.assertNotIn('Tarn', pathlib.Path(folder, 'draft.html').read_text(encoding='utf-8'))

    def test_no_needless_questions(self):
        self.write('Ref,Risk,Group,Likelihood,Impact,Review date\nR1,Too few staff,Neglect,3,4,01/05/2025\n'
                   'R2,No money is left,Training,2,5,01/06/2025\n', 'risks.csv')
        self.write('Member,Representing,01/05/2025,01/08/2025\nJo Tarn,Police,Y,Y\nAl Fell,Probation,N,Y\n',
                   'attendance.csv')
        self.assertEqual(self.year()['questions'], [])

    def test_the_panel_disagrees(self):
        for cell, is_shown in (('Yes', False), ('Not yet', False), ('No', True), ('No - LCSPR required', True)):
            self.write('Case,LA aware,Date notified,RR submitted,Decision,Did Panel agree?\n'
                       f'RR1,02/03/2025,03/03/2025,20/03/2025,No LCSPR,{cell}\n', 'reviews.csv')
            self.assertEqual('reviews.csv' in ' '.join(self.year()['summary']['notices']), is_shown, cell)

    def test_a_count_without_undated_actions_is_a_minimum(self):
        for status, sentence in (('Open', 'completed 1 action'), ('Complete', 'completed at least 1 action')):
            self.write(ACTIONS.replace('Open', status, 1))
            with tempfile.TemporaryDirectory() as folder:
                said = self.call('report', '--year', '2025-26', '--output', folder + '/draft.html')
                self.assertIn(sentence, pathlib.Path(folder, 'draft.html').read_text(encoding='utf-8'))
            self.assertEqual('no closing date' in said, status == 'Complete')


class CopiesTest(Folder):
    def check(self, pounds, n_questions):
        answer = self.year()
        spent, = (row['pence'] for row in answer['tables']['fund']['rows'] if 'All spending' in row.values())
        self.assertEqual((spent, len(answer['questions'])), (pounds * 100, n_questions))
        self.assertEqual(self.report()['fund']['spending'], None if n_questions else pounds)

    def test_other_formats_and_order(self):
        self.write(LEDGER + ''.join(PAYMENTS), 'fund.csv')
        self.write('Amount,Date,Kind,Agency or supplier,For\n' + ''.join(
            f'"£{day},000.50",{day}-May-25,Spending,Trainer {day},Training\n' for day in range(1, 7)), 'export.csv')
        self.check(21003, 0)
        self.assertEqual(len(self.year()['not_read']), 1)

    def test_an_older_export(self):
        self.write(LEDGER + ''.join(PAYMENTS), 'fund.csv')
        self.write(LEDGER + ''.join(PAYMENTS[:2]), 'export.csv')
        self.check(21003, 0)

    def test_a_corrected_amount_is_asked(self):
        self.write(LEDGER + ''.join(PAYMENTS), 'fund.csv')
        self.write(LEDGER + ''.join(PAYMENTS).replace('1000.50', '100.50'), 'Copy of fund.csv')
        self.check(21003, 1)
        yes, no = self.year()['questions'][0]['lines']
        self.save(yes)
        self.check(21003, 0)
        self.save(no)
        self.check(21003 + 20103, 0)

    def test_periods_that_overlap(self):
        self.write(LEDGER + ''.join(PAYMENTS[:4]), 'first.csv')
        self.write(LEDGER + ''.join(PAYMENTS[2:]), 'second.csv')
        self.check(21003, 1)

    def test_repeated_payments_are_not_copies(self):
        self.write(LEDGER + PAYMENTS[0] * 2, 'may.csv')
        self.write(LEDGER + PAYMENTS[0].replace('/05/', '/06/') * 2, 'june.csv')
        self.check(4002, 0)

    def test_either_could_be_newer(self):
        self.write(ACTIONS)
        self.write(ACTIONS.replace('Open', 'Closed', 1), 'tracker.csv')
        self.assertEqual([question['affects'] for question in self.year()['questions']], [1])

    def test_attendance(self):
        grid = 'Agency,01/05/2025,01/08/2025\nPolice,Y,A\nProbation,N,Y\n'
        self.write(grid, 'Executive attendance.csv')
        alone = self.year()['attendance']
        self.write(grid.replace('01/05/2025', '1 May 2025'), 'Copy of register.csv')
        self.assertEqual(self.year()['attendance'], alone)
        self.write(grid, 'Training Subgroup attendance.csv')
        self.assertEqual(self.year()['attendance']['Police']['all']['expected'], 4)

    def test_bookings(self):
        bookings = 'Course,Course date,Organisation,Attendance status\n' + 'Neglect,01/05/2025,Police,Attended\n' * 3
        self.write(bookings, 'bookings.csv')
        self.write(bookings.replace('01/05/2025', '2025-05-01'), 'bookings (2).csv')
        self.assertEqual(self.report()['training']['came'], 3)


class ReportTest(Folder):
    def unknown(self):
        return {name for name, count in self.report()['actions_by_source']['all'].items() if count is None}

    def test_a_guessed_due_date(self):
        self.write(ACTIONS.replace('Due', 'Wanted'))
        self.assertEqual(self.unknown(), {'late_at_the_end', 'done_in_time', 'done_with_a_due_day'})
        question, = self.year()['questions']
        for more in ((), ('--missing',)):
            self.assertIn(question['asks'], ' '.join(self.call('report', *more).split()))
        self.save(question['lines'][0])
        self.assertEqual(self.report()['actions_by_source']['all']['late_at_the_end'], 2)

    def test_a_guessed_status_does_not_make_everything_overdue(self):
        self.write(ACTIONS.replace('Status', 'Zed'))
        self.assertLessEqual({'done', 'open_at_the_end', 'late_at_the_end'}, self.unknown())

    def test_a_table_that_cannot_be_counted(self):
        self.write('Ref,Risk,Likelihood,Damage\nR1,Too few staff,3,4\nR2,No money is left,2,5\n', 'risks.csv')
        self.write(LEDGER.replace('Amount', 'Amount claimed') + PAYMENTS[0], 'fund.csv')
        report = self.report()
        self.assertEqual((report['risks']['open_at_the_end'], report['fund']['spending']), (None, None))

    def test_a_guessed_value_is_named_as_what_is_missing(self):
        self.write('Line,Budget,Actual\nWidgets,900,900\nGadgets,800,600\n', 'budget 2025-26.csv')
        missing = {section['id']: section['missing'] for section in self.report()['missing']}
        self.assertIn('questions', missing['money'])

    def test_guessed_text_is_not_published(self):
        self.write('Ref,Action,Owner,Raised,Due,Status,Family theme\n' + ROWS.replace('\n', ',Neglect\n'))
        self.assertNotIn('neglect', json.dumps(self.report()['actions_by_priority']).lower())
        self.save('column actions: family theme = priority')
        self.assertIn('neglect', json.dumps(self.report()['actions_by_priority']).lower())


if __name__ == '__main__':
    unittest.main()
