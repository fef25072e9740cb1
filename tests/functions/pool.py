# SPDX-License-Identifier: LGPL-2.1-or-later
"""Makes real objects of every type, for the functions to be called on."""
import collections
import functools
import re

from calling import call
from introspected import FUNCTIONS, class_of, methods_of
from library import GLib, GObject, Gio, S
from valid_values import FILLING, Item, KINDS, Lacking, WORLDS, arguments, event, fields, story, without_type, written


def objects_in(result, most=12):
    if isinstance(result, Gio.ListModel):
        count = result.get_n_items()
        return [result] + [result.get_item(place) for place in range(count) if place < most or place == count - 1]
    return [one for one in (result if isinstance(result, list) else [result]) if isinstance(one, GObject.Object)]


def add_inputs(world, function):
    """Puts an input or a record in the pool three times: ordinary, empty and closed."""
    def make(values, events, filled):
        made = call(function, world.area, values)[1]
        for method in methods_of(type(made)) if filled and not isinstance(made, S.AreaRecord) else ():
            if method.short in FILLING:
                try:
                    call(method, made, arguments(method, world, made))
                except Lacking:
                    pass
        for one in events:
            made.add(one['type'], fields(without_type(one))) if isinstance(made, S.AreaRecord) else made.append(
                event(one))
        return made

    def accepted(values, events):
        kept = []
        for one in events:
            try:
                make(values, kept + [one], True)
                kept.append(one)
            except GLib.Error:
                pass
        return kept

    for values in [[kind, 'r-1']
                   for kind in KINDS] if function.name == 'Area.create' else [arguments(function, world, None)]:
        empty = call(function, world.area, values)[1]
        if empty is not None:
            ordinary, closing = story(world, empty)
            ordinary = accepted(values, ordinary)
            name = values[0] + ' record' if function.name == 'Area.create' else function.owner
            states = {'ordinary': ordinary, 'empty': []}
            if closing:
                states['closed'] = accepted(values, ordinary + closing)
            for state, events in states.items():
                maker = functools.partial(make, values, events, state != 'empty')
                Item(world, f'{state} {name}', maker(), maker, events)


def build_pool(world, rounds=6):
    for one in (world.area, world.policy, S.Catalogue.new(None)):
        Item(world, type(one).__name__, one)
    add_inputs(world, next(one for one in FUNCTIONS if one.name == 'Area.create'))
    if world is WORLDS[0]:
        written('record.json',
                next(item for item in world.of('AreaRecord') if item.sort[1] == 'incident').one.to_json().encode())
    tried, sources = set(), collections.Counter()
    for _ in range(rounds):
        for function in FUNCTIONS:
            made = class_of(function.result.kind)
            if function.only_c or not (made or function.result.kind == 'Gio.ListModel') or re.search(
                    '_finish|transfer|Area.create', function.name):
                continue
            if world is not WORLDS[0] and function.owner in ('Catalogue', 'Door', 'Caseload', 'Year', 'Report', 'Code',
                                                             'Area', 'DueList'):
                continue
            for item in list(world.of(function.owner)) if function.method else [None]:
                place = function, item
                if place in tried or sources[function] >= (40 if function.owner in ('AreaRecord', 'Result') else 8):
                    continue
                try:
                    if not item and made and (issubclass(made, S.Record) or any(one.short in FILLING
                                                                                for one in methods_of(made))):
                        if function.short == 'new' and (issubclass(made, S.Record) or _ >= 3):
                            add_inputs(world, function)
                            tried.add(place)
                        continue
                    if made and issubclass(made, (S.Record, S.Catalogue, S.Policy, S.Area)):
                        continue
                    receiver = item and (item.fresh() if function.changes else item.one)
                    values = arguments(function, world, receiver)
                except (Lacking, IndexError, GLib.Error):
                    continue
                tried.add(place)
                choices = [values]
                if function.short.startswith(('assess', 'follow')) and values and isinstance(values[0], S.Record):
                    choices = [[other.one] + values[1:] for other in world.of(function.parameters[0].kind)][:4]
                for values in choices:
                    found = [
                        one for one in objects_in(call(function, receiver, values)[1], 2)
                        if class_of(type(one).__name__) and not isinstance(one, S.List) and all(
                            one is not other.one for other in world.pool[type(one)])]
                    sources[function] += bool(found)
                    for one in found:
                        Item(world, f'{type(one).__name__} from {function.name}', one)
