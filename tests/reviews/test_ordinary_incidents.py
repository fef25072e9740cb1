# SPDX-License-Identifier: LGPL-2.1-or-later
"""An incident stays right when people forget a tick, repeat a step or type things up late."""
import unittest

import safeguard

AREA = safeguard.Area.open('kent', now='2026-12-31')
LATER = '2025-10-01'
HARM = {'age': 4, 'child_seriously_harmed': True, 'child_died': False, 'in_area': True,
        'abuse_or_neglect_known_or_suspected': True}
START = [('2025-01-20', 'authority-aware'), ('2025-01-20', 'facts', HARM)]
SAFE = [('2025-01-20', 'immediate-action-done', {'action': action})
        for action in ('strategy-discussion', 'other-children')]
NOTIFIED = [('2025-01-22', 'notification-sent')]
CONVENED = [('2025-02-05', 'rapid-review-convened')]
MET = CONVENED + [('2025-02-05', 'no-review-decided')]
SENT = [('2025-02-11', 'rapid-review-sent')]
AGREED = [('2025-03-04', 'panel-answered', {'outcome': 'agrees'})]
CLOSED = [('2025-03-05', 'review-closed')]
FINISHED = START + SAFE + NOTIFIED + MET + SENT + AGREED + CLOSED
# Publication is due 6 months after the decision, on 5 August 2025.
LOCAL = (START + SAFE + NOTIFIED + CONVENED + [('2025-02-05', 'local-review-decided')] + SENT + AGREED
         + [('2025-03-10', 'local-review-commissioned')])
HELD = [('2025-04-01', 'put-on-hold', {'waiting_for': 'criminal-proceedings'})]


def make(events):
    record = AREA.create('incident')
    for at, name, *fields in events:
        record.add(name, at=at, **(fields[0] if fields else {}))
    return record


def result(events, on=LATER):
    return make(events).evaluate(on)


def items(found, act):
    return [item for item in found.checklist if act in (item.act, item.id)]


def states(found, act):
    return [str(item.state) for item in items(found, act)]


def open_acts(found):
    assert found.checklist
    return {item.act for item in found.checklist if item.state in ('due', 'overdue')}


def lead(found):
    return next(item for item in found.checklist if item.id == found.summary.steps[0].checklist_id)


def breaches(found):
    return [finding.code for finding in found.findings if finding.severity == 'breach']


def paper(record, name, **options):
    return record.document(name, 'html', **options).decode()


class Milestones(unittest.TestCase):
    def test_each_milestone_ends_the_unticked_immediate_actions(self):
        for milestone in (MET, SENT, MET[1:] + AGREED, CLOSED, [('2025-03-10', 'local-review-commissioned')],
                          [('2025-08-01', 'local-review-published')]):
            with self.subTest(milestone[-1][1]):
                found = result(START + NOTIFIED + milestone)
                self.assertEqual(states(found, 'immediate-action-done'), ['not-recorded'] * 2)
                self.assertEqual([item.act for item in found.ended_undone].count('immediate-action-done'), 2)

    def test_a_decision_without_a_meeting_is_no_milestone(self):
        found = result(START + NOTIFIED + [('2025-01-23', 'no-review-decided')], '2025-01-24')
        self.assertIn('immediate-action-done', open_acts(found))

    def test_a_retracted_milestone_ends_nothing(self):
        record = make(START + NOTIFIED)
        record.retract(record.add('rapid-review-sent', at='2025-01-23'), 'Wrong record')
        self.assertIn('immediate-action-done', open_acts(record.evaluate('2025-01-24')))

    def test_a_reopened_step_stays_open_until_it_is_done(self):
        record = make(START + NOTIFIED + MET)
        task = record.evaluate('2025-02-06').ended_undone[0]
        record.add('step-reopened', at='2025-02-06', step=task.id)
        record.add('rapid-review-sent', at='2025-02-11')
        self.assertEqual(states(record.evaluate(LATER), task.id), ['due'])
        record.add('immediate-action-done', at='2025-02-12', action=task.subject)
        self.assertEqual(states(record.evaluate(LATER), task.id), ['done'])
        self.assertNotIn(task.id, paper(record, 'record'))

    def test_no_later_step_ends_the_duty_to_send(self):
        for later in [('2025-03-10', 'learning-review-commissioned')], AGREED + CLOSED:
            found = result(START + SAFE + NOTIFIED + MET + later)
            self.assertEqual((found.status, states(found, 'rapid-review-sent')), ('open', ['overdue']))

    def test_a_question_about_the_notification_is_no_milestone(self):
        events = START + NOTIFIED + [('2025-01-24', 'panel-answered', {'outcome': 'more-information'})]
        self.assertLessEqual({'rapid-review-sent', 'immediate-action-done'}, open_acts(result(events)))
        self.assertEqual(states(result(events + MET + SENT), 'rapid-review-sent'), ['done'])

    def test_no_milestone_ends_the_response_to_a_later_death(self):
        found = result(START + SAFE + NOTIFIED + [('2025-02-04', 'facts', {'child_died': True})] + MET + SENT)
        self.assertEqual(states(found, 'immediate-action-done/joint-response'), ['due'])

    def test_closure_never_ends_the_duty_to_publish(self):
        found = result(LOCAL + [('2025-09-01', 'review-closed')])
        self.assertEqual(states(found, 'local-review-published'), ['overdue'])

    def test_closure_finishes_only_completed_actions(self):
        agreed = [('2025-02-05', 'action-agreed', {'action': name, 'what': 'Brief staff', 'owner': 'police',
                                                   'due': '2025-03-01'}) for name in ('A1', 'A2')]
        done = [('2025-02-20', 'action-completed', {'action': name}) for name in ('A1', 'A2')]
        before = START + SAFE + NOTIFIED + MET + agreed + SENT
        self.assertEqual(open_acts(result(before + done[:1] + AGREED + CLOSED)), {'action-completed'})
        self.assertEqual(result(before + done + AGREED + CLOSED).status, 'closed')

    def test_an_agreed_immediate_action_outlasts_closure(self):
        agreed = [('2025-01-21', 'immediate-action-determined', {'action': 'Visit the cousins'})]
        self.assertEqual(open_acts(result(START + SAFE + agreed + FINISHED[4:])), {'immediate-action-done'})

    def test_an_unended_risk_stays_urgent_but_is_questioned(self):
        risk = [('2025-01-20', 'immediate-risk')]
        before, after = result(START + risk + SAFE + NOTIFIED), result(START + risk + FINISHED[2:])
        self.assertEqual((after.summary.urgency, lead(after).act), ('now', 'immediate-risk-ended'))
        self.assertNotEqual(after.summary.headline, before.summary.headline)
        self.assertIn('20 Jan', after.summary.headline)

    def test_a_risk_after_closure_is_not_questioned(self):
        found = result(FINISHED + [('2025-09-01', 'immediate-risk')])
        self.assertTrue(found.summary.headline.startswith('Call 999'))


class Notes(unittest.TestCase):
    def test_good_news_reopens_nothing(self):
        found = result(FINISHED + [('2025-06-02', 'note', {'text': 'The baby is doing well in foster care.'})])
        self.assertEqual((found.status, open_acts(found)), ('closed', set()))

    def test_a_worry_raises_one_check_that_outlasts_closure(self):
        note = [('2025-02-20', 'note', {'text': 'Her brother came to school with bruises and said that dad hit him.'})]
        found = result(FINISHED[:-2] + note + AGREED + CLOSED)
        self.assertEqual(len([item for item in found.checklist if item.state == 'due']), 1)
        self.assertIn(found.summary.urgency, ('today', 'now'))
        self.assertEqual(states(found, 'immediate-action-done'), ['done'] * 2)

    def test_an_arrest_is_news_only_if_abuse_is_not_recorded(self):
        note = [('2025-06-02', 'note',
                 {'text': 'Police have arrested the father on suspicion of causing the injuries.'})]
        accident = [START[0], ('2025-01-20', 'facts', {**HARM, 'abuse_or_neglect_known_or_suspected': False}),
                    ('2025-01-21', 'criteria-not-met')]
        self.assertEqual(open_acts(result(FINISHED + note)), set())
        self.assertIn('note-reviewed', open_acts(result(accident + note, '2025-06-02')))

    def test_a_missing_child_or_a_pregnancy_is_never_routine(self):
        for text in 'The older sister has gone missing.', 'Mum is pregnant.':
            self.assertEqual(result(FINISHED + [(LATER, 'note', {'text': text})]).status, 'open', text)

    def test_a_guess_does_not_make_a_confirmed_duty_conditional(self):
        died = [START[0], ('2025-01-20', 'facts', {**HARM, 'child_died': True})]
        noted = died + [('2025-01-20', 'note', {'text': 'His sister is in foster care.'})]
        self.assertEqual(*(result(events, '2025-01-20').summary.headline for events in (died, noted)))
        self.assertNotIn('Ofsted', paper(make(noted), 'notification'))

    def test_plain_danger_still_says_to_call_999(self):
        found = result(FINISHED + [(LATER, 'note', {'text': 'The baby is not breathing.'})])
        self.assertTrue(found.summary.danger)


class Publication(unittest.TestCase):
    def test_a_missed_date_does_not_lead_during_a_hold(self):
        found = result(LOCAL + HELD + [('2025-09-20', 'hold-reviewed')])
        self.assertEqual(states(found, 'local-review-published'), ['overdue'])
        self.assertNotIn(found.summary.urgency, ('today', 'now'))
        self.assertNotEqual(found.next_steps[0].act, 'local-review-published')

    def test_it_leads_again_once_the_new_date_has_passed(self):
        events = LOCAL + HELD + [('2025-09-01', 'hold-ended'),
                                 ('2025-09-02', 'publication-planned', {'date': '2026-01-15'})]
        self.assertNotIn(result(events).summary.urgency, ('today', 'now'))
        self.assertEqual(result(events, '2026-01-20').summary.urgency, 'today')

    def test_the_improvements_are_published_if_the_report_is_not(self):
        found = result(LOCAL + [('2025-07-01', 'publication-withheld', {'reason': 'It would identify the child.'}),
                                ('2025-07-02', 'review-closed')])
        self.assertEqual([(item.state, item.basis) for item in items(found, 'improvements-published')],
                         [('due', 'law')])
        self.assertEqual([step.checklist_id for step in found.summary.steps[:2]],
                         ['report-sent-before-publication', 'improvements-published'])

    def test_a_discretionary_review_is_commissioned_with_reasons_and_a_focus(self):
        found = result([START[0], ('2025-01-20', 'facts', {**HARM, 'child_seriously_harmed': False}), *SAFE,
                        ('2025-01-21', 'criteria-not-met'), ('2025-02-05', 'local-review-decided')], '2025-02-06')
        self.assertEqual(lead(found).act, 'local-review-commissioned')
        self.assertEqual(states(found, 'review-focus-agreed'), ['advice'])

    def test_statutory_duties_are_labelled_as_law(self):
        found = result(LOCAL, '2025-04-01')
        for act in ('notification-sent', 'local-review-commissioned', 'progress-monitored', 'review-written',
                    'report-sent-before-publication', 'local-review-published'):
            self.assertEqual([item.basis for item in items(found, act)], ['law'], act)
        self.assertNotIn('law', [item.basis for item in found.checklist if item.state == 'advice'])
        self.assertIn('advice', [item.state for item in found.checklist])


class Requests(unittest.TestCase):
    ASKED = [('2025-01-23', 'information-requested', {'agencies': ['police'], 'due': '2025-01-31'}),
             ('2025-01-30', 'information-received', {'by': 'police'})]
    AGAIN = [('2025-04-01', 'information-requested', {'agencies': ['police'], 'due': '2025-04-30'})]

    def test_only_a_later_return_answers_a_request(self):
        events = LOCAL + self.ASKED + self.AGAIN
        self.assertEqual(states(result(events, '2025-05-06'), 'information-received'), ['done', 'overdue'])
        events += [('2025-05-02', 'information-received', {'by': 'police'})]
        self.assertEqual(states(result(events, '2025-05-06'), 'information-received'), ['done', 'done'])

    def test_a_later_request_does_not_revive_an_old_due_date(self):
        events = START + SAFE + NOTIFIED + self.ASKED[:1] + LOCAL[5:]
        events += [('2025-04-01', 'information-requested', {'agencies': ['police']})]
        self.assertEqual(states(result(events, '2025-04-02'), 'information-received'), ['due'])

    def test_a_request_is_tracked_when_nobody_is_notified(self):
        events = [START[0], ('2025-01-20', 'facts', {**HARM, 'child_seriously_harmed': False}),
                  ('2025-01-21', 'criteria-not-met'), self.ASKED[0]]
        self.assertEqual(states(result(events, '2025-02-03'), 'information-received'), ['overdue'])


class Panel(unittest.TestCase):
    def tells(self, events):
        return [item.state for item in result(events, '2025-03-20').checklist if item.id.startswith('tell-panel')]

    def test_the_panel_hears_of_a_changed_decision(self):
        sent = START + SAFE + NOTIFIED + MET + SENT
        self.assertEqual(self.tells(sent + [('2025-02-20', 'local-review-decided')]), ['due'])
        self.assertEqual(self.tells(sent + [('2025-02-20', 'no-review-decided')]), [])

    def test_sending_again_answers_a_panel_that_disagrees(self):
        events = START + SAFE + NOTIFIED + MET + SENT + [('2025-03-04', 'panel-answered', {'outcome': 'disagrees'}),
                                                         ('2025-03-10', 'no-review-decided')]
        self.assertEqual(self.tells(events), ['due'])
        events += [('2025-03-12', 'rapid-review-sent')]
        self.assertEqual(self.tells(events), ['done'])
        self.assertEqual(breaches(result(events)), [])

    def test_chasing_is_suggested_after_three_months(self):
        events = START + SAFE + NOTIFIED + MET + SENT
        early, late = result(events, '2025-05-09'), result(events, '2025-05-13')
        self.assertNotEqual(lead(early).to_do_label, lead(late).to_do_label)
        self.assertEqual((lead(late).act, lead(late).state), ('panel-answered', 'due'))

    def test_the_designated_nurse_counts_for_health(self):
        people = [{'role': 'designated-professional'}, {'agency': 'police'}, {'agency': 'local-authority'}]
        attended = [('2025-02-05', 'attended', {'person': f'P{n}', **one}) for n, one in enumerate(people)]
        self.assertEqual(result(START + NOTIFIED + CONVENED + attended, '2025-02-06').meeting.quorate, 'yes')
        self.assertEqual(result(START + NOTIFIED + CONVENED + attended[1:], '2025-02-06').meeting.quorate, 'no')


class Notification(unittest.TestCase):
    def died(self, **facts):
        return result([START[0], ('2025-01-20', 'facts', {'child_died': True, 'in_area': True, **facts}), *NOTIFIED],
                      '2025-03-03')

    def test_one_form_tells_ofsted_and_starts_a_review_only_if_one_is_needed(self):
        for facts, has_review in (({'age': 9, 'looked_after': True,
                                    'abuse_or_neglect_known_or_suspected': False}, False),
                                  ({'age': 22, 'care_leaver_under_25': True}, False),
                                  ({'age': 9, 'looked_after': True}, True)):
            with self.subTest(facts):
                late = [clock.id for clock in self.died(**facts).due if clock.overdue]
                self.assertEqual(late, ['rapid-review'] * has_review)

    def test_an_overdue_notification_is_in_the_headline(self):
        for events in (START, START + SAFE, START + [('2025-02-03', 'immediate-risk')]):
            self.assertRegex(result(events, '2025-02-03').summary.headline, '(?i)notif')

    def test_the_other_partners_are_told_in_five_working_days(self):
        self.assertEqual([str(item.due) for item in items(result(START, '2025-01-21'), 'partners-aware')],
                         ['2025-01-27'])


class Details(unittest.TestCase):
    DETAILS = {'incident_date': '2025-01-18', 'place': 'A park', 'sex': 'female', 'ethnicity': 'White Irish',
               'disability': 'Deaf', 'account': 'She was found unconscious, with unexplained bruises.'}
    ASKED = Requests.ASKED[:1]

    def test_they_fill_every_paper(self):
        record = make(START + NOTIFIED + self.ASKED + [('2025-01-23', 'incident-details', self.DETAILS)])
        for text in (paper(record, 'notification'), paper(record, 'rapid-review'),
                     paper(record, 'information-request', to='police')):
            for value in ('18 January 2025', 'A park', 'female', 'White Irish', 'Deaf', 'found unconscious'):
                self.assertIn(value, ' '.join(text.split()))

    def test_they_do_not_change_the_advice(self):
        for events in (START, FINISHED):
            plain, detailed = result(events), result(events + [('2025-06-02', 'incident-details', self.DETAILS)])
            self.assertEqual([(item.id, item.state) for item in detailed.checklist],
                             [(item.id, item.state) for item in plain.checklist])
            self.assertEqual(detailed.summary.headline, plain.summary.headline)

    def test_danger_in_a_later_account_gets_a_warning(self):
        later = [(LATER, 'incident-details', {'account': 'The sibling has been stabbed and is not breathing.'})]
        self.assertEqual(len(result(FINISHED + later).summary.notices), len(result(FINISHED).summary.notices) + 1)

    def test_an_incident_cannot_be_later_than_its_entry(self):
        with self.assertRaises(safeguard.Error) as caught:
            make([('2025-01-17', 'referral-received', self.DETAILS)])
        self.assertEqual(caught.exception.code, 'wrong-value')

    def test_a_referral_starts_the_time_for_notifying(self):
        found = result([('2025-01-20', 'referral-received', {'by': 'police'}), START[1]], '2025-01-21')
        self.assertEqual([str(item.due) for item in items(found, 'notification-sent')], ['2025-01-27'])

    def test_a_referral_still_asks_when_the_council_became_aware(self):
        referred = [('2025-01-20', 'referral-received', {'by': 'police'}), START[1]]
        for events, state in (referred, 'due'), (referred + START[:1], 'done'):
            self.assertEqual(states(result(events, '2025-01-21'), 'authority-aware'), [state])

    def test_a_paper_leaves_out_what_a_note_only_suggests(self):
        noted = make([START[0], ('2025-01-20', 'note', {'text': 'A looked-after child has died.'})])
        confirmed = make([START[0], ('2025-01-20', 'facts', {'child_died': True, 'looked_after': True})])
        self.assertIn('joint response', paper(confirmed, 'rapid-review'))
        self.assertNotIn('joint response', paper(noted, 'rapid-review'))


class StepsOutOfOrder(unittest.TestCase):
    ANSWERED = START + SAFE + NOTIFIED + MET + SENT + AGREED
    LEARNED = START + SAFE + NOTIFIED + SENT + AGREED + [('2025-05-01', 'learning-review-completed')]

    def test_only_a_local_review_has_a_report_to_send(self):
        planned = [('2025-05-02', 'action-plan-agreed')]
        written = LOCAL + planned + [('2025-05-05', 'review-written')]
        for events, has_report in (self.ANSWERED + planned, False), (self.LEARNED, False), (written, True):
            found = result(events, '2025-05-06')
            self.assertEqual('report-sent-before-publication' in open_acts(found), has_report)
            self.assertEqual('report-sent-before-publication' in [step.act for step in found.next_steps], has_report)

    def test_a_completed_learning_review_keeps_its_actions(self):
        for decision in 'no-review-decided', 'local-review-decided':
            events = self.LEARNED + [('2025-05-06', decision)]
            self.assertEqual(states(result(events), 'actions-completed'), ['due'])
            self.assertEqual(states(result(events + [('2025-06-02', 'actions-completed')]), 'actions-completed'),
                             ['done'])

    def test_sending_again_after_a_late_notification_meets_the_timescale(self):
        events = START + SAFE + SENT + [('2025-02-13', 'notification-sent'), ('2025-02-14', 'rapid-review-sent')]
        found = result(events)
        self.assertEqual([str(clock.state) for clock in found.clocks if clock.id == 'rapid-review'], ['met'])
        self.assertNotIn('act-outside-stage', breaches(found))

    def test_a_notification_while_closed_starts_the_review_once_it_is_reopened(self):
        events = START + SAFE + [('2025-01-21', 'review-closed')] + NOTIFIED + [('2025-01-23', 'reopened')]
        found = result(events, '2025-01-24')
        self.assertEqual([(str(item.state), str(item.due)) for item in items(found, 'rapid-review-sent')],
                         [('due', '2025-02-12')])

    def test_calling_off_a_review_does_not_return_to_an_areas_own_first_stage(self):
        for area, first in (('salford', 'referred-to-practice-review-sub-group'),
                            ('cheshire-west-and-chester', 'case-review-form-submitted')):
            record = safeguard.Area.open(area, now='2026-12-31').create('incident')
            for at, name in [START[0], ('2025-01-21', first), *NOTIFIED, *SENT,
                             ('2025-03-10', 'local-review-commissioned'), ('2025-03-20', 'no-review-decided')]:
                record.add(name, at=at)
            self.assertEqual(record.evaluate(LATER).review.stage, 'with-the-panel')

    def test_a_withheld_report_needs_no_publication(self):
        found = result(LOCAL + [('2025-07-01', 'publication-withheld', {'reason': 'To protect a sibling.'})])
        self.assertEqual(states(found, 'local-review-published'), ['not-needed'])

    def test_a_duty_to_notify_ofsted_ends_with_a_reason(self):
        died = [START[0], ('2025-01-20', 'facts', {'child_died': True, 'looked_after': True})]
        for more, state in ([], 'due'), ([('2025-01-21', 'facts', {'looked_after': False})], 'not-needed'):
            self.assertEqual(states(result(died + more, '2025-01-22'), 'secretary-of-state-and-ofsted-notified'),
                             [state])

    def test_a_record_that_starts_with_its_closure_still_needs_the_review(self):
        found = result([('2025-01-21', 'review-closed')] + NOTIFIED, '2025-01-23')
        self.assertIn('rapid-review-sent', open_acts(found))

    def test_a_later_death_is_news_even_if_no_harm_was_recorded(self):
        first = [('2025-01-20', 'facts', {'abuse_or_neglect_known_or_suspected': True})]
        died = NOTIFIED + [('2025-02-03', 'facts', {'child_died': True})]
        self.assertEqual(states(result(START[:1] + first + died, '2025-02-03'), 'later-death'), ['due'])
        # With no earlier facts, these are the incident itself.
        self.assertNotIn('notification-sent', open_acts(result(START[:1] + died, '2025-02-03')))

    def test_a_death_elsewhere_does_not_hide_the_response_to_a_death_here(self):
        deaths = [('2025-01-20', 'facts', {'child': child, 'child_died': True, 'in_area': here})
                  for child, here in (('A', False), ('B', True))]
        found = result(START[:1] + deaths, '2025-01-20')
        self.assertEqual([item.urgency for item in items(found, 'immediate-action-done/joint-response')], ['now'])
        self.assertEqual(states(found, 'immediate-action-done/authority-where-it-happened'), ['due'])
        self.assertEqual((found.summary.urgency, found.summary.steps[0].checklist_id),
                         ('now', 'immediate-action-done/joint-response'))

    def test_only_a_no_rules_out_telling_ofsted(self):
        died = START[:1] + [('2025-01-20', 'facts', {'child_died': True, 'looked_after': True})]
        for answer, state in ('no', 'not-needed'), ('unknown', 'not-recorded'):
            found = result(died + [('2025-01-21', 'facts', {'looked_after': answer})], '2025-01-21')
            self.assertEqual(states(found, 'secretary-of-state-and-ofsted-notified'), [state])

    def test_two_childrens_facts_do_not_add_up_to_a_death_in_care(self):
        children = [('2025-01-20', 'facts', {'child': child, 'child_died': died, 'looked_after': not died})
                    for child, died in (('A', True), ('B', False))]
        found = result(START[:1] + children, '2025-01-20')
        self.assertIn('immediate-action-done', open_acts(found))
        self.assertEqual(states(found, 'secretary-of-state-and-ofsted-notified'), [])

    def test_a_revision_is_no_breach_after_an_event_that_starts_no_timescale(self):
        later = [('2025-02-12', 'partners-aware'), ('2025-03-04', 'panel-answered', {'outcome': 'disagrees'}),
                 ('2025-03-06', 'rapid-review-sent')]
        found = result(START + SAFE + NOTIFIED + MET + SENT + later, '2025-03-06')
        self.assertEqual(states(found, 'rapid-review-sent')[0], 'done')
        self.assertEqual([finding.code for finding in found.findings if finding.severity == 'breach'], [])

    def test_an_import_before_the_rapid_review_does_not_stand_for_the_notification(self):
        record = safeguard.Area.open('cheshire-west-and-chester', now='2020-03-02').create('incident')
        record.add('authority-aware', at='2020-01-20')
        record.add('facts', at='2020-01-20', **HARM)
        record.add('imported', at='2020-01-21', stage='case-review-form')
        record.add('rapid-review-sent', at='2020-02-05')
        self.assertIn('act-out-of-order', [finding.code for finding in record.evaluate().findings])

    def test_retracted_facts_are_not_the_first_report(self):
        later = [('2025-01-22', 'notification-sent'), ('2025-01-23', 'facts', HARM)] + MET
        record = make(START[:1])
        record.add('facts', at='2025-01-20', id='wrong', in_area=True)
        record.retract('wrong', 'Wrong record')
        for at, name, *fields in later:
            record.add(name, at=at, **(fields[0] if fields else {}))
        self.assertEqual(open_acts(record.evaluate(LATER)), open_acts(result(START[:1] + later)))

    def test_a_missed_plan_does_not_put_off_the_draft(self):
        # The report must be sent 7 working days before Friday 28 March.
        events = LOCAL + [('2025-03-11', 'publication-planned', {'date': '2025-03-28'})]
        for on in '2025-03-12', '2025-03-31':
            self.assertEqual([str(item.due) for item in items(result(events, on), 'review-written')], ['2025-03-19'])


if __name__ == '__main__':
    unittest.main()
