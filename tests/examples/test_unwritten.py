# SPDX-License-Identifier: LGPL-2.1-or-later
# Needs: openssl
"""An answer that could not be written is told, whatever the verb and the form of the answer."""
import concurrent.futures
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

import printed

TOLD = 'could not be written'
SAVED = 'your change was saved, so do not repeat it'


def lost(command, folder):
    """(exit status, stderr) of the command where the disk is full."""
    environment = {**os.environ, 'PATH': f'{printed.COMMAND.parent}{os.pathsep}{os.environ["PATH"]}',
                   'LC_ALL': 'C.UTF-8'}
    with open('/dev/full', 'wb') as full:
        done = subprocess.run(['sh', '-c', command], cwd=folder, env=environment, stdin=subprocess.DEVNULL,
                              stdout=full, stderr=subprocess.PIPE, text=True, timeout=120, check=False)
    return done.returncode, done.stderr


@unittest.skipUnless(os.path.exists('/dev/full'), 'there is no device that is always full')
class UnwrittenTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.files = pathlib.Path(folder.name, 'files')
        printed.prepare(cls.files)

    def faults(self, verb):
        """The examples of a verb that are lost without a word, as they are printed and as JSON."""
        with tempfile.TemporaryDirectory() as folder:
            copy = pathlib.Path(folder, 'files')
            shutil.copytree(self.files, copy, symlinks=True)
            found, tried = [], False
            for command in printed.commands(printed.in_help(*verb.split())):
                command = re.sub(r' >+ ?\S+$', '', command)
                if '--output' in command or printed.REFUSED.search(command):
                    continue
                if command.startswith('safeguard new '):  # It never replaces a file.
                    command = f'rm -f {command.split()[3]}; {command}'
                told = SAVED if re.search(r'\bsafeguard (new|add|correct) (?!.*--list)', command) else TOLD
                if printed.run(['sh', '-c', command], copy).stdout:
                    status, said = lost(command, copy)
                    found += [] if status == 1 and told in said else [f'{command}: {status} {said}']
                # Where it is no other form of the answer, the command line is not understood.
                status, said = lost(f'{command} --json', copy)
                tried = tried or status == 1
                found += [] if status == 2 or (status == 1 and told in said) else [f'{command} --json: {status} {said}']
            return found if tried else [f'{verb}: nothing was lost']

    def test_every_verb(self):
        verbs = [verb for verb in printed.verbs() if verb != 'policy sign']
        self.assertGreater(len(verbs), 35)
        with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
            found = [fault for faults in pool.map(self.faults, verbs) for fault in faults]
        self.assertFalse(found, '\n'.join(found))

    def test_help(self):
        for command in ('safeguard help', 'safeguard --version', 'safeguard help assess', 'safeguard due --help',
                        'safeguard fund --help'):
            with self.subTest(command):
                status, said = lost(command, self.files)
                self.assertEqual((status, TOLD in said), (1, True))


if __name__ == '__main__':
    unittest.main()
