# SPDX-License-Identifier: LGPL-2.1-or-later
"""A task gets no more fields, because every view of every kind of record must allow for each one.

Usage: check_task_fields.py SOURCE-ROOT
"""
import re
import sys

import check_hidden_data
import house

MAX_FIELDS = 62
HEADER = 'src/area/safeguard-plan-private.h'
TASK = 'SafeguardItemParts'
# The summary uses this struct too, as one value.
SINGLE_VALUES = ('SafeguardWhySource',)
STRUCT = re.compile(r'^(?:typedef )?(?:struct|union)(?: _(\w+))?\n\{\n(.*?)^\} ?(\w*);', re.M | re.S)


def find_structs(text: str) -> dict[str, str]:
    """The body of each struct and union in `text`, by its name."""
    return {name or tag: body for tag, body, name in STRUCT.findall(check_hidden_data.remove_comments(text))}


def count_fields(name: str, structs: dict[str, str]) -> int:
    """A struct that is held by value counts as all of its fields, so wrapping fields in one does not help."""
    total = 0
    for declaration in structs[name].split(';')[:-1]:
        words = [word for word in re.findall(r'\w+|\}', declaration) if word not in ('const', 'struct', 'union')]
        kind = words[0].lstrip('_')
        if kind == '}':
            continue
        for field in re.sub(r'\([^()]*\)\s*$', '', declaration).split(','):
            is_wrapper = kind in structs and kind not in SINGLE_VALUES and '*' not in field
            total += count_fields(kind, structs) if is_wrapper else 1
    return total


def main(argument: str) -> None:
    root = house.root_of(argument)
    structs = find_structs('\n'.join(house.text_of(path) for path in sorted((root / 'src').rglob('*.h'))))
    n_fields = count_fields(TASK, structs)
    complaint = (f'{HEADER}: {TASK} has {n_fields} fields, but the limit is {MAX_FIELDS}. Move what only one kind uses '
                 'into that kind: see "Where an evaluation keeps its data" in ARCHITECTURE.md.')
    house.finish([complaint] if n_fields > MAX_FIELDS else [], n_fields, 'fields')


if __name__ == '__main__':
    main(*sys.argv[1:])
