# SPDX-License-Identifier: LGPL-2.1-or-later
"""The tracker guide's programs, the command and HTTP must list a folder's rows in the same order."""
import csv
import io
import json
import os
import subprocess
import sys
import unittest
from datetime import datetime

from server import Server
from support import FolderTest, action, late_concern, late_incident, make, meeting, run, stalled_risk
from test_pages import CLOCK, read_page, write_files
from test_pages import run as run_page

NOW = '2026-12-08T10:00'
GJS = ("sed -e \"s|^import .*|import Safeguard from 'gi://Safeguard?version=1';|\" -e 's/await Area/Safeguard.Area/' "
       '-e s/console.log/print/ due.mjs > gjs.mjs && "$GJS" -m gjs.mjs')
PROGRAMS = {
    'import safeguard': f'"{sys.executable}" due.py',
    'PyGObject': f'"{sys.executable}" due_gi.py',
    'GJS': GJS,
    'Node.js': 'mkdir node_modules && ln -s "$SAFEGUARD_NODE" node_modules/libsafeguard && "$NODE" due.mjs'}


@unittest.skipUnless(CLOCK, 'faketime is not installed')
class EveryLanguage(FolderTest):
    def test_they_agree(self):
        records = [make('concern', 'D1', ('facts', {'immediate-danger': 'yes'})), late_concern(), late_incident(),
                   meeting('M1', action('A1'), action('A2', due='2026-12-08')), stalled_risk()]
        texts = [*(record.to_json() for record in records), late_concern('C2').to_json()[:-9]]
        top = self.write({**{f'records/{n}/{n}.json': text for n, text in enumerate(texts)},
                          'records/logo.png': b'\x89PNG\r\n'})
        write_files(read_page('tracker.md'), top)
        built = run_page('cc due.c -o due $(pkg-config --cflags --libs safeguard-1)', top)
        self.assertEqual(built.returncode, 0, built.stderr)

        def output_of(command):
            done = run_page(command, top, LD_PRELOAD=str(CLOCK), FAKETIME=f'@{datetime.fromisoformat(NOW)}',
                            TZ='Europe/London', NO_FAKE_STAT='1', DONT_FAKE_MONOTONIC='1')
            self.assertEqual(done.returncode, 0, done.stderr)
            return done.stdout.splitlines()

        expected = output_of('./due')
        self.assertEqual(expected[-1], 'More may be due.')
        for language, command in PROGRAMS.items():
            with self.subTest(language):
                self.assertEqual(output_of(command), expected)

        done = subprocess.run([os.environ['SAFEGUARD'], 'show', 'records', '--at', NOW, '--csv'], cwd=top,
                              capture_output=True, text=True, check=False)
        rows = list(csv.reader(io.StringIO(done.stdout)))[1:]
        self.assertEqual(([f'{row[1]}: {row[3]}' for row in rows], done.returncode), (expected[1:-1], 1))
        self.assertLessEqual({'danger', 'unreadable', 'overdue', 'today', 'due', 'no-date', 'check'},
                             {row[0] for row in rows})
        self.assertTrue(json.loads(run('show', top / 'records', '--at', NOW, '--json').stdout)['incomplete'])

        with Server() as server:
            answer = server.ask('/v1/due/rows', {'now': NOW, 'records': texts}).json
        self.assertEqual([(row['record'], row['checklist_id'] or '') for row in answer['rows']],
                         [(row[1], row[10]) for row in rows])
        self.assertTrue(answer['incomplete'])

    def test_a_held_night_is_out_of_date(self):
        whole = 'record,id,type,at,immediate-danger\nc1,1,referral-received,2026-12-01,\n'
        top = self.write({'whole.csv': whole, 'cut.csv': whole + 'c1,2,facts,2026-12-07,yes\nc1,3,chi'})
        for name, status in ('whole.csv', 0), ('cut.csv', 1):
            done = run('sync', top / name, top / 'records', '--area', 'leeds', '--kind', 'concern', '--live-from',
                       '2026-04-01')
            self.assertEqual(done.returncode, status, done.stderr)
        write_files(read_page('tracker.md'), top)
        rows = list(csv.reader(io.StringIO(run('show', top / 'records', '--csv').stdout)))[1:]
        expected = [f'{row[1]}: {row[3]}' for row in rows if row[0] in ('danger', 'unreadable')]
        self.assertEqual(len(expected), 3)
        for language, command in PROGRAMS.items():
            with self.subTest(language):
                lines = run_page(command, top).stdout.splitlines()
                self.assertLessEqual({*expected, 'More may be due.'}, set(lines))

    def test_an_agencys_list(self):
        """The rapid review and an action for all partners do not name the police, but are theirs too."""
        records = [late_incident(), meeting('M1', action('A1', owner='All partners'), action('A2', owner='health'))]
        texts = [record.to_json() for record in records]
        top = self.write({f'records/{n}.json': text for n, text in enumerate(texts)})
        write_files(read_page('tracker.md'), top)
        for name, old, new in (('due.py', "'records'", "'records', owner='police'"),
                               ('due_gi.py', "'records'", "'records', owner='police'"),
                               ('due.mjs', "'records'", "'records', {owner: 'police'}")):
            text = (top / name).read_text().replace(old, f'{new[:-1]}, at: "{NOW}"}}' if name == 'due.mjs'
                                                    else f'{new}, at="{NOW}"')
            (top / name).write_text(text)

        done = run('show', top / 'records', '--at', NOW, '--owner', 'police', '--csv')
        rows = list(csv.reader(io.StringIO(done.stdout)))[1:]
        ids = [row[10] for row in rows]
        self.assertLessEqual({'rapid-review-sent', 'action-completed/A1'}, set(ids))
        self.assertNotIn('action-completed/A2', ids)
        for language, command in PROGRAMS.items():
            with self.subTest(language):
                done = run_page(command, top)
                self.assertCountEqual(done.stdout.splitlines()[1:], [f'{row[1]}: {row[3]}' for row in rows],
                                      done.stderr)

        with Server() as server:
            body = {'now': NOW, 'records': texts, 'owner': 'police'}
            self.assertEqual([row['checklist_id'] or '' for row in server.ask('/v1/due/rows', body).json['rows']], ids)
            self.assertTrue(server.ask('/v1/due', body).json['other_owners']['matched'])
            sheet = csv.DictReader(io.StringIO(server.ask('/v1/due/csv', body).data.decode('utf-8-sig')))
            self.assertEqual([row['checklist_id'] for row in sheet], ids)


if __name__ == '__main__':
    unittest.main()
