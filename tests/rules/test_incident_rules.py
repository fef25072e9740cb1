# SPDX-License-Identifier: LGPL-2.1-or-later
"""The rules in review-terms.yaml, review-checklist.yaml and incident-casework.yaml. Each test names its keys.

In a history, a semicolon starts the next day and a comma stays on the same day. "wait 7" adds a week. The record is
evaluated on its last day. It is in Rutland in 2026, unless it starts with one of the SETTINGS, as in "in salford".
"""
import functools
import json
import shlex
import tempfile
import unittest
from datetime import date, timedelta
from pathlib import Path

import ask_checklists
import safeguard
from ask_checklists import HARM

# Each has an area and a Monday to start on. The model's timetable applies only from December 2023.
SETTINGS = {'rutland': ('rutland', '2026-06-01'), '2020': ('england', '2020-06-01'), '2015': ('england', '2015-06-01'),
            'stockport': ('stockport', '2020-06-01'), 'salford': ('salford', '2022-10-03'),
            'cheshire': ('cheshire-west-and-chester', '2020-06-01'), 'overlay': ('devon', '2026-06-01')}
# Some defaults matter only once a partnership changes a step. These are not Devon's real arrangements.
OVERLAY = '''
safeguard-pack: 1
id: devon-steps
overlays: devon
title: Changed steps
in-force: {from: 2024-01-01}
adopts: {model: 2026, by: the lead safeguarding partners}
timescales:
  gather-facts:
    {name: Gather the facts, stage: rapid-review, limit: 3 working days, starts: partners-aware,
     met-by: facts-gathered, falls-away-with: criteria-not-met}
  rapid-review-sign-off:
    {name: Sign-off, stage: rapid-review, limit: 13 working days, starts: notification-sent,
     met-by: rapid-review-signed-off, holder: partnership-chair}
reviews:
  checklist:
    panel-answered: {in-summary: true}
    withholding-explained: {order: 100}
    ofsted-told: {name: Ofsted is informed, after: [criteria-not-met]}
    notification-sent-to-ofsted: {name: Ofsted gets the form, after: [criteria-not-met]}
    secretary-of-state-and-ofsted-notified: {name: Any death in care is notified, after: [review-written]}
    secretary-of-state-and-ofsted-notified-of-care-leaver: {name: Any other death is notified, after: [review-written]}
    more-information-sent: {name: The panel gets more information, after: [panel-answered]}
    report-endorsed: {name: The report is endorsed, after: [review-written]}
'''
FIELDS = ask_checklists.FIELDS | {
    'immediate-action-determined': {}, 'imported': {'stage': 'local-review'}, 'information-received': {'by': 'police'},
    'attended': {'person': 'P1', 'agency': 'police'}, 'recommendation-made': {'recommendation': 'no-review'},
    'action-agreed': {'action': 'A1', 'what': 'Train the staff', 'owner': 'police', 'due': '2027-12-01'},
    'action-signed-off': {'action': 'A1'},
    'redated': {'step': 'rapid-review-sent', 'due': '2026-07-10', 'reason': 'Waiting for a report'}}

ABUSE = 'abuse-or-neglect-known-or-suspected'
AWARE = 'authority-aware'
DONE = 'immediate-action-done'
HARMED = f'{AWARE}, {HARM}'
UNHARMED = f'{AWARE}, facts child-died=no child-seriously-harmed=no'
EXPECTED_DEATH = f'{AWARE}, facts child-died death-expected in-area {ABUSE}=no'
NOTIFIED = f'{HARMED}; notification-sent'
SAFE = f'{NOTIFIED}, {DONE} action=strategy-discussion, {DONE} action=other-children'
MET = f'{SAFE}; rapid-review-convened'
SENT = f'{MET}; rapid-review-sent'
DECIDED = f'{MET}; local-review-decided; rapid-review-sent; panel-answered'
COMMISSIONED = f'{DECIDED}; local-review-commissioned'
WRITTEN = f'{COMMISSIONED}; review-written'
# A letter is the national panel's response only if it follows a decision.
ANSWERED = 'no-review-decided; panel-answered'
DECISIONS = 'local-review-decided | learning-review-decided | no-review-decided'
REVIEWED = f'rapid-review-sent | {ANSWERED} | review-written | local-review-published | imported'
PANEL_MET = 'rapid-review-convened | attended | recommendation-made | review-undertaken'
OFSTED = 'secretary-of-state-and-ofsted-notified'
REPORT_SENT = 'report-sent-before-publication'


@functools.cache
def open_area(name):
    with tempfile.TemporaryDirectory() as folder:
        overlay = Path(folder, 'overlay.yaml')
        overlay.write_text(OVERLAY, encoding='utf-8')
        return safeguard.Area.open(name, now='2027-12-01T10:00', packs=[overlay] if name == 'devon' else None)


def evaluate(history):
    setting, history = history[3:].split(', ', 1) if history.startswith('in ') else ('rutland', history)
    area, start = SETTINGS[setting]
    record, day = open_area(area).create('incident', 'r'), date.fromisoformat(start) - timedelta(1)
    for entries in history.split(';'):
        day += timedelta(1)
        for event, *words in map(shlex.split, entries.split(',')):
            if event == 'wait':
                day += timedelta(int(words[0]))
            elif event != 'nothing':
                fields = {name: value or 'yes' for name, _, value in (word.partition('=') for word in words)}
                record.add(event, FIELDS.get(event, {}) | fields, at=str(day))
    return record.evaluate(f'{day}T10:00')


def brief(history):
    return json.loads(evaluate(history).to_brief_json())


def is_step(item_id, step):
    """An item's id may also have a subject and the entry that started it."""
    return step in item_id.partition('@')[0].split('/')


# Each of these makes a question to ask about a history.

def member(name, step):
    return lambda history: ' '.join(
        item.get(name, 'none') for item in brief(history)['checklist'] if is_step(item['id'], step)) or 'unlisted'


def state(step):
    return member('state', step)


def due(step):
    return member('due', step)


def urgency(step):
    return lambda history: next(
        (one['urgency'] for one in brief(history)['summary']['steps'] if is_step(one['checklist_id'], step)), 'hidden')


def shown(step):
    return lambda history: urgency(step)(history) != 'hidden'


def says(words):
    return lambda history: words in ' '.join(str(evaluate(history).summary).split())


def offers(event):
    return lambda history: event in [step.act for step in evaluate(history).next_steps]


# These are questions themselves.

def first(history):
    return brief(history)['summary']['steps'][0]['checklist_id']


def notifiable(history):
    return ', '.join(row['notifiable'] for row in evaluate(history).table('children').rows)


def is_accepted(history):
    try:
        return bool(evaluate(history).checklist)
    except safeguard.Error:
        return False


class Rules(unittest.TestCase):
    def expect(self, question, history, expected):
        with self.subTest(history):
            self.assertEqual(question(history), expected)

    def vary(self, question, history, answers):
        """For each answer, puts each of its entries in place of the * in the history."""
        for expected, choices in answers.items():
            for entry in choices.split(' | '):
                self.expect(question, history.replace('*', entry), expected)


class Events(Rules):
    def test_later_facts_restart_the_timescales(self):
        """awareness, ends-duties. The facts are dated 10 June, and the limits are 5 and 3 working days."""
        self.vary(due('notification-sent'), f'{AWARE}; *, wait 7; {HARM}',
                  {'2026-06-17': 'criteria-not-met | review-closed', '2026-06-08': 'nothing'})
        self.expect(due('facts-gathered'),
                    f'in overlay, partners-aware; criteria-not-met, wait 7; {HARM}; notification-sent', '2026-06-15')

    def test_an_edition_with_no_rapid_review_accepts_the_basic_events(self):
        """always-allowed"""
        self.vary(is_accepted, f'in 2015, {HARM}; *', {
            True: f'{AWARE} | partners-aware | notification-sent | review-undertaken', False: 'returns-complete'})

    def test_nobody_is_asked_to_decide_on_criteria_that_were_accepted(self):
        """accepts-criteria"""
        self.vary(says('Deciding whether to notify'), f'{AWARE}; *, wait 14; facts child-died',
                  {True: 'nothing', False: 'criteria-met'})

    def test_a_letter_from_the_panel_prompts_for_missing_dates(self):
        """informs-panel"""
        for history in HARMED, SAFE:
            self.vary(lambda history: any('record the date' in one.to_do_label for one in evaluate(history).checklist),
                      f'{history}; *', {True: 'panel-answered', False: 'nothing'})

    def test_a_withdrawn_death_stays_listed_if_it_was_news_to_the_panel(self):
        """panel-knows"""
        self.vary(state('later-death'), f'{HARMED}; *; facts child-died; facts child-died=no',
                  {'not-needed': f'notification-sent | imported | {ANSWERED}', 'unlisted': 'criteria-met'})

    def test_some_entries_count_after_closure(self):
        """counts-when-repeated"""
        self.vary(says('no effect'), f'{SAFE}; rapid-review-sent; review-closed; *', {
            False: 'immediate-action-determined | rapid-review-convened | rapid-review-signed-off',
            True: 'facts-gathered'})
        self.vary(says('no effect'), f'in salford, {DECIDED}; review-written; review-closed; *',
                  {False: 'reviewer-appointed', True: 'facts-gathered'})

    def test_a_sign_after_the_decision_is_a_new_concern(self):
        """decides-criteria"""
        self.vary(state('new-concern'), f'{HARMED}, *, facts goes-missing',
                  {'due': 'criteria-not-met | notification-sent | review-undertaken', 'unlisted': 'criteria-met'})

    def test_the_family_waits_during_a_review_until_children_are_safe(self):
        """begins-review, makes-safe, before-family"""
        waits = says('what to tell the family, before')
        self.vary(waits, f'{AWARE}, facts child-seriously-harmed in-area {ABUSE}=no; *', {
            True: f'notification-sent | review-undertaken | {DONE} action=strategy-discussion | '
                  f'{DONE} action=harmed-siblings',
            False: f'nothing | notification-sent, {DONE} action=other-children'})
        self.vary(lambda history: brief(history)['summary']['tell_family'], f'{SENT}; *', {
            'not-first': f'facts sibling-harmed | facts {ABUSE}, {DONE} action=other-children', None: 'nothing'})

    def test_new_harm_undoes_a_closure_only_before_the_review_is_complete(self):
        """completes-rapid-review"""
        self.vary(state('review-closed'), f'{NOTIFIED}; *; review-closed; facts child-died',
                  {'done': f'{REVIEWED} stage=publication', 'later': 'review-undertaken'})

    def test_a_request_for_more_is_a_response_only_once_the_review_is_sent(self):
        """follows-rapid-review"""
        self.vary(state('panel-answered'), f'{NOTIFIED}; *; panel-answered outcome=more-information', {
            'done': 'rapid-review-sent | review-written | local-review-published | imported',
            'unlisted': 'no-review-decided'})

    def test_any_other_letter_is_a_response_once_there_is_a_decision(self):
        """shows-decision"""
        self.vary(state('panel-answered'), f'{NOTIFIED}; *; panel-answered', {
            'done': f'{DECISIONS} | national-review-suggested | national-review-decided | local-review-commissioned | '
                    'learning-review-commissioned | learning-review-completed | publication-withheld',
            'unlisted': 'review-undertaken'})
        self.vary(state('partners-decision'), f'{SENT}; *',
                  {'not-needed': 'review-written | review-closed; local-review-published', 'due': 'nothing'})

    def test_repeated_harm_is_a_new_report_after_the_review(self):
        """ends-immediate-actions, describes-incident"""
        self.vary(state('other-children'), f'{SAFE}; *; facts child-seriously-harmed',
                  {'due': f'{REVIEWED} | review-closed', 'done': 'local-review-commissioned'})
        self.vary(state('other-children'), f'facts child-died, {SENT}; facts *',
                  {'due': f'child-died | {ABUSE}', 'done': 'in-area'})

    def test_a_milestone_ends_the_first_actions(self):
        """milestones, decides-further-review"""
        self.vary(state('strategy-discussion'), f'{NOTIFIED}; *', {
            'not-recorded': f'{REVIEWED} | local-review-commissioned | learning-review-commissioned | '
                            'publication-withheld | review-closed',
            'due': DECISIONS})
        self.vary(state('strategy-discussion'), f'{NOTIFIED}; rapid-review-convened; *', {'not-recorded': DECISIONS})

    def test_a_later_request_lasts_until_the_end(self):
        """ends-every-request"""
        self.vary(state('information-received'), f'{COMMISSIONED}; information-requested; *', {
            'not-recorded': 'local-review-published | review-written; publication-withheld | '
                            'review-written; review-closed',
            'due': 'review-written | publication-withheld | review-closed'})

    def test_a_hint_of_harm_is_routine_only_once_the_cause_is_under_review(self):
        """holds-rapid-review, harm"""
        note = 'note text="Father has been charged with neglect."'
        self.vary(state('note-reviewed'), f'{AWARE}, facts child-seriously-harmed; *; {note}', {
            'not-needed': f'criteria-met | rapid-review-convened | review-undertaken | rapid-review-sent | {HARM}',
            'due': 'nothing'})
        self.vary(state('note-reviewed'), f'{AWARE}, facts {ABUSE} *; {note}',
                  {'not-needed': 'child-died | child-seriously-harmed', 'due': 'in-area'})

    def test_a_missing_child_or_a_pregnancy_is_always_checked(self):
        """never-routine"""
        self.vary(state('note-reviewed'), f'{SENT}; note text="*"', {
            'due': 'Strategy meeting held about him going missing. | Mum is pregnant.',
            'not-needed': 'The meeting was held.'})

    def test_no_milestone_answers_a_report_that_followed_the_notification(self):
        """answers-later-report"""
        for fact, step, expected in (
                ('child-died', 'joint-response', 'due'), ('neglect', 'strategy-discussion', 'due'),
                ('sibling-harmed', 'harmed-siblings', 'due'), ('child-died', 'other-children', 'not-recorded')):
            self.expect(state(step), f'{NOTIFIED}; facts {fact}; rapid-review-sent', expected)

    def test_a_reply_to_the_panel_leads_after_closure(self):
        """leads-after-closure"""
        self.vary(lambda history: 'was closed' in brief(history)['summary']['headline'],
                  f'in overlay, {SENT}; no-review-decided, wait 30; *; review-closed', {
                      False: 'learning-review-decided | panel-answered outcome=disagrees | '
                             'panel-answered outcome=more-information',
                      True: 'panel-answered outcome=agrees'})

    def test_revising_the_review_is_not_a_mistaken_repeat(self):
        """revises-rapid-review"""
        self.vary(lambda history: 'act-repeated' in [finding.code for finding in evaluate(history).findings],
                  f'{SAFE}; *; {ANSWERED}; *', {
                      False: 'facts-gathered | improvements-considered | returns-complete | rapid-review-convened | '
                             'review-undertaken | rapid-review-signed-off | rapid-review-sent',
                      True: 'national-review-suggested'})

    def test_a_review_that_is_called_off_keeps_its_steps(self):
        """starts-local-review, starts-learning-review"""
        for step, starts in (('reviewer-checked', 'local-review-decided | local-review-commissioned | review-written'),
                             ('learning-review-completed', 'learning-review-decided | learning-review-commissioned')):
            self.vary(state(step), f'{SENT}; *; no-review-decided', {'not-needed': starts, 'unlisted': 'nothing'})

    def test_a_finding_can_have_details(self):
        """findings"""
        self.vary(is_accepted, f'{MET}; * what=Training', {
            True: 'improvements-considered | good-practice-recognised | learning-shared', False: 'facts-gathered'})

    def test_the_panel_is_chased_after_three_months(self):
        """months-before-chasing-panel. From 4 June to 4 September is 92 days."""
        self.vary(says('Ask the national panel for'), f'{MET}; no-review-decided, rapid-review-sent, wait *',
                  {False: '92', True: '93'})


class Steps(Rules):
    def test_checks_and_later_reports_outlast_a_milestone(self):
        """outlasts-milestones"""
        for step, history in (
                ('note-reviewed', f'{AWARE}, note'), ('note-reviewed', f'{SAFE}; note'),
                ('note-reviewed', f'facts neglect, {SAFE}; note text="She is being neglected."'),
                ('find-out', AWARE), ('contradicted-decision', f'{HARMED}; criteria-not-met'),
                ('new-concern', f'{SAFE}; facts goes-missing'), ('later-death', f'{SAFE}; facts child-died'),
                ('further-child', f'{SAFE}; {HARM} child=B')):
            self.expect(state(step), f'{history}; rapid-review-convened; no-review-decided', 'due')

    def test_duties_outlast_a_milestone(self):
        """outlasts-milestones"""
        for step, history, expected in (
                ('notification-sent', f'{HARMED}, wait 30; review-closed', 'overdue'),
                ('rapid-review-sent', f'{SAFE}, wait 30; local-review-commissioned', 'overdue'),
                ('notification-sent-to-ofsted', f'in overlay, {UNHARMED}; criteria-not-met; review-closed', 'due'),
                ('ofsted-told', f'in 2015, {HARMED}, wait 30; review-closed', 'overdue'),
                (OFSTED, f'{EXPECTED_DEATH} looked-after, wait 30; review-closed', 'overdue'),
                (OFSTED, f'in overlay, {WRITTEN}; review-closed', 'due'),
                (f'{OFSTED}-of-care-leaver', f'in overlay, {WRITTEN}; review-closed', 'due'),
                ('recommendations-sent-to-department', f'in stockport, {MET}; {ANSWERED}', 'due'),
                ('recommendations-sent-to-ofsted', f'in stockport, {MET}; {ANSWERED}', 'due'),
                ('decision-reconsidered', f'{SENT}; panel-answered outcome=disagrees; review-closed', 'due'),
                ('more-information-sent', f'{SENT}; panel-answered outcome=more-information; review-closed', 'due'),
                ('national-review-discussed', f'{SENT}; panel-answered outcome=national-review; review-closed', 'due'),
                (REPORT_SENT, f'{WRITTEN}; publication-withheld; review-closed', 'due'),
                ('local-review-published', f'{WRITTEN}, wait 200; review-closed', 'overdue'),
                ('improvements-published', f'{WRITTEN}; publication-withheld; review-closed', 'due'),
                ('review-closed', f'{SENT}; action-agreed; review-closed', 'later'),
                ('information-received', f'{COMMISSIONED}; information-requested; review-written', 'due')):
            self.expect(state(step), history, expected)

    def test_no_step_is_listed_twice(self):
        """has-own-items"""
        history = (f'{MET}; returns-complete; information-requested due=2026-06-12; rapid-review-signed-off; '
                   'immediate-action-determined action=Visit due=2026-06-12')
        for step in 'returns-complete', 'rapid-review-convened':
            self.expect(state(step), history, 'done')
        for step in 'rapid-review-signed-off', 'agency-return', 'immediate-action':
            self.expect(state(step), history, 'unlisted')
        self.expect(state('agency-return'), f'in 2020, {SAFE}; information-requested due=2020-06-12', 'unlisted')

    def test_the_date_for_publishing_hurries_only_the_steps_that_lead_to_it(self):
        """beside-the-review"""
        history = f'in overlay, {SENT}; no-review-decided; local-review-decided'
        self.expect(urgency('local-review-commissioned'), history, 'by')
        for step in 'tell-panel', 'panel-answered':
            self.expect(urgency(step), history, 'next')
        self.expect(urgency('local-review-announced'), WRITTEN, 'next')

    def test_publishing_never_comes_before_the_work_on_the_report(self):
        """publishes, before-publishing"""
        self.vary(first, f'{WRITTEN}; publication-planned date=2027-02-01; *', {
            'local-review-signed-off': 'nothing', 'report-shared-with-family': 'local-review-signed-off'})
        self.expect(first, f'in 2020, {WRITTEN}; publication-withheld', REPORT_SENT)
        late = f'{REPORT_SENT}; publication-planned date=*, wait 200'
        self.vary(first, f'{WRITTEN}; {late}', {'local-review-signed-off': '2027-04-01'})
        self.vary(first, f'in overlay, {COMMISSIONED}; {late}', {'review-written': '2026-07-01'})

    def test_only_publication_or_closure_passes_over_ofsted(self):
        """ends-when-published, publishes-or-closes"""
        for step in 'local-review-announced', 'report-sent-to-ofsted':
            self.vary(state(step), f'{WRITTEN}; *',
                      {'not-recorded': 'local-review-published | review-closed', 'due': 'publication-withheld'})

    def test_some_steps_last_until_the_review_is_sent(self):
        """ends-when-sent"""
        history = (f'{AWARE}, facts child-died abuse-possible-cause-of-death in-area=no; notification-sent; '
                   'council-involved; rapid-review-convened, attended; *')
        for step in ('quorate-meeting', 'involve-council', 'report-possible-cause', 'authority-where-it-happened',
                     'child-death-review'):
            self.vary(state(step), history, {'due': 'no-review-decided', 'not-recorded': 'rapid-review-sent'})

    def test_some_steps_last_until_closure(self):
        """ends-only-at-closure"""
        for step, history in (
                ('partners-decision', f'{MET}; recommendation-made; rapid-review-sent'),
                ('partners-decision', f'{SENT}; panel-answered'),
                ('delay-explained', f'{COMMISSIONED}, wait 200; review-written'),
                (AWARE, f'{HARM}; rapid-review-convened; no-review-decided'),
                ('withholding-explained', f'in overlay, {WRITTEN}; publication-withheld'),
                ('actions-completed', f'{WRITTEN}; publication-withheld')):
            self.vary(state(step), f'{history}; *', {'due': 'nothing', 'not-recorded': 'review-closed'})

    def test_an_open_risk_blocks_an_agreed_date(self):
        """open-risk"""
        self.vary(says('no effect'), f'{SAFE}; *; redated', {
            True: f'facts goes-missing | facts overdose; {DONE} action=other-children | note', False: 'nothing'})

    def test_urgent_work_prevents_closing_without_a_review(self):
        """prevents-closing"""
        self.vary(state('review-closed'), f'{UNHARMED}; criteria-not-met; *', {
            'later': 'immediate-risk | facts immediate-danger | facts goes-missing | '
                     'immediate-action-determined action=Visit | '
                     'panel-answered outcome=disagrees | panel-answered outcome=more-information | '
                     'panel-answered outcome=national-review',
            'due': 'nothing | council-involved'})
        self.expect(state('review-closed'), f'{UNHARMED} overdose; criteria-not-met', 'later')
        ticks = 'step-done step=ofsted-told', 'step-done step=notification-sent-to-ofsted'
        self.vary(state('review-closed'), f'in overlay, {UNHARMED}; criteria-not-met; *',
                  {'later': ' | '.join(ticks), 'due': ', '.join(ticks)})

    def test_closing_waits_for_an_open_task(self):
        """prevents-closing"""
        for entry, history in (
                ('criteria-met', f'{HARMED}; criteria-not-met'), ('step-done', EXPECTED_DEATH),
                ('note-reviewed', f'{AWARE}, note; criteria-not-met'),
                ('notification-sent', f'{UNHARMED}; notification-sent; facts child-died; criteria-not-met'),
                (OFSTED, f'{EXPECTED_DEATH} looked-after'),
                (OFSTED + '-of-care-leaver', f'{EXPECTED_DEATH} care-leaver-under-25 age=20')):
            self.assertIn('Do not close this record yet', ' '.join(evaluate(f'{history}; nothing').summary.notices))
            self.expect(state('review-closed'), f'{history}; nothing', 'later')
            self.assertIn(entry, [item.act for item in evaluate(f'{history}; nothing').checklist
                                  if item.state in ('due', 'overdue', 'advice')])


class Children(Rules):
    def test_the_cause_and_the_place_apply_to_every_child(self):
        """about-every-child"""
        self.vary(notifiable, f'{AWARE}, facts child-died *, facts child=B child-seriously-harmed',
                  {'Yes, Yes': f'{ABUSE} in-area', 'Not known, Not known': 'in-area'})

    def test_reassuring_facts_are_not_assumed_of_several_children(self):
        """about-one-child"""
        for step, harm, fact in (('joint-response', 'child-died', 'death-expected'),
                                 ('overdose', 'overdose', 'seen-at-hospital')):
            self.vary(state(step), f'{AWARE}, facts child=A {harm}, facts child=* {harm}, facts {fact}',
                      {'not-needed': 'A', 'due': 'B'})

    def test_harm_with_no_id_is_another_child(self):
        """dead-or-harmed, separate-child"""
        self.vary(lambda history: len(notifiable(history).split(', ')), f'{HARMED} child=A, facts *',
                  {2: 'child-died | child-seriously-harmed | overdose', 1: 'looked-after'})

    def test_an_overdose_needs_an_ambulance_only_if_it_is_untreated(self):
        """untreated-overdose"""
        self.vary(state('overdose'), f'{AWARE}, facts child=A overdose *',
                  {'not-needed': 'seen-at-hospital | child-died', 'due': 'child-seriously-harmed'})

    def test_one_form_also_notifies_ofsted(self):
        """for-each-death"""
        for step, fact in (OFSTED, 'looked-after'), (f'{OFSTED}-of-care-leaver', 'care-leaver-under-25'):
            self.vary(state(step), f'{EXPECTED_DEATH} {fact}; *', {'done': 'notification-sent', 'due': 'nothing'})


class States(Rules):
    def test_an_outdated_decision_is_mentioned_until_the_criteria_are_settled(self):
        """criteria-settled"""
        self.vary(says('no longer applies'), f'{AWARE}; criteria-not-met; {HARM}; *',
                  {False: 'rapid-review-sent | criteria-not-met', True: 'notification-sent'})

    def test_a_chosen_review_must_be_commissioned_once(self):
        """commissioned"""
        self.vary(state('local-review-commissioned'), f'{SENT}; no-review-decided; local-review-decided; *',
                  {'due': 'nothing', 'done': 'local-review-commissioned', 'not-recorded': 'review-written'})

    def test_only_a_local_review_has_a_report_to_send(self):
        """has-local-review"""
        self.vary(offers(REPORT_SENT), f'{SENT}; *; action-plan-agreed',
                  {True: 'local-review-published | review-written | publication-withheld', False: 'no-review-decided'})
        self.expect(state(REPORT_SENT), f'in 2020, {COMMISSIONED}', 'later')
        self.expect(member('section', REPORT_SENT), f'{SENT}; publication-withheld', 'Learning and actions')

    def test_a_chosen_review_is_not_closed_as_if_there_were_none(self):
        """has-further-review"""
        self.vary(state('review-closed'), f'{UNHARMED}; criteria-not-met; council-involved; *', {
            'later': 'local-review-decided | learning-review-decided | review-written | action-plan-agreed',
            'due': 'nothing'})

    def test_only_a_review_that_is_under_way_can_be_put_on_hold(self):
        """awaits-publication, under-way"""
        self.vary(offers('put-on-hold'), f'{SENT}; *', {
            True: 'local-review-decided | learning-review-decided | local-review-decided; publication-withheld',
            False: 'local-review-published | local-review-decided; review-written; publication-withheld | '
                   'learning-review-completed'})

    def test_the_last_sign_off_closes_a_review_that_has_concluded(self):
        """concluded, must-send-report"""
        withheld = 'local-review-decided; publication-withheld'
        self.vary(offers('reopened'), f'{SENT}; *; action-agreed; action-signed-off', {
            True: f'{REPORT_SENT}, wait 14; local-review-published | learning-review-completed | {ANSWERED} | '
                  f'{withheld}; {REPORT_SENT}',
            False: f'no-review-decided | panel-answered | {withheld} | local-review-decided'})
        self.vary(lambda history: 'unpublished' in member('name', REPORT_SENT)(history), f'{SENT}; {withheld}; *',
                  {True: 'nothing', False: 'local-review-published'})


class Checklist(Rules):
    def test_the_summary_has_the_main_steps(self):
        """in-summary. Another step is kept open, because minor steps are shown if there is nothing else to do."""
        for step, history in (
                ('involve-council', SAFE), ('support-other-children', EXPECTED_DEATH), ('partners-aware', HARMED),
                ('B', f'{EXPECTED_DEATH} looked-after child=A; facts child=B child-died looked-after'),
                (DONE, f'{SAFE}; immediate-action-determined action=Visit due=2026-06-12'),
                ('teleconference-held', f'in cheshire, {HARMED}; case-review-form-submitted'),
                ('information-requested', SAFE), ('information-received', f'{SAFE}; information-requested'),
                ('rapid-review-convened', SAFE), ('quorate-meeting', f'{MET}, attended'), ('recommendation-made', MET),
                ('partners-decision', f'{MET}; recommendation-made'), ('partners-decision', SENT),
                ('partner-signed-off', MET), ('rapid-review-sent', 'in 2020, notification-sent'),
                ('tell-panel', f'{DECIDED}; no-review-decided'),
                ('learning-review-commissioned', f'{SENT}; learning-review-decided'),
                ('learning-review-completed', f'{SENT}; learning-review-commissioned'),
                ('reviewer-appointed', f'in salford, {DECIDED}'), ('local-review-commissioned', f'in 2020, {DECIDED}'),
                ('family-engaged', COMMISSIONED), ('review-written', f'in 2020, {COMMISSIONED}'),
                ('progress-monitored', COMMISSIONED), ('report-endorsed', f'in overlay, {WRITTEN}'),
                ('hold-explained', f'{DECIDED}; put-on-hold'), ('hold-reviewed', f'{DECIDED}; put-on-hold'),
                ('actions-completed', f'{SENT}; action-plan-agreed'),
                ('action-plan-moderated', f'in stockport, {SENT}; actions-completed'),
                ('action-plan-signed-off', f'in stockport, {SENT}; actions-completed; action-plan-moderated')):
            self.expect(shown(step), f'{history}, council-involved', True)

    def test_the_summary_drops_a_step_that_has_been_overtaken(self):
        """hidden-after"""
        self.vary(shown('rapid-review-convened'), f'{SAFE}; *',
                  {False: f'{DECISIONS} | national-review-suggested', True: 'nothing'})
        self.vary(shown('information-received'), f'{SAFE}; information-requested; *',
                  {False: 'rapid-review-signed-off | review-undertaken', True: 'partner-signed-off by=police'})

    def test_a_later_step_ends_the_collection_of_information(self):
        """until"""
        self.vary(state('information-requested'), f'in 2020, {SAFE}; *',
                  {'not-recorded': f'information-received | facts-gathered | {PANEL_MET}', 'due': 'nothing'})
        self.vary(state('returns-complete'), f'in 2020, {SAFE}; *',
                  {'not-recorded': f'facts-gathered | {PANEL_MET}', 'later': 'nothing'})

    def test_sign_off_waits_for_the_panel_to_meet(self):
        """until, waits-for"""
        self.vary(state('police'), f'{SAFE}; *', {'due': PANEL_MET, 'later': 'facts-gathered'})

    def test_each_step_has_its_own_timescale(self):
        """clock. These are 1, 10, 12, 14 and 13 working days after Tuesday 2 June."""
        for step, expected in (('information-requested', '2026-06-03'), ('returns-complete', '2026-06-16'),
                               ('rapid-review-convened', '2026-06-18'), ('police', '2026-06-22')):
            self.expect(due(step), SAFE, expected)
        self.expect(due('all-partners-signed-off'), f'in overlay, {SAFE}', '2026-06-19')

    def test_any_step_that_needs_the_draft_shows_that_it_is_written(self):
        """waits-for"""
        steps = ('review-written', 'local-review-signed-off', 'report-shared-with-family', REPORT_SENT)
        for step in steps[1:]:
            self.vary(state(step), f'in overlay, {COMMISSIONED}; put-on-hold; hold-ended; *, wait 200',
                      {'later': 'nothing', 'overdue': ' | '.join(other for other in steps if other != step)})

    def test_a_late_review_still_needs_its_essential_steps(self):
        """essential"""
        late = f'{MET}; recommendation-made, wait 30'
        for step, expected in ('partners-decision', True), ('rapid-review-sent', True), ('partner-signed-off', False):
            self.expect(shown(step), late, expected)
        self.expect(shown('rapid-review-sent'), f'in 2020, {HARM}; notification-sent', True)
        self.expect(urgency('review-written'), f'in 2020, {COMMISSIONED}, wait 200', 'today')

    def test_a_deadline_hurries_the_steps_that_lead_to_it(self):
        """milestone"""
        self.expect(urgency('recommendation-made'), MET, 'by')
        self.expect(urgency('family-engaged'), f'{COMMISSIONED}; {REPORT_SENT}', 'by')
        self.expect(due(REPORT_SENT), f'{WRITTEN}; put-on-hold', '2026-11-25')

    def test_agreed_actions_replace_the_steps_for_the_whole_plan(self):
        """whole-plan"""
        for step, history in (
                ('action-plan-agreed', SENT),
                ('actions-completed', f'{SENT}; action-plan-agreed'),
                ('action-plan-moderated', f'{SENT}; actions-completed'),
                ('action-plan-signed-off', f'{SENT}; actions-completed; action-plan-moderated')):
            self.vary(state(step), f'in stockport, {history}; *', {'due': 'nothing', 'not-needed': 'action-agreed'})


class Wording(unittest.TestCase):
    def test_a_step_after_its_suggested_date_says_when_to_act(self):
        summary = evaluate(f'{WRITTEN}; {REPORT_SENT}, wait 202; publication-planned date=2026-12-30').summary
        self.assertIn('Do this as soon as you can', summary.headline)


class Protection(Rules):
    def test_an_action_answers_a_new_concern(self):
        """done-by"""
        self.vary(state('new-concern'), f'{SAFE}; facts goes-missing; *',
                  {'done': f'immediate-action-determined | {DONE} action=other-children', 'due': 'rapid-review-sent'})

    def test_the_review_covers_only_an_overdose_in_the_first_facts(self):
        """ended-by"""
        responses = 'immediate-action-determined | immediate-risk-ended'
        progress = f'notification-sent | {REVIEWED} | review-closed'
        self.vary(state('overdose'), f'{HARMED} overdose; *',
                  {'not-needed': f'{responses} | {progress}', 'due': 'criteria-met'})
        self.vary(state('overdose'), f'{HARMED}; facts overdose; *', {'not-needed': responses, 'due': progress})

    def test_finishing_an_earlier_action_with_the_same_name_does_not_cover_an_overdose(self):
        """tick"""
        for name, report in ('overdose', f'{HARM} overdose'), ('later-overdose', f'{HARM}; facts overdose'):
            self.expect(state('overdose'),
                        f'{AWARE}, immediate-action-determined action={name}, {report}; {DONE} action={name}', 'due')


if __name__ == '__main__':
    unittest.main()
