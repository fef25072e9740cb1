# SPDX-License-Identifier: LGPL-2.1-or-later
"""The five subject handles, and the calls for a folder of fed records, through PyGObject."""
import concurrent.futures
import datetime
import gc
import itertools
import json
import pathlib
import random
import tempfile
import unittest

from gi.repository import Gio, GLib
from recording import Safeguard

NOW = '2026-11-09T08:00'
AREA = Safeguard.Area.open('leeds', now=NOW)
DANGER = {'type': 'facts', 'immediate-danger': True}
# By class: the kind of record, and some events.
SUBJECTS = {
    'Thresholds': ('concern', [{'type': 'facts', 'at': '2026-11-02', 'neglect': True}]),
    'Governance': ('meeting', [{'type': 'opened', 'at': '2026-11-02', 'body': 'executive'},
                               {'type': 'attended', 'person': 'p1', 'agency': 'police'}]),
    'Reviews': ('incident', [{'type': 'authority-aware', 'at': '2026-11-02'},
                             {'type': 'facts', 'at': '2026-11-02', 'child-died': True, 'in-area': True,
                              'abuse-or-neglect-known-or-suspected': True}]),
    'Escalation': ('dispute', [{'type': 'raised', 'at': '2026-11-02', 'by': 'school',
                                'parties': ['school', 'local-authority']}]),
    'Funding': ('fund', [{'type': 'received', 'at': '2026-11-02', 'from': 'police', 'pounds': 13800}]),
}


def wait_for(start, finish):
    """Runs an asynchronous call, which `start` begins with the callback that it is given."""
    loop, results = GLib.MainLoop(), []
    start(lambda _source, result: (results.append(result), loop.quit()))
    loop.run()
    return finish(results[0])


class HandleTest(unittest.TestCase):
    def catch(self, call, *arguments, **named):
        with self.assertRaises((GLib.Error, TypeError, ValueError)) as caught:
            call(*arguments, **named)
        return caught.exception

    def test_the_answer_is_a_records(self):
        for name, (kind, events) in SUBJECTS.items():
            record = AREA.create(kind, kind)
            for event in events:
                record.add(event['type'], {key: value for key, value in event.items() if key != 'type'})
            handle = getattr(Safeguard, name).new(AREA)
            self.assertIs(handle.area, AREA)
            self.assertEqual(handle.ask(events).to_json(), record.evaluate().to_json(), name)
            self.assertEqual(handle.start(events, kind).evaluate().to_json(), record.evaluate().to_json(), name)

    def test_the_notification_is_due_in_five_working_days(self):
        clock = Safeguard.Reviews(AREA).ask(SUBJECTS['Reviews'][1]).get_notification()
        self.assertEqual((clock.id, clock.due_text), ('notify-panel', '2026-11-09'))
        self.assertIsNone(Safeguard.Thresholds(AREA).ask(DANGER).notification)

    def test_a_handle_keeps_its_area_until_it_is_freed(self):
        area = Safeguard.Area.open('kent')
        handle, weak = Safeguard.Funding(area), area.weak_ref()
        del area
        gc.collect()
        self.assertEqual(handle.area.id, 'kent')
        del handle
        gc.collect()
        self.assertIsNone(weak())

    def test_threads_share_a_handle(self):
        handle = Safeguard.Reviews(AREA)
        with concurrent.futures.ThreadPoolExecutor(4) as pool:
            answers = set(pool.map(lambda _: handle.ask(SUBJECTS['Reviews'][1]).to_json(), range(20)))
        self.assertEqual(len(answers), 1)

    def test_a_policys_handle_has_no_area(self):
        old = AREA.find_policy().thresholds
        self.assertIsNone(old.area)
        for error in (self.catch(old.ask, DANGER), self.catch(old.start, DANGER),
                      self.catch(old.find_level, ['immediate-danger'])):
            self.assertEqual((error.code, bool(error.danger)), ('other-policy', True))
        self.assertEqual(Safeguard.Thresholds(AREA).assess_facts(['neglect'], None).to_json(),
                         old.assess_facts(['neglect'], None).to_json())

    def test_the_level_alone_is_a_records(self):
        def describe(level):
            return level.danger, level.duty and level.duty.id, level.level and level.level.number

        handle, chance = Safeguard.Thresholds(AREA), random.Random(1)
        facts = ['neglect', 'abuse', 'domestic-abuse', 'self-harm', 'goes-missing', 'immediate-danger',
                 'significant-harm', 'significant-welfare-concern', 'unexplained-injury']
        for age in range(18):
            present = chance.sample(facts, 2)
            asked = handle.ask({'type': 'facts', 'age': age, **dict.fromkeys(present, True)})
            self.assertEqual(describe(handle.find_level(present, age=age)), describe(asked.concern), present)
        error = self.catch(handle.find_level, ['immediate-danger'], age=99)
        self.assertEqual((error.path, bool(error.danger)), ('age', True))


class FolderTest(unittest.TestCase):
    def setUp(self):
        root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.rows, self.folder = root / 'rows.csv', root / 'cases'
        self.rows.write_text('record,id,type,at,x-team\n' + ''.join(
            f'c-{n},r{n},referral-received,2026-08-03,North\n' for n in range(12)))

    def test_sync_and_list_by_team(self):
        report = AREA.sync_folder(self.rows, self.folder, live_from='2026-08-01')
        self.assertEqual((report['created'], list(report['in_danger']), report['accept']), (12, [], None))
        inputs = [Safeguard.Input.new_for_path(str(self.folder))]
        for due in (Safeguard.DueList.read_by_team(inputs, NOW, None, None),
                    wait_for(lambda done: Safeguard.DueList.read_by_team_async(inputs, NOW, callback=done),
                             Safeguard.DueList.read_by_team_finish)):
            self.assertEqual([(team['team'], len(team['children'])) for team in due.get_teams()], [('North', 12)])
        self.assertIsNone(AREA.list_due(self.folder).teams)

    def test_a_cancelled_sync_writes_nothing(self):
        stop = Gio.Cancellable()
        stop.cancel()
        with self.assertRaises(GLib.Error) as caught:
            wait_for(lambda done: AREA.sync_folder_async(self.rows, self.folder, {'live-from': '2026-08-01'}, stop,
                                                         callback=done), AREA.sync_folder_finish)
        self.assertTrue(caught.exception.matches(Gio.io_error_quark(), Gio.IOErrorEnum.CANCELLED))
        self.assertFalse(self.folder.exists())

    def test_the_rows_are_grouped_by_team(self):
        self.rows.write_text('record,id,type,at,x-team\n' + ''.join(
            f'c-{n},r{n},referral-received,2026-08-0{n + 3},{team}\n' for n, team in enumerate('BABA')))
        AREA.sync_folder(self.rows, self.folder, live_from='2026-08-01')
        due = AREA.list_due(self.folder, by='team')
        self.assertEqual([record for record, _ in itertools.groupby(row.record for row in due.rows)],
                         ['c-1', 'c-3', 'c-0', 'c-2'])
        self.assertEqual([row.checklist_id for row in due.rows],
                         [task['checklist_id'] for team in due.teams for child in team['children']
                          for task in child['tasks']])

    def test_a_cancelled_sync_changes_no_record_and_leaves_lists_out_of_date(self):
        def read_records():
            return {path: path.read_bytes() for path in self.folder.iterdir() if path.is_file()}

        AREA.sync_folder(self.rows, self.folder, live_from='2026-08-01')
        before, stop = read_records(), Gio.Cancellable()
        self.assertEqual((len(before), AREA.list_due(self.folder).incomplete), (12, False))
        self.rows.write_text(self.rows.read_text() + 'c-1,d1,went-missing,2026-11-08,North\n')
        stop.cancel()
        with self.assertRaises(GLib.Error):
            AREA.sync_folder(self.rows, self.folder, None, stop)
        self.assertEqual((read_records(), AREA.list_due(self.folder).incomplete), (before, True))
        AREA.sync_folder(self.rows, self.folder)
        self.assertFalse(AREA.list_due(self.folder).incomplete)

    def test_a_request_that_is_cancelled_while_it_writes_gives_its_report(self):
        def cancel_when_writing(done, total):
            if done * 2 > total:
                stop.cancel()

        door = Safeguard.Door(Safeguard.Catalogue.new(None))
        request = json.dumps({'safeguard-request': 1, 'verb': 'sync', 'policy': 'leeds', 'now': NOW,
                              'live-from': '2026-08-01'})
        calls = {'now': lambda inputs: door.ask(request, inputs, stop, cancel_when_writing),
                 'later': lambda inputs: wait_for(
                     lambda done: door.ask_async(request, inputs, stop, cancel_when_writing, done), door.ask_finish)}
        for name, call in calls.items():
            stop = Gio.Cancellable()
            response = call([self.rows, self.folder.with_name(name)])
            self.assertEqual((stop.is_cancelled(), json.loads(response.to_json())['created']), (True, 12), name)

    def test_a_long_list_is_still_checked_for_its_order(self):
        days = [str(datetime.date(2025, 1, 1) + datetime.timedelta(n // 2)) for n in range(600)]
        events = [{'type': 'referral-received', 'at': '2024-12-02'},
                  *({'type': 'child-seen', 'at': day, 'alone': n % 2 == 0} for n, day in enumerate(days))]
        last = [{**DANGER, 'at': '2026-11-06'}, {**DANGER, 'at': '2026-11-06', 'immediate-danger': False}]
        handle = Safeguard.Thresholds(AREA)
        self.assertTrue(handle.ask(events + last[::-1]).summary.danger)
        with self.assertRaises(GLib.Error) as caught:
            handle.ask(events + last)
        self.assertEqual((caught.exception.path, bool(caught.exception.danger)), ('events', True))

    def test_a_typed_copy_accepts_events(self):
        fed = AREA.create('concern')
        fed.sync([{'id': 'r1', 'type': 'referral-received', 'at': '2026-08-03'}], live_from='2026-08-01')
        typed = fed.to_typed()
        typed.add('referral-decided', at='2026-08-04')
        self.assertEqual([event.event_type for event in typed.current_events],
                         ['referral-received', 'referral-decided'])


if __name__ == '__main__':
    unittest.main()
