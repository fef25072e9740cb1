# SPDX-License-Identifier: LGPL-2.1-or-later
"""The files, functions and types that the maintainers' pages name exist.

Usage: check_code_names.py SOURCE-ROOT

Each problem has its page and line, and the nearest name that does exist. A row of a table that ends with a function
and a file must name the file that defines it. ARCHITECTURE.md must also have a row for each module, with its tier.
"""
import collections
import difflib
import re
import sys

import check_floors
import house

PAGES = ('ARCHITECTURE.md', 'CONTRIBUTING.md', 'doc/hacking/changing-code.md', 'doc/hacking/changing-rules.md',
         'doc/hacking/releasing.md', 'doc/hacking/testing.md')
# The reader makes these by following a recipe, or the build does.
NOT_IN_THE_SOURCES = re.compile(r'[/_-](NAME|TYPE|KIND|ID|MODULE)\b|_MODULE_|door-visit|^build|\*'
                                r'|^(Safeguard\.pyi|SafeguardSignatures\.js)$')
FILE = re.compile(r'[\w.*/-]+\.(c|h|def|py|pyi|js|cjs|mjs|json|yaml|txt|md|xml|map|build)'
                  r'|(src|tests|bindings|include|doc|examples|\.ci)/[\w.*/-]*')
FUNCTION = re.compile(r'([a-z]\w*)\(\)|(safeguard_\w+)')
TYPE = re.compile(r'(?:const )?(Safeguard[A-Z]\w*|SAFEGUARD_HOLD\w*)(?: \*)?')
STEP = re.compile(r'\| `(\w+)\(\)` \| `([\w./-]+\.c)` \|$')
MODULE = re.compile(r'^\| (\d) \| `([a-z/]+)` \|.*\| `([\w./-]+)` \|$')
DEFINITION = re.compile(r'^(\w+) \(', re.M)
TYPE_DEFINITION = re.compile(r'(?:^} |struct _|typedef struct \w+ |_TYPE \(|#define )(S\w+)', re.M)


class Sources:
    """The names that a tree has."""

    def __init__(self, root):
        self.root = root
        paths = [*house.files(root), *(path for path in root.iterdir() if path.is_file())]
        self.paths = {'/' + path.relative_to(root).as_posix() for path in paths}
        self.homes = collections.defaultdict(list)
        self.members, self.types = set(), set()
        for path in paths:
            name = path.relative_to(root).as_posix()
            if path.suffix in ('.c', '.h') and name.startswith(('src/', 'include/')):
                self.read(name, house.text_of(path))

    def read(self, name, text):
        for function in DEFINITION.findall(text):
            self.homes[function].append(name)
        self.members.update(re.findall(r'\(\*(\w+)\) \(', text))
        self.types.update(TYPE_DEFINITION.findall(text))

    def has_file(self, name):
        return (self.root / name).exists() or any(path.endswith('/' + name) for path in self.paths)

    def has_function(self, name):
        """A page may leave out the start of a public method's name, as in to_json()."""
        return (name in self.homes or name in self.members
                or not name.startswith('safeguard_') and any(other.endswith('_' + name) for other in self.homes))

    def list_files_like(self, name):
        """The ends of the paths, each with as many parts as this name."""
        return {'/'.join(path[1:].split('/')[-name.count('/') - 1:]) for path in self.paths}


def suggest(name, names):
    return ''.join(f'. The nearest is {nearest}' for nearest in difflib.get_close_matches(name, names, n=1))


def check_name(name, sources):
    function, type_name = FUNCTION.fullmatch(name), TYPE.fullmatch(name)
    if NOT_IN_THE_SOURCES.search(name.removesuffix(' *')):
        return
    if FILE.fullmatch(name) and not sources.has_file(name):
        yield f'there is no file {name}' + suggest(name, sources.list_files_like(name))
    elif function and not sources.has_function(function[1] or function[2]):
        yield f'there is no function {name}' + suggest(name, sources.homes)
    elif type_name and type_name[1] not in sources.types:
        yield f'there is no type {type_name[1]}' + suggest(name, sources.types)


def check_line(line, sources):
    for name in re.findall(r'`([^`]+)`', line):
        yield from check_name(name, sources)
    step, module = STEP.search(line), MODULE.search(line)
    if step and step[1] in sources.homes and step[2] not in sources.homes[step[1]]:
        yield f'{step[1]}() is not in {step[2]}, but in {", ".join(sources.homes[step[1]][:5])}'
    if module and sources.has_file(module[3]) and not (sources.root / 'src' / module[2] / module[3]).exists():
        yield f'{module[3]} is not in src/{module[2]}'


def check_tiers(text, tiers):
    listed = {row[2].removeprefix('tools/'): int(row[1]) for row in map(MODULE.search, text.splitlines()) if row}
    for module in sorted({*listed, *tiers}):
        if listed.get(module) != tiers.get(module):
            yield f'{module} has the tier {listed.get(module)} here, but {tiers.get(module)} in check_floors.py'


def main(argument):
    root = house.root_of(argument)
    sources = Sources(root)
    problems = [f'{page}:{number}: {problem}' for page in PAGES
                for number, line in enumerate(house.text_of(root / page).splitlines(), 1)
                for problem in check_line(line, sources)]
    # The precompiled header has a tier, but is not a module.
    tiers = {module: tier for module, tier in check_floors.FLOORS.items() if module != 'pch'}
    problems += (f'{PAGES[0]}: {problem}' for problem in check_tiers(house.text_of(root / PAGES[0]), tiers))
    house.finish(problems, len(PAGES), 'pages')


if __name__ == '__main__':
    main(*sys.argv[1:])
