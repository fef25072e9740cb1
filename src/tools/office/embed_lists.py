# SPDX-License-Identifier: LGPL-2.1-or-later
"""Puts the lists by which an office's files are read into the library, line by line.

Usage: embed_lists.py OUTPUT LIST...
"""
import itertools
import pathlib
import re
import sys


def quoted(line: str) -> str:
    return '"' + ''.join(chr(byte) if 32 <= byte < 127 and chr(byte) not in '"\\?' else f'\\{byte:03o}'
                         for byte in line.encode()) + '"'


def expand(line: str) -> list[str]:
    """Gives each combination of "{a,b} {c,d}" its own line, so that none ranks below another."""
    if '{' not in line:
        return [line]
    field, patterns = line.split(':', 1)
    lines = []
    for pattern in patterns.split('|'):
        choices = [part.split(',') for part in re.split('[{}]', pattern)]
        lines += [f'{field}: ' + ' '.join(''.join(parts).split()) for parts in itertools.product(*choices)]
    return lines


def main(output: str, *lists: str) -> None:
    text = '#include "safeguard-office-words-private.h"\n'
    for path in map(pathlib.Path, lists):
        lines = [line for line in path.read_text(encoding='utf-8').splitlines() if line and line[0] != '#']
        text += f'const char *const safeguard_office_{path.stem}_list[] = {{\n'
        text += ''.join(f'  {quoted(line)},\n' for typed in lines for line in expand(typed)) + '  NULL,\n};\n'
    pathlib.Path(output).write_text(text, encoding='ascii')


if __name__ == '__main__':
    main(*sys.argv[1:])
