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
MAX_IDS = 331
LOADER = getattr(yaml, 'CSafeLoader', yaml.SafeLoader)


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


def count_ids(code: str, ids: set[str]) -> int:
    without_comments = re.sub(r'/\*.*?\*/', '', code, flags=re.S)
    return sum(text in ids for text in re.findall(r'"([a-z0-9-]+)"', without_comments))


def main(root: pathlib.Path) -> int:
    ids = {name for path in (root / 'src/packs').glob('england*.yaml')
           for name in list_ids(yaml.load(path.read_text(encoding='utf-8'), LOADER))}
    counts: collections.Counter[pathlib.Path] = collections.Counter()
    for path in (root / 'src').rglob('*.[ch]'):
        counts[path.parent.relative_to(root)] += count_ids(path.read_text(encoding='utf-8'), ids)
    for folder, count in (+counts).most_common():
        print(f'{count:4} {folder}')
    total = sum(counts.values())
    print(f'C names national ids in {total} places. The limit is {MAX_IDS}.')
    return 0 if 0 < total <= MAX_IDS else 1


if __name__ == '__main__':
    sys.exit(main(pathlib.Path(sys.argv[1])))
