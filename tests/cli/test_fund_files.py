# SPDX-License-Identifier: LGPL-2.1-or-later
"""The file of a fund as its owner saved it, cut short, grown large, and written to by several."""
import concurrent.futures
import json
import os
import stat
import subprocess

import unprivileged
from command import PROGRAM, CommandTest

POLICY = ('--policy', 'stockport')
STATEMENT = ('fund', 'statement', *POLICY, '--year', '2017-18')
EVENTS = [
    {'type': 'received', 'at': '2017-04-05', 'id': 'a-1', 'from': 'police', 'pence': 55000},
    {'type': 'spent', 'at': '2017-04-06', 'id': 'a-2', 'heading': 'staffing', 'pence': 5000, 'note': 'Ynys Môn'},
    {'type': 'spent', 'at': '2017-04-07', 'id': 'a-3', 'heading': 'staffing', 'pence': 700},
]
LINES = [json.dumps(event, ensure_ascii=False) for event in EVENTS]
TESTS = ('improves-outcomes', 'multi-agency-perspective', 'links-to-objectives', 'low-cost-tested',
         'adds-value-elsewhere')
MAPPING = """safeguard-mapping: 1
source: bank
columns: {date: Date, description: Details, amount: Amount}
date-format: DD/MM/YYYY
rules:
  - {when: {description: {contains: GMP}}, then: {type: received, from: police}}
"""


class Saved(CommandTest):
    def totals(self, content, *more):
        result = self.answer(*STATEMENT, self.file('fund', content), *more)['result']
        return result['income_total'], result['expenditure_total']

    def test_reads_like_a_clean_one(self):
        text = '\n'.join(LINES) + '\n'
        record = {'id': 'pool', 'kind': 'fund', 'events': EVENTS}
        for name, content in {
                'clean': text,
                'mark': '\ufeff' + text,
                'UTF-16 with a mark': text.encode('utf-16'),
                'UTF-16, the other way round': b'\xfe\xff' + text.encode('utf-16-be'),
                'UTF-16 without a mark': text.encode('utf-16-le'),
                'CRLF': text.replace('\n', '\r\n'),
                'no last newline': text[:-1],
                'blank lines': '\n\n' + text.replace('\n', '\n  \n\t\n'),
                'indented lines': ''.join(f'  \t{line}\n' for line in LINES),
                'commas behind the lines': ',\n'.join(LINES),
                'a second mark within': text + '\ufeff',
                'all on one line': ''.join(LINES),
                'laid out': '\n'.join(json.dumps(event, indent=2) for event in EVENTS),
                'a list': json.dumps(EVENTS),
                'a list, laid out': json.dumps(EVENTS, indent=4),
                'a list a line': f'[{LINES[0]}]\n[{LINES[1]}, {LINES[2]}]\n',
                'entries': json.dumps({'entries': EVENTS}),
                'events': '\ufeff' + json.dumps({'events': EVENTS}, indent=1),
                'a record of a diary': json.dumps(record).encode('utf-16'),
                'entries, and further lines': f'{json.dumps({"entries": EVENTS[:1]}, indent=1)}\n{LINES[1]}{LINES[2]}',
                'YAML': 'entries:\n' + ''.join(f'  - {line}\n' for line in LINES),
                'YAML in brackets': '{entries: [' + ', '.join(LINES) + ']}  # as people write it\n',
        }.items():
            with self.subTest(name):
                self.assertEqual(self.totals(content), (55000, 5700))

    def test_large(self):
        """No limit on the whole, whatever holds the events; the last is read as the first."""
        events = [{'type': 'received', 'at': '2017-04-05', 'id': f'b-{i}', 'from': 'police', 'pence': 1}
                  for i in range(15000)]
        wrong = {**events[0], 'id': 'c', 'pence': 1.5}
        lines = '\n'.join(json.dumps(event) for event in events)
        for form, place in ((lambda listed: '\n'.join(map(json.dumps, listed)), (15001, 1)),
                            (lambda listed: '[\n' + ',\n'.join(map(json.dumps, listed)) + '\n]', (15002, 1)),
                            (lambda listed: '{"id": "f",\n"entries": ['
                                            + ',\n'.join(map(json.dumps, listed)) + ']}', (15002, 1))):
            self.assertGreater(len(form(events)), 1 << 20)
            self.assertEqual(self.totals(form(events)), (15000, 0))
            error = self.assert_refused((*STATEMENT, self.file('bad', form([*events, wrong]))), 'not-pence')
            self.assertEqual((error['at']['line'], error['at']['path']), (place[0], 'pence'))
        error = self.assert_refused((*STATEMENT, self.file(
            'bad', '{"events": [\n' + lines.replace('\n', ',\n') + '],\n  "entry": 1}')), 'unknown-key')
        self.assertEqual((error['at']['line'], error['at']['column']), (15002, 3))

    def test_an_event_is_read_as_it_was_written(self):
        """Up to the size of a record, wherever it stands; what is longer is refused and never taken for a line that
        was cut."""
        def spent(length, name='a-9'):
            return json.dumps({**EVENTS[2], 'id': name, 'x-note': 'a' * length})

        for length in (1 << 20, 7 << 20):
            line = spent(length)
            for text in (f'{LINES[0]}\n{line}\n', f'{LINES[0]}\n{line}', f'{line}\n{LINES[0]}',
                         f'[{LINES[0]},\n{line}]', json.dumps([EVENTS[0], json.loads(line)], indent=1),
                         json.dumps({'entries': [json.loads(line), EVENTS[0]]})):
                with self.subTest(length=length, text=text[:30]):
                    self.assertEqual(self.totals(text), (55000, 700))
        line = spent(8 << 20)
        for text in (f'{LINES[0]}\n{line}\n', f'{LINES[0]}\n{line}', line, f'{line}\n{LINES[0]}', f'{line}\n{line}\n',
                     f'[{line}]', json.dumps(json.loads(line), indent=1)):
            with self.subTest(text=text[:30]):
                self.assert_refused((*STATEMENT, self.file('bad', text)), 'too-large', 'larger than 8 MiB')

    def test_an_event_that_is_nested_too_deep(self):
        """It ends, and is told as what it is, in one line or many, also as the last."""
        nested = {**EVENTS[2], 'x-note': json.loads('[' * 70 + ']' * 70)}
        for indent in (None, 1):
            text = json.dumps(nested, indent=indent)
            for whole in (f'{LINES[0]}\n{text}', f'{text}\n{LINES[0]}'):
                self.assert_refused((*STATEMENT, self.file('bad', whole)), 'too-deep')

    def test_many_lines_that_were_cut(self):
        """Each within a list, so that what follows could stand in it."""
        text = f'{LINES[0]}\n' + '{"lines": [\n' * 10000
        self.assertEqual(self.totals(text), (55000, 0))
        self.assert_refused((*STATEMENT, self.file('fund', text + '{"lines": [\n')), 'too-large')

    def test_a_line_that_was_cut(self):
        """Wherever a program was stopped while it wrote the last line."""
        before = '\n'.join(LINES[:2]) + '\n'
        line = '{"type": "spent", "note": "Môn", "at": "2017-04-07", "heading": "staffing", "pence": 700}'.encode()
        for length in range(1, len(line)):
            status, out, err = self.run_command(
                *STATEMENT, '--json', self.file('fund', before.encode() + line[:length]))
            answer = json.loads(out)
            self.assertEqual((status, err, answer['result']['expenditure_total']), (0, '', 5000), length)
            self.assertEqual([(cut['source'], cut['at']['line']) for cut in answer['cut_short']], [('fund', 3)])
        status, out, err = self.run_command(*STATEMENT, 'fund')
        self.assertEqual(status, 0)
        self.assertIn('£500 left', out)
        self.assertIn('fund:3:1: warning: this line is incomplete', ' '.join(err.split()))
        self.assertNotIn('700', err)

    def test_a_line_that_was_cut_and_written_anew(self):
        for end in ('', '\n', '\r\n\r\n'):
            for length in (1, 10, 30, len(LINES[1]) - 1):
                text = LINES[0] + '\n' + LINES[1][:length] + end + '\n'.join(LINES[1:])
                self.assertEqual(self.totals(text), (55000, 5700), text)

    def test_several_lines_that_were_cut(self):
        """Each has its own place, with letters of several bytes before it."""
        first, second = LINES[1][:30], LINES[2][:30]
        line = f' {first}{LINES[1]} {second}'
        cut = self.answer(*STATEMENT, self.file('fund', f'{LINES[0]}\n{line}{LINES[2]}\n'))['cut_short']
        self.assertEqual([(one['at']['line'], one['at']['column']) for one in cut],
                         [(2, 2), (2, len(line) - len(second) + 1)])

    def test_what_else_lacks_its_end_is_refused(self):
        for text, line in ((f'{LINES[0]}\n{LINES[1][:-1]}\n{LINES[2]}\n', 2),
                           (f'{LINES[0]}\n{LINES[1][:60]}\n{LINES[2]}\n', 2),
                           (LINES[0][:-1], 1),
                           (json.dumps({'entries': EVENTS})[:-30], 1),
                           ('\n' + json.dumps(EVENTS, indent=1)[:-30], 18),
                           ('\n' + json.dumps(EVENTS, indent=1)[:-1], 2),
                           (f'{LINES[0]}\nsomebody\n{LINES[1]}\n', 2)):
            with self.subTest(text):
                error = self.assert_refused((*STATEMENT, self.file('bad', text)), 'malformed-text')
                self.assertEqual(error['at']['line'], line)

    def test_a_refusal_repeats_nothing(self):
        name = 'Somebody Somewhere'
        for change in ({'type': name}, {'from': name}, {'pence': name}, {'currency': name}, {'year': name},
                       {'clause': name}, {'type': 'paid', 'from': None, 'commitment': name},
                       {'type': 'tested', 'case': name, 'test': name, 'answer': name, 'reason': name},
                       {'type': 'reserve-drawn', 'reserve': name}, {'type': 'spent', 'heading': name * 20},
                       {'type': 'corrected', 'entry': name, 'reason': name}):
            event = {**EVENTS[0], **change}
            if 'from' not in change and event['type'] != 'received':
                del event['from']
            text = json.dumps({key: value for key, value in event.items() if value is not None})
            with self.subTest(text):
                for form in (f'{LINES[1]}\n{text}\n', json.dumps([EVENTS[1], json.loads(text)])):
                    for options in ((), ('--json',)):
                        status, out, err = self.run_command(*STATEMENT, self.file('bad', form), *options)
                        self.assertEqual(status, 1)
                        self.assertNotIn('omebody', out + err)


class Few(CommandTest):
    def test_every_verb_with_next_to_nothing(self):
        """An answer, or a refusal that says why; of every verb in the library itself there are more."""
        self.file('april.csv', 'Date,Details,Amount\n03/04/2017,GMP,5.00\n')
        self.file('bank.yaml', MAPPING)
        self.file('decision.json', '{"type": "decided", "at": "2012-05-10", "by": "board", "case": "c"}')
        for content in ('', '\ufeff\n', '{"events": null}', 'null', '{"type":', LINES[0], LINES[0][:20]):
            self.file('fund', content)
            for words in (('statement', '--year', '2017-18', 'fund'), ('check', '--year', '2019-20', 'fund'),
                          ('export', '--format', 'beancount', 'fund'), ('shares', 'fund'),
                          ('import', '--mapping', 'bank.yaml', '--fund', 'fund', 'april.csv'),
                          ('approve', '--fund', 'fund', 'decision.json'),
                          ('commit', '--fund', 'fund', 'decision.json')):
                with self.subTest(content=content, words=words):
                    status, out, err = self.run_command('fund', words[0], *POLICY, *words[1:])
                    self.assertIn(status, (0, 1))
                    self.assertTrue((out if status == 0 else err).strip())

    def test_an_empty_fund_is_answered(self):
        for content in ('', '[]', '{"entries": []}'):
            fund = self.file('fund', content)
            self.assertIn('no income or spending', self.text(*STATEMENT, fund))
            self.assertIn('commodity GBP', self.text('fund', 'export', *POLICY, '--on', '2017-06-01',
                                                     '--format', 'ledger', fund))


class Append(CommandTest):
    def setUp(self):
        super().setUp()
        self.file('bank.yaml', MAPPING)

    def append(self, *pence, fund='fund.jsonl', day='03/04/2017'):
        name = f'{"-".join(map(str, pence))}.csv'
        self.file(name, 'Date,Details,Amount\n' + ''.join(f'{day},GMP,{n / 100:.2f}\n' for n in pence))
        return self.run_command('fund', 'import', *POLICY, '--mapping', 'bank.yaml', '--append', fund, name)

    def income(self, fund='fund.jsonl'):
        return self.answer(*STATEMENT, fund)['result']['income_total']

    def test_once(self):
        for told in ('2 imported, 0 rejected, 0 already recorded', '0 imported, 0 rejected, 2 already recorded'):
            status, out, err = self.append(100, 20)
            self.assertEqual((status, out), (0, ''), err)
            self.assertIn(told, ' '.join(err.split()))
            self.assertEqual(self.income(), 120)
        self.assertEqual(sorted(os.listdir(self.folder)), ['100-20.csv', 'bank.yaml', 'fund.jsonl'])

    def test_what_was_there_stays_as_it_was(self):
        text = '\n'.join(LINES)
        for saved in (text, text + '\n', text.replace('\n', '\r\n'), '\ufeff' + text, '  ' + text):
            self.file('fund.jsonl', saved)
            self.assertEqual(self.append(100)[0], 0)
            self.assertEqual(self.income(), 55100)
            written = (self.folder / 'fund.jsonl').read_bytes().decode()
            self.assertTrue(written.startswith(saved.rstrip()))
        for saved in ([], EVENTS, {'entries': []}, {'id': 'f', 'events': EVENTS, 'x-note': [1]}):
            for layout in (None, 2):
                self.file('fund.jsonl', json.dumps(saved, indent=layout))
                self.assertEqual(self.append(100)[0], 0)
                written = json.loads((self.folder / 'fund.jsonl').read_text())
                key = 'events' if 'events' in saved else 'entries'
                listed = written if isinstance(saved, list) else written.pop(key)
                before = saved if isinstance(saved, list) else saved[key]
                self.assertEqual((listed[:-1], listed[-1]['pence']), (before, 100))
                if isinstance(saved, dict):
                    self.assertEqual(written, {name: saved[name] for name in saved if name != key})
        for coding in ('utf-16', 'cp1252'):
            self.file('fund.jsonl', text.encode(coding))
            self.assertEqual(self.append(100)[0], 0)
            written = (self.folder / 'fund.jsonl').read_bytes().decode(coding).splitlines()
            self.assertEqual((written[:-1], len(written)), (LINES, 4))

    def test_text_that_needs_utf_8_is_kept(self):
        line = json.dumps({**EVENTS[0], 'note': 'Łukasz’s'}, ensure_ascii=False)
        self.file('fund.jsonl', line.encode().replace('’'.encode(), b'\x92'))
        self.assertEqual(self.append(100)[0], 0)
        self.assertEqual((self.folder / 'fund.jsonl').read_bytes().decode().splitlines()[0], line)

    def test_a_line_that_was_cut_gives_way(self):
        self.file('fund.jsonl', LINES[0] + '\n' + LINES[1][:30])
        status, _out, err = self.append(100)
        self.assertEqual(status, 0)
        self.assertIn('fund.jsonl:2:1: warning: this line is incomplete', ' '.join(err.split()))
        self.assertNotIn('cut_short', self.answer(*STATEMENT, 'fund.jsonl'))
        self.assertEqual(self.income(), 55100)

    def test_a_letter_that_was_cut_gives_way(self):
        self.file('fund.jsonl', (LINES[0] + '\n').encode() + '{"note": "M\u00f4'.encode()[:-1])
        self.assertEqual(self.append(100)[0], 0)
        self.assertEqual(self.income(), 55100)

    def test_a_list_that_is_no_json_stays_as_it_is(self):
        """A comma behind the last event is read, and with one more behind it nothing would be."""
        kept = f'[{LINES[0]},\n]\n'
        self.file('fund.json', kept)
        status, _out, err = self.append(100, fund='fund.json')
        self.assertEqual((status, 'can only be added to a JSON file' in ' '.join(err.split())), (1, True))
        self.assertEqual((self.folder / 'fund.json').read_text(encoding='utf-8'), kept)

    def test_what_is_no_file(self):
        status, _out, err = self.append(100, fund='/dev/null')
        self.assertEqual((status, 'it is not a file' in err), (1, True))

    def test_a_commitment_with_a_long_note(self):
        """Once it is taken it is on the record; what could not be read again is not taken."""
        events = [{**EVENTS[0], 'at': '2012-04-30'},
                  {'type': 'case-submitted', 'at': '2012-05-01', 'id': 'c-1', 'heading': 'work-of-the-board',
                   'pence': 5},
                  *({'type': 'tested', 'at': '2012-05-02', 'case': 'c-1', 'test': test, 'answer': 'yes',
                     'reason': 'as discussed'} for test in TESTS),
                  {'type': 'decided', 'at': '2012-05-10', 'by': 'board', 'case': 'c-1'},
                  {'type': 'signed', 'at': '2012-05-11', 'by': 'chair-of-the-board', 'case': 'c-1'}]
        self.file('fund.jsonl', '\n'.join(map(json.dumps, events)) + '\n')
        order = 'type: committed\nat: 2012-05-14\nid: k-1\ncase: c-1\npence: 5\nnote: "'
        commit = ('fund', 'commit', *POLICY, '--append', 'fund.jsonl')
        # Two letters of YAML are six of JSON.
        self.assert_refused((*commit, self.file('order.yaml', order + '\\e' * (2 << 20) + '"')), 'too-large')
        self.assertEqual(self.text(*commit, self.file('order.yaml', order + 'x' * (2 << 20) + '"')), '')
        self.assert_refused((*commit, 'order.yaml'), 'duplicate-event')

    def test_a_copy_of_a_program_that_was_killed(self):
        """It goes, and nothing else beside the fund does."""
        self.file('fund.jsonl', LINES[0])
        self.file('.fund.jsonl.draft', LINES[0])
        self.file('.fund.jsonl.backup', LINES[0])
        self.assertEqual(self.append(100)[0], 0)
        self.assertEqual(sorted(os.listdir(self.folder)), ['.fund.jsonl.backup', '100.csv', 'bank.yaml', 'fund.jsonl'])

    def test_killed_while_it_writes(self):
        events = ''.join(json.dumps({**EVENTS[0], 'id': f'b-{n}', 'pence': 1}) + '\n' for n in range(20000))
        self.file('fund.jsonl', events)
        command = [PROGRAM, 'fund', 'import', *POLICY, '--mapping', 'bank.yaml', '--append', 'fund.jsonl',
                   self.file('april.csv', 'Date,Details,Amount\n03/04/2017,GMP,1.00\n')]
        for wait in range(12):
            with subprocess.Popen(command, cwd=self.folder, stdout=subprocess.DEVNULL,
                                  stderr=subprocess.DEVNULL) as process:
                try:
                    process.wait(wait / 20)
                except subprocess.TimeoutExpired:
                    process.kill()
            self.assertIn(self.income(), (20000, 20100))
        self.assertEqual(self.append(5)[0], 0)
        self.assertFalse([name for name in os.listdir(self.folder) if name.startswith('.')])

    def test_a_link_and_permissions_are_kept(self):
        real = self.folder / 'kept'
        real.mkdir()
        (real / 'pool.jsonl').write_text(LINES[0])
        (real / 'pool.jsonl').chmod(0o664)
        (self.folder / 'fund.jsonl').symlink_to('kept/pool.jsonl')
        self.assertEqual(self.append(100)[0], 0)
        self.assertTrue((self.folder / 'fund.jsonl').is_symlink())
        self.assertEqual(stat.S_IMODE((real / 'pool.jsonl').stat().st_mode), 0o664)
        self.assertEqual(self.income(), 55100)
        self.assertEqual(os.listdir(real), ['pool.jsonl'])

    def test_not_at_all(self):
        """What is refused, or cannot be written, leaves everything as it was."""
        self.file('fund.jsonl', 'entries: []\n')
        status, _out, err = self.append(100)
        self.assertEqual(status, 1)
        self.assertIn('can only be added to a JSON file', ' '.join(err.split()))
        self.assertNotIn('Correct the syntax', err)
        self.assertEqual((self.folder / 'fund.jsonl').read_text(), 'entries: []\n')
        for fund, why in (('nowhere/fund.jsonl', 'No such file or directory'), ('.', 'directory')):
            status, out, err = self.append(100, fund=fund)
            self.assertEqual((status, out), (1, ''))
            self.assertIn('nothing was written', err)
            self.assertIn(why, err)
        self.file('bank.yaml', 'safeguard-mapping: 1')
        self.assertEqual(self.append(100, fund='new.jsonl')[0], 1)
        self.assertFalse((self.folder / 'new.jsonl').exists())

    def test_a_folder_that_takes_no_file(self):
        self.file('fund.jsonl', LINES[0])
        self.file('april.csv', 'Date,Details,Amount\n03/04/2017,GMP,1.00\n')
        with unprivileged.public_folder() as folder:
            for path in self.folder.iterdir():
                unprivileged.copy(path, folder, 0o666)
            folder.chmod(0o555)
            done = unprivileged.run(PROGRAM, 'fund', 'import', *POLICY, '--mapping', 'bank.yaml',
                                    '--append', 'fund.jsonl', 'april.csv', cwd=folder)
            after = (folder / 'fund.jsonl').read_text()
        self.assertEqual((done.returncode, done.stdout), (1, ''))
        self.assertIn('permission to create files in the folder', ' '.join(done.stderr.split()))
        self.assertEqual(after, LINES[0])

    def test_several_at_once_lose_nothing(self):
        sums = [1 << n for n in range(12)]
        with concurrent.futures.ThreadPoolExecutor(len(sums)) as pool:
            self.assertEqual([done for done in pool.map(self.append, sums) if done[0] != 0], [])
        self.assertEqual(self.income(), sum(sums))

    def test_a_decision(self):
        case = {'type': 'case-submitted', 'at': '2012-05-01', 'id': 'c-1', 'heading': 'work-of-the-board', 'pence': 5}
        events = [case, *({'type': 'tested', 'at': '2012-05-02', 'case': 'c-1', 'test': test, 'answer': 'yes',
                           'reason': 'as discussed'} for test in TESTS)]
        self.file('fund.jsonl', '\n'.join(map(json.dumps, events)))
        decision = {'type': 'decided', 'at': '2012-05-10', 'by': 'board', 'case': 'c-1'}
        self.assertEqual(self.text('fund', 'approve', *POLICY, '--append', 'fund.jsonl',
                                   self.file('decision.json', json.dumps(decision))), '')
        self.assertEqual([json.loads(line) for line in (self.folder / 'fund.jsonl').read_text().splitlines()],
                         [*events, decision])


if __name__ == '__main__':
    import unittest
    unittest.main()
