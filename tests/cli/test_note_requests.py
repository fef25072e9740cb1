# SPDX-License-Identifier: LGPL-2.1-or-later
"""A request can give a note and relative dates."""
import json
import unittest

from command import CommandTest

THURSDAY = '2026-12-24'
AT = '2026-03-17T11:00'


class NoteRequests(CommandTest):
    def ask(self, verb, **members):
        request = {'safeguard-request': 1, 'verb': verb, 'policy': 'england', **members}
        return json.loads(self.run_command('serve', given=json.dumps(request).encode() + b'\n')[1])

    def test_a_note_gets_the_answer_of_the_command(self):
        for verb, note, options, members in (
                ('journey', 'referral 3 days ago, strat held yesterday, ICPC booked', (), {}),
                ('journey', 'referral on Monday, dad hits him', ('--confirm', 'abuse'), {'confirmed': ['abuse']}),
                ('dispute', 'school disagrees with social care, raised 2 March, escalated yesterday', (), {}),
                ('dispute', 'GP disagrees with MASH about bruises on a baby, who is at risk', (), {})):
            with self.subTest(note):
                asked = self.ask(verb, policy='leeds', at=AT, input={'note': note, **members})
                self.assertIn('event', asked['taken'][0])
                self.assertEqual(asked, self.answer(verb, '--policy', 'leeds', '--at', AT, *options, note))

    def test_a_hint_shows_its_words_until_it_is_rejected(self):
        command = ('assess', '--policy', 'leeds', '--at', AT,
                   '13 year old girl living with an unrelated man for six weeks')
        answer = self.answer(*command)
        self.assertEqual(answer['suggested'], [])
        self.assertIn('unrelated', answer['hint_words'])
        self.assertIn('unrelated', str(self.run_command(*command)[1]))
        self.assertNotIn('unrelated', json.dumps([answer['summary'], answer['findings']]))
        self.assertNotIn('hint_words', self.answer(*command, '--reject', 'signs-of-harm'))

    def test_a_note_adds_to_the_events_of_a_journey(self):
        referral = {'type': 'referral', 'at': '2026-03-02'}
        both = self.ask('journey', at=AT, input={'id': 'c', 'events': [referral], 'note': 'strat held 5 March'})
        record = self.ask('journey', at=AT,
                          input={'id': 'c', 'events': [referral, {'type': 'strategy', 'at': '2026-03-05'}]})
        self.assertEqual(both['result'], record['result'])

    def test_a_problem_in_a_record_with_a_note_has_a_place(self):
        for events in ([], [{'type': 'neglect'}]):
            answer = self.ask('journey', at=AT, input={'id': 'c', 'events': events, 'note': 'dad hits him'})
            self.assertIn('sign-without-date', [finding['code'] for finding in answer['findings']])
        record = {'kind': 'between-partners', 'id': '', 'note': 'raised yesterday'}
        self.assertEqual(self.ask('diary', at=AT, inputs=[record])['error']['at']['line'], 1)

    def test_a_note_needs_a_date_and_danger_still_comes_first(self):
        for verb in ('journey', 'dispute'):
            answer = self.ask(verb, input={'note': 'the baby is not breathing'})
            self.assertEqual((answer['error']['code'], 'danger' in answer), ('missing-key', True))
            self.assertTrue(self.ask(verb, today=THURSDAY, input={'note': 'baby not breathing'})['summary']['danger'])

    def test_a_relative_date_gets_the_answer_of_the_full_date(self):
        due = {'clock': 'assessment'}
        for verb, members, relative, full in (
                ('assess', {'input': {}}, {'at': 'yesterday 23:30'}, {'at': '2026-12-23T23:30'}),
                ('assess', {'input': {}}, {'at': 'now'}, {'at': f'{THURSDAY}T05:40'}),
                ('assess', {'input': {}}, {'at': 'Friday'}, {'at': '2026-12-25'}),
                ('assess', {'input': {}}, {'at': 'last Thursday'}, {'at': '2026-12-17'}),
                ('assess', {'input': {}}, {'on': '2 Jan'}, {'on': '2027-01-02'}),
                ('assess', {'input': {}}, {'at': '23/12 9pm'}, {'at': '2026-12-23T21:00'}),
                ('due', due, {'from': 'Friday'}, {'from': '2026-12-18'}),
                ('due', {**due, 'from': '2026-12-01'}, {'events': {'assessment-completed': 'Friday'}},
                 {'events': {'assessment-completed': '2026-12-18'}}),
                ('working-days', {'days': 3}, {'date': 'Friday'}, {'date': '2026-12-18'}),
                ('working-days', {'days': -3}, {'date': 'Tuesday'}, {'date': '2026-12-29'}),
                ('diary', {'inputs': []}, {'from': '4 Jan', 'to': 'Friday'},
                 {'from': '2027-01-04', 'to': '2027-01-08'})):
            with self.subTest(verb=verb, relative=relative):
                answer = self.ask(verb, today=f'{THURSDAY}T05:40', **members, **relative)
                self.assertNotIn('error', answer)
                self.assertEqual(answer, self.ask(verb, today=f'{THURSDAY}T05:40', **members, **full))

    def test_a_relative_date_needs_today_and_is_not_for_records(self):
        for members in ({'at': 'yesterday', 'input': {}}, {'today': THURSDAY, 'input': {'date': 'yesterday'}},
                        {'today': THURSDAY, 'at': '31 Feb', 'input': {}}):
            self.assertEqual(self.ask('assess', **members)['error']['code'], 'impossible-date')


if __name__ == '__main__':
    unittest.main()
