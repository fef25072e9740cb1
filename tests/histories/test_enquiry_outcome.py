# SPDX-License-Identifier: LGPL-2.1-or-later
"""A conference follows an enquiry only if the concerns are substantiated (Working Together 2023, pages 91 and 92)."""
import json
import tempfile
import unittest
from pathlib import Path

import safeguard
from case import Case, play

REPORT = 'facts record-keeper=social-worker age=9 abuse; referral-received; strategy-discussion'
ENQUIRY = f'{REPORT}; child-seen; wait 5'
DONE = 'section-47-enquiry-completed'
NO, YES = f'{DONE} conference=no', f'{DONE} conference=yes'


def notices(case):
    return set(case.result.summary.notices)


class Outcome(unittest.TestCase):
    def test_only_no_ends_the_conference(self):
        for moves, is_due in ((DONE, True), (YES, True), (NO, False), (f'{NO}; {NO}', False), (f'{DONE}; {NO}', False),
                              (f'{DONE} id=e; correct e conference=no', False), (f'{NO} id=e; retract e', True),
                              (f'{NO} id=e; correct e conference=yes', True)):
            with self.subTest(moves):
                case = play(ENQUIRY, moves, 'wait 30')
                self.assertIn('assessment', case.view.steps)
                self.assertEqual('initial-conference' in case.view.steps, is_due)

    def test_a_school_is_told_that_a_conference_follows_once_that_is_decided(self):
        school = 'facts record-keeper=teacher abuse; referral-sent; strategy-discussion; tick'
        maybe, certain = 'If a conference is called', 'A child protection conference will be held'
        for moves, expected in ((DONE, {maybe}), (YES, {certain}), (f'{NO}; {YES}', {certain}), (NO, set()),
                                (f'{YES} id=e; retract e; {DONE}', {maybe}), (f'{YES}; conference-not-required', set()),
                                (f'{YES}; initial-conference-held', set())):
            with self.subTest(moves):
                said = ' '.join(notices(play(school, moves)))
                self.assertEqual({words for words in (maybe, certain) if words in said}, expected)

    def test_it_does_what_two_entries_did(self):
        for before in ENQUIRY, REPORT, f'{ENQUIRY}; assessment-completed', f'{ENQUIRY}; facts sexual-abuse':
            for after in '', 'case-closed':
                with self.subTest(before=before, after=after):
                    one, two = play(before, NO, after), play(before, DONE, 'conference-not-required', after)
                    self.assertTrue(one.result.checklist)
                    self.assertEqual((one.view.status, one.view.steps, one.view.family, one.ended),
                                     (two.view.status, two.view.steps, two.view.family, two.ended))

    def test_it_does_not_end_the_work_of_a_move(self):
        moved_in = play('facts record-keeper=social-worker; transferred-in', ENQUIRY)
        self.assertLessEqual({'transfer-in-conference', 'handover-in'}, moved_in.then(NO).view.steps)
        self.assertEqual(len(notices(moved_in.then(NO)) - notices(moved_in.then(YES))), 1)
        self.assertIn('handover-out', play(ENQUIRY, 'transferred-out', NO).view.steps)

    def test_a_missing_outcome_names_the_entry_unless_there_is_harm(self):
        def has_hint(*moves):
            return any('Conference not required' in notice for notice in notices(play(*moves)))

        self.assertTrue(has_hint(ENQUIRY, DONE))
        for moves in (YES, NO, f'{DONE}; facts sexual-abuse', f'{DONE}; initial-conference-held',
                      f'judgement level=4 by=social_worker reason=Substantiated; {DONE}', f'transferred-in; {DONE}'):
            with self.subTest(moves):
                self.assertFalse(has_hint(ENQUIRY, moves))

    def test_yes_after_no_is_reported(self):
        before = play(ENQUIRY, f'{NO} id=first')
        [notice] = notices(before.then(YES)) - notices(before)
        corrected = before.then(YES, 'retract first')
        self.assertNotIn(notice, notices(corrected))
        self.assertIn('initial-conference', corrected.view.steps)

    def test_the_answer_must_be_yes_or_no(self):
        with self.assertRaises(safeguard.Error):
            play(ENQUIRY, f'{DONE} conference=perhaps')


class SecondEnquiry(unittest.TestCase):
    """The first enquiry's finding stands (Working Together 2023, page 92)."""
    AGAIN = 'facts unexplained-injury id=bruise; strategy-discussion; child-seen'

    def test_its_no_keeps_the_conference_and_says_how_to_end_it(self):
        for moves in (f'{YES}; {self.AGAIN}; {NO}', f'{YES}; {self.AGAIN}; {NO} covers=bruise',
                      f'{YES}; {self.AGAIN}; {NO}; {NO}', f'{YES}; {self.AGAIN}; {YES}; {NO}',
                      f'{self.AGAIN}; {YES}; {NO} covers=bruise', f'{YES}; facts unexplained-injury; {NO}',
                      f'{YES}; facts neglect; {NO}', f'{YES}; facts sexual-abuse; {NO}; child-seen; {NO}',
                      f'{YES}; facts neglect id=first; facts sexual-abuse; '
                      f'strategy-discussion enquiry=no covers=first; {NO}'):
            with self.subTest(moves):
                case = play(ENQUIRY, moves)
                self.assertEqual(case.view.steps & {'section-47-enquiry', 'initial-conference'}, {'initial-conference'})
                self.assertTrue(any('Conference not required' in notice for notice in notices(case)))

    def test_the_same_enquiry_can_change_its_outcome(self):
        for between in ('judgement level=4 by=social_worker reason=Substantiated',
                        'facts unexplained-injury; strategy-discussion enquiry=no'):
            with self.subTest(between):
                before = play(ENQUIRY, YES, between)
                self.assertIn('initial-conference', before.view.steps)
                self.assertNotIn('initial-conference', before.then(NO).view.steps)

    def test_these_still_end_it(self):
        closed = 'assessment-completed; case-closed approved-by=manager reason=Agreed; wait 90'
        for moves in (f'{YES}; {NO}', f'{DONE}; {self.AGAIN}; {NO}',
                      f'{YES}; {self.AGAIN}; {NO}; conference-not-required',
                      f'{YES} id=first; {self.AGAIN}; {NO}; retract first',
                      f'{YES}; initial-conference-held plan=no; {self.AGAIN}; {NO}',
                      f'initial-conference-held plan=no; {YES}; {closed}; {ENQUIRY}; {NO}',
                      f'{YES}; {closed}; {ENQUIRY}; {NO}'):
            with self.subTest(moves):
                case = play(ENQUIRY, moves)
                self.assertTrue(case.result.checklist)
                self.assertNotIn('initial-conference', case.view.steps)


class OlderOverlay(unittest.TestCase):
    BOOKED = {'conference': {'name': 'Conference booked', 'type': 'yes-or-no'}}

    def steps(self, casework, *moves):
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder, 'ours.yaml')
            path.write_text(json.dumps({'safeguard-pack': 1, 'id': 'ours', 'needs-library': '1.8', 'overlays': ['kent'],
                                        'in-force': {'from': '2025-01-01'}, 'casework': casework}))
            return Case('kent', (str(path),)).then(ENQUIRY, *moves).view.steps

    def test_its_own_field_keeps_its_meaning(self):
        dated = {'conference': {'name': 'Conference booked', 'type': 'date'}}
        own_event = {'enquiry-signed-off': {'name': 'Signed off', 'fields': self.BOOKED},
                     DONE: {'when': ['enquiry-signed-off']}}
        for events, move in (({DONE: {'fields': self.BOOKED}}, NO),
                             ({DONE: {'fields': dated}}, f'{DONE} conference=2025-03-20'),
                             (own_event, 'enquiry-signed-off conference=no')):
            with self.subTest(move):
                steps = self.steps({'events': events}, move)
                self.assertEqual(steps & {'section-47-enquiry', 'initial-conference'}, {'initial-conference'})

    def test_a_field_of_another_event_changes_nothing(self):
        steps = self.steps({'events': {'strategy-discussion': {'fields': self.BOOKED}}}, NO)
        self.assertEqual(steps & {'assessment', 'initial-conference'}, {'assessment'})

    def test_its_own_term_keeps_its_meaning(self):
        casework = {'terms': {'conference': ['initial-conference-held']},
                    'steps': {'send-minutes': {'starts': ['conference'], 'do': 'Send the minutes.'}}}
        self.assertNotIn('send-minutes', self.steps(casework, YES))
        self.assertIn('send-minutes', self.steps(casework, YES, 'initial-conference-held'))


class TwoEnquiries(unittest.TestCase):
    ONE = ('facts record-keeper=social-worker age=9; child-in-need-plan-began; facts non-accidental-injury id=a; '
           'strategy-discussion covers=a enquiry; child-seen alone; tick')
    TWO = f'{ONE}; wait 7; facts sexual-abuse id=b; strategy-discussion covers=b enquiry; child-seen alone; tick'
    QUESTION = 'ask-about-enquiries'

    def buttons(self, case):
        return [item for item in case.result.checklist if item.act == DONE and item.state == 'due']

    def press(self, case, number):
        covers = self.buttons(case)[number].fields.get('covers')
        return case.then(f'{NO} covers={covers}' if covers else NO)

    def test_each_button_ends_only_its_own_enquiry(self):
        for case in play(self.TWO), play(self.TWO.replace(' covers=a', '').replace(' covers=b', '')):
            for number in 0, 1:
                with self.subTest(case=str(case), number=number):
                    after = self.press(case, number)
                    self.assertEqual([item.id for item in self.buttons(after)], [self.buttons(case)[1 - number].id])
                    self.assertIn('initial-conference', after.view.steps)
                    self.assertEqual(self.press(after, 0).view.steps, case.then(f'{NO} covers=a,b').view.steps)

    def test_one_enquiry_needs_no_covers(self):
        button, = self.buttons(play(self.ONE))
        self.assertFalse(button.fields)

    def test_one_outcome_for_both_gets_a_routine_question(self):
        task, = [task for task in play(self.TWO, NO, 'wait 60').view.tasks if task.step == self.QUESTION]
        self.assertEqual(task.rank, 1)

    def test_other_outcomes_do_not(self):
        for moves in ((self.ONE, NO), (self.TWO, YES), (self.TWO, f'{NO} covers=a,b'), (self.TWO, f'{NO} covers=a', NO),
                      (self.ONE, 'wait 5; strategy-discussion', NO), (self.TWO, 'wait 100', f'{NO} at=2025-03-11')):
            with self.subTest(moves):
                steps = play(*moves).view.steps
                self.assertTrue(steps)
                self.assertNotIn(self.QUESTION, steps)

    def test_each_true_answer_ends_the_question(self):
        case = play(self.TWO, f'{NO} id=outcome')
        for answer in f'tick {self.QUESTION}', NO, 'correct outcome covers=a':
            self.assertNotIn(self.QUESTION, case.then(answer).view.steps)
        self.assertEqual(len(self.buttons(case.then('correct outcome covers=a'))), 1)
        closure = 'child-in-need-plan-ended; case-closed approved-by=team_manager reason=Safe'
        self.assertEqual(case.then(closure).view.status, 'closed')


if __name__ == '__main__':
    unittest.main()
