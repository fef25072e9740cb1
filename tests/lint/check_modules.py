# SPDX-License-Identifier: LGPL-2.1-or-later
"""Each module of the record layer has one interface header, and only its own files include its internal header.

Usage: check_modules.py SOURCE-ROOT
"""
import collections
import pathlib
import re
import sys

import house

MODULES = ('area', 'casework', 'documents', 'feed', 'kinds/*', 'links', 'loader', 'night')
# These have several topics, each with its own interface header.
MAX_INTERFACES = {'area': 8, 'kinds/common': 8}
# A few files that share short helpers may have one more internal header.
MAX_INTERNAL = 2
INCLUDE = re.compile(r'^\s*#\s*include\s+"([^"]+\.h)"', re.M)


def check_headers(module, names):
    """Yields a complaint for each rule that a module's headers break."""
    endings = collections.Counter(name.rpartition('-')[2] for name in names)
    if endings.pop('private.h', 0) > MAX_INTERFACES.get(module, 1):
        yield f'src/{module} has too many interface headers. Add the declarations to one that it has'
    if endings.pop('internal.h', 0) > MAX_INTERNAL:
        yield f'src/{module} has too many internal headers. Add the declarations to one that it has'
    if endings:
        yield f'src/{module}: end the name of each header with -private.h or -internal.h'


def check_includes(folder, text, homes):
    """Yields a complaint for each wrong include in a file. `homes` maps a header's name to its module."""
    for included in INCLUDE.findall(text):
        name = pathlib.PurePath(included).name
        module = homes.get(name)
        if module is None or folder == f'src/{module}':
            continue
        # A test may look inside the module that it tests.
        if name.endswith('-internal.h') and not folder.startswith('tests/'):
            yield f'{name} is only for src/{module}. Move what you need to its interface header'
        elif included != f'{module}/{name}':
            yield f'include {name} as "{module}/{name}"'


def main(argument):
    root = house.root_of(argument)
    source = root / 'src'
    headers = {folder.relative_to(source).as_posix(): [path.name for path in folder.glob('*.h')]
               for pattern in MODULES for folder in source.glob(pattern) if folder.is_dir()}
    homes = {name: module for module, names in headers.items() for name in names}
    complaints = [complaint for module, names in headers.items() for complaint in check_headers(module, names)]
    for path in house.files(root, '.c', '.h'):
        name = path.relative_to(root)
        complaints += [f'{name}: {complaint}'
                       for complaint in check_includes(name.parent.as_posix(), house.text_of(path), homes)]
    house.finish(complaints, len(homes), 'headers')


if __name__ == '__main__':
    main(*sys.argv[1:])
