# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes the finding index of the manual from the registries of findings and of phrases.

Usage: finding_index.py REGISTRY PHRASES OUTPUT
"""
import pathlib
import re
import sys

HEAD = '''Title: Finding index
Slug: finding-index

# Finding index

This page lists every finding that a result can contain, with its code, severity and message.
The words in braces are placeholders for the finding's arguments. To translate a finding,
write your own message with the same placeholders.

'''
PHRASES = '''
## Phrases

These phrases fill any placeholder that is not a name from a pack, a number or a date.

| Id | Phrase |
| --- | --- |
'''
_FINDING = re.compile(r'FINDING \("([a-z-]+)",\s*(\w+),\s*"((?:[^"\\]|\\.)*)"\)')
_INCLUDE = re.compile(r'^#include "([^"]+)"$', re.MULTILINE)
_PHRASE = re.compile(r'PHRASE \("([a-z0-9-]+)",\s*"((?:[^"\\]|\\.)*)"\)')


def join_literals(text):
    """Joins a string that continues on the next line, as the compiler does."""
    return re.sub(r'"\n\s*"', '', text)


def read(registry):
    """The registry, with the file of each kind of ruling in place of the line that includes it."""
    registry = pathlib.Path(registry)
    return _INCLUDE.sub(lambda match: (registry.parent / match[1]).read_text(), registry.read_text())


def main(registry, phrases, output):
    text = join_literals(read(registry))
    entries = _FINDING.findall(text)
    if len(entries) != text.count('\nFINDING ('):
        sys.exit('Some FINDING entries in the registry could not be parsed.')
    said = join_literals(pathlib.Path(phrases).read_text())
    rows = _PHRASE.findall(said)
    if len(rows) != said.count('\nPHRASE ('):
        sys.exit('Some PHRASE entries in the registry could not be parsed.')
    table = ''.join(f'| `{phrase}` | {words} |\n' for phrase, words in sorted(rows))
    pathlib.Path(output).write_text(HEAD + '\n'.join(
        f'### `{code}` ({severity.lower()})\n\n{template}\n'
        for code, severity, template in sorted(entries)) + PHRASES + table)


if __name__ == '__main__':
    main(*sys.argv[1:])
