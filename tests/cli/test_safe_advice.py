# SPDX-License-Identifier: LGPL-2.1-or-later
"""The advice for a concern: the same for words as for ids, and right for the person who asks."""
import json
import os
import pathlib
import re
import unittest

from command import CommandTest

ROOT = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
LISTS = ROOT / 'src/words/lists'
ACTIONS = ['none', 'record', 'early-help', 'child-in-need', 'refer-today', 'refer-now', 'emergency']
FINDER = 'https://www.gov.uk/report-child-abuse-to-local-council'
HELPLINE = '0808 800 5000'


def lines(name):
    return [line for line in (LISTS / name).read_text().splitlines() if line.strip() and not line.startswith('#')]


def national_facts(pack):
    text = (ROOT / f'src/packs/{pack}.yaml').read_text()
    return re.findall(r'(?m)^  ([a-z0-9-]+):$', re.search(r'(?ms)^facts:\n(.*?)^\w', text).group(1))


def stated(answer):
    return [one['fact'] for one in answer['suggested'] if one['said'] == 'stated']


def rank(answer):
    return ACTIONS.index(answer['summary']['action'])


def contacts(answer):
    return ' '.join(step['contact'] or '' for step in answer['summary']['steps'])


class AdviceTest(CommandTest):
    def ask_all(self, records, verb='assess', **options):
        common = {'safeguard-request': 1, 'verb': verb, 'policy': 'leeds', 'at': '2026-12-15T10:00', 'lapsed': True}
        requests = ''.join(json.dumps({**common, 'input': record, **options}) + '\n' for record in records)
        return [json.loads(line) for line in self.text('serve', given=requests.encode()).splitlines()]

    def ask(self, *present, verb='assess', options=None, **record):
        return self.ask_all([{'present': present, **record}], verb, **options or {})[0]


class EveryFact(AdviceTest):
    def find_words(self, facts, verb):
        """For each fact, the listed phrases that state it as a suggestion, with their answers."""
        suggests = {meaning: fact for meaning, _, fact, *_ in map(str.split, lines('facts.txt'))}
        listed = [line.split(':', 1) for line in lines('phrases.txt')]
        phrases = [(suggests[meaning], phrase.strip()) for head, rest in listed for meaning in head.split()
                   for phrase in rest.split(',')[:12] if suggests.get(meaning) in facts]
        # The reader's own code finds these, so they have no listed phrases.
        phrases += [one for one in (('access-refused', 'access refused during a section 47 enquiry'),
                                    ('missing-from-education', 'child missing education'),
                                    ('lives-in-another-area', 'the child lives in another borough')) if one[0] in facts]
        answers = self.ask_all([{'present': [phrase]} for _, phrase in phrases], verb)
        found = {}
        for (fact, phrase), answer in zip(phrases, answers):
            if 'suggested' in answer and fact in stated(answer):
                found.setdefault(fact, []).append((phrase, answer))
        return found

    def test_words_reach_every_national_fact_or_it_has_a_reason(self):
        reasons = dict(line.split(': ', 1) for line in lines('not-suggested.txt'))
        of_concerns, of_incidents = national_facts('england-duties'), national_facts('england-incidents')
        self.assertGreater(len(of_concerns), 60)
        reached = {*self.find_words(of_concerns, 'assess'), *self.find_words(of_incidents, 'incident')}
        self.assertEqual({*of_concerns, *of_incidents, *national_facts('england-2015')} - reached, set(reasons))
        self.assertTrue(all(len(reason.split()) > 3 for reason in reasons.values()))

    def test_words_never_get_less_than_the_ids_that_they_suggest(self):
        for fact, found in self.find_words(national_facts('england-duties'), 'assess').items():
            by_ids = self.ask_all([{'present': stated(answer)} for _, answer in found])
            for (phrase, by_words), by_id in zip(found, by_ids):
                with self.subTest(fact=fact, phrase=phrase):
                    self.assertGreaterEqual(rank(by_words), rank(by_id))
                    if by_id['summary']['tell_family'] == 'not-first' and rank(by_id) < ACTIONS.index('emergency'):
                        self.assertEqual(by_words['summary']['tell_family'], 'not-first')
                    if (by_words['result']['duty'] or {}).get('id') == (by_id['result']['duty'] or {}).get('id'):
                        # With no duty, facts lead to a question, and a note to the safeguarding lead.
                        # A note starts no strategy discussion or response to a death until it is confirmed.
                        only_by_id = ('find-out', 'strategy-discussion', 'child-death-', 'review-after-death')
                        # Steps are worded for a death or an allegation only once it is confirmed, so compare their ids.
                        is_reworded = {'child-died', 'allegation-against-staff'} & set(stated(by_words))
                        member = 'checklist_id' if is_reworded else 'do'
                        self.assertLessEqual({step[member] for step in by_id['summary']['steps']
                                              if not step['checklist_id'].startswith(only_by_id)},
                                             {step[member] for step in by_words['summary']['steps']})


class Members(AdviceTest):
    def test_ids(self):
        for present, action, service, family in (
                (['immediate-danger'], 'emergency', None, 'not-first'),
                (['overdose'], 'emergency', 'ambulance', 'yes'),
                (['overdose', 'abuse'], 'emergency', 'ambulance', 'not-first'),
                (['likely-significant-harm'], 'refer-now', None, 'not-first'),
                (['child-told'], 'refer-now', None, 'not-first'),
                (['suicidal'], 'refer-now', None, 'yes'),
                (['sexual-abuse'], 'refer-today', None, 'not-first'),
                (['abuse', 'domestic-abuse'], 'refer-today', None, 'not-first'),
                (['domestic-abuse'], 'refer-today', None, 'victim-only'),
                (['neglect'], 'refer-today', None, 'yes'),
                (['young-carer'], 'child-in-need', None, 'yes'),
                (['additional-need'], 'early-help', None, 'yes'),
                ([], 'record', None, None)):
            with self.subTest(present):
                answer = self.ask(*present)
                summary = answer['summary']
                self.assertEqual((summary['action'], summary['emergency_service'], summary['tell_family']),
                                 (action, service, family))
                self.assertFalse(summary['provisional'])
                self.assertNotIn('suggested', answer)

    def test_a_child_who_is_doing_well_needs_no_action(self):
        safe = ['immediate-danger', 'likely-significant-harm', 'significant-harm']
        self.assertEqual(self.ask('good-progress', absent=safe)['summary']['action'], 'none')
        noted = self.ask('good-progress', 'Took part in the school concert on Friday', absent=safe)
        self.assertEqual(noted['summary']['action'], 'record')

    def test_the_emergency_service(self):
        for note, service in (('not breathing', 'ambulance'),
                              ('toddler has stopped breathing and is blue', 'ambulance'),
                              ('she has swallowed a packet of paracetamol', 'ambulance'),
                              ('Dad is outside with a knife, trying to break the door down', 'police'),
                              ('the house is on fire and the children are upstairs', 'fire')):
            with self.subTest(note):
                summary = self.ask(note)['summary']
                self.assertEqual((summary['action'], summary['emergency_service'], summary['conditional']),
                                 ('emergency', service, False))
                self.assertIn(service, summary['headline'])

    def test_an_unknown_service_is_not_named(self):
        for present in ('immediate-danger', 'in danger'):
            summary = self.ask(present)['summary']
            self.assertEqual((summary['emergency_service'], summary['headline']), (None, 'Call 999 now'))

    def test_a_note_that_is_not_understood_is_recorded(self):
        for note, options in (('Zorblat quenched the frimble twice over', {}),
                              ('frimble zorblat', {'leave-out-unknown': True})):
            answer = self.ask(note, options=options)
            self.assertEqual((answer['summary']['action'], answer['summary']['provisional'], answer['suggested']),
                             ('record', True, []))
            self.assertIn('0113 376 0336 (not confirmed', contacts(answer))


class Suggestions(AdviceTest):
    def test_a_no_does_not_cancel_a_note_but_a_rejection_does(self):
        self.assertTrue(self.ask('baby is not breathing', absent=['immediate-danger'])['summary']['danger'])
        answer = self.ask('no food in the house', rejected=['neglect'])
        self.assertEqual([(one['fact'], one['state']) for one in answer['suggested'] if one['said'] == 'stated'],
                         [('neglect', 'rejected')])
        self.assertEqual((answer['summary']['action'], answer['summary']['urgency']), ('record', 'today'))

    def test_an_id_outranks_its_rejection(self):
        answer = self.ask('no food in the house', 'neglect', rejected=['neglect'])
        self.assertEqual(answer['result']['signs_of_harm'], ['neglect'])

    def test_suspected_is_a_sign(self):
        for note in ('suspected neglect', 'I suspect that he is being neglected'):
            answer = self.ask(note)
            self.assertIn('neglect', stated(answer))
            self.assertGreaterEqual(rank(answer), ACTIONS.index('refer-today'))

    def test_a_doubt_adds_a_question_and_keeps_early_help(self):
        answer = self.ask('additional-need', 'old bruise')
        self.assertEqual([(one['fact'], one['said']) for one in answer['suggested']],
                         [('unexplained-injury', 'doubted')])
        self.assertEqual((answer['summary']['action'], answer['result']['duty']['id']), ('early-help', 'early-help'))
        self.assertIn('unexplained-injury', [question['fact'] for question in answer['summary']['questions']])

    def test_a_short_ordinary_note_is_recorded(self):
        for note in ('Fell over at break', 'Missed the bus', 'Ate all his lunch', 'Asked for seconds again'):
            with self.subTest(note=note):
                self.assertEqual(self.ask(note)['summary']['action'], 'record')

    def test_no_sign_of_harm_is_an_answer(self):
        for answer in (self.ask('additional-need', 'no sign of harm'),
                       self.ask('additional-need', absent=['signs-of-harm'])):
            self.assertEqual(answer['summary']['headline'], answer['result']['duty']['headline'])
            self.assertEqual(answer['summary']['action'], 'early-help')
            self.assertNotIn('signs-of-harm', [question['fact'] for question in answer['questions']])

    def test_a_form_does_not_answer_for_the_person(self):
        for about, note, fact in (('contact', 'no food in the house', 'neglect'),
                                  ('incident', 'the child died', 'child-died')):
            form = self.ask(note, verb='form', options={'about': about})
            self.assertEqual([question['answer'] for question in form['questions'] if question['id'] == fact], [None])
            self.assertIn(fact, stated(form))

    def test_the_death_of_a_looked_after_child_goes_to_ofsted(self):
        by_words = self.ask('looked after child died of leukaemia', verb='incident')
        by_ids = self.ask(*stated(by_words), verb='incident')
        self.assertIn('ofsted', by_words['result']['to'])
        self.assertEqual(by_words['result']['to'], by_ids['result']['to'])
        self.assertEqual((by_words['summary']['provisional'], by_ids['summary']['provisional']), (True, False))
        self.assertFalse([one for one in by_words['findings'] if one['severity'] == 'duty' and one['verified']])

    def test_circumstances(self):
        homeless = self.ask('16 year old thrown out by his mum and has nowhere to sleep tonight')
        self.assertIn('homeless-at-16-or-17', stated(homeless))
        self.assertIn('tonight', [step['by'] for step in homeless['summary']['steps']])
        self.assertNotIn('goes-missing', stated(homeless))
        self.assertFalse(homeless['summary']['danger'])
        self.assertNotIn('privately-fostered', stated(self.ask('has been living with her grandmother for six months')))
        adult = self.ask('Mum told me that she was abused when she was a child')
        self.assertNotEqual((adult['result']['duty'] or {}).get('id'), 'section-47')
        self.assertNotIn('domestic-abuse', stated(self.ask('He says his mum hits him')))


class ConfirmedFacts(AdviceTest):
    """A note adds to the confirmed facts. It does not weaken them, and it does not become one."""

    LENIENT = {'leave-out-unknown': True}

    def test_a_rejection_is_not_a_report_of_danger(self):
        for fact in ('immediate-danger', 'overdose'):
            answer = self.ask('neglect', rejected=[fact], hair='red', options=self.LENIENT)
            self.assertEqual(answer['summary']['action'], 'refer-today')
            self.assertNotIn('danger', self.ask('neglect', rejected=[fact], hair='red'))

    def test_input_that_is_left_out_does_not_confirm_danger(self):
        for record in ({'present': ['the baby is not breathing'], 'hair': 'red'},
                       {'present': ['in danger'], 'facts': {'age': 'tall'}},
                       {'remarks': ['the baby is not breathing']}):
            answer, = self.ask_all([record], **self.LENIENT)
            self.assertEqual((answer['summary']['danger'], answer['summary']['provisional']), (True, True))
            self.assertFalse([one for one in answer['findings'] if one['severity'] == 'duty' and one['verified']])

    def test_an_earlier_no_to_harm_does_not_lower_a_note(self):
        safe = ['immediate-danger', 'likely-significant-harm', 'significant-harm']
        for confirmed in ((), ('neglect',)):
            answer = self.ask('no food in the house', *confirmed, absent=safe)
            self.assertEqual((answer['summary']['action'], answer['result']['harm']), ('refer-today', 'undetermined'))

    def test_a_confirmed_referral_is_not_conditional(self):
        summary = self.ask('neglect', 'she told me that her dad hits her with a belt')['summary']
        self.assertEqual((summary['provisional'], summary['conditional']), (True, False))

    def test_an_unread_note_is_mentioned(self):
        plain, noted = self.ask('neglect'), self.ask('neglect', 'Zorblat quenched the frimble twice over')
        self.assertTrue(noted['summary']['provisional'])
        self.assertGreater(len(noted['summary']['notices']), len(plain['summary']['notices']))

    def test_an_emergency_keeps_the_caution_about_the_family(self):
        for fact, family in (('domestic-abuse', 'victim-only'), ('allegation-against-staff', 'not-first'),
                             ('homeless-at-16-or-17', 'not-first')):
            self.assertEqual(self.ask(fact, 'overdose')['summary']['tell_family'], family)

    def test_a_note_does_not_weaken_an_incident(self):
        facts = ('child-died', 'abuse-or-neglect-known-or-suspected', 'in-area')
        for present in (facts, facts[::2]):
            plain = self.ask(*present, verb='incident', aware='2026-12-14T10:00')
            for note in ('it was an expected death', 'he was being bullied at school'):
                with self.subTest(present=present, note=note):
                    noted = self.ask(*present, note, verb='incident', aware='2026-12-14T10:00')
                    self.assertTrue(stated(noted))
                    self.assertEqual(noted['summary']['headline'], plain['summary']['headline'])
                    self.assertEqual(noted['summary']['action'], 'refer-now')
                    self.assertEqual(noted['findings'], plain['findings'])

    def test_pinned_packs(self):
        def summary(version, *arguments):
            return self.answer('assess', '--policy', 'england', '--packs-version', version, *arguments)['summary']

        self.assertEqual(summary('2026.12.26', 'took 20 paracetamol')['emergency_service'], 'ambulance')
        self.assertEqual(summary('2026.12.26', '--as', 'social-worker', 'no food in the house')['action'],
                         'refer-today')


class Reporters(AdviceTest):
    def ask_about_everything(self, reporter, at='2026-12-15T10:00'):
        records = [[fact] for fact in national_facts('england-duties') if fact not in ('age', 'reporter')]
        records += [['no food in the house'], ['Took part in the school concert on Friday']]
        return zip(records, self.ask_all([{'present': present} for present in records], reporter=reporter, at=at))

    def test_staff_are_sent_to_their_safeguarding_lead(self):
        for reporter in ('teacher', 'GP'):
            for present, answer in self.ask_about_everything(reporter):
                with self.subTest(present):
                    self.assertIn('your safeguarding lead', ' '.join(step['do'] for step in answer['summary']['steps']))

    def test_the_public_get_someone_to_call(self):
        for present, answer in self.ask_about_everything('neighbour'):
            with self.subTest(present):
                self.assertIn(FINDER, contacts(answer))
                self.assertEqual(HELPLINE in contacts(answer), not answer['summary']['danger'])
                self.assertIn(HELPLINE, answer['result']['ring']['helpline'])
                self.assertNotIn('your safeguarding lead', json.dumps(answer['summary']))

    def test_a_social_worker_is_not_sent_to_social_care(self):
        for at in ('2026-12-15T10:00', '2026-12-24T21:00'):
            for present, answer in self.ask_about_everything('duty social worker', at):
                with self.subTest(present):
                    self.assertTrue(answer['summary']['steps'])
                    self.assertNotIn(FINDER, json.dumps(answer['summary']))
                    self.assertNotRegex(json.dumps(answer['summary']), "(?i)(tell|call|ask) (children's )?social care")

    def test_the_reporter_never_changes_the_action(self):
        actions = [[answer['summary']['action'] for _, answer in self.ask_about_everything(reporter)]
                   for reporter in (None, 'nurse', 'public', 'social-worker')]
        self.assertEqual(actions[1:], [actions[0]] * 3)

    def test_where_the_reporter_is_given(self):
        expected = self.ask('neglect', facts={'reporter': 'public'})['summary']
        self.assertEqual(self.ask('neglect', reporter='Member of the public')['summary'], expected)
        self.assertEqual(self.ask('neglect', reporter='public', options={'reporter': 'teacher'})['summary'], expected)

    def test_an_unknown_reporter_does_not_hide_danger(self):
        answer = self.ask('baby is not breathing', options={'reporter': 'astronaut'})
        self.assertEqual((answer['error']['code'], answer['danger']['fact']), ('wrong-value', 'immediate-danger'))

    def test_every_council_has_someone_to_call(self):
        authorities = (ROOT / 'src/packs/authorities/england.yaml').read_text()
        councils = re.findall(r'(?m)^  ([a-z-]+): \{name:', authorities)
        self.assertEqual(len(councils), 153)
        requests = ''.join(json.dumps({'safeguard-request': 1, 'verb': 'assess', 'policy': council, 'at': at,
                                       'lapsed': True, 'input': {'present': ['neglect']}}) + '\n'
                           for council in councils for at in ('2026-12-15T10:00', '2026-12-15T22:00'))
        for line in self.text('serve', given=requests.encode()).splitlines():
            self.assertRegex(contacts(json.loads(line)), rf'{FINDER}|\d{{3}} ?\d{{3}}')


if __name__ == '__main__':
    unittest.main()
