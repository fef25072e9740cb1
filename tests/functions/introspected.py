# SPDX-License-Identifier: LGPL-2.1-or-later
"""Lists the public functions and their parameters, from the introspection data."""
import functools
import os
import pathlib
import re
import xml.etree.ElementTree as ElementTree

from library import GObject, LIBRARY, S

CORE, C = '{http://www.gtk.org/introspection/core/1.0}', '{http://www.gtk.org/introspection/c/1.0}'


class Value:
    """A parameter or a result."""

    def __init__(self, name, kind, array=False, nullable=False, transfer='none', out=False):
        self.name, self.kind, self.array = name, kind, array
        self.nullable, self.transfer, self.out = nullable, transfer, out
        self.hidden, self.length_of = out, None

    @classmethod
    def read(cls, element):
        array = element.find(CORE + 'array')
        kind = (element if array is None else array).find(CORE + 'type').get('name')
        return cls(element.get('name'), kind, array is not None, element.get('nullable') == '1',
                   element.get('transfer-ownership'), element.get('direction') == 'out')


class Function:
    def __init__(self, owner, name, symbol, parameters, result, method=False, throws=False, only_c=False):
        self.owner, self.short, self.symbol, self.all, self.result = owner, name, symbol, parameters, result
        self.method, self.throws, self.only_c = method, throws, only_c
        self.name = f'{owner}.{name}' if owner else name
        self.parameters = [one for one in parameters if not one.hidden]
        self.getter = method and not self.parameters
        self.changes = method and not self.getter and not re.match('(get|is|has|to|find|assess|follow|make)(_|$)', name)

    @classmethod
    def read(cls, owner, element):
        elements = element.findall(f'{CORE}parameters/{CORE}parameter')
        parameters = [Value.read(one) for one in elements]
        for one, parameter in zip(elements, parameters):
            array = one.find(CORE + 'array')
            if array is not None and array.get('length'):
                length = parameters[int(array.get('length'))]
                length.hidden, length.length_of = True, parameter
            parameter.hidden |= parameter.kind in ('gpointer', 'GLib.DestroyNotify')
        return cls(owner, element.get('name'), element.get(C + 'identifier'), parameters,
                   Value.read(element.find(CORE + 'return-value')), element.tag == CORE + 'method',
                   element.get('throws') == '1',
                   element.get('introspectable') == '0')


def read_functions():
    folders = os.environ.get('GI_TYPELIB_PATH', '').split(os.pathsep) + [
        '/usr/local/share/gir-1.0', '/usr/share/gir-1.0']
    gir = next(path for path in (pathlib.Path(folder, 'Safeguard-1.gir') for folder in folders) if path.exists())
    space = ElementTree.parse(gir).getroot().find(CORE + 'namespace')
    found = [
        Function.read(None if holder is space else holder.get('name'), element) for holder in (space, *space)
        for element in holder
        if element.tag in (CORE + 'function', CORE + 'method', CORE + 'constructor') and not element.get('moved-to')]
    # safeguard-plain.h is not in the .gir. A question mark shows what may be NULL.
    kinds = {
        'door': 'gint64', 'path': 'filename', 'paths': 'filename', 'inputs': 'filename', 'earlier_revision': 'gint64',
        'flags': 'gint', 'data': 'buffer', 'sizes': 'buffer', 'size': 'buffer', 'n_files': 'buffer',
        'watch': 'gpointer', 'user': 'gpointer', 'answer': 'gpointer'}
    for line in ('open packs?', 'open_pinned packs? version?', 'answer door request',
                 'answer_files door request data sizes n_files watch user',
                 'caseload door request data sizes n_files watch user', 'find_files verb paths names? n_files',
                 'last_error', 'version', 'write_file path data size inputs? flags', 'load_record door path request',
                 'sync door folder request',
                 'free answer', 'close door', 'save_record door path record earlier? earlier_revision now?'):
        name, *words = line.split()
        parameters = [
            Value(word.strip('?'), kinds.get(word.strip('?'), 'utf8'),
                  word.strip('?') in ('paths', 'names', 'inputs'), '?' in word) for word in words]
        if hasattr(LIBRARY, 'safeguard_plain_' + name):
            found.append(
                Function('plain', name, 'safeguard_plain_' + name, parameters, Value(None, 'none'), only_c=True))
    return found, [one.get(key) for one in space for key in one.attrib if key.endswith('}get-type')]


FUNCTIONS, TYPE_FUNCTIONS = read_functions()
SYMBOLS = {function.symbol for function in FUNCTIONS}


@functools.cache
def type_of(kind):
    return getattr(S, kind, None) if kind and not kind.endswith('Callback') else None


@functools.cache
def class_of(kind):
    found = type_of(kind)
    return found if isinstance(found, type) and issubclass(found, GObject.Object) else None


@functools.cache
def methods_of(klass):
    return [one for one in FUNCTIONS if one.method and class_of(one.owner) and issubclass(klass, class_of(one.owner))]


@functools.cache
def users_of(klass):
    """The methods of other types that take such an object, with the place where it goes."""
    return [(one, place) for one in FUNCTIONS if one.method and not one.only_c and not one.short.endswith('_async')
            for place, parameter in enumerate(one.parameters)
            if class_of(parameter.kind) and issubclass(klass, class_of(parameter.kind))]
