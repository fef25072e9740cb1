# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes the manual's table of what is understood in people's own words, from the lists that read them.

Usage: word_index.py LEXICON_SCRIPT LISTS OUTPUT
"""
from __future__ import annotations

import importlib.util
import pathlib
import sys
import typing

HEAD = '''Title: Words that are understood
Slug: understood-words

# Words that are understood

An `assess` reads notes in people's own words. Here is what it can take them for, with some of the words that lead
there. Other words for the same thing are understood too, and whole sentences. A language model wrote the lists; no
practitioner has checked them.

A code is read beside the name of its list: "factor 3A", "3A factor", "primary need N1". Those of the children in need
census are its primary needs, factors and disabilities and the categories of plans; legal status and placement are
those of the looked-after return.

'''
STEPS = {
    'danger': 'Ring 999', 'enquiries': 'Refer at once', 'sign': 'Ask about harm',
    'need': 'A child in need', 'help': 'Early help', 'none': 'Starts nothing by itself',
}
EITHER = '''
## Short words with two meanings

The first counts until somebody chooses.

| Short | Taken for | It may mean |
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
        text += f'## {title}\n\n| Taken for | For example | Short words | Codes |\n| --- | --- | --- | --- |\n'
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
