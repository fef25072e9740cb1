# SPDX-License-Identifier: LGPL-2.1-or-later
"""What a record keeps between changes, to save time, must not change what it accepts."""
import importlib
import itertools
import json
import random
import sys
import unittest

import safeguard
from history import HERE, KINDS, SETTINGS, Entry, area_of

sys.path.insert(0, str(HERE.parent / 'bench'))
growth = importlib.import_module('record-growth')
AREA = area_of(SETTINGS[0])
# Events that depend on each other. A value that is a type stands for the id of an event of that type.
FUND_CHAINS = (
    {'pledged': {'from': 'police'}, 'received': {'from': 'police'}, 'waived': {'from': 'police'}},
    {'case-submitted': {'heading': 'training'}, 'committed': {'case': 'case-submitted'},
     'paid': {'commitment': 'committed'}, 'released': {'commitment': 'committed'},
     'corrected': {'entry': 'paid', 'reason': 'Typo'}},
    {'reserved': {'heading': 'training'}, 'reservation-posted': {'reservation': 'reserved'}},
    {'reserve-added': {'reserve': 'review-reserve'}, 'reserve-drawn': {'reserve': 'review-reserve'}},
    {'review-started': {'review': 'R1'}, 'review-ended': {'review': 'R1'}},
    {'spent': {'heading': 'Room hire'}, 'paid': {'heading': 'training', 'clause': 'room-hire'}})


def make_fund_entry(chain, record, rng):
    act, pence = rng.choice([*chain, *chain, 'correct', 'retract']), rng.randint(1, 9)
    ids = {event['type']: event['id'] for event in json.loads(record.to_json())['events'] if 'corrects' not in event}
    if act not in chain:
        return Entry(rng.choice([*ids.values()] or ['none']), act, {'pence': pence}, growth.FIRST_DAY)
    fields = {name: ids.get(value, value) for name, value in chain[act].items()}
    if act != 'review-ended':
        fields['pence'] = pence
    return Entry(f'w{record.revision}', act, fields, growth.FIRST_DAY)


def find_error(entry, record):
    try:
        entry.apply(record, SETTINGS[0])
    except safeguard.Error as error:
        return error.code


class LongRecordTest(unittest.TestCase):
    def test_a_record_accepts_the_same_as_a_fresh_copy(self):
        for kind in KINDS:
            record = AREA.create(kind, 'R1')
            for entry in itertools.islice(growth.make_entries(kind, 'mixed', 120), 120):
                fresh = AREA.load(record.to_json())
                self.assertEqual(find_error(entry, record), find_error(entry, fresh), (kind, entry))

    def test_no_change_breaks_an_event_that_depends_on_another(self):
        for chain in FUND_CHAINS:
            accepted = set()
            for rng in map(random.Random, range(12)):
                record = AREA.create('fund', 'R1')
                record.add('step-done', step='none', **{'x-padding': 'x' * 2000})  # Only a long record is kept.
                for _ in range(5 * len(chain)):
                    entry = make_fund_entry(chain, record, rng)
                    if find_error(entry, record) is None:
                        accepted.add(entry.act)
                        record.evaluate()  # Posts every event again, and raises an error if one does not fit.
            self.assertEqual(accepted, {*chain, 'correct', 'retract'})

    def test_a_meeting_follows_corrected_and_retracted_attendance(self):
        record = AREA.create('meeting')
        record.add('opened', body='executive')
        ids = [record.add('attended', person=f'Member {n}', agency='police') for n in range(1000)]
        record.correct(ids[0], 'Wrong name', person='Chair')
        self.assertRaises(safeguard.Error, record.add, 'left', by='Member 0')
        record.add('left', by='CHAIR')
        self.assertRaises(safeguard.Error, record.retract, ids[0], 'Absent')
        record.retract(ids[1], 'Absent')
        for name, code in (('Clerk', None), ('Guest', 'too-large')):
            entry = Entry(name, 'attended', {'person': name, 'agency': 'police'}, growth.FIRST_DAY)
            self.assertEqual(find_error(entry, record), code)

    def test_an_agency_stays_in_an_audit_until_no_event_names_it(self):
        record = AREA.create('audit')
        record.add('opened', under='section-175')
        for name in ('first', 'second'):
            record.add('return-requested', id=name, agencies=['Elm Academy'])
        record.correct('first', 'Wrong school', agencies=['Oak School'])
        record.add('return-received', id='return', by='Elm Academy')
        for name in ('return', 'second'):
            record.retract(name, 'Wrong school')
        record.add('return-received', by='Oak School')
        self.assertRaises(safeguard.Error, record.add, 'return-received', by='Elm Academy')


if __name__ == '__main__':
    unittest.main()
