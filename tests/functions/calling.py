# SPDX-License-Identifier: LGPL-2.1-or-later
"""Calls one function through PyGObject, or through ctypes if PyGObject would refuse a value."""
import ctypes
import itertools
import json
import mmap
import os
import sys

from introspected import FUNCTIONS, class_of
from library import GLib, GObject, LIBRARY, S

NOTE = mmap.mmap(-1, 4096)  # a child says here which case and which function it has come to
REACHED, ANSWERED = set(), set()
CAREFUL = []  # not empty once a case has passed text that is not UTF-8


class Raw:
    """A value that PyGObject would refuse, though a C program can pass it."""

    def __init__(self, value):
        self.value = value


def in_c(value, parameter):
    value = value.value if isinstance(value, Raw) else value
    if isinstance(value, list):
        items = [in_c(item, parameter) for item in value]
        array = (ctypes.c_void_p * (len(items) + 1))(*[ctypes.cast(item, ctypes.c_void_p) for item in items])
        array.items = items
        return array
    if isinstance(value, (str, bytes)):
        return ctypes.c_char_p(os.fsencode(value))
    if isinstance(value, int):
        return ctypes.c_int64(value)
    if isinstance(value, GLib.Variant):
        LIBRARY.g_variant_parse.restype = ctypes.c_void_p
        return ctypes.c_void_p(LIBRARY.g_variant_parse(None, value.print_(True).encode(), None, None, None))
    if value is None or callable(value):
        return None
    return value if isinstance(value, ctypes.Array) else ctypes.c_void_p(hash(value))


def call_c(function, receiver, values):
    """Gives the bare pointer or number."""
    given, error = dict(zip(function.parameters, values)), ctypes.c_void_p()
    arguments = [ctypes.c_void_p(hash(receiver))] if function.method else []
    for one in function.all:
        if one.length_of:
            whole = given.get(one.length_of, [])
            arguments.append(ctypes.c_size_t(len(whole.value if isinstance(whole, Raw) else whole)))
        else:
            arguments.append(ctypes.create_string_buffer(65536) if one.out else in_c(given.get(one), one))
    symbol = getattr(LIBRARY, function.symbol)
    symbol.restype = ctypes.c_void_p
    result = symbol(*arguments, *([ctypes.byref(error)] if function.throws else []))
    if error:
        raise GLib.Error('rejected')
    return result


def call(function, receiver, values):
    """Gives (True, result), or (False, None) for an ordinary error."""
    NOTE[8:72] = function.name.encode().ljust(64)
    REACHED.add(function.name)
    try:
        CAREFUL.extend(value for value in values if isinstance(value, Raw))
        gives_text = function.result.kind == 'utf8'
        if function.only_c or CAREFUL and gives_text or any(isinstance(value, Raw) for value in values):
            result = call_c(function, receiver, values)
            # PyGObject 3.42 frees a borrowed list of strings if one is not UTF-8, so such text is read here instead.
            if result and gives_text:
                texts = ctypes.cast(result, ctypes.POINTER(ctypes.c_char_p))
                for text in itertools.takewhile(lambda one: one is not None, texts) if function.result.array else [
                        ctypes.string_at(result)]:
                    text.decode()
            elif result and class_of(function.result.kind) and not function.result.array:
                holder = GObject.Value(GObject.Object)
                LIBRARY.g_value_set_object(ctypes.c_void_p(hash(holder)), ctypes.c_void_p(result))
                result = holder.get_object()
        elif function.short.endswith('_async'):
            result = call_later(function, receiver, values)
        else:
            holder = getattr(S, function.owner) if function.owner else S
            result = getattr(holder, function.short)(*([receiver] if function.method else []), *values)
    except GLib.Error:
        return False, None
    except TypeError as error:
        if 'constructor returned NULL' not in str(error):
            raise
        return False, None
    except UnicodeDecodeError:
        print('returned text that is not UTF-8:', function.name, file=sys.stderr, flush=True)
        return False, None
    gives_json = isinstance(result, str) and function.short.endswith(('json', 'answer'))
    if gives_json and result.startswith(('{', '[')) and len(result) < 50000:
        try:
            json.loads(result, parse_constant=int)
        except ValueError:
            print('returned text that is not JSON:', function.name, file=sys.stderr, flush=True)
    ANSWERED.add(function.name)
    return True, result


def call_later(function, receiver, values):
    done, first = [], [receiver] if function.method else []
    arguments = []
    for parameter, value in zip(function.parameters, values):
        if parameter.kind == 'Gio.AsyncReadyCallback':
            arguments += [lambda _, result, *rest: done.append(result), None]
        else:
            arguments += [value, None] if parameter.kind == 'ProgressCallback' else [value]
    getattr(getattr(S, function.owner), function.short)(*first, *arguments)
    while not done:
        GLib.MainContext.default().iteration(True)
    finish = next(one for one in FUNCTIONS if one.name == function.name.replace('_async', '_finish'))
    answered, result = call(finish, receiver, done)
    if not answered:
        raise GLib.Error('rejected')
    return result
