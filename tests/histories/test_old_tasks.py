# SPDX-License-Identifier: LGPL-2.1-or-later
"""Which forgotten tasks give way, and what reaches a manager instead. The histories are invented and model-labelled."""
import unittest
from datetime import date

from case import play
from generator import APPROVED, CARE, COUNCIL, NEED_PLAN, PROTECTION_PLAN, SCHOOL, SERIOUS_NOTES
from test_endings import HistoryTest

TEEN = 'facts record-keeper=social-worker date-of-birth=2008-12-01'
ON_PLAN = f'{COUNCIL} neglect; {NEED_PLAN}'
INJURY = 'facts non-accidental-injury id=r'
DISCUSSED = 'strategy-discussion; child-seen; section-47-enquiry-completed; conference-not-required'
MONTH_ON = 'wait 28; child-seen'


def urgent_steps(*moves):
    return {task.step for task in play(*moves).view.tasks if task.rank >= 2}


class GivingWay(HistoryTest):
    def test_a_task_gives_way_at_a_visit_or_review_four_weeks_after_the_answer(self):
        for progress in 'child-seen', 'child-in-need-review-held':
            self.expect('urgent medical-assessment', ON_PLAN, INJURY, DISCUSSED, 'wait 27', progress)
            self.expect('-urgent medical-assessment', ON_PLAN, INJURY, DISCUSSED, 'wait 28', progress)

    def test_the_summary_names_it_until_it_is_ticked(self):
        case = play(ON_PLAN, INJURY, DISCUSSED, MONTH_ON)
        self.assertIn('Still not recorded as done: considering a medical assessment.', case.result.summary.notices)
        self.assertEqual(case.result.summary.steps[0].checklist_id.partition('@')[0], 'need-plan-visit')
        self.assertEqual([text for text in case.then('tick').result.summary.notices if 'Still' in text], [])

    def test_time_alone_changes_nothing(self):
        self.assertIn('medical-assessment', urgent_steps(ON_PLAN, INJURY, DISCUSSED, 'child-seen; wait 200'))

    def test_the_four_weeks_start_at_the_answer(self):
        self.assertIn('medical-assessment', urgent_steps(ON_PLAN, INJURY, MONTH_ON))
        self.assertIn('medical-assessment', urgent_steps(ON_PLAN, INJURY, MONTH_ON, DISCUSSED, 'child-seen'))

    def test_a_visit_that_was_entered_before_the_report_does_not_count(self):
        late = 'facts self-harm at=2025-03-25; strategy-discussion enquiry=no at=2025-03-25'
        self.assertIn('listen-and-treat', urgent_steps(ON_PLAN, 'wait 60; child-seen', late))

    def test_retracting_the_visit_makes_it_urgent_again(self):
        self.assertIn('medical-assessment', urgent_steps(ON_PLAN, INJURY, DISCUSSED, f'{MONTH_ON} id=v; retract v'))

    def test_a_new_report_makes_it_urgent_again(self):
        old = (TEEN, NEED_PLAN, 'facts self-harm', DISCUSSED, MONTH_ON)
        self.assertEqual(urgent_steps(*old), set())
        self.assertIn('listen-and-treat', urgent_steps(*old, 'facts self-harm', DISCUSSED, 'child-seen'))

    def test_some_work_never_gives_way(self):
        for step, report in (('call-999', 'facts immediate-danger'), ('get-medical-help', 'facts suicidal'),
                             ('report-missing', 'went-missing'), ('safe-bed', 'facts homeless-at-16-or-17'),
                             ('refer-eating-disorder', 'facts eating-disorder'),
                             ('lado-informed', 'facts allegation-against-staff')):
            with self.subTest(step):
                self.assertIn(step, urgent_steps(TEEN, NEED_PLAN, report, DISCUSSED,
                                                 'wait 28; child-in-need-review-held'))

    def test_a_refusal_of_access_gives_way_only_once_the_child_is_seen(self):
        refused = (ON_PLAN, 'facts access-refused; strategy-discussion enquiry=no; wait 28; child-in-need-review-held')
        self.assertLessEqual({'report-refusal', 'apply-for-order'}, urgent_steps(*refused))
        self.assertEqual(urgent_steps(*refused, 'child-seen'), set())

    def test_children_are_kept_from_an_accused_person_until_the_designated_officer_knows(self):
        self.assertIn('separate-from-accused',
                      urgent_steps(ON_PLAN, 'facts allegation-against-staff', DISCUSSED, MONTH_ON))

    def test_work_that_never_gives_way_does_not_hold_back_the_rest(self):
        self.assertEqual(urgent_steps(TEEN, NEED_PLAN, 'facts self-harm eating-disorder', DISCUSSED, MONTH_ON),
                         {'refer-eating-disorder'})

    def test_a_reopened_task_stays_urgent(self):
        self.assertIn('medical-assessment', urgent_steps(
            ON_PLAN, INJURY, f'{DISCUSSED}; case-closed; reopen; child-in-need-plan-began', MONTH_ON))

    def test_a_babys_safety_plan_is_urgent_from_four_weeks_before_the_birth(self):
        for due in '2025-07-01', '2025-07':
            case = play(f'facts record-keeper=social-worker unborn-child expected-birth={due} significant-harm',
                        'referral-received; strategy-discussion; child-seen; wait 14; section-47-enquiry-completed',
                        'initial-conference-held; wait 77; child-seen')
            self.assertEqual(case.now.date(), date(2025, 6, 2))
            self.assertNotIn('plan-for-baby', urgent_steps(*case.moves))
            self.assertEqual(str(case.result.next_change)[:10], '2025-06-03')
            self.assertIn('plan-for-baby', urgent_steps(*case.moves, 'wait 1'))
            self.assertIn('plan-for-baby', urgent_steps(*case.moves, 'facts date-of-birth=2025-06-02'))

    def test_a_babys_safety_plan_stays_urgent_if_the_date_is_not_known(self):
        self.assertIn('plan-for-baby', urgent_steps(
            'facts record-keeper=social-worker unborn-child significant-harm; referral-received', DISCUSSED, MONTH_ON))

    def test_closure_lists_a_task_that_gave_way(self):
        self.assertIn('medical-assessment', play(ON_PLAN, INJURY, DISCUSSED, MONTH_ON, 'case-closed').ended)

    def test_the_headline_never_says_that_nothing_is_due(self):
        case = self.expect('open -urgent listen-and-treat', f'{TEEN} self-harm id=r',
                           'report-decided covers=r outcome=already-known reason=Known', MONTH_ON)
        self.assertEqual(case.result.summary.short, 'Check the earlier tasks')


class Endings(HistoryTest):
    def test_another_home_ends_the_task_about_going_abroad(self):
        abroad = f'{ON_PLAN}; home-changed lives=abroad; wait 7'
        self.expect('urgent child-abroad', abroad, 'home-changed lives=abroad')
        self.assertEqual(self.expect('-urgent', abroad, 'home-changed lives=with-parent').ended, ['child-abroad'])

    def test_closing_a_plan_after_losing_contact_needs_a_manager(self):
        for setback in 'visit-attempted', 'facts help-refused':
            lost = f'{ON_PLAN}; wait 7; {setback}; tick; wait 7'
            self.expect('urgent manager-review', lost, 'child-in-need-plan-ended; case-closed')
            self.expect('closed', lost, 'case-closed; tick manager-review')
            self.expect('closed', lost, 'child-seen; case-closed')
            self.expect('closed', lost, f'case-closed {APPROVED}')
            self.expect('closed', lost, f'child-in-need-plan-ended {APPROVED}; case-closed')

    def test_a_meeting_lists_a_serious_note_that_it_did_not_name(self):
        noted = f'{ON_PLAN}; note text={SERIOUS_NOTES[1]} id=n'
        self.assertIn('check-note', play(noted, 'strategy-discussion').ended)
        self.assertNotIn('check-note', self.expect('-check-note', noted, 'strategy-discussion covers=n').ended)

    def test_an_unapproved_ending_lists_the_first_review_conference(self):
        plan = f'{COUNCIL} significant-harm; {PROTECTION_PLAN}; wait 7'
        self.assertEqual(play(plan, 'child-protection-plan-ended').ended, ['first-review-conference'])
        for ending in (f'child-protection-plan-ended {APPROVED}', 'review-conference-held; child-protection-plan-ended',
                       'child-protection-plan-ended; review-conference-held'):
            self.assertEqual(play(plan, ending).ended, [], ending)

    def test_an_approved_decision_answers_the_only_lesser_sign_at_referral(self):
        for decision in 'no-further-action', 'early-help-began':
            case = self.expect('-urgent -decide-on-harm', f'{COUNCIL} neglect; referral-received',
                               f'{decision} {APPROVED}')
            self.assertNotIn('decide-on-harm', case.ended)
            self.expect('urgent decide-on-harm', f'{COUNCIL} neglect; referral-received', decision)
            self.expect('urgent strategy-discussion', f'{COUNCIL} sexual-abuse; referral-received',
                        f'{decision} {APPROVED}')
            self.expect('urgent decide-on-harm@r', f'{COUNCIL} neglect; referral-received; facts domestic-abuse id=r',
                        f'{decision} {APPROVED}')

    def test_refusing_consent_declines_early_help(self):
        offered = f'{SCHOOL} additional-need signs-of-harm=no'
        refused = self.expect('urgent follow-up-declined-help', offered, 'referral-details consent=refused')
        self.assertEqual(refused.view, play(offered, 'early-help-declined').view)
        self.expect('begin-early-help -follow-up-declined-help', offered, 'referral-details consent=given')

    def test_refusing_consent_changes_no_referral(self):
        for moves in f'{SCHOOL} neglect', f'{SCHOOL} additional-need; early-help-began; facts neglect; referral-sent':
            self.assertEqual(play(moves, 'referral-details consent=refused').view, play(moves).view)

    def test_an_accepted_referral_ends_an_earlier_challenge(self):
        again = 'referral-sent; no-further-action; decision-challenged; wait 7; facts domestic-abuse; referral-sent'
        self.expect('challenge-result', f'{SCHOOL} neglect', again)
        self.expect('challenge-result', f'{SCHOOL} neglect', again, 'no-further-action')
        self.assertEqual(self.expect('closed', f'{SCHOOL} neglect', again, 'referral-decided; case-closed').ended, [])
        self.assertEqual(self.expect('-challenge-result', f'{SCHOOL} sexual-abuse', again, 'referral-decided').ended,
                         ['challenge-result'])

    def test_another_need_does_not_hide_the_check_on_a_private_foster_carer(self):
        for facts in 'privately-fostered', 'privately-fostered child-protection-plan':
            self.assertIn('identify-carer', urgent_steps(f'{COUNCIL} {facts}'))
            self.expect('open -identify-carer', f'{COUNCIL} {facts}', 'private-fostering-visited')


class Delays(HistoryTest):
    def test_a_duty_that_is_two_months_overdue_goes_to_a_manager(self):
        conference = 'referral-received; strategy-discussion; child-seen; assessment-completed; initial-conference-held'
        for step, moves in (('core-group', conference), ('first-review-conference', f'{conference}; core-group-held'),
                            ('review-conference', f'{conference}; core-group-held; review-conference-held'),
                            ('looked-after-first-visit', 'became-looked-after'), ('looked-after-visit', CARE)):
            case = play(f'{COUNCIL} significant-harm', moves, 'tick')
            [due] = [date.fromisoformat(task.due) for task in case.view.tasks if task.step == step]
            days = (due.replace(month=due.month + 2) - case.now.date()).days
            # The other work is kept up, so that only this step can be the delay.
            routine = ['child-seen', 'core-group-held'] if 'conference' in moves else []
            routine = [act for act in routine if act != f'{step}-held']
            case = case.then(*[f'wait 7; {"; ".join(routine)}'] * (days // 7), f'wait {days % 7}')
            self.expect(f'{step} -manager-review/delay', *case.moves)
            self.expect('urgent manager-review/delay', *case.moves, 'wait 1')

    def test_the_visit_or_a_managers_tick_ends_that_review(self):
        late = f'{COUNCIL}; {CARE}; wait 110'
        self.expect('manager-review/delay', late)
        self.expect('-manager-review/delay', late, 'looked-after-child-visited')
        self.expect('-manager-review/delay', late, 'tick manager-review/delay; wait 30')
        self.expect('manager-review/delay', late, 'tick manager-review/delay; wait 63')

    def test_another_agency_is_not_asked_to_review_that_delay(self):
        self.expect('open -manager-review/delay', f'{SCHOOL}; {CARE}; wait 110')


if __name__ == '__main__':
    unittest.main()
