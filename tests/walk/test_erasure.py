# SPDX-License-Identifier: LGPL-2.1-or-later
"""Erased text is gone from everything that the library gives, and an application's own members stay as they were."""
import json
import random
import unittest
from unittest import mock

import safeguard
from history import HERE, KINDS, SETTINGS
from user import fill, walk

MARKER = 'zqxmarker'
NOW = '2026-12-22T09:00'
AREA = safeguard.Area.open('rutland', now=NOW)
NOTE = f'{MARKER} has an unexplained bruise on her arm.'


def everything(record):
    result = record.evaluate()
    texts = [record.to_json(), result.to_json(), *(repr(table.rows) for table in result.tables),
             *(item.id + item.name for item in result.checklist)]
    for name, to in {info.name: info.to for info in result.documents}.items():
        texts.append(record.document(name, 'html', to).decode())
    return '\n'.join(texts).lower()


def is_text(field):
    part = field.get('items', field)
    return 'string' in part.get('type', '') and not part.keys() & {'oneOf', 'format', 'x-format', 'pattern'}


def plant(record, act, today, rng):
    """Adds an event, and corrects each text field that accepts the marker. Returns its id and the number of fields."""
    schema = record.describe(act)
    try:
        event = record.add(act, fill(schema, today, rng), x_source=[MARKER], recorded_by=MARKER)
    except safeguard.Error:
        return None, 0
    count = 0
    for name, field in schema['properties'].items():
        if is_text(field):
            try:
                record.correct(event, MARKER, {name: [MARKER] if 'items' in field else MARKER})
            except safeguard.Error:
                continue
            count += 1
    return event, count


class Case(unittest.TestCase):
    def assert_rejected(self, code, change, *arguments, **fields):
        before = change.__self__.to_json()
        with self.assertRaises(safeguard.Error) as caught:
            change(*arguments, **fields)
        self.assertEqual((caught.exception.code, change.__self__.to_json()), (code, before))


class ReplacedText(Case):
    def setUp(self):
        self.record = AREA.create('concern')
        self.note = self.record.add('note', text=f'Unexplained {MARKER} bruise on her arm. {MARKER} self harms.',
                                    by=MARKER, x_source=[{'fact': MARKER}])

    def correct(self):
        self.record.correct(self.note, MARKER, text='Unexplained bruise on her arm.', by='A teacher', x_source='form')

    def erase(self, event):
        def outcome(record):
            result = record.evaluate()
            return result.summary.action, result.summary.provisional, [(one.id, one.state) for one in result.checklist]

        before = outcome(self.record)
        self.record.erase(event, 'Names someone', only_replaced=True)
        self.assertEqual(outcome(AREA.load(self.record.to_json())), before)
        self.assertTrue(before[2])

    def test_a_note_keeps_its_confirmed_facts(self):
        self.record.add('note-reviewed', note=self.note, unexplained_injury='confirmed')
        checksum = json.loads(self.record.to_json())['events'][1]['note-checksum']
        self.correct()
        self.assertIn('self-harm', self.record.to_json())
        for _ in range(2):
            self.erase(self.note)
            self.assertNotIn(MARKER, everything(self.record))
            self.assertNotRegex(self.record.to_json(), f'{checksum}|self-harm')
            self.assertEqual(json.loads(self.record.to_json())['events'][1]['unexplained-injury'], 'confirmed')

    def test_a_review_of_the_current_text_still_applies(self):
        self.correct()
        self.record.add('note-reviewed', note=self.note, unexplained_injury='rejected')
        self.erase(self.note)

    def test_an_earlier_closure_does_not_answer_what_the_correction_added(self):
        self.record.add('referral-received')
        self.record.add('case-closed')
        self.record.correct(self.note, 'Incomplete', text='She says that her uncle sexually abuses her.')
        self.erase(self.note)
        self.assertIn(self.record.evaluate().summary.urgency, ('now', 'today'))

    def test_a_mistake_erases_nothing(self):
        self.assert_rejected('wrong-value', self.record.erase, self.note, 'Why', only_replaced=True)
        self.correct()
        self.assert_rejected('wrong-value', self.record.erase, self.note, 'Why', only_replaced='')
        self.assert_rejected('wrong-value', self.record.erase, self.note, 'Why', {'onlyReplaced': ''})
        self.assert_rejected('wrong-value', self.record.erase, self.note, 'Why', {'Only': []})
        self.assert_rejected('wrong-value', self.record.erase, self.note, 'Why', only_replaced=True, only=['by'])
        self.record.retract(self.note, 'Wrong child')
        self.assert_rejected('wrong-value', self.record.erase, self.note, 'Why', only_replaced=True)

    def test_every_kind_keeps_its_result(self):
        for kind in KINDS:
            with self.subTest(kind):
                rng = random.Random(kind)
                history = walk(SETTINGS[0], kind, rng)[-1]
                record = history.record
                planted = [plant(record, act, history.today, rng) for act in record.list_event_types()[:12]]
                before = [(item.id, item.state, item.due) for item in record.evaluate().checklist]
                for event, count in planted:
                    if count:
                        record.erase(event, 'Names someone', only_replaced=True)
                self.assertIn('only-replaced', record.to_json())
                self.assertEqual([(item.id, item.state, item.due) for item in record.evaluate().checklist], before)


class Erasure(Case):
    def test_a_marker_in_each_text_field_is_gone(self):
        for kind in KINDS:
            with self.subTest(kind):
                rng = random.Random(kind)
                history = walk(SETTINGS[0], kind, rng)[-1]
                checklist = [(item.id, item.state, item.due) for item in history.result.checklist]
                record = history.record
                planted = [plant(record, act, history.today, rng) for act in record.list_event_types()]
                self.assertGreater(sum(count for _, count in planted), 10)
                self.assertIn(MARKER, everything(record))
                for event, _ in reversed(planted):
                    if event:
                        record.erase(event, 'Wrong child')
                for one in (record, record.area.load(record.to_json())):
                    self.assertNotIn(MARKER, everything(one))
                    self.assertEqual([(item.id, item.state, item.due) for item in one.evaluate().checklist], checklist)

    def test_a_note_takes_its_corrections_and_reviews(self):
        record = AREA.create('concern')
        note = record.add('note', text=NOTE, at='2026-12-01')
        step = next(step for step in record.evaluate().next_steps if step.act == 'note-reviewed')
        fact = next(name for name, field in step.schema['properties'].items() if 'confirmed' in str(field.get('oneOf')))
        record.add('note-reviewed', {'note': note, fact: 'confirmed'})
        record.correct(note, MARKER, text=NOTE * 2)
        record.retract(note, MARKER)
        record = safeguard.Area.open('rutland', now='2026-12-23T10:00').load(record.to_json())
        for event in ('e3', note, 'e2'):
            record.erase(event, 'Wrong child', recorded_by='u-1')
        when = '2026-12-23T10:00:00+00:00'
        self.assertEqual(json.loads(record.to_json())['events'], [
            *({'id': f'e{i}', 'type': 'erased', 'at': when, 'erasure': 'e5', 'recorded': f'{NOW}:00+00:00'}
              for i in range(1, 5)),
            {'id': 'e5', 'type': 'erased', 'at': when, 'erases': note, 'recorded-by': 'u-1',
             'correction-reason': 'Wrong child', 'recorded': when}])
        self.assertEqual(str(record.evaluate(known=NOW).summary), str(record.area.create('concern').evaluate().summary))
        self.assert_rejected('duplicate-id', record.add, 'referral-received', id=note)
        self.assert_rejected('unknown-entry', record.correct, note, 'Again', text='Text')
        self.assert_rejected('unknown-entry', record.retract, 'e5', 'Undo')
        self.assertEqual(record.add('referral-received'), 'e6')

    def test_a_review_that_moved_to_another_note_stays(self):
        record = AREA.create('concern')
        wrong, right = record.add('note', text=NOTE), record.add('note', text='He has an unexplained bruise.')
        review = record.add('note-reviewed', note=wrong, x_source=MARKER)
        record.correct(review, 'Wrong note', note=right, x_source='')
        others = [dict(event) for event in record.current_events[1:]]
        record.erase(wrong, 'Wrong child')
        self.assertEqual([dict(event) for event in record.current_events], others)
        self.assertNotIn(MARKER, everything(record))

    def test_an_empty_field_of_your_own_is_kept(self):
        record = AREA.create('concern')
        record.correct(record.add('note', text=NOTE, x_empty='', x_none=None), 'Typo', text='Seen')
        event = dict(AREA.load(record.to_json()).current_events[0])
        self.assertEqual({name: event[name] for name in event if name.startswith('x-')}, {'x-empty': ''})

    def test_a_calendar_cancels_erased_dates(self):
        def export(**keys):
            return safeguard.Door().answer({'safeguard-request': 1, 'verb': 'diary', 'at': NOW, 'icalendar': True,
                                            'inputs': [json.loads(record.to_json())], **keys})['icalendar']

        record = AREA.create('concern')
        record.add('referral-received')
        earlier = export()
        record.erase('e1', 'Wrong child')
        self.assertIn('STATUS:CONFIRMED', earlier)
        self.assertEqual(export(earlier=earlier).count('STATUS:CANCELLED'), earlier.count('BEGIN:VEVENT'))

    def test_a_step_goes_with_the_event_that_started_it(self):
        record = AREA.create('concern')
        record.add('referral-received')
        record.add('step-done', step='advice@e1')
        other = record.add('step-done', step='advice@e11')
        record.erase('e1', 'Wrong child')
        self.assertEqual([event.id for event in record.current_events], [other])

    def test_the_reason_can_be_erased_too(self):
        record = AREA.create('concern')
        record.erase(record.add('referral-received'), f'Meant for {MARKER}', recorded_by='u-1')
        record.erase('e2', 'The reason named a child')
        self.assertNotIn(MARKER, everything(record))
        self.assertEqual((record.events[1]['erases'], record.events[1]['recorded-by']), ('e1', 'u-1'))

    def test_bad_input_changes_nothing(self):
        record = AREA.create('concern')
        record.add('note', text=NOTE)
        self.assert_rejected('unknown-entry', record.erase, 'e2', 'Wrong child')
        self.assert_rejected('missing-key', record.erase, 'e1', ' ')
        self.assert_rejected('unknown-key', record.erase, 'e1', 'Wrong child', onyl=['text'])
        self.assert_rejected('unknown-event', record.add, 'erased')
        for only in ([], '', None, ['text'], ['suggested'], ['at'], ['x-missing']):
            self.assert_rejected('wrong-value', record.erase, 'e1', 'Wrong child', only=only)

    def test_a_locked_period_keeps_its_amounts(self):
        record = AREA.create('fund')
        spent = record.add('spent', at='2026-05-01', heading='reviews', pence=500, review=MARKER, x_note=MARKER)
        record.correct(spent, MARKER, pence=700)
        lock = record.add('period-locked', period='2026-27-q1')
        self.assert_rejected('period-locked', record.erase, spent, 'Names a child')
        self.assert_rejected('wrong-value', record.erase, spent, 'Names a child', only=['pence'])
        self.assert_rejected('wrong-value', record.erase, lock, 'Names a child', only=['period'])
        record.erase(spent, 'Names a child', only=['review', 'x-note'])
        self.assertNotIn(MARKER, everything(record))
        self.assertEqual(json.loads(record.evaluate().fund.to_json())['result']['expenditure_total'], 700)

    def test_a_full_record(self):
        events = [{'type': 'referral-received', 'at': '2026-12-01'}] * 10_000
        record = AREA.load({**json.loads(AREA.create('concern').to_json()), 'events': events})
        record.erase('e7', 'Wrong child')
        self.assertEqual(AREA.load(record.to_json()).revision, 10_001)
        self.assert_rejected('too-large', record.add, 'referral-received')

    def test_no_other_copy_stays_in_memory(self):
        record, door = AREA.create('concern'), safeguard.Door()
        record.add('note', text=NOTE)
        keys = {'policy': 'rutland', 'now': NOW}
        tokens = [door.ask('record-open', input=json.loads(record.to_json()), keep=True, **keys)['kept'] for _ in 'ab']
        answer = door.ask('record-add', kept=tokens[0], type='erased', corrects='e1', reason='Wrong child', **keys)
        self.assertNotIn(MARKER, answer['record_text'])
        for token in tokens:
            with self.assertRaises(safeguard.Error) as caught:
                door.ask('record-open', kept=token, **keys)
            self.assertEqual(caught.exception.code, 'unknown-entry')

    def test_an_earlier_result_is_not_cached_again(self):
        record = AREA.create('concern')
        record.add('referral-received', reason=MARKER * 400)
        earlier = record.evaluate()
        record.erase('e1', 'Wrong child')
        with mock.patch.object(AREA, '_ask', wraps=AREA._ask) as ask:
            self.assertIn('assessment', [clock.id for clock in earlier.due])
        self.assertEqual({'"keep"' in call.args[1] for call in ask.call_args_list}, {False})

    def test_a_calendar_is_cancelled_by_retracting_first(self):
        record, counts = AREA.create('concern'), []
        record.add('referral-received')
        for change in (record.retract, record.erase):
            change('e1', 'Wrong child')
            diary = str(safeguard.Door().ask('diary', inputs=[json.loads(record.to_json())], at=NOW, icalendar=True))
            counts.append(('BEGIN:VEVENT' in diary, 'STATUS:CANCELLED' in diary))
        self.assertEqual(counts, [(True, True), (False, False)])

    def test_format_1_is_kept_until_an_erasure(self):
        for kind in KINDS:
            with self.subTest(kind):
                stored = json.loads((HERE.parent / f'area/format-1/{kind}.json').read_text(encoding='utf-8'))
                record = safeguard.Area.open(stored['area'], now='2027-01-04T09:00').load(stored)
                self.assertEqual(json.loads(record.to_json()), stored)
                for event in reversed(record.events):
                    record.erase(event.id, 'Wrong record')
                self.assertEqual((json.loads(record.to_json())['safeguard-record'], record.current_events), (2, ()))


class OwnMembers(Case):
    VALUES = ([], {}, ' ', 'null', '007', 0, False, 2.5, 10**30, {'team': None, 'rows': [None, '', {'a': None}]})

    def test_a_record_gives_them_back_exactly(self):
        record = AREA.create('concern')
        for value in (*self.VALUES, '', 3.0, 'é' * 3000, 1):
            record.set_extra('x-own', value)
            record.add('referral-received')
            self.assertEqual(repr(AREA.load(json.loads(record.to_json())).find_extra('x-own')), repr(value))
        self.assert_rejected('unknown-key', record.set_extra, 'area', 'leeds')
        self.assert_rejected('too-large', record.set_extra, 'x-own', [0] * 10_001)
        record.set_extra('x-own', None)
        self.assertNotIn('x-own', record.to_json())

    def test_a_changed_member_keeps_its_place(self):
        record = AREA.create('concern')
        for value, name in enumerate(('x-b', 'x-a', 'x-b')):
            record.set_extra(name, value)
        self.assertIn('"x-b":2,"x-a":1,', record.to_json())

    def test_a_field_is_erased_however_it_was_spelt(self):
        area = safeguard.Area.open('leeds', now='2026-12-22')
        event = {'id': 'e1', 'type': 'judgement', 'at': '2026-12-21', 'duty': 'section-17', 'by': 'teacher'}
        correction = {**event, 'id': 'e2', 'corrects': 'e1', 'correction-reason': 'Typo', 'reason': 'Seen'}
        record = area.load({'safeguard-record': 1, 'kind': 'concern', 'id': 'c', 'area': 'leeds',
                            'events': [{**event, 'Reason': 'zqmarker'}, correction]})
        record.erase('e1', 'Wrong child', only=['reason'])
        self.assertNotIn('zqmarker', record.to_json())

    def test_an_event_gives_them_back_exactly(self):
        for value in self.VALUES:
            record = AREA.create('concern')
            record.correct(record.add('referral-received', x_own=value), 'Wrong date', at='2026-12-01')
            self.assertEqual(repr(json.loads(AREA.load(record.to_json()).to_json())['events'][1]['x-own']), repr(value))


if __name__ == '__main__':
    unittest.main()
