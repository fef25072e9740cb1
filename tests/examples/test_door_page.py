# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks that the request reference shows each type with a request and an answer from the conformance vectors.

The vectors run in every language, so the page's examples stay correct.
"""
import json
import os
import pathlib
import re
import subprocess
import sys
import unittest

ROOT = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
CONFORMANCE = ROOT / 'tests' / 'conformance'
sys.path.insert(0, str(CONFORMANCE))
from matching import missing  # noqa: E402

PAGE = (ROOT / 'doc' / 'reference' / 'requests.md').read_text(encoding='utf-8')
BLOCK = re.compile(r'^```(\w+)\n(.*?)^```$', re.M | re.S)


def vectors():
    return [vector for path in sorted((CONFORMANCE / 'vectors').glob('*.json'))
            for vector in json.loads(path.read_text(encoding='utf-8'))]


def shown(expected):
    """What a vector expects, as a reader has it: some items of a list are a list."""
    if isinstance(expected, dict):
        return shown(expected['$some']) if '$some' in expected else {
            key: shown(value) for key, value in expected.items()}
    return [shown(item) for item in expected] if isinstance(expected, list) else expected


class DoorPageTest(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        verbs = PAGE.partition('\n## Request types\n')[2].partition('\n## ')[0]
        cls.sections = {section.partition('\n')[0]: section for section in verbs.split('\n### ')[1:]
                        if BLOCK.search(section)}

    def test_each_verb_has_a_heading(self):
        unknown = {vector['request']['verb'] for vector in vectors()
                   if vector['expect'].get('error', {}).get('code') == 'unknown-verb'}
        self.assertEqual(set(self.sections),
                         {vector['request'].get('verb') for vector in vectors()} - unknown - {None})

    def test_each_request_and_answer_is_that_of_a_vector(self):
        for verb, section in self.sections.items():
            with self.subTest(verb):
                request, answer = (json.loads(block) for language, block in BLOCK.findall(section)
                                   if language == 'json')
                self.assertEqual(request['verb'], verb)
                self.assertIn(answer, [shown(vector['expect']) for vector in vectors()
                                       if vector['request'] == request])

    def test_the_first_call(self):
        done = subprocess.run([os.environ['SAFEGUARD_DOOR_EXAMPLE']], capture_output=True, text=True, check=True)
        answer = json.loads(BLOCK.findall(self.sections['working-days'])[1][1])
        self.assertIsNone(missing(answer, json.loads(done.stdout)))


if __name__ == '__main__':
    unittest.main()
