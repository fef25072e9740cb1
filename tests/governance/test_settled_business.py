# SPDX-License-Identifier: LGPL-2.1-or-later
"""Business ends when a later entry settles it, and not before."""
import unittest

import safeguard
from sittings import AGREED, AREA, SPLIT, THREE, TWO, cells, decisions, hold, read, tasks

WORDS = 'Charge for training'
AGAINST = dict.fromkeys(AGREED, 'no')
LATER = '2026-12-15'


def inquorate(people=TWO, what=WORDS, item='4', **meeting):
    record = hold(people, **meeting)
    record.add('decision', what=what, item=item, time='10:30')
    return record


def vote(ballots, people=THREE, what=WORDS, item='7', id='M2', day=LATER, **meeting):
    record = hold(people, id=id, day=day, **meeting)
    record.add('vote', decision=what, item=item, **ballots)
    return record


def year(*records, on='2026-12-18'):
    return safeguard.Year(list(records), on=on)


def log(*records, **date):
    return [row['vote'] for row in year(*records, **date).table('decisions') if row['ref'] == 'M1']


def on_agenda(*records):
    coming = AREA.create('meeting', 'M9')
    coming.add('planned', at=LATER, body='executive', date='2027-01-19')
    return 'M1' in [row['ref'] for row in year(*records, coming).table('agenda')]


class Replies(unittest.TestCase):
    def test_the_absent_partner_confirms_a_decision(self):
        for date in {'at': LATER}, {}:
            record = inquorate()
            reply = record.add('vote', decision=WORDS.lower(), item='4', police='yes', **date)
            self.assertEqual(tasks(record), [])
            self.assertEqual(decisions(record, 'outcome', 'voted', 'taken'), [('Confirmed', False, True)])
            self.assertRegex(read(record), 'had agreed outside the meeting')
            self.assertNotRegex(read(record), 'Outcome|In favour')
            record.retract(reply, 'Wrong meeting')
            self.assertEqual(tasks(record), ['quorum'])

    def test_every_absent_partner_must_agree(self):
        record = inquorate({'A': 'local-authority'})
        for day, partner, left in ('10', 'police', ['quorum']), ('11', 'health', []), ('14', 'health', []):
            record.add('vote', at=f'2026-12-{day}', decision=WORDS, item='4', **{partner: 'yes'})
            self.assertEqual(tasks(record), left)
        self.assertEqual([str(day) for day, in decisions(record, 'confirmed')], ['2026-12-11'])
        record.add('vote', at=LATER, decision=WORDS, item='4', police='no')
        self.assertIn('quorum', tasks(record))

    def test_other_replies_confirm_nothing(self):
        for change in ({'police': 'no'}, {'police': 'abstain'}, {'item': '5'}, {'decision': 'Charge for rooms'},
                       {'police': None, 'health': 'yes'}):
            record = inquorate()
            record.add('vote', {'at': LATER, 'decision': WORDS, 'item': '4', 'police': 'yes', **change})
            self.assertIn('quorum', tasks(record), change)

    def test_a_reply_about_a_child_is_not_merged(self):
        what = 'Extend the review of Child A'
        record = inquorate(what=what)
        record.add('vote', at=LATER, decision=what, item='4', police='yes')
        self.assertEqual(decisions(record, 'to_confirm'), [(True,), (False,)])

    def test_a_second_decision_still_waits(self):
        record = inquorate()
        record.add('decision', what='Buy a website', item='5')
        record.add('vote', at=LATER, decision=WORDS, item='4', police='yes')
        self.assertEqual(tasks(record), ['quorum'])


class LaterVotes(unittest.TestCase):
    def test_a_quorate_vote_settles_it_either_way(self):
        for ballots, outcome in (AGREED, 'confirmed'), (AGAINST, 'rejected'):
            first, second = inquorate(), vote(ballots)
            self.assertEqual(log(first, second), [outcome])
            self.assertEqual(log(first, second, on='2026-12-10'), ['not quorate'])
            self.assertFalse(on_agenda(first, second))
            self.assertEqual([len(first.update_from(second).rows) for _ in range(2)], [1, 0])
            self.assertEqual(tasks(first), [])
            self.assertEqual(decisions(first, 'taken', 'to_confirm'), [(False, False)])
            self.assertEqual(len(year(first, second).table('faults')), 0)

    def test_a_tick_does_not_confirm_a_rejection(self):
        first = inquorate()
        first.add('step-done', at=LATER, step='quorum')
        self.assertEqual(log(first, vote(AGAINST)), ['rejected'])

    def test_the_first_answer_counts(self):
        first = inquorate()
        self.assertEqual(log(first, vote(AGREED, id='M3', day='2026-12-17'), vote(AGAINST)), ['rejected'])
        first.add('vote', at='2026-12-09', decision=WORDS, item='4', police='yes')
        self.assertEqual(log(first, vote(AGAINST)), ['confirmed'])

    def test_other_votes_settle_nothing(self):
        leeds = safeguard.Area.open('leeds', now='2026-12-18')
        for other in (vote(AGAINST, TWO), vote(AGAINST, body='quality-assurance'), vote(AGAINST, what='Buy a website'),
                      vote(AGAINST, day='2026-12-01'), vote(SPLIT), vote(AGAINST, area=leeds)):
            self.assertEqual(log(inquorate(), other), ['not quorate'])
            self.assertTrue(on_agenda(inquorate(), other))

    def test_a_child_or_a_budget_needs_the_right_item(self):
        for what, item, other in (('Write to the family', 'Child A', 'Child B'),
                                  ('Approve the budget', 'Budget 2026-27', 'Budget 2027-28')):
            for later, outcome in (item, 'rejected'), (other, 'not quorate'):
                self.assertEqual(log(inquorate(what=what, item=item), vote(AGAINST, what=what, item=later)), [outcome])

    def test_an_unfinished_vote_is_settled_too(self):
        first = vote({'local_authority': 'yes'}, TWO, id='M1', day='2026-12-08')
        self.assertEqual(len(tasks(first)), 2)
        first.update_from(vote(AGREED))
        self.assertEqual(tasks(first), [])

    def test_a_vote_in_the_same_meeting(self):
        record = inquorate(THREE)
        record.add('arrived', by='C', time='11:00')
        self.assertEqual(tasks(record), ['quorum'])
        record.add('vote', decision=WORDS, item='4', time='11:10', **AGAINST)
        self.assertEqual((tasks(record), decisions(record, 'outcome')), ([], [('Rejected',), ('Not carried',)]))

    def test_a_retracted_vote_reopens_it(self):
        first, second = inquorate(), hold(id='M2', day=LATER)
        entry = second.add('vote', decision=WORDS, **AGAINST)
        first.update_from(second)
        second.retract(entry, 'Never put')
        self.assertEqual(log(first, second), ['not quorate'])
        first.update_from(second)
        self.assertEqual(tasks(first), ['quorum'])


class Referrals(unittest.TestCase):
    def test_the_task_ends_with_the_referral(self):
        for body in 'lead-partners-group', 'executive':
            first, second = vote(SPLIT, id='M1', day='2026-12-08'), vote(AGREED, body=body)
            self.assertEqual([len(safeguard.list_due(all, at='2026-12-18')) for all in ([first], [first, second])],
                             [1, 0])
            first.update_from(second)
            self.assertEqual(tasks(first), [])
            self.assertFalse(on_agenda(first, second))
            self.assertEqual('Referred to' in read(first), body != 'executive')

    def test_a_decision_to_notify_does_not_end_the_step(self):
        what = 'notify-serious-incident'
        first = vote({**AGREED, 'local_authority': 'no'}, what=what, id='M1', day='2026-12-08')
        first.update_from(vote(AGREED, what=what, body='lead-partners-group'))
        self.assertEqual(len(tasks(first)), 1)


class Risks(unittest.TestCase):
    def test_the_receiving_group_needs_no_telling(self):
        risk = AREA.create('risk')
        risk.add('raised', at='2026-05-01', what='The budget is not secure')
        scores = [('quality-assurance', 3, True), ('executive', 3, False), ('quality-assurance', 3, False),
                  ('quality-assurance', 4, True), ('executive', 4, False), ('executive', 2, False),
                  ('quality-assurance', 3, True), ('executive', 5, True), ('lead-partners-group', 5, False)]
        for day, (group, impact, is_due) in enumerate(scores, 10):
            risk.add('reviewed', at=f'2026-05-{day}', by=group, likelihood=4, impact=impact)
            due = [item.act for item in risk.evaluate().checklist if item.state == 'due']
            self.assertEqual(sorted(due), ['escalated'] * is_due + ['reviewed'], day)


class YearlyDuties(unittest.TestCase):
    def test_a_notice_names_an_entry_that_counts_for_an_earlier_year(self):
        for later, expected in ((['2026-04-15'], True), (['2025-12-01'], False), (['2026-04-15', '2026-09-28'], False)):
            record = AREA.create('partnership')
            record.add('opened', at='2024-04-01')
            for day in '2024-09-20', *later:
                record.add('duty-done', at=day, duty='yearly-report')
            self.assertEqual(any('15 Apr 2026' in text for text in record.evaluate().summary.notices), expected, later)


class Minutes(unittest.TestCase):
    def test_an_interest_does_not_move_its_item(self):
        record = hold()
        record.add('interest-declared', person='C', what='Knows a bidder', item='3 Training')
        for item in '1 Welcome', '2 Budget', '3 Training':
            record.add('discussion', item=item, what='The paper was presented.')
        self.assertRegex(read(record), '1 Welcome.*2 Budget.*3 Training.*Knows a bidder')


class NewMembers(unittest.TestCase):
    def attendance(self, agency, *joinings, attends=('10', '12')):
        unit = AREA.create('partnership')
        unit.add('opened', at='2026-01-01')
        for joining in joinings:
            unit.add('organisation-joined', {'at': '2026-09-01', 'agency': agency, 'organisation': 'Vale', **joining})
        meetings = [hold({**TWO, **({'D': agency} if month in attends else {})}, id=month, day=f'2026-{month}-08')
                    for month in ('04', '07', '10', '12')]
        rows = [row for row in year(unit, *meetings).table('attendance') if agency in row['agency'].lower()]
        return cells(rows, 'present', 'expected')[0]

    def test_it_counts_from_joining(self):
        self.assertEqual(self.attendance('housing'), (2, 4))
        self.assertEqual(self.attendance('housing', {}), (2, 2))
        self.assertEqual(self.attendance('housing', {}, attends=['12']), (1, 2))

    def test_a_member_needs_no_agency(self):
        members = [('Healthwatch Rutland', 'Healthwatch Rutland'), ('the police', 'Leicestershire Police'),
                   ('Diocese of Peterborough', 'Diocese of Peterborough'), ('a school', 'Elm Academy')]
        unit = AREA.create('partnership')
        for _, name in members:
            unit.add('organisation-joined', at='2026-09-01', organisation=name)
        self.assertEqual(cells(unit.evaluate().table('posts').rows, 'post', 'person'), members)

    def test_a_member_with_no_agency_changes_no_quorum(self):
        name = 'Healthwatch Rutland'
        unit = AREA.create('partnership')
        unit.add('organisation-joined', at='2026-09-01', organisation=name)
        meetings = [hold(THREE, id='july', day='2026-07-08'), hold({**TWO, 'D': name}, id='october', day='2026-10-08')]
        answer = year(unit, *meetings)
        self.assertIn((name, 1, 1), cells(answer.table('attendance'), 'agency', 'present', 'expected'))
        self.assertEqual(cells(answer.table('meetings'), 'quorate'),
                         cells(year(*meetings).table('meetings'), 'quorate'))

    def test_one_trust_can_join_after_another(self):
        old, new = 'Leicestershire Partnership NHS Trust', 'North West Anglia NHS Foundation Trust'
        unit = AREA.create('partnership')
        unit.add('organisation-joined', at='2026-09-01', agency='nhs-trust', organisation=new)
        meetings = [hold({**THREE, 'D': trust}, id=day, day=day)
                    for trust, day in ((old, '2026-07-08'), (new, '2026-10-08'))]
        rows = cells(year(unit, *meetings).table('attendance'), 'agency', 'present', 'expected')
        self.assertLessEqual({(old, 1, 2), (new, 1, 1)}, set(rows))

    def test_partners_successors_and_existing_members_count_all_year(self):
        self.assertEqual(self.attendance('police', {}), (2, 4))
        self.assertEqual(self.attendance('housing', {'succeeds': 'Town Homes'}), (2, 4))
        self.assertEqual(self.attendance('housing', {}, {'at': '2026-01-01', 'organisation': 'Town Homes'}), (2, 4))
        self.assertEqual(self.attendance('housing', {}, attends=['04', '12']), (2, 4))


if __name__ == '__main__':
    unittest.main()
