# SPDX-License-Identifier: LGPL-2.1-or-later
"""Learns from labelled notes how much each small sign of a text counts: lists/points.txt.

Usage: points.py LISTS NOTES LEARN OUTPUT       write it
       points.py LISTS NOTES LEARN OUTPUT --check   fail if it says something else

LEARN is the program made from learn.c, which does the sums.
"""
from __future__ import annotations

import pathlib
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
import lexicon  # noqa: E402

LADDER = ('none', 'help', 'need', 'harm', 'enquiry', 'danger')
HEAD = '''# SPDX-License-Identifier: LGPL-2.1-or-later
# Learned from learn/notes.txt, which a language model wrote and labelled: see learn/learn.c.
# sign, or two words beside each other  concern  grave  danger  need
'''


def read_notes(path: pathlib.Path) -> list[str]:
    notes = []
    for number, line in enumerate(path.read_text(encoding='utf-8').splitlines(), 1):
        if line.startswith('#'):
            continue
        label, colon, note = line.partition(': ')
        least, _, most = label.partition('-')
        if not colon or least not in LADDER or (most or least) not in LADDER:
            raise SystemExit(f'{path}:{number}: not a label, a colon and a note')
        notes.append(f'{LADDER.index(least)} {LADDER.index(most or least)} {note}\n')
    return notes


def make(lists: pathlib.Path, notes: pathlib.Path, program: str) -> dict[str, tuple[int, ...]]:
    lexicon_lists = lexicon.Lists(lists)
    lexicon_lists.take_signs_of(notes)
    names = [name for kind in lexicon_lists.signs() for name in kind]
    done = subprocess.run([program, 'points'], input=''.join(read_notes(notes)), encoding='utf-8',
                          stdout=subprocess.PIPE, check=True)
    rows = (line.split() for line in done.stdout.splitlines())
    return {names[int(sign)] if sign.isdigit() else sign: tuple(map(int, points)) for sign, *points in rows}


def read_points(path: pathlib.Path) -> dict[str, tuple[int, ...]]:
    rows = (line.split() for line in path.read_text(encoding='utf-8').splitlines() if not line.startswith('#'))
    return {sign: tuple(map(int, points)) for sign, *points in rows}


def differ(one: dict[str, tuple[int, ...]], other: dict[str, tuple[int, ...]]) -> bool:
    """By more than another processor rounds."""
    nothing = (0, 0, 0, 0)
    return any(abs(a - b) > 2 for sign in one.keys() | other.keys()
               for a, b in zip(one.get(sign, nothing), other.get(sign, nothing)))


def main(lists: str, notes: str, program: str, output: str, check: str = '') -> None:
    points = make(pathlib.Path(lists), pathlib.Path(notes), program)
    if not check:
        rows = (f'{sign} {" ".join(map(str, points[sign]))}\n' for sign in sorted(points))
        pathlib.Path(output).write_text(HEAD + ''.join(rows), encoding='utf-8')
    elif differ(points, read_points(pathlib.Path(output))):
        raise SystemExit(f'{output} is older than the lists or the notes: ninja -C build learn-points makes it anew')


if __name__ == '__main__':
    main(*sys.argv[1:])
