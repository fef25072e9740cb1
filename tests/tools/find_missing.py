# SPDX-License-Identifier: LGPL-2.1-or-later
"""Finds which of the tests' tools are missing, and which test scripts need them. Meson runs it at setup.

Usage: find_missing.py REQUIREMENTS TESTS-FOLDER TABLE [LIBRARY...]
Each LIBRARY is an optional one that this build does not have.

It prints a line for each missing program, Python module or library: its name, its part of REQUIREMENTS and the
scripts that need it, with tabs between them. TABLE gets a line for each such script and tool, for
skip-if-missing.

A script needs each module that it imports without indentation, and each tool on a line such as "# Needs: curl gjs".
It also needs whatever the helpers that it imports need.
"""
import collections
import importlib.util
import itertools
import pathlib
import re
import shutil
import sys

WAYS = ('program', 'module', 'library')
IMPORT = re.compile(r'^(?:from (\w+)[\w.]* import |import (\w+))', re.M)
NEEDS = re.compile(r'^# Needs: (.+)', re.M)
# Where the scripts are, from the tests' folder. Meson also runs a few generators, to check their output.
SCRIPTS = ('*/*.py', '*/*/*.py', '*/*.sh', '../doc/*.py', '../doc/scripts/*.py', '../bindings/*.py')
# The library cannot be built without these, and a compiler can have any name.
BUILD_PARTS = ('running', 'http')


def find_missing(requirements, absent_libraries):
    """Gives the way to look for each missing tool, and its part."""
    is_found = {'program': shutil.which, 'module': importlib.util.find_spec,
                'library': lambda name: name not in absent_libraries}
    missing, part = {}, None
    for line in requirements.read_text(encoding='utf-8').splitlines():
        if line.startswith('['):
            part = line.strip('[]')
        elif line and not line.startswith('#') and part not in BUILD_PARTS:
            way, tool = line.split()[:2]
            if way in WAYS and not is_found[way](tool):
                missing[tool] = way, part
    return missing


def find_needs(scripts):
    """Gives what each script needs, through any of its helpers, as pairs such as ('module', 'yaml')."""
    named = collections.defaultdict(list)
    for script in scripts:
        named[script.stem].append(script)
    needs, helpers = {}, {}
    for script in scripts:
        text = script.read_text(encoding='utf-8')
        imported = {first or second for first, second in IMPORT.findall(text)} - {script.stem}
        declared = ' '.join(NEEDS.findall(text)).split()
        # An import never needs a program, even if it has the same name, as sqlite3 does.
        needs[script] = {*itertools.product(['module'], imported), *itertools.product(WAYS, declared)}
        # A helper in the script's own folder hides any other with that name.
        helpers[script] = [helper for name in imported for helper in named[name]
                           if helper.parent == script.parent or script.with_name(helper.name) not in named[name]]

    def gather(script, seen):
        seen.add(script)
        return needs[script].union(*(gather(helper, seen) for helper in helpers[script] if helper not in seen))

    return {script: gather(script, set()) for script in scripts}


def is_test(script, declarations):
    """Whether to list it in the summary, which leaves out the helpers and the scripts that Meson does not run."""
    if script.name.startswith('test_'):
        return script.with_name('meson.build').exists()
    return script.parent.name != 'bench' and re.search(rf"['/]{re.escape(script.name)}'", declarations) is not None


def main(requirements, folder, table, absent_libraries):
    missing = find_missing(requirements, absent_libraries)
    scripts = sorted(path for pattern in SCRIPTS for path in folder.glob(pattern))
    needs = find_needs(scripts) if missing else {}
    declarations = ''.join(path.read_text(encoding='utf-8') for path in folder.glob('*/meson.build'))
    lines = []
    for tool, (way, part) in missing.items():
        users = [script for script in scripts if (way, tool) in needs[script]]
        lines += [f'{tool} {script}\n' for script in users]
        tests = [script.relative_to(folder).as_posix() for script in users if is_test(script, declarations)]
        print(tool, part, ' '.join(tests), sep='\t')
    table.write_text(''.join(lines), encoding='utf-8')


if __name__ == '__main__':
    main(*map(pathlib.Path, sys.argv[1:4]), sys.argv[4:])
