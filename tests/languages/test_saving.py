# SPDX-License-Identifier: LGPL-2.1-or-later
"""Saving one file from several processes, and from the bindings that keep a record as text.

Usage: test_saving.py ADD-NOTES SAFEGUARD

One writer imitates the locking of version 1.9. To use that version's own command, set SAFEGUARD_1_9 to its path.
"""
import datetime
import fcntl
import json
import os
import pathlib
import resource
import signal
import subprocess
import sys
import tempfile
import time
import unittest

import safeguard

ADD_NOTES, COMMAND = map(os.path.abspath, sys.argv[1:3])
LEEDS = safeguard.Area.open('leeds')
WRITER = """
import pathlib, sys
{imports}
area, path = Area.open('leeds'), pathlib.Path(sys.argv[1])
for i in range(25):
    while True:
        record = area.{load}(path)
        record.add('note', text=f'{{sys.argv[2]}} {{i}}')
        try:
            record.save(path)
            break
        except Error as error:
            if error.code != 'save-conflict':
                raise
"""
PLAIN = WRITER.format(imports='from safeguard import Area, Error', load='load')
INTROSPECTED = WRITER.format(load='load_file', imports="import gi; gi.require_version('Safeguard', '1')\n"
                             'from gi.repository import GLib, Safeguard; Area, Error = Safeguard.Area, GLib.Error')
# It waits inside flock(), and its drafts have other names.
OLD_WRITER = """
import fcntl, json, os, sys
path = sys.argv[1]
for i in range(25):
    while True:
        with open(path, 'r+') as file:
            fcntl.flock(file, fcntl.LOCK_EX)
            if not os.path.samestat(os.fstat(file.fileno()), os.stat(path)):
                continue
            record = json.load(file)
            record['events'].append({'id': f'old-{i}', 'type': 'note', 'at': '2026-12-01', 'text': f'old {i}'})
            with open(os.open(path + '.new', os.O_CREAT | os.O_WRONLY, 0o600), 'w') as draft:
                json.dump(record, draft)
            os.rename(path + '.new', path)
            break
"""
NODE = """
const assert = require('node:assert');
const {Area} = require(process.env.SAFEGUARD_NODE), path = process.argv[1];
Area.open('leeds', {now: new Date()}).then(area => {
  const load = () => area.loadFile(path);
  const isConflict = error => error.code === 'save-conflict';
  const mine = load(), theirs = load();
  mine.setExtra('x-team', 'north');
  mine.save(path);
  assert.throws(() => theirs.save(path), isConflict);
  mine.setExtra('x-team', 'south');
  mine.add('note', {text: 'Zed was late.'});
  mine.save(path);
  const stale = load();
  mine.erase('e1', 'Wrong child');
  mine.setExtra('x-team', 'east');
  require('node:fs').copyFileSync(path, `${path}.unsaved`);
  assert.throws(() => mine.save(path), {code: 'copies-remain'});
  mine.setExtra('x-team', 'south');
  mine.save(path);
  stale.add('note', {text: 'The baby is not breathing'});
  assert.throws(() => stale.save(path), error => isConflict(error) && error.danger.says.includes('999'));
  assert.throws(() => area.create('concern').save(path), isConflict);
  assert.throws(() => mine.save(7), {code: 'wrong-type'});
  assert.throws(() => mine.save(`${path}\\0`), {code: 'contains-nul'});
  assert.throws(() => area.loadFile(7), {code: 'wrong-type'});
  assert.throws(() => area.loadFile(`${path}.missing`), {code: 'file-unreadable'});
  area.create('fund', 'f-1').save(`${path}é`);
});
"""


class SavingTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.path = pathlib.Path(folder.name, 'c-1.json')
        LEEDS.create('concern', 'c-1').save(self.path)

    def notes(self):
        return [event['text'] for event in json.loads(self.path.read_text())['events']]

    def assert_conflict(self, record):
        before = self.path.read_bytes()
        with self.assertRaises(safeguard.Error) as caught:
            record.save(self.path)
        self.assertEqual((caught.exception.code, self.path.read_bytes()), ('save-conflict', before))
        return caught.exception

    def test_five_writers_keep_every_note(self):
        second = INTROSPECTED if 'GI_TYPELIB_PATH' in os.environ else PLAIN
        loop, old = 'for i in $(seq 0 24); do "$0" add "$1" note "text=$2 $i"; done', os.environ.get('SAFEGUARD_1_9')
        commands = {
            'c': [ADD_NOTES, self.path, 'c', '25'],
            'gi': [sys.executable, '-c', second, self.path, 'gi'],
            'plain': [sys.executable, '-c', PLAIN, self.path, 'plain'],
            'command': ['sh', '-ec', loop, COMMAND, self.path, 'command'],
            'old': ['sh', '-ec', loop, old, self.path, 'old'] if old else [sys.executable, '-c', OLD_WRITER, self.path]}
        # The lock holds each writer at its first save, so the quickest cannot finish before the others start.
        with open(self.path, 'rb') as file:
            fcntl.flock(file, fcntl.LOCK_EX)
            writers = [subprocess.Popen(command, stdout=subprocess.DEVNULL) for command in commands.values()]
            time.sleep(1)
            self.assertEqual(self.notes(), [])
        self.assertEqual([writer.wait() for writer in writers], [0] * 5)
        self.assertCountEqual(self.notes(), [f'{name} {i}' for name in commands for i in range(25)])
        self.assertEqual(self.path.stat().st_mode & 0o777, 0o600)

    def test_a_killed_writer_leaves_a_whole_file_and_no_lock(self):
        for attempt in range(8):
            with subprocess.Popen([ADD_NOTES, self.path, f'w{attempt}', '1000'], stdout=subprocess.PIPE) as writer:
                writer.stdout.readline()
                time.sleep(attempt / 2000)
                writer.kill()
                saved = ['0', *writer.stdout.read().decode().split()]
            self.assertLessEqual({f'w{attempt} {i}' for i in saved}, set(self.notes()))
        LEEDS.load(self.path).save(self.path)
        self.assertEqual(os.listdir(self.path.parent), [self.path.name])

    def test_a_writer_that_dies_half_way_through_the_file(self):
        def limit():
            resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
            resource.setrlimit(resource.RLIMIT_FSIZE, (100, 100))

        before = self.path.read_bytes()
        done = subprocess.run([ADD_NOTES, self.path, 'c', '1'], preexec_fn=limit, capture_output=True, check=False)
        self.assertEqual((done.returncode, self.path.read_bytes()), (-signal.SIGXFSZ, before))

    def test_an_erasure_and_a_stale_copy(self):
        record = LEEDS.load(self.path)
        record.add('note', text='Zed was late. ' * 200)
        record.save(str(self.path))
        stale, record = LEEDS.load(self.path), LEEDS.load(self.path)
        record.erase('e1', 'Wrong child')
        record.save(self.path)
        self.assertNotIn('Zed', self.path.read_text())
        self.assertIsNone(self.assert_conflict(stale).danger)
        stale.add('note', text='The baby is not breathing')
        self.assertIn('999', self.assert_conflict(stale).danger['says'])

    def test_a_save_that_reports_copies_is_a_save(self):
        record = LEEDS.load(self.path)
        record.add('note', text='Zed was late.')
        record.save(self.path)
        copy = self.path.with_name('c-1.json.unsaved')
        copy.write_bytes(self.path.read_bytes())
        record.erase('e1', 'Wrong child')
        record.set_extra('x-team', 'north')
        with self.assertRaises(safeguard.Error) as caught:
            record.save(self.path)
        self.assertEqual(caught.exception.code, 'copies-remain')
        self.assertEqual(['Zed' in path.read_text() for path in (self.path, copy)], [False, True])
        record.set_extra('x-team', 'south')
        record.save(self.path)

    def test_extras(self):
        mine, theirs = LEEDS.load(self.path), LEEDS.load(self.path)
        for value in ({'n': 1.0, 'events': [10 ** 30]}, 'north', None, 'south'):
            theirs.set_extra('x-other', 1)
            theirs.set_extra('x-team', value)
            theirs.save(self.path)
            self.assert_conflict(mine)
        mine.set_extra('x-team', 'east')
        self.assert_conflict(mine)

    def test_a_fixed_time(self):
        for now in ('2026-12-21', '21/12/2026 14:30', datetime.date(2026, 7, 1), datetime.datetime.now()):
            safeguard.Area.open('leeds', now=now).load(self.path).save(self.path)
        self.assertEqual(self.notes(), [])

    def test_wrong_paths(self):
        for path, code in ((None, 'wrong-type'), ('a\0b', 'file-unwritable'), (self.path.parent, 'file-unwritable')):
            with self.assertRaises(safeguard.Error) as caught:
                LEEDS.create('fund').save(path)
            self.assertEqual(caught.exception.code, code)

    @unittest.skipUnless('SAFEGUARD_NODE' in os.environ, 'the Node.js package was not built')
    def test_node(self):
        record = LEEDS.load(self.path)
        record.set_extra('x-nested', {'n': 1.0, 'events': []})
        record.save(self.path)
        subprocess.run([os.environ['NODE'], '-e', NODE, self.path], check=True)
        self.assertNotIn('Zed', self.path.read_text())
        self.assertEqual(LEEDS.load(self.path).find_extra('x-team'), 'south')
        self.assertEqual(pathlib.Path(f'{self.path}é').stat().st_mode & 0o777, 0o600)


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1])
