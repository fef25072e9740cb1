# SPDX-License-Identifier: LGPL-2.1-or-later
"""count_private_symbols.py SOURCE-ROOT BUILD-ROOT: prints the library's private symbols that the command uses.

A symbol is private if src/libsafeguard.map does not export it. Fails if there are more than MAX_PRIVATE."""
import collections
import pathlib
import re
import subprocess
import sys

import house

# Lower this when the command uses fewer.
MAX_PRIVATE = 84


def find_objects(source: pathlib.Path, build: pathlib.Path) -> list[pathlib.Path]:
    """A build folder keeps the objects of deleted sources, so these are left out."""
    return [path for path in sorted((build / 'src' / 'cli').glob('*.p/*.c.o'))
            if (source / 'src' / 'cli' / path.stem).exists()]


def find_users(objects: list[pathlib.Path]) -> dict[str, list[str]]:
    """Maps each symbol that the objects take from the library to the files that use it."""
    listing = subprocess.run(['nm', '-A', '-g', '-P', *objects], check=True, capture_output=True, text=True).stdout
    users = collections.defaultdict(list)
    defined = set()
    for name, symbol, kind in re.findall(r'([^/\n]+)\.o: (safeguard_\w+) (\w)', listing):
        if kind == 'U':
            users[symbol].append(name)
        else:
            defined.add(symbol)
    return {symbol: names for symbol, names in users.items() if symbol not in defined}


def main(source_root: str, build_root: str) -> None:
    source = house.root_of(source_root)
    objects = find_objects(source, pathlib.Path(build_root))
    if not objects:
        sys.exit(f'The command has not been built in {build_root}.')
    public = set(re.findall(r'(safeguard_\w+);', house.text_of(source / 'src' / 'libsafeguard.map')))
    users = find_users(objects)
    private = sorted(users.keys() - public)
    for symbol in private:
        print(f'{symbol}: {" ".join(users[symbol])}')
    print(f'The command uses {len(private)} private symbols and {len(users) - len(private)} public symbols.')
    if len(private) > MAX_PRIVATE:
        sys.exit(f'The limit is {MAX_PRIVATE} private symbols. Use the public API or the JSON answer instead.')


if __name__ == '__main__':
    main(*sys.argv[1:])
