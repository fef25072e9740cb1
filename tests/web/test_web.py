# SPDX-License-Identifier: LGPL-2.1-or-later
"""The package for pages, in SAFEGUARD_WEB: the conformance vectors in Node.js, and a page in Chromium."""
import http.server
import json
import os
import pathlib
import queue
import shutil
import subprocess
import tempfile
import threading
import unittest

import doors
import records_expected
from matching import missing

HERE = pathlib.Path(__file__).parent
WEB = pathlib.Path(os.environ['SAFEGUARD_WEB'])
MODULES = ('index.mjs', 'inline.mjs')
CHROMIUM = shutil.which('chromium')
# It looks for nothing outside of the machine; root has no sandbox.
QUIET = ['--headless', '--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking',
         '--disable-component-update', '--disable-sync', *(['--no-sandbox'] if os.geteuid() == 0 else [])]
TSC = pathlib.Path(__file__).parents[1] / 'lint/javascript/node_modules/.bin/tsc'
STRICT = [TSC, '--strict', '--noEmit', '--skipLibCheck', '--target', 'es2022', '--lib', 'es2022,dom,dom.iterable',
          '--module', 'node16']
PACK = next(path for path in doors.PACKS if path.endswith('made-up-town-2019.yaml'))


class NodeTest(unittest.TestCase):
    def test_vectors(self):
        self.assertGreater(len(doors.VECTORS), 200)
        for module in MODULES:
            answers = doors.ask('node', str(HERE / 'serve.mjs'), str(WEB / module), *doors.PACKS)
            for (name, vector), answer in zip(doors.VECTORS.items(), answers, strict=True):
                with self.subTest(f'{module}: {name}'):
                    self.assertIsNone(missing(vector['expect'], answer))
        print(f'{len(doors.VECTORS)} vectors through each of {", ".join(MODULES)}')

    def test_record_scripts(self):
        records = HERE.parent / 'languages' / 'records.mjs'
        for module in MODULES:
            with self.subTest(module):
                values = records_expected.run('node', records, WEB / module, '--texts')
                self.assertEqual(records_expected.differences(values), [])

    def test_encodings(self):
        subprocess.run(['node', HERE / 'encodings.mjs', WEB / 'index.mjs'], check=True)

    def test_a_damaged_download_is_rejected(self):
        whole = (WEB / 'inline.mjs').read_text(encoding='utf-8')
        middle = len(whole) // 2
        with tempfile.NamedTemporaryFile('w', encoding='utf-8', suffix='.mjs') as damaged:
            print(whole[:middle] + 'A' * 40 + whole[middle + 40:], file=damaged, flush=True)
            done = subprocess.run(['node', HERE / 'serve.mjs', damaged.name], input='', capture_output=True, text=True,
                                  check=False)
        self.assertEqual(done.returncode, 1)
        self.assertIn('could not be unpacked', done.stderr)

    def test_what_is_given_wrongly(self):
        done = subprocess.run(['node', HERE / 'misuse.mjs', WEB / 'index.mjs'], capture_output=True, text=True,
                              check=False)
        self.assertEqual((done.returncode, done.stderr), (0, ''))


class TypesTest(unittest.TestCase):
    def check(self, folder, *arguments):
        done = subprocess.run([*STRICT, *arguments], cwd=folder, capture_output=True, text=True, check=False)
        self.assertEqual((done.returncode, done.stdout), (0, ''))

    def test_the_source(self):
        self.check(HERE.parents[1] / 'bindings' / 'javascript' / 'web', '--allowJs', '--checkJs', 'build.d.ts',
                   'inline.mjs', 'worker.mjs')

    def test_a_caller(self):
        with tempfile.TemporaryDirectory() as name:
            folder = pathlib.Path(name)
            (folder / 'node_modules').mkdir()
            (folder / 'node_modules' / 'libsafeguard-web').symlink_to(WEB)
            shutil.copy(HERE / 'types.mts', folder)
            self.check(folder, 'types.mts')


class Served(http.server.SimpleHTTPRequestHandler):
    """The package, the page and a pack; what the page tells goes to `told`."""
    told = queue.Queue()

    def translate_path(self, path):
        name = path.split('?')[0].lstrip('/')
        return str({'page.html': HERE / 'page.html', 'ours.yaml': PACK}.get(name, WEB / name))

    def do_POST(self):
        self.told.put(json.loads(self.rfile.read(int(self.headers['Content-Length']))))
        self.send_response(204)
        self.end_headers()

    def log_message(self, format, *arguments):
        pass


@unittest.skipUnless(CHROMIUM, 'chromium is not installed')
class PageTest(unittest.TestCase):
    def setUp(self):
        self.server = http.server.ThreadingHTTPServer(('127.0.0.1', 0), Served)
        threading.Thread(target=self.server.serve_forever, daemon=True).start()
        self.addCleanup(self.server.server_close)
        self.addCleanup(self.server.shutdown)

    def open(self, module):
        """What the page tells once it has asked all."""
        address = f'http://127.0.0.1:{self.server.server_port}/page.html?module=/{module}'
        # Chromium's children may still write to it when it has ended.
        with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as profile:
            browser = subprocess.Popen([CHROMIUM, *QUIET, f'--user-data-dir={profile}', address],
                                       stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
            try:
                return Served.told.get(timeout=120)
            finally:
                browser.terminate()
                browser.wait()

    def test_here_and_in_a_worker(self):
        version = json.loads((WEB / 'package.json').read_text(encoding='utf-8'))['version']
        for module in MODULES:
            with self.subTest(module):
                self.assertEqual(self.open(module), {
                    'version': version, 'here': '2020-01-15', 'there': True, 'waited': False, 'error': 'malformed-text',
                    'closed': 'wrong-value'})


if __name__ == '__main__':
    unittest.main()
