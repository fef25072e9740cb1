# SPDX-License-Identifier: LGPL-2.1-or-later
"""A disagreement in a note gets the process and the stage of the equivalent record."""
import json
import unittest

from command import CommandTest

STOCKPORT_2012 = ('--policy', 'stockport', '--at', '2012-05-14')
STOCKPORT_2017 = ('--policy', 'stockport', '--at', '2017-11-14')
STOCKPORT_2019 = ('--policy', 'stockport', '--at', '2019-11-14')
CHESHIRE = ('--policy', 'cheshire-west-and-chester', '--at', '2019-10-10')
SALFORD = ('--policy', 'salford', '--at', '2022-11-14')
LEEDS = ('--policy', 'leeds', '--at', '2026-12-22')
NATIONAL = ('--policy', 'hull', '--at', '2026-12-22', '--lapsed')
MODEL = ('--policy', 'hull', '--at', '2026-12-22', '--model')
PARTNERS = 'between-partners'
PRACTITIONERS = 'between-practitioners'
THREE = ['school', 'police', 'housing']


class DisputeNotes(CommandTest):
    def record(self, where, events=(), **members):
        events = [{'at': where[3], **event} for event in ({'type': 'raised'}, *events)]
        return self.answer('dispute', *where, '-', given=json.dumps({'id': 'd', 'events': events, **members}).encode())

    def test_a_note_gets_the_process_of_its_record(self):
        for where, note, members, kind, stage in (
                (STOCKPORT_2012, 'probation objects to its financial contribution',
                 {'about': 'contributions', 'parties': ['probation']}, 'money', None),
                (STOCKPORT_2012, 'the PCT is not meeting its commitments',
                 {'about': 'commitments', 'parties': ['health']}, 'partner-commitments', None),
                (STOCKPORT_2012, 'the PCT wants to give less this year', None, 'money', None),
                (MODEL, "council won't fund a bed, Jake has nowhere to sleep tonight", None, PRACTITIONERS,
                 'model-practitioners'),
                (STOCKPORT_2012, 'Connexions cannot afford what the Board has asked for', None, 'money', None),
                (STOCKPORT_2012, 'probation has not sent anyone to the Board', None, 'partner-commitments', None),
                (STOCKPORT_2017, 'the IRO disagrees with the social worker about the care plan',
                 {'parties': ['IRO', 'social worker']}, 'issue-resolution', None),
                (STOCKPORT_2017, 'police refuse to pay their contribution',
                 {'about': 'money', 'parties': ['police']}, 'not-covered', None),
                (STOCKPORT_2019, 'school, police and housing disagree', None, PARTNERS, 'full-partnership'),
                (STOCKPORT_2019, "school, police and housing disagree about a child's plan",
                 {'kind': PRACTITIONERS, 'parties': THREE}, PRACTITIONERS, None),
                (STOCKPORT_2019, "the police and the CCG disagree about the partnership's budget",
                 {'about': 'budget', 'parties': ['police', 'CCG']}, PARTNERS, 'two-agencies'),
                # A stage for two agencies does not suit three.
                (STOCKPORT_2019, 'the three partners disagree about the budget', None, PARTNERS, 'three-partners'),
                (CHESHIRE, 'partners disagree: school, police and housing', None, PARTNERS, 'executive'),
                (CHESHIRE, 'three agencies disagree', None, PARTNERS, 'executive'),
                (SALFORD, 'the ICB is not honouring its commitments',
                 {'about': 'commitments', 'parties': ['ICB']}, PARTNERS, 'local-procedure'),
                (MODEL, 'probation will not pay the police invoice',
                 {'about': 'money', 'parties': ['probation', 'police']}, PARTNERS, 'model-partners-meet'),
                (MODEL, 'school disagrees with the conference chair',
                 {'parties': ['school', 'conference chair']}, 'conference-decision', None),
                (MODEL, 'the reviewing officer has challenged the care plan',
                 {'parties': ['IRO']}, 'reviewing-officer-challenge', None),
                (NATIONAL, "school disagrees with social care's funding of the placement",
                 {'parties': ['school', 'social care']}, PRACTITIONERS, None)):
            with self.subTest(note=note):
                told = self.answer('dispute', *where, note)
                self.assertEqual((told['result']['kind'], told['result']['stage']), (kind, stage))
                self.assertTrue(told['summary']['provisional'])
                if members is None:
                    continue
                record = self.record(where, **members)
                self.assertFalse(record['summary']['provisional'])
                for member in ('kind', 'stage', 'parties'):
                    self.assertEqual(told['result'][member], record['result'][member])

    def test_paying_for_a_person_is_about_a_child(self):
        for kind, notes in (
                (PRACTITIONERS, ("council won't pay, Jake has no coat or shoes", 'health will not fund the wheelchair',
                                 "council won't pay so jake can't get to lessons", 'the council refuses to pay for Amy',
                                 'council will not fund Amy’s swimming', 'no funding agreed and Sam needs a mentor')),
                (PARTNERS, ('police refuse to pay, health has no budget', 'Connexions needs more money',
                            "police will not pay Stockport's share", 'police refuse to pay Connexions',
                            'health will not pay for Training', 'police refuse to pay, this needs a decision',
                            'police refuse to pay and the business unit has no manager'))):
            for note in notes:
                self.assertEqual(self.answer('dispute', *MODEL, note)['result']['kind'], kind, note)

    def test_the_headline_of_the_first_stage_is_not_circular(self):
        for answer in (self.record(MODEL, kind=PARTNERS), self.answer('dispute', *MODEL, 'police refuse to pay')):
            self.assertIn('stage 1 of 3', answer['summary']['headline'])
            self.assertEqual(answer['summary']['headline'].count('disagree'), 1)

    def test_a_note_gives_the_stage(self):
        for where, note, stage in (
                (LEEDS, 'already went to my manager last week', 'first-line-managers'),
                (MODEL, 'both managers have met', 'model-line-managers'),
                (MODEL, 'both managers have met and could not agree', 'model-senior-managers'),
                (MODEL, 'school disagrees with social care, managers could not agree', 'model-senior-managers'),
                (MODEL, 'school disagrees with social care, stage 2 failed', 'model-senior-managers'),
                (MODEL, 'stage 2 failed, escalated yesterday', 'model-senior-managers'),
                (MODEL, 'we met but could not agree, escalated yesterday', 'model-line-managers'),
                (MODEL, 'school and social care could not agree', 'model-practitioners'),
                (CHESHIRE, 'police and health met but could not agree on the budget', 'executive'),
                (MODEL, 'the health visitor has escalated', 'model-line-managers'),
                (MODEL, 'concerns were escalated', 'model-line-managers'),
                (MODEL, 'Escalated after I rang twice', 'model-line-managers'),
                (MODEL, 'Escalated to my manager as mum has stage 4 cancer', 'model-line-managers'),
                (MODEL, 'school disagrees with social care and has escalated it', 'model-line-managers'),
                (MODEL, 'we have tried stage 1 and stage 2', 'model-senior-managers'),
                (MODEL, 'I spoke to mum and she did not agree', 'model-practitioners'),
                (MODEL, 'Concerns have escalated', 'model-practitioners'),
                (MODEL, 'the violence at home has escalated', 'model-practitioners'),
                (MODEL, 'the bullying at school has escalated', 'model-practitioners'),
                (MODEL, 'pupil told the head teacher she is scared', 'model-practitioners'),
                (MODEL, 'We plan on getting it escalated', 'model-practitioners'),
                (MODEL, 'raised with the head of service on 3 December and no reply', 'model-senior-managers'),
                (MODEL, 'we are at stage three', 'model-senior-managers'),
                (MODEL, 'it went to the service manager, then I spoke to my manager', 'model-senior-managers'),
                (MODEL, 'I raised it with the social worker, then with her team manager', 'model-line-managers'),
                (MODEL, 'we used the escalation policy last week', 'model-line-managers'),
                (MODEL, 'escalated after stage 1 failed', 'model-line-managers'),
                (MODEL, 'escalated from stage 2 to stage 3', 'model-senior-managers'),
                (MODEL, 'escalated twice already', 'model-senior-managers'),
                (MODEL, 'no formal escalation raised', 'model-practitioners'),
                (MODEL, 'I have not spoken to my manager', 'model-practitioners'),
                (MODEL, 'it should be escalated to the managers', 'model-practitioners'),
                (MODEL, 'the violence has escalated', 'model-practitioners'),
                (STOCKPORT_2019, 'police and CCG disagree, escalated to the chief officers yesterday',
                 'chief-officers'),
                (CHESHIRE, 'police and probation disagree about money, went to the Executive on Monday', 'executive')):
            with self.subTest(note=note):
                self.assertEqual(self.answer('dispute', *where, note)['result']['stage'], stage)

    def test_an_escalated_dispute_is_not_sent_back(self):
        for where in (STOCKPORT_2012, CHESHIRE, LEEDS, (*LEEDS, '--model'), NATIONAL, MODEL,
                      ('--policy', 'birmingham', '--at', '2026-12-22')):
            with self.subTest(where=where):
                first = self.record(where, kind=PRACTITIONERS)['summary']
                for later in (self.record(where, [{'type': 'escalated', 'to': 'my manager'}], kind=PRACTITIONERS),
                              self.answer('dispute', *where, 'already went to my manager last week')):
                    self.assertNotEqual(later['summary']['headline'], first['headline'])
                    self.assertNotIn(first['steps'][0], later['summary']['steps'])

    def test_business_is_not_harm(self):
        for note in ('police refuse to pay their contribution, raised on 1 December',
                     'probation has not attended the last three Board meetings',
                     'school disagrees with social care, raised 3 days ago, escalated yesterday',
                     'school disagrees with social care, raised 3 weeks ago',
                     'school disagrees with social care about the plan, raised 4 weeks ago',
                     'school disagrees with social care, I have already taken it to my manager',
                     'police threaten to cut their funding',
                     'partners disagree: school, police and housing, raised 1 October 2026'):
            self.assertNotIn('left_out', self.answer('dispute', *MODEL, note), note)

    def test_business_never_hides_harm(self):
        for more in (', and the baby has bruises', '. Jo was locked in the shed', ' and Jo was hit with a belt'):
            self.assertIn('left_out', self.answer('dispute', *MODEL, f'police refuse to pay{more}'), more)
        for note in ('Amy cuts again and health refuse to pay', 'hospital refuse to pay, Jake stopped eating',
                     'police refuse to pay for the refuge so Amy is sleeping in a car'):
            for answer in (self.answer('dispute', *MODEL, note), self.record(MODEL, kind=PARTNERS, note=note)):
                self.assertIn('left_out', answer, note)
        for note in ('police refuse to pay, and Jo is not breathing', 'budget dispute. Jo has taken 30 tablets'):
            for answer in (self.answer('dispute', *STOCKPORT_2012, note), self.record(MODEL, note=note)):
                self.assertTrue(answer['summary']['danger'], note)

    def test_danger_in_a_note_counts_after_an_earlier_danger_has_ended(self):
        events = [{'type': 'raised', 'at': '2026-12-01'}, {'type': 'immediate-risk', 'at': '2026-12-02'}]
        for where in (LEEDS, LEEDS[:2], (*LEEDS[:3], '2026-12-03')):
            for more in ([], [{'type': 'immediate-risk-ended', 'at': '2026-12-03T15:00'}]):
                record = {'id': 'd', 'kind': PRACTITIONERS, 'note': 'baby not breathing', 'events': events + more}
                summary = self.answer('dispute', *where, '-', given=json.dumps(record).encode())['summary']
                self.assertEqual((summary['danger'], summary['provisional']), (True, bool(more)), (where, more))

    def test_risk_and_harm_count_in_the_note_of_a_record(self):
        for members in ({}, {'kind': PRACTITIONERS}):
            answer = self.record(LEEDS, note='she disclosed sexual abuse by her father and is at risk', **members)
            self.assertEqual((answer['result']['at_risk'], answer['summary']['provisional']), (True, True))
            self.assertEqual(len(answer['left_out']), 1)

    def test_long_texts(self):
        for members in ({}, {'kind': PARTNERS}, {'about': 'money'}, {'parties': ['police']}):
            record = json.dumps({'id': 'd', 'events': [], 'note': 'fine ' * 40001, **members})
            self.assert_refused(('dispute', *LEEDS, '-'), 'too-large', '999', given=record.encode())
        self.assertIsNone(self.record(MODEL, about='money ' * 200, kind=PARTNERS)['result']['about'])
        self.assertTrue(self.record(MODEL, note='seen at school, ' * 400 + 'she is at risk')['result']['at_risk'])

    def test_an_agency_that_does_not_respond_is_not_an_emergency(self):
        for words, danger in (('emailed the social worker, no response', False),
                              ('rang MASH twice but no response', False),
                              ('emailed the social worker, no response, and the baby is not breathing', True),
                              ('shook the baby, no response', True), ('called her name, no response', True)):
            answer = self.answer('dispute', *LEEDS, f'school disagrees with social care, {words}')
            self.assertEqual(answer['summary']['danger'], danger, words)

    def test_a_guess_is_not_stated_as_a_fact(self):
        for where in (STOCKPORT_2012, CHESHIRE, LEEDS, NATIONAL, MODEL):
            for note in ('I escalated it to my manager', 'we met but could not agree', 'the child is at risk'):
                self.assertRegex(self.answer('dispute', *where, note)['summary']['headline'], '^Your note suggests')

    def test_a_reviewing_officer_has_a_process_of_their_own(self):
        for where in (STOCKPORT_2012, STOCKPORT_2019, LEEDS, (*LEEDS, '--model'), MODEL, STOCKPORT_2017):
            answer = self.answer('dispute', *where, 'the IRO disagrees with the care plan')
            self.assertNotEqual(answer['result']['kind'], PRACTITIONERS, where)
            self.assertEqual(any('25B(3)' in notice for notice in answer['summary']['notices']),
                             where != STOCKPORT_2017, where)

    def test_a_list_of_parties_is_quoted_whole(self):
        note = 'school, GP and social care disagree'
        self.assertEqual([(one['event'], one['words']) for one in self.answer('dispute', *LEEDS, note)['taken']],
                         [('raised', note)])


if __name__ == '__main__':
    unittest.main()
