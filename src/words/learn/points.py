# SPDX-License-Identifier: LGPL-2.1-or-later
"""Learns lists/points.txt from the labelled notes. README.md describes their fields.

Usage: points.py write LISTS LEARN NOTES ...    write points.txt in the folder LISTS
       points.py check LISTS LEARN NOTES ...    fail if points.txt does not come from the notes

LEARN is the program built from learn.c, which does the arithmetic.
"""
from __future__ import annotations

import pathlib
import re
import subprocess
import sys
from collections.abc import Iterator

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
import lexicon  # noqa: E402

Points = dict[str, tuple[int, ...]]

LINE = re.compile(r'([0-6]) \| ([0-6]) \| ([-nv?]) \| ([-apf?]) \| [^|]+ \| (.+)')
# How much each file counts in each command of LEARN. The short notes are many, but are less like real notes.
WEIGHTS: dict[str, dict[str, float]] = {
    'points': {'short.txt': 0.4, 'indicators.txt': 1.5, 'open-cases.txt': 0, 'case-records.txt': 0,
               'case-emergencies.txt': 0, 'case-contrasts.txt': 0, 'long-notes.txt': 0, 'other-fields.txt': 0,
               'combinations.txt': 0, 'visits.txt': 0, 'others': 1},
    'news': {'short.txt': 0.2, 'indicators.txt': 0.2, 'open-cases.txt': 2, 'case-records.txt': 3,
             'case-emergencies.txt': 3, 'case-contrasts.txt': 4, 'long-notes.txt': 4, 'other-fields.txt': 4,
             'reported-speech.txt': 3, 'combinations.txt': 1.5, 'visits.txt': 4, 'others': 0.5},
}
# Another processor may round differently.
TOLERANCE = 2
HEAD = f'''# SPDX-License-Identifier: LGPL-2.1-or-later
# Learned from the model-labelled notes in learn/notes. Do not edit: see learn/README.md.
# sign {' '.join(lexicon.COLUMNS)}
'''


def read_notes(path: pathlib.Path, weights: dict[str, float]) -> Iterator[str]:
    """Yields the lines that learn.c reads."""
    weight = weights.get(path.name, weights['others'])
    if not weight:
        return
    for number, line in enumerate(path.read_text(encoding='utf-8').splitlines(), 1):
        if line.startswith('#'):
            continue
        fields = LINE.fullmatch(line)
        if not fields or fields[1] > fields[2]:
            raise SystemExit(f'{path}:{number}: expected LEAST | MOST | FAMILY | SERVICE | FACTS | NOTE')
        yield f'{weight} {" ".join(fields.groups())}\n'


def learn(lists: lexicon.Lists, program: str, notes: list[pathlib.Path]) -> Points:
    lists.take_signs_of(notes)
    names = [name for kind in lists.signs() for name in kind]
    markers = {high: marker for marker, high in lexicon.MARKERS.items()}

    def name_of(key: int) -> str:
        high, low = divmod(key, 1 << 16)
        if high == 0:
            return names[low]
        return f'{markers.get(high) or names[high - 1]}+{names[low]}'

    learned: Points = {}
    for command, weights in WEIGHTS.items():
        lines = ''.join(line for path in sorted(notes) for line in read_notes(path, weights))
        done = subprocess.run([program, command], input=lines, encoding='utf-8', stdout=subprocess.PIPE, check=True)
        for key, points in lexicon.read_points(done.stdout.splitlines()).items():
            sign = name_of(int(key))
            learned[sign] = tuple(a + b for a, b in zip(points, learned.get(sign, lexicon.NO_POINTS)))
    countries = {lexicon.stem(word) for word, kind in lists.people.items() if kind == 'country'}
    return {sign: points for sign, points in learned.items() if countries.isdisjoint(sign.split('+'))}


def differ(one: Points, other: Points) -> bool:
    return any(abs(a - b) > TOLERANCE for sign in one.keys() | other.keys()
               for a, b in zip(one.get(sign, lexicon.NO_POINTS), other.get(sign, lexicon.NO_POINTS)))


def format_row(sign: str, points: tuple[int, ...]) -> str:
    return re.sub('( 0)+$', '', ' '.join((sign, *map(str, points)))) + '\n'


def main(action: str, folder: str, program: str, *notes: str) -> None:
    lists = lexicon.Lists(pathlib.Path(folder), is_for_training=True)
    stored, output = lists.points, lists.folder / 'points.txt'
    points = learn(lists, program, [pathlib.Path(name) for name in notes])
    if action == 'write':
        output.write_text(HEAD + ''.join(format_row(*row) for row in sorted(points.items())), encoding='utf-8')
    elif differ(points, stored):
        raise SystemExit(f'{output} does not match the lists and the notes. Run: ninja -C build learn-points')


if __name__ == '__main__':
    main(*sys.argv[1:])
