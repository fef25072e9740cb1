# SPDX-License-Identifier: LGPL-2.1-or-later
"""The member `form` of a concern's result, and the parts of its schemas that a screen relies on.

Usage: test_concern_form.py SAFEGUARD
"""
import json
import subprocess
import sys
import unittest

COMMAND = sys.argv.pop()
DAY = '2026-12-22T10:00'
NIGHT = '2026-12-22T23:00'
NEGLECT = ('note', {'text': 'She is neglected at home'})
DANGER = ('note', {'text': 'he is being strangled right now'})
HELPLINE = '0808 800 5000'


def role(name):
    return 'facts', {'reporter': name}


class ConcernFormTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.server = subprocess.Popen([COMMAND, 'serve'], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                      encoding='utf-8')

    @classmethod
    def tearDownClass(cls):
        cls.server.communicate()

    def ask(self, verb, area, now=DAY, **keys):
        request = {'safeguard-request': 1, 'verb': f'record-{verb}', 'policy': area, 'now': now, **keys}
        print(json.dumps(request), file=self.server.stdin, flush=True)
        answer = json.loads(self.server.stdout.readline())
        self.assertNotIn('error', answer)
        return answer

    def evaluate(self, area, *events, now=DAY, kind='concern'):
        record = self.ask('open', area, kind=kind)['record']
        for event, fields in events:
            is_correction = event.startswith('correct ')
            change = {'corrects': event.split()[1], 'reason': 'Edited'} if is_correction else {'type': event}
            record = self.ask('add', area, input=record, fields=fields, **change)['record']
        return self.ask('evaluate', area, now, input=record, **{'with-form': True})

    def form(self, *events, area='kent', now=DAY):
        return self.evaluate(area, *events, now=now)['form']

    def test_only_a_concern_has_a_form(self):
        self.assertIsNone(self.evaluate('kent', kind='incident')['form'])

    def test_a_role_alone_does_not_start_a_concern(self):
        form = self.form(('facts', {'reporter': 'GP', 'recorded-by': 'Duty desk', 'x-team': 'north'}))
        self.assertEqual((form['started'], form['reporter'], form['answers']), (False, 'nurse', {}))
        for event in NEGLECT, ('facts', {'immediate-danger': 'unknown'}), ('referral-received', {}):
            self.assertTrue(self.form(event)['started'], event)

    def test_the_latest_answers(self):
        form = self.form(('facts', {'disabled': 'yes', 'bullying': 'no', 'age': '7'}),
                         ('facts', {'disabled': 'unknown'}), NEGLECT,
                         ('note-reviewed', {'note': 'e3', 'neglect': 'confirmed'}))
        self.assertEqual(form['answers'], {'disabled': 'unknown', 'bullying': 'no', 'age': '7', 'neglect': 'yes'})

    def test_a_no_is_contradicted_until_the_note_is_reviewed(self):
        for note, fact in (NEGLECT, 'neglect'), (DANGER, 'immediate-danger'):
            events = [('facts', {fact: 'no', 'disabled': 'no'}), note]
            form = self.form(*events)
            self.assertEqual(form['contradicted'], [fact])
            self.assertIn(fact, form['notes'][0]['reviewable'])
            self.assertNotIn('disabled', form['notes'][0]['reviewable'])
            events.append(('note-reviewed', {'note': 'e2', fact: 'rejected'}))
            self.assertEqual(self.form(*events)['contradicted'], [])
            self.assertEqual(self.form(*events, note)['contradicted'], [fact])

    def test_unsure_undoes_a_review(self):
        unreviewed = self.evaluate('kent', NEGLECT)
        for earlier in 'confirmed', 'rejected':
            result = self.evaluate('kent', NEGLECT, ('note-reviewed', {'note': 'e1', 'neglect': earlier}),
                                   ('note-reviewed', {'note': 'e1', 'neglect': 'unsure'}))
            self.assertEqual(result['suggested'][0]['state'], 'open')
            # Advice that a rejection ended comes back as a new item.
            self.assertEqual(str(result['summary']).replace('@e3', '@e1'), str(unreviewed['summary']))

    def test_danger_that_ended_comes_back_if_the_note_is_changed(self):
        ended = [DANGER, ('note-reviewed', {'note': 'e1', 'immediate-danger': 'confirmed'}),
                 ('facts', {'immediate-danger': 'no'})]
        self.assertFalse(self.evaluate('kent', *ended)['summary']['danger'])
        result = self.evaluate('kent', *ended, ('correct e1', {'text': 'he is being strangled right now, again'}))
        self.assertTrue(result['summary']['danger'])
        self.assertEqual(result['form']['contradicted'], ['immediate-danger'])

    def test_a_confirmation_that_was_rejected_stays_undone_if_the_note_is_changed(self):
        result = self.evaluate('kent', NEGLECT, ('note-reviewed', {'note': 'e1', 'neglect': 'confirmed'}),
                               ('note-reviewed', {'note': 'e1', 'neglect': 'rejected'}),
                               ('correct e1', {'text': 'She is neglected at home and at school'}))
        self.assertEqual(result['suggested'][0]['state'], 'open')

    def test_signs_of_harm_are_not_listed_as_needs(self):
        for area in 'england', 'kent', 'stockport':
            signs = self.form(area=area)['signs']
            groups = {sign['fact']: sign['group'] for sign in signs}
            for fact in 'abuse', 'neglect', 'unexplained-injury', 'overdose':
                self.assertNotEqual(groups[fact], groups['disabled'])
            self.assertEqual(groups['disabled'], signs[-1]['group'])
            self.assertFalse({'immediate-danger', 'signs-of-harm', 'significant-harm', 'age'} & set(groups))

    def test_there_is_always_a_number_to_call(self):
        day = self.form(role('teacher'), area='hertfordshire')['contacts']
        self.assertIn('0300 123 4043', day['now'])
        self.assertEqual(day['others'], [])
        self.assertIsNotNone(day['lead'])
        night = self.form(role('teacher'), area='hertfordshire', now=NIGHT)['contacts']
        self.assertIn('0300 123 4043', night['others'][0])
        unknown = self.form(role('parent'), area='rutland')['contacts']
        self.assertIn(HELPLINE, unknown['others'][0])
        self.assertIsNone(unknown['lead'])
        self.assertEqual(self.form(role('social-worker'), area='rutland')['contacts']['others'], [])

    def test_the_level(self):
        judgement = ('judgement', {'level': '3', 'by': 'social worker', 'reason': 'Several needs'})
        form = self.form(role('social-worker'), NEGLECT, judgement)
        self.assertRegex(form['level'].pop('detail'), r'^[A-Z].*\.$')
        self.assertEqual(form['level'], {'name': 'Could be level 4: Specialist Support', 'first': True,
                                         'heading': 'Could be level 4: Specialist Support',
                                         'judged': 'Level 3: Intensive Support'})
        self.assertTrue(form['decides'])
        self.assertFalse(self.form(role('teacher'), NEGLECT)['level']['first'])

    def test_every_kind_of_level_has_a_heading(self):
        for area in 'kent', 'leeds', 'rutland', 'stockport', 'east-sussex':
            for event in NEGLECT, ('facts', {'young-carer': 'yes'}), ('facts', {'immediate-danger': 'no'}):
                result = self.evaluate(area, role('social-worker'), event)
                level = result['form']['level']
                row = next(row['text'] for row in result['summary']['rows'] if row['name'] == 'level')
                self.assertTrue(row.startswith(level['heading']), (row, level))
                self.assertTrue(level['detail'] or row.rstrip('.') == level['heading'].rstrip('.'), (row, level))

    def test_every_role_in_the_schema_is_accepted(self):
        record = self.ask('open', 'kent', kind='concern')['record']
        field = self.ask('describe', 'kent', input=record, type='facts')['schema']['properties']['reporter']
        roles = [choice['enum'][0] for choice in field['oneOf']]
        self.assertEqual(len(roles), len(set(roles)))
        self.assertIn('safeguarding-lead', roles)
        for name in roles:
            self.assertEqual(self.form(role(name))['reporter'], name)

    def questions(self, *events, area='rutland'):
        """The values of the options, by the id of each question."""
        return {question['id']: [option['value'] for option in question['options']]
                for question in self.form(*events, area=area)['questions'] if not question['needs']}

    def test_two_topics_take_ten_answers(self):
        seen = {'topics': ['housing', 'health-care'], 'indicators': ['housing/cramped', 'health-care/some-missed']}
        self.assertEqual(list(self.questions(('observed', seen))),
                         ['immediate-danger', 'age', 'topics', 'adults', 'topic:health-care', 'topic:housing',
                          'history', 'signs-of-harm', 'consent', 'level'])
        self.assertEqual(self.form(('observed', seen), area='rutland')['more_questions'], [])

    def test_the_answer_so_far_decides_which_questions_are_relevant(self):
        general = ['age', 'topics', 'adults', 'history', 'signs-of-harm']
        for events, expected in (([], []), ([role('teacher'), ('facts', {'immediate-danger': 'no'})], []),
                                 ([('facts', {'age': 7})], general),
                                 ([('facts', {'young-carer': 'yes'})], [*general, 'consent']),
                                 ([('facts', {'signs-of-harm': 'yes'})], ['age', 'signs']),
                                 ([NEGLECT], ['age']), ([('facts', {'abuse': 'yes'})], ['age'])):
            form = self.form(*events)
            self.assertEqual([question['id'] for question in form['questions'] if question['relevant']],
                             ['immediate-danger', *expected], events)
            self.assertEqual(form['described'], bool(expected))

    def test_an_earlier_sign_does_not_hide_the_list_of_signs(self):
        for between in ([], [('referral-sent', {})]):
            form = self.form(('facts', {'neglect': 'yes'}), *between, ('facts', {'signs-of-harm': 'yes'}))
            signs, = (question for question in form['questions'] if question['id'] == 'signs')
            self.assertTrue(signs['relevant'], between)
            self.assertIn('sexual-abuse', [option['value'] for option in signs['options']])

    def test_the_first_entry_asks_about_danger_and_then_the_keeper(self):
        step = self.evaluate('kent')['result']['next_steps'][0]
        self.assertEqual(list(step['schema']['properties'])[:3], ['at', 'immediate-danger', 'record-keeper'])

    def test_danger_ends_the_questions(self):
        self.assertEqual(list(self.questions(('facts', {'immediate-danger': 'yes'}))), ['immediate-danger'])

    def test_age_hides_only_topics_that_were_not_chosen(self):
        baby, child = ('facts', {'age': 0}), ('facts', {'age': 9})
        for events, expected in (([], {'pregnancy', 'education'}), ([baby], {'pregnancy'}), ([child], {'education'}),
                                 ([('observed', {'topics': ['pregnancy']}), child], {'pregnancy', 'education'})):
            asked = self.questions(*events)
            self.assertEqual({'pregnancy', 'education'} & set(asked['topics']), expected)
            self.assertEqual('unborn-child' in asked, baby in events)
            self.assertIn('adults-around', asked['adults'])

    def test_follow_up_questions(self):
        for seen in {'topics': ['nothing-fits']}, {'topics': ['housing'], 'indicators': ['nothing-fits']}:
            self.assertIn('note', self.questions(('observed', seen)))
            asked, = (one for one in self.form(('observed', seen), area='rutland')['questions']
                      if one['needs'] == 'note')
            self.assertEqual((asked['event'], asked['field'], asked['kind']), ('note', 'new-concern', 'yes-no'))
            self.assertEqual([option['value'] for option in asked['options']], ['yes', 'no'])
        well = ('observed', {'indicators': ['health-care/usual-illnesses']}), ('facts', {'signs-of-harm': 'no'})
        self.assertLess({'significant-harm', 'likely-significant-harm'}, set(self.questions(*well)))
        self.assertIn('overdose', self.questions(('observed', {'topics': ['self-harm']})))
        self.assertIn('forced-marriage', self.questions(('facts', {'signs-of-harm': 'yes'}))['signs'])

    def test_findings_name_documents_and_not_packs(self):
        for area in 'england', 'kent', 'stockport':
            result = self.evaluate(area, NEGLECT)
            for finding in result['findings']:
                self.assertEqual([pack for pack in result['policy']['layers'] if pack in finding['message']], [])


if __name__ == '__main__':
    unittest.main()
