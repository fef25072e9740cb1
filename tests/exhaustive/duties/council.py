# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes a few invented children as a council's tables, syncs them, and reads the lists. A number is days ago."""
import csv
import io
import json
import os
import subprocess
import tempfile
from datetime import date, timedelta
from pathlib import Path

TODAY = date(2026, 11, 9)  # A Monday.
PRESSING = 'danger', 'urgent', 'today', 'overdue'
COLUMNS = {
    'person': 'pers dob death_date',
    'contacts': 'cont contact_date contact_outcome_json',
    'cin_episodes': 'cine referral_id referral_date referral_outcome_json referral_nfa close_date',
    'cin_assessments': 'cina referral_id assessment_start_date assessment_auth_date',
    'cin_plans': 'cinp referral_id cin_plan_start_date cin_plan_end_date',
    'cin_visits': 'cinv cin_visit_date cin_visit_seen',
    's47_enquiry': 's47e referral_id s47_enquiry_id s47_start_date s47_end_date s47_nfa s47_outcome_json',
    'initial_cp_conference': 'icpc referral_id s47_enquiry_id icpc_date icpc_outcome_cp_flag',
    'cp_plans': 'cppl referral_id cp_plan_id cp_plan_start_date cp_plan_end_date cp_plan_ola',
    'cp_reviews': 'cppr cp_plan_id cp_review_date',
    'cp_visits': 'cppv cp_plan_id cp_visit_date cp_visit_seen',
    'cla_episodes': 'clae cla_id entered_care_date cla_episode_start_date cla_episode_start_reason '
                    'cla_episode_ceased_date cla_episode_ceased_reason',
    'cla_placement': 'clap cla_id cla_placement_start_date cla_placement_end_date cla_placement_type',
    'cla_reviews': 'clar cla_id cla_review_date cla_review_cancelled',
    'cla_visits': 'clav cla_id cla_visit_date cla_visit_seen',
    'cla_health': 'clah health_check_date health_check_type health_check_status',
    'cla_care_plan': 'lacp cla_care_plan_start_date cla_care_plan_end_date',
    'care_leavers': 'clea care_leaver_eligibility care_leaver_in_touch care_leaver_latest_contact '
                    'pathway_plan_review_date',
    'legal_status': 'lega legal_status_start_date legal_status_end_date legal_status',
    'missing': 'miss missing_episode_start_date missing_episode_end_date missing_episode_type missing_rhi_offered '
               'missing_rhi_accepted',
    'involvements': 'invo referral_id involvement_start_date involvement_end_date professional_role_id '
                    'professional_id professional_team',
}
KEY = object()  # The child's one referral, enquiry, plan or period of care.


def ago(days):
    return str(TODAY - timedelta(days))


def flag(name):
    return json.dumps({f'{name}_FLAG': 'Y'})


class Child:
    def __init__(self, age=9):
        self.rows = [('person', (int(age * 365.25) + 1, None))]

    def add(self, table, *cells):
        self.rows.append((table, cells))
        return self

    def refer(self, day, outcome='SINGLE_ASSESSMENT', closed=None):
        return self.add('cin_episodes', KEY, day, flag(outcome), 'N', closed)

    def assess(self, day, closed=None):
        return self.refer(day, closed=closed).add('cin_assessments', KEY, day, day - 20)

    def allocate(self, day, end=None, team='North'):
        return self.add('involvements', KEY, day, end, 'CW', f'{team} worker', team)

    def enquire(self, day, end=None):
        return self.add('s47_enquiry', KEY, KEY, day, end, 'N', end and flag('CP_CONFERENCE'))

    def protect(self, day, end=None):
        self.enquire(day + 12, day + 6).add('initial_cp_conference', KEY, KEY, day, 'Y')
        return self.add('cp_plans', KEY, KEY, day, end, 'N')

    def care(self, day, status='V2', end=None, place='U6', status_end=None):
        self.add('cla_episodes', KEY, day, day, 'S', end, end and 'E4A').add('cla_placement', KEY, day, end, place)
        return self.add('legal_status', day, status_end or end, status)

    def look_after(self, day, end=0, has_plan=True):
        """Every review, visit and health assessment, in time."""
        for when in day - 20, *range(day - 100, end, -170):
            self.add('cla_reviews', KEY, when, 'N')
        for when in range(day - 15, end, -350):
            self.add('cla_health', when, 'Health Assessment', 'Completed')
        self.add('cla_visits', KEY, day - 2, 'Y').add('cla_visits', KEY, end + 5, 'Y')
        return self.add('cla_care_plan', day - 2, end or None) if has_plan else self


def leave_care(age, closed=None):
    """A young person who was well looked after until they were 18."""
    left = int((age - 18) * 365.25)
    return Child(age).assess(left + 500, closed).care(left + 450, end=left).look_after(left + 450, left)


def make_history():
    """A closed case with a row in every table, so that the council is known to record each kind of work."""
    child = Child(23).assess(2400, 1400).allocate(2400, 1400).protect(2370, 2300).care(2300, end=1830)
    child.look_after(2300, 1830).add('cp_reviews', KEY, 2300).add('cp_visits', KEY, 2365, 'Y')
    child.add('contacts', 2400, flag('NEW_REFERRAL')).add('cin_plans', KEY, 2380, 2370).add('cin_visits', 2375, 'Y')
    return child.add('missing', 2000, 1999, 'M', 'Y', 'Y').add('care_leavers', 'Former Relevant', 'YES', 1410, 1420)


class Council:
    def __init__(self, test_class):
        room = tempfile.TemporaryDirectory()
        test_class.addClassCleanup(room.cleanup)
        self.folder, self.day = Path(room.name), TODAY

    def run(self, *words):
        return subprocess.run([os.environ['SAFEGUARD'], *words], cwd=self.folder, text=True, capture_output=True)

    def write(self, children):
        (self.folder / 'tables').mkdir(exist_ok=True)
        for table, columns in COLUMNS.items():
            prefix, *names = columns.split()
            person = 'cla_person_id' if table == 'cla_reviews' else 'person_id'
            with open(self.folder / 'tables' / f'ssd_{table}.csv', 'w', newline='') as file:
                writer = csv.writer(file)
                writer.writerow([f'{prefix}_{name}' for name in (person, *names)])
                writer.writerows(
                    [name, *(name if cell is KEY else ago(cell) if isinstance(cell, int) else cell for cell in cells)]
                    for name, child in {'history': make_history(), **children}.items()
                    for own_table, cells in child.rows if own_table == table)

    def load(self, children, *options, day=TODAY):
        self.day = day
        self.write(children)
        done = self.run('sync', 'tables', 'cases', '--area', 'leeds', '--live-from', str(TODAY),
                        '--at', f'{day}T02:00', '--json', *options)
        assert done.stdout, done.stderr
        self.report = json.loads(done.stdout)
        assert not self.report['held'] and not self.report['problems'], self.report
        self.rows = list(csv.DictReader(io.StringIO(self.show('--csv').stdout.lstrip('\ufeff'))))
        return self

    def show(self, *options):
        return self.run('show', 'cases', '--by', 'team', '--at', f'{self.day}T08:00', *options)

    def list_work(self, child):
        """From each pressing task to its state."""
        return {row['Checklist id'].split('@')[0]: row['Status'] for row in self.rows
                if row['Record'] == child and row['Status'] in PRESSING}

    def list_queried(self):
        return {query['record'] for query in self.report['queries']}
