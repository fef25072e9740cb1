# SPDX-License-Identifier: LGPL-2.1-or-later
"""No reply says that all is well when it is not, and no error revives danger that has ended."""
import json
import unittest

from server import NOW, Server, make_record

DANGER = {'type': 'facts', 'at': '2025-01-06', 'immediate-danger': 'yes'}
SAFE = {'type': 'facts', 'at': '2025-01-07', 'immediate-danger': 'no'}
AWARE = {'type': 'authority-aware', 'at': '2026-11-02'}
ABUSE = {'type': 'facts', 'at': '2026-11-02', 'in-area': 'yes', 'abuse-or-neglect-known-or-suspected': 'yes'}
HARM = {**ABUSE, 'child-seriously-harmed': 'yes'}
NOTIFIED = {'type': 'notification-sent', 'at': '2026-11-03'}
PLACEHOLDERS = ('1753-01-01', '1899-12-30', '1900-01-01T00:00:00', '1970-01-01T00:00:00Z', '2999-12-31')


class RepliesTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.server = cls.enterClassContext(Server())

    def post(self, route, **body):
        return self.server.ask('/v1/records/' + route, {'now': NOW, **body}).json

    def evaluate(self, *events, kind='incident'):
        return self.post('evaluate', record=make_record(*events, kind=kind))

    def test_a_returned_record_has_its_own_summary(self):
        unsafe, ended = make_record(DANGER), make_record(DANGER, SAFE)
        mistake = {'record': ended, 'corrects': 'e2', 'reason': 'Wrong child'}
        for route, body in {
                'import': {'area': 'leeds', 'kind': 'concern', 'record': {'events': [DANGER]}},
                'load': {'record': unsafe}, 'transfer': {'record': unsafe, 'area': 'kent'},
                'add': {'record': unsafe, 'type': 'contact-received'}, 'retract': mistake, 'erase': mistake,
                'correct': {**mistake, 'fields': {'immediate-danger': 'yes'}},
                'describe': {'record': unsafe, 'type': 'note'}}.items():
            with self.subTest(route):
                reply = self.post(route, **body)
                self.assertTrue(reply['summary']['danger'])
                self.assertEqual(reply['summary'], self.post('evaluate', record=reply.get('record', unsafe))['summary'])

    def test_a_record_that_cannot_be_evaluated_has_no_summary(self):
        reply = self.post('load', record=make_record({'type': 'spent', 'at': '2026-11-02'}, kind='fund'))
        self.assertEqual((reply['revision'], reply['not_evaluated']['severity']), (1, 'error'))
        self.assertNotIn('summary', reply)

    def test_an_error_has_the_danger_of_the_record_and_the_new_fields(self):
        for events, fields, is_danger in (
                ([DANGER, SAFE], {}, False), ([DANGER], {}, True),
                ([DANGER, SAFE], {'immediateDanger': True}, True), ([DANGER, SAFE], {'ImmediateDanger': False}, False),
                ([DANGER, {**SAFE, 'at': 'never'}], {}, True)):
            for extra in ({}, {'colour': 'red'}):
                reply = self.post('add', record=make_record(*events), type='facts', fields={'age': 'x', **fields},
                                  **extra)
                self.assertEqual((reply['status'] // 100, 'danger' in reply), (4, is_danger), (events, fields, extra))

    def test_several_events_are_added_together_or_not_at_all(self):
        record = self.post('create', area='leeds', kind='incident', events=[AWARE])['record']
        added = self.post('add', record=record, events=[HARM, {'type': 'notification-sent'}])
        self.assertEqual((added['revision'], added['event_id'], added['event']['at'][:10]), (3, 'e3', NOW[:10]))
        rejected = self.post('add', record=record, events=[HARM, {**NOTIFIED, 'at': 'never'}, DANGER])
        self.assertEqual((rejected['field'], 'danger' in rejected, 'record' in rejected), ('events[1].at', True, False))
        for body, status in (({}, 400), ({'events': []}, 422), ({'events': [1]}, 422), ({'events': HARM}, 422),
                             ({'events': [HARM], 'type': 'note'}, 422)):
            self.assertEqual(self.post('add', record=record, **body)['status'], status, body)

    def test_the_brief_answer_can_have_forms_and_the_next_change(self):
        body = {'record': make_record(AWARE, HARM, kind='incident'), 'now': '2026-11-09T10:00'}
        brief = self.post('evaluate', **body, **{'with-next-steps': True, 'with-next-change': True})
        full = self.post('evaluate-full', **body)['result']['next_steps']
        self.assertTrue(full)
        keys = ('act', 'name', 'checklist_id', 'checklist_ids', 'schema')
        self.assertEqual(brief['next_steps'], [{key: step[key] for key in keys} for step in full])
        # The notification is overdue after five working days.
        self.assertEqual(brief['next_change'][:16], '2026-11-10T00:00')

    def test_stored_text_and_empty_members(self):
        record = make_record(DANGER, **{'x-name': 'Zoë "£" 😀', 'x-key': 2 ** 53 + 1})
        reply = self.post('add', record=json.dumps(record, ensure_ascii=False), type='contact-received', fields='',
                          events='')
        self.assertEqual(reply['revision'], 2)
        self.assertEqual(reply, self.post('add', record=record, type='contact-received'))
        self.assertTrue(self.post('rows', record=json.dumps(record), table='', at='', now='')['summary']['danger'])
        self.assertEqual(self.post('evaluate', record='')['code'], 'missing-key')
        cut = self.post('evaluate', record=json.dumps(record)[:-2])
        self.assertEqual((cut['field'], 'danger' in cut), ('record', True))

    def test_camel_case(self):
        event = self.post('add', record=make_record(), type='facts',
                          fields={'ImmediateDanger': True, 'recordedBy': 'u-1'})['event']
        self.assertEqual((event['immediate-danger'], event['recorded-by']), ('yes', 'u-1'))
        stored = {'type': 'facts', 'at': '2026-12-21', 'immediateDanger': True}
        self.assertTrue(self.evaluate(stored, kind='concern')['summary']['danger'])

    def test_text_survives_a_client_that_assumes_latin_1(self):
        reply = self.server.ask('/v1/records/create', {'area': 'leeds', 'kind': 'fund', 'id': 'Zoë £'})
        self.assertEqual(json.loads(reply.data.decode(reply.headers.get_content_charset('latin-1')))['id'], 'Zoë £')

    def test_a_death_after_an_import_is_notified(self):
        def list_due(*events):
            checklist = self.evaluate(*events)['checklist']
            self.assertTrue(checklist)
            return [item.get('due') for item in checklist
                    if item.get('act') == 'notification-sent' and item['state'] in ('due', 'overdue')]
        death = {**ABUSE, 'at': '2026-12-07', 'child-died': 'yes'}
        for stage in ('rapid-review', 'with-the-panel', 'learning-review', 'local-review', 'learning-and-actions'):
            imported = {'type': 'imported', 'at': '2026-11-20', 'stage': stage, 'recorded': '2026-11-20T12:00:00Z'}
            for before in ([AWARE, HARM], []):
                with self.subTest(stage=stage, before=before):
                    # Five working days, unless the panel already knows of the case or nothing starts the timescale.
                    due = '2026-12-14' if before and stage != 'rapid-review' else None
                    self.assertEqual(list_due(*before, imported, death), [due])
                    self.assertEqual(list_due(*before, imported, death, {**NOTIFIED, 'at': '2026-12-08'}), [])
                    self.assertEqual(list_due(*before, {**death, 'at': '2026-11-02'}, imported), [])

    def test_a_new_placeholder_date_is_rejected(self):
        record = make_record(AWARE, kind='incident')
        for date in PLACEHOLDERS:
            for name in ('at', 'due'):
                reply = self.post('add', record=record, type='information-requested',
                                  fields={'agencies': ['police'], name: date})
                self.assertEqual((reply['code'], reply['field']), ('outside-calendar', name))
        self.assertEqual(self.post('add', record=record, type='facts', fields={'at': '1975-06-01'})['revision'], 2)

    def test_a_stored_placeholder_date_completes_nothing(self):
        before = self.evaluate(AWARE, HARM, NOTIFIED)
        for date in PLACEHOLDERS:
            after = self.evaluate(AWARE, HARM, NOTIFIED, {'type': 'rapid-review-sent', 'at': date})
            self.assertEqual(after['checklist'], before['checklist'])
            self.assertEqual(len(after['summary']['notices']), len(before['summary']['notices']) + 1)
        asked = {'type': 'information-requested', 'at': '2026-11-04', 'agencies': ['police']}
        without, empty = (self.evaluate(AWARE, HARM, {**asked, **due}) for due in ({}, {'due': '1900-01-01'}))
        self.assertEqual(empty['checklist'], without['checklist'])
        self.assertEqual(len(empty['summary']['notices']), len(without['summary']['notices']) + 1)

    def test_a_stored_placeholder_date_hides_no_danger(self):
        undated = {**DANGER, 'at': '1900-01-01', 'recorded': '2025-01-06T10:00:00Z'}
        for events, is_danger in (([undated], True), ([undated, SAFE], False), ([{**DANGER, 'at': '1900-01-01'}], True),
                                  ([DANGER, {**SAFE, 'at': '1900-01-01'}], True)):
            self.assertEqual(self.evaluate(*events, kind='concern')['summary']['danger'], is_danger, events)

    def test_a_double_entry_gets_a_notice_and_an_id_prevents_it(self):
        def count(reply):
            return sum('twice in a row' in notice for notice in reply['summary']['notices'])
        for kind, event, fields in (('concern', 'referral-received', {}),
                                    ('fund', 'received', {'from': 'police', 'pence': 500})):
            first = self.post('add', record=make_record(kind=kind), type=event, fields={**fields, 'id': 'form-1'})
            again = {'record': first['record'], 'type': event, 'now': '2026-12-22T09:00:05Z'}
            second = self.post('add', **again, fields=fields)
            other = self.post('add', **again, fields={**fields, 'x-reference': 'B'})
            undone = self.post('retract', record=second['record'], corrects=second['event_id'], reason='Repeat')
            self.assertEqual([count(reply) for reply in (first, second, other, undone)], [0, 1, 0, 0])
            self.assertEqual(self.post('add', **again, fields={**fields, 'id': 'form-1'})['code'], 'duplicate-event')

    def test_the_field_tells_a_retry_from_another_duplicate(self):
        fields = {'id': 'f-1', 'body': 'executive'}
        record = self.post('add', record=make_record(kind='meeting'), type='opened', fields=fields)['record']
        for change, field in (({'type': 'opened', 'fields': fields}, 'id'),
                              ({'events': [{'type': 'opened', **fields}]}, 'events[0].id'),
                              ({'type': 'opened', 'fields': {**fields, 'id': 'f-2'}}, 'type'),
                              ({'type': 'opened', 'record': {**record, 'events': record['events'] * 2}},
                               'events[1].id')):
            with self.subTest(field):
                problem = self.post('add', **{'record': record, **change})
                self.assertEqual((problem['code'], problem['field']), ('duplicate-event', field))


if __name__ == '__main__':
    unittest.main()
