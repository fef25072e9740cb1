# SPDX-License-Identifier: LGPL-2.1-or-later
"""Uses whatever a call built or changed: it is appended, assessed and written out."""
import re

from calling import call
from introspected import methods_of, users_of
from library import GLib, GObject, Gio, S
from pool import objects_in
from valid_values import Lacking, arguments


def read_all(one, depth=1):
    """Calls every getter, which includes writing the object as JSON, text and a picture."""
    for function in methods_of(type(one)):
        if function.getter and not function.only_c:
            result = call(function, one, [])[1]
            if depth and function.short not in ('get_area', 'get_policy', 'get_catalogue'):
                for found in objects_in(result, 1):
                    read_all(found, depth - 1)


def use(one, world, depth=3):
    if isinstance(one, Gio.ListModel):
        for item in objects_in(one, 2)[1:]:
            read_all(item, 0)
        return
    if isinstance(one, S.Ruling) and depth < 3:
        for function in methods_of(type(one)):
            if function.getter and function.short.startswith('to_'):
                call(function, one, [])
        return read_all(one.get_summary(), 0) if one.get_summary() else None
    read_all(one, 0 if isinstance(one, (S.Area, S.Catalogue, S.Policy, S.Record)) else 1)
    if depth == 0 or isinstance(one, (S.Area, S.Catalogue)):
        return
    steps = [(function, one, None) for function in methods_of(type(one)) if function.parameters and not function.only_c
             and re.match('evaluate|to_|make_table|answer', function.short)]
    for function, place in users_of(type(one)):
        if not isinstance(one, S.AreaRecord) or function.short in ('list_due', 'report'):
            steps += [(function, item.fresh() if function.changes else item.one, place)
                      for item in sorts(world.of(function.owner))]
    for function, receiver, place in steps:
        try:
            values = arguments(function, world, receiver)
        except (Lacking, IndexError, GLib.Error):
            continue
        if place is not None:
            values[place] = [one] if function.parameters[place].array else one
        answered, result = call(function, receiver, values)
        if answered and function.changes and place is not None:
            use(receiver, world, depth - 1)
        elif isinstance(result, GObject.Object):
            use(result, world, 0)


def sorts(items):
    return list({item.sort: item for item in reversed(items)}.values())
