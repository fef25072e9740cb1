# SPDX-License-Identifier: LGPL-2.1-or-later
"""Copies C files for cppcheck, each with only the declarations that it uses.

cppcheck has no precompiled headers, so it would spend nearly all its time reading ours again for every file.
The copies keep their line numbers.
"""
import collections
import functools
import re

INCLUDE = re.compile(r'^# *include [<"]([^>"]+\.h)[>"].*', re.M)
COMMENT_OR_STRING = re.compile(r'''/\*.*?\*/|("(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])')''', re.S)
OUR_NAME = re.compile(r'\b_?(safeguard\w+)', re.I)
DEFINED_NAME = re.compile(r'^(?:struct _|#define )(safeguard\w+)', re.I | re.M)
WITHOUT_SEMICOLON = ('G_DECLARE_', 'G_DEFINE_', 'G_BEGIN_DECLS', 'G_END_DECLS')

Declaration = collections.namedtuple('Declaration', 'text names defined is_directive')


def without_comments(text):
    return COMMENT_OR_STRING.sub(lambda found: found[1] or '\n' * found[0].count('\n'), text)


def split(text):
    """Yields each top-level declaration or directive, with the number of its first line."""
    lines, depth, is_macro = [], 0, False
    for number, line in enumerate(without_comments(text).splitlines(), 1):
        if not lines and not line.strip():
            continue
        lines.append(line)
        code = COMMENT_OR_STRING.sub('', line).rstrip()
        depth += sum(map(code.count, '({')) - sum(map(code.count, ')}'))
        is_macro = is_macro or line.startswith(WITHOUT_SEMICOLON)
        if lines[0].startswith('#'):
            has_ended = not code.endswith('\\')
        else:
            has_ended = depth == 0 and (is_macro or code.endswith((';', '}')))
        if has_ended:
            yield number - len(lines) + 1, '\n'.join(lines)
            lines, depth, is_macro = [], 0, False
    if lines:
        yield number - len(lines) + 1, '\n'.join(lines)


@functools.cache
def find_header(name, folders):
    return next(((folder / name).resolve() for folder in folders if (folder / name).is_file()), None)


@functools.cache
def read_header(path, folders):
    """Lists a path for each of our headers that it includes, and a Declaration for everything else."""
    parts = []
    for number, text in split(path.read_text(encoding='utf-8')):
        if included := INCLUDE.match(text):
            parts.append(find_header(included[1], (path.parent, *folders)))
        elif text != '#pragma once':
            parts.append(Declaration(f'#line {number} "{path}"\n{text}\n', set(OUR_NAME.findall(text)),
                                     set(DEFINED_NAME.findall(text)), text.startswith('#')))
    return [part for part in parts if part is not None]


def expand(parts, folders, seen):
    for part in parts:
        if isinstance(part, Declaration):
            yield part
        elif part not in seen:
            seen.add(part)
            yield from expand(read_header(part, folders), folders, seen)


def select(declarations, source):
    """A name is declared where it first appears. Anything that declares none of our names is kept."""
    declared_in, waiting, kept = {}, [], set()
    for place, (_, names, defined, is_directive) in enumerate(declarations):
        declared = defined if is_directive else defined.union(name for name in names if name not in declared_in)
        for name in declared:
            declared_in.setdefault(name, []).append(place)
        if not declared:
            waiting.append(place)
    waiting += [place for name in set(OUR_NAME.findall(source)) for place in declared_in.get(name, [])]
    while waiting:
        place = waiting.pop()
        if place not in kept:
            kept.add(place)
            waiting += [other for name in declarations[place].names for other in declared_in.get(name, [])]
    return ''.join(declarations[place].text for place in sorted(kept))


def copy(path, target, folders):
    """Writes target, and beside it one header that replaces all those that are found in folders."""
    source = path.read_text(encoding='utf-8')
    headers = []

    def replace(included):
        header = find_header(included[1], (path.parent, *folders))
        if header is None:
            return included[0]
        headers.append(header)
        return f'#include "{target.name}.h"' if len(headers) == 1 else ''

    target.parent.mkdir(parents=True, exist_ok=True)
    target.write_text(INCLUDE.sub(replace, source), encoding='utf-8')
    used = select(list(expand(headers, folders, set())), without_comments(source))
    target.with_name(target.name + '.h').write_text(used, encoding='utf-8')
