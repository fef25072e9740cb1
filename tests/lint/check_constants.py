# SPDX-License-Identifier: LGPL-2.1-or-later
"""Every constant in the header reaches introspection, and no released constant is removed or changed.

Usage: check_constants.py GIR HEADER BASELINE
       check_constants.py --write GIR BASELINE    add the new constants to the baseline (./run abi-baseline)

The baseline lists only names, because a constant's value is the end of its name.
"""
import pathlib
import re
import sys

import gir
import house

NAME = re.compile(r'SAFEGUARD_(?:KIND|[A-Z]+_EVENT)_(\w+)')


def read_constants(path):
    return {constant.get(gir.C + 'type'): constant.get('value')
            for constant in gir.namespace(path).findall(gir.CORE + 'constant')
            if NAME.fullmatch(constant.get(gir.C + 'type'))}


def read_names(path):
    return {match[0] for match in NAME.finditer(pathlib.Path(path).read_text(encoding='utf-8'))}


def compare(released, declared, introspected):
    for name in sorted(released - declared):
        yield f'{name} was released, so bindings/event_types.py must still write it'
    for name in sorted(declared):
        value = NAME.fullmatch(name)[1].lower().replace('_', '-')
        if introspected.get(name) != value:
            yield f'{name} should be {value!r}, but introspection has {introspected.get(name)!r}'


def check(gir_path, header, baseline):
    declared = read_names(header)
    house.finish(list(compare(read_names(baseline), declared, read_constants(gir_path))), len(declared), 'constants')


def write(gir_path, baseline):
    names = read_names(baseline) | set(read_constants(gir_path))
    pathlib.Path(baseline).write_text(''.join(f'{name}\n' for name in sorted(names)), encoding='utf-8')


if __name__ == '__main__':
    if sys.argv[1] == '--write':
        write(*sys.argv[2:])
    else:
        check(*sys.argv[1:])
