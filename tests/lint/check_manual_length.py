# SPDX-License-Identifier: LGPL-2.1-or-later
"""The manual must stay short enough to read. Words are counted as by wc -w.

Usage: check_manual_length.py SOURCE-ROOT

It counts NEWS.md and every hand-written page under doc, apart from those in doc/hacking.
"""
import sys

import house

# The generated pages have about 56,000 more words.
MAX_WORDS = 115_350
GENERATED = '<!-- Written by ./run reference.'


def count_words(root):
    pages = [root / 'NEWS.md', *(page for page in (root / 'doc').rglob('*.md') if page.parent.name != 'hacking')]
    return sum(len(text.split()) for text in map(house.text_of, pages) if GENERATED not in text)


def main(argument):
    n_words = count_words(house.root_of(argument))
    problem = (f'The manual and NEWS.md have {n_words - MAX_WORDS} words too many. '
               'Delete what is said twice or is no longer true.')
    house.finish([problem] if n_words > MAX_WORDS else [], n_words, 'words')


if __name__ == '__main__':
    main(*sys.argv[1:])
