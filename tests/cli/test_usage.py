# SPDX-License-Identifier: LGPL-2.1-or-later
"""The command line itself: verbs, options, help, exit status."""
import os
import pathlib
import re
import subprocess
import unittest

from command import PROGRAM, CommandTest

VERBS = ('assess', 'incident', 'dispute', 'review', 'due', 'policy list', 'policy show', 'policy check', 'policy new',
         'policy sign', 'policy verify', 'working-days')
CASE = {'--policy', '--lapsed', '--model', '--no-model', '--on', '--at', '--known-on', '--explain'}
STORED = {'--checklist', '--tables', '--table', '--csv'}
# Beside --packs, --require-signed, --key and --json: what the verb heeds, and no more.
# Verbs whose keys are their subject.
KEYS = ('policy sign', 'policy verify')
TAKES = {
    'assess': CASE | STORED | {'--as', '--confirm', '--reject'},
    'incident': CASE | STORED | {'--svg', '--confirm', '--reject'},
    'dispute': CASE | STORED | {'--svg'},
    'review': CASE | STORED | {'--svg'},
    'due': CASE | {'--clock', '--from', '--event', '--readings'},
    'policy list': {'--known-on', '--to-check', '--on', '--explain'},
    'policy show': {'--on', '--known-on', '--lapsed', '--model', '--no-model', '--explain', '--section', '--of',
                    '--output'},
    'policy check': {'--profile', '--explain'},
    'policy new': {'--name', '--from', '--output', '--recipe', '--indicators', '--starter',
                   '--answer', '--answers', '--full', '--model'},
    'policy sign': set(),
    'policy verify': set(),
    'working-days': CASE - {'--at'},
}
MISUSES = (
    ((), 'Usage: safeguard COMMAND [OPTIONS] [FILE]'),
    (('asess',), "no command 'asess'", "Did you mean 'assess'?"),
    (('policy', 'lst'), "Did you mean 'policy list'?"),
    (('policy',), "no command 'policy'"),
    (('working-day', '2019-12-20', '5'), "Did you mean 'working-days'?"),
    (('--json', 'assess'), 'the command must come before'),
    (('assess', '--policy', 'stockport'), 'FILE is missing'),
    (('vote', 'vote.json'), '--policy is missing'),
    (('assess', '--polcy', 'stockport', 'concern.json'),
     'no option --polcy', 'Did you mean --policy?'),
    (('due', '--clock', 'notify-panel', '--knwon-on=2019-10-07'), 'Did you mean --known-on?'),
    (('due', '--zzzzzzzz'), 'no option --zzzzzzzz'),
    (('help', 'asess'), "Did you mean 'assess'?"),
    (('policy', '--json'), "no command 'policy'"),
    (('assess', '--policy', 'stockport', 'one.json', 'two.json'), "too many arguments: 'two.json'"),
    (('assess', '--policy', 'stockport', '-7'), '-7'),
    (('assess', '--clock', 'assessment', 'concern.json'), '--clock'),
    (('due', '--from', '2019-10-07'), '--clock is missing'),
    (('due', '--clock', 'notify-panel'), '--from is missing'),
    (('due', '--clock', 'notify-panel', '--from', '2019-10-07', 'x'), "too many arguments: 'x'"),
    (('due', '--clock', 'rapid-review', '--from', '2019-10-07', '--event', 'notification-sent'),
     '--event cannot be', 'ID=DATE'),
    (('due', '--clock', 'rapid-review', '--from', '2019-10-07', '--event',
      'notification-sent=2019-10-08', '--event', 'notification-sent=2019-10-08'),
     "--event gives 'notification-sent' twice"),
    (('working-days',), ': DATE and N are missing'),
    (('working-days', '2019-12-20'), ': N is missing'),
    (('working-days', '-7'), ': DATE is missing'),
    (('may', '--policy', 'stockport', 'board'), ': ACT and MATTER are missing'),
    (('new',), ': KIND and FILE are missing', 'concern, incident, dispute', 'process'),
    (('new', 'concern'), ': FILE is missing'),
    (('new', 'c1.json'), ': KIND is missing', 'concern, incident, dispute'),
    (('correct', 'c1.json'), ': ID is missing'),
    (('document',), ': RECORD is missing'),
    (('working-days', '2019-12-20', 'five'), 'whole number'),
    (('working-days', '2019-12-20', '1.5'), 'whole number'),
    (('working-days', '2019-12-20', '5', '6'), "too many arguments: '6'"),
    (('policy', 'show'), 'AREA is missing'),
    (('policy', 'check'), 'FILE... is missing'),
    (('policy', 'list', 'stockport'), "too many arguments: 'stockport'"),
)


class UsageTest(CommandTest):
    def test_misuse(self):
        for arguments, *fragments in MISUSES:
            with self.subTest(arguments=arguments):
                self.assert_misused(arguments, *fragments)

    def test_help(self):
        for arguments in (('--help',), ('-h',), ('help',)):
            shown = self.text(*arguments)
            self.assertLessEqual(len(shown.splitlines()), 24)
            for words in ('  new ', '  add ', '  correct ', '  show ', 'help --all'):
                self.assertIn(words, shown)
        shown = self.text('help', '--all')
        for verb in VERBS:
            self.assertIn(f'  {verb} ', shown)
        self.assertIn('Exit status', shown)

    def test_help_groups_the_commands(self):
        shown = self.text('help', '--all')
        groups = dict(re.findall(r'^(\w[\w ]*):\n((?:  .*\n)+)', shown.split('Exit status')[0], re.M))
        members = {'Records': 'new',
                   'Thresholds': 'assess', 'Governance': 'vote', 'Rapid reviews': 'incident', 'Escalation': 'dispute',
                   'The pooled fund': 'fund shares', 'Tools for analysts': 'caseload',
                   'Tools for business units': 'report check', 'Tools for pack authors': 'policy new'}
        self.assertEqual(list(groups), list(members))
        manual = (pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT']) / 'doc' / 'safeguard.1.rst').read_text('utf-8')
        sections = dict(re.findall(r'^(.+)\n~+\n((?:(?!.+\n[~=]+\n).*\n)+)', manual, re.M))
        self.assertEqual(list(sections), list(members))
        for heading, member in members.items():
            self.assertIn(f'  {member} ', groups[heading])
            for line in groups[heading].splitlines():
                self.assertLessEqual(len(line), 100)
            for name in re.findall(r'^  ([a-z-]+(?: [a-z]+)?)', groups[heading], re.M):
                self.assertIn(f'**{name}**', sections[heading])

    def test_help_of_each_verb_has_options_and_examples(self):
        self.assertEqual(set(TAKES), set(VERBS))
        for verb, takes in TAKES.items():
            with self.subTest(verb=verb):
                shown = self.text(*verb.split(), '--help')
                self.assertEqual(self.text('help', *verb.split()), shown)
                options = re.findall(r'^ .*?(--[a-z-]+)', shown.split('Examples:')[0], re.M)
                packs = set() if verb in KEYS else {'--packs', '--packs-version', '--require-signed'}
                writes = verb == 'policy sign' or takes & {'--output', '--svg', '--append'}
                force = {'--force'} if writes else set()
                area = {'--area'} if '--policy' in takes else set()
                self.assertEqual(set(options), takes | area | packs | force | {'--key', '--json', '--help'})
                examples = shown.split('Examples:')[1]
                self.assertRegex(examples, re.escape(f'safeguard {verb}'))

    def test_an_option_that_would_not_be_heeded_is_refused(self):
        for verb, takes in TAKES.items():
            for option in set().union(*TAKES.values()) - takes:
                with self.subTest(verb=verb, option=option):
                    fix = 'To choose' if option in ('--at', '--on') and takes & {'--at', '--on'} else 'Remove'
                    self.assert_misused((*verb.split(), option, 'x'),
                                        f'safeguard {verb}: this command does not take {option} {fix}', 'Usage:')

    def test_help_of_the_policy_verbs(self):
        for arguments in (('policy', '--help'), ('policy', '-h'), ('help', 'policy')):
            shown = self.text(*arguments)
            for verb in VERBS:
                self.assertEqual(f'  {verb} ' in shown, verb.startswith('policy '))

    def test_version(self):
        self.assertRegex(self.text('--version'), r'^safeguard 1\.\d+\.\d+\npacks \d{4}\.\d\d\.\d\d\n')

    def test_an_answer_that_cannot_be_written_is_told(self):
        """On a full disk, to a reader that has gone, and where the shell closed the output. The examples of all
        verbs are tried in tests/examples."""
        self.file('case.json', '{"present": ["neglect"]}')
        self.file('cases.jsonl', '{"id": "a", "present": ["neglect"]}\n' * 1000)
        self.file('list.json', '[' + '{"id": "a", "present": ["neglect"]},\n' * 999 + '{"id": "b"}]')
        self.file('children.csv', 'Child ID,Date of referral\n' + ''.join(f'c-{n},2024-01-02\n' for n in range(999)))
        caseload = [('caseload', 'children.csv', *form) for form in (
            (), ('--overdue',), ('--overdue', '--csv'), ('--children',), ('--ics',), ('--json',), ('--publish',),
            ('--measures', '--csv'))]
        reader, closed_pipe = os.pipe()
        os.close(reader)
        self.addCleanup(os.close, closed_pipe)
        for arguments in (('policy', 'list'), ('assess', 'case.json'), *caseload,
                          *(('assess', file, *form) for file in ('cases.jsonl', 'list.json') for form in ((), ('--json',)))):
            for end in ('>/dev/full', f'>&{closed_pipe}', '>&-'):
                with self.subTest(arguments=arguments, end=end):
                    done = subprocess.run(['bash', '-c', f'"$@" {end}', 'sh', PROGRAM, *arguments], pass_fds=[closed_pipe],
                                          cwd=self.folder, stderr=subprocess.PIPE, timeout=60, check=False)
                    # A reader such as `head` closes the pipe on purpose.
                    is_reported = end != f'>&{closed_pipe}'
                    self.assertEqual((done.returncode, b'could not be written' in done.stderr), (1, is_reported))
                    self.assertEqual(done.stderr.count(b'\n'), int(is_reported), done.stderr)

    def test_what_is_printed_goes_into_no_file_of_the_user(self):
        """Where an output is closed, the next file that is opened has its number."""
        self.file('fund.jsonl', 'oops')
        self.file('order.json', '{"type": "committed", "at": "2012-06-12", "id": "o", "case": "c", "pence": 1}')
        subprocess.run(['sh', '-c', '"$0" fund commit --policy stockport --json --append fund.jsonl order.json >&-',
                        PROGRAM], cwd=self.folder, stderr=subprocess.DEVNULL, timeout=60, check=False)
        self.assertEqual((self.folder / 'fund.jsonl').read_text(encoding='utf-8'), 'oops')

    def test_no_colour_but_on_a_terminal(self):
        self.assertNotIn('\033', self.text('policy', 'list'))
        for no_colour, coloured in ((None, True), ('1', False)):
            environment = {**os.environ, 'TERM': 'xterm'}
            environment.pop('NO_COLOR', None)
            if no_colour:
                environment['NO_COLOR'] = no_colour
            self.assertEqual(b'\033[' in self.on_terminal(environment), coloured)

    def on_terminal(self, environment):
        try:
            primary, secondary = os.openpty()
        except OSError:
            self.skipTest('this machine has no terminals (/dev/pts)')
        subprocess.run([PROGRAM, 'due', '--clock', 'notify-panel', '--from', '2026-01-05'],
                       stdout=secondary, env=environment, timeout=60, check=True)
        os.close(secondary)
        shown = os.read(primary, 65536)
        os.close(primary)
        return shown


if __name__ == '__main__':
    unittest.main()
