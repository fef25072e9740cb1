# SPDX-License-Identifier: LGPL-2.1-or-later
"""What a record keeps between changes, to save time, must not change what it accepts."""
import importlib
import itertools
import json
import random
import re
import sys
import unittest
from datetime import date

import safeguard
from history import DAY, HERE, KINDS, SETTINGS, Entry, area_of
from user import choices_of

sys.path.insert(0, str(HERE.parent / 'bench'))
growth = importlib.import_module('record-growth')
AREA = area_of(SETTINGS[0])
PADDING = {'x-padding': 'x' * 2000}  # Only a long record is kept.
# Events that depend on each other. A value that is a type stands for the id of an event of that type.
# A tuple is a choice, and None leaves the field out.
PAYER, HEADING = ('police', 'police', 'Elm Trust'), ('Room hire', 'Printing', 'training')
SOME, TYPO = (None, 1, 2, 5, 9), {'reason': 'Typo'}
FUND_CHAINS = (
    {'pledged': {'from': PAYER, 'years': (1, 1, 2), 'pence': (0, 9, 20), 'replaces': ('no', 'no', 'yes')},
     'received': {'from': PAYER},
     'due': {'from': PAYER, 'pence': SOME}, 'waived': {'from': PAYER, 'pence': SOME},
     'corrected': {'entry': ('pledged', 'due', 'received', 'waived', 'corrected'), **TYPO}},
    {'committed': {'heading': 'training', 'pence': (9, 20)}, 'paid': {'commitment': 'committed'},
     'released': {'commitment': 'committed', 'pence': SOME},
     'corrected': {'entry': ('paid', 'committed', 'released'), **TYPO}},
    {'case-submitted': {'heading': 'training'}, 'committed': {'case': 'case-submitted'},
     'case-refused': {'case': 'case-submitted', 'pence': None}},
    {'reserved': {'heading': 'training'}, 'reservation-posted': {'reservation': 'reserved'},
     'reservation-voided': {'reservation': 'reserved', 'pence': None}},
    {'reserve-added': {'reserve': 'review-reserve', 'from-balance': ('no', 'no', 'yes')},
     'reserve-drawn': {'reserve': 'review-reserve'},
     'corrected': {'entry': ('reserve-added', 'reserve-drawn'), **TYPO}},
    {'review-started': {'review': tuple('ABCD')}, 'review-ended': {'review': tuple('ABCD'), 'pence': None}},
    {'spent': {'heading': HEADING}, 'budgeted': {'heading': (*HEADING, 'Stalls')}, 'received': {'heading': 'Stalls'},
     'paid': {'heading': 'training', 'clause': ('room-hire', 'printing', 'stalls')}},
    {'spent': {'heading': 'training'}, 'period-locked': {'period': ('2026-27-q3', '2026-27-q4'), 'pence': None}},
    {'spent': {'heading': 'training', 'pence': (1, 2, 2 ** 58, 2 ** 62)}})


def make_fund_entry(chain, events, number, rng):
    """The next entry, and the fund's events by id if it is accepted. The dates run into a second financial year."""
    today, target = date(2027, 3, 1) + number * DAY, rng.choice([*events][-rng.choice((3, 99)):] or [None])
    act = rng.choice(('correct', 'retract') if events and rng.random() < 0.45 else [*chain])
    if act == 'retract':
        return Entry(target, act, {}, today), {name: event for name, event in events.items() if name != target}
    event = events[target] if act == 'correct' else {'id': f'e{1000 + number}', 'type': act}
    fields = {'at': str(today - rng.choice((0, 0, 10, 70)) * DAY)}
    for name, value in {'pence': rng.randint(1, 9), **chain[event['type']]}.items():
        value = rng.choice(value) if isinstance(value, tuple) else value
        if value is not None and (act != 'correct' or rng.random() < 0.5):
            fields[name] = rng.choice([key for key, other in events.items() if other['type'] == value][-2:] or [value])
    return Entry(event['id'], act, fields, today), {**events, event['id']: {**event, **fields}}


def repost(empty, events):
    """The result or the error from posting every event. Loading a record does not check them."""
    try:
        return AREA.load({**empty, 'events': [*events.values()]}).evaluate()
    except safeguard.Error as error:
        return error


def find_error(entry, record):
    try:
        entry.apply(record, SETTINGS[0])
    except safeguard.Error as error:
        return error.code


class LongRecordTest(unittest.TestCase):
    seeds = range(6)

    def test_a_record_accepts_the_same_as_a_fresh_copy(self):
        for kind in KINDS:
            record = AREA.create(kind, 'R1')
            for entry in itertools.islice(growth.make_entries(kind, 'mixed', 120), 120):
                fresh = AREA.load(record.to_json())
                self.assertEqual(find_error(entry, record), find_error(entry, fresh), (kind, entry))

    def check_fund(self, chain, rng):
        record, events = AREA.create('fund', 'R1'), {}
        empty = json.loads(record.to_json())
        record.add('step-done', step='none', **PADDING)
        for number in range(60):
            entry, after = make_fund_entry(chain, events, number, rng)
            try:
                entry.apply(record, SETTINGS[0])
            except safeguard.Error as error:
                if error.code == 'period-locked' and error.path == 'at' and entry.act not in chain:
                    continue  # An event in a locked period cannot be changed, even if the new version fits.
                expected = repost(empty, after)
                if error.code == 'out-of-range' and 'waived' in chain and not isinstance(expected, safeguard.Error):
                    # A stored waiver still opens if a typed name may have moved its account. A new one is checked.
                    self.assertIn('Elm Trust', str(after))
                    yield 'rejected'
                    continue
                self.assertIsInstance(expected, safeguard.Error, (error, entry, events))
                self.assertEqual(error.code, expected.code, (entry, events))
                if error.path is not None:
                    self.assertEqual(re.findall('£[0-9.]+', str(error)), re.findall('£[0-9.]+', str(expected)))
                yield 'rejected'
            else:
                self.assertNotIsInstance(repost(empty, after), safeguard.Error, (entry, events))
                events = after
                yield entry.act

    def test_a_fund_accepts_the_same_as_posting_every_event_again(self):
        for chain in FUND_CHAINS:
            outcomes = {outcome for seed in self.seeds for outcome in self.check_fund(chain, random.Random(seed))}
            self.assertEqual(outcomes, {*chain, 'correct', 'retract', 'rejected'})

    def test_a_stored_fund_with_bad_events_can_be_corrected(self):
        events = [{'id': name, 'type': 'waived', 'at': '2026-05-01', 'from': 'police', **PADDING}
                  for name in ('first', 'second')]
        record = AREA.load({**json.loads(AREA.create('fund').to_json()), 'events': events})
        record.add('spent', heading='training', pence=1)
        self.assertRaises(safeguard.Error, record.correct, 'first', 'Typo', pence=1)
        for name in ('first', 'second'):
            self.assertRaises(safeguard.Error, record.evaluate)
            record.retract(name, 'Nothing was pledged')
        record.evaluate()

    def test_a_retracted_answer_contradicts_no_other(self):
        record = safeguard.Area('stockport', now='2011-06-01').create('fund')
        heading = choices_of(record.describe('case-submitted')['properties']['heading'])[0]
        case = record.add('case-submitted', heading=heading, pence=1, **PADDING)
        test = {'case': case, 'test': 'low-cost-tested', 'reason': 'Asked'}
        for answer in [record.add('tested', answer='yes', **test) for _ in range(2)]:
            self.assertRaises(safeguard.Error, record.add, 'tested', answer='no', **test)
            record.retract(answer, 'Wrong case')
        record.add('tested', answer='no', **test)

    def test_a_rejected_event_opens_no_account(self):
        record = AREA.create('fund')
        record.add('spent', heading='training', pence=1, **PADDING)
        postings = [{'account': 'Assets:Bank', 'pence': 1}, {'account': 'Equity:In-Kind:Given:Elm', 'pence': -1}]
        self.assertRaises(safeguard.Error, record.add, 'waived', {'from': 'Elm'})
        self.assertRaises(safeguard.Error, record.add, 'entry', clause='pool', postings=postings)
        record.add('pledged', {'from': 'Elm', 'pence': 1})
        record.add('entry', clause='pool', postings=postings)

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

    def test_a_large_meeting_is_quorate_until_the_last_of_a_partner_leaves(self):
        def at(minute):
            return f'2026-09-01T10:{minute:02}'

        record = AREA.create('meeting')
        record.add('opened', body='executive', at=at(0))
        for n, agency in enumerate(['police'] * 30 + ['health', 'local-authority']):
            record.add('attended', person=f'Member {n}', agency=agency)
        record.add('arrived', by='Member 20', at=at(32))
        for n in range(30):
            record.add('left', by=f'Member {n}', at=at(n + 1))
        for minute in random.Random(1).sample(range(34), 34):
            record.add('item', item=str(minute), at=at(minute))
        items = json.loads(record.evaluate().meeting.to_json())['result']['items']
        self.assertEqual({item['id'] for item in items if item['quorate'] != 'yes'}, {'30', '31'})
        self.assertEqual({item['id'] for item in items if item['missing']}, {'30', '31'})

    def test_one_nomination_among_many_makes_a_quorum(self):
        # This quorum needs a nominee of the council, and one of health or the police.
        pack = HERE.parent / 'partnerships/aldwater-2021.yaml'
        record = safeguard.Area.open('aldwater', now='2023-09-01', packs=str(pack)).create('meeting')
        record.add('opened', body='executive')
        record.add('attended', person='Chair', agency='local-authority', nominated=True)
        for n in range(300):
            record.add('attended', person=f'Member {n}', agency='police', nominated=False)
        result = json.loads(record.evaluate().meeting.to_json())['result']
        self.assertEqual(result['quorate'], 'no')
        # A nominee of either partner can come. The other 14 of the 16 ways that are listed are nominations.
        self.assertEqual([json.dumps(way).count('"not nominated"') for way in result['missing']], [0] * 2 + [1] * 14)

    def test_each_pair_of_agencies_that_one_person_represents_is_reported_once(self):
        area = safeguard.Area('rutland', now='2026-10-01')

        def list_pairs(*attendees):
            record = area.create('meeting')
            record.add('opened', body='executive')
            for n, (person, agency) in enumerate(attendees):
                record.add('attended', person=person, agency=agency, role=f'Role {n}')
            findings = json.loads(record.evaluate().meeting.to_json())['findings']
            return [finding for finding in findings if finding['code'] == 'two-seats-once']

        roles = [('Chair', agency) for agency in ('local-authority', 'health', 'police')]
        pairs = [found for pair in itertools.combinations(roles, 2) for found in list_pairs(*pair)]
        self.assertEqual(len(pairs), 3)
        self.assertEqual(list_pairs(*roles * 100), pairs)
        self.assertEqual(list_pairs(*roles[:1] * 100), [])
        self.assertEqual(list_pairs(*roles[:2], ('Member', 'health'), ('Member', 'local-authority')), pairs[:1])
        self.assertEqual(list_pairs(*roles[:2], ('Member', 'health'), ('Member', 'police')), pairs[::2])

    def test_a_conference_that_made_no_plan_can_share_its_date_with_a_move(self):
        record = AREA.create('concern')
        for _ in range(300):
            record.add('initial-conference-held', plan=False)
        record.add('transferred-in')
        self.assertNotIn('core-group-held', [item.act for item in record.evaluate().checklist if item.state == 'due'])

    def test_a_plan_that_was_never_made_cannot_be_reviewed_after_a_handover(self):
        def count_unused(*between):
            record = AREA.create('concern')
            for act in ('initial-conference-held', 'transferred-out', 'no-child-protection-plan',
                        'conference-held-elsewhere', *between, 'child-protection-plan-began', 'review-conference-held'):
                record.add(act)
            findings = json.loads(record.evaluate().to_json())['findings']
            return [finding['code'] for finding in findings].count('event-not-counted')

        # Both reviews belong to the later plan, so one of them is a repeat.
        self.assertEqual(count_unused('review-conference-held'), count_unused() + 1)

    def test_items_that_share_an_id_are_compared_in_order(self):
        record = AREA.create('concern')
        record.add('referral-received')
        result = record.evaluate()
        brief = json.loads(result.to_brief_json())
        brief['checklist'].append({**brief['checklist'][0], 'state': 'not-needed'})
        self.assertEqual(result.changes_since(json.dumps(brief)), ())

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
