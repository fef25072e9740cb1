# SPDX-License-Identifier: LGPL-2.1-or-later
"""A blank value never records a step as done, or erases more than was asked for."""
import json
import unittest

import safeguard

NOW = '2026-03-30T12:00'
AREA = safeguard.Area.open('leeds', now=NOW)


def request(record, **keys):
    return safeguard.answer({'safeguard-request': 1, 'verb': 'record-add', 'policy': 'leeds', 'now': NOW,
                             'input': json.loads(record.to_json()), **keys})


class BlankTest(unittest.TestCase):
    def assert_rejected(self, path, change, *arguments, **named):
        with self.assertRaises(safeguard.Error) as caught:
            change(*arguments, **named)
        self.assertEqual(caught.exception.path, path)
        return caught.exception


class Dates(BlankTest):
    def test_a_step_needs_its_date(self):
        for kind, step in (('incident', 'notification-sent'), ('concern', 'child-seen'), ('dispute', 'resolved')):
            for blank in ('', ' \t'):
                record = AREA.create(kind)
                self.assertEqual(self.assert_rejected('at', record.add, step, at=blank).code, 'missing-key')
                self.assert_rejected('at', record.add, step, at=blank, time='09:30')
                self.assertEqual(record.revision, 0)

    def test_the_error_reports_danger(self):
        self.assertIsNotNone(self.assert_rejected('at', AREA.create('dispute').add, 'immediate-risk', at='').danger)

    def test_null_means_now(self):
        record = AREA.create('incident')
        record.add('notification-sent', at=None)
        event = request(record, type='authority-aware', fields={'at': None})['event']
        self.assertEqual([one['at'][:16] for one in (json.loads(record.to_json())['events'][0], event)], [NOW] * 2)

    def test_reports_and_minutes_are_kept(self):
        case, meeting = AREA.create('concern'), AREA.create('meeting')
        case.add('note', at='', text='Quiet today.')
        case.add('facts', at='', neglect=True)
        meeting.add('opened', at='2026-03-02', body='executive')
        meeting.add('action-agreed', at='', action='A1', what='Book a room')
        self.assertEqual([json.loads(one.to_json())['events'][-1]['at'][:10] for one in (case, meeting)],
                         ['2026-03-30', '2026-03-02'])


class Erasures(BlankTest):
    def setUp(self):
        self.case = AREA.create('concern')
        self.case.add('facts', sexual_abuse=True, x_note='A neighbour rang')

    def test_an_empty_scope_erases_nothing(self):
        before = self.case.to_json()
        for name in ('only', 'only-replaced'):
            for empty in (None, '', [], [None], float('nan')):
                with self.subTest(name=name, empty=empty):
                    self.assert_rejected(name, self.case.erase, 'e1', 'Names a neighbour', {name: empty})
            self.assert_rejected(name, request, self.case, type='erased', corrects='e1', reason='Names a neighbour',
                                 fields={name: None})
        self.assertEqual(self.case.to_json(), before)

    def test_another_null_is_still_ignored(self):
        answer = request(self.case, type='erased', corrects='e1', reason='Wrong child', fields={'recorded-by': None})
        self.assertEqual([event['type'] for event in answer['record']['events']], ['erased', 'erased'])


if __name__ == '__main__':
    unittest.main()
