# SPDX-License-Identifier: LGPL-2.1-or-later
"""`safeguard policy new`, typed as a person types it, wrong turns included."""
import json
import os
import pathlib
import re
import shlex
import signal
import unittest

import yaml

from command import PROGRAM, CommandTest
from typist import REVIEW, Typist

ROOT = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
FILE = 'What do you want to call the file?'
GO_ON = 'continue from your saved answers?'
TITLE = 'What is the title'
FROM = 'come into force?'


class TypedTest(CommandTest):
    def start(self, *arguments, stdout=None):
        return Typist(self, [PROGRAM, 'policy', 'new', '--full', *arguments], self.folder, stdout)

    def finish(self, keys):
        keys.go_to(REVIEW)
        keys.type('')
        keys.answer(FILE, '')
        self.assertEqual(keys.status(), 0, keys.said)

    def pack(self, name):
        issues = self.answer('policy', 'check', name)['issues']
        self.assertNotIn('error', {issue['severity'] for issue in issues}, issues)
        return yaml.safe_load((self.folder / name).read_text(encoding='utf-8'))

    def kept(self, name='town.answers'):
        return json.loads((self.folder / name).read_text(encoding='utf-8'))['answers']

    def judge(self, name, verb, record):
        self.file('record.json', json.dumps(record))
        return self.answer(verb, '--no-model', '--packs', name, '--policy', name[:-len('-2027.yaml')],
                           '--at', '2027-06-08T12:00', 'record.json')

    def files(self):
        return sorted(path.name for path in self.folder.iterdir())


class APack(TypedTest):
    def type_levels_and_stop(self):
        keys = self.start('Milton', 'Keynes')
        self.assertIn('Area: Milton Keynes', keys.said)
        self.assertIn('need to answer', keys.answer(TITLE, ''))
        keys.tell(('?', 'Working together: "MK" #1'), ('Who publishes', 'MK Together'))
        self.assertIn('not a valid date', keys.answer(FROM, 'Apirl'))
        self.assertIn('April 2027', keys.type('?'))
        self.assertIn('= 1 Apr 2027', keys.type('April 2027'))
        self.assertIn('Type a number', keys.answer('How many levels', 'some'))
        keys.type('2')
        keys.answer('level 1 called', 'Universal')
        keys.type('back')
        self.assertIn('Current answer: 2', keys.type('Back'))
        self.assertIn('Current answer: Universal', keys.answer('How many levels', 'three'))
        keys.type('')
        for name, duty, facts in ((None, 'Universal', ['good progress']),
                                  ('Family help', 'Early help', ['bullied', 'more support than universal']),
                                  ('Protection', 'Child protection', ['suffered significant harm'])):
            if name:
                keys.tell(('called?', name))
            keys.choose('What is the duty', duty)
            keys.choose('Which of these questions', *facts)
            keys.tell(('Which page', 'p. 12'))
        keys.tell(('How many contacts', '1'), ('What is it called', 'the hub'))
        keys.process.send_signal(signal.SIGINT)
        self.assertEqual(keys.process.wait(), -signal.SIGINT)
        self.assertEqual(self.files(), ['milton-keynes.answers'])

    def go_on_to_the_end(self):
        keys = self.start()
        self.assertIn('milton-keynes.answers: stopped at "Contact 1"', keys.said)
        keys.answer(GO_ON, '')
        keys.choose('When does it take', 'At any time')
        keys.choose('Who is it for', 'Anyone')
        keys.tell(('telephone', '01632 960001'), ('How many stages', '2'))
        keys.choose('Whose disagreements', 'a school and social care')
        keys.tell(('at stage 1', 'the team managers'), ('Do they work for', 'yes'), ('How long', '5'),
                  ('Which type of days', 'working days'), ('When does that time start', '1'),
                  ('at stage 2', 'the Executive'), ('Do they work for', '2'),
                  ('How long', 'The document does not say.'),
                  ('Which meeting', 'the Executive'), ('How many members', '3'))
        keys.choose('Which agencies must', 'police')
        keys.tell(('can the chair', 'no'), ('the council contribute', '£20,000'))
        keys.go_to(REVIEW)
        number = keys.number_of('How long do they have? = 5')
        self.assertIn('Type the number of an answer', keys.type('999'))
        keys.type(number)
        self.assertIn('Type a timescale', keys.answer('Current answer: 5', 'soon'))
        self.assertIn('= 3 working days', keys.type('three working days'))
        self.assertIn(REVIEW, keys.said)
        self.finish(keys)
        return keys.said

    def test_with_wrong_turns_and_a_stop_it_judges_at_once(self):
        self.type_levels_and_stop()
        said = self.go_on_to_the_end()
        name = 'milton-keynes-2027.yaml'
        pack = self.pack(name)
        self.assertEqual((pack['title'], str(pack['in-force']['from'])), ('Working together: "MK" #1', '2027-04-01'))
        self.assertIn('2000000', json.dumps(pack['funding']))

        for fact, level in (('bullying', 'Family help'), ('significant-harm', 'Protection')):
            answer = self.judge(name, 'assess', {'present': [fact]})
            self.assertEqual(answer['result']['level']['name'], level)
        self.assertIn('01632 960001', json.dumps(answer['summary']))

        answer = self.judge(name, 'dispute', {'id': 'd-1', 'parties': ['school', 'local-authority'],
                                              'events': [{'type': 'raised', 'at': '2027-06-07'}]})
        self.assertEqual([clock['due'] for clock in answer['clocks']], ['2027-06-10'])

        for agencies, quorate in ((['police', 'health', 'health'], 'yes'), (['police', 'health'], 'no'),
                                  (['local-authority', 'health', 'health'], 'no')):
            present = [{'person': f'person-{i}', 'agency': agency, 'role': 'member', 'as': 'member'}
                       for i, agency in enumerate(agencies)]
            answer = self.judge(name, 'meeting', {'body': 'executive', 'at': '2027-05-04T10:00', 'present': present})
            self.assertEqual(answer['result']['quorate'], quorate, agencies)

        commands = re.findall(r'^  safeguard (.*)$', said, re.M)
        self.assertEqual(len(commands), 3)
        for command in commands:
            self.assertTrue(self.text(*shlex.split(command)))

    def test_the_document_of_the_manual_is_typed_as_the_page_says(self):
        page = (ROOT / 'doc' / 'reference' / 'pack-tools.md').read_text(encoding='utf-8')
        rows = page.partition('| Screen | Answers |\n| --- | --- |\n')[2].partition('\n\n')[0]
        keys = self.start('Borchester')
        for screen, answers in re.findall(r'^\| (.*?) \| (.*) \|$', rows, re.M):
            self.assertIn(f'== {screen} ==', keys.said)
            for answer in re.findall('`(.*?)`', answers):
                keys.type(answer)
        self.assertIn(REVIEW, keys.said)
        self.finish(keys)
        name = 'borchester-2027.yaml'
        self.pack(name)
        for fact, level in (('additional-need', 2), ('needs-unclear', 2), ('significant-harm', 3)):
            self.assertEqual(self.judge(name, 'assess', {'present': [fact]})['result']['level']['number'], level)
        answer = self.judge(name, 'dispute', {
            'id': 'd-1', 'parties': ['police', 'local-authority'],
            'events': [{'type': 'raised', 'at': '2027-06-01'}, {'type': 'escalated', 'at': '2027-06-07'}]})
        self.assertEqual([clock['due'] for clock in answer['clocks'] if clock['due']], ['2027-06-21'])


class AtTheTerminal(TypedTest):
    def town(self, *more):
        return self.start('--from', 'April 2027', *more, 'town')

    def test_the_area_is_asked_for_and_the_answers_follow_it(self):
        keys = self.start()
        self.assertIn('first question', keys.answer('Which area', 'back'))
        self.assertNotIn(TITLE, keys.type('-'))
        keys.type('Twon')
        self.assertEqual(self.files(), ['twon.answers'])
        keys.type('back')
        keys.type('Hartwell Town')
        self.assertEqual(self.files(), ['hartwell-town.answers'])

    def test_what_is_given_is_not_asked(self):
        keys = self.town('--name', 'Town Partnership')
        self.assertIn('How many levels', keys.answer(TITLE, 'Ours'))

    def test_the_end_of_input_keeps_what_was_answered(self):
        keys = self.town()
        keys.type('Ours')
        self.assertIn('town.answers', keys.press(b'\x04'))
        self.assertEqual((keys.status(), self.files(), self.kept()['title']), (1, ['town.answers'], 'Ours'))

    def test_a_new_beginning_leaves_kept_answers_alone(self):
        self.town().type('First')
        self.assertNotIn(GO_ON, self.start('village').said)
        keys = self.town()
        keys.answer(GO_ON, 'no')
        keys.answer(TITLE, 'Second')
        self.assertEqual([self.kept(name)['title'] for name in ('town.answers', 'town.2.answers')], ['First', 'Second'])

    def test_answers_that_cannot_be_read_are_left_as_they_are(self):
        for text, said in (('{"safeguard-pack-answers": 2, "answers": {}}', 'format 2'), ('{"saf', 'cannot be read')):
            self.file('town.answers', text)
            keys = self.town()
            self.assertIn(said, keys.said)
            keys.answer(TITLE, 'Ours')
            self.assertEqual((self.folder / 'town.answers').read_text(), text)
            (self.folder / 'town.2.answers').unlink()

    def test_choices_are_kept_by_what_they_mean(self):
        keys = self.town()
        keys.tell(('How many levels', '1'))
        keys.choose('What is the duty', 'Early help')
        keys.choose('Which of these questions', 'bullied', 'disabled?')
        self.assertEqual((self.kept()['level-1-duty'], self.kept()['level-1-facts']),
                         ('early-help', 'bullying, disabled'))

    def test_what_is_no_text_is_asked_again(self):
        keys = self.town()
        for line in (b'Ou\x1b[Drs\n', b'\xa3 20\n', b'x' * 2000 + b'\n'):
            self.assertNotIn('Who publishes', keys.press(line))
        self.assertIn('Who publishes', keys.type('Ours'))

    def test_a_finished_pack_is_changed_into_another_file(self):
        self.finish(self.town())
        first = self.pack('town-2027.yaml')
        keys = self.start('Town')
        keys.answer('complete, but', 'yes')
        keys.answer(REVIEW, '')
        keys.answer('town-2027.yaml already exists', 'back')
        keys.answer(REVIEW, keys.number_of(TITLE))
        keys.type('Ours')
        keys.answer(REVIEW, '')
        self.assertIn('--force', keys.answer(FILE, 'town-2027.yaml'))
        self.assertIn('nothing was written', keys.type('nowhere/new.yaml'))
        self.assertIn('policy check "our pack.yaml"', keys.type('our pack'))
        self.assertEqual((keys.status(), self.pack('town-2027.yaml'), self.pack('our pack.yaml')['title']),
                         (0, first, 'Ours'))

    def test_redirected_the_questions_stay_at_the_terminal(self):
        with open(self.folder / 'mine.yaml', 'w') as output:
            keys = self.start('town', stdout=output)
        keys.tell((TITLE, 'Ours'), (FROM, '2027'))
        keys.go_to(REVIEW)
        keys.type('')
        self.assertEqual((keys.status(), self.pack('mine.yaml')['title']), (0, 'Ours'))

    def test_a_script_at_a_terminal_is_asked_nothing(self):
        with open(self.folder / 'mine.yaml', 'w') as output:
            self.assertEqual(self.start('--from', '2027-04-01', 'town', stdout=output).status(), 0)
        self.assertEqual(self.town('--output', 'other.yaml').status(), 0)
        self.assertEqual(self.pack('mine.yaml'), self.pack('other.yaml'))
        self.assertIn('FILL IN', self.pack('mine.yaml')['title'])

    def test_with_a_recipe_it_asks_for_the_frame_alone(self):
        keys = self.start('--recipe', 'flat-grant', '--answer', 'pounds=£1,000')
        keys.answer('Which area', 'Hartwell Town')
        keys.answer('partnership', 'Town Partnership')
        keys.answer(FROM, 'Apirl')
        keys.answer(FROM, 'April 2027')
        keys.answer(FILE, '')
        self.assertEqual(keys.status(), 0)
        pack = self.pack('hartwell-town-2027.yaml')
        self.assertEqual((pack['sources']['arrangements']['by'], pack['funding']['shares']['for-each'][0]['pence']),
                         ('Town Partnership', 100000))


class WithoutATerminal(TypedTest):
    def test_the_area_and_the_first_day_as_people_write_them(self):
        for area, day, made in ((['Milton', 'Keynes'], 'April 2027', 'milton-keynes'),
                                (['Milton Keynes'], '2027-04', 'milton-keynes'),
                                (['Hartwell', 'Town'], '4/2027', 'hartwell-town')):
            pack = yaml.safe_load(self.text('policy', 'new', '--from', day, *area))
            self.assertEqual((pack['area'], str(pack['in-force']['from'])), (made, '2027-04-01'))
        self.assert_misused(['policy', 'new', 'town', 'town.yaml'], '--output')

    def test_kept_answers_make_the_same_pack(self):
        keys = self.start('--from', 'April 2027', 'town')
        keys.type('Ours')
        self.assert_refused(['policy', 'new', '--answers', 'town.answers'], 'missing-key', "'name'")
        self.finish(keys)
        typed = (self.folder / 'town-2027.yaml').read_text(encoding='utf-8')
        self.assertEqual(self.text('policy', 'new', '--answers', 'town.answers'), typed)
        self.text('policy', 'new', '--answers', '-', '--output', 'again.yaml',
                  given=yaml.safe_dump({'safeguard-pack-answers': 1, 'answers': self.kept()}).encode())
        written = (self.folder / 'again.yaml').read_text(encoding='utf-8')
        self.assertEqual(written.rpartition('## libsafeguard digest')[0], typed)
        self.assert_refused(['policy', 'new', '--answers', 'town.answers', '--from', 'Apirl'], 'wrong-value',
                            'not a valid date')

    def test_what_is_no_file_of_answers(self):
        self.assert_refused(['policy', 'new', '--answers', 'none'], 'file-unreadable', 'none')
        for text, code in (('{"answers": {}}', 'missing-key'), ('[]', 'wrong-type'),
                           ('{"safeguard-pack-answers": 2}', 'newer-format'),
                           ('{"safeguard-pack-answers": 1, "answers": {"area": []}}', 'wrong-type')):
            self.assert_refused(['policy', 'new', '--answers', self.file('a.answers', text)], code)
        self.assert_misused(['policy', 'new', '--answers', 'a.answers', '--recipe', 'flat-grant'], '--recipe')


if __name__ == '__main__':
    unittest.main()
