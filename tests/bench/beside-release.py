# SPDX-License-Identifier: LGPL-2.1-or-later
"""The processor time of one `assess` process, as a ratio to that of an earlier release in the same run.

Usage: beside-release.py COMMAND EARLIER-COMMAND
"""
from __future__ import annotations

import os
import statistics
import subprocess
import sys

TIMES = 200
AREAS = ('hull', 'kent', 'stockport')


def run(command: str, area: str) -> float:
    """Returns milliseconds."""
    with subprocess.Popen([command, 'assess', '--policy', area, 'additional-need'], stdin=subprocess.DEVNULL,
                          stdout=subprocess.DEVNULL) as process:
        _, status, used = os.wait4(process.pid, 0)
    if status != 0:
        sys.exit(f'{command} failed for {area}')
    return 1000 * (used.ru_utime + used.ru_stime)


def main(command: str, earlier: str) -> None:
    for area in AREAS:
        pairs = [(run(command, area), run(earlier, area)) for _ in range(TIMES)]
        new, old = (statistics.median(times) for times in zip(*pairs))
        print(f'{area}: {new:.1f} ms, earlier {old:.1f} ms, {new / old:.2f} times')


if __name__ == '__main__':
    main(*sys.argv[1:])
