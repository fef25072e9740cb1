# SPDX-License-Identifier: LGPL-2.1-or-later
"""The fields that a pack adds to built-in events, to a process's opening, and to a concern's events."""
import json
import pathlib
import re
import tempfile
import unittest
from datetime import date

import safeguard

COST = {'name': 'Cost', 'type': 'money', 'in-year': 'sum'}
REMARK = {'name': 'Remark', 'type': 'text'}
ACTION = 'action-agreed', {'action': 'A1', 'what': 'Update the leaflet'}
HISTORIES = {
    'meeting': [('opened', {'body': 'executive'}), ('attended', {'person': 'Officer A', 'agency': 'police'}),
                ('vote', {'decision': 'notify-serious-incident', 'police': 'yes'}),
                ('decision', {'what': 'Approve the plan'}), ACTION],
    'fund': [('pledged', {'from': 'police', 'pence': 900}), ('received', {'from': 'police', 'pence': 500}),
             ('note', {'text': 'Papers were sent.'})],
    'audit': [('opened', {'under': 'section-11', 'standards': ['Voice'], 'grades': ['Met', 'Not met'],
                          'lowest-met': 'Met'}),
              ('return-requested', {'agencies': ['police'], 'due': '2026-12-20'}),
              ('return-received', {'by': 'police', 'voice': 'Met'}),
              ('moderated', {'agency': 'police', 'voice': 'Not met'})],
    'dispute': [('raised', {'by': 'school', 'parties': ['school', 'police']}), ('escalated', {})],
    'process': [('opened', {'process': 'training'}), ('training-held', {'attended': 9})],
    'risk': [('raised', {'what': 'Vacancies', 'likelihood': 2, 'impact': 2}), ('reviewed', {})],
    'partnership': [('opened', {}), ('priority-set', {'priority': 'Neglect'})]}


def open_with(**sections):
    pack = {'safeguard-pack': 1, 'id': 'own', 'overlays': 'hull', 'title': 'Own', 'in-force': {'from': '2025-04-01'}}
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, 'own.yaml')
        path.write_text(json.dumps(pack | sections), encoding='utf-8')
        area = safeguard.Area.open('hull', now='2026-12-01T12:00', packs=[path])
    area.create('meeting').describe('opened')
    area.create('concern').describe('note')
    return area


def add_to_all(types, **fields):
    return open_with(governance={'events': {
        f'{kind}-{type_}': {'name': 'Costs', 'kind': kind, 'adds-to': type_, 'fields': fields}
        for kind in HISTORIES for type_ in types(kind)}})


def make(area, kind, **extra):
    record = area.create(kind)
    for type_, fields in HISTORIES[kind]:
        record.add(type_, fields | extra, at='2026-11-02')
    return record


def types_used(kind):
    return dict(HISTORIES[kind])


def column(record, table, name):
    return [row[name] for row in record.evaluate().find_table(table).rows]


PLAIN = open_with()
AREA = add_to_all(types_used, cost=COST, remark=REMARK)


class BuiltInEvents(unittest.TestCase):
    def assert_same_advice(self, record, kind):
        one, other = (([(item.id, item.state) for item in result.checklist], result.summary.notices,
                       [finding.code for finding in result.findings])
                      for result in (record.evaluate(), make(PLAIN, kind).evaluate()))
        self.assertTrue(one[0])
        self.assertEqual(one, other)

    def test_fields_reach_the_form_the_table_and_the_year(self):
        for kind, history in HISTORIES.items():
            with self.subTest(kind):
                record = make(AREA, kind, cost='£12.50')
                self.assert_same_advice(record, kind)
                for type_, fields in history:
                    self.assertIn('cost', record.describe(type_)['properties'])
                    self.assertEqual(column(record, f'{kind}-{type_}', 'cost'), [1250])
                    with self.assertRaisesRegex(safeguard.Error, 'cost'):
                        record.add(type_, fields, cost='lots')
                self.assertEqual([row['amount'] for row in AREA.year([record]).table('totals') if row['amount']],
                                 [1250] * len(history))
                self.assertIn('£12.50', record.document('record', 'html').decode())
                first = next(step for step in AREA.create(kind).evaluate().next_steps if step.act == history[0][0])
                self.assertIn('cost', first.schema['properties'])

    def test_a_record_outlives_the_removal_of_a_field(self):
        for area in PLAIN, add_to_all(types_used, remark=REMARK):
            for kind, history in HISTORIES.items():
                with self.subTest(kind):
                    record = area.load(make(AREA, kind, cost=12.75, remark='Fine').to_json())
                    self.assert_same_advice(record, kind)
                    for number in range(len(history)):
                        record.correct(f'e{number + 1}', 'Checked', at='2026-11-02')
                    self.assert_same_advice(record, kind)
                    self.assertIn(b'12.75', record.document('record', 'html'))

    def test_the_table_follows_the_history(self):
        record = make(AREA, 'fund', cost=1, remark='A private remark')
        paid = {'from': 'police', 'pence': 1}
        record.add('received', paid, at='2027-01-04', cost=9)
        record.retract(record.add('received', paid, cost=8), 'Wrong record')
        record.correct(record.add('received', paid, at='2026-10-01'), 'Late', cost=2)
        record.erase('e2', 'Personal data', only=['remark'])
        self.assertEqual(column(record, 'fund-received', 'cost'), [200, 100])
        self.assertEqual(column(record, 'fund-received', 'remark'), [None, 'Erased'])
        record.correct('e1', 'Longer', remark='Another remark')
        record.erase('e1', 'Personal data', only_replaced=True)
        self.assertEqual(column(AREA.load(record.to_json()), 'fund-pledged', 'remark'), ['Another remark'])

    def test_danger_in_an_added_field_is_urgent(self):
        for kind in HISTORIES:
            self.assertEqual(make(AREA, kind, remark='The baby is not breathing.').evaluate().summary.urgency, 'now')

    def test_a_bookings_added_fields_are_listed_and_read(self):
        area = open_with(governance={'events': {
            f'{kind}-booked': {'name': 'Bookings', 'kind': kind, 'adds-to': 'step-booked', 'fields': {'remark': REMARK}}
            for kind in ('dispute', 'process')}})
        for kind, step in ('dispute', 'mediated'), ('process', 'training-held'):
            for text, urgency in ('The baby is not breathing.', 'now'), ('My dad hits me with a belt.', 'today'):
                with self.subTest(kind, text=text):
                    record = make(area, kind)
                    booking = record.add('step-booked', {'step': step, 'for': '2026-12-10', 'remark': text})
                    self.assertEqual(column(record, f'{kind}-booked', 'remark'), [text])
                    self.assertIn(urgency, [item.urgency for item in record.evaluate().checklist
                                            if item.started_by == booking and item.state == 'due'])

    def test_changing_a_field_does_not_hide_its_text(self):
        for area in PLAIN, add_to_all(types_used, comments=REMARK), add_to_all(types_used, remark=COST):
            for kind in HISTORIES:
                for text, urgency in ('The baby is not breathing.', 'now'), ('My dad hits me with a belt.', 'today'):
                    with self.subTest(kind, text=text):
                        result = area.load(make(AREA, kind, remark=text).to_json()).evaluate()
                        self.assertIn(urgency, [item.urgency for item in result.checklist
                                                if item.started_by == 'e1' and item.state == 'due'])

    def test_a_check_outlives_its_field(self):
        record = AREA.create('risk')
        record.add('raised', HISTORIES['risk'][0][1], remark='My dad hits me with a belt.')
        step = record.evaluate().summary.steps[0].checklist_id
        record.add('step-done', step=step)
        states = {item.id: item.state for item in PLAIN.load(record.to_json()).evaluate().checklist}
        self.assertEqual(states[step], 'done')

    def test_a_process_counts_only_the_entries_that_it_used(self):
        stored = json.loads(make(AREA, 'process', cost=5).to_json())
        stored['events'].append({**stored['events'][-1], 'id': 'again', 'cost': 7, 'attended': 4})
        record = AREA.load(stored)
        self.assertEqual(column(record, 'process-training-held', 'cost'), [500])
        self.assertEqual(column(record, 'training-held', 'attended'), [9])

    def test_a_wrong_kind_in_a_document_is_named(self):
        area = open_with(**{'record-documents': {'own': {'name': 'Own', 'kind': 'rsik', 'sections': []}}})
        with self.assertRaisesRegex(safeguard.Error, 'rsik'):
            make(area, 'risk').document('own', 'html')

    def test_a_listed_note_is_checked_once(self):
        record = add_to_all(lambda kind: ['note'], text=REMARK).create('partnership')
        note = record.add('note', text='The team saw cigarette burns on Mia.')
        self.assertEqual([item.urgency for item in record.evaluate().checklist if item.started_by == note
                          and item.act == 'step-done'], ['today'])

    def test_text_that_is_too_long_to_check_is_reported(self):
        text = 'All is well. ' * 16000
        process, concern = make(AREA, 'process'), Concern.AREA.create('concern')
        process.add('note', text=text)
        concern.add('child-seen', remark=text)
        for record in process, concern:
            self.assertIn('too long', ' '.join(record.evaluate().summary.notices))
        process.add('step-done', step=process.evaluate().summary.steps[0].checklist_id)
        self.assertNotEqual(process.evaluate().summary.urgency, 'now')

    def test_a_clash_is_reported_in_the_users_own_pack(self):
        own = {'name': 'Own', 'fields': {'remark': REMARK}}
        added, register = own | {'adds-to': 'opened'}, own | {'register': 'everyone'}
        for events, name in (({'one': added, 'two': added | {'fields': {'remark': COST}}}, 'remark'),
                             ({'one': register, 'two': register}, 'everyone'), ({'step-done': own}, 'step-done'),
                             ({'trainer-left': own}, 'pool-of-trainers'), ({'pool-of-trainers': own}, 'register')):
            with self.subTest(name), self.assertRaisesRegex(safeguard.Error, 'own.yaml.*' + name):
                make(open_with(governance={'events': events}), 'partnership').evaluate()

    def test_a_pack_can_name_every_built_in_event_and_table(self):
        """If this fails, add the name to src/record/safeguard-record-names.c."""
        def built_in(kind):
            if kind == 'process':
                return ['opened', 'note', 'training-evaluated']
            return [name for name in make(PLAIN, kind).list_event_types()
                    if not re.fullmatch('step-done|imported|trainer.*|.*-reported', name)]

        area = add_to_all(built_in, remark=REMARK)
        for kind in HISTORIES:
            record = make(area, kind)
            for name in built_in(kind):
                self.assertIn('remark', record.describe(name)['properties'])
        area = open_with(**{'record-documents': {f'all-{kind}': {'name': 'All', 'kind': kind, 'sections': [
            {'heading': 'A table', 'table': table.id} for table in make(PLAIN, kind).evaluate().tables]}
            for kind in HISTORIES}})
        for kind in HISTORIES:
            self.assertIn(b'<table', make(area, kind).document(f'all-{kind}', 'html'))

    def test_a_wrong_declaration_is_named(self):
        day = {'name': 'Day', 'type': 'date', 'due-for': 'opened'}
        for id_, keys, name in (('own', {'kind': 'meeting', 'adds-to': 'opend'}, 'opend'),
                                ('own', {'kind': 'meting', 'adds-to': 'opened'}, 'meting'),
                                ('own', {'kind': 'process', 'adds-to': 'training-hled'}, 'training-hled'),
                                ('own', {'kind': 'fund'}, 'adds-to'), ('appointed', {}, 'adds-to'),
                                ('attendance', {'kind': 'meeting', 'adds-to': 'attended'}, 'attendance'),
                                ('own', {'fields': {'day': day}}, 'due-for'), ('own', {'register': 'posts'}, 'posts'),
                                ('own', {'register': 'all', 'ended-by': 'gone'}, 'gone')):
            with self.subTest(name), self.assertRaisesRegex(safeguard.Error, name):
                open_with(governance={'events': {id_: {'name': 'Own', 'fields': {'remark': REMARK}} | keys}})


def procedure(**fields):
    return {'name': 'A campaign', 'stages': [{'id': 'work', 'name': 'The work', 'holder': 'police'}], 'acts': {
        'started': {'name': 'It starts', 'also': ['opened'], 'enters': 'work', 'fields': fields},
        'finished': {'name': 'It finishes', 'to-do': 'Finish it.', 'closes': 'completed'}}}


class Opening(unittest.TestCase):
    def test_only_its_own_process_has_the_fields(self):
        area = open_with(governance={'procedures': {'campaign': procedure(
            cost=COST | {'required': True}, ends={'name': 'End', 'type': 'date', 'due-for': 'finished'})}})
        record = area.create('process')
        self.assertIn('cost', record.describe('opened')['properties'])
        for fields in {'process': 'campaign'}, {'process': 'training', 'cost': 1}:
            with self.assertRaisesRegex(safeguard.Error, 'cost'):
                record.add('opened', fields)
        record.correct(record.add('opened', process='training'), 'Wrong', process='campaign', cost=5, ends='2027-02-01')
        self.assertEqual(column(record, 'started', 'cost'), [500])
        self.assertEqual([item.due for item in record.evaluate().checklist if item.state == 'due'], [date(2027, 2, 1)])

    def test_two_processes_cannot_disagree_about_a_field(self):
        with self.assertRaisesRegex(safeguard.Error, 'cost'):
            open_with(governance={'procedures': {'one': procedure(cost=COST), 'two': procedure(cost=REMARK)}})


class Concern(unittest.TestCase):
    MOOD = {'name': 'Mood', 'type': 'choice', 'choices': {'calm': 'Calm', 'upset': 'Upset'}}
    AREA = open_with(casework={
        'events': {'child-seen': {'fields': {'mood': MOOD, 'remark': REMARK}}, 'note': {'fields': {'mood': MOOD}}},
        'steps': {'call-back': {'starts': [{'mood': 'upset'}], 'do': 'Call back.'}}})

    def test_a_field_joins_the_default_ones_and_can_start_a_step(self):
        record = self.AREA.create('concern')
        record.add('referral-received', at='2026-11-23')
        record.add('note', text='She came to school.', mood='calm')
        for day, mood in ('2026-11-24', 'Calm'), ('2026-11-26', 'Upset'):
            record.add('child-seen', at=day, alone=True, mood=mood)
            steps = [item.to_do_label for item in record.evaluate().checklist]
            self.assertEqual('Call back.' in steps, mood == 'Upset')
        self.assertEqual(column(record, 'child-seen', 'mood'), ['Calm', 'Upset'])
        self.assertEqual(column(record, 'note', 'mood'), ['Calm'])
        for one in record, PLAIN.load(record.to_json()):
            self.assertTrue(one.evaluate().due)
            self.assertNotIn('event-not-counted', [finding.code for finding in one.evaluate().findings])

    def test_text_is_read_for_harm_and_danger(self):
        record = self.AREA.create('concern')
        record.add('child-seen', remark='My dad hits me with a belt.')
        record.add('note', text='Lunch money was paid.')
        self.assertIn('harm to a child', ' '.join(record.evaluate().summary.notices))
        record.add('note', text='My dad hits me with a belt.')
        self.assertEqual(record.evaluate().summary.urgency, 'now')
        self.assertNotIn('harm to a child', ' '.join(record.evaluate().summary.notices))
        record.add('child-seen', remark='The baby is not breathing.')
        self.assertIn('999', record.evaluate().summary.headline)

    def test_text_is_still_read_without_the_pack(self):
        for text, advice in ('The baby is not breathing.', '999'), ('My dad hits me with a belt.', 'harm to a child'):
            record = self.AREA.create('concern')
            record.add('child-seen', remark=text)
            summary = PLAIN.load(record.to_json()).evaluate().summary
            self.assertEqual(summary.urgency, record.evaluate().summary.urgency)
            self.assertIn(advice, ' '.join(summary.notices))

    def test_a_field_that_could_not_work_is_rejected(self):
        for event, fields, name in (('facts', {'remark': REMARK}, 'facts'), ('child-seen', {'cost': COST}, 'in-year'),
                                    ('child-seen', {'neglect': REMARK}, 'neglect'),
                                    ('child-seen', {'mood': self.MOOD | {'type': 'pick'}}, 'mood')):
            with self.subTest(name), self.assertRaisesRegex(safeguard.Error, name):
                open_with(casework={'events': {event: {'fields': fields}}})


if __name__ == '__main__':
    unittest.main()
