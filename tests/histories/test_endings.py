# SPDX-License-Identifier: LGPL-2.1-or-later
"""Histories in which work must stay, or must end. They are invented and model-labelled.

Each has what must be true at its end: a step that is open, the status, the advice about the family, "urgent" or
"danger". A word that starts with "-" must not be true.
"""
import unittest

from case import describe, play
from generator import (APPROVED, ASSESSMENT, CARE, COUNCIL, ENQUIRY, NEED_PLAN, PROTECTION_PLAN, SCHOOL, SERIOUS_NOTES,
                       TO_PLAN)

TEEN = 'facts record-keeper=social-worker date-of-birth=2008-12-01'
POLICE = 'facts record-keeper=police-officer age=6'
RENT = 'judgement duty=section-17 by=social_worker reason=Rent_arrears'
CLOSE = f'case-closed {APPROVED}'
ACCEPTED = 'referral-received; referral-decided; child-seen'


class HistoryTest(unittest.TestCase):
    def expect(self, wanted, *moves):
        case = play(*moves)
        view = case.view
        found = {view.status, view.family, *view.steps, *view.ids, *['urgent'] * view.is_urgent,
                 *['danger'] * view.danger}
        with self.subTest(str(case)):
            self.assertEqual([word for word in wanted.split() if (word.lstrip('-') in found) == word.startswith('-')],
                             [], sorted(found))
        return case


class Reports(HistoryTest):
    def test_a_gp_refers_twice_using_only_what_is_offered(self):
        case = play('facts record-keeper=nurse age=8 neglect')
        for move in ('referral-sent', 'facts sexual-abuse id=abuse', 'referral-decided by=MASH', 'case-closed',
                     'referral-sent', 'referral-decided', 'tick'):
            self.assertIn(move.split()[0], [*case.offers, 'tick'])
            case = case.then(move)
            if move == 'case-closed':
                self.expect('open urgent refer@abuse not-first', *case.moves)
        self.assertEqual((case.view.status, case.view.tasks), ('closed', []))

    def test_starting_the_enquiry_does_not_widen_its_discussion(self):
        for step, report in ('strategy-discussion', 'facts sexual-abuse'), ('decide-on-harm', 'facts suicidal'):
            self.expect(f'{step}@r', TEEN, NEED_PLAN, f'{report} id=r; facts abuse id=b',
                        'strategy-discussion covers=b; section-47-enquiry-started')

    def test_a_referral_may_be_live_after_the_referrer_closes_its_record(self):
        closed = f'{SCHOOL} forced-marriage; referral-sent; referral-decided; tick; case-closed; wait 5'
        self.assertIn('refer', play(closed, 'facts sexual-abuse; strategy-discussion').ended)
        self.expect('not-first', closed, 'facts bullying; referral-sent; no-further-action; case-closed')

    def test_another_report_does_not_end_the_challenge_to_a_refusal(self):
        for moves in ('facts neglect; referral-sent', 'facts abuse id=b; strategy-discussion covers=b',
                      'facts bullying id=b; early-help-began covers=b by=social_worker',
                      'assessment-started by=teacher'):
            self.expect('challenge-decision', f'{SCHOOL} sexual-abuse; referral-sent; no-further-action; wait 2', moves)

    def test_the_answer_to_another_referral_is_not_the_result_of_a_challenge(self):
        challenged = f'{SCHOOL} sexual-abuse id=r; referral-sent; no-further-action; decision-challenged'
        self.expect('challenge-result', challenged, 'facts neglect; referral-sent; no-further-action; case-closed')
        self.assertEqual(play(challenged, 'facts neglect; referral-sent; referral-decided').ended, ['challenge-result'])
        self.expect('-challenge-result', challenged, 'referral-sent; referral-decided')
        self.expect('-challenge-result', challenged,
                    'report-decided covers=r outcome=already-known reason=Known by=MASH')

    def test_each_refusal_by_a_service_has_its_own_task(self):
        refuse = 'onward-referral-sent service={0}; onward-referral-decided service={0} taken-on=no id={0}'.format
        case = self.expect('find-other-help@mental-health', COUNCIL, refuse('housing'), refuse('mental-health'),
                           'step-done step=find-other-help@housing')
        self.expect('-find-other-help', *case.moves, 'onward-referral-decided service=mental-health taken-on')

    def test_a_care_order_that_has_ended_is_no_legal_basis(self):
        self.expect('confirm-legal-basis', COUNCIL, 'care-order-made; legal-status-changed legal-status=no-order',
                    'taken-into-police-protection; wait 4')

    def test_the_child_is_seen_again_after_new_harm_during_an_enquiry(self):
        self.expect('see-in-enquiry', COUNCIL, 'referral-received; strategy-discussion; child-seen; wait 5',
                    'facts sexual-abuse; strategy-discussion')

    def test_a_care_order_does_not_find_a_new_carer(self):
        self.expect('find-carer', TEEN, CARE, 'wait 20; facts nobody-to-care; care-order-made')

    def test_a_school_chases_until_social_care_decides(self):
        for moves in ('contact-received', 'referral-received; wait 3; transferred-out',
                      'referral-sent; assessment-completed by=teacher', 'referral-received; early-help-began'):
            self.expect('chase-referral', f'{SCHOOL} sexual-abuse', moves)

    def test_only_the_reporter_or_keeper_can_say_that_a_report_was_not_new(self):
        again = 'facts overdose seen-at-hospital; wait 9; facts overdose reporter=teacher; facts happened-again=no'
        self.expect('call-999', TEEN, f'{again} reporter=parent')
        self.expect('open -call-999', TEEN, f'{again} reporter=teacher')

    def test_a_further_sign_keeps_the_warning_that_danger_leaves(self):
        for sign, family in (('', 'not-first'), ('neglect', 'not-first'), ('person-posing-a-risk', 'not-first'),
                             ('self-harm', 'not-first'), ('suicidal', 'yes'), ('domestic-abuse', 'victim-only')):
            for keeper in SCHOOL, TEEN:
                self.expect(f'-danger {family}', f'{keeper} immediate-danger {sign}; wait 1; immediate-danger-ended')
        self.expect('yes', f'{SCHOOL} neglect')

    def test_a_parent_cannot_end_danger_that_a_teacher_entered(self):
        self.expect('danger', 'facts age=9; immediate-danger by=teacher; immediate-danger-ended by=parent')

    def test_a_repeated_departure_keeps_the_handover(self):
        self.expect('handover-out', COUNCIL, NEED_PLAN, 'transferred-out; transferred-out')

    def test_restating_open_work_answers_nothing_new(self):
        enquiry = 'abuse; referral-received; strategy-discussion; wait 3'
        self.expect('chase-referral', f'{SCHOOL} {enquiry}; facts neglect; referral-sent; section-47-enquiry-started')
        case = self.expect('decide-on-harm', f'{COUNCIL} {enquiry}; facts neglect; referral-received',
                           'section-47-enquiry-started')
        self.assertEqual(case.ended, ['referral-decision'])
        self.expect('find-carer', TEEN, CARE, 'wait 20; facts nobody-to-care; became-looked-after')

    def test_a_new_referral_or_contact_is_decided_apart_from_earlier_work(self):
        self.expect('manager-review', COUNCIL, ACCEPTED, 'assessment-completed; wait 9; referral-received',
                    'no-further-action')
        self.assertEqual(play(COUNCIL, ACCEPTED, 'wait 9; contact-received; child-in-need-plan-began').ended,
                         ['contact-decision'])

    def test_a_morning_decision_does_not_answer_an_afternoon_referral(self):
        self.expect('chase-referral', f'{SCHOOL} neglect; referral-sent; wait 2; facts abuse at=2025-03-04T15:00',
                    'referral-sent at=2025-03-04T15:30; referral-decided at=2025-03-04T10:00')

    def test_an_open_emergency_does_not_hide_an_unborn_babys_plan(self):
        self.expect('plan-for-baby', 'facts record-keeper=nurse unborn-child expected-birth=2025-05-20; facts overdose',
                    'facts domestic-abuse')

    def test_referring_a_need_from_before_a_refusal_is_no_challenge(self):
        self.expect('challenge-decision', f'{SCHOOL} sexual-abuse; referral-sent; wait 1; facts young-carer',
                    'no-further-action; referral-sent')

    def test_a_decision_about_serious_harm_does_not_hide_a_later_death(self):
        self.expect('open-incident', f'{COUNCIL} abuse child-seriously-harmed; criteria-not-met; wait 5',
                    'child-death-known')

    def test_later_treatment_for_other_harm_leaves_the_medical_work(self):
        self.expect('call-999', TEEN, 'facts overdose; wait 2; facts unexplained-injury seen-at-hospital')
        self.expect('call-999', TEEN, 'facts overdose; wait 2; facts eating-disorder seen-at-hospital')
        self.expect('medical-assessment', COUNCIL, 'facts non-accidental-injury; strategy-discussion; wait 3',
                    'facts eating-disorder seen-by-childrens-doctor')
        case = self.expect('call-999', TEEN, 'facts overdose; wait 2; facts unexplained-injury; wait 1',
                           'facts seen-at-hospital')
        self.expect('open -call-999', *case.moves, 'facts seen-at-hospital')
        self.expect('call-999', TEEN, 'facts overdose neglect; wait 2; facts bullying neglect seen-at-hospital')
        self.expect('open -call-999', TEEN, 'facts overdose; wait 2; facts overdose seen-at-hospital')
        self.expect('medical-assessment', COUNCIL, NEED_PLAN, 'facts sexual-abuse; strategy-discussion; wait 6',
                    'facts unexplained-injury seen-by-childrens-doctor')

    def test_a_judgement_about_something_else_leaves_the_discussion(self):
        self.expect('strategy-discussion', COUNCIL, NEED_PLAN, 'facts non-accidental-injury; wait 1', RENT)

    def test_a_judgement_that_replaces_a_finding_of_harm_needs_a_manager(self):
        self.expect('manager-review/judgement', COUNCIL, NEED_PLAN, RENT.replace('17', '47'), 'wait 1', RENT)

    def test_work_on_an_earlier_or_later_report_leaves_this_one(self):
        self.expect('refer@r', 'facts reporter=nurse neglect; referral-sent; facts sexual-abuse id=r; referral-decided')
        self.expect('decide-on-harm@r', COUNCIL, ENQUIRY, 'facts neglect id=r; section-47-enquiry-started')
        self.expect('decide-on-harm@r', COUNCIL, NEED_PLAN, 'facts domestic-abuse id=r; wait 1',
                    'facts family-without-a-home; referral-received; referral-decided')

    def test_approving_a_later_decision_leaves_an_earlier_review(self):
        self.expect('manager-review/grounds', COUNCIL, 'section-47-enquiry-started; facts neglect id=r',
                    f'report-decided covers=r outcome=within-plan {APPROVED}')

    def test_a_managers_review_answers_only_the_reports_of_that_decision(self):
        decision = 'report-decided covers=a outcome=no-harm reason=Denied'
        self.expect('strategy-discussion@b -strategy-discussion@a', COUNCIL, NEED_PLAN,
                    'facts abuse id=a; facts sexual-abuse id=b', decision, f'{decision} by=mother; tick manager-review')

    def test_a_finding_of_no_harm_is_for_the_referrer_to_challenge(self):
        self.expect('urgent challenge-decision', f'{SCHOOL} sexual-abuse id=r; referral-sent; tick',
                    'report-decided covers=r outcome=no-harm reason=Denied by=MASH; early-help-began by=teacher')

    def test_referring_a_need_leaves_the_challenge_about_harm(self):
        self.expect('urgent challenge-decision', f'{SCHOOL} sexual-abuse; referral-sent; tick; no-further-action',
                    'wait 1; facts young-carer; referral-sent')

    def test_a_morning_meeting_leaves_a_later_report(self):
        self.assertIn('time', describe('strategy-discussion')['properties'])
        self.expect('strategy-discussion', COUNCIL, NEED_PLAN, 'facts sexual-abuse; strategy-discussion time=08:00')

    def test_a_conference_after_a_move_leaves_new_harm(self):
        self.expect('strategy-discussion', f'{COUNCIL} child-protection-plan; transferred-in; wait 2',
                    'facts non-accidental-injury; initial-conference-held plan=no')

    def test_refused_access_is_passed_on(self):
        self.expect('open update-social-worker', f'{SCHOOL} access-refused; case-closed')

    def test_a_relative_cannot_lower_a_report(self):
        for role, wanted in (('parent', 'decide-on-harm'), ('nurse', 'open -decide-on-harm')):
            self.expect(wanted, COUNCIL, NEED_PLAN, 'facts neglect reporter=nurse',
                        f'facts significant-harm=no likely-significant-harm=no reporter={role}')

    def test_an_earlier_hospital_visit_does_not_answer_an_overdose_that_is_entered_late(self):
        case = self.expect('danger', TEEN, 'wait 9; facts seen-at-hospital; wait 2; facts overdose at=2025-03-05')
        self.expect('open -danger', *case.moves, 'facts seen-at-hospital at=2025-03-06')

    def test_social_care_for_adults_does_not_decide_about_a_child(self):
        for role in ('adult_social_worker', 'Social_worker_(adults)'):
            self.expect('urgent refer', f'{SCHOOL} sexual-abuse id=r',
                        f'report-decided covers=r outcome=no-harm reason=Denied by={role}')


class Warnings(HistoryTest):
    def test_a_refusal_that_is_overturned_keeps_the_warning(self):
        for refusal in ('no-further-action', f'no-further-action covers=r {APPROVED}'):
            self.expect('not-first', f'{TEEN} forced-marriage id=r; referral-received', refusal,
                        'wait 1; strategy-discussion')

    def test_it_outlasts_a_referred_note(self):
        self.expect('not-first', SCHOOL, f'note text={SERIOUS_NOTES[0]}; referral-sent; no-further-action')

    def test_it_outlasts_a_review_that_names_a_discussed_note(self):
        self.expect('not-first', COUNCIL, NEED_PLAN, f'note text={SERIOUS_NOTES[1]} id=n; strategy-discussion',
                    'child-in-need-review-held covers=n')

    def test_the_refusal_of_a_later_referral_does_not_lift_it(self):
        self.expect('not-first', f'{SCHOOL} forced-marriage; referral-sent; referral-decided; tick; wait 9',
                    'facts young-carer; referral-sent; no-further-action; case-closed')

    def test_social_care_can_lift_it(self):
        self.expect('open -not-first', f'{TEEN} forced-marriage', ENQUIRY, 'assessment-completed warning-lifted')


class Closure(HistoryTest):
    def test_a_continuing_risk_or_duty_needs_its_own_ending(self):
        for sign, step, ending in (('homeless-at-16-or-17', 'safe-bed', 'tick'),
                                   ('family-without-a-home', 'ask-housing', 'tick'),
                                   ('high-risk-domestic-abuse', 'refer-to-marac', 'tick'),
                                   ('goes-missing child-back=no', 'report-missing', 'tick; child-seen'),
                                   ('privately-fostered', 'private-fostering-visit', 'private-fostering-ended')):
            child = TEEN if step == 'safe-bed' else COUNCIL
            case = self.expect(f'open {step}', child, ACCEPTED, f'facts {sign} id=r; {CLOSE} covers=r')
            self.expect('closed', *case.moves, ending)

    def test_telling_the_police_does_not_find_a_missing_child(self):
        missing = 'went-missing id=r; tick; report-decided covers=r outcome=within-plan reason=Known'
        self.expect('open still-missing', TEEN, NEED_PLAN, missing, CLOSE)
        self.expect('still-missing', TEEN, NEED_PLAN, 'went-missing; child-found-or-returned; wait 2', missing,
                    'return-home-interview-held')

    def test_a_parent_cannot_end_private_fostering_by_denying_it(self):
        self.expect('private-fostering-visit', COUNCIL, 'private-fostering-notified',
                    'facts privately-fostered=no reporter=parent')

    def test_a_school_cannot_close_with_homelessness_unreferred(self):
        self.expect('open refer', 'facts record-keeper=teacher age=16 homeless-at-16-or-17; case-closed')

    def test_a_closure_that_cannot_take_effect_ends_nothing(self):
        for work in ('strategy-discussion', 'taken-into-police-protection'):
            before = play(COUNCIL, NEED_PLAN, 'early-help-began; contact-received', work, 'facts neglect id=r')
            after = before.then(f'{CLOSE} covers=r')
            self.assertEqual(after.view.ids, before.view.ids | {f'finish-closing@{after.last_id}'})

    def test_it_takes_effect_when_the_protection_ends(self):
        self.expect('closed', COUNCIL, PROTECTION_PLAN, CLOSE, 'wait 1; child-protection-plan-ended')
        self.expect('open decide-next-step', COUNCIL, PROTECTION_PLAN, CLOSE, 'wait 40; child-protection-plan-ended')

    def test_a_child_in_a_mental_health_unit_needs_a_plan(self):
        self.expect('open plan-discharge', TEEN, NEED_PLAN, 'facts in-mental-health-unit; case-closed')

    def test_a_closure_from_an_earlier_version_answers_no_more(self):
        refused = 'contact-received; no-further-action; stored-by-1.15; wait 300'
        self.expect('urgent decide-on-harm manager-review', f'{COUNCIL} domestic-abuse', refused)
        self.expect('urgent decide-on-harm', f'{COUNCIL} domestic-abuse; facts sexual-abuse', refused)
        self.expect('urgent', COUNCIL, NEED_PLAN, 'facts domestic-abuse; case-closed; stored-by-1.15')


class Stages(HistoryTest):
    def test_a_discussion_with_no_enquiry_needs_a_next_step(self):
        self.expect('decide-next-step', f'{COUNCIL} abuse; contact-received; strategy-discussion enquiry=no')

    def test_leaving_care_during_an_enquiry_needs_a_decision_on_a_conference(self):
        self.expect('initial-conference', COUNCIL, CARE, 'strategy-discussion; wait 2; ceased-to-be-looked-after')

    def test_a_further_referral_leaves_a_duty_overdue(self):
        tasks = play('became-looked-after; wait 100; referral-received').view.tasks
        self.assertIn('looked-after-first-visit', [task.id for task in tasks if task.is_overdue])

    def test_an_emergency_order_runs_out_in_care(self):
        self.expect('confirm-legal-basis', COUNCIL, 'emergency-protection-order-made; became-looked-after; wait 12')

    def test_the_police_have_their_own_time_limit(self):
        case = self.expect('police-protection', POLICE, 'taken-into-police-protection; referral-sent; case-closed')
        self.expect('find-child', *case.moves, 'wait 4')

    def test_a_first_day_task_does_not_lead_a_protection_plan(self):
        self.expect('plan-visit -urgent', f'{COUNCIL} sibling-harmed', ACCEPTED, 'strategy-discussion; child-seen',
                    TO_PLAN)


class Drift(HistoryTest):
    def test_a_child_on_any_plan_who_is_not_seen_reaches_a_manager(self):
        for plan in (NEED_PLAN, PROTECTION_PLAN, 'early-help-began; child-seen'):
            self.expect('open -urgent', COUNCIL, plan, 'wait 7')
            self.expect('urgent manager-review/delay', COUNCIL, plan, 'wait 210')

    def test_a_next_step_that_nobody_decides(self):
        case = self.expect('decide-next-step -urgent', COUNCIL, ASSESSMENT, 'assessment-completed; wait 28')
        self.assertEqual(str(case.result.next_change.date()), '2025-04-01')
        self.expect('urgent manager-review/delay', *case.moves, 'wait 1')

    def test_the_work_ends_it_and_a_review_starts_the_wait_again(self):
        late = (COUNCIL, NEED_PLAN, 'wait 100')
        self.expect('open -urgent', *late, 'child-seen')
        self.expect('open -urgent', *late, 'tick manager-review/delay; wait 30')
        self.expect('manager-review/delay', *late, 'tick manager-review/delay; wait 70')

    def test_missing_data_is_not_drift(self):
        self.expect('open -urgent', 'child-in-need-plan-began; typed-late; wait 400')
        self.expect('open -urgent', COUNCIL, 'wait 400; imported stage=child-in-need-plan at=2025-03-04')


class BadInput(HistoryTest):
    def expect_notice(self, cause, wanted, *moves):
        self.assertIn(cause, ' '.join(self.expect(wanted, *moves).result.summary.notices))

    def test_another_keeper(self):
        self.expect_notice('keeper', 'first-review-conference strategy-discussion', COUNCIL, PROTECTION_PLAN,
                           'facts record-keeper=teacher sexual-abuse')

    def test_social_care_takes_over_what_was_sent_to_it(self):
        for closure in ('', 'case-closed'):
            self.expect_notice('keeper', 'strategy-discussion', f'{SCHOOL} sexual-abuse; referral-sent', closure,
                               'facts record-keeper=social-worker')

    def test_an_approver_who_is_nobody(self):
        refusal = f'{COUNCIL} sexual-abuse id=r; referral-received; no-further-action covers=r reason=No approved-by='
        for approver in ('NULL', '(null)', '#N/A', '?', 'Awaiting_approval', 'to_be_confirmed', 'mother',
                         'none_recorded', '01/01/1900', '#REF!', 'student_social_worker', '05-Mar-25',
                         '2025-03-05T10:00', 'Wed_5th_of_March'):
            self.expect_notice('approver', 'strategy-discussion manager-review', refusal + approver)
        for approver in ('team_manager', 'Head_of_service', 'TM-204', '4417'):
            self.expect('closed', refusal + approver)

    def test_an_impossible_date_of_birth(self):
        for day in ('01/01/1900', '1899-12', '1985-06-01'):
            self.expect_notice('date of birth', 'first-review-conference', 'facts record-keeper=social-worker',
                               PROTECTION_PLAN, f'facts date-of-birth={day}')

    def test_the_age_of_an_unborn_babys_mother(self):
        self.expect_notice('age', 'strategy-discussion', 'facts record-keeper=social-worker unborn-child abuse age=24')
        self.expect_notice('mother', 'first-review-conference',
                           'facts record-keeper=social-worker unborn-child age=17; initial-conference-held; wait 370')

    def test_a_child_does_not_suddenly_become_an_adult(self):
        self.expect_notice('age', 'first-review-conference', 'facts age=8; initial-conference-held; facts age=19')

    def test_a_later_age_does_not_end_the_response_to_harm(self):
        self.expect_notice('adult', 'strategy-discussion', 'facts record-keeper=social-worker sexual-abuse',
                           'referral-received; facts date-of-birth=1988-02-03')
        self.expect_notice('adult', 'plan-visit', TEEN, PROTECTION_PLAN, 'wait 9; facts date-of-birth=2007-03-25')

    def test_an_adults_age_says_why_there_is_no_discussion(self):
        self.expect_notice('adult', 'open', 'facts record-keeper=social-worker sexual-abuse; facts age=24')

    def test_closure_during_private_fostering_leaves_a_plan(self):
        self.expect('finish-closing need-plan-review', COUNCIL, NEED_PLAN, 'private-fostering-notified; case-closed')

    def test_a_plan_drifts_even_if_no_keeper_is_named(self):
        for plan in 'early-help-began', 'child-in-need-plan-began':
            self.expect('manager-review/delay', f'facts age=9; {plan}; wait 215')

    def test_a_first_review_that_is_entered_twice(self):
        self.expect_notice('duplicate', 'open', COUNCIL, 'became-looked-after',
                           *['wait 9; looked-after-first-review-held'] * 2)

    def test_a_hospital_visit_that_leaves_an_emergency_open(self):
        self.expect_notice('hospital', 'danger', TEEN, 'facts overdose; wait 1; facts seen-at-hospital bullying')

    def test_a_corrected_keeper(self):
        self.expect_notice('keeper', 'open', COUNCIL, NEED_PLAN, 'wait 40; correct e1 record-keeper=nurse')

    def test_a_care_leavers_record_can_be_imported(self):
        self.expect('turned-eighteen', 'facts date-of-birth=2006-06-01; imported stage=looked-after at=2025-03-03')

    def test_a_date_of_birth_is_a_date_that_can_be_unknown(self):
        self.assertEqual(describe('facts')['properties']['date-of-birth']['format'], 'date')
        self.expect('record-birth', 'facts expected-birth=2025-04; facts date-of-birth=unknown; wait 90')


class Quieter(HistoryTest):
    def test_social_cares_decision_ends_the_chasing_of_that_report(self):
        sent = f'{SCHOOL} neglect id=r; referral-sent; wait 3'
        decision = 'report-decided covers=r outcome=within-plan reason=Known by='
        self.expect('open -chase-referral', sent, decision + 'social_worker')
        self.expect('chase-referral', sent, decision + 'teacher')
        self.expect('chase-referral', sent, 'facts sexual-abuse; referral-sent', decision + 'social_worker')

    def test_three_routine_notes_are_not_a_pattern(self):
        note = 'wait 1; note text=He_enjoyed_the_school_trip.'
        self.expect('open -review-pattern/repeated-concerns', SCHOOL, *[note] * 3)
        self.expect('review-pattern/repeated-concerns', SCHOOL, *[f'{note} new-concern'] * 3)


if __name__ == '__main__':
    unittest.main()
