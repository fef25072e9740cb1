# SPDX-License-Identifier: LGPL-2.1-or-later
"""The standing orders in doc/governance.md, one class for each."""
import datetime
import itertools
import unittest

import safeguard
from sittings import AGREED, AREA, DAY, SPLIT, THREE, TWO, adopt, cells, decisions, hold, outcomes, read, tasks

DATE = datetime.date.fromisoformat(DAY)


def quorate(record):
    return record.evaluate().meeting.quorate


class Dates(unittest.TestCase):
    def test_business_has_the_meetings_date_unless_one_is_given(self):
        record = hold()
        record.add('decision', what='Undated')
        record.add('decision', what='Timed', time='19:30')
        record.add('decision', what='Dated', at='2026-12-10')
        self.assertEqual(decisions(record, 'what', 'date'),
                         [('Undated', DATE), ('Timed', DATE), ('Dated', datetime.date(2026, 12, 10))])

    def test_the_opening_has_the_planned_date(self):
        record = AREA.create('meeting')
        record.add('planned', at='2026-11-01', body='executive', date=DAY)
        record.add('opened', body='executive')
        record.add('decision', what='Undated')
        self.assertEqual(decisions(record, 'date'), [(DATE,)])

    def test_completions_and_sign_offs_keep_their_own_dates(self):
        record = hold()
        record.add('vote', decision='approve-budget', **AGREED)
        record.add('action-agreed', action='A1', what='Publish it', owner='health', due='2027-01-08')
        record.add('action-completed', action='A1')
        record.add('signed-off', by='lead-safeguarding-partners')
        result = record.evaluate()
        today = datetime.date(2026, 12, 18)
        self.assertEqual(cells(result.find_table('actions').rows, 'agreed', 'completed'), [(DATE, today)])
        self.assertEqual([item.done for item in result.checklist if item.act == 'signed-off'], [today])

    def test_entries_follow_a_corrected_date(self):
        record = AREA.create('meeting')
        record.add('decision', what='Typed first')
        opened = record.add('opened', body='executive', time='10:00')
        for person, agency in THREE.items():
            record.add('attended', person=person, agency=agency)
        record.add('left', by='C', time='11:00')
        record.add('decision', what='Before', time='10:30')
        record.add('decision', what='After', time='11:30')
        record.correct(opened, 'Wrong date', at=f'{DAY}T10:00')
        self.assertEqual(sorted(decisions(record, 'what', 'date', 'taken')),
                         [('After', DATE, False), ('Before', DATE, True), ('Typed first', DATE, False)])

    def test_the_time_of_typing_counts_only_during_the_meeting(self):
        for typed, outcome in ('10:25', 'Not quorate'), ('17:00', 'Not known'):
            record = hold(area=safeguard.Area.open('rutland', now=f'{DAY}T{typed}'))
            record.add('left', by='B', time='10:20')
            record.add('decision', what='End the newsletter')
            self.assertEqual(decisions(record, 'outcome'), [(outcome,)])

    def test_a_confirmation_counts_whenever_it_is_typed(self):
        for now in '2026-12-08T10:20', '2026-12-08T16:30', '2026-12-09T09:00':
            area = safeguard.Area.open('rutland', now=now)
            first, later = hold(TWO, day='2026-11-10', area=area), hold(id='M2', area=area)
            first.add('decision', what='Adopt the plan')
            later.add('decision-confirmed', meeting='M1')
            first.update_from(later)
            self.assertEqual((tasks(first), decisions(first, 'outcome')), ([], [('Confirmed',)]), now)


class Quorum(unittest.TestCase):
    def test_it_is_quorate_once_the_quorum_assembles(self):
        record = hold()
        record.add('item', item='Welcome', time='10:00')
        record.add('arrived', by='C', time='10:10')
        record.add('left', by='B', time='11:30')
        record.add('arrived', by='B', time='11:45')
        self.assertEqual((quorate(record), tasks(record)), ('yes', []))
        self.assertEqual(cells(AREA.year([record]).table('meetings'), 'quorate'), [('yes',)])
        self.assertRegex(read(record), 'quorate from 10:10.*lost its quorum at 11:30.*quorate again from 11:45')

    def test_it_is_not_if_they_were_never_there_together(self):
        record = hold()
        record.add('left', by='B', time='10:20')
        record.add('arrived', by='C', time='10:30')
        self.assertEqual((quorate(record), tasks(record)), ('no', ['quorum']))

    def test_a_decision_before_it_assembles_needs_confirming(self):
        record = hold()
        record.add('arrived', by='C', time='10:10')
        record.add('decision', what='Too soon', time='10:05')
        self.assertEqual((tasks(record), decisions(record, 'to_confirm')), (['quorum'], [(True,)]))

    def test_an_item_for_information_needs_no_quorum(self):
        record = hold()
        record.add('decision', what='Adopt the plan', time='10:30')
        record.add('left', by='C', time='11:15')
        record.add('item', item='Updates', time='11:30')
        self.assertEqual((tasks(record), record.evaluate().status), ([], 'closed'))

    def test_only_a_decision_needs_confirming(self):
        lost = dict.fromkeys(AGREED, 'no')
        for type, fields, is_due in (('item', {'item': 'Updates'}, True),
                                     ('discussion', {'what': 'The data was noted'}, False),
                                     ('decision-confirmed', {'meeting': 'M0'}, False),
                                     ('vote', {'decision': 'approve-budget', **AGREED, 'police': 'absent'}, True),
                                     ('vote', {'decision': 'approve-budget', **SPLIT, 'police': 'absent'}, False),
                                     ('vote', {'decision': 'commission-local-review', **lost}, True),
                                     ('vote', {'decision': 'notify-serious-incident', **SPLIT}, True)):
            record = hold(TWO)
            record.add(type, **fields)
            self.assertEqual('quorum' in tasks(record), is_due, fields)
            record.add('decision', what='Adopt the plan')
            self.assertIn('quorum', tasks(record))

    def test_a_question_about_a_time_keeps_its_answer(self):
        meeting = {'body': 'executive', 'at': f'{DAY}T10:00',
                   'present': [{'person': person, 'agency': agency} for person, agency in THREE.items()],
                   'events': [{'type': 'arrived', 'by': 'C', 'at': f'{DAY}T10:10'}]}
        for time, answer in ('10:05', 'no'), ('10:15', 'yes'):
            reply = safeguard.ask('meeting', policy='rutland', model=True, at=f'{DAY}T{time}', input=meeting)
            self.assertEqual(reply['result']['quorate'], answer)


class UntimedBusiness(unittest.TestCase):
    def test_the_clerk_is_asked_if_a_late_arrival_made_the_quorum(self):
        for arrival in {'time': '10:10'}, {}:
            entries = [('arrived', {'by': 'C', **arrival}), ('decision', {'id': 'd', 'what': 'Renew the contract'}),
                       ('vote', {'decision': 'Adopt the plan', **AGREED})]
            for order in itertools.permutations(entries):
                record = hold()
                for type, fields in order:
                    record.add(type, **fields)
                self.assertEqual((tasks(record), outcomes(record)), (['missing-time/d'], ['carried']))
                self.assertIn(('Renew the contract', False), decisions(record, 'what', 'taken'))

    def test_a_time_after_the_arrival_settles_it(self):
        record = hold()
        record.add('arrived', by='C', time='10:10')
        record.correct(record.add('decision', what='Renew the contract'), 'Time added', time='10:30')
        self.assertEqual((tasks(record), decisions(record, 'taken')), ([], [(True,)]))

    def test_nobody_is_asked_about_an_arrival_that_changed_nothing(self):
        record = hold({**THREE, 'D': 'school'})
        record.add('arrived', by='D', time='10:40')
        record.add('decision', what='Renew the contract')
        self.assertEqual((tasks(record), decisions(record, 'taken')), ([], [(True,)]))

    def test_the_clerk_is_asked_if_the_quorum_was_lost(self):
        for time, expected in ('10:15', ([], [(True, False)])), ('10:25', (['quorum'], [(False, True)])):
            record = hold({**THREE, 'D': 'school'})
            record.add('left', by='B', time='10:20')
            record.add('arrived', by='D', time='10:40')
            decision = record.add('decision', what='End the newsletter')
            self.assertEqual((tasks(record), decisions(record, 'outcome')),
                             ([f'missing-time/{decision}'], [('Not known',)]))
            record.correct(decision, 'Time added', time=time)
            self.assertEqual((tasks(record), decisions(record, 'taken', 'to_confirm')), expected)

    def test_it_is_placed_within_its_agenda_item(self):
        record = hold()
        for item, time in ('First', '10:00'), ('Second', '10:30'), ('Third', '11:00'):
            record.add('item', item=item, time=time)
            record.add('decision', item=item, what=item)
        record.add('left', by='B', time='10:45')
        self.assertEqual(decisions(record, 'outcome'), [('Agreed',), ('Not known',), ('Not quorate',)])

    def test_leaving_to_stand_aside_does_not_put_that_vote_in_doubt(self):
        record = hold()
        record.add('interest-declared', person='B', what='A bidder', item='Contract', stood_aside=True)
        record.add('left', by='B', time='10:20')
        record.add('arrived', by='B', time='10:40')
        record.add('vote', decision='decision', item='Contract', local_authority='yes', police='yes')
        self.assertEqual((outcomes(record), tasks(record)), (['carried'], []))


class Motions(unittest.TestCase):
    def test_which_votes_are_merged(self):
        for decision, first, second, is_merged in (
                ('approve-budget', None, None, True), ('approve-budget', 'Budget', None, True),
                ('approve-budget', None, 'Budget', True), ('decision', 'Rapid reviews', 'Rapid reviews', False),
                ('decision', 'Review of the policy', 'Review of the policy', True),
                ('approve-budget', 'This year', 'Next year', False), ('decision', 'Charges', 'charges', True),
                ('decision', None, None, False), ('decision', 'Charges', 'Website', False),
                ('commission-local-review', 'Cases', 'Cases', False), ('Hold a learning review', 'A', 'A', False),
                ('notify-serious-incident', 'Cases', 'Cases', False)):
            with self.subTest(decision=decision, first=first, second=second):
                record = hold()
                record.add('vote', decision=decision, item=first, **SPLIT)
                record.add('vote', decision=decision, item=second, health='yes')
                self.assertEqual(len(decisions(record, 'what')), 1 if is_merged else 2)
                self.assertEqual(outcomes(record)[1] == 'carried', is_merged)

    def test_an_amended_vote_ends_the_referral_until_it_is_retracted(self):
        record = hold()
        first = record.add('vote', decision='approve-budget', **SPLIT)
        second = record.add('vote', decision='approve-budget', health='yes')
        self.assertEqual(tasks(record), [f'signed-off/{second}'])
        record.retract(second, 'Entered by mistake')
        self.assertEqual(tasks(record), [f'refer-decision/{first}'])

    def test_a_sign_off_does_not_cover_a_later_amendment(self):
        record = hold()
        record.add('vote', decision='approve-budget', **AGREED)
        record.add('signed-off', at='2026-12-09', by='lead-safeguarding-partners')
        again = record.add('vote', at='2026-12-11', decision='approve-budget', **AGREED)
        self.assertEqual(tasks(record), [f'signed-off/{again}'])

    def test_a_missing_vote_keeps_the_record_open(self):
        for reply in True, False:
            record = hold()
            motion = {'decision': 'Adopt the protocol', 'item': 'Protocol'}
            vote = record.add('vote', **motion, local_authority='yes', health='yes')
            self.assertEqual(([task.split('/')[0] for task in tasks(record)], record.evaluate().status),
                             (['missing-vote'], 'open'))
            self.assertNotIn('Any other decision', read(record))
            if reply:
                record.add('vote', **motion, police='yes')
            else:
                record.correct(vote, 'From the notes', police='yes')
            self.assertEqual((tasks(record), record.evaluate().status), ([], 'closed'))

    def test_replies_by_email(self):
        alone = AREA.create('meeting')
        for day, voter in enumerate(AGREED, 1):
            alone.add('vote', at=f'2026-12-0{day}', decision='decision', item='Website', **{voter: 'yes'})
        self.assertEqual((decisions(alone, 'what', 'taken'), tasks(alone)), ([('Website', True)], []))
        inquorate = hold(TWO)
        inquorate.add('vote', decision='decision', item='Website', **{**AGREED, 'police': 'absent'})
        inquorate.add('vote', at='2026-12-10', decision='decision', item='Website', police='yes')
        self.assertEqual((outcomes(inquorate)[-1], tasks(inquorate)), ('carried', []))

    def test_only_the_partner_who_did_not_count_can_make_up_for_the_quorum(self):
        record = hold(TWO)
        record.add('attended', person='D', agency='police', authority=False)
        record.add('vote', decision='approve-budget', **AGREED)
        for voter, outcome in ('health', 'undetermined'), ('police', 'carried'):
            record.add('vote', at='2026-12-10', decision='approve-budget', **{voter: 'yes'})
            self.assertEqual(outcomes(record)[-1], outcome)

    def test_an_absent_partner_can_reply_on_the_same_day(self):
        record = hold(TWO)
        record.add('vote', decision='approve-budget', local_authority='yes', health='yes')
        record.add('vote', decision='approve-budget', time='16:00', police='yes')
        self.assertEqual(outcomes(record)[-1], 'carried')

    def test_the_minutes_put_an_amendment_between_its_votes(self):
        record = hold()
        record.add('vote', decision='approve-budget', item='Budget', **SPLIT)
        record.add('discussion', what='The conference was removed', item='Budget')
        record.add('vote', decision='approve-budget', item='Budget', health='yes')
        self.assertRegex(read(record), 'first vote.*The conference was removed.*final vote')

    def test_a_first_vote_with_a_later_date_still_needs_the_quorum(self):
        record = hold(TWO)
        record.add('vote', at='2026-12-10', decision='approve-budget', **AGREED)
        self.assertEqual(outcomes(record), ['undetermined'])


class Referrals(unittest.TestCase):
    def referred(self, *records):
        plan = AREA.create('meeting', 'L9')
        plan.add('planned', at=DAY, body='lead-partners-group', date='2027-01-14')
        year = AREA.year([*records, plan], group='lead-partners-group')
        return year.answer['agenda']['items']['decisions_referred']

    def split(self, **fields):
        record = hold()
        record.add('vote', **fields, **SPLIT)
        return record

    def test_only_a_decision_of_the_receiving_group_ends_it(self):
        record = self.split(decision='approve-budget')
        record.add('step-done', step=tasks(record)[0])
        budget = {'decision': 'approve-budget', **AGREED}
        for people, body, day, type, fields, ends in (
                (THREE, 'lead-partners-group', '2026-12-15', 'vote', budget, True),
                (THREE, 'lead-partners-group', '2026-12-15', 'decision', {'what': 'Add 3%', 'item': 'Budget'}, True),
                (THREE, 'lead-partners-group', '2026-12-15', 'decision', {'what': 'Defer the budget'}, False),
                (THREE, 'lead-partners-group', '2026-12-15', 'decision', {'what': 'Approve the budget'}, True),
                (THREE, 'lead-partners-group', '2026-12-15', 'decision', {'what': 'Bring the budget back'}, False),
                (THREE, 'lead-partners-group', '2026-12-15', 'decision', {'what': 'Agree a training budget'}, False),
                (THREE, 'executive', '2026-12-15', 'vote', budget, False),
                (THREE, 'lead-partners-group', '2026-12-15', 'decision', {'what': 'Renew the website'}, False),
                (THREE, 'lead-partners-group', '2026-12-15', 'discussion', {'what': 'The budget'}, False),
                (THREE, 'lead-partners-group', '2026-12-01', 'vote', budget, False),
                (TWO, 'lead-partners-group', '2026-12-15', 'decision', {'what': 'Agree the budget'}, False),
                (THREE, 'quality-assurance', '2026-12-15', 'vote', budget, False)):
            with self.subTest(body=body, day=day, fields=fields):
                later = hold(people, body, 'L1', day)
                later.add(type, **fields)
                self.assertEqual(self.referred(record, later), [] if ends else ['M1'])

    def test_it_is_not_lost_if_the_receiving_group_has_no_records(self):
        record = self.split(decision='approve-budget')
        record.add('step-done', step=tasks(record)[0])
        self.assertIn(('Referred for decision', 'M1'), cells(AREA.year([record]).table('agenda'), 'part', 'ref'))
        self.assertIn('Referred to The lead safeguarding partners', read(record))

    def test_business_about_another_child_or_year_does_not_end_it(self):
        for decision, item, other in (('commission-local-review', 'Child A', 'Child B'),
                                      ('commission-local-review', 'Child A', None),
                                      ('approve-budget', 'Budget 2027-28', 'Revised budget 2026-27')):
            later = hold(THREE, 'lead-partners-group', 'L1', '2026-12-15')
            later.add('vote', decision=decision, item=other, **AGREED)
            later.add('decision', what='Agreed to publish the local review of Child B and a summary')
            self.assertEqual(self.referred(self.split(decision=decision, item=item), later), ['M1'])

    def test_a_budget_vote_ends_it_unless_the_item_is_another_budget(self):
        for items, other, n_left in ((['Budget 2026-27'], 'Referral from the executive', 0),
                                     (['4. Budget'], '7. Budget', 0),
                                     (['Finance'], 'Budget 2026-27', 0),
                                     (['Finance'], 'Training budget', 1),
                                     (['Budget 2026-27'], 'Finance 27/28', 1),
                                     (['Budget 2026-27', 'Budget 2027-28'], 'Referrals', 2),
                                     (['Budget 2026-27', 'Budget 2027-28'], 'Finance 2027/28', 1)):
            record, later = hold(), hold(THREE, 'lead-partners-group', 'L1', '2026-12-15')
            for item in items:
                record.add('vote', decision='approve-budget', item=item, **SPLIT)
            later.add('vote', decision='approve-budget', item=other, **AGREED)
            self.assertEqual(self.referred(record, later), ['M1'] * n_left, (items, other))

    def test_the_same_motion_ends_it_only_for_the_same_child(self):
        for decision in 'commission-local-review', 'Hold a learning review', 'Publish the report':
            for item, left in ('Child A', []), ('Child B', ['M1']), ('Referrals', ['M1']), (None, ['M1']):
                later = hold(THREE, 'lead-partners-group', 'L1', '2026-12-15')
                later.add('vote', decision=decision, item=item, **AGREED)
                self.assertEqual(self.referred(self.split(decision=decision, item='Child A'), later), left,
                                 (decision, item))

    def test_an_unticked_step_leaves_the_agenda_once_the_matter_is_settled(self):
        record = self.split(decision='decision', item='Website')
        self.assertIn(('M1',), cells(AREA.year([record]).table('agenda'), 'ref'))
        for body in 'executive', 'lead-partners-group':
            later = hold(THREE, body, 'L1', '2026-12-15')
            later.add('vote', decision='decision', item='Website', **AGREED)
            agenda = AREA.year([record, later], group='executive').table('agenda')
            self.assertEqual((('M1',) in cells(agenda, 'ref'), self.referred(record, later)), (False, []))

    def test_each_subject_waits_for_its_own_decision(self):
        for decision, items in ('decision', ['Charges', 'Website']), ('commission-local-review', [None, None]):
            record, later = hold(), hold(THREE, 'lead-partners-group', 'L1', '2026-12-15')
            for item in items:
                record.add('vote', decision=decision, item=item, **SPLIT)
            for n_left, item in zip((1, 0), items):
                later.add('vote', decision=decision, item=item, **AGREED)
                self.assertEqual(self.referred(record, later), ['M1'] * n_left)


class Agendas(unittest.TestCase):
    def test_a_group_can_be_chosen_by_its_id(self):
        record = hold(THREE, 'practice-improvement')
        record.add('action-agreed', action='A1', what='Draft the briefing', owner='health', due='2026-12-20')
        agenda = AREA.year([record, hold(id='M2')], group='practice-improvement').table('agenda')
        self.assertEqual(cells(agenda, 'part'), [('Action due',)])

    def test_an_opened_meeting_lacks_only_its_attendance(self):
        record = hold({})
        record.add('decision', what='Adopt the plan')
        plan = AREA.create('meeting', 'M2')
        plan.add('planned', at=DAY, body='executive', date='2027-01-14')
        items = AREA.year([record, plan], group='executive').answer['agenda']['items']
        self.assertEqual((items['steps_due_by_then'], items.get('meetings_missed', [])), (['M1'], []))


class Deputies(unittest.TestCase):
    def send(self, area=AREA, body='executive', **fields):
        record = hold(TWO, body, area=area)
        record.add('attended', person='D', agency='police', as_='substitute', **fields)
        return record

    def test_who_counts(self):
        deputies = {}, {'authority': True}, {'nominated': True}, {'nominated': True, 'authority': False}
        for needs, expected in ((None, ['undetermined', 'yes', 'yes', 'no']),
                                ('[equivalent-authority]', ['undetermined', 'yes', 'undetermined', 'no']),
                                ('[designated-deputy]', ['no', 'no', 'yes', 'no']),
                                ('[]', ['yes', 'yes', 'yes', 'no'])):
            area = adopt(f'{{substitutes: {{needs: {needs}}}}}' if needs else '{}')
            self.assertEqual([quorate(self.send(area, **fields)) for fields in deputies], expected, needs)

    def test_a_group_needs_no_listed_members(self):
        self.assertEqual(quorate(self.send(body='neglect subgroup', authority=True)), 'yes')

    def test_unknown_authority_is_asked_about_once_and_only_if_it_matters(self):
        record = self.send()
        record.add('vote', decision='decision', **AGREED)
        record.add('decision', what='Renew the contract')
        self.assertEqual([question.fact for question in record.evaluate().summary.questions], ['authority'])
        self.assertEqual((tasks(record), decisions(record, 'taken')), (['check-authority'], [(False,), (False,)]))
        record.add('attended', person='C', agency='police')
        self.assertEqual((quorate(record), tasks(record)), ('yes', []))

    def test_ticking_that_question_does_not_deal_with_a_missed_quorum(self):
        record = self.send()
        deputy = record.events[-1].id
        record.add('vote', decision='decision', **AGREED)
        record.add('step-done', step='check-authority')
        self.assertEqual((tasks(record), decisions(record, 'taken')), (['check-authority'], [(False,)]))
        record.correct(deputy, 'Checked', authority=False)
        self.assertEqual((quorate(record), tasks(record)), ('no', ['quorum']))
        self.assertNotIn('no effect', ' '.join(record.evaluate().summary.notices))

    def test_the_partnerships_record_names_a_deputy(self):
        for named, answer in ('2026-04-01', 'yes'), ('2026-12-09', 'undetermined'):
            partnership, record = AREA.create('partnership'), self.send()
            partnership.add('substitute-named', at=named, post='police-delegate', person='D')
            self.assertEqual(cells(AREA.year([record, partnership]).table('meetings'), 'quorate'),
                             [('yes' if answer == 'yes' else 'not known',)])
            record.update_from(partnership)
            self.assertEqual((quorate(record), len(record.update_from(partnership).rows)), (answer, 0))


class ChairsRuling(unittest.TestCase):
    def test_the_minutes_prompt_for_it_and_then_record_it(self):
        short, left = hold(TWO, 'quality-assurance'), hold(THREE, 'quality-assurance')
        left.add('left', by='C', time='10:30')
        for record in short, left:
            record.add('decision', what='Audit ten cases', time='11:00')
            self.assertEqual(tasks(record), ['quorum'])
            self.assertIn('State whether the chair allowed', read(record))
            record.add('step-done', step='quorum')
            self.assertEqual((tasks(record), decisions(record, 'taken')), ([], [(True,)]))
            self.assertIn('The chair ruled that the meeting could go ahead', read(record))


class Resignations(unittest.TestCase):
    def test_the_successor_stays_in_either_order(self):
        for start, end in ('appointed', 'stood-down'), ('delegated', 'delegation-ended'), (
                'substitute-named', 'delegation-ended'):
            for order in itertools.permutations([(start, {'person': 'New'}), (end, {})]):
                record = AREA.create('partnership')
                record.add(start, at='2026-04-01', post='police-delegate', person='Old')
                for type, fields in order:
                    record.add(type, at='2026-11-02', post='police-delegate', **fields)
                self.assertEqual(cells(record.evaluate().find_table('posts').rows, 'person', 'until'),
                                 [('Old', datetime.date(2026, 11, 1)), ('New', None)])


if __name__ == '__main__':
    unittest.main()
