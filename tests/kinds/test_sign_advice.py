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
