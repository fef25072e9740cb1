# SPDX-License-Identifier: LGPL-2.1-or-later
"""The types of the package for Node.js are those of its source, and hold a caller to them."""
import json
import os
import pathlib
import re
import subprocess
import tempfile
import unittest

HERE = pathlib.Path(__file__).parent
SOURCE = HERE.parents[1] / 'bindings' / 'node'
SCHEMA = json.loads((HERE.parents[1] / 'src' / 'door' / 'safeguard-ruling.schema.json').read_text(encoding='utf-8'))
# What each type is called where the door describes its answers.
TYPES = {'Citation': 'citation', 'Finding': 'finding', 'Lapsed': 'lapsed', 'Clock': 'clock', 'Level': 'level',
         'Duty': 'duty', 'Question': 'question', 'LevelOfNeed': 'assess', 'Notifying': 'incident', 'Summary': 'summary',
         'Ruling': 'ruling'}
# In every answer; those that somebody stored with an earlier version have none.
SINCE_1_2 = {'summary', 'library_version', 'packs_version', 'headline', 'short'}
SINCE_1_3 = {'action', 'emergency_service', 'tell_family', 'provisional', 'conditional', 'basis', 'rule', 'rows'}
SINCE_1_4 = {'safety_notices', 'other_notices', 'caveat'}
STRICT = [os.environ['TSC'], '--strict', '--noEmit', '--skipLibCheck', '--target', 'es2022', '--lib', 'es2022']


class TypesTest(unittest.TestCase):
    def check(self, folder, *arguments):
        done = subprocess.run([*STRICT, *arguments], cwd=folder, capture_output=True, text=True, check=False)
        self.assertEqual((done.returncode, done.stdout), (0, ''))

    def test_the_source(self):
        self.check(SOURCE, '--allowJs', '--checkJs', '--module', 'commonjs', 'index.cjs')

    def test_what_may_be_null_or_left_out(self):
        """As the schema of answers has it, member by member."""
        text = (SOURCE / 'index.d.ts').read_text(encoding='utf-8')
        for name, described in TYPES.items():
            body = re.search(rf'interface {name}\b.*?\{{\n(.*?)^\}}', text, re.M | re.S)[1]
            members = re.findall(r"^  '?([\w-]+)'?(\?)?: (.*);$", body, re.M)
            self.assertGreater(len(members), 2, name)
            schema = SCHEMA['$defs'][described]
            for member, optional, type_ in members:
                # `due` gives its clock with what the door says beside it.
                if (name, member) == ('Clock', 'lapsed'):
                    continue
                with self.subTest(type=name, member=member):
                    value = schema['properties'][member]
                    kinds = [one.get('type') for one in value.get('anyOf', [value])]
                    nullable = 'null' in kinds or any(isinstance(kind, list) and 'null' in kind for kind in kinds)
                    nullable = nullable or None in value.get('enum', [])
                    self.assertEqual((bool(optional), type_.endswith('| null')),
                                     (member not in {*schema['required'], *SINCE_1_2, *SINCE_1_3, *SINCE_1_4},
                                      nullable))

    def test_a_caller(self):
        with tempfile.TemporaryDirectory() as name:
            folder = pathlib.Path(name)
            (folder / 'node_modules').mkdir()
            (folder / 'node_modules' / 'libsafeguard').symlink_to(os.environ['SAFEGUARD_NODE'])
            (folder / 'types.mts').write_bytes((HERE / 'types.mts').read_bytes())
            self.check(folder, '--module', 'node16', 'types.mts')


if __name__ == '__main__':
    unittest.main()
