# SPDX-License-Identifier: LGPL-2.1-or-later
"""SAFEGUARD_VERSION_MAX_ALLOWED warns about exactly the functions that are newer than it.

Usage: test_version_macros.py SOURCE-ROOT VERSION CC...
"""
import os
import pathlib
import re
import shlex
import subprocess
import sys
import unittest

ROOT, LATEST, CC = pathlib.Path(sys.argv[1]), int(sys.argv[2].split('.')[1]), sys.argv[3:]
GLIB = shlex.split(subprocess.check_output(['pkg-config', '--cflags', 'gio-2.0'], text=True))
HEADERS = ''.join(path.read_text() for path in (ROOT / 'include' / 'safeguard').glob('*.h')
                  if path.name != 'safeguard-plain.h')
# The minor version of each function, from the symbol map rather than the macros.
NODES = re.findall(r'^SAFEGUARD_1\.(\d+) \{(.*?)\}', (ROOT / 'src' / 'libsafeguard.map').read_text(), re.M | re.S)
ADDED_IN = {name: int(minor) for minor, names in NODES
            for name in re.findall(r'(safeguard_\w+);', names) if f'{name} (' in HEADERS}


def compile_uses(names, maximum):
    uses = ''.join(f'(void) {name};\n' for name in names)
    options = [f'-DSAFEGUARD_VERSION_MAX_ALLOWED={maximum}'] if maximum else []
    return subprocess.run([*CC, '-xc', '-std=c11', '-Wall', '-Wextra', '-fsyntax-only', f'-I{ROOT}/include', *GLIB,
                           *options, '-'], input=f'#include <safeguard/safeguard.h>\nint main (void) {{\n{uses}}}\n',
                          capture_output=True, text=True, env={**os.environ, 'LC_ALL': 'C'})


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
