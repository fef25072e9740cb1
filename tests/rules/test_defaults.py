# SPDX-License-Identifier: LGPL-2.1-or-later
"""Rules in src/packs/defaults that need a longer history than the snapshots' questions, with the answer to expect."""
import json
import unittest

import ask_checklists
from ask_cases import COUNCIL, SCHOOL, Case, describe

PLAN = f'{COUNCIL} age=14; child-protection-plan-began; core-group-held; child-seen'
APPROVED = 'approved-by=team_manager reason=Agreed'


def play(*moves):
    return Case().then(*moves)


def urgency_of(case, step):
    return [task.urgency for task in case.view.tasks if task.step == step]


class Cases(unittest.TestCase):
    def test_harm_after_a_move_has_a_safety_notice(self):
        for move, expected in ('transferred-out', True), ('', False):
            notices = play(PLAN, move, 'facts neglect').result.summary.safety_notices
            self.assertEqual(any('has moved' in notice for notice in notices), expected)

    def test_a_conference_about_one_report_leaves_the_discussion_of_another(self):
        case = play(COUNCIL, 'facts sexual-abuse; facts neglect id=lesser')
        self.assertIn('strategy-discussion', case.then('initial-conference-held covers=lesser').view.steps)
        self.assertNotIn('strategy-discussion', case.then('initial-conference-held').view.steps)

    def test_a_care_order_finds_no_bed_for_a_child_who_is_already_in_care(self):
        for earlier, expected in ('became-looked-after; wait 7', True), ('', False):
            case = play(f'{COUNCIL} age=16', earlier, 'facts homeless-at-16-or-17')
            self.assertIn('safe-bed', case.view.steps)
            self.assertEqual('safe-bed' in case.then('care-order-made').view.steps, expected)

    def test_only_social_care_can_clear_the_family_before_a_case_reopens(self):
        for by, expected in ('social_worker', False), ('parent', True):
            case = play(f'{COUNCIL} sexual-abuse; strategy-discussion enquiry=no; child-seen',
                        f'report-decided covers=e1 outcome=no-harm by={by} {APPROVED}',
                        f'case-closed {APPROVED}; wait 1; referral-received')
            self.assertEqual(case.view.family == 'not-first', expected)

    def test_a_challenge_that_ends_with_no_answer_is_listed(self):
        case = play(f'{SCHOOL} neglect; referral-sent; no-further-action; decision-challenged',
                    'facts domestic-abuse id=other')
        self.assertIn('challenge-result', case.then('no-further-action covers=other').ended)

    def test_a_babys_safety_plan_does_not_wait_for_a_note_to_be_confirmed(self):
        case = play(f'{SCHOOL} unborn-child; child-in-need-plan-began',
                    'note text=She_is_pregnant_and_her_partner_punched_her_in_the_stomach_last_night. new-concern')
        self.assertIn('plan-for-baby', case.view.steps)

    def test_social_cares_own_decision_does_not_quieten_an_old_task(self):
        case = play(f'{COUNCIL} sexual-abuse; strategy-discussion; wait 35')
        self.assertEqual(urgency_of(case.then('assessment-started'), 'medical-assessment'), ['today'])
        self.assertEqual(urgency_of(case.then('child-seen'), 'medical-assessment'), ['next'])

    def test_a_missed_visit_on_a_plan_goes_to_a_manager_after_10_working_days(self):
        """The visit was due 10 working days after Monday 3 March, and 10 more end on 31 March."""
        for days, expected in (28, False), (29, True):
            self.assertEqual('manager-review/delay' in play(PLAN, f'wait {days}').view.steps, expected)

    def test_a_dated_extension_ends_the_doubt_about_an_order(self):
        case = play(COUNCIL, 'emergency-protection-order-made; wait 5; emergency-protection-order-extended; wait 12')
        for move, expected in ('', True), ('emergency-protection-order-extended until=2025-03-21; wait 5', False):
            notices = case.then(move).result.summary.notices
            self.assertEqual(any('may still be in force' in notice for notice in notices), expected)

    def test_danger_in_strengths_that_have_no_stored_reading_is_checked(self):
        record = play(SCHOOL, 'referral-details strengths=The_child_is_not_breathing.').record
        stored = json.loads(record.to_json())
        del stored['events'][-1]['text-read']
        self.assertEqual(record.area.load(stored).evaluate().summary.urgency, 'now')

    def test_private_fostering_has_ended_once_a_disabled_child_is_18(self):
        case = play(f'{COUNCIL} date-of-birth=2007-03-20 disabled; private-fostering-notified')
        for days, expected in (10, ['private-fostering']), (30, []):
            stages = json.loads(case.then(f'wait {days}').result.to_brief_json())['stages']
            self.assertEqual([stage['id'] for stage in stages], expected)

    def test_a_move_that_completes_a_closure_keeps_the_warning_about_the_family(self):
        case = play(f'{COUNCIL} sexual-abuse; private-fostering-notified; strategy-discussion enquiry=no; child-seen',
                    f'case-closed {APPROVED}')
        for move, expected in ('transferred-out', True), ('private-fostering-ended', False):
            self.assertEqual(case.then(move).view.family == 'not-first', expected)

    def test_a_closure_that_had_to_wait_ends_no_task_that_needs_an_approved_one(self):
        for step, fact in ('plan-discharge', 'in-mental-health-unit'), ('open-incident', 'child-seriously-harmed'):
            case = play(f'{COUNCIL} {fact}; private-fostering-notified; case-closed; private-fostering-ended')
            self.assertIn(step, case.view.steps)
            self.assertNotIn(step, case.then(f'case-closed {APPROVED}').view.steps)

    def test_legal_advice_is_not_as_urgent_as_a_missed_review(self):
        case = play('initial-conference-held; wait 2; child-protection-plan-ended; initial-conference-held',
                    'core-group-held; wait 100; child-seen')
        steps = json.loads(case.result.to_brief_json())['summary']['steps']
        self.assertEqual([step['urgency'] for step in steps if '/legal@' in step['checklist_id']], ['next'])

    def test_other_help_is_for_today_only_after_a_mental_health_service_refuses(self):
        for service, expected in ('mental-health', 'today'), ('housing', 'next'):
            case = play(COUNCIL, f'onward-referral-sent service={service}',
                        f'onward-referral-decided service={service} taken-on=no')
            self.assertEqual(urgency_of(case, 'find-other-help'), [expected])

    def test_a_placement_check_is_for_today_after_its_suggested_date(self):
        """Temporary approval lasts 16 weeks, and a placement with a parent is confirmed within 10 working days."""
        for step, placement, days in (('temporary-approval', 'temporary-carer', 111),
                                      ('confirm-placement', 'parent-before-assessment; tick assess-parent', 14)):
            case = play(f'facts reporter=social-worker; became-looked-after placement-type={placement}')
            self.assertEqual([urgency_of(case.then(f'wait {days + more}'), step) for more in (-1, 1)],
                             [['next'], ['today']])

    def test_a_repeated_event_starts_no_second_task(self):
        for step, moves in (('young-carers-assessment', 'young-carer-known'),
                            ('enquiries-in-protection', 'taken-into-police-protection; police-protection-ended'),
                            ('early-help-visit', 'contact-received; early-help-began')):
            self.assertEqual(len(urgency_of(play(COUNCIL, moves, 'wait 1', moves), step)), 1, step)

    def test_a_marked_change_in_mental_health_is_followed_up_today(self):
        case = play(SCHOOL, 'observed indicators=mental-health/marked-change')
        self.assertEqual(urgency_of(case, 'act-on-indicator/mental-health-marked-change'), ['today'])

    def test_the_form_for_a_strategy_discussion_asks_for_the_time(self):
        for event, expected in ('strategy-discussion', True), ('core-group-held', False):
            self.assertEqual('time' in describe(event)['properties'], expected)


class Incidents(unittest.TestCase):
    def test_a_learning_review_has_moved_past_the_first_strategy_discussion(self):
        decided = f'{ask_checklists.NOTIFIED}; learning-review-decided'
        for history, expected in ((decided, ['due']),
                                  (f'{decided}; learning-review-commissioned', ['not-recorded', 'due'])):
            checklist = ask_checklists.evaluate(history).checklist
            self.assertEqual([item.state for item in checklist if item.subject == 'strategy-discussion'], expected)

    def test_a_child_who_has_been_to_hospital_needs_no_ambulance(self):
        for seen, expected in ('', True), ('seen-at-hospital', False):
            result = ask_checklists.evaluate(f'authority-aware; facts child=A child-seriously-harmed overdose {seen}')
            self.assertEqual('ambulance' in str(result.summary), expected)


if __name__ == '__main__':
    unittest.main()
