# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes the manual's page on the members of answers from their schema.

Usage: member_index.py SCHEMA OUTPUT
"""
import json
import pathlib
import sys
from collections.abc import Iterator
from typing import Any

HEAD = '''Title: JSON answer reference
Slug: answer-members

# JSON answer reference

This page lists the members of the answers from [the JSON interface](requests.html). Most answers are a
[ruling](#ruling), whose `result` is described under the name of the request type. The other sections describe the
objects that answers share. Later releases may add members.

A name such as `visits[].stage` means the `stage` member of each item in `visits`.
'''
TABLE = '| Member | Type | Description |\n| --- | --- | --- |\n'
PLAIN = {'string': 'string', 'boolean': 'boolean', 'integer': 'integer', 'object': 'object', 'array': 'list',
         'null': 'null'}


def holds(node: Any) -> str:
    if '$ref' in node:
        name = node['$ref'].rpartition('/')[2]
        return f'[{name}](#{name})'
    if 'enum' in node or 'const' in node:
        return ', '.join('null' if word is None else f'`{word}`' for word in node.get('enum') or [node['const']])
    if 'items' in node:
        return 'list of ' + holds(node['items'])
    if 'type' not in node:
        return ' or '.join(map(holds, node['anyOf'])) if 'anyOf' in node else 'any value'
    return ' or '.join(PLAIN[kind] for kind in ([node['type']] if isinstance(node['type'], str) else node['type']))


def rows(part: Any, above: str = '') -> Iterator[str]:
    for name, node in part.get('properties', {}).items():
        says = node.get('description') or node.get('items', {}).get('description', '')
        yield f'| `{above}{name}` | {holds(node)} | {says} |\n'
        for kind in node.get('anyOf', []) + [node]:
            yield from rows(kind, f'{above}{name}.')
        yield from rows(node.get('items', {}), f'{above}{name}[].')


def main(schema: str, output: str) -> None:
    page = HEAD
    for name, part in json.loads(pathlib.Path(schema).read_text(encoding='utf-8'))['$defs'].items():
        if 'properties' in part:
            beside = f' It has the members of {holds(part)} as well as those below.' if '$ref' in part else ''
            page += f'\n## {name}\n\n{part.get("description", "")}{beside}\n\n{TABLE}{"".join(rows(part))}'
    pathlib.Path(output).write_text(page, encoding='utf-8')


if __name__ == '__main__':
    main(*sys.argv[1:])
