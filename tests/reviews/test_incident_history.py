# SPDX-License-Identifier: LGPL-2.1-or-later
"""Nothing in the history of an incident or a dispute hides a new report."""
import itertools
import json
import pathlib
import random
import tempfile
import unittest

import safeguard
from results import not_empty

TODAY = '2026-11-10'
AREA = safeguard.Area.open('rutland', now=TODAY + 'T18:00')
URGENCY = ['next', 'by', 'today', 'now']
ABUSE = {'abuse_or_neglect_known_or_suspected': True, 'in_area': True}


def event(name, day, time='', **fields):
    return name, {'at': f'2026-11-{day:02}{time}', **fields}


AWARE = event('authority-aware', 2)
UNHARMED = [AWARE, event('facts', 2, child_died=False, child_seriously_harmed=False, **ABUSE)]
HARMED = [AWARE, event('facts', 2, child_died=False, child_seriously_harmed=True, **ABUSE)]
NOT_MET = event('criteria-not-met', 3)
REVIEWED = [event('notification-sent', 3), event('rapid-review-sent', 4)]
CLOSED = event('review-closed', 5)
DEATH = event('facts', 10, child_died=True)
RAISED = event('raised', 2, kind='between-practitioners')


def make(kind, *events):
    record = AREA.create(kind)
    for name, fields in events:
        record.add(name, fields)
    return record


def summary(record):
    return record.evaluate().summary


def due(record):
    return {clock.id: str(clock.due) for clock in not_empty(record.evaluate()).due}


def to_do(record):
    return {item.id for item in not_empty(record.evaluate()).checklist if item.state in ('due', 'overdue')}


def offered(record):
    return {step.act for step in record.evaluate().next_steps}


def steps(record):
    return ' '.join(step.act for step in record.evaluate().summary.steps)


class ChangedReviews(unittest.TestCase):
    def test_an_empty_incident_cites_a_national_rule(self):
        for council in ('leeds', 'kent', 'stockport', 'rutland'):
            record = safeguard.Area.open(council, now=TODAY).create('incident')
            self.assertIn(summary(record).basis, ('law', 'guidance'), council)

    SENT = [*HARMED, *REVIEWED]
    WRITTEN = [*SENT, event('local-review-decided', 4), event('local-review-commissioned', 5),
               event('review-written', 6)]
    TRIAL = event('put-on-hold', 7, waiting_for='criminal-proceedings', review_on='2027-01-11')

    def rules(self, record):
        return {key.replace('/', '@').partition('@')[0] for key in to_do(record)}

    def test_only_a_later_decision_answers_the_panel(self):
        for decision in 'no-review-decided', 'local-review-decided':
            record = make('incident', *self.SENT, event('no-review-decided', 4),
                          event('panel-answered', 5, outcome='disagrees'))
            self.assertEqual(self.rules(record), {'decision-reconsidered'})
            self.assertIn(decision, offered(record))
            record.add(*event(decision, 5))
            self.assertNotIn('decision-reconsidered', self.rules(record))
            self.assertNotIn('no effect', str(summary(record).notices))

    def test_the_latest_answer_counts_even_after_closure(self):
        record = make('incident', *self.SENT, CLOSED, event('panel-answered', 6, outcome='more-information'))
        self.assertEqual(self.rules(record), {'more-information-sent'})
        record.add(*event('panel-answered', 7, outcome='agrees'))
        self.assertEqual(record.evaluate().status, 'closed')

    def test_a_review_is_called_off_and_decided_again(self):
        record = make('incident', *self.WRITTEN, event('step-done', 6, step='local-review-announced'),
                      event('panel-answered', 6), event('no-review-decided', 7))
        self.assertEqual((to_do(record), due(record)), ({'tell-panel@e10'}, {}))
        record.add(*event('local-review-decided', 10))
        self.assertEqual(due(record)['publish-local-review'], '2027-05-10')
        states = {item.id: item.state for item in record.evaluate().checklist}
        self.assertEqual([states['local-review-commissioned'], states['local-review-announced/again']],
                         ['due', 'due'])

    def test_a_hold_cannot_be_reviewed_before_its_event(self):
        record = make('incident', *self.WRITTEN, self.TRIAL)
        for name in 'put-on-hold', 'hold-reviewed':
            with self.assertRaises(safeguard.Error) as caught:
                record.add(*event(name, 8, waiting_for='inquest', review_on='2026-11-07'))
            self.assertEqual(caught.exception.nick, 'wrong-value')
            record.add(*event(name, 8, waiting_for='inquest', review_on='2026-11-08'))

    def test_a_hold_protects_the_report_and_moves_no_date(self):
        record = make('incident', *self.WRITTEN, self.TRIAL, event('put-on-hold', 8, waiting_for='inquest'))
        for cause in 'inquest', 'criminal-proceedings':
            self.assertEqual(record.evaluate().status, 'on-hold')
            self.assertEqual(due(record)['publish-local-review'], '2027-05-04')
            self.assertLess({'hold-explained', 'hold-reviewed'}, self.rules(record))
            self.assertFalse({'report-shared-with-family', 'local-review-published'} & to_do(record))
            self.assertNotIn('family', steps(record))
            record.add(*event('hold-ended', 9, waiting_for=cause))
        self.assertEqual(to_do(record), to_do(make('incident', *self.WRITTEN)))

    def test_closure_keeps_the_report_due_under_the_2018_rules(self):
        record = safeguard.Area.open('rutland', now='2019-11-26T12:00').create('incident')
        for name in 'authority-aware', 'rapid-review-sent', 'local-review-decided', 'review-closed':
            record.add(name, {'at': '2019-11-19'})
        self.assertEqual(due(record)['report-before-publication'], '2020-05-07')

    def test_a_death_after_reopening_does_not_make_the_closure_a_breach(self):
        result = make('incident', *UNHARMED, NOT_MET, CLOSED, event('reopened', 6), DEATH).evaluate()
        self.assertEqual(result.status, 'open')
        self.assertNotIn('act-out-of-order', {finding.code for finding in result.findings})

    def test_publishing_an_owed_report_after_closure_is_not_a_breach(self):
        result = make('incident', *self.WRITTEN, event('review-closed', 7),
                      event('local-review-published', 9)).evaluate()
        self.assertTrue(result.findings)
        self.assertNotIn('act-after-closure', {finding.code for finding in result.findings})

    def test_a_national_review_is_discussed(self):
        record = make('incident', *self.SENT, CLOSED, event('panel-answered', 6, outcome='national-review'))
        self.assertEqual(self.rules(record), {'national-review-discussed'})
        record.add(*event('step-done', 7, step=to_do(record).pop()))
        self.assertEqual(record.evaluate().status, 'closed')

    def test_a_hold_explains_only_the_date_that_it_missed(self):
        for ended, is_asked in ('2026-12-01', True), ('2027-05-20', False):
            record = safeguard.Area.open('rutland', now='2027-06-01T12:00').create('incident')
            for entry in *self.WRITTEN, self.TRIAL:
                record.add(*entry)
            record.add(*event('step-done', 8, step=next(key for key in to_do(record) if 'hold-explained' in key)))
            record.add('hold-ended', {'at': ended})
            self.assertEqual('delay-explained' in to_do(record), is_asked)

    def test_a_review_that_is_called_off_is_not_delayed(self):
        record = make('incident', *self.WRITTEN, self.TRIAL, event('no-review-decided', 8))
        self.assertEqual({rule for rule in self.rules(record) if 'hold' in rule}, {'hold-ended'})

    def test_the_reviews_own_summary_respects_a_hold(self):
        result = make('incident', *self.WRITTEN, event('put-on-hold', 6, waiting_for='inquest'), self.TRIAL).evaluate()
        advice = result.review.summary
        self.assertEqual(advice.tell_family, 'not-first')
        self.assertNotRegex(' '.join([advice.headline, *(step.act for step in advice.steps)]), 'family|[Pp]ublish')
        self.assertIn('police', result.summary.family)

    def test_a_hold_does_not_delay_urgent_work(self):
        for events in HARMED, [*HARMED, REVIEWED[0]], [*self.WRITTEN, DEATH]:
            self.assertEqual(summary(make('incident', *events, self.TRIAL)).headline,
                             summary(make('incident', *events)).headline)

    def test_a_review_reopens_however_it_closed(self):
        signed_off = [event('action-agreed', 5, action='A1', what='Brief staff'),
                      event('action-signed-off', 6, action='A1')]
        for ending in [CLOSED], signed_off:
            record = make('incident', *self.SENT, event('no-review-decided', 4), event('panel-answered', 4), *ending)
            self.assertIn('reopened', offered(record))
            record.add(*event('reopened', 8))
            self.assertEqual(record.evaluate().status, 'open')
            record.add(*event('review-closed', 9))
            self.assertEqual(record.evaluate().status, 'closed')

    def test_the_report_includes_what_was_recorded(self):
        record = make('incident', *self.SENT, event('improvements-considered', 3, what='Share records sooner'),
                      event('improvements-considered', 4, what='Check addresses'),
                      event('good-practice-recognised', 4, reason='A prompt visit'),
                      event('action-agreed', 5, action='A1', what='Brief staff'))
        report = record.document('rapid-review', 'html').decode()
        for text in 'Share records sooner', 'Check addresses', 'A prompt visit', 'A1: Brief staff':
            self.assertIn(text, report)
        self.assertNotRegex(report, '[Tt]he [Pp]anel')


class Decisions(unittest.TestCase):
    def assert_notify_by(self, record, date):
        self.assertEqual(due(record).get('notify-panel'), date)
        self.assertIn('notification-sent', to_do(record) & offered(record))
        self.assertIn('otify the national panel', steps(record))
        self.assertNotIn('No notification', steps(record))

    def test_later_facts_restore_the_duty(self):
        note = event('note', 10, text='The baby died this morning.')
        for events, date in [
            ([NOT_MET, DEATH], '2026-11-17'),
            ([DEATH, NOT_MET], '2026-11-17'),
            ([NOT_MET, CLOSED, DEATH], '2026-11-17'),
            ([CLOSED, DEATH], '2026-11-17'),
            ([NOT_MET, event('learning-review-commissioned', 4), DEATH], '2026-11-17'),
            ([NOT_MET, DEATH, event('criteria-met', 10)], '2026-11-17'),
            ([NOT_MET, note], '2026-11-17'),
            ([NOT_MET, note, event('note-reviewed', 10, note='e4', child_died='confirmed')], '2026-11-17'),
            ([event('criteria-not-met', 10, 'T15:00'), event('facts', 10, 'T00:00', child_died=True)], '2026-11-17'),
            ([NOT_MET, event('facts', 2, child_died=True)], '2026-11-09'),
        ]:
            with self.subTest(events):
                record = make('incident', *UNHARMED, *events)
                self.assert_notify_by(record, date)
                self.assertEqual(summary(record).urgency, 'now')

    def test_harm_reported_again_after_a_contradicted_decision(self):
        record = make('incident', *HARMED, NOT_MET, event('facts', 10, child_seriously_harmed=True))
        self.assert_notify_by(record, '2026-11-09')

    def test_correction(self):
        record = make('incident', *UNHARMED, NOT_MET)
        record.correct('e2', 'Wrong box', child_seriously_harmed=True)
        self.assert_notify_by(record, '2026-11-09')

    def test_decision_stays_without_new_facts(self):
        retracted = make('incident', *UNHARMED, NOT_MET, DEATH)
        retracted.retract('e4', 'Wrong record')
        rejected = make('incident', *UNHARMED, NOT_MET, event('note', 10, text='The baby died this morning.'),
                        event('note-reviewed', 10, note='e4', child_died='rejected'))
        for record in retracted, rejected, make('incident', AWARE, NOT_MET, event('facts', 10, in_area=True)):
            self.assertEqual(due(record), {})

    def test_contradiction_leads(self):
        for events in [[*HARMED, NOT_MET], [*HARMED, NOT_MET, CLOSED],
                       [*UNHARMED, NOT_MET, DEATH, event('criteria-not-met', 10)]]:
            record = make('incident', *events)
            self.assertIn('contradicts', summary(record).headline.split('.')[0])
            self.assertIn('contradicted-decision', to_do(record))
            self.assertNotIn('No notification', steps(record))
            record.add('criteria-met')
            self.assertIn('notify-panel', due(record))
            self.assertNotIn('contradicted-decision', to_do(record))

    def test_a_contradicted_decision_after_notifying_leaves_the_review_due(self):
        record = make('incident', *HARMED, REVIEWED[0], event('criteria-not-met', 4))
        self.assertEqual(due(record)['rapid-review'], due(make('incident', *HARMED, REVIEWED[0]))['rapid-review'])
        self.assertFalse(to_do(record) & {'contradicted-decision', 'notification-sent'})
        self.assertIn('event-not-counted', [finding.code for finding in record.evaluate().findings])
        record.correct('e2', 'Wrong box', child_seriously_harmed=False)
        self.assertEqual(due(record), {})

    def test_notifying_replaces_a_contradicted_decision(self):
        record = make('incident', *HARMED, NOT_MET, event('notification-sent', 4))
        self.assertIn('rapid-review', due(record))
        self.assertNotIn('contradicted-decision', to_do(record))

    def test_first_facts_are_new_if_they_are_dated_after_the_review(self):
        for date, is_new in ({'at': '2026-11-08'}, True), ({'at': TODAY}, True), ({}, False):
            record = make('incident', ('facts', {'child_seriously_harmed': True, **date}), AWARE, *REVIEWED)
            self.assertEqual('immediate-action-done/other-children' in to_do(record), is_new)

    def test_death_after_notification(self):
        for history in REVIEWED[:1], REVIEWED, [*REVIEWED, CLOSED]:
            record = make('incident', *HARMED, event('facts', 2, looked_after=True), *history, DEATH)
            self.assertEqual(due(record)['notify-looked-after-death'], '2026-11-17')
            self.assertLessEqual({'later-death', 'immediate-action-done/joint-response'}, to_do(record))
            record.add('notification-sent')
            for action in 'joint-response', 'other-children':
                record.add('immediate-action-done', action=action)
            self.assertNotIn('later-death', to_do(record))
            self.assertNotIn('notify-looked-after-death', due(record))
            self.assertEqual(summary(record).urgency, 'by' if history == REVIEWED[:1] else 'next')

    def test_restoring_one_duty_does_not_delay_another(self):
        record = make('incident', AWARE, event('facts', 2, child_died=True, looked_after=True), NOT_MET,
                      event('facts', 10, **ABUSE))
        self.assertEqual(due(record), {'notify-looked-after-death': '2026-11-09', 'notify-panel': '2026-11-17'})

    def test_new_sign_after_closure(self):
        record = make('incident', *HARMED, *REVIEWED, CLOSED, event('facts', 10, suicidal=True))
        self.assertEqual(to_do(record), {'new-concern'})
        record.add('immediate-action-determined')
        self.assertEqual(to_do(record), set())


class Duties(unittest.TestCase):
    def test_other_children(self):
        for facts in [{'child_died': True}, {'child_seriously_harmed': True},
                      {'child_died': True, 'death_expected': True, 'abuse_or_neglect_known_or_suspected': False}]:
            record = make('incident', AWARE, event('facts', 2, immediate_danger=False, **facts))
            self.assertIn('siblings', steps(record))
        self.assertIn('siblings', steps(make('incident', *HARMED, event('immediate-risk', 10))))

    def test_overdose(self):
        for seen in True, False:
            record = make('incident', *HARMED, event('facts', 2, overdose=True, seen_at_hospital=seen))
            self.assertEqual('ambulance' in str(summary(record).notices), not seen)

    def test_harmed_siblings(self):
        record = make('incident', event('facts', 10, child_died=True, sibling_harmed=True, immediate_danger=False))
        self.assertIn('immediate-action-done/harmed-siblings', to_do(record))
        self.assertIn('strategy discussion', steps(record))

    def test_unpublished_report(self):
        sent = 'report-sent-before-publication'
        for ending in [], [CLOSED]:
            record = make('incident', *HARMED, *REVIEWED, event('local-review-commissioned', 4),
                          event('review-written', 4), event('publication-withheld', 4, reason='Privacy'), *ending)
            self.assertIn(sent, to_do(record) & offered(record))
            self.assertIn('Secretary of State', summary(record).headline)
            self.assertNotIn('review-last-date-for-panel', due(record))
            record.add(sent)
            self.assertNotIn(sent, to_do(record) | offered(record))
            for step in 'withholding-explained', 'improvements-published':
                record.add('step-done', at=TODAY, step=step)
            self.assertNotIn('Secretary of State', steps(record))


class Checklist(unittest.TestCase):
    def test_danger_mentions_overdue_work(self):
        for events, is_overdue in ([], True), (REVIEWED, False):
            answer = summary(make('incident', *HARMED, *events, event('immediate-risk', 10)))
            self.assertTrue(answer.danger)
            self.assertEqual('overdue' in str(answer.notices), is_overdue)

    def test_a_disputes_steps_for_today_come_first(self):
        area = safeguard.Area.open('rutland', now=TODAY, packs=pathlib.Path(__file__).parents[1] / 'walk/adopted.yaml')
        record = make('dispute', event('raised', 9, kind='between-practitioners'), event('at-risk', 10))
        is_later = [step.by != 'today' for step in summary(area.load(record.to_json())).steps]
        self.assertEqual(is_later[:4], [False, False, False, True])

    def test_completing_the_plan_covers_only_earlier_actions(self):
        record = make('incident', AWARE, *REVIEWED, event('local-review-decided', 5),
                      event('action-agreed', 6, action='A1', what='Train'), event('actions-completed', 6),
                      event('action-agreed', 6, action='A2', what='Audit'))
        self.assertLessEqual({'action-moderated/A1', 'action-completed/A2'}, to_do(record))

    def test_no_duty_if_not_notifiable(self):
        for today in '2017-11-06', '2019-11-06':
            record = safeguard.Area.open('stockport', now=today).create('incident')
            record.add('authority-aware')
            record.add('facts', child_died=True, looked_after=False, abuse_or_neglect_known_or_suspected=False)
            self.assertEqual(due(record), {})
            record.add('facts', **ABUSE)
            self.assertNotEqual(due(record), {})

    def test_sent_review_was_undertaken(self):
        record = safeguard.Area.open('stockport', now='2023-04-20').create('incident')
        record.add('authority-aware', at='2023-03-02')
        record.add('notification-sent', at='2023-03-03')
        self.assertEqual(record.evaluate().next_steps[0].act, 'rapid-review-sent')
        record.add('rapid-review-sent', at='2023-03-20')
        self.assertNotIn('rapid-review', due(record))

    def test_status(self):
        for events, status in [(REVIEWED, 'open'), ([*REVIEWED, event('paused', 5)], 'on-hold'),
                               ([*REVIEWED, event('paused', 5), event('resumed', 6)], 'open'),
                               ([*REVIEWED, event('paused', 5), DEATH], 'open'),
                               ([*REVIEWED, CLOSED], 'closed'), ([CLOSED], 'open'),
                               ([*REVIEWED, CLOSED, DEATH], 'open')]:
            with self.subTest(events):
                self.assertEqual(make('incident', *HARMED, *events).evaluate().status, status)

    def test_notifying_leaves_immediate_actions_first(self):
        result = make('incident', *HARMED, REVIEWED[0]).evaluate()
        self.assertEqual((result.summary.urgency, result.next_steps[0].act), ('today', 'immediate-action-done'))

    def test_step_done_does_not_clear_danger(self):
        record = make('incident', *HARMED, event('immediate-risk', 9))
        before = to_do(record)
        for step in summary(record).steps:
            record.add('step-done', step=step.checklist_id)
        self.assertTrue(summary(record).danger)
        self.assertEqual(to_do(record), before)

    def test_overlay_changes_a_step(self):
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, 'own.yaml')
            path.write_text('safeguard-pack: 1\nid: own\noverlays: rutland\nin-force: {from: 2026-04-01}\n'
                            'reviews: {checklist: {attended: {order: 1, who: the clerk, do: Take the register.}}}\n')
            area = safeguard.Area.open('rutland', now=TODAY, packs=[str(path)])
            result = area.load(make('incident', *HARMED, REVIEWED[0]).to_json()).evaluate()
            first = next(item for item in result.checklist if item.section == 'Rapid review')
        self.assertEqual((first.id, first.who, first.to_do_label), ('attended', 'the clerk', 'Take the register.'))


class Timetable(unittest.TestCase):
    TOLD = [AWARE, event('partners-aware', 2)]
    NOTIFIED = [*TOLD, REVIEWED[0]]

    def assert_steps(self, result, *ids):
        self.assertEqual([step.checklist_id.partition('/')[0] for step in result.summary.steps], list(ids))
        self.assertEqual(result.next_steps[0].checklist_id, result.summary.steps[0].checklist_id)

    def test_the_steps_of_a_rapid_review_come_before_sending_it(self):
        record = make('incident', *self.TOLD)
        for (name, fields), ids in [
            (REVIEWED[0], ['information-requested', 'rapid-review-convened']),
            (event('information-requested', 4, agencies=['police', 'school']),
             ['information-received', 'rapid-review-convened']),
            (event('information-received', 5, by='police'), ['information-received', 'rapid-review-convened']),
            (event('information-received', 5, by='school'), ['rapid-review-convened']),
            (event('rapid-review-convened', 6), ['recommendation-made', 'partner-signed-off']),
            (event('no-review-decided', 6), ['partner-signed-off']),
            (event('rapid-review-signed-off', 9), []),
        ]:
            record.add(name, fields)
            result = record.evaluate()
            self.assert_steps(result, *ids, 'rapid-review-sent')
            self.assertTrue(result.summary.headline.startswith(result.summary.steps[0].act.rstrip('.')))
            self.assertIn('24 Nov 2026', result.summary.headline)

    def test_suggestions_do_not_delay_an_overdue_review(self):
        for more in [], [event('rapid-review-convened', 6)]:
            self.assert_steps(make('incident', *self.NOTIFIED, *more).evaluate('2026-12-01'), 'rapid-review-sent')

    def test_the_headline_does_not_assume_that_the_criteria_are_met(self):
        self.assertRegex(summary(make('incident', AWARE)).headline, '^Decide .* 9 Nov 2026')
        self.assertRegex(summary(make('incident', AWARE, event('criteria-met', 3))).headline, '^Notify')

    def test_an_agreed_learning_review_comes_before_closing(self):
        record = make('incident', AWARE, *REVIEWED, event('learning-review-decided', 5), event('panel-answered', 6))
        self.assert_steps(record.evaluate(), 'learning-review-commissioned')
        record.add('no-review-decided')
        self.assertNotIn('learning-review-commissioned', to_do(record))

    def test_an_impossible_plan_leaves_the_last_date_for_the_report(self):
        record = make('incident', AWARE, *REVIEWED, event('local-review-decided', 5))
        last = due(record)['report-before-publication']
        record.add('publication-planned', date='2026-11-11')
        self.assertEqual(due(record)['report-before-publication'], last)

    def test_the_rapid_review_can_be_sent_after_the_local_review_begins(self):
        record = make('incident', *self.NOTIFIED, event('local-review-decided', 4),
                      event('local-review-commissioned', 5))
        self.assertIn('rapid-review-sent', offered(record))
        record.add('rapid-review-sent')
        self.assertEqual([one.code for one in record.evaluate().findings if one.severity == 'breach'], [])

    def test_support_is_needed_again_after_a_new_report(self):
        record = make('incident', AWARE, event('facts', 2, child_seriously_harmed=True, death_expected=True,
                                               abuse_or_neglect_known_or_suspected=False))
        self.assertIn('support-other-children@e2', to_do(record))
        record.add('step-done', at='2026-11-03', step='support-other-children@e2')
        record.add('facts', child_died=True, death_expected=True, abuse_or_neglect_known_or_suspected=False)
        self.assertEqual([(item.started_by, item.state) for item in record.evaluate().checklist
                          if item.id.startswith('support-')], [('e2', 'done'), ('e4', 'due')])

    def test_a_pack_adds_a_step_to_the_local_review(self):
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, 'own.yaml')
            path.write_text("""
safeguard-pack: 1
id: own
overlays: rutland
in-force: {from: 2026-04-01}
timescales:
  brief-staff:
    {name: Brief the staff, stage: local-review, limit: 10 working days, starts: local-review-decided,
     met-by: staff-briefed, holder: police}
reviews:
  procedure:
    acts:
      staff-briefed: {name: Staff are briefed, stage: [with-the-panel, local-review]}
  checklist:
    staff-briefed: {stage: local-review, order: 5, do: Brief the staff., done: Staff briefed}
""")
            area = safeguard.Area.open('rutland', now=TODAY, packs=[str(path)])
            record = area.load(make('incident', AWARE, *REVIEWED, event('local-review-decided', 5)).to_json())
            result = record.evaluate()
            first = next(item for item in result.checklist if (item.section or '').startswith('Local'))
            self.assertEqual((first.id, first.who, str(first.due)), ('staff-briefed', 'the police', '2026-11-19'))
            self.assertEqual(result.next_steps[0].act, first.id)
            record.add(first.act)
            self.assertNotIn(first.id, to_do(record))


class Words(unittest.TestCase):
    ORDINARY = [
        'There is a danger of drift in this case.',
        'She took an overdose in September and CAMHS have still not offered an appointment.',
        'The placement is in danger of breaking down.',
        'He is in danger of being excluded.',
        'Last month he was found unconscious, and nobody has visited.',
        'The social worker has been unresponsive.',
        'If she is in immediate danger the school will call 999.',
        'Since her overdose there has been no safety plan.',
        'Dad threatened mum with a knife three weeks ago.',
        'We emailed the social worker twice, no response.',
        'No response.',
        'A girl with a history of overdose is still waiting for CAMHS.',
        'He was unconscious when the ambulance arrived.',
    ]
    PRESENT = [
        'The child is in immediate danger.',
        'The baby is not breathing.',
        'She has just taken an overdose.',
        'Dad is outside the house with a knife right now.',
        'She took an overdose in September and has taken another overdose today.',
        'There is a danger of drift. The baby is home alone.',
        'We referred in May, and he is unconscious.',
        'He is on a bridge threatening to jump.',
        'As I said last week the child is in immediate danger.',
        'Baby floppy and blue, we raised this last week.',
        'She can’t breathe.',
        'A girl with a history of self harm has taken an overdose.',
        'A boy who previously went missing is on a bridge threatening to jump.',
    ]

    def test_every_field(self):
        for name, field in [('escalated', 'challenge'), ('escalated', 'wanted'), ('responded', 'response'),
                            ('resolved', 'outcome'), ('withdrawn', 'reason')]:
            for text in self.ORDINARY + self.PRESENT:
                with self.subTest(field=field, text=text):
                    record = make('dispute', RAISED, event(name, 10, **{field: text}))
                    self.assertEqual(summary(record).danger, text in self.PRESENT)

    def test_returns(self):
        past = ['The baby was found not breathing and an ambulance was called.', 'Baby unresponsive on arrival.']
        for text in self.ORDINARY + past + self.PRESENT[:9]:
            for answer in event('immediate-risk-ended', 10), event('facts', 10, immediate_danger=False):
                with self.subTest(text=text, answer=answer):
                    events = [*HARMED, answer, event('information-received', 10, by='police', summary=text)]
                    result = summary(make('incident', *events))
                    self.assertEqual([result.danger, result.provisional], [text in self.PRESENT] * 2)
                    self.assertNotEqual(summary(make('incident', *events, answer)).urgency, 'now')

    def test_return_after_closure(self):
        late = event('information-received', 10, by='police', summary=self.PRESENT[1])
        result = summary(make('incident', *HARMED, *REVIEWED, CLOSED, late))
        self.assertTrue(result.danger)
        self.assertNotIn('no effect', str(result.notices))

    def test_immediate_danger_of_something(self):
        challenge = event('escalated', 10, challenge='She is in immediate danger of being taken abroad.')
        self.assertEqual(summary(make('dispute', RAISED, challenge)).urgency, 'now')

    def test_one_answer_ends_the_check(self):
        record = make('dispute', RAISED, event('escalated', 10, challenge=self.ORDINARY[1]))
        self.assertIn('check-danger', to_do(record))
        self.assertIn('immediate-risk-ended', offered(record))
        record.add('immediate-risk-ended')
        self.assertNotEqual(summary(record).urgency, 'now')
        self.assertNotIn('no effect', str(summary(record).notices))
        record.correct('e2', 'New information', challenge=self.PRESENT[1])
        self.assertTrue(summary(record).danger)


class NewReports(unittest.TestCase):
    TEXTS = ['The baby is not breathing.', 'Dad is outside the house with a knife right now.', Words.ORDINARY[1]]

    def check(self, kind, reports, others):
        rng = random.Random(1)
        times = ['', 'T00:00', 'T09:00', 'T15:00']
        for _ in range(100):
            history = [event(name, rng.choice([1, 2, 9, 10, 10]), rng.choice(times), **fields)
                       for name, fields in rng.choices(reports + others * 3, k=rng.randrange(1, 8))]
            if rng.random() < 0.7:
                history.insert(0, RAISED if kind == 'dispute' else AWARE)
            name, fields = rng.choice(reports)
            report = event(name, 10, rng.choice(times), **fields)
            first, later = summary(make(kind, report)), summary(make(kind, *history, report))
            with self.subTest(history=history, report=report):
                self.assertIn(later.urgency, URGENCY[URGENCY.index(first.urgency):])
                if first.danger:
                    self.assertTrue(later.danger)
                    # Whether to escalate depends on the stage that a dispute has reached, and on whether it is closed.
                    emergency = [s.act for s in first.steps if s.checklist_id != 'escalate-for-risk']
                    self.assertEqual([s.act for s in later.steps[:len(emergency)]], emergency)

    def test_disputes(self):
        self.check('dispute',
                   [('immediate-risk', {}), ('at-risk', {})] + [('responded', {'response': t}) for t in self.TEXTS],
                   [(name, {}) for name in ['immediate-risk-ended', 'at-risk-ended', 'resolved', 'withdrawn',
                                            'escalated']])

    def test_incidents(self):
        facts = ['immediate-danger', 'overdose', 'child-died', 'child-seriously-harmed', 'sexual-abuse',
                 'sibling-harmed']
        self.check('incident',
                   [('immediate-risk', {})] + [('learning-shared', {'reason': t}) for t in self.TEXTS]
                   + [('facts', {fact: True}) for fact in facts],
                   [(name, {}) for name in ['immediate-risk-ended', 'criteria-not-met', 'notification-sent',
                                            'rapid-review-sent', 'review-closed']] + [('facts', ABUSE)])

    def test_danger_entered_after_its_end_on_the_same_day(self):
        times = '', 'T00:00', 'T09:00', 'T15:00'
        for day, ended, reported in itertools.product((3, 10), times, times):
            reports = event('immediate-danger', day, reported), event('facts', day, reported, immediate_danger=True)
            for earlier, report in itertools.product(([], [event('immediate-danger', day)]), reports):
                events = *earlier, event('immediate-danger-ended', day, ended), report
                self.assertTrue(summary(make('concern', *events)).danger, events)

    def test_news_of_last_night(self):
        ended = event('immediate-risk-ended', 10, 'T09:00')
        for kind, start in ('incident', AWARE), ('dispute', RAISED):
            for day in 8, 9:
                record = make(kind, start, event('immediate-risk', 3), ended, event('immediate-risk', day, 'T23:00'))
                self.assertEqual(summary(record).danger, day == 9)
                record.add('immediate-risk-ended')
                self.assertFalse(summary(record).danger)

    def test_new_overdose(self):
        for history in [[], [event('facts', 2, overdose=True, seen_at_hospital=True)],
                        [event('facts', 2, overdose=True, child_died=True)],
                        [*HARMED, event('facts', 2, overdose=True), *REVIEWED, CLOSED]]:
            for name, fields in event('facts', 10, seen_at_hospital=True), event('immediate-action-determined', 10):
                record = make('incident', *history)
                self.assertNotIn('overdose', to_do(record))
                record.add('facts', overdose=True)
                self.assertEqual(summary(record).urgency, 'now')
                self.assertIn('ambulance', summary(record).steps[0].act)
                record.add(name, fields)
                self.assertNotIn('overdose', to_do(record))

    def test_new_concern_is_the_first_step(self):
        record = make('incident', AWARE, NOT_MET, event('facts', 10, self_harm=True))
        self.assertIn('new concern', summary(record).steps[0].act)

    def test_risk_after_a_no(self):
        record = make('incident', event('facts', 10, 'T15:00', immediate_danger=False),
                      event('immediate-risk', 10, 'T00:00'))
        self.assertTrue(summary(record).danger)


class UnusedEvents(unittest.TestCase):
    def test_a_notice_is_not_repeated(self):
        request = event('contribution-requested', 3, **{'from': 'health'})
        self.assertEqual(summary(make('fund', request, request)).notices, summary(make('fund', request)).notices)

    def test_one_notice_for_each_reason(self):
        for kind, events, count in [
            ('dispute', [RAISED, event('at-risk-ended', 3), event('immediate-risk-ended', 3)], 1),
            ('dispute', [RAISED, event('resolved', 3), event('escalated', 4), event('responded', 5)], 0),
            ('dispute', [RAISED, event('resolved', 3), event('acknowledged', 4), event('responded', 5)], 1),
            ('dispute', [RAISED, event('responded', 1)], 1),
            ('dispute', [RAISED, event('resumed', 3)], 1),
            ('dispute', [RAISED, event('redated', 3)], 1),
            ('dispute', [RAISED, event('paused', 3)], 1),
            ('dispute', [RAISED, event('resolved', 5), event('at-risk', 4)], 1),
            ('dispute', [RAISED, event('at-risk', 3), event('at-risk-ended', 3), event('resolved', 4)], 0),
            ('incident', [AWARE, AWARE, event('authority-aware', 3)], 1),
            ('incident', [AWARE, *REVIEWED, CLOSED, event('facts-gathered', 6)], 1),
            ('incident', [*HARMED, CLOSED, event('notification-sent', 6)], 0),
            ('incident', [AWARE, event('criteria-met', 2), NOT_MET, event('criteria-met', 4)], 0),
        ]:
            with self.subTest(events):
                self.assertEqual(str(summary(make(kind, *events)).notices).count('no effect'), count)


class ClosedNotices(unittest.TestCase):
    def test_unused_events_take_one_line_and_safety_notices_stay(self):
        record = safeguard.Area.open('rutland', now='2026-11-20').create('incident')
        record.add('facts', {'child-seriously-harmed': 'yes', 'abuse-or-neglect-known-or-suspected': 'yes',
                             'in-area': 'yes', 'child-died': 'no', 'overdose': 'yes'}, at='2026-11-02')
        for day, event in enumerate(('authority-aware', 'authority-aware', 'immediate-risk', 'immediate-risk-ended',
                                     'notification-sent', 'rapid-review-sent', 'panel-answered', 'review-closed',
                                     'learning-shared'), 2):
            record.add(event, at=f'2026-11-{day:02}')
        notices = record.evaluate().summary.notices
        self.assertEqual([text[:8] for text in notices if 'no effect' in text], ['2 events'])
        self.assertEqual(record.evaluate().status, 'closed')
        self.assertIn('ambulance', ' '.join(summary(record).safety_notices))
        record.add('facts', {'child-died': 'yes'})
        self.assertIn('999', ' '.join(record.evaluate().summary.notices))


class EndedItems(unittest.TestCase):
    def item(self, record, name):
        return {item.id: item for item in record.evaluate().checklist}[name]

    def test_a_new_concern_ends_for_a_reason(self):
        for name, fields in (event('notification-sent', 5), event('rapid-review-sent', 5), CLOSED,
                             event('facts', 5, unexplained_injury=False)):
            record = make('incident', AWARE, event('note', 4, text='She has an unexplained bruise on her arm.'))
            record.add(name, fields)
            self.assertTrue(self.item(record, 'new-concern').ended_because)
            record.add('note', text='She has an unexplained bruise on her leg.')
            self.assertEqual(summary(record).urgency, 'today')

    def test_rejecting_a_note_ends_its_items_for_a_reason(self):
        expected = [event('facts', 7, death_expected=True, abuse_or_neglect_known_or_suspected=False,
                          child_seriously_harmed=False)]
        for text, more, name in (('Dad is hitting her right now with a knife.', [], 'call-999'),
                                 ('The child has died.', [], 'later-death'),
                                 ('The child has died.', expected, 'support-other-children@e4')):
            record = make('incident', *HARMED, REVIEWED[0], event('note', 6, text=text), *more)
            before = {item.id for item in record.evaluate().checklist}
            self.assertIn(name, to_do(record))
            for _ in range(3):
                for step in record.evaluate().next_steps:
                    if step.act == 'note-reviewed':
                        facts = [key for key, field in step.schema['properties'].items() if "'rejected'" in str(field)]
                        record.add(step.act, dict.fromkeys(facts, 'rejected'), note='e4')
            self.assertLessEqual(before, {item.id for item in record.evaluate().checklist})
            self.assertNotIn(name, to_do(record))
            self.assertTrue(self.item(record, name).ended_because)

    def test_calling_off_a_review_ends_a_duty_that_an_early_act_did_not_meet(self):
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, 'own.yaml').write_text(
                'safeguard-pack: 1\nid: own\noverlays: rutland\nin-force: {from: 2026-04-01}\n'
                'adopts: {model: 2026, by: the executive}\n')
            record = safeguard.Area.open('rutland', now=TODAY, packs=folder).create('incident')
            for day, name in enumerate(('authority-aware', 'local-review-signed-off', 'reopened',
                                        'local-review-decided'), 2):
                record.add(*event(name, day))
            self.assertIn('review-sign-off', to_do(record))
            record.add('no-review-decided')
            self.assertEqual(self.item(record, 'review-sign-off').ended_by, 'e5')

    def test_the_review_names_the_decision_that_ended_it(self):
        record = safeguard.Area.open('salford', now='2020-03-06').create('incident')
        for name in 'authority-aware', 'notification-sent', 'criteria-not-met':
            record.add(name)
        self.assertEqual(self.item(record, 'rapid-review-sent').ended_by, 'e3')


class Rows(unittest.TestCase):
    def test_programs_get_the_timetable_and_text_shows_only_missing_returns(self):
        for events, shown in (([REVIEWED[0]], None), ([*REVIEWED, event('local-review-decided', 5)], None),
                              ([REVIEWED[0], event('information-requested', 4, agencies=['school'])], 'now')):
            result = make('incident', AWARE, *events).evaluate()
            self.assertEqual(result.summary.row_names, ['notify', 'now', 'then'])
            for row in json.loads(result.to_json())['summary']['rows']:
                self.assertEqual({'hidden' not in row, row['text'] in str(result.summary)},
                                 {row['name'] in ('notify', shown)})


class OwnSteps(unittest.TestCase):
    def evaluate(self, steps, *events):
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, 'own.yaml').write_text(
                'safeguard-pack: 1\nid: own\noverlays: rutland\nin-force: {from: 2026-04-01}\n'
                'reviews: {checklist: {%s}}\n' % steps)
            area = safeguard.Area.open('rutland', now=TODAY, packs=folder)
            return area.load(make('incident', *events).to_json()).evaluate()

    def test_a_pack_sets_what_a_step_waits_for(self):
        own = 'rapid-review-convened: {waits-for: [facts-gathered], until: [learning-shared]}'
        for name, state in ('partners-aware', 'later'), ('facts-gathered', 'due'), ('learning-shared', 'not-recorded'):
            result = self.evaluate(own, AWARE, REVIEWED[0], event(name, 4))
            self.assertEqual([item.state for item in result.checklist if item.id == 'rapid-review-convened'], [state])

    def test_a_pack_words_an_agreed_action_and_may_mistype_a_placeholder(self):
        result = self.evaluate('complete-action: {name: "Finish {action} {typo}"}', AWARE, *REVIEWED,
                               event('local-review-decided', 5), event('action-agreed', 6, action='A1', what='Train'))
        self.assertIn('Finish A1 {typo}: Train', [item.name for item in result.checklist])

    def test_a_pack_chooses_and_ranks_the_steps_of_the_summary(self):
        def shown(own, *events):
            return [step.checklist_id for step in self.evaluate(own, *events).summary.steps]
        meeting = 'rapid-review-convened'
        begun = [AWARE, REVIEWED[0], event('information-requested', 4, agencies=['school']),
                 event('information-received', 5, by='school')]
        late = [(name, {**fields, 'at': '2026-10-01'}) for name, fields in begun]
        self.assertEqual(shown('', *begun)[0], meeting)
        self.assertEqual(shown('rapid-review-sent: {milestone: false}', *begun)[0], 'rapid-review-sent')
        self.assertNotIn(meeting, shown(meeting + ': {hidden-after: notification-sent}', *begun))
        self.assertNotIn(meeting, shown('', *late))
        self.assertIn(meeting, shown(meeting + ': {essential: true}', *late))

    def test_a_pack_words_a_closed_review(self):
        result = self.evaluate('closed-review: {headline: All done.}', AWARE, *REVIEWED, CLOSED)
        self.assertEqual(result.summary.headline, 'All done.')

    def test_a_pack_orders_the_immediate_actions(self):
        result = self.evaluate('strategy-discussion: {order: 1}', *HARMED)
        self.assertEqual(result.checklist[0].id, 'immediate-action-done/strategy-discussion')


class DeathInCare(unittest.TestCase):
    def test_the_timescale_starts_later_only_after_a_report_of_harm(self):
        for first, due in (({'child-seriously-harmed': 'yes'}, '2026-11-23'), ({}, '2026-11-09')):
            record = safeguard.Area.open('rutland', now='2026-11-17').create('incident')
            record.add('authority-aware', at='2026-11-02')
            record.add('facts', {'looked-after': 'yes', 'in-area': 'yes', **first}, at='2026-11-02')
            record.add('facts', {'child-died': 'yes'}, at='2026-11-16')
            self.assertEqual([str(item.due) for item in record.evaluate().checklist
                              if item.act == 'secretary-of-state-and-ofsted-notified'], [due])


class Deaths(unittest.TestCase):
    """Working Together 2023, paragraphs 332, 380, 394, 396 and 399."""
    JOINT = 'immediate-action-done/joint-response'
    FORM = 'immediate-action-done/child-death-review'
    EXPECTED = {'death_expected': True, 'abuse_or_neglect_known_or_suspected': False}

    def died(self, **facts):
        return make('incident', AWARE, event('facts', 2, child_died=True, **facts))

    def asked(self, record):
        return {question.fact for question in record.evaluate().questions}

    def test_rules_about_a_child_end_at_18(self):
        for age, is_child in ({}, True), ({'age': 17}, True), ({'age': 18}, False), ({'age': 22}, False):
            record = self.died(care_leaver_under_25=True, **ABUSE, **age)
            self.assertIn('notify-care-leaver-death', due(record))
            self.assertEqual('notify-panel' in due(record), is_child)
            self.assertEqual({self.JOINT in to_do(record), self.FORM in to_do(record)}, {is_child})
            self.assertEqual('age' in self.asked(record), not age)

    def test_an_age_in_a_note_removes_no_duty(self):
        record = self.died(**ABUSE)
        record.add('note', text='Care leaver aged 22. Her baby died.')
        self.assertIn('notify-panel', due(record))
        self.assertIn('age', self.asked(record))

    def test_an_adults_age_in_a_note_is_asked_about_early(self):
        for age in 12, 22:
            record = make('incident', event('note', 2, text=f'A {age}-year-old was seriously injured.'))
            self.assertEqual('age' in [question.fact for question in summary(record).questions], age == 22)

    def test_the_cause_of_death_is_asked_until_it_is_answered(self):
        fact = 'abuse-possible-cause-of-death'
        self.assertIn(fact, self.asked(self.died(**ABUSE)))
        self.assertNotIn(fact, self.asked(self.died(**ABUSE, **{fact: False})))
        self.assertNotIn(fact, self.asked(make('incident', *HARMED)))

    def test_an_expected_death_is_asked_about_if_a_yes_would_end_the_joint_response(self):
        for facts, is_asked in (({}, True), ({'abuse_or_neglect_known_or_suspected': False}, True), (ABUSE, False),
                                ({'death_external_cause': True}, False), ({'overdose': True}, False),
                                ({'death_expected': False}, False)):
            record = self.died(**facts)
            self.assertIn(self.JOINT, to_do(record))
            self.assertEqual('death-expected' in self.asked(record), is_asked, facts)
            record.add('facts', death_expected=True)
            self.assertEqual(self.JOINT not in to_do(record), is_asked or 'death_expected' in facts, facts)
        for record in self.died(age=22), make('incident', *HARMED):
            self.assertNotIn('death-expected', self.asked(record))

    def test_each_trigger_overrides_an_expected_death_even_after_closure(self):
        for fact in ('death-external-cause', 'death-sudden-unexplained', 'death-in-custody',
                     'death-possibly-unnatural', 'unattended-stillbirth'):
            record = self.died(**self.EXPECTED)
            self.assertEqual(to_do(record) & {self.JOINT, self.FORM}, {self.FORM})
            self.assertIn(fact, self.asked(record))
            for name, fields in NOT_MET, CLOSED, event('facts', 10, **{fact: True}):
                record.add(name, fields)
            self.assertIn(self.JOINT, to_do(record))

    def test_an_inflicted_injury_overrides_an_expected_death(self):
        self.assertIn(self.JOINT, to_do(self.died(death_expected=True, non_accidental_injury=True)))

    def confirmed_weeks_after_denial(self, *steps):
        record = safeguard.Area.open('rutland', now='2026-11-30T18:00').create('incident')
        for name, fields in (AWARE, event('facts', 2, child_died=True, **ABUSE), event('facts', 3, child_died=False),
                             *steps, event('facts', 30, child_died=True)):
            record.add(name, fields)
        return record

    def test_a_death_confirmed_weeks_after_it_was_denied_is_news(self):
        record = self.confirmed_weeks_after_denial(event('notification-sent', 4))
        self.assertEqual((summary(record).urgency, summary(record).headline),
                         ('now', 'Start the joint agency response now. Overdue: Rapid review.'))
        self.assertLessEqual({self.JOINT, 'later-death'}, to_do(record))

    def test_notifying_a_death_that_was_denied_counts_from_its_confirmation(self):
        record = self.confirmed_weeks_after_denial(event('criteria-not-met', 4))
        # Five working days after Monday 30 November.
        self.assertEqual(due(record)['notify-panel'], '2026-12-07')

    def test_later_evidence_is_passed_on_immediately(self):
        record = self.died(**ABUSE)
        for name, fields in *REVIEWED, CLOSED:
            record.add(name, fields)
        self.assertNotIn(self.FORM, to_do(record))
        record.add('facts', abuse_possible_cause_of_death=True)
        self.assertIn('immediate-action-done/report-possible-cause', to_do(record))
        self.assertEqual(summary(record).urgency, 'now')


class NationalSteps(unittest.TestCase):
    """Working Together 2023, paragraphs 344 to 365. The six months end on 24 September."""

    def review(self, area='rutland', year=2025):
        record = safeguard.Area.open(area).create('incident')
        for name, day in [('authority-aware', '03-03'), ('notification-sent', '03-05'),
                          ('local-review-decided', '03-24'), ('rapid-review-sent', '03-24'),
                          ('local-review-commissioned', '04-14'), ('review-written', '08-01')]:
            record.add(name, at=f'{year}-{day}')
        return record

    def states(self, record, day):
        return {item.id: item.state for item in record.evaluate(day).checklist}

    def test_every_area_has_them(self):
        for area in ('rutland', 'stockport', 'salford', 'cheshire-west-and-chester'):
            for year in (2024, 2026):
                with self.subTest(area=area, year=year):
                    states = self.states(self.review(area, year), f'{year}-10-10')
                    self.assertEqual([states['report-sent-to-ofsted'], states['delay-explained']], ['due', 'due'])
                    states = self.states(self.review(area, year), f'{year}-04-20')
                    self.assertEqual(states['local-review-announced'], 'due')
        self.assertNotIn('delay-explained', self.states(self.review(year=2021), '2021-10-10'))

    def test_a_delay_needs_reasons(self):
        record = self.review()
        self.assertNotIn('delay-explained', self.states(record, '2025-09-24'))
        self.assertEqual(self.states(record, '2025-09-25')['delay-explained'], 'due')
        record.add('step-done', at='2025-09-26', step='delay-explained')
        self.assertEqual(self.states(record, '2025-09-26')['delay-explained'], 'done')

    def test_a_closed_review_stays_closed(self):
        record = self.review()
        record.add('report-sent-before-publication', at='2025-08-04')
        record.add('local-review-published', at='2025-09-01')
        record.add('review-closed', at='2025-09-02')
        states = self.states(record, TODAY)
        self.assertEqual({states['local-review-announced'], states['report-sent-to-ofsted']}, {'not-recorded'})
        self.assertNotIn('delay-explained', states)
        self.assertEqual(record.evaluate(TODAY).status, 'closed')

    def test_a_closed_review_that_was_withheld_keeps_its_legal_duties(self):
        record = self.review()
        record.add('publication-withheld', at='2025-10-01', reason='It would identify the child')
        record.add('review-closed', at='2025-10-02')
        self.assertEqual(to_do(record), {'report-sent-before-publication', 'improvements-published'})

    def test_documents_use_the_pack(self):
        record = self.review()
        record.add('information-requested', at='2025-03-06', agencies=['school'])
        self.assertRegex(record.document('information-request', 'html', to='school').decode(), '16H.*must comply')
        self.assertIn(b'online notification system', record.document('notification', 'html'))
        self.assertIn(b'paragraph 334', record.document('notification', 'html'))
        report = record.document('rapid-review', 'html').decode()
        self.assertIn('Mailbox.NationalReviewPanel@education.gov.uk', report)
        self.assertEqual([part.count('<li') for part in report.split('page 135')[1].split('page 136')], [4, 4])


def child(name, day=2, **facts):
    return event('facts', day, child=name, **facts)


def table(record, name):
    return next(table.rows for table in record.evaluate().tables if table.id == name)


class SeveralChildren(unittest.TestCase):
    SHARED = [AWARE, event('facts', 2, **ABUSE)]
    DIED = child('A', child_died=True, looked_after=False, care_leaver_under_25=False)
    HURT = child('B', child_died=False, child_seriously_harmed=True, looked_after=True)

    def test_the_duties_are_those_of_each_child_alone(self):
        adult = child('C', child_died=True, death_expected=True, age=19, immediate_danger=False)
        for pair in itertools.permutations((self.DIED, self.HURT, adult), 2):
            both = make('incident', *self.SHARED, *pair)
            alone = [make('incident', *self.SHARED, (name, {key: fields[key] for key in fields if key != 'child'}))
                     for name, fields in pair]
            self.assertEqual(due(both), {**due(alone[0]), **due(alone[1])})
            actions = [{item.subject for item in record.evaluate().checklist
                        if item.act == 'immediate-action-done' and item.id in to_do(record)}
                       for record in (both, *alone)]
            self.assertEqual(actions[0], actions[1] | actions[2])

    def test_only_the_childs_own_answer_ends_their_danger(self):
        record = make('incident', *self.SHARED, self.DIED, child('B', immediate_danger=True),
                      child('A', 3, immediate_danger=False), event('facts', 4, immediate_danger=False))
        self.assertTrue(summary(record).danger)
        form = next(step.schema for step in record.evaluate().next_steps if step.act == 'facts')
        self.assertEqual(form['properties']['child']['default'], 'B')
        record.add(*child('b', 5, immediate_danger=False))
        self.assertFalse(summary(record).danger)
        record.add(*event('facts', 6, immediate_danger=True))
        self.assertTrue(summary(record).danger)

    def test_a_sibling_does_not_replace_a_child_with_no_id(self):
        record = make('incident', *HARMED, child('B', 3, child_died=False, child_seriously_harmed=False))
        self.assertEqual([row['notifiable'] for row in table(record, 'children')], ['Yes', 'No'])

    def test_a_later_death_has_its_own_date(self):
        record = make('incident', *self.SHARED, self.DIED, self.HURT, child('B', 10, child_died=True))
        before = due(make('incident', *self.SHARED, self.DIED, self.HURT))
        self.assertEqual([date for name, date in due(record).items() if name not in before], ['2026-11-17'])

    def test_a_further_childs_death_counts_from_its_report(self):
        record = make('incident', *self.SHARED, self.DIED, *REVIEWED, child('C', 9, child_died=True, looked_after=True))
        self.assertEqual(due(record)['notify-looked-after-death'], '2026-11-16')

    def test_ofsted_is_told_of_each_death(self):
        told = 'secretary-of-state-and-ofsted-notified'
        for day, date in (3, '2026-11-10'), (9, '2026-11-16'):
            record = make('incident', *self.SHARED, child('A', child_died=True, looked_after=True), self.HURT,
                          event(told, 3), child('B', day, child_died=True))
            self.assertEqual(due(record)['notify-looked-after-death'], date)
            self.assertIn(b'State about Child B', record.document('notification', 'html'))
            record.add(*event(told, day))
            self.assertNotIn('notify-looked-after-death', due(record))
            self.assertNotIn('no effect', str(summary(record).notices))

    def test_a_repeat_is_asked_about_for_its_own_child(self):
        def form():
            return next(step.schema for step in record.evaluate().next_steps if step.act == 'facts')['properties']

        record = make('incident', *self.SHARED, child('A', overdose=True), child('B', 3, overdose=True))
        self.assertNotIn('happened-again', form())
        record.add(*child('B', 5, overdose=True))
        self.assertIn('happened-again', form())
        self.assertEqual(form()['child']['default'], 'B')
        record.add(*child('B', 5, happened_again=False))
        self.assertNotIn('happened-again', form())

    def test_a_hospital_visit_covers_one_child(self):
        record = make('incident', AWARE, child('A', overdose=True), child('B', overdose=True, seen_at_hospital=True))
        self.assertIn('overdose', to_do(record))

    def test_a_further_child_is_news(self):
        record = make('incident', *self.SHARED, self.HURT,
                      event('immediate-action-done', 2, action='strategy-discussion'), REVIEWED[0],
                      child('C', 4, child_seriously_harmed=True))
        self.assertIn('further-child/C', to_do(record))
        self.assertIn('strategy-discussion', {item.subject for item in record.evaluate().checklist if not item.done})
        review = due(record)['rapid-review']
        record.add(*event('notification-sent', 5))
        self.assertNotIn('further-child/C', to_do(record))
        self.assertEqual(due(record)['rapid-review'], review)

    def test_a_note_is_checked_for_its_own_child(self):
        record = make('incident', *self.SHARED, self.DIED)
        note = record.add(*event('note', 3, child='B', text='The baby has died.'))
        self.assertEqual(table(record, 'children')[1]['notifiable'], 'Check the note')
        record.add(*event('note-reviewed', 3, note=note, child_died='confirmed'))
        self.assertEqual([row['notifiable'] for row in table(record, 'children')], ['Yes', 'Yes'])

    def test_each_other_council_is_involved_once(self):
        record = make('incident', *self.SHARED, self.DIED, self.HURT,
                      *(event('council-involved', 2, council=name, role='home')
                        for name in ('leeds', 'Leeds City Council', 'Rutland')))
        self.assertEqual([row['council'] for row in table(record, 'councils')], ['Leeds', 'Rutland'])
        self.assertEqual({item for item in to_do(record) if 'council/' in item}, {'involve-council/leeds'})
        self.assertIn('council-involved', offered(record))
        record.add(*event('step-done', 3, step='involve-council/leeds'))
        self.assertNotIn('involve-council/leeds', to_do(record))
        for name, text in itertools.product(('notification', 'rapid-review'), (b'Child A', b'Child B', b'Leeds')):
            self.assertIn(text, record.document(name, 'html'))


if __name__ == '__main__':
    unittest.main()
