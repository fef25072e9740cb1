# SPDX-License-Identifier: LGPL-2.1-or-later
"""Long results are written a part at a time. tests/bench/largest-inputs.py tries the full sizes."""
import json
import os
import re
import subprocess
import unittest

from command import PROGRAM, CommandTest

YEAR = ('year', 'actions.csv', '--on', '2025-12-31')
CASELOAD = ('caseload', 'children.csv', '--year', '2025-26')


class LargeTest(CommandTest):
    def write_actions(self, n, words='Agree the plan'):
        self.file('actions.csv', 'Ref,Action,Owner,Raised,Due\n'
                  + ''.join(f'A{i},{words} {i},Police,01/04/2025,30/06/2025\n' for i in range(n)))

    def write_children(self, n):
        self.file('children.csv', 'Child ID,Date of referral,Assessment authorisation date\n'
                  + ''.join(f'C{i},02/05/2025,\n' for i in range(n)))

    def peak(self, *arguments):
        """The most memory that the command used, in bytes."""
        # AddressSanitizer normally holds on to freed memory, which would be counted as in use.
        options = os.environ.get('ASAN_OPTIONS', '') + ':quarantine_size_mb=0'
        with subprocess.Popen([PROGRAM, *arguments], cwd=self.folder, stdout=subprocess.DEVNULL,
                              env={**os.environ, 'ASAN_OPTIONS': options}) as process:
            _pid, status, used = os.wait4(process.pid, 0)
            process.returncode = os.waitstatus_to_exitcode(status)
        self.assertEqual(process.returncode, 0)
        return used.ru_maxrss * 1024

    def test_json_needs_no_more_memory_than_csv(self):
        self.write_actions(5000, 'Agree the plan ' * 60)
        size = (self.folder / 'actions.csv').stat().st_size
        # The JSON is more than four times the size of the file.
        self.assertLess(self.peak(*YEAR, '--json'), self.peak(*YEAR, '--actions', '--csv') + size)

    def test_every_action_is_written(self):
        self.write_actions(4200)
        refs = sorted(f'A{i}' for i in range(4200))
        rows = self.answer(*YEAR)['tables']['actions']['rows']
        self.assertEqual(sorted(row['ref'] for row in rows), refs)
        self.assertEqual({row['place'] for row in rows if row['ref'] == 'A4199'}, {'actions.csv, row 4201'})
        lines = [line for line in self.text(*YEAR, '--actions').splitlines() if 'Police' in line]
        self.assertEqual(sorted(line.split()[0] for line in lines), refs)
        self.assertEqual(len({line.index('Police') for line in lines}), 1)

    def test_every_overdue_child_is_written(self):
        self.write_children(2000)
        self.assertEqual(len(set(re.findall(r'\bC\d+\b', self.text(*CASELOAD, '--overdue')))), 2000)
        lines = self.text(*CASELOAD, '--ics').splitlines()
        # One more event says what was not checked.
        self.assertEqual((lines[0], lines.count('BEGIN:VEVENT'), lines[-1]), ('BEGIN:VCALENDAR', 2001, 'END:VCALENDAR'))

    def test_a_full_disk_is_an_error(self):
        self.write_actions(1500)
        self.write_children(2000)
        for arguments in ((*YEAR, '--json'), (*YEAR, '--actions'), (*CASELOAD, '--ics')):
            with self.subTest(arguments), open('/dev/full', 'wb') as full:
                done = subprocess.run([PROGRAM, *arguments], cwd=self.folder, stdout=full, stderr=subprocess.DEVNULL)
                self.assertEqual(done.returncode, 1)

    def test_a_diary_has_a_limit(self):
        name = self.file('values.json', json.dumps({'id': 'r', 'events': [0] * 490_000}))
        status, out, _err = self.run_command('diary', '-p', 'stockport', '--at', '2020-03-20', '--json', *[name] * 14)
        self.assertEqual((status, json.loads(out)['error']['code']), (1, 'too-large'))


if __name__ == '__main__':
    unittest.main()
