# SPDX-License-Identifier: LGPL-2.1-or-later
"""Libraries that the command loads at their first call, as the dynamic loader tells of them."""
import os
import pathlib
import re
import subprocess
import unittest

from command import PROGRAM, STOCKPORT, CommandTest

DELAYED = os.environ['SAFEGUARD_DELAYED'].split()
FILES = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'examples', 'files')
ASSESS = ('assess', *STOCKPORT, FILES / 'concern.json')
WORKBOOK = ('caseload', FILES / 'census.xml', '--output', 'caseload.xlsx')
WRITERS = [name for name in DELAYED if 'xlsxwriter' in name]


@unittest.skipUnless(DELAYED, 'this build has every library linked')
class Delayed(CommandTest):
    def run_with(self, arguments, **variables):
        return subprocess.run([PROGRAM, *arguments], capture_output=True, text=True, timeout=60, cwd=self.folder,
                              env={**os.environ, **variables}, check=False)

    def loaded(self, arguments):
        done = self.run_with(arguments, LD_DEBUG='files')
        self.assertEqual(done.returncode, 0, done.stderr)
        names = set(re.findall(r'file=(\S+)', done.stderr))
        if not names:
            self.skipTest('this loader does not tell what it loads')
        return names

    def test_a_concern_takes_none(self):
        """Where one is loaded, safeguard-cli-lazy-libraries.c lacks a function of it that is called."""
        self.assertEqual(self.loaded(ASSESS) & set(DELAYED), set())

    @unittest.skipUnless(WRITERS, 'libxlsxwriter is linked, or left out')
    def test_a_workbook_takes_its_writer(self):
        self.assertIn(WRITERS[0], self.loaded(WORKBOOK))

    @unittest.skipUnless(WRITERS, 'libxlsxwriter is linked, or left out')
    def test_one_that_cannot_be_loaded_is_named(self):
        self.file(WRITERS[0], 'no library')
        broken = {'LD_LIBRARY_PATH': str(self.folder), 'TMPDIR': str(self.folder)}
        done = self.run_with(WORKBOOK, **broken)
        self.assertEqual(done.returncode, 127, done.stderr)
        self.assertIn(f'safeguard: this command needs {WRITERS[0]}, which could not be loaded', done.stderr)
        self.assertFalse((self.folder / 'caseload.xlsx').exists())
        self.assertEqual(self.run_with(ASSESS, **broken).returncode, 0)


if __name__ == '__main__':
    unittest.main()
