# SPDX-License-Identifier: LGPL-2.1-or-later
"""The scripts in record-scripts.json, and what each step must give."""
import json
import subprocess
import sys

import doors

sys.path.insert(0, str(doors.CONFORMANCE))
from matching import missing  # noqa: E402

PATH = doors.CONFORMANCE / 'record-scripts.json'
SCRIPTS = json.loads(PATH.read_text(encoding='utf-8'))
STEPS = [(f'{script["name"]}, step {i + 1}', step) for script in SCRIPTS for i, step in enumerate(script['steps'])]


def run(*command):
    """The values that a program prints, one after another."""
    done = subprocess.run([*command, PATH, *doors.PACKS], capture_output=True, encoding='utf-8', timeout=100,
                          check=False)
    if done.returncode or done.stderr:
        raise AssertionError(f'{command}: {done.returncode}: {done.stderr}')
    values, rest = [], done.stdout.strip()
    while rest:
        value, end = json.JSONDecoder().raw_decode(rest)
        values.append(value)
        rest = rest[end:].lstrip()
    return values


def differences(values):
    found = (missing(step['expect'], value, name) for (name, step), value in zip(STEPS, values, strict=True))
    return list(filter(None, found))


def request_of(step):
    if step['do'] == 'reload':
        return {'verb': 'record-open'}
    if step['do'] == 'transfer':
        return {'verb': 'record-transfer'}
    if step['do'] == 'evaluate':
        return {'verb': 'record-evaluate', **{key: step[key] for key in ('at', 'known') if key in step}}
    if step['do'] == 'compare':
        return {'verb': 'record-evaluate', 'brief': True, 'earlier': step['earlier']}
    if step['do'] == 'list':
        return {**request_of({**step, 'do': 'evaluate'}), 'with-checklist': True, 'with-tables': True}
    if step['do'] == 'add':
        return {'verb': 'record-add', 'type': step['type'], 'fields': step['fields']}
    return {'verb': 'record-add', 'corrects': step['id'], 'reason': step['reason'], 'fields': step['fields'],
            **{'correct': {}, 'retract': {'type': 'retracted'}, 'erase': {'type': 'erased'}}[step['do']]}


def as_requests(with_packs=True):
    """The scripts as requests, and the answers of plain C. Each request has the record of the answer before it.

    Each script starts with one more request, which creates its record.
    """
    requests, answers = [], []

    def ask(**keys):
        requests.append(json.dumps({'safeguard-request': 1, **keys}))
        answers.extend(doors.ask(doors.PLAIN, *(doors.PACKS if with_packs else ()), requests=requests[-1:]))
        return answers[-1]

    for script in SCRIPTS:
        common = {'policy': script['area'], 'now': script['now']}
        record = ask(verb='record-open', kind=script['kind'], id=script['id'], **common)['record']
        for step in script['steps']:
            common = {'policy': step.get('area', common['policy']), 'now': step.get('now', common['now'])}
            record = ask(**request_of(step), **common, input=record).get('record', record)
    return requests, answers
