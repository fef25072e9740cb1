#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks the syntax of every C file in a build, with another GLib's headers. Many of its functions are now macros.

Usage: compile_with_glib.py BUILD ROOT     a Meson build folder, and the folder that has that GLib's usr/include
"""
import concurrent.futures
import json
import os
import re
import shlex
import subprocess
import sys
from pathlib import Path

GLIB_FOLDER = re.compile(r'-I.*/(glib-2\.0|gio-unix-2\.0)(/include)?$')
BORROWED_FOLDER = re.compile(r' -Itests/pch/(\S+\.p) ')
CORE_HEADER, PUBLIC_HEADER = 'src/pch/safeguard-core-pch.h', 'src/pch/safeguard-pch.h'
# Each is followed by a file that the compiler would write.
OUTPUTS = ('-o', '-MQ', '-MF')
# A newer GLib's own macros give warnings, such as for nested calls to g_string_append().
WARNINGS = ('-Wno-error', '-Werror=invalid-pch')


def adapt(command: str, folders: list[Path]) -> list[str]:
    """Gives the build's command with @folders searched first, and without its GLib or its outputs."""
    words = shlex.split(command)
    if Path(words[0]).name == 'ccache':
        del words[0]
    options = [word for before, word in zip(words, words[1:])
               if not (before in OUTPUTS or word in (*OUTPUTS, '-MD', '-fpch-preprocess') or GLIB_FOLDER.match(word))]
    return [words[0], *(f'-I{folder}' for folder in folders), *options]


def main(build: Path, root: Path) -> int:
    folders = [root / 'usr/include/glib-2.0', root / 'usr/include/gio-unix-2.0',
               *root.glob('usr/lib/*/glib-2.0/include')]
    entries = json.loads((build / 'compile_commands.json').read_text(encoding='utf-8'))
    headers = [entry for entry in entries if entry['file'].endswith('.h')]
    sources = {entry['file']: entry for entry in entries if entry['file'].endswith('.c')}

    def check(entry: dict[str, str]) -> bool:
        name = Path(entry['file']).name
        # Each target has its own options, and so its own precompiled header.
        precompiled = root / 'precompiled' / Path(entry['output']).parent.name
        precompiled.mkdir(parents=True, exist_ok=True)
        output = ['-o', str(precompiled / f'{name}.gch')] if name.endswith('.h') else ['-fsyntax-only']
        # The tests borrow one from another target.
        borrowed = [precompiled.with_name(folder) for folder in BORROWED_FOLDER.findall(entry['command'])]
        # The library's own precompiled header would hide a missing #include of a private header.
        command = entry['command'].replace(CORE_HEADER, PUBLIC_HEADER) if name.endswith('.h') else entry['command']
        done = subprocess.run([*adapt(command, [precompiled, *borrowed, *folders]), *WARNINGS, *output],
                              cwd=build, capture_output=True, text=True, check=False)
        if done.returncode != 0:
            print(done.stderr, end='')
        return done.returncode == 0

    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        # Without its own precompiled headers, the compiler would find the build's, which have the old GLib in them.
        if not all(list(pool.map(check, headers))):
            return 1
        failed = list(pool.map(check, sources.values())).count(False)
    print(f'{len(sources) - failed} of {len(sources)} files compile with this GLib')
    return 1 if failed or not sources else 0


if __name__ == '__main__':
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    sys.exit(main(Path(sys.argv[1]), Path(sys.argv[2]).resolve()))
