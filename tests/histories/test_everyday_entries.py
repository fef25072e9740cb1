# SPDX-License-Identifier: LGPL-2.1-or-later
"""Honest, ordinary entries count, or the summary says why they did not."""
import itertools
import json
import unittest

import safeguard
from case import play

LEAD, WORKER = 'facts record-keeper=safeguarding-lead age=9', 'facts record-keeper=social-worker'
NO_DANGER, NO_HARM = 'immediate-danger=no', 'signs-of-harm=no'
BOTH = f'{NO_DANGER} {NO_HARM}'
EVERYDAY = 'observed indicators=health-care/usual-illnesses'
MILD_NOTE = 'note id=n text=Late_most_days_and_tired_in_class.'


def has_notice(case, words):
    return any(words in notice for notice in case.result.summary.notices)


class NoExtraNeeds(unittest.TestCase):
    def test_two_answers_complete_the_task(self):
        for keeper, moves in itertools.product(('safeguarding-lead', 'teacher', 'parent'), (
                f'{EVERYDAY} {BOTH}', f'{EVERYDAY}; facts {NO_DANGER}; wait 1; facts {NO_HARM}',
                f'facts good-progress {BOTH}', f'{EVERYDAY} {BOTH}; wait 92', f'{EVERYDAY} {BOTH}; case-closed',
                f'note id=n text=Has_a_cold.; facts {BOTH}; note-reviewed note=n')):
            with self.subTest(keeper=keeper, moves=moves):
                case = play(f'facts record-keeper={keeper} age=9', moves)
                self.assertEqual([item.state for item in case.result.checklist if item.id.startswith('find-out')],
                                 ['done'])
                self.assertFalse(case.view.is_urgent)

    def test_the_task_stays_unless_both_answers_cover_everything(self):
        for moves in (f'{EVERYDAY} {NO_DANGER}', f'{EVERYDAY} {NO_HARM}', f'facts {BOTH}; {EVERYDAY}',
                      f'facts {NO_DANGER}; {EVERYDAY} {NO_HARM}', f'{EVERYDAY} {BOTH}; wait 7; {EVERYDAY}',
                      f'wait 7; facts {BOTH}; {EVERYDAY} at=2025-03-04',
                      f'wait 7; {EVERYDAY}; facts {BOTH} at=2025-03-04',
                      f'{EVERYDAY} {BOTH}; facts immediate-danger=unknown', f'facts id=a {BOTH}; retract a',
                      f'note text=Has_a_cold.; facts {BOTH}', f'facts in-custody {BOTH}', f'facts help-refused {BOTH}'):
            with self.subTest(moves):
                self.assertIn('find-out', play(LEAD, moves).view.steps)

    def test_no_other_task_ends(self):
        for step, moves in {
                'decide-response': f'{WORKER}; {EVERYDAY}',
                'second-opinion': f'{LEAD}; note id=n text=Dad_hit_him_with_a_belt;'
                                  'note-reviewed note=n abuse=rejected',
                'refer': f'{LEAD}; facts abuse'}.items():
            case = play(moves, f'facts {BOTH}')
            self.assertIn(step, case.view.steps)
            self.assertTrue(case.view.is_urgent)


class ConfirmedNeed(unittest.TestCase):
    def leads(self, moves, start=LEAD):
        """Whether the headline is the same as for a note that is not a new concern."""
        new, known = (play(start, moves.replace(MILD_NOTE, f'{MILD_NOTE} new-concern={said}'))
                      for said in ('yes', 'no'))
        self.assertIn(('second-opinion', 'today'), [(task.step, task.urgency) for task in new.view.tasks])
        self.assertEqual(new.view.urgency, 'today')
        return new.result.summary.headline == known.result.summary.headline

    def test_the_answer_leads_and_the_task_stays(self):
        for moves in (f'facts additional-need {BOTH}', f'facts disabled; facts {BOTH}',
                      f'observed indicators=housing/cramped {BOTH}',
                      f'facts {BOTH}; note-reviewed note=n additional-need=confirmed'):
            self.assertTrue(self.leads(f'{MILD_NOTE}; {moves}'), moves)

    def test_the_task_leads_until_a_lead_has_given_every_answer(self):
        for moves in (f'{MILD_NOTE}; facts {BOTH}', f'{MILD_NOTE}; facts additional-need {NO_HARM}',
                      f'{MILD_NOTE}; facts additional-need {NO_DANGER}', f'facts additional-need {BOTH}; {MILD_NOTE}'):
            self.assertFalse(self.leads(moves), moves)
        self.assertFalse(self.leads(f'{MILD_NOTE}; facts additional-need {BOTH}', 'facts record-keeper=teacher'))


class AskingAgain(unittest.TestCase):
    def test_a_form_is_told_which_answers_are_out_of_date(self):
        for moves, facts in {f'{EVERYDAY} {BOTH}': [], f'{EVERYDAY} {BOTH}; wait 1': ['immediate-danger'],
                             f'facts {BOTH}; {EVERYDAY}': ['immediate-danger', 'signs-of-harm'],
                             f'facts {BOTH}; wait 1; facts {NO_DANGER}': [],
                             'facts immediate-danger; wait 1': ['immediate-danger']}.items():
            case = play(LEAD, moves)
            answer = safeguard.Door().ask('record-evaluate', policy='kent', input=json.loads(case.record.to_json()),
                                          now=case.now.isoformat(), with_form=True)
            self.assertEqual(answer['form']['out_of_date'], facts, moves)

    def test_an_unanswered_question_never_clears_danger(self):
        for entry in EVERYDAY, f'facts {NO_HARM}', 'facts immediate-danger=unknown':
            self.assertTrue(play(LEAD, 'facts immediate-danger; wait 1', entry).view.danger, entry)


class CareOnTheDayOfReferral(unittest.TestCase):
    def test_every_order_keeps_the_conference_and_the_assessment(self):
        start = play(f'{WORKER} age=4 abuse; wait 1')
        day = [f'{event} at=2025-03-03T{hour}:00' for hour, event in enumerate(
            ('referral-received', 'referral-decided', 'strategy-discussion', 'section-47-enquiry-started',
             'became-looked-after'), 10)]
        for order in itertools.permutations(day):
            self.assertLessEqual({'initial-conference', 'assessment'}, start.then(*order).view.steps, order)

    def test_the_way_into_care_can_be_entered_backwards_without_times(self):
        start = play(f'{WORKER} age=4 abuse; became-looked-after at=2025-03-03')
        for between in ('', 'contact-received', 'referral-decided', 'assessment-started', 'child-seen',
                        'section-47-enquiry-started', 'taken-into-police-protection', 'emergency-protection-order-made',
                        'became-looked-after at=2025-03-03', 'placement-made at=2025-03-03',
                        'looked-after-child-visited at=2025-03-03',
                        'initial-health-assessment-completed at=2025-03-03'):
            case = start.then(between, 'referral-received; strategy-discussion')
            self.assertLessEqual({'initial-conference', 'assessment', 'care-plan'}, case.view.steps, between)

    def test_a_referral_ends_nothing_that_was_entered_after_care(self):
        start = play(f'{WORKER} age=4 abuse; became-looked-after at=2025-03-03')
        for between, step in (('facts homeless', 'consider-need'), ('care-order-made', 'care-plan'),
                              ('taken-into-police-protection; police-protection-ended', 'confirm-legal-basis'),
                              ('looked-after-review-held', 'looked-after-second-review'),
                              ('child-death-known', 'notify-looked-after-death'), ('transferred-out', 'handover-out')):
            self.assertIn(step, start.then(between, 'referral-received').view.steps, between)

    def test_a_referral_after_a_new_report_needs_its_own_decision(self):
        case = play(f'{WORKER} age=4; became-looked-after at=2025-03-03; facts suicidal; referral-received')
        self.assertIn('referral-decision', case.view.steps)

    def test_a_referral_does_not_put_a_child_back_in_care(self):
        case = play(f'{WORKER} age=4; became-looked-after at=2025-03-03; ceased-to-be-looked-after; referral-received')
        self.assertNotIn('care-plan', case.view.steps)

    def test_a_report_with_an_earlier_time_does_not_lose_the_conference(self):
        case = play(f'{WORKER} age=4; wait 1; became-looked-after at=2025-03-03T14:00; facts abuse at=2025-03-03T09:30',
                    'referral-received at=2025-03-03T10:00; strategy-discussion at=2025-03-03T11:00')
        self.assertLessEqual({'initial-conference', 'assessment'}, case.view.steps)
        self.assertNotIn('strategy-discussion', case.view.steps)

    def test_a_later_strategy_discussion_does_not_lose_the_assessment(self):
        case = play(f'{WORKER} age=4 abuse; wait 1; became-looked-after at=2025-03-03T14:00',
                    'strategy-discussion at=2025-03-03T16:00; referral-received at=2025-03-03T10:00')
        self.assertIn('assessment', case.view.steps)

    def test_a_morning_meeting_is_the_same_if_it_is_typed_after_police_protection(self):
        start, meeting = f'{WORKER} age=4; wait 1', 'strategy-discussion at=2025-03-03T10:00'
        afternoon = ('became-looked-after at=2025-03-03T14:00; taken-into-police-protection at=2025-03-03T16:00',
                     'referral-received at=2025-03-03T18:00')
        late = play(start, *afternoon, meeting).view.steps
        self.assertEqual(late, play(start, meeting, *afternoon).view.steps)
        self.assertLessEqual({'police-protection', 'section-47-enquiry', 'see-in-enquiry'}, late)


class PreBirthAssessment(unittest.TestCase):
    def state(self, facts, later=''):
        case = play(f'{WORKER} {facts}; referral-received; referral-decided; wait 30; pre-birth-assessment-completed',
                    'child-in-need-plan-began; wait 50', later)
        return next(item.state for item in case.result.checklist if item.id == 'assessment')

    def test_it_completes_an_unborn_babys_assessment(self):
        for facts in 'unborn-child', 'expected-birth=2025-08-01', 'unborn-child age=0':
            self.assertEqual(self.state(facts), 'done', facts)
        self.assertEqual(self.state('unborn-child', 'wait 500; facts date-of-birth=2025-08-01 age=1'), 'done')

    def test_it_ends_no_more_than_any_other_assessment(self):
        start = play(f'{WORKER} unborn-child domestic-abuse; referral-received; referral-decided; wait 5')
        for before, after in itertools.product(('', 'strategy-discussion', 'facts abuse'), ('', 'case-closed')):
            own, usual = (start.then(before, event, after).view.steps
                          for event in ('pre-birth-assessment-completed', 'assessment-completed'))
            self.assertTrue(usual)
            self.assertEqual(own, usual, (before, after))

    def test_a_pregnant_girl_still_needs_her_own(self):
        for facts in ('unborn-child age=15', 'expected-birth=2025-08-01 age=15', 'unborn-child age=1', 'neglect',
                      'unborn-child date-of-birth=2009-06'):
            self.assertEqual(self.state(facts), 'overdue', facts)
        self.assertEqual(self.state('expected-birth=2025-08-01', 'facts age=15'), 'overdue')


class EntriesThatDoNotCount(unittest.TestCase):
    def test_an_approval_needs_a_reason(self):
        start, approval = play(f'{WORKER} age=9 domestic-abuse; contact-received'), 'approved-by=team_manager'
        for moves, is_told in {approval: True, '': False, f'{approval} reason=Safe': False,
                               f'{approval}; correct d reason=Safe': False,
                               f'{approval}; tick manager-review': False}.items():
            self.assertEqual(has_notice(start.then(f'no-further-action id=d {moves}'), 'no reason'), is_told, moves)

    def test_seeing_a_child_is_not_a_statutory_visit(self):
        visit = 'looked-after-child-visited'
        start = play(f'{WORKER} age=9; child-seen; became-looked-after; wait 2')
        for moves, is_told in {'child-seen; wait 10': True, 'wait 10; child-seen': True, 'child-seen': False,
                               'wait 10': False, f'child-seen; wait 10; {visit}': False, f'{visit}; wait 50': False,
                               f'{visit}; wait 20; child-seen; wait 30': True,
                               'child-seen id=s; wait 10; retract s': False}.items():
            self.assertEqual(has_notice(start.then(moves), 'statutory visit'), is_told, moves)


if __name__ == '__main__':
    unittest.main()
