# SPDX-License-Identifier: LGPL-2.1-or-later
"""Installs the folder build in /usr/local, and runs the README's C and Python programs outside the checkout.

It changes the system, so only .ci/systems/bare-debian runs it.
"""
import os
import pathlib
import re
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]


def block(language):
    return re.search(rf'^```{language}\n(.*?)^```', (ROOT / 'README.md').read_text(encoding='utf-8'), re.M | re.S)[1]


def output(command, folder=None, **settings):
    return subprocess.check_output(command, shell=True, cwd=folder, text=True, env={**os.environ, **settings})


def main():
    output('meson install -C build --quiet && ldconfig', ROOT)
    # As in doc/installing.md.
    settings = {'GI_TYPELIB_PATH': f'/usr/local/lib/{output("gcc -print-multiarch").strip()}/girepository-1.0',
                'PYTHONPATH': '/usr/local/lib/python3/dist-packages'}
    with tempfile.TemporaryDirectory() as folder:
        program = f'#include <safeguard/safeguard.h>\nint main (void) {{\n{block("c")}}}\n'
        pathlib.Path(folder, 'app.c').write_text(program)
        pathlib.Path(folder, 'app.py').write_text(block('python'))
        advice = {'C': output('cc app.c -o app $(pkg-config --cflags --libs safeguard-1) && ./app', folder),
                  'Python': output('python3 app.py', folder, **settings)}
    for language, printed in advice.items():
        print(f"The README's {language} program printed: {printed}", end='')
    return 0 if set(advice.values()) == {block('text')} else 1


if __name__ == '__main__':
    sys.exit(main())
