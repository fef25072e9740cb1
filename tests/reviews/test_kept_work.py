# SPDX-License-Identifier: LGPL-2.1-or-later
"""Work that an incident's paperwork must not end, such as the check on other children."""
import unittest
from datetime import date, timedelta

import safeguard

CHECK = 'other-children-unrecorded'
HARM = 'authority-aware', 'facts child-seriously-harmed=yes abuse-or-neglect-known-or-suspected=yes in-area=yes'
NOTIFIED = *HARM, 1, 'notification-sent'
SENT = *NOTIFIED, 14, 'rapid-review-convened', 'no-review-decided', 2, 'rapid-review-sent'
CHECKED = 'immediate-action-done action=other-children'
LOCAL = *NOTIFIED, CHECKED, 14, 'local-review-decided', 'rapid-review-sent'


def evaluate(*steps, area='leeds', day=date(2026, 3, 2), is_entered_at_end=False):
    """A number lets that many days pass. Each entry is made on its own day."""
    end = day + timedelta(sum(step for step in steps if isinstance(step, int)))
    record = safeguard.Area.open(area, now=f'{end if is_entered_at_end else day}T15:00').create('incident')
    for step in steps:
        if isinstance(step, int):
            day += timedelta(step)
            record = safeguard.Area.open(area, now=f'{end if is_entered_at_end else day}T15:00').load(record.to_json())
        else:
            event, *fields = step.split()
            record.add(event, dict(field.split('=') for field in fields), at=str(day))
    return record.evaluate()


def find(result, name):
    return next((item for item in result.checklist if item.id == name), None)


class OtherChildren(unittest.TestCase):
    def test_sending_the_review_leaves_a_routine_task(self):
        result = evaluate(*SENT, 7)
        item = find(result, CHECK)
        self.assertEqual((item.state, item.urgency, result.summary.urgency), ('due', 'next', 'next'))
        self.assertEqual((item.act, item.subject), ('immediate-action-done', 'other-children'))

    def test_it_stays_as_done(self):
        self.assertEqual(find(evaluate(*SENT, 3, CHECKED), CHECK).state, 'done')

    def test_the_panels_answer_or_closure_ends_it(self):
        for ending in 'panel-answered outcome=agrees', 'review-closed':
            self.assertEqual(find(evaluate(*SENT, 20, ending), CHECK).state, 'not-needed', ending)
        self.assertEqual(evaluate(*SENT, 20, 'panel-answered outcome=agrees', 'review-closed').status, 'closed')

    def test_it_gives_way_to_the_check_itself(self):
        result = evaluate(*SENT, 1, 'step-reopened step=immediate-action-done/other-children')
        self.assertEqual([find(result, name).state for name in (CHECK, 'immediate-action-done/other-children')],
                         ['not-needed', 'due'])

    def test_closing_early_makes_it_urgent_and_keeps_the_duty_in_the_headline(self):
        # 5 working days from 2 March, and 15 from 3 March.
        for steps, due in (HARM, '9 Mar 2026'), (NOTIFIED, '24 Mar 2026'):
            result = evaluate(*steps, 1, 'review-closed')
            self.assertEqual((find(result, CHECK).urgency, result.summary.steps[0].checklist_id), ('today', CHECK))
            self.assertIn(due, result.summary.headline)
            self.assertEqual(result.summary.headline.count('today'), 1)

    def test_the_late_paperwork_does_not_end_it(self):
        steps = *NOTIFIED, 1, 'review-closed', 9, 'rapid-review-sent'
        self.assertEqual(find(evaluate(*steps), CHECK).state, 'due')
        self.assertEqual(find(evaluate(*steps, CHECKED), CHECK).state, 'done')

    def test_a_late_correction_does_not_end_it(self):
        record = safeguard.Area.open('leeds', now='2026-03-02T15:00').create('incident')
        record.add('authority-aware')
        record.add('facts', child_seriously_harmed=True, abuse_or_neglect_known_or_suspected=True, in_area=True)
        record.add('notification-sent')
        record = safeguard.Area.open('leeds', now='2026-03-16T15:00').load(record.to_json())
        sent = record.add('rapid-review-sent')
        record = safeguard.Area.open('leeds', now='2026-08-03T15:00').load(record.to_json())
        record.correct(sent, 'Wrong date', at='2026-03-13')
        self.assertEqual(find(record.evaluate(), CHECK).state, 'due')

    def test_nobody_is_asked_needlessly(self):
        for result in (evaluate(*HARM, CHECKED, *SENT[2:]), evaluate(*HARM, 'imported stage=publication'),
                       evaluate(*SENT, 100, is_entered_at_end=True)):
            self.assertTrue(result.checklist)
            self.assertIsNone(find(result, CHECK))


class StrategyDiscussion(unittest.TestCase):
    TASK, HELD = 'strategy-discussion-unrecorded', 'immediate-action-done action=strategy-discussion'

    def test_paperwork_leaves_a_routine_task(self):
        for steps in (*SENT, 7), (*NOTIFIED, 1, 'review-closed'):
            item = find(evaluate(*steps), self.TASK)
            self.assertEqual((item.state, item.urgency, item.act, item.subject),
                             ('due', 'next', 'immediate-action-done', 'strategy-discussion'))
            self.assertEqual(find(evaluate(*steps, self.HELD), self.TASK).state, 'done')

    def test_so_does_the_one_for_harmed_siblings(self):
        item = find(evaluate(*HARM, 'facts sibling-harmed=yes', self.HELD, *SENT[2:]), 'harmed-siblings-unrecorded')
        self.assertEqual((item.state, item.subject), ('due', 'harmed-siblings'))

    def test_the_panels_answer_ends_it(self):
        self.assertEqual(find(evaluate(*SENT, 20, 'panel-answered outcome=agrees'), self.TASK).state, 'not-needed')

    def test_nobody_is_asked_needlessly(self):
        died = HARM[0], HARM[1].replace('child-seriously-harmed', 'child-died')
        for result in (evaluate(*HARM, self.HELD, *SENT[2:]), evaluate(*HARM, 'imported stage=publication'),
                       evaluate(*SENT, 100, is_entered_at_end=True), evaluate(*died, *SENT[2:])):
            self.assertTrue(result.checklist)
            self.assertIsNone(find(result, self.TASK))


class DecisionAgainstTheFacts(unittest.TestCase):
    def test_a_missed_notification_stays_overdue(self):
        result = evaluate(*HARM, 8, 'criteria-not-met')
        item = find(result, 'contradicted-decision')
        self.assertEqual((item.state, item.due), ('overdue', date(2026, 3, 9)))
        self.assertIn('9 Mar 2026', result.summary.to_text())

    def test_a_decision_in_time_is_never_overdue(self):
        item = find(evaluate(*HARM, 7, 'criteria-not-met', 60), 'contradicted-decision')
        self.assertEqual((item.state, item.due), ('due', None))

    def test_correcting_the_facts_ends_it(self):
        result = evaluate(*HARM, 40, 'criteria-not-met', 'facts abuse-or-neglect-known-or-suspected=no')
        self.assertEqual(find(result, 'contradicted-decision').state, 'not-needed')


class Closing(unittest.TestCase):
    def test_it_waits_for_the_report(self):
        result = evaluate(*LOCAL, 9, 'review-closed')
        names = 'local-review-commissioned', 'reviewer-checked', 'review-closed'
        self.assertEqual([find(result, name).state for name in names], ['due', 'due', 'later'])

    def test_it_does_not_wait_for_a_report_that_is_written_or_not_needed(self):
        for event in ('review-written', 'no-review-decided', 'national-review-decided',
                      'panel-answered outcome=national-review'):
            for steps in (event, 'review-closed'), ('review-closed', 1, event):
                result = evaluate(*LOCAL, 30, *steps)
                self.assertEqual(find(result, 'review-closed').state, 'done', steps)
                self.assertNotIn(find(result, 'local-review-commissioned').state, ('due', 'overdue'), steps)


class SalfordsProgressReport(unittest.TestCase):
    EARLY = 'action-plan-agreed', 5, 'actions-completed'
    PUBLISHED = 50, 'review-written', 20, 'local-review-published', 3

    def state(self, *steps):
        result = evaluate(*LOCAL, 5, 'local-review-commissioned', 5, *steps, area='salford', day=date(2023, 1, 9))
        return find(result, 'progress-reported').state

    def test_finished_actions_need_no_report(self):
        self.assertEqual(self.state(*self.PUBLISHED, *self.EARLY), 'not-recorded')
        self.assertEqual(self.state(*self.EARLY, *self.PUBLISHED, *self.EARLY), 'not-recorded')

    def test_early_actions_leave_it_waiting(self):
        self.assertEqual(self.state(*self.EARLY), 'later')
        self.assertEqual(self.state(*self.EARLY, *self.PUBLISHED), 'later')

    def test_the_reviews_own_actions_need_a_report(self):
        for agreed in 'action-plan-agreed', 'action-agreed action=A2 what=Training owner=police':
            self.assertEqual(self.state(*self.EARLY, *self.PUBLISHED, agreed), 'due', agreed)

    def test_closure_ends_it(self):
        self.assertEqual(self.state(*self.EARLY, *self.PUBLISHED, 'review-closed'), 'not-recorded')


if __name__ == '__main__':
    unittest.main()
