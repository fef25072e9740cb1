# SPDX-License-Identifier: LGPL-2.1-or-later
"""The zip for Windows, as somebody who unzips it uses it. ./run windows runs this under Wine, after the tests
of the command line that it names."""
import http.client
import io
import json
import os
import pathlib
import shutil
import signal
import subprocess
import unittest
import zipfile

import openpyxl
from command import CommandTest

FOLDER = pathlib.Path(os.environ['SAFEGUARD_EXE']).parent
CONCERN = {'date': '2019-10-01', 'present': ['significant-welfare-concern'],
           'events': {'referral-received': '2019-10-01'}}
PROGRAM = """
#include <stdio.h>
#include <safeguard/safeguard.h>
#include <safeguard/safeguard-plain.h>

int
main (void)
{
  g_autoptr (GDate) day = g_date_new_dmy (1, G_DATE_OCTOBER, 2019);
  g_autoptr (SafeguardPolicy) policy = safeguard_policy_load ("stockport", day, NULL);
  int64_t door = safeguard_plain_open (NULL);
  char *answer = safeguard_plain_answer (door, "{\\"safeguard-request\\": 1, \\"verb\\": \\"policy-list\\"}");

  printf ("%s\\n%s\\n", safeguard_policy_get_area (policy), answer);
  safeguard_plain_free (answer);
  safeguard_plain_close (door);
  return 0;
}
"""


class ZipTest(CommandTest):
    def test_the_folder_is_an_awkward_one(self):
        self.assertIn(' ', str(FOLDER))
        self.assertFalse(str(FOLDER).isascii())

    def test_first_commands(self):
        shutil.copytree(FOLDER / 'examples', self.folder / 'examples')
        self.assertIn('Safeguarding concerns', self.text('assess', '--policy', 'stockport', 'examples\\concern.json'))
        self.assertIn('2026', self.text('due', '--clock', 'notify-panel', '--from', '2026-01-05'))
        self.assertIn('safeguard COMMAND', self.text('help'))

    def test_a_census(self):
        shutil.copy(FOLDER / 'examples' / 'census.xml', self.folder)
        self.assertIn('Wed 27 Mar 2024  Initial conference  C-10', self.text('caseload', 'census.xml'))

    def test_a_workbook(self):
        shutil.copy(FOLDER / 'examples' / 'census.xml', self.folder)
        for _ in ('new', 'over the last'):
            self.text('caseload', 'census.xml', '--output', 'Tŷ Môn.xlsx')
        self.assertEqual(sorted(path.name for path in self.folder.iterdir()), ['Tŷ Môn.xlsx', 'census.xml'])
        sheet = openpyxl.load_workbook(self.folder / 'Tŷ Môn.xlsx')['Overdue and due soon']
        self.assertIn('C-10', [cell for row in sheet.values for cell in row])

    def test_names_that_no_code_page_has(self):
        name = self.file('Tŷ Môn – ä.json', '\ufeff' + json.dumps(CONCERN).replace(', ', ',\r\n'))
        self.assertIn('Safeguarding concerns', self.text('assess', '--policy', 'stockport', name))

    def test_a_printed_value_is_quoted_for_cmd(self):
        self.text('new', 'concern', 'c.json', '--area', 'rutland')
        shown = self.text('add', 'c.json', 'note', r'id=A!b\c $d', 'text=He is neglected at home')
        self.assertIn(r'note="A!b\c $d"', ' '.join(shown.split()))

    def test_star(self):
        shutil.copytree(FOLDER / 'examples' / 'diary', self.folder / 'diary')
        asked = ('diary', '--policy', 'stockport', '--at', '2019-10-16')
        names = sorted(path.name for path in (self.folder / 'diary').glob('*.json'))
        self.assertGreater(len(names), 1)
        self.assertEqual(self.answer(*asked, 'diary\\*.JSON'),
                         self.answer(*asked, *(f'diary\\{name}' for name in names)))

        calendar = self.run_command(*asked, '--ics', 'diary/*.json')[1]
        self.assertIn('BEGIN:VEVENT', calendar)
        self.assertEqual(calendar.count('\n'), calendar.count('\r\n'))
        self.assertNotIn('\r\r', calendar)
        self.assertNotIn('\r', self.text(*asked, 'diary/*.json'))

    def test_a_record(self):
        name = 'Tŷ Môn.json'
        self.text('new', 'incident', name, '--area', 'leeds')
        self.text('add', name, 'authority-aware', 'at=2024-06-03')
        self.assertNotEqual(self.run_command('new', 'incident', name, '--area', 'leeds')[0], 0)
        self.assertEqual([event['at'] for event in json.loads((self.folder / name).read_bytes())['events']],
                         ['2024-06-03'])

    def test_http(self):
        token = 'k3' * 16
        server = self.enterContext(subprocess.Popen(
            ['wine', FOLDER / 'safeguard-http.exe', '--port', '0', '--token-file', self.file('Tŷ.txt', f'{token}\r\n')],
            cwd=self.folder, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL))
        self.addCleanup(server.kill)
        connection = http.client.HTTPConnection('127.0.0.1', int(server.stdout.readline().split(b':')[-1]), timeout=120)
        self.addCleanup(connection.close)

        def post(route, status=200, bearer=token, **body):
            connection.request('POST', f'/v1/records/{route}', json.dumps({'now': '2026-12-23T10:00', **body}),
                               {'Content-Type': 'application/json', 'Authorization': f'Bearer {bearer}'})
            reply = connection.getresponse()
            self.assertEqual(reply.status, status)
            return reply.read()

        record = json.loads(post('create', area='leeds', kind='incident'))['record']
        facts = dict.fromkeys(['child-died', 'abuse-or-neglect-known-or-suspected', 'in-area'], True)
        for event, fields in (('facts', facts), ('authority-aware', {'at': '2026-12-22'})):
            record = json.loads(post('add', record=record, type=event, fields=fields))['record']
        checklist = json.loads(post('evaluate', record=record))['checklist']
        # 5 working days, across the bank holidays on 25 and 28 December.
        self.assertEqual([item['due'] for item in checklist if item['act'] == 'notification-sent'], ['2026-12-31'])
        word = post('file', record=record, document={'name': 'rapid-review'})
        self.assertIn(b'Leeds', zipfile.ZipFile(io.BytesIO(word)).read('word/document.xml'))
        post('evaluate', 401, 'wrong', record=record)
        # Wine turns this signal into Ctrl+C.
        server.send_signal(signal.SIGINT)
        self.assertEqual(server.wait(120), 0)

    def test_program(self):
        self.file('program.c', PROGRAM)
        develop = FOLDER / 'develop'
        for name in ('dotnet/Safeguard.cs', 'java/Door.java'):
            self.assertTrue((develop / name).is_file(), name)
        subprocess.run(['x86_64-w64-mingw32-gcc', 'program.c', '-o', 'program.exe',
                        f'-I{develop}/include/safeguard-1', f'-I{develop}/include/glib-2.0',
                        f'-I{develop}/lib/glib-2.0/include',
                        *(develop / 'lib' / f'{name}.lib' for name in ('safeguard-1', 'gobject-2.0', 'glib-2.0'))],
                       cwd=self.folder, check=True)
        for library in FOLDER.glob('*.dll'):
            shutil.copy(library, self.folder)
        done = subprocess.run(['wine', 'program.exe'], cwd=self.folder, capture_output=True, text=True, check=True)
        name, _, answer = done.stdout.partition('\n')
        self.assertEqual(name, 'stockport')
        self.assertIn('editions', json.loads(answer))


if __name__ == '__main__':
    unittest.main()
