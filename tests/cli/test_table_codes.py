# SPDX-License-Identifier: LGPL-2.1-or-later
"""A council's own words in its tables, and the agreement of `sync` and `caseload` about open duties."""
import csv
import datetime
import io
import json
import random
import unittest

from nights import NightTest

TODAY = datetime.date(2026, 11, 9)
COLUMNS = {
    'person': 'pers dob death_date legacy_id',
    'contacts': 'cont contact_date contact_outcome_json',
    'cin_episodes': 'cine referral_date referral_outcome_json referral_nfa close_date',
    'cin_assessments': 'cina assessment_start_date assessment_auth_date',
    'cin_plans': 'cinp cin_plan_start_date cin_plan_end_date',
    's47_enquiry': 's47e s47_start_date s47_end_date s47_outcome_json',
    'initial_cp_conference': 'icpc icpc_date',
    'cp_plans': 'cppl cp_plan_start_date cp_plan_end_date',
    'cla_episodes': 'clae cla_episode_start_date cla_episode_start_reason cla_episode_ceased_date '
                    'cla_episode_ceased_reason entered_care_date',
    'cla_reviews': 'clar cla_review_date cla_review_cancelled',
    'cla_visits': 'clav cla_visit_date cla_visit_seen',
    'cla_health': 'clah health_check_date health_check_type health_check_status',
    'legal_status': 'lega legal_status_start_date legal_status_end_date legal_status',
    'missing': 'miss missing_episode_start_date missing_episode_end_date missing_rhi_offered missing_rhi_accepted',
    'involvements': 'invo involvement_start_date involvement_end_date professional_role_id professional_team',
}
DUTIES = {'assessment': 'assessment', 'initial-conference': 'conference', 'looked-after-visit': 'looked-after-visit',
          'looked-after-first-visit': 'looked-after-visit', 'looked-after-later-review': 'looked-after-review',
          'short-break-first-review': 'looked-after-review', 'short-break-visit': 'looked-after-visit'}


def ago(days):
    return str(TODAY - datetime.timedelta(days))


class CouncilTest(NightTest):
    """Each whole number in a row is a number of days ago."""

    def setUp(self):
        super().setUp()
        self.rows = {name: [] for name in COLUMNS}
        self.date_format = '%Y-%m-%d'
        self.n_loads = 0  # Each has its own time, or a list could not show what it changed.
        (self.folder / 'tables').mkdir()
        self.look_after('well-run')
        self.add('s47_enquiry', 'well-run', 440, 435, 'ICPC')
        self.add('initial_cp_conference', 'well-run', 430)
        self.add('cp_plans', 'well-run', 430, 400)

    def make_command(self, *options, at=TODAY):
        return ('sync', 'tables', 'cases', '--area', 'leeds', '--at', f'{TODAY}T02:{self.n_loads:02}',
                '--live-from', str(TODAY), *options)

    def add(self, table, child, *cells):
        self.rows[table].append([child, *cells])

    def refer(self, child, day, assessed=True, role='CW', legacy_id=''):
        self.add('person', child, 3700, '', legacy_id)
        self.add('cin_episodes', child, day, '{"SINGLE_ASSESSMENT_FLAG": "Y"}', 'N', '')
        self.add('cin_assessments', child, day, day - 20 if assessed else '')
        self.add('involvements', child, day, '', role, 'North')

    def look_after(self, child, visit=9, review=60, health=(380, 30), episodes=((400, 'S', '', ''),)):
        self.refer(child, 450)
        self.add('legal_status', child, 400, '', 'C2 - Full care order')
        for episode in episodes:
            self.add('cla_episodes', child, *episode, 400)
        for day in {385, 300, review}:
            self.add('cla_reviews', child, day, 'N')
        for day in (398, visit):
            self.add('cla_visits', child, day, 'a) Yes')
        for day in health:
            self.add('cla_health', child, day, 'Health assessment', 'Completed')

    def write(self):
        for name, rows in self.rows.items():
            prefix, *columns = COLUMNS[name].split()
            text = io.StringIO()
            csv.writer(text).writerows([
                [f'{prefix}_{column}' for column in ('person_id', *columns)],
                *([(TODAY - datetime.timedelta(cell)).strftime(self.date_format) if isinstance(cell, int) else cell
                   for cell in row] for row in rows)])
            self.file(f'tables/ssd_{name}.csv', text.getvalue())

    def load(self, *options):
        self.write()
        self.n_loads += 1
        return json.loads(self.run_command(*self.make_command('--json', *options))[1])

    def read_list(self):
        out = self.run_command('show', 'cases', '--at', f'{TODAY}T08:00', '--csv')[1]
        return [(row['Record'], row['Checklist id'].split('@')[0], row['Status'], row['Due'])
                for row in csv.DictReader(io.StringIO(out.lstrip('\ufeff')))]

    def list_steps(self, child):
        return {step for record, step, _, _ in self.read_list() if record == child}

    def read_stored(self, child):
        return json.loads((self.folder / 'cases' / f'{child}.json').read_text())

    def list_doubts(self, child):
        return {step for doubt in self.read_stored(child).get('x-may-be-due', []) for step in doubt['steps']}

    def read_unchecked(self):
        out = self.run_command('show', 'cases', '--at', f'{TODAY}T08:00', '--by', 'team', '--json')[1]
        (team,) = json.loads(out)['teams']
        return team['not_checked']

    def list_gone(self):
        out = self.run_command('show', 'cases', '--at', f'{TODAY}T08:00', '--by', 'team', '--csv')[1]
        return {row['Record'] for row in csv.DictReader(io.StringIO(out.lstrip('\ufeff'))) if row['Status'] == 'gone'}

    def run_caseload(self, *words):
        return self.run_command('caseload', *(f'tables/ssd_{name}.csv' for name in self.rows), '--area', 'leeds',
                                '--year', str(TODAY), *words)[1]

    def list_unknown_children(self):
        rows = csv.DictReader(io.StringIO(self.run_caseload('--overdue', '--csv').lstrip('\ufeff')))
        return {row['child'] for row in rows if row['state'] == 'incomplete'} - {''}

    def read_overdue(self, *files):
        out = self.run_caseload(*files, '--children')
        return {(child['child'], duty['duty'], duty['due']) for child in map(json.loads, out.splitlines())
                for duty in child['duties'] if duty['state'] == 'overdue'}


class CodesTest(CouncilTest):
    def test_from_unknown_codes_to_a_clean_report(self):
        self.refer('A', 80)
        self.add('s47_enquiry', 'A', 40, 35, 'Initial CPC')
        self.refer('B', 80, role='Ottoline Vasquez')
        report = self.load('--draft-codes', 'draft.csv')
        self.assertEqual(sorted(query['place'] for query in report['queries']),
                         ['ssd_involvements, invo_professional_role_id', 'ssd_s47_enquiry, s47e_s47_outcome_json'])
        self.assertIn('ssd_s47_enquiry, s47e_s47_outcome_json', self.run_caseload('--json'))
        self.assertNotIn('Ottoline', json.dumps(report))
        self.assertEqual(self.list_doubts('A'), {'initial-conference'})
        self.assertEqual((self.read_overdue(), self.list_unknown_children()), (set(), {'A'}))

        draft = list(csv.DictReader(io.StringIO((self.folder / 'draft.csv').read_text('utf-8-sig'))))
        answers = {'Initial CPC': 'Conference', 'Ottoline Vasquez': 'worker'}
        self.file('tables/safeguard-codes.csv', 'Column;Value;Means;Code\n' + ''.join(
            f"{row['column']};changed by a spreadsheet;{answers[row['value']]};{row['code']}\n" for row in draft))
        self.assertEqual(self.load('--draft-codes', 'second.csv')['queries'], [])
        self.assertEqual(self.list_doubts('A'), set())
        self.assertEqual([duty[:2] for duty in self.read_overdue()], [('A', 'conference')])
        self.assertEqual(len((self.folder / 'second.csv').read_text().splitlines()), 3)

    def test_draft_replaces_no_file(self):
        self.write()
        self.file('draft.csv', 'mine')
        self.assertEqual(self.run_command(*self.make_command('--draft-codes', 'draft.csv'))[0], 2)
        self.assertEqual((self.folder / 'draft.csv').read_text(), 'mine')

    def test_bad_lines_are_named_and_the_rest_are_used(self):
        self.refer('A', 80, role='Key')
        self.file('tables/safeguard-codes.csv', 'column,value,means\nlega_legal_status,Respite,V9\n'
                  'no_such_column,x,other\ninvo_professional_role_id,KEY,worker\n')
        self.assertEqual([query['place'] for query in self.load()['queries']],
                         ['safeguard-codes.csv, line 2', 'safeguard-codes.csv, line 3'])

    def test_part_of_a_value_ends_nothing(self):
        for child, day in (('recent', 30), ('old', 375)):
            self.look_after(child, health=[390])
            self.add('cla_health', child, day, 'Speech assessment', 'Completed')
        self.load()
        self.assertIn('review-health-assessment', self.list_steps('recent') & self.list_doubts('recent'))
        self.assertIn('review-health-assessment', self.list_steps('old') - self.list_doubts('old'))

    def test_an_unknown_status_could_be_short_breaks(self):
        self.look_after('A', health=[], review=250)
        self.rows['legal_status'][-1][-1] = 'Respite'
        self.load()
        states = {step: status for record, step, status, _ in self.read_list() if record == 'A'}
        self.assertEqual([states['initial-health-assessment'], states['looked-after-later-review']],
                         ['today', 'overdue'])

    def test_an_unknown_status_ends_no_emergency_power(self):
        for child, later in ('unknown', 'Respite'), ('known', 'V2'):
            self.refer(child, 30)
            self.add('cla_episodes', child, 2, 'S', '', '', 2)
            self.add('legal_status', child, 2, '', 'L1')
            self.add('legal_status', child, 1, '', later)
        self.load()
        self.assertEqual([any(row['type'] == 'police-protection-ended' for row in self.read_rows(child).values())
                          for child in ('unknown', 'known')], [False, True])

    def test_joining_episodes_loses_no_work(self):
        self.look_after('A', episodes=[(400, 'S', 103, 'E4A'), (100, 'S', '', '')])
        self.look_after('ended', episodes=[(400, 'S', 100, 'X1'), (100, 'L', 20, 'E4A')])
        self.load()
        self.rows['cla_episodes'][1][3:5] = 100, 'X1'
        self.assertEqual([self.load()[name] for name in ('changed', 'problems')], [1, []])
        self.assertEqual(self.list_gone(), set())

    def give_breaks(self, child, status, stays):
        self.refer(child, 450)
        self.add('legal_status', child, stays[0][0], '', status)
        for start, end in stays:
            self.add('cla_episodes', child, start, 'S', end, 'E4A' if end else '', start)

    def recode(self, child, status):
        (row,) = (row for row in self.rows['legal_status'] if row[0] == child)
        row[-1] = status

    def test_short_breaks_that_become_unknown_lose_no_work(self):
        self.give_breaks('A', 'V4', [(300, '')])
        self.load()
        self.recode('A', 'Respite')
        self.load()
        self.assertEqual(self.list_gone(), set())
        self.assertLessEqual({'looked-after-first-review', 'looked-after-first-visit'}, self.list_steps('A'))

    def test_finished_stays_that_become_short_breaks_lose_no_work(self):
        self.give_breaks('A', 'Respite', [(day, day - 2) for day in (70, 40, 10)])
        self.load()
        self.recode('A', 'V3')
        self.load()
        self.assertEqual(self.list_gone(), set())

    def test_an_unknown_value_does_not_replace_a_transfer_or_a_placement_at_home(self):
        self.add('person', 'A', 3700, '', '')
        self.add('cin_episodes', 'A', 40, 'Transfer in conference', 'N', '')
        self.add('involvements', 'A', 40, '', 'CW', 'North')
        self.give_breaks('B', 'C1', [(19, '')])
        self.add('cla_visits', 'B', 15, 'Y')
        self.file('tables/ssd_cla_placement.csv',
                  'clap_person_id,clap_cla_placement_start_date,clap_cla_placement_type\n'
                  f'B,{ago(19)},P1\nwell-run,{ago(400)},U6\n')
        self.load()
        before = {row[:2] + row[3:] for row in self.read_list() if row[1]}
        self.assertIn('transfer-in-conference', self.list_steps('A'))
        self.rows['cin_episodes'][1][2] = 'Transfer CPC'
        self.recode('B', 'Interim')
        self.assertEqual(self.load()['problems'], [])
        self.assertEqual(({row[:2] + row[3:] for row in self.read_list() if row[1]}, self.list_gone()), (before, set()))
        self.assertIn('transfer-in-conference', self.list_doubts('A'))
        self.assertEqual(self.load()['changed'], 0)
        self.file('tables/safeguard-codes.csv',
                  'column,value,means\ncine_referral_outcome_json,Transfer CPC,assessment\n')
        self.load()
        self.assertNotIn('transfer-in-conference', self.list_steps('A'))

    def test_a_new_code_that_ends_work_is_shown(self):
        self.give_breaks('stays', 'V3', [(day, day - 2) for day in (200, 100, 10)])
        self.give_breaks('care', 'V2', [(300, '')])
        self.load()
        self.recode('stays', 'Respite')
        self.recode('care', 'V4')
        self.load()
        self.assertEqual(self.list_gone(), {'stays', 'care'})

    def test_no_view_calls_doubted_work_overdue(self):
        def read_states():
            return [status for record, step, status, _ in self.read_list()
                    if (record, step) == ('A', 'initial-conference')]

        self.refer('A', 80)
        self.add('s47_enquiry', 'A', 40, 35, 'Initial CPC')
        self.load()
        self.assertEqual(read_states(), ['today'])
        self.assertNotIn('"overdue"', self.run_command('show', 'cases/A.json', '--at', f'{TODAY}T08:00', '--csv')[1])
        self.file('tables/safeguard-codes.csv', 'column,value,means\ns47e_s47_outcome_json,Initial CPC,conference\n')
        self.load()
        self.assertEqual(read_states(), ['overdue'])

    def test_comments_are_not_outcomes(self):
        self.refer('A', 80)
        self.add('s47_enquiry', 'A', 40, 35, '{"MONITOR_FLAG": "Y", "COMMENTS": "not "CP_CONFERENCE_FLAG": "Y""}')
        self.load()
        self.assertNotIn('initial-conference', self.list_steps('A'))

    def test_contacts_that_never_have_an_outcome(self):
        for number in range(10):
            self.add('contacts', f'C{number}', 5, '')
        self.load()
        self.assertEqual(self.list_steps('C1'), set())

    def test_columns_that_are_always_empty_are_not_checked(self):
        self.load()
        for table, work in (('cla_visits', 'seen at each visit'), ('cla_health', 'each dated health check')):
            self.assertNotIn(work, self.read_unchecked())
            for row in self.rows[table]:
                row[-1] = ''
            self.assertEqual(self.load()['held'], [])
            self.assertIn(work, self.read_unchecked())
        self.assertFalse([row for row in self.read_list() if row[2] == 'overdue'])

    def test_a_finished_child_gets_a_corrected_legacy_id(self):
        self.refer('A', 300, legacy_id='P1')
        self.rows['cin_episodes'][-1][-1] = self.rows['involvements'][-1][2] = 270
        self.load()
        self.assertIn('\nA.json ', (self.folder / 'cases/.last-night/.finished-leeds-concern').read_text())
        self.rows['person'][-1][-1] = 'P2'
        self.load()
        self.assertEqual(self.read_stored('A')['x-shown-id'], 'P2')

    def test_only_a_unique_legacy_id_is_shown(self):
        given = {'A': 'P1', 'B': 'P2', 'C': 'P2', 'D': 'A'}
        for child, legacy_id in given.items():
            self.refer(child, 80, legacy_id=legacy_id)
        self.load()
        self.assertEqual([self.read_stored(child).get('x-shown-id') for child in given], ['P1', None, None, None])
        self.file('tables/safeguard-codes.csv', 'column,value,means\npers_legacy_id,,ignore\n')
        self.load()
        self.assertNotIn('x-shown-id', self.read_stored('A'))


class DatesTest(CouncilTest):
    def test_small_table_follows_the_month_first(self):
        self.date_format = '%m/%d/%Y'
        self.add('missing', 'well-run', 2, '', '', '')
        self.load()
        self.assertIn('missing-2026-11-07', self.read_rows('well-run'))

    def test_two_orders_are_not_synced(self):
        self.date_format = '%m/%d/%Y'
        self.add('missing', 'well-run', '25/10/2026', '', '', '')
        self.assertEqual([reason['why'] for reason in self.load()['held']], ['dates-changed'])

    def load_missing(self, *episodes):
        """The other tables have ISO dates. Returns the dates that were read, and the places of the data queries."""
        for start, end in episodes:
            self.add('missing', 'well-run', start, end, '', '')
        places = [query['place'] for query in self.load()['queries']]
        return {row['at'][:10] for row in self.read_rows('well-run').values() if row['type'] == 'went-missing'}, places

    def test_a_future_start_shows_the_month_first(self):
        self.assertEqual(self.load_missing(('10/12/2026', '10/12/2026'), ('11/03/2026', '')),
                         ({'2026-10-12', '2026-11-03'}, ['ssd_missing.csv, line 1']))

    def test_an_end_before_its_start_shows_the_month_first(self):
        self.assertEqual(self.load_missing(('09/10/2026', '11/02/2026')), ({'2026-09-10'}, ['ssd_missing.csv, line 1']))

    def test_an_end_before_its_start_shows_the_day_first(self):
        self.assertEqual(self.load_missing(('10/09/2026', '02/11/2026')), ({'2026-09-10'}, []))

    def test_an_assumed_order_is_reported(self):
        self.assertEqual(self.load_missing(('03/10/2026', '')), ({'2026-10-03'}, ['ssd_missing.csv, line 1']))
        self.assertIn('YYYY-MM-DD', self.run_caseload('--json'))

    def test_a_booked_visit_is_not_evidence(self):
        self.add('cla_visits', 'well-run', '01/12/2026', 'Y')
        self.assertEqual(self.load_missing(('03/10/2026', ''))[0], {'2026-10-03'})

    def test_another_table_can_show_the_day_first(self):
        self.date_format = '%d/%m/%Y'
        self.assertEqual(self.load_missing(('03/10/2026', '')), ({'2026-10-03'}, []))

    def test_date_before_birth_ends_nothing(self):
        self.add('missing', 'well-run', 2, '01/01/00', '', '')
        self.load()
        self.assertIn('report-missing', self.list_steps('well-run'))


class AgreementTest(CouncilTest):
    def test_both_commands_find_the_planted_lateness(self):
        chance, planted = random.Random(1), set()
        for number in range(3):
            late = chance.randrange(20)
            self.refer(f'assessment{number}', 90 + late, assessed=False)
            self.refer(f'enquiry{number}', 80)
            self.add('s47_enquiry', f'enquiry{number}', 40 + late, 35, '{"OUTCOME_CP_CONFERENCE_FLAG": "Y"}')
            self.look_after(f'visit{number}', visit=50 + late)
            self.look_after(f'order{number}', review=200 + late, episodes=[(400, 'S', 13, ''), (12, 'L', '', '')])
            self.look_after(f'move{number}', visit=35, episodes=[(400, 'S', 9 + late, 'X1'), (9 + late, 'P', '', '')])
            breaks = f'breaks{number}'
            self.refer(breaks, 300)
            self.add('legal_status', breaks, 200 + late, '', 'V3')
            for day in range(200 + late, 5, -30):
                self.add('cla_episodes', breaks, day, 'S', day - 2, 'E4A', day)
                self.add('cla_visits', breaks, day - 1, 'Y')
            planted |= {(f'assessment{number}', 'assessment'), (f'enquiry{number}', 'conference'),
                        (f'visit{number}', 'looked-after-visit'), (f'order{number}', 'looked-after-review'),
                        (f'move{number}', 'looked-after-visit'), (breaks, 'looked-after-review')}
        for rows in self.rows.values():
            chance.shuffle(rows)
        self.load()
        listed = {(child, DUTIES[step], due) for child, step, status, due in self.read_list()
                  if status == 'overdue' and step in DUTIES}
        self.assertEqual(self.read_overdue(), listed)
        self.assertEqual({duty[:2] for duty in listed}, planted)
        self.file('other.csv', f'Child ID,Referral date,Assessment start date,Assessment completion date\n'
                               f'other,{ago(90)},{ago(90)},\nassessment0,{ago(900)},{ago(900)},{ago(880)}\n')
        with_list = self.read_overdue('other.csv')
        self.assertEqual(({duty[:2] for duty in with_list - listed}, listed - with_list),
                         ({('other', 'assessment')}, set()))

    def test_a_list_can_show_that_work_was_done(self):
        for child in 'AB':
            self.look_after(child, visit=50, review=200)
        self.write()
        self.file('other.csv', 'Child ID,Date started to be looked after,Date of last social work visit\n'
                               f'A,{ago(400)},{ago(3)}\nB,{ago(400)},{ago(50)}\n')
        self.assertEqual({duty[:2] for duty in self.read_overdue('other.csv')},
                         {('A', 'looked-after-review'), ('B', 'looked-after-review'), ('B', 'looked-after-visit')})

    def test_work_is_not_known_if_its_table_is_empty(self):
        self.rows['cla_reviews'] = []
        self.load()
        self.assertNotIn('overdue', [row[2] for row in self.read_list()])
        self.assertEqual((self.read_overdue(), self.list_unknown_children()), (set(), {'well-run'}))

    def test_work_is_checked_without_the_referrals(self):
        self.refer('A', 200, assessed=False)
        self.refer('B', 200)
        self.add('s47_enquiry', 'B', 190, 185, 'ICPC')
        self.write()
        expected = self.read_overdue()
        del self.rows['cin_episodes']
        self.assertEqual({duty[::2] for duty in self.read_overdue()}, {duty[::2] for duty in expected})
        self.assertEqual({duty[:2] for duty in expected}, {('A', 'assessment'), ('B', 'conference')})

    def test_the_measures_have_the_same_periods_of_care(self):
        self.look_after('day-apart', episodes=[(400, 'S', 101, 'E8'), (100, 'S', '', '')])
        self.look_after('left', episodes=[(400, 'S', 100, 'E4A')])
        self.refer('stepped-up', 450)
        self.add('legal_status', 'stepped-up', 400, '', 'V3')
        self.add('legal_status', 'stepped-up', 100, '', 'V2')
        self.add('cla_episodes', 'stepped-up', 400, 'S', 398, 'E4A', 400)
        self.add('cla_episodes', 'stepped-up', 100, 'S', '', '', 100)
        self.load()
        began = {(child, row['at'][:10]) for child in ('day-apart', 'left', 'stepped-up')
                 for key, row in self.read_rows(child).items() if key.startswith('care-2')}
        self.assertEqual(began, {('day-apart', ago(400)), ('left', ago(400)), ('stepped-up', ago(100))})
        counts = {row['id']: row['number'] for row in json.loads(self.run_caseload('--json'))['activity']['rows']
                  if 'by' not in row}
        self.assertEqual([counts[name] for name in ('looked-after', 'care-started', 'care-ended')], [3, 1, 1])

    def test_a_move_with_the_same_carer_is_not_a_new_placement(self):
        for reason in 'PBTU':
            self.look_after(reason, episodes=[(400, 'S', 200, 'X1'), (200, reason, 100, 'X1'), (100, reason, '', '')])
        self.write()
        self.file('placements.csv', 'clap_person_id,clap_cla_placement_start_date,clap_cla_placement_type\n' + ''.join(
            f'{child},{ago(day)},U6\n' for child in 'PBTU' for day in (400, 200, 100)))
        (measure,) = (measure for measure in json.loads(self.run_caseload('placements.csv', '--json'))['measures']
                      if measure['id'] == 'three-or-more-placements')
        self.assertEqual((measure['numerator'], measure['denominator']), (2, 5))


class TeamListTest(CouncilTest):
    def test_a_warning_and_its_task_are_said_once(self):
        for code in 'L1', 'L2':
            for day in 1, 5, 12, 30:
                child = f'{code}-{day}'
                self.refer(child, 80)
                self.add('legal_status', child, day, '', code)
                self.add('cla_episodes', child, day, 'S', '', '', day)
        self.add('missing', 'well-run', 2, '', '', '')
        self.load()
        out = self.run_command('show', 'cases', '--at', f'{TODAY}T08:00', '--by', 'team', '--json')[1]
        (team,) = json.loads(out)['teams']
        self.assertEqual(len(team['children']), 7)  # Two of the orders are still in force.
        for child in team['children']:
            sentences = [part for task in child['tasks'] for part in task['text'].split(' (')[0].split('. ')]
            self.assertCountEqual(sentences, set(sentences))

    def test_the_next_working_day_is_after_the_bank_holidays(self):
        for child, start in ('tuesday', '2026-12-29'), ('wednesday', '2026-12-30'):
            self.look_after(child)
            self.rows['involvements'][-1][2] = '2026-12-23'
            self.add('involvements', child, start, '', 'CW', 'South')
        self.write()
        self.run_command('sync', 'tables', 'cases', '--area', 'leeds', '--at', '2026-12-24T02:00', '--live-from',
                         '2026-12-24')
        self.assertEqual([any(key.startswith('no-worker') for key in self.read_rows(child))
                          for child in ('tuesday', 'wednesday')], [False, True])


if __name__ == '__main__':
    unittest.main()
