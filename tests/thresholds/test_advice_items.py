# SPDX-License-Identifier: LGPL-2.1-or-later
"""Each step of a concern's advice is an item that a report starts and an event ends."""
import unittest

import safeguard
from advice import NO_HARM, NOW, concern, list_signs
from results import not_empty

APPROVED = {'covers': ['e1'], 'approved-by': 'team manager', 'reason': 'The checks found no harm'}


def on(day, act='facts', **fields):
    return act, {'at': f'2026-12-{day:02}', **fields}


def items(record):
    return {item.id: item for item in not_empty(record.evaluate()).checklist}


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
                for event in on(4, **{fact: True}), on(4, 'referral-received'), on(7, 'no-further-action', **APPROVED):
                    record.add(*event)
                result = record.evaluate()
                self.assertEqual(result.status, 'open', fact)
                self.assertIn(result.summary.urgency, ('now', 'today'))
                # The older packs give medical help one id for the referrer and another for the social worker.
                self.assertEqual(len(list_open(record)), 2 if options and fact == 'talk-of-suicide' else 1)
                for step in list_open(record):
                    record.add('step-done', step=step)
                self.assertEqual(record.evaluate().status, 'closed', fact)

    def test_a_deadline_counts_from_its_own_report(self):
        """Both are due after 1 working day, and 4 December is a Friday."""
        for fact, rule, act in (('fgm-found', 'fgm-report', 'fgm-reported'),
                                ('allegation-against-staff', 'lado-informed', 'designated-officer-informed')):
            for later in ([], [on(8, **{fact: True})], [on(8, immediate_danger=True)], [on(8, 'case-closed')]):
                record = concern(on(4, **{fact: True}), *later)
                repeats = [(f'{rule}@e2', '2026-12-09', True) for _, fields in later if fact in fields]
                self.assertEqual([(one.checklist_id, str(one.due), one.overdue) for one in record.evaluate().due],
                                 [(f'{rule}@e1', '2026-12-07', True), *repeats])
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
        self.assertTrue(item.ended_because)
        self.assertEqual(item.basis, 'model')

    def test_only_an_answer_ends_danger(self):
        record = concern(on(1, immediate_danger=True), on(2, 'step-done', step='call-999@e1'), on(3, 'case-closed'))
        result = record.evaluate()
        self.assertEqual((result.summary.danger, result.summary.steps[0].checklist_id), (True, 'call-999@e1'))
        record.add(*on(4, immediate_danger=False))
        self.assertEqual(items(record)['call-999@e1'].ended_by, 'e4')

    def test_a_closure_never_covers_a_later_entry(self):
        history = [on(1, abuse=True), on(1, 'referral-received'), on(3, 'case-closed', **APPROVED)]
        self.assertEqual(list_open(concern(*history)), set())
        for sign in list_signs():
            corrected = concern(*history[:2], on(15, 'case-closed', **APPROVED))
            corrected.correct('e1', 'Left out', {sign if sign != 'abuse' else 'neglect': True})
            for record in corrected, *(concern(*history, on(day, **{sign: True})) for day in (3, 9)):
                self.assertIn(record.evaluate().summary.urgency, ('now', 'today'), sign)
        self.assertEqual(list_open(concern(*history, on(9, additional_need=True))), {'begin-early-help@e4'})

    def test_a_closure_never_covers_a_correction_that_reports_harm(self):
        judgement = on(1, 'judgement', duty='early-help', by='social-worker', reason='Seen at home')
        for event, change in ('e1', {'sexual-abuse': True}), ('e2', {'duty': 'section-47'}):
            record = concern(on(1, age=4), judgement, on(2, 'case-closed'))
            record.correct(event, 'Mistake', change)
            self.assertIn(record.evaluate().summary.urgency, ('now', 'today'), change)

    def test_a_change_of_age_opens_a_closed_case(self):
        history = [on(1, sexual_activity=True, age=15), on(1, 'contact-received'),
                   on(2, 'no-further-action', **APPROVED)]
        self.assertEqual(list_open(concern(*history, on(4, age=15))), set())
        known = on(1, sexual_activity=True, age=12), *history[1:]
        self.assertEqual(list_open(concern(*known, on(4, date_of_birth='2014-06'))), set())
        self.assertIn('strategy-discussion@e1', list_open(concern(*history, on(4, age=12))))
        record = concern(*history)
        record.correct('e1', 'Mistake', {'age': 12})
        self.assertIn('strategy-discussion@e1', list_open(record))

    def test_a_child_who_is_no_longer_back_is_reported_again(self):
        record = concern(on(1, goes_missing=True), on(1, 'step-done', step='report-missing@e1'),
                         on(2, child_back=True), on(2, 'case-closed'), on(4, child_back=False))
        self.assertEqual(record.evaluate().summary.steps[0].checklist_id, 'report-missing@e5')

    def test_a_long_record_still_answers_a_new_report(self):
        record = concern(on(1, neglect=True), *[on(2, age=9)] * 60, on(3, 'case-closed'), on(4, fgm_found=True))
        self.assertEqual([step.act for step in record.evaluate().next_steps[:2]], ['fgm-reported', 'referral-received'])
        self.assertEqual([str(one.due) for one in record.evaluate().due], ['2026-12-07'])

    def test_a_step_for_today_comes_first_without_making_the_case_urgent(self):
        facts = {**NO_HARM, 'disabled': True, 'bullying': True}
        summary = concern(on(1, **facts), on(1, 'referral-received'), on(2, 'referral-decided')).evaluate().summary
        self.assertEqual((summary.urgency, summary.steps[0].checklist_id), ('by', 'stop-bullying@e1'))

    def test_a_routine_visit_is_asked_for_once(self):
        record = concern(on(1, young_carer=True), on(1, 'referral-received'))
        self.assertEqual(list_open(record) & {'assessment/prepare@e2', 'see-child@e2'}, {'assessment/prepare@e2'})

    def test_the_headline_goes_once_its_step_is_done(self):
        record = safeguard.Area.open('leeds', now=NOW).create('concern')
        record.add('facts', {**NO_HARM, 'disabled': True})
        record.add('referral-received')
        before = record.evaluate().summary.headline
        record.add('referral-decided')
        self.assertNotIn(record.evaluate().summary.headline, (before, '', None))

    def test_a_conference_overtakes_the_discussion_of_earlier_reports(self):
        record = concern(on(1, significant_harm=True, child_protection_plan=True), on(1, 'referral-received'))
        self.assertEqual([items(record)[step].state for step in ('strategy-discussion@e1', 'begin-enquiries@e1')],
                         ['due', 'advice'])
        record.add(*on(8, 'initial-conference-held'))
        self.assertEqual(items(record)['strategy-discussion@e1'].ended_by, 'e3')
        self.assertNotIn('begin-enquiries@e1', items(record))
        record.add(*on(9, sexual_abuse=True))
        self.assertIn('strategy-discussion@e4', list_open(record))
        self.assertIn('refer@e1', list_open(concern(on(1, abuse=True, record_keeper='teacher'),
                                                    on(8, 'initial-conference-held'))))

    def test_a_routine_question_ends_with_the_referral_while_a_plan_continues(self):
        record = concern(on(1, 'initial-conference-held'), on(2, parent_in_prison=True, disabled=True),
                         on(2, 'referral-received'), on(3, 'no-further-action'))
        self.assertEqual({'ask-who-cares@e2', 'core-group'} & set(items(record)), {'core-group'})

    def test_social_care_hears_of_each_new_report(self):
        told = on(1, child_protection_plan=True), on(1, 'step-done', step='update-social-worker@e1')
        self.assertEqual(list_open(concern(*told, on(8, neglect=True))), {'refer@e3'})
        self.assertIn('update-social-worker@e3', list_open(concern(*told, on(8, bullying=True))))

    def test_early_help_has_the_same_contact_on_a_saturday(self):
        for options in {}, {'packs_version': '2026.12.27'}:
            contacts = []
            for now in '2026-12-04T10:00', '2026-12-05T10:00':
                record = safeguard.Area.open('stockport', now=now, **options).create('concern')
                record.add('facts', {**NO_HARM, 'additional-need': True})
                contacts.append(record.evaluate().summary.steps[0].contact)
            self.assertTrue(contacts[0])
            self.assertEqual(*contacts)


def list_steps(*events):
    return [step.checklist_id for step in not_empty(concern(*events).evaluate()).summary.steps]


class MovingOnTest(unittest.TestCase):
    """The summary keeps up with the case."""

    def test_the_child_is_seen_first_and_advice_follows_its_task(self):
        for facts, more in ((on(14, disabled=True), ['assessment/prepare/communication@e2', 'assess-parent-carer@e1']),
                            (on(14, neglect=True), []), (on(14, 'contact-received'), [])):
            self.assertEqual(list_steps(facts, on(14, 'referral-received'), on(15, 'referral-decided')),
                             ['assessment/prepare@e2', 'assessment/prepare/family@e2', 'assessment/prepare/adults@e2',
                              *more, 'assessment/prepare/referrer@e2', 'assessment'])
        self.assertEqual(list_steps(on(7, 'strategy-discussion'), on(9, 'section-47-enquiry-completed')),
                         ['initial-conference', 'initial-conference/reports@e1', 'initial-conference/advocate@e1'])

    def test_a_later_event_ends_the_first_advice(self):
        for fact, event, step in (('nobody-to-care', 'section-47-enquiry-started', 'stay-with-child@e1'),
                                  ('additional-need', 'referral-received', 'begin-early-help@e1'),
                                  ('homeless-at-16-or-17', 'became-looked-after', 'safe-bed@e1')):
            record = concern(on(1, **{fact: True}), on(2, event))
            self.assertEqual(items(record)[step].ended_by, 'e2')
            record.retract('e2', 'Wrong record')
            self.assertIn(step, list_open(record))

    def test_someone_stays_with_the_child_while_a_discussion_is_only_due(self):
        self.assertIn('stay-with-child@e1', list_steps(on(15, nobody_to_care=True, abuse=True)))

    def test_an_older_assessment_does_not_answer_a_new_sign(self):
        for reporter in 'social-worker', 'school':
            record = concern(on(1, 'referral-received'), on(7, neglect=True, reporter=reporter),
                             on(9, 'assessment-completed'))
            self.assertEqual(record.evaluate().summary.urgency, 'today')

    def test_a_decision_covers_only_the_signs_that_it_could_and_did_consider(self):
        def decide(by='social worker', **fields):
            return on(3, 'signs-of-harm-decided', by=by, **fields)

        for events, is_decided in (([decide()], True), ([on(3, 'signs-of-harm-decided')], False),
                                   ([decide(about='neglect'), decide(about='abuse')], True),
                                   ([decide(about='neglect')], False), ([decide(about='xyzzy')], False),
                                   ([decide(by='mother')], False), ([decide(), on(4, 'neglect')], False),
                                   ([on(2, significant_harm=True), decide()], False)):
            record = concern(on(1, neglect=True, abuse=True), *events)
            self.assertEqual(not list_open(record), is_decided, events)

    def test_no_decision_is_forecast_without_a_referral(self):
        self.assertNotIn('referral-decision', list_steps(on(14, disabled=True), on(15, 'strategy-discussion')))

    def test_visits_after_a_move_are_asked_for_once(self):
        steps = list_steps(on(9, 'initial-conference-held'), on(14, 'transferred-out'))
        self.assertIn('handover-out@e2', steps)
        self.assertNotIn('conference-elsewhere/prepare@e2', steps)

    def test_now_comes_before_today(self):
        self.assertEqual(list_steps(on(15, neglect=True, sibling_harmed=True, age_disputed=True))[:2],
                         ['refer@e1', 'treat-as-child@e1'])

    def test_the_steps_of_signs_keep_the_order_of_the_pack(self):
        self.assertEqual(list_steps(on(15, nobody_to_care=True, bullying=True)),
                         ['refer@e1', 'stay-with-child@e1', 'find-carer@e1', 'stop-bullying@e1'])

    def test_a_discussion_comes_before_lesser_needs(self):
        self.assertEqual(list_steps(on(15, significant_harm=True, bullying=True)),
                         ['refer@e1', 'strategy-discussion@e1', 'stop-bullying@e1'])

    def test_nobody_decides_whether_to_begin_an_enquiry_that_is_under_way(self):
        for first, is_asked in ('contact-received', True), ('strategy-discussion', False):
            record = concern(on(7, first), on(14, 'significant-harm-suspected'))
            self.assertEqual('begin-enquiries@e2' in items(record), is_asked)

    def test_siblings_are_checked_once(self):
        steps = list_steps(on(15, sibling_harmed=True, child_seriously_harmed=True))
        self.assertEqual(len({'check-household@e1', 'check-siblings@e1'}.intersection(steps)), 1)

    def test_a_closed_case_does_not_ask_about_the_weekend(self):
        record = safeguard.Area.open('leeds', now='2026-12-05T10:00').create('concern')
        record.add('facts', {**NO_HARM, 'disabled': True})
        self.assertIn('safe until', str(record.evaluate().summary))
        record.add('case-closed')
        self.assertNotIn('safe until', str(record.evaluate().summary))
        self.assertEqual(record.evaluate().status, 'closed')

    def test_a_conference_with_no_plan_starts_no_core_group(self):
        for middle in [], [on(3, 'child-protection-plan-ended')]:
            record = concern(on(1, 'initial-conference-held'), on(2, 'core-group-held'), *middle,
                             on(4, 'strategy-discussion'), on(9, 'initial-conference-held', plan=False))
            self.assertEqual([one.id for one in record.evaluate().due], [] if middle else ['first-review-conference'])

    def test_social_care_can_be_told_while_the_danger_lasts(self):
        for options in {}, {'packs_version': '2026.12.27'}:
            for report in (on(15, immediate_danger=True), on(15, overdose=True), on(15, 'immediate-danger'),
                           ('note', {'text': 'He is not breathing'})):
                for earlier in [], [on(1, reporter='teacher'), on(1, 'referral-received')]:
                    record = safeguard.Area.open('leeds', now=NOW, **options).create('concern')
                    for event in *earlier, report:
                        record.add(*event)
                    steps = [one.checklist_id for one in record.evaluate().summary.steps]
                    step = 'update-social-worker@e3' if earlier else steps[1]
                    self.assertIn(step, steps)
                    self.assertIn('step-done' if earlier else 'referral-received',
                                  [one.act for one in record.evaluate().next_steps])
                    record.add('referral-received')
                    self.assertEqual(items(record)[step].state, 'done', (options, report, earlier))
                    self.assertTrue(record.evaluate().summary.danger)

    def test_an_emergency_on_an_open_case_says_how_to_reach_social_care(self):
        steps = concern(on(1, 'referral-received'), on(15, immediate_danger=True)).evaluate().summary.steps
        self.assertEqual([step.checklist_id for step in steps], ['call-999@e2', 'decide-on-harm/pass-on@e2'])
        self.assertTrue(steps[1].contact)


if __name__ == '__main__':
    unittest.main()
