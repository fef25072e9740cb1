# SPDX-License-Identifier: LGPL-2.1-or-later
"""Every language loads a record's file in the same way, and can save what it has loaded.

Usage: test_loading.py SAFEGUARD
"""
import datetime
import json
import os
import pathlib
import resource
import subprocess
import sys
import tempfile
import unittest

import safeguard

COMMAND = os.path.abspath(sys.argv[1])
LEEDS = safeguard.Area.open('leeds')
MEBIBYTE = 1024 * 1024
DANGER = {'type': 'note', 'at': '2026-12-01', 'text': 'The baby is not breathing'}
ROUTINE = {'type': 'note', 'at': '2026-12-01', 'text': 'The fare (£) for 2025–26 wasn’t paid. Mum said “no.”'}
# Each program adds a note to each file, saves it twice, and prints the code, field and danger of any error.
PYTHON = """
import json, pathlib, sys
{imports}
area = Area.open('leeds')
for path in map(pathlib.Path, sys.argv[1:]):
    try:
        record = area.{load}(path)
        for _ in range(2):
            record.add('note', text='Phoned again.')
            record.save(path)
        print('null')
    except Error as error:
        print(json.dumps([{code}, error.path, error.danger is not None]))
"""
NODE = """
require(process.env.SAFEGUARD_NODE).Area.open('leeds').then(area => process.argv.slice(1).forEach(path => {
  try {
    const record = area.loadFile(path);
    for (let i = 0; i < 2; i++) {
      record.add('note', {text: 'Phoned again.'});
      record.save(path);
    }
    console.log('null');
  } catch (error) {
    console.log(JSON.stringify([error.code, error.path, error.danger !== null]));
  }
}));
"""
PROGRAMS = {'python': [sys.executable, '-c', PYTHON.format(imports='from safeguard import Area, Error', load='load',
                                                           code='error.code')]}
# Each of these prints the state and the record of each row in a folder's list.
LISTS = [[sys.executable, '-c', 'import json, sys, safeguard\n'
          'print(json.dumps([[row["state"], row["record"]] for row in safeguard.list_due(sys.argv[1])]))']]
if 'GI_TYPELIB_PATH' in os.environ:
    PROGRAMS['introspection'] = [sys.executable, '-c', PYTHON.format(
        imports="import gi; gi.require_version('Safeguard', '1')\n"
                'from gi.repository import GLib, Safeguard; Area, Error = Safeguard.Area, GLib.Error',
        load='load_file', code='error.code.value_nick')]
if 'SAFEGUARD_NODE' in os.environ:
    PROGRAMS['node'] = [os.environ['NODE'], '-e', NODE]
    LISTS.append([os.environ['NODE'], '-e', """require(process.env.SAFEGUARD_NODE).Area.open('leeds').then(area =>
        console.log(JSON.stringify(area.listDue(process.argv[1]).rows.map(row => [row.state, row.record]))))"""])


def stored(*events):
    return json.dumps({'safeguard-record': 1, 'kind': 'concern', 'id': 'c-1', 'area': 'leeds', 'events': events},
                      ensure_ascii=False)


def limit_memory():
    resource.setrlimit(resource.RLIMIT_DATA, (600 * MEBIBYTE, 600 * MEBIBYTE))


class LoadingTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.path = self.folder / 'c-1.json'

    def run_program(self, program, names, **options):
        done = subprocess.run([*program, *names], cwd=self.folder, stdout=subprocess.PIPE, check=True, **options)
        return list(map(json.loads, done.stdout.splitlines()))

    def in_each_language(self, files):
        """Yields each language's errors, after it has used fresh copies of the files."""
        for program in PROGRAMS.values():
            for name, content in files.items():
                (self.folder / name).write_bytes(content)
            yield self.run_program(program, files)

    def first_event(self, name):
        return json.loads((self.folder / name).read_text())['events'][0]

    def ask_command(self, *words, **options):
        done = subprocess.run([COMMAND, *words, '--json'], capture_output=True, check=False, **options)
        return json.loads(done.stdout)

    def test_encodings(self):
        encodings = ('utf-8-sig', 'utf-16', 'utf-16-be', 'cp1252')
        files = {f'{name}.json': stored(ROUTINE).encode(name) for name in encodings}
        for errors in self.in_each_language(files):
            self.assertEqual(errors, [None] * len(files))
            self.assertEqual({self.first_event(name)['text'] for name in files}, {ROUTINE['text']})

    def test_windows_text_beside_utf_8(self):
        event = {**ROUTINE, 'text': 'Łukasz’s fare (£)'}
        content = stored(event).encode().replace('’'.encode(), b'\x92')
        for errors in self.in_each_language({'c-1.json': content}):
            self.assertEqual((errors, self.first_event('c-1.json')['text']), ([None], event['text']))
        self.path.write_bytes(content)
        self.assertNotIn('error', self.ask_command('add', self.path, 'note', 'text=Phoned.'))
        self.assertEqual(self.first_event('c-1.json')['text'], event['text'])
        for given in (content, stored(event).encode('utf-16')):
            self.assertEqual(json.loads(LEEDS.load(given).to_json())['events'][0]['text'], event['text'])

    def test_a_request_reads_a_file_as_the_library_does(self):
        note = 'Łukasz’s fare (£)'
        text = stored({**ROUTINE, 'text': note})
        mixed = text.encode().replace('’'.encode(), b'\x92')
        for content in (mixed, *map(text.encode, ('utf-8-sig', 'utf-16', 'utf-16-le', 'utf-16-be'))):
            self.path.write_bytes(content)
            answer = safeguard.ask('record-open', policy='leeds', now='2026-12-02', input=self.path)
            self.assertEqual(answer['record']['events'][0]['text'], note)

    def test_an_error_beside_a_file_reports_its_danger(self):
        self.path.write_bytes('{"present": ["immediate-danger"]}'.encode('utf-16'))
        with self.assertRaises(safeguard.Error) as raised:
            safeguard.assess('leeds', self.path, reporter=object())
        self.assertEqual(raised.exception.code, 'wrong-type')
        self.assertTrue(raised.exception.danger)

    def test_a_file_is_only_ever_the_input(self):
        self.path.write_text('{}')
        with self.assertRaises(safeguard.Error) as raised:
            safeguard.ask('working-days', date='2026-12-02', days=1, input=self.path)
        self.assertEqual(raised.exception.code, 'unknown-key')

    def test_danger_in_each_encoding(self):
        note = {**DANGER, 'text': 'Mum said “the baby isn’t breathing.”'}
        for encoding in ('cp1252', 'utf-16', 'utf-16-be'):
            whole = stored(note).encode(encoding)
            files = {'cut.json': whole[:-3], 'padded.json': whole + bytes(64)}
            for errors in self.in_each_language(files):
                self.assertEqual([is_danger for _, _, is_danger in errors], [True, True], encoding)

    def test_a_list_is_the_same_in_each_encoding(self):
        text = stored(ROUTINE, {'type': 'facts', 'at': '2026-12-01', 'immediate-danger': 'yes'})
        self.path.write_bytes(text.encode())
        expected = [self.run_program(program, [self.folder]) for program in LISTS]
        self.assertTrue(all(rows for [rows] in expected))
        for encoding in ('cp1252', 'utf-16'):
            self.path.write_bytes(text.encode(encoding))
            self.assertEqual([self.run_program(program, [self.folder]) for program in LISTS], expected)

    def test_old_times_stay_the_same(self):
        # The first three are as version 1.9 wrote them.
        times = {'1753-01-01T00:00:00-00:01': '1753-01-01T00:01:00', '1752-12-31T23:59:45-00:01': '1753-01-01T00:00:45',
                 '202-03-04T10:00:00-00:01': '0202-03-04T10:01:00', '1753-01-01T00:00:00Z': '1753-01-01T00:00:00',
                 '1601-01-01T00:00:00.25Z': '1601-01-01T00:00:00.250000', '1900-01-01': '1900-01-01T23:59:59.999999'}
        files = {f'{n}.json': stored({**ROUTINE, 'recorded': time}).encode() for n, time in enumerate(times)}
        files['local.json'] = stored({**ROUTINE, 'at': '1753-01-01T10:30', 'recorded': '1753-01-01T00:00:00'}).encode()
        for errors in self.in_each_language(files):
            self.assertEqual(errors, [None] * len(files))
            for name, instant in zip(files, times.values()):
                self.assertEqual(datetime.datetime.fromisoformat(self.first_event(name)['recorded']),
                                 datetime.datetime.fromisoformat(instant + '+00:00'))
            local = self.first_event('local.json')
            # Without time zone data, London has no local mean time.
            self.assertIn((local['at'], local['recorded']),
                          [('1753-01-01T10:30:15-00:01', '1753-01-01T00:00:15-00:01'),
                           ('1753-01-01T10:30:00+00:00', '1753-01-01T00:00:00+00:00')])

    def test_yaml_numbers_that_are_stored_as_text(self):
        text = ('safeguard-record: 1\nkind: concern\nid: c-1\narea: leeds\nx-team: [007, 0x1F]\nevents:\n'
                '- {id: e1, type: note, at: 2026-12-01, text: Phoned., recorded-by: 0042, x-size: 1.}\n')
        for errors in self.in_each_language({'c-1.yaml': text.encode()}):
            self.assertEqual((errors, self.first_event('c-1.yaml')['recorded-by']), ([None], '0042'))
        path = self.folder / 'c-1.yaml'
        path.write_text(text)
        record = LEEDS.load(path)
        path.write_text(text.replace('0042', '0043'))
        with self.assertRaises(safeguard.Error) as caught:
            record.save(path)
        self.assertEqual(caught.exception.code, 'save-conflict')

    def test_the_name_of_a_file_does_not_change_an_error(self):
        names = ["St Mary's.json", '2027-01-02T10:00.json', 'at', 'a: b: c', "in the event, field 'by': x",
                 'a\nb\x1b[31m.json', 'a [field=by] [danger] [x]']
        for event, is_danger in ((ROUTINE, False), (DANGER, True)):
            files = dict.fromkeys(names, stored({**event, 'at': 'never'}).encode())
            for errors in self.in_each_language(files):
                self.assertEqual(errors, [['impossible-date', 'events[0].at', is_danger]] * len(names))
        for errors in self.in_each_language(dict.fromkeys(names, b'{"a": \0')):
            self.assertEqual(errors, [['contains-nul', None, False]] * len(names))

    def test_a_name_is_escaped_only_when_it_is_printed(self):
        path = self.folder / 'a\nb\x1b[31m.json'
        path.write_text(stored({**ROUTINE, 'at': 'never'}))
        with self.assertRaises(safeguard.Error) as caught:
            LEEDS.load(path)
        self.assertEqual(caught.exception.source, str(path))
        self.assertEqual(self.ask_command('show', path)['error']['source'], str(path))
        printed = subprocess.run([COMMAND, 'show', path], capture_output=True, text=True, check=False).stderr
        for text in (str(caught.exception), printed):
            self.assertIn(r'a\nb\u001b[31m.json', text)
            self.assertNotIn('\x1b', text)

    def test_a_file_that_is_too_large_is_not_read(self):
        for first, last in ((DANGER, ROUTINE), (ROUTINE, DANGER), (ROUTINE, ROUTINE)):
            with self.path.open('wb') as file:
                file.write(stored(first)[:-2].encode() + b', ' + b' ' * 9 * MEBIBYTE)
                file.seek(900 * MEBIBYTE)
                file.write(json.dumps(last).encode() + b']}')
            is_danger = DANGER in (first, last)
            for program in PROGRAMS.values():
                self.assertEqual(self.run_program(program, [self.path], preexec_fn=limit_memory),
                                 [['too-large', None, is_danger]])
            for words in (['show', self.path], ['add', self.path, 'note', 'text=Phoned.']):
                answer = self.ask_command(*words, preexec_fn=limit_memory)
                self.assertEqual((answer['error']['code'], 'danger' in answer), ('too-large', is_danger))
                self.assertIn('832 MiB', answer['error']['message'])
        record = LEEDS.create('concern', 'c-1')
        record.add('note', text=DANGER['text'])
        with self.assertRaises(safeguard.Error) as caught:
            record.save(self.path)
        self.assertEqual((caught.exception.code, caught.exception.danger is not None), ('too-large', True))

    def test_a_list_reads_only_the_ends_of_a_file_that_is_too_large(self):
        (self.folder / 'c-2.json').write_text(LEEDS.create('concern', 'c-2').to_json())
        for last in (DANGER, ROUTINE):
            with self.path.open('wb') as file:
                file.write(stored(ROUTINE)[:-2].encode() + b', {"type": "note", "text": "' + b' ' * 9 * MEBIBYTE)
                file.seek(900 * MEBIBYTE)
                file.write(b'"}, ' + json.dumps(last).encode() + b']}')
            answer = self.ask_command('show', self.folder, preexec_fn=limit_memory)
            self.assertEqual([(row['record'], row['code']) for row in answer['unreadable']], [('c-1', 'too-large')])
            self.assertEqual(any(alarm['code'] == 'immediate-danger' for alarm in answer['alarms']), last is DANGER)
            for program in LISTS:
                rows, = self.run_program(program, [self.folder], preexec_fn=limit_memory)
                self.assertEqual([state for state, record in rows if record == 'c-1'],
                                 ['danger'] * (last is DANGER) + ['unreadable'])

    def test_a_list_escapes_the_names_that_it_prints(self):
        path = self.folder / 'a\nb\x1b.json'
        path.write_text('{"safeguard-record": 1, "events": [' + json.dumps(DANGER))
        for name in ('c\t1.json', 'c\t2.json'):
            (self.folder / name).write_text(stored(ROUTINE))
        printed = subprocess.run([COMMAND, 'show', '.'], cwd=self.folder, capture_output=True, text=True, check=False)
        # One is in the alarm, and one is in the list of files that were not read.
        self.assertEqual(printed.stdout.count(r'a\nb\u001b.json'), 2)
        self.assertRegex(printed.stdout, r'c\\t[12].json')
        due = LEEDS.list_due(self.folder)
        self.assertIn(r'a\nb\u001b.json', due.to_csv())
        self.assertEqual((due[0]['path'], due.answer['unreadable'][0]['source']), (str(path), str(path)))

    def test_too_many_unread_notes(self):
        note = {**ROUTINE, 'text': 'Phoned the school office about the trip. ' * 25}
        facts = {'type': 'facts', 'at': '2026-12-01', 'immediate-danger': True}
        self.path.write_text(stored(facts, *[note] * 8500))
        answer = self.ask_command('show', self.path)
        self.assertEqual((answer['error']['code'], answer['danger']['fact']), ('too-large', 'immediate-danger'))
        self.assertIn('7 MiB', answer['error']['message'])
        with self.assertRaises(safeguard.Error) as caught:
            LEEDS.load(self.path).evaluate()
        self.assertEqual((caught.exception.code, caught.exception.danger is not None), ('too-large', True))
        due = LEEDS.list_due(self.folder)
        self.assertTrue(due.incomplete)
        self.assertIn('999', due.to_csv())

    def test_a_large_record_whose_notes_were_read(self):
        record = LEEDS.create('concern', 'c-1')
        record.add('note', text='Phoned the school office about the trip. ' * 250)
        note = json.loads(record.to_json())['events'][0]
        self.path.write_text(stored(*({**note, 'id': f'e{n + 1}'} for n in range(1000))))
        self.assertGreater(self.path.stat().st_size, 9 * MEBIBYTE)
        record = LEEDS.load(self.path)
        self.assertEqual((record.revision, record.evaluate().summary.danger), (1000, False))


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1])
