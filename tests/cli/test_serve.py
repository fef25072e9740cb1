# SPDX-License-Identifier: LGPL-2.1-or-later
"""`serve`: requests of the JSON door a line each, answered in order."""
import json
import os
import pathlib
import subprocess
import sys
import unittest

from command import CommandTest

CONFORMANCE = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'tests', 'conformance')
sys.path.insert(0, str(CONFORMANCE))
from matching import missing  # noqa: E402

LIST = '{"safeguard-request": 1, "verb": "policy-list"}'


class ServeTest(CommandTest):
    def serve(self, lines, *arguments):
        status, out, err = self.run_command('serve', *arguments, given=lines.encode())
        self.assertEqual((status, err), (0, ''))
        return [json.loads(line) for line in out.splitlines()]

    def test_every_vector(self):
        vectors = [vector for path in sorted((CONFORMANCE / 'vectors').glob('*.json'))
                   for vector in json.loads(path.read_text())]
        answers = self.serve(''.join(json.dumps(vector['request']) + '\n' for vector in vectors),
                             '--packs', str(CONFORMANCE / 'packs'))
        self.assertEqual(len(answers), len(vectors))
        for vector, answer in zip(vectors, answers):
            with self.subTest(vector['name']):
                self.assertIsNone(missing(vector['expect'], answer))

    def test_programs_need_not_search_messages(self):
        stockport = {'policy': 'stockport', 'on': '2019-10-01'}
        days, no_limit, left_out, pack, questions, diff = self.serve(''.join(
            json.dumps({'safeguard-request': 1, 'today': '2026-06-01', **request}) + '\n' for request in (
                {'verb': 'due', 'clock': 'rapid-review', 'from': '2019-10-04', 'explain': True, **stockport},
                {'verb': 'due', 'clock': 'strategy-discussion', 'from': '2019-10-04', **stockport},
                {'verb': 'assess', 'leave-out-unknown': True, 'input': {'absent': ['Zzqx', 'zzqy']}, **stockport},
                {'verb': 'policy-new', 'policy': 'rutland', 'from': '2026-04-01'},
                {'verb': 'policy-questions',
                 'answers': {'start': 'model', 'area': 'stockport', 'first-day': '2026-07-01', 'expired-edition': '2'}},
                {'verb': 'policy-diff', 'first': 'england-2018', 'second': 'england-2023'})))
        for day in days['clocks'][0]['days']:
            self.assertRegex(day['text'].removesuffix(day['description']), r'^\w+ \d+ Oct 2019 +$')
        self.assertEqual([answer['clocks'][0].get('no_limit') for answer in (days, no_limit)], [None, True])
        self.assertEqual([issue.get('hides_words') for issue in left_out['left_out']], [True, None])
        self.assertEqual(pack['id'], 'rutland-2026')
        self.assertEqual([questions[key] for key in ('id', 'area', 'from')],
                         ['stockport-arrangements', 'stockport', '2026-07-01'])
        self.assertEqual([choice['value'] for screen in questions['screens'] for question in screen['questions']
                          for choice in question['choices'] if choice.get('chosen')], ['adopt'])
        for difference in diff['differences']:
            self.assertTrue(difference['about'].endswith(difference['subject']))

    def test_one_bad_line_spoils_no_other(self):
        bad = ['{', 'null', '[]', '{"safeguard-request": 1, "verb": "no-such"}', '"\x01"', 'a\0b']
        answers = self.serve('\n\r\n'.join([LIST, *bad, LIST]))
        self.assertEqual(len(answers), len(bad) + 2)
        self.assertEqual(answers[0], answers[-1])
        self.assertIn('editions', answers[0])
        for answer in answers[1:-1]:
            self.assertEqual(list(answer), ['error'])

    def test_an_answer_comes_before_the_next_question(self):
        with subprocess.Popen([os.environ['SAFEGUARD'], 'serve'], stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE, text=True) as process:
            for _ in range(3):
                process.stdin.write(LIST + '\n')
                process.stdin.flush()
                self.assertIn('editions', json.loads(process.stdout.readline()))
            process.stdin.close()
            self.assertEqual(process.wait(timeout=60), 0)

    @unittest.skipUnless(os.path.exists('/dev/full'), 'there is no device that is always full')
    def test_an_answer_that_cannot_be_written(self):
        with open('/dev/full', 'w', encoding='utf-8') as full:
            done = subprocess.run([os.environ['SAFEGUARD'], 'serve'], input=LIST, stdout=full,
                                  stderr=subprocess.PIPE, text=True, timeout=60, check=False)
        self.assertEqual((done.returncode, 'could not be written' in done.stderr), (1, True))


if __name__ == '__main__':
    unittest.main()
