# SPDX-License-Identifier: LGPL-2.1-or-later
"""Guarantees about a child's case, after any history. test_ten_rules.py has those that the manual states as rules."""
import re
import unittest

from generator import APPROVED, ASSESSMENT, LESSER, SIGNS, SUSPECTED, TO_PLAN
from properties import INSIDE, RESPONSES, PropertyTest, close, tasks_for

FACT_FINDING = {'assess-person', 'assess-each-child', 'check-household', 'check-siblings', 'identify-carer',
                'ask-about-absence', 'ask-about-education', 'consult-home-council', 'consult-responsible-council'}


class Guarantees(PropertyTest):
    def test_an_entry_about_one_report_never_ends_the_task_or_warning_of_another(self):
        decisions = ('report-decided outcome=no-harm', 'judgement duty=early-help', 'strategy-discussion enquiry=no')
        for case in self.cases():
            reports = [f'facts {self.pick(SIGNS)} id=one', f'facts forced-marriage {self.pick(SIGNS)} id=other']
            before = case.then(*self.pick([reports, reports[::-1]]))
            ticks = [f'step-done step={step}@one' for step in sorted(tasks_for(before, 'one') & RESPONSES)]
            for entry in [f'{one} covers=one by=social_worker warning-lifted {APPROVED}' for one in decisions] + ticks:
                after = before.then(entry)
                self.check(tasks_for(after, 'other') >= tasks_for(before, 'other') > set(), after)
                self.check(after.view.family == 'not-first', after)

    def test_harm_that_nobody_has_answered_is_for_today(self):
        for case in self.cases():
            case = case.then(f'facts {self.pick([*SUSPECTED, *LESSER, "access-refused"])} id=new')
            for _ in range(3):
                case = case.then(self.pick(['wait 100', 'case-closed', 'no-further-action', 'child-seen', 'paused',
                                            'early-help-ended', 'core-group-held', 'transferred-out']))
                self.check(case.view.is_urgent and tasks_for(case, 'new') & RESPONSES, case)

    def test_a_serious_sign_needs_a_discussion_or_a_manager_before_closure(self):
        for case in self.closed_cases():
            case = case.then(f'facts {self.pick([*SUSPECTED, "suicidal"])}; referral-received; referral-decided',
                             self.pick(['no-further-action', 'case-closed']), 'tick')
            self.check('manager-review' in case.view.steps, case)

    def test_an_open_case_in_social_care_has_a_task(self):
        for case in self.cases(INSIDE):
            for event in ('referral-received', 'strategy-discussion enquiry=no', 'child-in-need-plan-began'):
                after = case.then(event, self.pick(['assessment-completed', 'child-in-need-plan-ended', 'child-seen']))
                self.check(after.view.tasks, after)

    def test_a_plan_and_care_keep_their_next_meeting_and_visit(self):
        for case in self.closed_cases():
            for start, needs in (('initial-conference-held', ('review-conference', 'child-seen', 'core-group')),
                                 ('became-looked-after', ('looked-after.*review', 'visit', 'health-assessment'))):
                after = case.then(start)
                for _ in range(3):
                    acts = [task.act for task in after.view.tasks if re.search('|'.join(needs), task.act)]
                    self.check(all(re.search(need, ' '.join(acts)) for need in needs), after)
                    after = after.then('wait 1', self.pick([*acts, 'case-closed']))

    def test_a_year_of_doing_nothing_makes_something_urgent(self):
        for case in self.cases(INSIDE):
            for work in ('', 'strategy-discussion enquiry=no; child-seen; assessment-completed; tick'):
                later = case.then(work, 'wait 365')
                self.check(later.view.is_urgent or not any(
                    step.checklist_id in later.view.ids for step in later.result.summary.steps), later)

    def test_fact_finding_does_not_outlive_an_enquiry_and_a_conference(self):
        for case in self.closed_cases():
            case = case.then(f'facts {self.pick(["person-posing-a-risk", "sibling-harmed"])}')
            self.check(case.view.steps & FACT_FINDING, case)
            case = case.then('referral-received; strategy-discussion', TO_PLAN)
            self.check(not case.view.steps & FACT_FINDING, case)

    def test_an_emergency_power_that_runs_out_starts_a_task(self):
        for case in self.closed_cases():
            case = case.then(ASSESSMENT, self.pick(['taken-into-police-protection', 'emergency-protection-order-made']),
                             self.pick(['', 'became-looked-after']))
            later = case.then('wait 12')
            self.check(any(task.urgency == 'now' and task.id not in case.view.ids for task in later.view.tasks), later)

    def test_time_ends_no_work_and_makes_none_less_urgent(self):
        for case in self.cases():
            later = case.then(self.pick(['wait 10', 'wait 100']))
            ranks = {task.id: task.rank for task in later.view.tasks}
            self.check(all(ranks.get(task.id, 0) >= task.rank for task in case.view.tasks
                           if not task.act.endswith('-ended')), later)

    def test_doing_the_tasks_and_taking_the_offered_endings_closes_the_case(self):
        for case in map(close, self.cases()):
            self.check(case.view.status == 'closed', case)

    def test_whatever_ended_undone_can_be_reopened_and_then_outlasts_closure(self):
        n_reopened = 0
        for case in self.cases():
            case = case.then('conference-not-required; case-closed')
            ids = {item.id for item in case.result.ended_undone
                   if not item.id.startswith('decide-next-step')}  # Closure is that decision.
            after = case.then('reopen; case-closed; wait 40')
            self.check(ids <= after.view.ids and not (ids and after.view.status == 'closed'), after)
            n_reopened += len(ids)
        self.assertGreater(n_reopened, 5)


if __name__ == '__main__':
    unittest.main()
