# SPDX-License-Identifier: LGPL-2.1-or-later
"""The wheel for Windows, installed by pip for a user who is no administrator. ./run windows runs this under Wine."""
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

import openpyxl

ROOT = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
sys.path[:0] = [str(ROOT / 'tests' / 'languages'), str(ROOT / 'tests' / 'conformance')]
os.environ.update(SAFEGUARD_PLAIN='', SAFEGUARD_DOORS='{}')
import doors  # noqa: E402
from matching import missing  # noqa: E402
from test_pages import BLOCK  # noqa: E402

# What follows it on the page takes introspection.
LINUX_ALONE = '\n## GObject Introspection\n'
SAVING = """
import pathlib, safeguard, threading
area, path = safeguard.Area.open('leeds'), pathlib.Path('T\\u0177 M\\u00f4n.json')
record = area.create('concern', 'c-1')
record.save(path)
stale = area.load(path)

def add_notes():
    for i in range(5):
        record.add('note', text='Phoned the school office.')
        record.save(path)

threads = [threading.Thread(target=add_notes) for i in range(4)]
[thread.start() for thread in threads]
[thread.join() for thread in threads]
try:
    stale.save(path)
except safeguard.Error as error:
    print(area.load(path).revision, error.code)
"""


def on_windows(path):
    return 'Z:' + str(path).replace('/', '\\')


class WheelTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(tempfile.mkdtemp(suffix=' dan y tŷ'))
        cls.addClassCleanup(shutil.rmtree, cls.folder)
        cls.python('-m', 'ensurepip')
        cls.python('-m', 'pip', 'install', '--user', '--no-index', '--disable-pip-version-check',
                   on_windows(os.environ['SAFEGUARD_WHEEL']))

    @classmethod
    def python(cls, *arguments, given='', folder=None):
        """It finds no library and no module but those of the wheel."""
        environment = {name: value for name, value in os.environ.items() if not name.startswith(('PYTHON', 'WINEPATH'))}
        environment.update(PYTHONUSERBASE=on_windows(cls.folder / 'user'), PYTHONIOENCODING='utf-8',
                           SAFEGUARD_SOURCE_ROOT=on_windows(ROOT))
        done = subprocess.run(['wine', os.environ['SAFEGUARD_PYTHON'], *arguments], cwd=folder or cls.folder,
                              env=environment, input=given, capture_output=True, encoding='utf-8', timeout=600,
                              check=False)
        if done.returncode:
            raise AssertionError(f'{arguments}: {done.returncode}: {done.stdout[-2000:]}{done.stderr}')
        return done.stdout

    def test_the_manual(self):
        """But for the lines of pandas, which does not load under Wine."""
        page, found, _ = (ROOT / 'doc' / 'python.md').read_text(encoding='utf-8').partition(LINUX_ALONE)
        self.assertTrue(found)
        blocks = [text for language, text in BLOCK.findall(page) if language == 'python' and 'pandas' not in text]
        printed = ''.join(text for language, text in BLOCK.findall(page) if language == 'text')
        self.assertGreater(len(blocks), 3)
        files = shutil.copytree(ROOT / 'examples' / 'files', self.folder / 'examples')
        (files / 'page.py').write_text(''.join(blocks), encoding='utf-8')
        self.assertRegex(self.python('page.py', folder=files), '(?s)' + re.escape(printed).replace(r'\.\.\.', '.*'))

    def test_saving_from_several_threads(self):
        self.assertEqual(self.python('-c', SAVING).split(), ['20', 'save-conflict'])

    def test_conformance(self):
        said = self.python(on_windows(ROOT / 'tests' / 'languages' / 'serve.py'), *map(on_windows, doors.PACKS),
                           given=''.join(f'{request}\n' for request in doors.REQUESTS))
        for (name, vector), answer in zip(doors.VECTORS.items(), said.split('\0')[:-1], strict=True):
            with self.subTest(name):
                self.assertIsNone(missing(vector['expect'], json.loads(answer)))

    def test_as_on_linux(self):
        self.python(on_windows(ROOT / 'tests' / 'languages' / 'test_python.py'))

    def test_a_user_whose_name_no_code_page_has(self):
        """A workbook is made in the temporary folder, which lies in the user's own."""
        census = on_windows(ROOT / 'examples' / 'files' / 'census.xml')
        self.python('-c', 'import os, sys, safeguard; os.environ.update(TEMP=os.getcwd(), TMP=os.getcwd()); '
                          'safeguard.Caseload(sys.argv[1]).to_workbook("made.xlsx")', census)
        self.assertIn('Measures', openpyxl.load_workbook(self.folder / 'made.xlsx').sheetnames)

    def test_python_keeps_its_own_libraries(self):
        self.assertIn('OpenSSL', self.python('-c', 'import safeguard; safeguard.version(); import ssl, zlib; '
                                                   'ssl.create_default_context(); print(ssl.OPENSSL_VERSION)'))


if __name__ == '__main__':
    unittest.main()
