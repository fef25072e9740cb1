# SPDX-License-Identifier: LGPL-2.1-or-later
"""No routine entry moves an incident's deadlines, or makes a late notification timely."""
import functools
import itertools
import json
import unittest
from datetime import date, timedelta

import safeguard

SUSPECTED, HARMED = 'abuse-or-neglect-known-or-suspected', 'child-seriously-harmed'
AWARE, NOTIFY, REFERRAL = 'authority-aware', 'notification-sent', 'referral-received'
OFSTED = 'secretary-of-state-and-ofsted-notified'
# Awareness that was added with no date, and so has the time of entry.
TICK = 'tick'
# Each area's day 0 is a Monday, so five working days end on day 7.
FIRST_DAYS = {'kent': date(2026, 3, 2), 'stockport': date(2019, 10, 7)}


def facts(day, *yes, no=(), **more):
    return day, 'facts', {**dict.fromkeys(yes, True), **dict.fromkeys(no, False), **more}


def safe(day):
    return [(day, 'immediate-action-done', {'action': action}) for action in ('strategy-discussion', 'other-children')]


def reviewed(day):
    return [(day, event) for event in ('rapid-review-convened', 'no-review-decided', 'rapid-review-sent')]


HARM = facts(0, HARMED, SUSPECTED, 'in-area', age=4)
START = [HARM, *safe(0)]


@functools.cache
def open_area(name, today):
    return safeguard.Area.open(name, now=f'{today}T18:00')


class Incident:
    """Each entry is a day, an event and any fields. It is entered on that day, unless it has `entered`."""

    def __init__(self, today, *entries, area='kent'):
        self.first = FIRST_DAYS[area]
        self.today = self.day(today)
        self.area = open_area(area, self.today)
        self.record = self.area.import_record('incident', [self.make_event(*entry) for entry in entries])

    def day(self, number):
        return self.first + timedelta(number)

    def make_event(self, day, event, fields=()):
        fields = dict(fields)
        recorded = f"{self.day(fields.pop('entered', day))}T12:00:00Z"
        return {'type': AWARE if event == TICK else event, 'at': recorded if event == TICK else str(self.day(day)),
                'recorded': recorded, **fields}

    @functools.cached_property
    def result(self):
        return self.record.evaluate()

    def task(self, act=NOTIFY):
        return next(item for item in self.result.checklist if item.act == act)

    def deadline(self, act=NOTIFY):
        return str(self.task(act).state), (self.task(act).due - self.first).days

    def clock(self, name='notify-panel'):
        return next(clock for clock in self.result.clocks if clock.id == name)

    @property
    def asks_for_date(self):
        return self.task(AWARE).state == 'due'

    @property
    def first_step(self):
        return self.result.summary.steps[0].checklist_id

    def count(self, figure):
        answer = safeguard.Door().answer({'safeguard-request': 1, 'verb': 'statistics', 'at': f'{self.today}T18:00',
                                          'inputs': [json.loads(self.record.to_json())]})
        return sum(holder[figure] for holder in answer['holders'] if holder['holder'] == 'local-authority')


class OverdueNotification(unittest.TestCase):
    def test_the_joint_response_is_still_needed_now(self):
        incident = Incident(8, (0, AWARE), facts(0, 'child-died', SUSPECTED, 'in-area', no=['looked-after'], age=1))
        self.assertEqual((incident.result.summary.urgency, incident.deadline()), ('now', ('overdue', 7)))
        self.assertIn('overdue', incident.result.summary.headline)

    def test_a_death_keeps_the_other_steps_for_today(self):
        incident = Incident(8, (0, AWARE), facts(0, SUSPECTED, 'in-area'), facts(0, 'child-died', child='A'),
                            facts(0, HARMED, no=['child-died'], child='B'))
        urgencies = {item.id: item.urgency for item in incident.result.checklist}
        self.assertEqual(urgencies['immediate-action-done/joint-response'], 'now')
        self.assertIn(urgencies['immediate-action-done/strategy-discussion'], ('now', 'today'))
        self.assertIn('reason for the delay', incident.task().to_do_label)

    def test_other_children_still_come_first(self):
        incident = Incident(8, (0, AWARE), HARM)
        self.assertEqual((incident.first_step, incident.deadline()),
                         ('immediate-action-done/other-children', ('overdue', 7)))


# Each of these shows that the council knew on day 0.
OLD_FACTS = [facts(-30, HARMED, SUSPECTED, 'in-area', age=4, entered=10), *safe(10)]
KNOWN = [START, [(0, 'criteria-met'), *OLD_FACTS], [(0, 'partners-aware'), *OLD_FACTS], [(0, REFERRAL), *START]]
LATER = [[], [(14, REFERRAL)], [(14, TICK)], [(14, REFERRAL), (16, TICK)], [(14, TICK), (16, TICK)]]
HISTORIES = [known + later for known, later in itertools.product(KNOWN, LATER)]


class Start(unittest.TestCase):
    def test_a_later_referral_or_tick_does_not_move_it(self):
        for history in HISTORIES:
            with self.subTest(history):
                incident = Incident(17, *history)
                self.assertEqual(incident.deadline(), ('overdue', 7))
                self.assertEqual(bool(incident.clock().assumed), (0, REFERRAL) not in history)
                self.assertTrue(incident.asks_for_date)
                self.assertIn(AWARE, [step.act for step in incident.result.next_steps])

    def test_a_real_date_always_wins(self):
        for history, (real, due) in itertools.product(HISTORIES, ((-3, 4), (15, 22))):
            with self.subTest(history=history, real=real):
                incident = Incident(17, *history, (real, AWARE, {'entered': 17}))
                self.assertEqual(incident.deadline()[1], due)
                self.assertFalse(incident.clock().assumed or incident.asks_for_date)

    def test_a_tick_needs_a_date_however_it_is_put_right(self):
        for change, expected in (
                (lambda record: record.add(AWARE), 7), (lambda record: record.add(AWARE, at='2026-03-16'), 21),
                (lambda record: record.correct('t', 'Who was left out', by='local-authority'), 7),
                (lambda record: record.correct('t', 'The date was left out', at='2026-03-16'), 21)):
            incident = Incident(17, *START, (14, TICK, {'id': 't'}))
            change(incident.record)
            self.assertEqual((incident.deadline()[1], incident.asks_for_date), (expected, expected == 7))

    def test_a_tick_years_later_does_not_change_the_rules(self):
        history = [*START, (1, 'partners-aware'), (3, NOTIFY)]
        for later in [], [(1800, TICK)]:
            incident = Incident(1801, *history, *later, area='stockport')
            self.assertEqual(incident.deadline('rapid-review-sent'), ('overdue', 22))

    def test_a_referral_or_tick_can_be_the_true_date(self):
        unexplained = facts(0, HARMED, 'in-area', age=2)
        for history, entry in itertools.product(
                ([facts(0, HARMED, SUSPECTED, 'in-area', by='police')], [unexplained, facts(0, SUSPECTED, entered=63)],
                 [unexplained, facts(63, SUSPECTED)]), (REFERRAL, TICK)):
            with self.subTest(history=history, entry=entry):
                self.assertEqual(Incident(64, *history, (63, entry)).deadline(), ('due', 70))

    def test_notifying_after_closure_invents_no_entry(self):
        incident = Incident(3, (0, 'review-closed'), (1, NOTIFY))
        self.assertEqual(incident.task('rapid-review-sent').state, 'due')
        self.assertNotIn('act-after-closure', [finding.code for finding in incident.result.findings])

    def test_a_paper_does_not_give_a_tick_as_the_date(self):
        for entry, is_given in (TICK, False), (AWARE, True):
            paper = Incident(17, *START, (14, entry)).record.document('notification', 'html').decode()
            self.assertEqual('16 March 2026' in paper, is_given)

    def test_a_headline_about_another_step_says_that_it_is_assumed(self):
        self.assertRegex(Incident(17, HARM).result.summary.headline, 'overdue[^.]*assumed')


class Verdict(unittest.TestCase):
    def test_a_late_notification_stays_late(self):
        for history in HISTORIES:
            with self.subTest(history):
                incident = Incident(20, *history, (18, NOTIFY))
                self.assertEqual((incident.clock().state, incident.count('in_time')), ('met-late', 0))
                self.assertIn('late', incident.area.year([incident.record]).table('incidents')[0]['notification'])

    def test_no_later_facts_make_it_timely(self):
        with_sign = facts(0, HARMED, 'neglect', 'in-area', age=4)
        for entry, (first, later) in itertools.product((REFERRAL, TICK), (
                (HARM, [facts(20, no=[SUSPECTED])]), (HARM, [facts(20, no=[HARMED])]),
                (HARM, [facts(20, no=[SUSPECTED]), facts(25, SUSPECTED)]),
                (with_sign, [facts(14, SUSPECTED)]), (with_sign, [facts(20, no=[SUSPECTED, 'neglect'])]))):
            with self.subTest(entry=entry, first=first, later=later):
                self.assertEqual(Incident(30, first, (14, entry), (15, NOTIFY), *later).clock().state, 'met-late')

    def test_it_is_not_late_while_abuse_was_ruled_out(self):
        history = [facts(0, HARMED, 'neglect', 'in-area'), facts(1, no=[SUSPECTED]), facts(14, SUSPECTED)]
        self.assertEqual(Incident(30, *history, (14, TICK), (15, NOTIFY)).clock().state, 'met')

    def test_a_guess_never_shows_that_it_was_in_time(self):
        for history in [(0, NOTIFY)], [*START, (2, NOTIFY)], [*START, (2, NOTIFY), (3, REFERRAL)], [
                *START, (2, NOTIFY), (3, TICK)]:
            with self.subTest(history):
                incident = Incident(10, *history)
                self.assertEqual((incident.task().state, incident.count('in_time')), ('done', 0))
                self.assertNotEqual(incident.clock().state, 'met')

    def test_a_verdict_stands_if_the_guess_agrees(self):
        for entry, (notified, figure) in itertools.product((REFERRAL, TICK), ((3, 'in_time'), (14, 'late'))):
            with self.subTest(entry=entry, notified=notified):
                self.assertEqual(Incident(15, *START, (1, entry), (notified, NOTIFY)).count(figure), 1)


class TaskForTheDate(unittest.TestCase):
    def test_it_outlasts_notifying_but_not_closure(self):
        for first in [], [(0, REFERRAL)], [(1, TICK)]:
            with self.subTest(first):
                history = [*START, *first, (2, NOTIFY), *reviewed(15)]
                answered = [*history, (40, 'panel-answered', {'outcome': 'agrees'})]
                for incident, step in ((Incident(30, *history), 'panel-answered'),
                                       (Incident(50, *answered), 'review-closed')):
                    self.assertEqual((incident.asks_for_date, incident.first_step), (True, step))
                closed = Incident(60, *answered, (41, 'review-closed'))
                self.assertEqual((closed.result.status, closed.asks_for_date), ('closed', False))

    def test_an_accident_does_not_need_it(self):
        accident = facts(0, HARMED, 'in-area', no=[SUSPECTED, 'child-died'], age=7)
        for entry in (0, REFERRAL), (1, TICK):
            self.assertFalse(Incident(30, accident, entry, (2, 'criteria-not-met')).asks_for_date)

    def test_a_death_in_care_after_notifying_becomes_overdue(self):
        in_care = [facts(0, HARMED, SUSPECTED, 'in-area', 'looked-after', age=15), (2, NOTIFY), facts(10, 'child-died')]
        for later in [], [(30, TICK)], [(30, REFERRAL)], [*reviewed(20), (30, 'review-closed')]:
            with self.subTest(later):
                self.assertEqual(Incident(60, *in_care, *later).deadline(OFSTED), ('overdue', 17))

    def test_a_tick_does_not_turn_the_guess_into_a_restart(self):
        history = facts(0, HARMED, 'in-area', age=4), (0, REFERRAL), facts(10, SUSPECTED)
        for sent in 14, 21:
            clocks = [Incident(30, *history, *tick, (sent, NOTIFY)).clock() for tick in ([], [(12, TICK)])]
            self.assertEqual(*[(clock.state, clock.due) for clock in clocks])


class DeathInCare(unittest.TestCase):
    """Ofsted must be told whatever the cause, so a later suspicion of abuse gives no more time."""
    DEATHS = [facts(0, 'child-died', 'looked-after', 'in-area', no=no, age=15) for no in ([], [SUSPECTED])]
    LATER = [[*entry, *news] for entry in ([], [(14, REFERRAL)], [(14, TICK)], [(60, TICK)])
             for news in ([facts(60, SUSPECTED)], [(60, 'criteria-met')])]

    def test_it_stays_overdue(self):
        for death, later, today in itertools.product(self.DEATHS, self.LATER, (60, 62)):
            with self.subTest(death=death, later=later, today=today):
                incident = Incident(today, death, *later)
                self.assertEqual(incident.deadline(OFSTED), ('overdue', 7))
                self.assertTrue(incident.clock('notify-looked-after-death').assumed and incident.asks_for_date)

    def test_it_stays_late(self):
        for death, later, told in itertools.product(self.DEATHS, self.LATER, ((15, OFSTED), (61, NOTIFY))):
            with self.subTest(death=death, later=later, told=told):
                self.assertEqual(Incident(62, death, *later, told).clock('notify-looked-after-death').state, 'met-late')

    def test_the_national_panel_still_counts_from_the_suspicion(self):
        for death in self.DEATHS:
            self.assertEqual(Incident(62, death, facts(60, SUSPECTED)).deadline(), ('due', 70))
            self.assertEqual(Incident(62, death, facts(60, SUSPECTED), (60, TICK), (61, NOTIFY)).clock().state, 'met')

    def test_it_is_done_if_the_facts_are_entered_afterwards(self):
        for day, later in itertools.product((0, 5), ([], [(9, TICK)], [(9, REFERRAL)])):
            with self.subTest(day=day, later=later):
                incident = Incident(30, (1, OFSTED), (day, 'facts', {**self.DEATHS[1][2], 'entered': 5}), *later)
                self.assertEqual([item.state for item in incident.result.checklist if item.act == OFSTED], ['done'])
                self.assertNotIn(incident.clock('notify-looked-after-death').state, ('overdue', 'met'))

    def test_it_never_counts_from_before_the_death(self):
        history = facts(0, HARMED, 'looked-after', 'in-area', age=15), facts(7, SUSPECTED), facts(10, 'child-died')
        self.assertEqual(Incident(11, *history).deadline(OFSTED), ('due', 17))

    def test_it_is_in_time_if_the_child_dies_after_a_referral(self):
        harm = facts(0, HARMED, SUSPECTED, 'looked-after', 'in-area', age=15), (1, NOTIFY)
        for entry, (told, state) in itertools.product(([(2, REFERRAL)], [(2, TICK)]), ((29, 'met'), (42, 'met-late'))):
            with self.subTest(entry=entry, told=told):
                incident = Incident(62, *harm, *entry, facts(28, 'child-died'), (told, OFSTED))
                self.assertEqual(incident.clock('notify-looked-after-death').state, state)


class ShortHeadline(unittest.TestCase):
    def test_it_fits_and_gives_no_guess_as_a_fact(self):
        undecided = facts(0, HARMED, 'in-area', age=4)
        histories = [START, [undecided, *safe(0)], [DeathInCare.DEATHS[1], *safe(0)], [*START, (0, AWARE), (1, NOTIFY)],
                     [*START, (1, NOTIFY)]]
        for history, area, today in itertools.product(histories, FIRST_DAYS, (1, 3, 9, 40)):
            with self.subTest(history=history, area=area, today=today):
                incident = Incident(today, *history, area=area)
                short = incident.result.summary.short
                self.assertIn(len(short), range(1, 50))
                guesses = [clock.due for clock in incident.result.clocks if clock.assumed and clock.due]
                if any(f'{due.day} {due:%b}' in short for due in guesses):
                    self.assertIn('assumed', short)

    def test_a_step_with_no_date_keeps_its_words(self):
        overdose = facts(0, HARMED, SUSPECTED, 'in-area', 'overdose', age=14)
        for history, word in ((overdose, 'ambulance'), (facts(0, HARMED, 'in-area', age=4), 'panel')):
            with self.subTest(word):
                self.assertEqual(Incident(9, history, *safe(0)).result.summary.short.split()[-1], word)

    def test_it_keeps_the_date_and_the_action(self):
        self.assertEqual(Incident(1, *START).result.summary.short, 'By 9 Mar: notify the national panel (assumed)')


class OldRules(unittest.TestCase):
    def review(self, today, *entries):
        return Incident(today, *START, *entries, area='stockport').clock('rapid-review')

    def test_a_start_that_notifying_implies_is_assumed(self):
        for aware in [(0, AWARE)], []:
            self.assertEqual(list(self.review(24, *aware, (7, NOTIFY)).assumed), ['partners-aware'])
        self.assertFalse(self.review(24, (0, AWARE), (1, 'partners-aware'), (7, NOTIFY)).assumed)

    def test_a_paper_asks_for_the_date_that_is_missing(self):
        record = Incident(24, *START, (0, AWARE), (7, NOTIFY), area='stockport').record
        self.assertRegex(record.document('rapid-review', 'html').decode(), r'4 November 2019[^]]*assumed[^]]*partners')

    def test_a_sent_review_keeps_its_verdict(self):
        for aware, (sent, verdict) in itertools.product(([(0, AWARE)], [(0, REFERRAL)]),
                                                        ((25, 'met'), (40, 'met-late'))):
            with self.subTest(aware=aware, sent=sent):
                clock = self.review(45, *aware, (1, 'criteria-met'), (7, NOTIFY), *reviewed(sent))
                self.assertEqual((clock.state, bool(clock.assumed)), (verdict, False))

    def test_a_review_that_was_on_time_does_not_become_late(self):
        for entries, verdict in (([(7, REFERRAL)], 'met'), ([(7, TICK)], 'met'), ([(0, REFERRAL), (7, TICK)], 'met'),
                                 ([], 'met-late'), ([(40, TICK)], 'met-late'), ([(40, REFERRAL)], 'met-late'),
                                 ([(7, TICK), (0, AWARE)], 'met-late')):
            with self.subTest(entries):
                clock = self.review(45, (1, 'partners-aware'), (7, NOTIFY), *entries, *reviewed(25))
                self.assertEqual(clock.state, verdict)

    def test_an_agreed_date_is_not_called_assumed(self):
        extension = {'step': 'rapid-review-sent', 'due': '2019-11-20', 'by': 'national panel', 'reason': 'Agreed'}
        incident = Incident(25, *START, (2, NOTIFY), (18, 'redated', extension), area='stockport')
        headline = incident.result.summary.headline
        self.assertIn('20 Nov', headline)
        self.assertNotIn('assumed', headline)

    def test_a_review_that_was_never_sent_is_overdue(self):
        self.assertEqual(self.review(60, (2, NOTIFY)).state, 'overdue')


class Headlines(unittest.TestCase):
    def test_another_councils_incident_asks_where_it_happened(self):
        for council, role, more, asks in (('Derby', 'where-it-happened', [], True), ('Derby', 'home', [], False),
                                          ('Kent County Council', 'where-it-happened', [], False),
                                          ('Derby', 'where-it-happened', [facts(0, 'in-area')], False)):
            with self.subTest(council=council, role=role, more=more):
                incident = Incident(30, (0, AWARE), facts(0, HARMED, SUSPECTED, no=['child-died'], age=6), *safe(0),
                                    *more, (0, 'council-involved', {'council': council, 'role': role}))
                self.assertEqual(incident.deadline(), ('overdue', 7))
                self.assertEqual('where it happened' in incident.result.summary.headline.split('.')[0], asks)

    def test_an_old_check_on_other_children_is_to_be_recorded(self):
        accident = [(0, AWARE), facts(0, HARMED, 'in-area', no=[SUSPECTED, 'child-died'], age=7)]
        decided = [*accident, (2, 'criteria-not-met')]
        for today, history, is_old in (30, decided, True), (2, decided, False), (30, accident, False), (
                30, [*decided, facts(29, SUSPECTED)], False):
            with self.subTest(today=today, history=history):
                summary = Incident(today, *history).result.summary
                self.assertEqual(summary.headline.startswith('Record the check'), is_old)
                self.assertIn(summary.urgency, ('now', 'today'))

    def test_nobody_is_asked_whether_a_young_child_had_left_care(self):
        for known, asks in (facts(0, 'child-died', SUSPECTED, no=['looked-after'], age=3), False), (
                facts(0, 'child-died', age=20), True):
            incident = Incident(1, (0, AWARE), known, *safe(0),
                                (0, 'immediate-action-done', {'action': 'joint-response'}))
            self.assertEqual('left care' in incident.result.summary.headline, asks)

    def test_an_extension_gives_its_date_once(self):
        extension = {'step': 'rapid-review-sent', 'due': '2026-04-10', 'by': 'national panel', 'reason': 'Agreed'}
        for more in [], [(3, 'information-requested', {'agencies': ['police']})], reviewed(18)[:2]:
            with self.subTest(more):
                incident = Incident(25, (0, AWARE), *START, (2, NOTIFY), *more, (18, 'redated', extension))
                summary = incident.result.summary
                self.assertEqual(summary.headline.count('10 Apr'), 1)
                self.assertNotIn(summary.urgency, ('now', 'today'))


if __name__ == '__main__':
    unittest.main()
