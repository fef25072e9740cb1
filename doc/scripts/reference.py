# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes the pages on events, requests, pack keys and getters in doc/reference.

Usage: reference.py [--check]

With --check it writes nothing, and fails if a page is out of date.
"""
import collections
import functools
import json
import operator
import pathlib
import re
import sys
from typing import Any, Collection, Iterable, Iterator

import owning_getters
import safeguard

ROOT = pathlib.Path(__file__).resolve().parents[2]
PROCESS = '### process: '
NOTICE = '<!-- Written by ./run reference. Do not edit. -->'
EVENTS = '''# Event reference

These are the events under the national rules and the model arrangements. An area's packs can add events, fields and
choices, so use `describe()` to build a form. Every event also has [the common fields](record-format.md#the-format),
such as `at`. **Every event takes `by` and `reason`,** unless its row says "no `by`" or "no `reason`". A form requires
the fields in bold.

An event that several kinds of record have is described once, under [Shared events](#shared-events). A field that is not
in a section's own table is under [Shared fields](#shared-fields).
'''
REQUESTS = '''# Request reference

[Requests](../requests.md) explains how to send a request. Keys in bold are always required. Each example shows part of
its answer, and the [answer reference](../../src/door/safeguard-ruling.schema.json) describes the other members.
'''
PACK_KEYS = '''# Pack key reference

[The pack format](pack-format.md) explains how these keys work together. Where a type ends in *by id*, give a map
keyed by id, or a list in which each rule has an `id`. The common keys are left out of the other tables. Any other key
that several parts share is described once too, and each of those parts says where.
'''
KEYS = 'Key | Type | Description'
EVENT_COLUMNS = 'Event | Meaning | Fields'
FIELD_COLUMNS = 'Field | Values | Question'
BY_ID = (' Give a map keyed by id, or a list in which each rule has an `id`.'
         ' A rule replaces one with the same id in a lower layer.')
MIN_USES_OF_COMMON_KEY = 20
MIN_USES_OF_SHARED_KEY = 3
MIN_USES_OF_SHARED_EVENT = 2
MAX_CHOICES = 12
USUAL_FIELDS = ('by', 'reason')
# In these kinds, one field of "opened" decides which other events there are.
OPENED_WITH = {'audit': 'under', 'process': 'process'}

Row = tuple[str, ...]


def read(path: str | pathlib.Path) -> Any:
    return json.loads((ROOT / path).read_text(encoding='utf-8'))


def table(head: str, rows: Iterable[Row]) -> str:
    lines = ''.join(f'| {" | ".join(row)} |\n' for row in dict.fromkeys(rows))
    return lines and f'\n| {head} |\n|{" --- |" * (head.count("|") + 1)}\n{lines}'


def codes(names: Iterable[Any], required: Iterable[str] = ()) -> str:
    words = (name if isinstance(name, str) else json.dumps(name) for name in names if name is not None)
    return ', '.join(f'**`{word}`**' if word in required else f'`{word}`' for word in words)


class SharedRows:
    """The rows that several tables have, so that a page prints them once. The first cell of a row is its name.

    If tables describe one name in different ways, only the most common way is shared. So a name has one meaning here.
    """

    def __init__(self, title: str, head: str, tables: Iterable[list[Row]], min_uses: int) -> None:
        self.title, self.head = title, head
        self.rows: dict[str, tuple[Row, ...]] = {}
        uses = collections.Counter(item for rows in tables for item in self.by_name(rows).items())
        for (name, rows), count in uses.most_common():
            if count >= min_uses:
                self.rows.setdefault(name, rows)

    @staticmethod
    def by_name(rows: list[Row]) -> dict[str, tuple[Row, ...]]:
        names = dict.fromkeys(row[0] for row in rows)
        return {name: tuple(sorted({row for row in rows if row[0] == name})) for name in names}

    def names_in(self, rows: list[Row]) -> list[str]:
        return [name for name, own in self.by_name(rows).items() if self.rows.get(name) == own]

    def own_table(self, rows: list[Row]) -> str:
        shared = self.names_in(rows)
        return table(self.head, (row for row in rows if row[0] not in shared))

    def own_table_and_names(self, rows: list[Row], already_named: Collection[str] = ()) -> str:
        names = ', '.join(name for name in self.names_in(rows) if name not in already_named)
        anchor = self.title.lower().replace(' ', '-')
        return self.own_table(rows) + (names and f'\n[{self.title}](#{anchor}): {names}.\n')

    def section(self) -> str:
        rows = (row for name in sorted(self.rows) for row in self.rows[name])
        return f'\n## {self.title}\n' + table(self.head, rows)


class Schema:
    """A JSON Schema in words. A definition that has keys is a part, and gets its own heading."""

    def __init__(self, path: str, suffix: str = '') -> None:
        self.root = read(path)
        self.suffix = suffix
        self.parts = {name: node for name, node in self.root['$defs'].items() if 'properties' in node}

    def follow(self, node: Any) -> Any:
        return functools.reduce(operator.getitem, node['$ref'].split('/')[1:], self.root)

    def type_of(self, node: Any) -> str:
        if '$ref' in node:
            name = node['$ref'].removeprefix('#/$defs/')
            if name in self.parts:
                return f'[{name}](#{name}{self.suffix})'
            is_listed = '/' not in name and 'description' in self.follow(node)
            return f'[{name}](#values)' if is_listed else self.type_of(self.follow(node))
        if 'enum' in node or 'const' in node:
            return codes(node.get('enum') or [node['const']])
        if 'items' in node:
            return 'list of ' + self.type_of(node['items'])
        if isinstance(node.get('additionalProperties'), dict) and 'properties' not in node:
            return 'map of ' + self.type_of(node['additionalProperties'])
        if 'anyOf' in node:
            if node['anyOf'][-1].get('items', {}).get('required') == ['id']:
                return self.type_of(node['anyOf'][0]['additionalProperties']) + ', by id'
            names = [self.type_of(one) for one in node['anyOf'] if one != {'$ref': '#/$defs/switched-off'}]
        else:
            types = node.get('type', 'object' if 'required' in node else 'any')
            names = [{'object': 'map', 'array': 'list', 'null': ''}.get(one, one)
                     for one in ([types] if isinstance(types, str) else types)]
        return ' or '.join(dict.fromkeys(filter(None, names)))

    def describe(self, node: Any) -> str:
        if 'description' not in node and '$ref' in node:
            return self.describe(self.follow(node))
        return str(node.get('description', '')).replace(BY_ID, '')

    def rows(self, part: Any, prefix: str = '') -> Iterator[Row]:
        for key, node in part.get('properties', {}).items():
            yield f'`{prefix}{key}`', self.type_of(node), self.describe(node)
            yield from self.rows(node, f'{prefix}{key}.')
            yield from self.rows(node.get('items', {}), f'{prefix}{key}[].')

    def words(self, node: Any) -> list[str]:
        """The strings that the node allows."""
        if '$ref' in node:
            return self.words(self.follow(node))
        return node.get('enum') or [word for one in node.get('anyOf', []) for word in self.words(one)]

    def values(self, page: str) -> str:
        """A section for the definitions that the page links to, apart from the parts."""
        rows = [(name, self.describe(node)) for name, node in self.root['$defs'].items()
                if f'[{name}](#values)' in page]
        return '\n## Values\n' + table('Type | Description', rows)


def write_pack_keys() -> str:
    schema = Schema('src/packs/safeguard-pack.schema.json')
    parts = {'pack': schema.root} | schema.parts
    uses = collections.Counter(row for part in parts.values() for row in schema.rows(part))
    common = [row for row, count in uses.items() if count >= MIN_USES_OF_COMMON_KEY]
    keys = {name: [row for row in schema.rows(part) if row not in common] for name, part in parts.items()}
    shared = SharedRows('Shared keys', KEYS, keys.values(), MIN_USES_OF_SHARED_KEY)
    page = PACK_KEYS + '\n## Common keys\n' + table(KEYS, common) + shared.section()
    first_parts: dict[Row, str] = {}
    for name, part in parts.items():
        shared_names = shared.names_in(keys[name])
        by_part = collections.defaultdict(list)
        for row in keys[name]:
            by_part[name if row[0] in shared_names else first_parts.setdefault(row, name)].append(row)
        page += f'\n## {name}\n\n{schema.describe(part)}\n' + shared.own_table_and_names(by_part.pop(name, []))
        for earlier, rows in by_part.items():
            page += f'\nAs in [{earlier}](#{earlier}): {", ".join(row[0] for row in rows)}.\n'
    return page + schema.values(page)


def json_block(value: Any) -> str:
    """Wraps only before a key or an object, so that no string is split."""
    lines = ['']
    for piece in re.split(r'(?<=,) (?=\{"|"[\w-]+": )', json.dumps(value, ensure_ascii=False)):
        if lines[-1] and len(lines[-1] + piece) >= 120:
            lines.append('')
        lines[-1] += ' ' + piece
    return '\n```json\n' + '\n'.join(lines).lstrip() + '\n```\n'


def read_examples() -> dict[tuple[str, str], Any]:
    """The conformance vectors by request type and name. A partial list is shown as a plain one."""
    return {(vector['request'].get('verb'), vector['name']): vector
            for path in sorted((ROOT / 'tests/conformance/vectors').glob('*.json'))
            for vector in json.loads(path.read_text(encoding='utf-8'), object_hook=lambda one: one.get('$some', one))}


def write_requests() -> str:
    schema, examples = Schema('src/door/safeguard-request.schema.json', '-input'), read_examples()
    common = schema.words(schema.root['$defs']['any-verb'])
    rules = {rule['if']['properties']['verb']['const']: rule for rule in reversed(schema.root['allOf'])}
    rules |= {name: part for name, part in schema.parts.items() if 'verb' in part['properties']}
    shared = SharedRows('Shared keys', KEYS, (list(schema.rows(part)) for part in schema.parts.values()),
                        MIN_USES_OF_SHARED_KEY)
    page = REQUESTS + '\n' + ', '.join(f'[{verb}](#{verb})' for verb in sorted(rules)) + '\n\n## Request types\n'
    for verb, rule in sorted(rules.items()):
        page += f'\n### {verb}\n\n{rule["description"]}\n'
        answer = table('In the answer | Contents', rule.get('x-answer', {}).items())
        if 'then' not in rule:
            page += shared.own_table_and_names(list(schema.rows(rule))) + answer
            continue
        then, example = rule['then'], examples[verb, rule['x-example']]
        keys = [key for key in schema.words(then['propertyNames']) if key not in common]
        page += f'\n[Keys](#keys): {codes(keys, then.get("required", ()))}.\n'
        if 'input' in then.get('properties', {}):
            page += f'Input: {schema.type_of(then["properties"]["input"])}.\n'
        page += answer + json_block(example['request']) + json_block(example['expect'])
    page += f'\n## Keys\n\nEvery type that reads no files accepts {codes(common)}.\n'
    page += table(KEYS, schema.rows(schema.root)) + '\n## Inputs\n'
    for name, part in schema.parts.items():
        if 'verb' not in part['properties']:
            page += f'\n### {name} input\n\n{part["description"]}\n'
            page += shared.own_table_and_names(list(schema.rows(part)))
    page += shared.section()
    return page + schema.values(page)


def list_choices(field: Any) -> list[str]:
    return [choice['enum'][0] for choice in field.get('items', field).get('oneOf', [])]


def describe_field(name: str, field: Any) -> Row:
    choices = list_choices(field)
    values = codes(choices) if len(choices) <= MAX_CHOICES else codes(choices[:3]) + ' and others'
    # These choices change with the record, and a new record may have none.
    if field.get('x-from-record') or (name == 'step' and not choices):
        values = 'an id in the record'
    values = values or field.get('format') or field.get('items', field)['type']
    return (f'`{name}`', 'list: ' * ('items' in field) + values,
            '<br>'.join(field[key] for key in ('title', 'description') if key in field))


def name_fields(form: Any) -> str:
    """The usual fields are named only if the event requires them or lacks them."""
    required = form['required']
    names = [name for name in form['properties'] if name != 'at' and (name in required or name not in USUAL_FIELDS)]
    lacking = [f'no `{name}`' for name in USUAL_FIELDS if name not in form['properties']]
    return ', '.join(filter(None, [codes(names, required), *lacking]))


def event_rows(record: safeguard.AreaRecord, listed: dict[str, Any]) -> tuple[list[Row], list[Row]]:
    """The record's events and their fields, apart from those that are already listed."""
    events: list[Row] = []
    fields: list[Row] = []
    for event in record.list_event_types():
        form = record.describe(event)
        if listed.get(event) != form:
            listed.setdefault(event, form)
            events.append((f'`{event}`', form['title'], name_fields(form)))
            fields += (describe_field(name, field) for name, field in form['properties'].items() if name != 'at')
    return events, sorted(fields)


def event_sections() -> Iterator[tuple[str, list[Row], list[Row]]]:
    """The heading, events and fields of each kind of record, and of each type of audit or process."""
    area = safeguard.Area.open('england', now='2026-12-01T12:00')
    for kind in read('src/door/safeguard-request.schema.json')['properties']['kind']['examples']:
        listed: dict[str, Any] = {}
        yield (f'## {kind}', *event_rows(area.create(kind), listed))
        for choice in list_choices(listed['opened']['properties'][OPENED_WITH[kind]]) if kind in OPENED_WITH else []:
            record = area.create(kind)
            record.add('opened', {OPENED_WITH[kind]: choice})
            yield (f'### {kind}: {choice}', *event_rows(record, dict(listed)))


def write_events() -> str:
    sections = list(event_sections())
    _headings, all_events, all_fields = zip(*sections)
    shared_events = SharedRows('Shared events', EVENT_COLUMNS, all_events, MIN_USES_OF_SHARED_EVENT)
    shared_fields = SharedRows('Shared fields', FIELD_COLUMNS, all_fields, MIN_USES_OF_SHARED_EVENT)
    page = EVENTS
    of_processes = [shared_events.names_in(events) for heading, events, _ in sections if heading.startswith(PROCESS)]
    in_every_process = [name for name in of_processes[0] if all(name in names for names in of_processes)]
    for heading, events, fields in sections:
        already_named = in_every_process if heading.startswith(PROCESS) else []
        page += f'\n{heading}\n' + shared_events.own_table_and_names(events, already_named)
        page += shared_fields.own_table(fields)
        if heading == '## process':
            page += f'\nOnce it is open, every process has these shared events: {", ".join(in_every_process)}.\n'
    return page + shared_events.section() + shared_fields.section()


def main() -> None:
    for name, write in (('events', write_events), ('requests', write_requests), ('pack-keys', write_pack_keys),
                        ('owning-getters', lambda: owning_getters.write(ROOT))):
        path, text = ROOT / 'doc' / 'reference' / f'{name}.md', f'{write()}\n{NOTICE}\n'
        if '--check' not in sys.argv:
            path.write_text(text, encoding='utf-8')
        elif path.read_text(encoding='utf-8') != text:
            sys.exit(f'{path} is out of date. Run: ./run reference')


if __name__ == '__main__':
    main()
