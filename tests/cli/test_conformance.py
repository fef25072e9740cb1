# SPDX-License-Identifier: LGPL-2.1-or-later
"""Every example request that a command line can say: --json gives the expected answer, and the same one as the
request."""
import copy
import datetime
import json
import os
import pathlib
import re
import sys
import unittest
import zoneinfo

from command import CommandTest

CONFORMANCE = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'tests', 'conformance')
sys.path.insert(0, str(CONFORMANCE))
from matching import missing  # noqa: E402

OPTIONS = ('policy', 'on', 'at', 'known-on', 'clock', 'from', 'to', 'year', 'format', 'section', 'score',
           'profile', 'total', 'uplift', 'of', 'decides', 'since', 'as', 'group', 'threshold')
AREA_VERBS = ('policy-show', 'policy-new')
FLAGS = ('model', 'lapsed', 'explain', 'readings')
SIDES = ('first', 'second')
SAID = {'safeguard-request', 'verb', 'events', 'input', 'input-text', 'input-name', 'date', 'days',
        'inputs', 'holidays', 'body', 'act', 'matter', 'checklist', 'mapping', 'entries', 'event', 'meeting',
        'code', 'scenarios-text', 'scenarios-name', 'who', 'query',
        *SIDES, *OPTIONS, *FLAGS}
VERBS = ('assess', 'incident', 'dispute', 'review', 'due', 'working-days', 'policy-list',
         'policy-show', 'policy-check', 'policy-new', 'explain', 'diary', 'redate', 'statistics',
         'fund-statement', 'fund-check', 'fund-budget',
         'fund-shares', 'fund-export', 'fund-import', 'fund-approve', 'fund-commit', 'meeting', 'vote',
         'partnership', 'risk', 'may', 'decisions', 'check', 'attendance', 'workstream', 'assurance',
         'information', 'duties', 'journey', 'who', 'search', 'policy-diff', 'policy-compare', 'policy-impact',
         'policy-news', 'audit')
PACKS = ('--packs', str(CONFORMANCE / 'packs'))
OF_A_CASE = ('assess', 'incident', 'dispute', 'review')


def can_be_said(request):
    texts = all(isinstance(request.get(key, ''), (str, int)) for key in (*OPTIONS, *SIDES))
    return (texts and request.get('verb') in VERBS and set(request) <= SAID
            and request.get('safeguard-request') == 1
            and (request['verb'] not in OF_A_CASE or 'input' in request)
            and request.get('profile') in (None, 'author', 'release')
            and not (request['verb'] == 'fund-statement' and 'year' not in request))


def is_undated(request):
    return 'on' not in request and 'at' not in request


def without_places(answer):
    """A place in the user's file is not the same as a place in a request."""
    if isinstance(answer, list):
        return [without_places(item) for item in answer]
    if isinstance(answer, dict):
        places = ('at', 'source') if 'remedy' in answer or 'do' in answer else ()
        return {key: without_places(value) for key, value in answer.items() if key not in places}
    return re.sub(r'(?<=^Line 1, )input\.', '', answer) if isinstance(answer, str) else answer


class ConformanceTest(CommandTest):
    def arguments(self, request):
        verb = request['verb']
        words = verb.split('-') if verb.startswith(('policy', 'fund')) else [verb]
        shown = request.get('policy') if verb in AREA_VERBS else None
        if verb == 'explain':
            return ['policy', 'check', '--explain', request['code']]
        if 'scenarios-text' in request:
            self.file(request['scenarios-name'], request['scenarios-text'])
        for key in OPTIONS:
            if key in request and not (key == 'policy' and shown):
                words += [f'--{key}', str(request[key])]
        words += [f'--{key}' for key in FLAGS if request.get(key)]
        if request.get('model') is False:
            words.append('--no-model')
        for event, when in request.get('events', {}).items():
            words += ['--event', f'{event}={when}']
        if shown:
            words.append(shown)
        if 'holidays' in request:
            days = request['holidays']
            words += ['--holidays', self.file('holidays', days if isinstance(days, str) else json.dumps(days))]
        for key, option in (('mapping', '--mapping'), ('entries', '--fund'),
                            ('meeting', '--meeting')):
            if key in request:
                content = request[key]
                words += [option, self.file(f'{key}.json', json.dumps(
                    {'entries': content} if key == 'entries' else content))]
        if 'event' in request:
            words.append(self.file('event.json', json.dumps(request['event'])))
        if 'first' in request and 'inputs' in request:
            words += ['--facts', self.file('cases.json', json.dumps(request['inputs']))]
        else:
            words += [self.file(f'{number}.json', json.dumps(record))
                      for number, record in enumerate(request.get('inputs', ()))]
        words += [request[key] for key in ('body', 'act', 'matter', 'checklist', 'who', 'query', *SIDES)
                  if key in request]
        if 'input' in request and 'first' in request:
            words += ['--facts', self.file('input.json', json.dumps(request['input']))]
        elif 'input' in request:
            words.append(self.file('input.json', json.dumps(request['input'])))
        elif 'input-text' in request:
            words.append(self.file(request.get('input-name', 'input'), request['input-text']))
        if verb == 'working-days':
            words += [request['date'], str(request['days'])]
        return words

    def serve(self, requests):
        given = ''.join(json.dumps(request) + '\n' for request in requests)
        return [json.loads(line) for line in self.text('serve', *PACKS, given=given.encode()).splitlines()]

    def test_all(self):
        vectors = [(f'{path.stem}: {vector["name"]}', vector) for path in sorted(CONFORMANCE.glob('vectors/*.json'))
                   for vector in json.loads(path.read_text()) if can_be_said(vector['request'])]
        today = datetime.datetime.now(zoneinfo.ZoneInfo('Europe/London')).date().isoformat()
        # The command adds today's date to its request. For a case, it would also add the time.
        requests = [{'at': today, **request} if request['verb'] in OF_A_CASE and is_undated(request) else request
                    for request in (vector['request'] for _, vector in vectors)]
        answers = self.serve({'today': today, **request} for request in requests)
        timeless = self.serve(vector['request'] for _, vector in vectors)
        for (name, vector), request, answer, without_today in zip(vectors, requests, answers, timeless, strict=True):
            with self.subTest(name):
                expected = copy.deepcopy(vector['expect'])
                # A place in the user's file is another one than in the request.
                for key in ('at', 'source'):
                    expected.get('error', {}).pop(key, None)
                    expected.get('danger', {}).pop(key, None)
                _status, out, err = self.run_command(*self.arguments(request), *PACKS, '--json')
                self.assertEqual(err, '')
                # An undated example expects no states, but the command always knows today's date.
                depends_on_today = is_undated(vector['request']) and answer != without_today
                self.assertIsNone(missing(expected, without_today if depends_on_today else json.loads(out)))
                self.assertEqual(without_places(json.loads(out)), without_places(answer))
        self.assertGreaterEqual(len(vectors), 116)
        self.assertEqual({vector['request']['verb'] for _, vector in vectors}, set(VERBS))


if __name__ == '__main__':
    unittest.main()
