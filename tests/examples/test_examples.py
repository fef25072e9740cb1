# SPDX-License-Identifier: LGPL-2.1-or-later
"""What examples/ holds runs, says what it is there to say, and is what README.md shows."""
import datetime
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

import printed

ROOT = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
COMMAND = pathlib.Path(os.environ['SAFEGUARD'])
HERE = pathlib.Path(__file__).parent
# What each contact of the demo is made for: level, statute, emergency.
CONTACTS = {
    '01-doing-well': (1, None, False),
    '02-signs-of-struggling': (2, None, False),
    '03-needs-not-yet-clear': (2, None, False),
    '04-complex-and-growing': (3, None, False),
    '05-growing-but-not-complex': (3, None, False),
    '06-welfare-concern': (4, 'section-17', False),
    '07-significant-harm': (4, 'section-47', False),
    '08-call-from-a-neighbour': (None, None, True),
    '09-nothing-recorded': (None, None, False),
    '10-professional-differs': (4, 'section-17', False),
}
# rapid review, clocks
INCIDENTS = {
    'death-of-a-child': (True, [('notify-panel', '2019-10-14', 'met'),
                                ('rapid-review', '2019-10-30', 'running')]),
    'looked-after-child': (False, [('notify-looked-after-death', '2019-12-31', 'overdue')]),
}
# stage, state, what a step may lead to, breaches
PROCEEDINGS = {
    'mediation-in-2020': ('three-partners', 'open', {'mediation': 'open', 'chief-officers': 'open'},
                          []),
    'mediation-in-2022': ('three-partners', 'open',
                          {'mediation': 'no-holder', 'chief-officers': 'undecided'}, []),
    'partners-split': ('chief-officers', 'open', {}, []),
    'between-practitioners': (None, 'open', {}, []),
    'from-awareness-to-sign-off': ('rapid-review', 'open', {'with-the-panel': 'open'}, []),
    'signed-off-too-early': (None, 'completed', {}, ['act-out-of-order', 'clock-met-late']),
}
# What the concern of the README comes to, in whatever words.
CONCERN = ("Tell children's social care today", 'who ', 'Children Act 1989')


def run(command, **environment):
    environment = {**os.environ, **environment}
    environment.pop('COLUMNS', None)
    done = subprocess.run(command, env=environment, capture_output=True, timeout=120, check=False)
    if done.returncode or done.stderr:
        raise AssertionError(f'{command}: {done.returncode}: {done.stderr.decode()}')
    return done.stdout.decode()


def expected(name):
    return (HERE / name).read_text(encoding='utf-8')


class ExamplesTest(unittest.TestCase):
    maxDiff = None

    def assert_says(self, text, *fragments):
        for fragment in fragments:
            self.assertIn(fragment, text)

    def test_the_same_story_in_each_language(self):
        commands = json.loads(os.environ['SAFEGUARD_EXAMPLES'])
        story = run(commands['c'])
        self.assert_says(story, *CONCERN)
        for language, command in commands.items():
            with self.subTest(language=language):
                self.assertEqual(run(command), story)

    @unittest.skipUnless('GI_TYPELIB_PATH' in os.environ, 'built without introspection')
    def test_a_dispute_followed(self):
        python = json.loads(os.environ['SAFEGUARD_EXAMPLES'])['python'][0]
        self.assert_says(run([python, ROOT / 'examples' / 'python' / 'dispute.py']),
                         'Stage: mediation', '2020-03-16 to now', 'Can be escalated to chief-officers',
                         'Breach: The independent chair has mediated, Mon 16 Mar 2020')

    @unittest.skipUnless('GI_TYPELIB_PATH' in os.environ, 'built without introspection')
    def test_a_fund_stated(self):
        python = json.loads(os.environ['SAFEGUARD_EXAMPLES'])['python'][0]
        self.assertEqual(run([python, ROOT / 'examples' / 'python' / 'fund.py']),
                         expected('fund.txt'))

    def test_shell(self):
        path = f'{COMMAND.parent}{os.pathsep}{os.environ["PATH"]}'
        self.assert_says(run([ROOT / 'examples' / 'shell' / 'concern.sh'], PATH=path),
                         *CONCERN, 'Send the rapid review to the national panel by Tue 19 Jan 2027',
                         'Christmas Day', '2027-01-25')

    def test_policies_compared(self):
        path = f'{COMMAND.parent}{os.pathsep}{os.environ["PATH"]}'
        self.assert_says(run([ROOT / 'examples' / 'shell' / 'policies.sh'], PATH=path),
                         'contact-1: unchanged', 'incident-1: not notifiable to notifiable', 'Mon 13 May 2024')

    @unittest.skipUnless(printed.CLOCK and 'GI_TYPELIB_PATH' in os.environ, 'needs faketime and the Python package')
    def test_readme_program_prints_its_output(self):
        readme = (ROOT / 'README.md').read_text(encoding='utf-8')
        blocks = dict(printed.BLOCK.findall(readme))
        for date in (datetime.date(2027, 1, 13), datetime.date(2028, 2, 29)):
            done = printed.run([sys.executable, '-c', blocks['python']], ROOT, date)
            self.assertEqual((done.stdout, done.stderr), (blocks['text'], ''))

    @unittest.skipUnless(printed.CLOCK, 'faketime is not installed')
    def test_another_date_leaves_no_shared_memory(self):
        before = set(os.listdir('/dev/shm'))
        done = printed.run(['sh', '-c', 'date +%F; echo $$ $PPID'], ROOT, datetime.date(2028, 2, 29))
        date, *processes = done.stdout.split()
        self.assertEqual((date, len(processes)), ('2028-02-29', 2))
        added = set(os.listdir('/dev/shm')) - before
        self.assertEqual(added & {f'faketime_shm_{process}' for process in processes}, set())

    def test_stockport_cases(self):
        with tempfile.TemporaryDirectory() as folder:
            run([ROOT / 'examples' / 'stockport' / 'run-demo'], DEMO_OUTPUT=folder)
            texts = {path.stem: path.read_text(encoding='utf-8') for path in pathlib.Path(folder).glob('*.txt')}
            rulings = {path.stem: json.loads(path.read_text(encoding='utf-8'))
                       for path in pathlib.Path(folder).glob('*.json')}
        self.assertEqual(set(rulings), {*CONTACTS, *INCIDENTS, *PROCEEDINGS, 'rapid-review'})
        for name, (level, statute, emergency) in CONTACTS.items():
            result = rulings[name]['result']
            self.assertEqual(((result['level'] or {}).get('number'), result['statute'],
                              result['emergency']), (level, statute, emergency), name)
        for name, (review, clocks) in INCIDENTS.items():
            self.assertIs(rulings[name]['result']['rapid_review'], review)
            self.assertEqual([(clock['id'], clock['due'], clock['state'])
                              for clock in rulings[name]['clocks']], clocks)
        for name, (stage, state, steps, breaches) in PROCEEDINGS.items():
            result = rulings[name]['result']
            self.assertEqual((result['stage'], result['state']), (stage, state), name)
            self.assertEqual({step['to']: step['answer'] for step in result['next'] if step['to']},
                             steps, name)
            self.assertEqual([breach['code'] for breach in result['breaches']], breaches, name)
        self.assertLessEqual(set(rulings), set(texts))
        for name, fragment in (('08-call-from-a-neighbour', 'IMMEDIATE DANGER'),
                               ('looked-after-child', 'Christmas Day'),
                               ('death-of-a-child', 'panel-guidance'),
                               ('rapid-review', 'panel-guidance  Wed 6 Nov 2019'),
                               ('rapid-review', 'Wed 30 Oct 2019  15  due')):
            self.assert_says(texts[name], fragment)


if __name__ == '__main__':
    unittest.main()
