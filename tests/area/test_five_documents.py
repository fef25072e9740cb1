# SPDX-License-Identifier: LGPL-2.1-or-later
"""A record accepts what happened under each of the five documents, and says where the document has no rule."""
import json
import unittest

from safeguard import Area, Error

STOCKPORT_2010, STOCKPORT_2018 = ('stockport', '2010-10-01'), ('stockport', '2018-03-01')
STOCKPORT_2019, CHESHIRE_WEST = ('stockport', '2019-10-01'), ('cheshire-west-and-chester', '2019-10-01')
SALFORD, RUTLAND = ('salford', '2022-10-03'), ('rutland', '2026-05-12')
BOARDS, PARTNERSHIPS = [STOCKPORT_2010, STOCKPORT_2018], [STOCKPORT_2019, CHESHIRE_WEST, SALFORD]
PARTNERS = ['local-authority', 'health', 'police']
AGREED = dict.fromkeys(PARTNERS, 'yes')
SPLIT = {**AGREED, 'police': 'no'}
ABUSE = 'abuse-or-neglect-known-or-suspected'


def create(setting, kind):
    return Area.open(setting[0], now=setting[1] + 'T18:00').create(kind)


def meeting(setting, present=PARTNERS):
    record = create(setting, 'meeting')
    record.add('opened', body='partnership' if setting in BOARDS else 'executive')
    for agency in present:
        record.add('attended', person=agency, agency=agency)
    return record


def vote(setting, decision, ballots, **fields):
    record = meeting(setting)
    record.add('vote', {'decision': decision, **ballots, **fields})
    return record.evaluate()


def incident(setting, facts, *events):
    record = create(setting, 'incident')
    record.add('authority-aware')
    record.add('facts', facts)
    for event in events:
        record.add(event)
    return record


def codes(result):
    return {finding.code for finding in result.findings}


def states(result):
    return {item.id: item.state for item in result.checklist}


def rows(result):
    return {row['name']: row['text'] for row in json.loads(result.to_json())['summary']['rows']}


class Case(unittest.TestCase):
    def rejected(self, record, type_, fields=None):
        with self.assertRaises(Error) as caught:
            record.add(type_, fields or {})
        return caught.exception


class Disputes(Case):
    def raised(self, setting, **fields):
        record = create(setting, 'dispute')
        record.add('raised', by='school', parties=['school', 'local-authority'], **fields)
        return record.evaluate()

    def test_the_process_with_stages_is_assumed_and_the_other_is_named(self):
        for setting, stage in zip(PARTNERSHIPS, ['two-agencies', 'two-agencies', 'local-procedure']):
            for fields in [{}, {'about': 'a refused referral'}]:
                with self.subTest(setting=setting, fields=fields):
                    result = self.raised(setting, **fields)
                    self.assertEqual((result.status, result.dispute.stage), ('open', stage))
                    notice, = [one.message for one in result.findings if one.code == 'staged-process-assumed']
                    self.assertIn("'between-practitioners'", notice)
                    self.assertIn(notice, result.summary.notices)

    def test_a_given_kind_wins_and_nothing_is_assumed(self):
        for kind, stage in [('between-practitioners', None), ('between-partners', 'two-agencies')]:
            result = self.raised(STOCKPORT_2019, kind=kind)
            self.assertEqual(result.dispute.stage, stage)
            self.assertNotIn('staged-process-assumed', codes(result))


class Meetings(Case):
    def test_with_no_quorum_rule_the_partners_are_named(self):
        for setting in BOARDS + PARTNERSHIPS:
            with self.subTest(setting=setting):
                result, full = meeting(setting, PARTNERS[:2]).evaluate(), meeting(setting).evaluate()
                self.assertEqual((result.meeting.quorate, full.meeting.quorate), ('undecided', 'undecided'))
                self.assertRegex(rows(result)['absent'], '[Pp]olice|Constabulary')
                self.assertIn('health', rows(result)['present'])
                self.assertNotIn('absent', rows(full))
                self.assertIn('not used here', rows(result)['model'])

    def test_nobody_is_called_absent_before_the_attendance_is_recorded(self):
        self.assertEqual({'meets', 'absent'} & set(rows(meeting(SALFORD, []).evaluate())), {'meets'})

    def test_the_summary_says_how_often_the_group_meets(self):
        for setting, words in [(STOCKPORT_2018, 'every 2 months'), (SALFORD, 'each quarter'),
                               (STOCKPORT_2010, 'do not say')]:
            self.assertIn(words, rows(meeting(setting).evaluate())['meets'])

    def test_the_board_is_offered_for_an_executive(self):
        for setting in BOARDS:
            error = self.rejected(create(setting, 'meeting'), 'opened', {'body': 'executive'})
            self.assertEqual((error.code, error.path, error.nearest), ('unknown-body', 'body', 'partnership'))


class Votes(Case):
    def test_a_vote_with_no_rule_is_undecided_and_shown(self):
        for setting in BOARDS + PARTNERSHIPS:
            for decision in ['approve-budget', 'decision', 'Adopt the neglect strategy']:
                with self.subTest(setting=setting, decision=decision):
                    result = vote(setting, decision, SPLIT)
                    self.assertEqual(result.votes[0].outcome, 'undecided')
                    self.assertEqual(result.table('decisions').rows[0]['outcome'], 'Undecided')
                    self.assertIn('vote-without-rule', codes(result))
                    self.assertIn('voted against', rows(result)['vote'])
                    self.assertNotIn('due', states(result).values())

    def test_with_no_rule_any_member_may_vote(self):
        result = vote(STOCKPORT_2010, 'Charge for missed training', {'probation': 'no', **AGREED})
        self.assertIn('probation', rows(result)['vote'])
        self.assertNotIn('breach', {finding.severity for finding in result.findings})

    def test_a_second_vote_on_the_budget_replaces_the_first(self):
        record = meeting(SALFORD)
        record.add('vote', {'decision': 'approve-budget', **SPLIT})
        record.add('vote', decision='approve-budget', police='yes')
        self.assertIn('The council, health and the police voted in favour', rows(record.evaluate())['vote'])

    def test_ordinary_words_find_the_rule_of_the_document(self):
        for words in ['Summon the chief executive of the trust', 'That the chair summons the head of probation',
                      'Motion to summon a partner']:
            self.assertEqual(vote(STOCKPORT_2010, words, SPLIT).votes[0].outcome, 'not-carried', words)
        result = vote(CHESHIRE_WEST, 'Notify the national panel', dict.fromkeys(PARTNERS, 'no'))
        self.assertEqual(result.votes[0].outcome, 'not-carried')

    def test_two_proposals_under_one_rule_and_item_are_separate(self):
        for second, outcomes in [('Summon probation', ['not-carried', 'undetermined']),
                                 ('summon the trust', ['not-carried', 'not-carried'])]:
            record = meeting(STOCKPORT_2010)
            record.add('vote', decision='Summon the trust', item='4', police='no')
            record.add('vote', decision=second, item='4', health='yes')
            self.assertEqual([one.outcome for one in record.evaluate().votes], outcomes)

    def test_close_words_ask_which_was_meant(self):
        for setting, words, meant in [(STOCKPORT_2010, 'Do not summon the trust', 'summon'),
                                      (STOCKPORT_2010, 'sumon', 'summon'),
                                      (STOCKPORT_2010, 'Summons to be dropped', 'summon'),
                                      (STOCKPORT_2010, 'Summoning the trust is unnecessary', 'summon'),
                                      (STOCKPORT_2010, 'Withdraw the summons', 'summon'),
                                      (CHESHIRE_WEST, 'Do not notify the parents', 'notify-serious-incident')]:
            error = self.rejected(meeting(setting), 'vote', {'decision': words, **AGREED})
            self.assertEqual((error.code, error.nearest), ('unknown-decision', meant), words)

    def test_only_a_lost_vote_or_one_that_may_be_about_a_case_has_the_reminder(self):
        routine = 'Charge for missed training'
        for setting in [RUTLAND, SALFORD]:
            for words, ballots, item, is_kept in [
                    (routine, AGREED, '6', False), ('Adopt the neglect strategy', AGREED, '6', False),
                    (routine, SPLIT, '6', True), (routine, dict.fromkeys(PARTNERS, 'no'), '6', True),
                    ('Take no further action', AGREED, 'Child A', True), ('decision', AGREED, '6', True),
                    ('No action on the referral', AGREED, '6', True), ('Close the case', AGREED, '6', True),
                    ('The injuries were accidental', AGREED, '6', True),
                    ('Hold a learning review of B', AGREED, '6', True)]:
                with self.subTest(setting=setting, words=words, ballots=ballots):
                    result = vote(setting, words, ballots, item=item)
                    self.assertEqual('council-decides-notifying' in codes(result), is_kept)

    def test_any_form_of_a_word_or_a_childs_initials_keeps_the_reminder(self):
        for words, is_kept in [
                ('Leave it with the school for AB', True), ('Do nothing about J.S.', True), ('Endorse the SCRs', True),
                ('Take no further action', True), ('Report the stabbings', True), ('Drowned 3-year-old', True),
                ('Hold a strategy discussion on the injuries', True), ('Do not escalate', True),
                ('Buy a new IT system', False), ('Thank the NHS trust', False), ('Adopt the escalation policy', False)]:
            with self.subTest(words=words):
                self.assertEqual('council-decides-notifying' in codes(vote(RUTLAND, words, AGREED)), is_kept)


class Incidents(Case):
    KILLED = {'child-died': True, ABUSE: True, 'in-area': True}
    IN_CARE = {'child-died': True, 'looked-after': True, ABUSE: False}

    def test_signing_off_is_not_sending(self):
        for setting in PARTNERSHIPS:
            result = incident(setting, self.KILLED, 'notification-sent', 'rapid-review-convened', 'no-review-decided',
                              'rapid-review-signed-off').evaluate()
            self.assertEqual(states(result)['rapid-review-sent'], 'due')
            self.assertEqual({item.state for item in result.checklist if item.act == 'partner-signed-off'}, {'done'})

    def test_notifying_tells_ofsted_before_june_2018(self):
        for setting in BOARDS:
            result = incident(setting, self.KILLED, 'notification-sent').evaluate()
            self.assertEqual(states(result)['ofsted-told'], 'done')
            self.assertNotIn('must notify', result.summary.headline)

    def test_a_step_that_the_edition_lacks_offers_a_note(self):
        for type_ in ['rapid-review-convened', 'rapid-review-signed-off', 'rapid-review-sent', 'panel-answered']:
            error = self.rejected(incident(STOCKPORT_2018, self.KILLED), type_)
            self.assertEqual((error.code, error.nearest), ('unknown-event', 'note'))

    def test_actions_and_returns_are_recorded_before_june_2018(self):
        record = incident(STOCKPORT_2018, self.KILLED)
        record.add('immediate-action-done', action='other-children')
        record.add('information-requested', agencies=['police', 'school'], due='2018-03-08')
        record.add('information-received', by='police')
        items = record.evaluate('2018-03-09').checklist
        self.assertEqual([item.state for item in items if item.act == 'immediate-action-done'], ['done'])
        self.assertEqual({item.subject: item.state for item in items if item.act == 'information-received'},
                         {'police': 'done', 'school': 'overdue'})

    def test_the_2015_criteria_notify_without_starting_a_review(self):
        for facts in [self.IN_CARE, {'child-died': True, 'in-regulated-setting': True, ABUSE: False},
                      {'child-died': False, 'child-seriously-harmed': True, ABUSE: True,
                       'concern-about-working-together': False}]:
            with self.subTest(facts=facts):
                record = incident(STOCKPORT_2018, facts)
                result = record.evaluate()
                self.assertEqual(result.incident.notifiable, 'yes')
                self.assertEqual([(item.state, str(item.due)) for item in result.checklist if item.id == 'ofsted-told'],
                                 [('due', '2018-03-08')])
                self.assertEqual(states(result)['serious-case-review-decided'], 'not-needed')
                record.add('notification-sent')
                self.assertEqual(states(record.evaluate())['serious-case-review-decided'], 'not-needed')

    def test_a_death_with_abuse_still_needs_a_decision_on_a_review(self):
        record = incident(STOCKPORT_2018, {**self.KILLED, 'looked-after': True}, 'notification-sent')
        self.assertEqual(states(record.evaluate())['serious-case-review-decided'], 'due')

    def test_a_death_is_not_notifiable_only_once_every_criterion_is_ruled_out(self):
        facts = {'child-died': True, 'looked-after': False, ABUSE: False}
        self.assertEqual(incident(STOCKPORT_2018, facts).evaluate().incident.notifiable, 'undetermined')
        facts['in-regulated-setting'] = False
        self.assertEqual(incident(STOCKPORT_2018, facts).evaluate().incident.notifiable, 'no')

    def test_deciding_against_a_review_does_not_hide_the_duty_to_notify(self):
        for event, task in [('no-review-decided', 'ofsted-told'), ('criteria-not-met', 'contradicted-decision')]:
            self.assertEqual(states(incident(STOCKPORT_2018, self.IN_CARE, event).evaluate())[task], 'due')
        for events in [('criteria-not-met', 'notification-sent'), ('notification-sent', 'criteria-not-met')]:
            record = incident(STOCKPORT_2018, self.IN_CARE, *events, 'review-closed')
            self.assertEqual(record.evaluate().status, 'closed')


class Errors(Case):
    def test_a_fact_typed_as_an_event_gives_the_entry(self):
        for kind in ['concern', 'incident', 'dispute', 'meeting', 'fund', 'risk']:
            for typed in ['looked-after', 'Looked after', 'looked-afer']:
                with self.subTest(kind=kind, typed=typed):
                    error = self.rejected(create(RUTLAND, kind), typed)
                    self.assertEqual((error.code, error.path, error.nearest), ('unknown-event', 'type', None))
                    self.assertIn('facts looked-after=yes', error.remedy)

    def test_a_fact_in_other_words_never_suggests_a_notification(self):
        both = 'child-died=yes looked-after=yes'
        for typed, entry in [('looked-after-child', 'looked-after=yes'), ('child is in care', 'looked-after=yes'),
                             ('care-leaver', 'care-leaver-under-25=yes'), ('died', 'child-died=yes'),
                             ('seriously-harmed', 'child-seriously-harmed=yes'),
                             ('death-in-care', both), ('Death of a looked-after child', both)]:
            with self.subTest(typed=typed):
                error = self.rejected(create(RUTLAND, 'incident'), typed)
                self.assertIsNone(error.nearest)
                self.assertTrue(error.remedy.endswith('facts ' + entry), error.remedy)
        for typed in ['child', 'notify-looked-after-death']:
            error = self.rejected(create(RUTLAND, 'incident'), typed)
            self.assertIsNone(error.nearest)
            self.assertNotIn('=yes', error.remedy.replace('=yes/no', ''))

    def test_a_rejected_choice_names_its_field_and_lists_the_choices(self):
        fund = create(STOCKPORT_2010, 'fund')
        case = fund.add('case-submitted', heading='Leaflets', pence=120_000)
        judged = {'by': 'social worker', 'reason': 'Seen at home'}
        for record, type_, fields, field, choice in [
                (fund, 'tested', {'case': case, 'test': 'low cost no cost', 'answer': 'no', 'reason': 'Not tried'},
                 'test', 'low-cost-tested'),
                (create(SALFORD, 'concern'), 'judgement', {'duty': 'worried', **judged}, 'duty', 'section-47'),
                (create(SALFORD, 'incident'), 'immediate-action-done', {'action': 'visit'},
                 'action', 'other-children')]:
            error = self.rejected(record, type_, fields)
            self.assertEqual(error.path, field)
            self.assertIn(choice, error.remedy)

    def test_the_hint_for_an_amount_repeats_no_value(self):
        for typed in ['£25,000', '310.50', 'Jo Hill']:
            error = self.rejected(create(RUTLAND, 'fund'), 'received', {'from': 'police', 'amount': typed})
            self.assertIn('pounds=NUMBER', error.remedy)
            self.assertNotIn(typed, str(error))


if __name__ == '__main__':
    unittest.main()
