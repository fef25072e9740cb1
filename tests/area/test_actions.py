# SPDX-License-Identifier: LGPL-2.1-or-later
"""Actions on every kind of record, and a meeting's apologies and decisions. All cases are invented."""
import datetime
import unittest

import safeguard
from safeguard import Area
from results import not_empty

AREA = Area.open('rutland', now='2026-12-28')
START = '2026-06-01'
FIRST_EVENTS = {
    'concern': ('facts', {'young-carer': 'yes'}),
    'dispute': ('raised', {'kind': 'between-practitioners'}),
    'meeting': ('opened', {'body': 'executive'}),
    'fund': ('pledged', {'from': 'police', 'pence': 100, 'year': '2026-27'}),
    'partnership': ('opened', {}),
    'risk': ('raised', {'what': 'Too few trainers'}),
    'process': ('opened', {'process': 'policy-review'}),
    'audit': ('opened', {'under': 'section-11'}),
}


def agree(record, action='A1', **fields):
    usual = {'at': START, 'what': 'Update the leaflet', 'owner': 'health', 'due': '2026-07-01'}
    return record.add('action-agreed', action=action, **{**usual, **fields})


def rows(result, table, *columns):
    return [tuple(row[c] for c in columns) for one in result.tables if one.id == table for row in one.rows]


def states(result):
    return {item.id: item.state for item in not_empty(result).checklist if item.section == 'Actions'}


def make_meeting(*agencies):
    meeting = AREA.create('meeting')
    meeting.add('opened', at=START + 'T10:00', body='executive')
    for agency in agencies or ('local-authority', 'health', 'police'):
        meeting.add('attended', at=START, person=agency + '-1', agency=agency)
    return meeting


class Actions(unittest.TestCase):
    def test_every_kind_follows_an_action(self):
        for kind, (first, fields) in FIRST_EVENTS.items():
            with self.subTest(kind):
                record = AREA.create(kind)
                agree(record)
                record.add(first, at=START, **fields)
                record.add('action-changed', at='2026-06-20', action='a 1', due='2026-07-10')
                record.add('action-completed', at='2026-07-20', action='A1')
                record.add('action-moderated', at='2026-08-01', action='A1', outcome='returned', due='2026-09-01')
                record.add('action-dropped', at='2026-08-10', action='A1', reason='Replaced')
                record = AREA.load(record.to_json())
                for day, state, row in [('06-10', 'due', ('Open', 0)), ('07-15', 'overdue', ('Overdue', 5)),
                                        ('07-25', 'done', ('Completed', 10)), ('08-05', 'due', ('Returned', 0)),
                                        ('08-15', 'not-needed', ('Dropped', None))]:
                    result = record.evaluate('2026-' + day)
                    self.assertEqual(states(result), {'action-completed/A1': state})
                    self.assertEqual(rows(result, 'actions', 'status', 'days_late'), [row])
                    self.assertEqual('action-completed' in [step.act for step in result.next_steps],
                                     state in ('due', 'overdue'))

    def test_references_follow_corrections(self):
        record = AREA.create('audit')
        first = agree(record)
        self.assertRaises(safeguard.Error, agree, record, 'a1')
        record.correct(first, 'Typo', action='A2')
        self.assertRaises(safeguard.Error, record.add, 'action-completed', action='A1')
        agree(record)
        record.add('action-completed', action='A2')
        record.retract(first, 'Wrong record')
        self.assertEqual(states(record.evaluate()), {'action-completed/A1': 'overdue'})
        self.assertIn('event-not-counted', [finding.code for finding in record.evaluate().findings])

    def test_an_open_action_keeps_the_record_open(self):
        dispute = AREA.create('dispute')
        dispute.add('raised', at=START, kind='between-practitioners')
        dispute.add('withdrawn', at=START)
        for record in (make_meeting(), dispute):
            agree(record)
            self.assertEqual(record.evaluate().status, 'open')
            self.assertEqual([clock.due for clock in record.evaluate().due], [datetime.date(2026, 7, 1)])
            record.add('action-completed', action='A1')
            self.assertEqual(record.evaluate().status, 'closed')

    def test_advice_about_a_child_stays_first(self):
        record = AREA.create('concern')
        record.add('facts', young_carer='yes')
        headline = record.evaluate().summary.headline
        agree(record)
        self.assertEqual(record.evaluate().summary.headline, headline)

    def test_danger_in_an_action_is_shown(self):
        for kind in FIRST_EVENTS:
            with self.subTest(kind):
                record = AREA.create(kind)
                agree(record, what='The child is unconscious and not breathing')
                self.assertIn('may describe immediate danger', ' '.join(record.evaluate().summary.notices))


class Meetings(unittest.TestCase):
    def test_attendance_overrides_apologies(self):
        meeting = make_meeting('health')
        for fields in ({'person': 'Health-1'}, {'agency': 'health'}, {'agency': 'police'}, {'agency': 'the police'}):
            meeting.add('apologies', at=START, **fields)
        self.assertRaises(safeguard.Error, meeting.add, 'apologies')
        self.assertEqual(rows(meeting.evaluate(), 'attendance', 'agency_id', 'status'),
                         [('health', 'Attended'), ('police', 'Apologies')])

    def test_a_decision_needs_a_quorum_and_is_not_a_vote(self):
        meeting = make_meeting()
        meeting.add('decision', at=START + 'T10:10', what='Publish the leaflet')
        meeting.add('decision', at=START + 'T10:20', what='Budget approved')
        meeting.add('left', at=START + 'T10:30', by='police-1')
        meeting.add('decision', at=START + 'T10:40', what='Move the conference')
        result = meeting.evaluate()
        self.assertEqual(rows(result, 'decisions', 'outcome', 'voted'),
                         [('Agreed', False), ('May need a vote', False), ('Not quorate', False)])
        self.assertEqual([item.id for item in result.checklist if item.state == 'due'], ['quorum'])

    def test_minutes_put_each_entry_under_its_item(self):
        meeting = make_meeting()
        meeting.add('apologies', at=START, person='school-1', agency='school')
        meeting.add('item', at=START, item='Finance')
        meeting.add('item', at=START, item='Training')
        agree(meeting, what='Book a room')
        agree(meeting, 'A2', what='Send invoices', item='finance')
        meeting.add('decision', at=START, what='Run two courses', item='Training')
        meeting.add('vote', at=START, decision='approve-budget', item='Finance', police='abstain')
        text = meeting.document('minutes', 'html').decode()
        order = ['school-1', 'Finance', 'Abstained', 'Send invoices', 'Training', 'Run two courses', 'Book a room']
        self.assertEqual(sorted(order, key=text.rindex), order)


if __name__ == '__main__':
    unittest.main()
