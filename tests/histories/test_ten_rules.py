# SPDX-License-Identifier: LGPL-2.1-or-later
"""The ten rules of doc/cases.md, each after any history, and the rows of its table of answers."""
import re
import unittest
from datetime import timedelta
from pathlib import Path

from case import play
from generator import (APPROVED, ASSESSMENT, COUNCIL, LESSER, NEED_PLAN, SERIOUS_NOTES, SIGNS, SUSPECTED, TURNS,
                       list_indicators)
from properties import INSIDE, OUTSIDE, RESPONSES, PropertyTest, close, tasks_for

MANUAL = Path(__file__).parents[2] / 'doc/cases.md'
# Significant harm during an enquiry is its finding.
NEW_HARM = [sign for sign in SUSPECTED if sign != 'significant-harm']


class TenRules(PropertyTest):
    def test_1_decisions_open_and_close_stages_which_set_the_dated_work(self):
        stages = (('referral-received', 'referral-decision', 'referral-decided'),
                  ('child-in-need-plan-began', 'need-plan-review', 'child-in-need-plan-ended'),
                  ('strategy-discussion', 'initial-conference', 'conference-not-required'),
                  ('initial-conference-held', 'first-review-conference', 'child-protection-plan-ended'),
                  ('became-looked-after', 'looked-after-first-review', 'wait 7000'))
        for case in self.closed_cases():
            start, step, end = self.pick(stages)
            case = case.then(start, f'facts {self.pick(SIGNS)}')
            self.check(any(task.step == step and task.due for task in case.view.tasks), case)
            self.check(step not in case.then(end).view.steps, case)

    def test_2_another_agency_must_pass_on_each_report_of_harm(self):
        for case in self.cases(OUTSIDE):
            case = case.then('referral-sent', f'facts {self.pick(SUSPECTED + LESSER)} id=new', self.pick([
                'referral-decided by=MASH', 'referral-received', 'no-further-action', 'strategy-discussion',
                'judgement duty=section-17 by=social_worker reason=Rent']), f'case-closed covers=new {APPROVED}')
            self.check(case.view.is_urgent and tasks_for(case, 'new') & RESPONSES, case)
            self.check(not tasks_for(case.then('referral-sent'), 'new') & RESPONSES, case)

    def test_3_a_new_concern_only_adds_work_and_an_emergency_leads(self):
        for case in self.cases():
            case = case.then(f'facts {self.pick(SIGNS)} reporter=teacher id=first')
            for concern in (f'facts {self.pick(SIGNS)}', f'note text={self.pick(SERIOUS_NOTES)}'):
                after = case.then(concern)
                self.check(case.view.ids <= after.view.ids and after.view.warning >= case.view.warning, after)
            after = case.then(f'observed indicators={self.pick(list_indicators())} significant-harm=no '
                              'likely-significant-harm=no immediate-danger=no reporter=nurse')
            self.check(tasks_for(case, 'first') <= tasks_for(after, 'first'), after)
            after = case.then('facts immediate-danger', self.pick(TURNS), 'wait 10')
            self.check(after.view.danger and after.result.summary.steps[0].checklist_id.startswith('call-999'), after)

    def test_4_only_a_later_decision_about_a_report_answers_it(self):
        for case in self.cases(INSIDE):
            yesterday = case.now.date() - timedelta(days=1)
            report = f'facts {self.pick(SUSPECTED + LESSER)} id=new'
            for moves in (f'strategy-discussion; {report} at={yesterday}',
                          f'{report}; strategy-discussion at={yesterday}',
                          f'{ASSESSMENT}; {report}; judgement duty=section-17 by=social_worker reason=Rent',
                          f'{ASSESSMENT}; {report}; assessment-completed {APPROVED}; initial-conference-held'):
                after = case.then(moves)
                self.check(tasks_for(after, 'new') & RESPONSES, after)
                after = after.then(f'report-decided covers=new outcome=no-harm {APPROVED}')
                self.check(not tasks_for(after, 'new') & RESPONSES, after)

    def test_5_an_answered_report_stays_in_the_chronology_and_starts_nothing(self):
        for case in self.cases(INSIDE):
            case = case.then(f'facts {self.pick(SUSPECTED + LESSER)} id=new; strategy-discussion; tick')
            after = case.then('wait 10; facts additional-need; referral-received')
            self.check(not after.view.steps & RESPONSES and tasks_for(after, 'new') <= tasks_for(case, 'new'), after)
            self.assertIn('new', [row['id'] for row in after.result.find_table('chronology').rows])

    def test_6_new_suspected_harm_needs_a_discussion_and_anything_less_a_decision(self):
        for case in self.cases(INSIDE):
            after = case.then(f'facts {self.pick(NEW_HARM)} id=new')
            self.check('strategy-discussion' in tasks_for(after, 'new'), after)
            sign = self.pick(['neglect', 'neglect significant-harm'])
            after = case.then(f'facts {sign}; strategy-discussion; wait 1; facts {sign} id=new')
            self.check('decide-on-harm' in tasks_for(after, 'new') and after.view.is_urgent, after)

    def test_7_a_note_starts_no_discussion_until_it_is_confirmed(self):
        for case in self.cases(INSIDE):
            case = case.then(f'note text={SERIOUS_NOTES[1]} id=new')
            self.check(tasks_for(case, 'new') & RESPONSES == {'check-note'}, case)
            case = case.then('note-reviewed note=new sexual-abuse=confirmed id=review')
            self.check('strategy-discussion' in tasks_for(case, 'review'), case)

    def test_8_a_warning_lasts_until_it_is_lifted_or_the_case_closes(self):
        for case in self.cases():
            case = case.then(self.pick(['facts forced-marriage', f'note text={SERIOUS_NOTES[1]}']))
            for _ in range(5):
                if case.view.status == 'closed':
                    break
                self.check(case.view.family == 'not-first', case)
                case = case.then(self.pick([*TURNS, 'strategy-discussion enquiry=no', 'no-further-action', 'wait 40']))

    def test_9_a_doubtful_decision_needs_a_manager(self):
        decisions = ('facts neglect; contact-received; no-further-action',
                     'referral-received; assessment-completed; case-closed',
                     'facts sexual-abuse; referral-received; strategy-discussion; conference-not-required; case-closed',
                     'contact-received; no-further-action; wait 5; ' * 3,
                     'facts sexual-abuse id=new; report-decided covers=new outcome=no-harm reason=Denied',
                     'facts sexual-abuse id=new; judgement covers=new duty=early-help by=social_worker reason=Denied',
                     'section-47-enquiry-started')
        for case in self.closed_cases():
            for after in map(case.then, decisions):
                self.check(after.view.steps & {'manager-review', 'manager-review/grounds'}, after)

    def test_10_tasks_keep_a_case_open_and_advice_needs_no_tick(self):
        n_advice = 0
        for case in self.cases(INSIDE, OUTSIDE):
            self.check(close(case).view.status == 'closed', case)
            for stage in close(case).stages()[len(case.moves):]:
                n_advice += sum(item.state == 'advice' for item in stage.result.checklist)
                # Reviewing a note is a minor task. It keeps nothing open, but is named if it is the last.
                work = stage.view.ids - {'note-reviewed'}
                self.check(stage.view.status != 'closed' or not any(
                    step.checklist_id in work for step in stage.result.summary.steps), stage)
        self.assertGreater(n_advice, 0)


class TableOfAnswers(unittest.TestCase):
    def test_each_row(self):
        rows = re.findall(r'^\| `([a-z-]+)`(.*?) \| (yes|no) \| (yes|no) \| (yes|no) \|$', MANUAL.read_text(), re.M)
        fields = {'naming it': 'covers=it', 'naming another': 'covers=another', 'approved': APPROVED,
                  'report-decided': 'outcome=no-harm', 'judgement': 'duty=section-17 by=social_worker'}
        start = play(COUNCIL, NEED_PLAN, 'wait 1; facts self-harm id=another')
        reports = ('facts neglect', 'facts non-accidental-injury', f'note text={SERIOUS_NOTES[0]}')
        self.assertGreater(len(rows), 10)
        for event, how, *answers in rows:
            entry = ' '.join([event, 'reason=Agreed', *(text for key, text in fields.items() if key in event + how)])
            for report, answer in zip(reports, answers):
                with self.subTest(entry, report=report):
                    case = start.then(f'{report} id=it')
                    self.assertTrue(tasks_for(case, 'it') & RESPONSES)
                    self.assertEqual(bool(tasks_for(case.then(entry), 'it') & RESPONSES), answer == 'no')


if __name__ == '__main__':
    unittest.main()
