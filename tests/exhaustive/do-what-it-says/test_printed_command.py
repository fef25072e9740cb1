# SPDX-License-Identifier: LGPL-2.1-or-later
"""Answers each question in an incident with the command that is printed above it.

The answer must be accepted, end the question, and change only the child that it is about."""
import itertools
import json
import os
import pathlib
import re
import shlex
import subprocess
import tempfile
import unittest

from routes import ABUSE
from safeguard import Area
from setting import parse_entry

DANGER = 'immediate-danger'
KNOWN = f'in-area looked-after=no {DANGER}=no'
HARMED = f'child-seriously-harmed child-died=no {ABUSE} {KNOWN}'
FIRST = [[], [f'age=1 child-died {ABUSE}=no {KNOWN}'], [f'age=6 {HARMED}']]
SECOND = [['age=4 child-seriously-harmed in-area'], [f'age=4 {ABUSE} in-area'], ['age=0 child-died in-area'],
          [f'age=4 child-seriously-harmed {ABUSE} in-area'], [f'age=4 {HARMED}', f'child-seriously-harmed {ABUSE}']]
AREA = Area.open('leeds')


def create(first, second, second_id='B'):
    """The command reads the real clock, so a second report is dated today."""
    record = AREA.create('incident')
    record.add('authority-aware', at='2025-11-03')
    for child, entries in ('A', first), (second_id, second):
        for is_later, entry in enumerate(entries):
            record.add(*parse_entry(f'facts {entry}'), child=child, **{} if is_later else {'at': '2025-11-03'})
    return record


def read_children(result):
    return {row['child']: row['facts'] for row in result.table('children').rows}


def find_default_child(result):
    """The web app and the command's prompts fill this in."""
    steps = json.loads(result.to_json())['result']['next_steps']
    return next(step['schema'] for step in steps if step['act'] == 'facts')['properties']['child']['default']


class PrintedCommandTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.path = pathlib.Path(folder.name, 'incident.json')

    def run_command(self, record, arguments):
        """The shell reads the arguments, as it does when somebody pastes them."""
        self.path.write_text(record.to_json(), encoding='utf-8')
        line = f'{shlex.quote(os.environ["SAFEGUARD"])} {arguments.replace("FILE", self.path.name)}'
        done = subprocess.run(line, shell=True, cwd=self.path.parent, stdin=subprocess.DEVNULL, capture_output=True,
                              encoding='utf-8')
        self.assertEqual(done.returncode, 0, done.stderr)
        return ' '.join(done.stdout.split())

    def check_answers(self, record, child):
        before = record.evaluate()
        shown = self.run_command(record, 'show FILE')
        # With many steps, there is no room for the questions.
        if 'FIELD=VALUE' not in shown:
            shown = self.run_command(record, 'show FILE --explain')
        printed = re.search(r"'safeguard (add FILE facts.*?FIELD=VALUE)'", shown)[1]
        self.assertTrue(before.summary.questions)
        for question, value in itertools.product(before.summary.questions, ('yes', 'no')):
            self.assertEqual(question.child, None if question.fact == DANGER else child)
            self.run_command(record, printed.replace('FIELD=VALUE', f'{question.fact}={value}'))
            after = AREA.load(self.path.read_text(encoding='utf-8')).evaluate()
            self.assertNotIn((question.fact, question.child), [(one.fact, one.child) for one in after.questions])
            self.assertEqual(read_children(after).keys(), read_children(before).keys())
            if question.child is not None:
                self.assertEqual(read_children(after) | {child: None}, read_children(before) | {child: None})

    def test_each_answer_is_about_the_right_child(self):
        for first, second in itertools.product(FIRST, SECOND):
            with self.subTest(first=first, second=second):
                record = create(first, second)
                self.check_answers(record, find_default_child(record.evaluate()))

    def test_an_id_is_quoted_for_the_shell(self):
        for child in 'Twin 2', 'B (twin)', "B's twin", 'B$1', 'B"2':
            with self.subTest(child):
                self.check_answers(create(FIRST[1], SECOND[0], child), child)

    def test_json_and_the_form_have_the_same_child(self):
        result = create(FIRST[1], SECOND[0]).evaluate()
        written = json.loads(result.to_json())
        for questions in written['questions'], written['summary']['questions']:
            self.assertEqual({one.get('child') for one in questions if one['fact'] != DANGER}, {'B'})
        self.assertEqual(find_default_child(result), 'B')

    def test_a_child_with_no_id_is_not_named(self):
        record = AREA.create('incident')
        record.add(*parse_entry(f'facts {SECOND[0][0]}'))
        self.assertEqual({question.child for question in record.evaluate().questions}, {None})


if __name__ == '__main__':
    unittest.main()
