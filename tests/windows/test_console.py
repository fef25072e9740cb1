# SPDX-License-Identifier: LGPL-2.1-or-later
"""What is typed at the Windows console is stored unchanged. Wine turns a terminal's input into the console's keys."""
import fcntl
import json
import os
import re
import select
import struct
import subprocess
import termios
import time

from command import PROGRAM, CommandTest

SCREEN_CODE = re.compile(r'\x1b(\[[0-?]*[@-~]|\][^\a]*\a)')
# Only a command that hangs waits this many seconds.
PATIENCE = 60


class ConsoleTest(CommandTest):
    def setUp(self):
        super().setUp()
        self.text('new', 'concern', 'r.json', '--area', 'leeds')
        self.keyboard, device = os.openpty()
        self.addCleanup(os.close, self.keyboard)
        self.addCleanup(os.close, device)
        fcntl.ioctl(device, termios.TIOCSWINSZ, struct.pack('HHHH', 24, 80, 0, 0))
        # Otherwise Linux would take Ctrl+Z for itself.
        modes = termios.tcgetattr(device)
        modes[3] &= ~termios.ISIG
        termios.tcsetattr(device, termios.TCSANOW, modes)
        self.process = subprocess.Popen([PROGRAM, 'add', 'r.json'], cwd=self.folder, stdin=device, stdout=device,
                                        stderr=device, env={**os.environ, 'LC_ALL': 'C.UTF-8'})
        self.addCleanup(self.process.wait)
        self.addCleanup(self.process.kill)

    def wait_for(self, words):
        """Wine can move the cursor instead of writing a space, so spaces are ignored."""
        shown = b''
        while words.replace(' ', '') not in re.sub(r'\s', '', SCREEN_CODE.sub('', shown.decode(errors='replace'))):
            self.assertTrue(select.select([self.keyboard], [], [], PATIENCE)[0], shown)
            shown += os.read(self.keyboard, 65536)

    def answer(self, prompt, keys):
        self.wait_for(prompt)
        # Wine takes over the terminal only when the command first reads from it.
        deadline = time.monotonic() + PATIENCE
        while termios.tcgetattr(self.keyboard)[3] & termios.ICANON:
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.01)
        os.write(self.keyboard, keys.encode())

    def start_note(self):
        self.answer('to stop]', 'note\r')
        self.answer('the default]', '\r')

    def stored(self):
        return [event['text'] for event in json.loads((self.folder / 'r.json').read_text(encoding='utf-8'))['events']]

    def save_note(self, keys):
        self.start_note()
        self.answer('[required]', keys + '\r')
        self.answer('from-child [optional]', '.\r')
        self.wait_for('Added')
        return self.stored()

    def test_a_typed_line(self):
        self.assertEqual(self.save_note('Zoé had no £2 for tŷ bach.'), ['Zoé had no £2 for tŷ bach.'])

    def test_a_paste(self):
        note = 'Zoé was quiet.\n\nShe said “déjà vu”.\nShe had no £2.'
        self.assertEqual(self.save_note(note.replace('\n', '\r')), [note])

    def test_unread_input_is_reported(self):
        self.answer('to stop]', '\rShe has taken an overdose just now.\r')
        self.wait_for('was not read')
        self.assertEqual(self.stored(), [])

    def test_a_paste_waits_for_the_end_of_its_last_line(self):
        self.start_note()
        self.answer('[required]', 'Zoé was quiet.\rShe had no £')
        self.wait_for('no £')
        time.sleep(0.3)
        os.write(self.keyboard, b'2.\r')
        self.answer('from-child [optional]', '.\r')
        self.wait_for('Added')
        self.assertEqual(self.stored(), ['Zoé was quiet.\nShe had no £2.'])

    def test_answers_that_are_sent_together_stay_apart(self):
        self.answer('to stop]', 'note\r\rZoé was quiet.\r.\r')
        self.wait_for('Added')
        self.assertEqual(self.stored(), ['Zoé was quiet.'])

    def test_ctrl_z_ends_the_input(self):
        self.start_note()
        self.answer('[required]', '\x1a\r')
        self.wait_for('Nothing was added')
        self.assertEqual(self.stored(), [])
