# SPDX-License-Identifier: LGPL-2.1-or-later
"""An overlay for 1.13 that has one of the names from 1.14 works as it would with any other name."""
import json
import tempfile
import unittest
from pathlib import Path

import safeguard
from case import Case
from snapshot import read_rules

NAMES, OTHER = read_rules()['new-names']['1.14'], 'our-own-name'
SCHOOL = 'facts record-keeper=safeguarding-lead age=9'
STEP = {'starts': ['referral-chased'], 'do': 'Write to the family.'}


def list_uses(name):
    """Yields each way to use a name, with the overlay's sections and the move that uses it."""
    def ending(condition, **parts):
        return {'casework': {**parts, 'steps': {'letter': STEP | {'ended-by': [condition]}}}}

    yield 'event', ending(name, events={name: {'name': 'Ours'}}, offers={name: ['always']}), name
    yield 'other name', ending('ours', events={'ours': {'also': [name]}}), name
    field = {name: {'name': 'Is it?', 'type': 'yes-or-no'}}
    yield 'field', ending(name, events={'ours': {'fields': field}}), f'ours {name}'
    yield 'term', ending(name, terms={name: ['visit-attempted']}), 'visit-attempted'
    yield 'state', ending({'is': name}, states={name: {'from': ['visit-attempted']}}), 'visit-attempted'
    yield 'fact', ending(name) | {'facts': {name: {'name': 'Ours', 'ask': 'Is it?'}}}, f'facts {name}'
    yield 'step', {'casework': {'steps': {name: STEP}}}, f'tick {name}'
    limit = {'name': 'Letter', 'limit': '5 days', 'starts': 'referral-chased'}
    yield 'timescale', {'timescales': {name: limit | {'met-by': 'letter-sent'}}}, 'letter-sent'
    yield 'end of a timescale', {'timescales': {'letter': limit | {'met-by': name}}}, name


def write_overlay(folder, sections, version='1.13'):
    path = Path(folder, f'{len(list(Path(folder).iterdir()))}.yaml')
    path.write_text(json.dumps({'safeguard-pack': 1, 'id': 'ours', 'title': 'Ours', 'needs-library': version,
                                'overlays': 'kent', 'in-force': {'from': '2024-01-01'}, **sections}))
    return (str(path),)


def describe(packs, move, name):
    """The tasks after each move, with the name replaced."""
    case = Case(packs=packs).then(f'{SCHOOL}; first-day-absent; referral-chased; wait 20; {move}; facts neglect')
    return [sorted(str(task).replace(name, OTHER) for task in stage.view.tasks) for stage in case.stages()]


class OlderOverlay(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = folder.name

    def test_each_use_of_each_name(self):
        usual = {use: describe(write_overlay(self.folder, sections), move, OTHER)
                 for use, sections, move in list_uses(OTHER)}
        for name in NAMES:
            for use, sections, move in list_uses(name):
                with self.subTest(name=name, use=use):
                    self.assertEqual(describe(write_overlay(self.folder, sections), move, name), usual[use])

    def test_its_event_is_not_an_outcome_of_our_task(self):
        own = {'casework': {'events': {'returned-to-school': {}}, 'offers': {'returned-to-school': ['always']}}}
        for packs, is_outcome in ((), True), (write_overlay(self.folder, own), False):
            case = Case(packs=packs).then(f'{SCHOOL}; first-day-absent')
            self.assertIn('returned-to-school', case.offers)
            acts = [outcome.act for item in case.result.checklist for outcome in item.outcomes]
            self.assertEqual('returned-to-school' in acts, is_outcome)

    def test_our_state_does_not_make_its_fact_true(self):
        sections = {'facts': {'absent': {'name': 'Absent', 'ask': 'Is a parent absent?'}},
                    'casework': {'steps': {'letter': {'for': [{'has-sign': 'absent'}], 'do': 'Write.'}}}}
        case = Case(packs=write_overlay(self.folder, sections)).then(f'{SCHOOL}; first-day-absent')
        self.assertIn('letter', case.then('facts neglect absent').view.steps)
        self.assertNotIn('letter', case.then('facts neglect').view.steps)

    def test_a_newer_overlay_changes_ours(self):
        packs = write_overlay(self.folder, {'casework': {'events': {'returned-to-school': {'name': 'Back'}}}}, '1.14')
        case = Case(packs=packs).then(f'{SCHOOL}; first-day-absent')
        self.assertIn('missing-from-school', case.view.steps)
        self.assertNotIn('missing-from-school', case.then('returned-to-school').view.steps)

    def test_a_process_keeps_its_outcome(self):
        record = safeguard.Area.open('kent').create('process')
        record.add('opened', process='home-education')
        self.assertIn('returned-to-school', json.dumps([record.describe(event) for event in record.list_event_types()]))


if __name__ == '__main__':
    unittest.main()
