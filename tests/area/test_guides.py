# SPDX-License-Identifier: LGPL-2.1-or-later
"""Every entry in the README, the five guides, `safeguard help` and the demo works in each of the five documents.

The entries are read from the pages, so a new example is tried too. An entry must be accepted and mean what it means in
Rutland today, or its error must offer one replacement that does.
Where a document has no rule, "undecided" is right.
"""
import contextlib
import io
import json
import os
import pathlib
import re
import runpy
import shlex
import subprocess
import sys
import tempfile
import unittest
from datetime import date

import safeguard
from safeguard import Area, AreaRecord, Error

ROOT = pathlib.Path(__file__).resolve().parents[2]
COMMAND = os.environ.get('SAFEGUARD', 'safeguard')
TODAY, CW = date.today().isoformat(), 'cheshire-west-and-chester'
SETTINGS = {'Stockport 2010': ('stockport', '2010-10-01'), 'Stockport 2018': ('stockport', '2018-03-01'),
            'Stockport 2019': ('stockport', '2019-10-01'), 'Cheshire West 2019': (CW, '2019-10-01'),
            'Salford 2022': ('salford', '2022-10-03'), 'Stockport today': ('stockport', TODAY),
            'Cheshire West today': (CW, TODAY), 'Salford today': ('salford', TODAY)}
AREAS = {name: Area.open(area, now=day + 'T18:00')
         for name, (area, day) in {**SETTINGS, 'usual': ('rutland', TODAY)}.items()}
PAGES = ['README.md'] + [f'doc/{name}.md'
                         for name in ('thresholds', 'governance', 'rapid-reviews', 'escalation', 'funding')]
# Entries that the guides give in a sentence, and not in a block.
MEETING = [('opened', {'body': 'executive'})]
MEETING += [('attended', {'person': a, 'agency': a}) for a in ('local-authority', 'health', 'police')]
ALL_YES = {'local-authority': 'yes', 'health': 'yes', 'police': 'yes'}
IN_SENTENCES = [('meeting', MEETING + [('vote', {'decision': 'Adopt the neglect strategy', **ALL_YES})]),
                ('meeting', MEETING + [('vote', {'decision': 'decision', 'item': '4', **ALL_YES})]),
                ('dispute', [('raised', {'parties': ['police', 'health'], 'about': 'the budget'})]),
                ('dispute', [('raised', {'parties': ['police', 'health']})]),
                ('concern', [('observed', {'indicators': ['nothing-fits']})])]


# Collecting the examples. Each is (source, kind, entries), and an entry is (type, fields).

def plain(fields):
    return {key.rstrip('_').replace('_', '-'): value for key, value in fields.items()}


def from_python(source, run):
    found, add, ask = {}, AreaRecord.add, safeguard.Thresholds.ask

    def list_entries(record):
        return found.setdefault(id(record), (record, record.kind, []))[2]

    def adding(self, type_, fields=None, /, **named):
        event = add(self, type_, fields, **named)
        list_entries(self).append((type_, {'id': event, **plain({**(fields or {}), **named})}))
        return event

    def asking(self, events, *rest):
        found[id(events)] = (events, 'concern', [(one['type'], {key: one[key] for key in one if key != 'type'})
                                                 for one in events])
        return ask(self, events, *rest)

    def importing(self, *given, real=AreaRecord.import_extract):
        before = len(json.loads(self.to_json())['events'])
        done = real(self, *given)
        for event in json.loads(self.to_json())['events'][before:]:
            kept = {key: event[key] for key in ('at', 'from', 'heading', 'pence') if key in event}
            list_entries(self).append((event['type'], kept))
        return done
    real = AreaRecord.import_extract
    AreaRecord.add, AreaRecord.import_extract, safeguard.Thresholds.ask = adding, importing, asking
    try:
        with contextlib.redirect_stdout(io.StringIO()):
            run()
    finally:
        AreaRecord.add, AreaRecord.import_extract, safeguard.Thresholds.ask = add, real, ask
    return [(source, kind, entries) for _, kind, entries in found.values()]


def from_shell(source, text):
    found = {}
    for line in re.findall(r'^\s*safeguard ((?:new|add) .*)', text, re.M):
        verb, first, second, *rest = shlex.split(line)
        if verb == 'new':
            found[second] = (source, first, [])
        elif first in found:
            fields = dict(pair.split('=', 1) for pair in rest)
            for key, value in fields.items():
                if value[0] == '£':
                    fields[key] = round(float(value[1:].replace(',', '')) * 100)
                elif ',' in value:
                    fields[key] = value.split(',')
            found[first][2].append((second, fields))
    return list(found.values())


def examples():
    found = [('sentences', *one) for one in IN_SENTENCES]
    with tempfile.TemporaryDirectory() as room, contextlib.chdir(room):
        os.symlink(ROOT / 'examples', 'examples')
        for page in PAGES:
            text = (ROOT / page).read_text()
            code = '\n'.join(re.findall(r'```python\n(.*?)```', text, re.S))
            code = re.sub(r'^(import gi|gi\..*|from gi\..*)$', '', code, flags=re.M)
            found += from_python(page, lambda: exec(code, {'Safeguard': safeguard})) + from_shell(page, text)
        given, sys.argv = sys.argv, ['demo.py']
        found += from_python('demo', lambda: runpy.run_path(str(ROOT / 'examples/demo/demo.py')))
        sys.argv = given
    for subject in ('thresholds', 'governance', 'reviews', 'escalation', 'fund'):
        found += from_shell('help ' + subject, subprocess.check_output([COMMAND, 'help', subject], text=True))
    return found


def moved(fields, day):
    """The entry on another date. Its other dates and its financial year move with it."""
    fields = dict(fields)
    was = str(fields.pop('at', TODAY))[:10]
    was, now = date.fromisoformat(was if was[0].isdigit() else TODAY), date.fromisoformat(day)
    years = (now.year - (now.month < 4)) - (was.year - (was.month < 4))
    for key, value in fields.items():
        if key == 'year':
            fields[key] = f'{int(value[:4]) + years}-{(int(value[:4]) + years + 1) % 100:02}'
        elif key == 'date-of-birth':
            fields[key] = f'{int(value[:4]) + years}{value[4:]}'
        elif re.fullmatch(r'\d{4}-\d\d-\d\d', str(value)):
            fields[key] = (date.fromisoformat(value) + (now - was)).isoformat()
    return {**fields, 'at': day}


# Judging an entry.

def state(record):
    result = record.evaluate()
    found = {'tasks': {(item.id, item.state, str(item.due)) for item in result.checklist}, 'status': result.status,
             'ignored': sum(finding.code == 'event-not-counted' for finding in result.findings),
             'open': {item.act for item in result.checklist if item.state in ('due', 'overdue')}}
    if result.concern:
        found['advice'] = (result.summary.danger, result.concern.duty and result.concern.duty.id)
    if result.incident:
        found['notifiable'], found['asks'] = result.incident.notifiable, len(result.summary.questions)
    if result.dispute:
        found['stage'] = result.dispute.stage
    if result.fund:
        found['money'] = (result.fund.income_total, result.fund.balance)
    if result.votes:
        found['vote'] = result.votes[-1].outcome
    return found


def meaning(type_, day, before, after, usual_before, usual):
    """Why an accepted entry does not have its ordinary meaning, or None."""
    def changed(key):
        return before.get(key) != after.get(key)

    def usually(key):
        return usual_before.get(key) != usual.get(key)

    if changed('ignored') and not usually('ignored'):
        return 'accepted, but reported as not counted'
    if type_ == 'notification-sent' and after['open'] & {'notification-sent', 'ofsted-told'}:
        return 'accepted, but notifying is still due'
    if usually('tasks') and before == after and type_ not in ('attended', 'arrived'):
        return 'accepted, and silently has no effect'
    if usually('advice') and usual['advice'][1] and not after['advice'][1]:
        return 'accepted, but gives no duty'
    # Before March 2015, only the narrower criteria for a serious case review are included.
    if usually('notifiable') and usual['notifiable'] == 'yes' != after['notifiable'] and day >= '2015-03-26':
        return 'accepted, but the incident is not found notifiable'
    if type_ == 'escalated' and after['stage'] and not changed('stage'):
        return 'accepted, but the stage does not move'
    if usually('status') and usual['status'] != after['status']:
        return 'accepted, but the record does not close'
    if usually('money') and money_added(before, after) != money_added(usual_before, usual):
        return 'accepted, but the money counts differently'
    if type_ == 'vote' and after.get('vote') not in (usual.get('vote'), 'undecided'):
        return 'accepted, but the vote has another outcome'
    return None


def money_added(before, after):
    return [(new or 0) - (old or 0) for new, old in zip(after['money'], before.get('money', (0, 0)))]


def replacement(error, type_, fields):
    """The one entry that the error offers instead, or None."""
    if exact := re.search(r'\bfacts ([a-z0-9-]+)=yes', error.remedy or ''):
        return 'facts', {'at': fields['at'], exact[1]: 'yes'}
    offer = error.nearest
    if (error.path, offer) == ('type', 'note'):
        return 'note', {'at': fields['at'], 'text': 'The partners met.'}
    if not offer or not error.path:
        return None
    return (offer, fields) if error.path == 'type' else (type_, {**fields, error.path: offer})


def enter(record, type_, fields):
    """Returns the error, if any, and whether the entry or its replacement went in."""
    try:
        record.add(type_, fields)
        return None, None
    except Error as error:
        other = replacement(error, type_, fields)
        try:
            return error, other and record.add(*other) and other
        except Error:
            return error, None


def replay(setting, day, kind, entries, usual=None):
    """Yields each entry's fault and the state after it."""
    record = AREAS[setting].create(kind)
    before = state(record)
    yield None, before
    for n, (type_, fields) in enumerate(entries):
        fields = moved(fields, day)
        error, other = enter(record, type_, fields)
        fault = None
        if error and not other:
            fault = f'rejected with no single replacement: {type_}, {error.path or "no field"} ({error.code})'
        after = state(record)
        if other and other[0] != type_ and other[0] != 'note' and not same_step(type_, other[0]):
            fault = 'rejected, and the replacement means something else'
            type_ = f'{type_} -> {other[0]}'
        elif other and type_ == 'vote' and other[1]['decision'] in ('summon', 'notify-serious-incident'):
            fault = 'rejected, and the replacement means something else'
            type_ = f"vote -> {other[1]['decision']}"
        elif usual and not fault and not (other and other[0] == 'note'):
            fault = meaning(type_, day, before, after, usual[n], usual[n + 1])
        yield fault and (fault, type_), after
        before = after


def same_step(a, b):
    return {a, b} == {'significant-harm', 'significant-harm-suspected'}


# A judgement needs one of the area's own levels, as the guide says. These have none called "Child protection".
EXPECTED = {(setting, 'concern', 'judgement')
            for setting in ('Stockport 2019', 'Stockport today', 'Cheshire West today')}


class Guides(unittest.TestCase):
    maxDiff = None

    def test_every_entry_works_in_every_document(self):
        found, faults = examples(), {}
        self.assertLessEqual({*PAGES, 'demo', 'help reviews'}, {source for source, _, _ in found})
        for source, kind, entries in found:
            usual = [after for _, after in replay('usual', TODAY, kind, entries)]
            for setting, (_, day) in SETTINGS.items():
                for fault, _ in replay(setting, day, kind, entries, usual):
                    if fault:
                        faults[setting, kind, fault[1]] = f'{source}: {fault[0]}'
        self.assertEqual({key: why for key, why in faults.items() if key not in EXPECTED}, {})
        self.assertEqual(set(faults), EXPECTED)


if __name__ == '__main__':
    unittest.main()
