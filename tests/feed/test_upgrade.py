# SPDX-License-Identifier: LGPL-2.1-or-later
"""Records and folders that earlier versions fed open whole, and their next sync gives them the present rules."""
import json
import pathlib
import tempfile
import unittest

import safeguard
from feeding import PLAN, Feed, accepted, area

LINES = pathlib.Path(__file__).with_name('fed-by-1.15.jsonl').read_text().splitlines()
STORED = {one['name']: one for one in map(json.loads, LINES)}


def open_stored(name):
    feed = Feed()
    feed.record = area().load(STORED[name]['record'])
    return feed


def upgrade(name):
    return open_stored(name).send(STORED[name]['rows'])


class Upgrade(unittest.TestCase):
    def test_each_opens_whole(self):
        for name, one in STORED.items():
            self.assertEqual(json.loads(open_stored(name).record.to_json()), one['record'])

    def test_the_first_sync_only_appends_and_the_second_stores_nothing(self):
        for name, one in STORED.items():
            with self.subTest(name):
                feed, old = upgrade(name), one['record']['events']
                events = json.loads(feed.record.to_json())['events']
                self.assertGreater(len(events), len(old))
                self.assertEqual(events[:len(old)], old)
                self.assertEqual(feed.send(one['rows']).record.revision, len(events))

    def test_it_restores_the_work_that_an_order_or_a_column_lost(self):
        for name in 'contact closed on its date', 'new column':
            self.assertIn('assessment', upgrade(name).work - open_stored(name).work)
        self.assertEqual(upgrade('new column').work, Feed(accepted(20)).work | {'correct-row'})

    def test_it_drops_the_harm_that_a_no_was_taken_for(self):
        self.assertIn('decide-on-harm', open_stored('database no').work)
        self.assertEqual(upgrade('database no').work, Feed(PLAN).work | {'correct-row'})

    def test_a_sign_that_was_given_and_then_blanked_is_not_taken_for_an_old_guess(self):
        feed = Feed(PLAN, '4 facts signs-of-harm age=old', ago=3)
        for ago in 2, 1, 0:
            self.assertIn('decide-on-harm', feed.send(PLAN, '5 facts young-carer age=old', ago=ago).work)

    def test_it_names_what_history_ends(self):
        self.assertEqual(upgrade('old closure').having('history-ended-protection'), {'r4'})

    def test_missing_rows_stay(self):
        self.assertEqual(len(upgrade('deleted and missing').having('to-decide')), 7)


class Folders(unittest.TestCase):
    """Each has its last export, and the work that 1.16 listed on that morning."""

    def list_work(self, folder):
        due = safeguard.Area.open('leeds', now='2026-11-10T08:00').list_due(folder)
        self.assertFalse(due.out_of_date or due.incomplete)
        return sorted([row['record'], str(row['checklist_id']), row['state'], str(row['due'])] for row in due)

    def test_each_opens_whole_and_its_first_night_raises_no_flood(self):
        lines = pathlib.Path(__file__).with_name('folders-fed-by-1.16.jsonl').read_text().splitlines()
        for stored in map(json.loads, lines):
            with self.subTest(stored['export']):
                top = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
                for name, text in stored['files'].items():
                    (top / name).parent.mkdir(parents=True, exist_ok=True)
                    (top / name).write_text(text)
                self.assertEqual(self.list_work(top / 'cases'), stored['work'])
                report = safeguard.Area.open('leeds', now='2026-11-10T06:00').sync_folder(
                    top / stored['export'], top / 'cases', kind='concern')
                self.assertEqual([report[name] for name in ('held', 'problems', 'remade', 'created', 'retracted')],
                                 [[], [], [], 0, 0])
                self.assertEqual(self.list_work(top / 'cases'), stored['work'])


if __name__ == '__main__':
    unittest.main()
