# SPDX-License-Identifier: LGPL-2.1-or-later
"""mypy and TypeScript catch mistakes in add(), and accept an overlay's events and untyped values."""
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

import safeguard

BINDINGS = pathlib.Path(__file__).resolve().parents[2] / 'bindings'
# The kind of record, the event, correct fields, and a mistake to add to them.
CASES = [
    ('concern', 'facts', {'neglect': 'Yes', 'abuse': 0}, {'neglect': 'maybe'}),
    ('concern', 'facts', {'immediate_danger': True}, {'imediate_danger': True}),
    ('concern', 'facts', {'age': '7', 'abuse': None}, {'age': 'seven'}),
    ('concern', 'note', {'text': 'Seen. ' * 1200, 'x-ours': 1}, {'words': 'Seen'}),
    ('concern', 'referral-details', {'consent': 'not-asked'}, {'consent': 'granted'}),
    ('incident', 'authority-aware', {'at': '2026-11-02', 'recorded_by': 'u1'}, {'at': 5}),
    ('dispute', 'raised', {'by': 'school', 'parties': ['school', 'police']}, {'by': ['school', 'police']}),
    ('meeting', 'opened', {'body': 'executive'}, {'group': 'executive'}),
    ('fund', 'spent', {'heading': 'training', 'pence': 1250}, {'pence': 12.5}),
    ('audit', 'opened', {'under': 'section-11'}, {'title': 'Ours'}),
    ('risk', 'raised', {'what': 'Vacancies', 'likelihood': 2, 'impact': 2}, {'impact': True}),
    ('partnership', 'appointed', {'post': 'police-lead', 'person': 'p1'}, {'untill': '2027-01-01'}),
    ('process', 'opened', {'process': 'allegation'}, {'proces': 'allegation'}),
]
OVERLAYS = [('our-panel-met', {'room': 3}), ('facts', {'our_fact': 'high'}), ('escalated', {'to': 'our-stage'}),
            ('vote', {'decision': 'ours', 'education': 'yes'})]
RIGHT = [(event, fields) for _, event, fields, _ in CASES] + OVERLAYS
WRONG = [(event, {**fields, **mistake}) for _, event, fields, mistake in CASES]
# With overlays, any name may be right, but a national field keeps its type.
OWN_NAMES = [('opened', {'room': 3}), ('facts', {'neglects': 'often'})]
SETTINGS = [(False, RIGHT, WRONG), (True, RIGHT + OWN_NAMES, WRONG[:1])]
PYTHON = '''import datetime, typing, safeguard
record = safeguard.Area.open('leeds').create('concern')
def untyped(text: str, fields: typing.Dict[str, object], anything: typing.Any) -> str:
    record.add(text, whatever=1)
    record.add('facts', fields, neglect=text, age=anything, at=datetime.date.today())
    record.add('note', {text: 1, **fields}, **fields)
    record.add('observed', {'indicators': []})
    return record.add(*anything)
'''
TYPESCRIPT = '''import {Area, AreaRecord, Fields, FormFields} from './index';
declare const text: string, fields: Fields, form: FormFields, anything: any, unsure: unknown;
const start = async () => (await Area.open('leeds', OPTIONS)).create('concern');
declare let record: Awaited<ReturnType<typeof start>>, general: AreaRecord;
general = record; record = general;
record.add(text, {whatever: 1});
record.add(anything, {whatever: 1});
record.add('facts', {neglect: text, age: anything, abuse: unsure, at: new Date()});
record.add('note', {[text]: 1});
record.add('note', fields); record.add('note', form); record.add('note', new Map([['text', 'Seen']]));
record.add('note'); record.add('note', null); record.add('note', undefined); record.add('note', anything);
record.add('note', text ? {text} : undefined);
record.add('spent', {pence: 12n}); record.add('spent', {pence: text.length});
for (const [type, given] of [['note', {text}], ['facts', {age: 3}]] as const) record.add(type, given);
function generic<T extends string, F extends Fields>(type: T, given: F) { return record.add(type, given); }
function genericValue<V>(value: V) { return record.add('facts', {age: value}); }
function forward(...given: Parameters<AreaRecord['add']>) { return record.add(...given); }
forward('ours', {room: 3});
const add: (type: string, fields?: Fields | null) => string = record.add.bind(record);
const mock: Pick<AreaRecord, 'add'> = {add};
'''


class EventTypesTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)

    def check(self, command, name, start, write, *samples):
        right, wrong = (''.join(write(*call) for call in calls) for calls in samples)
        (self.folder / name).write_text(start + right + wrong, encoding='utf-8')
        done = subprocess.run([*command, name], cwd=self.folder, capture_output=True, text=True, check=False)
        found = {(file, int(line)) for file, line in re.findall(r'^(\S+?)[:(](\d+)\S* error', done.stdout, re.M)}
        first = (start + right).count('\n') + 1
        self.assertEqual(found, {(name, first + i) for i in range(wrong.count('\n'))}, done.stdout + done.stderr)

    def test_the_files_are_current(self):
        subprocess.run([sys.executable, BINDINGS / 'event_types.py', '--check'], check=True)

    def test_the_library_agrees(self):
        area = safeguard.Area.open('leeds', now='2026-12-01')
        for kind, event, fields, mistake in CASES:
            with self.subTest(event=event, mistake=mistake):
                area.create(kind).add(event, fields)
                self.assertRaises(safeguard.Error, area.create(kind).add, event, {**fields, **mistake})

    @unittest.skipUnless(shutil.which('mypy'), 'mypy is not installed')
    def test_mypy(self):
        def write(event, fields):
            keywords = ', '.join(f'{name.replace("-", "_")}={value!r}' for name, value in fields.items())
            return f'record.add({event!r}, {fields})\nrecord.add({event!r}, {keywords})\n'

        for has_overlays, *samples in SETTINGS:
            plugin = 'safeguard.mypy_plugin' + (':with_overlays' if has_overlays else '')
            (self.folder / 'mypy.ini').write_text(f'[mypy]\nplugins = {plugin}\n', encoding='utf-8')
            self.check(['mypy', '--strict', f'--cache-dir={os.devnull}'], 'caller.py', PYTHON, write, *samples)

    @unittest.skipUnless('TSC' in os.environ, 'TypeScript is not installed')
    def test_typescript(self):
        for name in ('index.d.ts', 'events.d.ts'):
            shutil.copy(BINDINGS / 'node' / name, self.folder)
        for has_overlays, *samples in SETTINGS:
            start = TYPESCRIPT.replace('OPTIONS', '{packs: text}' if has_overlays else '{now: text}')
            self.check([os.environ['TSC'], '--strict', '--noEmit', '--lib', 'es2022', '--module', 'nodenext'],
                       'caller.ts', start, lambda event, fields: f'record.add({event!r}, {json.dumps(fields)});\n',
                       *samples)


if __name__ == '__main__':
    unittest.main()
