# SPDX-License-Identifier: LGPL-2.1-or-later
"""When the steps of a review open and end."""
import functools
import json
import re
import tempfile
import unittest
from datetime import date, timedelta

import safeguard

CHESHIRE = 'cheshire-west-and-chester'
# A year in which each area's own document applies. Durham has only the national rules.
YEARS = {'durham': 2026, 'stockport': 2021, CHESHIRE: 2021, 'salford': 2023}
HARM = {'child-seriously-harmed': True, 'abuse-or-neglect-known-or-suspected': True, 'in-area': True}
MET = 'notification-sent rapid-review-convened '
LOCAL = MET + 'local-review-decided rapid-review-sent '
WRITTEN = LOCAL + 'local-review-commissioned review-written '
PUBLISHED = WRITTEN + 'report-sent-before-publication local-review-published '
NO_REVIEW = MET + 'no-review-decided rapid-review-sent '
PLAN = 'action-plan-agreed '


@functools.cache
def open_area(name, now):
    return safeguard.Area.open(name, now=now)


def start(area, day):
    """An incident whose immediate actions are done."""
    record = area.create('incident')
    record.add('authority-aware', at=day)
    record.add('facts', HARM, at=day)
    for action in 'other-children', 'strategy-discussion':
        record.add('immediate-action-done', action=action, at=day)
    return record


def follow(name, events, year=None, area=None):
    """One event happens each day from 3 February. The result is for the evening of the last."""
    day = date(year or YEARS[name], 2, 2)
    record = start(area or open_area(name, f'{day.year}-12-31'), day)
    for event in events.split():
        day += timedelta(1)
        record.add(event, {'reason': 'Agreed'}, at=day)
    return record.evaluate(f'{day}T19:00')


def with_state(result, *states):
    return {item.id for item in result.checklist if item.state in states}


def open_ids(result):
    return with_state(result, 'due', 'overdue')


def find(result, id):
    return next(item for item in result.checklist if item.id == id)


def first_step(result):
    return result.summary.steps[0].checklist_id


class PackKeys(unittest.TestCase):
    def follow(self, step, events):
        pack = {'safeguard-pack': 1, 'id': 'ours', 'needs-library': '1.11', 'overlays': 'durham',
                'in-force': {'from': '2025-04-01'}, 'reviews': {'checklist': {'learning-shared': step}}}
        with tempfile.NamedTemporaryFile('w', suffix='.yaml') as file:
            json.dump(pack, file)
            file.flush()
            area = safeguard.Area.open('durham', now='2026-12-31', packs=[file.name])
        result = follow('durham', events, area=area)
        return [item.state for item in result.checklist if item.id == 'learning-shared']

    def test_an_act_is_open_from_after_to_until(self):
        step = {'after': ['review-written'], 'until': ['actions-completed']}
        for events, states in ((LOCAL, []), (WRITTEN, ['due']), (PUBLISHED, ['due']),
                               (WRITTEN + 'learning-shared', ['done']),
                               (PUBLISHED + 'actions-completed', ['not-recorded']),
                               (PUBLISHED + 'review-closed', ['not-recorded'])):
            self.assertEqual(self.follow(step, events), states, events)

    def test_it_can_wait_for_another_event(self):
        step = {'after': ['review-written'], 'waits-for': ['local-review-published']}
        self.assertEqual([self.follow(step, events) for events in (WRITTEN, PUBLISHED)], [['later'], ['due']])


class EarlyActionPlan(unittest.TestCase):
    def test_a_plan_ends_no_step_whenever_it_is_agreed(self):
        for area in YEARS:
            for story in WRITTEN, NO_REVIEW, MET + 'rapid-review-sent local-review-decided local-review-commissioned':
                events = story.split()
                expected = open_ids(follow(area, story)) - {'action-plan-agreed'} | {'actions-completed'}
                for place in range(len(events) + 1):
                    with self.subTest(area=area, story=story, place=place):
                        result = follow(area, ' '.join([*events[:place], PLAN, *events[place:]]))
                        self.assertLessEqual(expected, open_ids(result))

    def test_the_rapid_review_keeps_its_steps(self):
        for area in YEARS:
            result = follow(area, 'notification-sent ' + PLAN)
            self.assertEqual(result.review.stage, 'rapid-review')
            self.assertLessEqual({'rapid-review-convened', 'facts-gathered', 'actions-completed'}, open_ids(result))

    def test_notifying_stays_due_with_no_date_of_awareness(self):
        for area, year in YEARS.items():
            for facts, step in (HARM, 'notification-sent'), ({'child-died': True}, 'find-out'):
                record = open_area(area, f'{year}-12-31').create('incident')
                record.add('facts', facts)
                before = open_ids(record.evaluate())
                record.add('action-plan-agreed')
                self.assertLessEqual(before | {step, 'actions-completed'}, open_ids(record.evaluate()), area)

    def test_completed_actions_end_no_step_if_the_plan_was_not_recorded(self):
        before, after = (open_ids(follow('stockport', MET + last)) for last in ('', 'actions-completed'))
        self.assertLessEqual(before | {'review-undertaken'}, after)

    def test_a_plan_does_not_wait_for_a_rapid_review_that_will_not_come(self):
        ruled_out = 'facts', dict.fromkeys(HARM, False) | {'child-died': False}
        for event, fields in ruled_out, ('imported', {'stage': 'moderation'}):
            record = open_area('stockport', '2021-12-31').create('incident')
            record.add('authority-aware', at='2021-02-02')
            record.add(event, fields, at='2021-06-01')
            for step in 'action-plan-agreed', 'actions-completed', 'action-plan-moderated':
                record.add(step, at='2021-06-02')
            self.assertIn('action-plan-signed-off', open_ids(record.evaluate()), event)

    def test_the_report_keeps_its_date_for_sending(self):
        before, after = (find(follow('durham', LOCAL + plan), 'report-sent-before-publication') for plan in ('', PLAN))
        self.assertIsNotNone(before.due)
        self.assertEqual((after.state, after.due), (before.state, before.due))

    def test_the_actions_follow_a_review_that_is_called_off(self):
        result = follow('durham', LOCAL + PLAN + 'no-review-decided')
        self.assertEqual(result.review.stage, 'learning-and-actions')
        self.assertIn('actions-completed', open_ids(result))
        self.assertNotIn('local-review-commissioned', open_ids(result))

    def test_the_wait_for_the_national_panel_does_not_lead_over_the_actions(self):
        result = follow('durham', NO_REVIEW + PLAN)
        self.assertEqual((find(result, 'panel-answered').state, first_step(result)), ('due', 'actions-completed'))

    def test_stockports_actions_can_be_finished_first(self):
        early = LOCAL + 'local-review-commissioned ' + PLAN
        rest = ' review-written report-sent-before-publication local-review-published'
        moderated = 'actions-completed action-plan-moderated'
        for steps, stage, status in (('actions-completed', 'moderation', 'open'), (moderated, 'sign-off', 'open'),
                                     (moderated + ' action-plan-signed-off', 'sign-off', 'open')):
            during, after = follow('stockport', early + steps), follow('stockport', early + steps + rest)
            self.assertEqual((during.review.stage, list(during.review.breaches)), ('local-review', []))
            self.assertIn('review-written', open_ids(during))
            self.assertEqual((after.review.stage, after.status), (stage, status))

    def test_retracting_the_decision_ends_the_wait(self):
        record = start(open_area('durham', '2026-12-31'), '2026-02-02')
        entries = {event: record.add(event, at='2026-02-10') for event in (LOCAL + PLAN).split()}
        self.assertEqual(record.evaluate('2026-02-11').review.stage, 'with-the-panel')
        record.retract(entries['local-review-decided'], 'Wrong record')
        self.assertEqual(record.evaluate('2026-02-11').review.stage, 'learning-and-actions')


class OwnSteps(unittest.TestCase):
    COPIES = {'recommendations-sent-to-department', 'recommendations-sent-to-ofsted'}

    def test_cheshire_wests_executive_endorses_the_report_before_it_is_sent(self):
        result = follow(CHESHIRE, WRITTEN)
        self.assertEqual(first_step(result), 'report-endorsed')
        self.assertIn('Executive', find(result, 'report-endorsed').who)
        self.assertNotIn('report-endorsed', open_ids(follow(CHESHIRE, LOCAL + 'local-review-commissioned')))

    def test_only_a_published_report_goes_to_the_nspcc(self):
        publishing = {'published-in-nspcc-repository', 'published-on-own-site', 'local-review-published'}
        self.assertEqual(open_ids(follow(CHESHIRE, PUBLISHED)) & publishing, {'published-in-nspcc-repository'})
        for events in WRITTEN + 'publication-withheld', WRITTEN + PLAN + 'publication-withheld', NO_REVIEW + PLAN:
            pending = with_state(follow(CHESHIRE, events), 'due', 'overdue', 'later')
            self.assertIn('actions-completed', pending)
            self.assertEqual(pending & publishing, set(), events)

    def test_stockports_copies_outlast_sending_the_review(self):
        for events in NO_REVIEW, NO_REVIEW + PLAN, LOCAL + 'local-review-commissioned':
            self.assertLessEqual(self.COPIES, open_ids(follow('stockport', events)), events)

    def test_copies_that_were_never_sent_are_named_when_they_end(self):
        for ending in 'panel-answered', 'review-closed':
            result = follow('stockport', NO_REVIEW + ending)
            self.assertLessEqual(self.COPIES, {item.id for item in result.ended_undone})
        self.assertEqual(result.status, 'closed')

    def test_an_imported_review_needs_no_copies(self):
        record = open_area('stockport', '2021-12-31').create('incident')
        record.add('imported', stage='with-the-panel', at='2021-12-01')
        self.assertEqual(open_ids(record.evaluate()) & {*self.COPIES, 'panel-answered'}, {'panel-answered'})

    def test_stockports_brief_and_plan_are_the_practice_improvement_partnerships(self):
        for events in NO_REVIEW, PUBLISHED:
            result = follow('stockport', events)
            for step in 'brief-cascaded', 'action-plan-agreed':
                item = find(result, step)
                self.assertEqual((item.state, item.who), ('due', 'the Practice Improvement Partnership'))

    def test_ofsted_is_informed_in_2010_unless_the_criteria_are_not_met(self):
        self.assertEqual([find(follow('stockport', events, 2011), 'ofsted-told').state == 'due'
                          for events in ('criteria-met', 'criteria-not-met')], [True, False])


class TellingThePartners(unittest.TestCase):
    def notify(self, area='durham'):
        year = YEARS[area]
        record = start(open_area(area, f'{year}-02-10T12:00'), f'{year}-02-02')
        record.add('notification-sent', at=f'{year}-02-03')
        return record

    def test_notifying_leaves_it_open_behind_the_review(self):
        for area in YEARS:
            result = self.notify(area).evaluate()
            steps = [step.checklist_id for step in result.summary.steps]
            self.assertEqual(find(result, 'partners-aware').state, 'due')
            self.assertGreater(steps.index('partners-aware'), steps.index('rapid-review-sent'))
            self.assertEqual(result.summary.urgency, 'by')

    def test_it_ends_when_an_entry_shows_that_they_know(self):
        for event, fields, state in (('partners-aware', {}, 'done'), ('rapid-review-convened', {}, 'not-recorded'),
                                     ('information-requested', {'agencies': ['police', 'ICB']}, 'not-recorded'),
                                     ('information-requested', {'agencies': ['police', 'school']}, 'due'),
                                     ('partner-signed-off', {'by': 'local-authority'}, 'due')):
            record = self.notify()
            record.add(event, fields)
            self.assertEqual(find(record.evaluate(), 'partners-aware').state, state, (event, fields))


class UndatedPartnersAware(unittest.TestCase):
    """Stockport notifies on Thursday 10 October 2019, and 15 working days later is 31 October."""

    def tell(self, now, *later, **fields):
        record = start(open_area('stockport', f'{now}T12:00'), '2019-10-07')
        record.add('notification-sent', at='2019-10-10')
        record.add('partners-aware', **fields)
        for event in later:
            record.add(event)
        result = record.evaluate()
        self.assertEqual(find(result, 'partners-aware').state, 'done')
        return next((str(clock.due), clock.state) for clock in result.clocks if clock.id == 'rapid-review')

    def test_it_does_not_move_the_review(self):
        self.assertEqual(self.tell('2019-10-14'), ('2019-10-31', 'running'))
        self.assertEqual(self.tell('2019-11-18'), ('2019-10-31', 'overdue'))

    def test_an_overdue_review_is_still_late_once_it_is_sent(self):
        self.assertEqual(self.tell('2019-11-18', 'rapid-review-sent'), ('2019-10-31', 'met-late'))

    def test_the_real_date_starts_the_review(self):
        self.assertEqual(self.tell('2019-11-01', at='2019-10-14'), ('2019-11-04', 'running'))


class CareLeavers(unittest.TestCase):
    DIED = {'child-died': True, 'in-area': True, 'looked-after': False, 'abuse-or-neglect-known-or-suspected': False}

    def evaluate(self, *children):
        record = open_area('york', '2026-10-06').create('incident')
        for facts in children:
            record.add('facts', self.DIED | facts, at='2026-10-05')
        result = record.evaluate()
        return result.incident.notifiable, 'care-leaver-under-25' in [question.fact for question in result.questions]

    def test_nobody_is_asked_about_a_child_under_15(self):
        self.assertEqual([self.evaluate(facts) for facts in ({'age': 0}, {'age': 14}, {'age': 15}, {})],
                         [('no', False)] * 2 + [('undetermined', True)] * 2)

    def test_a_yes_still_counts(self):
        self.assertEqual(self.evaluate({'age': 0, 'care-leaver-under-25': True}), ('yes', False))

    def test_an_older_child_in_the_same_incident_is_asked_about(self):
        self.assertEqual(self.evaluate({'age': 0, 'child': 'A'}, {'age': 17, 'child': 'B'}), ('undetermined', True))


class ChangedAnswer(unittest.TestCase):
    ABUSE = 'abuse-or-neglect-known-or-suspected'

    def make(self, first, later):
        record = open_area('devon', '2026-12-22').create('incident')
        record.add('authority-aware', at='2026-09-07')
        record.add('facts', {'child-died': True, 'in-area': True} | first, at='2026-09-07')
        record.add('facts', later, at='2026-12-21')
        return record

    def names_decision(self, result):
        return any('criteria were not met' in notice for notice in result.summary.notices)

    def test_the_summary_names_the_decision_but_never_offers_it(self):
        for later in self.ABUSE, 'non-accidental-injury':
            result = self.make({self.ABUSE: False}, {later: True}).evaluate()
            item = find(result, 'notification-sent')
            self.assertEqual((item.state, str(item.due)), ('overdue', '2026-09-14'))
            self.assertTrue(self.names_decision(result))
            self.assertIn('notification-sent', [step.act for step in result.next_steps])
            self.assertNotIn('criteria-not-met', [step.act for step in (*result.next_steps, *result.checklist)])

    def test_the_dated_decision_restarts_the_time(self):
        """Five working days from Monday 21 December leave out 25 and 28 December."""
        record = self.make({self.ABUSE: False}, {self.ABUSE: True})
        record.add('criteria-not-met', at='2026-09-09')
        result = record.evaluate()
        item = find(result, 'notification-sent')
        self.assertEqual((item.state, str(item.due), self.names_decision(result)), ('due', '2026-12-30', False))

    def test_it_is_not_named_if_the_answer_was_never_no(self):
        for first in {}, {self.ABUSE: True}, {'child-seriously-harmed': False}:
            result = self.make(first, {self.ABUSE: True}).evaluate()
            self.assertEqual((find(result, 'notification-sent').state, self.names_decision(result)), ('overdue', False))


class OverdueBefore2018(unittest.TestCase):
    def evaluate(self, day, facts, *events):
        record = open_area('stockport', '2018-05-31').create('incident')
        record.add('authority-aware', at='2018-02-02')
        record.add('facts', facts, at='2018-02-02')
        for event in events:
            record.add(event, at='2018-02-05')
        return record.evaluate(day)

    def test_the_headline_says_so_once(self):
        for facts in HARM, HARM | {'child-died': True}, {'child-died': True}:
            for events in (), ('serious-case-review-decided',):
                for day, state in ('2018-02-08', 'due'), ('2018-02-20', 'overdue'), ('2018-04-20', 'overdue'):
                    with self.subTest(facts=facts, events=events, day=day):
                        result = self.evaluate(day, facts, *events)
                        self.assertEqual(find(result, 'ofsted-told').state, state)
                        mentions = re.findall('overdue|was due', result.summary.headline)
                        self.assertEqual(len(mentions), int(state == 'overdue'))

    def test_it_stops_once_ofsted_is_notified(self):
        result = self.evaluate('2018-02-20', HARM, 'ofsted-told')
        self.assertEqual(find(result, 'ofsted-told').state, 'done')
        self.assertNotIn('overdue', result.summary.headline)


if __name__ == '__main__':
    unittest.main()
