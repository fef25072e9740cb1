# SPDX-License-Identifier: LGPL-2.1-or-later
"""An incident's protective steps, and the local timetable of its review."""
import pathlib
import tempfile
import unittest
from datetime import date

import safeguard

ADOPTED = pathlib.Path(__file__).with_name('adopted-model.yaml')
HARM = {'child-seriously-harmed': True, 'abuse-or-neglect-known-or-suspected': True, 'in-area': True}
STRATEGY = 'immediate-action-done/strategy-discussion'
START = ('authority-aware', '2026-05-13'), ('facts', '2026-05-13', HARM)
NOTIFIED = *START, ('notification-sent', '2026-05-15')
REVIEW = (*NOTIFIED, ('local-review-decided', '2026-06-04'), ('rapid-review-sent', '2026-06-05'),
          ('local-review-commissioned', '2026-07-02'))


def evaluate(now, *events, area='rutland', packs=ADOPTED):
    record = safeguard.Area.open(area, now=now, packs=packs).create('incident')
    for type, at, *fields in events:
        record.add(type, *fields, at=at)
    return record.evaluate()


def find(result, id):
    return next(item for item in result.checklist if item.id == id)


def done(day, action='strategy-discussion'):
    return 'immediate-action-done', day, {'action': action}


PROTECTED = *START, done('2026-05-13'), done('2026-05-13', 'other-children'), NOTIFIED[-1]


class HarmUnderReview(unittest.TestCase):
    NOTE = 'note', '2026-05-20', {'text': 'The doctor has found another non-accidental injury.'}

    def receive(self, text, events=PROTECTED):
        return evaluate('2026-05-20', *events,
                        ('information-received', '2026-05-20', {'by': 'police', 'summary': text}))

    def write(self, text, *later):
        return evaluate('2026-05-20', *PROTECTED, ('note', '2026-05-20', {'text': text}), *later)

    def test_an_account_that_is_dated_by_the_incident_raises_no_alarm(self):
        for text in ('She was found unconscious on 12 May. She is now on a ward.', 'He was stabbed on 11/05/2026.',
                     'We attended on 12 May. The baby was not breathing when the crew arrived.',
                     'On the night of the incident she was found unresponsive.'):
            with self.subTest(text):
                self.assertEqual(find(self.receive(text), 'check-for-danger@e6').state, 'not-needed')
                earlier = 'information-received', '2026-05-20', {'by': 'school', 'summary': text}
                self.assertEqual(self.receive('Known to us.', (*PROTECTED, earlier)).summary.safety_notices,
                                 self.receive('Known to us.').summary.safety_notices)
                for result in self.receive(text), self.write(text):
                    self.assertIn(result.summary.urgency, ('by', 'today'))
                    self.assertEqual({item.state for item in result.checklist if item.act == 'immediate-action-done'},
                                     {'done'})

    def test_later_undated_or_continuing_danger_does(self):
        for text in ('He was stabbed on 18 May.', 'He was stabbed on 18.05.26.', 'He was stabbed on 18/5.',
                     'He was stabbed on 2026-05-18.', 'He was stabbed again.', 'He was stabbed last night.',
                     'He was stabbed on Monday.', 'She was found unconscious yesterday.', 'She was found unconscious.',
                     'Her brother was found unconscious.', 'After the assault on 12 May, she was found unconscious.',
                     'Known to us in 2024. He was stabbed.',
                     'Referred in March. Mum rang, he collapsed and stopped breathing.',
                     'Seen on 12 May. Baby unresponsive, ambulance called.',
                     'We visited this morning. The baby was not breathing.',
                     'He was stabbed on 12 May and was shot a week later.',
                     'He was stabbed on 12 May and is in immediate danger.',
                     'He was stabbed on 12 May. His sister is not breathing.'):
            for result in self.receive(text), self.write(text):
                self.assertEqual(result.summary.urgency, 'now', text)

    def test_an_undated_account_in_a_note_is_checked_without_an_emergency(self):
        for text in 'She was found unconscious.', 'He was stabbed in the park.':
            result = self.write(text)
            self.assertEqual((result.summary.danger, result.summary.steps[0].checklist_id),
                             (False, 'check-for-danger@e6'))
            self.assertEqual({item.state for item in result.checklist if item.act == 'immediate-action-done'}, {'done'})
            for answer in (('facts', '2026-05-20', {'immediate-danger': True}),
                           ('note-reviewed', '2026-05-20', {'note': 'e6', 'immediate-danger': 'confirmed'})):
                self.assertTrue(self.write(text, answer).summary.danger)

    def test_the_reason_for_a_decision_is_about_the_incident(self):
        def check(type, reason, *events):
            result = evaluate('2026-05-20', *events, (type, '2026-05-20', {'reason': reason}))
            return [item.state for item in result.checklist if item.id.startswith('check-for-danger')]

        for type, events in (('criteria-met', START), ('notification-sent', START), ('local-review-decided', NOTIFIED),
                             ('no-review-decided', NOTIFIED)):
            self.assertEqual(check(type, 'She was found unconscious.', *events), ['not-needed'], type)
            for reason in 'Her brother was stabbed.', 'He was stabbed last night.', 'She is not breathing.':
                self.assertEqual(check(type, reason, *events), ['due'], (type, reason))
        self.assertEqual(check('learning-shared', 'She was found unconscious.', *NOTIFIED), ['due'])
        # With no harm recorded, there is nothing for the words to repeat.
        self.assertEqual(check('notification-sent', 'She was found unconscious.', START[0]), ['due'])

    def test_the_period_under_review_is_not_a_report_of_danger(self):
        summary = self.write('The review will cover the year before he was stabbed.').summary
        self.assertIn(summary.urgency, ('by', 'today'))

    def test_a_note_of_an_emergency_still_says_to_call_999(self):
        for text in ('He has been stabbed.', 'Baby unresponsive, an ambulance was called.',
                     'Mum rang and said the baby was not breathing.', 'Her brother was found unconscious.',
                     'She was not breathing, CPR in progress', 'She was stabbed, bleeding heavily',
                     'He was found unconscious, ambulance coming',
                     'She was found on the floor and is not breathing.'):
            self.assertTrue(self.write(text).summary.danger, text)

    def test_a_check_has_one_notice_and_a_short_summary(self):
        for result in self.write('He was stabbed last night.'), self.receive('He was stabbed last night.'):
            self.assertEqual(sum(notice in str(result.summary) for notice in result.summary.safety_notices), 1)
            self.assertLessEqual(len(result.summary.shown_steps), 5)

    def test_other_harm_in_a_return_is_checked_if_it_has_a_later_date(self):
        for text, urgency in (('She was raped on Saturday.', 'now'), ('Her brother died yesterday.', 'now'),
                              ('Dad hit her in March.', 'by'), ('Neglect was suspected.', 'by'),
                              ('Father was charged on 18 May with shaking the baby.', 'by')):
            self.assertEqual(self.receive(text).summary.urgency, urgency, text)

    def checks(self, result):
        return [item.state for item in result.checklist if item.id.startswith('check-for-danger')]

    def test_a_threat_or_new_harm_in_a_return_needs_no_later_date(self):
        for text in ('Her brother is still at home with the stepfather and has new bruises.',
                     'Father said on 12 May that he will kill the other children when he is released tomorrow.',
                     'In March he threatened to hurt the twins.', 'Dad has made threats.',
                     'Her brother was punched by his father.', 'We saw her brother. He has bruises.',
                     'The baby was admitted on 12 May with a skull fracture. Her brother has bruises.',
                     'Her brother, who was removed in 2022, has new bruises.',
                     'Her brother, born in 2022, has bruises.', 'Father has not denied planning to kill the twins.',
                     'Father says he will get them back at court and kill them.',
                     'Skeletal survey of the twin shows healing rib fractures.',
                     'The boy has new injuries after contact with his father.',
                     'Mother is still drinking heavily while caring for the toddler.'):
            with self.subTest(text):
                result = self.receive(text)
                self.assertEqual((self.checks(result), result.summary.urgency), (['due'], 'now'))
                received = 'information-received', '2026-05-20', {'by': 'police', 'summary': text}
                answer = 'facts', '2026-05-20', {'immediate-danger': False}
                self.assertEqual(self.checks(evaluate('2026-05-20', *PROTECTED, received, answer)), ['done'])
                self.assertEqual(self.checks(evaluate('2026-05-20', *PROTECTED, answer, received)), ['due'])

    def test_an_account_or_background_in_a_return_is_not_new_harm(self):
        for text in ('The baby was admitted on 12 May with bruising to the face and a fractured skull.',
                     'The baby has a fractured skull and rib fractures.', 'She is in hospital with serious injuries.',
                     'Her brother is safe with his grandmother and has no injuries.',
                     'Her brother was hit by his father in 2022.', 'He would hit her when he had been drinking.',
                     'The family was threatened with eviction in January.', 'He has not made threats to kill.',
                     'An older sibling, born in 2018, was adopted because of neglect.',
                     'There were no death threats.', 'Father says he will get them back through the court.',
                     'We have since reviewed our policy on bruising in babies who are not mobile.'):
            self.assertEqual(self.receive(text).summary.urgency, 'by', text)

    def test_a_reason_can_say_what_the_child_suffered(self):
        def decide(reason):
            return self.checks(evaluate('2026-05-20', *NOTIFIED,
                                        ('local-review-decided', '2026-05-20', {'reason': reason})))

        for reason in ('The baby suffered life-threatening injuries', 'The child sustained life threatening injuries.',
                       'The injuries were life-threatening and abuse is suspected.',
                       'The child ingested methadone and neglect is suspected.'):
            self.assertEqual(decide(reason), ['not-needed'], reason)
        for reason in ('Her brother suffered life-threatening injuries.', 'He has sustained a stab wound to the chest.',
                       'The baby suffered life-threatening injuries and is not breathing.',
                       'She was found unconscious after a threat to her life.',
                       'Father has threatened to kill the other children.', 'He threatened to kill both children.',
                       'The toddler ingested methadone, not breathing'):
            self.assertEqual(decide(reason), ['due'], reason)
        # Only a reason is taken to be about the incident.
        self.assertTrue(self.write('The baby suffered life-threatening injuries').summary.danger)

    def test_one_answer_ends_the_check_of_a_note(self):
        for type, fields, state in (('facts', {'immediate-danger': False}, 'done'),
                                    ('note-reviewed', {'note': 'e6', 'immediate-danger': 'rejected'}, 'done'),
                                    ('note-reviewed', {'note': 'e6', 'child-seriously-harmed': 'confirmed'}, 'due')):
            result = self.write('He was stabbed last night.', (type, '2026-05-20', fields))
            self.assertEqual(find(result, 'check-for-danger@e6').state, state)
            self.assertEqual('may describe' in str(result.summary.notices), state == 'due')

    def test_an_answer_does_not_cover_words_that_a_correction_adds(self):
        record = safeguard.Area.open('rutland', now='2026-05-20').create('incident')
        for type, at, *fields in PROTECTED:
            record.add(type, *fields, at=at)
        received = record.add('information-received', by='police', summary='Known to us.')
        record.add('facts', immediate_danger=False)
        record.correct(received, 'Incomplete', summary='He was stabbed last night.')
        self.assertEqual(record.evaluate().summary.urgency, 'now')

    def test_harm_that_happened_again_needs_the_actions_again(self):
        for again, state in ({'happened-again': True}, 'due'), ({}, 'done'):
            result = evaluate('2026-05-20', *PROTECTED, ('facts', '2026-05-20', {**HARM, **again}))
            self.assertEqual(find(result, STRATEGY).state, state)

    def test_an_account_is_checked_if_no_harm_is_recorded(self):
        self.assertEqual(self.receive('He was stabbed on 12 May.', START[:1]).summary.urgency, 'now')

    def test_a_note_asks_for_a_check_and_not_a_strategy_discussion(self):
        result = evaluate('2026-05-20', *PROTECTED, self.NOTE)
        self.assertEqual(find(result, STRATEGY).state, 'done')
        self.assertEqual(find(result, 'note-reviewed').urgency, 'today')
        self.assertEqual(result.summary.urgency, 'today')

    def test_the_answer_decides_whether_to_act_again(self):
        for answer, state in ('confirmed', 'due'), ('rejected', 'done'):
            review = 'note-reviewed', '2026-05-20', {'note': 'e6', 'non-accidental-injury': answer}
            for later in (), (self.NOTE,):
                result = evaluate('2026-05-20', *PROTECTED, self.NOTE, review, *later)
                self.assertEqual(find(result, STRATEGY).state, state)

    def test_a_note_that_repeats_a_recorded_sign_asks_whether_it_happened_again(self):
        events = START[0], ('facts', '2026-05-13', {**HARM, 'non-accidental-injury': True}), *PROTECTED[2:], self.NOTE
        result = evaluate('2026-05-20', *events)
        self.assertEqual([find(result, id).state for id in (STRATEGY, 'note-reviewed')], ['done', 'due'])
        self.assertEqual(find(evaluate('2026-05-20', *events, self.NOTE), STRATEGY).state, 'done')
        for again, state in (True, 'due'), (False, 'done'):
            result = evaluate('2026-05-20', *events, ('facts', '2026-05-20', {'happened-again': again}))
            self.assertEqual(find(result, STRATEGY).state, state)


class Protection(unittest.TestCase):
    def test_the_family_is_not_told_first_before_or_after_notification(self):
        for events in START, NOTIFIED:
            self.assertEqual(evaluate('2026-05-15', *events).summary.tell_family, 'not-first')

    def test_a_step_counts_although_the_first_facts_were_entered_late(self):
        for at in None, '2026-05-20':
            result = evaluate('2026-05-20T10:00', START[0], ('facts', at, HARM), done('2026-05-14'))
            self.assertEqual(find(result, STRATEGY).done, date(2026, 5, 14))

    def test_a_sign_in_those_facts_is_not_left_as_a_new_concern(self):
        result = evaluate('2026-05-20T10:00', START[0], ('facts', None, {**HARM, 'non-accidental-injury': True}),
                          *PROTECTED[2:4])
        self.assertEqual(result.next_steps[0].act, 'notification-sent')

    def test_a_no_to_danger_covers_only_earlier_reports(self):
        safe, sign = ('facts', None, {'immediate-danger': False}), ('facts', None, {'sexual-abuse': True})
        for events, is_asked in ((safe, sign), True), ((sign, safe), False):
            result = evaluate('2026-05-13T10:00', START[0], *events)
            self.assertEqual(result.questions[0].fact == 'immediate-danger', is_asked)

    def test_a_no_that_is_timed_before_any_yes_does_not_end_danger(self):
        for yeses, no, danger in ((['T14:00'], 'T09:00', True), (['T14:00', ''], 'T09:00', True),
                                  (['T14:00', '', 'T08:00'], 'T09:00', True), (['T14:00', ''], 'T15:00', False),
                                  ([''], '', False)):
            answers = [('facts', '2026-05-13' + time, {'immediate-danger': True}) for time in yeses]
            result = evaluate('2026-05-14', *answers, ('facts', '2026-05-13' + no, {'immediate-danger': False}))
            self.assertEqual(result.summary.danger, danger, (yeses, no))

    def test_a_step_from_before_the_report_is_explained(self):
        for events, day in ((START, '2026-05-12'),
                            ((*START, ('facts', '2026-05-19', {'non-accidental-injury': True})), '2026-05-14')):
            before, after = evaluate('2026-05-20', *events), evaluate('2026-05-20', *events, done(day))
            self.assertEqual(find(after, STRATEGY).state, 'due')
            self.assertTrue(set(after.summary.notices) - set(before.summary.notices))

    def test_an_expected_death_in_custody_needs_the_joint_response(self):
        for in_custody in True, False:
            facts = {'child-died': True, 'death-expected': True, 'in-custody': in_custody}
            result = evaluate('2026-05-13', START[0], ('facts', '2026-05-13', facts))
            self.assertEqual('joint-response' in [item.subject for item in result.checklist], in_custody)


class Timetable(unittest.TestCase):
    HOLD = ('put-on-hold', '2026-09-02', {'waiting-for': 'inquest'}), ('hold-ended', '2027-03-19')

    def test_the_partners_record_the_national_panels_response(self):
        result = evaluate('2026-06-08', *NOTIFIED, ('rapid-review-sent', '2026-06-05'))
        self.assertEqual({find(result, 'panel-answered').who, result.summary.steps[0].who},
                         {'the safeguarding partners'})

    def test_a_held_review_is_overdue_once(self):
        result = evaluate('2027-01-15', *REVIEW, self.HOLD[0])
        self.assertEqual([item.id for item in result.checklist if item.state == 'overdue'], ['local-review-published'])

    def test_an_unwritten_report_is_not_shared_or_sent(self):
        for draft, state in ((), 'later'), ([('review-written', '2027-03-24')], 'due'):
            result = evaluate('2027-03-25', *REVIEW, *self.HOLD, *draft)
            for id in 'local-review-signed-off', 'report-shared-with-family', 'report-sent-before-publication':
                self.assertEqual(find(result, id).state, state, id)

    def test_an_overdue_report_is_written_before_it_is_published(self):
        for packs in ADOPTED, None:
            result = evaluate('2027-03-25', *REVIEW, *self.HOLD, packs=packs)
            self.assertEqual(result.next_steps[0].act, 'review-written')

    def test_the_reviews_summary_does_not_send_an_unwritten_report(self):
        for draft, is_sent in ([], False), ([('review-written', '2027-03-24')], True):
            summary = evaluate('2027-03-25', *REVIEW, *self.HOLD, *draft, packs=None).review.summary
            steps = [step.checklist_id for step in summary.steps]
            self.assertEqual(('report-sent-before-publication' in steps, 'review-written' in steps),
                             (is_sent, not is_sent))

    def test_a_plan_after_a_hold_does_not_ask_for_every_step_today(self):
        plan = 'publication-planned', '2027-03-22', {'date': '2027-07-21'}
        for packs in ADOPTED, None:
            for draft in [], [('review-written', '2027-03-24')]:
                summary = evaluate('2027-03-25', *REVIEW, *self.HOLD, plan, *draft, packs=packs).summary
                self.assertEqual({step.by == 'today' for step in summary.steps if 'report' in step.act}, {False})
                self.assertEqual([step.act for step in summary.steps if (step.by or '').startswith('today')], [])
                self.assertEqual(sum(step.act.startswith('Publish') for step in summary.steps), 1)

    def test_local_steps_count_back_from_the_latest_plan(self):
        plans = (('publication-planned', '2027-03-22', {'date': '2027-06-16'}),
                 ('publication-planned', '2027-03-24', {'date': '2027-07-21'}))
        for n, due in (1, date(2027, 6, 2)), (2, date(2027, 7, 7)):
            result = evaluate('2027-03-25', *REVIEW, *self.HOLD, *plans[:n])
            self.assertEqual(find(result, 'report-shared-with-family').due, due)

    def test_a_plan_to_publish_late_does_not_delay_the_steps(self):
        result = evaluate('2026-08-03', *REVIEW, ('publication-planned', '2026-08-03', {'date': '2027-06-16'}))
        self.assertEqual(find(result, 'report-shared-with-family').due, date(2026, 11, 20))

    def test_no_local_step_falls_after_the_rapid_review(self):
        with tempfile.TemporaryDirectory() as folder:
            pack = pathlib.Path(folder, 'ours.yaml')
            pack.write_text(ADOPTED.read_text() + 'timescales:\n  rapid-review-sign-off: {name: Sign-off, '
                            'stage: rapid-review, limit: 18 working days, starts: notification-sent, '
                            'met-by: rapid-review-signed-off}\n')
            result = evaluate('2026-05-18', *NOTIFIED, packs=pack)
        self.assertEqual(max(item.due for item in result.checklist if item.due), date(2026, 6, 8))

    def test_cheshire_west_calls_the_partners_unless_a_child_needs_protection(self):
        form = 'case-review-form-submitted', '2019-10-07'
        for more, act in (((), 'teleconference-held'), ([('authority-aware', '2019-10-07')], 'teleconference-held'),
                          ([('facts', '2019-10-07', HARM)], 'immediate-action-done')):
            result = evaluate('2019-10-08', form, *more, area='cheshire-west-and-chester', packs=None)
            self.assertEqual(result.next_steps[0].act, act)


if __name__ == '__main__':
    unittest.main()
