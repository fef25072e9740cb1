# SPDX-License-Identifier: LGPL-2.1-or-later
"""A fed record can be copied to a typed one, which keeps its work."""
import unittest

import safeguard
from feeding import CLOSED, PLAN, Feed, abuse, area, child, first_load, list_open, name, warnings, work

ON_PLAN = f'{child(70)} ; 70 child-protection-plan-began ; 2 child-seen'


def copy(feed):
    return area().load(feed.record.to_typed().to_json())


def dates(record):
    return {item.id: (item.state, item.due) for item in list_open(record)}


class CopyTest(unittest.TestCase):
    def test_it_has_the_same_work_and_takes_entries(self):
        for history in PLAN, ON_PLAN, abuse(2), f'{child(9)} ; 1 immediate-danger':
            with self.subTest(history):
                feed = Feed(history)
                feed.record.set_extra('x-team', 'North')
                typed = copy(feed)
                self.assertTrue(dates(typed))
                self.assertEqual((dates(typed), typed.id, typed.find_extra('x-team')),
                                 (dates(feed.record), 'r', 'North'))
                typed.add('child-seen')
                typed.retract('r2', 'Another child')
                self.assertRaises(safeguard.Error, typed.sync, [])
                self.assertRaises(safeguard.Error, feed.record.add, 'child-seen')

    def test_it_has_only_the_current_rows(self):
        feed = Feed(PLAN, '5 child-seen').send(PLAN.replace('10 child-seen', '9 child-seen'), accept=['r9'])
        self.assertEqual([event.id for event in copy(feed).events], [f'r{n}' for n in range(1, 9)])

    def test_an_old_closed_case_stays_closed(self):
        unseen = (f'{child(300)} ; 300 referral-received ; 299 assessment-started ; 270 assessment-completed ; '
                  '269 case-closed')
        for feed in first_load(CLOSED), first_load(unseen).send(unseen, not_held=['see-in-assessment']):
            self.assertEqual(copy(feed).evaluate().status, 'closed')

    def test_old_danger_that_nobody_ended_is_shown_again(self):
        feed = first_load(child(400), '400 facts immediate-danger ; 390 case-closed')
        self.assertEqual((feed.danger, copy(feed).evaluate().summary.danger), (False, True))

    def test_work_that_was_not_known_is_asked_about_and_is_not_late(self):
        typed = copy(Feed(ON_PLAN).send(ON_PLAN, not_held=['core-group-held', 'step-done']))
        [task] = [item for item in list_open(typed) if item.act == 'core-group-held']
        self.assertEqual((task.state, task.suggested, warnings(typed)), ('due', True, []))
        self.assertNotIn('manager-review', work(typed))
        typed.add('core-group-held')
        self.assertIn('later-core-group', map(name, list_open(typed)))

    def test_another_kind_of_record(self):
        feed = Feed('2 authority-aware ; 2 facts child-died abuse-or-neglect-known-or-suspected in-area',
                    kind='incident')
        self.assertIn('notification-sent', work(copy(feed)))

    def test_it_is_rejected_if_work_would_be_lost(self):
        for record in Feed(child(9), '1 referral-received ref=7').record, area().create('concern'):
            with self.assertRaises(safeguard.Error) as caught:
                record.to_typed()
            self.assertEqual(caught.exception.code, 'other-source')


if __name__ == '__main__':
    unittest.main()
