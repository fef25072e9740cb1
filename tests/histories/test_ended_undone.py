# SPDX-License-Identifier: LGPL-2.1-or-later
"""Work that ends without being done is listed, and can be brought back."""
import json
import unittest

from case import play
from generator import APPROVED, ASSESSMENT, CARE, COUNCIL, NEED_PLAN, PROTECTION_PLAN, SCHOOL

DECISION = f'report-decided outcome=no-harm {APPROVED} covers='
RULED_OUT = play(COUNCIL, NEED_PLAN, 'facts forced-marriage id=r; tick', f'{DECISION}r id=d')
REOPEN = 'step-reopened step=strategy-discussion@r id=again'
LINE = 'This ended without being recorded as done: the strategy discussion.'


class Listing(unittest.TestCase):
    def test_the_summary_has_one_line_after_the_entry_and_the_list_stays(self):
        self.assertEqual((RULED_OUT.result.summary.notices.count(LINE), RULED_OUT.view.is_urgent), (1, False))
        later = RULED_OUT.then('wait 7; child-seen')
        self.assertEqual((LINE in later.result.summary.notices, later.ended), (False, ['strategy-discussion']))

    def test_both_forms_of_json_have_it(self):
        result = RULED_OUT.result
        for holder in json.loads(result.to_json())['result'], json.loads(result.to_brief_json()):
            self.assertEqual([item['id'] for item in holder['ended_undone']], ['strategy-discussion@r'])

    def test_a_closed_case_names_it_and_says_that_the_warning_ended(self):
        closed = RULED_OUT.then(f'case-closed {APPROVED}')
        self.assertEqual(closed.view.status, 'closed')
        self.assertTrue(closed.then('wait 90').result.summary.headline.endswith(LINE))
        self.assertIn('The warning about telling the family has ended.', closed.result.summary.notices)

    def test_a_new_episode_starts_a_new_list(self):
        case = RULED_OUT.then(f'case-closed {APPROVED}; wait 90; referral-received')
        self.assertEqual((case.view.status, case.ended), ('open', []))

    def test_a_well_run_case_has_none(self):
        for work in (NEED_PLAN, f'{PROTECTION_PLAN}; review-conference-held; child-protection-plan-ended',
                     f'{CARE}; tick; ceased-to-be-looked-after',
                     'referral-received; referral-decided; no-further-action'):
            case = play(f'{COUNCIL} neglect', work, 'case-closed')
            self.assertEqual((case.view.status, case.ended), ('closed', []), work)

    def test_leaving_care_after_13_weeks_names_the_assessment_of_needs(self):
        """Earlier periods count towards the 13 weeks (Care Planning Regulations, regulation 40)."""
        begin, end = 'became-looked-after', 'ceased-to-be-looked-after'
        for moves, is_named in ((f'{begin}; wait 60', False), (f'{begin}; wait 90', False),
                                (f'{begin}; wait 91', True), (f'{begin}; wait 200', True),
                                (f'{begin}; wait 80; {end}; wait 20; {begin}; wait 30', True),
                                (f'{begin}; wait 91; tick leaving-care-assessment', False)):
            with self.subTest(moves):
                case = play(f'{COUNCIL} date-of-birth=2008-12-01', moves, end)
                self.assertEqual('leaving-care-assessment' in case.ended, is_named)

    def test_an_ending_does_not_replace_work_that_was_under_way_or_late(self):
        for steps, moves in (
                (['assessment'], 'referral-received; strategy-discussion enquiry=no; child-seen; case-closed'),
                (['assessment'], 'facts significant-welfare-concern; referral-received; child-seen; '
                                 'facts bullying id=b; no-further-action covers=b'),
                (['referral-decision'], 'facts significant-welfare-concern; referral-received; facts bullying id=b; '
                                        'early-help-began covers=b'),
                (['initial-conference'], 'referral-received; strategy-discussion; child-seen; assessment-completed; '
                                         f'section-47-enquiry-completed {APPROVED}; no-further-action'),
                (['temporary-approval'], 'became-looked-after placement-type=temporary-carer; placement-made'),
                (['still-missing'], 'went-missing; tick; wait 2; child-seen at=2025-03-03'),
                (['assessment'], 'referral-received; child-seen; wait 20; case-closed'),
                (['referral-decision'], 'child-in-need-plan-began; wait 1; referral-received; '
                                        'imported stage=child-in-need-plan at=2025-03-04'),
                (['unsuitable-accommodation'], 'home-changed lives=bed-and-breakfast; home-changed lives=abroad'),
                (['assessment'], 'facts neglect; referral-received; referral-decided; child-seen; facts neglect id=b; '
                                 'no-further-action covers=b'),
                (['contact-decision'], 'referral-received; referral-decided; contact-received; assessment-started'),
                (['confirm-legal-basis'], 'became-looked-after; taken-into-police-protection; wait 5; '
                                          'looked-after-review-held'),
                (['first-review-conference'], f'{PROTECTION_PLAN}; conference-held-elsewhere'),
                (['first-review-conference', 'manager-review/delay'],
                 f'{PROTECTION_PLAN}; wait 200; child-protection-plan-ended')):
            self.assertEqual(play(COUNCIL, moves).ended, steps)

    def test_news_of_an_earlier_referral_does_not_replace_the_work_on_a_later_one(self):
        first, second = f'{SCHOOL} neglect; referral-sent; referral-decided', 'facts sexual-abuse id=r; referral-sent'
        self.assertIn('chase-referral', play(first, 'case-closed; wait 20', second, 'assessment-completed').ended)
        self.assertIn('challenge-decision',
                      play(first, second, 'no-further-action covers=r; wait 1; child-in-need-plan-began').ended)

    def test_a_bare_decision_does_not_overturn_a_refusal(self):
        case = play(f'{SCHOOL} sexual-abuse; referral-sent; no-further-action; referral-decided')
        self.assertEqual(case.ended, ['challenge-decision'])

    def test_a_move_does_not_replace_an_overdue_statutory_visit(self):
        case = play(COUNCIL, 'private-fostering-notified; private-fostering-visited; wait 90; transferred-out')
        self.assertIn('private-fostering-visit-in-the-first-year', case.ended)

    def test_an_import_does_not_replace_the_response_to_suspected_harm(self):
        self.assertIn('strategy-discussion',
                      play(f'{COUNCIL} sexual-abuse; imported stage=child-protection-plan at=2025-03-03').ended)

    def test_recording_the_work_afterwards_takes_it_off_the_list(self):
        case = play(f'{COUNCIL} person-posing-a-risk id=r; referral-received; assessment-started; child-seen',
                    'case-closed')
        self.assertEqual(case.ended, ['assess-person', 'assessment'])
        self.assertEqual(case.then('assessment-completed; wait 5; step-done step=assess-person@r').ended, [])


class Reopening(unittest.TestCase):
    def is_open(self, *moves):
        return 'strategy-discussion@r' in RULED_OUT.then(*moves).view.ids

    def test_the_form_offers_the_list(self):
        [step] = [step for step in RULED_OUT.result.next_steps if step.act == 'step-reopened']
        self.assertEqual([choice['enum'] for choice in step.schema['properties']['step']['oneOf']],
                         [['strategy-discussion@r']])

    def test_it_lasts_until_it_is_done_or_a_later_decision_names_it(self):
        for entry in ('', f'case-closed {APPROVED}', 'signs-of-harm-decided', 'section-47-enquiry-started', 'retract d',
                      'correct d by=social_worker', 'report-decided covers=r outcome=no-harm reason=Unapproved'):
            self.assertTrue(self.is_open(REOPEN, entry), entry)
        for entry in ('strategy-discussion', f'{DECISION}r', f'{DECISION}again', 'retract again'):
            self.assertFalse(self.is_open(REOPEN, entry), entry)

    def test_twice_backdated_and_after_closure(self):
        self.assertEqual(RULED_OUT.then(REOPEN, REOPEN + '2').view, RULED_OUT.then(REOPEN).view)
        self.assertTrue(self.is_open(f'{REOPEN} at=2025-01-01'))
        view = RULED_OUT.then(f'case-closed {APPROVED}; wait 90', REOPEN).view
        self.assertEqual((view.status, view.is_urgent, view.family), ('open', True, 'not-first'))

    def test_a_duty_keeps_its_due_date(self):
        case = play(COUNCIL, ASSESSMENT, 'wait 3; case-closed; wait 90; step-reopened step=assessment id=again')
        self.assertEqual([(task.id, task.due, task.is_overdue) for task in case.view.tasks],
                         [('assessment', '2025-05-08', True), ('assessment/see-again@e2', '', False)])
        for entry in ('assessment-completed', f'{DECISION}again'):
            self.assertEqual(case.then(entry).view.status, 'closed')

    def test_an_unknown_or_finished_task_gets_a_notice(self):
        for step in ('', 'step=nothing@r', 'step=referral-decision'):
            case = RULED_OUT.then(f'step-reopened {step}')
            self.assertEqual(case.view, RULED_OUT.view)
            self.assertIn('event-not-counted', [finding.code for finding in case.result.findings])


if __name__ == '__main__':
    unittest.main()
