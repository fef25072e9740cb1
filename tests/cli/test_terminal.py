# SPDX-License-Identifier: LGPL-2.1-or-later
"""An answer fits the terminal, and output to a pipe does not depend on the terminal."""
import contextlib
import fcntl
import json
import os
import pathlib
import re
import struct
import subprocess
import termios
import time
import unittest

from command import PROGRAM, CommandTest

SCROLL_UP = 'Scroll up to read it all.'
SHOW = ('show', 'c1.json', '--at', '2026-12-01T11:00')


class Terminal(CommandTest):
    def setUp(self):
        super().setUp()
        self.text('new', 'concern', 'c1.json', '--area', 'leeds')
        self.text('add', 'c1.json', 'facts', 'at=2026-12-01', 'record-keeper=teacher', 'abuse=yes')

    def at_terminal(self, width, arguments=SHOW, is_piped=False, height=1000, typed=None, **variables):
        reader, terminal = os.openpty()
        self.addCleanup(os.close, reader)
        fcntl.ioctl(terminal, termios.TIOCSWINSZ, struct.pack('HHHH', height, width, 0, 0))
        environment = {name: value for name, value in os.environ.items() if name != 'COLUMNS'}
        shown = b''
        if typed:
            os.write(reader, typed)
        with subprocess.Popen([PROGRAM, *arguments], cwd=self.folder, stderr=terminal,
                              stdin=terminal if typed else subprocess.DEVNULL,
                              stdout=subprocess.PIPE if is_piped else terminal,
                              env={**environment, 'LC_ALL': 'C.UTF-8', 'TERM': 'dumb', **variables}) as process:
            os.close(terminal)
            # Reading fails once the command has ended.
            with contextlib.suppress(OSError):
                while part := os.read(reader, 4096):
                    shown += part
            shown = process.stdout.read() if is_piped else shown
        self.assertGreaterEqual(process.returncode, 0, 'a signal ended the command')
        return shown.decode().replace('\r\n', '\n')

    def test_the_width_is_the_terminals_from_40_to_100(self):
        self.assertNotEqual(self.text(*SHOW, columns=80), self.text(*SHOW))
        for width, used in ((80, 80), (200, 100), (0, 100)):
            self.assertEqual(self.at_terminal(width), self.text(*SHOW, columns=used), width)
        self.assertEqual(self.at_terminal(20), self.at_terminal(40))

    def test_columns_comes_first(self):
        self.assertEqual(self.at_terminal(60, COLUMNS='120'), self.text(*SHOW, columns=120))
        self.assertEqual(self.at_terminal(80, COLUMNS='wide'), self.text(*SHOW, columns=80))

    def test_a_pipe_has_100_columns(self):
        self.assertEqual(self.at_terminal(60, is_piped=True, typed=b'\n'), self.text(*SHOW, columns=100))

    def lines_on_small_terminal(self, *arguments):
        return self.at_terminal(80, arguments, height=24).splitlines()

    def test_an_answer_leaves_a_row_for_the_prompt(self):
        area = ('--area', 'bath-and-north-east-somerset')
        for arguments in (('new', 'incident', 'r1.json', *area),
                          ('add', 'r1.json', 'facts', 'child-died=yes', 'abuse-or-neglect-known-or-suspected=yes'),
                          ('add', 'r1.json', 'authority-aware', 'at=Monday'), ('show', 'r1.json'),
                          ('assess', *area, 'neglect'), ('assess', *area, 'he is hungry and dirty'),
                          ('incident', *area, 'baby died, father arrested'), ('search', 'review', '--area', 'leeds')):
            lines = self.lines_on_small_terminal(*arguments)
            self.assertIn(len(lines), range(15, 24), arguments)
            self.assertNotIn(SCROLL_UP, lines)

    def test_only_what_follows_the_advice_is_cut_and_it_is_counted(self):
        arguments = ('assess', '--area', 'bath-and-north-east-somerset',
                     'baby died, father arrested, sibling at home in danger')
        *kept, last = self.lines_on_small_terminal(*arguments)
        words, whole = ' '.join(kept).split(), self.text(*arguments).split()
        self.assertEqual(kept[0], '!!! IMMEDIATE DANGER')
        self.assertEqual(words, whole[:len(words)])
        self.assertIn(whole[len(words)], ('rule', 'sources'))
        self.assertRegex(last, r'^  and \d+ more lines \(see --explain\)$')
        self.assertEqual(self.at_terminal(80, arguments, is_piped=True, height=24), self.text(*arguments))

    def write_journey(self, *events):
        example = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'examples', 'files', 'journey.json')
        journey = json.loads(example.read_text(encoding='utf-8'))
        journey['events'] += events
        return 'journey', self.file('j.json', json.dumps(journey)), '--at', '2027-01-04'

    def test_a_journey_fits_unless_it_is_explained(self):
        arguments = self.write_journey()
        lines = self.lines_on_small_terminal(*arguments)
        self.assertIn(len(lines), range(15, 24))
        self.assertRegex(lines[-1], r'^  and \d+ more lines \(see --explain\)$')
        self.assertIn(SCROLL_UP, self.lines_on_small_terminal(*arguments, '--explain'))

    def test_a_journey_keeps_what_it_asks_you_to_check(self):
        lines = self.lines_on_small_terminal(*self.write_journey({'type': 'core-group-held', 'at': '2027-06-01'}))
        self.assertIn('  check ', [line[:8] for line in lines])

    def test_a_journey_keeps_a_step_that_is_not_recorded(self):
        events = [{'type': name, 'at': f'2026-10-{day}'} for name, day in (
            ('referral-received', '03'), ('strategy-discussion', '10'), ('section-47-enquiry-completed', '24'))]
        arguments = ('journey', self.file('j.json', json.dumps({'id': 'c-1', 'events': events})), '--at', '2027-01-04')
        kept = ' '.join(self.text(*arguments).split('Chronology')[0].split())
        self.assertIn(' not known ', kept)
        self.assertIn(kept, ' '.join(' '.join(self.lines_on_small_terminal(*arguments)).split()))

    def test_the_heading_of_the_questions_is_cut_with_the_first_question(self):
        self.text('new', 'concern', 'c2.json', '--area', 'stockport')
        self.text('add', 'c2.json', 'facts', 'at=2026-12-01', 'record-keeper=teacher', 'abuse=yes')
        has_questions = set()
        for width in (68, 100):
            shown = self.at_terminal(width, ('show', 'c2.json'), height=24)
            self.assertEqual('What could change' in shown, '\n  ? ' in shown, width)
            has_questions.add('\n  ? ' in shown)
        self.assertEqual(has_questions, {False, True})

    def test_danger_that_scrolls_away_is_repeated(self):
        self.text('add', 'c1.json', 'facts', 'immediate-danger=yes')
        self.file('cases.jsonl', '{"present": ["neglect"]}\n' * 30 + '{"present": ["immediate-danger"]}\n')
        for arguments in (('show', 'c1.json'), ('show', 'c1.json', '--explain'), ('show', '.', '--explain'),
                          ('add', 'c1.json', 'child-seen', 'colour=red'), ('assess', '--area', 'leeds', 'cases.jsonl')):
            with self.subTest(arguments):
                tall = self.at_terminal(80, arguments, height=1000).splitlines()
                self.assertNotIn(SCROLL_UP, tall)
                if arguments != ('show', 'c1.json'):
                    self.assertNotIn(SCROLL_UP, self.at_terminal(80, arguments, height=len(tall) + 1))
                *_, danger, last = self.at_terminal(80, arguments, height=8).splitlines()
                self.assertIn('999', danger)
                self.assertEqual(last, SCROLL_UP)

    def test_danger_is_repeated_above_a_prompt(self):
        self.text('add', 'c1.json', 'facts', 'immediate-danger=yes')
        shown = self.at_terminal(80, ('add', 'c1.json'), height=24, typed=b'\n')
        self.assertRegex(shown, rf'IMMEDIATE DANGER: Call 999 now\n{SCROLL_UP}\nStep ')

    def test_an_entry_is_saved_after_several_prompts(self):
        self.text('add', 'c1.json', 'facts', 'immediate-danger=yes')
        before = len(self.read_entries())
        shown = self.at_terminal(80, ('add', 'c1.json'), height=8, typed=b'1\n' + b'\n' * 20)
        self.assertEqual(len(self.read_entries()), before + 1, shown)
        self.assertEqual(shown.split('When?')[0].count(SCROLL_UP), 1)

    def read_entries(self):
        return json.loads((self.folder / 'c1.json').read_text(encoding='utf-8'))['events']

    def converse(self, arguments, *turns):
        """Each turn is the start of a prompt, and what to send once it is shown. Returns everything shown."""
        reader, terminal = os.openpty()
        self.addCleanup(os.close, reader)
        fcntl.ioctl(terminal, termios.TIOCSWINSZ, struct.pack('HHHH', 24, 80, 0, 0))
        shown = ''
        with subprocess.Popen([PROGRAM, *arguments], cwd=self.folder, stdin=terminal, stdout=terminal, stderr=terminal,
                              env={**os.environ, 'LC_ALL': 'C.UTF-8', 'TERM': 'dumb'}) as process:
            os.close(terminal)
            try:
                for prompt, sent, *after_a_pause in turns:
                    start = len(shown)
                    while not re.search(rf'(?m)^{re.escape(prompt)}.*] \Z', shown[start:]):
                        shown += os.read(reader, 65536).decode(errors='replace')
                    os.write(reader, sent.encode())
                    for more in after_a_pause:
                        time.sleep(0.3)
                        os.write(reader, more.encode())
                with contextlib.suppress(OSError):
                    while part := os.read(reader, 65536):
                        shown += part.decode(errors='replace')
                self.assertEqual(process.wait(), 0, shown)
            finally:
                process.kill()
        return shown.replace('\r\n', '\n')

    def test_a_pasted_note_keeps_every_line(self):
        note = 'He was quiet today.\n\nHe told me his uncle touches him in bed.\nHe cried.'
        for sent in ([note + '\n'], [note + '\n\x04'], [note, '\n'], [note, '\x04'],
                     [note[:30], note[30:] + '\n']):
            self.converse(('add', 'c1.json'), ('Step', 'note\n'), ('at', '\n'), ('text', *sent),
                          ('from-child', 'yes\n'), ('reporter', '.\n'))
            self.assertEqual(self.read_entries()[-1]['text'], note)
            self.assertIn('from-child', self.read_entries()[-1])

    def test_answers_that_are_sent_early_stay_apart(self):
        self.at_terminal(80, ('add', 'c1.json'), typed=b'note\n\nHe was quiet today.\nyes\n.\n')
        entry = self.read_entries()[-1]
        self.assertEqual(entry['text'], 'He was quiet today.')
        self.assertIn('from-child', entry)

    def test_a_later_line_of_a_paste_can_be_cut(self):
        self.converse(('add', 'c1.json'), ('Step', 'note\n'), ('at', '\n'),
                      ('text', 'A visit\n' + 'word ' * 900 + '\nHome at six\n'), ('rest', 'and the end\n'),
                      ('from-child', '.\n'))
        self.assertEqual(self.read_entries()[-1]['text'], 'A visit\n' + 'word ' * 819 + 'and the end\nHome at six')

    def test_finding_danger_is_not_called_ruling_it_out(self):
        self.text('add', 'c1.json', 'facts', 'immediate-danger=no')
        number = re.search(r'\[(\d+)\]', self.text('add', 'c1.json', 'contact-received', 'reason=He is not breathing.'))
        shown = self.text('add', 'c1.json', number[1], 'immediate-danger=yes')
        self.assertIn('IMMEDIATE DANGER', shown)
        self.assertNotIn('ruled out', shown)

    def test_the_number_of_a_task_for_facts_asks_which_signs(self):
        number = re.search(r'\[(\d+)\]', self.text('new', 'concern', 'c2.json', '--area', 'leeds'))[1]
        shown = self.converse(('add', 'c2.json', number), ('at', '\n'), ('immediate-danger', 'no\n'),
                              ('record-keeper', '1\n'), ('signs-of-harm', 'yes\n'), ('signs [', '.\n'))
        # The list is longer than the screen.
        self.assertRegex(shown, rf'\?\n{SCROLL_UP}\nsigns ')

    def test_a_long_report_repeats_its_headline(self):
        office = os.path.join(os.environ['SAFEGUARD_SOURCE_ROOT'], 'examples', 'files', 'office')
        first, *_, again, last = self.at_terminal(
            100, ('report', office, '--year', '2025-26', '--missing'), height=8).splitlines()
        self.assertEqual((again, last), (first, SCROLL_UP))

    def test_an_errors_list_wraps_between_words(self):
        self.text('new', 'incident', 'r1.json', '--area', 'leeds')
        arguments = ('add', 'r1.json', 'immediate-action-done')
        wide, narrow = self.at_terminal(80, arguments, COLUMNS='1000'), self.at_terminal(80, arguments)
        self.assertGreater(max(len(line) for line in wide.splitlines() if line.startswith('    ')), 80)
        self.assertLessEqual(max(map(len, narrow.splitlines())), 80)
        self.assertEqual(narrow.split(), wide.split())

    def test_errors_and_confirmations_fit_too(self):
        for arguments in (('new',), ('add', 'c1.json', 'judgement'), ('show', '.'),
                          ('new', 'risk', 'r.json', '--area', 'bath-and-north-east-somerset')):
            self.assertIn(max(map(len, self.at_terminal(60, arguments).splitlines())), range(40, 61), arguments)

    def test_lines_to_copy_into_a_pack_stay_whole(self):
        self.file('ours.yaml', 'safeguard-pack: 1\nid: ours\noverlays: rutland\nin-force: {from: 2026-04-01}\n'
                  'adopts: {model: 2026, by: the lead safeguarding partners}\n'
                  'escalation: {ladders: {between-partners: [{id: model-executive, name: Board}]}}\n')
        check = ('policy', 'check', 'ours.yaml')
        lines = [line for line in self.at_terminal(40, check, is_piped=True).splitlines() if line.startswith('    ')]
        self.assertGreater(max(map(len, lines)), 40)
        self.assertLessEqual(set(lines), set(self.at_terminal(40, check).splitlines()))

    def test_the_main_help_is_wrapped_only_on_a_terminal(self):
        shown, piped = self.at_terminal(70, ['--help']), self.at_terminal(70, ['--help'], is_piped=True)
        self.assertEqual(shown.split(), piped.split())
        self.assertLessEqual(max(map(len, shown.splitlines())), 70)
        self.assertIn('Each answer gives its reasons,\nits sources', piped)


if __name__ == '__main__':
    unittest.main()
