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

HEAD = '''Title: Keys of packs
Slug: pack-keys

# Keys of packs

Every key that a policy pack may have, by the part in which it stands. How the parts work together is on the
page [The pack format](pack-format.html).

What is held *by id* is a map, or a list of rules that each have an `id`. A rule of a lower layer with the same id is
replaced.

## Nearly every rule

'''
TABLE = '| key | holds | says |\n| --- | --- | --- |\n'
OFTEN = 20  # what so many parts have alike is told once
BY_ID = ' By id; or a list of rules that each have an id. A rule of a lower layer with the same id is replaced.'
PLAIN = {'string': 'a text', 'boolean': 'true or false', 'integer': 'a whole number', 'number': 'a number',
         'object': 'a map', 'array': 'a list'}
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
        return 'a list: ' + holds(node['items'])
    if isinstance(node.get('additionalProperties'), dict):
        return 'by id: ' + holds(node['additionalProperties'])
    if 'anyOf' in node:
        kinds = list(dict.fromkeys(holds(kind) for kind in node['anyOf'] if kind != SWITCHED_OFF))
        # Rules are a map or a list, which is the same to whoever looks a key up.
        return kinds[0] if kinds[0].startswith('by id: ') else ' or '.join(kinds)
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
    page += '\n## values\n\nWhat stands under more than one key.\n\n| value | is |\n| --- | --- |\n' + ''.join(values)
    pathlib.Path(output).write_text(page)


if __name__ == '__main__':
    main(sys.argv[2])
