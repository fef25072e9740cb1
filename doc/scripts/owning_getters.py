# SPDX-License-Identifier: LGPL-2.1-or-later
"""The page that lists the getters whose value a C program must free. reference.py writes it."""
import collections
import pathlib
import re

INTRODUCTION = '''# Getters whose value you must free

In C, most `get_` methods return a value that belongs to the object. The ones in this table return a value that
you must free. So does any method that starts with `dup_` or `to_`. Other languages free these values for you.

A name in bold means different things on different types, so check the last column. For a `SafeguardResult`, use
`safeguard_result_get_summary()`, which you do not free.

| Getter | You must free it on | With | Do not free it on |
| --- | --- | --- | --- |
'''
GETTER = re.compile(r'^/\*\*\n \* (?P<name>safeguard_(?P<owner>\w+?)_(?P<getter>get_\w+)):(?P<comment>.*?)^ \*/\n'
                    r'(?P<type>[^\n]*)\n(?P=name) \(', re.M | re.S)
FREED_WITH = {'char *': 'g_free', 'char **': 'g_strfreev', 'GDate *': 'g_date_free', 'GDateTime *': 'g_date_time_unref',
              'GVariant *': 'g_variant_unref', 'GBytes *': 'g_bytes_unref', 'GListModel *': 'g_object_unref'}


def name_types(owners: set[str]) -> str:
    return ', '.join(f'`Safeguard{owner.title().replace("_", "")}`' for owner in sorted(owners))


def write(root: pathlib.Path) -> str:
    owning: dict[tuple[str, str], set[str]] = collections.defaultdict(set)
    borrowing: dict[str, set[str]] = collections.defaultdict(set)
    for path in (root / 'src').rglob('*.c'):
        for found in GETTER.finditer(path.read_text(encoding='utf-8')):
            if re.search(r'Returns:[^:]*\(transfer full\)', found['comment']):
                free = 'g_object_unref' if found['type'].startswith('Safeguard') else FREED_WITH[found['type']]
                owning[found['getter'], free].add(found['owner'])
            elif found['type'].endswith('*'):
                borrowing[found['getter']].add(found['owner'])
    page = INTRODUCTION
    for (getter, free), owners in sorted(owning.items()):
        name = f'**`{getter}`**' if borrowing[getter] else f'`{getter}`'
        page += f'| {name} | {name_types(owners)} | `{free}()` | {name_types(borrowing[getter])} |\n'
    return page
