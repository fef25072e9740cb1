# SPDX-License-Identifier: LGPL-2.1-or-later
"""The help, the answers and the errors say what to type next, and typing it works."""
import json
import re
import shlex
import unittest

from command import CommandTest

SUBJECTS = {'thresholds': 'concern', 'governance': 'meeting', 'reviews': 'incident', 'escalation': 'dispute',
            'fund': 'fund'}
ABUSE = 'abuse-or-neglect-known-or-suspected=yes'


class NextCommand(CommandTest):
    def start(self, kind, *events, name='r.json'):
        self.text('new', kind, name, '--area', 'leeds')
        return [self.text('add', name, *event.split()) for event in events]

    def error(self, *words):
        status, out, err = self.run_command(*words)
        self.assertNotEqual(status, 0, out)
        return ' '.join(err.split())

    def events(self):
        return json.loads((self.folder / 'r.json').read_text())['events']

    def test_each_subject_starts_with_an_example_that_works(self):
        everything = self.text('help', '--all')
        for subject, kind in SUBJECTS.items():
            with self.subTest(subject):
                section = self.text('help', subject).partition('\nRun safeguard')[0]
                self.assertIn(section, everything)
                examples = [shlex.split(line) for line in re.findall(r'^    safeguard (.*)',
                                                                     section.partition('Other commands')[0], re.M)]
                self.assertEqual(examples[0][:2], ['new', kind])
                for words in examples:
                    self.text(*words)
        self.assertEqual(self.text('help', 'rapid', 'reviews'), self.text('help', 'reviews'))
        self.assertIn('there is no command', self.error('help', 'weather'))

    def test_a_new_record_says_how_to_record_its_first_task(self):
        shown = self.text('new', 'incident', 'r.json', '--area', 'leeds')
        number = re.search(r'^  (?:do|task) +\[(\d+)\]', shown, re.M)[1]
        self.assertIn(f"[{number}], use 'safeguard add FILE {number}'", shown.splitlines()[-1])
        self.text('add', 'r.json', number)
        self.assertEqual([event['type'] for event in self.events()], ['authority-aware'])

    def test_a_guess_at_how_to_list_a_folder_points_to_show(self):
        (self.folder / 'icpc').mkdir()
        self.start('concern', name='icpc/r.json')
        for words in ('due icpc', 'due --area leeds icpc/', 'due icpc/r.json icpc/r.json', 'list icpc', 'list',
                      'overdue icpc'):
            self.assertIn("'safeguard show FOLDER'", self.error(*words.split()), words)
        self.assertIn("Did you mean 'show'?", self.error('shwo', 'icpc'))
        self.assertIn('conference', self.text('due', 'icpc', 'today'))

    def test_a_question_shows_a_field_that_answers_it(self):
        shown, = self.start('incident', f'facts child-died=yes {ABUSE}')
        self.assertIn('[in-area]', shown)
        self.assertIn('safeguard add FILE facts FIELD=VALUE', shown)
        questions = self.answer('add', 'r.json', 'facts', 'in-area=yes')['summary']['questions']
        self.assertNotIn('in-area', [question['fact'] for question in questions])

    def test_long_advice_leaves_room_for_a_question(self):
        self.start('incident', 'authority-aware', 'facts child-died=yes',
                   f'facts child=B age=3 child-seriously-harmed=yes child-died=no {ABUSE} in-area=yes '
                   'immediate-danger=no')
        shown = self.text('show', 'r.json')
        self.assertIn('[immediate-danger]', shown)
        self.assertLessEqual(len(shown.splitlines()), 25)

    def test_an_answer_without_its_event_suggests_facts(self):
        self.start('incident')
        words = re.search(r"'safeguard add FILE (facts .*?)'", self.error('add', 'r.json', 'in-area=yes'))[1].split()
        self.assertEqual(words, ['facts', 'in-area=yes'])
        self.assertEqual(self.events(), [])
        self.text('add', 'r.json', *words)
        self.assertNotIn('Sam', self.error('add', 'r.json', 'text=Sam'))
        self.start('fund', name='f.json')
        self.assertNotIn('facts', self.error('add', 'f.json', 'pence=100'))

    def test_the_printed_command_confirms_a_note(self):
        for kind in 'concern', 'incident':
            with self.subTest(kind):
                name = f'{kind}.json'
                self.start(kind, name=name)
                shown = self.text('add', name, 'note', 'text=He has bruises and says that his dad hit him')
                words = re.search(r'to confirm +safeguard add FILE (.*?)\s\(or', shown, re.S)[1].split()
                self.assertFalse(self.answer('add', name, *words)['result']['provisional'])

    def test_add_says_what_it_stored(self):
        shown, = self.start('incident', 'rapid-review', name='i.json')
        self.assertIn("'review-undertaken'", shown.splitlines()[-1])
        shown = self.start('fund', 'received from=police pence=20000', 'received from=health pence=£20,000')
        shown.append(self.text('correct', 'r.json', 'e1', 'pence=150', '--reason', 'Typo'))
        self.assertEqual([re.findall(r'£[\d,]+\.\d\d', text.splitlines()[-1]) for text in shown],
                         [['£200.00'], ['£20,000.00'], ['£1.50']])

    def test_another_name_for_the_amount_suggests_pounds(self):
        self.start('fund')
        for field in 'amount', 'total':
            self.assertIn('pounds=NUMBER', self.error('add', 'r.json', 'received', 'from=police', f'{field}=20000'))
        self.assertIn('pounds=20000', self.text('help', 'add'))
        self.assertEqual(self.events(), [])
        self.assertNotIn('pence', self.error('add', 'r.json', 'contributions-discussed', 'amount=5'))

    def test_the_wrong_option_for_a_date_names_the_right_one(self):
        self.start('dispute')
        self.assertIn('use --at', self.error('show', 'r.json', '--on', 'today'))
        self.assertIn('at=DATE', self.error('add', 'r.json', 'raised', '--at', 'today'))
        self.text('show', 'r.json', '--at', 'today')

    def test_a_rejected_record_names_commands_that_read_it(self):
        (self.folder / 'meetings').mkdir()
        self.start('meeting', 'opened body=executive', 'attended person=P1 agency=police', name='meetings/m.json')
        self.start('fund', 'received from=police pence=£100')
        for command, name in (('attendance', 'meetings/m.json'), ('decisions', 'meetings/m.json'),
                              ('fund shares', 'r.json')):
            values = {'FILE': name, 'FOLDER': 'meetings', 'AREA': 'leeds', 'POUNDS': '£300'}
            advised = re.findall(r"'safeguard (.*?)'", self.error(*command.split(), name))
            self.assertEqual(len(advised), 2)
            for line in advised:
                with self.subTest(line):
                    self.assertEqual(self.run_command(*(values.get(word, word) for word in line.split()))[0], 0)

    def test_the_mapping_in_the_help_imports_a_ledger(self):
        mapping = re.search(r'^  safeguard-mapping: 1\n(  .*\n)+', self.text('help', 'fund', 'import'), re.M)[0]
        self.start('fund')
        self.file('ledger.csv',
                  'Posting date,Journal,Account code,Amount\n01/05/2026,J1,9100,-200\n02/05/2026,J2,1000,50\n')
        self.answer('fund', 'import', '--mapping', self.file('m.yaml', mapping), '--append', 'r.json', 'ledger.csv')
        self.assertEqual([(event['type'], event['pence']) for event in self.events()],
                         [('received', 20000), ('spent', 5000)])

    def test_the_task_to_decide_asks_only_for_what_is_missing(self):
        topics = 'abuse', 'died', 'serious', 'where it happened', 'normally lives'
        for i, (facts, asked) in enumerate((
                (f'child-died=yes {ABUSE}', ['where it happened']),
                ('child-seriously-harmed=yes neglect=yes', ['where it happened']),
                (f'child-died=yes {ABUSE} outside-england=yes', ['normally lives']),
                ('child-died=yes in-area=yes', ['abuse']),
                (f'{ABUSE} in-area=yes', ['died', 'serious']))):
            with self.subTest(facts):
                self.start('incident', 'authority-aware', name=f'{i}.json')
                steps = self.answer('add', f'{i}.json', 'facts', *facts.split())['summary']['steps']
                step, = (step for step in steps if step['checklist_id'] == 'notification-sent')
                self.assertEqual([topic for topic in topics if topic in step['do']], asked)
                self.assertIn('notify the national panel', step['do'].lower())

    def test_a_summary_has_one_name_for_the_council(self):
        shown = self.start('incident', 'referral-received', 'authority-aware', 'facts child-died=yes', name='i.json')
        for text in *shown, self.text('new', 'fund', 'f.json', '--area', 'leeds'):
            self.assertIn('the council', text)
            self.assertNotIn('local authority', ' '.join(text.split()))

    def test_sign_off_has_the_same_name_for_the_council(self):
        shown = self.start('incident', 'authority-aware', f'facts child-seriously-harmed=yes {ABUSE} in-area=yes',
                           'notification-sent', 'rapid-review-convened', 'partner-signed-off by=police')
        text = ' '.join(shown[-1].split())
        self.assertIn('recorded from the council and', text)
        self.assertNotIn('local authority', text)
        self.assertNotIn('local authority becomes aware', self.text('add', 'r.json', 'authority-aware', '--list'))

    def test_a_council_with_its_own_name_keeps_it(self):
        self.file('ours.yaml', 'safeguard-pack: 1\nid: ours\noverlays: leeds\nin-force: {from: 2026-04-01}\n'
                               'actors: {add: {local-authority: {name: Leeds City Council, partner: true}}}\n')
        self.start('incident', 'authority-aware', 'notification-sent', 'partner-signed-off by=police')
        self.assertIn('from Leeds City Council', ' '.join(self.text('show', 'r.json', '--packs', 'ours.yaml').split()))


if __name__ == '__main__':
    unittest.main()
