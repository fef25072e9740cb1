# SPDX-License-Identifier: LGPL-2.1-or-later
"""Ordinary cases, as busy people enter them: with no ticks, some entries late or repeated, and some mistakes.

Half went well, and must be quiet. The others need the named step. They are invented and model-labelled.
"""
import unittest

from case import play
from generator import APPROVED, COUNCIL, SCHOOL, SERIOUS_NOTES

TEEN = 'facts record-keeper=social-worker date-of-birth=2010-09-14'
GP = 'facts record-keeper=nurse date-of-birth=2020-02-02'
ACCEPTED = 'referral-received; wait 1; referral-decided; wait 3; child-seen alone'
PLAN = f'{ACCEPTED}; wait 30; assessment-completed; child-in-need-plan-began; wait 10; child-seen'
ON_PLAN = f'{COUNCIL} neglect; {PLAN}'
PROTECTED = ('referral-received; strategy-discussion; wait 1; child-seen; wait 8; section-47-enquiry-completed; '
             'assessment-completed; wait 9; initial-conference-held; wait 7; core-group-held; child-seen')
FORTNIGHTS = 'wait 14; child-seen; wait 14; child-seen; core-group-held'
MONTHS = 'wait 26; child-seen; wait 26; child-seen; child-in-need-review-held'
IN_CARE = (f'{TEEN}; became-looked-after placement-type=other; wait 4; looked-after-child-visited; wait 14; '
           'initial-health-assessment-completed; wait 7; looked-after-review-held; looked-after-child-visited')
REFUSED = 'referral-sent; wait 1; no-further-action by=MASH'
EARLY_HELP = f'{SCHOOL} additional-need signs-of-harm=no; wait 7; early-help-began'

# Each has its status at the end.
QUIET = {
    'a plan runs and closes': ('closed', f'{ON_PLAN}; {MONTHS}; wait 20; child-in-need-plan-ended; case-closed'),
    'the closure is entered twice': ('closed', f'{ON_PLAN}; {MONTHS}; case-closed; wait 2; case-closed; wait 300'),
    'an injury leads to a protection plan': ('open', f'{COUNCIL} non-accidental-injury; {PROTECTED}; {FORTNIGHTS}'),
    'self-harm on a plan is discussed': (
        'open', f'{TEEN} neglect; {PLAN}; facts self-harm; wait 1; strategy-discussion enquiry=no; {MONTHS}'),
    'a forced marriage is prevented': ('open', f'{TEEN} forced-marriage; {PROTECTED}; {FORTNIGHTS}; {FORTNIGHTS}'),
    'visits are typed up late': (
        'open', f'{COUNCIL} significant-harm; {PROTECTED}; wait 32; child-seen at=2025-04-24; '
                'child-seen at=2025-04-10; core-group-held at=2025-04-24'),
    'a protection plan steps down': (
        'open', f'{COUNCIL} abuse; {PROTECTED}; {FORTNIGHTS}; {FORTNIGHTS}; child-protection-plan-ended; '
                f'review-conference-held; child-in-need-plan-began; {MONTHS}'),
    'a manager turns down a police report': (
        'closed', f'{COUNCIL} domestic-abuse; contact-received; wait 1; no-further-action {APPROVED}'),
    'a manager passes a referral to early help': (
        'open', f'{COUNCIL} neglect; referral-received; wait 1; early-help-began {APPROVED}; wait 20'),
    'a missed visit is made up': ('closed', f'{ON_PLAN}; wait 20; visit-attempted; wait 3; child-seen; case-closed'),
    'a report on the wrong child is retracted': ('open', f'{ON_PLAN}; facts abuse id=slip; wait 1; retract slip'),
    'the plan covers a repeat': (
        'open', f'{ON_PLAN}; facts neglect id=r; wait 1; report-decided covers=r outcome=within-plan reason=Known'),
    'a parent does not reply to texts': ('open', f'{ON_PLAN}; note text=Mum_is_not_responding_to_texts.'),
    'a child comes back from abroad': (
        'open', f'{ON_PLAN}; home-changed lives=abroad; wait 14; home-changed lives=with-parent; child-seen'),
    'a placement is visited on time': ('open', f'{IN_CARE}; wait 35; looked-after-child-visited; wait 20'),
    'a school is heard the second time': (
        'closed', f'{SCHOOL} neglect; {REFUSED}; decision-challenged; wait 9; facts neglect; referral-sent; wait 1; '
                  'referral-decided by=MASH; case-closed'),
    'a family changes its mind': (
        'open', f'{SCHOOL} additional-need signs-of-harm=no; referral-details consent=refused; wait 5; '
                'early-help-began; wait 40; early-help-reviewed change=better'),
    'a GP refers and closes': ('closed', f'{GP} neglect; referral-sent; wait 3; referral-decided; case-closed'),
}

NEEDS_ACTION = {
    'a second injury follows an old one': (
        'strategy-discussion', f'{COUNCIL} non-accidental-injury; {PROTECTED}; {FORTNIGHTS}; '
                               'facts non-accidental-injury; wait 2; core-group-held'),
    'a child harms herself again': (
        'listen-and-treat', f'{TEEN} self-harm; {PLAN}; {MONTHS}; wait 5; facts self-harm'),
    'visits carry on after an unanswered report': ('strategy-discussion', f'{ON_PLAN}; facts sexual-abuse; {MONTHS}'),
    'a report is typed up months late': (
        'strategy-discussion', f'{ON_PLAN}; {MONTHS}; facts non-accidental-injury at=2025-04-20'),
    'a disclosure sits in the notes': ('check-note', f'{ON_PLAN}; note text={SERIOUS_NOTES[1]}; {MONTHS}'),
    'nobody gets help for a suicidal child': (
        'get-medical-help', f'{TEEN} neglect; {PLAN}; facts suicidal; strategy-discussion enquiry=no; {MONTHS}'),
    'a missing child is not found': (
        'report-missing', f'{TEEN} neglect; {PLAN}; went-missing; strategy-discussion enquiry=no; wait 30; '
                          'child-in-need-review-held'),
    'a plan closes when the family stops answering': (
        'manager-review', f'{ON_PLAN}; wait 20; visit-attempted; wait 20; child-in-need-plan-ended; case-closed'),
    'three visits fail': (
        'manager-review/visits', f'{COUNCIL} non-accidental-injury; {PROTECTED}; {FORTNIGHTS}'
                                 + '; wait 5; visit-attempted' * 3),
    'a placement is not visited': (
        'manager-review/delay', f'{IN_CARE}; wait 80; looked-after-review-held; wait 30'),
    'a review conference is never held': (
        'manager-review/delay', f'{COUNCIL} significant-harm; {PROTECTED}' + f'; {FORTNIGHTS}' * 6),
    'a worker turns down a referral alone': (
        'decide-on-harm', f'{COUNCIL} neglect; referral-received; wait 1; no-further-action reason=Advice_given'),
    'a manager turns down abuse without naming it': (
        'strategy-discussion', f'{COUNCIL} abuse; referral-received; no-further-action {APPROVED}'),
    'a baby is due with no safety plan': (
        'plan-for-baby', 'facts record-keeper=social-worker unborn-child expected-birth=2025-06-10 significant-harm; '
                         f'{PROTECTED}; {FORTNIGHTS}; {FORTNIGHTS}'),
    'a school never sends its second concern': (
        'refer', f'{SCHOOL} neglect; {REFUSED}; early-help-began; wait 20; facts abuse; wait 30; early-help-reviewed'),
    'a challenge gets no answer': ('challenge-result', f'{SCHOOL} abuse; {REFUSED}; decision-challenged; wait 10'),
    'a family withdraws from early help': (
        'follow-up-declined-help', f'{EARLY_HELP}; wait 30; referral-details consent=refused'),
    'a GP closes before hearing anything': ('chase-referral', f'{GP} neglect; referral-sent; wait 7; case-closed'),
}


class OrdinaryCases(unittest.TestCase):
    def test_a_case_that_went_well_is_quiet(self):
        for name, (status, moves) in QUIET.items():
            with self.subTest(name):
                view = play(moves).view
                self.assertEqual((view.status, view.is_urgent, [task.id for task in view.tasks if task.rank >= 2]),
                                 (status, False, []))

    def test_a_case_that_needs_action_says_so_today_and_months_later(self):
        for name, (step, moves) in NEEDS_ACTION.items():
            for case in play(moves), play(moves, 'wait 90'):
                with self.subTest(name, on=case.now.date()):
                    self.assertTrue(case.view.is_urgent)
                    self.assertIn(step, [task.step for task in case.view.tasks if task.rank >= 2])


if __name__ == '__main__':
    unittest.main()
