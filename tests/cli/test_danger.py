# SPDX-License-Identifier: LGPL-2.1-or-later
"""Danger comes through: a mistake in a record, an area or a pack keeps nobody from 999, and no child from a list.

Immediate danger comes before every other rule (Working Together).
"""
import json
import re
import unittest

from command import CommandTest

ALARM = '!!! IMMEDIATE DANGER'
DANGER = '"present": ["immediate-danger"]'
TODAY = '"date": "2026-12-24"'


class DangerTest(CommandTest):
    def assess(self, record, *options):
        """(status, stdout, stderr), the texts as one line each."""
        status, out, err = self.run_command('assess', *options, '-', given=record.encode())
        return status, ' '.join(out.split()), ' '.join(err.split())

    def test_no_overdose_is_known_of_other_danger(self):
        for words, is_overdose in (('immediate danger', False), ('she has taken an overdose', True)):
            told = self.text('assess', '-', given=f'{{"present": ["flibbertigibbet", "{words}"]}}'.encode())
            self.assertIn('Call 999 now', told)
            self.assertEqual('overdose' in told, is_overdose)

    def test_the_alarm_stands_first_and_the_mistake_below_it(self):
        for mistake, named in (('"hair": "red"', "'hair'"), ('"absent": ["immediate-danger"]', 'immediate-danger'),
                               ('"facts": {"xyzzy": "yes"}', "'xyzzy'"), ('"date": "yesterday"', 'date'),
                               ('"absent": "neglect"', 'absent'), ('"events": {"xyzzy": "2026-12-24"}', "'xyzzy'"),
                               ('"events": {"referral-received": "2026-02-30"}', 'referral-received')):
            with self.subTest(mistake=mistake):
                status, out, err = self.assess(f'{{{DANGER}, {mistake}}}')
                self.assertEqual((status, err), (0, ''))
                self.assertTrue(out.startswith(ALARM), out)
                self.assertIn('999', out.split('LEFT OUT')[0])
                self.assertIn(named, out.split('LEFT OUT: ')[1])

    def test_what_cannot_be_answered_is_refused_below_the_alarm(self):
        for record in (f'{{{DANGER}', f'{{{DANGER}, "x": 1, "x": 2}}', f'[[{{{DANGER}}}]]', f'{{"x": "\0", {DANGER}}}'):
            with self.subTest(record=record):
                status, out, err = self.assess(record)
                self.assertEqual(status, 1)
                self.assertTrue(out.startswith(ALARM), out)
                self.assertIn('Call 999 now.', out)
                self.assertRegex(err, r'\[[a-z-]+\]$')

    def test_peoples_words(self):
        for words in ('in immediate danger', 'Danger', 'at immediate risk', 'life at risk', 'needs 999',
                      'not safe right now', "isn\u2019t safe right now", 'IN DANGER!', 'imediate danger'):
            with self.subTest(words=words):
                _, out, _ = self.assess(json.dumps({'present': [words, 'additional-need']}))
                self.assertTrue(out.startswith(ALARM), out)
        for words in ('not in danger now', 'no immediate danger', 'danger has passed'):
            with self.subTest(words=words):
                _, out, _ = self.assess(json.dumps({'present': [words]}))
                self.assertNotIn(ALARM, out)

    def test_every_child_of_a_list_has_a_line(self):
        lines = (f'{{"id": "A", {TODAY}, "present": ["additional-need"]}}',
                 f'{{"id": "B", {TODAY}, "present": ["xyzzy"]}}',
                 f'{{"id": "C", {TODAY}, "present": ["neglect"}}',
                 f'{{"id": "D", {TODAY}, {DANGER}, "hair": "red"}}',
                 f'{{"id": "E", {TODAY}, {DANGER}',
                 f'{{{TODAY}, "present": ["neglect"], "present": []}}')
        file = self.file('night.jsonl', '\n'.join(lines) + '\n')
        status, out, err = self.run_command('assess', file)
        told = dict(line.split(': ', 1) for line in out.splitlines())
        self.assertEqual((status, list(told)), (1, ['D', 'E', 'C', 'line 6', 'B', 'A']))
        self.assertRegex(told['B'], r"LEFT OUT: present\[0\]: .*'xyzzy'")
        for refused in ('C', 'line 6'):
            self.assertRegex(told[refused], '^LEFT OUT, .* may be in danger or at risk of harm')
        for danger in ('D', 'E'):
            self.assertRegex(told[danger], '^IMMEDIATE DANGER: .*999')
        self.assertEqual(re.findall(r'^(\S.*?):', err, re.M), ['line 3', 'line 5', 'line 6'])

    def test_a_question_of_harm_stands_above_what_is_settled(self):
        """Whoever reads from the top asks about that child before the line of one who does well."""
        settled = '"absent": ["immediate-danger", "significant-harm", "likely-significant-harm"]'
        lines = (f'{{"id": "well", {TODAY}, "present": ["good-progress"], {settled}}}',
                 f'{{"id": "asked", {TODAY}, "present": ["additional-need"]}}')
        out = self.text('assess', '-', given='\n'.join(lines).encode())
        self.assertEqual([line.split(':')[0] for line in out.splitlines()], ['asked', 'well'])

    def test_a_program_is_refused_and_told_of_whom(self):
        lines = f'{{"id": "A", {DANGER}, "hair": 1}}\n{{"id": "B", "hair": 1}}\n{{"id": "C, {DANGER}}}\n{{"hair": 1}}\n'
        status, out, err = self.run_command('assess', '--json', '-', given=lines.encode())
        answers = [json.loads(line) for line in out.splitlines()]
        self.assertEqual((status, err), (1, ''))
        self.assertTrue(all('error' in answer for answer in answers))
        self.assertEqual([answer.get('id') for answer in answers], ['A', 'B', 'C', None])
        self.assertEqual(['danger' in answer for answer in answers], [True, False, True, False])
        alone = self.assess(f'{{"id": "A", {DANGER}, "hair": 1}}', '--json')[1]
        self.assertEqual(set(json.loads(alone)), {'error', 'danger'})

    def test_a_pack_that_cannot_be_read(self):
        self.file('bad.yaml', 'safeguard-pack: [')
        status, out, err = self.assess(f'{{{DANGER}}}', '--packs', 'bad.yaml')
        self.assertEqual(status, 1)
        self.assertTrue(out.startswith(ALARM), out)
        self.assertIn('bad.yaml', err)
        status, out, err = self.assess(f'{{"id": "A", {DANGER}}}\n{{"id": "B"}}\n', '--packs', 'bad.yaml')
        self.assertEqual(status, 1)
        self.assertRegex(out, '^A: IMMEDIATE DANGER: .* B: LEFT OUT, ')
        self.assertEqual(err.count('bad.yaml'), 1)

    def test_an_area_without_rules_for_it(self):
        for name, said in (('london', 'for this in London'), ('Sussex', 'for this in Sussex'),
                           ('greater-manchester', 'for this in Greater Manchester'),
                           ('pan-cheshire', 'for this in Pan Cheshire'),
                           ('Merseyside', "'Merseyside'"), ('Merseyside Police', "'Merseyside Police'"),
                           ('stokport', "did you mean 'stockport'?")):
            options = ('--policy', name, '--on', '2026-12-24')
            with self.subTest(name=name):
                status, out, _ = self.assess('{"present": ["significant-harm"]}', *options)
                self.assertEqual(status, 0)
                self.assertIn(said, out.split('Child protection')[0])
                self.assertIn('This answer uses the national rules', out)
                status, out, _ = self.assess(f'{{{DANGER}}}', *options, '--json', '--no-model')
                refused = json.loads(out)
                self.assertEqual((status, set(refused)), (1, {'error', 'danger', 'in_part'} & set(refused)))
                status, out, _ = self.assess(f'{{{DANGER}}}', *options, '--json', '--lapsed')
                answer = json.loads(out)
                self.assertEqual((status, answer['result']['emergency']), (0, True))
                self.assertIn(said, answer['lapsed']['says'])
        for verb, record in (('journey', '{"id": "c", "events": []}'), ('incident', '{"present": ["child-died"]}')):
            out = self.text(verb, '--policy', 'Merseyside', '--on', '2026-12-24', '-', given=record.encode())
            self.assertIn('This answer uses the national rules', ' '.join(out.split()))

    def test_arrangements_that_have_no_such_fact(self):
        """A pack that builds on nothing has its own facts alone."""
        self.file('alone.yaml', 'safeguard-pack: 1\nid: ours-2026\narea: ours\ntitle: Ours\nsources: {}\n'
                                'in-force: {from: 2026-01-01}\nthresholds: {harm: {signs: []}}\n')
        options = ('--packs', 'alone.yaml', '--policy', 'ours', '--on', '2026-12-24')
        for danger in ('immediate-danger', 'overdose'):
            with self.subTest(danger=danger):
                record = f'{{"id": "A", "present": ["{danger}"]}}'
                status, out, _ = self.assess(record, *options)
                self.assertEqual(status, 0)
                self.assertTrue(out.startswith(ALARM), out)
                status, out, _ = self.assess(f'{{"id": "B"}}\n{record}\n', *options)
                self.assertEqual(status, 0)
                self.assertRegex(out, '^A: IMMEDIATE DANGER: .*999')

    def test_other_verbs(self):
        for verb, record in (('incident', f'{{{DANGER}, "hair": "red"}}'),
                             ('journey', '{"id": "c", "hair": 1, "events": [{"type": "in danger", "at": "today"}]}'),
                             ('journey', '{"id": "c", "events": [{"type": "immediate-danger", "at": "today"}, 1]}'),
                             ('review', '{"id": "r", "events": [{"type": "immediate-risk", "at": "2026-02-30"}]}')):
            with self.subTest(verb=verb):
                status, out, _ = self.run_command(verb, '-', given=record.encode())
                self.assertEqual(status, 1)
                self.assertTrue(out.startswith(ALARM), out)

    def test_an_ambulance_for_a_child_who_is_hurt(self):
        for verb, record in (('assess', f'{{{DANGER}}}'), ('incident', f'{{{DANGER}}}'),
                             ('incident -p stockport', f'{{{DANGER}}}'),
                             ('journey', '{"id": "c", "events": [{"type": "overdose", "at": "2026-12-20"}]}')):
            with self.subTest(verb=verb):
                out = self.text(*verb.split(), '-', given=record.encode())
                self.assertIn('Ask for an ambulance', ' '.join(out.split()).split(' who ')[0])

    def test_a_day_or_a_level_that_is_none_is_no_sign_of_harm(self):
        case = {'present': ['additional-need'], 'absent': ['immediate-danger', 'significant-harm',
                                                           'likely-significant-harm']}
        judged = {'level': 9, 'by': 'social worker', 'when': '2026-12-24', 'reason': 'known history'}
        for mistake, understood in (({'date': 'yesterday'}, True), ({'judgements': [judged]}, True),
                                    ({'facts': {'xyzzy': 'yes'}}, False)):
            out = self.text('assess', '-', given=json.dumps({**case, **mistake}).encode())
            self.assertEqual('early help' in out, understood, out)

    def test_a_sign_where_nothing_reads_it(self):
        """Neither a "no" to harm nor one to any sign takes back the sign that is named."""
        case = {'present': ['additional-need'], 'absent': ['signs-of-harm', 'immediate-danger', 'significant-harm',
                                                           'likely-significant-harm']}
        for mistake, understood in (({'sexual-abuse': 'told a teacher'}, False), ({'neglect': True}, False),
                                    ({'concern': 'neglect'}, False),
                                    ({'present': ['additional-need', 'domestic-abusive']}, False),
                                    ({'neglect': ''}, True), ({'neglect': 'not seen'}, True),
                                    ({'ward': 'Edgeley'}, True), ({'present': ['additional-need', 'xyzzy']}, True)):
            with self.subTest(mistake=mistake):
                out = self.text('assess', '-', given=json.dumps({**case, **mistake}).encode())
                self.assertEqual('early help' in out, understood, out)

    def test_what_is_told_against_a_no(self):
        """A form says "no" to danger; its own account of what happened says otherwise."""
        case = {'absent': ['immediate-danger'], 'facts': {'What happened': 'baby not breathing'}}
        self.assertTrue(self.text('assess', '-', given=json.dumps(case).encode()).startswith(ALARM))

    def test_an_event_that_is_left_out(self):
        record = '{"id": "c", "events": [{"type": "immediate-danger", "at": "2026-02-30"}]}'
        out = self.text('journey', '-', given=record.encode())
        self.assertTrue(out.startswith(ALARM), out)
        self.assertEqual(out.count(ALARM), 1)

    def test_a_line_for_a_server(self):
        asked = b'{"safeguard-request": 1, "verb": "assess", "input": {"id": "\0", ' + DANGER.encode() + b'}}\n'
        status, out, _ = self.run_command('serve', given=asked)
        self.assertEqual((status, set(json.loads(out))), (0, {'error', 'danger'}))


if __name__ == '__main__':
    unittest.main()
