# SPDX-License-Identifier: LGPL-2.1-or-later
"""stored-fund.py COMMAND [ENTRIES]: a stored fund's statement, beside ledger balancing the same fund's export.

add() stores its reading of each note. A fund that another program wrote as JSON has none, so its notes are read
every time.
"""
from __future__ import annotations

import json
import random
import resource
import subprocess
import sys
import tempfile
from pathlib import Path

from invented_records import make_fund
from safeguard import Area


def measure(*command: str) -> float:
    before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before


def add_again(written: str) -> str:
    stored = json.loads(written)
    fund = Area.open(stored['area'], now='2026-03-31T12:00').create('fund', stored['id'])
    for event in stored['events']:
        fund.add(event['type'], {key: value for key, value in event.items() if key not in ('type', 'id', 'recorded')})
    return str(fund.to_json())


def main(command: str, size: str = '9000') -> None:
    written = make_fund(int(size), random.Random(3))
    for name, text in ('made with add()', add_again(written)), ('written as JSON', written):
        with tempfile.TemporaryDirectory() as folder:
            fund, journal = Path(folder, 'fund.json'), Path(folder, 'fund.journal')
            fund.write_text(text)
            journal.write_bytes(subprocess.check_output([command, 'fund', 'export', '--format', 'ledger', str(fund)]))
            rounds = [(measure(command, 'show', str(fund), '--at', '2026-03-31'),
                       measure('ledger', '-f', str(journal), 'balance')) for _ in range(15)]
        ours, theirs = map(min, zip(*rounds))
        print(f'{size} entries, {name}: {ours:.2f} s, which is {ours / theirs:.2f} times ledger')


if __name__ == '__main__':
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    main(*sys.argv[1:])
