# SPDX-License-Identifier: LGPL-2.1-or-later
"""Social care is reminded of three duties (Working Together 2023, paragraphs 187, 192 and 200). None reopens a case."""
import unittest

from case import Case, play

WORKER = 'facts record-keeper=social-worker age=12'
APPROVED = 'approved-by=team_manager reason=Agreed'
REFUSED = f'referral-received; wait 1; no-further-action {APPROVED}'
ASSESSED = f'referral-received; child-seen; wait 9; assessment-completed; case-closed {APPROVED}'


def is_reminded(case, subject):
    return any(subject in notice and 'assessment' in notice for notice in case.result.summary.notices)


class Assessments(unittest.TestCase):
    FACTS = {'young-carer': 'young carer', 'disabled': 'disabled child'}

    def test_a_refused_referral_stays_closed_with_a_reminder(self):
        for fact, subject in self.FACTS.items():
            with self.subTest(fact):
                case = play(f'{WORKER} {fact}', REFUSED)
                self.assertEqual((case.view.status, case.view.tasks), ('closed', []))
                self.assertTrue(is_reminded(case, subject))

    def test_there_is_none_if_it_cannot_apply(self):
        for fact, subject in self.FACTS.items():
            start = f'{WORKER} {fact}'
            for moves in (f'{start}; {ASSESSED}', f'{start}; {ASSESSED}; wait 60; facts {fact}; {REFUSED}',
                          f'{start}; {REFUSED}; facts {fact}=no', f'{start}; {REFUSED}; child-death-known',
                          f'{start}; referral-received; transferred-out; case-closed {APPROVED}',
                          f'{start} non-accidental-injury; referral-received',
                          f'facts record-keeper=social-worker age=18 {fact}; {REFUSED}',
                          f'facts record-keeper=teacher age=12 {fact}; case-closed'):
                with self.subTest(moves):
                    case = play(moves)
                    self.assertTrue(case.result.checklist)
                    self.assertFalse(is_reminded(case, subject))

    def test_it_leaves_room_for_the_question_about_harm(self):
        case = Case('leeds').then(f'{WORKER} young-carer', 'tick')
        [question] = [one for one in case.result.summary.questions if one.fact == 'signs-of-harm']
        self.assertIn(question.ask, str(case.result.summary))
        self.assertTrue(is_reminded(case.then('referral-received'), 'young carer'))

    def test_a_young_carers_own_assessment_ends_it(self):
        case = play(f'{WORKER} young-carer', REFUSED, 'young-carer-assessed')
        self.assertEqual((case.view.status, is_reminded(case, 'young carer')), ('closed', False))


class NationalReferral(unittest.TestCase):
    def states(self, *moves):
        return [str(item.state) for item in Case('leeds').then(*moves).result.checklist
                if 'national-referral' in item.id]

    def test_it_is_advice_for_county_lines(self):
        for report in 'facts criminal-exploitation', 'observed indicators=exploitation/carries-for-others':
            with self.subTest(report):
                self.assertEqual(self.states(WORKER, report, 'referral-received'), ['advice'])

    def test_modern_slavery_has_only_its_task(self):
        self.assertEqual(self.states(WORKER, 'facts criminal-exploitation modern-slavery'), ['due'])

    def test_other_harm_does_not_repeat_it(self):
        case = Case('leeds').then(WORKER, 'facts criminal-exploitation; strategy-discussion',
                                  'facts non-accidental-injury')
        self.assertIn('strategy-discussion', case.view.steps)
        self.assertEqual(self.states(str(case)), [])


if __name__ == '__main__':
    unittest.main()
