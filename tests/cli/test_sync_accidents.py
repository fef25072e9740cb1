# SPDX-License-Identifier: LGPL-2.1-or-later
"""After an accident, a child who needs action is listed, or the list says not to trust it. Every detail is invented."""
import json
import os
import shutil
import subprocess
import unittest

from command import PROGRAM
from nights import NightTest, join_lines
from test_sync_tables import MONDAY, TUESDAY, TablesTest

MISSING = '001004'  # The sample's child who is missing from care.
LATER = '2026-11-19'


class ListTest(NightTest):
    def show(self, day):
        return json.loads(self.run_command('show', 'cases', '--by', 'team', '--at', f'{day}T08:00', '--json')[1])

    def find_teams(self, record, day, task=''):
        return {team['team'] for team in self.show(day)['teams'] for child in team['children']
                if child['record'] == record
                and any((one['checklist_id'] or '').startswith(task) for one in child['tasks'])}


class Tables(ListTest, TablesTest):
    def setUp(self):
        super().setUp()
        self.load()
        self.teams = self.find_teams(MISSING, MONDAY, 'report-missing')
        self.assertEqual(len(self.teams - {None}), 1)
        self.add('cp_visits', '990,001001,11,2026-11-09,Y')

    def lose_episode(self):
        self.tables['missing'][1] = '67,001004,2026-07-01,Missing,2026-07-02,Y,Y'.split(',')

    def assert_listed(self, day):
        self.assertEqual(self.find_teams(MISSING, day, 'report-missing'), self.teams)

    def test_a_lost_line_waits_for_a_person(self):
        self.lose_episode()
        for day, status, why in (TUESDAY, 1, 'missing'), (LATER, 0, 'still-missing'):
            self.assertEqual([one['why'] for one in self.load(at=day, status=status)['problems']], [why])
            self.assert_listed(day)
            self.assertEqual([(one['record'], one['is_kept']) for team in self.show(day)['teams']
                              for one in team['gone']], [(MISSING, True)])
        self.load('--accept', MISSING, at=LATER)
        self.assertEqual(self.find_teams(MISSING, LATER, 'report-missing'), set())

    def test_an_omitted_child_is_still_listed_after_a_week(self):
        self.delete(MISSING)
        self.load('--accept', self.load_held()['accept'], at=TUESDAY, status=1)
        self.load(at=LATER)
        self.assert_listed(LATER)

    def test_a_fast_clock_does_not_hide_a_loss(self):
        self.lose_episode()
        self.load(at='2026-12-09', status=1)
        self.load(at=TUESDAY)
        self.assert_listed(TUESDAY)
        self.assertTrue(self.is_out_of_date(at='2026-11-11T08:00'))

    def test_a_twin_whose_referral_is_typed_later_is_not_a_merge(self):
        for twin in '001008', '001009':
            self.add('person', f'{twin},2020-02-03,,')
        self.add('cin_episodes', '68,001008,2026-11-06,Assessment,N,,,1')
        self.load(at=TUESDAY)
        self.delete('001008')
        self.add('cin_episodes', '69,001009,2026-11-06,Assessment,N,,,1')
        report = self.load(at='2026-11-11', status=1)
        self.assertEqual((report['merged'], {one['record'] for one in report['problems']}), ([], {'001008'}))
        self.assertEqual(self.read_rows('001008').keys(), self.read_rows('001009').keys())

    def test_a_blank_team_keeps_the_last_one(self):
        self.set('involvements', '74', 'professional_team', '')
        self.set('cin_episodes', '14', 'referral_team', '')
        self.load(at=TUESDAY)
        self.assert_listed(TUESDAY)

    def test_a_finished_assessment_is_not_late_while_its_line_waits(self):
        for table in 'cin_assessments', 'cp_plans', 'initial_cp_conference', 's47_enquiry':
            self.tables[table] = [line for line in self.tables[table] if '001001' not in line]
        self.load(at=TUESDAY, status=1)
        self.assertEqual({task for child, task in self.list_work(TUESDAY) if child == '001001'},
                         {'first-review-conference'})

    def test_a_child_whose_only_line_becomes_away_needs_nobody(self):
        self.add('person', '001008,2011-02-03,,')
        self.add('missing', '68,001008,2026-11-09,Missing,,,')
        self.assertEqual(self.load(at=TUESDAY)['created'], 1)
        self.tables['missing'][-1][3:5] = 'Away', TUESDAY
        self.assertEqual(self.load(at='2026-11-11')['problems'], [])

    def test_frozen_tables_say_when_they_last_had_news(self):
        self.load(at=TUESDAY)
        self.assertNotIn('nothing_new', self.show(TUESDAY))
        self.tables['person'][1:] = reversed(self.tables['person'][1:])
        self.load(at='2026-11-11')
        answer = self.show('2026-11-11')
        self.assertIn('Tue 10 Nov', answer['nothing_new'])
        self.assertEqual({answer['nothing_new'] in team['notices'] for team in answer['teams']}, {True})
        self.assertIn('Nothing new since', self.text('show', 'cases', '--at', '2026-11-11T08:00'))

    def test_a_frozen_source_with_many_open_cases_is_out_of_date(self):
        self.add_plans(150)
        self.load(at=TUESDAY)
        self.tables['person'][1:] = reversed(self.tables['person'][1:])
        self.load(at='2026-11-11')
        self.assertEqual([self.is_out_of_date(at=f'2026-11-{day}T08:00') for day in (10, 11)], [False, True])

    def test_a_restored_record_is_out_of_date_until_the_next_sync(self):
        path = self.folder / 'cases/001001.json'
        backup = path.read_bytes()
        self.load(at=TUESDAY)
        path.write_bytes(backup)
        self.assertTrue(self.is_out_of_date(at=f'{TUESDAY}T08:00'))
        self.assertEqual(self.load(at=TUESDAY)['remade'], ['001001'])
        self.assertFalse(self.show(TUESDAY)['incomplete'])

    def test_a_record_that_is_remade_without_its_row_leaves_a_warning(self):
        (self.folder / f'cases/{MISSING}.json').unlink()
        self.lose_episode()
        self.assertEqual(self.load(at=TUESDAY, status=1)['remade'], [MISSING])
        self.load(at=TUESDAY)
        self.assertEqual((self.show(TUESDAY)['incomplete'], self.find_teams(MISSING, TUESDAY)), (True, self.teams))
        self.load('--accept', MISSING, at=TUESDAY)
        self.assertFalse(self.show(TUESDAY)['incomplete'])

    def test_a_damaged_seal_is_out_of_date(self):
        (self.folder / 'cases/.last-night/.seal-leeds-concern').write_text('12')
        self.assertTrue(self.is_out_of_date(at=f'{MONDAY}T08:00'))


HEAD = 'record,id,type,at,text,immediate-danger,x-team'
ROWS = [HEAD, 'c1,a,referral-received,2026-12-01,,,North', 'c2,b,referral-received,2026-12-01,,,North']
DAY = '2026-12-08'


class File(ListTest):
    def start_at_pipe(self):
        """Starts a sync, which waits for its export. Returns the process and the pipe."""
        os.mkfifo(self.folder / 'pipe.csv')
        command = ['pipe.csv' if word == 'rows.csv' else word for word in self.make_command('--json')]
        process = subprocess.Popen([PROGRAM, *command], cwd=self.folder, stdout=subprocess.PIPE)
        self.addCleanup(process.communicate)
        self.addCleanup(process.kill)
        return process, open(self.folder / 'pipe.csv', 'w')

    def test_a_sync_that_is_killed_before_it_has_read_anything(self):
        self.sync(join_lines(*ROWS))
        process, pipe = self.start_at_pipe()
        with pipe:
            process.kill()
            process.wait()
        self.assertTrue(self.is_out_of_date())

    def test_the_last_good_export_does_not_erase_a_held_nights_danger(self):
        self.sync(join_lines(*ROWS))
        self.hold(join_lines(*ROWS, 'c1,x,facts,2026-12-07,,yes,North') + 'c2,y')
        self.sync(join_lines(*ROWS), status=1)
        self.assertEqual([row['Record'] for row in self.list_due() if row['Status'] == 'danger'], ['c1'])

    def test_the_team_is_told_of_a_child_whom_the_file_omits(self):
        def list_kept():
            return [(team['team'], one['record']) for team in self.show(DAY)['teams'] for one in team['gone']
                    if one['is_kept']]

        rows = [*ROWS, *(f'c{n},a,referral-received,2026-12-01,,,South' for n in range(3, 7))]
        omitted = join_lines(HEAD, *rows[2:])
        self.sync(join_lines(*rows))
        self.sync(omitted, status=1)
        self.assertEqual(list_kept(), [('North', 'c1')])
        self.sync(join_lines(*rows))
        self.assertEqual(list_kept(), [])
        self.sync(omitted, '--accept', 'c1')
        self.assertEqual(list_kept(), [])

    def test_a_child_with_the_same_id_in_another_area_is_not_involved(self):
        def sync(area, content, status=0):
            self.file('rows.csv', content)
            command = [area if word == 'leeds' else word for word in self.make_command(folder=f'cases/{area}')]
            self.assertEqual(self.run_command(*command)[0], status)

        def list_teams():
            return json.loads(self.run_command('show', 'cases/kent', 'cases/medway', '--by', 'team',
                                               '--at', f'{DAY}T08:00', '--json')[1])['teams']

        (self.folder / 'cases').mkdir()
        rows = [*ROWS, *(f'c{n},a,referral-received,2026-12-01,,,South' for n in range(3, 7))]
        sync('kent', join_lines(*rows))
        sync('medway', join_lines(HEAD, 'c1,a,referral-received,2026-12-01,,,Chatham'))
        before = [team['children'] for team in list_teams() if team['team'] == 'Chatham']
        sync('kent', join_lines(HEAD, *rows[2:]), status=1)
        self.assertEqual([(team['team'], one['record']) for team in list_teams() for one in team['gone']],
                         [('North', 'c1')])
        sync('kent', join_lines(*rows, 'c1,x,facts,2026-12-07,,yes,North') + 'c2,y', status=1)
        self.assertEqual([team['children'] for team in list_teams() if team['team'] == 'Chatham'], before)

    def test_first_loads_at_once_all_succeed(self):
        self.file('rows.csv', join_lines(HEAD, *(f'c{n},a,referral-received,2026-12-01,,,North' for n in range(60))))
        processes = [subprocess.Popen([PROGRAM, *self.make_command('--json')], cwd=self.folder, stdout=subprocess.PIPE)
                     for _ in range(2)]
        reports = [json.loads(process.communicate()[0]) for process in processes]
        self.assertEqual(sorted((report['created'], report['problems']) for report in reports), [(0, []), (60, [])])

    def test_an_unquoted_comma_makes_no_team(self):
        note = 'c1,n,note,2026-12-07,Home visit, she said that her uncle hit her with a belt,,'
        report = self.sync(join_lines(HEAD.replace('immediate-danger,x-team', 'x-team,x-worker'),
                                      'c1,a,referral-received,2026-12-01,,North,', note), status=1)
        self.assertEqual([(one['record'], one['outcome']) for one in report['problems']], [('c1', 'rejected')])
        answer = self.show(DAY)
        self.assertNotIn('uncle', json.dumps(answer))
        self.assertEqual(self.find_teams('c1', DAY, 'read-row') | self.find_teams('c1', DAY, 'check-note')
                         | self.find_teams('c1', DAY, 'decide-on-harm'), {'North'})

    def test_nor_does_it_hide_danger_in_a_later_cell(self):
        report = self.sync(join_lines(*ROWS, 'c1,n,note,2026-12-07,One, two,yes,North'), status=1)
        self.assertEqual(report['in_danger'], ['line 4'])

    def test_every_line_may_end_with_a_delimiter(self):
        rows = ['record,id,type,at,x-team,x-worker', *(f'c{n},a,child-seen,2026-12-01,North,Jo,' for n in range(3))]
        self.assertEqual(self.sync(join_lines(*rows))['created'], 3)

    def test_the_second_line_of_a_note_makes_no_record(self):
        self.sync(join_lines(*ROWS, 'c1,n,note,2026-12-07,Home visit', 'Mum,Dad,and Gran,2026-12-03,,,North'), status=1)
        self.assertEqual(sorted(self.read_files()), ['c1.json', 'c2.json'])

    def test_a_quoted_note_does_not_hold_the_night(self):
        for text in ('Dates:\nMonday, school, note, 2026-12-03, late, tired, quiet',
                     'Dates:\nc1,z,child-seen,2026-12-03', 'Copied:\nc1,z,child-seen,2026-12-03,,,North\nAll well.',
                     'Copied:\nc1,z,child-seen,2026-12-03,,,North'):
            with self.subTest(text):
                self.sync(join_lines(*ROWS, f'c1,n,note,2026-12-07,"{text}",,North'))
                self.assertEqual(self.read_rows('c1')['n']['text'], text)
                shutil.rmtree(self.folder / 'cases')

    def test_an_open_quotation_mark_does_not_give_a_child_anothers_danger(self):
        self.sync(join_lines(*ROWS))
        report = self.sync(join_lines(*ROWS, 'c1,n,note,2026-12-07,"Mum said',
                                      'c2,x,facts,2026-12-07,5 ft 2",yes,North'), status=1)
        self.assertEqual(set(self.read_rows('c1')), {'a'})
        self.assertIn('line 5', report['in_danger'])
        self.assertNotIn('c1', report['in_danger'])

    def test_a_note_does_not_hold_the_night_if_it_may_have_taken_in_a_row_but_its_danger_is_shown(self):
        self.sync(join_lines(*ROWS))
        report = self.sync(join_lines(*ROWS, 'c1,n,note,2026-12-07,"Mum said,,North',
                                      'c2,x,facts,2026-12-07,5 ft 2",yes,North',
                                      'c2,y,child-seen,2026-12-07,,,North'), status=1)
        self.assertEqual((report['held'], set(self.read_rows('c2'))), ([], {'b', 'y'}))
        self.assertIn('line 5', report['in_danger'])
        self.assertTrue(self.show(DAY)['incomplete'])


if __name__ == '__main__':
    unittest.main()
