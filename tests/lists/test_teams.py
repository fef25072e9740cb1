# SPDX-License-Identifier: LGPL-2.1-or-later
# Needs: xlsxwriter
"""Each team's morning list, from a feed's rows and from a record's own members."""
import csv
import io
import itertools
import json
import tempfile
import unittest
import zipfile
from pathlib import Path

import safeguard
from support import flat, late_concern, late_incident, run

FRIDAY, MONDAY, TUESDAY = '2026-11-06', '2026-11-09', '2026-11-10'
LIVE_FROM = '2026-04-01'
COLUMNS = 'record id type at record-keeper date-of-birth immediate-danger x-team x-worker'.split()
BINDING_VISITS = '''safeguard-pack: 1
id: our-standards
title: Our practice standards
overlays: rutland
in-force: {from: 2018-01-01}
casework: {steps: {plan-visit: {binding: true}}}
'''


def child(team=None, worker=None, day='2026-06-01'):
    given = {name: value for name, value in [('x-team', team), ('x-worker', worker)] if value}
    return {'id': 'person', 'type': 'facts', 'at': day, 'record-keeper': 'social-worker',
            'date-of-birth': '2018-02-11', **given}


def row(kind, day, **fields):
    return {'id': f'{kind}-{day}', 'type': kind, 'at': day, **fields}


def assessed_late(team, worker=None):
    """The 45 working days from Monday 1 June ended on 3 August."""
    return [child(team, worker), row('referral-received', '2026-06-01'), row('referral-decided', '2026-06-01'),
            row('child-seen', '2026-06-03')]


def referred(team, day):
    """The decision is due on the next working day."""
    return [child(team, day=day), row('referral-received', day)]


def on_plan(team):
    """The first review conference is not due until January."""
    return [child(team), row('child-protection-plan-began', '2026-10-26'), row('child-seen', '2026-11-05'),
            row('core-group-held', '2026-11-02')]


def open_area(time):
    return safeguard.Area.open('rutland', now=time)


def feed(night, rows, earlier=None, name='c-1', members=None, **options):
    """A record after the night's sync. Every missing row is accepted as deleted."""
    area = open_area(f'{night}T02:00')
    record = area.load(earlier.to_json()) if earlier else area.create('concern', name)
    record.sync(rows, live_from=LIVE_FROM, accept=[event.id for event in record.current_events], **options)
    for key, value in (members or {}).items():
        record.set_extra(key, value)
    return record


def by_team(morning, *records):
    return open_area(f'{morning}T08:00').list_due([record.to_json() for record in records], by='team')


def pick(rows, *names, **wanted):
    return [tuple(str(one[name]) if one[name] is not None else None for name in names) for one in rows
            if all(one[name] == value for name, value in wanted.items())]


def gone(morning, *records):
    return pick(by_team(morning, *records), 'team', 'name', state='gone')


class Lists(unittest.TestCase):
    def test_an_entry_has_the_worker_the_last_visit_and_the_lateness(self):
        due = by_team(MONDAY, feed(MONDAY, assessed_late('North', 'w-17')))
        self.assertEqual(pick(due, 'state', 'team', 'worker', 'last_seen', 'due', 'days_late', 'change',
                              checklist_id='assessment'),
                         [('overdue', 'North', 'w-17', '2026-06-03', '2026-08-03', '98', None)])
        [team] = due.teams
        self.assertEqual([(one['record'], one['worker'], one['last_seen']) for one in team['children']],
                         [('c-1', 'w-17', '2026-06-03')])
        self.assertEqual(team['headline'], 'North: 1 child needs action.')

    def test_it_has_the_pressing_rows_of_the_whole_list_in_the_same_order(self):
        histories = [assessed_late('South'), referred('North', '2026-11-03'), on_plan('West'), referred(None, FRIDAY),
                     [*assessed_late('South'), row('went-missing', '2026-11-08')], assessed_late(' North ')]
        records = [feed(MONDAY, rows, name=f'c-{n}') for n, rows in enumerate(histories)]
        whole, due = open_area(f'{MONDAY}T08:00').list_due(records), by_team(MONDAY, *records)
        self.assertEqual([(team['team'], [one['record'] for one in team['children']]) for team in due.teams],
                         [('North', ['c-5', 'c-1']), ('South', ['c-4', 'c-0']), ('West', []), (None, ['c-3'])])
        for record in records:
            pressing = [one['checklist_id'] for one in whole
                        if one['record'] == record.id and one['state'] in ('urgent', 'overdue', 'today')]
            self.assertEqual([one['checklist_id'] for one in due if one['record'] == record.id],
                             list(dict.fromkeys(pressing)))
        self.assertEqual(pick(due, 'state', record='c-4')[0], ('urgent',))

    def test_a_records_own_members_come_before_its_rows(self):
        rows = assessed_late('North', 'w-1')
        later = [*rows, row('child-seen', '2026-07-01', **{'x-team': 'South'})]
        for rows, members, expected in [(rows, {'x-team': 'East', 'x-worker': 'w-2'}, ('East', 'w-2')),
                                        (rows, {'x-team': 'East'}, ('East', None)),
                                        (rows, {'x-worker': 7}, ('North', '7')),
                                        (rows, {'x-team': ['East']}, ('North', 'w-1')),
                                        (later, {}, ('South', None))]:
            with self.subTest(members):
                due = by_team(MONDAY, feed(MONDAY, rows, members=members))
                self.assertEqual(set(pick(due, 'team', 'worker')), {expected})

    def test_typed_records_of_any_kind_are_listed(self):
        concern = late_concern()
        concern.set_extra('x-team', 'North')
        due = by_team('2026-12-09', concern, late_incident())
        self.assertEqual([team['headline'] for team in due.teams],
                         ['North: 1 child needs action.', 'No team: 1 record needs action.'])

    def test_a_team_is_one_team_in_any_case_and_a_blank_is_no_name(self):
        records = [feed(MONDAY, assessed_late('Côte'), name='c-1'), feed(MONDAY, assessed_late('CÔTE'), name='c-2'),
                   feed(MONDAY, assessed_late('Côte'), name='c-3', members={'x-team': ' '})]
        self.assertEqual([(team['team'], len(team['children'])) for team in by_team(MONDAY, *records).teams],
                         [('Côte', 3)])

    def test_a_child_stays_with_their_team_if_its_row_is_lost(self):
        rows = assessed_late('North', 'w-1')
        lost = feed(TUESDAY, rows[1:], feed(MONDAY, rows))
        self.assertEqual(pick(by_team(TUESDAY, lost), 'team', 'worker', 'change', checklist_id='assessment'),
                         [('North', 'w-1', None)])

    def test_a_stalled_record_goes_to_its_team(self):
        risk = open_area('2026-06-01T12:00').create('risk', 'k-1')
        risk.sync([row('raised', '2026-06-01', what='Staff', **{'x-team': 'North'})], live_from=LIVE_FROM)
        due = by_team(MONDAY, risk)
        self.assertEqual((pick(due, 'state', 'team'), due.answer['n_queries']), ([('check', 'North')], 0))

    def test_a_typed_records_warning_goes_to_its_team(self):
        risk = open_area(f'{MONDAY}T07:00').create('risk', 'k-1')
        risk.add('raised', what='Staff')
        risk.add('note', text='The board has been told.', at='2027-06-01')
        risk.set_extra('x-team', 'North')
        self.assertEqual(pick(by_team(MONDAY, risk), 'team', state='check'), [('North',)])

    def test_a_warning_keeps_its_words_beside_those_of_its_task(self):
        record = feed(MONDAY, [child('North'), row('referral-sent', FRIDAY)])
        whole, due = open_area(f'{MONDAY}T08:00').list_due([record]), by_team(MONDAY, record)
        [(task,)] = pick(whole, 'checklist_id', state='urgent')
        [(line,)] = pick(due, 'name', checklist_id=task)
        for words, in pick(whole, 'name', checklist_id=task):
            self.assertIn(words, line)
        self.assertIn(line, due.teams[0]['children'][0]['tasks'][0]['text'])

    def test_a_warning_for_now_says_now(self):
        area = safeguard.Area.open('leeds', now=f'{MONDAY}T08:00')
        concern = area.create('concern', 'c-1')
        concern.add('facts', record_keeper='teacher', age=14, suicidal='yes')
        for due in area.list_due([concern]), area.list_due([concern], by='team'):
            self.assertIn('medical help now', pick(due, 'name', state='urgent')[0][0])

    def test_a_data_query_goes_to_no_team_unless_it_may_report_danger(self):
        bad = {'id': 'bad', 'type': 'core-group-held', 'at': '2026-13-45'}
        due = by_team(MONDAY, feed(MONDAY, [*on_plan('North'), bad]))
        self.assertEqual((list(due), due.answer['n_queries']), ([], 1))
        due = by_team(MONDAY, feed(MONDAY, [*on_plan('North'), {**bad, 'type': 'facts', 'immediate-danger': 'yes'}]))
        self.assertEqual(pick(due, 'state', 'team')[0], ('danger', 'North'))

    def test_every_team_is_told_of_a_record_that_was_not_read(self):
        danger = feed(MONDAY, [{**child('South'), 'immediate-danger': 'yes'}], name='c-2').to_json()[:-9]
        due = open_area(f'{MONDAY}T08:00').list_due([feed(MONDAY, on_plan('North')), danger], by='team')
        self.assertEqual(pick(due, 'state', 'record', 'team'), [('danger', 'c-2', None), ('unreadable', 'c-2', None)])
        north = due.teams[0]
        self.assertTrue(due.incomplete and due.danger)
        self.assertIn('more may be due', north['headline'])
        self.assertIn('Immediate danger', north['notices'][0])

    def test_every_list_says_what_was_not_checked(self):
        record = feed(MONDAY, on_plan('North'), not_held=['core-group-held'])
        due, whole = by_team(MONDAY, record), open_area(MONDAY).list_due(record)
        self.assertIn('core groups', due.not_checked)
        self.assertEqual(pick(due, 'state', 'team', 'name')[-1], ('not-checked', 'North', due.teams[0]['not_checked']))
        self.assertIn('core groups', due.teams[0]['not_checked'])
        self.assertIn(due.not_checked, whole.answer['summary']['notices'])
        self.assertIsNone(by_team(MONDAY, feed(MONDAY, assessed_late('North'))).not_checked)

    def test_no_headline_gives_an_all_clear_while_a_task_is_not_known(self):
        late = feed(MONDAY, assessed_late('North'), not_held=['assessment-completed'])
        quiet = feed(MONDAY, on_plan('South'), name='c-2')
        north, south = by_team(MONDAY, late, quiet).teams
        self.assertRegex(north['headline'], r'\d tasks? could not be checked')
        self.assertIn('nothing is overdue', south['headline'])
        whole = open_area(MONDAY).list_due(late).answer
        self.assertGreater(whole['n_not_checked'], 0)
        self.assertRegex(whole['summary']['headline'], r'\d tasks? could not be checked')
        self.assertNotIn('No actions are due', whole['summary']['headline'])
        self.assertEqual(open_area(MONDAY).caseload([late], year=MONDAY).answer['work_not_known']['count'], 1)
        self.assertNotIn('work_not_known', open_area(MONDAY).caseload([quiet], year=MONDAY).answer)

    def test_a_rejected_row_gives_its_team_no_all_clear(self):
        record = feed(MONDAY, [*on_plan('North'), row('child-seen', '2026-11-31')])
        self.assertIn('more may be due', by_team(MONDAY, record).teams[0]['headline'])
        self.assertEqual(open_area(MONDAY).caseload([record], year=MONDAY).answer['work_not_known']['count'], 1)

    def test_a_list_cannot_be_filtered_or_grouped_in_another_way(self):
        for options, code in [({'by': 'worker'}, 'wrong-value'), ({'by': 'team', 'owner': 'police'}, 'wrong-value'),
                              ({'by': ['team']}, 'wrong-type')]:
            with self.subTest(options), self.assertRaises(safeguard.Error) as caught:
                safeguard.list_due([late_concern()], **options)
            self.assertEqual(caught.exception.code, code)


class Changes(unittest.TestCase):
    def find(self, morning, *records):
        return {one['record']: one['change'] for team in by_team(morning, *records).teams for one in team['children']}

    def test_nothing_is_new_on_the_first_morning(self):
        self.assertEqual(self.find(MONDAY, feed(MONDAY, referred('North', '2026-11-05'))), {'c-1': None})

    def test_new_work_is_compared_with_the_last_working_day(self):
        old = feed('2026-11-02', assessed_late('North'), name='old')
        # Its decision was due on Friday, so it became overdue at the weekend.
        late = feed(FRIDAY, referred('North', '2026-11-05'), name='late')
        arrived = feed('2026-11-08', assessed_late('North'), name='arrived')
        self.assertEqual(self.find(MONDAY, old, late, arrived), {'old': None, 'late': 'new', 'arrived': 'new'})
        self.assertEqual(self.find(TUESDAY, old, late, arrived), dict.fromkeys(['old', 'late', 'arrived']))

    def test_a_bank_holiday_is_not_the_last_working_day(self):
        old = feed('2026-08-24', assessed_late('North'), name='old')
        arrived = feed('2026-08-29', assessed_late('North'), name='arrived')
        self.assertEqual(self.find('2026-09-01', old, arrived), {'old': None, 'arrived': 'new'})

    def test_a_child_who_moves_is_marked_on_the_new_list_only(self):
        first = feed(MONDAY, assessed_late('North'))
        members = {'x-team': 'South', 'x-team-since': f'{TUESDAY}T02:00'}
        for moved in feed(TUESDAY, assessed_late('South'), first), feed(TUESDAY, assessed_late('North'), first,
                                                                        members=members):
            self.assertEqual(set(pick(by_team(TUESDAY, moved), 'team', 'change')), {('South', 'moved')})
            self.assertEqual(self.find('2026-11-11', moved), {'c-1': None})


class Gone(unittest.TestCase):
    def test_a_deleted_child_is_shown_to_their_team_for_a_week(self):
        deleted = feed(TUESDAY, [], feed(MONDAY, referred('North', '2026-11-03')))
        self.assertEqual(pick(by_team(TUESDAY, deleted), 'state', 'team', 'checklist_id')[0],
                         ('gone', 'North', 'referral-decision'))
        self.assertEqual({one['state'] for one in by_team('2026-11-16', deleted)}, {'gone'})
        self.assertEqual(list(by_team('2026-11-17', deleted)), [])

    def test_each_sync_on_one_date_is_checked(self):
        rows = [*on_plan('North'), row('child-seen', '2026-10-28')]
        early = feed(TUESDAY, [*rows[:-1], row('went-missing', MONDAY)], feed(MONDAY, rows))
        rerun = open_area(f'{TUESDAY}T06:00').load(early.to_json())
        rerun.sync(rows[:-1], live_from=LIVE_FROM, accept=[event.id for event in rerun.current_events])
        self.assertTrue(any('missing' in task for task, in pick(by_team(TUESDAY, rerun), 'checklist_id', state='gone')))

    def test_lost_danger_comes_first_unless_the_row_says_no(self):
        report = row('facts', FRIDAY)
        first = feed(MONDAY, [*on_plan('North'), {**report, 'immediate-danger': 'yes'}], name='c-2')
        other = feed(TUESDAY, [], feed(MONDAY, on_plan('North')))
        for rows in [], on_plan('North'), [*on_plan('North'), {**report, 'age': 8}], [
                *on_plan('North'), {**report, 'immediate-danger': 'unknown'}]:
            with self.subTest(rows):
                [team] = by_team(TUESDAY, other, feed(TUESDAY, rows, first)).teams
                self.assertIn('2 records have work that has gone', team['headline'])
                self.assertTrue(team['gone'][0]['text'].startswith('Immediate danger was reported'), team['gone'])
                self.assertEqual(team['notices'][0], f"c-2: {team['gone'][0]['text']}.")
        denied = feed(TUESDAY, [*on_plan('North'), {**report, 'immediate-danger': 'no'}], first)
        self.assertEqual(gone(TUESDAY, denied), [])

    def test_the_table_has_lost_danger_straight_after_present_danger(self):
        rows = [*on_plan('North'), row('facts', FRIDAY, **{'immediate-danger': 'yes'})]
        due = by_team(TUESDAY, feed(MONDAY, assessed_late('North'), name='late'), feed(MONDAY, rows, name='now'),
                      feed(TUESDAY, [], feed(MONDAY, rows, name='lost')))
        self.assertEqual([record for record, _ in itertools.groupby(one['record'] for one in due)],
                         ['now', 'lost', 'late', 'lost'])
        self.assertTrue(pick(due, 'name', record='lost')[0][0].startswith('Immediate danger was reported'))

    def test_a_row_that_changes_its_type_shows_its_work(self):
        missing = row('went-missing', FRIDAY)
        first = feed(MONDAY, [*on_plan('North'), missing])
        due = by_team(TUESDAY, feed(TUESDAY, [*on_plan('North'), {**missing, 'type': 'child-seen'}], first))
        self.assertTrue(any('missing' in task for task, in pick(due, 'checklist_id', state='gone', team='North')))

    def test_a_visit_for_an_assessment_that_is_still_open_has_gone_unless_it_was_made(self):
        first = feed(MONDAY, assessed_late('North'))
        redated = [child('North'), row('referral-received', '2026-11-02'), row('referral-decided', '2026-11-02'),
                   row('child-seen', '2026-11-03')]
        for rows, is_gone in (redated, True), ([*redated, row('child-seen', MONDAY)], False):
            tasks = pick(by_team(TUESDAY, feed(TUESDAY, rows, first)), 'checklist_id', state='gone')
            self.assertEqual(any(task.startswith('assessment/see-again') for task, in tasks), is_gone, tasks)

    def test_a_merge_names_the_other_child(self):
        merged = feed(TUESDAY, [], feed(MONDAY, on_plan('North')), members={'x-merged-into': '003112'})
        self.assertIn(('North', 'Child protection plan was open: merged into 003112'), gone(TUESDAY, merged))

    def test_a_lost_row_shows_its_work_to_the_team_that_had_it(self):
        rows = on_plan('North')
        members = {'x-team': 'South', 'x-team-before': 'North', 'x-team-since': f'{TUESDAY}T02:00'}
        lost = feed(TUESDAY, rows[:1] + rows[2:3], feed(MONDAY, rows), members=members)
        self.assertIn(('North', 'Child protection plan was open: a row is no longer in the source'),
                      gone(TUESDAY, lost))
        self.assertEqual(gone('2026-11-11', feed('2026-11-11', rows, lost)), [])

    def test_work_that_continues_or_was_done_has_not_gone(self):
        first = feed(MONDAY, assessed_late('North'))
        redated = [child('North'), row('referral-received', '2026-06-02'), row('referral-decided', '2026-06-02')]
        done = [*assessed_late('North')[:3], row('assessment-completed', MONDAY)]
        for rows in redated, done:
            record = feed(TUESDAY, rows, first)
            self.assertIn('retracted', [event.type for event in record.events])
            self.assertEqual(gone(TUESDAY, record), [])

    def test_a_row_that_the_source_has_settled_has_not_gone(self):
        first = feed(MONDAY, [*on_plan('North'), row('contact-received', FRIDAY)])
        self.assertTrue(gone(TUESDAY, feed(TUESDAY, on_plan('North'), first)))
        members = {'x-settled': [f'contact-received-{FRIDAY}']}
        self.assertEqual(gone(TUESDAY, feed(TUESDAY, on_plan('North'), first, members=members)), [])

    def test_a_closed_case_that_leaves_the_source_has_not_gone(self):
        rows = [*referred('North', '2026-06-01'), row('no-further-action', '2026-06-01')]
        deleted = feed(TUESDAY, [], feed(MONDAY, rows))
        self.assertEqual((list(deleted.current_events), gone(TUESDAY, deleted)), ([], []))


class Caseloads(unittest.TestCase):
    def compare(self, rows, packs=(), **options):
        """The dates of the overdue duties in a caseload, and of the overdue rows of the list."""
        area = safeguard.Area.open('rutland', now=f'{MONDAY}T08:00', packs=list(packs))
        record = area.create('concern', 'c-1')
        record.sync(rows, live_from=LIVE_FROM, **options)
        return (sorted(pick(area.caseload([record], year=MONDAY).overdue, 'due')),
                sorted(pick(area.list_due([record]), 'due', state='overdue')))

    def test_a_visit_that_an_overlay_makes_binding_is_overdue_in_both(self):
        rows = [child(), row('child-protection-plan-began', '2026-08-24'), row('core-group-held', '2026-09-01'),
                row('child-seen', '2026-09-03')]
        self.assertEqual(self.compare(rows, not_held=['core-group-held']), ([], []))
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, 'ours.yaml').write_text(BINDING_VISITS)
            duties, listed = self.compare(rows, [Path(folder, 'ours.yaml')], not_held=['core-group-held'])
        self.assertEqual((duties, len(duties)), (listed, 1))

    def test_work_that_the_source_does_not_record_is_overdue_in_neither(self):
        self.assertEqual(self.compare(assessed_late('North')), ([('2026-08-03',)], [('2026-08-03',)]))
        self.assertEqual(self.compare(assessed_late('North'), not_held=['assessment-completed']), ([], []))


class Command(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.top = Path(folder.name)
        self.cases = self.top / 'cases'

    def sync(self, night, children, status=0, time='T02:00'):
        with open(self.top / 'rows.csv', 'w', newline='') as file:
            writer = csv.DictWriter(file, COLUMNS)
            writer.writeheader()
            writer.writerows({'record': name, **one} for name, rows in children.items() for one in rows)
        done = run('sync', self.top / 'rows.csv', self.cases, '--area', 'rutland', '--kind', 'concern',
                   '--live-from', LIVE_FROM, '--at', night + time)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)

    def show(self, morning, *options, status=0):
        done = run('show', self.cases, '--by', 'team', '--at', f'{morning}T08:00', *options)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done.stdout

    def read_csv(self, morning, status=0):
        return list(csv.DictReader(io.StringIO(self.show(morning, '--csv', status=status).lstrip('\ufeff'))))

    def test_every_output_has_every_child(self):
        children = {f'c-{n:02}': assessed_late('=North', 'w-17') for n in range(40)}
        self.sync(MONDAY, children)
        text = self.show(MONDAY, '--output', self.top / 'teams.xlsx')
        with zipfile.ZipFile(self.top / 'teams.xlsx') as book:
            sheets = ''.join(book.read(name).decode() for name in book.namelist() if name.endswith('.xml'))
        for name in children:
            self.assertEqual(text.count(f'{name}  w-17, last seen Wed 3 Jun 2026'), 1)
            self.assertIn(name, sheets)
        self.assertNotIn('<f>', sheets)
        self.assertEqual(len(json.loads(self.show(MONDAY, '--json'))['teams'][0]['children']), 40)
        self.assertEqual({(one['Record'], one['Team'], one['Worker']) for one in self.read_csv(MONDAY)},
                         {(name, "'=North", 'w-17') for name in children})
        due = safeguard.list_due(self.cases, f'{MONDAY}T08:00', by='team')
        self.assertEqual(due.to_csv().splitlines(), self.show(MONDAY, '--csv').splitlines())
        self.assertEqual({Path(one['path']).stem == one['record'] for one in due}, {True})

    def test_danger_comes_before_every_team(self):
        self.sync(MONDAY, {'c-1': assessed_late('Abbey'), 'c-2': [{**child('West', day=FRIDAY),
                                                                   'immediate-danger': 'yes'}]})
        self.assertTrue(self.show(MONDAY).startswith('!!! c-2 (West): Call 999'))

    def test_each_list_starts_by_saying_that_it_is_out_of_date(self):
        self.sync(MONDAY, {'c-1': assessed_late('North'), 'c-2': on_plan('South')}, time='T19:00')
        self.assertNotIn('OUT OF DATE', self.show(TUESDAY))
        parts = flat(self.show('2026-11-11', status=1)).split('OUT OF DATE')
        self.assertEqual([('North:' in part, 'South:' in part) for part in parts],
                         [(False, False), (True, False), (False, True)])
        self.assertEqual(parts[0], '')
        self.assertEqual([one['Status'] for one in self.read_csv('2026-11-11', status=1)][:2], ['stale', 'overdue'])

    def test_a_held_night_still_tells_the_team_of_a_missing_child(self):
        self.sync(MONDAY, {f'c-{n}': on_plan('North') for n in range(30)})
        self.sync(TUESDAY, {'c-1': [*on_plan('North'), row('went-missing', MONDAY)]}, status=1)
        self.assertEqual(pick(self.read_csv(TUESDAY, status=1), 'Status', 'Record', 'Team', 'Change'),
                         [('stale', '', '', ''), ('urgent', 'c-1', 'North', 'new')])

    def test_a_held_night_that_moves_a_child_in_danger_warns_both_teams(self):
        self.sync(MONDAY, {f'c-{n}': on_plan('North') for n in range(30)})
        report = row('facts', MONDAY, **{'immediate-danger': 'yes'})
        self.sync(TUESDAY, {'c-1': [*on_plan('South'), report]}, status=1)
        self.assertEqual(pick(self.read_csv(TUESDAY, status=1), 'Record', 'Team', 'Last seen', Status='danger'),
                         [('c-1', 'North', '2026-11-05'), ('c-1', 'South', '2026-11-05')])

    def test_a_held_night_sends_a_new_child_to_their_team(self):
        self.sync(MONDAY, {f'c-{n}': on_plan('North') for n in range(30)})
        self.sync(TUESDAY, {'new': [child('South', 'w-2'), row('went-missing', MONDAY)]}, status=1)
        self.assertEqual(pick(self.read_csv(TUESDAY, status=1), 'Record', 'Team', 'Worker', Status='urgent'),
                         [('new', 'South', 'w-2')])
        self.assertIn('new  w-2\n', self.show(TUESDAY, status=1))

    def test_a_sync_for_a_date_shows_no_time(self):
        self.sync(MONDAY, {'c-1': assessed_late('North')}, time='')
        self.assertIn('Last updated on Mon 9 Nov 2026.', self.show(TUESDAY))

    def test_only_a_childs_case_lacks_a_worker_or_a_visit(self):
        self.cases.mkdir()
        late_incident().save(self.cases / 'incident.json')
        self.assertRegex(self.show('2026-12-09'), r'needs action\.\s+\S+\n')
        late_concern().save(self.cases / 'concern.json')
        self.assertEqual(self.show('2026-12-09').count('No worker'), 1)

    def test_a_caseload_has_the_team_and_worker_from_the_rows(self):
        self.sync(MONDAY, {'c-1': assessed_late('Northfield', 'w-17')})
        caseload = safeguard.Caseload(self.cases, year=MONDAY, today=MONDAY)
        self.assertEqual(pick(caseload.overdue, 'child', 'due', 'team', 'worker'),
                         [('c-1', '2026-08-03', 'Northfield', 'w-17')])

    def test_a_caseload_says_that_its_folder_is_out_of_date(self):
        self.sync(MONDAY, {'c-1': assessed_late('North')}, time='T19:00')
        for day, is_stale in (TUESDAY, False), ('2026-11-11', True):
            for given in self.cases, self.cases / 'c-1.json':
                headline = safeguard.Caseload(given, year=day, today=day).answer['summary']['headline']
                self.assertEqual(headline.startswith('OUT OF DATE'), is_stale, headline)
        for given, options in (self.cases, ()), (self.cases / 'c-1.json', ('--overdue', '--csv')):
            done = run('caseload', given, *options)
            self.assertEqual((done.returncode, 'OUT OF DATE' in done.stdout), (1, True), done.stdout)

    def test_the_year_and_the_report_say_that_their_folder_is_out_of_date(self):
        def list_headlines():
            texts = [run(*words, self.cases, '--area', 'rutland').stdout
                     for words in [('year', '--on', TUESDAY), ('report', '--year', '2026-27'),
                                   ('report', '--period', '2026-27 Q3')]]
            return [*texts, safeguard.Year(self.cases, on=TUESDAY).answer['summary']['headline'],
                    safeguard.Report(self.cases, year='2026-27').answer['summary']['headline']]

        def sync_risks(count):
            rows = ''.join(f'k-{n},r1,raised,2026-10-01,Too few staff\n' for n in range(count))
            (self.top / 'rows.csv').write_text('record,id,type,at,what\n' + rows)
            return run('sync', self.top / 'rows.csv', self.cases, '--area', 'rutland', '--kind', 'risk',
                       '--live-from', LIVE_FROM, '--at', f'{MONDAY}T02:00').returncode

        self.assertEqual(sync_risks(30), 0)
        self.assertEqual([bool(text) and 'OUT OF DATE' not in text for text in list_headlines()], [True] * 5)
        self.assertEqual(sync_risks(1), 1)
        self.assertEqual([text.startswith('OUT OF DATE') for text in list_headlines()], [True] * 5)

    def test_wrong_options_are_rejected(self):
        self.sync(MONDAY, {'c-1': assessed_late('North')})
        for options in [('--by', 'worker'), ('--owner', 'police'), ('--output', self.top / 'a.csv'), ('--events',),
                        ('--output', self.top / 'a.xlsx', '--csv'), ('--checklist',)]:
            with self.subTest(options):
                self.assertEqual(self.show(MONDAY, *options, status=2), '')
        self.assertIn('North:', self.show(MONDAY, '--output', self.top / 'rows.csv' / 'a.xlsx', status=1))


if __name__ == '__main__':
    unittest.main()
