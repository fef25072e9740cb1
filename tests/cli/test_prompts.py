# SPDX-License-Identifier: LGPL-2.1-or-later
"""Nothing that is typed at a prompt is lost or changed without a message. Each test uses a terminal of 80 by 24."""
import contextlib
import fcntl
import json
import os
import re
import select
import signal
import struct
import subprocess
import termios
import unittest

from command import PROGRAM, CommandTest

UP, LEFT, RIGHT, END_OF_INPUT = '\x1b[A', '\x1b[D', '\x1b[C', '\x04'
OVERDOSE = 'She has taken an overdose just now.'
NOT_SAVED = 'not saved'
PROMPT = re.compile(r'(?:^|\n)(?:([^\n]*?) \[[^\n]*\] |> )\Z')
# Only a command that hangs waits this many seconds.
PATIENCE = 120


def encode(keys):
    return keys.encode('utf-8', 'surrogateescape')


class Terminal:
    """Runs the command. The keys in `ahead` are sent before it starts."""

    def __init__(self, test, *arguments, ahead='', stdout=None):
        self.test = test
        self.keyboard, self.device = os.openpty()
        test.addCleanup(os.close, self.keyboard)
        test.addCleanup(os.close, self.device)
        fcntl.ioctl(self.device, termios.TIOCSWINSZ, struct.pack('HHHH', 24, 80, 0, 0))
        self.modes = termios.tcgetattr(self.device)
        os.write(self.keyboard, encode(ahead))
        self.start(*arguments, stdout=stdout)
        self.read(stops_at_prompt=not ahead)

    def start(self, *arguments, stdout=None):
        environment = {name: value for name, value in os.environ.items() if name != 'COLUMNS'}
        # The command keeps one end of this pipe open until it exits.
        self.exited, held = os.pipe()
        self.test.addCleanup(os.close, self.exited)
        self.process = subprocess.Popen(
            [PROGRAM, *arguments], cwd=self.test.folder, stdin=self.device, stdout=stdout or self.device,
            stderr=self.device, pass_fds=[held], env={**environment, 'LC_ALL': 'C.UTF-8', 'TERM': 'dumb'})
        os.close(held)
        self.test.addCleanup(self.process.wait)
        self.test.addCleanup(self.process.kill)

    def read(self, stops_at_prompt=True):
        """Returns what is shown up to the next prompt, or until the command exits."""
        shown, self.shown = b'', ''
        while not (stops_at_prompt and PROMPT.search(self.shown)):
            ready = select.select([self.keyboard, self.exited], [], [], PATIENCE)[0]
            self.test.assertTrue(ready, self.shown)
            if self.keyboard not in ready and not select.select([self.keyboard], [], [], 0)[0]:
                self.test.assertGreaterEqual(self.process.wait(), 0, 'a signal ended the command')
                break
            shown += os.read(self.keyboard, 65536)
            self.shown = shown.decode(errors='replace').replace('\r\n', '\n')
        return ' '.join(self.shown.split())

    @property
    def field(self):
        """The name in the prompt, or None once the command has exited."""
        prompt = PROMPT.search(self.shown)
        return prompt and prompt[1]

    def type(self, line):
        os.write(self.keyboard, encode(line + '\r'))
        return self.read()

    def finish(self, keys):
        """Sends all the keys at once, and returns what is shown until the command exits."""
        self.test.assertIsNone(self.process.poll(), self.shown)
        # A long write arrives in parts. The command is paused, so that it cannot ask a question between them.
        self.process.send_signal(signal.SIGSTOP)
        os.waitid(os.P_PID, self.process.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)
        os.set_blocking(self.keyboard, False)
        self.test.assertEqual(os.write(self.keyboard, encode(keys)), len(encode(keys)))
        os.set_blocking(self.keyboard, True)
        self.process.send_signal(signal.SIGCONT)
        return self.read(stops_at_prompt=False)

    def answer(self, *pairs):
        for field, line in pairs:
            self.test.assertEqual(self.field, field, self.shown)
            shown = self.type(line)
        return shown

    def take_unread(self):
        """What the shell would read next, including an unfinished line."""
        modes = termios.tcgetattr(self.device)
        modes[3] &= ~termios.ICANON
        termios.tcsetattr(self.device, termios.TCSANOW, modes)
        os.set_blocking(self.device, False)
        with contextlib.suppress(BlockingIOError):
            return os.read(self.device, 65536).decode()
        return ''


class PromptTest(CommandTest):
    def setUp(self):
        super().setUp()
        self.text('new', 'concern', 'r.json', '--area', 'leeds')

    def add(self, **options):
        return Terminal(self, 'add', 'r.json', **options)

    def start_note(self):
        terminal = self.add()
        terminal.answer(('Step', 'note'), ('at', ''))
        return terminal

    def stored(self, *fields, name='r.json'):
        events = json.loads((self.folder / name).read_text(encoding='utf-8'))['events']
        return [tuple(event.get(field) for field in fields) for event in events if fields[0] in event]


class KeyCodes(PromptTest):
    def test_a_note_is_checked_for_danger_and_asked_for_again(self):
        terminal = self.start_note()
        for keys in (UP + 'Overdose this morning', f'Took an over{LEFT}{RIGHT}dose this morning',
                     'She took an\x1bOAoverdose this morning', f'Mia was quiet.\r{OVERDOSE}\x08'):
            self.assertRegex(terminal.answer(('text', keys)), f'999.*{NOT_SAVED}')
        shown = terminal.answer(('text', 'She was quiet.' + LEFT))
        self.assertIn(NOT_SAVED, shown)
        self.assertNotIn('999', shown)
        terminal.answer(('text', 'Overdose this morning'), ('from-child', '.'))
        self.assertEqual(self.stored('text'), [('Overdose this morning',)])

    def test_other_prompts_do_the_same(self):
        for arguments in ('add', 'r.json'), ('assess', '--area', 'leeds'), ('policy', 'new'):
            terminal = Terminal(self, *arguments)
            prompt = terminal.shown.splitlines()[-1]
            self.assertRegex(terminal.type(OVERDOSE + LEFT), f'999.*{NOT_SAVED}')
            self.assertEqual(terminal.shown.splitlines()[-1], prompt)

    def test_a_warning_does_not_go_into_a_redirected_pack(self):
        with (self.folder / 'pack.yaml').open('wb') as pack:
            terminal = Terminal(self, 'policy', 'new', stdout=pack)
        self.assertIn('999', terminal.type(OVERDOSE + LEFT))
        terminal.finish(END_OF_INPUT)
        self.assertEqual((self.folder / 'pack.yaml').read_bytes(), b'')

    def test_a_script_has_them_removed_from_its_text(self):
        self.add(ahead='note\r\rA \x1b[1mbruise\x1b[0m.\r\r1\r.\r')
        self.assertEqual(self.stored('text', 'reporter'), [('A bruise.', 'teacher')])

    def test_backspace_erases_a_whole_character(self):
        terminal = self.start_note()
        terminal.answer(('text', 'She is £\x7f3 and’\x7f quiet.'), ('from-child', '.'))
        self.assertEqual(self.stored('text'), [('She is 3 and quiet.',)])
        self.assertEqual(termios.tcgetattr(terminal.device), terminal.modes)

    def test_other_odd_characters_do_not_lose_a_note(self):
        self.start_note().answer(('text', 'Zoë\towes £5.\0Her step\x1efather has \udca32.'), ('from-child', '.'))
        self.assertRegex(self.stored('text')[0][0], r'^Zoë\towes £5\. Her step.father has .2\.$')


class Lines(PromptTest):
    def test_a_cut_inside_a_character_leaves_valid_text(self):
        terminal = self.start_note()
        shown = terminal.answer(('text', 'é' * 2100))
        self.assertRegex(shown, "may have cut your text after 'é+'")
        terminal.answer(('rest', 'é' * 53), ('from-child', '.'))
        self.assertEqual(self.stored('text'), [('é' * 2100,)])

    def test_the_rest_of_a_long_paragraph_is_asked_for(self):
        text = ' '.join(f'word{n}' for n in range(1200)) + ' Then she said that dad hits her.'
        terminal = self.start_note()
        shown = terminal.answer(('text', text))
        for _cut in range(len(text) // 4095):
            rest = text.split(re.search("after '(.*)'", shown)[1] + ' ')[1]
            shown = terminal.answer(('rest', ''), ('rest', rest))
        terminal.answer(('from-child', '.'))
        self.assertEqual(self.stored('text'), [(text,)])

    def test_a_paragraph_that_just_fits(self):
        text = 'Quiet today. ' * 314 + 'Quiet, again.'
        self.start_note().answer(('text', text), ('rest', '.'), ('from-child', '.'))
        self.assertEqual((len(text), self.stored('text')), (4095, [(text,)]))

    def test_danger_does_not_wait_for_the_rest_and_half_is_not_saved(self):
        terminal = self.start_note()
        self.assertIn('999', terminal.answer(('text', OVERDOSE + ' The café staff saw nothing.' * 170)))
        terminal.finish(END_OF_INPUT)
        self.assertEqual((terminal.process.returncode, self.stored('text')), (1, []))

    def test_a_script_cannot_save_half_a_paragraph(self):
        terminal = self.add()
        self.assertIn(NOT_SAVED, terminal.finish('note\r\r' + 'Quiet today. ' * 315 + '\r.\r'))
        self.assertEqual((terminal.process.returncode, self.stored('text'), terminal.take_unread()), (1, [], ''))

    def test_a_script_whose_paragraph_arrives_after_its_question_is_asked_for_the_rest(self):
        terminal = self.start_note()
        os.write(terminal.keyboard, encode('Quiet today. ' * 315))
        terminal.answer(('text', '\r.'))
        self.assertEqual(terminal.field, 'rest')
        terminal.finish(END_OF_INPUT)
        self.assertEqual((terminal.process.returncode, self.stored('text')), (1, []))

    def test_the_end_of_input_after_some_text_ends_only_that_answer(self):
        terminal = self.start_note()
        os.write(terminal.keyboard, encode('Quiet today.' + END_OF_INPUT * 2))
        terminal.read()
        terminal.answer(('from-child', '.'))
        self.assertEqual(self.stored('text'), [('Quiet today.',)])

    def test_danger_in_a_reply_that_does_not_fit_the_question(self):
        terminal = Terminal(self, 'assess', '--area', 'leeds')
        while '[text' in terminal.shown.splitlines()[-1]:
            terminal.type('')
        self.assertIn('999', terminal.type(OVERDOSE))

    def test_danger_in_a_reply_to_the_offer_of_more_questions(self):
        terminal = Terminal(self, 'assess', '--area', 'leeds')
        while 'more questions?' not in terminal.shown:
            self.assertRegex(terminal.shown, PROMPT)
            terminal.type('no' if 'yes' in terminal.shown.splitlines()[-1] else '')
        self.assertIn('999', terminal.type(OVERDOSE))


class RejectedAnswers(PromptTest):
    def test_the_second_line_of_a_note_is_rejected_at_once(self):
        terminal = self.start_note()
        shown = terminal.answer(('text', 'Mia was quiet today.'), ('from-child', 'Her uncle touched her.'))
        self.assertIn(NOT_SAVED, shown)
        shown = terminal.answer(('from-child', OVERDOSE))
        self.assertRegex(shown, f'999.*{NOT_SAVED}')
        self.assertEqual(shown.count('IMMEDIATE DANGER'), 1)
        self.assertNotIn(NOT_SAVED, terminal.answer(('from-child', ''), ('reporter', '.')))
        self.assertEqual(self.stored('text', 'from-child'), [('Mia was quiet today.', None)])

    def test_a_repeated_answer_is_checked_on_saving(self):
        terminal = self.add()
        terminal.answer(('Step', 'note'), ('at', '31 Febuary'))
        self.assertNotIn(NOT_SAVED, terminal.answer(('at', '31 Febuary')))
        self.assertIn(NOT_SAVED, terminal.answer(('text', 'Quiet today.'), ('from-child', '.')))
        terminal.answer(('at', '2021-06-01'))
        self.assertEqual(self.stored('text', 'at'), [('Quiet today.', '2021-06-01')])

    def test_waiting_answers_stay_in_their_fields(self):
        keys = 'note\r31 Febuary\rQuiet today.\r\r1\r.\r2021-06-01\r'
        self.assertIn(NOT_SAVED, self.add(ahead=keys).shown)
        self.assertIn(NOT_SAVED, self.add().finish(keys))
        self.assertEqual(self.stored('text', 'reporter', 'at'), [('Quiet today.', 'teacher', '2021-06-01')] * 2)

    def test_a_later_answer_can_bring_an_amount_into_range(self):
        self.text('new', 'fund', 'f.json', '--area', 'leeds')
        self.text('add', 'f.json', 'pledged', 'from=police', 'pence=100000', 'year=2021-22', 'at=2021-05-04')
        terminal = Terminal(self, 'add', 'f.json')
        answers = {'Step': 'lapsed', 'from': 'police', 'pence': '60000', 'year': '2021-22', 'reason': 'Cut'}
        while terminal.field:
            self.assertNotIn(NOT_SAVED, terminal.type(answers.get(terminal.field, '')))
        self.assertEqual(self.stored('reason', 'pence', name='f.json'), [('Cut', 60000)])

    def test_asking_for_the_list_is_not_a_rejected_answer(self):
        shown = self.add().type('?')
        self.assertIn('referral-received', shown)
        self.assertNotIn(NOT_SAVED, shown)

    def test_each_question_about_facts_says_so_too(self):
        terminal, rejected = self.add(), set()
        answers = {'Step': 'facts', 'signs-of-harm': 'yes', 'signs': '.'}
        while field := terminal.field:
            if field in ('Step', 'signs-of-harm', 'signs', 'Another fact'):
                self.assertIn(NOT_SAVED, terminal.answer((field, 'Her uncle came to school.')))
                rejected.add(field)
            terminal.answer((field, answers.get(field, '')))
        self.assertEqual(len(rejected), 4)
        self.assertEqual(len(self.stored('signs-of-harm')), 1)


class UnreadInput(PromptTest):
    def test_the_shell_gets_none_of_a_paste(self):
        for ending in '\r', '':
            terminal = self.add()
            shown = terminal.finish('Mia was quiet today.\r\rAt lunch she said that her uncle touched her.' + ending)
            self.assertIn('not read', shown)
            self.assertNotIn('999', shown)
            self.assertEqual(terminal.take_unread(), '')

    def test_it_is_checked_for_danger(self):
        self.assertRegex(self.add().finish(f'\r{OVERDOSE}\r'), '999.*not read')

    def test_a_spare_enter_gets_no_message(self):
        terminal = self.start_note()
        terminal.type('Quiet today.')
        self.assertNotIn(NOT_SAVED, terminal.finish('.\r\r'))
        self.assertEqual(self.stored('text'), [('Quiet today.',)])

    def test_a_script_keeps_the_answers_for_its_next_command(self):
        terminal = self.add(ahead='note\r\rQuiet today.\r.\rnote\r\rHappier.\r.\r')
        self.assertNotIn(NOT_SAVED, terminal.shown)
        terminal.start('add', 'r.json')
        terminal.read(stops_at_prompt=False)
        self.assertEqual(self.stored('text'), [('Quiet today.',), ('Happier.',)])

    def test_a_command_that_asks_nothing_leaves_it(self):
        self.assertEqual(Terminal(self, 'show', 'r.json', ahead='ls\r').take_unread(), 'ls\n')


if __name__ == '__main__':
    unittest.main()
