# SPDX-License-Identifier: LGPL-2.1-or-later
"""The code `duplicate-event` never hides a new event."""
import itertools
import unittest

import safeguard

DOOR = safeguard.Door()
FIRST, LATER = '2026-12-15T10:00:00.25Z', '2026-12-16T09:00'
EVENTS = [{'id': 'f-1', 'type': 'facts', 'recordKeeper': 'social-worker', 'neglect': True, 'age': '7'},
          {'id': 'f-2', 'type': 'note', 'text': 'Bruises on both arms.', 'x-ours': {'rows': [1.5, 'a']}},
          {'id': 'f-3', 'type': 'referral-received', 'at': '14/12/2026', 'time': '09:30', 'by': 'school'},
          {'id': 'f-4', 'type': 'report-decided', 'covers': ['f-1'], 'outcome': 'no-harm', 'reason': 'Seen'}]
REPORT = {'type': 'facts', 'sexual-abuse': 'yes'}


def create(events, kind='concern'):
    return DOOR.ask('record-open', policy='rutland', now=FIRST, kind=kind, events=events)['record']


def add(record, **members):
    return DOOR.ask('record-add', policy='rutland', now=LATER, input=record, **members)['record']


def by_itself(event):
    return {'type': event['type'], 'fields': {key: event[key] for key in event if key != 'type'}}


class RetriesTest(unittest.TestCase):
    def find_error(self, record, **members):
        with self.assertRaises(safeguard.Error) as raised:
            add(record, **members)
        return raised.exception

    def find_code(self, record, **members):
        return self.find_error(record, **members).code

    def test_stored_events_in_any_order(self):
        record = create(EVENTS)
        for events in (EVENTS, *itertools.permutations(EVENTS, 2)):
            self.assertEqual(self.find_code(record, events=events), 'duplicate-event', events)
        for event in EVENTS:
            self.assertEqual(self.find_code(record, **by_itself(event)), 'duplicate-event', event)

    def test_what_an_earlier_version_worked_out_is_not_compared(self):
        record = create(EVENTS)
        for event in record['events']:
            event.pop('text-read', None)
        record['events'][1] |= {'suggested': [], 'reading': {'understood': False}}
        self.assertEqual(self.find_code(record, events=EVENTS), 'duplicate-event')
        for change in {}, {'text': 'Bruises on one arm.'}, {'newConcern': True}, {'suggested': ['overdose']}:
            self.assertEqual(self.find_code(record, **by_itself(EVENTS[1] | change)),
                             'duplicate-id' if change else 'duplicate-event', change)

    def test_a_job_that_was_stored_as_its_role(self):
        for field in 'reporter', 'record-keeper':
            event = {'id': 'f-1', 'type': 'facts', field: 'housing officer'}
            for stored, code in (('professional', 'duplicate-event'), ('housing officer', 'duplicate-event'),
                                 ('teacher', 'duplicate-id')):
                record = create([event | {field: stored}])
                self.assertEqual(self.find_code(record, events=[event]), code, stored)
                self.assertEqual(self.find_code(record, **by_itself(event)), code, stored)

    def test_the_new_part_is_added(self):
        for count in range(1, len(EVENTS)):
            record = create(EVENTS[:count])
            events = add(record, events=EVENTS)['events']
            self.assertEqual([event['id'] for event in events], [event['id'] for event in EVENTS])
            self.assertEqual(events[:count], record['events'])

    def test_events_with_no_id(self):
        for stored in [], [REPORT], [REPORT, {'type': 'strategy-discussion'}]:
            record = create([EVENTS[0], *stored])
            for events in [EVENTS[0], REPORT], [REPORT, EVENTS[0]], [EVENTS[0], REPORT, EVENTS[1]]:
                error = self.find_error(record, events=events)
                self.assertEqual((error.code, error.path), ('missing-key', f'events[{events.index(REPORT)}].id'))
            self.assertEqual(len(add(record, events=[EVENTS[1], REPORT])['events']), len(record['events']) + 2)

    def test_an_erased_event_is_not_told_to_take_a_new_id(self):
        usual = self.find_error(create(EVENTS), events=[EVENTS[1] | {'text': 'Other'}]).remedy
        for fields in {}, {'only': ['x-ours']}:
            record = add(create(EVENTS), type='erased', corrects='f-2', reason='Wrong child', fields=fields)
            for members in by_itself(EVENTS[1]), {'events': EVENTS}:
                error = self.find_error(record, **members)
                self.assertEqual(error.code, 'duplicate-id')
                self.assertNotEqual(error.remedy, usual)
                self.assertNotRegex(error.remedy, r'\bid\b')

    def test_an_id_with_other_content(self):
        record = create(EVENTS)
        for change in (REPORT, {'neglect': False}, {'age': ''}, {'at': '2026-12-01'}, {'by': 'school'},
                       {'x-ours': 1}, {'type': 'child-seen'}):
            event = EVENTS[0] | change
            for members in (by_itself(event), {'events': [event]}, {'events': [EVENTS[0], event]}):
                self.assertEqual(self.find_code(record, **members), 'duplicate-id', members)

    def test_one_id_twice_in_a_request(self):
        for other in (REPORT, {'type': 'referral-received'}):
            events = [REPORT | {'id': 'g'}, other | {'id': 'g'}]
            self.assertEqual(self.find_code(create(EVENTS), events=events), 'duplicate-id')

    def test_after_a_correction_retraction_or_erasure(self):
        for change, code in (({}, 'duplicate-event'), ({'type': 'retracted'}, 'duplicate-id'),
                             ({'type': 'erased'}, 'duplicate-id')):
            members = {**change, 'corrects': 'f-3', 'reason': 'Mistake', 'fields': {'id': 'g'}}
            record = add(create(EVENTS), **members)
            self.assertEqual(self.find_code(record, events=EVENTS), code)
            self.assertEqual(self.find_code(record, **members | {'corrects': 'f-2'}), 'duplicate-id')
            if change != {'type': 'retracted'}:
                self.assertEqual(self.find_code(record, **members), 'duplicate-event')

    def test_a_retry_is_compared_with_the_corrected_entry(self):
        record = add(create(EVENTS), corrects='f-1', reason='Mistake', fields={'age': '8'})
        for age, code in ('7', 'duplicate-id'), ('8', 'duplicate-event'):
            self.assertEqual(self.find_code(record, **by_itself(EVENTS[0] | {'age': age})), code)
            self.assertEqual(self.find_code(record, events=[EVENTS[0] | {'age': age}]), code)

    def test_other_duplicates_keep_their_code_unless_it_hides_an_event(self):
        opened = {'type': 'opened', 'body': 'executive', 'id': 'f-1'}
        meeting = create([opened], 'meeting')
        self.assertEqual(self.find_code(meeting, events=[opened]), 'duplicate-event')
        for members in (by_itself(opened | {'id': 'g'}), {'events': [opened | {'id': ''}]}):
            self.assertEqual(self.find_code(meeting, **members), 'duplicate-event')
        self.assertEqual(self.find_code(meeting, events=[opened | {'id': 'g'}, EVENTS[1]]), 'duplicate-id')
        damaged = create(EVENTS)
        self.assertEqual(self.find_code(damaged | {'events': damaged['events'] * 2}, events=[REPORT]),
                         'duplicate-event')
        with self.assertRaises(safeguard.Error) as raised:
            safeguard.Area.open('rutland', now=LATER).import_record(
                'concern', [EVENTS[2], EVENTS[2] | {'type': 'child-seen'}])
        self.assertEqual(raised.exception.code, 'duplicate-event')


if __name__ == '__main__':
    unittest.main()
