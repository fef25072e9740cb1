# SPDX-License-Identifier: LGPL-2.1-or-later
"""A source says once what it does not record, and that work is then not known instead of late."""
import datetime
import unittest

import safeguard
from feeding import TODAY, Feed, abuse, accepted, area, child, day, name, rows, work

ON_PLAN = f'{child(70)} ; 70 child-protection-plan-began ; 2 child-seen'
IN_CARE = f'{child(15)} ; 15 became-looked-after placement-type=other ; 13 looked-after-child-visited'
OLD_PLAN = (f'{child(300)} ; 300 child-protection-plan-began ; 220 review-conference-held ; '
            '60 review-conference-held ; 2 child-seen')
TABLES = ('strategy-discussion report-decided core-group-held step-done child-death-response child-death-notified '
          'notify-looked-after-death')
ABUSE = 'facts sexual-abuse child-told'
PROTECTION = {'make-safe', 'strategy-discussion', 'medical-assessment'}


def fed_earlier(*parts, ago=1):
    return Feed(*parts, live=400, ago=ago, not_held=TABLES.split())


def later(record, days):
    return area(-days).load(record.to_json())


def lacking(not_held, *parts, **fields):
    """The feed has been live for 400 days, and each row arrived on its own date."""
    given, feed = rows(*parts), Feed(live=400, ago=400)
    for date in sorted({row['at'] for row in given}):
        feed.send([row for row in given if row['at'] <= date], ago=(TODAY - datetime.date.fromisoformat(date)).days)
    return feed.send(given, not_held=not_held.split(), accept=[row['id'] for row in given], **fields)


def loaded_today(*parts, live):
    return Feed(*parts, live=live, not_held=TABLES.split())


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

    def test_so_is_a_childs_immediate_safety(self):
        self.assertEqual(['get-medical-help' in lacking(TABLES, OLD_PLAN, f'{ago} facts suicidal').work
                          for ago in (7, 8)], [True, False])

    def test_the_warning_about_the_family_stays(self):
        summary = lacking('strategy-discussion step-done', abuse(20)).record.evaluate().summary
        self.assertEqual(summary.tell_family, Feed(abuse(20)).record.evaluate().summary.tell_family)
        self.assertNotIn('strategy discussion', summary.headline)


class NewsTest(unittest.TestCase):
    def test_late_news_has_a_week_from_its_arrival(self):
        for news, tasks in (ABUSE, PROTECTION), ('facts child-died', {'child-death-response', 'check-siblings'}):
            for recorded in '', f'recorded={day(0)}', f'recorded={day(9)}':
                with self.subTest(news=news, recorded=recorded):
                    feed = fed_earlier(OLD_PLAN).send(OLD_PLAN, f'9 {news} {recorded}')
                    self.assertLessEqual(tasks, feed.pressing)
                    self.assertLessEqual(tasks, work(later(feed.record, 7)))
                    self.assertFalse(tasks & work(later(feed.record, 8)))

    def test_a_late_missing_episode_is_news_unless_it_was_long_over(self):
        for ending, is_news in ('', True), ('11 child-found-or-returned', False):
            feed = fed_earlier(OLD_PLAN).send(OLD_PLAN, '13 went-missing', ending)
            self.assertEqual(('decide-on-harm' in feed.pressing, 'report-missing' in feed.pressing), (is_news, is_news))

    def test_a_recent_return_keeps_the_decision(self):
        for back, is_news in (0, True), (7, True), (8, False):
            feed = fed_earlier(OLD_PLAN).send(OLD_PLAN, '13 went-missing', f'{back} child-found-or-returned')
            self.assertEqual('decide-on-harm' in feed.pressing, is_news, back)

    def test_a_corrected_date_does_not_end_a_listed_decision(self):
        back = '9 child-found-or-returned'
        feed = fed_earlier(OLD_PLAN, ago=4).send(OLD_PLAN, '13 went-missing', back, ago=3)
        self.assertIn('decide-on-harm', feed.pressing)
        self.assertIn('decide-on-harm', feed.send(OLD_PLAN, '14 went-missing', back).pressing)

    def test_a_late_return_does_not_end_a_listed_decision(self):
        feed = fed_earlier(OLD_PLAN, ago=2).send(OLD_PLAN, '13 went-missing', ago=1)
        pressing = feed.send(OLD_PLAN, '13 went-missing', '11 child-found-or-returned').pressing
        self.assertEqual(pressing & {'decide-on-harm', 'report-missing'}, {'decide-on-harm'})

    def test_a_late_return_with_a_corrected_date_leaves_the_decision_its_week(self):
        feed = fed_earlier(OLD_PLAN, ago=2).send(OLD_PLAN, '13 went-missing', ago=1)
        feed.send(OLD_PLAN, '14 went-missing', '11 child-found-or-returned')
        for days, is_listed in (0, True), (6, True), (7, False):
            self.assertEqual('decide-on-harm' in work(later(feed.record, days)), is_listed, days)

    def test_a_repeated_return_raises_no_decision(self):
        episode = ('30 went-missing id=m', '28 child-found-or-returned id=b')
        feed = fed_earlier(OLD_PLAN, ago=40).send(OLD_PLAN, *episode, ago=2)
        self.assertNotIn('decide-on-harm', feed.send(OLD_PLAN, *episode, '29 child-found-or-returned id=c').pressing)

    def test_a_row_that_becomes_an_old_episode_raises_no_decision(self):
        for first in 'no-such-type', 'child-seen':
            feed = fed_earlier(OLD_PLAN, ago=40).send(OLD_PLAN, f'30 {first} id=m', ago=1)
            feed.send(OLD_PLAN, '30 went-missing id=m', '29 child-found-or-returned id=b')
            self.assertNotIn('decide-on-harm', feed.pressing, first)

    def test_a_typed_copy_raises_no_decision_for_a_corrected_return(self):
        feed = fed_earlier(OLD_PLAN, ago=40)
        feed.send(OLD_PLAN, '30 went-missing id=m', '28 child-found-or-returned id=b', ago=2)
        feed.send(OLD_PLAN, '30 went-missing id=m', '29 child-found-or-returned id=b')
        self.assertNotIn('decide-on-harm', work(feed.record.to_typed()))

    def test_a_return_typed_after_the_feed_keeps_the_decision(self):
        feed = fed_earlier(OLD_PLAN, ago=40).send(OLD_PLAN, '13 went-missing', ago=1)
        typed = later(feed.record.to_typed(), 1)
        typed.add('child-found-or-returned', at=day(11))
        self.assertIn('decide-on-harm', work(typed))

    def test_correcting_an_old_episode_after_the_feed_raises_no_decision(self):
        feed = fed_earlier(OLD_PLAN, ago=40)
        feed.send(OLD_PLAN, '30 went-missing id=m', '29 child-found-or-returned id=b', ago=1)
        for row in 'm', 'b':
            for days in 1, 200:
                typed = later(later(feed.record, 0).to_typed(), days)
                typed.correct(row, 'Wrong name', by='worker')
                self.assertNotIn('decide-on-harm', work(typed), (row, days))

    def test_correcting_a_recent_episode_after_the_feed_keeps_its_decision(self):
        feed = fed_earlier(OLD_PLAN, ago=40)
        feed.send(OLD_PLAN, '12 went-missing id=m', '3 child-found-or-returned id=b', ago=1)
        for row in 'm', 'b':
            for days in 1, 5, 200:
                typed = later(later(feed.record, 0).to_typed(), days)
                typed.correct(row, 'Wrong name', by='worker')
                self.assertIn('decide-on-harm', work(typed), (row, days))

    def test_the_report_on_a_retyped_row_agrees_with_the_record(self):
        episode = ['30 went-missing id=m', '29 no-such-type id=b']
        for first, stays in (episode, True), (['30 facts neglect id=m'], False):
            feed = Feed(OLD_PLAN, live=400, ago=40).send(OLD_PLAN, *first, ago=1)
            feed.send(OLD_PLAN, '30 went-missing id=m', '29 child-found-or-returned id=b', not_held=['decide-on-harm'],
                      accept=['m'])
            self.assertEqual('decide-on-harm' in feed.work, stays)
            self.assertEqual('m' in feed.having('protection-ended'), not stays)

    def test_correcting_an_old_episode_raises_no_decision(self):
        back = '29 child-found-or-returned'
        feed = fed_earlier(OLD_PLAN, ago=31).send(OLD_PLAN, '30 went-missing', back, ago=29)
        self.assertNotIn('decide-on-harm', feed.send(OLD_PLAN, '31 went-missing', back).pressing)

    def test_a_serious_report_is_listed_however_late_it_arrives(self):
        for ago in 93, 200, 290:
            feed = fed_earlier(OLD_PLAN).send(OLD_PLAN, f'{ago} {ABUSE}')
            self.assertLessEqual(PROTECTION, feed.pressing, ago)
            listed = {row['checklist_id'].split('@')[0] for row in area(-7).list_due([later(feed.record, 7)])
                      if row['checklist_id']}
            self.assertIn('make-safe', listed, ago)

    def test_a_report_that_moves_to_a_later_date_is_news_only_in_the_last_92_days(self):
        for ago, is_news in (92, True), (93, False):
            feed = fed_earlier(OLD_PLAN, f'200 {ABUSE}', ago=20).send(OLD_PLAN, f'{ago} {ABUSE}')
            self.assertEqual(feed.pressing & PROTECTION, PROTECTION if is_news else set(), ago)

    def test_a_first_load_has_news_only_if_it_was_recorded_lately(self):
        self.assertEqual(loaded_today(OLD_PLAN, f'9 {ABUSE}', live=0).pressing, set())
        self.assertLessEqual(PROTECTION, loaded_today(OLD_PLAN, f'9 {ABUSE} recorded={day(1)}', live=0).pressing)

    def test_a_child_who_is_new_to_a_live_feed_brings_four_weeks_of_news(self):
        for live in 1, 400, None:
            for report, is_news in ((f'9 {ABUSE}', True), (f'28 {ABUSE}', True), (f'29 {ABUSE}', False),
                                    (f'50 {ABUSE} recorded={day(28)}', True)):
                with self.subTest(live=live, report=report):
                    record = loaded_today(OLD_PLAN, report, live=live).record
                    for days, tasks in (0, PROTECTION), (7, PROTECTION), (8, set()):
                        self.assertEqual(PROTECTION & work(later(record, days)), tasks if is_news else set())

    def test_a_copy_keeps_a_new_childs_news_but_not_a_first_loads_history(self):
        for earlier in OLD_PLAN, child(9):
            for live, tasks in (30, PROTECTION), (0, set()):
                with self.subTest(earlier=earlier, live=live):
                    typed = loaded_today(earlier, f'9 {ABUSE}', live=live).record.to_typed()
                    self.assertEqual(PROTECTION & work(later(typed, 20)), tasks)

    def test_a_lesser_report_needs_a_decision(self):
        for news in 'facts neglect', 'went-missing', 'facts suicidal-thoughts':
            for earlier in '', f'200 {ABUSE}':
                with self.subTest(news=news, earlier=earlier):
                    self.assertIn('decide-on-harm', lacking(TABLES, OLD_PLAN, earlier, f'0 {news}').pressing)
        self.assertEqual(lacking(TABLES, OLD_PLAN, '8 facts neglect').pressing, set())

    def test_a_death_keeps_all_its_tasks(self):
        for history in IN_CARE, OLD_PLAN:
            tasks = lacking(TABLES, history, '0 facts child-died').work
            self.assertEqual(tasks, Feed(history, '0 facts child-died', live=400).work)
        self.assertLessEqual({'child-death-response', 'check-siblings', 'review-after-death', 'open-incident',
                              'child-death-notified', 'decide-on-harm'}, tasks)

    def test_work_that_is_not_known_gives_no_all_clear(self):
        history = OLD_PLAN.replace('2 child-seen', '12 child-seen')
        for closure in '', '8 case-closed':
            headline = lacking(TABLES, history, '9 facts child-died', closure).record.evaluate().summary.headline
            self.assertIn('not checked', headline)
            self.assertNotIn('Nothing', headline)

    def test_a_copy_does_not_revive_old_urgent_work(self):
        typed = lacking(TABLES, OLD_PLAN, f'200 {ABUSE}').record.to_typed()
        for days in 0, 3:
            self.assertFalse(PROTECTION & work(later(typed, days)))
        for days, at in (0, day(0)), (0, day(30)), (3, day(-3)), (3, day(30)):
            record = later(typed, days)
            record.add('facts', at=at, sexual_abuse=True, child_told=True)
            self.assertLessEqual(PROTECTION, work(later(record, 20)))

    def test_a_copy_keeps_news(self):
        for ago in 2, 9:
            feed = fed_earlier(OLD_PLAN, ago=2).send(OLD_PLAN, f'{ago} {ABUSE}', ago=1)
            typed = area().load(feed.record.to_json()).to_typed()
            self.assertLessEqual(PROTECTION, work(later(typed, 20)))


class StatementTest(unittest.TestCase):
    def test_a_change_that_would_hide_urgent_news_waits(self):
        feed = Feed(OLD_PLAN, ago=21).send(OLD_PLAN, f'20 {ABUSE}', ago=20)
        feed.send(OLD_PLAN, f'20 {ABUSE}', not_held=TABLES.split())
        self.assertEqual((feed.having('not-held'), PROTECTION - feed.work), ({'r6'}, set()))
        feed.send(OLD_PLAN, f'20 {ABUSE}', not_held=TABLES.split(), accept=['r6'])
        self.assertEqual((feed.having('protection-ended'), PROTECTION & feed.work), ({'r6'}, set()))

    def test_a_change_that_hides_urgent_work_says_so(self):
        feed = lacking(TABLES, OLD_PLAN, f'20 {ABUSE}')
        self.assertEqual(feed.having('protection-ended'), {'r6'})
        feed.send(OLD_PLAN, f'20 {ABUSE}', not_held=[*TABLES.split(), 'see-baby'])
        self.assertEqual(feed.having('protection-ended'), set())
        self.assertEqual(lacking(TABLES, OLD_PLAN, f'2 {ABUSE}').having('protection-ended'), set())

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
