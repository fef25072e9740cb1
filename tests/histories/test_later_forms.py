# SPDX-License-Identifier: LGPL-2.1-or-later
"""A routine form ends no warning or task, but a follow-up answer still counts."""
import itertools
import unittest

from case import Case

WORKER = 'facts record-keeper=social-worker date-of-birth=2017-05'
LEAD = 'facts record-keeper=safeguarding-lead date-of-birth=2017-05'
REFERRAL, MEETING = 'referral-received; referral-decided', 'strategy-discussion; child-seen'
PLAN = (f'{WORKER}; facts significant-harm; {REFERRAL}; {MEETING}; wait 14; assessment-completed; '
        'initial-conference-held')
APPROVED = 'approved-by=team_manager reason=Agreed_in_supervision'
BRUISE, NEGLECT = 'facts unexplained-injury reporter=teacher', 'facts neglect reporter=teacher'
INJURY, HARM = 'non-accidental-injury non-mobile-baby-with-bruise', 'significant-harm likely-significant-harm'
EXPLOITATION = 'child-sexual-exploitation criminal-exploitation modern-slavery'
FORM = f'{INJURY} {HARM} {EXPLOITATION} abuse sexual-abuse self-harm abuse-or-neglect-known-or-suspected'


def play(*moves):
    """Rutland has the model thresholds, under which a bruise can be explained."""
    return Case('rutland').then(*moves)


def no(facts, reporter=None):
    return ' '.join(['facts', *(f'{fact}=no' for fact in facts.split()), f'reporter={reporter}' if reporter else ''])


def response(case):
    return case.view.steps - {'find-out'}, case.view.warning, case.result.concern.duty.id


class RoutineForm(unittest.TestCase):
    # What comes before the report, and what follows on its day.
    SETTINGS = [(LEAD, ''), (LEAD, 'referral-sent'), (WORKER, REFERRAL), (WORKER, f'{REFERRAL}; {MEETING}'),
                (f'{PLAN}; wait 7', '')]
    SIGNS = ['facts unexplained-injury', 'facts exploitation', 'facts neglect', 'facts child-seriously-harmed',
             'observed indicators=injuries/serious-or-repeated']
    FORMS = [no(FORM), no(FORM, 'teacher'), no(FORM, 'nurse'), no(INJURY, 'nurse'), no(HARM, 'nurse'),
             no(EXPLOITATION, 'nurse'), no(FORM).replace('=no', '=unknown')]

    def test_it_changes_nothing(self):
        for (start, then), sign in itertools.product(self.SETTINGS, self.SIGNS):
            before = play(start, f'{sign} reporter=teacher', then, 'wait 2')
            self.assertTrue(before.view.steps)
            for form in self.FORMS:
                after = before.then(form)
                with self.subTest(str(after)):
                    self.assertEqual(response(after), response(before))

    def test_nobody_lowers_a_report_that_has_been_acted_on(self):
        for start, then, role in (LEAD, 'referral-sent', 'safeguarding-lead'), (WORKER, MEETING, 'social-worker'):
            before = play(start, BRUISE, then)
            self.assertEqual(before.view.family, 'not-first')
            for reporter in None, 'teacher', role:
                with self.subTest(then=then, reporter=reporter):
                    self.assertEqual(response(before.then(no(f'{INJURY} {HARM}', reporter))), response(before))

    def test_an_answer_still_counts_after_many_forms(self):
        for start, role in (LEAD, 'safeguarding-lead'), (WORKER, 'social-worker'):
            with self.subTest(role):
                before = play(start, BRUISE, 'wait 1', BRUISE)
                after = before.then(*['wait 1', no(FORM)] * 4)
                self.assertEqual(response(after), response(before))
                answer = no(f'{INJURY} {HARM}', role)
                self.assertNotEqual(response(after.then(answer)), response(after))
                self.assertEqual(response(after.then(answer)), response(before.then('wait 4', answer)))

    def test_anyone_can_still_end_danger(self):
        for start, then in self.SETTINGS:
            before = play(start, 'facts immediate-danger abuse', then, 'wait 2')
            self.assertIn('call-999', before.view.steps - before.then(no(f'{FORM} immediate-danger')).view.steps)


class FollowUp(unittest.TestCase):
    def test_who_can_explain_a_bruise(self):
        answer = f'{INJURY} {HARM}'
        for keeper, days, facts, reporter, counts in (
                (LEAD, 0, FORM, None, True), (LEAD, 0, FORM, 'teacher', True), (LEAD, 0, answer, 'nurse', False),
                (LEAD, 1, answer, None, True), (LEAD, 1, answer, 'teacher', True), (LEAD, 1, FORM, None, False),
                (LEAD, 1, FORM, 'safeguarding-lead', True), (LEAD, 1, FORM, 'social-worker', True),
                ('facts age=7', 1, FORM, 'safeguarding-lead', True), (LEAD, 0, answer, 'parent', False),
                (WORKER, 0, FORM, None, True), (WORKER, 0, answer, 'teacher', True), (WORKER, 1, answer, None, False),
                (WORKER, 1, answer, 'teacher', False), (WORKER, 1, answer, 'safeguarding-lead', False),
                (WORKER, 1, answer, 'social-worker', True), (WORKER, 1, FORM, 'social-worker', False)):
            case = play(keeper, BRUISE, f'wait {days}', no(facts, reporter))
            with self.subTest(str(case)):
                self.assertTrue(case.result.checklist)
                self.assertEqual(not case.view.steps & {'refer', 'strategy-discussion'}, counts)

    def test_a_form_that_is_saved_again_counts(self):
        before = play(LEAD, NEGLECT, 'wait 1')
        after = before.then(f'{no(FORM)} neglect happened-again=no')
        self.assertTrue(before.view.steps & {'refer', 'weigh-harm'})
        self.assertFalse(after.view.steps & {'refer', 'weigh-harm'})

    def test_unknown_takes_an_answer_back(self):
        lowered = play(LEAD, BRUISE, no(INJURY))
        self.assertEqual(lowered.result.concern.duty.id, 'possible-harm')
        self.assertEqual(lowered.then('wait 2; facts non-accidental-injury=unknown').result.concern.duty.id,
                         'suspected-harm')


class EnteredAfterAnAction(unittest.TestCase):
    """The report is on 3 March. The answer is entered days later, but has that date."""
    ANSWER = f'{INJURY} {HARM}'

    def late(self, case, facts, reporter=None):
        return case.then('wait 2', f'{no(facts, reporter)} at=2025-03-03')

    def assert_counts(self, before, after, counts):
        with self.subTest(str(after)):
            self.assertEqual(before.view.family, 'not-first')
            if counts:
                self.assertFalse(after.view.steps & {'refer', 'strategy-discussion'})
            else:
                self.assertEqual((response(after), after.ended), (response(before), before.ended))

    def test_nobody_lowers_the_report(self):
        actions = ('referral-sent', 'strategy-discussion', 'section-47-enquiry-started', 'taken-into-police-protection',
                   'emergency-protection-order-made')
        keepers = (LEAD, 'safeguarding-lead'), (WORKER, 'social-worker')
        for (start, role), action in itertools.product(keepers, actions):
            before = play(start, BRUISE, 'wait 1', action)
            for reporter in None, 'teacher', role:
                self.assert_counts(before, self.late(before, self.ANSWER, reporter), False)

    def test_only_a_signed_finding_counts_once_it_is_accepted(self):
        for wait, accepted in itertools.product((0, 1), ('referral-decided', 'assessment-started')):
            before = play(WORKER, BRUISE, f'wait {wait}; referral-received', accepted)
            for reporter in None, 'teacher', 'social-worker':
                self.assert_counts(before, self.late(before, self.ANSWER, reporter), reporter == 'social-worker')

    def test_a_record_with_no_keeper_is_protected_too(self):
        before = play('facts age=7', BRUISE, 'wait 1', REFERRAL)
        self.assert_counts(before, self.late(before, self.ANSWER), False)

    def test_a_schools_own_assessment_accepts_nothing(self):
        before = play(LEAD, BRUISE, 'assessment-started by=safeguarding_lead')
        self.assert_counts(before, self.late(before, self.ANSWER), True)

    def test_a_discussion_acts_only_on_the_reports_that_it_names(self):
        for named, wait in itertools.product(('bruise', 'other'), (0, 1)):
            before = play(WORKER, 'facts id=other abuse', f'{BRUISE} id=bruise', f'wait {wait}',
                          f'strategy-discussion covers={named}')
            after = self.late(before, self.ANSWER, 'social-worker')
            with self.subTest(str(after)):
                for case, is_lowered in (before, False), (after, named == 'other'):
                    started = {task.started_by for task in case.view.tasks if task.step == 'strategy-discussion'}
                    self.assertEqual('bruise' in started, named == 'other' and not is_lowered)
                self.assertIn('medical-assessment', before.view.steps)
                self.assertEqual('medical-assessment' in after.view.steps, named == 'bruise')

    def test_an_answer_that_came_first_still_counts_after_a_correction(self):
        case = play(WORKER, BRUISE, 'referral-received', f'{no(self.ANSWER)} id=answer', 'referral-decided',
                    'correct answer age=7')
        self.assertIn('assessment', case.view.steps)
        self.assertNotIn('strategy-discussion', case.view.steps)

    def test_it_counts_again_if_the_action_is_retracted(self):
        before = play(LEAD, BRUISE, 'wait 1', 'referral-sent id=sent')
        self.assert_counts(before, self.late(before, self.ANSWER).then('retract sent'), True)

    def test_it_ends_danger_but_not_the_report(self):
        for start, step in (LEAD, 'refer'), (WORKER, 'decide-on-harm'):
            before = play(start, 'facts immediate-danger', 'wait 1', 'taken-into-police-protection')
            after = self.late(before, 'immediate-danger signs-of-harm')
            with self.subTest(str(after)):
                self.assertEqual((before.view.danger, after.view.danger), (True, False))
                self.assertIn(step, after.view.steps)


class AssessedBeforeCare(unittest.TestCase):
    ASSESSED = f'{WORKER}; facts neglect; {REFERRAL}; child-seen; wait 20; assessment-completed'
    INTO_CARE = 'facts abuse; strategy-discussion; wait 1; became-looked-after; wait 1; referral-received'

    def test_only_a_recent_assessment_in_an_open_case_counts(self):
        for history, needs_another in (
                (f'{self.ASSESSED}; wait 1', False), (f'{self.ASSESSED}; wait 85', False),
                (f'{self.ASSESSED}; wait 80; referral-received; wait 9; assessment-completed; wait 30', False),
                (f'{self.ASSESSED}; wait 95', True), (f'{self.ASSESSED}; case-closed {APPROVED}; wait 9', True),
                (f'{self.ASSESSED}; early-help-began {APPROVED}; wait 9', True),
                (f'{self.ASSESSED}; transferred-out; wait 9', True),
                (f'{WORKER}; assessment-completed; wait 9', True), (WORKER, True)):
            with self.subTest(history):
                steps = play(history, self.INTO_CARE).view.steps
                self.assertIn('referral-decision', steps)
                self.assertEqual('assessment' in steps, needs_another)


def on_one_day(start, moves):
    """The moves have a date but no time, so only their order shows what each is about."""
    return play(start, 'wait 1', *(f'{move} at=2025-03-04' for move in moves.split(';')))


class RefusalBeforeReferral(unittest.TestCase):
    REFUSED = f'no-further-action {APPROVED}; referral-received'
    NOTE = 'note text=Letter_sent_to_the_school.'

    def test_it_stays_with_the_earlier_report_if_a_new_sign_follows(self):
        for then in ('facts domestic-abuse', 'observed indicators=basic-care/not-fed',
                     'facts age=7; facts domestic-abuse', f'{self.NOTE}; facts domestic-abuse'):
            with self.subTest(then):
                case = on_one_day(WORKER, f'facts neglect; {self.REFUSED}; {then}')
                self.assertLessEqual({'referral-decision', 'assessment'}, case.view.steps)

    def test_otherwise_it_is_about_the_referral(self):
        for moves in (f'{self.REFUSED}; facts neglect', f'facts neglect; {self.REFUSED}',
                      *(f'facts neglect; {self.REFUSED}; {then}'
                        for then in (self.NOTE, 'facts disabled', 'facts neglect happened-again=no'))):
            with self.subTest(moves):
                case = on_one_day(WORKER, moves)
                self.assertTrue(case.result.checklist)
                self.assertNotIn('referral-decision', case.view.steps)

    def test_a_school_can_still_challenge_it(self):
        case = on_one_day(LEAD, 'facts neglect; no-further-action; referral-received; facts domestic-abuse')
        self.assertIn('challenge-decision', case.view.steps)


class Notices(unittest.TestCase):
    def added(self, before, *moves):
        return set(before.then(*moves).result.summary.notices) - set(before.result.summary.notices)

    def test_an_unused_answer_says_who_can_give_it(self):
        for start, unused, role in ((f'{LEAD}; {BRUISE}', 'nurse', 'safeguarding-lead'),
                                    (f'{LEAD}; {BRUISE}', 'parent', 'social-worker'),
                                    (f'{WORKER}; {BRUISE}', None, 'social-worker'),
                                    (f'{WORKER}; {BRUISE}; referral-received', 'teacher', 'social-worker')):
            with self.subTest(start=start, unused=unused):
                before = play(start, 'wait 1')
                self.assertIn('significant-harm', [question.fact for question in before.result.summary.questions])
                [notice] = self.added(before, no(HARM, unused))
                self.assertIn(role.replace('-', ' '), notice)
                self.assertNotIn(notice, before.then(no(HARM, unused), no(HARM, role)).result.summary.notices)

    def test_other_answers_add_none(self):
        for start, form in ((f'{LEAD}; {BRUISE}', no(FORM, 'nurse')), (f'{WORKER}; {BRUISE}', no(FORM)),
                            (f'{LEAD}; {BRUISE}', no(EXPLOITATION, 'nurse')),
                            (f'{LEAD}; {BRUISE}; referral-sent', no(HARM, 'nurse')),
                            (f'{WORKER}; {BRUISE}; {REFERRAL}; {MEETING}', no(HARM, 'nurse'))):
            with self.subTest(start=start, form=form):
                self.assertEqual(self.added(play(start, 'wait 1'), form), set())

    def test_an_unfinished_case_names_the_entry_that_finishes_it(self):
        decided = 'report-decided covers=r outcome=already-known reason=Known'
        refused = f'no-further-action {APPROVED}'
        in_need = f'{WORKER}; {REFERRAL}; child-seen; assessment-completed; child-in-need-plan-began; wait 9'
        for case, words, entry in (
                (play(in_need, 'facts id=r neglect; wait 1; child-in-need-review-held'), 'covers this report', decided),
                (play(WORKER, 'contact-received; facts id=r neglect', decided), "'No further action'",
                 'no-further-action'),
                (on_one_day(WORKER, f'facts neglect; {refused}; referral-received; facts domestic-abuse'),
                 'record it again', refused),
                (play(LEAD, 'facts id=r abuse; referral-sent; referral-decided; wait 30; case-closed'),
                 'lifts it', f'{decided} warning-lifted by=social_worker')):
            with self.subTest(str(case)):
                [notice] = [notice for notice in case.result.summary.notices if words in notice]
                self.assertNotIn(notice, case.then(entry).result.summary.notices)


if __name__ == '__main__':
    unittest.main()
