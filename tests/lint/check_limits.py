# SPDX-License-Identifier: LGPL-2.1-or-later
"""The figures of the manual's page on limits are those of the code.

Usage: check_limits.py SOURCE-ROOT

A row of doc/reference/limits.md begins with the figure and ends with the file and the name of the constant;
so does a figure in a sentence: "40,000,000 steps (`FILE` `NAME`)".
"""
import ast
import operator
import pathlib
import re
import sys

UNITS = {'MiB': 1024 * 1024, 'KiB': 1024}
_ROW = re.compile(r'^\| (?P<figure>[\d,]+)(?: (?P<unit>MiB|KiB))? \|.*\| `(?P<file>[\w-]+\.[ch])` `(?P<name>\w+)` \|$')
_SENTENCE = re.compile(r'(?P<figure>[\d,]+) steps \(`(?P<file>[\w-]+\.[ch])`\s+`(?P<name>\w+)`\)')
_OPERATORS = {ast.Mult: operator.mul, ast.Add: operator.add, ast.Sub: operator.sub}


def evaluate(text: str) -> int:
    """The value of a constant that is a number, or a few put together."""
    def value(node: ast.expr) -> int:
        if isinstance(node, ast.BinOp):
            return _OPERATORS[type(node.op)](value(node.left), value(node.right))
        if isinstance(node, ast.Constant) and isinstance(node.value, int):
            return node.value
        raise ValueError(f'{text} is no number')

    return value(ast.parse(text.strip(), mode='eval').body)


def find_constant(root: pathlib.Path, file: str, name: str) -> int | None:
    """What the file defines the name as; None if it does not."""
    for path in (root / 'src').rglob(file):
        found = re.search(rf'^(?:#define {name}|(?:static )?constexpr \w+ {name} =) (.+?);? *(?:/\*.*)?$',
                          path.read_text('utf-8'), re.M)
        if found:
            return evaluate(found[1])
    return None


def check(root: pathlib.Path, page: str) -> list[str]:
    """Complaints about the page."""
    complaints = []
    rows = [line for line in page.splitlines() if re.match(r'\| \d', line)]
    found = [_ROW.match(row) for row in rows]
    complaints += [f'no figure or no constant: {row}' for row, match in zip(rows, found) if not match]
    for match in [*filter(None, found), *_SENTENCE.finditer(' '.join(page.split('\n')))]:
        parts = match.groupdict()
        said = int(parts['figure'].replace(',', '')) * UNITS.get(parts.get('unit') or '', 1)
        is_now = find_constant(root, parts['file'], parts['name'])
        if said != is_now:
            complaints.append(f"{parts['file']} has {parts['name']} {is_now}, and the page says {said}")
    return complaints if rows else ['the page lists no limit']


def main(root: str) -> int:
    """Prints what is wrong."""
    complaints = check(pathlib.Path(root), (pathlib.Path(root) / 'doc/reference/limits.md').read_text('utf-8'))
    for complaint in complaints:
        print(f'doc/reference/limits.md: {complaint}')
    return 1 if complaints else 0


if __name__ == '__main__':
    sys.exit(main(sys.argv[1]))
