# SPDX-License-Identifier: LGPL-2.1-or-later
"""A worrying entry in a child's case always changes the answer."""
import unittest

from case import Case

COUNCIL, SCHOOL = 'facts record-keeper=social-worker age=9', 'facts record-keeper=safeguarding-lead age=9'
ON_PLAN = f'{COUNCIL}; child-seen; initial-conference-held plan=yes'
DEATH_FACTS = ('death-expected', 'death-external-cause', 'death-sudden-unexplained', 'death-in-custody',
               'death-possibly-unnatural', 'unattended-stillbirth', 'abuse-possible-cause-of-death')


def play(moves):
    return Case().then(*moves.split('; '))


def list_steps(moves):
    return {task.step for task in play(moves).view.tasks}


def list_new_notices(before, entry):
    return set(play(f'{before}; {entry}').result.summary.notices) - set(play(before).result.summary.notices)


class SuspectedAbuse(unittest.TestCase):
    def test_it_is_a_report_of_abuse(self):
        for before in SCHOOL, f'{SCHOOL} additional-need; early-help-began', COUNCIL, ON_PLAN:
            self.assertTrue(play(f'{before}; abuse-suspected').view.is_urgent)
            self.assertEqual(play(f'{before}; abuse-suspected').view, play(f'{before}; facts abuse').view)

    def test_after_a_death_the_joint_response_leads(self):
        for between in '', 'joint-response-not-needed; wait 30; ':
            moves = f'{COUNCIL}; child-death-known; {between}abuse-suspected'
            self.assertRegex(play(moves).result.summary.steps[0].checklist_id, '^child-death-response')
            self.assertIn('strategy-discussion', list_steps(moves))

    def test_nothing_is_asked_for_the_child_who_died(self):
        for keeper in COUNCIL, SCHOOL:
            died = f'{keeper}; child-death-known'
            self.assertFalse(list_steps(f'{died}; abuse-suspected') & {'make-safe', 'keep-child-with-you'})
            self.assertEqual(list_new_notices(died, 'abuse-suspected'), set())
        self.assertIn('make-safe', list_steps(f'{COUNCIL}; child-death-known; facts abuse'))


class FactsAboutADeath(unittest.TestCase):
    ASK = 'ask-whether-died'

    def test_each_asks_today_and_assumes_nothing(self):
        for fact in DEATH_FACTS:
            moves = f'{ON_PLAN}; facts {fact}'
            self.assertRegex(play(moves).result.summary.steps[0].checklist_id, f'^{self.ASK}')
            self.assertEqual(play(moves).view.urgency, 'today')
            self.assertEqual(list_steps(moves), list_steps(ON_PLAN) | {self.ASK})

    def test_either_answer_ends_it(self):
        asked = f'{ON_PLAN}; facts death-sudden-unexplained id=d'
        for answer in 'facts child-died=no', f'tick {self.ASK}', 'retract d':
            self.assertEqual(list_steps(f'{asked}; {answer}'), list_steps(ON_PLAN))
        for answer in 'child-death-known', 'facts child-died':
            self.assertEqual(list_steps(f'{asked}; {answer}'), list_steps(f'{ON_PLAN}; {answer}'))

    def test_it_is_not_asked_if_the_record_says(self):
        for entries in ('facts death-in-custody child-died', 'facts death-in-custody child-died=no',
                        'child-death-known; facts death-in-custody', 'facts death-in-custody=no'):
            self.assertNotIn(self.ASK, list_steps(f'{ON_PLAN}; {entries}') or {self.ASK})

    def test_it_is_asked_if_the_answer_is_not_known(self):
        self.assertIn(self.ASK, list_steps(f'{ON_PLAN}; facts death-in-custody child-died=unknown'))

    def test_an_earlier_no_or_a_closure_does_not_hide_it(self):
        for before in f'{ON_PLAN}; facts child-died=no; wait 9', f'{COUNCIL}; case-closed':
            self.assertIn(self.ASK, list_steps(f'{before}; facts death-external-cause'))


class HappenedAgain(unittest.TestCase):
    def test_on_its_own_it_gets_a_notice(self):
        self.assertEqual(len(list_new_notices(f'{SCHOOL} neglect; referral-sent', 'facts happened-again')), 1)

    def test_it_is_quiet_if_it_is_about_a_report(self):
        for entries in ('facts neglect happened-again', 'facts neglect; facts happened-again',
                        'facts happened-again=no', 'observed indicators=health-care/often-missed happened-again'):
            notices = play(f'{SCHOOL} neglect; referral-sent; {entries}').result.summary.notices
            self.assertFalse([notice for notice in notices if 'no effect' in notice])


class Consent(unittest.TestCase):
    UNSAFE = 'referral-details consent=not-safe'

    def test_not_safe_warns_against_telling_the_family(self):
        for facts in 'neglect', 'additional-need':
            self.assertEqual(play(f'{SCHOOL} {facts}').view.family, 'yes')
            for later in '', '; referral-details strengths=Kind', '; referral-sent; no-further-action':
                self.assertEqual(play(f'{SCHOOL} {facts}; {self.UNSAFE}{later}').view.family, 'not-first')

    def test_a_later_answer_replaces_it(self):
        for answer in 'given', 'refused':
            later = f'{self.UNSAFE}; referral-details consent={answer}'
            self.assertEqual(play(f'{SCHOOL} neglect; {later}').view.family, 'yes')
            self.assertEqual(play(f'{SCHOOL} sexual-abuse; {later}').view.family, 'not-first')

    def test_not_asking_keeps_it(self):
        moves = f'{SCHOOL} neglect; {self.UNSAFE}; referral-details consent=not-asked'
        self.assertEqual(play(moves).view.family, 'not-first')

    def test_no_advice_says_to_involve_the_parents(self):
        assessing = f'{COUNCIL} significant-welfare-concern; referral-received; referral-decided'
        advice = [{item.id.partition('@')[0] for item in play(moves).result.checklist}
                  for moves in (assessing, f'{assessing}; {self.UNSAFE}')]
        self.assertEqual(advice[0] - advice[1], {'assessment/prepare/family'})


class AcceptedAfterRefusal(unittest.TestCase):
    REFUSED = (f'{COUNCIL} neglect; referral-received; no-further-action approved-by=team_manager reason=Agreed; '
               'early-help-began; wait 9')

    def names_assessment(self, entries):
        notices = play(f'{self.REFUSED}; {entries}').result.summary.notices
        return any('Assessment started' in notice for notice in notices)

    def test_the_notice_is_given_during_early_help(self):
        self.assertTrue(self.names_assessment('referral-decided'))
        self.assertFalse(self.names_assessment('referral-decided; assessment-started'))
        self.assertFalse(self.names_assessment('referral-sent; referral-decided'))


if __name__ == '__main__':
    unittest.main()
