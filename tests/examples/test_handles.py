# SPDX-License-Identifier: LGPL-2.1-or-later
"""Runs the programs in examples/handles, and the examples at the top of each subject's header.

Usage: test_handles.py C-PROGRAM...
"""
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
C_PROGRAMS = {pathlib.Path(path).stem.rpartition('-')[2]: os.path.abspath(path) for path in sys.argv[1:]}
# The council was aware on Monday 3 August, and has five working days. The fund has 13,800 - 3,800 pounds.
ANSWERS = {'thresholds': 'Duty: section-47', 'governance': 'Quorate: no', 'reviews': 'Notify by: 2026-08-10',
           'escalation': 'Stage: model-line-managers', 'funding': 'Balance: 1000000 pence'}
HEADER_ANSWERS = {**ANSWERS, 'governance': 'Not quorate', 'reviews': 'Notify by 2026-08-10'}
# C23 does not let the initialiser of an `auto` variable define a struct.
WITH_AUTO = '''#include <safeguard/safeguard.h>
void use (SafeguardAreaRecord *record, SafeguardReviews *reviews) {
  auto id = safeguard_area_record_add (record, "facts", SAFEGUARD_FIELDS ("neglect", VALUE), NULL);
  auto result = safeguard_reviews_ask (reviews, SAFEGUARD_EVENTS (SAFEGUARD_FIELDS ("type", id)), NULL, NULL);
  g_object_unref (result);
}
'''


def run(*command, **options):
    return subprocess.run(command, capture_output=True, encoding='utf-8', check=False,
                          env={**os.environ, 'LC_ALL': 'C.UTF-8'}, **options)


def find_flags(*which):
    return shlex.split(run('pkg-config', *which, 'safeguard-1').stdout)


def list_commands(subject):
    folder = ROOT / 'examples' / 'handles'
    yield [C_PROGRAMS[subject]]
    if 'GJS' in os.environ:
        yield [sys.executable, folder / f'{subject}.py']
        yield [os.environ['GJS'], '-m', folder / f'{subject}.js']


class HandlesTest(unittest.TestCase):
    def test_each_program_gives_the_same_answer(self):
        for subject, answer in ANSWERS.items():
            outputs = set()
            for command in list_commands(subject):
                done = run(*command)
                self.assertEqual((done.returncode, done.stderr), (0, ''), command)
                self.assertEqual(done.stdout.splitlines()[-1], answer, command)
                outputs.add(tuple(filter(None, done.stdout.splitlines())))
            self.assertEqual(len(outputs), 1, outputs)

    def test_each_program_reports_an_error(self):
        for subject in ANSWERS:
            for command in list_commands(subject):
                done = run(*command, 'narnia')
                self.assertEqual((done.returncode, done.stdout), (1, ''), command)
                self.assertRegex(done.stderr, r'\A[^\n]*narnia[^\n]*\n\Z')

    @unittest.skipIf('SANITIZED' in os.environ, 'a program must be built with the same sanitizers as the library')
    def test_each_header_starts_with_a_working_example(self):
        functions = ''
        for subject in ANSWERS:
            top = (ROOT / 'include' / 'safeguard' / f'safeguard-{subject}.h').read_text('utf-8').partition('#pragma')[0]
            body = '\n'.join(re.findall(r'^ \*   (.*)', top, re.M))
            functions += f'static gboolean {subject} (GError **error) {{\n{body}\n}}\n'
        calls = ' && '.join(f'{subject} (NULL)' for subject in ANSWERS)
        with tempfile.TemporaryDirectory() as folder:
            built = run('cc', '-Wall', '-Wextra', '-Werror', '-x', 'c', '-', '-o', f'{folder}/headers',
                        *find_flags('--cflags', '--libs'),
                        input=f'#include <safeguard/safeguard.h>\n{functions}int main (void) {{ return !({calls}); }}')
            self.assertEqual(built.returncode, 0, built.stderr)
            done = run(f'{folder}/headers')
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertLessEqual(set(HEADER_ANSWERS.values()), set(done.stdout.splitlines()))

    def test_the_macros_work_with_auto(self):
        for compiler in filter(shutil.which, ('cc', 'clang-22')):
            for value, is_valid in (('"yes"', True), ('FALSE', False)):
                done = run(compiler, '-std=c23', '-pedantic', '-Wall', '-Werror', '-fsyntax-only', f'-DVALUE={value}',
                           '-x', 'c', '-', *(flag.replace('-I/usr', '-isystem/usr') for flag in find_flags('--cflags')),
                           input=WITH_AUTO)
                self.assertEqual((done.returncode == 0, 'takes strings' in done.stderr), (is_valid, not is_valid),
                                 done.stderr)


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1])
