# SPDX-License-Identifier: LGPL-2.1-or-later
"""A thousand contacts in people's own words, beside the same with the ids of the facts that they are taken for.

Usage: beside-ids.py COMMAND PHRASES
"""
from __future__ import annotations

import json
import pathlib
import resource
import subprocess
import sys

CONTACTS = 1000
TIMES = 5


def assess(command: str, contacts: list[list[str]]) -> tuple[float, str]:
    """Processor time in seconds, and the answers."""
    given = ''.join(json.dumps({'present': present}) + '\n' for present in contacts)
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    done = subprocess.run([command, 'assess', '--json', '-'], input=given, encoding='utf-8', stdout=subprocess.PIPE,
                          check=False)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime, done.stdout


def main(command: str, listed: str) -> None:
    lines = pathlib.Path(listed).read_text(encoding='utf-8').splitlines()
    phrases = [phrase.strip() for line in lines if line[:1].isalpha() for phrase in line.partition(':')[2].split(',')]
    words = [[phrase] for phrase in phrases[::len(phrases) // CONTACTS // 2]]
    answers = map(json.loads, assess(command, words)[1].splitlines())
    facts = ([one['fact'] for one in answer.get('taken', []) if one['fact'] and one['said'] == 'present']
             for answer in answers)
    pairs = [(said, ids) for said, ids in zip(words, facts) if ids]
    pairs = pairs[::len(pairs) // CONTACTS][:CONTACTS]
    in_words, as_ids = (min(assess(command, [pair[side] for pair in pairs])[0] for _ in range(TIMES))
                        for side in (0, 1))
    print(f'{len(pairs)} contacts: {in_words:.2f} s in words, {as_ids:.2f} s as ids, {in_words / as_ids:.2f} times')


if __name__ == '__main__':
    main(*sys.argv[1:])
