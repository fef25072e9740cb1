# SPDX-License-Identifier: LGPL-2.1-or-later
"""Puts a marked name in every text field of every kind of record, and looks for it in what is shared."""
import functools
import json
import pathlib
import random
import re
import tempfile
import unittest
from datetime import date

import safeguard
import yaml
from history import HERE, KINDS
from user import NOTIFIABLE, choices_of, fill

DAY, NOW = date(2026, 10, 5), '2026-10-07T12:00'
PACKS = [str(HERE / 'siblings.yaml')]
AREA, DOOR = safeguard.Area.open('rutland', packs=PACKS, now=NOW), safeguard.Door(PACKS)
TITLES = HERE.parents[1] / 'src' / 'packs' / 'defaults' / 'calendar-titles.yaml'
NAME = 'Zelda Quillon'
# A list must show which action it means.
IDS = ('action', 'recommendation')
# These name an organisation that must act or be told, or the partnership's own work.
OWN_ACTIONS = {'action-agreed.what'}
SHOWN_IN_LISTS = {'incident': {*OWN_ACTIONS, 'information-requested.agencies', 'council-involved.council'},
                  'audit': {*OWN_ACTIONS, 'return-requested.agencies'}, 'fund': {*OWN_ACTIONS, 'received.purpose'},
                  'meeting': OWN_ACTIONS, 'partnership': OWN_ACTIONS, 'risk': OWN_ACTIONS,
                  'process': {*OWN_ACTIONS, 'agreement-drafted.boards'}}
OPENINGS = {
    'concern': [('facts', {'record-keeper': 'social-worker'}), ('referral-received', {})],
    'incident': [('authority-aware', {}), ('facts', NOTIFIABLE)],
    'dispute': [('raised', {'by': 'school', 'parties': ['school', 'police']})],
    'meeting': [('opened', {'body': 'executive'}), ('attended', {'person': 'p1', 'agency': 'police'})]}


def start(kind, process=None):
    record = AREA.create(kind, 'r1')
    steps = [('opened', {'process': process})] if process else OPENINGS.get(kind)
    if steps is None:
        first = record.evaluate().next_steps[0]
        steps = [(first.act, fill(first.schema, DAY, random.Random(1)))]
    for act, fields in steps:
        record.add(act, {**fields, 'at': str(DAY)})
    return record


def list_starts(kind):
    """Each has the kind's usual start, or one type of process."""
    if kind != 'process':
        return [start(kind)]
    return [start(kind, one) for one in choices_of(AREA.create(kind).describe('opened')['properties']['process'])]


def takes_text(schema):
    one = schema.get('items', schema)
    return one.get('type') == 'string' and not {'oneOf', 'enum', 'format'} & set(one)


def mark(first, act):
    """Yields each text field of `act` that accepts the name, with a record that has the name there."""
    schema = first.describe(act)
    usual = {**fill(schema, DAY, random.Random(1)), 'at': str(DAY)}
    if 'due' in schema['properties']:
        usual['due'] = '2026-10-20'
    for field, part in schema['properties'].items():
        if field in IDS or not takes_text(part):
            continue
        record = AREA.load(first.to_json())
        try:
            record.add(act, {**usual, field: [NAME] if part.get('type') == 'array' else NAME})
        except safeguard.Error:
            continue
        yield field, json.loads(record.to_json())


@functools.cache
def list_marked(kind):
    """From a record's id to where its name is, and the record."""
    found = [(f'{act}.{field}', record) for first in list_starts(kind) for act in first.list_event_types()
             for field, record in mark(first, act)]
    return {f'r{number}': (place, {**record, 'id': f'r{number}'}) for number, (place, record) in enumerate(found)}


def ask_diary(records):
    return DOOR.ask('diary', inputs=records, at=NOW, today=NOW, icalendar=True)


@functools.cache
def diary_of(kind):
    return ask_diary([record for _place, record in list_marked(kind).values()])


def has_name(text):
    return re.search('zelda|quillon', text, re.IGNORECASE) is not None


def list_events(calendar):
    return calendar.replace('\r\n ', '').split('BEGIN:VEVENT')[1:]


class MarkedNames(unittest.TestCase):
    maxDiff = None

    def test_calendars(self):
        for kind in KINDS:
            with self.subTest(kind):
                events = list_events(diary_of(kind)['icalendar'])
                self.assertTrue(events)
                ids = {re.search(r'\(record (r\d+)\)', event)[1] for event in events if has_name(event)}
                self.assertEqual({list_marked(kind)[id][0] for id in ids}, set())

    def test_lists(self):
        for kind in KINDS:
            with self.subTest(kind):
                answer = diary_of(kind)
                rows = [row for part in answer.values() if isinstance(part, list) for row in part
                        if isinstance(row, dict) and 'record' in row]
                self.assertTrue(rows)
                owners = ('holder', 'holder_name', 'who')
                named = {list_marked(kind)[row['record']][0] for row in rows
                         if has_name(json.dumps({key: row[key] for key in row if key not in owners}))}
                self.assertEqual(named, SHOWN_IN_LISTS.get(kind, set()))

    def test_public_reports(self):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for kind in KINDS:
            lines = [json.dumps(record) for _place, record in list_marked(kind).values()]
            (folder / f'{kind}.jsonl').write_text('\n'.join(lines), encoding='utf-8')
        page = safeguard.Report(folder, year='2026-27', on='2026-10-07', policy='rutland', door=DOOR).to_html()
        self.assertIn('<table', page)
        self.assertEqual(re.findall(r'.{0,60}zelda.{0,60}', page, re.IGNORECASE), [])


def list_titles(record):
    calendar = ask_diary([json.loads(record.to_json())])['icalendar'].replace('\r\n ', '')
    return re.findall(r'SUMMARY:(?!Done|No longer)(?:Suggested: )?(.*) \(record', calendar)


class WhatHappened(unittest.TestCase):
    def test_a_calendar_has_only_the_kind_of_work(self):
        listed = yaml.safe_load(TITLES.read_text(encoding='utf-8'))
        titles = '|'.join([*listed['tasks'], *listed['words'], 'Task', 'Time limit', 'Action A\\d'])
        self.assertNotRegex(titles.lower(), 'protect|death|harm|care|foster|rapid|abuse|missing|health|panel|order')
        for kind in 'concern', 'incident':
            with self.subTest(kind):
                for event in list_events(diary_of(kind)['icalendar']):
                    self.assertRegex(event,
                                     rf'\nSUMMARY:([A-Za-z ]+: )*({titles})(: .*|\\, date assumed)? \(record r\d+\)')
                    self.assertNotRegex(event, 'Timescale:|Counted from|Source:')

    def test_an_incidents_usual_tasks_have_titles_of_their_own(self):
        for area in 'leeds', 'salford', 'stockport', 'rutland':
            record = safeguard.Area.open(area, packs=PACKS, now=NOW).create('incident', 'r1')
            record.add('facts', {**NOTIFIABLE, 'at': str(DAY)})
            for event in 'authority-aware', 'partners-aware', 'notification-sent':
                record.add(event, at=str(DAY))
                with self.subTest(area=area, after=event):
                    self.assertEqual({'Task', 'Report'} & set(list_titles(record)), set())

    def test_each_agency_is_named_in_its_own_task(self):
        record = AREA.create('incident', 'r1')
        for event in 'authority-aware', 'partners-aware', 'notification-sent':
            record.add(event, at=str(DAY))
        record.add('information-requested', at=str(DAY), agencies='police; health')
        titles = list_titles(record)
        self.assertEqual(len({title for title in titles if title.startswith('Send information: ')}), 2)
        self.assertIn('Send information: the police', titles)
        self.assertIn('Send a report', titles)
        self.assertNotIn('Task', titles)

    def test_seeing_the_child_is_not_the_assessment(self):
        record = AREA.create('concern', 'r1')
        record.add('facts', at=str(DAY), record_keeper='social-worker', age=9, immediate_danger=False)
        for event in 'referral-received', 'referral-decided':
            record.add(event, at=str(DAY))
        self.assertEqual(sorted(list_titles(record)), ['Complete an assessment', 'See the child'])

    def test_an_action_keeps_its_reference(self):
        for kind in 'concern', 'incident':
            record = start(kind)
            record.add('action-agreed', action='A1', what=f'Call {NAME}', owner='police', due='2026-10-20')
            self.assertIn('SUMMARY:Action A1 (record r1)', ask_diary([json.loads(record.to_json())])['icalendar'])

    def test_each_name_in_a_process_keeps_its_task(self):
        record = start('process', 'sibling-visits')
        record.add('children-listed', at=str(DAY), children=f'{NAME}; Yorick Quillon')
        record.add('action-agreed', at=str(DAY), action='A1', what=f'Call {NAME}', owner='police')
        answer = ask_diary([json.loads(record.to_json())])
        rows = [row for row in AREA.list_due([record]) if row['checklist_id'] == 'sibling-seen']
        self.assertGreaterEqual(len(rows), 2)
        self.assertEqual({title for title in re.findall(r'SUMMARY:(.*) \(', answer['icalendar'])}, {'Visit'})
        self.assertFalse(has_name(json.dumps(answer) + str(rows)))
        self.assertTrue(has_name(' '.join(item.name for item in record.evaluate().checklist)))


if __name__ == '__main__':
    unittest.main()
