# SPDX-License-Identifier: LGPL-2.1-or-later
"""A year of ordinary nights needs nobody, and ends with the work of a fresh load. The council is invented."""
import csv
import datetime
import os
import pathlib
import random
import tempfile
import unittest
from dataclasses import dataclass

import safeguard

LIVE, END = datetime.date(2025, 12, 8), datetime.date(2026, 12, 8)
HOLIDAYS = {'2025-12-25', '2025-12-26', '2026-01-01', '2026-04-03', '2026-04-06', '2026-05-04', '2026-05-25',
            '2026-08-31'}
NOT_HELD = ['step-done', 'core-group-held', 'strategy-discussion', 'report-decided', 'see-in-assessment']
HEADINGS = {
    'person': 'pers person_id dob death_date',
    'cin_episodes': 'cine referral_id person_id referral_date close_date referral_nfa referral_outcome_json',
    'cin_assessments': 'cina assessment_id person_id assessment_start_date assessment_auth_date referral_id',
    's47_enquiry': 's47e s47_enquiry_id person_id s47_start_date s47_end_date s47_outcome_json',
    'initial_cp_conference': 'icpc icpc_id person_id icpc_date icpc_outcome_cp_flag',
    'cp_plans': 'cppl cp_plan_id person_id cp_plan_start_date cp_plan_end_date',
    'cp_visits': 'cppv cp_visit_id person_id cp_visit_date cp_visit_seen',
    'cla_episodes': 'clae cla_episode_id person_id cla_episode_start_date cla_episode_ceased_date',
    'legal_status': 'lega legal_status_id person_id legal_status_start_date legal_status_end_date legal_status',
    'cin_plans': 'cinp cin_plan_id person_id cin_plan_start_date cin_plan_end_date',
    'involvements': 'invo involvements_id person_id involvement_start_date involvement_end_date professional_team '
                    'professional_role_id',
}


def add(day, days):
    return day + datetime.timedelta(days)


def is_working(day):
    return day.weekday() < 5 and str(day) not in HOLIDAYS


def open_area(day, time):
    return safeguard.Area.open('leeds', now=f'{day}T{time}')


@dataclass
class Case:
    child: str
    referred: datetime.date
    assessed: datetime.date
    has_plan: bool
    typed: datetime.date  # When the referral was entered.
    corrected: datetime.date  # Until then, the referral's date is a day early.


class Council:
    """It has a referral on about one working day in eight, and a visit on each."""

    def __init__(self, seed):
        chance = random.Random(seed)
        self.cases, self.visits = [], []
        for day in filter(is_working, (add(LIVE, n) for n in range(-150, (END - LIVE).days))):
            if not self.cases or chance.random() < 1 / 8:
                typed = add(day, chance.choice([0, 0, 0, 1, 3]))
                self.cases.append(Case(f'c{len(self.cases)}', day, add(day, chance.randint(20, 80)),
                                       len(self.cases) % 10 == 0, typed, add(typed, chance.choice([0, 0, 0, 5]))))
            planned = [case for case in self.cases if case.has_plan and case.assessed < day]
            if planned and day >= add(LIVE, -7):
                self.visits.append((chance.choice(planned).child, day))

    def list_lines(self, night):
        """Each line of the tables, with the rows that it has in a file."""
        for case in (case for case in self.cases if case.typed < night):
            child, start = case.child, add(case.referred, -(night <= case.corrected))
            done = case.assessed if case.assessed < night else None
            closed = None if case.has_plan else done
            yield 'person', [child, '2016-03-02', None], child, {}
            yield ('cin_episodes', [child, child, start, closed, 'N', None], child,
                   {'referral-received': start, 'referral-decided': start, 'case-closed': closed})
            yield ('cin_assessments', [child, child, start, done, child], child,
                   {'assessment-started': start, 'assessment-completed': done})
            yield 'involvements', [child, child, start, closed, 'North', 'CW'], child, {}
            if done and case.has_plan:
                yield 's47_enquiry', [child, child, add(done, -10), done, None], child, {}
                yield 'initial_cp_conference', [child, child, done, 'Y'], child, {}
                yield 'cp_plans', [child, child, done, None], child, {'child-protection-plan-began': done}
        yield 'person', ['old', '2012-03-02', None], 'old', {}
        yield 'cla_episodes', ['old', 'old', '2022-01-04', '2022-02-01'], 'old', {}
        yield 'legal_status', ['old', 'old', '2022-01-04', '2022-02-01', 'V2'], 'old', {}
        yield 'cin_plans', ['old', 'old', '2022-02-01', '2022-06-01'], 'old', {}
        for child, day in self.visits:
            if day < night:
                yield 'cp_visits', [f'{child}-{day}', child, day, 'Y'], child, {'child-seen': day}

    def write(self, path, night):
        """Writes a file of rows, or a folder of tables if `path` has no suffix."""
        lines = list(self.list_lines(night))
        if path.suffix:
            files = {path: [['record', 'id', 'type', 'at'],
                            *([child, f'{type}-{line[0]}', type, day] for _, line, child, rows in lines
                              for type, day in rows.items() if day)]}
        else:
            path.mkdir(exist_ok=True)
            files = {path / f'ssd_{table}.csv': [[f'{names.split()[0]}_{name}' for name in names.split()[1:]],
                                                 *(line for own, line, _, _ in lines if own == table)]
                     for table, names in HEADINGS.items()}
        written = datetime.datetime.combine(night, datetime.time(), datetime.timezone.utc).timestamp()
        for name, rows in files.items():
            with name.open('w', newline='') as file:
                csv.writer(file).writerows(rows)
            os.utime(name, (written, written))


def sync(export, folder, night):
    return open_area(night, '02:00').sync_folder(export, folder, kind='concern', live_from=LIVE,
                                                 not_held=NOT_HELD if export.suffix else None)


def list_work(folder, day):
    return sorted((row['record'], str(row['checklist_id']), row['state'], str(row['due']))
                  for row in open_area(day, '08:00').list_due(folder))


class Year(unittest.TestCase):
    def run_year(self, name):
        top, council = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())), Council(17)
        for day in (add(LIVE, n) for n in range((END - LIVE).days + 1)):
            # The job runs only after a working day.
            if day == LIVE or is_working(add(day, -1)):
                council.write(top / name, day)
                report = sync(top / name, top / 'fed', day)
                self.assertEqual((report['held'], report['problems']), ([], []), day)
            if is_working(day):
                due = open_area(day, '08:00').list_due(top / 'fed')
                self.assertFalse(due.out_of_date or due.incomplete, day)
        sync(top / name, top / 'fresh', END)
        work = list_work(top / 'fresh', END)
        self.assertGreater(len({row[0] for row in work}), 5)
        self.assertEqual(list_work(top / 'fed', END), work)
        self.assertTrue(open_area(add(END, 1), '08:00').list_due(top / 'fed').out_of_date)

    def test_a_file_of_rows(self):
        self.run_year('rows.csv')

    def test_the_standard_tables(self):
        self.run_year('tables')


if __name__ == '__main__':
    unittest.main()
