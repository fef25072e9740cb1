# SPDX-License-Identifier: LGPL-2.1-or-later
"""A record's life in examples/tracker."""
import importlib
import json
import re
import sqlite3
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from safeguard import Area

FOLDER = Path(__file__).resolve().parents[2] / 'examples' / 'tracker'
sys.path.insert(0, str(FOLDER))
tracker = importlib.import_module('tracker')
NOW = '2026-12-22T02:00'
LEEDS = Area.open('leeds', now=NOW)
INCIDENT = [{'type': 'authority-aware', 'at': '2026-12-21'},
            {'type': 'facts', 'at': '2026-12-21', 'child-seriously-harmed': 'yes', 'in-area': 'yes',
             'abuse-or-neglect-known-or-suspected': 'yes'}]


class TwoWritersTest(unittest.TestCase):
    """One writer changes the worker, which adds no event, while another has the record loaded."""

    def check(self, db, save):
        def read():
            return db.execute('SELECT text FROM records').fetchone()[0]

        text = LEEDS.create('concern', 'c-1').to_json()
        db.execute('INSERT INTO records VALUES (?, ?, ?)', ('c-1', text, 0))
        db.commit()
        first, second = LEEDS.load(text), LEEDS.load(text)
        first.set_extra('x-worker', 'w-2')
        # Another program may lay the text out differently.
        db.execute('UPDATE records SET text = ?', (json.dumps(json.loads(first.to_json()), indent=1),))
        db.commit()
        self.assertFalse(save(second, text))
        self.assertTrue(save(LEEDS.load(read()), read()))
        self.assertEqual((LEEDS.load(read()).find_extra('x-worker'), LEEDS.load(read()).revision), ('w-2', 1))

    def setUp(self):
        self.db = sqlite3.connect(':memory:')
        self.addCleanup(self.db.close)
        self.db.execute('CREATE TABLE records (id TEXT PRIMARY KEY, text TEXT, revision INTEGER)')

    def test_the_guide(self):
        guide = (FOLDER.parents[1] / 'doc' / 'tracker.md').read_text(encoding='utf-8')
        names = {'db': self.db}
        exec(re.search(r'^def save\(.*?\n\n', guide, re.S | re.M)[0], names)
        self.check(self.db, lambda record, loaded: record.add('child-seen') and names['save'](record, loaded))

    def test_the_example(self):
        form = {'_action': 'add', '_target': 'child-seen', '_revision': 0}
        self.check(self.db, lambda record, loaded: tracker.save(self.db, record, loaded, form))


class JobsTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.path, self.file = Path(folder.name, 'tracker.db'), Path(folder.name, 'input.json')
        self.db = tracker.connect(self.path)
        self.addCleanup(self.db.close)

    def run_job(self, *arguments, now=NOW, status=0):
        done = subprocess.run([sys.executable, '-B', FOLDER / 'jobs.py', 'leeds', self.path, '--now', now, *arguments],
                              capture_output=True, encoding='utf-8', check=False)
        self.assertEqual(done.returncode, status, done.stderr)
        return done

    def job(self, *arguments, **options):
        return self.run_job(*arguments, **options).stdout

    def bring_in(self, kind, events):
        self.file.write_text(json.dumps(events))
        self.job('import', kind, 'r-1', self.file)

    def test_a_linked_record_shows_what_a_person_must_decide(self):
        def press(action, value, revision):
            form = {'_action': action, '_source': 'school', '_value': value, '_revision': revision}
            status = tracker.respond(LEEDS, self.db, {'id': 'ours'}, form)[0]
            page = tracker.respond(LEEDS, self.db, {'id': 'ours'}, {})[2]
            return status, page.count('value="accept"'), page.count('value="dismiss"')

        ours, school = LEEDS.create('concern', 'ours'), LEEDS.create('concern', 'school')
        ours.add('facts', at='2026-12-21', record_keeper='social-worker', immediate_danger=True, overdose=True)
        school.add('immediate-danger-ended')
        school.add('seen-at-hospital')
        for record in ours, school:
            tracker.insert(self.db, record)
        self.assertEqual(press('link', 'cousin', 1), (422, 0, 0))
        self.assertEqual(press('link', 'same-child', 0), (409, 0, 0))
        self.assertEqual(press('link', 'same-child', 1), (303, 2, 2))
        self.assertEqual(press('dismiss', next(tracker.links.list_questions(self.db, ours)).key, 1), (303, 1, 1))
        self.assertEqual(press('accept', 'e2', 1), (303, 0, 0))

    def test_a_record_is_skipped_until_it_or_the_rules_change(self):
        self.bring_in('incident', INCIDENT)
        self.assertIn('r-1: ', self.job('nightly'))
        self.assertEqual(self.job('nightly', now='2026-12-29T02:00'), 'Records checked: 0\n')
        with self.db:
            self.db.execute("UPDATE briefs SET rules = 'older'")
        # The review's date assumes that the notification is sent today.
        self.assertRegex(self.job('nightly', now='2026-12-29T03:00'), '^r-1: Suggested date .*\nRecords checked: 1$')
        self.assertIn('r-1: Overdue: ', self.job('nightly', now='2026-12-31T02:00'))
        tracker.respond(LEEDS, self.db, {'id': 'r-1'},
                        {'_action': 'add', '_target': 'notification-sent', '_revision': '2'})
        self.assertIn('r-1: Done: ', self.job('nightly', now='2026-12-31T03:00'))

    def test_danger_is_reported_every_night_despite_an_unreadable_record(self):
        self.bring_in('concern', [{'type': 'facts', 'at': '2026-12-21', 'immediate-danger': 'yes'}])
        with self.db:
            self.db.execute("INSERT INTO records VALUES ('a', '{', 0)")
        for now in (NOW, '2026-12-22T03:00'):
            self.assertIn('999', self.job('nightly', now=now, status=1))

    def test_danger_in_a_rejected_file_comes_first(self):
        event = b'{"type": "facts", "at": "2026-12-21", "immediate-danger": "ANSWER"'
        importing = ('import', 'concern', 'r-1')
        cases = [(importing, b'[' + event + b'},'),
                 (importing, b'[' + event + b'},]'),
                 (importing, b'[' + event + b', "note": "\xa35"}]'),
                 (importing, b'[' + event + b', "immediate-danger": "no"}]'),
                 (importing, b'[' + event + b', "unknown-field": 1}]'),
                 (importing, b'[' * 5000 + event),
                 (importing, event + b'}'),
                 (('transfer', 'kent'), b'{"events": [' + event),
                 (('transfer', 'no-such-council'), b'{"events": [' + event + b'}]}')]
        for number, (arguments, data) in enumerate(cases):
            for answer in (b'yes', b'no'):
                with self.subTest(number=number, answer=answer):
                    self.file.write_bytes(data.replace(b'ANSWER', answer))
                    *before, problem = self.run_job(*arguments, self.file, status=1).stderr.splitlines()
                    self.assertEqual(['999' in line for line in before], [True] if answer == b'yes' else [], problem)
        self.assertEqual(self.db.execute('SELECT * FROM records').fetchall(), [])

    def test_a_note_in_broken_json_is_searched(self):
        notes = [('baby not breathing', True),
                 ('Visit at 10:30, with a colleague. ' + 'We sat in the kitchen. ' * 9 + 'Baby not breathing.', True),
                 ('The baby isn\u2019t breathing', True),
                 ('The visit went well, and the baby is breathing normally.', False)]
        for note, is_danger in notes:
            for cut in (1, 3):
                with self.subTest(note=note, cut=cut):
                    self.file.write_text(json.dumps([{'type': 'note', 'text': note}])[:-cut])
                    done = self.run_job('import', 'concern', 'r-1', self.file, status=1)
                    self.assertEqual('999' in done.stderr, is_danger)

    def test_danger_is_shown_if_the_database_cannot_be_opened(self):
        self.file.write_text(json.dumps([{'type': 'facts', 'at': '2026-12-21', 'immediate-danger': 'yes'}]))
        self.path = self.path.parent / 'missing' / 'tracker.db'
        self.assertIn('999', self.job('import', 'concern', 'r-1', self.file, status=1).splitlines()[0])

    def test_erased_text_leaves_the_database_file(self):
        action = {'type': 'action-agreed', 'at': '2026-12-21', 'action': 'A1', 'what': 'Marker'}
        self.bring_in('incident', [*INCIDENT, action])
        self.assertIn('Marker', self.job('nightly'))
        tracker.respond(LEEDS, self.db, {'id': 'r-1'},
                        {'_action': 'erase', '_target': 'e3', '_reason': 'Wrong child', '_revision': '3'})
        self.assertNotIn(b'Marker', self.path.read_bytes())
        self.assertIn('Wrong child', tracker.respond(LEEDS, self.db, {'id': 'r-1'}, {})[2])

    def test_a_transferred_concern_keeps_its_due_date(self):
        record = Area.open('kent', now=NOW).import_record(
            'concern', [{'type': 'imported', 'stage': 'assessment', 'at': '2026-12-01'}], 'c-1')
        due, = (item.due for item in record.evaluate().checklist if item.id == 'assessment@e1')
        self.file.write_text(record.to_json())
        self.job('transfer', 'kent', self.file)
        self.job('transfer', 'kent', self.file, status=1)
        self.assertIn(due.isoformat(), tracker.respond(LEEDS, self.db, {'id': 'c-1'}, {})[2])


if __name__ == '__main__':
    unittest.main()
