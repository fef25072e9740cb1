# SPDX-License-Identifier: LGPL-2.1-or-later
"""Somebody at a terminal, who waits for each question before answering it."""
import os
import pty
import select
import subprocess
import termios

PROMPT = '\n> '
REVIEW = 'Do these answers match the document?'
# Only a command that hangs gets there.
PATIENCE = 240


class Typist:
    def __init__(self, test, arguments, folder, stdout=None):
        self.test = test
        self.controller, terminal = pty.openpty()
        modes = termios.tcgetattr(terminal)
        modes[1] &= ~termios.ONLCR
        modes[3] &= ~termios.ECHO
        termios.tcsetattr(terminal, termios.TCSANOW, modes)
        self.process = subprocess.Popen(
            arguments, stdin=terminal, stdout=stdout or terminal, stderr=terminal, cwd=folder,
            env={**os.environ, 'LC_ALL': 'C.UTF-8', 'NO_COLOR': '1', 'TERM': 'dumb', 'COLUMNS': '1000'})
        os.close(terminal)
        test.addCleanup(self.leave)
        self.said = self.read()

    def leave(self):
        self.process.kill()
        self.process.wait()
        os.close(self.controller)

    def read(self):
        """What is printed until something is to be typed, or the command has ended."""
        said = b''
        while not said.endswith(PROMPT.encode()):
            self.test.assertTrue(select.select([self.controller], [], [], PATIENCE)[0], said)
            try:
                chunk = os.read(self.controller, 65536)
            except OSError:  # nobody is at the other end any more
                break
            if not chunk:
                break
            said += chunk
        return said.decode()

    def press(self, keys):
        self.test.assertTrue(self.said.endswith(PROMPT), self.said)
        os.write(self.controller, keys)
        self.said = self.read()
        return self.said

    def type(self, line):
        return self.press(f'{line}\n'.encode())

    def answer(self, question, line):
        """Types the line, to the question that has to stand there."""
        self.test.assertIn(question, self.said)
        return self.type(line)

    def go_to(self, question):
        """Of all that is asked before, the document says nothing."""
        while question not in self.said:
            self.test.assertIn('-: the document does not say', self.said)
            self.test.assertIn('= the document does not say', self.type('-').lower())

    def tell(self, *pairs):
        """(question, line) after one another, passing over what stands between."""
        for question, line in pairs:
            self.go_to(question)
            self.type(line)

    def choose(self, question, *labels):
        """Types the numbers of the choices that hold these words."""
        self.go_to(question)
        self.type(', '.join(map(self.number_of, labels)))

    def number_of(self, words):
        return next(line.split()[0] for line in self.said.splitlines() if words in line and line.split()[0].isdigit())

    def status(self):
        self.test.assertFalse(self.said.endswith(PROMPT), self.said)
        return self.process.wait(PATIENCE)
