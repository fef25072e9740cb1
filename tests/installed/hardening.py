# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks that each program and library in a folder is hardened.

Its run path must have no folder of the build machine, unless LDFLAGS asks for that one.

Usage: hardening.py [--unoptimised] FOLDER
FORTIFY needs optimisation, so --unoptimised leaves that check out.
"""
import os
import pathlib
import re
import subprocess
import sys


def is_linked(path):
    with path.open('rb') as file:
        start = file.read(17)
    # The types 2 and 3 are a program and a shared object.
    return start[:4] == b'\x7fELF' and start[16] in (2, 3)


def find_faults(path, is_optimised):
    text = subprocess.run(['readelf', '--wide', '--file-header', '--program-headers', '--dynamic', '--dyn-syms',
                           '--notes', path], capture_output=True, text=True, check=True).stdout
    wanted = {'position independence': r'Type: +DYN', 'RELRO': 'GNU_RELRO', 'immediate binding': r'BIND_NOW',
              'stack protector': '__stack_chk_fail', 'stack that cannot run code': r'GNU_STACK.* RW +0x',
              'build id': 'Build ID'}
    # The small modules call none of the functions that FORTIFY replaces.
    if is_optimised and path.name.startswith('libsafeguard'):
        wanted['FORTIFY'] = r'__\w+_chk@'
    yield from (f'{path} has no {name}' for name, pattern in wanted.items() if not re.search(pattern, text))
    for folders in re.findall(r'\((?:RPATH|RUNPATH)\).*\[(.*)\]', text):
        yield from (f'{path} has the run path {one}' for one in folders.split(':')
                    if one.startswith('/') and f'-rpath,{one}' not in os.environ.get('LDFLAGS', ''))


def main(*arguments):
    # A virtual environment has links to the system's Python.
    paths = [path for path in pathlib.Path(arguments[-1]).rglob('*')
             if path.is_file() and not path.is_symlink() and is_linked(path)]
    faults = [fault for path in paths for fault in find_faults(path, '--unoptimised' not in arguments)]
    print(*faults, f'{len(paths)} files checked', sep='\n')
    sys.exit(1 if faults or not paths else 0)


if __name__ == '__main__':
    main(*sys.argv[1:])
