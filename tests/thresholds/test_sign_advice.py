# SPDX-License-Identifier: LGPL-2.1-or-later
"""Advice on a sign that could do harm if it were left out. The expected answers are model-labelled."""
import unittest

import safeguard
from test_case_duties import Case


def summary(**facts):
    return Case('teacher', **facts).result.summary


class SignAdvice(unittest.TestCase):
    def test_the_printed_summary_has_the_warning(self):
        for fact, words in (('online_grooming_or_images', 'Do not view'), ('non_accidental_injury', 'goes home'),
                            ('sexual_abuse', 'medical help'), ('sexual_activity', 'goes home'), ('abuse', 'go home'),
                            ('allegation_against_staff', 'headteacher'), ('eating_disorder', 'physical check'),
                            ('in_police_protection', 'must be told'), ('emergency_protection_order', 'must be told')):
            with self.subTest(fact):
                answer = summary(**{fact: True})
                self.assertIn(words, ' '.join(answer.to_text().split()))
                self.assertIn(answer.urgency, ('now', 'today'))

    def test_parents_are_not_told_first(self):
        for fact in ('sibling_harmed', 'modern_slavery', 'sexual_activity'):
            self.assertEqual(summary(date_of_birth='2010-01', **{fact: True}).tell_family, 'not-first', fact)

    def test_a_child_abused_by_their_own_partner_is_the_victim(self):
        for is_outside, tell in ((True, 'not-first'), (False, 'victim-only'), (None, 'victim-only')):
            case = Case('teacher', date_of_birth='2009-01', domestic_abuse=True, risk_outside_the_home=is_outside)
            self.assertEqual(case.result.summary.tell_family, tell)
            self.assertEqual(('refer' in case.tasks, 'support-young-victim' in case.tasks), (True, bool(is_outside)))

    def test_a_circumstance_alone_is_not_urgent(self):
        for fact in ('home_educated', 'kinship_care'):
            for more, urgency in (({}, 'next'), ({'help_refused': True}, 'today'), ({'neglect': True}, 'today')):
                self.assertEqual(summary(**{fact: True}, **more).urgency, urgency, (fact, more))

    def test_general_advice_does_not_make_a_circumstance_urgent(self):
        for keeper in ('teacher', 'parent'):
            case = Case(keeper, home_educated=True)
            self.assertEqual(case.shown[0], 'find-out')
            self.assertNotIn('today', case.result.summary.headline)

    def test_a_first_note_of_an_eating_disorder_is_for_today(self):
        record = Case().record.area.create('concern')
        record.add('note', text='She has anorexia.')
        answer = record.evaluate().summary
        self.assertEqual((answer.urgency, answer.conditional, answer.shown_steps[0].checklist_id),
                         ('today', True, 'refer-eating-disorder@e1'))
        self.assertIn('physical check', answer.headline)

    def test_a_harmful_practice_does_not_delay_referring_an_injury(self):
        for fact in ('fgm_found', 'forced_marriage'):
            case = Case('teacher', non_accidental_injury=True, **{fact: True})
            self.assertIn('before the child goes home', case.result.summary.headline)
            self.assertEqual('fgm-report' in case.shown, fact == 'fgm_found')

    def test_a_single_need_does_not_always_need_an_assessment(self):
        for fact in ('bereaved', 'special_educational_needs'):
            for has_more in (False, True):
                answer = summary(complex_needs=has_more or None, **{fact: True})
                self.assertEqual(('only if' in str(answer), answer.action), (not has_more, 'early-help'))

    def test_nobody_is_asked_to_talk_to_an_absent_or_unborn_child(self):
        for facts, word in (({'missing_from_education': True}, 'school'), ({'unborn_child': True}, 'unborn'),
                            ({'unborn_child': True, 'parent_in_prison': True}, 'unborn')):
            answer = summary(date_of_birth=None, **facts)
            self.assertIn(word, answer.headline)
            self.assertNotIn('Talk to the child', str(answer))

    def test_a_physical_check_leads_any_milder_answer(self):
        for keeper in (None, 'teacher', 'parent'):
            for more in ({}, {'disabled': True}, {'help_refused': True}):
                case = Case(keeper, eating_disorder=True, **more)
                self.assertEqual((case.result.summary.urgency, case.shown[0]), ('today', 'refer-eating-disorder'))
        self.assertEqual(Case('teacher', eating_disorder=True, abuse=True).shown[0], 'refer')

    def test_the_duty_to_report_fgm_leads_for_those_who_have_it(self):
        for keeper, first in (('teacher', 'fgm-report'), ('gp', 'fgm-report'), (None, 'fgm-report'),
                              ('public', 'refer')):
            case = Case(keeper, fgm_found=True, harmful_practice=True)
            self.assertEqual((case.shown[0], case.tasks['refer'].urgency), (first, 'today'), keeper)
            self.assertIn('refer', case.shown)
            self.assertNotIn('police', case.add('fgm-reported').result.summary.headline)

    def test_a_finding_names_a_sign_as_the_rules_do(self):
        findings = {one.code: one.message for one in Case('teacher', child_told=True).result.findings}
        self.assertIn('disclosure by the child', findings['sign-stands'])

    def test_serious_harm_cannot_be_ruled_out(self):
        tasks = Case('teacher', child_seriously_harmed=True).tasks
        self.assertEqual(('refer' in tasks, 'weigh-harm' in tasks), (True, False))

    def test_legal_duties_are_labelled_as_law(self):
        for events, task in ((['strategy-discussion'], 'section-47-enquiry'),
                             (['became-looked-after'], 'initial-health-assessment'),
                             (['became-looked-after', 'initial-health-assessment-completed'],
                              'review-health-assessment')):
            self.assertEqual(Case().add(*events).tasks[task].basis, 'law', task)

    def test_surreys_new_councils_get_an_answer(self):
        for name in ('East Surrey', 'West Surrey Council'):
            self.assertEqual(safeguard.Area.open(name, now='2027-04-01').name, 'Surrey')


if __name__ == '__main__':
    unittest.main()
