# SPDX-License-Identifier: LGPL-2.1-or-later
"""A decision or vote without a quorum waits until it is confirmed, and then every view agrees."""
import datetime
import json
import unittest

import safeguard
from sittings import AGREED, AREA, THREE, TWO, adopt, decisions, hold, outcomes, read, tasks

WORDS = 'Adopt the neglect plan'
LATER = '2026-12-15'
PRESENT = {'local_authority': 'yes', 'health': 'yes'}
# The same matter, entered in each of the ways that a clerk might.
ENTRIES = [('decision', {'what': WORDS}), ('vote', {'decision': WORDS, **PRESENT, 'police': 'absent'}),
           ('vote', {'decision': WORDS, **PRESENT})]


def without_quorum(type, fields, **meeting):
    record = hold(TWO, **meeting)
    record.add(type, id='d', item='4', **fields)
    return record


def confirming(people=THREE, **fields):
    record = hold(people, id='M2', day=LATER)
    record.add('decision-confirmed', meeting='M1', **fields)
    return record


def listed(*records):
    return [row['checklist_id'] for row in AREA.list_due(list(records))]


def agenda(*records):
    coming = AREA.create('meeting', 'M9')
    coming.add('planned', at=LATER, body='executive', date='2027-01-19')
    rows = safeguard.Year([*records, coming], on='2026-12-18').table('agenda')
    return [row['item'] for row in rows if row['ref'] == 'M1']


class Ticks(unittest.TestCase):
    def test_a_tick_for_the_quorum_opens_the_task_to_confirm(self):
        instructions = set()
        for entry in ENTRIES:
            record = without_quorum(*entry)
            self.assertEqual(tasks(record), ['quorum'])
            record.add('step-done', at='2026-12-09', step='quorum')
            self.assertEqual(tasks(record), ['confirm-decision/d'])
            self.assertEqual(decisions(record, 'taken', 'to_confirm', 'confirmed'), [(False, True, None)])
            self.assertEqual(agenda(record), [WORDS])
            instructions |= {item.to_do_label for item in record.evaluate().checklist if item.state == 'due'}
        self.assertEqual(len(instructions), 1)

    def test_the_partnerships_own_quorum_replaces_a_suggested_one(self):
        record = without_quorum(*ENTRIES[0])
        tick = record.add('step-done', step='own-quorum-met')
        self.assertEqual((tasks(record), agenda(record)), ([], []))
        self.assertEqual(decisions(record, 'outcome', 'taken', 'confirmed'), [('Agreed', True, None)])
        self.assertIn('own quorum was met', read(record))
        record.retract(tick, 'It was not')
        self.assertEqual(tasks(record), ['quorum'])

    def test_it_does_not_give_an_absent_partners_vote(self):
        record = without_quorum(*ENTRIES[1])
        record.add('step-done', step='own-quorum-met')
        self.assertEqual((tasks(record), outcomes(record)), (['confirm-decision/d'], ['undetermined']))

    def test_it_does_not_overrule_a_quorum_in_the_rules(self):
        record = without_quorum(*ENTRIES[0], area=adopt('{bodies: {executive: {quorum: all three partners}}}'))
        record.add('step-done', step='own-quorum-met')
        self.assertEqual((tasks(record), decisions(record, 'to_confirm')), (['quorum'], [(True,)]))

    def test_a_stored_copy_of_the_tick_still_confirms(self):
        record = without_quorum(*ENTRIES[0])
        record.update_from(confirming())
        stored = json.loads(record.to_json())
        stored['events'] = [event for event in stored['events'] if event.get('step') != 'confirm-decision/d']
        self.assertEqual(stored['events'][-1]['step'], 'quorum')
        record = AREA.load(json.dumps(stored))
        self.assertEqual((tasks(record), decisions(record, 'outcome')), ([], [('Confirmed',)]))
        record.add('decision', id='forgotten', what='Buy a website')
        self.assertEqual(tasks(record), ['confirm-decision/forgotten'])


class Confirmation(unittest.TestCase):
    def test_the_minutes_the_list_and_the_agenda_agree(self):
        for entry in ENTRIES:
            for is_ticked in False, True:
                with self.subTest(entry=entry, is_ticked=is_ticked):
                    first, second = without_quorum(*entry), confirming(what=WORDS, held_on='2026-12-08')
                    if is_ticked:
                        first.add('step-done', at='2026-12-09', step='quorum')
                    self.assertEqual((len(listed(first)), agenda(first)), (1, [WORDS]))
                    self.assertRegex(read(first), '(?i)confirm.* at a quorate meeting')
                    self.assertEqual((listed(first, second), agenda(first, second)), ([], []))
                    self.assertRegex(read(second), f'held on .*8 December 2026.* confirmed: {WORDS}')
                    first.update_from(second)
                    self.assertEqual(tasks(first), [])
                    self.assertEqual(decisions(first, 'outcome', 'taken', 'confirmed'),
                                     [('Confirmed', True, datetime.date(2026, 12, 15))])
                    self.assertEqual(outcomes(first), ['carried'] * (entry[0] == 'vote'))
                    self.assertRegex(read(first), 'confirmed later, on .*15 Dec')
                    self.assertNotRegex(read(first), 'not confirmed|at a quorate meeting|Refer')

    def test_a_meeting_without_a_quorum_confirms_nothing(self):
        for entry in ENTRIES:
            self.assertEqual(agenda(without_quorum(*entry), confirming(TWO)), [WORDS])

    def test_a_confirmed_budget_needs_its_sign_off(self):
        record = without_quorum('vote', {'decision': 'approve-budget', **PRESENT})
        record.update_from(confirming())
        self.assertEqual(tasks(record), ['signed-off/d'])

    def test_a_later_vote_can_reject_it(self):
        for entry in ENTRIES:
            first, second = without_quorum(*entry), hold(id='M2', day=LATER)
            second.add('vote', decision=WORDS, **dict.fromkeys(AGREED, 'no'))
            first.update_from(second)
            self.assertEqual((tasks(first), decisions(first, 'outcome')), ([], [('Rejected',)]))
            self.assertIn('rejected later', read(first))


class Absence(unittest.TestCase):
    def test_dissent_is_still_referred(self):
        for health in 'no', 'abstain':
            for police in {'police': 'absent'}, {}:
                record = without_quorum('vote', {'decision': WORDS, **PRESENT, 'health': health, **police})
                record.update_from(confirming())
                self.assertEqual((outcomes(record), tasks(record)), (['referred'], ['refer-decision/d']))

    def test_a_vote_with_an_abstention_does_not_wait_for_a_majority(self):
        area = adopt('''{votes: {plan: {name: The plan, voters: partners, rows: [
            {id: most, when: {"yes": {at-least: {count: 2, of: [partners]}}}, then: carried},
            {id: split, when: otherwise, then: referred, to: lead-safeguarding-partners}]}}}''')
        record = without_quorum('vote', {'decision': 'plan', **PRESENT, 'health': 'abstain', 'police': 'absent'},
                                area=area)
        self.assertEqual((outcomes(record), tasks(record)), (['referred'], ['refer-decision/d']))

    def test_a_vote_on_notifying_never_waits(self):
        record = hold({'B': 'health', 'C': 'police'})
        record.add('vote', id='d', decision='notify-serious-incident', **{**AGREED, 'local_authority': 'absent'})
        self.assertEqual(outcomes(record), ['referred'])
        self.assertIn('ask-council/d', tasks(record))

    def test_an_attenders_blank_is_unknown(self):
        for police in {'police': 'absent'}, {}:
            record = without_quorum('vote', {'decision': WORDS, 'local_authority': 'yes', **police})
            record.update_from(confirming())
            self.assertEqual(decisions(record, 'outcome', 'to_confirm'), [('Not known', False)])
            self.assertIn('missing-vote/d', tasks(record))
            record.correct('d', 'Checked', health='yes')
            self.assertEqual(decisions(record, 'to_confirm'), [(True,)])

    def test_a_late_arrivals_blank_is_unknown_in_the_next_vote(self):
        record = hold()
        record.add('arrived', by='C', time='11:00')
        for id, time in ('first', '10:30'), ('second', '11:30'):
            record.add('vote', id=id, decision=WORDS, item='4', time=time, **PRESENT)
        self.assertEqual(tasks(record), ['missing-vote/second'])

    def test_the_absent_partner_can_reply(self):
        for entry in ENTRIES[1:]:
            for ballot, outcome in ('yes', 'carried'), ('no', 'referred'):
                record = without_quorum(*entry)
                record.add('vote', at=LATER, decision=WORDS, item='4', police=ballot)
                self.assertEqual(outcomes(record)[-1], outcome)

    def test_it_is_not_dissent_in_any_group(self):
        for body in 'lead-partners-group', 'quality-assurance':
            record = without_quorum(*ENTRIES[1], body=body)
            record.add('step-done', step='quorum')
            self.assertEqual((tasks(record), decisions(record, 'to_confirm')), (['confirm-decision/d'], [(True,)]))


class OwnWords(unittest.TestCase):
    def test_ordinary_business_has_no_warning_about_notifying(self):
        for words, police, is_warned in ((WORDS, 'yes', False), ('Adopt the neglect strategy', 'no', False),
                                         ('Agree the plan for AB', 'yes', True), ('Leave it there', 'no', True)):
            record = hold()
            record.add('vote', decision=words, **PRESENT, police=police)
            findings = record.evaluate().votes[0].findings
            self.assertEqual('council-decides-notifying' in [one.code for one in findings], is_warned, words)
            self.assertNotIn('Any other decision', ' '.join(one.message for one in findings))


if __name__ == '__main__':
    unittest.main()
