# SPDX-License-Identifier: LGPL-2.1-or-later
"""Compiles open-files.c with the zip for Windows, and runs it. ./run windows runs this under Wine."""
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

FOLDER = pathlib.Path(os.environ['SAFEGUARD_EXE']).parent
SOURCE = pathlib.Path(__file__).resolve().with_name('open-files.c')


class OpenFilesTest(unittest.TestCase):
    def test_a_save_never_loses_the_old_file(self):
        develop = FOLDER / 'develop'
        with tempfile.TemporaryDirectory() as folder:
            subprocess.run(['x86_64-w64-mingw32-gcc', SOURCE, '-o', 'open-files.exe',
                            f'-I{develop}/include/safeguard-1', f'-I{develop}/include/glib-2.0',
                            *(develop / 'lib' / f'{name}.lib' for name in ('safeguard-1', 'gobject-2.0', 'glib-2.0'))],
                           cwd=folder, check=True)
            for library in FOLDER.glob('*.dll'):
                shutil.copy(library, folder)
            done = subprocess.run(['wine', 'open-files.exe'], cwd=folder, capture_output=True, text=True, check=False)
        self.assertEqual((done.returncode, done.stdout.count('\nok ')), (0, 4), done.stdout + done.stderr)


if __name__ == '__main__':
    unittest.main()
