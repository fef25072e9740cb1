# SPDX-License-Identifier: LGPL-2.1-or-later
# Needs: curl
"""The record scripts and the examples, over HTTP. Every answer must match the server's description."""
import csv
import io
import json
import os
import pathlib
import re
import subprocess
import sys
import unittest
import urllib.parse

import jsonschema
from server import NOW, Server

CONFORMANCE = pathlib.Path(__file__).resolve().parents[1] / 'conformance'
sys.path.insert(0, str(CONFORMANCE))
from matching import missing  # noqa: E402


def allow_null(schema):
    """Turns OpenAPI's `nullable` into JSON Schema."""
    if schema.get('nullable') is True and 'type' in schema:
        schema['type'] = [schema['type'], 'null']
    return schema


def make_call(step):
    """The route and the members for a step of a script."""
    members = {key: step[key] for key in ('type', 'fields', 'reason', 'at', 'known', 'area') if step.get(key)}
    if step['do'] == 'list':
        return 'evaluate-full', {**members, 'with-checklist': True, 'with-tables': True}
    if step['do'] == 'compare':
        return 'evaluate', {'earlier': json.dumps(step['earlier'])}
    if 'id' in step:
        members['corrects'] = step['id']
    return {'reload': 'load', 'evaluate': 'evaluate-full'}.get(step['do'], step['do']), members


class RoutesTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.server = cls.enterClassContext(Server(f'--packs={CONFORMANCE}/packs'))
        cls.description = json.loads(cls.server.ask('/openapi.json').data, object_hook=allow_null)
        cls.resolver = jsonschema.RefResolver.from_schema(cls.description)

    def validate(self, value, schema):
        errors = jsonschema.Draft4Validator(schema, resolver=self.resolver).iter_errors(value)
        self.assertEqual([f'{error.json_path}: {error.message[:200]}' for error in errors], [])

    def post(self, path, body):
        reply = self.server.ask(path, {'now': NOW, **body})
        operation = self.description['paths'][path]['post']
        response = operation['responses'].get(str(reply.status)) or operation['responses']['default']
        content = response['content'][reply.headers.get_content_type()]
        if reply.status == 200:
            self.validate(body, operation['requestBody']['content']['application/json']['schema'])
        if hasattr(reply, 'json'):
            self.validate(reply.json, content['schema'])
        return reply

    def run_script(self, script):
        now = script['now']
        start = {key: script[key] for key in ('area', 'kind', 'id', 'now')}
        record = self.post('/v1/records/create', start).json['record']
        for number, step in enumerate(script['steps'], 1):
            now = step.get('now', now)
            route, members = make_call(step)
            reply = self.post(f'/v1/records/{route}', {'record': record, 'now': now, **members})
            record = reply.json.get('record', record)
            values = {'load': record, 'transfer': record, 'add': {'id': reply.json.get('event_id')}}
            value = values.get(route, reply.json) if reply.status == 200 else {'error': reply.json['code']}
            self.assertFalse(missing(step['expect'], value, f'step {number}'))
        for route in ('evaluate', 'rows', 'documents'):
            self.assertEqual(self.post(f'/v1/records/{route}', {'record': record, 'now': now}).status, 200)
        self.assertEqual(self.post('/v1/due', {'records': [record], 'now': now}).status, 200)

    def test_the_record_scripts(self):
        for script in json.loads((CONFORMANCE / 'record-scripts.json').read_text(encoding='utf-8')):
            with self.subTest(script['name']):
                self.run_script(script)

    def test_every_example(self):
        for path, methods in self.description['paths'].items():
            with self.subTest(path):
                if 'post' in methods:
                    content = methods['post']['requestBody']['content']['application/json']
                    reply = self.post(path, content.get('example') or content['schema']['example'])
                else:
                    reply = self.server.ask(path)
                self.assertEqual(reply.status, 200, reply.data[:500])

    def test_the_description_works_under_a_path_prefix(self):
        base = urllib.parse.urljoin('/safeguard/openapi.json', self.description['servers'][0]['url'])
        self.assertEqual(base, '/safeguard/')

    def test_the_command_in_the_manual(self):
        page = (CONFORMANCE.parents[1] / 'doc' / 'http.md').read_text(encoding='utf-8')
        before, after = re.search(r'^```sh\n(curl .*?)http://localhost:8080(.*?)^```', page, re.M | re.S).groups()
        output = subprocess.check_output(before + self.server.url + after, shell=True, env={'PATH': os.environ['PATH']})
        self.assertTrue(json.loads(output)['summary']['danger'])

    def test_rows_and_csv_agree_and_text_stays_text(self):
        name = '=1+1,"é"'
        record = {'safeguard-record': 1, 'kind': 'concern', 'id': name, 'area': 'rutland', 'events': [
            {'id': 'e1', 'type': 'referral-received', 'at': '2026-12-21'},
            {'id': 'e2', 'type': 'facts', 'at': '2026-12-21', 'immediate-danger': 'yes'}]}
        rows = self.post('/v1/due/rows', {'records': [record]}).json['rows']
        reply = self.post('/v1/due/csv', {'records': [record]})
        lines = csv.DictReader(io.StringIO(reply.data.decode('utf-8-sig')))
        self.assertIn((name, '2026-12-22'), [(row['record'], row['due']) for row in rows])
        self.assertEqual([(line['record'], line['due']) for line in lines],
                         [("'" + name, row['due'] or '') for row in rows])
        self.assertEqual(reply.headers['Safeguard-Danger'], 'true')

    def test_a_large_number_is_not_rounded(self):
        record = self.post('/v1/records/create', {'area': 'leeds', 'kind': 'concern'}).json['record']
        body = {'record': record, 'type': 'contact-received', 'fields': {'x-key': 2 ** 53 + 1}}
        self.assertEqual(self.post('/v1/records/add', body).json['record']['events'][0]['x-key'], 2 ** 53 + 1)


if __name__ == '__main__':
    unittest.main()
