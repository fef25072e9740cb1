# SPDX-License-Identifier: LGPL-2.1-or-later
"""Each C file of the product, or its own header, opens with a sentence that gives its job.

Usage: check_file_jobs.py SOURCE-ROOT

What older-files.txt lists is left out.
"""
import re
import sys

import check_linters
import house

# A comment under the licence line, with at least three words and a full stop.
OPENING = re.compile(r'/\* SPDX[^\n]*\n/\* (?:(?!\*/)\S+\s+){2}(?:(?!\*/).)*\.', re.DOTALL)


def is_described(path):
    own = path, path.with_name(path.stem + '-private.h'), path.with_suffix('.h')
    return any(one.exists() and OPENING.match(house.text_of(one)) for one in own)


def main(argument):
    root = house.root_of(argument)
    older = set(house.text_of(check_linters.OLDER).splitlines())
    names = [name for name in check_linters.new_files(root, older, 'c') if name.startswith(('src/', 'bindings/'))]
    house.finish([f'{name}: say what the file is for, in a comment of one sentence under the licence line'
                  for name in names if not is_described(root / name)], len(names), 'C files')


if __name__ == '__main__':
    main(*sys.argv[1:])
