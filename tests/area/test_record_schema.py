# SPDX-License-Identifier: LGPL-2.1-or-later
"""test_record_schema.py SOURCE-ROOT TEST-AREA-CORE: what the library writes matches safeguard-record.schema.json."""
import json
import pathlib
import re
import subprocess
import sys
import unittest

import jsonschema

WRITER = sys.argv.pop()
ROOT = pathlib.Path(sys.argv.pop())
SCHEMA = json.loads((ROOT / 'src' / 'area' / 'safeguard-record.schema.json').read_text(encoding='utf-8'))
VALIDATOR = jsonschema.Draft202012Validator(SCHEMA)
KEPT = [json.loads(path.read_text(encoding='utf-8')) for path in (ROOT / 'tests' / 'area' / 'format-1').iterdir()]


class Schema(unittest.TestCase):
    def test_what_is_written_is_valid(self):
        VALIDATOR.check_schema(SCHEMA)
        lines = subprocess.run([WRITER, '--print-records'], capture_output=True, check=True).stdout.splitlines()
        written = [json.loads(line) for line in lines]
        self.assertEqual({record['kind'] for record in written}, set(SCHEMA['properties']['kind']['enum']))
        page = (ROOT / 'doc' / 'reference' / 'record-format.md').read_text(encoding='utf-8')
        for record in [*written, *KEPT, json.loads(re.search(r'```json\n(.*?)```', page, re.S)[1])]:
            VALIDATOR.validate(record)

    def test_the_ids_of_overlays(self):
        for name, is_valid in ('a--b', True), ('a-', True), ('-a', False), ('A', False):
            self.assertEqual(VALIDATOR.is_valid({**KEPT[0], 'x-safeguard-overlays': [name]}), is_valid, name)

    def test_damage_is_not_valid(self):
        event = {'type': 'facts', 'at': '2026-12-21'}
        for change in ({'safeguard-record': 4}, {'kind': 'case'}, {'id': ''}, {'notes': []}, {'events': {}},
                       {'events': [{'type': 'facts'}]}, {'events': [{**event, 'at': 'today'}]},
                       {'events': [{**event, 'corrects': 'e1'}]}, {'events': [{**event, 'type': 'retracted'}]}):
            self.assertFalse(VALIDATOR.is_valid({**KEPT[0], **change}), change)


if __name__ == '__main__':
    unittest.main()
