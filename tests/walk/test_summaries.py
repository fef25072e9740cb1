# SPDX-License-Identifier: LGPL-2.1-or-later
"""Short histories for faults that were found by reading random summaries."""
import json
import re
import tempfile
import unittest
from datetime import date
from pathlib import Path

from history import OPEN, History, Setting

HARMED = ('facts', {'child-seriously-harmed': 'yes', 'abuse-or-neglect-known-or-suspected': 'yes', 'in-area': 'yes'})
REFERRAL, DISCUSSION = 'referral-received', 'strategy-discussion'
ENQUIRY = (DISCUSSION, 'section-47-enquiry-completed')
CONFERENCE = 'initial-conference-held'
ACTION = ('action-agreed', {'action': 'A1', 'what': 'Send the leaflet', 'due': '2026-11-12'})


def make(kind, *events, council='rutland', overlay=None):
    """One event each day from Tuesday 3 November 2026."""
    history = History(Setting(council, overlay=overlay), kind, date(2026, 11, 2))
    for event in events:
        history = history.later(1).add(*((event, {}) if isinstance(event, str) else event))
    return history


def yes(*facts):
    return 'facts', dict.fromkeys(facts, 'yes')


def to_do(history):
    """The rules of the open items."""
    return {item.id.split('@')[0] for item in history.result.checklist if item.state in OPEN}


def summarise_with(rules, kind, *events):
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, 'own.yaml')
        path.write_text('safeguard-pack: 1\nid: own\noverlays: rutland\nin-force: {from: 2026-04-01}\n' + rules)
        return make(kind, *events, overlay=str(path)).result.summary


class Summaries(unittest.TestCase):
    def test_the_first_step_for_a_homeless_family_is_about_tonight(self):
        result = make('concern', ('facts', {'family-without-a-home': 'yes'})).result
        self.assertIn('tonight', result.summary.headline)
        self.assertIn('tonight', result.summary.steps[0].act)
        self.assertEqual(result.next_steps[0].act, 'referral-received')

    def test_the_date_is_that_of_the_headline(self):
        def find_date(history):
            return json.loads(history.result.to_json())['summary']['due']

        # The child was seen on 5 November, so the next visit is suggested for the 19th. The review is in February.
        plan = make('concern', CONFERENCE, 'child-protection-plan-began', ('child-seen', {'alone': 'yes'}),
                    'core-group-held')
        self.assertEqual(find_date(plan.later(7)),
                         {'date': '2026-11-19', 'suggested': True, 'state': 'later', 'left': None})
        # The first step only prepares for the rapid review, which has 15 working days from 5 November.
        review = make('incident', 'authority-aware', HARMED, 'notification-sent',
                      ('immediate-action-done', {'action': 'other-children'}),
                      ('immediate-action-done', {'action': 'strategy-discussion'}))
        for days, state, left in ((2, 'later', '13 working days left'), (17, 'near', '2 working days left')):
            self.assertEqual(find_date(review.later(days)),
                             {'date': '2026-11-26', 'suggested': False, 'state': state, 'left': left})

    def test_nobody_is_told_to_spend_an_expired_grant(self):
        history = make('fund', ('received', {'from': 'police', 'pence': 500, 'spend-by': '2026-11-04'}))
        for days, has_expired in ((1, False), (2, True)):
            self.assertEqual('funder' in history.later(days).result.summary.steps[0].act, has_expired)

    def test_a_duty_that_outlasts_closure_is_the_headline(self):
        history = make('incident', 'authority-aware', HARMED, 'notification-sent', 'review-undertaken',
                       'no-review-decided', 'review-closed')
        for days in (0, 40):
            summary = history.later(days).result.summary
            self.assertRegex(summary.headline, '^Check today that other children.*Send the rapid review.*26 Nov 2026')
        history = make('incident', 'authority-aware', HARMED, ('immediate-action-done', {'action': 'other-children'}),
                       'notification-sent', 'review-undertaken', 'no-review-decided', 'review-closed')
        self.assertRegex(history.result.summary.headline, '^Send the rapid review.*27 Nov 2026')

    def test_a_dispute_that_went_elsewhere_says_who_to_ask(self):
        history = make('dispute', ('raised', {'kind': 'conference-decision'}), 'escalated')
        self.assertIn('chair', history.result.summary.steps[0].contact)

    def test_events_with_no_effect_are_named(self):
        history = make('dispute', ('raised', {'kind': 'between-practitioners'}), 'at-risk-ended', 'resolved',
                       'acknowledged')
        self.assertIn("2 events have no effect: 'No longer at risk'", history.text)

    def test_a_later_review_counts_from_the_last_one(self):
        history = make('concern', ('facts', {'significant-harm': 'yes'}), 'strategy-discussion',
                       'initial-conference-held', 'core-group-held', 'first-review-conference-held',
                       'review-conference-held')
        self.assertRegex(history.result.summary.why, '^Review conference.*8 Nov 2026')

    def test_an_old_report_of_danger_is_dated(self):
        for history in (make('concern', 'referral-received', ('facts', {'immediate-danger': 'yes'})),
                        make('dispute', ('raised', {'kind': 'between-practitioners'}), 'immediate-risk')):
            for days, is_old in ((0, False), (9, True)):
                summary = history.later(days).result.summary
                self.assertTrue(summary.danger)
                self.assertEqual('reported on Wed 4 Nov 2026' in str(summary.notices), is_old, history.kind)

    def test_an_allegation_has_one_deadline_in_its_headline(self):
        summary = make('dispute', ('raised', {'kind': 'allegation-against-staff'})).result.summary
        self.assertIn('today', summary.headline)
        self.assertNotIn('working day', summary.headline)

    def test_a_warning_about_a_parents_illness_says_who_to_call(self):
        history = make('concern', ('facts', {'additional-need': 'yes', 'mental-health-problems-in-the-family': 'yes'}))
        steps = {step.checklist_id: step for step in history.result.summary.steps}
        self.assertTrue(steps['check-parents-illness@w1'].contact)

    def test_a_disabled_young_carer_is_referred_once(self):
        result = make('concern', ('facts', {'young-carer': 'yes', 'disabled': 'yes'})).result
        self.assertEqual([item.state for item in result.checklist if item.act == 'referral-received'], ['due'])

    def test_a_notice_names_an_event_in_words(self):
        history = make('incident', 'authority-aware', HARMED, 'notification-sent', 'criteria-not-met')
        self.assertIn("'criteria not met'", history.text)

    def test_the_designated_officer_stays_the_contact(self):
        before = make('dispute', ('raised', {'kind': 'allegation-against-staff'}))
        after = before.add('step-done', {'step': 'other-route'})
        self.assertEqual(after.result.summary.steps[0].contact, before.result.summary.steps[0].contact)

    def test_a_new_report_after_an_enquiry_does_not_lower_the_urgency(self):
        facts = {'family-without-a-home': 'yes', 'mental-health-problems-in-the-family': 'yes'}
        before = make('concern', ('facts', facts), 'strategy-discussion', 'section-47-enquiry-completed').later(1)
        after = before.add('facts', {'neglect': 'yes'})
        rank = ['next', 'by', 'today', 'now'].index
        self.assertLessEqual(rank(before.result.summary.urgency), rank(after.result.summary.urgency))

    def test_a_contact_is_named_once(self):
        history = make('concern', ('facts', {'young-carer': 'yes'}), council='stockport')
        contact = history.result.summary.steps[0].contact
        self.assertEqual([contact.count(part) for part in ('MASSH', '0161 217 6028', 'check it')], [1, 1, 1])

    def test_a_new_report_leads_after_an_enquiry(self):
        before = make('concern', yes('mental-health-problems-in-the-family'), DISCUSSION, 'conference-not-required')
        self.assertEqual(to_do(before), {'decide-next-step'})
        for fact, expected in (('neglect', ('today', 'decide-on-harm@w4')), ('sexual-abuse', ('now', 'make-safe@w4'))):
            summary = before.later(1).add(*yes(fact)).result.summary
            self.assertEqual((summary.urgency, summary.steps[0].checklist_id), expected)

    def test_a_new_report_does_not_make_an_allegation_less_urgent(self):
        before = make('concern', yes('allegation-against-staff'), REFERRAL, *ENQUIRY).later(1)
        for history in (before, before.add(*yes('neglect'))):
            self.assertEqual(history.result.summary.urgency, 'now')

    def test_a_new_contact_does_not_get_the_level_of_a_closed_case(self):
        summary = make('concern', yes('additional-need'), REFERRAL, 'case-closed', 'contact-received').result.summary
        self.assertEqual((summary.row_names, summary.family), ([], None))

    def test_a_pack_words_a_handover_but_cannot_switch_it_off(self):
        rules = 'record-steps: {concern: {moved-in-with-a-plan: {headline: "Call them {when}"}}}'
        self.assertEqual(summarise_with(rules, 'concern', 'transferred-in').headline, 'Call them today')
        rules = 'record-steps: {concern: {handover-in: {rule: {starts: []}}}}'
        self.assertEqual(summarise_with(rules, 'concern', 'transferred-in').steps[0].checklist_id, 'handover-in@w1')

    def test_a_pack_words_the_headline_for_a_referral(self):
        rules = 'record-steps: {concern: {referral-received: {headline: Refer, headline-now: Refer}}}'
        done = ('step-done', {'step': 'get-medical-help@w1'})
        self.assertEqual(summarise_with(rules, 'concern', yes('suicidal'), done).headline, 'Refer')

    def test_the_headline_starts_with_the_step_that_protects_the_child(self):
        for fact in ('suicidal', 'abuse'):
            summary = make('concern', yes('likely-significant-harm', fact), REFERRAL).result.summary
            self.assertEqual(summary.headline[:19], summary.steps[0].act[:19])

    def test_the_decision_on_a_referral_is_listed_before_the_assessment(self):
        for days in (0, 5):
            steps = make('concern', yes('signs-of-harm', 'disabled')).later(days).result.summary.steps
            self.assertEqual([step.checklist_id for step in steps[-2:]], ['referral-decision', 'assessment'])

    def test_a_child_who_moved_in_is_not_assumed_to_have_a_plan(self):
        self.assertNotIn('child with a plan', make('concern', yes('bullying'), 'case-closed', 'transferred-in').text)

    def test_a_long_delay_is_not_counted_in_hours(self):
        history = make('dispute', ('raised', {'kind': 'between-practitioners', 'at': '2026-11-03T09:00'}),
                       overlay='limits.yaml')
        self.assertEqual(['hours ago' in history.later(days).text for days in (2, 9)], [True, False])

    def test_a_mediator_holds_a_mediation_stage(self):
        history = make('dispute', ('raised', {'kind': 'between-practitioners'}), 'escalated',
                       ('escalated', {'to': 'mediation'}), overlay='limits.yaml')
        self.assertIn('the mediator', [step.who for step in history.result.summary.steps])

    def test_an_action_comes_before_a_distant_deadline_only(self):
        for due, days, is_first in (('2026-11-12', 0, True), ('2027-02-01', 0, False), ('2027-01-08', 62, False)):
            history = make('concern', yes('disabled'), REFERRAL, 'referral-decided',
                           ('action-agreed', {'action': 'A1', 'what': 'Send the leaflet', 'due': due})).later(days)
            ids = [step.checklist_id.split('@')[0] for step in history.result.summary.steps]
            self.assertEqual(ids.index('action-completed/A1') < ids.index('assessment'), is_first, ids)
            self.assertNotEqual(ids[0], 'action-completed/A1')

    def test_an_action_for_today_comes_before_undated_advice(self):
        for days, is_first in ((0, False), (8, True), (9, True)):
            steps = make('concern', yes('radicalisation'), ACTION).later(days).result.summary.steps
            ids = [step.checklist_id for step in steps]
            self.assertEqual(ids.index('action-completed/A1') < ids.index('prevent-referral@w1'), is_first, ids)

    def test_an_overdue_action_is_one_of_five_steps_and_follows_urgent_work(self):
        history = make('concern', yes('harms-others'), 'taken-into-police-protection', ACTION, DISCUSSION)
        ids = [step.checklist_id for step in history.later(8).result.summary.shown_steps]
        self.assertEqual(ids[4:], ['action-completed/A1', 'initial-conference'], ids)

    def test_the_response_follows_the_case_whenever_a_step_was_ticked(self):
        for later in ('assessment-completed', DISCUSSION):
            history = make('concern', yes('domestic-abuse'), REFERRAL, ('step-done', {'step': 'decide-on-harm@w2'}),
                           later, council='cheshire-west-and-chester')
            *start, tick, last = history.events
            self.assertEqual(history.position(), history.retyped([*start, last, tick]).position())
            self.assertEqual(history.position(), history.retyped([*start, last]).position())
            self.assertIn(history.later(1).add(*yes('domestic-abuse')).result.summary.action,
                          ('refer-today', 'refer-now'))

    def test_only_a_discussion_after_a_referral_stands_for_its_decision(self):
        history = make('concern', *ENQUIRY, REFERRAL).later(8)
        for day, expected in (('2026-11-04', ('overdue', None)), ('2026-11-13', ('not-recorded', 'w4'))):
            checklist = history.add(DISCUSSION, {'at': day}).result.checklist
            self.assertEqual([(item.state, item.ended_by) for item in checklist if item.id == 'referral-decision'],
                             [expected])

    def test_a_concern_with_an_open_action_does_not_say_that_nothing_is_due(self):
        for last in ('no-further-action', 'case-closed'):
            history = make('concern', REFERRAL, ACTION, last)
            self.assertNotIn('Nothing', history.result.summary.headline)
            self.assertIn('Nothing', history.add('action-completed', {'action': 'A1'}).result.summary.headline)

    def test_one_notice_names_every_voter_who_did_not_attend(self):
        history = make('meeting', ('opened', {'body': 'executive'}))
        history = history.add('attended', {'person': 'p1', 'agency': 'local-authority'})
        for voter in ('police', 'health', 'police'):
            history = history.add('vote', {'decision': 'decision', voter: 'yes'})
        notice, = [one for one in history.result.summary.notices if 'attendance' in one]
        self.assertEqual((notice.count('police'), notice.count('health')), (1, 1))

    def test_a_second_vote_to_notify_says_why_its_step_is_open(self):
        vote = ('vote', {'decision': 'notify-serious-incident', 'local-authority': 'yes'})
        history = make('meeting', vote, vote, ('step-done', {'step': 'notify-panel/w1'}))
        self.assertEqual(to_do(history), {'notify-panel/w2'})
        self.assertRegex(' '.join(history.result.summary.notices), 'vote 1.*vote 2')
        self.assertNotIn('same incident', history.add('step-done', {'step': 'notify-panel/w2'}).text)

    def test_an_overdue_report_comes_before_an_undated_action(self):
        action = {'action': 'A1'}
        history = make('incident', 'authority-aware', 'notification-sent', 'rapid-review-sent', 'local-review-decided',
                       'local-review-commissioned', ('action-agreed', {**action, 'what': 'Brief staff'}),
                       ('action-completed', action)).later(178)
        acts = [step.act for step in history.result.next_steps]
        self.assertLess(acts.index('report-sent-before-publication'), acts.index('action-moderated'))

    def test_a_protection_plan_in_the_facts_continues_during_early_help(self):
        history = make('concern', yes('child-protection-plan'), *ENQUIRY, 'early-help-began')
        self.assertIn('The child protection plan continues', ' '.join(history.result.summary.notices))

    def test_one_outcome_answers_two_enquiries(self):
        for outcome in (CONFERENCE, (CONFERENCE, {'plan': 'no'}), 'conference-not-required'):
            history = make('concern', REFERRAL, *ENQUIRY, *ENQUIRY, outcome).later(40)
            self.assertNotIn('initial-conference', to_do(history))
            self.assertEqual([item.ended_by for item in history.result.checklist if item.act == CONFERENCE], ['w6'])

    def test_only_a_child_with_no_plan_needs_an_initial_conference(self):
        ended = 'child-protection-plan-ended'
        for events, is_needed in (((CONFERENCE, DISCUSSION), False), ((CONFERENCE, *ENQUIRY, ended), False),
                                  ((yes('child-protection-plan'), *ENQUIRY), False),
                                  ((CONFERENCE, DISCUSSION, ended), True), ((CONFERENCE, ended, *ENQUIRY), True),
                                  ((yes('child-protection-plan'), ended, *ENQUIRY), True)):
            history = make('concern', REFERRAL, *events)
            self.assertEqual('initial-conference' in to_do(history), is_needed, events)
            self.assertEqual('review conference forward' in history.text, events[-1] == DISCUSSION, events)

    def test_a_review_on_the_first_day_of_care_counts(self):
        history = make('concern', 'became-looked-after').add('looked-after-review-held', {})
        self.assertEqual([(clock.id, clock.due_day) for clock in history.result.due if 'review' in clock.id],
                         [('looked-after-second-review', date(2027, 2, 3))])

    def test_a_lower_level_is_not_shown_once_the_case_has_outgrown_it(self):
        for facts, step in ((yes('disabled', 'neglect'), DISCUSSION), (yes('nobody-to-care'), DISCUSSION),
                            (yes('additional-need'), 'assessment-started')):
            self.assertIn('level', make('concern', facts).result.summary.row_names)
            self.assertNotIn('level', make('concern', facts, step).result.summary.row_names)

    def test_an_order_is_urgent_only_near_its_end(self):
        history = make('concern', 'emergency-protection-order-made')
        self.assertEqual([history.later(days).result.summary.steps[0].checklist_id for days in (0, 6)],
                         ['enquiries-in-protection', 'emergency-protection-order'])

    def test_one_step_finds_an_unaccompanied_child_a_bed(self):
        for others in ((), ('age-disputed',), ('homeless-at-16-or-17',)):
            steps = make('concern', yes('unaccompanied-asylum-seeker', *others), REFERRAL).result.summary.steps
            self.assertEqual([step.checklist_id for step in steps if 'tonight' in step.act],
                             ['accommodate-unaccompanied-child@w1'])

    def test_the_social_worker_is_told_once(self):
        facts = {'child-protection-plan': 'yes', 'significant-harm': 'yes', 'reporter': 'teacher'}
        history = make('concern', REFERRAL, CONFERENCE, ('facts', facts))
        self.assertEqual(to_do(history) & {'refer', 'update-social-worker'}, {'update-social-worker'})

    def test_changed_decisions_have_at_most_one_note(self):
        history = make('incident', 'authority-aware', 'notification-sent', 'rapid-review-sent', 'no-review-decided',
                       'learning-review-decided', 'local-review-decided')
        self.assertEqual(history.text.count('A later decision'), 1)
        self.assertIn('decision of Sat 7 Nov 2026', history.text)

    def test_a_rapid_review_that_was_skipped_is_still_sent(self):
        history = History(Setting('stockport'), 'incident', date(2019, 12, 2))
        for act in ('authority-aware', 'notification-sent', 'local-review-commissioned'):
            history = history.add(act, {})
        for days in (0, 40):
            self.assertEqual(history.later(days).result.next_steps[0].act, 'rapid-review-sent')
        self.assertFalse(to_do(history.add('rapid-review-sent', {})) & {'rapid-review-sent', 'review-undertaken'})

    def test_the_partners_record_the_national_panels_answer(self):
        summary = make('incident', 'authority-aware', 'notification-sent', 'rapid-review-sent').result.summary
        self.assertEqual(summary.steps[0].who, 'the safeguarding partners')

    def test_a_review_that_is_signed_off_lacks_no_sign_off(self):
        history = make('incident', 'authority-aware', 'notification-sent', ('partner-signed-off', {'by': 'police'}))
        self.assertIn('No sign-off', history.text)
        self.assertNotIn('No sign-off', history.add('rapid-review-signed-off', {}).text)

    def test_a_report_that_is_entered_late_loses_no_step(self):
        for events in ((CONFERENCE,), ('became-looked-after',), (*ENQUIRY, REFERRAL)):
            history = make('concern', yes('significant-harm'), *events)
            self.assertLessEqual(to_do(history), to_do(history.retyped(history.events[::-1])))

    def test_a_pack_says_which_step_of_a_review_comes_first(self):
        for when in ('always', 'never'):
            summary = summarise_with('reviews: {checklist: {facts-gathered: {comes-first: %s, do: Gather.}}}' % when,
                                     'incident', 'authority-aware', 'notification-sent')
            self.assertEqual(summary.headline.startswith('Gather.'), when == 'always')
            self.assertEqual(summary.steps[0].checklist_id == 'facts-gathered', when == 'always')

    def test_the_family_hears_of_a_review_only_when_children_are_safe(self):
        for more in ((), ('review-undertaken',), ('local-review-decided',)):
            family = make('incident', 'authority-aware', HARMED, 'notification-sent', *more).result.summary.family
            self.assertIn('police', family)
            self.assertNotIn('review', family)

    def test_a_reopened_allegation_is_reported_again(self):
        history = make('dispute', ('raised', {'kind': 'allegation-against-staff'}))
        for again in ('reopened', 'reopened', 'raised'):
            history = history.add('step-done', {'step': history.result.summary.steps[0].checklist_id})
            self.assertNotIn('other-route', to_do(history))
            history = history.add('resolved', {}).later(1).add(again, {})
            self.assertIn('other-route', to_do(history))

    def test_nobody_is_told_to_spend_more_of_a_grant_than_the_fund_holds(self):
        grant = 'received', {'from': 'police', 'pence': 500, 'spend-by': '2026-11-05'}
        for named in ({}, {'grant': 'w1'}):
            for days in (0, 9):
                history = make('fund', grant, ('spent', {'heading': 'training', 'pence': 200, **named})).later(days)
                self.assertEqual('remaining' in history.result.summary.steps[0].act, bool(named))
                self.assertEqual('unspent' in history.text, bool(named and days))

    def test_a_private_fostering_visit_counts_during_an_enquiry(self):
        history = make('concern', yes('likely-significant-harm', 'privately-fostered'), DISCUSSION,
                       'private-fostering-visited')
        self.assertNotIn('no effect', history.text)
        self.assertNotIn('visit-private-foster-home', to_do(history))

    def test_late_returns_are_asked_for_once(self):
        history = make('incident', 'authority-aware', 'notification-sent',
                       ('information-requested', {'agencies': ['health', 'police'], 'due': '2026-12-20'}))
        self.assertIn('Ask for them sooner', history.text)
        self.assertNotIn('Ask for them by', history.text)

    def test_risks_and_processes_read_like_other_records(self):
        risk = make('risk', ('raised', {'what': 'Delay', 'owner': 'probation', 'likelihood': 5, 'impact': 5}),
                    'escalated').result.summary
        self.assertEqual((risk.row_names, risk.steps[0].who), (['score', 'escalated to'], 'the probation service'))
        process = make('process', ('opened', {'process': 'remedies'})).result.summary
        self.assertEqual(process.row_names, ['stage', 'process'])

    def test_partners_are_not_told_to_meet_before_the_meeting_is_due(self):
        summary = make('dispute', ('raised', {'kind': 'between-partners'}), council='norfolk').result.summary
        self.assertNotIn('Meet today', summary.headline)

    def test_a_pack_says_which_actions_make_children_safe(self):
        rules = 'reviews: {checklist: {family-until-safe: {do: Wait.}, other-children: %s, strategy-discussion: %s}}'
        for value in ('true', 'false'):
            step = '{makes-safe: %s}' % value
            summary = summarise_with(rules % (step, step), 'incident', 'authority-aware', HARMED, 'notification-sent')
            self.assertEqual(summary.family == 'Wait.', value == 'true')

    def test_a_pack_says_when_a_reason_applies(self):
        for act in ('notification-sent', 'partners-aware'):
            summary = summarise_with('reviews: {checklist: {rapid-review-sent: {why: Ours., why-after: %s}}}' % act,
                                     'incident', 'authority-aware', 'notification-sent')
            self.assertEqual(summary.why.startswith('Ours.'), act == 'notification-sent')

    def test_suspected_harm_is_not_called_known(self):
        summary = make('concern', yes('neglect'), 'significant-harm-suspected').result.summary
        self.assertRegex(summary.why, 'Reported .*: significant harm')

    def test_calling_999_is_not_credited_to_an_escalation_process(self):
        history = make('dispute', ('raised', {'priority': 'urgent'}), 'immediate-risk', overlay='limits.yaml')
        self.assertEqual(history.result.summary.basis, 'guidance')

    def test_a_missing_rule_gives_way_to_a_step(self):
        risk = make('risk', ('raised', {'what': 'Vacancies', 'score': 9}), council='cheshire-west-and-chester')
        meeting = make('meeting', ('opened', {'body': 'panel'}), council='salford').add(
            'attended', {'person': 'A', 'agency': 'police'}).add(
            'vote', {'decision': 'approve-budget', 'local-authority': 'yes', 'health': 'yes', 'police': 'no'})
        for history in (risk, meeting):
            summary = history.result.summary
            self.assertEqual(summary.headline, summary.steps[0].act)
            self.assertIn('documents included', ' '.join(summary.notices))

    def test_a_published_report_is_followed_by_the_next_one(self):
        for events in ((), (('duty-done', {'duty': 'yearly-report'}),)):
            self.assertEqual('next yearly report' in make('partnership', 'opened', *events).text, bool(events))

    def test_escalating_a_risk_comes_before_an_action_that_can_wait(self):
        history = make('risk', ('raised', {'what': 'Vacancies', 'likelihood': 5, 'impact': 5}), ACTION)
        self.assertEqual(history.result.next_steps[0].act, 'escalated')

    def test_a_closed_dispute_is_credited_to_the_process_that_was_used(self):
        """Norfolk's document only points to a process that is not included."""
        summary = make('dispute', 'raised', 'resolved', council='norfolk').result.summary
        self.assertIn('model arrangements', summary.rule)

    def test_each_round_of_a_duty_has_its_own_label(self):
        report = ('duty-done', {'duty': 'yearly-report'})
        acts = [step.act for step in make('partnership', 'opened', report, report).result.summary.steps]
        self.assertCountEqual(acts, set(acts))

    def test_a_later_worry_is_checked_without_adding_a_child(self):
        history = make('incident', 'authority-aware', 'notification-sent', 'rapid-review-sent',
                       ('facts', {'child': 'B', **HARMED[1]}), ('immediate-action-done', {'action': 'other-children'}),
                       ('immediate-action-done', {'action': DISCUSSION})).later(1)
        routine = history.add('note', {'text': 'Mum would like help with bedtime routines.'})
        self.assertEqual(to_do(routine), to_do(history))
        for text in ('Dad punched her.', 'Her brother has new bruises.'):
            noted = history.add('note', {'text': text})
            self.assertIn(noted.result.summary.urgency, ('now', 'today'))
            self.assertIn('note', noted.result.summary.why)
            self.assertNotIn('further-child/B', to_do(noted))

    def test_a_grant_has_a_step_or_a_notice_but_not_both(self):
        history = make('fund', ('received', {'from': 'police', 'pence': 500, 'spend-by': '2026-11-04'})).later(5)
        for case in (history, history.add('spent', {'pence': 400, 'heading': 'training'})):
            self.assertEqual(case.text.count('w1'), 1)

    def test_two_holds_share_a_notice_and_an_explanation(self):
        summary = make('incident', 'authority-aware', 'notification-sent', 'rapid-review-sent', 'local-review-decided',
                       *(('put-on-hold', {'waiting-for': x}) for x in ('inquest', 'other'))).result.summary
        notice, = (notice for notice in summary.notices if 'on hold' in notice)
        self.assertIn('an inquest and another reason', notice)
        self.assertEqual(sum('hold-explained' in step.checklist_id for step in summary.steps), 1)

    def test_the_report_waits_for_a_hold(self):
        held = make('incident', ('imported', {'stage': 'local-review'}), ('put-on-hold', {'waiting-for': 'inquest'}))
        for history, step in ((held, 'review-written'), (held.add('review-written', {}), 'local-review-signed-off')):
            self.assertNotIn(step, to_do(history) | {one.checklist_id for one in history.result.summary.steps})
            self.assertIn(step, to_do(history.add('hold-ended', {})))

    def test_a_childminder_has_no_lead(self):
        for facts in (['child-told'], ['domestic-abuse'], ['radicalisation'], ['neglect', 'help-refused']):
            for reporter in ('childminder', 'parent', 'teacher'):
                result = make('concern', ('facts', {**yes(*facts)[1], 'reporter': reporter})).result
                owners = ' '.join(str(one.who) for one in (*result.checklist, *result.summary.steps))
                self.assertEqual('safeguarding lead' in owners, reporter == 'teacher', (facts, reporter))

    def test_a_pack_can_choose_who_acts_without_a_lead(self):
        for reporter in ('childminder', 'parent', 'teacher'):
            summary = summarise_with('record-steps: {concern: {without-lead: {refer: any adult}}}', 'concern',
                                     ('facts', {'child-told': 'yes', 'reporter': reporter}))
            self.assertEqual('any adult' in [step.who for step in summary.steps], reporter != 'teacher', reporter)

    def test_a_pack_can_reword_a_date_that_is_today(self):
        for kind, *events in (('concern', ('imported', {'stage': 'assessment', 'at': '2026-09-01'})),
                              ('incident', ('authority-aware', {'at': '2026-10-27'}))):
            summary = summarise_with('record-steps: {common: {due-today: {by: by tonight}}}', kind, *events)
            self.assertIn('by tonight', str(summary))

    def test_a_missing_time_puts_the_quorum_in_doubt(self):
        history = make('meeting', ('opened', {'body': 'executive', 'at': '2026-11-03'}))
        for agency in ('local-authority', 'health', 'police'):
            self.assertNotIn('in_doubt', history.result.to_json())
            history = history.add('attended', {'person': agency, 'agency': agency})
        history = history.add('left', {'by': 'police', 'at': '2026-11-03T11:00'})
        result = history.add('arrived', {'by': 'health', 'at': '2026-11-03'}).result
        self.assertTrue(json.loads(result.to_json())['result']['meeting']['result']['in_doubt'])

    def test_an_older_incident_asks_when_the_council_knew(self):
        backdated = make('incident').add('facts', {'in-area': True}).add('facts', {**HARMED[1], 'at': '2026-10-01'})
        for history in (make('incident', HARMED).later(3), backdated):
            self.assertIn('authority-aware', [step.checklist_id for step in history.result.summary.steps])

    def test_a_shared_limit_gives_one_step_after_mediation(self):
        history = make('dispute', 'raised', 'escalated', 'escalated', ('escalated', {'to': 'mediation'}),
                       overlay='limits.yaml')
        for case in (history, history.later(20).add('escalated', {})):
            by, = (step.by for step in case.result.summary.steps if step.by)
            self.assertIn('12 Nov 2026', by)
            self.assertIn('5 working days', case.result.summary.rule)
        self.assertIn('outcome', case.result.summary.steps[0].checklist_id)

    def test_a_process_with_a_missing_step_can_still_end(self):
        history = History(Setting('stockport', date(2019, 10, 1)), 'process', date(2020, 2, 7))
        history = history.add('opened', {'process': 'audit'}).add('audit-planned', {'topic': 'Neglect'})
        history = history.add('actions-signed-off', {})
        self.assertEqual(to_do(history), {'re-audited'})
        self.assertEqual(history.add('re-audited', {}).result.status, 'closed')

    def test_an_action_comes_before_next_years_audit(self):
        history = make('process', ('opened', {'process': 'audit'}), 'audit-conducted', 'findings-reported', ACTION)
        self.assertEqual(history.result.next_steps[0].act, 'action-completed')

    def test_ofsted_still_gets_a_report_that_has_been_published(self):
        history = make('incident', 'authority-aware', 'notification-sent', 'rapid-review-sent', 'local-review-decided',
                       'local-review-published')
        item, = (item for item in history.result.checklist if item.id == 'report-sent-to-ofsted')
        self.assertIn('now if late', item.to_do_label)

    def test_the_national_panel_does_not_appoint_a_local_reviewer(self):
        history = History(Setting('salford', date(2022, 10, 1)), 'incident', date(2022, 11, 1))
        for event in ('authority-aware', 'notification-sent', 'rapid-review-sent', 'local-review-decided'):
            history = history.add(event, {})
        who, = (item.who for item in history.result.checklist if item.id == 'reviewer-appointed')
        self.assertEqual(who, 'the three safeguarding partners together')

    def test_a_vacancy_comes_before_next_years_duties(self):
        history = make('partnership', 'opened', ('stood-down', {'post': 'partnership-manager', 'person': 'p1'}))
        self.assertEqual(history.result.next_steps[0].act, 'appointed')

    def test_a_handover_is_not_credited_to_the_law(self):
        summary = make('concern', 'child-in-need-plan-began', ('transferred', {'to': 'kent'})).result.summary
        self.assertEqual((summary.steps[0].checklist_id, summary.basis), ('take-over@w2', 'model'))

    def test_a_notification_with_a_wrong_date_is_still_an_instruction(self):
        history = make('incident', 'notification-sent', HARMED, 'authority-aware').later(10)
        item, = (item for item in history.result.checklist if item.id == 'notify-panel')
        self.assertNotEqual(item.to_do_label, item.name)

    def test_the_last_day_for_deciding_to_notify_is_called_today(self):
        for days in (6, 7):
            headline = make('incident', 'authority-aware').later(days).result.summary.headline
            self.assertEqual('panel today' in headline, days == 7, headline)

    def test_the_last_day_for_a_concerns_step_is_called_today(self):
        for days, facts in ((0, []), (1, []), (1, [yes('significant-welfare-concern')])):
            steps = make('concern', *facts, REFERRAL).later(days).result.summary.steps
            by, = (step.by for step in steps if step.checklist_id == 'referral-decision')
            self.assertEqual('today' in by, days == 1, by)

    def test_the_last_day_for_notifying_is_called_today(self):
        for days in (5, 6):
            steps = make('incident', 'authority-aware', HARMED).later(days).result.summary.steps
            by, = (step.by for step in steps if step.checklist_id == 'notification-sent')
            self.assertEqual('today' in by, days == 6)

    def test_late_payments_are_not_put_against_an_expired_grant(self):
        history = make('fund', ('received', {'from': 'police', 'pence': 500, 'spend-by': '2026-11-04'})).later(5)
        self.assertIn('funder', history.add('spent', {'pence': 400, 'heading': 'training'}).result.summary.steps[0].act)

    def test_local_duties_and_acts_are_instructions(self):
        for kind, fields, verb in (('process', {'process': 'action-plan'}, 'Agree'), ('partnership', {}, 'Complete')):
            history = History(Setting('stockport', date(2019, 10, 1)), kind, date(2020, 2, 7)).add('opened', fields)
            self.assertEqual(history.result.summary.headline.split()[0], verb)

    def test_a_backdated_report_after_closure_gets_a_step_for_today(self):
        def warns(history):
            return bool({'refer', 'decide-on-harm', 'check-note'} & to_do(history))

        start = make('concern').later(18).add('facts', {'at': '2026-11-02', 'neglect': 'no'})
        referred = start.add(REFERRAL, {'at': '2026-11-04'})
        for act, fields in (yes('neglect'), ('note', {'text': 'He is always hungry and dirty. He is neglected.'})):
            report = act, {'at': '2026-11-03', **fields}
            for day in ('2026-11-10', '2026-11-20'):
                closure = 'case-closed', {'at': day}
                history = referred.add(*closure).add(*report)
                self.assertTrue(warns(history) and warns(history.later(30)), history.text)
                self.assertTrue(warns(history.add(REFERRAL, {'at': '2026-11-01'})))
                self.assertFalse(warns(history.add(REFERRAL, {}).add('referral-decided', {})))
                self.assertFalse(warns(history.add(DISCUSSION, {})))
                self.assertTrue(warns(referred.add(*report).add(*closure)))
                self.assertTrue(warns(start.add(*report).add(REFERRAL, {'at': '2026-11-04'}).add(*closure)))
                summary, step = history.result.summary, 'refer@w4'
                self.assertEqual((summary.steps[0].checklist_id, summary.urgency), (step, 'today'))
                self.assertIn(step, [entry['checklist_id'] for entry in history.diary['undated']])
                done = history.add('step-done', {'step': 'backdated-report@w4'})  # Its id in version 1.4.
                self.assertEqual([item.state for item in done.result.checklist if item.id == step], ['done'])
        closed = referred.add('case-closed', {'at': '2026-11-10'}).add('neglect', {'at': '2026-11-11'})
        self.assertFalse(warns(closed.add('assessment-started', {'at': '2026-11-12'})))

    def test_erased_agencies_keep_their_own_returns(self):
        history = make('audit', ('opened', {'under': 'section-175'}),
                       ('return-requested', {'due': '2026-11-10', 'agencies': ['Elm Academy', 'Oak Academy']}),
                       ('return-requested', {'due': '2027-01-15', 'agencies': ['Ash Academy', 'Yew School']})).later(20)
        record = history.record
        for event in ('w2', 'w3'):
            record.erase(event, 'Names someone', only=['agencies'])
        self.assertNotIn('Academy', record.to_json())
        self.assertEqual(*([(item.state, item.due) for item in result.checklist]
                           for result in (record.evaluate(), history.result)))

    def test_a_repeated_import_is_named_as_it_was_entered(self):
        imported = 'imported', {'stage': 'learning-and-actions'}
        self.assertIn("'imported' on Wed 4 Nov 2026", make('incident', imported, imported, council='salford').text)

    def test_a_yearly_report_that_is_recorded_twice_is_sent_once(self):
        published, sent = ('annual-report-published', {}), ('annual-report-sent', {})
        for council in ('rutland', 'cheshire-west-and-chester'):
            once = make('partnership', 'opened', published, council=council)
            for history, overdue in ((once.later(1).add(*published).add(*sent), 0),
                                     (once.add(*sent).later(1).add(*published), 1),
                                     (once.later(300).add(*published).add(*sent), 1)):
                self.assertEqual([item.state for item in history.later(10).result.checklist
                                  if item.subject == 'yearly-report-copies'].count('overdue'), overdue)

    def test_the_contact_for_an_outcome_does_not_look_like_an_owner(self):
        history = make('dispute', ('raised', {'kind': 'whether-to-notify', 'risk-not-known': 'yes'}), 'escalated')
        self.assertRegex(history.result.summary.steps[1].contact, '^ask the ')

    def test_a_missed_quorum_is_not_a_fact_if_it_depends_on_a_missing_time(self):
        for council, body in (('rutland', 'executive'), ('cheshire-west-and-chester', 'quality-assurance')):
            history = make('meeting', ('opened', {'body': body}), council=council)
            for agency in ('health', 'police', 'local-authority'):
                history = history.add('attended', {'person': agency, 'agency': agency})
                headline = history.add('left', {'by': 'health'}).add('arrived', {'by': agency}).result.summary.headline
                self.assertEqual('may not' in headline, agency == 'local-authority', headline)

    def test_a_duty_that_is_done_for_this_quarter_shows_the_next(self):
        history = make('partnership', 'opened', ('duty-done', {'duty': 'subgroup-reports'}), council='salford')
        for days, state in ((0, 'later'), (100, 'due')):
            result = history.later(days).result
            item, = (item for item in result.checklist if item.id == 'subgroup-reports/2')
            self.assertEqual((item.state, str(item.due)), (state, '2027-05-02'))
            self.assertIn(item.id, [step.checklist_id for step in result.summary.steps])

    def test_the_next_quarter_stays_in_the_calendar(self):
        def uids(history, day, label):
            return {re.search(r'UID:\S+', event)[0] for event in history.diary['icalendar'].split('BEGIN:VEVENT')
                    if f'DATE:{day}' in event and f'SUMMARY:{label}Suggested: Reports from the subgroups' in event}

        opened = make('partnership', 'opened', council='salford')
        done = opened.add('duty-done', {'duty': 'subgroup-reports'})
        second, = uids(done, 20270502, '')
        self.assertEqual(uids(opened, 20270202, ''), set())  # It has no date until it is first recorded.
        self.assertEqual(uids(done, 20270502, 'No longer due: '), set())
        self.assertEqual(uids(done.later(100), 20270502, ''), {second})


if __name__ == '__main__':
    unittest.main()
