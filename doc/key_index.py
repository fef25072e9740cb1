# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes the manual's page on the keys of packs from their schema.

Usage: key_index.py SCHEMA OUTPUT
"""
import collections
import functools
import json
import operator
import pathlib
import sys
from typing import Any

HEAD = '''Title: Pack key reference
Slug: pack-keys

# Pack key reference

This page lists every key that a policy pack can have, grouped by the part of the pack that it belongs to.
[The pack format](pack-format.html) explains how the parts work together.

Where a type ends in *by id*, you can give a map keyed by id, or a list in which each rule has an `id`.
A rule replaces one with the same id in a lower layer.

## Common keys

Many rules accept these keys, so they are not repeated in the tables below.

'''
TABLE = '| Key | Type | Description |\n| --- | --- | --- |\n'
VALUES = '\n## Values\n\nThese types of value are shared by several keys.\n\n| Type | Description |\n| --- | --- |\n'
OFTEN = 20  # a key that this many parts share is listed only once
BY_ID = (' Give a map keyed by id, or a list in which each rule has an `id`.'
         ' A rule replaces one with the same id in a lower layer.')
PLAIN = {'string': 'string', 'boolean': 'boolean', 'integer': 'integer', 'number': 'number', 'object': 'map',
         'array': 'list'}
SWITCHED_OFF = {'$ref': '#/$defs/switched-off'}
SCHEMA = json.loads(pathlib.Path(sys.argv[1]).read_text())


def led_to(node: Any) -> Any:
    """What stands at a reference such as #/$defs/timescale/properties/limit."""
    return functools.reduce(operator.getitem, node['$ref'].split('/')[1:], SCHEMA)


def holds(node: Any) -> str:
    """What stands under a key: '`after`, `before`', or a part by its name."""
    if '/properties/' in node.get('$ref', ''):
        return holds(led_to(node))
    if '$ref' in node:
        name = node['$ref'].rpartition('/')[2]
        return f'[{name}](#{name if "properties" in led_to(node) else "values"})'
    if 'enum' in node:
        return ', '.join(f'`{word}`' for word in node['enum'])
    if 'items' in node:
        return 'list of ' + holds(node['items'])
    if isinstance(node.get('additionalProperties'), dict):
        return 'map of ' + holds(node['additionalProperties'])
    if 'anyOf' in node:
        # Rules can be a map or a list with ids. The page says so once.
        if node['anyOf'][-1].get('items', {}).get('required') == ['id']:
            return holds(node['anyOf'][0]['additionalProperties']) + ', by id'
        return ' or '.join(dict.fromkeys(holds(kind) for kind in node['anyOf'] if kind != SWITCHED_OFF))
    types = node.get('type', 'object')
    return ' or '.join(PLAIN[kind] for kind in ([types] if isinstance(types, str) else types))


def says(node: Any) -> str:
    """Its own words, or those of the part that it leads to."""
    return str(node['description']).replace(BY_ID, '') if 'description' in node else says(led_to(node))


def row(key: str, node: Any) -> str:
    return f'| `{key}` | {holds(node)} | {says(node)} |\n'


def main(output: str) -> None:
    parts = {'pack': SCHEMA} | {name: node for name, node in SCHEMA['$defs'].items() if 'properties' in node}
    rows = {name: [row(*item) for item in node['properties'].items()] for name, node in parts.items()}
    times = collections.Counter(line for lines in rows.values() for line in lines)
    often = [line for line, count in times.items() if count >= OFTEN]
    page = HEAD + TABLE + ''.join(often)
    for name, lines in rows.items():
        own = [line for line in lines if line not in often]
        page += f'\n## {name}\n\n{says(parts[name])}\n' + ('\n' + TABLE + ''.join(own) if own else '')
    values = [f'| {name} | {says(node)} |\n' for name, node in SCHEMA['$defs'].items() if 'properties' not in node]
    page += VALUES + ''.join(values)
    pathlib.Path(output).write_text(page)


if __name__ == '__main__':
    main(sys.argv[2])
