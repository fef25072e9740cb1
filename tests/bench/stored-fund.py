# SPDX-License-Identifier: LGPL-2.1-or-later
"""stored-fund.py COMMAND [ENTRIES]: a stored fund's statement, beside ledger balancing the same fund's export."""
from __future__ import annotations

import random
import resource
import subprocess
import sys
import tempfile
from pathlib import Path

from invented_records import make_fund


def measure(*command: str) -> float:
    before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before


def main(command: str, size: str = '9000') -> None:
    with tempfile.TemporaryDirectory() as folder:
        fund, journal = Path(folder, 'fund.json'), Path(folder, 'fund.journal')
        fund.write_text(make_fund(int(size), random.Random(3)))
        journal.write_bytes(subprocess.check_output([command, 'fund', 'export', '--format', 'ledger', str(fund)]))
        rounds = [(measure(command, 'show', str(fund), '--at', '2026-03-31'),
                   measure('ledger', '-f', str(journal), 'balance')) for _ in range(15)]
    ours, theirs = map(min, zip(*rounds))
    print(f'{size} entries: {ours:.2f} s, which is {ours / theirs:.2f} times ledger')


if __name__ == '__main__':
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    main(*sys.argv[1:])
