# SPDX-License-Identifier: LGPL-2.1-or-later
"""A concern's handle follows later rounds, and the events that end its advice.

Day 0 is Monday 7 September 2026. Police protection lasts 72 hours (Children Act 1989, section 46(6)), and a return
home interview is due within 72 hours.
"""
import random
import re
import unittest

from gi.repository import GLib
from test_handles import LEEDS, SIGNS, Safeguard, read_clock, recommends_record, step_dates

TAKEN, ENDED, ORDER = 'taken-into-police-protection', 'police-protection-ended', 'emergency-protection-order-made'
MISSING, BACK = 'went-missing', 'child-found-or-returned'
HELD, DECLINED, VISIT = 'return-home-interview-held', 'return-home-interview-declined', 'seen-at-hospital'
SEPARATED = {'step': 'separate-from-accused'}
SECOND_RETURN = [(BACK, 0), (HELD, 1), (MISSING, 29), (BACK, 30)]


def read_day(result, id):
    due, state = read_clock(result, id)
    return due[:10], state


def count(result, code):
    return [finding.code for finding in result.findings].count(code)


def acts(result):
    return {step.act for step in result.summary.steps}


class RoundsTest(unittest.TestCase):
    def test_the_latest_round_is_the_clock(self):
        protected = [(TAKEN, 0), (ENDED, 1), (TAKEN, 35)]
        fgm = [('fgm-found', 0), ('fgm-reported', 0), ('fgm-found', 42)]
        for events, day, id, due, state in ((protected, 36, 'police-protection', '2026-10-15', 'running'),
                                            (protected, 45, 'police-protection', '2026-10-15', 'expired'),
                                            (SECOND_RETURN, 31, 'return-home-interview', '2026-10-10', 'running'),
                                            (SECOND_RETURN, 60, 'return-home-interview', '2026-10-10', 'overdue'),
                                            (fgm, 50, 'fgm-report', '2026-10-20', 'overdue')):
            with self.subTest(id, day=day):
                result = LEEDS.ask_concern({}, events, day)
                self.assertEqual(read_day(result, id), (due, state))
                self.assertIn(due, step_dates(result))

    def test_an_entry_that_is_repeated_on_the_same_day_is_not_a_round(self):
        result = LEEDS.ask_concern({}, [('fgm-found', 0), ('fgm-reported', 0), ('fgm-found', 0)], 30)
        self.assertEqual(read_day(result, 'fgm-report')[1], 'met')

    def test_an_expired_round_stays_as_a_finding(self):
        for events, day in (([(TAKEN, 0), (ENDED, 5), (TAKEN, 35)], 36),
                            ([(TAKEN, 0), (ENDED, 1), (TAKEN, 30), (ENDED, 35), (TAKEN, 60), (ENDED, 61)], 70)):
            self.assertEqual(count(LEEDS.ask_concern({}, events, day), 'clock-expired'), 1, day)

    def test_a_late_round_stays_as_a_finding(self):
        for first, second, n_late in (9, [], 1), (1, [(HELD, 40)], 1), (9, [(HELD, 40)], 2), (1, [(HELD, 31)], 0):
            events = [(BACK, 0), (HELD, first), (MISSING, 29), (BACK, 30)] + second
            self.assertEqual(count(LEEDS.ask_concern({}, events, 45), 'clock-met-late'), n_late, events)

    def test_a_first_round_that_is_still_overdue_stays_as_the_clock(self):
        result = LEEDS.ask_concern({}, [(BACK, 0), (MISSING, 29), (BACK, 30)], 31)
        self.assertEqual(read_day(result, 'return-home-interview'), ('2026-09-10', 'overdue'))

    def test_nobody_plans_for_the_end_of_police_protection_after_an_order(self):
        for order in 36, 40:
            result = LEEDS.ask_concern({}, [(TAKEN, 0), (ENDED, 1), (TAKEN, 35), (ORDER, order)], 45)
            self.assertEqual(step_dates(result), {'None'})

    def test_an_earlier_order_does_not_replace_later_police_protection(self):
        result = LEEDS.ask_concern({}, [(TAKEN, 0), (ORDER, 1), (TAKEN, 35)], 36)
        self.assertIn('2026-10-15', step_dates(result))

    def test_a_declined_interview_is_not_overdue_but_a_late_one_has_a_notice(self):
        for earlier, back in ([(BACK, 0)], 0), (SECOND_RETURN, 30):
            due = f'10 {"Oct" if back else "Sep"} 2026'
            for delay, n_notices in (1, 0), (15, 1):
                with self.subTest(back=back, delay=delay):
                    result = LEEDS.ask_concern({'goes-missing': True}, earlier + [(DECLINED, back + delay)], 60)
                    self.assertEqual([clock.id for clock in result.clocks if clock.is_overdue()], [])
                    self.assertNotIn(LEEDS.date(back + 3), step_dates(result))
                    self.assertEqual(sum(due in notice for notice in result.summary.notices), n_notices)

    def test_a_later_interview_does_not_make_a_declined_one_late(self):
        events = [(BACK, 0), (DECLINED, 1), (MISSING, 20), (BACK, 21)]
        self.assertEqual(count(LEEDS.ask_concern({}, events + [(HELD, 22)], 40), 'clock-met-late'), 0)
        self.assertEqual(count(LEEDS.ask_concern({}, events + [(HELD, 30)], 40), 'clock-met-late'), 1)
        result = LEEDS.ask_concern({}, events, 40)
        self.assertEqual(read_day(result, 'return-home-interview'), ('2026-10-01', 'overdue'))

    def test_an_interview_that_was_declined_can_still_be_held(self):
        for day, state in (3, 'met'), (12, 'met-late'):
            result = LEEDS.ask_concern({}, [(MISSING, 0), (BACK, 1), (DECLINED, 2), (HELD, day)], 40)
            self.assertEqual(read_day(result, 'return-home-interview')[1], state)

    def test_an_interview_after_a_forgotten_return_is_not_the_declined_one(self):
        for held in 20, 22:
            result = LEEDS.ask_concern({}, [(MISSING, 0), (BACK, 0), (DECLINED, 1), (MISSING, 20), (HELD, held)], 40)
            self.assertEqual(read_day(result, 'return-home-interview')[1], 'not-applicable')
            self.assertEqual(count(result, 'clock-met-late'), 0)

    def test_a_round_that_was_held_late_did_not_end_undone(self):
        for later in [], [(MISSING, 12)], [(MISSING, 20), (BACK, 21)]:
            result = LEEDS.ask_concern({}, [(MISSING, 0), (BACK, 0), (DECLINED, 10), (HELD, 12), *later], 40)
            self.assertEqual(count(result, 'clock-met-late'), 1)
            self.assertFalse([notice for notice in result.summary.notices if 'ended without' in notice])

    def test_each_round_that_ended_undone_has_a_notice(self):
        result = LEEDS.ask_concern({}, [(BACK, 0), (DECLINED, 10), (MISSING, 20), (BACK, 21), (DECLINED, 30)], 40)
        for due in '10 Sep 2026', '1 Oct 2026':
            self.assertEqual(sum(due in notice for notice in result.summary.notices), 1)


class AssessmentTest(unittest.TestCase):
    """An assessment has 45 working days from the referral."""
    FIRST = [('referral-received', 0), ('referral-decided', 1)]
    SECOND = [('referral-received', 14), ('referral-decided', 15)]
    CLOSURES = 'case-closed', 'no-further-action'

    def ask(self, events, day):
        return LEEDS.ask_concern({'significant-welfare-concern': True}, events, day)

    def test_a_second_one_is_the_clock_however_the_first_ended(self):
        for ending in 'assessment-completed', *self.CLOSURES:
            for day, state in (20, 'running'), (80, 'overdue'):
                with self.subTest(ending, day=day):
                    result = self.ask(self.FIRST + [(ending, 7)] + self.SECOND, day)
                    self.assertEqual(read_day(result, 'assessment'), ('2026-11-23', state))
                    self.assertIn('2026-11-23', step_dates(result))

    def test_a_closure_ends_it(self):
        for closure in self.CLOSURES:
            for earlier in self.FIRST, self.FIRST + [('assessment-completed', 7)] + self.SECOND:
                result = self.ask(earlier + [(closure, 16)], 90)
                self.assertEqual([clock.id for clock in result.clocks if clock.is_overdue()], [])
                self.assertEqual(step_dates(result) & {'2026-11-09', '2026-11-23'}, set())
                self.assertEqual(recommends_record(result), [])

    def test_a_second_one_in_time_is_not_late_for_a_first_that_was_closed(self):
        result = self.ask(self.FIRST + [('case-closed', 7)] + self.SECOND + [('assessment-completed', 70)], 90)
        self.assertEqual(count(result, 'clock-met-late'), 0)
        self.assertEqual(read_clock(result, 'assessment')[1], 'not-applicable')

    def test_an_undecided_referral_has_its_assessment_named(self):
        for fact in 'person-posing-a-risk', 'neglect', 'significant-welfare-concern':
            for day in 60, 70:
                result = LEEDS.ask_concern({fact: True}, self.FIRST[:1], day)
                self.assertIn('2026-11-09', step_dates(result), (fact, day))

    def test_a_closure_ends_nothing_else_and_lowers_nothing(self):
        rng = random.Random(1)
        for _ in range(150):
            facts = dict.fromkeys(rng.sample(SIGNS + ['additional-need', 'disabled'], rng.randint(0, 2)), True)
            events = [(type, rng.randint(0, 5)) for type in rng.sample(
                SIGNS + ['referral-received', 'referral-decided', 'strategy-discussion', BACK, TAKEN], 3)]
            day = rng.choice([6, 30])
            before, after = (LEEDS.ask_concern(facts, events + closure, day)
                             for closure in ([], [(rng.choice(self.CLOSURES), 6)]))
            with self.subTest(facts=facts, events=events, day=day):
                self.assertGreaterEqual(after.summary.urgency, before.summary.urgency)
                self.assertGreaterEqual(after.summary.action, before.summary.action)
                self.assertEqual(*([(clock.id, str(clock.state)) for clock in result.clocks if clock.id != 'assessment']
                                   for result in (before, after)))


class NothingHiddenTest(unittest.TestCase):
    def test_the_summary_names_each_duty_that_is_overdue_or_due_within_a_week(self):
        rng, n_clocks = random.Random(1), 0
        path = ['referral-received', 'referral-decided', 'strategy-discussion', 'section-47-enquiry-completed']
        for _ in range(150):
            facts = dict.fromkeys(rng.sample(SIGNS + ['young-carer', 'person-posing-a-risk', 'disabled'], 2), True)
            events, day = list(zip(path[:rng.randint(1, 4)], range(4))), rng.choice([4, 19, 60, 70])
            result = LEEDS.ask_concern(facts, events, day)
            for clock in result.clocks if not result.summary.is_danger() else ():
                if str(clock.state) in ('running', 'overdue') and clock.due_text[:10] <= LEEDS.date(day + 7):
                    n_clocks += 1
                    self.assertIn(clock.due_text[:10], step_dates(result), (clock.id, facts, events, day))
        self.assertGreater(n_clocks, 50)


class EndingsTest(unittest.TestCase):
    def test_a_visit_treats_only_an_earlier_dated_overdose(self):
        for facts, events, is_danger in (({}, [('overdose', 0), (VISIT, 0)], False),
                                         ({'self-harm': True}, [('overdosed', 0), (VISIT, 1)], False),
                                         ({}, [(VISIT, 1), ('overdose', 0)], False),
                                         ({}, [(VISIT, 0), ('overdose', 0)], True),
                                         ({}, [('overdose', 0), (VISIT, 0), ('overdose', 90)], True),
                                         ({}, [('overdose', 0), (VISIT, 200)], True),
                                         ({'overdose': True}, [('overdose', 0), (VISIT, 0)], True),
                                         ({'overdose': True}, [(VISIT, 0)], True),
                                         ({'immediate-danger': True}, [('overdose', 0), (VISIT, 0)], True)):
            with self.subTest(facts=facts, events=events):
                summary = LEEDS.ask_concern(facts, events, 180).summary
                self.assertEqual(summary.is_danger(), is_danger)
                self.assertGreaterEqual(summary.action, Safeguard.Action.REFER_TODAY)

    def test_separating_the_accused_ends_only_that_step(self):
        known = [('allegation-known', 0)]
        before, after = (acts(LEEDS.ask_concern({}, known + more, 5)) for more in ([], [('step-done', 0, SEPARATED)]))
        self.assertEqual(['accused' in act for act in before - after], [True])
        again = LEEDS.ask_concern({}, known + [('step-done', 0, SEPARATED), ('allegation-known', 40)], 41)
        self.assertLessEqual(before - after, acts(again))

    def test_no_other_step_can_be_ticked(self):
        for fields in {'step': 'weigh-harm'}, {'step': ['separate-from-accused']}, {}:
            with self.assertRaises(GLib.Error) as caught:
                LEEDS.ask_concern({}, [('allegation-known', 0), ('step-done', 0, fields)], 5)
            self.assertEqual(caught.exception.nick, 'unknown-event')

    def test_an_ending_with_nothing_to_end_changes_no_advice(self):
        signs = SIGNS + ['help-refused', 'non-mobile-baby-with-bruise', 'self-harm', 'additional-need', 'goes-missing']
        events = [sign for sign in SIGNS if sign != 'overdose'] + ['referral-received', 'strategy-discussion', TAKEN]
        for number in range(150):
            rng = random.Random(number)
            facts = dict.fromkeys(rng.sample(signs, rng.randint(1, 2)), True)
            history = [(type, rng.randint(0, 5)) for type in rng.sample(events, rng.randint(0, 2))]
            ending = rng.choice([(VISIT, 5), (DECLINED, 5), ('step-done', 5, SEPARATED)])
            with self.subTest(facts=facts, events=history, ending=ending[0]):
                before, after = (LEEDS.ask_concern(facts, history + more, 9) for more in ([], [ending]))
                self.assertLessEqual(acts(before), acts(after))
                self.assertGreaterEqual(after.summary.urgency, before.summary.urgency)

    def test_a_notice_about_danger_asks_for_an_event_that_is_accepted(self):
        for facts in {'self-harm': True}, {'self-harm': True, VISIT: True}:
            summary = LEEDS.ask_concern(facts, [('overdose', 0)], 180).summary
            asking = [notice for notice in summary.notices if re.search(r'\b(record (that|the)|add)\b', notice)]
            self.assertEqual(len(asking), len(facts))
            self.assertEqual([re.findall(r"'([a-z-]+)'", notice) for notice in asking], [[VISIT]] * len(asking))


if __name__ == '__main__':
    unittest.main()
