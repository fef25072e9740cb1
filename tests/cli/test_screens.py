# SPDX-License-Identifier: LGPL-2.1-or-later
"""People and programs are told the same: what a program draws from JSON is what the command prints."""
import json
import re
import sys
import unittest

import test_conformance
from test_conformance import CONFORMANCE, OF_A_CASE

sys.path.insert(0, str(CONFORMANCE))
from screen import draw  # noqa: E402

SPEAK_FOR_NOW = (*OF_A_CASE, 'journey')


def words(text):
    return ' '.join(text.split())


def as_list(drawn):
    """The steps as the command lays them out when it needs a line for its count."""
    def join(found):
        details = '; '.join(filter(None, found.groups()[1:]))
        return f'- {found[1]}' + (f' ({details})' if details else '')

    drawn = re.sub(r'^  do +(.*)(?:\n  who +(.*))?(?:\n  when +(.*))?', join, drawn, flags=re.M)
    return re.sub(r'^  then +', '- ', drawn, flags=re.M)


def with_whole_steps(answer):
    """A list gives each step's own words, and not those that follow the headline."""
    steps = [{key: step[key] for key in step if key != 'after_headline'} for step in answer['summary']['steps']]
    return {**answer, 'summary': {**answer['summary'], 'steps': steps}}


class ScreensTest(test_conformance.ConformanceTest):
    def assert_prints(self, asked, answer):
        """Questions that do not fit on the first screen must be counted there, and shown with --explain."""
        printed = self.text(*asked)
        summary = answer['summary']
        if re.search(r'and \d+ more lines? \(see --explain\)', printed):
            n_shown = printed.count('\n  ? ')
            for question in summary['questions'][n_shown:]:
                self.assertIn(question['ask'], words(self.text(*asked, '--explain')))
            answer = {**answer, 'summary': {**summary, 'questions': summary['questions'][:n_shown]}}
        drawn = as_list(draw(with_whole_steps(answer))) if '\n- ' in printed else draw(answer)
        expected = words(re.sub(r'(more steps?) on the checklist', r'\1 (see --explain)', drawn))
        self.assertEqual(words(printed)[:len(expected)], expected)

    def test_all(self):
        """Every vector that has a first screen, of arrangements in force, run out and never held."""
        drawn = {}
        for path in sorted((CONFORMANCE / 'vectors').glob('*.json')):
            for vector in json.loads(path.read_text()):
                request = vector['request']
                if not test_conformance.can_be_said(request) or request.get('explain') or 'format' in request:
                    continue
                asked = [*self.arguments(request), '--packs', str(CONFORMANCE / 'packs')]
                # With no date at all, --json counts to today, and the text of these two gives only the due date.
                is_undated = request['verb'] in ('due', 'vote') and 'on' not in request
                if (request['verb'] in SPEAK_FOR_NOW or is_undated) and 'at' not in request:
                    asked += ['--at', '2026-12-24T11:00']
                with self.subTest(path.stem + ': ' + vector['name']):
                    out = self.run_command(*asked, '--json', *(['--lapsed'] if 'policy' in request else []))[1]
                    answer = json.loads(out) if out.startswith('{') else {}
                    if 'summary' not in answer:
                        continue
                    self.assertLess(len(answer['summary']['short']), 50)
                    # The other commands print a list, a table or a file.
                    if 'safeguard-ruling' not in answer and request['verb'] not in ('due', 'fund-shares'):
                        continue
                    if 'policy' in request and not request.get('model'):
                        asked.append('--no-model')
                    self.assert_prints(asked, answer)
                    drawn[request['verb']] = drawn.get(request['verb'], 0) + 1
        self.assertGreaterEqual(sum(drawn.values()), 150)
        self.assertLessEqual({'assess', 'incident', 'dispute', 'review', 'due', 'may', 'vote', 'meeting', 'check',
                              'risk', 'attendance', 'partnership', 'information', 'assurance', 'decisions'}, set(drawn))


if __name__ == '__main__':
    unittest.main()
