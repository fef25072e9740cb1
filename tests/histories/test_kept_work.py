# SPDX-License-Identifier: LGPL-2.1-or-later
"""Work ends only when it should, and each question has a way out. The histories are invented and model-labelled.

Each begins on Monday 3 March 2025.
"""
import json
import tempfile
import unittest
from pathlib import Path

import safeguard
from case import Case, play
from generator import APPROVED, COUNCIL, SCHOOL
from test_endings import HistoryTest

CLOSE = f'case-closed {APPROVED}'
NEED = f'{COUNCIL} significant-welfare-concern; referral-received; referral-decided'
SEEN = f'{NEED}; child-seen'
CARE = f'{COUNCIL}; became-looked-after'
TEMPORARY = 'placement-type=temporary-carer'
ENQUIRY = f'{COUNCIL} abuse id=a; referral-received; referral-decided; strategy-discussion; child-seen; tick'
OUTCOME = 'section-47-enquiry-completed'
PLAN = f'{ENQUIRY}; {OUTCOME} conference=yes; assessment-completed; initial-conference-held plan=yes; child-seen'
OLD = 'typed-late'


def list_dates(step, *moves):
    return [task.due[:10] for task in play(*moves).view.tasks if task.step == step]


class Care(HistoryTest):
    def test_a_changed_type_or_an_import_gives_no_date(self):
        for start in f'{CARE} placement-type=other', f'{COUNCIL}; imported stage=looked-after at=2025-03-03':
            self.assertEqual(list_dates('temporary-approval', start, f'wait 1; placement-described {TEMPORARY}'), [''])

    def test_a_return_home_counts_from_the_move(self):
        moves = 'wait 14; home-changed lives=with-parent; wait 2; placement-described'
        self.assertEqual(list_dates('assess-parent', CARE, f'{moves} placement-type=parent-before-assessment'),
                         ['2025-03-31'])

    def test_a_carer_from_before_care_keeps_the_task(self):
        for days, due in (1, '2025-06-22'), (10, '2025-07-02'):
            moves = COUNCIL, f'placement-made {TEMPORARY}; wait {days}; became-looked-after'
            self.assertEqual(list_dates('temporary-approval', *moves), [due])

    def test_a_second_period_of_care_does_not_inherit_the_carer(self):
        self.expect('looked-after-first-visit -temporary-approval', f'{CARE} {TEMPORARY}',
                    'wait 3; ceased-to-be-looked-after; wait 3; became-looked-after')

    def test_work_in_care_asks_when_care_began(self):
        for entry in 'placement-made', 'looked-after-child-visited', 'looked-after-review-held', 'facts looked-after':
            self.expect('ask-when-care-began -urgent', SEEN, entry)
            self.expect('-ask-when-care-began', SCHOOL, entry)
        asked = f'{SEEN}; facts looked-after'
        self.expect('ask-when-care-began urgent', asked, 'wait 8')
        for answer in ('became-looked-after', 'facts looked-after=no', 'transferred-out', CLOSE, 'child-death-known',
                       'tick ask-when-care-began; wait 7; facts looked-after'):
            self.expect('-ask-when-care-began', asked, answer)

    def test_it_is_not_asked_just_after_care_or_of_an_adult(self):
        left = f'{CARE}; ceased-to-be-looked-after'
        self.expect('-ask-when-care-began', left, 'wait 80; looked-after-review-held')
        self.expect('ask-when-care-began', left, 'wait 100; looked-after-review-held')
        self.expect('-ask-when-care-began', 'facts record-keeper=social-worker age=19 looked-after')


class FosterCare(HistoryTest):
    PLACED = f'{CARE} placement-type=foster-care'

    def test_one_task_asks_about_the_carer(self):
        visit = 'wait 2; looked-after-child-visited placement-type=foster-care'
        self.assertEqual(list_dates('ask-about-foster-carer', self.PLACED, visit), ['2025-03-10'])
        self.expect('-ask-about-foster-carer', f'{CARE} placement-type=other')
        self.expect('-ask-about-foster-carer', f'{SCHOOL}; became-looked-after placement-type=foster-care')
        self.expect('ask-about-foster-carer', COUNCIL, 'placement-made placement-type=foster-care; wait 1',
                    'became-looked-after')
        for answer in 'tick ask-about-foster-carer', 'placement-described placement-type=other':
            self.expect('-ask-about-foster-carer -temporary-approval', self.PLACED, answer, visit)

    def test_a_late_answer_counts_from_the_placement(self):
        self.assertEqual(list_dates('temporary-approval', self.PLACED, f'wait 20; placement-described {TEMPORARY}'),
                         ['2025-06-22'])

    def test_it_does_not_approve_a_temporary_carer(self):
        visited = f'{CARE} {TEMPORARY}; wait 2; looked-after-child-visited placement-type=foster-care'
        self.expect('temporary-approval -ask-about-foster-carer', visited)
        self.assertEqual(list_dates('looked-after-visit', visited), ['2025-03-12'])

    def test_only_a_correction_to_the_type_answers_it(self):
        self.expect('ask-about-foster-carer', f'{self.PLACED} id=p; wait 2; correct p at=2025-03-04')
        self.expect('-ask-about-foster-carer', f'{self.PLACED} id=p; correct p placement-type=other')


class Orders(HistoryTest):
    def test_an_order_during_police_protection_asks_for_its_end(self):
        protected, order = f'{COUNCIL} abuse; taken-into-police-protection; wait 2', 'emergency-protection-order-made'
        self.expect('ask-when-order-ends', protected, order)
        self.expect('ask-when-order-ends', protected, 'police-protection-ended', order)
        self.expect('-ask-when-order-ends', f'{COUNCIL} abuse', order)
        answered = protected, f'{order} id=o; correct o until=2025-03-10'
        self.expect('-ask-when-order-ends', *answered)
        self.assertEqual(list_dates('emergency-protection-order', *answered), ['2025-03-10'])


class Decisions(HistoryTest):
    REFUSED = f'{COUNCIL} significant-welfare-concern; referral-received; no-further-action {APPROVED}'
    ACCEPTED = 'referral-decided reason=Overturned'
    NO = f'{ENQUIRY}; wait 2; {OUTCOME} conference=no {APPROVED}'

    def test_an_overturned_refusal_counts_from_the_referral(self):
        for moves in self.ACCEPTED, 'referral-decided; assessment-started':
            self.assertEqual(list_dates('assessment', self.REFUSED, 'wait 3', moves), list_dates('assessment', NEED))
        self.assertEqual(list_dates('assessment', self.REFUSED, 'wait 42', self.ACCEPTED),
                         list_dates('assessment', 'wait 42', NEED))

    def test_an_acceptance_with_no_reason_asks(self):
        asked = f'{self.REFUSED}; wait 1; referral-decided'
        self.expect('urgent ask-whether-accepted -assessment', asked)
        for answer in 'no-further-action', 'case-closed', 'tick ask-whether-accepted':
            self.expect('closed', asked, answer)
        self.expect('-ask-whether-accepted -assessment', asked, 'early-help-began')

    def test_some_refusals_are_not_overturned(self):
        for between in '', f'{OLD}; wait 2', 'early-help-began; wait 2':
            self.expect('-assessment -ask-whether-accepted', self.REFUSED, between, self.ACCEPTED)

    def test_a_later_yes_restores_the_conference(self):
        """Fifteen working days from 3 March end on 24 March, and from 10 March on 31 March."""
        yes = f'wait 5; {OUTCOME} conference=yes'
        self.assertEqual(list_dates('initial-conference', self.NO, yes), ['2025-03-24'])
        self.assertEqual(list_dates('initial-conference', self.NO, 'facts neglect', yes), ['2025-03-31'])
        self.expect('-initial-conference', self.NO, yes, 'conference-not-required')

    def test_refusing_a_later_report_leaves_the_assessment(self):
        later = f'{SEEN}; wait 7; facts domestic-abuse id=c; no-further-action covers=c'
        self.expect('open assessment -decide-on-harm', f'{later} {APPROVED}')
        self.expect('open assessment decide-on-harm', later)
        self.expect('closed', f'{later} {APPROVED}', CLOSE)
        self.expect('closed', f'{later} {APPROVED}', OLD)
        self.expect('closed', SEEN, f'facts domestic-abuse id=c; wait 7; no-further-action covers=c {APPROVED}')

    def test_a_referrer_can_challenge_it_when_the_keeper_is_not_known(self):
        accepted = 'facts significant-welfare-concern reporter=nurse; referral-received; referral-decided; wait 7'
        refused = 'facts forced-marriage id=c reporter=nurse; no-further-action covers=c'
        self.expect('open assessment challenge-decision', accepted, refused)
        self.expect('open assessment -challenge-decision', SEEN, 'wait 7', refused)

    def test_it_ends_no_task_of_another_report(self):
        before = play(f'{COUNCIL} sibling-harmed person-posing-a-risk; referral-received; referral-decided; wait 7')
        after = before.then(f'facts domestic-abuse id=c; no-further-action covers=c {APPROVED}')
        self.assertLessEqual(before.view.ids, after.view.ids)


class TwoAtOnce(HistoryTest):
    TWO = f'{ENQUIRY}; wait 3; facts sexual-abuse id=b; strategy-discussion covers=b id=d; child-seen; tick'

    def count_enquiries(self, *moves):
        return [task.act for task in play(*moves).view.tasks].count(OUTCOME)

    def test_an_outcome_ends_only_its_own_enquiry(self):
        self.assertEqual(self.count_enquiries(self.TWO), 2)
        first = f'{OUTCOME} covers=a conference=no'
        for moves in first, f'{first}; wait 1; {first}', f'{first}; {OLD}':
            self.expect('initial-conference section-47-enquiry@d', self.TWO, moves)
            self.assertEqual(self.count_enquiries(self.TWO, moves), 1)
        for moves in (f'{first}; {OUTCOME} covers=b conference=no', f'{OUTCOME} conference=no',
                      f'{OUTCOME} covers=a,b conference=no'):
            self.expect('-initial-conference -section-47-enquiry', self.TWO, moves)

    def test_the_summary_has_both_enquiries(self):
        steps = play(self.TWO).result.summary.steps
        self.assertEqual(sum((step.checklist_id or '').split('@')[0] == 'section-47-enquiry' for step in steps), 2)

    def test_a_conference_that_the_last_outcome_calls_for_is_not_doubted(self):
        def is_doubted(*moves):
            return any('Conference not required' in notice for notice in play(self.TWO, *moves).result.summary.notices)

        no, yes = f'{OUTCOME} covers=a conference=no', f'{OUTCOME} covers=b conference=yes'
        self.assertFalse(is_doubted(no, 'wait 2', yes))
        self.assertTrue(is_doubted(yes, 'wait 2', no))

    def test_a_discussion_can_stay_within_the_enquiry(self):
        for fields in 'covers=a,b', 'covers=b enquiry=no':
            self.assertEqual(self.count_enquiries(ENQUIRY, f'facts sexual-abuse id=b; strategy-discussion {fields}'), 1)

    def test_only_an_old_closure_ends_the_other_enquiry(self):
        closed = self.TWO, f'{OUTCOME} covers=b conference=no {APPROVED}; assessment-completed', CLOSE
        self.expect('open section-47-enquiry finish-closing', *closed)
        self.expect('closed', *closed, OLD)

    def test_each_challenge_needs_its_own_answer(self):
        one = f'{SCHOOL} abuse id=a; referral-sent; tick; no-further-action covers=a; decision-challenged id=x'
        both = f'{one}; wait 2; facts sexual-abuse id=b; referral-sent; no-further-action covers=b'
        both += '; decision-challenged id=y'
        self.expect('challenge-result@x -challenge-result@y', both, 'no-further-action covers=b')
        self.expect('-challenge-result@x challenge-result@y', both, 'step-done step=challenge-result@x')
        self.expect('-challenge-result', both, 'referral-decided')
        self.assertEqual(len(list_dates('challenge-result', one, 'wait 3; decision-challenged')), 1)


class Endings(HistoryTest):
    DOCTOR = 'act-on-indicator/health-care-vital-care-withheld'
    SIGN = f'{SCHOOL}; observed id=s indicators=health-care/vital-care-withheld'
    REFERRED = 'referral-sent; referral-decided'
    LEFT = f'{PLAN}; wait 7; transferred-out; child-protection-plan-ended {APPROVED}; {CLOSE}'

    def test_closure_does_not_replace_a_doctor(self):
        self.expect(f'open urgent {self.DOCTOR}', self.SIGN, self.REFERRED, 'wait 14; case-closed')
        for moves in ('wait 15; case-closed', f'case-closed; {OLD}', 'case-closed covers=s', 'case-closed; tick',
                      'facts seen-at-hospital; case-closed', 'case-closed; wait 1; facts seen-by-childrens-doctor'):
            self.expect(f'-{self.DOCTOR}', self.SIGN, self.REFERRED, moves)

    def test_a_child_left_alone_does_not_excuse_the_doctor(self):
        self.expect(f'{self.DOCTOR} -act-on-indicator/supervision-young-child-alone',
                    f'{self.SIGN},supervision/young-child-alone', self.REFERRED, 'case-closed')

    def test_a_move_on_a_plan_keeps_its_handover(self):
        self.expect('open urgent handover-out', self.LEFT)
        self.expect('handover-out', ENQUIRY, 'transferred-out; wait 7; initial-conference-held plan=yes')
        for answer in 'taken-over-elsewhere', 'other-area-told', 'tick handover-out', OLD:
            self.expect('closed', self.LEFT, answer)

    def test_the_new_council_gets_the_work(self):
        self.expect('transfer-in-conference -handover-out', self.LEFT, 'wait 2; move leeds')
        in_need = f'{SEEN}; assessment-completed; child-in-need-plan-began'
        self.expect('take-over -transfer-in-conference', in_need, 'transferred-out', CLOSE, 'wait 2; move leeds')
        self.expect('closed', in_need, CLOSE, 'wait 2; move leeds')

    def test_an_absence_just_after_an_assessment(self):
        assessed = f'{SCHOOL} neglect; referral-sent; referral-decided; wait 20; assessment-completed'
        self.expect('tell-of-absence', assessed, 'wait 27; first-day-absent')
        for between in 'wait 32', 'no-further-action', 'early-help-began':
            self.expect('-tell-of-absence', assessed, between, 'first-day-absent')


class Imports(HistoryTest):
    ASSESSMENT, ENQUIRY = (f'imported stage={stage} at=2025-03-03' for stage in ('assessment', 'section-47-enquiry'))
    CARE = [{'type': 'facts', 'at': '2024-06-03', 'record-keeper': 'social-worker', 'recorded': '2024-06-03T10:00'},
            {'type': 'imported', 'at': '2024-06-03', 'id': 'i', 'stage': 'looked-after',
             'not-held': ['looked-after-child-visited', 'looked-after-review-held']}]

    def test_an_import_asks_to_see_the_child(self):
        for days, due in (2, '2025-03-17'), (28, '2025-04-14'):
            self.assertEqual(list_dates('see-after-import', COUNCIL, f'wait {days}', self.ASSESSMENT), [due])
        self.expect('urgent see-after-import', COUNCIL, 'wait 2', self.ENQUIRY)

    def test_a_repeated_import_keeps_one_task(self):
        for moves in [self.ASSESSMENT] * 2, [self.ENQUIRY] * 2, [self.ASSESSMENT, self.ENQUIRY, self.ASSESSMENT]:
            tasks = [task for task in play(COUNCIL, *moves).view.tasks if task.act == 'child-seen']
            self.assertEqual([task.urgency == 'today' for task in tasks], [self.ENQUIRY in moves])

    def test_it_is_not_asked_twice(self):
        for moves in ('child-seen at=2025-03-05', 'assessment-completed at=2025-03-05', 'child-in-need-plan-began',
                      'facts abuse; strategy-discussion'):
            self.expect('-see-after-import', COUNCIL, 'wait 9', self.ASSESSMENT, moves)
        for before in f'{COUNCIL}; child-seen', 'facts record-keeper=social-worker unborn-child':
            self.expect('open -see-after-import', before, self.ASSESSMENT)

    def test_recorded_does_not_defeat_not_held(self):
        record = safeguard.Area.open('kent', now='2025-03-03').import_record('concern', self.CARE)
        for _ in 'as imported', 'as corrected':
            states = {item.act: str(item.state) for item in record.evaluate().checklist}
            self.assertEqual(states['looked-after-child-visited'], 'due')
            self.assertNotIn('overdue', states.values())
            record.correct('i', 'Wrong date', at='2024-06-04')

    def test_a_typed_date_excuses_nothing(self):
        late = 'wait 60; imported stage=looked-after at=2025-03-03 not-held=looked-after-child-visited'
        tasks = play(CARE, f'{late} migrated-on=2025-05-02').view.tasks
        self.assertIn('looked-after-first-visit', [task.step for task in tasks if task.is_overdue])


class EveryRecord(HistoryTest):
    UNSEEN = f'{COUNCIL} neglect; referral-received; assessment-started; wait 1; case-closed'

    def test_a_record_without_the_markers_needs_a_manager(self):
        for stored in '', 'stored-by-1.15', f'stored-by-1.15; {OLD}':
            self.expect('open manager-review', self.UNSEEN, stored)

    def test_the_markers_are_saved_as_they_were(self):
        case = play(self.UNSEEN, 'became-looked-after')
        for text in case.record.to_json(), case.then('stored-by-1.15').record.to_json():
            self.assertEqual(case.record.area.load(text).to_json(), text)

    def test_another_agency_cannot_approve(self):
        closed = 'sexual-abuse id=r; referral-received; child-seen; case-closed covers=r reason=Denied approved-by='
        for role in 'teacher', 'GP', 'police', 'housing_officer':
            self.expect('open manager-review not-first', f'{COUNCIL} {closed}{role}')
        self.expect('-manager-review -strategy-discussion', f'{COUNCIL} {closed}team_manager')

    def test_an_overlay_can_still_name_a_removed_state(self):
        step = {'starts': [['referral-chased', {'none': [{'is': 'ordered-today'}, 'screened-out']}]], 'do': 'Write.'}
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder, 'ours.yaml')
            path.write_text(json.dumps({'safeguard-pack': 1, 'id': 'ours', 'title': 'Ours', 'needs-library': '1.14',
                                        'overlays': 'kent', 'in-force': {'from': '2024-01-01'},
                                        'casework': {'steps': {'letter': step}}}))
            self.assertIn('letter', Case(packs=(str(path),)).then(SCHOOL, 'referral-chased').view.steps)


class Links(unittest.TestCase):
    def make(self, id, **facts):
        record = safeguard.Area.open('kent', now='2025-03-03').create('concern', id)
        record.add('facts', **facts)
        return record

    def test_whole_dates_of_birth_are_compared(self):
        theirs = self.make('s', record_keeper='teacher', date_of_birth='2018-06-27', sexual_abuse=True)
        for born in '2018-06-27', '2018-06':
            ours = self.make('c', record_keeper='social-worker', date_of_birth=born)
            ours.update_from(theirs, 'same-child')
            self.assertGreater(ours.revision, 1)
        with self.assertRaises(safeguard.Error) as raised:
            self.make('c', date_of_birth='2018-06-02').update_from(theirs, 'same-child')
        self.assertEqual(raised.exception.code, 'wrong-value')

    def test_a_sibling_in_danger_is_listed(self):
        for danger in True, False:
            theirs = self.make('s', record_keeper='teacher', immediate_danger=danger, additional_need=True)
            rows = self.make('c', record_keeper='social-worker', age=4).update_from(theirs, 'sibling').rows
            self.assertEqual('to-decide' in [row['outcome'] for row in rows], danger)


class EarlierHarm(HistoryTest):
    """Abuse is first suspected long after a seriously harmed child's case was closed."""
    ASK = 'ask-about-earlier-harm'
    WORK = f'referral-received; referral-decided; child-seen; tick; assessment-completed; {CLOSE}'
    ACCIDENT = f'{COUNCIL} child-seriously-harmed abuse-or-neglect-known-or-suspected=no; {WORK}'
    ASKED = f'{ACCIDENT}; wait 400; facts abuse'

    def test_a_routine_task_asks(self):
        for sign in 'abuse', 'non-accidental-injury', 'abuse-or-neglect-known-or-suspected':
            self.expect(f'{self.ASK} -open-incident', self.ACCIDENT, f'wait 400; facts {sign}')
        for moves in 'wait 1', 'referral-received; strategy-discussion; tick make-safe; wait 30':
            result = play(self.ASKED, moves).record.evaluate()
            item = next(item for item in result.checklist if item.id.startswith(self.ASK))
            self.assertEqual((item.state, item.urgency), ('due', 'next'))
            self.assertNotEqual(result.summary.steps[0].checklist_id, item.id)

    def test_a_link_opens_an_incident(self):
        self.expect(f'open-incident -{self.ASK}', self.ASKED, 'facts child-seriously-harmed')

    def test_it_asks_once(self):
        self.expect(f'-open-incident -{self.ASK}', self.ASKED, f'tick {self.ASK}; wait 7; facts non-accidental-injury')

    def test_other_histories_ask_nothing(self):
        self.expect(f'open-incident -{self.ASK}', self.ACCIDENT, 'wait 100; facts abuse')
        self.expect(f'-{self.ASK}', self.ACCIDENT, 'wait 100; facts abuse; tick open-incident; wait 300; facts abuse')
        self.expect(f'open-incident -{self.ASK}', self.ACCIDENT, 'wait 400; facts abuse child-seriously-harmed')
        self.expect(f'-{self.ASK}', self.ACCIDENT, 'wait 400; facts neglect')
        self.expect(f'-{self.ASK}', f'{COUNCIL} child-seriously-harmed; notification-sent; {self.WORK}',
                    'wait 400; facts abuse')
        self.expect(f'-{self.ASK}', f'{COUNCIL} significant-welfare-concern; {self.WORK}', 'wait 400; facts abuse')


if __name__ == '__main__':
    unittest.main()
