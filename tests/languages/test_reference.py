# SPDX-License-Identifier: LGPL-2.1-or-later
"""The C examples in doc blocks compile, and the README's example runs."""
import pathlib
import re
import tempfile
import unittest

from test_pages import BLOCK, ROOT, run

EXAMPLE = re.compile(r'^ \* ```c\n(.*?)^ \* ```$', re.M | re.S)
# An example can use these without declaring them.
CONTEXT = '''#include <safeguard/safeguard.h>
extern GError *error;
extern SafeguardAreaRecord *record;
extern SafeguardResult *result;
extern SafeguardDoor *door;
extern SafeguardResponse *response;
'''


class ReferenceTest(unittest.TestCase):
    def test_examples_compile(self):
        examples = [re.sub(r'^ \* ?', '', example, flags=re.M) for path in sorted((ROOT / 'src').rglob('*.c'))
                    for example in EXAMPLE.findall(path.read_text(encoding='utf-8'))]
        self.assertTrue(examples)
        functions = ''.join(f'void example_{n} (void) {{\n{example}}}\n' for n, example in enumerate(examples))
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, 'examples.c').write_text(CONTEXT + functions, encoding='utf-8')
            done = run('cc -fsyntax-only -Werror examples.c $(pkg-config --cflags safeguard-1)', folder)
        self.assertEqual(done.returncode, 0, done.stderr)

    def test_readme(self):
        example = dict(BLOCK.findall((ROOT / 'README.md').read_text(encoding='utf-8')))['c']
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, 'readme.c').write_text(
                f'#include <safeguard/safeguard.h>\nint main (void) {{\n{example}}}\n', encoding='utf-8')
            done = run('cc -Werror readme.c -o readme $(pkg-config --cflags --libs safeguard-1) && ./readme', folder)
        self.assertRegex(done.stdout, "^Tell children's social care today", done.stderr)


if __name__ == '__main__':
    unittest.main()
