# SPDX-License-Identifier: LGPL-2.1-or-later
"""Runs the programs in examples/area for today, in each language that was built.

Usage: test_first_programs.py C-PROGRAM...
"""
import datetime
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

EXAMPLES = pathlib.Path(__file__).resolve().parents[2] / 'examples' / 'area'
C_PROGRAMS = {pathlib.Path(path).stem.rpartition('-')[2]: os.path.abspath(path) for path in sys.argv[1:]}
GI_IMPORT = ('from safeguard import Area', "import gi; gi.require_version('Safeguard', '1')\n"
             'from gi.repository import Safeguard; Area = Safeguard.Area')
# GJS's console writes to its log.
GJS_IMPORT = ("import {Area} from 'libsafeguard';", "import Safeguard from 'gi://Safeguard?version=1';\n"
              "const {Area} = Safeguard, console = {log: (...parts) => print(parts.join(' '))};")


class FirstProgramsTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        temporary = tempfile.TemporaryDirectory()
        cls.addClassCleanup(temporary.cleanup)
        cls.folder = shutil.copytree(EXAMPLES, pathlib.Path(temporary.name, 'area'))
        if 'SAFEGUARD_NODE' in os.environ:
            (cls.folder / 'node_modules').mkdir()
            (cls.folder / 'node_modules' / 'libsafeguard').symlink_to(os.environ['SAFEGUARD_NODE'])

    def run_command(self, *command):
        done = subprocess.run(command, cwd=self.folder, capture_output=True, encoding='utf-8', check=False,
                              env={**os.environ, 'TZ': 'UTC', 'LC_ALL': 'C.UTF-8'})
        self.assertEqual((done.returncode, done.stderr), (0, ''), f'{command}\n{done.stdout}')
        return done.stdout

    def with_import(self, name, replacement):
        text = (self.folder / name).read_text(encoding='utf-8')
        self.assertIn(replacement[0], text)
        changed = self.folder / f'introspected_{name}'
        changed.write_text(text.replace(*replacement), encoding='utf-8')
        return changed

    def outputs(self, kind):
        """Yields each language, and the lines that its program prints."""
        commands = {'C': [C_PROGRAMS[kind]], 'Python': [sys.executable, f'{kind}.py']}
        if 'SAFEGUARD_NODE' in os.environ:
            commands['Node.js'] = [os.environ['NODE'], f'{kind}.mjs']
        if 'GJS' in os.environ:
            commands['GI'] = [sys.executable, self.with_import(f'{kind}.py', GI_IMPORT)]
            commands['GJS'] = [os.environ['GJS'], '-m', self.with_import(f'{kind}.mjs', GJS_IMPORT)]
        for language, command in commands.items():
            yield language, self.run_command(*command).splitlines()

    def test_concern(self):
        for language, (provisional, level, headline, *_) in self.outputs('concern'):
            self.assertEqual((provisional.lower(), level), ('true', 'Safeguarding concerns'), language)
            self.assertIn('social care', headline, language)

    def test_meeting(self):
        for language, lines in self.outputs('meeting'):
            self.assertEqual(lines, ['yes referred local-authority'], language)

    def test_incident(self):
        yesterday = datetime.datetime.now(datetime.timezone.utc).date() - datetime.timedelta(days=1)
        for language, lines in self.outputs('incident'):
            name, due, overdue = lines[0].rsplit(' ', 2)
            self.assertEqual((name, overdue.lower()), ('Notification of a serious incident', 'false'), language)
            # Five working days, with any weekends and bank holidays.
            self.assertIn((datetime.date.fromisoformat(due) - yesterday).days, range(4, 14), language)

    def test_dispute(self):
        for language, (stage, *rest) in self.outputs('dispute'):
            self.assertEqual(stage, 'first-line-managers', language)
            self.assertLessEqual({'Escalated', 'Resolved', 'A child is at immediate risk'}, set(rest), language)

    def test_fund(self):
        for language, lines in self.outputs('fund'):
            pounds = [line.split()[-1].replace(',', '') for line in lines]
            self.assertEqual(pounds, ['120000.00', '60000.00', '20000.00', '45000.00', '155000.00'], language)

    @unittest.skipUnless('TSC' in os.environ, 'TypeScript or the Node.js package is missing')
    def test_javascript_types(self):
        self.run_command(os.environ['TSC'], '--strict', '--noEmit', '--skipLibCheck', '--allowJs', '--checkJs',
                         '--target', 'es2022', '--module', 'node16', *(f'{kind}.mjs' for kind in C_PROGRAMS))


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1])
