# SPDX-License-Identifier: LGPL-2.1-or-later
"""The cases for one function or one kind of input. Each is (label, class, a function that runs it)."""
import ctypes
import functools
import json
import sys

from bad_values import DATA, MEMBERS, bad_values
from calling import REACHED, call, call_c
from introspected import FUNCTIONS, class_of
from library import GLib, GObject, S
from using import use
from valid_values import Lacking, WORLDS, arguments, event, fields, without_type


def check_owner(function, receiver, values):
    """Calls twice. A borrowed result must be unchanged, and an owned one must be new or have one more reference."""
    result = function.result
    counted = not result.array and (class_of(result.kind) or result.kind == 'Gio.ListModel')
    if function.changes or function.only_c or not (counted or result.array or result.kind in ('utf8', 'filename')
                                                   or result.kind.startswith('GLib.')):
        return

    def references(pointer):
        return ctypes.c_uint.from_address(pointer + ctypes.sizeof(ctypes.c_void_p)).value if counted else 0
    one = call_c(function, receiver, values)
    if not one:
        if not result.nullable:
            print('wrong annotation: NULL from', function.name, 'which is not nullable', file=sys.stderr, flush=True)
    elif result.kind not in ('GLib.DateTime', 'GLib.Bytes', 'GLib.Variant', 'GLib.Quark') or result.transfer == 'none':
        before = references(one)
        same = call_c(function, receiver, values) == one and references(one) == before
        if same != (result.transfer == 'none'):
            print('wrong annotation:', function.name, 'is not transfer', result.transfer, file=sys.stderr, flush=True)


def run(function, item, world, place=None, make=None):
    receiver = item and (item.fresh() if function.changes else item.one)
    try:
        values = arguments(function, world, receiver)
    except (Lacking, IndexError, GLib.Error):
        return False
    if make:
        values[place] = make()
    answered, result = call(function, receiver, values)
    if answered and not make and not function.short.endswith('_async') and (function.method
                                                                            or function.result.transfer == 'none'):
        check_owner(function, receiver, values)
    if answered and not function.getter:
        if isinstance(result, GObject.Object):
            use(result, world)
        if function.changes and item.make and not isinstance(
                result, (S.Ruling, S.Record)) and function.short not in ('describe', 'document'):
            use(receiver, world)
    return answered


def cases_of(function):
    if function.short.endswith('_finish'):
        return
    starts = [(item, world) for world in WORLDS for item in (world.of(function.owner) if function.method else [None])]
    if function.parameters:
        starts = list({(item and (item.sort, item.label), world): (item, world)
                       for item, world in reversed(starts)}.values())[::-1]
    works = {}
    for item, world in starts:
        def baseline(item=item, world=world):
            if run(function, item, world):
                works.setdefault(item and item.sort, (item, world))
        yield 'valid values' + (f' on {item.label}' if item else ''), DATA, baseline
    if not function.parameters:
        return
    # The bad values go where the valid ones were accepted: once for each type that can change, and otherwise once.
    chosen = list(works.values())[:None if function.changes and function.short not in
                                  ('document', 'describe', 'as_known', 'save') else 1] or starts[:1]
    for item, world in chosen:
        try:
            values = arguments(function, world, item and item.one)
        except (Lacking, IndexError, GLib.Error):
            continue
        for place, parameter in enumerate(function.parameters):
            for label, sort, make in bad_values(function, parameter, values[place], world, (item, world) == chosen[0]):
                yield (f'{parameter.name}: {label}' + (f', on {item.label}' if item else ''), sort,
                       functools.partial(run, function, item, world, place, make))


def property_cases():
    for world in WORLDS:
        for items in list(world.pool.values()):
            for item in items:
                yield item.label, DATA, lambda one=item.one: [
                    (REACHED.add(f'{spec.owner_type.name}:{spec.name}'), one.get_property(spec.name))
                    for spec in one.list_properties()]


def field_cases(item):
    """Gives each field of each type of event one wrong value at a time, to a record or to a handle's input."""
    world, seen, is_record = item.world, set(), isinstance(item.one, S.AreaRecord)
    name = item.sort[1] or {'Review': 'incident', 'Journey': 'concern', 'Workstream': 'process'}.get(
        item.sort[0].__name__, item.sort[0].__name__.lower())
    events = [{key: value for key, value in one.items() if key != 'id'} for one in item.events]
    model = next((other.one for other in world.of('AreaRecord') if other.sort[1] == name), None)
    optional = {}
    for kind in sorted(getattr(S, constant) for constant in dir(S)
                       if constant.startswith(name.upper() + '_EVENT_')) if model else ():
        try:
            schema = json.loads(model.describe(kind))
        except GLib.Error:
            continue

        def example(field):
            choices = field.get('oneOf') or [field]
            return (choices[0]['enum'][0] if choices[0].get('enum') else world.date if 'date' in field.get(
                'format', '') else {'integer': 1, 'number': 1, 'boolean': True, 'array': ['police'], 'object': {}}.get(
                    str(field.get('type')), 'police'))

        events.append({
            **{key: example(schema['properties'][key]) for key in schema.get('required', ())}, 'type': kind,
            'at': world.date})
        optional[kind] = [] if kind == 'facts' else list(schema['properties'])[:12]
    add, append = (next(one for one in FUNCTIONS if one.name == wanted)
                   for wanted in ('AreaRecord.add', 'Record.append'))

    def offer(values, then_use=True, payload=None):
        target = item.fresh()
        try:
            if payload is not None:
                answered = call(
                    append, target,
                    [S.Event.new_full(values['type'], values['at'], None, None, values.get('by'), payload)])[0]
            elif is_record:
                answered = call(add, target, [values['type'], fields(without_type(values))])[0]
            else:
                answered = call(append, target, [event(values)])[0]
        except GLib.Error:
            return False
        if answered and then_use:
            use(target, world, 1)
        return answered

    for one in events[:len(item.events)][:3] or [{'type': 'note', 'at': world.date}]:
        for label, payload in (('an empty', ''), ('a cut-off', '{"text": "He sa'), ('a list as its', '[1]'),
                               ('a number as its', '1')):
            yield f'{one["type"]} with {label} payload, on {item.label}', DATA, functools.partial(
                offer, one, payload=payload)
    for one in events:
        if not is_record and not offer(one, False):
            continue
        for key in [*one, *optional.get(one['type'], ())]:
            if key != 'type' and key not in seen:
                seen.add(key)
                for label, value in MEMBERS.items():
                    if is_record or isinstance(value, str) or key not in ('at', 'by', 'id'):
                        yield f'{one["type"]} with {key} = {label}, on {item.label}', DATA, functools.partial(
                            offer, {**one, key: value})
