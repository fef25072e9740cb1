# SPDX-License-Identifier: LGPL-2.1-or-later
"""In every form of a list, each open task is listed or counted, and each unreadable record has a row."""
import csv
import io
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

import safeguard
from server import NOW, Server, make_record

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'walk'))
from history import KINDS  # noqa: E402
from worklist import make_cases  # noqa: E402

REFERRAL = {'type': 'referral-received', 'at': '2026-12-01'}
DANGER = {'type': 'facts', 'at': '2026-12-01', 'immediate-danger': 'yes'}
DAMAGED = [make_record({**REFERRAL, 'at': '2026-11-31'}, id='bad-1'), make_record(id='bad-2', area='atlantis'),
           make_record({'type': 'spent', 'at': '2026-11-02'}, id='bad-3', kind='fund')]


def flatten(answer):
    return [{**row, 'list': name} for name in ('unreadable', 'entries', 'undated', 'not_listed')
            for row in answer[name]]


def select(rows, name, member):
    return [row[member] for row in rows if row['list'] == name]


def read_events(answer):
    events = re.findall('BEGIN:VEVENT.*?END:VEVENT', answer['icalendar'], re.S)
    assert events
    return {re.search(r'UID:(\S+)', event)[1]: event for event in events}


def list_cancelled(answer):
    return {uid for uid, event in read_events(answer).items() if 'STATUS:CANCELLED' in event}


class WorklistTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.server = cls.enterClassContext(Server())
        cases = make_cases(NOW, 8)
        cls.records = [DAMAGED[0], *(case['record'] for case in cases), *DAMAGED[1:]]
        cls.tasks = {(*(case['record'][key] for key in ('kind', 'area', 'id')), task): is_overdue
                     for case in cases for task, is_overdue in case['tasks'].items()}
        cls.dates = {(*(case['record'][key] for key in ('kind', 'area', 'id')), task): date
                     for case in cases for task, date in case['dates'].items()}
        cls.folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        for number, record in enumerate(cls.records):
            (cls.folder / f'{number:02}.json').write_text(json.dumps(record))

    def post(self, route, records, **members):
        return self.server.ask('/v1/' + route, {'now': NOW, 'records': records, **members})

    def run_command(self, *arguments):
        done = subprocess.run([os.environ['SAFEGUARD'], *arguments, '--at', NOW, self.folder], capture_output=True,
                              text=True, check=False)
        self.assertEqual(done.returncode, 1, done.stderr)
        return done.stdout

    def list_forms(self, period):
        yield 'library', flatten(safeguard.Door().ask('diary', inputs=self.records, at=NOW, **period))
        options = [f'--{name}={date}' for name, date in period.items()]
        yield 'command', flatten(json.loads(self.run_command('diary', '--json', *options)))
        yield 'rows', self.post('due/rows', self.records, **period).json['rows']
        text = self.post('due/csv', list(map(json.dumps, self.records)), **period).data.decode('utf-8-sig')
        yield 'CSV', [{**row, 'overdue': row['overdue'] == 'true'} for row in csv.DictReader(io.StringIO(text))]

    def test_every_task_is_listed_or_counted(self):
        self.assertEqual({task[0] for task in self.tasks}, set(KINDS))
        for period in ({}, {'from': '2026-12-22'}, {'from': '2026-09-01', 'to': '2026-10-31'}):
            for form, rows in self.list_forms(period):
                with self.subTest(form, **period):
                    listed = {(row['record_kind'], row['area'], row['record_id'], row['checklist_id']): row['overdue']
                              for row in reversed(rows) if row['list'] in ('entries', 'undated')}
                    counts = {row['overdue']: int(row['count']) for row in rows if row['list'] == 'not_listed'}
                    missing = [is_overdue for task, is_overdue in self.tasks.items() if listed.get(task) != is_overdue]
                    self.assertEqual(bool(missing), bool(period))
                    self.assertEqual(missing.count(True), counts.get(True, 0))
                    # Some dates are only for information.
                    self.assertLessEqual(missing.count(False), counts.get(False, 0))
                    self.assertEqual(select(rows, 'unreadable', 'record_id'), ['bad-1', 'bad-2', 'bad-3'])

    def test_every_task_has_its_date(self):
        self.assertEqual({is_suggested for _, is_suggested in self.dates.values()}, {False, True})
        for form, rows in self.list_forms({}):
            listed = {(row['record_kind'], row['area'], row['record_id'], row['checklist_id']):
                      (row['checklist_due'], row['suggested'] in (True, 'true'))
                      for row in rows if row.get('checklist_due')}
            self.assertEqual({task: listed.get(task) for task in self.dates}, self.dates, form)

    def test_a_suggested_visit_is_listed_and_printed(self):
        record = make_record({'type': 'facts', 'at': '2026-06-01', 'record-keeper': 'social-worker'},
                             {'type': 'imported', 'at': '2026-06-01', 'stage': 'child-protection-plan'},
                             {'type': 'child-seen', 'at': '2026-06-10'})
        rows = self.post('due/rows', [record], **{'from': '2026-12-22'}).json['rows']
        self.assertIn(('2026-06-24', True, False),
                      [(row['checklist_due'], row['suggested'], row['overdue']) for row in rows])
        for options in ([], ['--explain']):
            text = subprocess.check_output([os.environ['SAFEGUARD'], 'diary', '--at', NOW, *options, '-'],
                                           input=json.dumps(record), text=True)
            self.assertIn('24 Jun', text)

    def test_the_command_counts_what_it_does_not_show(self):
        (self.folder / 'link.json').symlink_to('missing')
        self.addCleanup((self.folder / 'link.json').unlink)
        text = self.run_command('show')
        counts = [int(count) for count in re.findall(r'\d+', re.search(r'^\d+ overdue.*?as\sat', text, re.M | re.S)[0])]
        self.assertEqual(counts[0], sum(self.tasks.values()))
        self.assertGreaterEqual(sum(counts), len(self.tasks))
        self.assertEqual(text.count('NOT READ'), 4)

    def test_a_nightly_list(self):
        records = [json.dumps(make_record(REFERRAL, id=f'c-{number}')) for number in range(800)]
        records[5] = records[5][:-20]
        records[400] = records[400].replace('12-01', '11-31')
        records[799] = records[799].replace('"at"', '"type"')
        rows = self.post('due/rows', records).json['rows']
        self.assertEqual(select(rows, 'unreadable', 'record_id'), ['c-5', 'c-400', 'c-799'])
        self.assertEqual(len({row['record_id'] for row in rows if row['overdue'] and row['due'] == '2026-12-02'}), 797)

    def test_anything_that_is_not_listed_has_a_row(self):
        good = make_record(REFERRAL)
        rows = self.post('due/rows', [good, None, '', 7, {}, good, make_record(REFERRAL, id='a\tb'), {'id': 'older'},
                                      make_record({**REFERRAL, 'type': 'referal'}, id='typo')]).json['rows']
        self.assertEqual(select(rows, 'unreadable', 'source'), [f'records[{number}]' for number in (1, 2, 3, 4, 7)])
        self.assertIn('a\tb', select(rows, 'entries', 'record_id') + select(rows, 'undated', 'record_id'))
        self.assertEqual(self.post('due', [good, good]).json['copies'], ['records[1]'])
        self.assertEqual(select(rows, 'warnings', 'record_id'), ['typo'])
        self.assertEqual(self.post('due/rows', []).json['rows'], [])

    def test_danger_in_an_unreadable_record_comes_first(self):
        answer = self.post('due/rows', [make_record(REFERRAL), json.dumps(make_record(DANGER, id='cut'))[:-2]]).json
        first = answer['rows'][0]
        self.assertEqual((answer['summary']['danger'], first['list'], first['record_id']), (True, 'alarms', 'cut'))

    def test_overdue_work_before_the_period_is_urgent(self):
        record = make_record({'type': 'action-agreed', 'at': '2026-11-02', 'action': 'A1', 'what': 'Write a plan',
                              'owner': 'police', 'due': '2026-12-01'}, kind='meeting')
        answer = self.post('due', [record], **{'from': '2026-12-22'}).json
        self.assertEqual((answer['summary']['urgency'], answer['not_listed'][0]['count']), ('today', 1))

    def test_a_calendar_keeps_the_dates_of_a_damaged_record(self):
        first = self.post('due', [make_record(REFERRAL, id='bad-1')], icalendar=True).json
        good = make_record(REFERRAL)
        second = self.post('due', [good, DAMAGED[0]], icalendar=True, earlier=first['icalendar']).json
        self.assertEqual([row['record_id'] for row in second['unreadable']], ['bad-1'])
        self.assertEqual(list_cancelled(second), set())
        for uid, event in read_events(first).items():
            self.assertIn(re.search(r'DTSTART\S+', event)[0], read_events(second)[uid])
            self.assertNotRegex(read_events(second)[uid], 'bad-1|[Rr]eferral|CATEGORIES|X-SAFEGUARD')
        self.assertIn(f'keeps {len(read_events(first))} date', second['summary']['headline'])
        third = self.post('due', [good], icalendar=True, earlier=second['icalendar']).json
        warning, = (uid for uid, event in read_events(second).items() if 'is incomplete' in event)
        self.assertEqual(list_cancelled(third), {warning, *read_events(first)})

    def test_a_damaged_record_does_not_keep_the_dates_of_a_readable_one(self):
        first = self.post('due', [make_record(REFERRAL)], icalendar=True).json
        second = self.post('due', [make_record(), DAMAGED[0]], icalendar=True, earlier=first['icalendar']).json
        self.assertEqual(list_cancelled(second), set(read_events(first)))

    def test_a_calendar_cancels_only_what_it_had(self):
        first = self.post('due', [make_record(REFERRAL)], icalendar=True).json
        records = [make_record(REFERRAL, {'type': 'referral-decided', 'at': '2026-12-02'}), *self.records[1:-2]]
        second = self.post('due', records, icalendar=True, earlier=first['icalendar']).json
        self.assertEqual(len(list_cancelled(second)), 1)
        self.assertLess(list_cancelled(second), set(read_events(first)))


if __name__ == '__main__':
    unittest.main()
