# SPDX-License-Identifier: LGPL-2.1-or-later
"""Text that was stored with no reading gets the one that add() would give it, and is saved as it was."""
import json
import unittest

import safeguard
from test_added_fields import HISTORIES, REMARK, add_to_all, open_with
from test_text_fields import DANGER, HARM, KINDS, OTHER_HARM, ROUTINE, checks, urgencies

AREA = open_with()
BOTH = 'He is not breathing. His stepfather raped his sister last week.'
RECOUNTED = 'The child was unconscious and not breathing.'
INCIDENT = [('authority-aware', {'at': '2026-11-23'}),
            ('facts', {'at': '2026-11-23', 'child-seriously-harmed': True, 'in-area': True,
                       'abuse-or-neglect-known-or-suspected': True})]
STARTS = HISTORIES | {'concern': [('referral-received', {})], 'incident': INCIDENT}


def make(kind, events, area=AREA):
    record = area.create(kind, 'r-1')
    for name, fields in events:
        record.add(name, fields)
    return record


def strip(record):
    stored = json.loads(record.to_json())
    for event in stored['events']:
        event.pop('text-read', None)
    return stored


def unread(record, area=None):
    return (area or record.area).load(json.dumps(strip(record)))


def with_remark(field):
    return add_to_all(lambda kind: ['opened'] if kind == 'meeting' else [], remark=field)


def example(field):
    if field.get('type') == 'array':
        return ['police']
    if 'oneOf' in field:
        return field['oneOf'][0]['enum'][0]
    return '2026-12-01' if field.get('format') == 'date' else 1 if field.get('type') == 'integer' else 'police'


def list_text_fields(kind):
    """Each type of event with the fields that it requires, and the name of one that takes any text."""
    record = make(kind, STARTS[kind])
    for name in record.list_event_types():
        schema = record.describe(name)
        required = {key: example(schema['properties'][key]) for key in schema['required'] if key != 'at'}
        for key, field in schema['properties'].items():
            if field.get('type') == 'string' and not field.keys() & {'oneOf', 'format', 'pattern'}:
                yield name, required, key


class SameAsAdded(unittest.TestCase):
    def assert_same(self, record):
        old = unread(record)
        self.assertEqual(json.loads(old.evaluate().to_json()), json.loads(record.evaluate().to_json()))
        self.assertEqual(json.loads(old.to_json()), strip(record))

    def test_every_text_field_of_every_kind(self):
        for kind in KINDS:
            found = set()
            for name, required, key in list_text_fields(kind):
                for text in HARM, DANGER:
                    try:
                        record = make(kind, [*STARTS[kind], (name, required | {key: text})])
                    except safeguard.Error:
                        continue
                    with self.subTest(kind, event=name, field=key, text=text):
                        self.assert_same(record)
                        found.update(urgencies(record))
            self.assertEqual(found, {'now', 'today'}, kind)

    def test_corrections_retractions_and_erasures(self):
        for kind in KINDS:
            with self.subTest(kind):
                record = make(kind, [*STARTS[kind], ('action-agreed', {'action': 'Z1', 'what': 'Visit the home'})])
                entry = record.add('action-completed', action='Z1', evidence=ROUTINE)
                # Further harm in the family of a seriously harmed child cannot wait.
                harm = ['now'] if kind == 'incident' else ['today']
                for change, expected in (({'evidence': HARM}, harm), ({'at': '2026-12-01'}, harm),
                                         ({'evidence': DANGER}, ['now']), ({'evidence': BOTH}, ['now'])):
                    record.correct(entry, 'Typing error', change)
                    self.assertEqual(urgencies(unread(record)), expected)
                    self.assert_same(record)
                record.retract(entry, 'Wrong record')
                self.assertEqual(urgencies(unread(record)), [])
                self.assert_same(record)
                entry = record.add('action-completed', action='Z1', evidence=DANGER)
                old = unread(record)
                self.assertEqual(urgencies(old), ['now'])
                old.erase(entry, 'Another family', only=['evidence'])
                self.assertEqual(urgencies(old), [])

    def test_a_correction_stores_a_reading_only_for_new_text(self):
        old = unread(make('partnership', [('note', {'text': HARM})]))
        self.assertEqual(urgencies(old), ['today'])
        old.correct('e1', 'Wrong date', at='2026-11-30')
        self.assertEqual((urgencies(old), json.loads(old.to_json())), (['today'], strip(old)))
        old.correct('e1', 'Wrong text', text=ROUTINE)
        self.assertEqual(urgencies(old), [])

    def test_an_incidents_text_is_compared_with_its_date(self):
        for text, expected in (('He was found unconscious on 20 November 2026.', []),
                               ('His sister was found unconscious on 30 November 2026.', ['now'])):
            record = make('incident', [*INCIDENT, ('information-received', {'by': 'police', 'summary': text})])
            self.assertEqual(urgencies(unread(record)), expected)
            self.assert_same(record)

    def test_a_decision_can_recount_the_incident(self):
        for name in 'criteria-met', 'criteria-not-met', 'notification-sent', 'no-review-decided':
            old = unread(make('incident', [*INCIDENT, (name, {'reason': RECOUNTED})]))
            self.assertEqual((urgencies(old), old.evaluate().summary.danger), ([], False), name)

    def test_a_decision_can_still_report_new_danger(self):
        for more in DANGER, 'His sister was unconscious and not breathing.', 'Baby not breathing.':
            old = unread(make('incident', [*INCIDENT, ('criteria-met', {'reason': f'{RECOUNTED} {more}'})]))
            self.assertEqual(urgencies(old), ['now'], more)

    def test_the_tense_carries_through_a_list_of_conditions(self):
        for text in ('He was found in the bath, blue and not breathing.', f'{RECOUNTED} CPR was started.',
                     'The criteria are met because the baby was floppy, unresponsive and not breathing.',
                     'She was found unconscious and not breathing in her cot by her father.',
                     'He was unconscious and not breathing, so the criteria are met.',
                     'He was unconscious and not breathing and was taken to hospital.',
                     'He was found unconscious and not breathing at nursery.',
                     f'{RECOUNTED} Abuse or neglect is known or suspected, so the criteria are met.',
                     f'{RECOUNTED} The criteria are met and a rapid review is needed.',
                     f'{RECOUNTED} Abuse is suspected. The panel has been notified.',
                     f'{RECOUNTED} A rapid review was required.', f'{RECOUNTED} We decided the criteria were met.',
                     'We notified because he was unconscious and not breathing.',
                     'Mia was unconscious and not breathing when paramedics arrived. She later died in hospital.',
                     'A 3-month-old baby was blue and not breathing. His injuries were serious, but he survived.',
                     'Zoë was cold and not breathing – she was taken to hospital where she died. Abuse suspected.',
                     'The child was seriously harmed. He was blue and not breathing. This meets the criteria.',
                     'Child A was floppy and not breathing after being shaken. Her father was arrested.',
                     f'{RECOUNTED} The injuries were non-accidental, and he was on a child protection plan.'):
            record = make('incident', [*INCIDENT, ('criteria-met', {'reason': text})])
            self.assertEqual((urgencies(record), urgencies(unread(record))), ([], []), text)

    def test_was_does_not_put_a_whole_sentence_in_the_past(self):
        for text in ('The child was returned home, at immediate risk of serious harm.',
                     'The meeting was stopped, child not breathing, ambulance called.',
                     'Mum was on the phone during the meeting, baby not breathing.',
                     'Notification was late, child currently unconscious.',
                     'The girl was readmitted, unconscious and not breathing.',
                     'He was found unconscious and not breathing yesterday.',
                     'He was found unconscious and not breathing at 3pm.',
                     'At 3pm he was unconscious and not breathing.', f'{RECOUNTED} That was at 3pm.',
                     'Ambulance needed, he was unconscious and not breathing.',
                     'Ambulance needed as he was unconscious and not breathing.',
                     *(f'{when} he was unconscious and not breathing.'
                       for when in ('Around 3pm', 'After discharge', 'During the visit', 'When I left')),
                     f'{RECOUNTED} He was found 5 mins ago.',
                     'He was unconscious and not breathing on readmission.',
                     f'{RECOUNTED} That was after being discharged.',
                     'Back from contact he was unconscious and not breathing.',
                     'He was unconscious and not breathing, and is not breathing now.',
                     'He was unconscious and not breathing, then returned home at immediate risk of serious harm.',
                     f'{RECOUNTED} Currently in resus.', f'{RECOUNTED} Paramedics are with him.'):
            for day in '2026-11-23', '2026-12-01':
                record = make('incident', [*INCIDENT, ('criteria-met', {'reason': text, 'at': day})])
                self.assertEqual((urgencies(record), urgencies(unread(record))), (['now'], ['now']), (text, day))

    def test_a_second_child_or_collapse_is_not_part_of_a_recount(self):
        for text in ('Child A died. Child B was found blue and not breathing. Ambulance was called.',
                     'Leo died. Mia was found unconscious and not breathing.',
                     'He recovered. He was found hanging and not breathing at school.',
                     f'{RECOUNTED} Mum was arrested and the baby was cold and not moving.',
                     'The child was seriously harmed. The baby was found blue and not breathing.',
                     f'{RECOUNTED} He recovered. CPR was started at home.',
                     f'{RECOUNTED} He recovered. He was rushed to hospital.',
                     f'{RECOUNTED} Mia was seriously injured.'):
            record = make('incident', [*INCIDENT, ('criteria-met', {'reason': text})])
            self.assertEqual((urgencies(record), urgencies(unread(record))), (['now'], ['now']), text)

    def test_a_recounted_condition_may_continue(self):
        for more in ('He remains so.', 'No change since.', 'Nobody can wake him from his bed.',
                     'Condition unchanged.', 'Ambulance needed.', 'Criteria met - mum doing compressions.',
                     *(f'Ambulance was called{join}mum doing compressions.' for join in (', ', ' with ', ' ')),
                     *(f'Ambulance was called{join}condition unchanged.' for join in (', ', ' and ', ' - ', '—')),
                     'Mum giving CPR while dad was out.', 'Ambulance was not called.',
                     'Ambulance was called but not here yet.', 'Nearly died, ambulance needed.',
                     'Condition unchanged while the ambulance was delayed.', 'Nobody was able to get in.',
                     'The ambulance was cancelled.', 'No pulse when mum was asked.', '他现在没有呼吸',
                     'Ambulance was called?', '９９９'):
            record = make('incident', [*INCIDENT, ('criteria-met', {'reason': f'{RECOUNTED} {more}'})])
            self.assertEqual((urgencies(record), urgencies(unread(record))), (['now'], ['now']), more)

    def test_a_fed_record(self):
        record = AREA.create('concern', 'r-1')
        record.sync([{'id': 'a', 'type': 'child-seen', 'at': '2026-11-30', 'reason': HARM}])
        self.assertEqual(urgencies(unread(record)), ['today'])
        self.assert_same(record)

    def test_with_reading_off(self):
        off = open_with(**{'text-reading': {'enabled': False}})
        self.assertEqual(urgencies(unread(make('partnership', [('note', {'text': DANGER})]), off)), [])

    def test_a_field_that_its_pack_has_dropped_or_changed(self):
        record = make('meeting', [('opened', {'body': 'executive', 'remark': HARM})],
                      with_remark(REMARK))
        for area in AREA, with_remark({'name': 'Remark', 'type': 'number'}):
            self.assertEqual(urgencies(unread(record, area)), ['today'])


class Ticks(unittest.TestCase):
    def tick(self, text, step):
        """A note with no reading, and a tick that calls its check @step."""
        old = unread(make('partnership', [('note', {'text': text})]))
        own = checks(old)[0].id
        stored = strip(old)
        stored['events'].append({'id': 't', 'type': 'step-done', 'at': '2026-12-01',
                                 'step': own.replace('check-for-danger', step).replace('check-for-harm', step)})
        return AREA.load(json.dumps(stored))

    def test_a_tick_answers_its_text_whichever_check_was_asked_for(self):
        for text in HARM, DANGER:
            for step in 'check-for-harm', 'check-for-danger':
                done = [item.ended_by for item in self.tick(text, step).evaluate().checklist
                        if item.id.startswith('check-for-')]
                self.assertEqual(done, ['t'], (text, step))

    def test_ruling_out_danger_leaves_the_check_for_harm(self):
        self.assertEqual(urgencies(self.tick(BOTH, 'check-for-danger')), ['today'])

    def test_a_tick_covers_only_its_own_field(self):
        record = make('partnership', [('note', {'text': HARM}), ('note', {'text': OTHER_HARM})])
        record.add('step-done', step=checks(record)[0].id)
        self.assertEqual((checks(record), [item.started_by for item in checks(unread(record))]), ([], ['e2']))


if __name__ == '__main__':
    unittest.main()
