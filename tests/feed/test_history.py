# SPDX-License-Identifier: LGPL-2.1-or-later
"""An episode that closed before `live-from` lists nobody, unless its harm is recent. Every detail is invented."""
import json
import pathlib
import tempfile
import unittest

import safeguard
from feeding import (CLOSED, OK, PLAN, TOLD, Feed, abuse, accepted, area, child, day, first_load, pupil, rows, typed,
                     work)

DISCUSSION = 'strategy-discussion'
AUDIT = 'history-ended-protection'


class Closures(unittest.TestCase):
    def test_an_old_closure_ends_work_and_danger(self):
        for history in (abuse(400), f'{child(400)} ; 400 facts immediate-danger',
                        f'{accepted(500)} ; 400 facts child-died death-expected'):
            with self.subTest(history):
                feed = first_load(history, f'390 case-closed {OK}')
                self.assertEqual((feed.danger, feed.work, feed.listed), (False, set(), []))
                self.assertTrue(feed.record.evaluate().ended_undone)
                self.assertTrue(Feed(history, f'390 case-closed {OK}', live=None).pressing)

    def test_the_first_load_names_what_history_ended_once(self):
        for history in abuse(400), f'{child(400)} ; 400 facts immediate-danger':
            parts = history, '390 case-closed id=end'
            feed = first_load(*parts)
            self.assertEqual(feed.having(AUDIT), {'end'})
            self.assertEqual(feed.send(*parts, '0 contact-received').having(AUDIT), set())
        self.assertEqual(first_load(CLOSED).having(AUDIT), set())

    def test_grave_work_stays_for_three_months(self):
        for history, task in (
                (lambda ago: f'{pupil(ago)} ; {ago} facts sexual-abuse child-told', 'refer'),
                (lambda ago: f'{pupil(ago)} ; {ago} fgm-found', 'fgm-report'),
                (lambda ago: f'{accepted(200)} ; {ago} child-death-known', 'check-siblings'),
                (lambda ago: f'{child(ago)} ; {ago} allegation-known ; {ago} contact-received', 'lado-informed'),
                (abuse, DISCUSSION), (lambda ago: f'{child(ago)} ; {ago} facts immediate-danger', 'call-999')):
            with self.subTest(task):
                self.assertEqual([task in first_load(history(ago), f'{ago - 1} case-closed').work for ago in (92, 93)],
                                 [True, False])

    def test_a_closure_in_place_of_a_conference_or_before_a_birth_is_reviewed(self):
        self.assertIn('manager-review', first_load(
            accepted(50, 'non-accidental-injury'),
            '46 strategy-discussion enquiry ; 35 section-47-enquiry-completed conference ; 33 case-closed').work)
        self.assertTrue(first_load('90 facts record-keeper=social-worker expected-birth=~-20 ; 90 referral-received',
                                   '90 risk-to-unborn-child-known ; 89 referral-decided ; 40 case-closed').listed)

    def test_other_work_stays_for_four_weeks(self):
        self.assertEqual([bool(first_load(child(ago), f'{ago} facts neglect ; {ago} referral-received',
                                          f'{ago} case-closed sequence=1').work) for ago in (28, 29)], [True, False])

    def test_only_a_feeds_old_closure_does_this(self):
        history = abuse(400), '390 case-closed'
        for record in (Feed(*history, live=390).record, typed(*history),
                       area().import_record('concern', rows(*history))):
            self.assertIn(DISCUSSION, work(record))

    def test_a_plan_or_a_missing_child_outlasts_it(self):
        self.assertIn('first-review-conference',
                      first_load(child(400), '400 child-protection-plan-began ; 300 case-closed').work)
        self.assertTrue(first_load(child(400), '400 referral-received ; 350 went-missing ; 300 case-closed').pressing)

    def test_so_does_care_or_an_enquiry(self):
        for start, task in (('became-looked-after', 'looked-after-first-review'),
                            ('strategy-discussion enquiry', 'section-47-enquiry')):
            self.assertIn(task, first_load(accepted(400, 'abuse'), f'390 {start} ; 300 case-closed').work)

    def test_so_does_early_help(self):
        feed = first_load(child(400), '300 early-help-began ; 290 no-further-action')
        self.assertIn('early-help-review', feed.work)

    def test_an_episode_that_went_on_is_not_history(self):
        refused = f'{abuse(400)} ; 398 no-further-action'
        self.assertEqual([DISCUSSION in first_load(refused, f'{ago} referral-received').work for ago in (306, 305)],
                         [True, False])
        for type in 'decision-challenged', 'referral-sent', 'referral-decided':
            self.assertEqual([DISCUSSION in first_load(abuse(ago + 9), f'{ago + 7} no-further-action',
                                                       f'{ago} {type}').work
                              for ago in (92, 93)], [True, False], type)

    def test_a_recent_closure_is_live_if_it_names_another_report_or_was_recorded_later(self):
        self.assertIn(DISCUSSION, first_load(
            child(100), '100 facts sexual-abuse ; 95 facts additional-need id=n ; 90 no-further-action covers=n').work)
        self.assertEqual([DISCUSSION in Feed(abuse(120), f'100 case-closed recorded=~{ago}', live=20).work
                          for ago in (0, 100)], [True, False])

    def test_a_report_that_comes_after_the_closure_counts(self):
        self.assertIn(DISCUSSION, first_load(CLOSED, '200 facts sexual-abuse').work)
        self.assertIn(DISCUSSION, first_load(CLOSED, '280 facts sexual-abuse recorded=~0').work)

    def test_so_does_a_grave_one_that_arrives_later_unless_its_source_dates_it(self):
        for row, counts in (('280 facts sexual-abuse', True), ('280 facts sexual-abuse recorded=~280', False),
                            ('280 facts self-harm', False)):
            with self.subTest(row):
                self.assertEqual(bool(Feed(CLOSED, live=30, ago=1).send(CLOSED, row).work), counts)
                self.assertEqual(Feed(CLOSED, row, live=30).work, set())

    def test_a_small_amendment_or_a_rejection_is_no_new_arrival(self):
        danger = '280 facts immediate-danger'
        for change in 'ref=1', 'x-team=b':
            with self.subTest(change):
                late = Feed(CLOSED, ago=5, live=5).send(CLOSED, danger, ago=3)
                self.assertTrue(late.send(f'{CLOSED} {change}', danger).danger)
                old = Feed(CLOSED, danger, ago=5, live=5).send(CLOSED, f'{danger} {change}', ago=3)
                self.assertEqual([old.danger, old.send(CLOSED, danger).danger], [False, False])
        self.assertTrue(Feed(CLOSED, '280 facts neglect', ago=5, live=5).send(CLOSED, danger).danger)

    def test_only_another_type_or_a_recent_date_makes_an_old_row_new(self):
        danger = '280 immediate-danger'
        for old, new, counts in (('280 visit-attempted', danger, True), ('281 immediate-danger', danger, False),
                                 (danger, '80 immediate-danger', True),
                                 (danger, f'{danger} x-checked=yes', False)):
            with self.subTest(new):
                self.assertEqual(Feed(CLOSED, old, ago=5, live=5).send(CLOSED, new).danger, counts)

    def test_a_late_report_outlasts_a_night_in_which_it_or_its_closure_was_lost(self):
        danger = '280 facts immediate-danger'
        feed = Feed(CLOSED, '285 facts sexual-abuse id=a', ago=5, live=5)
        whole = CLOSED, '285 facts sexual-abuse id=a', f'{danger} id=b'
        feed.send(*whole, ago=4)
        self.assertEqual(feed.send(*whole[:2], ago=3).having('to-decide'), {'b'})
        feed.send(CLOSED.replace('case-closed', 'case-closd'), *whole[1:], ago=2)
        self.assertTrue(feed.send(*whole).danger)

    def test_a_disclosure_that_is_added_to_an_old_note_is_a_new_arrival(self):
        note = f'280 note text={TOLD}'
        as_new_row = Feed(CLOSED, ago=5, live=5).send(CLOSED, note).work
        self.assertIn('check-note', as_new_row)
        self.assertEqual(Feed(CLOSED, '280 note text=Routine', ago=5, live=5).send(CLOSED, note).work, as_new_row)
        self.assertEqual(Feed(CLOSED, note, ago=5, live=5).send(CLOSED, f'{note} x-team=b').work, set())

    def test_live_from_cannot_move_later(self):
        feed = Feed(abuse(200), '190 case-closed', live=195)
        with self.assertRaises(safeguard.Error) as caught:
            feed.send(abuse(200), '190 case-closed', live_from=day(0))
        self.assertEqual(caught.exception.code, 'wrong-value')
        self.assertIn(DISCUSSION, feed.send(abuse(200), '190 case-closed', live_from=day(300)).work)


class OpenCases(unittest.TestCase):
    LONG_PLAN = f'{accepted(400)} ; 370 assessment-completed ; 369 child-in-need-plan-began'

    def test_an_old_return_interview_ends_only_an_old_report_of_going_missing(self):
        def is_asked(ago, report='went-missing'):
            return 'decide-on-harm' in first_load(
                self.LONG_PLAN, f'{ago} {report} ; {ago - 1} child-found-or-returned',
                f'{ago - 2} return-home-interview-held').work
        self.assertEqual([is_asked(29), is_asked(28), is_asked(100, 'facts goes-missing self-harm')],
                         [False, True, True])

    def test_an_old_conference_ends_the_decision_on_its_report(self):
        report = f'{self.LONG_PLAN} ; 200 facts neglect'
        self.assertEqual(['decide-on-harm' in first_load(report, conference).work
                          for conference in ('', '180 initial-conference-held')], [True, False])

    def test_the_leaving_care_assessment_is_still_owed(self):
        feed = Feed(child(730, '2010-04-15'), '730 became-looked-after placement-type=other', live=200)
        self.assertIn('leaving-care-assessment', feed.work)

    def test_a_date_of_birth_beside_the_expected_date_records_the_birth(self):
        asked = ['record-birth' in first_load(
            f'370 facts record-keeper=social-worker expected-birth=~264 {born} ; 370 referral-received').work
            for born in ('', 'date-of-birth=~263')]
        self.assertEqual(asked, [True, False])


class Checks(unittest.TestCase):
    OVERLAP = '300 became-looked-after ; 200 ceased-to-be-looked-after ; 201 became-looked-after'

    def test_a_second_start_is_questioned(self):
        self.assertIn('check', Feed(self.OVERLAP, live=400).listed)
        self.assertIn('check', first_load(self.OVERLAP, '150 looked-after-review-held').listed)
        for start in 'child-protection-plan-began', 'child-in-need-plan-began', 'early-help-began':
            self.assertIn('check', Feed(f'30 {start} ; 20 {start}').listed, start)
        self.assertNotIn('check', Feed(self.OVERLAP.replace('201', '199'), live=400).listed)

    def test_a_closed_case_gets_no_check_from_old_rows(self):
        for odd in f'280 report-decided covers=r4 outcome=no-harm reason=Known {OK}', self.OVERLAP.replace('20', '28'):
            with self.subTest(odd):
                self.assertIn('check', Feed(CLOSED, odd, live=400).listed)
                self.assertEqual(first_load(CLOSED, odd).listed, [])
                self.assertNotIn('check', first_load(CLOSED, odd, '1 referral-received').listed)

    def test_an_areas_timescale_for_visits_questions_no_other_visit(self):
        pack = {'safeguard-pack': 1, 'id': 'ours', 'title': 'Our standards', 'overlays': 'kent',
                'in-force': {'from': '2018-01-01'},
                'timescales': {'add': {'plan-visit': {
                    'name': 'Visit under the plan', 'limit': '10 working days', 'repeats': {'every': '10 working days'},
                    'starts': 'child-protection-plan-began', 'met-by': 'child-seen'}}}}
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, 'ours.json')
            path.write_text(json.dumps(pack))
            ours = safeguard.Area.open('kent', now=f'{day(0)}T18:00', packs=[path])
        record = ours.create('concern', 'r')
        record.sync(rows(accepted(20), '10 child-seen'))
        states = [row['state'] for row in ours.list_due([record])]
        self.assertTrue(states)
        self.assertNotIn('check', states)


class NoWork(unittest.TestCase):
    def test_a_concern_with_only_identity_has_none(self):
        feed = Feed(child(3))
        self.assertEqual((feed.record.evaluate().status, feed.listed), ('closed', []))
        self.assertTrue(work(typed(child(3))))

    def test_nor_has_a_record_whose_rows_were_all_deleted(self):
        for kind, history in ('concern', PLAN), ('incident', '3 authority-aware ; 3 facts child-died abuse'):
            feed = Feed(history, kind=kind)
            self.assertTrue(feed.send().listed)
            self.assertEqual(feed.send(accept=list(feed.table)).listed, [])

    def test_but_an_incident_or_a_lost_report_has(self):
        for feed in (Feed('3 facts age=2', kind='incident'), Feed(kind='incident'),
                     Feed(f'{child(1)} sexual-abuse').send(child(1)), Feed(child(3), '3 referal-recieved')):
            self.assertTrue(feed.listed)


if __name__ == '__main__':
    unittest.main()
