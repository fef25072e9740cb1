# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes the manual's table of what is understood in people's own words, from the lists that read them.

Usage: word_index.py LEXICON_SCRIPT LISTS OUTPUT
"""
from __future__ import annotations

import importlib.util
import pathlib
import sys
import typing

HEAD = '''Title: Words recognised in notes
Slug: understood-words

# Words recognised in notes

An `assess` request can read a note written in a person's own words. This page lists the concerns that the library
recognises, with examples, grouped by the response that each leads to. The library also recognises other words with the
same meaning, and whole sentences. A language model wrote the lists, and no practitioner has checked them.

A code is recognised when it is next to the name of its list, as in "factor 3A", "3A factor" or "primary need N1".
Primary needs, factors, disabilities and plan categories use the codes from the children in need census. Legal status
and placement use the codes from the children looked after return.

'''
STEPS = {
    'danger': 'Call 999', 'enquiries': 'Refer immediately', 'sign': 'Ask about harm',
    'need': 'Child in need', 'help': 'Early help', 'none': 'No response on its own',
}
EITHER = '''
## Abbreviations with two meanings

The library uses the default meaning until someone confirms which one was intended.

| Abbreviation | Default meaning | Other meaning |
| --- | --- | --- |
'''
MOST_EXAMPLES = 5
MOST_OF_DANGER = 10
LEAST_LETTERS = 5


class Codes(typing.Protocol):
    of_facts: list[tuple[str, str, list[str]]]
    either: dict[str, str]


class Lists(typing.Protocol):
    facts: list[list[str]]
    codes: Codes

    def lines(self, name: str) -> typing.Iterator[str]: ...


def read(script: str, folder: str) -> tuple[typing.Any, Lists]:
    spec = importlib.util.spec_from_file_location('lexicon', script)
    assert spec is not None and spec.loader is not None
    lexicon = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(lexicon)
    return lexicon, lexicon.Lists(pathlib.Path(folder))


def examples(lexicon: typing.Any, lists: Lists, fact: str) -> list[str]:
    """The first phrases of each fact, without those that say the same again."""
    chosen: list[str] = []
    seen: set[str] = set()
    for line in lists.lines('phrases.txt'):
        head, _, phrases = line.partition(':')
        for phrase in phrases.split(',') if head == fact else ():
            stems = {lexicon.stem(word) for word in phrase.split()}
            if len(phrase.strip()) >= LEAST_LETTERS and not stems & seen:
                chosen.append(phrase.strip())
                seen |= stems
    return chosen[:MOST_OF_DANGER if fact == 'immediate-danger' else MOST_EXAMPLES]


def codes_of(lists: Lists, fact: str) -> dict[str, list[str]]:
    """By the name of their list."""
    found: dict[str, list[str]] = {}
    for its, kind, codes in lists.codes.of_facts:
        if its == fact:
            found.setdefault(kind.lower(), []).extend(code.upper() for code in codes)
    return found


def page(lexicon: typing.Any, lists: Lists) -> str:
    text, taken = HEAD, {}
    for step, title in STEPS.items():
        text += f'## {title}\n\n| Meaning | Examples | Abbreviations | Codes |\n| --- | --- | --- | --- |\n'
        for fact, leads, _, _, words in lists.facts:
            if leads != step or fact.startswith('hint-'):
                continue
            codes = codes_of(lists, fact)
            short = codes.pop('short', [])
            taken.update(dict.fromkeys(short, words))
            listed = '; '.join(f'{kind} {" ".join(its)}' for kind, its in codes.items())
            text += f'| {words} | {", ".join(examples(lexicon, lists, fact))} | {", ".join(short)} | {listed} |\n'
        text += '\n'
    rows = (f'| {short.upper()} | {taken[short.upper()]} | {other} |\n' for short, other in lists.codes.either.items())
    return text + EITHER.lstrip() + ''.join(rows)


def main(script: str, folder: str, output: str) -> None:
    pathlib.Path(output).write_text(page(*read(script, folder)), encoding='utf-8')


if __name__ == '__main__':
    main(*sys.argv[1:])
