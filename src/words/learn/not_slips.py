# SPDX-License-Identifier: LGPL-2.1-or-later
"""Lists the English words that the reader would take for a slip of typing: lists/not-slips.txt.

Usage: not_slips.py ENGLISH LEARN OUTPUT

ENGLISH has a word a line: /usr/share/dict/british-english, of Debian's package wbritish. LEARN is the program made from
learn.c.
"""
from __future__ import annotations

import pathlib
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
import lexicon  # noqa: E402

HEAD = '''# SPDX-License-Identifier: LGPL-2.1-or-later
# English words one slip away from a word of the lists: they are never mended. See learn/not_slips.py.
'''


def main(english: str, program: str, output: str) -> None:
    words = {lexicon.plain(word) for word in pathlib.Path(english).read_text(encoding='utf-8').split()}
    typed = sorted(word for word in words if word.isascii() and word.isalpha())
    done = subprocess.run([program, 'slips'], input='\n'.join(typed) + '\n', encoding='utf-8', stdout=subprocess.PIPE,
                          check=True)
    pathlib.Path(output).write_text(HEAD + done.stdout, encoding='utf-8')


if __name__ == '__main__':
    main(*sys.argv[1:])
