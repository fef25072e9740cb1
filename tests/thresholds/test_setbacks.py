# SPDX-License-Identifier: LGPL-2.1-or-later
"""A concern follows up what goes badly, and has the duties of the Care Planning Regulations."""
import re
import unittest

import safeguard
from test_case_duties import Case, assessed, on_plan


def choose(case, task, act):
    """Records one of the outcomes that are offered for a task."""
    step, = (step for step in case.result.next_steps if step.act == act and case.tasks[task].id in step.checklist_ids)
    return case.add(step.act)


def challenged():
    case = choose(Case('gp', abuse=True), 'refer', 'referral-sent')
    choose(case.on('2025-03-04'), 'chase-referral', 'referral-chased')
    choose(case.on('2025-03-05'), 'chase-referral', 'no-further-action')
    return choose(case, 'challenge-decision', 'decision-challenged').on('2025-03-06')


class Challenges(unittest.TestCase):
    def test_the_referral_is_then_accepted(self):
        case = choose(challenged(), 'challenge-result', 'referral-decided')
        self.assertEqual((case.tasks, case.result.status, case.result.summary.tell_family), ({}, 'open', 'not-first'))
        self.assertEqual(case.add('case-closed').result.status, 'closed')

    def test_a_second_refusal_can_be_challenged(self):
        case = choose(challenged(), 'challenge-result', 'no-further-action')
        self.assertEqual({name: task.urgency for name, task in case.tasks.items()}, {'challenge-decision': 'today'})

    def test_closure_does_not_end_it(self):
        case = challenged().add('case-closed').on('2025-03-10')
        self.assertEqual((case.tasks['challenge-result'].urgency, case.result.summary.tell_family),
                         ('today', 'not-first'))


class Setbacks(unittest.TestCase):
    def test_three_failed_visits_reach_a_manager(self):
        case = on_plan()
        for day in ('2025-04-01', '2025-04-01', '2025-04-02', '2025-04-03'):
            self.assertNotIn('manager-review/visits', case.tasks)
            choose(case.on(day), 'plan-visit', 'visit-attempted')
        self.assertEqual(case.tasks['manager-review/visits'].urgency, 'today')
        self.assertNotIn('manager-review/visits', case.add('child-seen', 'visit-attempted').tasks)

    def test_a_worse_review_needs_a_decision(self):
        for start, review in (('early-help-began', 'early-help-reviewed'),
                              ('child-in-need-plan-began', 'child-in-need-review-held')):
            case = Case().add(start).add(review, change='the-same')
            self.assertNotIn('act-on-worse-review', case.tasks)
            case.add(review, review, change='worse').add(review, change='better').add('case-closed')
            task = case.tasks['act-on-worse-review']
            self.assertEqual(task.urgency, 'today')
            self.assertNotIn('act-on-worse-review', case.add('step-done', step=task.id).tasks)

    def test_a_new_report_can_lead_to_a_discussion(self):
        case = on_plan().on('2025-04-01').add('facts', neglect=True)
        self.assertNotIn('decide-on-harm', choose(case, 'decide-on-harm', 'strategy-discussion').tasks)

    def test_a_contact_is_one_decision(self):
        self.assertEqual(list(Case().add('contact-received').tasks), ['contact-decision'])
        self.assertNotIn('decide-response', Case(disabled=True).add('contact-received').tasks)

    def test_a_later_contact_does_not_answer_an_earlier_need(self):
        self.assertIn('decide-response', Case(disabled=True).on('2025-03-10').add('contact-received').tasks)

    def test_a_declined_offer_is_followed_up(self):
        for case, task, act, follow_up, accepted in (
                (Case('teacher', bullying=True), 'begin-early-help', 'early-help-declined',
                 'follow-up-declined-help', 'early-help-began'),
                (Case().add('went-missing', 'child-found-or-returned'), 'return-home-interview',
                 'return-home-interview-declined', 'follow-up-declined-interview', 'return-home-interview-held')):
            choose(case, task, act).add(act).on('2025-03-10')
            self.assertNotIn(task, case.items('due', 'overdue', 'done', 'advice'))
            self.assertEqual(case.tasks[follow_up].urgency, 'today')
            self.assertNotIn(follow_up, case.add(accepted).tasks)

    def test_advice_never_leads_above_an_overdue_legal_duty(self):
        for fact in ('mental_health_problems_in_the_family', 'bereaved', 'child_misuses_substances', 'kinship_care',
                     'disabled', 'child_protection_plan'):
            for keeper, start in (('social-worker', 'became-looked-after'), (None, 'private-fostering-notified')):
                case = Case(keeper).add(start).on('2025-04-14').add('facts', **{fact: True})
                with self.subTest(fact, start=start):
                    self.assertIn('law', [item.basis for item in case.items('overdue').values()])
                    self.assertTrue(case.advice)
                    self.assertIn(case.tasks[case.shown[0]].urgency, ('today', 'now'))

    def test_where_the_child_lives(self):
        for lives, tasks in (('hospital', {'plan-leaving-hospital'}), ('abroad', {'child-abroad'}),
                             ('bed-and-breakfast', {'unsuitable-accommodation'}), ('with-parent', set())):
            case = assessed(date_of_birth='2008-01')
            before = case.tasks.keys()
            self.assertEqual(case.add('home-changed', lives=lives).tasks.keys() - before, tasks)
            self.assertLessEqual(tasks, case.add('case-closed').tasks.keys())

    def test_pre_proceedings_are_not_suggested_in_court_or_at_17(self):
        for born, status, is_suggested in (('2017-06', 'no-order', True), ('2017-06', 'proceedings', False),
                                           ('2009-01', 'no-order', False)):
            case = assessed(date_of_birth=born).add('strategy-discussion', 'initial-conference-held')
            case.on('2026-04-01').add('legal-status-changed', legal_status=status)
            self.assertEqual('first-review-conference/legal' in case.advice, is_suggested)

    def test_each_service_answers_for_itself(self):
        case = assessed().add('onward-referral-sent', service='mental-health')
        case.on('2025-03-05').add('onward-referral-sent', service='housing')
        case.add('onward-referral-decided', service='housing', taken_on=True).on('2025-03-18')
        self.assertEqual((case.due('chase-service'), case.tasks['chase-service'].urgency), ('2025-03-17', 'today'))
        case.add('onward-referral-decided', service='mental-health', taken_on=False)
        self.assertEqual(case.tasks.keys() & {'chase-service', 'find-other-help'}, {'find-other-help'})

    def test_serious_harm_opens_an_incident(self):
        case = assessed(child_seriously_harmed=True)
        self.assertEqual(case.due('open-incident'), '2025-03-10')
        self.assertEqual([name for name in case.add('authority-aware').tasks if name.startswith(('notify', 'open'))],
                         ['notify-panel'])
        accident = assessed(child_seriously_harmed=True, abuse_or_neglect_known_or_suspected=False)
        self.assertNotIn('open-incident', accident.tasks)

    def test_a_confirmed_allegation_is_reported_once(self):
        case = Case('teacher').add('note', text='A pupil told me that our PE teacher sends her private messages.')
        case.on('2025-03-04').add('note-reviewed', note=case.last, allegation_against_staff='confirmed')
        self.assertEqual([str(item.due) for item in case.result.checklist if item.act == 'designated-officer-informed'],
                         ['2025-03-04'])

    def test_a_step_for_today_is_urgent(self):
        case = Case().add('early-help-began').add('observed', indicators=['self-harm/thinks-of-self-harm'])
        self.assertEqual(case.tasks['act-on-indicator/self-harm-thinks-of-self-harm'].urgency, 'today')

    def test_the_police_tell_the_parents(self):
        case = Case('police').add('taken-into-police-protection')
        self.assertEqual(case.tasks['tell-parents-of-protection'].basis, 'law')

    def test_an_enquiry_names_the_team_from_april_2027(self):
        for day, is_named in (('2027-03-31', False), ('2027-04-01', True)):
            case = Case(area=safeguard.Area.open('rutland', now='2027-04-02')).on(day).add('strategy-discussion')
            self.assertEqual('child protection team' in str(case.result.summary), is_named)


def placed(placement='other'):
    return Case().add('became-looked-after', placement_type=placement)


class Care(unittest.TestCase):
    def test_plans_that_were_entered_months_later_are_never_overdue(self):
        case = placed().on('2025-03-25')
        dates = {'placement-plan': '2025-03-10', 'reviewing-officer': '2025-03-10', 'care-plan': '2025-03-17'}
        self.assertEqual({name: case.due(name) for name in dates}, dates)
        self.assertEqual({case.tasks[name].state for name in dates}, {'due'})
        self.assertFalse(dates.keys() & case.add('looked-after-review-held').tasks.keys())

    def test_temporary_approval_is_extended_once(self):
        case = placed('temporary-carer').on('2025-03-06')
        case.add('looked-after-child-visited', placement_type='temporary-carer')
        self.assertEqual(case.due('temporary-approval'), '2025-06-22')
        for day in ('2025-06-10', '2025-08-01'):
            self.assertEqual(case.on(day).add('temporary-approval-extended').due('temporary-approval'), '2025-08-17')
        case.add('placement-made', placement_type='temporary-carer')
        self.assertEqual(case.due('temporary-approval'), '2025-11-20')

    def test_a_parent_is_assessed_and_then_approved(self):
        case = placed('parent-before-assessment')
        self.assertEqual(case.due('assess-parent'), '2025-03-17')
        self.assertNotIn('looked-after-first-review/voluntary', case.advice)
        case.on('2025-03-12').add('step-done', step=case.tasks['assess-parent'].id)
        self.assertEqual(case.due('confirm-placement'), '2025-03-26')

    def test_a_final_order_at_home_needs_a_visit(self):
        case = placed('parent-interim-order').on('2025-10-15')
        self.assertNotIn('visit-after-care-order', case.add('care-order-made', final=False).tasks)
        case.add('legal-status-changed', legal_status='final-care-order')
        self.assertEqual(case.due('visit-after-care-order'), '2025-10-22')

    def test_persistent_absence_brings_the_review_forward(self):
        case = placed()
        for day in ('2025-04-01', '2025-04-08', '2025-04-15'):
            self.assertNotIn('early-care-review', case.tasks)
            case.on(day).add('went-missing', 'child-found-or-returned')
        self.assertIn('early-care-review', case.tasks)

    def test_a_death_is_notified_once(self):
        case = placed().on('2025-04-01').add('child-death-known').on('2025-04-02').add('authority-aware')
        self.assertEqual([str(item.due) for item in case.result.checklist if str(item.act).startswith('secretary')],
                         ['2025-04-08'])
        self.assertIn('need to be told', case.result.summary.family)
        self.assertNotIn('notify-looked-after-death', assessed().add('child-death-known').tasks)


def placed_live(placement='other', **facts):
    """The placement is entered within days, so its duties were on the checklist."""
    area = safeguard.Area.open('rutland', now='2025-05-30T12:00')
    return Case(area=area, **facts).add('became-looked-after', placement_type=placement)


class CareDeadlines(unittest.TestCase):
    def test_each_is_overdue_from_the_next_day(self):
        for placement, task, due, late in (('other', 'placement-plan', '2025-03-10', '2025-03-11'),
                                           ('other', 'care-plan', '2025-03-17', '2025-03-18'),
                                           ('parent-before-assessment', 'assess-parent', '2025-03-17', '2025-03-18'),
                                           ('temporary-carer', 'temporary-approval', '2025-06-22', '2025-06-23')):
            case = placed_live(placement)
            self.assertEqual([case.on(day).tasks[task].state for day in (due, late)], ['due', 'overdue'], task)
            self.assertIn(case.tasks[task].id, [clock.checklist_id for clock in case.result.due if clock.overdue])
            self.assertEqual((case.tasks[task].basis, case.tasks['reviewing-officer'].state), ('law', 'due'))

    def test_a_placement_binds_whichever_program_stored_it(self):
        case = placed_live()
        case.record = case.record.area.load(re.sub(r'"type":"became-looked-after"', r'\g<0>,"duties-shown":true',
                                                   case.record.to_json()))
        self.assertIn('duties-shown', case.record.to_json())
        case.on('2025-03-25').add('looked-after-child-visited')
        self.assertEqual([case.tasks[name].state for name in ('placement-plan', 'care-plan')], ['overdue', 'overdue'])

    def test_another_placement_replaces_a_placement_plan_only_if_it_is_in_time(self):
        for day, expected in (('2025-03-10', [('2025-03-17', 'due')]),
                              ('2025-03-11', [('2025-03-10', 'overdue'), ('2025-03-18', 'due')])):
            case = placed_live().on(day).add('placement-made')
            self.assertEqual([(str(item.due), item.state) for item in case.result.checklist
                              if item.id.startswith('placement-plan') and item.state != 'not-needed'], expected)

    def test_leaving_care_is_assessed_three_months_after_turning_16(self):
        case = placed_live(date_of_birth='2009-09-10')
        self.assertNotIn('leaving-care-assessment', case.on('2025-09-09').tasks)
        task = case.on('2025-12-11').tasks['leaving-care-assessment']
        self.assertEqual((str(task.due), task.state), ('2025-12-10', 'overdue'))
        case.record = Case().record.area.load(case.record.to_json())
        case.add('step-done', step=task.id)
        self.assertEqual(case.tasks.keys() & {'leaving-care-assessment', 'pathway-plan'}, {'pathway-plan'})

    def test_the_date_is_suggested_if_eligibility_is_not_certain(self):
        for born in ('2008-12-01', '2009-04-01'):
            self.assertTrue(placed_live(date_of_birth=born).on('2026-01-05').tasks['leaving-care-assessment'].suggested)

    def test_ending_care_needs_approval(self):
        for born, events, fields, is_asked in (('2017-06', [], {}, False), ('2008-06', [], {}, True),
                                               ('2017-06', ['looked-after-review-held'], {}, True),
                                               ('2008-06', [], {'approved_by': 'director'}, False)):
            case = placed_live(date_of_birth=born).on('2025-03-31' if events else '2025-03-05').add(*events)
            self.assertEqual('approve-leaving' in case.add('ceased-to-be-looked-after', **fields).tasks, is_asked)

    def test_a_missed_review_does_not_hide_the_need_for_approval(self):
        case = placed_live().on('2025-05-01').add('ceased-to-be-looked-after')
        self.assertIn('decide-next-step/leaving-approved', case.advice)

    def test_the_end_of_police_protection_needs_a_legal_basis(self):
        case = placed_live().add('taken-into-police-protection').on('2025-03-04').add('police-protection-ended')
        self.assertEqual(case.tasks['confirm-legal-basis'].urgency, 'today')


if __name__ == '__main__':
    unittest.main()
