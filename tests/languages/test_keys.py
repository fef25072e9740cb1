# SPDX-License-Identifier: LGPL-2.1-or-later
"""The keys that the packages for JavaScript and Python name themselves are those of the schemas."""
import datetime
import json
import os
import pathlib
import re
import unittest

import jsonschema

import safeguard

ROOT = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
REQUEST, RULING = (json.loads((ROOT / 'src' / 'door' / f'safeguard-{name}.schema.json').read_text(encoding='utf-8'))
                   for name in ('request', 'ruling'))
SOURCE, TYPES = ((ROOT / 'bindings' / 'node' / name).read_text(encoding='utf-8') for name in ('door.cjs', 'index.d.ts'))
FRAME = {'safeguard-request', 'verb'}


def keys(name):
    return set(REQUEST['$defs'][name]['properties'])


def members(*interfaces):
    bodies = ''.join(re.search(rf'interface {name}\b.*?\{{\n(.*?)^\}}', TYPES, re.M | re.S)[1] for name in interfaces)
    return set(re.findall(r"^  '?([\w-]+)'?\??: ", bodies, re.M))


class KeysTest(unittest.TestCase):
    def test_options_of_a_question(self):
        options = {*REQUEST['$defs']['any-verb']['enum'], 'on', 'at'} - FRAME
        self.assertEqual(set(re.findall(r"'([\w-]+)'", re.search(r'const OPTIONS = (.*)', SOURCE)[1])), options)
        self.assertEqual(members('Options'), options)

    def test_options_of_files(self):
        for verb, declared in (('caseload', members('CaseloadOptions', 'PublishOptions')),
                               ('year', members('YearOptions') | {'new'}), ('report', members('ReportOptions'))):
            with self.subTest(verb):
                self.assertEqual(declared, keys(verb) - FRAME - {'files'})

    def test_records(self):
        self.assertEqual(members('Contact'), keys('contact'))
        self.assertEqual(members('Contact', 'Incident') - {'judgements', 'reporter'}, keys('incident'))

    def test_keys_that_take_no_time_of_day(self):
        """Python writes a datetime as its day there."""
        days = {key for key, described in REQUEST['properties'].items() if described.get('$ref') == '#/$defs/day'}
        self.assertEqual(set(safeguard._request._DAYS), days | {'year'})
        duties = safeguard.ask('duties', policy='stockport', from_='2020-01-01', to=datetime.datetime(2020, 1, 31, 9))
        self.assertEqual(duties['to'], '2020-01-31')

    def test_answers_of_files(self):
        census, office = ROOT / 'examples' / 'files' / 'census.xml', ROOT / 'tests' / 'door' / 'office'
        for name, read in (('caseload', safeguard.Caseload(census, measure='assessments-in-45-days', deadlines=True)),
                           ('caseload', safeguard.Caseload(census, trend=True, html=True)),
                           ('published-caseload', safeguard.Caseload(census, publish=True, trend=True, html=True)),
                           ('periods', safeguard.Caseload(census, period=['2023-24 Q3'])),
                           ('year', safeguard.Year(office, on='2026-01-05', html=True, csv='actions')),
                           ('report', safeguard.Report(office, on='2026-05-05', html=True, csv=True))):
            with self.subTest(name):
                for schema in (RULING, {'$defs': RULING['$defs'], '$ref': f'#/$defs/{name}'}):
                    jsonschema.validate(read.answer, schema)
                self.assertEqual(set(read.answer) - set(RULING['$defs'][name]['properties']),
                                 {'library_version', 'packs_version'})


if __name__ == '__main__':
    unittest.main()
