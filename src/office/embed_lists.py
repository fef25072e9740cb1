# SPDX-License-Identifier: LGPL-2.1-or-later
"""Puts the lists by which an office's files are read into the library, line by line.

Usage: embed_lists.py OUTPUT LIST...
"""
import pathlib
import sys


def quoted(line: str) -> str:
    return '"' + ''.join(chr(byte) if 32 <= byte < 127 and chr(byte) not in '"\\?' else f'\\{byte:03o}'
                         for byte in line.encode()) + '"'


def main(output: str, *lists: str) -> None:
    text = '#include "safeguard-office-words-private.h"\n'
    for path in map(pathlib.Path, lists):
        lines = [line for line in path.read_text(encoding='utf-8').splitlines() if line and line[0] != '#']
        text += f'const char *const safeguard_office_{path.stem}_list[] = {{\n'
        text += ''.join(f'  {quoted(line)},\n' for line in lines) + '  NULL,\n};\n'
    pathlib.Path(output).write_text(text, encoding='ascii')


if __name__ == '__main__':
    main(*sys.argv[1:])
