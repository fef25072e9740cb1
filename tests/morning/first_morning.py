# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks that each team gets a list that it can trust, from the Standard Safeguarding Dataset and no mapping code.

It invents a council, and runs a first load, some ordinary nights and some bad ones for each supplier.
The right answers come from how each history was made, and are model-labelled.
"""

import argparse
import collections
import csv
import fnmatch
import io
import json
import os
import shutil
import subprocess
import sys
import tempfile
from datetime import date
from pathlib import Path

from exports import ECLIPSE_CODES, LACKS, TEAMS, WORKERS, export, id_of, to_csv, worker_of
from faults import ASSESSMENT, CARE_VISIT, FAULTS, REVIEW, UNDECIDED, VISIT, add, change, drop, rows_of, subject, when
from histories import OVERLAY, TODAY, at, days, meet, put, rng, routes, tables, visit, well_run

PRESSING = {'danger', 'urgent', 'today', 'overdue', 'check'}


def tidy_up(day, spared):
    """An ordinary day's corrections: 1 in 100 of the last month's visits and meetings moves by a day, and 1 in 100 of
    its new children is deleted."""
    for table, column in ('visit', 'made'), ('meeting', 'held'):
        for r in tables[table]:
            if (
                days(0) < day - r[column].date() < days(30)
                and r['kind'] in ('need', 'protection', 'care')
                and rng.random() < 0.01
            ):
                r[column] -= days(1)
    for k in tables['person']:
        if days(0) < day - k['created'] < days(30) and k['id'] not in spared and rng.random() < 0.01:
            k['gone'] = True


class Council:
    def __init__(self, folder, supplier):
        self.folder, self.supplier, self.morning = folder, supplier, TODAY
        folder.mkdir(parents=True)
        (folder / 'ours.yaml').write_text(OVERLAY)
        self.write(export(TODAY, supplier))

    def run(self, *words):
        return subprocess.run(
            [os.environ['SAFEGUARD'], *words, '--packs', 'ours.yaml'], cwd=self.folder, text=True, capture_output=True
        )

    def words(self, cases):
        return (
            'tables',
            cases,
            '--area',
            'rutland',
            '--live-from',
            str(TODAY),
            '--at',
            f'{self.morning}T02:00',
            '--json',
        )

    def write(self, lines):
        shutil.rmtree(self.folder / 'tables', ignore_errors=True)
        (self.folder / 'tables').mkdir()
        for table, found in lines.items():
            (self.folder / 'tables' / f'ssd_{table}.csv').write_bytes(
                (found if isinstance(found, str) else to_csv(found)).encode()
            )
        if self.supplier == 'eclipse':
            (self.folder / 'tables' / 'safeguard-codes.csv').write_bytes(to_csv(ECLIPSE_CODES).encode())

    def sync(self, *words, cases='cases'):
        done = self.run('sync', *self.words(cases), *words)
        if not done.stdout.startswith('{'):
            sys.exit(f'sync failed: {done.stderr}\n0 of 1 hold')
        return {**json.loads(done.stdout), 'status': done.returncode}

    def show(self, cases='cases'):
        done = self.run('show', cases, '--by', 'team', '--at', f'{self.morning}T08:00', '--csv')
        if not done.stdout:
            sys.exit(f'show failed: {done.stderr}\n0 of 1 hold')
        self.rows = list(csv.DictReader(io.StringIO(done.stdout.lstrip('\ufeff'))))
        self.is_stale = any(row['Status'] == 'stale' for row in self.rows)
        self.listed = collections.defaultdict(list)
        for row in self.rows:
            if row['Status'] in PRESSING:
                self.listed[row['Record']].append(row)

    def night(self, spoil=lambda lines: None):
        self.morning += days(3 if self.morning.weekday() == 4 else 1)
        lines = export(self.morning, self.supplier)
        spoil(lines)
        self.write(lines)
        report = self.sync()
        self.show()
        return report

    def find(self, k, words=('?*',)):
        return [
            row
            for row in self.listed.get(id_of(k['id']), [])
            if any(fnmatch.fnmatch(row['Checklist id'].split('@')[0], word) for word in words)
        ]

    def is_gone(self, k):
        return any(row['Status'] == 'gone' and row['Record'] == id_of(k['id']) for row in self.rows)

    def files(self):
        return {path.name: path.read_bytes() for path in (self.folder / 'cases').glob('*.json')}


def try_supplier(options, supplier, folder, check):
    rng.seed(options.seed)
    tables.clear()
    routes.clear()
    planted = [
        (subject(route, ago, ages, edits), name, words)
        for count, name, route, ago, ages, edits, words in FAULTS
        for _ in range(count)
    ]
    assert len(planted) == 40
    late_contact, wrong_flag, wrong_child, runs_away, dies, kept = (
        subject(*how)
        for how in [
            ('need', 200, [6]),
            ('protection', 200, [4]),
            ('agreed care', 300, [12]),
            ('agreed care', 500, [14]),
            ('need', 300, [9]),
            ('assessment', 700, [5]),
        ]
    )
    in_error, duplicate, deleted = (subject('assessment', 20, [age], UNDECIDED) for age in (8, 6.86, 3))
    duplicate['born'] = kept['born']
    special = {
        k['id']
        for k in (
            late_contact,
            wrong_flag,
            wrong_child,
            runs_away,
            dies,
            kept,
            in_error,
            duplicate,
            deleted,
            *(k for k, _, _ in planted),
        )
    }
    well_run(options.children)
    council = Council(folder, supplier)
    print(supplier.title())

    def fault(name):
        return next(k for k, found, _ in planted if found == name)

    def allocation_of(k):
        return [r for r in rows_of(k, 'allocation') if when(r) < council.morning][-1]

    def team_of(k):
        return allocation_of(k)['team'] if rows_of(k, 'referral') else ''  # The SSD gives a contact no team.

    def wrongly_listed():
        """A well-run child is rightly listed for work that is due today, or in the days after a contact, a missing
        episode or a death."""
        recent = {
            r['person']
            for table in ('contact', 'missing')
            for r in tables[table]
            if days(0) < council.morning - when(r) <= days(4)
        }
        recent |= {k['id'] for k in tables['person'] if k['died'] and days(0) < council.morning - k['died'] <= days(7)}
        return {
            k['id']: rows
            for k in tables['person']
            if k['id'] not in special | recent
            and (rows := [row for row in council.find(k, ['*']) if row['Due'] < str(council.morning)])
        }

    def check_well_run(name):
        wrong = wrongly_listed()
        for child, rows in list(wrong.items())[:8]:
            print(
                f'    {id_of(child)} ({", ".join(routes[child])}):',
                *(rows[0][name] for name in ('Checklist id', 'Status', 'Due')),
            )
        is_open = {
            r['person'] for r in tables['referral'] if when(r) < council.morning <= (r['closed'] or date.max)
        } - special
        known = {k['id'] for k in tables['person'] if k['created'] < council.morning} - special
        for group, children in ('open and well run', is_open), ('closed', known - is_open):
            print(f'  {name}: {len(children & wrong.keys())} of {len(children)} who are {group} are listed')
            check(
                f'{name}: at most 1 in 100 who are {group} is listed',
                len(children & wrong.keys()) * 100 <= len(children),
            )

    council.sync('--dry-run')
    check('a dry run of the first load writes nothing', not (folder / 'cases').exists())
    check('the first load is not held', not council.sync()['held'])
    council.show()
    has_outcomes = supplier != 'eclipse'
    if not has_outcomes:
        planted = [fault for fault in planted if fault[2] != ('contact-decision',)]
        check('contacts are named as not checked',
              any(row['Status'] == 'not-checked' and 'contacts' in row['What'] for row in council.rows))
    found = [
        check(f'{name} ({id_of(k["id"])})', any(row['Team'] == team_of(k) for row in council.find(k, words)))
        for k, name, words in planted
    ]
    print(f"  First morning: {sum(found)} of {len(planted)} planted faults are on the right team's list")
    check_well_run('First morning')
    check('the list is not stale', not council.is_stale)
    k = fault('protection visit late')
    check(
        'an entry gives the worker and the last visit',
        any(
            row['Worker'] in (str(n := worker_of(allocation_of(k))), WORKERS[n % 5])
            and row['Last seen'] == str(max(map(when, rows_of(k, 'visit_child'))))
            for row in council.find(k)
        ),
    )
    shown = [(k, words) for k, _, words in planted if council.find(k, words)]

    def mend(*children):
        shown[:] = [(k, words) for k, words in shown if k not in children]

    def keeps_faults():
        return all(council.find(k, words) for k, words in shown)

    def accepted(name, report):
        check(f'{name}: the night is not held, and the list is not stale', not report['held'] and not council.is_stale)
        check(f'{name}: no other planted fault is lost', keeps_faults())

    late_visit, late_review, late_assessment = map(
        fault, ['visit in care late', 'first review conference missed', 'assessment overdue']
    )
    visit([late_visit], TODAY - days(12), 'care')
    meet([late_review], TODAY - days(25), 'review', 'continue')
    add('contact', 20, received=at, reason='physical abuse', decided=None, outcome=None)(late_contact)
    mend(late_visit, late_review)
    accepted('late rows', council.night())
    check(
        'a late visit and a late review end their rows',
        not council.find(late_visit, CARE_VISIT) and not council.find(late_review, REVIEW),
    )
    if has_outcomes:
        check('a late contact is listed as new', any(row['Change'] == 'new' for row in council.find(late_contact)))
    check("yesterday's work is not new", not any(row['Change'] for row in council.find(late_assessment, ASSESSMENT)))

    change('assessment', authorised=TODAY - days(3))(late_assessment)
    change('visit_child', since=30, seen=False)(wrong_flag)
    mend(late_assessment)
    accepted('amended rows', council.night())
    check('an authorised assessment ends its row', not council.find(late_assessment, ASSESSMENT))
    check(
        'visits amended to "not seen" are listed as new',
        any(row['Change'] == 'new' for row in council.find(wrong_flag, VISIT)),
    )

    for edit, k in (
        (drop('visit_child', since=70), wrong_child),
        (drop('referral'), in_error),
        (drop('contact'), in_error),
    ):
        edit(k)
    deleted['gone'] = True
    accepted('deleted rows', council.night())
    check('deleted visits are listed', council.find(wrong_child, CARE_VISIT))
    check('a lost referral and a lost child keep their work', council.find(in_error) and council.find(deleted))
    council.sync('--accept', id_of(in_error['id']), '--accept', id_of(deleted['id']))
    council.show()
    check('once that is accepted, they have no work', not council.find(in_error) and not council.find(deleted))
    check('their team is shown that they have gone', council.is_gone(in_error) and council.is_gone(deleted))

    for table in 'contact', 'referral', 'allocation':
        change(table, person=kept['id'])(duplicate)
    duplicate['gone'] = True
    accepted('a merge', council.night())
    check('the child who is kept has the work', council.find(kept, ('referral-decision',)))
    check(
        'the duplicate has none, and names that child',
        not council.find(duplicate)
        and any(row['Record'] == id_of(duplicate['id']) and id_of(kept['id']) in row['What'] for row in council.rows),
    )

    k = fault('later review conference missed')
    other_team = TEAMS[TEAMS.index(team_of(k)) ^ 1]
    put('allocation', person=k['id'], started=council.morning, team=other_team, worker=0)
    dies['died'] = council.morning
    for table in 'visit_child', 'meeting_child', 'assessment':
        drop(table, since=(TODAY - council.morning).days + 1)(dies)
    accepted('a reallocation and a death', council.night())
    check(
        'a reallocated child is only on the new list, and is marked',
        council.find(k) and all(row['Team'] == other_team and row['Change'] for row in council.find(k)),
    )
    check('a new death is shown', council.find(dies))

    if options.quick:
        return

    def add_column(lines):
        for found in lines.values():
            found[:] = [['extract_run' if line is found[0] else str(council.morning), *line] for line in found]

    files = council.files()
    accepted('a new column', council.night(add_column))
    check(
        'a new column does not rewrite the records',
        sum(files.get(name) != data for name, data in council.files().items()) < len(files) / 5,
    )

    def cut(table, share):
        return lambda lines: lines.update({table: lines[table][: int(len(lines[table]) * share)]})

    def cut_in_a_row(lines):
        lines['cla_episodes'] = to_csv(lines['cla_episodes'][:-2]) + ','.join(lines['cla_episodes'][-2][:3])

    def lose_zeros(*names):
        return lambda lines: lines.update(
            {
                table: [[cell.lstrip('0') if cell.isdigit() else cell for cell in line] for line in lines[table]]
                for table in names or lines
            }
        )

    def lose_column(lines):
        n = lines['cp_plans'][0].index('cppl_cp_plan_end_date')
        lines['cp_plans'] = [line[:n] + line[n + 1:] for line in lines['cp_plans']]

    def close_everything(lines):
        for table, column in ('cp_plans', 'cppl_cp_plan_end_date'), ('cla_episodes', 'clae_cla_episode_ceased_date'):
            n = lines[table][0].index(column)
            for line in lines[table][1:]:
                line[n] = (
                    line[n]
                    if line[n] not in ('', 'NULL')
                    else f'{council.morning - days(1):%d/%m/%Y}'
                    if supplier == 'mosaic'
                    else str(council.morning - days(1))
                )

    put(
        'missing',
        person=runs_away['id'],
        went=at(council.morning, 20, 22),
        found=at(council.morning + days(2)),
        interviewed=at(council.morning + days(3)),
    )
    for name, spoil in [
        ('a file that ends in a row', cut_in_a_row),
        ('plans cut at 70%', cut('cp_plans', 0.7)),
        ('visits cut at 90%', cut('cla_visits', 0.9)),
        ('a missing table', lambda lines: lines.pop('cp_reviews')),
        ('a missing column', lose_column),
        ('every plan and period of care given an end date', close_everything),
        ('one table without its zeros', lose_zeros('cp_plans')),
        ('every table without its zeros', lose_zeros()),
    ]:
        files = council.files()
        report = council.night(spoil)
        check(
            f'{name}: the night is held, with exit status 1, and no record changes',
            report['held'] and report['status'] == 1 and files == council.files(),
        )
        check(f'{name}: the list keeps its work, and says that it is stale', keeps_faults() and council.is_stale)
        if spoil is cut_in_a_row:
            check(
                'a child who went missing is reported although the night is held',
                any(row['Team'] == team_of(runs_away) for row in council.find(runs_away, ['*missing'])),
            )

    accepted('the next good night', council.night())
    fed = {(row['Record'], row['Team'], row['Checklist id']) for rows in council.listed.values() for row in rows}
    council.sync(cases='fresh')
    council.show('fresh')
    check(
        'the list is that of a fresh load',
        fed == {(row['Record'], row['Team'], row['Checklist id']) for rows in council.listed.values() for row in rows},
    )

    held = 0
    for _ in range(options.ordinary):
        tidy_up(council.morning, special)
        held += bool(council.night()['held'])
    print(f'  {held} of {options.ordinary} ordinary nights were held')
    check('no ordinary night is held', not held)
    council.night()
    check_well_run('Weeks later')
    check('a child who has died is no longer listed', not council.find(dies))

    removed = [
        k
        for k in tables['person']
        if k['id'] not in special
        and any(council.morning - days(300) < when(r) < council.morning for r in rows_of(k, 'referral'))
    ][:40]
    for k in removed:
        k['gone'] = True
    report, files = council.night(), council.files()
    check('many real deletions hold the night', report['held'])
    check(
        'a dry run and a wrong code release nothing',
        council.sync('--dry-run', '--accept', report['accept'] or '')
        and council.sync('--accept', '00000000')['held']
        and files == council.files(),
    )
    council.sync('--accept', report['accept'] or '')
    council.show()
    check('the right code releases it', not council.is_stale and files != council.files())
    council.morning += days(3 if council.morning.weekday() == 4 else 1)
    council.show()
    check('the list is stale if the job did not run', council.is_stale)
    council.sync()
    council.show()
    check("the list is stale if the job read yesterday's tables", council.is_stale)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('seed', nargs='?', type=int, default=17)
    parser.add_argument('children', nargs='?', type=int, default=600)
    parser.add_argument('--quick', action='store_true', help='stop after the first morning and five nights')
    parser.add_argument('--supplier', choices=LACKS)
    parser.add_argument('--ordinary', type=int, default=5)
    parser.add_argument('--keep', type=Path)
    options, checks = parser.parse_args(), []

    def check(name, holds):
        checks.append(bool(holds))
        if not holds:
            print('  DOES NOT HOLD:', name, flush=True)
        return bool(holds)

    with tempfile.TemporaryDirectory() as folder:
        for supplier in [options.supplier] if options.supplier else LACKS:
            try_supplier(options, supplier, (options.keep or Path(folder)) / supplier, check)
    print(f'{sum(checks)} of {len(checks)} hold')
    sys.exit(not all(checks))


if __name__ == '__main__':
    main()
