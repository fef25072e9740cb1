# SPDX-License-Identifier: LGPL-2.1-or-later
"""An entry about one part of a review ends none of its other work."""
import functools
import unittest
from datetime import date, timedelta

import safeguard

CHESHIRE = 'cheshire-west-and-chester'
# A year in which each area's own document applies. Durham has only the national rules.
YEARS = {'durham': 2026, 'stockport': 2021, CHESHIRE: 2021, 'salford': 2023}
# The packs of version 1.12. In the oldest packs, one decision does not replace another.
PIN = '2027.01.07'
HARM = 'facts', {'child-seriously-harmed': True, 'abuse-or-neglect-known-or-suspected': True, 'in-area': True}
MET = ['authority-aware', HARM, *(('immediate-action-done', {'action': action})
                                  for action in ('other-children', 'strategy-discussion')),
       'notification-sent', 'rapid-review-convened']
LOCAL = [*MET, 'local-review-decided', 'rapid-review-sent', 'local-review-commissioned']
LEARNING = [*MET, 'learning-review-decided', 'rapid-review-sent', 'learning-review-commissioned']
NO_REVIEW = [*MET, 'no-review-decided', 'rapid-review-sent']
ACTIONS = ['action-plan-agreed', 'actions-completed']
SIGN_OFF = [*ACTIONS, 'action-plan-moderated', 'action-plan-signed-off']


@functools.cache
def open_area(name, pin):
    return safeguard.Area.open(name, now=f'{YEARS[name]}-12-31', packs_version=pin)


def follow(area, *entries, wait=0, pin=None):
    """One entry is made each day from 2 February. The result is for `wait` days after the last."""
    record, day = open_area(area, pin).create('incident'), date(YEARS[area], 2, 1)
    for entry in entries:
        day += timedelta(1)
        record.add(*((entry, {'reason': 'Agreed'}) if isinstance(entry, str) else entry), at=day)
    return record.evaluate(f'{day + timedelta(wait)}T19:00')


def open_ids(result):
    return {item.id for item in result.checklist if item.state in ('due', 'overdue')}


def find(result, task):
    return next(item for item in result.checklist if item.id == task)


class MissingReturn(unittest.TestCase):
    @staticmethod
    def ask(*agencies, **fields):
        return 'information-requested', {'agencies': list(agencies), **fields}

    def test_it_is_chased_only_while_it_is_a_task(self):
        for due in {'due': '2026-02-09'}, {}:
            for later, is_task in ((), True), (('no-review-decided',), False):
                with self.subTest(due=due, later=later):
                    result = follow('durham', *MET, self.ask('school', **due), *later, wait=13)
                    summary = str(result.summary)
                    self.assertEqual('information-received/school' in open_ids(result), is_task)
                    self.assertEqual('Chase' in summary, is_task)
                    if not is_task:
                        self.assertIn('from the school is missing', summary)
                        self.assertNotEqual(result.summary.urgency, 'today')

    def test_a_later_request_is_still_chased(self):
        result = follow('durham', *MET, self.ask('school', due='2026-02-09'), 'no-review-decided',
                        self.ask('police', due='2026-02-11'), wait=3)
        self.assertIn('Chase the police today', str(result.summary))


class LocalReferral(unittest.TestCase):
    REFERRALS = ('salford', 'referred-to-practice-review-sub-group'), (CHESHIRE, 'case-review-form-submitted')

    def test_it_puts_off_no_task(self):
        no_harm = 'facts', {'child-died': False, 'child-seriously-harmed': False}
        death = 'facts', {'child-died': True, 'looked-after': True, 'abuse-or-neglect-known-or-suspected': False}
        for entries, task in (((no_harm, 'learning-review-decided'), 'learning-review-commissioned'),
                              (('authority-aware', death), 'secretary-of-state-and-ofsted-notified'),
                              (('authority-aware', HARM), 'notification-sent'),
                              (('authority-aware',), 'notification-sent')):
            for area, referral in self.REFERRALS:
                for pin in None, '2026.12.26':
                    with self.subTest(area=area, task=task, pin=pin):
                        self.assertIn(task, open_ids(follow(area, *entries, referral, pin=pin)))
                        self.assertIn(task, open_ids(follow(area, referral, *entries, pin=pin)))


class EarlyPlan(unittest.TestCase):
    def test_someone_must_still_find_out_whether_to_notify(self):
        overdose = 'facts', {'overdose': True, 'seen-at-hospital': True}
        for area in YEARS:
            with self.subTest(area):
                self.assertIn('find-out', open_ids(follow(area, overdose, 'action-plan-agreed', 'actions-completed')))
                result = follow(area, overdose, 'criteria-not-met', 'action-plan-agreed')
                self.assertEqual(open_ids(result) & {'find-out', 'actions-completed'}, {'actions-completed'})


class SignOff(unittest.TestCase):
    def test_it_waits_for_the_review(self):
        for before, task, ending in ((LEARNING, 'learning-review-completed', 'learning-review-completed'),
                                     (MET, 'facts-gathered', 'rapid-review-sent')):
            with self.subTest(task):
                self.assertIn(task, open_ids(follow('stockport', *before, *SIGN_OFF)))
                self.assertFalse(follow('stockport', *before, *SIGN_OFF, 'reopened', ending).review.closed)
        self.assertTrue(follow('stockport', *MET, *SIGN_OFF, 'rapid-review-sent').review.closed)

    def test_it_closes_a_further_review_only_if_it_follows_the_findings(self):
        """Working Together 2023, paragraph 367."""
        for review, (findings, *rest) in ActionsBeforeFindings.REVIEWS:
            for pin in None, PIN:
                with self.subTest(findings=findings, pin=pin):
                    early = *review, *SIGN_OFF, findings, *rest
                    self.assertIn('action-plan-signed-off', open_ids(follow('stockport', *early, pin=pin)))
                    for entries in [*early, 'action-plan-signed-off'], [*review, findings, *SIGN_OFF, findings, *rest]:
                        self.assertTrue(follow('stockport', *entries, pin=pin).review.closed)

    def test_it_can_be_entered_before_findings_of_the_same_day(self):
        record = open_area('stockport', None).create('incident')
        for day, entries in ('02-02', LEARNING), ('06-01', [*SIGN_OFF, 'learning-review-completed']):
            for entry in entries:
                record.add(*((entry, {}) if isinstance(entry, str) else entry), at=f'2021-{day}')
        self.assertEqual(record.evaluate().status, 'closed')

    def test_findings_do_not_undo_a_closure(self):
        result = follow('stockport', ('imported', {'stage': 'learning-and-actions'}), 'learning-review-decided',
                        *SIGN_OFF, 'learning-review-completed')
        self.assertEqual((result.status, find(result, 'action-plan-signed-off').state), ('closed', 'done'))

    def test_it_does_not_end_a_review_that_is_decided_afterwards(self):
        for entry, task in (('local-review-decided', 'local-review-commissioned'),
                            ('learning-review-decided', 'learning-review-commissioned'),
                            ('local-review-commissioned', 'review-written')):
            for pin in None, '2026.12.26':
                with self.subTest(entry=entry, pin=pin):
                    tasks = open_ids(follow('stockport', *NO_REVIEW, *SIGN_OFF, entry, pin=pin))
                    self.assertIn(task, tasks)
                    self.assertEqual({one.partition('@')[0] for one in tasks}, {
                        one.partition('@')[0]
                        for one in open_ids(follow('stockport', *NO_REVIEW, *SIGN_OFF, 'reopened', entry, pin=pin))})

    def test_the_later_review_needs_its_own_sign_off(self):
        entries = *NO_REVIEW, *SIGN_OFF, 'learning-review-decided', 'learning-review-completed'
        self.assertIn('action-plan-signed-off', open_ids(follow('stockport', *entries)))
        self.assertTrue(follow('stockport', *entries, 'action-plan-signed-off').review.closed)

    def test_a_repeated_decision_does_not_reopen_a_finished_review(self):
        for review, ending in (LOCAL, 'local-review-published'), (LEARNING, 'learning-review-completed'):
            for repeat in review[-3], review[-1]:
                with self.subTest(repeat):
                    self.assertTrue(follow('stockport', *review, ending, *SIGN_OFF, repeat).review.closed)

    def test_it_closes_a_review_that_has_nothing_left(self):
        imported = 'imported', {'stage': 'learning-and-actions'}
        for before in ([*NO_REVIEW, 'panel-answered'], [imported, 'learning-review-decided'],
                       [('facts', {'child-seriously-harmed': False}), 'no-review-decided']):
            with self.subTest(before=before):
                self.assertTrue(follow('stockport', *before, *SIGN_OFF).review.closed)

    def test_it_names_the_copies_that_nobody_sent(self):
        result = follow('stockport', *NO_REVIEW, 'recommendations-sent-to-department', *SIGN_OFF)
        self.assertEqual((result.status, [item.id for item in result.ended_undone]),
                         ('closed', ['recommendations-sent-to-ofsted']))


class EarlyActions(unittest.TestCase):
    STEPS = ('stockport', 'brief-cascaded'), (CHESHIRE, 'learning-shared-with-practice-improvement-group')

    def test_only_actions_after_the_findings_end_sharing_them(self):
        for area, step in self.STEPS:
            for review, ending in (LOCAL, ['review-written', 'local-review-published']), (
                    LEARNING, ['learning-review-completed']):
                for entries, is_open in (([*ACTIONS], True), ([*ACTIONS, *ending], True), ([*ending, *ACTIONS], False),
                                         ([*ACTIONS, *ending, 'actions-completed'], False)):
                    with self.subTest(area=area, entries=entries):
                        self.assertEqual(find(follow(area, *review, *entries), step).state,
                                         'due' if is_open else 'not-recorded')

    def test_with_no_further_review_they_end_it(self):
        for area, step in self.STEPS:
            with self.subTest(area):
                self.assertEqual(find(follow(area, *NO_REVIEW, *ACTIONS), step).state, 'not-recorded')


class ActionsBeforeFindings(unittest.TestCase):
    """Someone must act on a further review's own findings (Working Together 2023, paragraph 367)."""
    PUBLISHED = ['review-written', 'report-sent-before-publication', 'local-review-published']
    REVIEWS = (LOCAL, PUBLISHED), (LEARNING, ['learning-review-completed'])

    @staticmethod
    def agree(action='A1'):
        return 'action-agreed', {'action': action, 'what': 'Brief the duty team', 'owner': 'health'}

    @staticmethod
    def finish(action='A1'):
        return [(event, {'action': action}) for event in ('action-completed', 'action-signed-off')]

    def test_they_do_not_close_the_review(self):
        for (*decided, begun), ending in self.REVIEWS:
            for entries in ([self.agree(), begun, *self.finish(), *ending],
                            [self.agree(), begun, *ending, *self.finish()],
                            [begun, self.agree(), *self.finish(), *ending],
                            [self.agree(), begun, self.agree('A2'), *self.finish('A2'), *ending, *self.finish()]):
                for area in YEARS:
                    with self.subTest(area=area, entries=entries):
                        result = follow(area, *decided, *entries)
                        self.assertEqual(result.status, 'open')
                        self.assertTrue(open_ids(result))
                        self.assertEqual(follow(area, *decided, *entries, 'review-closed').status, 'closed')

    def test_an_action_from_the_findings_does(self):
        for review, (first, *rest) in self.REVIEWS:
            for entries in ([first, *rest, self.agree(), *self.finish()],
                            [first, self.agree(), *self.finish(), *rest],
                            [self.agree(), first, *rest, *self.finish()],
                            [self.agree('A2'), *self.finish('A2'), first, *rest, self.agree(), *self.finish()]):
                with self.subTest(entries=entries):
                    self.assertEqual(follow('durham', *review, *entries).status, 'closed')

    def test_a_review_begins_no_earlier_than_its_decision(self):
        result = follow('durham', *NO_REVIEW, self.agree(), 'learning-review-decided', 'learning-review-completed',
                        *self.finish())
        self.assertEqual(result.status, 'open')

    def test_the_date_of_an_import_is_ignored(self):
        imported = 'imported', {'stage': 'publication'}
        result = follow('durham', self.agree(), imported, *self.PUBLISHED[1:], *self.finish())
        self.assertEqual(result.status, 'closed')

    def test_closing_is_offered_with_no_rapid_review(self):
        for start in ([('imported', {'stage': 'local-review'})],
                      [('facts', {'child-died': False, 'child-seriously-harmed': False}), 'local-review-commissioned']):
            with self.subTest(start=start):
                entries = *start, self.agree(), *self.finish(), *self.PUBLISHED
                self.assertEqual(open_ids(follow('durham', *entries)), {'review-closed'})
                result = follow('durham', *entries, 'review-closed')
                self.assertEqual(result.status, 'closed')
                self.assertNotIn('act-out-of-order', [finding.code for finding in result.findings])


class LaterReview(unittest.TestCase):
    REPLACED = [*LEARNING, 'local-review-decided', 'local-review-commissioned']

    def test_the_family_is_invited_to_each_review(self):
        """Working Together 2023, paragraph 358."""
        for entries in ([*MET, 'family-engaged', *LOCAL[-3:]], [*MET, 'family-engaged', *LOCAL[-2:]],
                        [*LEARNING, 'family-engaged', *self.REPLACED[-2:]]):
            for area in YEARS:
                for pin in None, PIN:
                    with self.subTest(area=area, pin=pin, entries=entries):
                        self.assertIn('family-engaged', open_ids(follow(area, *entries, pin=pin)))
                        result = follow(area, *entries, 'family-engaged', pin=pin)
                        self.assertEqual(find(result, 'family-engaged').done, date(YEARS[area], 2, len(entries) + 2))

    def test_the_family_is_invited_only_once(self):
        for entries in ([*LOCAL[:-2], 'family-engaged', *LOCAL[-2:]],
                        [*LOCAL, 'family-engaged', 'local-review-decided'],
                        [('imported', {'stage': 'publication'}), 'family-engaged', 'local-review-published']):
            with self.subTest(entries=entries):
                self.assertEqual(find(follow('durham', *entries), 'family-engaged').state, 'done')

    def test_finishing_the_replaced_review_leaves_the_local_one(self):
        for area in YEARS:
            for pin in None, PIN:
                with self.subTest(area=area, pin=pin):
                    before = follow(area, *self.REPLACED, pin=pin)
                    after = follow(area, *self.REPLACED, 'learning-review-completed', pin=pin)
                    self.assertLessEqual(open_ids(before) | {'review-written', 'actions-completed'}, open_ids(after))
                    self.assertEqual(find(after, 'learning-review-completed').state, 'done')
                    # The decision is on 11 February.
                    self.assertEqual(find(after, 'local-review-published').due, date(YEARS[area], 8, 11))

    def test_a_new_decision_still_calls_it_off(self):
        for entry in 'learning-review-decided', 'learning-review-commissioned':
            with self.subTest(entry):
                result = follow('durham', *self.REPLACED, entry, 'learning-review-completed')
                self.assertEqual(find(result, 'local-review-published').state, 'not-needed')
                self.assertEqual(result.review.stage, 'learning-and-actions')


class EarlyWithholding(unittest.TestCase):
    """Working Together 2023, paragraphs 358 to 365."""
    WITHHELD = [*LOCAL, 'publication-withheld']

    def test_the_review_keeps_its_steps_and_its_six_months(self):
        for area in YEARS:
            for pin in None, '2026.12.26':
                with self.subTest(area=area, pin=pin):
                    before, after = follow(area, *LOCAL, pin=pin), follow(area, *self.WITHHELD, pin=pin)
                    self.assertLessEqual(open_ids(before) | {'review-written', 'family-engaged'}, open_ids(after))
                    self.assertEqual(find(after, 'review-written').due, find(before, 'local-review-published').due)
                    self.assertEqual(find(after, 'local-review-published').state, 'not-needed')
                    self.assertEqual(find(after, 'report-sent-before-publication').state, 'later')

    def test_an_unwritten_report_becomes_overdue(self):
        # The decision is on 8 February.
        result = follow('stockport', *self.WITHHELD, wait=200)
        self.assertEqual([(item.id, item.due) for item in result.checklist if item.state == 'overdue'],
                         [('review-written', date(2021, 8, 8))])

    def test_once_it_is_written_the_order_makes_no_difference(self):
        for area in YEARS:
            with self.subTest(area):
                early = follow(area, *self.WITHHELD, 'review-written', wait=200)
                late = follow(area, *LOCAL, 'review-written', 'publication-withheld', wait=200)
                self.assertIn('report-sent-before-publication', open_ids(early))
                self.assertEqual(open_ids(early), open_ids(late))

    def test_a_review_that_has_not_begun_must_begin(self):
        for review in LOCAL, LEARNING:
            with self.subTest(review[-1]):
                self.assertIn(review[-1], open_ids(follow('durham', *review[:-1], 'publication-withheld')))

    def test_other_entries_show_that_the_work_is_over(self):
        for area, entry in ((CHESHIRE, 'report-endorsed'), ('durham', 'report-sent-before-publication'),
                            ('durham', 'review-closed')):
            with self.subTest(entry):
                result = follow(area, *self.WITHHELD, entry)
                self.assertIn(find(result, 'review-written').state, ('not-recorded', 'not-needed'))

    def test_the_review_can_still_be_called_off(self):
        for review, task in (LOCAL, 'review-written'), (LEARNING, 'learning-review-completed'):
            for area in YEARS:
                for pin in None, PIN:
                    with self.subTest(area=area, pin=pin, task=task):
                        result = follow(area, *review, 'publication-withheld', 'no-review-decided', pin=pin)
                        usual = follow(area, *review, 'learning-shared', 'no-review-decided', pin=pin)
                        self.assertEqual(find(result, task).state, 'not-needed')
                        self.assertEqual(open_ids(result), open_ids(usual))

    def test_it_cannot_be_called_off_once_the_report_is_written(self):
        result = follow('durham', *self.WITHHELD, 'review-written', 'no-review-decided')
        self.assertIn('report-sent-before-publication', open_ids(result))


class WithheldDraft(unittest.TestCase):
    """Working Together 2023, paragraphs 358 to 360."""
    WITHHELD = [*LOCAL, 'review-written', 'publication-withheld']
    STEPS = [('durham', 'local-review-signed-off'), ('durham', 'report-shared-with-family'),
             (CHESHIRE, 'report-endorsed')]

    def test_its_steps_stay_until_they_are_done_or_the_review_is_closed(self):
        for area, step in self.STEPS:
            for later, state in (([], 'due'), (['report-sent-before-publication'], 'due'), ([step], 'done'),
                                 (['report-sent-before-publication', 'review-closed'], 'not-recorded')):
                for pin in None, PIN:
                    with self.subTest(step=step, later=later, pin=pin):
                        self.assertEqual(find(follow(area, *self.WITHHELD, *later, pin=pin), step).state, state)

    def test_they_have_no_date_that_counts_back_from_publication(self):
        result = follow('durham', *self.WITHHELD, wait=200)
        self.assertEqual([find(result, step).due for _, step in self.STEPS[:2]], [None, None])


class Reviewer(unittest.TestCase):
    def test_commissioning_does_not_show_independence(self):
        answers = dict.fromkeys(('involved-in-case', 'works-for-agency', 'conflict-of-interest'), False)
        for area in YEARS:
            for appointment in [], ['reviewer-appointed']:
                with self.subTest(area=area, appointment=appointment):
                    entries = *LOCAL[:-1], *appointment, 'local-review-commissioned'
                    self.assertIn('reviewer-checked', open_ids(follow(area, *entries)))
                    result = follow(area, *entries, ('reviewer-checked', answers))
                    self.assertEqual(find(result, 'reviewer-checked').state, 'done')


class Commissioning(unittest.TestCase):
    def test_a_hold_does_not_forget_the_reviewer(self):
        hold = 'put-on-hold', {'waiting-for': 'criminal-proceedings'}
        reviewer = 'reviewer-appointed', dict.fromkeys(('involved-in-case', 'works-for-agency', 'conflict-of-interest'),
                                                       False)
        decided = LOCAL[:-1]
        labels = [find(follow('durham', *decided, *later), 'local-review-commissioned').to_do_label
                  for later in ((hold,), (reviewer,), (reviewer, hold))]
        self.assertEqual(labels[1], labels[2])
        self.assertNotEqual(labels[0], labels[2])
        self.assertNotIn('Appoint', str(follow('durham', *decided, reviewer, hold, wait=60)))


if __name__ == '__main__':
    unittest.main()
