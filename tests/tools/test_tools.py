# SPDX-License-Identifier: LGPL-2.1-or-later
"""A test whose tool is missing is skipped and names the tool, unless the tools are required."""
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

HERE = pathlib.Path(__file__).parent
NEEDS = '# Needs:'
REQUIREMENTS = '''[running]
program  no-such-compiler  a compiler

[testing]
program  sh                a shell
program  no-such-program   a program
program  keyword           a program with the name of a module
module   sys               a module that is always there
module   no_such_module    a module
library  no-such-library   a library
library  linked            a library that the build has
'''
SCRIPTS = {
    'a/test_ready.py': f'{NEEDS} sh\nimport keyword\nimport sys\nimport helper\nraise SystemExit(5)',
    'a/helper.py': 'import test_ready',
    'a/test_guarded.py': 'try:\n    import no_such_module\nexcept ImportError:\n    pass',
    'a/test_direct.py': 'from no_such_module.part import name',
    'a/test_both.py': f'{NEEDS} sh no-such-program\nimport shared',
    'b/shared.py': 'import helper',
    'b/helper.py': 'import no_such_module',
    'b/check.sh': f'{NEEDS} no-such-program no-such-library linked',
    '../doc/generate.py': 'import no_such_module',
    'a/meson.build': "test('generated', python, args: files('../../doc/generate.py'))",
    'b/meson.build': "test('check', find_program('check.sh'))",
}


class ToolsTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), 'the tests')
        for name, text in {**SCRIPTS, 'requirements.txt': REQUIREMENTS}.items():
            (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / name).write_text(text + '\n')
        self.table = self.folder / 'table.txt'
        arguments = [self.folder / 'requirements.txt', self.folder, self.table, 'no-such-library']
        self.found = subprocess.check_output([sys.executable, HERE / 'find_missing.py', *arguments], text=True)

    def start(self, script, required=''):
        # Meson does not tidy the paths that it passes.
        return subprocess.run([HERE / 'skip-if-missing', self.table, sys.executable, f'{self.folder}/b/../{script}'],
                              env={**os.environ, 'SAFEGUARD_REQUIRE_TOOLS': required}, capture_output=True, text=True,
                              check=False)

    def test_each_missing_tool_is_listed_with_its_tests(self):
        self.assertEqual([line.split('\t') for line in self.found.splitlines()],
                         [['no-such-program', 'testing', 'a/test_both.py b/check.sh'],
                          ['keyword', 'testing', ''],
                          ['no_such_module', 'testing', '../doc/generate.py a/test_both.py a/test_direct.py'],
                          ['no-such-library', 'testing', 'b/check.sh']])

    def test_a_skipped_test_names_its_tools(self):
        done = self.start('a/test_both.py')
        self.assertEqual(done.returncode, 77)
        self.assertIn('no-such-program and no_such_module', done.stdout)

    def test_a_required_tool_is_a_failure(self):
        self.assertEqual(self.start('a/test_direct.py', required='1').returncode, 1)

    def test_other_tests_run_and_keep_their_exit_status(self):
        for required in '', '1':
            self.assertEqual(self.start('a/test_ready.py', required).returncode, 5)
            self.assertEqual(self.start('a/test_guarded.py', required).returncode, 0)


if __name__ == '__main__':
    unittest.main()
