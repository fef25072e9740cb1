# SPDX-License-Identifier: LGPL-2.1-or-later
"""Files as people and programs save them are read like clean ones."""
import json
import os
import pathlib
import subprocess
import unittest

from command import PROGRAM, STOCKPORT, CommandTest

CONCERN = {'id': 'a', 'date': '2019-10-01', 'present': ['needs-unclear']}
LINES = [{'id': 'a', 'present': ['neglect']}, {'id': 'b', 'present': ['significant-harm']}]
AREA = '''safeguard-pack: 1
id: ynys-mon
area: ynys-mon
title: Ynys Môn
in-force: {from: 2019-01-01, verified: false, because: made up}
builds-on: [england]
sources: {}
'''
ENCODINGS = ('utf-8-sig', 'utf-16', 'utf-16-le', 'utf-16-be', 'cp1252')


class Encodings(CommandTest):
    def test_a_concern(self):
        text = json.dumps({**CONCERN, 'id': 'Ynys Môn'}, ensure_ascii=False)
        clean = self.answer('assess', *STOCKPORT, self.file('clean.json', text))
        for encoding in ENCODINGS:
            with self.subTest(encoding=encoding):
                file = self.file('saved.json', text.encode(encoding))
                self.assertEqual(self.answer('assess', *STOCKPORT, file), clean)
                piped = self.answer('assess', *STOCKPORT, '-', given=text.encode(encoding))
                self.assertEqual(piped, clean)

    def test_a_note(self):
        text = 'Mum said “the baby isn’t breathing.”'
        clean = self.run_command('assess', *STOCKPORT, self.file('note.txt', text))
        self.assertIn('999', clean[1])
        for encoding in ENCODINGS:
            with self.subTest(encoding=encoding):
                file = self.file('note.txt', text.encode(encoding))
                self.assertEqual(self.run_command('assess', *STOCKPORT, file), clean)

    def test_a_served_request(self):
        request = {'safeguard-request': 1, 'verb': 'record-open', 'policy': 'leeds', 'kind': 'fund',
                   'id': '2025–26 (£)', 'now': '2026-12-01T10:00'}
        line = json.dumps(request, ensure_ascii=False).encode('cp1252')
        done = subprocess.run([PROGRAM, 'serve'], input=line, capture_output=True, check=True)
        self.assertEqual(json.loads(done.stdout)['id'], request['id'])

    def test_a_pack(self):
        for encoding in ENCODINGS:
            with self.subTest(encoding=encoding):
                self.file('area.yaml', AREA.encode(encoding))
                shown = self.text('policy', 'show', 'ynys-mon', '--on', '2020-06-01', '--packs', 'area.yaml')
                self.assertIn('Ynys Môn', shown)

    def test_a_locale_without_letters_of_wales(self):
        self.file('Ynys Môn.yaml', AREA)
        environment = {key: value for key, value in os.environ.items() if not key.startswith(('LC_', 'LANG'))}
        for locale in ({'LC_ALL': 'C'}, {'LC_ALL': 'POSIX'}, {}):
            for arguments in (('policy', 'show', 'ynys-mon', '--on', '2020-06-01', '--packs', 'Ynys Môn.yaml'),
                              ('policy', 'new', 'ynys-mon', '--name', 'Ynys Môn')):
                with self.subTest(locale=locale, arguments=arguments):
                    done = subprocess.run([PROGRAM, *arguments], capture_output=True, cwd=self.folder, check=False,
                                          env={**environment, **locale})
                    self.assertEqual((done.returncode, done.stderr), (0, b''))
                    self.assertIn('Ynys Môn', done.stdout.decode())


class Lines(CommandTest):
    """JSON Lines."""

    def test_as_they_are_saved(self):
        lines = [json.dumps(line) for line in LINES]
        clean = '\n'.join(lines) + '\n'
        expected = self.text('assess', self.file('clean.jsonl', clean))
        self.assertEqual([line.split(':')[0] for line in expected.splitlines()], ['b', 'a'])
        for name, content in (
                ('no last newline', clean.rstrip()), ('CRLF', clean.replace('\n', '\r\n')),
                ('indented', '  ' + '\n\t'.join(lines)), ('blank lines', '\n\n  \n' + '\n \r\n\n'.join(lines) + '\n\n'),
                ('a mark', '\ufeff' + clean), ('a mark by itself', '\ufeff\n' + clean),
                ('UTF-16', clean.encode('utf-16')), ('UTF-16 of the other order', clean.encode('utf-16-be'))):
            with self.subTest(name=name):
                file = self.file('cases.jsonl', content)
                self.assertEqual(self.text('assess', file), expected)
                given = pathlib.Path(self.folder, file).read_bytes()
                self.assertEqual(self.text('assess', '-', given=given), expected)

    def test_one_bad_line_costs_one_line(self):
        good = [json.dumps(line).encode() for line in LINES]
        for bad in (b'{"present": ["negl', b'{"id": "\xff\0"}', b'oops', b'{"a": \x00}', b'[' * 100000,
                    b'{"presen": []}', b'{"present": {"neglect": []}}'):
            with self.subTest(bad=bad[:30]):
                file = self.file('cases.jsonl', b'\n'.join((good[0], bad, good[1])))
                status, out, err = self.run_command('assess', file)
                told = dict(line.split(': ', 1) for line in out.splitlines())
                self.assertEqual(sorted(told), ['a', 'b', 'line 2'])
                self.assertIn('LEFT OUT', told['line 2'])
                # What can be read of a line is answered.
                self.assertEqual(status, 0 if b'presen' in bad and bad.endswith(b'}') else 1)
                self.assertRegex(err, r'^line 2: .*\n(  .*\n)+  \[[a-z0-9-]+\]\n$' if status == 1 else '^$')
                status, out, _ = self.run_command('policy', 'compare', 'stockport-2019', 'stockport@2024-06-01',
                                                  '--json', '--facts', file)
                answer = json.loads(out)
                self.assertEqual((status, answer['of'], len(answer['left_out'])), (1, 2, 1))
                self.assertEqual(answer['left_out'][0]['at']['line'], 2)

    def test_more_cases_than_one_record_may_be_long(self):
        """Two policies are asked of a year of a big council, case by case; a list of them is one text."""
        sides = ('stockport-2019', 'stockport@2024-06-01', '--facts')
        case = {'ward': 'a', 'present': ['neglect'], 'x-note': 'n' * 4000}
        lines = [json.dumps({'id': n, **case}) for n in range(2500)]
        lines[1200] = lines[1200][:-1]
        file = self.file('cases.jsonl', '\n'.join(lines))
        self.assertGreater((self.folder / file).stat().st_size, 9 << 20)
        for verb in ('impact', 'compare'):
            status, out, _err = self.run_command('policy', verb, *sides, file, '--json')
            answer = json.loads(out)
            n = answer['all']['total'] if verb == 'impact' else answer['of']
            self.assertEqual((status, n, answer['left_out'][0]['at']['line']), (1, 2499, 1201))
        self.assert_refused(('policy', 'compare', *sides, self.file('list.json', f'[{",".join(lines[:1200] * 2)}]')),
                            'too-large', 'one case per line')
        self.assert_refused(('policy', 'compare', *sides, self.file('many.jsonl', '{"present": []}\n' * 100001)),
                            'too-large', 'more than 100000 cases')
        self.assert_refused(('policy', 'impact', *sides, self.file('bad.jsonl', '{"a": 1}\n' + '{"a":\n' * 100001)),
                            'too-large', 'more than 100000 lines')

    def test_lists_of_children_come_through_a_pipe(self):
        self.file('children.csv', 'Child ID,Date of referral\na,2024-01-02\n')
        done = subprocess.run(['bash', '-c', '"$0" caseload <(cat children.csv)', PROGRAM], cwd=self.folder,
                              capture_output=True, text=True, timeout=60, check=False)
        self.assertEqual((done.returncode, '1 child' in done.stdout), (0, True), done.stderr)

    def test_ids_are_not_rounded(self):
        file = self.file('cases.jsonl', '{"id": 9007199254740993, "present": []}\n{"id": 0.10, "present": []}\n')
        self.assertEqual([line.split(':')[0] for line in self.text('assess', file).splitlines()],
                         ['9007199254740993', '0.10'])


class Words(CommandTest):
    """What a person meant, where a fact, an answer or a vote is wanted."""

    def facts(self, word, form='yaml'):
        text = (f'date: 2019-10-01\nfacts:\n  significant-harm: {word}\n' if form == 'yaml' else
                json.dumps({'date': '2019-10-01', 'facts': {'significant-harm': word}}))
        return self.answer('assess', *STOCKPORT, self.file(f'case.{form}', text))

    def test_facts(self):
        for words, form in ((('yes', 'Yes', 'Y', 'True', 'TRUE', 'on', 'present'), 'yaml'),
                            (('no', 'No', 'n', 'False', 'off', 'absent'), 'yaml'),
                            (('NULL', 'null', '~', '', 'unknown'), 'yaml'),
                            (('yes', 'TRUE', 'on', True), 'json'), (('no', 'False', 'OFF', False), 'json'),
                            (('', 'null', 'unknown', None), 'json')):
            answers = [self.facts(word, form) for word in words]
            for word, answer in zip(words, answers):
                with self.subTest(word=word, form=form):
                    self.assertEqual(answer, answers[0])
        self.assertEqual(self.facts('yes')['result']['level']['number'], 4)
        self.assertNotEqual(self.facts('no'), self.facts('NULL'))

    def test_votes(self):
        def outcome(word):
            votes = ''.join(f'  {agency}: {word}\n' for agency in ('local-authority', 'health', 'police'))
            text = f'at: 2019-10-01\ndecision: notify-serious-incident\nvotes:\n{votes}'
            return self.answer('vote', '--policy', 'cheshire-west-and-chester', self.file('vote.yaml', text))
        for one, other in (('yes', 'True'), ('yes', 'ON'), ('no', 'False'), ('abstain', 'Abstain')):
            self.assertEqual(outcome(one), outcome(other))
        self.assertNotEqual(outcome('yes'), outcome('no'))

    def test_text_stays_text(self):
        """Norway: an id that is a word of YAML 1.1, and one that is no number."""
        for given in ('no', 'on', '007'):
            dispute = f'id: {given}\nkind: between-partners\nevents: []\n'
            answer = self.answer('dispute', '--policy', 'england', '--on', '2019-10-01',
                                 self.file('dispute.yaml', dispute))
            self.assertEqual(answer['result']['id'], given)

    def test_a_name_behind_a_star_is_not_repeated(self):
        _status, out, err = self.run_command('assess', '--policy', 'england', self.file('a.yaml', 'name: *Robin\n'))
        self.assertIn('an alias', err)
        self.assertNotIn('Robin', out + err)


if __name__ == '__main__':
    unittest.main()
