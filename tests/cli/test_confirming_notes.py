# SPDX-License-Identifier: LGPL-2.1-or-later
"""Notes in the command: who asks, confirming what a note suggests, and the first screen."""
import contextlib
import functools
import json
import os
import pathlib
import pty
import re
import select
import subprocess
import termios
import unittest

from command import PROGRAM, CommandTest

AT = ('--at', '2026-03-17T11:00')
HIT = 'dad hits him'
MANY = 'dad hits him, dad hits mum, he has bruises, he cuts himself, he goes missing, no food at home'
NOT_BREATHING = 'baby not breathing'
HARM, DANGER = 'refer-today', 'emergency'
FINDER = 'https://www.gov.uk/report-child-abuse-to-local-council'
PROMPT = 'not sure] '
END_OF_INPUT = '\x04'
STATUSES = 'not confirmed|confirmed|rejected|doubted|denied'


@functools.cache
def hinted(action: str) -> str:
    """The shortest labelled note that leads to the action on hints alone. Which notes do depends on the reader."""
    folder = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'src', 'words', 'learn', 'notes')
    notes = sorted((line.split(' | ')[-1] for path in sorted(folder.glob('*.txt'))
                    for line in path.read_text().splitlines() if line[:1] in ('4', '5', '6')), key=len)
    with subprocess.Popen([PROGRAM, 'serve'], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as server:
        for note in (note for note in notes if ',' not in note):
            print(json.dumps({'safeguard-request': 1, 'verb': 'assess', 'policy': 'england', 'at': AT[1],
                              'input': {'present': [note]}}), file=server.stdin, flush=True)
            answer = json.loads(server.stdout.readline())
            summary = answer.get('summary')
            if answer.get('suggested') == [] and summary['conditional'] and summary['action'] == action:
                break
        else:
            raise AssertionError(f'no note leads to {action} on hints alone')
    assert server.returncode == 0
    return note


def listed(text: str) -> dict:
    """The status of each fact in the list of suggestions."""
    rows = re.findall(rf'^  ({STATUSES}) +(.*(?:\n {{18}}.*)*)', text, re.MULTILINE)
    return {fact: status for status, facts in rows for fact in re.findall(r'[a-z-]+', facts.split(':')[0])}


def states(answer: dict) -> dict:
    return {one['fact']: one['state'] for one in answer['suggested']}


def each(option: str, facts) -> list:
    return [word for fact in facts for word in (option, fact)]


class TerminalTest(CommandTest):
    def converse(self, arguments, reply):
        """What is shown before each question, and after the last. `reply` is typed for each one."""
        controller, terminal = pty.openpty()
        self.addCleanup(os.close, controller)
        modes = termios.tcgetattr(terminal)
        modes[1] &= ~termios.ONLCR
        modes[3] &= ~termios.ECHO
        termios.tcsetattr(terminal, termios.TCSANOW, modes)
        environment = {**os.environ, 'LC_ALL': 'C.UTF-8', 'NO_COLOR': '1', 'TERM': 'dumb', 'COLUMNS': '100'}
        replies = iter(reply) if isinstance(reply, list) else None
        with subprocess.Popen([PROGRAM, *arguments], stdin=terminal, stdout=terminal, stderr=terminal,
                              env=environment) as process:
            os.close(terminal)
            shown = [b'']
            try:
                while select.select([controller], [], [], 120)[0]:
                    chunk = os.read(controller, 65536)
                    if not chunk:
                        break
                    shown[-1] += chunk
                    if shown[-1].endswith((PROMPT.encode(), b'not known] ')):
                        line = next(replies, END_OF_INPUT) if replies else reply
                        os.write(controller, (line if line == END_OF_INPUT else line + '\n').encode())
                        shown.append(b'')
                else:
                    process.kill()
            except OSError:  # the command has ended
                pass
        self.status = process.returncode
        return [part.decode() for part in shown]

    def pending(self, verb, note):
        answer = self.answer(verb, *AT, note)
        return answer, [one for one in answer['suggested'] if one['said'] != 'denied']

    def test_replies_do_what_the_options_do(self):
        for verb, note in (('assess', MANY), ('incident', 'the child has died, he had bruises')):
            answer, pending = self.pending(verb, note)
            self.assertGreater(len(pending), 1)
            facts = [one['fact'] for one in pending]
            for replies, options in ((['yes', 'no'], ['--confirm', facts[0], '--reject', facts[1]]),
                                     (['not sure', 'Y'], ['--confirm', facts[1]]), (['', '?'], []), ([], [])):
                with self.subTest(verb=verb, replies=replies):
                    *questions, last = self.converse((verb, *AT, note), replies)
                    self.assertEqual(self.status, 0)
                    self.assertTrue(' '.join(questions[0].split()).startswith(answer['summary']['headline']))
                    for shown, suggestion in zip(questions, pending[:2]):
                        self.assertIn(suggestion['words'], shown)
                        self.assertIn(suggestion['ask'], shown)
                    self.assertEqual(last.strip(), self.text(verb, *AT, *options, note).strip())

    def test_each_suggestion_is_asked_once(self):
        _, pending = self.pending('assess', MANY)
        self.assertEqual(len(self.converse(('assess', *AT, MANY), 'not sure')), len(pending) + 1)

    def test_another_reply_is_asked_for_again(self):
        shown = self.converse(('assess', *AT, HIT), ['perhaps', 'yes'])
        self.assertTrue(shown[1].endswith(PROMPT))
        self.assertIn('confirmed', listed(shown[-1]).values())

    def test_hinted_harm_is_one_question(self):
        self.assertEqual(self.pending('assess', hinted(HARM))[1], [])
        for reply, option in (('yes', '--confirm'), ('no', '--reject')):
            question, last = self.converse(('assess', *AT, hinted(HARM)), reply)
            self.assertEqual(last.strip(), self.text('assess', *AT, option, 'signs-of-harm', hinted(HARM)).strip())

    def test_nothing_is_asked_in_danger_or_of_a_program(self):
        for arguments in (('assess', NOT_BREATHING), ('assess', hinted(DANGER)), ('incident', NOT_BREATHING),
                          ('assess', f'{HIT}, {NOT_BREATHING}'), ('assess', '--json', HIT), ('assess', 'neglect')):
            with self.subTest(arguments):
                self.assertEqual(self.converse((*arguments, *AT), []), [self.text(*arguments, *AT)])

    def test_the_interview_knows_who_asks(self):
        record = b'{"present": ["immediate-danger"]}'
        for role in ('teacher', 'social-worker'):
            self.assertEqual(self.converse(('assess', *AT, '--as', role), 'yes')[-1].strip(),
                             self.text('assess', *AT, '--as', role, '-', given=record).strip())
        self.assertEqual((len(self.converse(('assess', '--as', 'wizard'), [])), self.status), (1, 1))


class OptionsTest(CommandTest):
    def test_confirm_and_reject(self):
        first, second, *rest = states(self.answer('assess', *AT, MANY))
        answer = self.answer('assess', *AT, '--confirm', first, '--reject', second, MANY)
        self.assertEqual(states(answer), {first: 'confirmed', second: 'rejected', **dict.fromkeys(rest, 'open')})

    def test_confirming_everything_ends_the_provisional_answer(self):
        answer = self.answer('assess', *AT, 'domestic abuse at home')
        self.assertTrue(answer['summary']['provisional'])
        options = each('--confirm', states(answer))
        self.assertFalse(self.answer('assess', *AT, *options, 'domestic abuse at home')['summary']['provisional'])

    def test_a_misspelt_id_is_an_error_unless_there_is_danger(self):
        error = self.assert_refused(('assess', *AT, '--confirm', 'abuze', HIT), 'unknown-fact', '--confirm')
        self.assertEqual(error['nearest'], 'abuse')
        self.assertTrue(self.answer('assess', *AT, '--confirm', 'abuze', NOT_BREATHING)['summary']['danger'])

    def test_they_need_a_note(self):
        for verb in ('assess', 'incident', 'journey'):
            self.assert_misused((verb, '--confirm', 'abuse', self.file('c.json', '{}')), '--confirm')
        self.assert_misused(('dispute', '--reject', 'abuse', 'we disagree'), 'does not take --reject')

    def test_as_is_the_reporter(self):
        steps = set()
        for role in ('teacher', 'public', 'social-worker'):
            for given, present in (((HIT,), HIT), (('-',), 'neglect')):
                asked = self.answer('assess', *AT, '--as', role, *given, given=b'{"present": ["neglect"]}')
                record = json.dumps({'present': [present], 'reporter': role}).encode()
                self.assertEqual(asked['summary'], self.answer('assess', *AT, '-', given=record)['summary'])
                steps.add(json.dumps(asked['summary']['steps']))
            lines = self.text('assess', *AT, '--json', '--as', role, '-', given=b'{"present": ["neglect"]}\n' * 2)
            self.assertEqual([json.loads(line)['summary'] for line in lines.splitlines()], [asked['summary']] * 2)
        self.assertEqual(len(steps), 6)

    def test_an_unknown_role(self):
        self.assert_refused(('assess', '--as', 'wizard', HIT), 'wrong-value', '--as', 'teacher', 'social-worker')
        status, out, _ = self.run_command('assess', '--as', 'wizard', '--json', NOT_BREATHING)
        self.assertEqual((status, set(json.loads(out))), (1, {'error', 'danger'}))
        cases = b'{"id": "a", "present": ["neglect"]}\n{"id": "b", "present": ["immediate-danger"]}\n'
        status, out, err = self.run_command('assess', '--as', 'wizard', '-', given=cases)
        self.assertEqual((status, len([line for line in err.splitlines() if not line.startswith(' ')])), (1, 1))
        self.assertRegex(out, '^b: IMMEDIATE DANGER.*\na: NOT ASSESSED')


class ScreenTest(CommandTest):
    def test_the_list_has_every_suggestion(self):
        first, second, *_ = states(self.answer('assess', *AT, MANY))
        for note, options in ((MANY, ('--confirm', first, '--reject', second)), ('old scar', ()), ('no bruises', ())):
            expected = {one['fact']: one['state'] if one['state'] != 'open'
                        else {'stated': 'not confirmed'}.get(one['said'], one['said'])
                        for one in self.answer('assess', *AT, *options, note)['suggested']}
            self.assertTrue(expected)
            self.assertEqual(listed(self.text('assess', *AT, *options, '--explain', note)), expected)

    def test_the_advice_is_whole_within_25_lines(self):
        for command in (('assess',), ('assess', '--as', 'teacher'), ('incident',), ('journey',)):
            for note in (HIT, MANY, NOT_BREATHING):
                with self.subTest(command=command, note=note):
                    shown = self.text(*command, *AT, note)
                    answer = self.answer(*command, *AT, note)
                    summary, said = answer['summary'], ' '.join(shown.split())
                    self.assertLessEqual(len(shown.splitlines()), 25)
                    self.assertIn(summary['headline'][:40], ''.join(shown.splitlines()[:2]))
                    steps = [step['do'] for place, step in enumerate(summary['steps'])
                             if place < 5 or step['by'] in ('now', 'today')]
                    for text in (*steps, summary['family'], summary['why']):
                        self.assertIn(text or '', said)
                    for step in summary['steps'][5:]:
                        self.assertIn(step['do'], ' '.join(self.text(*command, *AT, '--explain', note).split()))
                    self.assertIn(answer['suggested'][0]['fact'], said)
                    for suggestion in answer['suggested']:
                        self.assertNotIn(f'? {suggestion["ask"]}', shown)

    def test_the_list_says_how_to_confirm(self):
        self.assertIn('--confirm FACT', self.text('assess', *AT, HIT))
        self.assertIn('"rejected"', self.text('assess', *AT, '-', given=json.dumps({'present': [HIT]}).encode()))
        self.assertEqual(listed(self.text('assess', *AT, hinted(HARM))), {'signs-of-harm': 'not confirmed'})

    def test_the_address_is_never_divided(self):
        for columns in (40, 60, 72, 80, 100):
            shown = self.text('assess', *AT, HIT, columns=columns)
            self.assertGreater(shown.count(FINDER), 0)
            self.assertEqual(shown.count('https'), shown.count(FINDER))

    def test_hinted_danger_is_not_stated_as_a_fact(self):
        for verb in ('assess', 'incident', 'journey', 'dispute'):
            for note, is_conditional in ((hinted(DANGER), True), (NOT_BREATHING, False)):
                with self.subTest(verb=verb, note=note):
                    summary = self.answer(verb, *AT, note)['summary']
                    self.assertEqual((summary['action'], summary['provisional'], summary['conditional']),
                                     ('emergency', True, is_conditional))
                    self.assertEqual(self.text(verb, *AT, note).splitlines()[:2],
                                     ['!!! POSSIBLE DANGER' if is_conditional else '!!! IMMEDIATE DANGER',
                                      f'!!! {summary["headline"]}'])

    def test_lines_of_a_list(self):
        cases = {'id': 'neglect', 'words': HIT, 'hint': hinted(DANGER)}
        given = ''.join(json.dumps({'id': name, 'present': [said]}) + '\n' for name, said in cases.items())
        lines = dict(line.split(': ', 1) for line in self.text('assess', *AT, '-', given=given.encode()).splitlines())
        self.assertEqual({name: line.endswith('(provisional)') for name, line in lines.items()},
                         {'id': False, 'words': True, 'hint': True})
        self.assertRegex(lines['hint'], '^POSSIBLE DANGER')


class ChangedNote(CommandTest):
    RETRACT = 'e1', '--retract', '--reason', 'Wrong pupil'

    def setUp(self):
        super().setUp()
        self.path = str(pathlib.Path(self.folder, 'c.json'))
        self.text('new', 'concern', self.path, '--area', 'leeds')
        self.text('add', self.path, 'note', 'text=A pupil said her stepfather hit her.')
        self.text('add', self.path, 'note-reviewed', 'note=e1', 'child-told=confirmed')

    def open_tasks(self):
        checklist = self.answer('show', self.path, '--checklist')['checklist']
        return {item['id'].split('@')[0] for item in checklist if item['state'] == 'due'}

    def test_the_printed_command_answers_it(self):
        shown = ' '.join(self.text('correct', self.path, *self.RETRACT).split())
        self.assertLessEqual({'refer', 'check-confirmation'}, self.open_tasks())
        words = re.search(r'safeguard add FILE (note-reviewed .*) \(or =rejected\)', shown)[1].split()
        self.text('add', self.path, *words)
        self.assertEqual({'refer', 'check-confirmation'} & self.open_tasks(), {'refer'})

    def test_a_terminal_asks_at_once(self):
        controller, terminal = pty.openpty()
        self.addCleanup(os.close, controller)
        with subprocess.Popen([PROGRAM, 'correct', self.path, *self.RETRACT], stdin=terminal, stdout=terminal,
                              env={**os.environ, 'TERM': 'dumb'}) as process:
            os.close(terminal)
            # Skip the optional questions, and choose "No".
            os.write(controller, b'.\n2\n')
            with contextlib.suppress(OSError):
                while select.select([controller], [], [], 120)[0] and os.read(controller, 65536):
                    pass
                process.kill()
        self.assertEqual(process.returncode, 0)
        self.assertFalse({'refer', 'check-confirmation'} & self.open_tasks())


if __name__ == '__main__':
    unittest.main()
