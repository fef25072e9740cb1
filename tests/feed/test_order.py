# SPDX-License-Identifier: LGPL-2.1-or-later
"""A guess about the order of a date's rows never ends a task. Every detail is invented."""
import itertools
import pathlib
import tempfile
import unittest

import safeguard
from feeding import OK, PLAN, TOLD, Feed, accepted, area, child, first_load, list_open, rows, typed, warnings, work

MISSING = {'report-missing', 'still-missing'}


class Roles(unittest.TestCase):
    def test_every_sign_of_harm_is_a_report(self):
        meeting = '3T10:00 strategy-discussion recorded=2026-12-07T11:00'
        for type in 'abuse', 'child-told', 'sexual-abuse', 'non-accidental-injury', 'fgm-found':
            with self.subTest(type):
                early, late = (Feed(accepted(9), meeting, f'4 {type} recorded=2026-12-07T{time}')
                               for time in ('09:00', '15:00'))
                self.assertIn('strategy-discussion', late.work - early.work)

    def test_another_name_for_a_type_has_its_role(self):
        for back in 'child-found-or-returned', 'child-back':
            feed = Feed(PLAN, f'1 {back} ; 1 goes-missing')
            self.assertEqual([event['id'] for event in feed.record.current_events[-2:]], ['r10', 'r9'])

    def test_the_ids_never_decide(self):
        endings = rows(child(2000), '2000 contact-received ; 2000 facts neglect ; 2000 referral-received',
                       f'2000 no-further-action {OK} ; 2000 case-closed {OK}')
        for ids in 'abcdef', 'fedcba':
            feed = first_load([{**row, 'id': id} for row, id in zip(endings, ids)])
            self.assertEqual((feed.record.evaluate().status, feed.listed), ('closed', []))

    def test_a_row_follows_the_note_that_it_names(self):
        feed = Feed(PLAN, f'1T09:00 note-reviewed note=n id=a ; 1T15:00 note text={TOLD} id=n')
        self.assertEqual((feed.having('rejected'), [event['id'] for event in feed.record.current_events[-2:]]),
                         (set(), ['n', 'a']))

    def test_rows_of_one_type_are_ordered_by_what_they_say(self):
        orders = set()
        for ids in itertools.permutations('abc'):
            given = rows(child(200), *(f'200 facts {fact} id={id}'
                                       for fact, id in zip(('neglect', 'disabled', 'self-harm'), ids)))
            orders.add(tuple(ids.index(event['id']) for event in first_load(given).record.current_events[1:]))
        self.assertEqual(len(orders), 1)


class Ties(unittest.TestCase):
    def test_a_contact_that_is_closed_on_its_date_leaves_the_assessment(self):
        feed = Feed(accepted(70), f'50 contact-received ; 50 no-further-action {OK}')
        self.assertEqual(feed.work, Feed(accepted(70)).work)
        self.assertIn('assessment', feed.work)

    def test_an_answer_to_earlier_work_may_have_come_first(self):
        feed = Feed(accepted(9, 'abuse'), '5 strategy-discussion enquiry=no ; 5 facts sexual-abuse')
        self.assertIn('strategy-discussion', feed.work)
        self.assertEqual(feed.having('order-assumed'), {'r6', 'r7'})

    def test_an_answer_to_several_reports_may_follow_only_one(self):
        self.assertTrue(Feed(PLAN, '1 facts immediate-danger ; 1 immediate-danger-ended ; '
                                   '1 facts immediate-danger abuse').danger)
        self.assertFalse(Feed(PLAN, '1 facts immediate-danger ; 1 immediate-danger-ended').danger)

    def test_a_return_ends_one_missing_episode(self):
        for history in ('1 went-missing ; 1 child-found-or-returned ; 1 went-missing',
                        '1T08:00 went-missing ; 1 child-found-or-returned ; 1T22:00 went-missing',
                        '2 went-missing ; 1 child-found-or-returned ; 1 went-missing'):
            self.assertTrue(MISSING & Feed(PLAN, history).work, history)
        self.assertEqual(MISSING & Feed(PLAN, '1 went-missing ; 1 child-found-or-returned').work, set())

    def test_a_closure_may_have_come_before_new_work(self):
        for row, task in (('1 referral-received', 'referral-decision'), ('1 facts sexual-abuse', 'strategy-discussion'),
                          (f'1 note text={TOLD}', 'check-note')):
            self.assertIn(task, Feed(PLAN, '1 child-in-need-plan-ended ; 1 case-closed', row).work)

    def test_either_of_two_opposed_decisions_may_be_last(self):
        feed = Feed('2 facts child-seriously-harmed in-area ; 2 authority-aware ; 1 criteria-not-met ; 1 criteria-met',
                    kind='incident')
        self.assertIn('notification-sent', feed.work)
        self.assertEqual(feed.having('order-assumed'), {'r3', 'r4'})

    def test_a_task_asks_if_each_order_has_its_own_work(self):
        start = '9 opened body=executive ; 9 attended person=p1 agency=local-authority ; ' \
                '9 attended person=p2 agency=health ; 9 attended person=p3 agency=police'
        votes = [f'9 vote decision=approve-budget local-authority=yes health=yes police={vote}'
                 for vote in ('no', 'yes')]
        feed = Feed(start, *votes, kind='meeting')
        self.assertIn('check-order', feed.work)
        [task] = [item.id for item in list_open(feed.record) if item.id.startswith('check-order')]
        ticked = Feed(start, *votes, f'0 step-done step={task}', kind='meeting')
        self.assertEqual((feed.work - ticked.work, ticked.having('rejected')), ({'check-order'}, set()))
        self.assertEqual(list(ticked.record.evaluate().summary.notices), list(feed.record.evaluate().summary.notices))
        ticked.send(start, *votes, f'0 step-done step={task} ; 9 attended person=p4 agency=health')
        self.assertIn('check-order', ticked.work)
        feed.send(start, *(f'{vote} sequence={number}' for number, vote in enumerate(votes)))
        self.assertNotIn('check-order', feed.work)

    def test_an_answer_on_the_first_date_has_no_earlier_task_to_answer(self):
        history = ('2 facts child-seriously-harmed abuse-or-neglect-known-or-suspected in-area ; '
                   '2 immediate-action-done action=strategy-discussion ; 2 immediate-action-done action=other-children')
        self.assertEqual(Feed(history, kind='incident').work, work(typed(history, kind='incident')))

    def test_a_tick_confirms_the_order(self):
        history = child(400), '9 case-closed ; 9 referral-received ; 2 looked-after-child-visited ; 2 went-missing', \
            '2 early-help-began'
        feed = Feed(*history)
        before = feed.work
        [task] = [item.id for item in list_open(feed.record) if item.id.startswith('check-order')]
        feed.send(*history, f'0 step-done step={task}')
        self.assertEqual((before - feed.work, feed.having('rejected'), warnings(feed.record)),
                         ({'check-order'}, set(), warnings(Feed(*history).record)))

    def test_a_refusal_may_be_of_the_earlier_referral(self):
        history = (f'{child(5)} neglect ; 5 referral-received ; '
                   '4 no-further-action ; 4 facts abuse ; 4 referral-received')
        feed = Feed(history)
        self.assertLessEqual(work(typed(history)), feed.work)
        self.assertTrue(feed.having('order-assumed'))

    def test_routine_work_is_added_too(self):
        self.assertEqual(Feed(child(9), '9 child-seen ; 2 placement-made ; 2 case-closed').work,
                         {'ask-when-care-began'})

    def test_a_deadline_outweighs_routine_work(self):
        feed = Feed(child(400), '9 case-closed ; 9 referral-received',
                    '2 looked-after-child-visited ; 2 went-missing ; 2 early-help-began')
        self.assertEqual({'assessment', 'check-order'} - feed.work, set())

    def test_danger_in_the_other_order_surfaces_even_if_that_order_is_not_taken(self):
        feed = Feed(accepted(20), '9 facts immediate-danger ; 2 immediate-danger-ended ; 2 facts immediate-danger',
                    f'2 contact-received ; 2 no-further-action {OK}')
        self.assertEqual((feed.danger, {'assessment', 'check-order'} - feed.work), (True, set()))

    def test_many_later_ties_hide_no_earlier_one(self):
        ties = (f'{ago} child-seen alone ; {ago} child-seen alone=no' for ago in range(60))
        self.assertTrue(Feed('80 facts immediate-danger ; 70 immediate-danger-ended ; 70 facts immediate-danger',
                             *ties).danger)

    def test_a_task_asks_if_too_many_dates_are_in_doubt(self):
        agreed = (f'80 action-agreed action=A{n} what=Write' for n in range(70))
        ties = (f'{n} action-changed action=A{n} due=~{ago}' for n in range(70) for ago in (-20, -30 - n))
        feed = Feed(child(80), *agreed, *ties)
        self.assertEqual((feed.having('rejected'), 'check-order' in feed.work), (set(), True))

    def test_no_guess_is_made_long_before_live_from(self):
        history = accepted(300), f'270 assessment-completed ; 269 case-closed {OK} ; 269 referral-received'
        self.assertEqual([Feed(*history, live=live).record.evaluate().status for live in (177, 176)],
                         ['open', 'closed'])


class OwnEndings(unittest.TestCase):
    OVERLAY = """
safeguard-pack: 1
id: ours
title: Our forms
overlays: kent
in-force: {from: 2020-01-01}
casework:
  events:
    closure-form: {name: Closure form}
    step-down-form: {name: Step-down form}
    case-closed: {when: [closure-form]}
  stages:
    need-plan: {closes: [step-down-form, child-in-need-plan-ended]}
"""

    def test_they_follow_the_work_of_their_date(self):
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, 'ours.yaml').write_text(self.OVERLAY)
            ours = safeguard.Area.open('kent', now='2026-12-10T18:00', packs=folder)
        for history in (f'{accepted(40)} ; 5 assessment-completed ; 5 closure-form',
                        f'{PLAN} ; 5 visit-attempted ; 5 child-in-need-review-held ; 5 step-down-form'):
            record = ours.create('concern')
            record.sync(rows(history))
            self.assertTrue(record.current_events[-1].type.endswith('-form'), history)


class SecondStart(unittest.TestCase):
    def test_a_typed_one_is_questioned_unless_it_is_a_repeat(self):
        for second, n_warnings in ('10 became-looked-after', 1), ('90 became-looked-after', 0):
            found = warnings(typed(child(90), '90 became-looked-after', second))
            self.assertEqual(sum('second start' in warning for warning in found), n_warnings)

    def test_a_final_care_order_is_not_one(self):
        feed = Feed(child(90), '90 care-order-made final=no ; 10 care-order-made final')
        self.assertEqual(('looked-after-first-review' in feed.work, warnings(feed.record)), (True, []))


class Import(unittest.TestCase):
    EVENTS = rows('9 facts record-keeper=social-worker age=14 ; 2 went-missing ; 1 child-found-or-returned ; '
                  '1 went-missing')

    def refusal(self, events):
        with self.assertRaises(safeguard.Error) as caught:
            area().import_record('concern', events)
        return caught.exception.code

    def test_newest_first_is_rejected_if_that_changes_the_work(self):
        self.assertTrue(MISSING & work(area().import_record('concern', self.EVENTS)))
        self.assertEqual(self.refusal(self.EVENTS[::-1]), 'wrong-value')
        self.assertEqual(self.refusal(rows(child(9), '8 facts abuse ; 7 strategy-discussion')[::-1]), 'wrong-value')

    def test_any_order_that_loses_protection_is_rejected(self):
        first, second, found, again = self.EVENTS
        self.assertEqual(self.refusal([first, *rows('8 child-seen id=a ; 7 child-seen id=b'), again, second, found]),
                         'wrong-value')

    def test_the_order_within_a_date_is_not_trusted_to_end_danger(self):
        events = rows('5 facts immediate-danger ; 2 facts immediate-danger ; 2 immediate-danger-ended')
        self.assertTrue(Feed(events).danger)
        self.assertEqual(self.refusal(events), 'wrong-value')
        self.assertEqual(self.refusal([{**event, 'recorded': event['at']} for event in events]), 'wrong-value')
        for numbers, danger in ((1, 2, 3), False), ((1, 3, 2), True):
            numbered = [{**event, 'sequence': number} for number, event in zip(numbers, events)]
            self.assertEqual(area().import_record('concern', numbered).evaluate().summary.danger, danger)

    def test_one_late_entry_is_not_a_list_that_is_newest_first(self):
        events = rows('2 strategy-discussion ; 3 facts sexual-abuse record-keeper=social-worker')
        self.assertIn('strategy-discussion', work(area().import_record('concern', events)) - Feed(events).work)

    def test_nor_to_end_a_task_but_it_is_otherwise_kept(self):
        self.assertEqual(self.refusal(rows(child(9), '5 went-missing ; 2 went-missing ; 2 child-found-or-returned')),
                         'wrong-value')
        events = rows(child(2), '2 case-closed ; 2 facts abuse')
        self.assertIn('strategy-discussion', work(area().import_record('concern', events)))

    def test_the_rest_of_the_history_decides_whether_a_tie_matters(self):
        tie = '2 went-missing ; 2 child-found-or-returned'
        self.assertEqual(self.refusal(rows(child(9), '5 went-missing', tie)), 'wrong-value')
        for parts in (('5 went-missing ; 4 child-found-or-returned', tie),
                      ('5 went-missing', tie, '1 child-found-or-returned')):
            events = rows(child(9), *parts)
            self.assertEqual(len(area().import_record('concern', events).events), len(events))

    def test_a_tie_that_is_not_tried_has_no_other_order_in_a_feed(self):
        """An import settles these ties from their roles. A feed evaluates them, and must find no doubt."""
        reports = 'facts neglect', 'facts immediate-danger', 'facts abuse immediate-danger=no', 'went-missing'
        later = ('referral-received', 'referral-decided', 'strategy-discussion', 'child-seen', 'assessment-completed',
                 'child-in-need-plan-began', f'case-closed {OK}')
        histories = [f'3 {report} ; 3 {one} ; 3 {other} ; 1 facts abuse'
                     for report in reports for one, other in itertools.combinations(later, 2)]
        histories += [f'9 facts neglect ; 8 referral-received ; 3 {first} ; 3 child-in-need-plan-began'
                      for first in (*reports, *later[:5])]
        for history in histories:
            with self.subTest(history):
                feed, imported = Feed(history), area().import_record('concern', rows(history))
                self.assertEqual(feed.having('order-assumed'), set())
                self.assertEqual(*([event['id'] for event in record.current_events]
                                   for record in (feed.record, imported)))

    def test_recorded_gives_the_order(self):
        events = [{**event, 'recorded': f'{event["at"]}T1{number}:00'} for number, event in enumerate(self.EVENTS)]
        self.assertTrue(MISSING & work(area().import_record('concern', events[::-1])))

    def test_an_order_that_changes_nothing_or_has_a_late_report_is_accepted(self):
        self.assertEqual(len(area().import_record('concern', rows('3 child-seen ; 4 child-seen')).events), 2)
        late = rows(accepted(9), '3 strategy-discussion ; 4 facts abuse')
        self.assertIn('strategy-discussion', work(area().import_record('concern', late)))


class Contacts(unittest.TestCase):
    def list_contacts(self, *parts):
        found = [{item.id for item in list_open(record) if item.id.startswith('contact-decision')}
                 for record in (typed(PLAN, *parts), Feed(PLAN, *parts).record)]
        self.assertEqual(*found)
        return found[0]

    def test_a_decision_ends_only_the_contact_whose_report_it_names(self):
        two = '1T09:00 contact-received id=a ; 1T09:05 facts neglect id=f ; 1T15:00 contact-received id=b'
        decided = f'0 report-decided covers=f outcome=within-plan reason=Known {OK}'
        self.assertEqual(self.list_contacts(two, decided), {'contact-decision@b'})
        self.assertEqual(self.list_contacts('1T09:00 facts neglect id=f ; 1T15:00 contact-received id=b', decided),
                         {'contact-decision@b'})
        self.assertEqual(self.list_contacts('1 facts neglect id=f ; 1 contact-received id=b', decided), set())


if __name__ == '__main__':
    unittest.main()
