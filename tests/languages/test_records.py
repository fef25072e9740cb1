# SPDX-License-Identifier: LGPL-2.1-or-later
"""One set of scripts gives the same results through the Area API of every language."""
import datetime
import json
import os
import unittest

import records_expected
import safeguard

COMMANDS = json.loads(os.environ['SAFEGUARD_RECORDS'])


def value_of(step, answer):
    """What the programs print for a step."""
    if 'error' in answer:
        return {'error': answer['error']['code']}
    return {'reload': answer.get('record'), 'evaluate': answer, 'list': answer, 'compare': answer,
            'transfer': answer.get('record'),
            'add': {'id': answer.get('event_id')}}.get(step['do'], {'revision': answer.get('revision')})


class RecordsTest(unittest.TestCase):
    maxDiff = None

    def test_each_language(self):
        values = {language: records_expected.run(*command) for language, command in COMMANDS.items()}
        for language, own in values.items():
            with self.subTest(language):
                self.assertEqual(records_expected.differences(own), [])
                self.assertTrue(own == values['C'], 'it differs from C in a member that the scripts do not check')

    def test_requests(self):
        answers = [answer for request, answer in zip(*records_expected.as_requests())
                   if 'kind' not in json.loads(request)]
        values = [value_of(step, answer) for (_, step), answer in zip(records_expected.STEPS, answers, strict=True)]
        self.assertEqual(records_expected.differences(values), [])

    def compare(self, plain, other, path):
        if isinstance(plain, tuple):
            self.assertEqual(len(plain), len(other), path)
            for i, pair in enumerate(zip(plain, other)):
                self.compare(*pair, f'{path}.{i}')
        elif hasattr(plain, '_attributes'):
            names = {name for name in other.keys() if not hasattr(plain, name)}
            self.assertEqual(names, set(), f'{path}: add these to safeguard-attributes.def')
            for name in plain.keys():
                if not (name in ('readings', 'overridden') and 'readings' in path):
                    self.compare(getattr(plain, name), getattr(other, name), f'{path}.{name}')
        elif isinstance(plain, (str, datetime.date)):
            self.assertEqual(str(plain), str(other), path)
        else:
            self.assertEqual(plain, list(other) if isinstance(plain, list) else other, path)

    @unittest.skipUnless('GI' in COMMANDS, 'introspection is not built')
    def test_attributes_are_those_of_introspection(self):
        import gi
        gi.require_version('Safeguard', '1')
        from gi.repository import Safeguard

        for script in records_expected.SCRIPTS:
            record = safeguard.Area.open(script['area'], now=script['now']).create(script['kind'], script['id'])
            for step in script['steps']:
                if step['do'] == 'add' and 'error' not in step['expect']:
                    record.add(step['type'], step['fields'])
            other = Safeguard.Area.open(script['area'], now=script['now']).load(record.to_json())
            with self.subTest(script['name']):
                self.compare(record.evaluate(), other.evaluate(), 'result')


if __name__ == '__main__':
    unittest.main()
