# SPDX-License-Identifier: LGPL-2.1-or-later
"""A source says once what it does not record, and that work is then not known instead of late."""
import unittest

import safeguard
from feeding import Feed, abuse, accepted, area, child, name, rows

ON_PLAN = f'{child(70)} ; 70 child-protection-plan-began ; 2 child-seen'
IN_CARE = f'{child(15)} ; 15 became-looked-after placement-type=other ; 13 looked-after-child-visited'


def lacking(not_held, *parts, **fields):
    return Feed(*parts, live=400).send(*parts, not_held=not_held.split(), **fields)


def states(feed):
    return {name(item): item.state for item in feed.record.evaluate().checklist}


def not_checked(feed):
    return [found.message for found in feed.record.evaluate().findings if found.code == 'not-checked']


class TaskTest(unittest.TestCase):
    def test_a_task_that_needs_such_an_event_is_not_known(self):
        self.assertIn('overdue', Feed(ON_PLAN).listed)
        feed = lacking('core-group-held', ON_PLAN)
        [item] = [item for item in feed.record.evaluate().checklist if name(item) == 'core-group']
        self.assertEqual((item.state, item.due), ('not-recorded', None))
        self.assertNotIn('overdue', feed.listed)
        self.assertIn('first-review-conference', feed.work)

    def test_it_does_not_expire_when_such_a_row_arrives(self):
        feed = lacking('core-group-held', ON_PLAN, '65 core-group-held')
        self.assertEqual((states(feed)['core-group'], states(feed)['later-core-group']), ('done', 'not-recorded'))

    def test_a_task_can_be_named_alone(self):
        history = f'{child(30)} ; 30 referral-received ; 29 referral-decided ; 29 child-protection-plan-began'
        self.assertLessEqual({'plan-visit', 'core-group'}, Feed(history).work)
        self.assertEqual(Feed(history).work - lacking('plan-visit', history).work, {'plan-visit'})

    def test_ticks_can_have_exceptions(self):
        self.assertLessEqual({'placement-plan', 'care-plan'}, Feed(IN_CARE).work)
        feed = lacking('step-done', IN_CARE, held=['care-plan'])
        self.assertEqual((states(feed)['placement-plan'], states(feed)['care-plan']), ('not-recorded', 'overdue'))

    def test_a_task_that_a_row_can_end_needs_no_tick(self):
        self.assertIn('contact-decision', lacking('step-done', child(9), '9 contact-received').pressing)
        self.assertIn('finish-closing', lacking('step-done', ON_PLAN, '1 case-closed').pressing)
        self.assertEqual(lacking('step-done', accepted(150), '120 assessment-completed').work,
                         {'decide-next-step', 'manager-review'})

    def test_it_starts_no_review_of_a_delay(self):
        history = f'{child(200)} ; 200 child-in-need-plan-began ; 3 child-seen'
        self.assertIn('manager-review', Feed(history, live=400).pressing)
        self.assertEqual(lacking('child-in-need-review-held', history).work, {'need-plan-visit'})

    def test_a_case_with_only_such_work_has_not_stalled(self):
        self.assertEqual(lacking('private-fostering-visited', child(200), '200 private-fostering-notified').listed, [])

    def test_it_starts_no_review_of_a_closure(self):
        for not_held, history in [
                ('see-in-assessment', f'{child(60)} ; 60 referral-received ; 59 assessment-started ; '
                                      '30 assessment-completed ; 29 case-closed'),
                ('strategy-discussion', f'{abuse(60)} ; 59 referral-decided ; 58 child-seen ; '
                                        '30 assessment-completed ; 29 case-closed')]:
            with self.subTest(not_held):
                self.assertIn('manager-review', Feed(history).work)
                self.assertNotIn('manager-review', lacking(not_held, history).work)

    def test_danger_is_never_hidden(self):
        feed = lacking('facts immediate-danger-ended call-999 step-done', child(60), '60 immediate-danger')
        self.assertTrue(feed.danger)
        self.assertEqual(feed.listed[0], 'danger')
        self.assertIn('call-999', feed.work)

    def test_suspected_harm_and_a_death_are_shown_for_a_week(self):
        for ago in 7, 8:
            harm = lacking('strategy-discussion', abuse(ago))
            self.assertEqual('strategy-discussion' in harm.pressing, ago == 7)
            death = lacking('step-done child-death-response', accepted(20), f'{ago} facts child-died')
            self.assertEqual('child-death-response' in death.pressing, ago == 7)

    def test_the_warning_about_the_family_stays(self):
        summary = lacking('strategy-discussion step-done', abuse(20)).record.evaluate().summary
        self.assertEqual(summary.tell_family, Feed(abuse(20)).record.evaluate().summary.tell_family)
        self.assertNotIn('strategy discussion', summary.headline)


class StatementTest(unittest.TestCase):
    def test_the_result_says_what_was_not_checked(self):
        self.assertEqual(not_checked(Feed(ON_PLAN)), [])
        [message] = not_checked(lacking('see-in-enquiry core-group-held see-in-assessment', ON_PLAN))
        self.assertTrue(message.endswith(': core groups, seeing the child in an assessment or enquiry.'), message)

    def test_it_is_said_once_and_can_be_withdrawn(self):
        feed = lacking('core-group-held step-done', ON_PLAN)
        revision = feed.record.revision
        self.assertNotIn('core-group', feed.send(ON_PLAN).work)
        self.assertEqual(feed.send(ON_PLAN, not_held='Step-done, core_group_held').record.revision, revision)
        self.assertIn('core-group', feed.send(ON_PLAN, not_held=[]).work)
        self.assertEqual(not_checked(feed), [])

    def test_it_outlasts_an_erasure(self):
        feed = lacking('core-group-held', ON_PLAN)
        feed.record.erase('r3', 'Another child')
        self.assertNotIn('core-group', feed.send(ON_PLAN).work)

    def test_a_mistake_changes_nothing(self):
        for kind, fields in [('concern', {'not_held': ['core-groups']}), ('concern', {'held': ['care-plan']}),
                             ('concern', {'not_held': ['step-done'], 'held': ['child-seen']}),
                             ('concern', {'not_held': {'a': 1}}), ('incident', {'not_held': ['step-done']})]:
            record = area().create(kind, 'r')
            with self.subTest(fields), self.assertRaises(safeguard.Error):
                record.sync(rows('1 facts'), **fields)
            self.assertEqual(record.revision, 0)


if __name__ == '__main__':
    unittest.main()
