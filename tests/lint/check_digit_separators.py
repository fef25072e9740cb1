# SPDX-License-Identifier: LGPL-2.1-or-later
"""No C file has a digit separator. The introspection scanner would silently drop the next documentation comment.

Usage: check_digit_separators.py SOURCE-ROOT
"""
import re
import sys

import house

# Comments, strings and characters come first, so that a number inside one is not seen.
TOKEN = re.compile(r'''/\*.*?\*/|//[^\n]*|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|(?P<number>\b\d[\w.]*'\w)''', re.S)


def find_lines(text):
    return [text.count('\n', 0, found.start()) + 1 for found in TOKEN.finditer(text) if found['number']]


def main(argument):
    root = house.root_of(argument)
    paths = house.files(root, '.c', '.h', '.def')
    house.finish([f'{path.relative_to(root)}:{line}: write this number without a digit separator'
                  for path in paths for line in find_lines(house.text_of(path))], len(paths), 'files')


if __name__ == '__main__':
    main(sys.argv[1])
