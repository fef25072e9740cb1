# SPDX-License-Identifier: LGPL-2.1-or-later
"""The headers give Meson's version, and SAFEGUARD_VERSION_MAX_ALLOWED warns about exactly the newer functions.

Usage: test_version_macros.py SOURCE-ROOT BUILD-ROOT VERSION CC...
"""
import itertools
import os
import pathlib
import re
import shlex
import subprocess
import sys
import unittest

ROOT, BUILD, CC = pathlib.Path(sys.argv[1]), sys.argv[2], sys.argv[4:]
VERSION = tuple(map(int, sys.argv[3].split('.')))
LATEST = VERSION[1]
GLIB = shlex.split(subprocess.check_output(['pkg-config', '--cflags', 'gio-2.0'], text=True))
HEADERS = ''.join(path.read_text() for path in (ROOT / 'include' / 'safeguard').glob('*.h')
                  if path.name != 'safeguard-plain.h')
# The minor version of each function, from the symbol map rather than the macros.
NODES = re.findall(r'^SAFEGUARD_1\.(\d+) \{(.*?)\}', (ROOT / 'src' / 'libsafeguard.map').read_text(), re.M | re.S)
ADDED_IN = {name: int(minor) for minor, names in NODES
            for name in re.findall(r'(safeguard_\w+);', names) if f'{name} (' in HEADERS}


def compile_text(text, *options):
    return subprocess.run([*CC, '-xc', '-std=c11', '-Wall', '-Wextra', '-fsyntax-only', f'-I{ROOT}/include',
                           f'-I{BUILD}/include', *GLIB, *options, '-'],
                          input=f'#include <safeguard/safeguard.h>\n{text}', capture_output=True, text=True,
                          env={**os.environ, 'LC_ALL': 'C'})


def compile_uses(names, maximum):
    uses = ''.join(f'(void) {name};\n' for name in names)
    options = [f'-DSAFEGUARD_VERSION_MAX_ALLOWED={maximum}'] if maximum else []
    return compile_text(f'int main (void) {{\n{uses}}}\n', *options)


class NumbersTest(unittest.TestCase):
    def assert_true_in_c(self, conditions):
        done = compile_text(''.join(f'#if !({condition})\n#error {condition}\n#endif\n' for condition in conditions),
                            '-Wundef')
        self.assertEqual((done.returncode, done.stderr), (0, ''))

    def test_the_numbers_are_those_of_meson(self):
        self.assert_true_in_c(f'SAFEGUARD_{part}_VERSION == {number}'
                              for part, number in zip(('MAJOR', 'MINOR', 'MICRO'), VERSION))

    def test_the_check_passes_for_this_version_and_earlier_ones(self):
        nearby = itertools.product(*((number - 1, number, number + 1) for number in VERSION))
        self.assert_true_in_c(f'SAFEGUARD_CHECK_VERSION {version} == {int(version <= VERSION)}' for version in nearby)


class VersionTest(unittest.TestCase):
    def test_only_newer_functions_warn(self):
        self.assertEqual(ADDED_IN['safeguard_result_get_summary'], 7)
        for minor in range(LATEST + 1):
            done = compile_uses(ADDED_IN, f'SAFEGUARD_VERSION_1_{minor}')
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertEqual(set(re.findall(r"warning: '(\w+)' is deprecated", done.stderr)),
                             {name for name, added in ADDED_IN.items() if added > minor})
            self.assertNotRegex(done.stderr, r'\.h:\d+:\d+: warning')

    def test_no_maximum_or_a_later_one_allows_everything(self):
        for maximum in None, f'SAFEGUARD_VERSION_1_{LATEST + 1}':
            done = compile_uses(ADDED_IN, maximum)
            self.assertEqual((done.returncode, done.stderr), (0, ''))

    def test_a_plain_number_is_an_error(self):
        self.assertIn('#error', compile_uses([], '6').stderr)


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1])
