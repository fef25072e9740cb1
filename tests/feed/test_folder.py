# SPDX-License-Identifier: LGPL-2.1-or-later
"""`sync_folder()` runs the command's night, and a request alone cannot."""
import json
import os
import pathlib
import tempfile
import unittest

import safeguard
from feeding import area, day, work
from safeguard import _library

ROWS = ['record,id,type,at', *(f'c{n},{n},child-protection-plan-began,{day(20 + n)}' for n in range(8))]
DANGER = f'c0,x,immediate-danger,{day(1)}'


class FolderTest(unittest.TestCase):
    def setUp(self):
        temporary = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.file, self.folder = temporary / 'rows.csv', temporary / 'cases'

    def sync(self, lines, ago=0, **options):
        self.file.write_text('\n'.join(lines) + '\n')
        return area(ago).sync_folder(self.file, self.folder, **{'kind': 'concern', 'live_from': day(90), **options})

    def test_a_night(self):
        self.assertEqual((self.sync(ROWS, dry_run=True)['created'], self.folder.exists()), (8, False))
        report = self.sync([*ROWS, DANGER], not_held=['core-group-held'])
        self.assertEqual((report['created'], report['in_danger']), (8, ['c0']))
        tasks = work(area().load((self.folder / 'c1.json').read_text()))
        self.assertEqual(tasks & {'core-group', 'first-review-conference'}, {'first-review-conference'})

    def test_a_draft_of_codes(self):
        tables = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'examples', 'files', 'ssd-tables')
        leeds = safeguard.Area.open('leeds', now='2026-11-09T02:00')
        for wanted in True, False:
            report = leeds.sync_folder(tables, self.folder, live_from='2026-11-09', dry_run=True, draft_codes=wanted)
            self.assertEqual('means' in report.get('draft_codes', ''), wanted)

    def test_a_first_load_is_history_but_a_later_child_brings_news(self):
        old = [f'{row},' for row in ROWS[1:]]
        lines = ['record,id,type,at,sexual-abuse', *old, f'c1,a,facts,{day(17)},yes']
        self.sync(lines, ago=1, not_held=['step-done', 'strategy-discussion'])
        self.sync([*lines, f'new,a,facts,{day(17)},yes'])
        for name, is_news in ('c1', False), ('new', True):
            record = area().load((self.folder / f'{name}.json').read_text())
            for twin in record, record.to_typed():
                self.assertEqual('strategy-discussion' in work(twin), is_news, name)

    def test_a_report_is_news_although_every_row_of_the_first_load_has_changed(self):
        lines = ['record,id,type,at,sexual-abuse', *(f'{row},' for row in ROWS[1:])]
        self.sync([*lines, f'k,b,referral-received,{day(40)},'], ago=5, not_held=['step-done', 'strategy-discussion'])
        self.sync([*lines, f'k,b,referral-received,{day(41)},', f'k,a,facts,{day(12)},yes'])
        record = area().load((self.folder / 'k.json').read_text())
        for twin in record, record.to_typed():
            self.assertIn('strategy-discussion', work(twin))

    def test_later_minutes_complete_a_fed_action_however_often_it_was_amended(self):
        fed = area(60).create('meeting', 'R1')
        minutes = area().create('meeting', 'M2')
        minutes.add('opened', at=day(10), body='executive')
        minutes.add('action-reviewed', at=day(10), meeting='R1', action='A1', status='completed')
        for version in range(4):
            fed.sync([{'id': 'a', 'type': 'opened', 'at': day(61), 'body': 'executive'},
                      {'id': 'b', 'type': 'action-agreed', 'at': day(61), 'action': 'A1', 'due': day(30),
                       'what': f'Write leaflet {version}'}])
            copy = area().load(fed.to_json())
            self.assertIn('A1', area().list_due([copy]).to_csv())
            self.assertNotIn('A1', area().list_due([copy, minutes]).to_csv(), version)

    def test_a_held_night_is_released_by_its_code(self):
        self.sync(ROWS)
        report = self.sync(ROWS[:2])
        self.assertTrue(report['held'])
        self.assertEqual(self.sync(ROWS[:2], accept=report['accept'])['held'], [])

    def test_a_held_night_names_a_rejected_row_that_may_report_harm(self):
        self.sync(ROWS)
        report = self.sync([*ROWS[:2], 'record,id,type,at,category,child-died', f'c1,a,facts,{day(1)},sexual-abuse,',
                            f'c2,a,facts,{day(1)},x,yes', f'c3,a,child-seen,{day(1)},x,'])
        self.assertEqual((bool(report['held']), [row['record'] for row in report['urgent']]), (True, ['c1', 'c2']))
        listed = area().list_due(self.folder)
        self.assertEqual({row['record'] for row in listed if row['state'] == 'urgent'}, {'c1', 'c2'})

    def test_a_line_with_no_record_is_for_today_if_it_may_report_harm(self):
        for line, is_urgent in ((f',a,facts,{day(1)},yes', True), (f',a,went-missing,{day(1)},', True),
                                ('She told me that her uncle raped her last weekend.', True),
                                (f',a,facts,{day(1)},no', False), (f',a,child-seen,{day(1)},', False)):
            with self.subTest(line):
                self.sync(['record,id,type,at,sexual-abuse', *(f'{row},' for row in ROWS[1:]), line])
                listed = {(row['record'], row['state']) for row in area().list_due(self.folder)}
                self.assertEqual(bool(listed & {('line 10', 'urgent'), ('line 10', 'danger')}), is_urgent)

    def test_such_a_line_is_listed_after_many_unread_lines(self):
        self.sync(ROWS)
        self.sync(['record,id,type,at,sexual-abuse', *(f'{row},' for row in ROWS[1:]),
                   *(f',{n},child-seen,{day(1)},' for n in range(1000)), f',a,facts,{day(1)},yes'])
        self.assertIn(('line 1010', 'urgent'), {(row['record'], row['state']) for row in area().list_due(self.folder)})

    def test_a_change_of_not_held_names_the_record_whose_urgent_work_it_hides(self):
        lines = ['record,id,type,at,sexual-abuse', *(f'{row},' for row in ROWS[1:]), f'c1,a,facts,{day(10)},yes']
        self.sync(lines, ago=10)
        report = self.sync(lines, not_held=['step-done', 'strategy-discussion'], accept='c1')
        self.assertEqual(report['protection_ended'], ['c1'])

    def test_an_error_still_reports_danger(self):
        with self.assertRaises(safeguard.Error) as caught:
            self.sync([*ROWS, DANGER], live_from=None)
        self.assertEqual(caught.exception.code, 'missing-key')
        self.assertIn('999', str(caught.exception))
        self.assertTrue(caught.exception.danger)

    def test_a_request_or_an_upload_cannot_write_files(self):
        self.file.write_text('\n'.join(ROWS))
        paths = [str(self.file), str(self.folder)]
        request = {'safeguard-request': 1, 'verb': 'sync', 'policy': 'kent', 'now': day(0), 'kind': 'concern',
                   'live-from': day(90), 'export': paths[0]}
        door = area()._door
        self.assertRaises(safeguard.Error, _library.answer, door, json.dumps(request).encode())
        for keys in {}, {'files': paths}:
            self.assertRaises(safeguard.Error, _library.answer_of_files, door, json.dumps({**request, **keys}).encode(),
                              ''.join(paths).encode(), list(map(len, paths)))
        self.assertRaises(safeguard.Error, _library.load_record, door, bytes(self.folder), json.dumps(request).encode())
        self.assertFalse(self.folder.exists())


if __name__ == '__main__':
    unittest.main()
