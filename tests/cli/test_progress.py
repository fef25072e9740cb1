# SPDX-License-Identifier: LGPL-2.1-or-later
"""A slow command shows progress on a terminal, and nowhere else.

Each command reads a named pipe, so it stays busy until the test writes its input."""
import os
import pty
import select
import subprocess
import unittest

from command import PROGRAM, CommandTest

CASE = b'{"date": "2019-10-01", "present": ["neglect"]}'
ASSESS = ('assess', '--json', '--policy', 'stockport')
COMMANDS = (
    (ASSESS, 'case.json', CASE),
    (('policy', 'compare', '--on', '2019-10-01', 'stockport', 'england', '--facts'), 'case.json', CASE),
)
# Only a command that hangs takes this long.
PATIENCE = 120


class ProgressTest(CommandTest):
    def start(self, arguments, name, stderr, term='xterm'):
        """Starts the command. Returns a function that gives it its input and returns what it printed."""
        folder = self.folder / str(len(os.listdir(self.folder)))
        folder.mkdir()
        os.mkfifo(folder / name)
        process = subprocess.Popen([PROGRAM, *arguments, name], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                   stderr=stderr, cwd=folder, env={**os.environ, 'TERM': term})
        self.addCleanup(process.kill)
        pipe = open(folder / name, 'wb')  # returns once the command is reading

        def finish(content):
            with pipe:
                pipe.write(content)
            printed = process.communicate(timeout=PATIENCE)
            self.assertEqual(process.returncode, 0, printed)
            return printed
        return finish

    def start_on_terminal(self, arguments, name, term='xterm'):
        controller, terminal = pty.openpty()
        self.addCleanup(os.close, controller)
        finish = self.start(arguments, name, terminal, term)
        os.close(terminal)
        return controller, finish

    def read(self, controller):
        self.assertTrue(select.select([controller], [], [], PATIENCE)[0])
        try:
            return os.read(controller, 65536)
        except OSError:  # the command has ended
            return b''

    def test_progress_is_shown_and_erased_on_a_terminal_only(self):
        # The runs that should show nothing start first, so they wait for at least as long.
        piped = [self.start(arguments, name, subprocess.PIPE) for arguments, name, _ in COMMANDS]
        dumb, finish_dumb = self.start_on_terminal(ASSESS, 'case.json', 'dumb')
        watched = [self.start_on_terminal(arguments, name) for arguments, name, _ in COMMANDS]

        for (arguments, _, content), finish_piped, (controller, finish) in zip(COMMANDS, piped, watched):
            with self.subTest(arguments=arguments):
                shown = self.read(controller)
                answer, _ = finish(content)
                shown += b''.join(iter(lambda: self.read(controller), b''))
                self.assertRegex(shown, rb'\A(\rWorking: [1-9]\d* s(, \d+%)? *)+\r +\r\Z')
                *drawn, blanks, _ = shown.split(b'\r')
                self.assertEqual(len(blanks), max(map(len, drawn)))
                self.assertEqual(finish_piped(content), (answer, b''))
        finish_dumb(CASE)
        self.assertEqual(self.read(dumb), b'')


if __name__ == '__main__':
    unittest.main()
