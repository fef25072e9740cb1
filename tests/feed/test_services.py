# SPDX-License-Identifier: LGPL-2.1-or-later
"""Short breaks and leaving care, and the duties in care that began before a feed went live."""
import unittest

from feeding import Feed, accepted, child, day, first_load, list_open, name, typed

ASSESSED = f'{accepted(500)} ; 470 assessment-completed'
LEFT_CARE = f'{child(900, "2008-03")} ; 900 became-looked-after ; 284 ceased-to-be-looked-after'


def due(record):
    return {name(item): (str(item.due), item.state) for item in list_open(record)}


class ShortBreaksTest(unittest.TestCase):
    """Regulation 48(3)(d) allows three months for the first review, and six for each later one."""

    def test_the_first_review(self):
        self.assertEqual(day(100), '2026-09-01')
        for record in typed(ASSESSED, '100 short-breaks-began'), first_load(ASSESSED, '100 short-breaks-began').record:
            self.assertEqual(due(record), {'short-break-first-review': ('2026-12-01', 'overdue'),
                                           'short-break-first-visit': ('2026-12-01', 'overdue')})

    def test_each_later_review(self):
        history = ASSESSED, '469 short-breaks-began ; 400 looked-after-review-held ; 222 looked-after-review-held'
        self.assertEqual(day(222), '2026-05-02')
        self.assertEqual(due(first_load(*history).record)['short-break-review'], ('2026-11-02', 'overdue'))
        feed = first_load(*history, '100 looked-after-review-held ; 100 looked-after-child-visited')
        self.assertEqual(due(feed.record), {'short-break-review': ('2027-03-01', 'due'),
                                            'short-break-visit': ('2027-03-01', 'due')})

    def test_their_end_needs_a_decision(self):
        self.assertEqual(Feed(ASSESSED, '30 short-breaks-began ; 3 short-breaks-ended').work, {'decide-next-step'})

    def test_full_time_care_replaces_them(self):
        work = Feed(ASSESSED, '30 short-breaks-began ; 3 became-looked-after').work
        self.assertIn('looked-after-first-review', work)
        self.assertNotIn('short-break-first-review', work)

    def test_they_end_none_of_the_duties_in_care(self):
        history = child(30), '30 became-looked-after'
        self.assertEqual(Feed(*history, '3 short-breaks-began').work, Feed(*history).work)


class LeavingCareTest(unittest.TestCase):
    def test_the_case_is_open_and_quiet(self):
        self.assertIn('manager-review', first_load(LEFT_CARE).pressing)
        feed = first_load(LEFT_CARE, '284 became-care-leaver')
        self.assertEqual((feed.work, feed.listed, feed.record.evaluate().status), (set(), [], 'open'))

    def test_danger_is_still_shown(self):
        self.assertTrue(first_load(LEFT_CARE, '284 became-care-leaver ; 1 immediate-danger').danger)

    def test_a_younger_child_still_needs_a_decision(self):
        feed = Feed(child(30), '30 became-looked-after ; 3 ceased-to-be-looked-after ; 3 became-care-leaver')
        self.assertIn('decide-next-step', feed.work)

    def test_it_does_not_end_care(self):
        history = child(30, '2010-03'), '30 became-looked-after'
        self.assertEqual(Feed(*history, '3 became-care-leaver').work, Feed(*history).work)


class BeforeGoLiveTest(unittest.TestCase):
    def test_a_care_plan_that_was_never_written(self):
        history = child(20), '20 became-looked-after'
        self.assertEqual(due(first_load(*history).record)['care-plan'][1], 'overdue')
        self.assertNotIn('care-plan', first_load(*history, '12 step-done step=care-plan').work)
        self.assertNotIn('care-plan', first_load(*history, '2 looked-after-review-held').work)

    def test_a_young_person_who_has_no_pathway_plan(self):
        history = child(700, '2010-05-01'), '700 became-looked-after'
        self.assertEqual(due(first_load(*history).record)['leaving-care-assessment'], ('2026-08-01', 'overdue'))
        done = '150 step-done step=leaving-care-assessment ; 149 step-done step=pathway-plan'
        self.assertFalse({'leaving-care-assessment', 'pathway-plan'} & first_load(*history, done).work)


if __name__ == '__main__':
    unittest.main()
