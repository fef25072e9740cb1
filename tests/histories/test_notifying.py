# SPDX-License-Identifier: LGPL-2.1-or-later
"""A child's case never loses the duty to notify the national panel (Children Act 2004, section 16C), or raises it
without cause."""
import itertools
import unittest

from case import play

SUSPECTED = 'abuse-or-neglect-known-or-suspected'
COUNCIL, SCHOOL = 'facts record-keeper=social-worker', 'facts record-keeper=teacher'
HARM, DEATH = 'facts child-seriously-harmed', 'facts child-died'
REFERRAL, NEGLECT = 'referral-received', 'facts neglect'
ACCIDENT, NATURAL, BOTH = f'{HARM} {SUSPECTED}=no', f'{DEATH} {SUSPECTED}=no', f'{HARM} {SUSPECTED}'
APPROVED = 'approved-by=team_manager reason=No_further_role'
CLOSED = f'wait 21; strategy-discussion enquiry=no {APPROVED}; child-seen; assessment-completed; case-closed {APPROVED}'
OPEN_ACCIDENT, OPEN_ABUSE = f'{COUNCIL}; {ACCIDENT}; {REFERRAL}; wait 9', f'{COUNCIL}; {BOTH}; {REFERRAL}; wait 2'
SIGNS = [f'facts {fact}' for fact in f'''{SUSPECTED} abuse neglect sexual-abuse child-told non-accidental-injury
    non-mobile-baby-with-bruise hurt-in-domestic-abuse exploitation child-sexual-exploitation criminal-exploitation
    modern-slavery harmful-practice fgm-found forced-marriage honour-based-abuse abuse-linked-to-faith-or-belief
    '''.split()] + [f'observed indicators={topic}/worse' for topic in
                    ('health-care', 'development', 'injuries', 'discipline', 'basic-care', 'supervision', 'warmth')]


class Notifying(unittest.TestCase):
    def check(self, is_asked, *moves):
        with self.subTest('; '.join(moves)):
            case = play(*moves, 'wait 14')
            self.assertTrue(case.result.checklist)
            self.assertEqual(bool(case.view.steps & {'open-incident', 'notify-panel'}), is_asked)

    def test_every_sign_of_abuse_reopens_the_question(self):
        for sign in SIGNS:
            self.check(True, OPEN_ACCIDENT, sign)
            self.check(True, COUNCIL, sign, REFERRAL, 'wait 30', DEATH)

    def test_the_order_of_entries_does_not_matter(self):
        for keeper, harm, gap in itertools.product((COUNCIL, ''), (HARM, DEATH, ACCIDENT, NATURAL), (0, 240)):
            for order in itertools.permutations((harm, NEGLECT, REFERRAL)):
                # A "no" that follows the sign answers it.
                if harm in (HARM, DEATH) or order.index(harm) < order.index(NEGLECT):
                    self.check(True, keeper, f'; wait {gap}; '.join(order))

    def test_a_closed_case_is_remembered_for_six_months(self):
        for first, then in (ACCIDENT, NEGLECT), (NEGLECT, DEATH):
            for days, is_asked in (175, True), (190, False):
                self.check(is_asked, COUNCIL, first, REFERRAL, CLOSED, f'wait {days}', then)

    def test_a_closure_answers_nothing_that_social_care_was_not_asked(self):
        self.check(True, BOTH, 'case-closed; wait 30', REFERRAL)

    def test_a_no_from_before_a_death_says_nothing_about_its_cause(self):
        routine = f'{COUNCIL}; {NEGLECT}; {REFERRAL}; wait 30; facts {SUSPECTED}=no; wait 30'
        self.check(True, routine, DEATH)
        self.check(False, routine, NATURAL)
        self.check(False, routine, ACCIDENT, 'wait 2', DEATH)

    def test_a_routine_form_withdraws_nothing(self):
        taken_over = f'{COUNCIL}; {REFERRAL}'
        for first, then in ((OPEN_ACCIDENT, 'facts non-accidental-injury'),
                            (f'{OPEN_ACCIDENT}; {CLOSED}', f'facts abuse; {REFERRAL}'),
                            (f'{SCHOOL}; {HARM} abuse; referral-sent', taken_over),
                            (f'{SCHOOL}; {DEATH} neglect', taken_over),
                            (f'{COUNCIL}; {NATURAL}', 'facts abuse'),
                            (f'{COUNCIL}; facts abuse; {REFERRAL}', HARM),
                            (f'{COUNCIL}; facts abuse; {REFERRAL}; {CLOSED}', DEATH)):
            for form in f'{HARM}=no', f'{DEATH}=no', f'facts {SUSPECTED}=no':
                self.check(True, first, 'wait 9', form, 'wait 2', then)

    def test_correcting_or_retracting_withdraws_it(self):
        for fact in 'child-seriously-harmed', 'child-died':
            for move in 'retract h', f'correct h {fact}=no':
                self.check(False, COUNCIL, f'facts id=h {fact}', NEGLECT, REFERRAL, move)

    def test_a_child_who_was_wrongly_said_to_have_died_keeps_their_tasks(self):
        case = play(COUNCIL, DEATH, f'{DEATH}=no; wait 1; facts abuse', REFERRAL, 'strategy-discussion')
        self.assertIn('initial-conference', case.view.steps)

    def test_a_death_during_protection_asks(self):
        enquiry = f'{COUNCIL}; facts unexplained-injury; {REFERRAL}; strategy-discussion; wait 7'
        completed = f'{enquiry}; section-47-enquiry-completed {APPROVED}'
        for stage in enquiry, completed, f'{completed}; initial-conference-held; wait 30':
            for death in DEATH, 'child-death-known', f'facts {SUSPECTED}=no; wait 2; {DEATH}':
                self.check(True, stage, death)
            for answered in NATURAL, f'{DEATH}; criteria-not-met':
                self.check(False, stage, answered)
                self.check(True, stage, answered, 'wait 60', NEGLECT)
        self.check(False, completed, 'conference-not-required; wait 30', DEATH)

    def test_new_harm_or_a_first_sign_asks_again(self):
        for moves in (f'{COUNCIL}; {HARM}; {REFERRAL}; criteria-not-met; wait 40; facts non-accidental-injury',
                      f'{COUNCIL}; {HARM}; {REFERRAL}; tick open-incident; wait 60; {NEGLECT}',
                      f'{COUNCIL}; {NEGLECT}; {HARM}; tick open-incident; wait 60; facts non-accidental-injury',
                      f'{COUNCIL}; {NEGLECT}; {HARM}; tick open-incident; wait 60; observed indicators=injuries/worse',
                      f'{OPEN_ABUSE}; notification-sent; wait 90; {HARM}',
                      f'{OPEN_ABUSE}; notification-sent; wait 90; {DEATH}',
                      f'{OPEN_ACCIDENT}; note id=n text=Dad_hit_him_with_a_belt.; note-reviewed note=n abuse=confirmed',
                      f'{COUNCIL}; {NEGLECT}; {REFERRAL}; wait 30; {ACCIDENT}; wait 10; {NEGLECT}'):
            self.check(True, moves)

    def test_an_answered_question_stays_answered(self):
        for moves in (f'{OPEN_ACCIDENT}; {REFERRAL}', f'{OPEN_ACCIDENT}; {DEATH}', f'{OPEN_ACCIDENT}; went-missing',
                      f'{OPEN_ACCIDENT}; note text=Her_brother_said_that_dad_hit_him.',
                      f'{OPEN_ACCIDENT}; facts abuse=no neglect=no',
                      f'{OPEN_ACCIDENT}; {CLOSED}; wait 60; facts young-carer; {REFERRAL}',
                      f'{COUNCIL}; {NEGLECT}; {ACCIDENT}; wait 14; {ACCIDENT} neglect happened-again=no',
                      f'{OPEN_ABUSE}; criteria-not-met; wait 9; {NEGLECT}',
                      f'{OPEN_ABUSE}; tick open-incident; wait 9; {NEGLECT}',
                      f'{OPEN_ABUSE}; notification-sent; wait 60; facts abuse; {REFERRAL}',
                      f'{OPEN_ABUSE}; notification-sent; {CLOSED}; wait 60; {NEGLECT}; {REFERRAL}'):
            self.check(False, moves)

    def test_it_needs_a_cause_and_a_council(self):
        for moves in (BOTH, f'{SCHOOL}; {BOTH}; referral-sent', f'{SCHOOL}; facts abuse; referral-sent; {DEATH}',
                      f'{COUNCIL} age=24; {BOTH}; {REFERRAL}', f'{COUNCIL}; {NEGLECT}; {REFERRAL}; facts {SUSPECTED}',
                      f'{COUNCIL}; facts disabled; {REFERRAL}; {DEATH}', f'{COUNCIL}; {NEGLECT}; {REFERRAL}; {NATURAL}',
                      f'{COUNCIL}; {HARM} id=h; {NEGLECT}; {REFERRAL}; retract h'):
            self.check(False, moves)


if __name__ == '__main__':
    unittest.main()
