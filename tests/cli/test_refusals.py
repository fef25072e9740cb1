# SPDX-License-Identifier: LGPL-2.1-or-later
"""Bad input: a stable code, the place in the user's own file, a remedy, and no more."""
import json
import unittest

from command import STOCKPORT, CommandTest

LIMIT = 8 * 1024 * 1024
ALIASES = 'a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n' + ''.join(
    f'a{i}: &a{i} [{", ".join([f"*a{i - 1}"] * 10)}]\n' for i in range(1, 12))
PACK = '''safeguard-pack: 1
id: {id}
area: {id}
title: {id}
in-force: {{from: 2019-01-01, verified: false, because: made up}}
builds-on: [{on}]
sources: {{}}
'''
# name, content, code, line, column, path, in the message or the nearest name
TEXTS = (
    ('unknown fact', '{"present": ["significant-ham"]}', 'unknown-fact', 1, 14, 'present[0]',
     'significant-harm'),
    ('a flag that is a number', '{"facts": {"significant-harm": 3}}', 'wrong-type', 1, 32,
     'facts.significant-harm', 'yes-or-no'),
    ('a number beyond 64 bits', '{"facts": {"significant-harm": 99999999999999999999}}',
     'out-of-range', 1, 32, 'facts.significant-harm', 'expected a number from'),
    ('a number below 64 bits', '{"facts": {"significant-harm": -99999999999999999999}}',
     'out-of-range', 1, 32, 'facts.significant-harm', 'expected a number from'),
    ('NaN', '{"facts": {"significant-harm": NaN}}', 'wrong-type', 1, 32, 'facts.significant-harm',
     'yes or no'),
    ('both present and absent', '{"present": ["complex-needs"],\n "absent": ["complex-needs"]}',
     'contradiction', 2, 13, 'absent[0]', 'complex-needs'),
    ('text for a list', '{"absent": "significant-harm"}', 'wrong-type', 1, 12, 'absent',
     'expected a list'),
    ('a list for a map', '[]', 'wrong-type', 1, 1, None, 'expected a map'),
    ('unknown key', '{"presant": []}', 'unknown-key', 1, None, None, 'present'),
    ('impossible date', '{"date": "2019-02-29"}', 'impossible-date', 1, None, 'date',
     'not a valid date'),
    ('half a character', '{"present": ["café'.encode('utf-16')[:-1], 'not-utf8', 1, 18, None, 'UTF-16'),
    ('NUL', b'{"present": [\0]}', 'contains-nul', 1, 14, None, 'NUL'),
    ('a spelled NUL', '{"present": ["\\u0000"]}', 'contains-nul', 1, None, None, 'NUL'),
    ('two documents', 'present: []\n---\npresent: []\n', 'several-documents', 2, 1, None,
     'second document'),
    ('nothing', '', 'empty-document', 1, 1, None, 'is empty'),
    ('an open bracket', '{"present": [', 'malformed-text', None, None, None, ''),
    ('an alias bomb', ALIASES, 'too-many-nodes', None, None, None, '500000'),
    ('10 MB of YAML', 'present: []\n' + 'x: y\n' * 2000000, 'too-large', None, None, None,
     str(LIMIT)),
    ('32,000 duplicate keys', '{' + ', '.join(['"k": 1'] * 32000) + '}', 'duplicate-key', 1, 10,
     None, "'k'"),
    ('32,000 keys, the last a duplicate',
     '{' + ', '.join(f'"k{i}": 1' for i in range(32000)) + ', "k0": 1}', 'duplicate-key', 1, None,
     None, "'k0'"),
    ('100,000 nested brackets', '[' * 100000, 'too-deep', 1, 65, None, '64'),
)


class RefusalsTest(CommandTest):
    def assert_place(self, error, line, column, path):
        at = error['at'] or {}
        for name, expected in (('line', line), ('column', column), ('path', path)):
            if expected is not None:
                self.assertEqual(at[name], expected, error)

    def assert_left_out(self, arguments, code, *fragments, given=b''):
        """What cannot be read of a contact: people are told and answered, a program is refused."""
        said = ' '.join(self.text(*arguments, given=given).split())
        self.assertRegex(said, "^LEFT OUT: .* This answer does not take that into account")
        for fragment in fragments:
            self.assertIn(fragment, said)
        status, out, _ = self.run_command(*arguments, '--json', given=given)
        error = json.loads(out)['error']
        self.assertEqual((status, error['code']), (1, code))
        return error

    def test_whatever_is_wrong_with_its_date_or_its_box_a_sign_counts(self):
        for record, headline in (
                ({'present': 'neglect'}, "Tell children's social care today"),
                ({'facts': {'abuse': 'suspected'}}, "Tell children's social care today"),
                ({'events': {'abuse': '2026-12-32'}}, "Tell children's social care today"),
                ({'events': {'taken-into-police-protection': '2026-12-22T09:00'}}, 'Find out now where the child is'),
                ({'present': 'overdose'}, 'Call 999 now. Ask for an ambulance'),
                ({'overdose': True}, 'Call 999 now. Ask for an ambulance'),
                ({'present': ['over dose']}, 'Call 999 now. Ask for an ambulance'),
                ({'present': ['child-told, overdose']}, 'Call 999 now. Ask for an ambulance')):
            with self.subTest(record=record):
                self.assertIn(headline, self.text('assess', '-', given=json.dumps(record).encode()))
        for record in ({'events': {'abuse': ''}}, {'present': ['overdue']}, {'absent': 'neglect'},
                       {'present': ['no signs of abuse, neglect']}):
            with self.subTest(record=record):
                said = self.text('assess', '-', given=json.dumps(record).encode())
                self.assertNotIn("Tell children's social care today\n", said)
                self.assertNotIn('Call 999 now', said)

    def test_a_word_that_nobody_knows_withholds_no_answer(self):
        file = self.file('case.json', '{"present": ["xyzzy", "immediate-danger"], '
                                      '"facts": {"domestic abuse": "yes", "plugh": "yes"}}')
        shown = self.text('assess', file)
        above, below = shown.split('LEFT OUT: ', 1)
        self.assertTrue(above.startswith('!!! IMMEDIATE DANGER'))
        self.assertIn("no fact 'xyzzy'", below)
        self.assertIn("LEFT OUT: the policy has no fact 'plugh'", below)
        self.assertIn("tell children's social care today", ' '.join(below.split()))

    def test_files(self):
        for verb in ('assess', 'incident'):
            for name, content, code, line, column, path, fragment in TEXTS:
                if verb == 'incident' and code in ('unknown-fact', 'contradiction') \
                        or verb == 'incident' and path == 'facts.significant-harm':
                    continue
                with self.subTest(verb=verb, name=name):
                    file = self.file('case.json', content)
                    # A mistake in one part of a contact keeps nobody from the answer to the rest.
                    spared = verb == 'assess' and (path is not None or code == 'unknown-key')
                    refused = self.assert_left_out if spared else self.assert_refused
                    error = refused((verb, *STOCKPORT, file), code, fragment)
                    self.assertEqual(error['source'], file)
                    self.assert_place(error, line, column, path)

    def test_text_begins_with_the_place(self):
        file = self.file('incident.json', '{"present": ["child-dyed"]}')
        _, _, err = self.run_command('incident', *STOCKPORT, file)
        first, question, remedy, code = err.splitlines()
        self.assertRegex(first, r"^incident\.json:1:14: present\[0\]: .*'child-dyed'")
        self.assertEqual(question, "  Did you mean 'child-died'?")
        self.assertIn('policy show', remedy)
        self.assertEqual(code, '  [unknown-fact]')

    def test_standard_input(self):
        for given, code in ((b'{"present": [\0]}', 'contains-nul'), (b'\xff', 'wrong-type'),
                            (b' ' * (LIMIT + 1), 'too-large'),
                            (b'{"present": ["x"]}', 'unknown-fact')):
            refused = self.assert_left_out if code == 'unknown-fact' else self.assert_refused
            error = refused(('assess', *STOCKPORT, '-'), code, given=given)
            self.assertEqual(error['source'], 'standard input')

    def test_options(self):
        due = ('due', '--policy', 'stockport', '--clock', 'rapid-review')
        concern = self.file('concern.json', '{"present": ["needs-unclear"]}')
        dispute = self.file('dispute.json', '{"id": "d", "events": []}')
        for arguments, code, fragment, nearest in (
                (('dispute', '--policy', 'stokport', dispute), 'unknown-area', 'stokport',
                 'stockport'),
                (('policy', 'show', 'stokport'), 'unknown-area', 'stokport', 'stockport'),
                (('assess', '--policy', 'stockport', '--on', '2010-01-01', concern), 'no-edition',
                 'starts on Thu 1 Apr 2010', 'england-2010'),
                (('assess', '--policy', 'stockport', '--on', '2019-02-29', concern),
                 'impossible-date', '--on: ', None),
                (('assess', *STOCKPORT, '--at', '2026-03-29T01:30', concern), 'impossible-time',
                 '--at: ', None),
                (('may', '--policy', 'england-and-wales', '--on', '2019-10-01', 'executive', 'decide', 'improvement'),
                 'section-absent', '', None),
                ((*due, '--from', '2019-13-01'), 'impossible-date', '--from: ', None),
                (('due', '--clock', 'rapid-revue', '--from', '2019-10-09'), 'unknown-timescale',
                 '--clock: ', 'rapid-review'),
                ((*due, '--from', '2019-10-09', '--event', 'notification-send=2019-10-11'),
                 'unknown-event', '--event notification-send: ', 'notification-sent'),
                (('working-days', '2019-02-29', '5'), 'impossible-date', 'DATE: ', None),
                (('working-days', '2019-02-28', '99999'), 'out-of-range', 'N: ', None),
                (('assess', *STOCKPORT, 'nowhere.json'), 'file-unreadable', 'nowhere.json: ', None),
                (('assess', *STOCKPORT, '/'), 'file-unreadable', '/: ', None),
                (('policy', 'list', '--packs', 'nowhere'), 'file-unreadable', 'nowhere', None)):
            with self.subTest(arguments=arguments):
                error = self.assert_refused(arguments, code, fragment)
                self.assertEqual(error['nearest'], nearest)

    def test_a_circle_of_layers(self):
        self.file('one.yaml', PACK.format(id='one', on='two'))
        self.file('two.yaml', PACK.format(id='two', on='one'))
        for packs in (('--packs', 'one.yaml', '--packs', 'two.yaml'), ('--packs', '.')):
            error = self.assert_refused(('policy', 'show', 'one', '--on', '2020-01-01', *packs),
                                        'layer-cycle', 'one', 'two')
            self.assertTrue(error['source'].endswith('.yaml'))

    def test_a_bad_pack_loads_nothing(self):
        self.file('bad.yaml', PACK.format(id='bad', on='england') + 'timescales: []\n')
        self.assert_refused(('policy', 'show', 'stockport', '--on', '2019-10-01',
                             '--packs', 'bad.yaml', '--packs', 'nowhere.yaml'), 'file-unreadable')

    def test_no_terminal_obeys_what_a_file_says(self):
        file = self.file('case.json', '{"present": ["\\u001b[31mred\\u009b31m"]}')
        error = self.assert_left_out(('assess', *STOCKPORT, file), 'unknown-fact', "'?[31mred?31m'")
        self.assertNotIn('red', error['message'])

    def test_a_long_name_is_cut_between_characters(self):
        file = self.file('case.json', json.dumps({'present': ['x' + 'é' * 100]},
                                                 ensure_ascii=False))
        self.assert_left_out(('assess', *STOCKPORT, file), 'unknown-fact', 'xéééé')

    def test_a_name_that_is_not_utf8(self):
        self.assert_misused((b'policy', b'show', b'caf\xe9'), 'UTF-8')


if __name__ == '__main__':
    unittest.main()
