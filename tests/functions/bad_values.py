# SPDX-License-Identifier: LGPL-2.1-or-later
"""The ordinary bad values for each type of parameter."""
import functools
import json
import os
import re

from calling import Raw
from introspected import class_of, type_of
from library import GLib, Gio
from using import sorts
from valid_values import WORLDS, as_file, content, day, fields, moment, written

DATA, MISUSE = 'data', 'misuse'
LONG = 'word ' * 4000
TEXTS = {
    'empty text': '', 'an unknown id': 'no-such-id', 'very long text': LONG, 'one very long word': 'x' * 20000,
    'spaces': ' \n\t', 'accents, quotes and per cent signs': 'Zoë "\U0001f600" %s%n <&> \\ \x01',
    'Windows-1252 text': Raw(b'Zo\xeb \x93hurt\x94'), 'text cut inside a character': Raw(b'neglect \xe2\x80'),
    'cut-off JSON': '{"a": "b', 'a JSON list': '[1]', 'JSON null': 'null', 'an empty JSON object': '{}'}
DATES = {
    f'the date {text}': text
    for text in ('2026-02-30', '0000-00-00', '0001-01-01', '1900-01-01', '9999-12-31', '9999-12-31T23:59:59-12:00',
                 '0001-01-01T00:00+14:00', '2026-03-29T01:30', '15/12/2026')}
YEARS = {f'the year {text}': text for text in ('0000-01', '0001-02', '9998-99', '9999-00', '2026', '2026-28')}
MEMBERS = {
    'null': None, 'empty text': '', 'an unknown id': 'no-such-id', 'a list': [None], 'an object': {'a': {}},
    'true': True, '-1': -1, 'the largest number': 2**63 - 1, '1e308': 1e308, 'the date 9999-12-31': '9999-12-31',
    'the date 0001-01-01': '0001-01-01', 'long text': 'word ' * 300}
NUMBERS = {
    'gint': (-2**31, -1, 0, 2**31 - 1), 'guint': (0, 2**31, 2**32 - 1), 'guint32': (0, 1, 3652059, 2**32 - 1),
    'gint64': (-2**63, -1, 0, 2**53, 2**63 - 1)}


def changed(value, path=''):
    """A JSON value with one member wrong at a time. Only the first item of a list is changed."""
    members = value.items() if isinstance(value, dict) else enumerate(value[:1]) if isinstance(value, list) else ()
    for key, old in members:
        for label, new in [
                *((f'{path}/{key} = {label}', new) for label, new in MEMBERS.items()), *changed(old, f'{path}/{key}')]:
            copy = value.copy()
            copy[key] = new
            yield label, copy


def bad_contents(good):
    return {
        'an empty file': b'', 'a cut-off file': good[:len(good) // 2], 'a file of zeros': bytes(64),
        'a binary file': bytes(range(255, -1, -1)), 'a cut-off workbook': b'PK\x03\x04' + bytes(20),
        'a JSON list': b'[1]', 'a file in Windows-1252': good.replace(b'e', b'\xe9', 3)}


def bad_values(function, parameter, good, world, full):
    """Gives (label, class, a function that makes the value)."""
    kind, found = parameter.kind, {}
    one = good[0] if isinstance(good, list) and good else good
    sort = MISUSE if parameter.name in ('row', 'column', 'quarter', 'threshold', 'door',
                                        'flags') and kind != 'utf8' else DATA
    if kind == 'utf8':
        found = dict(TEXTS)
        if isinstance(one, str):
            found.update(DATES if re.match(r'\d{4}-\d\d-', one) else YEARS if re.match(r'\d{4}-\d\d$', one) else {})
            if len(one) > 25:
                found['the first half of valid text'] = one[:len(one) // 2]
                found['valid text with a Windows-1252 letter'] = Raw(b'\xe9'.join(one.encode().rsplit(b'e', 1)))
            if one.startswith(('{', '[')) and full:
                found.update((label, json.dumps(new)) for label, new in list(changed(json.loads(one)))[:200])
        if parameter.name == 'year':
            found.update(YEARS)
    elif kind in ('filename', 'Gio.File', 'GLib.Bytes', 'Gio.InputStream') or kind == 'Input' and parameter.array:
        path = one.get_path() if isinstance(
            one, Gio.File) else one if isinstance(one, str) and os.path.isfile(one) else 'record.json'
        name = 'bad' + os.path.splitext(path)[1]
        for label, data in bad_contents(one.get_data() if isinstance(one, GLib.Bytes) else content(path)).items():
            found[label] = (lambda data=data: Gio.MemoryInputStream.new_from_bytes(GLib.Bytes(
                data))) if kind == 'Gio.InputStream' else (lambda data=data: as_file(parameter, written(name, data)))
        if kind in ('filename', 'Gio.File', 'Input'):
            found.update({
                label: functools.partial(as_file, parameter, path)
                for label, path in (('a missing file', 'missing/file.json'), ('an empty folder', 'empty'),
                                    ('an empty path', ''), ('a very long path', 'x' * 5000),
                                    ('a missing file whose name is not UTF-8', 'missing/Zo\udceb.json'))})
            found['a file whose name is not UTF-8'] = lambda: as_file(parameter,
                                                                      written('Zo\udceb' + name, content(path)))
        if kind == 'GLib.Bytes':
            found['every bit set'] = GLib.Bytes(b'\xff' * one.get_size())
    elif kind == 'GLib.Date':
        found = {f'the date {text}': day(text) for text in ('0001-01-01', '1900-01-01', '9999-12-31', '65535-12-31')}
        if not function.short.endswith('_async'):  # a broken precondition never calls back
            yield 'a GDate that could not be parsed', MISUSE, GLib.Date.new
    elif kind == 'GLib.DateTime':
        found = {
            'the first moment of year 1': GLib.DateTime.new_utc(1, 1, 1, 0, 0,
                                                                0), 'the year 1900': moment('1900-01-01'),
            'the last moment of 9999': GLib.DateTime.new_utc(9999, 12, 31, 23, 59, 59),
            'the last moment of 9999 in New York': GLib.DateTime.new(GLib.TimeZone.new_offset(-18000), 9999, 12, 31, 23,
                                                                     59, 59)}
    elif kind == 'GLib.Variant':
        given = good.unpack() if good else {}
        is_list = isinstance(given, list)
        found = {label: GLib.Variant.new_array(None, [fields(new)]) if is_list else fields(new)
                 for label, new in changed({'at': world.date, **(given[0] if is_list else given)})}
        found.update({
            'an unknown field': fields({'no-such-field': 'x'}), 'an empty name': fields({'': ''}),
            'not a number': fields({'at': float('nan')})})
        yield 'a GVariant that is not a dictionary', MISUSE, lambda: GLib.Variant('s', 'x')
    elif kind in NUMBERS and not parameter.array:
        found = {str(number): number for number in NUMBERS[kind]}
    elif hasattr(type_of(kind), '__enum_values__'):
        found, sort = {'the enum -1': Raw(-1), 'the enum 999': Raw(999)}, MISUSE
    elif kind == 'Gio.Cancellable':
        found = {'a cancelled call': lambda: (lambda made: made.cancel() or made)(Gio.Cancellable())}
    elif kind == 'Gio.OutputStream':
        found = {
            'a closed stream': lambda: (lambda made: made.close() and made)(Gio.MemoryOutputStream.new_resizable())}
    elif class_of(kind) and full:
        for other in WORLDS:
            for item in {(item.sort, item.label): item for item in other.of(kind)}.values():
                if other is world or item in sorts(other.of(kind)):
                    yield item.label, MISUSE, lambda item=item: [item.fresh()] if parameter.array else item.fresh()
    for label, value in found.items():
        def make(value=value):
            value = value() if callable(value) else value
            return value if not parameter.array else Raw([value]) if isinstance(value, Raw) else [value]
        yield label, sort, make
    if parameter.array and not (function.owner == 'plain' or kind in NUMBERS):
        yield 'an empty list', DATA, list
        yield 'the same item twice', DATA, lambda: (good or []) * 2
    if parameter.nullable:
        yield 'NULL', DATA, lambda: None
