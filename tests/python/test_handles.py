# SPDX-License-Identifier: LGPL-2.1-or-later
"""A subject handle is as safe as a record.

Generated cases go through a handle, a simple file and a record. They may differ only as the manual's table says.
The other tests take their values from the guidance, and use September to November 2026, which have no bank holiday.
"""
import concurrent.futures
import datetime
import gc
import json
import os
import pathlib
import random
import re
import unittest

from gi.repository import GLib
from recording import Safeguard

START = datetime.date(2026, 9, 7)
PLACES = [('rutland', START), ('kent', START), ('leeds', START), ('stockport', datetime.date(2019, 10, 1)),
          ('salford', datetime.date(2022, 10, 3))]
N_CASES = 40
PARTNERS = ['local-authority', 'health', 'police']
ABUSE = 'abuse-or-neglect-known-or-suspected'
HARM = {'child-seriously-harmed': True, ABUSE: True, 'in-area': True}
SIGNS = ['neglect', 'sexual-abuse', 'domestic-abuse', 'forced-marriage', 'overdose', 'non-accidental-injury']
ENQUIRY = ['referral-received', 'referral-decided', 'strategy-discussion', 'section-47-enquiry-started']
MANUAL = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'doc', 'reference', 'subject-handles.md')
DOOR = Safeguard.Door.new(Safeguard.Catalogue())


class Place:
    """An area's rules on one date. An event is its type, the number of days after that date, and perhaps its fields."""

    def __init__(self, name, start):
        self.name, self.start = name, start
        self.area = Safeguard.Area.open(name, now=str(start + datetime.timedelta(400)))
        self.policy = self.area.find_policy(start)

    def date(self, days):
        return str(self.start + datetime.timedelta(days))

    def time(self, days):
        return f'{self.date(days)}T17:00'

    def date_events(self, events):
        return [{'type': type, 'at': self.date(days), **dict(*fields)} for type, days, *fields in events]

    def ask_concern(self, facts, events, days):
        rules = self.policy.thresholds
        return rules.assess_at(Safeguard.Concern(rules, facts=facts, events=self.date_events(events)), self.time(days))

    def ask_incident(self, facts, events, days):
        rules = self.policy.reviews
        return rules.assess_at(Safeguard.Incident(rules, facts=facts, events=self.date_events(events)), self.time(days))

    def ask_dispute(self, events, days):
        rules = self.policy.escalation
        dispute = Safeguard.Dispute(rules, 'd', 'between-partners', ['health', 'police'],
                                    events=self.date_events(events))
        return rules.assess_at(dispute, self.time(days))

    def ask_record(self, kind, events, days):
        record = self.area.create(kind)
        for event in self.date_events(events):
            record.add(event.pop('type'), event)
        return record.evaluate(self.time(days))

    def ask_file(self, verb, file, days, **more):
        return json.loads(DOOR.answer(json.dumps({'safeguard-request': 1, 'verb': verb, 'policy': self.name,
                                                  'model': True,
                                                  'on': self.date(0), 'at': self.time(days), 'input': file, **more})))


LEEDS = Place('leeds', START)


def as_json(result):
    return json.loads(result.to_json())


def open_clocks(clocks):
    return {(clock['id'], clock['due'], clock['state']) for clock in clocks if clock['state'] in ('running', 'overdue')}


def read_clock(result, id):
    return next(((clock.due_text, str(clock.state)) for clock in result.clocks if clock.id == id), None)


def step_dates(result):
    return {str(step.due_day) for step in result.summary.steps}


def count_late(result):
    return [finding.code for finding in result.findings].count('clock-met-late')


def recommends_record(result):
    return [notice for notice in result.summary.notices if notice.endswith('use a record.')]


def walk(rng, types):
    days = [0]
    for _type in types[1:]:
        days.append(days[-1] + rng.choice([0, 1, 1, 6]))
    return list(zip(types, days))


class AgreementTest(unittest.TestCase):
    """Each ask_ method returns the differences that it found, by their names in the manual."""

    def assert_same(self, answers, *path):
        values = []
        for value in answers:
            for key in path:
                value = value[key] if value is not None else None
            values.append(value)
        self.assertEqual(values, values[:1] * len(values), path)

    def compare_dates(self, handle, result):
        """A handle has each of the record's open deadlines, or a notice. Its summary names the overdue ones."""
        ours = {(clock.id, clock.due_text, str(clock.state)) for clock in handle.clocks}
        differences = set()
        suggested = {item.id for item in result.checklist if item.suggested}
        for clock in result.due:
            if clock.due_text is None or clock.checklist_id in suggested:
                continue
            if str(clock.state) in ('running', 'overdue') and (clock.id, clock.due_text, str(clock.state)) not in ours:
                self.assertEqual(len(recommends_record(handle)), 1, clock.id)
                differences.add('Assumed starts' if clock.assumed else 'Later work')
        overdue = {clock.due_text for clock in handle.clocks if clock.is_overdue()}
        self.assertLessEqual(overdue if not handle.summary.is_danger() else set(), step_dates(handle))
        if handle.summary.urgency < result.summary.urgency and not recommends_record(handle):
            self.assertIsNone(result.summary.steps[0].due_day)
            differences.add('Steps with no date')
        return differences

    def ask_facts(self, rng, place):
        facts = dict.fromkeys(rng.sample(SIGNS + ['additional-need', 'disabled', 'child-died', 'immediate-danger'], 2),
                              True)
        answers = [as_json(place.ask_concern(facts, [], 0)), place.ask_file('assess', {'facts': facts}, 0),
                   as_json(place.ask_record('concern', [('facts', 0, facts)], 0).concern)]
        for key in 'danger', 'urgency', 'action', 'tell_family':
            self.assert_same(answers, 'summary', key)
        self.assert_same(answers, 'result', 'level')
        self.assert_same(answers, 'result', 'duty', 'id')
        return set()

    def ask_case(self, rng, place):
        sign = rng.choice(SIGNS)
        events = walk(rng, [sign] + (ENQUIRY + ['became-looked-after'])[:rng.randint(0, 5)])
        facts, days = rng.choice([{}, {sign: False}]), events[-1][1] + rng.choice([0, 3, 30])
        handle = place.ask_concern(facts, events, days)
        result = place.ask_record('concern', [('facts', 0, facts)] * bool(facts) + events, days)
        file = place.ask_file('assess', {'events': {type: place.date(day) for type, day in events}}, days)
        self.assert_same([as_json(place.ask_record('concern', events, days)), file], 'summary', 'urgency')
        self.assertGreaterEqual(handle.summary.is_danger(), result.summary.is_danger())
        if result.summary.action >= Safeguard.Action.REFER_TODAY:
            self.assertGreaterEqual(handle.summary.action, Safeguard.Action.REFER_TODAY)
        if result.summary.tell_family > Safeguard.TellFamily.YES:
            self.assertGreaterEqual(handle.summary.tell_family, result.summary.tell_family)
        is_more_cautious = handle.summary.action > result.summary.action
        return self.compare_dates(handle, result) | ({'Undated facts'} if is_more_cautious else set())

    def ask_incident(self, rng, place):
        facts = {rng.choice(['child-died', 'child-seriously-harmed']): True}
        facts.update({fact: rng.random() < .8 for fact in (ABUSE, 'in-area', 'looked-after') if rng.random() < .8})
        events = walk(rng, [rng.choice(['authority-aware', 'authority-aware', 'referral-received'])]
                      + ['notification-sent', 'rapid-review-sent'][:rng.randint(0, 2)])
        days = events[-1][1] + rng.choice([0, 3, 30])
        handle = place.ask_incident(facts, events, days)
        result = place.ask_record('incident', [('facts', 0, facts)] + events, days)
        answers = [as_json(handle), as_json(result.incident),
                   place.ask_file('incident',
                                  {'facts': facts, 'events': {type: place.date(day) for type, day in events}}, days)]
        for key in 'notifiable', 'to', 'rapid_review_answer':
            self.assert_same(answers, 'result', key)
        for answer, clocks in (handle, handle.clocks), (result.incident, result.due):
            open_ids = {clock.id for clock in clocks if str(clock.state) in ('running', 'overdue')}
            self.assertFalse(answer.rapid_review == Safeguard.Answer.NO and 'rapid-review' in open_ids)
            self.assertFalse(answer.notifiable == Safeguard.Answer.NO and 'notify-panel' in open_ids)
        self.assertLessEqual({clock.id for clock in handle.clocks if clock.is_overdue()},
                             {clock.id for clock in result.due if clock.is_overdue()})
        return self.compare_dates(handle, result)

    def ask_meeting(self, rng, place):
        seats = [{'as': 'member'}] * 3 + [{'as': 'substitute', **more}
                                          for more in ({}, {'authority': True}, {'authority': False})]
        present = [{'person': agency, 'agency': agency, **rng.choice(seats)}
                   for agency in PARTNERS if rng.random() < .9]
        meeting = Safeguard.Meeting(place.policy.governance, 'executive', place.date(0))
        for one in present:
            meeting.add_attendee(one['person'], one['as'], one['agency'], None)
            if 'authority' in one:
                meeting.set_authority(one['person'], one['authority'])
        result = place.ask_record('meeting', [('opened', 0, {'body': 'executive'})]
                                  + [('attended', 0, one) for one in present], 0)
        self.assert_same([as_json(place.policy.governance.assess_meeting(meeting)), as_json(result.meeting),
                          place.ask_file('meeting', {'body': 'executive', 'at': place.date(0), 'present': present}, 0)],
                         'result', 'quorate')
        return set()

    def ask_dispute(self, rng, place):
        events = [('raised', 0, {'by': 'health'})]
        kind = rng.choice([None, None, None, 'Agreed dates', 'Joint escalation'])
        for type in rng.choices(['escalated', 'immediate-risk', 'at-risk'], [5, 1, 1],
                                k=rng.randint(0, 2) * (kind is None)):
            events.append((type, events[-1][1] + rng.randint(1, 6), {'by': 'health'}))
        events += {'Agreed dates': [('redated', 1, {'due': place.date(40), 'reason': 'Both agreed'})],
                   'Joint escalation': [('escalated', 1, {'by': party}) for party in PARTNERS[1:]]}.get(kind, [])
        days = events[-1][1] + rng.choice([0, 20])
        head = {'kind': 'between-partners', 'parties': ['health', 'police']}
        handle = place.ask_dispute(events, days)
        result = place.ask_record('dispute', [('raised', 0, {'by': 'health', **head})] + events[1:], days)
        answers = [as_json(result.dispute),
                   place.ask_file('dispute', {'id': 'd', **head, 'events': place.date_events(events)}, days)]
        answers.append(as_json(handle))
        self.assert_same(answers, 'result', 'stage')
        self.assert_same(answers, 'summary', 'danger')
        self.assertEqual(recommends_record(handle), [])
        self.assertLessEqual(open_clocks(as_json(result)['result']['due']), open_clocks(as_json(handle)['clocks']))
        return set()

    def ask_fund(self, rng, place):
        events = [('received', 1, {'from': partner, 'pence': rng.randint(1, 9) * 100_000}) for partner in PARTNERS]
        events += [('spent', 2, {'heading': 'training', 'pence': rng.randint(1, 90_000)})
                   for _ in range(rng.randint(0, 3))]
        year = f'{place.start.year}-{(place.start.year + 1) % 100}'
        rules = place.policy.funding
        handle = rules.assess_at(Safeguard.Fund(rules, 'f', events=place.date_events(events)), year, place.time(9))
        self.assertEqual(handle.balance,
                         sum(fields['pence'] * (1 if type == 'received' else -1) for type, _day, fields in events))
        self.assert_same([as_json(handle), as_json(place.ask_record('fund', events, 9).fund),
                          place.ask_file('fund-statement', {'entries': place.date_events(events)}, 9, year=year)],
                         'result', 'surplus')
        return set()

    def ask_unlisted_payer(self):
        place, events = Place(*PLACES[-1]), [('received', 1, {'from': 'Probation', 'pence': 5000})]
        with self.assertRaises(GLib.Error) as caught:
            Safeguard.Fund(place.policy.funding, 'f', events=place.date_events(events))
        self.assertEqual(caught.exception.nick, 'unknown-contributor')
        self.assertEqual(place.ask_record('fund', events, 9).fund.balance, 5000)
        return {'Unlisted payers'}

    def ask_two_rounds(self):
        events = [('child-found-or-returned', 0), ('went-missing', 29), ('child-found-or-returned', 30)]
        handle, result = LEEDS.ask_concern({}, events, 31), LEEDS.ask_record('concern', events, 31)
        self.assertEqual([sum(clock.id == 'return-home-interview' for clock in clocks)
                          for clocks in (handle.clocks, result.due)], [1, 2])
        self.assertEqual(len(recommends_record(handle)), 1)
        return {'Two open rounds'}

    def ask_hospital_visit(self):
        injury, visit = [('non-mobile-baby-with-bruise', 0)], [('seen-at-hospital', 0)]
        handles, results = ([[step.act for step in ask(events, 1).summary.steps] for events in (injury, injury + visit)]
                            for ask in (lambda *given: LEEDS.ask_concern({}, *given),
                                        lambda *given: LEEDS.ask_record('concern', *given)))
        self.assertEqual(*handles)
        self.assertNotEqual(*results)
        return {'Hospital visits'}

    def test_they_differ_only_as_the_manual_says(self):
        places = [Place(*place) for place in PLACES]
        found = self.ask_unlisted_payer() | self.ask_two_rounds() | self.ask_hospital_visit()
        for ask in self.ask_facts, self.ask_case, self.ask_incident, self.ask_meeting, self.ask_dispute, self.ask_fund:
            for number in range(N_CASES):
                with self.subTest(ask.__name__, number=number):
                    found |= ask(random.Random(f'{ask.__name__} {number}'), places[number % len(places)])
        table = MANUAL.read_text('utf-8').partition('## Where a handle differs')[2].partition('\n## ')[0]
        self.assertEqual(found, set(re.findall(r'^\| (\w[\w ]*) \|', table, re.M)[1:]))


class ConcernTest(unittest.TestCase):
    def test_a_no_on_a_form_does_not_withdraw_an_event_of_harm(self):
        result = LEEDS.ask_concern({'additional-need': True, 'sexual-abuse': False}, [('sexual-abuse', 0)], 0)
        self.assertGreaterEqual(result.summary.action, Safeguard.Action.REFER_TODAY)

    def test_nor_does_it_withdraw_an_overdose_under_another_name(self):
        for name in 'overdose', 'overdosed', 'took-an-overdose', 'swallowed-something-harmful', 'poisoning':
            result = LEEDS.ask_concern({'additional-need': True, 'overdose': False}, [(name, 0)], 0)
            self.assertTrue(result.summary.is_danger(), name)

    def test_nor_does_it_withdraw_an_event_whose_date_is_still_to_come(self):
        result = LEEDS.ask_concern({'additional-need': True, 'overdose': False}, [('overdose', 1)], 0)
        self.assertTrue(result.summary.is_danger())

    def test_an_allegation_is_due_with_the_designated_officer_in_one_working_day(self):
        events = [('allegation-known', 0)]
        result = LEEDS.ask_concern({'additional-need': True}, events, 3)
        self.assertEqual(read_clock(result, 'lado-informed'), ('2026-09-08', 'overdue'))
        self.assertIn('2026-09-08', step_dates(result))
        result = LEEDS.ask_concern({'additional-need': True}, events + [('designated-officer-informed', 1)], 3)
        self.assertEqual([clock.id for clock in result.clocks if clock.is_overdue()], [])

    def test_nor_does_it_after_a_referral_is_decided(self):
        facts = {'additional-need': True, 'neglect': False, 'significant-harm': False, 'immediate-danger': False}
        result = LEEDS.ask_concern(facts, [('neglect', 0), ('referral-received', 1), ('referral-decided', 1)], 2)
        self.assertEqual(result.duty.id, 'possible-harm')

    def test_a_second_referral_keeps_the_breach_of_a_late_first_decision(self):
        result = LEEDS.ask_concern({'neglect': True},
                                   [('referral-received', 1), ('referral-decided', 4), ('referral-received', 10)], 14)
        self.assertEqual(read_clock(result, 'referral-decision'), ('2026-09-18', 'overdue'))
        self.assertIn('clock-met-late', [finding.code for finding in result.findings])

    def test_a_deadline_is_still_missed_once_the_work_is_done(self):
        second_referral = [('referral-received', 0), ('referral-decided', 1), ('referral-received', 10)]
        for events, done, due in ((second_referral, 'referral-decided', 11),
                                  ([('strategy-discussion', 0)], 'initial-conference-held', 21)):
            for day, n_breaches in (due, 0), (due + 7, 1):
                result = LEEDS.ask_concern({'neglect': True}, events + [(done, day)], 30)
                self.assertEqual(count_late(result), n_breaches, (done, day))

    def test_a_decision_that_is_due_today_leads(self):
        late_first = [('referral-received', 0), ('referral-decided', 4)]
        for earlier in [], late_first:
            result = LEEDS.ask_concern({'additional-need': True}, earlier + [('referral-received', 10)], 11)
            self.assertEqual(read_clock(result, 'referral-decision'), ('2026-09-18', 'running'))
            self.assertEqual((str(result.summary.steps[0].due_day), result.summary.urgency), ('2026-09-18', 'today'))
            self.assertEqual(count_late(result), 1 if earlier else 0)

    def test_early_help_is_not_the_advice_during_an_enquiry(self):
        summary = LEEDS.ask_concern({'additional-need': True}, [(type, 0) for type in ENQUIRY], 1).summary
        self.assertGreater(summary.action, Safeguard.Action.EARLY_HELP)
        self.assertEqual(summary.urgency, 'today')

    def test_an_unexpected_death_needs_a_response_now(self):
        self.assertEqual(LEEDS.policy.thresholds.assess_facts(['child-died'], None).summary.urgency, 'now')

    def test_a_fact_that_is_also_an_event_starts_its_work(self):
        result = LEEDS.policy.thresholds.assess_facts(['additional-need', 'child-back'], None)
        self.assertGreaterEqual(result.summary.urgency, Safeguard.Urgency.BY)

    def test_a_conference_is_due_15_working_days_after_the_strategy_discussion(self):
        events = [(type, 0) for type in ENQUIRY]
        for days, state in (3, 'running'), (30, 'overdue'):
            result = LEEDS.ask_concern({'neglect': True}, events, days)
            self.assertEqual(read_clock(result, 'initial-conference'), ('2026-09-28', state))
            self.assertIn('2026-09-28', step_dates(result))

    def test_a_second_referral_needs_its_own_decision_in_1_working_day(self):
        events = [('referral-received', 0), ('referral-decided', 0), ('assessment-completed', 9),
                  ('referral-received', 28)]
        result = LEEDS.ask_concern({'neglect': True}, events, 35)
        self.assertEqual(read_clock(result, 'referral-decision'), ('2026-10-06', 'overdue'))
        self.assertIn('2026-10-06', step_dates(result))

    def test_overdue_work_waits_in_a_notice_while_a_child_is_in_danger(self):
        result = LEEDS.ask_concern({'immediate-danger': True}, [(type, 0) for type in ENQUIRY], 30)
        self.assertTrue(result.summary.is_danger())
        self.assertNotIn('2026-09-28', step_dates(result))
        self.assertTrue(any('28 Sep 2026' in notice for notice in result.summary.notices))

    def test_a_decision_that_was_made_is_not_asked_for_again(self):
        result = LEEDS.ask_concern({'neglect': True}, [(type, 0) for type in ENQUIRY], 3)
        self.assertEqual(read_clock(result, 'referral-decision'), ('2026-09-08', 'met'))
        self.assertNotIn('2026-09-08', step_dates(result))

    def test_a_later_step_does_not_erase_a_missed_deadline(self):
        result = LEEDS.ask_concern({'neglect': True}, [('referral-received', 0), ('strategy-discussion', 9)], 10)
        self.assertIn('breach', [finding.severity for finding in result.findings])

    def test_no_time_gives_dates_but_no_states(self):
        rules = LEEDS.policy.thresholds
        result = rules.assess(Safeguard.Concern(rules, present=['neglect'],
                                                events=LEEDS.date_events((type, 0) for type in ENQUIRY)))
        self.assertEqual(read_clock(result, 'initial-conference'), ('2026-09-28', 'not-asked'))

    def test_one_notice_names_the_dates_for_a_child_in_care(self):
        events = [('became-looked-after', 0)]
        notices = recommends_record(LEEDS.ask_concern({}, events, 1))
        self.assertEqual(len(notices), 1)
        due = LEEDS.ask_record('concern', events, 1).due
        self.assertIn(next(clock.name for clock in due if clock.id == 'looked-after-first-review'), notices[0])

    def test_facts_alone_have_no_notice(self):
        self.assertEqual(recommends_record(LEEDS.ask_concern({'child-died': True}, [], 0)), [])

    def test_a_fact_about_a_death_asks_whether_the_child_died(self):
        for fact in 'death-sudden-unexplained', 'death-in-custody', 'unattended-stillbirth':
            handle = LEEDS.ask_concern({fact: True}, [], 0).summary
            record = LEEDS.ask_record('concern', [('facts', 0, {fact: True})], 0).summary
            self.assertEqual((handle.headline, handle.urgency), (record.headline, record.urgency))

    def test_input_that_is_too_large_to_check_has_a_notice(self):
        rules = LEEDS.policy.thresholds
        concern, event = Safeguard.Concern(rules), Safeguard.Event.new('referral-received', LEEDS.date(0))
        for _ in range(10_001):
            concern.append(event)
        self.assertEqual(len(recommends_record(rules.assess(concern))), 1)


class ReadingTest(unittest.TestCase):
    """A dispute's or a review's handle reads events as a record does."""
    RAISED = 'raised', 0, {'by': 'health'}
    ASKED = [('authority-aware', 0), ('notification-sent', 0)]

    def follow(self, events, days):
        rules = LEEDS.policy.reviews
        review = Safeguard.Review(rules, 'r', None, events=LEEDS.date_events(self.ASKED + events))
        return rules.follow_at(review, LEEDS.time(days))

    def agree(self, day, due, **more):
        return 'redated', day, {'due': LEEDS.date(due), 'reason': 'Both agreed', **more}

    def test_an_escalation_by_both_sides_on_one_day_is_one_stage(self):
        once, twice = ([self.RAISED] + [('escalated', day, {'by': 'health'}) for day in days] for days in ([1], [1, 2]))
        stages = [LEEDS.ask_dispute(events, 3).stage for events in (once, twice)]
        self.assertNotEqual(*stages)
        for day, by, stage in (1, 'police', stages[0]), (2, 'police', stages[1]), (1, 'health', stages[1]):
            self.assertEqual(LEEDS.ask_dispute(once + [('escalated', day, {'by': by})], 3).stage, stage, (day, by))

    def test_an_agreed_date_is_the_due_date(self):
        for day, state, urgency in (30, 'running', 'by'), (45, 'overdue', 'today'):
            result = LEEDS.ask_dispute([self.RAISED, self.agree(1, 39)], day)
            self.assertEqual({clock[1:] for clock in open_clocks(as_json(result)['clocks'])}, {('2026-10-16', state)})
            self.assertIn('2026-10-16', step_dates(result))
            self.assertEqual(result.summary.urgency, urgency)
            self.assertNotIn('Leeds', result.summary.rule)

    def test_a_later_risk_to_a_child_cancels_an_agreed_date(self):
        result = LEEDS.ask_dispute([self.RAISED, self.agree(1, 39), ('at-risk', 2)], 3)
        self.assertNotIn('2026-10-16', [clock.due_text for clock in result.clocks])
        self.assertEqual(sum('no effect' in notice for notice in result.summary.notices), 1)

    def test_no_agreement_moves_the_15_working_days_for_a_rapid_review(self):
        result = self.follow([self.agree(1, 39, step='rapid-review-sent')], 2)
        self.assertEqual(read_clock(result, 'rapid-review'), ('2026-09-28', 'running'))
        self.assertEqual(sum('16 Oct 2026' in notice for notice in result.summary.notices), 1)

    def test_agencies_are_divided_at_commas_unless_they_are_one_name(self):
        for agencies, n_missing in (('police, school', 1), ('police,school', 1), ('police; school; health', 2),
                                    (['police', 'Leeds City Council, Housing'], 1)):
            events = [('information-requested', 0, {'agencies': agencies}),
                      ('information-received', 2, {'by': 'police'})]
            handle = self.follow(events, 9)
            self.assertEqual(len(handle.dup_returns_missing()), n_missing, agencies)
            file = LEEDS.ask_file('review', {'id': 'r', 'events': LEEDS.date_events(self.ASKED + events)}, 9)
            self.assertEqual(*(answer['result']['returns_missing'] for answer in (file, as_json(handle))), agencies)

    def test_agencies_are_divided_in_a_files_first_event(self):
        missing = []
        for agencies in 'police, school', ['police', 'school']:
            events = [('information-requested', 0, {'agencies': agencies}), ('notification-sent', 0),
                      ('information-received', 2, {'by': 'police'})]
            file = LEEDS.ask_file('review', {'id': 'r', 'events': LEEDS.date_events(events)}, 9)
            missing.append(file['result']['returns_missing'])
        self.assertEqual((missing[0], len(missing[0])), (missing[1], 1))


class IncidentTest(unittest.TestCase):
    NOTIFIED = [('authority-aware', 0), ('notification-sent', 1)]

    def test_an_unanswered_fact_does_not_remove_a_notified_rapid_review(self):
        facts = {'child-seriously-harmed': True, ABUSE: True}
        result = LEEDS.ask_incident(facts, self.NOTIFIED, 40)
        self.assertEqual(read_clock(result, 'rapid-review'), ('2026-09-29', 'overdue'))
        self.assertIn('2026-09-29', step_dates(result))
        record = LEEDS.ask_record('incident', [('facts', 0, facts)] + self.NOTIFIED, 40)
        self.assertEqual(read_clock(record.incident, 'rapid-review'), ('2026-09-29', 'overdue'))

    def test_an_answer_is_not_no_while_its_clock_is_open(self):
        facts = {**HARM, ABUSE: False, 'child-died': False, 'looked-after': False}
        met = [('authority-aware', 0), ('criteria-met', 0)]
        for events, name, expected in ((self.NOTIFIED[:1], 'rapid_review', 'no'),
                                       (self.NOTIFIED, 'rapid_review', 'undetermined'),
                                       (self.NOTIFIED + [('criteria-not-met', 5)], 'rapid_review', 'no'),
                                       (self.NOTIFIED + [('rapid-review-sent', 14)], 'rapid_review', 'no'),
                                       (self.NOTIFIED[:1], 'notifiable', 'no'),
                                       (met, 'notifiable', 'undetermined'),
                                       (met + self.NOTIFIED[1:], 'notifiable', 'no')):
            record = LEEDS.ask_record('incident', [('facts', 0, facts)] + events, 40)
            for result in LEEDS.ask_incident(facts, events, 40), record.incident:
                self.assertEqual(str(getattr(result, name)), expected, (events, name))
            self.assertNotIn('find-out', [item.id for item in record.checklist if item.state in ('due', 'advice')])

    def test_a_referral_starts_the_5_working_days_to_notify(self):
        for days, state in (2, 'running'), (14, 'overdue'):
            result = LEEDS.ask_incident(HARM, [('referral-received', 0)], days)
            self.assertEqual(read_clock(result, 'notify-panel'), ('2026-09-14', state))
            self.assertEqual([str(step.due_day) for step in result.summary.steps if step.due_day][0], '2026-09-14')

    def test_a_notification_that_was_sent_is_not_asked_for(self):
        facts = {'child-died': True, 'looked-after': True, 'death-expected': True, ABUSE: False}
        unsent, sent = (LEEDS.ask_incident(facts, events, 20) for events in (self.NOTIFIED[:1], self.NOTIFIED))
        self.assertEqual(read_clock(unsent, 'notify-looked-after-death'), ('2026-09-14', 'overdue'))
        self.assertIn('2026-09-14', step_dates(unsent))
        self.assertEqual(read_clock(sent, 'notify-looked-after-death'), ('2026-09-14', 'met'))
        self.assertNotIn('2026-09-14', step_dates(sent))
        self.assertEqual((unsent.summary.urgency, sent.summary.urgency), ('today', 'next'))
        self.assertIn('was notified', sent.summary.headline)

    def test_nor_is_it_with_no_date_of_awareness(self):
        facts = {'child-died': True, 'looked-after': True, 'death-expected': True, ABUSE: False}
        unsent, sent = (LEEDS.ask_incident(facts, events, 21) for events in ([], self.NOTIFIED[1:]))
        self.assertIn('2026-10-05', step_dates(unsent))
        self.assertNotIn('2026-10-05', step_dates(sent))

    def test_a_late_notification_is_a_breach_although_a_fact_is_unanswered(self):
        for day, n_breaches in (7, 0), (8, 1):
            events = [('authority-aware', 0), ('notification-sent', day)]
            self.assertEqual(count_late(LEEDS.ask_incident({'child-died': True, ABUSE: True}, events, 16)), n_breaches)

    def test_a_decision_after_the_first_day_covers_the_facts(self):
        for day, overdue in (0, True), (1, False):
            events = [('authority-aware', 0), ('criteria-not-met', day)]
            result = LEEDS.ask_incident({'child-seriously-harmed': True, ABUSE: True}, events, 30)
            self.assertEqual(read_clock(result, 'notify-panel') == ('2026-09-14', 'overdue'), overdue, day)

    def test_an_earlier_notification_does_not_report_a_later_death(self):
        events = self.NOTIFIED + [('rapid-review-sent', 14), ('authority-aware', 42)]
        result = LEEDS.ask_incident({**HARM, 'child-died': True, 'looked-after': True}, events, 43)
        self.assertIn(read_clock(result, 'notify-looked-after-death')[1], ('running', 'overdue'))
        self.assertGreaterEqual(result.summary.urgency, Safeguard.Urgency.TODAY)


class MeetingTest(unittest.TestCase):
    def test_a_deputy_counts_only_with_authority(self):
        rules = Place('kent', START).policy.governance
        for has_authority, quorate in (True, 'yes'), (False, 'no'):
            meeting = Safeguard.Meeting(rules, 'executive', str(START))
            for agency in PARTNERS:
                meeting.add_attendee(agency, 'substitute' if agency == 'police' else 'member', agency, None)
            meeting.set_authority('police', has_authority)
            self.assertEqual(rules.assess_meeting(meeting).quorate, quorate)


class ErrorTest(unittest.TestCase):
    def warns(self, call, *arguments, **named):
        with self.assertRaises((GLib.Error, TypeError, ValueError)) as caught:
            call(*arguments, **named)
        first_line = getattr(caught.exception, 'message', str(caught.exception)).splitlines()[0]
        return '999' in first_line

    def test_danger_anywhere_in_the_input_says_to_call_999(self):
        policy, day = LEEDS.policy, str(START)
        for danger in 'immediate-danger', 'overdose', 'imediate-danger':
            for facts in [danger, 'local-code-17'], ['local-code-17', danger]:
                self.assertTrue(self.warns(policy.thresholds.assess_facts, facts, None), facts)
                self.assertTrue(self.warns(Safeguard.Concern, policy.thresholds, present=facts), facts)
                self.assertTrue(self.warns(Safeguard.Concern, policy.thresholds, facts=dict.fromkeys(facts, 1)), facts)
        for contents in ({'facts': {'age': [4], 'immediate-danger': True}}, {'present': 'immediate-danger'},
                         {'facts': {'immediate-danger': 'very much so'}}, {'events': {'overdose': 'last night'}},
                         {'absent': ['local-code-17'], 'events': {'overdose': day}}):
            self.assertTrue(self.warns(Safeguard.Concern, policy.thresholds, **contents), contents)
        self.assertTrue(self.warns(Safeguard.Incident, policy.reviews, present=['local-code-17', 'immediate-danger']))
        events = [('local-step-4', day), ('immediate-risk', day)]
        self.assertTrue(self.warns(Safeguard.Review, policy.reviews, 'r', None, events=events))
        self.assertTrue(self.warns(Safeguard.Journey, policy.journeys, 'j', events=events))
        self.assertTrue(self.warns(Safeguard.Dispute, policy.escalation, 'd', 'between-partners', None, events=events))
        self.assertTrue(self.warns(Safeguard.Dispute, policy.escalation, '', 'between-partners', None,
                                   events=events[1:]))

    def test_it_is_said_even_if_nothing_could_be_created(self):
        self.assertTrue(self.warns(Safeguard.assess_contact, 'leeds', ['immediate-danger'], None, '1995-01-01T10:00'))
        self.assertFalse(self.warns(Safeguard.assess_contact, 'leeds', ['neglect'], None, '1995-01-01T10:00'))
        self.assertTrue(self.warns(Safeguard.Dispute, escalation=LEEDS.policy.escalation, id='',
                                   kind='between-partners', parties=None, events={'immediate-risk': str(START)}))

    def test_every_later_error_repeats_it(self):
        concern = Safeguard.Concern(LEEDS.policy.thresholds)
        concern.add_note('he is unresponsive and not breathing')
        for call, *arguments in ((concern.add_absent, 'local-code-17'), (concern.set_number, 'age', 900),
                                 (concern.append_event, 'referral-received', 'soon'),
                                 (concern.reject_suggestion, 'local-code-17'),
                                 (concern.append_event, 'referral-received', 5),
                                 (LEEDS.policy.thresholds.assess_at, concern, '31/31/2026'),
                                 (concern.record_judgement, 99, 'social-worker', str(START), 'Seen at home')):
            self.assertTrue(self.warns(call, *arguments), arguments)

    def test_a_note_that_is_too_long_is_still_read(self):
        note = 'We talked about school. ' * 50_000 + 'He is unresponsive and not breathing.'
        self.assertTrue(self.warns(Safeguard.Concern(LEEDS.policy.thresholds).add_note, note))

    def test_other_mistakes_give_no_alarm(self):
        policy, day = LEEDS.policy, str(START)
        self.assertFalse(self.warns(policy.thresholds.assess_facts, ['neglect', 'local-code-17'], ['immediate-danger']))
        for answer in False, 0, 'not known':
            self.assertFalse(self.warns(Safeguard.Concern, policy.thresholds,
                                        facts={'local-code-17': 1, 'immediate-danger': answer}))
        self.assertFalse(self.warns(Safeguard.Dispute, policy.escalation, 'd', 'between-partners', None,
                                    events=[('immediate-risk', day), ('immediate-risk-ended', day),
                                            ('local-step-4', day)]))


class LifetimeTest(unittest.TestCase):
    def test_a_handle_outlives_its_policy_and_works_in_threads(self):
        policy = Safeguard.Catalogue().get_policy_with_model('leeds', START)
        rules, weak_policy = policy.reviews, policy.weak_ref()
        del policy
        gc.collect()
        self.assertIsNone(weak_policy())
        incident = Safeguard.Incident(rules, facts=HARM, events={'referral-received': str(START)})
        with concurrent.futures.ThreadPoolExecutor(4) as pool:
            clocks = set(pool.map(lambda _: read_clock(rules.assess_at(incident, LEEDS.time(14)), 'notify-panel'),
                                  range(20)))
        self.assertEqual(clocks, {('2026-09-14', 'overdue')})


class AfterDeath(unittest.TestCase):
    def test_the_summary_is_not_about_a_living_child(self):
        rules = Safeguard.Area.open('rutland').find_policy('2025-03-03').thresholds
        for fact in 'immediate-danger', 'overdose', 'neglect', 'suicidal', 'nobody-to-care':
            concern = Safeguard.Concern(rules, facts={fact: True, 'child-died': True})
            summary = rules.assess_at(concern, '2025-03-03T21:00').summary
            with self.subTest(fact):
                self.assertNotRegex(summary.to_text(),
                                    '(?i)stay with the child|is the child safe|feels well|tell the child ')
                self.assertEqual(summary.is_danger(), fact in ('immediate-danger', 'overdose'))


if __name__ == '__main__':
    unittest.main()
