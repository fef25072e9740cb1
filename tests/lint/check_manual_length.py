# SPDX-License-Identifier: LGPL-2.1-or-later
"""The pages directly in doc must stay short enough to read. Words are counted as by wc -w.

Usage: check_manual_length.py SOURCE-ROOT
"""
import sys

import house

MAX_WORDS = 42_000


def main(argument):
    pages = (house.root_of(argument) / 'doc').glob('*.md')
    n_words = sum(len(house.text_of(page).split()) for page in pages)
    problem = f'The pages in doc have {n_words - MAX_WORDS} words too many. Move some detail to doc/reference.'
    house.finish([problem] if n_words > MAX_WORDS else [], n_words, 'words')


if __name__ == '__main__':
    main(*sys.argv[1:])
