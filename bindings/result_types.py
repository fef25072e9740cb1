# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes the classes of a result for Python and JavaScript, from src/door/safeguard-attributes.def.

Usage: result_types.py [--check] Safeguard-1.gir

The introspection data gives the values of the enumerations, and the C comments that become Python's docstrings. With
--check it writes nothing, and fails if a file is out of date.
"""
import keyword
import pathlib
import re
import sys
import textwrap
import xml.etree.ElementTree as ElementTree
from typing import Dict, List, NamedTuple, Optional, Set

from result_docs import Docs

HERE = pathlib.Path(__file__).resolve().parent
LICENCE = 'SPDX-License-Identifier: LGPL-2.1-or-later'
NOTICE = 'Written by bindings/result_types.py. Do not edit.'
# These are not a yes or a no, so Python refuses to use them as a condition.
VERDICTS = {'Answer', 'Ballot', 'Quorate', 'RowState', 'VoteOutcome'}
# For each kind: the type in Python, its converter, and the type in TypeScript.
KINDS = {
    'BOOLEAN': ('bool', '', 'boolean'),
    'INTEGER': ('int', '', 'number'),
    'TEXT': ('str', '', 'string'),
    'TEXTS': ('List[str]', 'v.texts', 'string[]'),
    'DATE': ('datetime.date', 'v.when', 'string'),
    'TIME': ('datetime.datetime', 'v.when', 'Date'),
    'WHEN': ('datetime.date', 'v.when', 'string | Date'),
    'JSON': ('Dict[str, Any]', 'v.parsed', 'EventSchema'),
    'VARIANT': ('Dict[str, Any]', 'v.copied', 'Record<string, unknown>'),
    'ENUM': ('v.Id', 'v.enum', '{}'),
    'OBJECT': ('{}', "v.objects('{}')", '{}'),
    'LIST': ('v.Items[{}]', "v.objects('{}')", 'readonly {}[]'),
}
# The members that have no getter in C: a base class in Python, and their declarations in TypeScript.
BY_HAND = {
    'Arrangements': ('v.Value', '    may(body: string, act: string, matter: string): RightRuling;\n'
                                '    search(words: string): readonly PolicyItem[];\n'),
    'Result': ('v.FindsTables', '    findTable(id: string): Table | null;\n'
                                '    changesSince(earlier: Result | string | Record<string, unknown>): '
                                'readonly ResultChange[];\n'),
    'Ruling': ('v.ShowsSummary', ''),
    'Summary': ('v.ShowsText', ''),
    'Table': ('v.Rows', '    readonly columns: Column[];\n'
                        '    readonly rows: Record<string, string | number | bigint | boolean | null>[];\n'),
}


class Attribute(NamedTuple):
    kind: str
    name: str
    getter: str
    flags: Set[str]
    type: str

    @property
    def when(self) -> str:
        return next(flag for flag in ('NOW', 'LATER', 'METHOD', 'RECURSIVE') if flag in self.flags)


class Class(NamedTuple):
    name: str
    parent: Optional[str]
    attributes: List[Attribute]


def read_classes() -> List[Class]:
    table = (HERE.parent / 'src' / 'door' / 'safeguard-attributes.def').read_text(encoding='utf-8')
    return [Class(name, None if parent == 'Object' else parent,
                  [Attribute(kind, attribute, getter, set(flags.split(' | ')), type_name)
                   for kind, attribute, getter, flags, type_name
                   in re.findall(r'(\w+) \((\w+), (\w+), ([\w |]+)(?:,\s+(\w+))?', body)])
            for name, parent, body in re.findall(r'^TYPE \((\w+), (\w+)\)\n(.*?)^END', table, re.M | re.S)]


def read_enumerations(gir: str) -> Dict[str, List[str]]:
    nick = '{http://www.gtk.org/introspection/glib/1.0}nick'
    return {found.attrib['name']: [member.attrib[nick] for member in found.iterfind('{*}member')
                                   if nick in member.attrib]
            for found in ElementTree.parse(gir).iterfind('.//{*}enumeration')}


def python_name(attribute: Attribute) -> str:
    return attribute.name + ('_' if keyword.iskeyword(attribute.name) else '')


def docstring(text: str, indent: str) -> str:
    text = textwrap.indent('"""' + text.replace('\\', '\\\\'), indent)
    return text + (f'\n{indent}' if '\n' in text or text.endswith('"') else '') + '"""'


def python_attribute(attribute: Attribute, docs: Docs) -> str:
    annotation, convert, _ = (part.format(attribute.type) for part in KINDS[attribute.kind])
    if attribute.type in VERDICTS:
        annotation, convert = 'v.Verdict', 'v.verdict'
    if 'NULLABLE' in attribute.flags or docs.is_nullable(attribute.getter):
        annotation = f'Optional[{annotation}]'
    text = docs.of_getter(attribute.getter, attribute.kind, attribute.when == 'METHOD')
    if attribute.when == 'METHOD':
        call = ', '.join(filter(None, [repr(attribute.name), convert]))
        return (f'\n    def {attribute.name}(self) -> {annotation}:\n{docstring(text, " " * 8)}\n'
                f'        return cast({annotation!r}, self._call({call}))\n')
    later = 'is_later=True' if attribute.when in ('LATER', 'RECURSIVE') else ''
    lines = ''.join(f'\n            {line!r}' for line in text.splitlines(keepends=True))
    return (f'\n    {python_name(attribute)}: v.Attribute[{annotation}] = v.Attribute(\n'
            f'        {", ".join(filter(None, [repr(attribute.kind), convert, later]))}, doc=({lines}))\n')


def python_bases(name: str, parent: Optional[str]) -> str:
    return ', '.join(filter(None, [parent, BY_HAND[name][0] if name in BY_HAND else None])) or 'v.Value'


def python(classes: List[Class], gir: str) -> str:
    docs = Docs(gir, {one.getter: f'{each.name}.{python_name(one)}' + ('()' if one.when == 'METHOD' else '')
                      for each in classes for one in each.attributes if one.kind != 'WHEN'})
    return f'''# {LICENCE}
# {NOTICE}
"""A result and its parts. The docstrings come from the comments of the C library."""
from __future__ import annotations

import datetime
from typing import Any, Dict, List, Optional, cast

from . import _values as v
''' + ''.join(f'\n\nclass {name}({python_bases(name, parent)}):\n{docstring(docs.of_class(name), " " * 4)}\n\n'
              '    __slots__ = ()\n' + ''.join(python_attribute(one, docs) for one in attributes)
              for name, parent, attributes in classes)


def javascript(classes: List[Class]) -> str:
    return f"// {LICENCE}\n// {NOTICE}\n'use strict';\nmodule.exports = {{\n" + ''.join(
        f'  {name}: {{parent: {repr(parent) if parent else "null"}, attributes: [\n'
        + ''.join(f'    {list(filter(None, (one.name, one.kind, one.when, one.type)))},\n' for one in attributes)
        + '  ]},\n' for name, parent, attributes in classes) + '};\n'


def typescript_attribute(attribute: Attribute) -> str:
    name = re.sub('_(.)', lambda found: found[1].upper(), attribute.name)
    annotation = KINDS[attribute.kind][2].format(attribute.type) + (' | null' if 'NULLABLE' in attribute.flags else '')
    if attribute.when == 'METHOD':
        return f'    {name}(): {annotation};\n'
    return ''.join(f'    readonly {one}: {annotation};\n'
                   for one in ([name, f'{name}Id'] if attribute.kind == 'ENUM' else [name]))


def typescript(classes: List[Class], enumerations: Dict[str, List[str]]) -> str:
    used = sorted({one.type for each in classes for one in each.attributes if one.kind == 'ENUM'})
    unions = (textwrap.fill(f'type {name} = {" | ".join(map(repr, enumerations[name]))};', 120, initial_indent='  ',
                            subsequent_indent='    ', break_on_hyphens=False) + '\n' for name in used)
    return (f'// {NOTICE}\n/** A result and its parts. The manual describes each attribute under its getter in C. */\n'
            'export namespace results {\n' + ''.join(unions)
            + '  interface Value {\n    toJSON(): Record<string, unknown>;\n  }\n'
            + ''.join(f'  interface {name} extends {parent or "Value"} {{\n'
                      + ''.join(map(typescript_attribute, attributes)) + BY_HAND.get(name, ('', ''))[1] + '  }\n'
                      for name, parent, attributes in classes) + '}\n')


def main() -> None:
    classes = read_classes()
    declarations = HERE / 'node' / 'index.d.ts'
    by_hand = declarations.read_text(encoding='utf-8').partition(f'// {NOTICE}')[0]
    for path, text in ((HERE / 'python' / 'safeguard' / 'results.py', python(classes, sys.argv[-1])),
                       (HERE / 'node' / 'results.cjs', javascript(classes)),
                       (declarations, by_hand + typescript(classes, read_enumerations(sys.argv[-1])))):
        if '--check' not in sys.argv:
            path.write_text(text, encoding='utf-8')
        elif path.read_text(encoding='utf-8') != text:
            sys.exit(f'{path} is out of date. Run: python3 {__file__} {sys.argv[-1]}')


if __name__ == '__main__':
    main()
