# SPDX-License-Identifier: LGPL-2.1-or-later
"""Runs every capability in every language, and fails for a method or route that has no row.

Usage: test_capabilities.py C-PROGRAM

A new capability needs a row in CAPABILITIES, and a line in capabilities.c, capabilities.py and capabilities.mjs.
It also needs one in ask_server() or NO_ROUTE. Each starts from a concern in Leeds that was referred on 3 August 2026.
"""
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

import gi
import languages
import safeguard
import server

gi.require_version('Safeguard', '1')
from gi.repository import Safeguard  # noqa: E402

FILES = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'examples', 'files')
NOW, REFERRAL = '2026-11-09T08:00', {'id': 'e1', 'type': 'referral-received', 'at': '2026-08-03'}
HANDLES = 'Thresholds', 'Governance', 'Reviews', 'Escalation', 'Funding'
# 45 working days after 3 August and after 4 August, without the bank holiday.
DUE, DUE_LATER = '2026-10-06', '2026-10-07'
# A test of its own checks such a value, so here it must only be the same in every language.
SAME = object()

# Each capability has the methods and routes that it covers, and what a program must print.
CAPABILITIES = {
    'evaluate': ('open open_full id name area kind create add evaluate evaluate_full rows csv', DUE),
    'ask': ('ask', DUE),
    'start': ('start', DUE),
    'correct': ('correct', DUE_LATER),
    'retract': ('retract revision events current_events', '2'),
    'erase': ('erase', '2'),
    'store': ('load to_json', DUE),
    'save': ('save load_file', DUE),
    'import': ('import import_record', DUE),
    'transfer': ('transfer', '2'),
    'update': ('update update_from', SAME),
    'describe': ('describe list_event_types', 'Referral received'),
    'document': ('document documents file', 'has the id'),
    'extra': ('set_extra find_extra', '7'),
    'sync': ('sync', DUE),
    'typed copy': ('to_typed', DUE),
    'arrangements': ('arrangements find_policy', SAME),
    'list': ('list_due due due/rows due/csv', SAME),
    'extract': ('import_extract', '2'),
    'year': ('year', 'made'),
    'report': ('report', SAME),
    'board paper': ('', SAME),
    'caseload': ('caseload', 'made'),
    'level': ('level find_level', 'section-47'),
    'sync a folder': ('sync_folder sync_folder_async sync_folder_finish', '3'),
    'teams': ('', 'North'),
}
# The server has no files or handles, and no route for these tools.
NO_ROUTE = {'ask', 'start', 'save', 'typed copy', 'extract', 'year', 'report', 'board paper', 'caseload',
            'sync a folder'}


def ask_server(host):
    def post(route, **body):
        reply = host.ask(f'/v1/{route}', {**body, 'now': NOW})
        assert reply.status == 200, reply.data
        return reply.json

    def change(route, **body):
        return post(f'records/{route}', **body)['record']

    def find_due(record):
        return next(item['due'] for item in post('records/evaluate', record=record)['checklist']
                    if item['id'] == 'assessment')

    new = {'area': 'leeds', 'kind': 'concern', 'id': 'c-1'}
    case = change('create', **new, events=[REFERRAL])
    other = change('create', **{**new, 'id': 'c-2'}, events=[{'type': 'facts', 'record-keeper': 'social-worker'}])
    mistake = {'record': case, 'corrects': 'e1', 'reason': 'Wrong'}
    fed = change('sync', **new, rows=[REFERRAL], fields={'live-from': '2026-08-01'})
    page = host.ask('/v1/records/file', {'record': case, 'document': {'name': 'record', 'format': 'html'}, 'now': NOW})
    return {
        'evaluate': find_due(case),
        'correct': find_due(change('correct', **mistake, fields={'at': '2026-08-04'})),
        'retract': len(change('retract', **mistake)['events']),
        'erase': len(change('erase', **mistake)['events']),
        'store': find_due(change('load', record=case)),
        'import': find_due(change('import', **new, record={'events': [REFERRAL]})),
        'transfer': len(change('transfer', record=case, area='kent')['events']),
        'update': len(change('update', record=other, source=case, relation='same-child')['events']),
        'describe': post('records/describe', record=case, type='referral-received')['schema']['title'],
        'document': b'c-1' in page.data and 'has the id',
        'extra': change('load', record=case, fields={'x-n': 7})['x-n'],
        'sync': find_due(fed),
        'arrangements': len(post('arrangements', area='leeds', attribute='levels')['value']),
        'list': post('due', records=[case])['summary']['headline'],
        'level': post('level', area='leeds', facts={'present': ['significant-harm'], 'age': 7})['value']['duty'],
        'teams': post('due', records=[change('load', record=case, fields={'x-team': 'North'})],
                      by='team')['teams'][0]['team'],
    }


def run_in_new_folder(command):
    with tempfile.TemporaryDirectory() as folder:
        for name in ('bank.yaml', 'april.csv', 'census.xml'):
            shutil.copy(FILES / name, folder)
        pathlib.Path(folder, 'rows.csv').write_text('record,id,type,at,x-team\n' + ''.join(
            f'c-{n},r{n},referral-received,2026-08-03,North\n' for n in range(3)))
        return languages.run(command, folder=folder)


def list_node_methods():
    program = ('const s = require(process.argv[1]), names = new Set();'
               f'for (const name of {json.dumps(["Area", "AreaRecord", *HANDLES])})'
               '  for (let at = s[name].prototype; at !== Object.prototype; at = Object.getPrototypeOf(at))'
               '    Object.getOwnPropertyNames(at).forEach(one => names.add(one));'
               'console.log([...names].join(" "))')
    names = subprocess.check_output([os.environ['NODE'], '-e', program, os.environ['SAFEGUARD_NODE']], text=True)
    return {re.sub('[A-Z]+', lambda capitals: f'_{capitals[0].lower()}', name)
            for name in names.split() if name != 'constructor'}


class CapabilitiesTest(unittest.TestCase):
    def test_each_capability_in_each_language(self):
        printed = {language: run_in_new_folder(command)
                   for language, command in languages.list_commands('capabilities').items()}
        with server.Server() as host:
            printed['HTTP'] = ask_server(host)
        for language, answers in printed.items():
            self.assertEqual(set(answers), set(CAPABILITIES) - (NO_ROUTE if language == 'HTTP' else set()), language)
            for name, answer in answers.items():
                wanted = CAPABILITIES[name][1]
                with self.subTest(f'{language}: {name}'):
                    self.assertTrue(answer)
                    self.assertEqual(str(answer), printed['C'][name] if wanted is SAME else wanted)

    def test_each_method_and_route_has_a_row(self):
        with server.Server() as host:
            paths = host.ask('/openapi.json').json['paths']
        names = {
            'HTTP': {re.sub('^/v1/(records/)?', '', path).replace('-', '_')
                     for path in paths if path.startswith('/v1/')},
            'C': {re.sub('^(get|dup)_', '', method.get_name())
                  for klass in (Safeguard.Area, Safeguard.AreaRecord) for method in klass.__info__.get_methods()},
            'import safeguard': {name for klass in ('Area', 'AreaRecord', *HANDLES)
                                 for name in dir(getattr(safeguard, klass)) if not name.startswith('_')},
            'Node.js': list_node_methods(),
        }
        covered = {name for listed, _ in CAPABILITIES.values() for name in listed.split()}
        for language, own in names.items():
            self.assertGreater(len(own), 15, language)
            self.assertEqual(own - covered, set(), language)
        self.assertEqual(covered - set().union(*names.values()), set())


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1])
