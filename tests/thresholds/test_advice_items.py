# SPDX-License-Identifier: LGPL-2.1-or-later
"""Each step of a concern's advice is an item that a report starts and an event ends."""
import unittest

import safeguard
from advice import NO_HARM, NOW, concern, list_signs


def on(day, act='facts', **fields):
    return act, {'at': f'2026-12-{day:02}', **fields}


def items(record):
    return {item.id: item for item in record.evaluate().checklist}


def list_open(record):
    return {item.id for item in items(record).values() if item.state in ('due', 'overdue')}


class AdviceItemsTest(unittest.TestCase):
    def test_a_referral_and_then_a_discussion(self):
        for options in {}, {'packs_version': '2026.12.27'}:
            record = safeguard.Area.open('leeds', now=NOW, **options).create('concern')
            record.add('facts', likely_significant_harm=True)
            for act, event in ('referral-received', 'e2'), ('strategy-discussion', 'e3'):
                result = record.evaluate()
                self.assertEqual(result.next_steps[0].act, act)
                record.add(act)
                item = items(record)[result.summary.steps[0].checklist_id]
                self.assertEqual((item.state, item.started_by, item.ended_by), ('done', 'e1', event))

    def test_closure_does_not_replace_a_doctor_or_the_police(self):
        for options in {}, {'packs_version': '2026.12.27'}:
            for fact in 'talk-of-suicide', 'goes-missing':
                record = safeguard.Area.open('leeds', now=NOW, **options).create('concern')
                for event in on(4, **{fact: True}), on(4, 'referral-received'), on(7, 'no-further-action'):
                    record.add(*event)
                result = record.evaluate()
                self.assertEqual(result.status, 'open', fact)
                self.assertIn(result.summary.urgency, ('now', 'today'))
                record.add('step-done', step=result.summary.steps[0].checklist_id)
                self.assertEqual(record.evaluate().status, 'closed', fact)

    def test_a_deadline_counts_from_the_first_report(self):
        """Both are due after 1 working day, and 4 December is a Friday."""
        for fact, rule, act in (('fgm-found', 'fgm-report', 'fgm-reported'),
                                ('allegation-against-staff', 'lado-informed', 'designated-officer-informed')):
            for later in ([], [on(8, **{fact: True})], [on(8, immediate_danger=True)], [on(8, 'case-closed')]):
                record = concern(on(4, **{fact: True}), *later)
                self.assertEqual([(one.checklist_id, str(one.due), one.overdue) for one in record.evaluate().due],
                                 [(f'{rule}@e1', '2026-12-07', True)])
                record.add(*on(9, act))
                self.assertEqual(items(record)[f'{rule}@e1'].state, 'done')
                self.assertNotIn('event-not-counted', [one.code for one in record.evaluate().findings])
                record.add(*on(14, **{fact: True}, immediate_danger=False))
                self.assertEqual([str(one.due) for one in record.evaluate().due], ['2026-12-15'])

    def test_a_step_is_needed_again_only_for_its_own_sign(self):
        record = concern(on(1, self_harm=True), on(1, 'step-done', step='listen-and-treat@e1'), on(2, neglect=True))
        self.assertFalse({'listen-and-treat@e1', 'listen-and-treat@e3'} & list_open(record))
        record.add(*on(1, self_harm=True))
        self.assertIn('listen-and-treat@e4', list_open(record))
        record.retract('e2', 'Wrong record')
        self.assertIn('listen-and-treat@e1', list_open(record))

    def test_advice_that_no_longer_applies_says_why(self):
        item = items(concern(on(1, goes_missing=True), on(2, child_back=True)))['report-missing@e1']
        self.assertEqual((item.state, item.ended_by), ('not-needed', 'e2'))
        self.assertTrue(item.ended_because and item.citations)

    def test_only_an_answer_ends_danger(self):
        record = concern(on(1, immediate_danger=True), on(2, 'step-done', step='call-999@e1'), on(3, 'case-closed'))
        result = record.evaluate()
        self.assertEqual((result.summary.danger, result.summary.steps[0].checklist_id), (True, 'call-999@e1'))
        record.add(*on(4, immediate_danger=False))
        self.assertEqual(items(record)['call-999@e1'].ended_by, 'e4')

    def test_a_closure_never_covers_a_later_entry(self):
        history = [on(1, abuse=True), on(1, 'referral-received'), on(3, 'case-closed')]
        self.assertEqual(list_open(concern(*history)), set())
        for sign in list_signs():
            corrected = concern(*history[:2], on(15, 'case-closed'))
            corrected.correct('e1', 'Left out', {sign if sign != 'abuse' else 'neglect': True})
            for record in corrected, *(concern(*history, on(day, **{sign: True})) for day in (3, 9)):
                self.assertIn(record.evaluate().summary.urgency, ('now', 'today'), sign)
        self.assertEqual(list_open(concern(*history, on(9, additional_need=True))), {'review-after-closure@e4'})

    def test_a_closure_never_covers_a_correction_that_reports_harm(self):
        judgement = on(1, 'judgement', duty='early-help', by='social-worker', reason='Seen at home')
        for event, change in ('e1', {'sexual-abuse': True}), ('e2', {'duty': 'section-47'}):
            record = concern(on(1, age=4), judgement, on(2, 'case-closed'))
            record.correct(event, 'Mistake', change)
            self.assertIn(record.evaluate().summary.urgency, ('now', 'today'), change)

    def test_a_change_of_age_opens_a_closed_case(self):
        history = [on(1, sexual_activity=True, age=15), on(2, 'case-closed')]
        self.assertEqual(list_open(concern(*history, on(4, age=15))), set())
        self.assertIn('refer@e3', list_open(concern(*history, on(4, age=12))))
        record = concern(*history)
        record.correct('e1', 'Mistake', {'age': 12})
        self.assertEqual(list_open(record), {'review-after-closure@e1'})

    def test_a_child_who_is_no_longer_back_is_reported_again(self):
        record = concern(on(1, goes_missing=True), on(1, 'step-done', step='report-missing@e1'),
                         on(2, child_back=True), on(2, 'case-closed'), on(4, child_back=False))
        self.assertEqual(record.evaluate().summary.steps[0].checklist_id, 'report-missing@e5')

    def test_a_long_record_still_answers_a_new_report(self):
        record = concern(on(1, neglect=True), *[on(2, age=9)] * 60, on(3, 'case-closed'), on(4, fgm_found=True))
        self.assertEqual(record.evaluate().next_steps[0].act, 'referral-received')
        self.assertEqual([str(one.due) for one in record.evaluate().due], ['2026-12-07'])

    def test_a_step_for_today_comes_first_without_making_the_case_urgent(self):
        facts = {**NO_HARM, 'disabled': True, 'eating-disorder': True}
        summary = concern(on(1, **facts), on(1, 'referral-received'), on(2, 'referral-decided')).evaluate().summary
        self.assertEqual((summary.urgency, summary.steps[0].checklist_id), ('by', 'refer-eating-disorder@e1'))

    def test_a_routine_visit_is_asked_for_once(self):
        record = concern(on(1, young_carer=True), on(1, 'referral-received'))
        self.assertEqual(list_open(record) & {'assessment/prepare@e2', 'see-child@e2'}, {'assessment/prepare@e2'})

    def test_the_headline_goes_once_its_step_is_done(self):
        record = safeguard.Area.open('leeds', now=NOW).create('concern')
        record.add('facts', {**NO_HARM, 'disabled': True})
        record.add('referral-received')
        before = record.evaluate().summary.headline
        record.add('referral-decided')
        self.assertNotEqual(record.evaluate().summary.headline, before)

    def test_a_conference_overtakes_the_discussion_of_earlier_reports(self):
        record = concern(on(1, significant_harm=True, child_protection_plan=True), on(1, 'referral-received'))
        steps = {'strategy-discussion@e1', 'begin-enquiries@e2', 'consider-new-discussion@e1'}
        self.assertEqual(steps - list_open(record), {'consider-new-discussion@e1'})
        record.add(*on(8, 'initial-conference-held'))
        self.assertEqual({items(record)[step].ended_by for step in steps}, {'e3'})
        record.add(*on(9, sexual_abuse=True))
        self.assertIn('strategy-discussion@e4', list_open(record))
        self.assertIn('refer@e1', list_open(concern(on(1, abuse=True), on(8, 'initial-conference-held'))))

    def test_a_routine_question_ends_with_the_referral_while_a_plan_continues(self):
        record = concern(on(1, 'initial-conference-held'), on(2, parent_in_prison=True, disabled=True),
                         on(2, 'referral-received'), on(3, 'no-further-action'))
        self.assertEqual(items(record)['ask-who-cares@e2'].ended_by, 'e4')

    def test_the_social_worker_hears_of_each_new_report(self):
        record = concern(on(1, child_protection_plan=True), on(1, 'step-done', step='update-social-worker@e1'),
                         on(1, 'step-done', step='consider-new-discussion@e1'), on(8, neglect=True))
        self.assertLessEqual({'update-social-worker@e4', 'consider-new-discussion@e4'}, list_open(record))

    def test_early_help_has_the_same_contact_on_a_saturday(self):
        for options in {}, {'packs_version': '2026.12.27'}:
            contacts = []
            for now in '2026-12-04T10:00', '2026-12-05T10:00':
                record = safeguard.Area.open('stockport', now=now, **options).create('concern')
                record.add('facts', {**NO_HARM, 'additional-need': True})
                contacts.append(record.evaluate().summary.steps[0].contact)
            self.assertTrue(contacts[0])
            self.assertEqual(*contacts)


if __name__ == '__main__':
    unittest.main()
