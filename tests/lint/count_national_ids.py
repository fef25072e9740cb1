# SPDX-License-Identifier: LGPL-2.1-or-later
"""count_national_ids.py SOURCE-ROOT: counts the places where C names a national fact, duty, timescale or event.

Rules belong in packs, so this fails if there are more than MAX_IDS."""
import collections
import pathlib
import re
import sys
from typing import Any

import yaml

# Lower this when C names fewer.
MAX_IDS = 657
LOADER = getattr(yaml, 'CSafeLoader', yaml.SafeLoader)
TOKEN = r'"[a-z0-9-]+"|\b[A-Z][A-Z0-9_]+\b'
DEFINITION = re.compile(rf'^#define +(\w+) +({TOKEN}) *$', re.M)


def list_ids(pack: dict[str, Any]) -> set[str]:
    """Leaves out an id of one word, which could mean anything in C."""
    ids = set()
    for section in (pack.get('facts'), pack.get('timescales'), pack.get('thresholds', {}).get('duties'),
                    pack.get('reviews', {}).get('procedure', {}).get('acts')):
        rules = section if isinstance(section, dict) else {rule['id']: rule for rule in section or []}
        for name, rule in rules.items():
            ids.add(name)
            for key in ('starts', 'met-by') if isinstance(rule, dict) else ():
                events = rule.get(key, [])
                ids.update([events] if isinstance(events, str) else events)
    return {name for name in ids if '-' in name}


def read_code(path: pathlib.Path) -> str:
    return re.sub(r'/\*.*?\*/|\\\n', '', path.read_text(encoding='utf-8'), flags=re.S)


def add_macros(code: str, spellings: set[str]) -> set[str]:
    """Returns the spellings of ids, and the macros that the code defines as one of them or as another such macro."""
    found = {name for name, value in DEFINITION.findall(code) if value in spellings}
    return spellings if found <= spellings else add_macros(code, spellings | found)


def count_uses(code: str, shared: set[str]) -> int:
    """A macro counts each time that it is used, and not where it is defined."""
    spellings = add_macros(code, shared)
    return sum(token in spellings for token in re.findall(TOKEN, DEFINITION.sub('', code)))


def main(root: pathlib.Path) -> int:
    ids = {name for path in (root / 'src/packs').glob('england*.yaml')
           for name in list_ids(yaml.load(path.read_text(encoding='utf-8'), LOADER))}
    headers = '\n'.join(read_code(path) for folder in ('src', 'include') for path in (root / folder).rglob('*.h'))
    shared = add_macros(headers, {f'"{name}"' for name in ids})
    counts: collections.Counter[pathlib.Path] = collections.Counter()
    for path in (root / 'src').rglob('*.[ch]'):
        counts[path.parent.relative_to(root)] += count_uses(read_code(path), shared)
    for folder, count in (+counts).most_common():
        print(f'{count:4} {folder}')
    total = sum(counts.values())
    print(f'C names national ids in {total} places. The limit is {MAX_IDS}.')
    return 0 if 0 < total <= MAX_IDS else 1


if __name__ == '__main__':
    sys.exit(main(pathlib.Path(sys.argv[1])))
