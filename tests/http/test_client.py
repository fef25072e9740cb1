# SPDX-License-Identifier: LGPL-2.1-or-later
"""Swagger Parser and Redocly accept both descriptions, and a client that oazapfts generates runs an incident."""
import base64
import io
import json
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

import docx
from server import Server

HERE = pathlib.Path(__file__).resolve().parent
VALIDATE = "require('@apidevtools/swagger-parser').validate(process.argv[1], {resolve: {external: false}})"
LINT = """
const {createConfig, lint} = require('@redocly/openapi-core');
createConfig({extends: ['recommended']}).then(config => lint({ref: process.argv[1], config}))
  .then(problems => problems.forEach(one => console.log(one.ruleId, one.location[0].pointer, one.message)));"""


class ClientTest(unittest.TestCase):
    def node(self, *arguments):
        done = subprocess.run(['node', *arguments], cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, (done.stdout + done.stderr)[:3000])
        return done.stdout

    def test_an_incident(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / 'node_modules').symlink_to(HERE / 'node_modules')
        shutil.copy(HERE / 'incident.mts', self.folder)
        with Server() as server:
            for name in ('openapi.json', 'swagger.json'):
                (self.folder / name).write_bytes(server.ask('/' + name).data)
                self.node('--eval', VALIDATE, name)
                self.assertEqual(self.node('--eval', LINT, name), '')
            self.node('node_modules/.bin/oazapfts', '--optimistic', 'openapi.json', 'client.mts')
            self.node('node_modules/.bin/tsc', '--strict', '--skipLibCheck', '--module', 'nodenext', 'incident.mts')
            found = json.loads(self.node('--eval', "import('./incident.mjs').then(one => one.run(process.argv[1]))",
                                         server.url))
        # 5 working days from Monday 7 September, and 15 from Wednesday 9 September.
        self.assertEqual((found['notifyBy'], found['reviewBy']), ('2026-09-14', '2026-09-30'))
        document = docx.Document(io.BytesIO(base64.b64decode(found['content'])))
        self.assertIn('The agencies have already acted.', document.element.xml)
        self.assertIn('999', found['headline'])
        self.assertIn('facts', found['acts'])
        self.assertEqual(set(found['areas']), {'RUTLAND'})


if __name__ == '__main__':
    if not (HERE / 'node_modules').exists():
        print('The npm packages are missing. ./run test-all installs them.')
        sys.exit(77)
    unittest.main()
