# SPDX-License-Identifier: LGPL-2.1-or-later
"""Words in a journey only suggest harm, and a sign of harm needs no date."""
import json
import unittest

from command import CommandTest

DAY = '2026-03-17'
AT = ('--at', f'{DAY}T11:00')
HIT = 'dad hits him'
ACTIONS = ['none', 'record', 'early-help', 'child-in-need', 'refer-today', 'refer-now', 'emergency']
OF_HARM = {'immediate-danger', 'harm-comes-first', 'sign-not-answered', 'sign-stands', 'strategy-discussion-owed'}


def states(answer: dict) -> dict:
    return {one['fact']: one['state'] for one in answer['suggested']}


def verified_harm(answer: dict) -> set:
    return {one['code'] for one in answer['findings'] if one['verified']} & OF_HARM


class JourneyNotesTest(CommandTest):
    def follow(self, *events, request=None, **more):
        """Each event is (type, date), or a type that happened on DAY."""
        pairs = [(event, DAY) if isinstance(event, str) else event for event in events]
        record = {'id': 'c', 'events': [{'type': kind, **({'at': day} if day else {})} for kind, day in pairs], **more}
        asked = {'safeguard-request': 1, 'verb': 'journey', 'policy': 'england', 'input': record,
                 **(request or {'at': AT[1]})}
        return json.loads(self.run_command('serve', given=json.dumps(asked).encode() + b'\n')[1])

    def test_a_sign_without_a_date_counts_from_the_date_of_the_request(self):
        for sign in ('neglect', 'significant-harm-suspected', 'person-posing-a-risk', 'overdose', HIT):
            dated = self.follow(sign)['summary']['action']
            for request in ({'today': DAY}, {'on': DAY}, {'at': DAY, 'leave-out-unknown': True}):
                for day, code in ((None, 'sign-without-date'), ('2026-02-30', 'sign-date-unreadable')):
                    with self.subTest(sign=sign, request=request, day=day):
                        answer = self.follow((sign, day), request=request)
                        codes = {one['code'] for one in answer['findings']}
                        self.assertEqual((answer['summary']['action'], answer['result']['since']), (dated, DAY))
                        self.assertEqual(codes & {code, 'event-left-out'}, {code})

    def test_the_command_says_that_a_sign_has_no_date(self):
        for note in ('neglect', HIT):
            findings = self.answer('journey', *AT, note)['findings']
            message = next(one['message'] for one in findings if one['code'] == 'sign-without-date')
            self.assertIn(message, ' '.join(self.text('journey', *AT, note).split()))

    def test_words_alone_establish_nothing(self):
        for words in (HIT, 'she cuts herself', 'baby not breathing', 'came to school with a black eye'):
            for answer in (self.follow(words), self.follow('referral', words), self.answer('journey', *AT, words)):
                with self.subTest(words):
                    self.assertEqual(set(states(answer).values()), {'open'})
                    self.assertTrue(answer['summary']['provisional'])
                    self.assertGreaterEqual(ACTIONS.index(answer['summary']['action']), ACTIONS.index('refer-today'))
                    self.assertNotIn('Reported:', answer['summary']['why'])
                    self.assertEqual(verified_harm(answer), set())
                    self.assertNotIn('strategy-discussion', [clock['id'] for clock in answer['clocks']])

    def test_an_id_is_not_a_suggestion(self):
        for fact in ('neglect', 'person-posing-a-risk'):
            answer = self.follow(fact)
            self.assertNotIn('suggested', answer)
            self.assertFalse(answer['summary']['provisional'])
            self.assertIn('harm-comes-first', verified_harm(answer))

    def test_in_a_note_only_an_id_records_harm(self):
        self.assertNotIn('suggested', self.answer('journey', *AT, 'neglect 3 March 2026'))
        answer = self.answer('journey', *AT, 'bruise from football 3 March 2026')
        self.assertEqual((states(answer)['unexplained-injury'], verified_harm(answer)), ('open', set()))

    def test_an_event_confirms_earlier_words_and_never_lowers_the_answer(self):
        before = self.follow(HIT)
        facts = list(states(before))
        after = self.follow(HIT, *facts)
        self.assertEqual(states(after), dict.fromkeys(facts, 'confirmed'))
        self.assertIn('harm-comes-first', verified_harm(after))
        self.assertEqual(after['summary']['action'], before['summary']['action'])
        self.assertEqual(states(self.follow(*((fact, '2025-01-06') for fact in facts), HIT)), states(before))
        self.assertEqual(states(self.answer('journey', *AT, '--confirm', facts[0], HIT))[facts[0]], 'confirmed')

    def test_rejecting_everything_leaves_a_second_opinion(self):
        facts = list(states(self.follow(HIT)))
        options = [word for fact in facts for word in ('--reject', fact)]
        for answer in (self.follow(HIT, rejected=facts), self.answer('journey', *AT, *options, HIT)):
            self.assertEqual(states(answer), dict.fromkeys(facts, 'rejected'))
            self.assertEqual((answer['summary']['action'], answer['summary']['urgency']), ('record', 'today'))
        self.assertEqual(self.follow(HIT, rejected=['xyzzy'])['error']['code'], 'unknown-fact')
        self.assertEqual(self.follow('neglect', rejected=['neglect'])['summary'], self.follow('neglect')['summary'])

    def test_words_never_make_recorded_harm_conditional(self):
        for fact in ('immediate-danger', 'non-mobile-baby-with-bruise', 'significant-harm-suspected'):
            with self.subTest(fact):
                alone, both = self.follow(fact), self.follow(('she cuts herself', '2026-03-16'), fact)
                self.assertFalse(both['summary']['conditional'])
                for member in ('action', 'urgency'):
                    self.assertEqual(both['summary'][member], alone['summary'][member])
                if fact == 'significant-harm-suspected':
                    # Nobody has referred the new report, so that comes before the discussion.
                    self.assertEqual(both['summary']['headline'], "Tell children's social care at once")
                    self.assertLessEqual({'refer@e2', 'strategy-discussion'},
                                         {step['checklist_id'] for step in both['summary']['steps']})
                else:
                    self.assertEqual(both['summary']['headline'], alone['summary']['headline'])
                self.assertLessEqual(verified_harm(alone), verified_harm(both))

    def test_words_that_were_answered_no_longer_lead(self):
        summary = self.follow((HIT, '2026-03-02'), ('strategy-discussion', '2026-03-03'))['summary']
        alone = self.follow(('strategy-discussion', '2026-03-03'))['summary']
        self.assertEqual((summary['headline'], summary['conditional']), (alone['headline'], False))
        self.assertFalse(self.follow('baby not breathing', 'immediate-danger-ended')['summary']['danger'])

    def test_a_journey_advises_as_a_concern_does(self):
        for said in ('immediate-danger', 'overdose', 'neglect', 'abuse', 'sexual-abuse', 'child-told', 'self-harm',
                     'suicidal', 'domestic-abuse', 'non-mobile-baby-with-bruise', 'allegation-against-staff',
                     HIT, 'baby not breathing', 'she has taken an overdose', 'the house is on fire'):
            concern = self.answer('assess', *AT, said)['summary']
            journey = self.follow(said)['summary']
            for member in ('action', 'tell_family', 'emergency_service'):
                with self.subTest(said=said, member=member):
                    self.assertEqual(journey[member], concern[member])
        self.assertEqual(self.follow('overdose')['summary']['emergency_service'], 'ambulance')

    def test_a_dispute_names_the_service_that_a_concern_does(self):
        for note in ('baby not breathing', 'dad is outside with a knife'):
            self.assertEqual(self.answer('dispute', *AT, f'we disagree, {note}')['summary']['emergency_service'],
                             self.answer('assess', *AT, note)['summary']['emergency_service'])


if __name__ == '__main__':
    unittest.main()
