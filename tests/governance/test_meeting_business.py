# SPDX-License-Identifier: LGPL-2.1-or-later
"""Meetings are planned, cancelled and followed up, and their papers say so."""
import json
import re
import unittest

import safeguard
from results import not_empty

AREA = safeguard.Area.open('rutland', now='2026-10-01')
PARTNERS = 'council-delegate', 'health-delegate', 'police-delegate'


def hold(id, day, *roles):
    record = AREA.create('meeting', id)
    record.add('opened', at=f'{day}T10:00', body='executive')
    for role in roles or PARTNERS:
        record.add('attended', at=day, person=role, role=role)
    return record


def cells(table, *columns):
    return [tuple(row[column] for column in columns) for row in table]


def open_steps(record, at=None):
    return [item.id for item in not_empty(record.evaluate(at)).checklist if item.state in ('due', 'overdue')]


class Schedule(unittest.TestCase):
    def counts(self, record):
        return cells(AREA.report([record], year='2026-27').table('meetings'), 'planned', 'held', 'cancelled')[0]

    def test_planned_cancelled_rearranged_and_held(self):
        record = AREA.create('meeting', 'M1')
        record.add('planned', at='2026-05-01', body='executive', date='2026-06-09', items=['Budget'])
        self.assertEqual((open_steps(record, '2026-06-08'), open_steps(record)), ([], ['opened']))
        self.assertEqual(record.evaluate('2026-06-08').status, 'open')
        self.assertEqual(self.counts(record), (1, 0, 0))
        record.add('cancelled', at='2026-06-01')
        self.assertEqual((record.evaluate().status, self.counts(record)), ('closed', (1, 0, 1)))
        record.add('planned', at='2026-06-02', body='executive', date='2026-07-07')
        self.assertIn(('Budget',), cells(AREA.year([record]).table('agenda', on='2026-07-07'), 'item'))
        record.add('opened', at='2026-07-07', body='executive')
        self.assertEqual(self.counts(record), (1, 0, 0))
        record.add('attended', at='2026-07-07', person='A', agency='health')
        notices = len(record.evaluate().summary.notices)
        record.add('cancelled', at='2026-07-08')
        self.assertEqual(self.counts(record), (1, 1, 0))
        self.assertEqual(len(record.evaluate().summary.notices), notices + 1)

    def test_the_agenda_never_asks_members_to_record_a_meeting(self):
        record = AREA.create('meeting', 'M1')
        record.add('planned', at='2026-05-01', body='executive', date='2026-06-09', items=['Budget'])
        for on, part in ('2026-06-09', 'Forward plan'), ('2026-06-10', 'Meeting not held'):
            self.assertEqual(cells(AREA.year([record]).table('agenda', on=on), 'part'), [(part,)])

    def test_the_minutes_have_each_planned_item_once_and_in_order(self):
        record = hold('M1', '2026-06-09')
        record.add('planned', at='2026-05-01', body='executive', date='2026-06-09', items=['Budget', 'Training'])
        for item in 'Inspection', 'training':
            record.add('item', at='2026-06-09', item=item)
        minutes = record.document('minutes', 'html').decode()
        self.assertEqual(re.findall('(?i)>(Budget|Training|Inspection)</h', minutes),
                         ['Budget', 'Training', 'Inspection'])

    def test_an_error_names_its_field(self):
        for type, fields, path in (('planned', {'body': 'executive'}, 'date'),
                                   ('planned', {'body': 'executive', 'date': 'soon'}, 'date'),
                                   ('interest-declared', {'what': 'A bidder'}, 'person'),
                                   ('action-reviewed', {'meeting': 'M0', 'action': 'A1', 'status': 'red'}, 'status'),
                                   ('decision-confirmed', {}, 'meeting'), ('discussion', {}, 'what')):
            with self.assertRaises(safeguard.Error) as caught:
                hold('M1', '2026-06-09').add(type, fields)
            self.assertEqual(caught.exception.path, path)


class MattersArising(unittest.TestCase):
    def test_danger_in_a_progress_report_gets_a_notice(self):
        for progress, expected in ('The baby is not breathing.', 1), ('The plan was sent.', 0):
            record = hold('M2', '2026-10-01')
            record.add('action-reviewed', meeting='M1', action='A1', status='open', progress=progress)
            notices = record.evaluate().summary.notices
            self.assertTrue(notices)
            self.assertEqual(sum('999' in notice for notice in notices), expected)

    def test_the_latest_entry_about_an_action_counts(self):
        records = first, second, third = hold('M1', '2026-04-07'), hold('M2', '2026-06-09'), hold('M3', '2026-09-08')
        first.add('action-agreed', at='2026-04-07', action='A1', what='Write the plan', due='2026-06-01')
        second.add('action-reviewed', at='2026-06-09', meeting='m1', action='a1', status='open', due='2026-08-01')
        first.add('action-changed', at='2026-07-01', action='A1', due='2026-09-01')
        third.add('action-reviewed', at='2026-09-08', meeting='M1', action='A1', status='completed', progress='Sent')
        for order in records, records[::-1]:
            year = AREA.year(list(order))
            self.assertEqual([[row['due'].month for row in year.table('actions', on=f'2026-{on}')]
                              for on in ('06-08', '06-09', '07-01', '09-08')], [[6], [8], [9], []])
        self.assertEqual(cells(AREA.report(list(records)).table('action_rows'), 'done'), [(1,)])
        self.assertIn(b'M1/A1', third.document('minutes', 'html'))
        self.assertEqual(len(AREA.year([third]).table('faults')), len(year.table('faults')) + 1)

    def test_a_list_of_records_agrees_with_the_year(self):
        def check(*dates):
            for records in [first, second], [second, first]:
                diary = safeguard.Door().ask('diary', at='2026-10-01', icalendar=True,
                                             inputs=[json.loads(record.to_json()) for record in records])
                self.assertEqual(tuple(entry['due'] for entry in diary['entries']), dates)
                self.assertEqual(tuple(str(row['due']) for row in AREA.year(records).table('actions')), dates)

        first, second = hold('M1', '2026-04-07'), hold('M2', '2026-06-09')
        first.add('action-agreed', at='2026-04-07', action='A1', what='Write the plan', due='2026-06-01')
        for status, dates in ('completed', ()), ('dropped', ()), ('open', ('2026-11-02',)):
            entry = second.add('action-reviewed', at='2026-06-09', meeting='M1', action='A1', status=status,
                               due='2026-11-02')
            check(*dates)
            self.assertEqual(open_steps(first), ['action-completed/A1'])
            second.retract(entry, 'Entered by mistake')
            check('2026-06-01')
        second = safeguard.Area.open('devon', now='2026-10-01').create('meeting', 'M2')
        second.add('opened', at='2026-06-09', body='executive')
        second.add('action-reviewed', at='2026-06-09', meeting='M1', action='A1', status='completed')
        check('2026-06-01')

    def test_no_sign_off_is_left_waiting(self):
        for roles, police, state, status in (PARTNERS, 'no', 'not-needed', 'closed'), \
                (PARTNERS[:2], 'yes', 'due', 'open'):
            record = hold('M1', '2026-06-09', *roles)
            record.add('vote', at='2026-06-09', decision='approve-budget', council='yes', health='yes', police=police)
            for _ in range(1 if roles == PARTNERS else 2):  # Without a quorum, the vote then has its own task.
                record.add('step-done', step=open_steps(record)[0])
            result = record.evaluate()
            self.assertEqual([item.state for item in result.checklist if item.act == 'signed-off'], [state])
            self.assertEqual(result.status, status)

    def test_only_a_quorate_meeting_confirms_a_decision(self):
        first = hold('M1', '2026-04-07', *PARTNERS[:2])
        for what in 'Adopt the toolkit', 'Hold a conference':
            first.add('decision', at='2026-04-07', what=what)
        for roles, fields, taken in ((PARTNERS[:2], {}, 0), (PARTNERS, {'what': 'adopt the toolkit'}, 1),
                                     (PARTNERS, {}, 2)):
            second = hold('M2', '2026-06-09', *roles)
            second.add('decision-confirmed', fields, at='2026-06-09', meeting='M1')
            self.assertEqual(cells(AREA.report([first, second]).table('oversight'), 'number'), [(taken,)])
            self.assertEqual(('M1',) in cells(AREA.year([first, second]).table('tasks'), 'ref'), taken < 2)

    def test_only_the_same_group_or_one_above_it_confirms_a_decision(self):
        def meet(id, day, body, *agencies):
            record = AREA.create('meeting', id)
            record.add('opened', at=day, body=body)
            for agency in agencies:
                record.add('attended', at=day, person=agency, agency=agency)
            return record

        subgroup, unlisted = 'quality-assurance', 'Training subgroup'
        for earlier, later, counts in ((subgroup, subgroup, True), (subgroup, 'executive', True),
                                       (subgroup, 'lead-partners-group', True), (unlisted, unlisted, True),
                                       (unlisted, 'executive', True), (subgroup, 'practice-improvement', False),
                                       ('executive', subgroup, False), ('executive', unlisted, False),
                                       ('lead-partners-group', 'executive', False)):
            first = meet('M1', '2026-04-07', earlier, 'health')
            first.add('decision', at='2026-04-07', what='Adopt the toolkit')
            second = meet('M2', '2026-06-09', later, 'local-authority', 'health', 'police')
            second.add('decision-confirmed', at='2026-06-09', meeting='M1')
            year = AREA.year([first, second])
            self.assertEqual((cells(year.table('decisions'), 'vote') == [('confirmed',)],
                              cells(year.table('faults'), 'kind').count(('fault',))),
                             (counts, int(not counts)), (earlier, later))


class Interests(unittest.TestCase):
    def test_a_partner_who_stands_aside_does_not_block_the_others(self):
        for fields, outcome in (({'conflicts': ['health']}, 'carried'),
                                ({'conflicts': ['health'], 'health': 'abstain'}, 'carried'),
                                ({'health': 'abstain'}, 'referred'),
                                ({'conflicts': ['health'], 'health': 'no'}, 'referred'),
                                ({'conflicts': ['health'], 'police': 'no'}, 'referred'),
                                ({'conflicts': ['health', 'police'], 'police': 'abstain'}, 'referred')):
            record = hold('M1', '2026-06-09')
            record.add('vote', {'local-authority': 'yes', 'police': 'yes', **fields}, at='2026-06-09',
                       decision='decision')
            self.assertEqual(record.evaluate().votes[0].outcome, outcome, fields)
            self.assertEqual(cells(AREA.report([record]).table('oversight'), 'number'), [(outcome == 'carried',)])

    def test_leaving_the_room_for_one_item_keeps_its_quorum(self):
        record = hold('M1', '2026-06-09')
        record.add('interest-declared', at='2026-06-09', person=PARTNERS[1], what='A bidder', item='Bids',
                   stood_aside=True)
        record.add('left', at='2026-06-09T10:30', by=PARTNERS[1])
        for item in 'Bids', 'Training':
            record.add('vote', at='2026-06-09T10:40', item=item, decision='decision', council='yes', police='yes')
        self.assertEqual([vote.outcome == 'carried' for vote in record.evaluate().votes], [True, False])
        self.assertIn(b'A bidder', record.document('minutes', 'html'))

    def test_the_chair_is_not_the_scrutineer(self):
        def count_notices(scrutineer):
            posts, meeting = AREA.create('partnership'), AREA.create('meeting')
            posts.add('appointed', post='partnership-chair', person='Officer A')
            posts.add('appointed', post='scrutineer', person=scrutineer)
            meeting.add('opened', body='executive', chair='Officer A')
            meeting.add('attended', role='scrutineer', person=scrutineer)
            return [len(record.evaluate().summary.notices) for record in (posts, meeting)]
        self.assertEqual(count_notices('officer a'), [n + 1 for n in count_notices('Officer B')])


class OtherPapers(unittest.TestCase):
    def test_an_audit_knows_a_partners_other_names(self):
        for asked, sender, received in ((['health'], 'ICB', [True]), (['ICB'], 'health', [True]),
                                        (['health', 'ICB'], 'ICB', [False, True])):
            audit = AREA.create('audit')
            audit.add('opened', under='section-11')
            audit.add('return-requested', agencies=asked, due='2026-11-30')
            self.assertRegex(audit.document('audit-request', 'html', to=asked[0]).decode(),
                             '(?s)30 November 2026.*Partly met.*Leadership')
            audit.add('return-received', by=sender)
            self.assertEqual([item.state == 'done' for item in audit.evaluate().checklist
                              if item.act == 'return-received'], received)

    def test_a_note_of_danger_is_urgent_even_before_a_dispute_is_raised(self):
        for is_raised in False, True:
            dispute = AREA.create('dispute')
            if is_raised:
                dispute.add('raised', by='health', parties=['health', 'police'])
            dispute.add('note', text='The baby is not breathing.')
            self.assertEqual(dispute.evaluate().summary.urgency, 'now')
            self.assertEqual(len(AREA.year([dispute]).answer['overview']['dangers']), 1)
            dispute.add('immediate-risk-ended')
            self.assertEqual(AREA.year([dispute]).answer['overview']['dangers'], [])

    def test_a_note_of_danger_in_a_risk_gets_one_check(self):
        risk = AREA.create('risk')
        risk.add('raised', what='Too few trainers', score=4)
        risk.add('closed')
        risk.add('note', text='The baby is not breathing.')
        step, = open_steps(risk)
        self.assertEqual((risk.evaluate().summary.urgency, risk.evaluate().status), ('now', 'open'))
        risk.add('step-done', step=step)
        self.assertEqual((open_steps(risk), AREA.year([risk]).answer['overview']['dangers']), ([], []))

    def test_a_letter_about_money_mentions_999_only_for_danger(self):
        for about, expected in ('money', False), ('The unpaid contribution', False), ('A refused referral', True):
            dispute = AREA.create('dispute')
            dispute.add('raised', by='health', parties=['health', 'police'], about=about)
            self.assertEqual(b' 999' in dispute.document('escalation', 'html'), expected, about)
            dispute.add('immediate-risk')
            self.assertIn(b' 999', dispute.document('escalation', 'html'))


if __name__ == '__main__':
    unittest.main()
